"""Initial states for scenarios."""

import pytest

from tests.unit.postgres.scenarios.application import Application
from tests.unit.postgres.scenarios.clusters import furnish
from tests.unit.postgres.scenarios.world import World


@pytest.fixture
def world() -> World:
    """A world with only a cluster class."""
    made = World()
    made.provide()
    return made


@pytest.fixture
async def running(world: World) -> World:
    """A ready cluster with two instances. Recorded writes, Events and history are cleared."""
    world.declare(instances=2)
    await world.run(15)
    assert world.ready()
    world.forget()
    return world


@pytest.fixture
async def furnished(world: World) -> World:
    """Like `running`, with poolers, a parameter and both backup methods."""
    furnish(world)
    await world.run(15)
    assert world.ready()
    world.forget()
    return world


@pytest.fixture
async def app(running: World) -> Application:
    """A ready database on the `running` cluster. Recorded writes, Events and history are cleared."""
    made = Application(running)
    await made.have()
    running.forget()
    return made
