"""Creation, update and drift correction of databases."""

from __future__ import annotations

from copy import deepcopy
from dataclasses import replace
from typing import Any
from unittest.mock import AsyncMock

import pytest

from freehold.api.annotations import ROTATE_ANNOTATION
from freehold.audit.write_tag import WriteCause, WriteTag
from freehold.kube.errors import Unavailable
from freehold.kube.objects import CONFIG_MAPS, SECRETS
from freehold.postgres.api.children import CNPG_CLUSTERS, CNPG_DATABASES, RELOAD_LABEL, encode_secret_data
from freehold.postgres.api.common import CLUSTERS, DATABASES
from freehold.postgres.sql.parameters import plan_parameter_changes
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.database.cluster_context import PrimaryClient
from freehold_controllers.postgres.sql_client import SqlError, SuperuserLogin
from tests.harness.fakes.cnpg.instance import PUBLIC_CONNECT, Role
from tests.harness.fakes.cnpg.world import NAMESPACE, RESYNC, PostgresWorld
from tests.harness.write_log import WriteLog, count_of
from tests.unit.controllers.postgres.scenarios.application import SETTLE_SECONDS, Application

pytestmark = pytest.mark.slow


async def test_each_role_can_connect_only_to_its_own_database(running: PostgresWorld) -> None:
    app = Application(running)
    await app.provision("kv", "shop", readOnlyRole=True, schemas=["audit"], extensions=["pgcrypto"])
    assert all(app.can_log_in(part, name) for part in ("admin", "rw", "ro") for name in ("kv", "shop"))
    database = running.instance().databases["kv"]
    assert (database.owner, database.schemas, database.extensions) == ("kv_admin", {"public", "audit"}, {"pgcrypto"})
    assert not database.admits("shop_admin")
    assert running.warnings == []


async def test_config_map_has_connection_details_but_no_superuser(app: Application) -> None:
    data = app.world.get(CONFIG_MAPS, "app-kv-config").raw["data"]
    values = [data[key] for key in ("CLUSTER_RW_ENDPOINT", "DATABASE_NAME", "RW_USER_NAME", "SERVER_CA_CERT")]
    assert values == ["orders-rw.dbs.svc", "kv", "kv_rw", "CA"]
    assert not [key for key in data if "SUPER" in key]


async def test_idle_reconcile_writes_nothing_after_role_defaults_are_added(app: Application) -> None:
    assert app.world.get(CNPG_CLUSTERS).spec["managed"]["roles"][0]["connectionLimit"] == -1
    app.world.start()
    await app.world.run(SETTLE_SECONDS)
    assert (app.world.api.writes, app.world.events) == ([], [])


async def test_database_waits_for_missing_cluster(world: PostgresWorld) -> None:
    app = Application(world)
    app.declare()
    await world.run(0)
    assert app.condition().startswith("False ClusterNotFound")
    world.declare()
    await world.run(25)
    assert app.ready
    assert app.can_log_in()


async def test_database_is_stalled_while_its_cluster_stays_missing(world: PostgresWorld) -> None:
    app = Application(world)
    app.declare()
    await world.run(30)
    assert app.condition("Stalled") == ""
    await world.run(45)
    assert app.condition("Stalled").startswith("True ClusterNotFound")
    world.declare()
    await world.run(25)
    assert (app.ready, app.condition("Stalled")) == (True, "")


async def test_new_database_does_not_affect_readiness_of_cluster_or_other_databases(app: Application) -> None:
    await Application(app.world, "other").provision("shop")
    versions = [each for each in app.world.history if each.kind == CLUSTERS.kind or each.name == "app"]
    assert {each.status["phase"] for each in versions} == {"Ready"}


async def test_database_tracks_cluster_failover_without_polling(app: Application) -> None:
    app.world.cnpg.crash_instance(app.world.get(CNPG_CLUSTERS), "orders-1")
    await app.world.run(1)
    assert app.condition().startswith("False ClusterNotReady")
    await app.world.run(SETTLE_SECONDS)
    assert app.ready


async def test_databases_are_created_while_major_upgrade_is_held(running: PostgresWorld) -> None:
    running.declare(postgresVersion="19")
    await Application(running).provision()
    assert "MajorUpgrade" in running.condition("Converged")


