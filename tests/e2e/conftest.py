"""Fixtures of the cluster tier. Every test in this folder needs root and Go."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from freehold_devstack.base import prerequisites
from freehold_devstack.base.errors import MissingPrerequisiteError
from freehold_devstack.base.prerequisites import Tier
from freehold_devstack.demo.environment import SnowflakeDemo, start_cluster_demo
from freehold_devstack.demo.screen import Screen


def pytest_itemcollected(item: pytest.Item) -> None:
    """Mark every test of this folder."""
    item.add_marker(pytest.mark.root)
    item.add_marker(pytest.mark.go)


@pytest.fixture(scope="session", autouse=True)
def cluster_tier() -> None:
    """Abort the run with one message if the machine lacks a permission or a program."""
    try:
        prerequisites.ensure(Tier.CLUSTER)
    except MissingPrerequisiteError as error:
        pytest.exit(str(error))


@pytest.fixture(scope="session")
def demo() -> Iterator[SnowflakeDemo]:
    """A one-node cluster with the project's images and an account. Each test must uninstall Freehold."""
    with start_cluster_demo(Screen()) as demo:
        yield demo
