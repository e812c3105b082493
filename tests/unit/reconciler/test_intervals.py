"""Tests for the resync and deep resync intervals of a ProviderConfig."""

from __future__ import annotations

import time
from datetime import timedelta

import pytest

from freehold.observation import Depth
from freehold_controllers.reconciler.provider import ResyncIntervals
from freehold_controllers.reconciler.reconcile import ManagedReconciler
from freehold_controllers.runtime.work import Result
from tests.unit.reconciler.world import Access, Fuse, World

HOUR = 3600.0


async def settled(intervals: ResyncIntervals) -> tuple[World, ManagedReconciler]:
    world = World(Fuse(0, done=False))
    await world.settle()
    process = world.process()
    access = process._deps.connector
    assert isinstance(access, Access)
    access.given = intervals
    return world, process


async def test_resource_is_requeued_at_resync_interval() -> None:
    world, process = await settled(ResyncIntervals(resync=timedelta(minutes=1)))
    assert await process(world.key) == Result(interval=timedelta(minutes=1))


@pytest.mark.parametrize(
    ("deep", "ago", "depth"),
    [
        (None, 5.3 * HOUR, "shallow"),
        (None, 6.7 * HOUR, "deep"),
        (timedelta(hours=1), 0.8 * HOUR, "shallow"),
        (timedelta(hours=1), 1.2 * HOUR, "deep"),
        (timedelta(hours=12), 6.7 * HOUR, "shallow"),
    ],
)
async def test_deep_observation_follows_deep_resync_interval(deep: timedelta | None, ago: float, depth: Depth) -> None:
    world, process = await settled(ResyncIntervals(deep=deep))
    process._last_deep_observation[world.key] = time.monotonic() - ago
    found = await world.kube.get(world.path, world.key.name, world.key.namespace)
    assert process._choose_depth(found) == depth
