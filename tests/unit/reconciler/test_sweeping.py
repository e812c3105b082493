"""Tests for claim garbage collection and its metrics."""

from __future__ import annotations

import asyncio
from datetime import timedelta
from typing import Any

import pytest

from freehold.claim_rules import GRACE_PERIOD
from freehold.claims import CLAIM
from freehold.kube.errors import Unavailable
from freehold.kube.objects import Object
from freehold.metrics import REGISTRY
from freehold_controllers.reconciler.sweeping import ClaimStats, collect_once, compute_claim_stats, run_claim_gc
from tests.unit.reconciler.world import Fuse, World

NONE = timedelta(0)
UNKNOWN = {"attempt": 1, "since": "2026-11-30T12:00:00Z", "outcome": "sent"}
EVIDENCE = {"how": "created", "createdOn": "2026-11-30T12:00:00Z", "role": "R", "time": "2026-11-30T12:00:00Z"}
INTENT = {"statement": "DROP", "createdOn": "2026-11-30T12:00:00Z"}


async def held(**parts: Any) -> World:
    """Return an environment whose resource claims a foreign object. `parts` are added to the claim spec."""
    world = World(Fuse(0, done=False))
    world.snowflake.make("W", "theirs")
    await world.settle()
    (claim,) = world.claims
    for name, part in parts.items():
        claim[name] = part
    return world


async def sweep(world: World) -> list[str]:
    """Run one garbage collection and return the names of the claims that it read."""
    process = world.process()
    world.learn()
    read: list[str] = []
    meddle = world.kube.before

    def before(verb: str, plural: str, name: str) -> None:
        read.extend([name] if (verb, plural) == ("get", "claims") else [])
        meddle(verb, plural, name)

    world.kube.before = before
    await collect_once(process._deps, NONE, min_check_interval=NONE)
    world.kube.before = meddle
    return read


async def test_orphaned_claim_is_deleted_after_grace_period() -> None:
    world = await held()
    world.kube.remove(world.path, "x", "n")
    await sweep(world)
    assert world.claims
    world.kube.advance(GRACE_PERIOD)
    await sweep(world)
    assert not world.claims


async def test_claim_with_live_holder_is_kept() -> None:
    world = await held()
    world.kube.advance(GRACE_PERIOD)
    assert await sweep(world)
    assert world.claims


@pytest.mark.parametrize("change", [{"name": "OTHER"}, {"managementPolicies": {"observeOnly": True}}])
async def test_claim_no_longer_needed_by_holder_is_deleted(change: dict[str, Any]) -> None:
    world = await held()
    world.kube.objects[world.place]["spec"] |= change
    world.kube.advance(GRACE_PERIOD)
    await sweep(world)
    assert not world.claims


@pytest.mark.parametrize("part", [{"evidence": EVIDENCE}, {"mark": UNKNOWN}, {"intent": INTENT}])
async def test_claim_that_may_own_object_is_not_read(part: dict[str, Any]) -> None:
    world = await held(**part)
    world.kube.remove(world.path, "x", "n")
    world.kube.advance(GRACE_PERIOD)
    assert await sweep(world) == []
    assert world.claims


async def test_claim_that_gained_ownership_since_listing_is_kept() -> None:
    world = await held()
    world.kube.remove(world.path, "x", "n")
    world.kube.advance(GRACE_PERIOD)
    (claim,) = world.claims
    world.kube.before = lambda verb, plural, _name: (
        claim.update(evidence=EVIDENCE) if (verb, plural) == ("get", "claims") else None
    )
    await sweep(world)
    assert world.claims


async def test_concurrently_acquired_claim_is_kept() -> None:
    world = await held()
    world.kube.remove(world.path, "x", "n")
    world.kube.advance(GRACE_PERIOD)
    (place,) = [place for place in world.kube.objects if place[0] == "claims"]

    def taken(verb: str, plural: str, _name: str) -> None:
        if (verb, plural) == ("delete", "claims"):
            stored = world.kube.objects[place]
            spec = {**stored["spec"], "holder": {**stored["spec"]["holder"], "name": "y"}}
            world.kube.put(CLAIM.path, place[2], metadata=stored["metadata"], spec=spec)

    world.kube.before = taken
    await sweep(world)
    assert [each["holder"]["name"] for each in world.claims] == ["y"]


