"""The time at which the controller looks at an entry with `until`."""

from datetime import timedelta

import pytest

from freehold.postgres.api.common import ROLES
from tests.harness.fakes.cnpg.world import CLUSTER, PostgresWorld

pytestmark = pytest.mark.slow


async def test_failing_pooler_does_not_delay_an_expiry() -> None:
    world = PostgresWorld()
    world.declare_class({"connectionPooler": {"enabled": True}}, connectionPooler={})
    world.declare(allowedRoleOptions=["additionalRoles"])
    await world.run(20)
    world.sql.errors[f"{CLUSTER}-pooler-rw"] = None
    entry = {"name": "kv", "level": "Read", "until": (world.api.clock + timedelta(seconds=80)).isoformat()}
    world.apply(ROLES, "kim", clusterRef={"name": CLUSTER}, name="kim", databases=[entry])
    await world.run(79)
    assert (world.condition("PoolerReady")[:5], world.condition("Notice", ROLES, "kim")) == ("False", "")
    await world.run(2)
    assert world.condition("Notice", ROLES, "kim").startswith("True AccessExpired")
