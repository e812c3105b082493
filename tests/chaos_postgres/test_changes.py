"""Changes to a running PostgreSQL cluster."""

from __future__ import annotations

from freehold_devstack.demo.postgres.stage import PATIENCE
from tests.harness.real_postgres import WRONG_PASSWORD, Tenant

CLUSTER, CNPG_CLUSTER = "postgrescluster/main", "clusters.postgresql.cnpg.io/main"
STARTED = "SELECT pg_postmaster_start_time()"


def ask(team: Tenant, query: str) -> str:
    """Run a query on the primary, retrying until its Service routes to it."""
    return team.answer(team.superuser("main"), query)


def test_cluster_scales_out_switches_over_and_scales_in(team: Tenant) -> None:
    team.stage.checkpoint(team.namespace, "main")
    team.change(CLUSTER, instances=2)
    team.ready(CLUSTER)
    assert ask(team, "SELECT application_name FROM pg_stat_replication") == "main-2"
    team.shows("configmap/shop-shop-config", ".data.CLUSTER_RO_ENDPOINT", "main-ro.team.svc.cluster.local")
    standby = team.stage.login(team.namespace, "shop-shop", "rw", "CLUSTER_RO_ENDPOINT")
    assert team.answer(standby, "SELECT pg_is_in_recovery(), count(*) FROM items") == "t|1"

    team.kubectl("annotate", CLUSTER, "freehold.dev/switchover-to=main-2")
    team.shows(CLUSTER, ".status.currentPrimary", "main-2")
    team.ready(CLUSTER)
    assert ask(team, "SELECT inet_server_addr()") == team.get("pod/main-2")["status"]["podIP"]

    team.change(CLUSTER, instances=1)
    team.ready(CLUSTER)
    assert team.get(CNPG_CLUSTER)["status"]["instanceNames"] == ["main-2"]
    assert team.filled("shop")


def test_parameter_that_needs_restart_is_in_effect_when_ready(team: Tenant) -> None:
    team.change(CLUSTER, postgresqlConfig={"max_connections": "123"})
    team.ready(CLUSTER)
    assert ask(team, "SHOW max_connections") == "123"


def test_reloadable_parameter_is_set_and_reset_without_restart(team: Tenant) -> None:
    started = ask(team, STARTED)
    for declared, shown in (("7MB", "7MB"), (None, "4MB")):
        team.change(CLUSTER, postgresqlConfig={"work_mem": declared})
        team.ready(CLUSTER)
        assert ask(team, "SHOW work_mem") == shown
    assert ask(team, STARTED) == started


def test_annotation_triggers_restart(team: Tenant) -> None:
    started = ask(team, STARTED)
    team.kubectl("annotate", CLUSTER, "freehold.dev/restart=please")
    team.stage.wait_for(lambda: ask(team, STARTED) != started, PATIENCE, "the server to have restarted")
    team.ready(CLUSTER)


def test_hibernation_stops_servers_and_keeps_data(team: Tenant) -> None:
    team.change(CLUSTER, hibernated=True)
    team.shows(CLUSTER, ".status.phase", "Hibernated")
    assert not team.kubectl("get", "pods", "--selector=cnpg.io/cluster=main", "--output=name")
    team.change(CLUSTER, hibernated=False)
    team.ready(CLUSTER, "postgresdatabase/shop")
    assert team.filled("shop")


def test_rotation_replaces_old_password(team: Tenant) -> None:
    old = team.login("shop", "rw")
    team.kubectl("annotate", "postgresdatabase/shop", "freehold.dev/rotate-passwords=please")
    team.stage.wait_for(lambda: WRONG_PASSWORD in team.stage.refusal(old), PATIENCE, "the old password to be refused")
    assert team.filled("shop")


def test_retained_cluster_and_database_keep_working_and_are_readopted(team: Tenant) -> None:
    team.change(CLUSTER, clusterDeletionPolicy="Retain")
    database = team.database("shop", "main", deletionPolicy="Retain")
    team.ready(CLUSTER, database)
    spec, login, started = team.get(CLUSTER)["spec"], team.login("shop", "rw"), ask(team, STARTED)

    team.delete(database, CLUSTER)
    assert "ownerReferences" not in team.get(CNPG_CLUSTER)["metadata"]
    assert team.filled("shop")

    team.ready(team.cluster("main", **spec), team.database("shop", "main"))
    assert team.get(CLUSTER)["metadata"]["uid"] in str(team.get(CNPG_CLUSTER)["metadata"]["ownerReferences"])
    assert (team.login("shop", "rw"), ask(team, STARTED)) == (login, started)
    assert team.filled("shop")


def test_blocked_major_upgrade_does_not_block_other_changes(team: Tenant) -> None:
    cluster = team.cluster("aging")
    team.ready(cluster)
    team.change(cluster, postgresVersion="18", postgresqlConfig={"work_mem": "9MB"})
    team.says(cluster, "MajorUpgradeConfigRequired")
    database = team.database("meanwhile", "aging")
    team.ready(database)
    login = team.login("meanwhile", "rw")
    team.stage.wait_for(lambda: team.answer(login, "SHOW work_mem") == "9MB", PATIENCE, "the parameter to be set")
    assert team.get("clusters.postgresql.cnpg.io/aging")["spec"]["imageName"].endswith(":17")
    team.delete(database, cluster)
