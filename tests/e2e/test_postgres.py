"""The PostgreSQL demo on CloudNativePG and real servers, with extra checks between its steps."""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import dataclass, field, replace

import pytest

from freehold_devstack.demo.postgres import steps
from freehold_devstack.demo.postgres.environment import WRONG_PASSWORD, PostgresDemo, start_postgres_demo
from freehold_devstack.demo.postgres.steps import STEPS, Step
from freehold_devstack.demo.screen import Screen
from tests.e2e import postgres_adoption
from tests.harness.processes.postgres_tenant import PostgresTenant

ALLOWED_ROLES = {
    "TABLE visits; TABLE reports.daily": {"admin", "rw", "ro"},
    "SELECT digest('of an extension', 'sha256')": {"admin", "rw", "ro"},
    "TABLE migrated.events": {"admin", "rw", "ro"},
    "INSERT INTO migrated.events DEFAULT VALUES": {"admin", "rw"},
    "INSERT INTO visits DEFAULT VALUES": {"admin", "rw"},
    "UPDATE reports.daily SET id = 1": {"admin", "rw"},
    "DELETE FROM visits": {"admin", "rw"},
    "SELECT nextval('reports.daily_id_seq')": {"admin", "rw"},
    "TRUNCATE visits": {"admin"},
    "CREATE TABLE mine ()": {"admin"},
    "CREATE TABLE reports.mine ()": {"admin"},
    "CREATE SCHEMA mine": {"admin"},
    "SET ROLE analytics_admin": {"admin"},
    "CREATE ROLE mine": set(),
    "CREATE DATABASE mine": set(),
    "TABLE pg_authid": set(),
}
"""Statements in the database analytics, and the roles that may run them."""

CREATE_LOGIN = "CREATE ROLE {0} LOGIN PASSWORD 'known'; GRANT CONNECT ON DATABASE postgres TO {0}"


@dataclass
class DemoProgress:
    """Runs each demo step at most once, on the cluster that all tests in this file share."""

    demo: PostgresDemo
    succeeded: dict[Step, bool] = field(default_factory=dict)

    def run_through(self, last: Step) -> PostgresDemo:
        for step in STEPS[: STEPS.index(last) + 1]:
            if step not in self.succeeded:
                self.succeeded[step] = False
                self.demo.run_step(step)
                self.succeeded[step] = True
            assert self.succeeded[step], f"the step {step.__name__} failed earlier"
        return self.demo


@pytest.fixture(scope="module")
def progress() -> Iterator[DemoProgress]:
    with start_postgres_demo(Screen()) as demo:
        yield DemoProgress(demo)


@pytest.fixture(scope="module")
def demo_with_tables(progress: DemoProgress) -> PostgresDemo:
    """One server with two databases, and tables created after the privileges were granted."""
    demo = progress.run_through(steps.declare)
    tables = (
        "CREATE TABLE visits (id serial); CREATE TABLE reports.daily (id serial); "
        "CREATE SCHEMA migrated CREATE TABLE events (id serial)"
    )
    demo.sql(demo.login("shop", "app-analytics", "admin"), tables)
    return demo


@pytest.mark.parametrize("role", ["ro", "rw", "admin"])
def test_role_has_exactly_its_intended_privileges(demo_with_tables: PostgresDemo, role: str) -> None:
    login = demo_with_tables.login("shop", "app-analytics", role)
    for statement, roles in ALLOWED_ROLES.items():
        error = demo_with_tables.sql_error(login, statement)
        assert not error if role in roles else "ERROR:  permission denied" in error, statement


@pytest.mark.parametrize("role", ["ro", "rw", "admin"])
def test_role_cannot_connect_to_other_database(demo_with_tables: PostgresDemo, role: str) -> None:
    login = replace(demo_with_tables.login("shop", "app-analytics", role), database="catalog")
    assert "permission denied for database" in demo_with_tables.sql_error(login)


def test_case_of_letters_outside_ascii_is_known(demo_with_tables: PostgresDemo) -> None:
    demo = demo_with_tables
    query = "SELECT 'É' ILIKE 'é'"
    assert demo.sql(demo.login("shop", "app-analytics", "ro"), query) == "t"
    superuser = PostgresTenant(demo, "data").superuser("orders")
    demo.sql(superuser, "CREATE DATABASE undeclared")
    result = demo.sql(replace(superuser, database="undeclared"), query)
    demo.sql(superuser, "DROP DATABASE undeclared WITH (FORCE)")
    assert result == "t"


def test_pooler_accepts_only_the_roles_own_password(demo_with_tables: PostgresDemo) -> None:
    login = demo_with_tables.login("shop", "app-catalog", "rw", "CLUSTER_POOLER_RW_ENDPOINT")
    demo_with_tables.wait_for(
        lambda: not demo_with_tables.sql_error(login), "the pooler's Service to accept connections"
    )
    other_password = demo_with_tables.login("shop", "app-catalog", "admin").password
    assert "authentication failed" in demo_with_tables.sql_error(replace(login, password=other_password))


def test_second_owner_is_rejected(progress: DemoProgress) -> None:
    progress.run_through(steps.reject_second_owner)


def test_application_logs_in_with_generated_secret(progress: DemoProgress) -> None:
    progress.run_through(steps.log_in)


def test_drift_is_corrected(progress: DemoProgress) -> None:
    progress.run_through(steps.correct_drift)


def test_access_of_a_person_expires(progress: DemoProgress) -> None:
    progress.run_through(steps.give_access)


def test_template_reaches_the_pods_and_is_restored_and_removed(progress: DemoProgress) -> None:
    progress.run_through(steps.log_in).run_step(change_template)


