"""Tests that a resync reads from informer caches and confirms them with the API server before any write."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from copy import deepcopy
from dataclasses import replace
from typing import Any

import pytest

from freehold import urgency
from freehold.claims import CLAIM
from freehold.kinds.resource import ResourceType
from freehold.kube.errors import Unavailable
from freehold.kube.objects import Object
from freehold_controllers.reconciler.reconcile import ManagedReconciler
from freehold_controllers.runtime.lines import Priority
from freehold_controllers.runtime.work import RetryableError
from tests.unit.reconciler.world import Copies, Fuse, World, services


class Behind:
    """A controller whose informer caches are frozen at the current state."""

    def __init__(self, world: World) -> None:
        self._world = world
        found = services(world.kube, world.snowflake, lambda: 0.0, world.events)
        copies = {path.kind: Copies(world.kube, path) for path in (world.path, CLAIM.path)}
        for each in copies.values():
            each.synced.set()
        for claim in world.stored_claims:
            found.claim_index.on_change(None, claim)
        self.services = replace(found, reflectors={**found.reflectors, **copies})
        self.requests: list[tuple[str, str]] = []
        world.kube.before = lambda verb, plural, _name: self.requests.append((verb, plural))

    async def reconcile(self, priority: Priority = Priority.RESYNC) -> None:
        with urgency.use_priority(priority), suppress(RetryableError):
            await ManagedReconciler(self.services)(self._world.key)


@pytest.fixture
async def world() -> World:
    world = World(Fuse(0, done=False))
    await world.settle()
    world.snowflake.sent.clear()
    world.events.clear()
    return world


def _rewrite(world: World, path: ResourceType, found: Object, **spec: Any) -> None:
    parts = {"metadata": dict(found.metadata), "spec": {**found.spec, **spec}, "status": found.status}
    world.kube.put(path, found.name, found.namespace, **parts)


def edited(world: World, **spec: Any) -> None:
    _rewrite(world, world.path, Object(world.kube.objects[world.place]), **spec)


def paused(world: World) -> None:
    edited(world, paused=True)


def taken(world: World) -> None:
    (claim,) = world.stored_claims
    _rewrite(world, CLAIM.path, claim, holder={**claim.spec["holder"], "name": "another"})


def gone(world: World) -> None:
    world.kube.remove(world.path, "x", "n")


def drift(world: World) -> None:
    world.snowflake.rows["W"]["comment"] = "theirs"


def vanish(world: World) -> None:
    del world.snowflake.rows["W"]


async def test_clean_resync_makes_no_api_requests_and_watches_its_claim(world: World) -> None:
    process, looks = Behind(world), world.snowflake.looks
    before = deepcopy(world.kube.objects)
    await process.reconcile()
    assert world.kube.objects == before
    assert (process.requests, world.snowflake.looks) == ([], looks + 1)
    (claim,) = world.stored_claims
    assert [key for key, _ in process.services.tracker.keys_to_enqueue(claim, None)] == [world.key]


@pytest.mark.parametrize("priority", [each for each in Priority if each is not Priority.RESYNC])
async def test_other_priorities_read_from_api_server(world: World, priority: Priority) -> None:
    process = Behind(world)
    await process.reconcile(priority)
    assert process.requests == [("get", "warehouses"), ("get", "claims")]


async def test_drift_is_corrected_after_cache_is_confirmed(world: World) -> None:
    process = Behind(world)
    drift(world)
    await process.reconcile()
    assert process.requests[:2] == [("get", "warehouses"), ("get", "claims")]
    assert world.snowflake.rows["W"]["comment"] == "ours"


@pytest.mark.parametrize("unseen", [paused, taken, gone])
@pytest.mark.parametrize("outside", [drift, vanish])
async def test_stale_cache_sends_no_statement(
    world: World, unseen: Callable[[World], None], outside: Callable[[World], None]
) -> None:
    process = Behind(world)
    unseen(world)
    outside(world)
    await process.reconcile()
    assert not world.written


async def test_stale_cache_restarts_reconcile_with_current_spec(world: World) -> None:
    process = Behind(world)
    edited(world, comment="new")
    drift(world)
    await process.reconcile()
    assert (world.snowflake.rows["W"]["comment"], world.answers("ALTER")) == ("new", ["ok"])


async def test_no_statement_is_sent_while_cache_cannot_be_confirmed(world: World) -> None:
    def down(*_: str) -> None:
        raise Unavailable(503, "", "down")

    process = Behind(world)
    drift(world)
    world.kube.before = down
    with pytest.raises(Unavailable):
        await process.reconcile()
    assert not world.written


async def test_stale_paused_spec_is_not_reported(world: World) -> None:
    paused(world)
    process = Behind(world)
    edited(world, paused=False)
    await process.reconcile()
    assert (world.events, world.reason) == ([], "Available")


async def test_stale_observe_only_spec_does_not_release_claim(world: World) -> None:
    edited(world, managementPolicies={"observeOnly": True})
    process = Behind(world)
    edited(world, managementPolicies={})
    await process.reconcile()
    assert world.claims[0]["evidence"]["how"] == "created"


async def test_deleted_resource_in_cache_creates_no_claim(world: World) -> None:
    (claim,) = world.stored_claims
    world.kube.remove(CLAIM.path, claim.name, "")
    process = Behind(world)
    gone(world)
    await process.reconcile()
    assert not world.claims


async def test_resync_restores_removed_finalizer(world: World) -> None:
    world.kube.objects[world.place]["metadata"]["finalizers"] = []
    await Behind(world).reconcile()
    assert Object(world.kube.objects[world.place]).finalizers


async def test_claim_with_unfinished_work_is_read_from_api_server(world: World) -> None:
    (claim,) = world.stored_claims
    _rewrite(world, CLAIM.path, claim, suspended=['"W"'])
    process = Behind(world)
    await process.reconcile()
    assert ("get", "claims") in process.requests


@pytest.mark.parametrize(("unseen", "reason"), [(paused, "ReconcilePaused"), (taken, "ConflictDetected")])
async def test_status_is_not_written_from_stale_cache(
    world: World, unseen: Callable[[World], None], reason: str
) -> None:
    process = Behind(world)
    unseen(world)
    world.snowflake.rows["W"]["owner"] = "ANOTHER"
    await process.reconcile()
    assert world.conditions["Synced"]["reason"] == reason


async def test_observe_only_resync_makes_no_api_requests(world: World) -> None:
    edited(world, managementPolicies={"observeOnly": True})
    await world.settle()
    process = Behind(world)
    await process.reconcile()
    assert not process.requests
