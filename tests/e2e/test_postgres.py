"""The PostgreSQL demo on CloudNativePG and real servers, with extra checks between its steps."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field, replace

import pytest

from freehold_devstack.demo.postgres import story
from freehold_devstack.demo.postgres.stage import PostgresStage, opened
from freehold_devstack.demo.postgres.story import STORY, Step
from freehold_devstack.demo.screen import Screen
from tests.harness.real_postgres import WRONG_PASSWORD, Tenant

ALLOWED = {
    "TABLE visits; TABLE reports.daily": {"admin", "rw", "ro"},
    "SELECT digest('of an extension', 'sha256')": {"admin", "rw", "ro"},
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


@dataclass
class Telling:
    """Runs each demo step at most once, on the cluster that all tests in this file share."""

    stage: PostgresStage
    succeeded: dict[Step, bool] = field(default_factory=dict)

    def through(self, last: Step) -> PostgresStage:
        for step in STORY[: STORY.index(last) + 1]:
            if step not in self.succeeded:
                self.succeeded[step] = False
                self.stage.play(step)
                self.succeeded[step] = True
            assert self.succeeded[step], f"the step {step.__name__} has failed before"
        return self.stage


@pytest.fixture(scope="module")
def telling() -> Iterator[Telling]:
    with opened(Screen()) as stage:
        yield Telling(stage)


@pytest.fixture(scope="module")
def declared(telling: Telling) -> PostgresStage:
    """One server with two databases, and tables created after the privileges were granted."""
    stage = telling.through(story.declare)
    tables = "CREATE TABLE visits (id serial); CREATE TABLE reports.daily (id serial)"
    stage.sql(stage.login("shop", "app-analytics", "admin"), tables)
    return stage


@pytest.mark.parametrize("role", ["ro", "rw", "admin"])
def test_role_has_exactly_its_intended_privileges(declared: PostgresStage, role: str) -> None:
    login = declared.login("shop", "app-analytics", role)
    for statement, roles in ALLOWED.items():
        refusal = declared.refusal(login, statement)
        assert not refusal if role in roles else "ERROR:  permission denied" in refusal, statement


@pytest.mark.parametrize("role", ["ro", "rw", "admin"])
def test_role_cannot_connect_to_other_database(declared: PostgresStage, role: str) -> None:
    login = replace(declared.login("shop", "app-analytics", role), database="catalog")
    assert "permission denied for database" in declared.refusal(login)


def test_pooler_accepts_only_the_roles_own_password(declared: PostgresStage) -> None:
    login = declared.login("shop", "app-catalog", "rw", "CLUSTER_POOLER_RW_ENDPOINT")
    declared.wait_for(lambda: not declared.refusal(login), 60, "the pooler's Service to lead to it")
    other = declared.login("shop", "app-catalog", "admin").password
    assert "authentication failed" in declared.refusal(replace(login, password=other))


def test_second_owner_is_rejected(telling: Telling) -> None:
    telling.through(story.refuse_second_owner)


def test_application_logs_in_with_generated_secret(telling: Telling) -> None:
    telling.through(story.log_in)


def test_drift_is_corrected(telling: Telling) -> None:
    telling.through(story.repair)


def test_clone_of_running_cluster_has_its_data_but_not_its_passwords(telling: Telling) -> None:
    telling.through(story.log_in).play(copy)


def copy(stage: PostgresStage) -> None:
    """Clone a running cluster"""
    team = Tenant(stage, "data")
    superuser = team.superuser("orders")
    stage.sql(superuser, "CREATE ROLE contractor LOGIN PASSWORD 'known'")
    stale = (
        superuser,
        replace(superuser, user="contractor", password="known"),
        stage.login("shop", "app-catalog", "rw"),
        stage.login("shop", "app-analytics", "admin"),
    )
    stage.checkpoint("data", "orders")
    cluster = team.cluster("copy", bootstrapFrom={"cluster": {"name": "orders"}})
    database = team.database("catalog", "copy", adoptionPolicy="adopt", deletionPolicy="Delete")
    team.ready(database, cluster)

    own = team.superuser("copy")
    assert stage.sql(team.login("catalog", "rw"), "SELECT name FROM items") == "teapot"
    for login in stale:
        assert WRONG_PASSWORD in stage.refusal(replace(login, host=own.host)), login
        assert not stage.refusal(login), "the source is as it was"
    can_log_in = "SELECT rolname FROM pg_roles WHERE rolcanlogin AND rolname !~ '^(cnpg|streaming)_' ORDER BY 1"
    assert stage.sql(own, can_log_in).split() == ["catalog_admin", "catalog_rw", "postgres"]

    stage.sql(own, "CREATE ROLE newcomer LOGIN PASSWORD 'known'")
    team.change(cluster, allowedNamespaces=["shop"])
    team.ready(cluster)
    assert not stage.refusal(replace(own, user="newcomer", password="known")), "it is swept once"
    team.delete(database, cluster)


def test_write_interrupted_by_primary_node_failure_completes_on_new_primary(telling: Telling) -> None:
    telling.through(story.kill_node)


def test_deletion_drops_only_owned_objects(telling: Telling) -> None:
    telling.through(story.delete)
