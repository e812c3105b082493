"""One cluster for all tests. CloudNativePG is installed only after Freehold has reported it missing."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from freehold_devstack.demo.postgres import steps
from freehold_devstack.demo.postgres.environment import PostgresDemo, start_postgres_demo
from freehold_devstack.demo.screen import Screen
from tests.harness.processes.postgres_tenant import PostgresTenant


@pytest.fixture(scope="session")
def demo() -> Iterator[PostgresDemo]:
    with start_postgres_demo(Screen()) as demo:
        demo.run_step(steps.install)
        yield demo


@pytest.fixture(scope="session")
def team(demo: PostgresDemo) -> PostgresTenant:
    """A tenant with the cluster `main` and the database `shop`, whose table `items` has one row."""
    team = PostgresTenant(demo, "data")
    cluster, database = team.apply_cluster("main"), team.apply_database("shop", "main")
    team.wait_for_reason(cluster, "ProvisionerNotInstalled")
    demo.run_step(steps.install_cloudnativepg)
    demo.run_step(steps.install_backup_plugin)
    team.wait_ready(cluster, database)
    team.insert_test_data("shop")
    return team


@pytest.fixture(autouse=True)
def diagnostics_on_failure(request: pytest.FixtureRequest, demo: PostgresDemo) -> Iterator[None]:
    """Save logs, events and resources if a test fails."""
    before = request.session.testsfailed
    yield
    if request.session.testsfailed > before:
        demo.screen.explain(f"logs, events and resources: {demo.save_diagnostics()}")
