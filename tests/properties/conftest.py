"""Session fixture for the environment of the lifecycle tests."""

from __future__ import annotations

import asyncio

import pytest

from tests.properties.world import World


@pytest.fixture(scope="session")
def world() -> World:
    found = World()
    with asyncio.Runner(loop_factory=asyncio.new_event_loop) as runner:
        runner.run(found.furnish())
    return found
