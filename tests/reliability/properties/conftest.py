"""Session fixture for the environment of the lifecycle tests, which run in virtual time."""

from __future__ import annotations

import asyncio

import pytest

from tests.harness.fakes.clock import virtual_clock, virtual_time
from tests.reliability.properties.environment import PropertyEnvironment

__all__ = ["virtual_clock"]


@pytest.fixture(scope="session")
def env() -> PropertyEnvironment:
    with virtual_time(), asyncio.Runner(loop_factory=asyncio.new_event_loop) as runner:
        environment = PropertyEnvironment()
        runner.run(environment.create_prerequisites())
    return environment


def pytest_itemcollected(item: pytest.Function) -> None:
    """Mark the tests that use the environment, which takes seconds to create."""
    if "env" in item.fixturenames:
        item.add_marker(pytest.mark.slow)