async def test_cnpg_webhook_outage_blocks_only_resources_that_need_new_roles(app: Application) -> None:
    app.world.cnpg.webhook_down = True
    other = Application(app.world, "other")
    other.declare("shop")
    await app.world.run(SETTLE_SECONDS)
    assert other.condition().startswith("False APIServerUnavailable")
    assert app.ready
    app.world.cnpg.webhook_down = False
    await app.world.run(15)
    assert other.ready


async def test_transient_api_error_does_not_change_status(app: Application) -> None:
    app.world.delete(CONFIG_MAPS, "app-kv-config")
    app.world.api.fail(0, Unavailable(0, "", "the connection was lost"))
    await app.world.run(SETTLE_SECONDS)
    assert app.world.api.writes == [("create", "configmaps", "app-kv-config")]


async def test_each_statement_is_logged_and_counted(running: PostgresWorld, caplog: pytest.LogCaptureFixture) -> None:
    app, log = Application(running), WriteLog(caplog)

    def take_causes() -> set[str]:
        lines = log.take()
        sent = [text for verb, _, text in running.api.writes if verb == "sql"]
        assert "; ".join(each["statement"] for each in lines) == "; ".join(sent)
        assert password not in str(lines)
        running.api.writes.clear()
        return {each["cause"] for each in lines}

    await app.provision()
    password = app.secret()["password"]
    assert take_causes() == {"spec-change"}
    before = count_of("writes", kind="PostgresDatabase", cause="drift", result="ok")
    running.instance().databases["kv"].grants.add(PUBLIC_CONNECT)
    await running.run(RESYNC)
    assert take_causes() == {"drift"}
    assert count_of("writes", kind="PostgresDatabase", cause="drift", result="ok") == before + 1
    await app.delete_and_wait()
    assert take_causes() == {"deletion"}


@pytest.mark.parametrize(("sqlstate", "result"), [("42501", "failed"), ("57P01", "unknown"), (None, "unknown")])
async def test_failed_statement_is_logged_without_secrets(
    world: PostgresWorld, caplog: pytest.LogCaptureFixture, sqlstate: str | None, result: str
) -> None:
    log, server = WriteLog(caplog), AsyncMock(execute=AsyncMock(side_effect=SqlError(sqlstate)))
    client = PrimaryClient(replace(world.services, sql=server), SuperuserLogin("h", "canary", "CA"), False)
    (change,) = plan_parameter_changes("kv", {"r": {"app.key": "canary"}}, {"r": ["app.key"]}, ())
    with pytest.raises(ReconcileError):
        await client.execute(change.statements, WriteTag("PostgresDatabase", "n", "x", "u", WriteCause.DRIFT))
    lines = log.take()
    assert [each["result"] for each in lines] == [result] * 2
    assert "canary" not in str(lines)


async def test_resync_corrects_only_drifted_privileges(app: Application) -> None:
    app.world.instance().databases["kv"].grants.add(PUBLIC_CONNECT)
    await app.world.run(RESYNC)
    assert app.world.api.writes == [("sql", "kv", 'REVOKE CONNECT ON DATABASE "kv" FROM PUBLIC')]
    assert app.world.events == [("app", "Normal", "PrivilegesRepaired")]


@pytest.mark.parametrize(("field", "value"), [("owner", "postgres"), ("schemas", {"public"}), ("extensions", set())])
async def test_drifted_owner_schemas_and_extensions_are_restored(app: Application, field: str, value: object) -> None:
    await app.provision(schemas=["audit"], extensions=["pgcrypto"])
    databases = app.world.instance().databases
    before = deepcopy(databases["kv"])
    setattr(databases["kv"], field, deepcopy(value))
    app.world.start()
    await app.world.run(SETTLE_SECONDS)
    assert (databases["kv"].oid, getattr(databases["kv"], field)) == (before.oid, getattr(before, field))
    assert app.ready


async def test_unlisted_extension_is_dropped_but_schema_is_kept(app: Application) -> None:
    await app.provision(schemas=["audit"], extensions=["pgcrypto"])
    await app.provision()
    database = app.world.instance().databases["kv"]
    assert (database.schemas, database.extensions) == ({"public", "audit"}, set())


