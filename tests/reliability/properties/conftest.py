"""Session fixture for the environment of the lifecycle tests."""

from __future__ import annotations

import asyncio

import pytest

from tests.reliability.properties.environment import PropertyEnvironment


@pytest.fixture(scope="session")
def env() -> PropertyEnvironment:
    environment = PropertyEnvironment()
    with asyncio.Runner(loop_factory=asyncio.new_event_loop) as runner:
        runner.run(environment.create_prerequisites())
    return environment
