"""A crash between any two writes for a PostgresRole neither leaves anything behind nor causes a lock-out."""

from __future__ import annotations

from itertools import count

import pytest

from freehold.claims.model import CLAIM
from freehold.kube.objects import SECRETS
from freehold.postgres.api.common import ROLES
from tests.harness.fakes.cnpg.instance import credentials
from tests.harness.fakes.cnpg.world import CLUSTER, NAMESPACE, ControllerKilled, PostgresWorld

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("change", ["created", "deleted"])
async def test_crash_after_any_write_does_not_change_the_final_state(change: str) -> None:
    start = PostgresWorld()
    start.declare_class()
    start.declare(allowedNamespaces=["*"], allowedRoleOptions=["additionalRoles"])
    await start.run(15)
    start.apply(ROLES, "kim", "analytics", clusterRef={"name": CLUSTER, "namespace": NAMESPACE}, name="kim")
    if change == "deleted":
        await start.run(5)
        start.delete(ROLES, "kim", "analytics")
    for write in count():
        world = start.copy()
        world.clear_history()
        world.api.fail(write, ControllerKilled(), after=True)
        await world.run(25)
        if change == "created":
            secret = credentials(world.api, "analytics", {"name": "kim-login"})
            assert world.ready(ROLES, "kim", "analytics"), write
            assert (world.instance().admits("kim", secret["password"]), world.warnings) == (True, []), write
        else:
            left = [
                each.name
                for path in (ROLES, SECRETS, CLAIM.path)
                for each in world.api.all(path)
                if "kim" in str(each.raw)
            ]
            assert (left, [role for role in world.instance().roles if "kim" in role]) == ([], []), write
        if write >= len(world.api.writes):
            break