async def test_connections_are_disallowed_after_privileges_are_applied_and_can_be_allowed(
    running: PostgresWorld,
) -> None:
    app = Application(running)
    await app.provision(allowConnections=False)
    database = running.instance().databases["kv"]
    assert not database.allow_connections
    assert PUBLIC_CONNECT not in database.grants
    await app.provision()
    assert app.can_log_in()


@pytest.mark.parametrize(
    ("sqlstate", "reason", "seconds"), [("42501", "ServerError", RESYNC), ("57P03", "ServerUnavailable", 10)]
)
async def test_server_error_clears_without_spec_change(
    app: Application, sqlstate: str, reason: str, seconds: int
) -> None:
    app.world.sql.errors["kv"] = sqlstate
    app.annotate("freehold.dev/reconcile-now", "changed")
    await Application(app.world, "other").provision("shop")
    assert app.condition("PrivilegesReady").startswith(f"False {reason}")
    app.world.sql.errors.clear()
    await app.world.run(seconds)
    assert app.ready


async def test_database_waits_for_pending_superuser_password(app: Application) -> None:
    app.world.edit(SECRETS, "orders-secret", data=encode_secret_data({"password": "another"}))
    await app.world.run(0)
    assert "is being applied" in app.condition()
    await app.world.run(10)
    assert app.ready
    assert app.world.warnings == []


async def test_passwords_rotate_once_and_ready_means_they_work(app: Application) -> None:
    before = app.secret()
    app.annotate(ROTATE_ANNOTATION, "1")
    await app.world.run(0)
    rotated = app.secret()
    assert (app.ready, app.can_log_in()) == (False, False)
    await app.world.run(SETTLE_SECONDS)
    assert (app.ready, app.can_log_in()) == (True, True)
    assert before != rotated == app.secret()


@pytest.mark.parametrize(
    ("path", "name"), [(SECRETS, "app-kv-rw"), (CONFIG_MAPS, "app-kv-config"), (CNPG_DATABASES, "app-kv")]
)
async def test_deleted_child_is_recreated_without_data_loss(app: Application, path: Any, name: str) -> None:
    before = app.footprint(), app.world.instance().databases["kv"].oid
    app.world.delete(path, name)
    await app.world.run(SETTLE_SECONDS)
    assert (app.footprint(), app.world.instance().databases["kv"].oid) == before
    assert app.can_log_in()


async def test_externally_dropped_role_is_recreated_and_still_owned(app: Application) -> None:
    del app.world.instance().roles["kv_rw"]
    await app.world.run(1)
    await app.delete_and_wait()
    assert app.footprint() == []


@pytest.mark.parametrize("namespace", [NAMESPACE, "team"])
async def test_external_secrets_are_awaited_used_and_never_deleted(running: PostgresWorld, namespace: str) -> None:
    running.declare(allowedNamespaces=["team"])
    app = Application(running, namespace=namespace)
    external = {"externalAdminSecretRef": {"name": "admin"}, "externalRWSecretRef": {"name": "rw"}}
    app.declare(passwordConfig=external, readOnlyRole=True)
    await running.run(SETTLE_SECONDS)
    assert app.condition().startswith("False ExternalSecretMissing")
    for part in ("admin", "rw"):
        data = encode_secret_data({"username": f"kv_{part}", "password": "mine"})
        running.api.put(SECRETS, part, namespace, metadata={"labels": dict(RELOAD_LABEL)}, data=data)
    await running.run(SETTLE_SECONDS)
    assert running.instance().admits("kv_rw", "mine")
    assert app.can_log_in("ro")
    await app.delete_and_wait()
    assert running.find(SECRETS, "rw", namespace)


