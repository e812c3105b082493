"""Tests that the SHOW cache can confirm that an object is in sync but never justifies a write."""

from __future__ import annotations

from copy import deepcopy

import pytest

from tests.unit.reconciler.world import Fuse, World


@pytest.fixture
async def world() -> World:
    """Return an environment whose warehouse is in sync and in the SHOW cache."""
    world = World(Fuse(0, done=False))
    await world.settle()
    world.snowflake.snapshot = deepcopy(world.snowflake.rows)
    world.snowflake.sent.clear()
    world.snowflake.looks = 0
    return world


async def resync(world: World) -> None:
    await world.process()(world.key, 0.0)


async def test_cached_object_in_sync_is_not_observed_again(world: World) -> None:
    await resync(world)
    assert (world.snowflake.looks, world.snowflake.sent) == (0, [])


async def test_stale_cached_drift_is_not_corrected(world: World) -> None:
    world.snowflake.snapshot["W"]["comment"] = "theirs"
    before = deepcopy(world.status)
    await resync(world)
    assert (world.snowflake.looks, world.snowflake.sent) == (1, [])
    assert world.status == before


async def test_confirmed_cached_drift_is_corrected(world: World) -> None:
    for rows in (world.snowflake.rows, world.snowflake.snapshot):
        rows["W"]["comment"] = "theirs"
    await resync(world)
    assert world.snowflake.rows["W"]["comment"] == "ours"


async def test_stale_cached_instance_is_not_treated_as_replacement(world: World) -> None:
    world.snowflake.make("OTHER")
    world.snowflake.snapshot["W"]["created_on"] = world.snowflake.rows["OTHER"]["created_on"]
    await resync(world)
    assert (world.reason, world.snowflake.sent) == ("Available", [])


async def test_object_missing_from_cache_is_observed_directly(world: World) -> None:
    world.snowflake.snapshot.clear()
    await resync(world)
    assert (world.snowflake.looks, world.snowflake.sent) == (1, [])


async def test_observe_only_uses_cache() -> None:
    world = World(Fuse(0, done=False), spec={"managementPolicies": {"observeOnly": True}})
    world.snowflake.make("W")
    world.snowflake.snapshot = deepcopy(world.snowflake.rows)
    await resync(world)
    assert (world.reason, world.snowflake.looks) == ("Available", 0)


async def test_deletion_bypasses_cache(world: World) -> None:
    del world.snowflake.rows["W"]
    world.delete()
    await resync(world)
    assert not world.alive
    assert world.snowflake.sent == []
