"""A crash or conflict at any write of a cluster reconcile does not change the final state."""

from collections.abc import Callable, Mapping

import pytest

from freehold.claims import CLAIM
from freehold.kube.errors import Conflict
from freehold.postgres import actions
from freehold.postgres.objects import (
    CNPG_CLUSTERS,
)
from tests.unit.postgres.scenarios.clusters import PARTS, annotate, furnish, stranger, uids
from tests.unit.postgres.scenarios.world import CLUSTER, Died, World

Deed = Callable[[World], None]


def _delete(world: World) -> None:
    world.declare(clusterDeletionPolicy="Delete")
    world.delete()


STORIES: Mapping[str, tuple[Deed, ...]] = {
    "create": (furnish,),
    "adopt": (stranger, lambda world: world.declare(adoptionPolicy="adopt")),
    "change": (furnish, lambda world: world.declare(instances=1, backup=None, postgresqlConfig={"work_mem": "1MB"})),
    "ask": (furnish, lambda world: annotate(world, dict.fromkeys(actions.OPERATION_ANNOTATIONS, "orders-2"))),
    "retain": (furnish, World.delete),
    "take back": (furnish, World.delete, furnish),
    "delete": (furnish, _delete),
}
"""User actions in order. The fault is injected after the last action."""

FAULTS: Mapping[str, tuple[BaseException, bool]] = {
    "death after": (Died(), True),
    "conflict": (Conflict(409, "Conflict", "it has been modified"), False),
}
"""A crash before a write is equivalent to a crash after the previous write."""


async def _begun(story: str) -> World:
    world = World()
    world.provide()
    for deed in STORIES[story]:
        await world.run(8)
        world.forget()
        deed(world)
    return world


def _end(world: World) -> object:
    """Return the final state without UIDs, for comparison between runs."""
    parts = {name: world.get(PARTS[name], name) for name in uids(world)}
    proofs = [each.spec["evidence"] for each in world.api.all(CLAIM.path)]
    return {
        "ready": world.find() and world.says("Ready"),
        "specs": {name: (each.spec, each.annotations) for name, each in parts.items()},
        "owners": {name: [owner["kind"] for owner in each.metadata["ownerReferences"]] for name, each in parts.items()},
        "proofs": [(each["how"], each["uid"] == parts[CLUSTER].uid) for each in proofs],
        "made and deleted": sorted(write[:2] for write in world.api.writes if write[0] in ("create", "delete")),
        "warnings": world.warnings,
    }


@pytest.mark.parametrize("fault", FAULTS)
@pytest.mark.parametrize("story", STORIES)
async def test_fault_at_any_write_does_not_change_final_state(story: str, fault: str) -> None:
    undisturbed = await _begun(story)
    await undisturbed.run(35)
    assert undisturbed.api.writes
    assert not undisturbed.find() or undisturbed.ready()
    error, after = FAULTS[fault]
    for number, write in enumerate(undisturbed.api.writes):
        world = await _begun(story)
        world.api.fail(number, error, after=after)
        await world.run(35)
        assert _end(world) == _end(undisturbed), f"{fault} {write}"


async def test_cluster_retained_before_proof_of_ownership_is_reclaimed() -> None:
    undisturbed, world = await _begun("create"), await _begun("create")
    await undisturbed.run(0)
    world.api.fail(undisturbed.api.writes.index(("create", CNPG_CLUSTERS.plural, CLUSTER)), Died(), after=True)
    await world.run(0)
    made = world.get(CNPG_CLUSTERS).uid
    for deed in (World.delete, furnish):
        deed(world)
        await world.run()
    assert world.ready()
    assert world.get(CNPG_CLUSTERS).uid == made
