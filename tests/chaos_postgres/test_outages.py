"""Outages of CloudNativePG, the webhook and the PostgreSQL controller."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

from freehold_devstack.demo.base import SYSTEM
from freehold_devstack.demo.postgres.stage import PATIENCE, PostgresStage
from tests.chaos_postgres import mortal
from tests.harness.real_postgres import WRONG_PASSWORD, Tenant

CONTROLLER = "deployment/freehold-postgres"
OUTAGE = "2m"


@contextmanager
def stopped(stage: PostgresStage, namespace: str, name: str) -> Iterator[None]:
    """Scale a Deployment to zero for the duration of the context."""
    there, deployment = Tenant(stage, namespace), f"deployment/{name}"
    replicas = there.get(deployment)["spec"]["replicas"]
    there.kubectl("scale", deployment, "--replicas=0")
    try:
        stage.wait_for(lambda: name not in there.kubectl("get", "pods"), PATIENCE, f"{name} to be gone")
        yield
    finally:
        there.kubectl("scale", deployment, f"--replicas={replicas}")
        there.kubectl("rollout", "status", deployment, f"--timeout={PATIENCE}s")


@contextmanager
def killed_at_each_write(stage: PostgresStage) -> Iterator[Counter[str]]:
    """Kill the controller after each write. On exit, the yielded counter holds the kills by type of write."""
    system, pod = Tenant(stage, SYSTEM), "/spec/template/spec"
    command = ["python", "-c", Path(mortal.__file__).read_text()]
    patch = [
        {"op": "add", "path": f"{pod}/containers/0/command", "value": command},
        {"op": "add", "path": f"{pod}/terminationGracePeriodSeconds", "value": 1},
        {"op": "remove", "path": f"{pod}/containers/0/livenessProbe"},
    ]
    deaths: Counter[str] = Counter()
    with stopped(stage, SYSTEM, "freehold-postgres"):
        system.kubectl("patch", CONTROLLER, "--type=json", f"--patch={json.dumps(patch)}")
    try:
        yield deaths
    finally:
        lines = system.kubectl("logs", CONTROLLER).splitlines()
        deaths.update(line.removeprefix(mortal.KILLED) for line in lines if line.startswith(mortal.KILLED))
        stage.screen.say(f"{deaths.total()} deaths: {dict(deaths)}")
        with stopped(stage, SYSTEM, "freehold-postgres"):
            system.kubectl("rollout", "undo", CONTROLLER)


def test_cloudnativepg_installed_later_is_detected_without_restart(team: Tenant) -> None:
    selector = "--selector=app.kubernetes.io/component=postgres"
    (pod,) = team.stage.read("get", "pods", f"--namespace={SYSTEM}", selector)["items"]
    since = pod["status"]["containerStatuses"][0]["state"]["running"]["startedAt"]
    assert since <= team.get("crd/clusters.postgresql.cnpg.io")["metadata"]["creationTimestamp"]
    assert team.filled("shop")


def test_role_conflict_that_bypassed_admission_lasts_until_holder_is_deleted(team: Tenant) -> None:
    with stopped(team.stage, SYSTEM, "freehold-webhook"):
        first = team.database("first", "main", rwRoleName="contested")
        team.ready(first)
        second = team.database("second", "main", rwRoleName="contested")
    team.says(second, "ConflictDetected")
    login = team.login("first", "rw")
    assert not team.stage.refusal(login)
    assert team.stage.refusal(replace(login, database="second"))

    team.delete(first)
    team.ready(second)
    assert team.stage.sql(team.login("second", "rw"), "SELECT current_user") == "contested"
    assert WRONG_PASSWORD in team.stage.refusal(replace(login, database="second"))
    team.delete(second)


def test_changes_are_not_ready_while_cloudnativepg_is_stopped(team: Tenant) -> None:
    cluster = "postgrescluster/main"
    with stopped(team.stage, "cnpg-system", "cnpg-controller-manager"):
        team.change(cluster, postgresqlConfig={"work_mem": "5MB"})
        database = team.database("patient", "main")
        waited = team.stage.run(
            f"kubectl wait {cluster} --namespace {team.namespace} --for=condition=Ready --timeout={OUTAGE}", exit_code=1
        )
        assert "timed out" in waited
        for resource in (cluster, database):
            (ready,) = (each for each in team.get(resource)["status"]["conditions"] if each["type"] == "Ready")
            assert ready["status"] == "False", resource
        assert team.filled("shop")
    team.ready(cluster, database)
    assert team.stage.sql(team.login("patient", "rw"), "SHOW work_mem") == "5MB"
    team.delete(database)


def test_restore_credential_reset_create_and_delete_survive_kill_after_each_write(team: Tenant) -> None:
    stage = team.stage
    objects = ("get", "claims,configmaps,secrets,clusters.postgresql.cnpg.io,databases.postgresql.cnpg.io", "-oname")
    names = "SELECT datname FROM pg_database UNION SELECT rolname FROM pg_roles ORDER BY 1"
    before = set(team.kubectl(*objects).split())
    stage.checkpoint(team.namespace, "main")
    with killed_at_each_write(stage) as deaths:
        cluster = team.cluster(
            "copy", bootstrapFrom={"cluster": {"name": "main"}}, postgresqlConfig={"work_mem": "6MB"}
        )
        database = team.database("frail", "copy")
        team.ready(cluster)
        team.ready(database)
        superuser = team.superuser("copy")
        team.fill("frail")
        assert team.filled("frail")
        assert stage.sql(superuser, "SHOW work_mem") == "6MB"
        assert WRONG_PASSWORD in stage.refusal(replace(team.login("shop", "rw"), host=superuser.host))

        team.delete(database)
        assert stage.sql(superuser, names) == stage.sql(team.superuser("main"), names)
        team.delete(cluster)
        stage.wait_for(lambda: set(team.kubectl(*objects).split()) <= before, PATIENCE, "nothing to be left")
    assert {"SQL", "POST Secret", "POST Cluster", "POST Database", "DELETE Database", "DELETE Claim"} <= set(deaths)
