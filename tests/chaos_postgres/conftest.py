"""One cluster for all tests. CloudNativePG is installed only after Freehold has reported it missing."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from freehold_devstack.demo.postgres import story
from freehold_devstack.demo.postgres.stage import PostgresStage, opened
from freehold_devstack.demo.screen import Screen
from tests.harness.real_postgres import Tenant


@pytest.fixture(scope="session")
def stage() -> Iterator[PostgresStage]:
    with opened(Screen()) as stage:
        stage.play(story.install)
        yield stage


@pytest.fixture(scope="session")
def team(stage: PostgresStage) -> Tenant:
    """A tenant with the cluster `main` and the database `shop`, whose table `items` has one row."""
    team = Tenant(stage, "team")
    team.kubectl("create", "namespace", team.namespace)
    cluster, database = team.cluster("main"), team.database("shop", "main")
    team.says(cluster, "ProvisionerNotInstalled")
    stage.play(story.install_cloudnativepg)
    team.ready(cluster, database)
    team.fill("shop")
    return team


@pytest.fixture(autouse=True)
def evidence(request: pytest.FixtureRequest, stage: PostgresStage) -> Iterator[None]:
    """Save logs, events and resources if a test fails."""
    before = request.session.testsfailed
    yield
    if request.session.testsfailed > before:
        stage.screen.say(f"logs, events and resources: {stage.collect()}")
