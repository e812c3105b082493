"""Initial states for scenarios."""

import pytest

from tests.harness.fakes.cnpg.world import PostgresWorld
from tests.unit.controllers.postgres.scenarios.application import Application
from tests.unit.controllers.postgres.scenarios.clusters import declare_full_cluster


@pytest.fixture
def world() -> PostgresWorld:
    """A world with only a cluster class."""
    result = PostgresWorld()
    result.declare_class()
    return result


@pytest.fixture
async def running(world: PostgresWorld) -> PostgresWorld:
    """A ready cluster with two instances. Recorded writes, Events and history are cleared."""
    world.declare(instances=2)
    await world.run(15)
    assert world.ready()
    world.clear_history()
    return world


@pytest.fixture
async def full_cluster(world: PostgresWorld) -> PostgresWorld:
    """Like `running`, with poolers, a parameter and both backup methods."""
    declare_full_cluster(world)
    await world.run(15)
    assert world.ready()
    world.clear_history()
    return world


@pytest.fixture
async def app(running: PostgresWorld) -> Application:
    """A ready database on the `running` cluster. Recorded writes, Events and history are cleared."""
    application = Application(running)
    await application.provision()
    running.clear_history()
    return application