async def test_other_namespace_gets_synced_secret_copies_only_when_allowed(
    running: PostgresWorld,
) -> None:
    app = Application(running, namespace="team")
    app.declare()
    await running.run(SETTLE_SECONDS)
    assert app.condition().startswith("False NamespaceNotAllowed")
    assert app.footprint() == []
    running.declare(allowedNamespaces=["team"])
    await running.run(SETTLE_SECONDS)
    running.edit(SECRETS, "app-kv-rw", "team", data=encode_secret_data({"password": "wrong"}))
    await running.run(0)
    assert app.can_log_in()
    children = [each for each in running.history if each.namespace == NAMESPACE and "kv" in each.name]
    assert {each.metadata.get("ownerReferences") for each in children} == {None}
    await app.delete_and_wait()
    assert app.footprint() == []


@pytest.mark.parametrize(("path", "name"), [(DATABASES, "app"), (CLUSTERS, "orders")])
async def test_nothing_changes_while_database_or_cluster_is_paused(app: Application, path: Any, name: str) -> None:
    before = app.footprint()
    app.world.apply(path, name, paused=True)
    await app.world.run(SETTLE_SECONDS)
    assert app.ready
    app.declare(readOnlyRole=True)
    await app.world.run(SETTLE_SECONDS)
    assert app.condition("Ready").startswith("False ReconcilePaused")
    assert app.condition("Converged").startswith("False ReconcilePaused")
    app.delete()
    await app.world.run(SETTLE_SECONDS)
    assert app.footprint() == before
    app.world.apply(path, name, paused=False)
    await app.world.run(SETTLE_SECONDS)
    assert app.footprint() == []


async def test_unwatched_namespace_is_ignored(running: PostgresWorld) -> None:
    running.start(NAMESPACE)
    running.declare(allowedNamespaces=["*"])
    app = Application(running, namespace="team")
    app.declare()
    before = app.resource
    await running.run(SETTLE_SECONDS)
    assert (app.resource, app.footprint()) == (before, [])


async def test_disabled_read_only_role_is_removed_completely(app: Application) -> None:
    before = app.footprint()
    await app.provision(readOnlyRole=True)
    await app.provision()
    assert app.footprint() == before


async def test_changed_role_names_replace_old_roles(app: Application) -> None:
    await app.provision(adminRoleName="boss", rwRoleName="worker")
    assert app.can_log_in("admin")
    assert app.can_log_in("rw")
    assert not [each for each in app.footprint() if "kv_" in each]


async def test_role_moved_to_other_database_loses_privileges_in_first(app: Application) -> None:
    entries = [{"name": "kv", "rwRoleName": "worker"}, {"name": "shop", "rwRoleName": "kv_rw"}]
    app.world.apply(DATABASES, "app", databases=entries)
    await app.world.run(SETTLE_SECONDS)
    assert (app.ready, app.can_log_in(), app.can_log_in(database="shop")) == (True, True, True)
    assert app.world.instance().dependents("kv_rw") == ["shop"]


async def test_role_moved_during_creation_is_still_owned(running: PostgresWorld) -> None:
    app = Application(running)
    app.declare("shop", rwRoleName="kv_rw")
    await running.run(0)
    running.cnpg.tick()
    await app.provision()


async def test_clone_disables_inherited_logins_once_and_sets_new_passwords(
    app: Application,
) -> None:
    world, copy = app.world, Application(app.world, "copy", cluster="restored")
    world.instance().roles["stale"] = Role(1, password="known")
    world.sql.errors["postgres"] = None
    world.declare("restored", bootstrapFrom={"cluster": {"name": "orders"}})
    copy.declare(adoptionPolicy="adopt")
    await world.run(10)
    assert world.condition("Ready", name="restored").startswith("False ServerUnavailable")
    world.sql.errors.clear()
    await world.run(30)
    restored = world.instance("restored")
    assert copy.can_log_in()
    assert not restored.admits("kv_rw", app.secret()["password"])
    assert (restored.admits("stale", "known"), world.instance().admits("stale", "known")) == (False, True)
    restored.roles["later"] = Role(2, password="new")
    world.start()
    await world.run(0)
    assert restored.admits("later", "new")


async def test_running_cluster_keeps_logins_if_bootstrap_source_bypassed_admission(running: PostgresWorld) -> None:
    running.instance().roles["theirs"] = Role(1, password="known")
    running.declare(bootstrapFrom={"cluster": {"name": "other"}})
    await running.run(SETTLE_SECONDS)
    assert running.instance().admits("theirs", "known")