async def test_claim_with_unreadable_holder_is_kept() -> None:
    world = await held()
    world.kube.remove(world.path, "x", "n")
    world.kube.advance(GRACE_PERIOD)

    def fail(_verb: str, plural: str, _name: str) -> None:
        if plural == world.path.plural:
            raise Unavailable(503, "ServiceUnavailable", "no answer")

    world.kube.before = fail
    assert await sweep(world)
    assert world.claims


async def test_unreadable_claim_does_not_block_others() -> None:
    world = await held()
    world.kube.remove(world.path, "x", "n")
    world.kube.advance(GRACE_PERIOD)
    first = min(place[2] for place in world.kube.objects if place[0] == "claims")
    body = world.kube.objects[CLAIM.path.plural, "", first]
    world.kube.put(CLAIM.path, "zzz", metadata={"labels": body["metadata"]["labels"]}, spec=body["spec"])

    def fail(verb: str, plural: str, name: str) -> None:
        if (verb, plural, name) == ("get", CLAIM.path.plural, first):
            raise Unavailable(503, "ServiceUnavailable", "no answer")

    world.kube.before = fail
    world.kube.advance(GRACE_PERIOD)
    await sweep(world)
    assert [place[2] for place in world.kube.objects if place[0] == "claims"] == [first]


async def test_nothing_is_deleted_before_claim_cache_is_synced() -> None:
    world = await held()
    world.kube.remove(world.path, "x", "n")
    world.kube.advance(GRACE_PERIOD)
    process = world.process()
    world.learn()
    world.reflectors[CLAIM.kind].synced.clear()
    await collect_once(process._deps, NONE, min_check_interval=NONE)
    assert world.claims


def resource(name: str, **spec: Any) -> Object:
    return Object({"kind": "Warehouse", "metadata": {"name": name, "namespace": "n"}, "spec": spec})


async def test_unclaimed_resources_and_orphaned_claims_are_counted_by_kind() -> None:
    world = await held(evidence=EVIDENCE)
    world.process()
    world.learn()
    watching = resource("watching", managementPolicies={"observeOnly": True})
    going = Object({"metadata": {"name": "going", "namespace": "n", "deletionTimestamp": "2026-11-30T13:00:00Z"}})
    there = compute_claim_stats(world.inventory, {"Warehouse": [resource("x"), watching, going], "Database": []})
    assert there == ClaimStats({"Warehouse": 0, "Database": 0}, {"Warehouse": 0, "Database": 0}, [])
    gone = compute_claim_stats(world.inventory, {"Warehouse": [resource("y"), resource("z")]})
    assert gone == ClaimStats({"Warehouse": 2}, {"Warehouse": 1}, [])


async def test_claims_of_another_installation_are_neither_counted_nor_deleted() -> None:
    world = await held()
    process = world.process()
    world.learn()
    world.kube.remove(world.path, "x", "n")
    resources = {"Warehouse": [resource("y")]}
    assert compute_claim_stats(world.inventory, resources, lambda namespace: namespace != "n") == ClaimStats(
        {"Warehouse": 0}, {"Warehouse": 0}, []
    )
    world.kube.advance(GRACE_PERIOD)
    await collect_once(process._deps, NONE, lambda namespace: namespace != "n", NONE)
    assert world.claims


async def test_claims_of_unsynced_kind_are_not_counted_as_orphaned() -> None:
    world = await held(evidence=EVIDENCE)
    world.process()
    world.learn()
    assert compute_claim_stats(world.inventory, {"Database": []}) == ClaimStats({"Database": 0}, {"Database": 0}, [])


async def test_metrics_are_exported_only_while_collector_runs() -> None:
    world = await held(evidence=EVIDENCE)
    process = world.process()
    world.learn()
    sweeper = asyncio.create_task(run_claim_gc(process._deps, NONE))
    await asyncio.sleep(0)
    told = ("freehold_claims_without_holder", {"kind": "Warehouse"})
    assert REGISTRY.get_sample_value(*told) == 1
    sweeper.cancel()
    await asyncio.gather(sweeper, return_exceptions=True)
    assert REGISTRY.get_sample_value(*told) is None