def change_template(demo: PostgresDemo) -> None:
    """Add pod labels and pooler resources to the class, under a ResourceQuota"""
    team = PostgresTenant(demo, "data")
    class_ = "postgresclusterclass/standard"
    metadata = {"labels": {"cost-center": "platform"}}
    resources = {"requests": {"cpu": "100m", "memory": "32Mi"}}
    pod = {
        "containers": [{"name": "pgbouncer", "resources": resources}],
        "initContainers": [{"name": "bootstrap-controller", "resources": resources}],
    }
    template = {"cluster": {"inheritedMetadata": metadata}, "pooler": {"template": {"metadata": metadata, "spec": pod}}}
    pooled = demo.login("shop", "app-catalog", "rw", "CLUSTER_POOLER_RW_ENDPOINT")

    team.kubectl("create", "quota", "requests", "--hard=requests.cpu=8,requests.memory=8Gi")
    try:
        probe = ("run", "probe", "--namespace=data", "--image=probe", "--dry-run=server")
        demo.wait_for(
            lambda: "must specify" in demo.cluster.kubectl(*probe, check=False).stderr,
            "the quota to refuse a pod without requests",
        )
        team.patch_spec(class_, cnpg={"template": template})
        demo.wait_for(
            lambda: _roles_of_ready_pods(team, "cost-center=platform") == {"instance", "pooler"},
            "the instance and a new pooler pod to have the label",
        )
        demo.wait_for(
            lambda: not _roles_of_ready_pods(team, "cnpg.io/podRole=pooler,!cost-center"), "the old pooler pod to stop"
        )
        assert team.query(pooled, "SELECT current_user") == "catalog_rw"

        team.patch_spec(steps.CNPG_CLUSTER, inheritedMetadata={"labels": {"cost-center": "other"}})
        team.wait_for_field(steps.CNPG_CLUSTER, ".spec.inheritedMetadata.labels.cost-center", "platform")
    finally:
        team.delete("resourcequota/requests")
        team.patch_spec(class_, cnpg={"template": {"cluster": {"inheritedMetadata": None}, "pooler": None}})

    demo.wait_for(
        lambda: "inheritedMetadata" not in team.get(steps.CNPG_CLUSTER)["spec"], "the label to leave the Cluster"
    )
    demo.wait_for(
        lambda: bool(_roles_of_ready_pods(team, "cnpg.io/podRole=pooler,!cost-center")),
        "a pooler pod without the label",
    )
    team.wait_ready("postgrescluster/orders")


def _roles_of_ready_pods(team: PostgresTenant, selector: str) -> set[str]:
    """Return the values of `cnpg.io/podRole`, such as pooler, of the ready pods that are not being deleted."""
    roles = set()
    for pod in json.loads(team.kubectl("get", "pods", f"--selector={selector}", "--output=json"))["items"]:
        conditions = {condition["type"]: condition["status"] for condition in pod["status"].get("conditions", ())}
        if conditions.get("Ready") == "True" and "deletionTimestamp" not in pod["metadata"]:
            roles.add(pod["metadata"]["labels"]["cnpg.io/podRole"])
    return roles


def test_clone_of_running_cluster_has_its_data_but_not_its_passwords(progress: DemoProgress) -> None:
    progress.run_through(steps.log_in).run_step(clone_cluster)


def clone_cluster(demo: PostgresDemo) -> None:
    """Clone a running cluster"""
    team = PostgresTenant(demo, "data")
    superuser = team.superuser("orders")
    demo.sql(superuser, CREATE_LOGIN.format("contractor"))
    stale = (
        superuser,
        replace(superuser, user="contractor", password="known"),
        demo.login("shop", "app-catalog", "rw"),
        demo.login("shop", "app-analytics", "admin"),
    )
    cluster = team.apply_cluster("copy", bootstrapFrom={"cluster": {"name": "orders"}})
    database = team.apply_database("catalog", "copy", adoptionPolicy="adopt", deletionPolicy="Delete")
    team.wait_ready(database, cluster)

    clone_superuser = team.superuser("copy")
    assert demo.sql(team.login("catalog", "rw"), "SELECT name FROM items") == "teapot"
    for login in stale:
        assert WRONG_PASSWORD in demo.sql_error(replace(login, host=clone_superuser.host)), login
        assert not demo.sql_error(login), "the source must be unchanged"
    can_log_in = "SELECT rolname FROM pg_roles WHERE rolcanlogin AND rolname !~ '^(cnpg|streaming)_' ORDER BY 1"
    assert demo.sql(clone_superuser, can_log_in).split() == ["catalog_admin", "catalog_rw", "postgres"]

    demo.sql(clone_superuser, CREATE_LOGIN.format("newcomer"))
    team.patch_spec(cluster, allowedNamespaces=["shop"])
    team.wait_ready(cluster)
    assert not demo.sql_error(replace(clone_superuser, user="newcomer", password="known")), (
        "the credentials must be reset only once"
    )
    team.delete(database, cluster)


def test_running_cluster_is_refused_and_then_adopted_without_interruption(progress: DemoProgress) -> None:
    demo = progress.run_through(steps.log_in)
    try:
        demo.run_step(postgres_adoption.adopt)
    finally:
        demo.run_step(postgres_adoption.clean_up)


def test_write_interrupted_by_primary_node_failure_completes_on_new_primary(progress: DemoProgress) -> None:
    progress.run_through(steps.kill_node)


def test_lost_cluster_is_restored_to_point_in_time_under_same_name(progress: DemoProgress) -> None:
    progress.run_through(steps.restore)


def test_deletion_drops_only_owned_objects(progress: DemoProgress) -> None:
    progress.run_through(steps.delete)
