"""Outages of CloudNativePG, the webhook and the PostgreSQL controller."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

from freehold_devstack.demo.base import SYSTEM_NAMESPACE
from freehold_devstack.demo.postgres.environment import WRONG_PASSWORD, PostgresDemo
from tests.harness.processes.postgres_tenant import TIMEOUT_SECONDS, PostgresTenant
from tests.reliability.chaos_postgres import crashing_controller

CONTROLLER = "deployment/freehold-postgres"
OUTAGE_DURATION = "2m"


@contextmanager
def scaled_to_zero(demo: PostgresDemo, namespace: str, name: str) -> Iterator[None]:
    """Scale a Deployment to zero for the duration of the context."""
    tenant, deployment = PostgresTenant(demo, namespace), f"deployment/{name}"
    replicas = tenant.get(deployment)["spec"]["replicas"]
    tenant.kubectl("scale", deployment, "--replicas=0")
    try:
        demo.wait_for(lambda: name not in tenant.kubectl("get", "pods"), f"{name} to exit")
        yield
    finally:
        tenant.kubectl("scale", deployment, f"--replicas={replicas}")
        tenant.kubectl("rollout", "status", deployment, f"--timeout={TIMEOUT_SECONDS}s")


@contextmanager
def killed_at_each_write(demo: PostgresDemo) -> Iterator[Counter[str]]:
    """Kill the controller after each write. On exit, the yielded counter holds the kills by type of write."""
    system, pod = PostgresTenant(demo, SYSTEM_NAMESPACE), "/spec/template/spec"
    command = ["python", "-c", Path(crashing_controller.__file__).read_text()]
    patch = [
        {"op": "add", "path": f"{pod}/containers/0/command", "value": command},
        {"op": "add", "path": f"{pod}/terminationGracePeriodSeconds", "value": 1},
        {"op": "remove", "path": f"{pod}/containers/0/livenessProbe"},
    ]
    kills: Counter[str] = Counter()
    with scaled_to_zero(demo, SYSTEM_NAMESPACE, "freehold-postgres"):
        system.kubectl("patch", CONTROLLER, "--type=json", f"--patch={json.dumps(patch)}")
    try:
        yield kills
    finally:
        lines = system.kubectl("logs", CONTROLLER).splitlines()
        kills.update(
            line.removeprefix(crashing_controller.KILL_LOG_PREFIX)
            for line in lines
            if line.startswith(crashing_controller.KILL_LOG_PREFIX)
        )
        demo.screen.explain(f"{kills.total()} deaths: {dict(kills)}")
        with scaled_to_zero(demo, SYSTEM_NAMESPACE, "freehold-postgres"):
            system.kubectl("rollout", "undo", CONTROLLER)


def test_cloudnativepg_installed_later_is_detected_without_restart(team: PostgresTenant) -> None:
    selector = "--selector=app.kubernetes.io/component=postgres"
    (pod,) = team.demo.kubectl_json("get", "pods", f"--namespace={SYSTEM_NAMESPACE}", selector)["items"]
    since = pod["status"]["containerStatuses"][0]["state"]["running"]["startedAt"]
    assert since <= team.get("crd/clusters.postgresql.cnpg.io")["metadata"]["creationTimestamp"]
    assert team.has_test_data("shop")


def test_role_conflict_that_bypassed_admission_lasts_until_holder_is_deleted(team: PostgresTenant) -> None:
    with scaled_to_zero(team.demo, SYSTEM_NAMESPACE, "freehold-webhook"):
        first = team.apply_database("first", "main", rwRoleName="contested")
        team.wait_ready(first)
        second = team.apply_database("second", "main", rwRoleName="contested")
    team.wait_for_reason(second, "ConflictDetected")
    login = team.login("first", "rw")
    assert not team.demo.sql_error(login)
    assert team.demo.sql_error(replace(login, database="second"))

    team.delete(first)
    team.wait_ready(second)
    assert team.demo.sql(team.login("second", "rw"), "SELECT current_user") == "contested"
    assert WRONG_PASSWORD in team.demo.sql_error(replace(login, database="second"))
    team.delete(second)


def test_changes_are_not_ready_while_cloudnativepg_is_stopped(team: PostgresTenant) -> None:
    cluster = "postgrescluster/main"
    with scaled_to_zero(team.demo, "cnpg-system", "cnpg-controller-manager"):
        team.patch_spec(cluster, postgresqlConfig={"work_mem": "5MB"})
        database = team.apply_database("patient", "main")
        output = team.demo.run(
            f"kubectl wait {cluster} --namespace {team.namespace} --for=condition=Ready --timeout={OUTAGE_DURATION}",
            exit_code=1,
        )
        assert "timed out" in output
        for resource in (cluster, database):
            assert team.condition(resource)["status"] == "False", resource
        assert team.has_test_data("shop")
    team.wait_ready(cluster, database)
    assert team.demo.sql(team.login("patient", "rw"), "SHOW work_mem") == "5MB"
    team.delete(database)


def test_restore_credential_reset_create_and_delete_survive_kill_after_each_write(team: PostgresTenant) -> None:
    demo = team.demo
    objects = ("get", "claims,configmaps,secrets,clusters.postgresql.cnpg.io,databases.postgresql.cnpg.io", "-oname")
    names = "SELECT datname FROM pg_database UNION SELECT rolname FROM pg_roles ORDER BY 1"
    before = set(team.kubectl(*objects).split())
    with killed_at_each_write(demo) as kills:
        cluster = team.apply_cluster(
            "copy", bootstrapFrom={"cluster": {"name": "main"}}, postgresqlConfig={"work_mem": "6MB"}
        )
        database = team.apply_database("frail", "copy")
        team.wait_ready(cluster)
        team.wait_ready(database)
        superuser = team.superuser("copy")
        team.insert_test_data("frail")
        assert team.has_test_data("frail")
        assert demo.sql(superuser, "SHOW work_mem") == "6MB"
        assert WRONG_PASSWORD in demo.sql_error(replace(team.login("shop", "rw"), host=superuser.host))

        team.delete(database)
        assert demo.sql(superuser, names) == demo.sql(team.superuser("main"), names)
        team.delete(cluster)
        demo.wait_for(lambda: set(team.kubectl(*objects).split()) <= before, "all objects to be deleted")
    assert {"SQL", "POST Secret", "POST Cluster", "POST Database", "DELETE Database", "DELETE Claim"} <= set(kills)
