"""Tests that claims are transferred and released correctly and never give an object two owners."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from random import Random
from types import SimpleNamespace
from typing import Any

import pytest

from freehold import slots
from freehold.claim_rules import GRACE_PERIOD
from freehold.claim_store import ClaimStore
from freehold.claims import Holder, OwnershipProof, new_claim
from freehold.identity import Binding, Identity, Name
from freehold.kinds.registry import KINDS
from freehold.kube.objects import Object
from freehold.lifecycle.reasons import Reason
from freehold_controllers.reconciler.finalizer import FINALIZER
from freehold_controllers.reconciler.following import DependencyTracker
from freehold_controllers.reconciler.managed import ManagedResource
from freehold_controllers.reconciler.outcome import ReconcileError
from freehold_controllers.reconciler.ownership import check_ownership_recorded
from freehold_controllers.reconciler.sweeping import collect_once
from freehold_controllers.runtime.work import RetryableError
from tests.unit.reconciler.world import BEGIN, LONGEST, Fuse, World, deleted_with_a_lost_answer, each_death

UNSETTLED = {"attempt": 1, "since": "2026-11-30T12:00:00Z", "outcome": "sent"}


TABLE = Identity("R.A", "TABLE", Name(("D", "S", "T")))


@pytest.mark.parametrize(
    ("slot", "recorded", "waits"),
    [
        (slots.ownership(slots.object_part("TABLE", "D", "S", "T")), False, True),
        (slots.ownership(slots.object_part("VIEW", "D", "S", "T")), False, True),
        (slots.ownership(slots.object_part("TABLE", "D", "S", "T")), True, False),
        (slots.ownership(slots.object_part("TABLE", "D", "S", "OTHER")), False, False),
        (slots.ownership(slots.future_in("TABLES", slots.object_part("SCHEMA", "D", "S"))), False, False),
    ],
)
async def test_grant_ownership_waits_until_object_ownership_is_recorded(
    slot: Binding, *, recorded: bool, waits: bool
) -> None:
    world = quiet()
    holder = Holder(group="g", kind="Table", namespace="n", name="t", uid="u")
    claim = new_claim(TABLE, "O.A", holder)
    if recorded:
        evidence = OwnershipProof(how="created", created_on=BEGIN, role="R", time=BEGIN)
        claim = replace(claim, spec=claim.spec.model_copy(update={"evidence": evidence}))
    store = ClaimStore(world.kube)
    await store.create(claim)
    services: Any = SimpleNamespace(store=store, following=DependencyTracker(), reflectors={})
    manifest = {"objectType": "TABLE", "objectName": "D.S.T", "accountRole": "X"}
    metadata = {"name": "x", "namespace": "n"}
    managed = ManagedResource.parse(
        Object({"kind": "GrantOwnership", "metadata": metadata, "spec": manifest}), KINDS["GrantOwnership"]
    )
    moving = check_ownership_recorded(services, managed, Identity("R.A", "GRANT", slot))
    if not waits:
        await moving
        return
    with pytest.raises(ReconcileError) as stopped:
        await moving
    assert stopped.value.blocked.reason is Reason.DEPENDENCY_NOT_READY
    assert "is declared by Table n/t, which hasn't made it yet" in stopped.value.blocked.message


def quiet() -> World:
    """Return an environment without crashes."""
    return World(Fuse(0, done=False))


async def test_claim_transfer_sends_no_write_statement() -> None:
    world = quiet()
    await world.settle()
    before = list(world.snowflake.sent)
    evidence = world.claims[0]["evidence"]
    world.annotate(hand_over_to="m/y")
    heir, process = world.join(), world.process()
    await process(heir)
    assert world.reason_of(heir) == "AwaitingHandOver"
    world.delete()
    await process(world.key)
    assert not world.alive
    await process(heir)
    assert world.reason_of(heir) == "Available"
    (claim,) = world.claims
    assert (claim["holder"]["namespace"], claim["holder"]["name"], claim["evidence"]) == ("m", "y", evidence)
    assert claim["holder"]["uid"] == world.kube.objects[world.path.plural, "m", "y"]["metadata"]["uid"]
    assert [sent for sent in world.snowflake.sent[len(before) :] if not sent[0].startswith("SHOW")] == []


async def test_transfer_target_deleted_before_first_reconcile_drops_object() -> None:
    world = quiet()
    await world.settle()
    world.annotate(hand_over_to="m/y")
    heir, process = world.join(), world.process()
    world.delete()
    await process(world.key)
    metadata = world.kube.objects[world.path.plural, heir.namespace, heir.name]["metadata"]
    assert metadata["finalizers"] == [FINALIZER]
    metadata["deletionTimestamp"] = "2026-11-30T13:00:00Z"
    await process(heir)
    assert world.answers("DROP") == ["ok"]
    assert not world.claims


@pytest.mark.parametrize("done", [False, True], ids=["before", "after"])
async def test_crash_during_transfer_keeps_object_and_proof(done: bool) -> None:
    async def story(world: World) -> None:
        await world.settle()
        evidence = [claim["evidence"] for claim in world.claims]
        world.annotate(hand_over_to="m/y")
        world.join()
        world.delete()
        await world.settle()
        assert [(each["holder"]["name"], each["evidence"]) for each in world.claims] == [("y", *evidence)]
        assert world.snowflake.rows
        assert not world.answers("DROP")
        assert not world.alive

    assert await each_death(story, done=done) > 15


async def test_holder_waits_for_transfer_target() -> None:
    world = quiet()
    await world.settle()
    world.annotate(hand_over_to="m/y")
    world.delete()
    process = world.process()
    with pytest.raises(RetryableError, match="isn't there"):
        await process(world.key)
    heir = world.join()
    await process(world.key)
    assert not world.alive
    await process(heir)
    assert world.reason_of(heir) == "Available"
    assert not world.answers("DROP")


@pytest.mark.parametrize("spec", [{"name": "OTHER"}, {"managementPolicies": {"observeOnly": True}}])
async def test_claim_is_not_transferred_to_resource_that_does_not_manage_object(spec: dict[str, object]) -> None:
    world = quiet()
    await world.settle()
    world.annotate(hand_over_to="m/y")
    world.join(**spec)
    world.delete()
    with pytest.raises(RetryableError, match="doesn't stand for"):
        await world.process()(world.key)
    assert [claim["holder"]["name"] for claim in world.claims] == ["x"]


async def test_removing_transfer_annotation_restores_deletion_policy() -> None:
    world = quiet()
    await world.settle()
    world.annotate(hand_over_to="m/y")
    world.delete()
    with suppress(RetryableError):
        await world.process()(world.key)
    world.annotate()
    await world.settle()
    assert world.answers("DROP") == ["ok"]
    assert not world.alive


@pytest.mark.parametrize(
    "wish",
    [
        *({"hand_over_to": value} for value in ("", "y", "m/y ", "m/Y", "m/y/z", "n/x")),
        *({"abandon_on_delete": value} for value in ("", "True", " true", "yes")),
    ],
)
async def test_invalid_transfer_or_abandon_annotation_blocks_drop(wish: dict[str, str]) -> None:
    world = quiet()
    await world.settle()
    world.annotate(**wish)
    world.delete()
    await world.settle()
    assert (world.reason_of(world.key), world.answers("DROP")) == ("DeleteBlocked", [])
    world.annotate()
    await world.settle()
    assert not world.alive


async def test_transfer_waits_for_in_flight_drop() -> None:
    world = await deleted_with_a_lost_answer()
    world.annotate(hand_over_to="m/y")
    world.join()
    process = world.process()
    with pytest.raises(RetryableError, match="a DROP of"):
        await process(world.key)
    world.monotonic += LONGEST
    await process(world.key)
    assert [claim["holder"]["name"] for claim in world.claims] == ["y"]


async def test_claim_without_ownership_is_released_to_transfer_target() -> None:
    world = quiet()
    world.snowflake.make("W", "theirs")
    await world.settle()
    world.annotate(hand_over_to="m/y")
    world.delete()
    heir, process = world.join(), world.process()
    await process(world.key)
    assert not world.claims
    await process(heir)
    assert [claim["holder"]["name"] for claim in world.claims] == ["y"]
    assert world.reason_of(heir) == "ResourceAlreadyExists"


async def test_observe_only_releases_claim_and_requires_adoption_afterward() -> None:
    world = quiet()
    await world.settle()
    process, spec = world.process(), world.kube.objects[world.place]["spec"]
    world.learn()
    spec["managementPolicies"] = {"observeOnly": True}
    await process(world.key)
    assert world.reason == "Available"
    assert not world.claims
    assert not world.kube.objects[world.place]["metadata"]["finalizers"]
    spec["managementPolicies"] = {}
    process = world.process()
    await process(world.key)
    assert world.reason == "ResourceAlreadyExists"
    spec["managementPolicies"] = {"adoptionPolicy": "adopt"}
    await process(world.key)
    assert world.claims[0]["evidence"]["how"] == "adopted"
    assert not world.answers("DROP")


async def test_observe_only_releases_claim_missing_from_index() -> None:
    world = quiet()
    await world.settle()
    world.kube.objects[world.place]["spec"]["managementPolicies"] = {"observeOnly": True}
    await world.process()(world.key)
    assert not world.claims
    assert not world.kube.objects[world.place]["metadata"]["finalizers"]


async def test_observe_only_keeps_claim_with_pending_attempt() -> None:
    world = quiet()
    await world.settle()
    process = world.process()
    world.learn()
    (claim,) = world.claims
    claim["mark"] = UNSETTLED
    world.kube.objects[world.place]["spec"]["managementPolicies"] = {"observeOnly": True}
    await process(world.key)
    assert world.claims == [claim]
    assert world.kube.objects[world.place]["metadata"]["finalizers"] == ["freehold.dev/claim"]


async def test_second_resource_creates_object_after_first_is_deleted() -> None:
    world = quiet()
    await world.settle()
    second, process = world.join(), world.process()
    for _ in range(2):
        with suppress(RetryableError):
            await process(second)
        assert world.reason_of(second) == "ConflictDetected"
        world.kube.advance(GRACE_PERIOD)
    world.delete()
    await process(world.key)
    await process(second)
    assert world.reason_of(second) == "Available"
    assert world.answers("CREATE") == ["ok", "ok"]


async def test_deleting_conflicting_resource_keeps_object() -> None:
    world = quiet()
    await world.settle()
    second, process = world.join(comment="theirs"), world.process()
    with suppress(RetryableError):
        await process(second)
    assert world.reason_of(second) == "ConflictDetected"
    place = (world.path.plural, "m", "y")
    world.kube.objects[place]["metadata"]["deletionTimestamp"] = "2026-11-30T13:00:00Z"
    await process(second)
    assert place not in world.kube.objects
    assert [claim["holder"]["name"] for claim in world.claims] == ["x"]
    assert world.snowflake.sent == [("CREATE", "ok")]


def shuffled(seed: int) -> World:
    """Return an environment that interleaves concurrent API requests in an order set by the seed."""
    world, chance = quiet(), Random(seed)  # noqa: S311  # seeded for reproducibility
    world.kube.turns = lambda: chance.choice((0, 1, 2, 5, 20))
    return world


@pytest.mark.parametrize("seed", range(50))
async def test_concurrent_resources_never_both_own_object(seed: int) -> None:
    world = shuffled(seed)
    other = world.join()
    # Use separate reconcilers, as two installations would.
    await asyncio.gather(world.process()(world.key), world.process()(other), return_exceptions=True)
    reasons = {key.name: world.reason_of(key) for key in (world.key, other)}
    assert sorted(reasons.values()) == ["Available", "ConflictDetected"]
    (claim,) = world.claims
    assert reasons[claim["holder"]["name"]] == "Available"
    assert world.answers("CREATE") == ["ok"]


@pytest.mark.parametrize("seed", range(50))
async def test_concurrent_deletion_does_not_drop_object_of_new_resource(seed: int) -> None:
    world = shuffled(seed)
    await world.settle()
    world.delete()
    other = world.join()
    await asyncio.gather(world.process()(world.key), world.process()(other), return_exceptions=True)
    with suppress(RetryableError):
        await world.process()(other)
    assert not world.alive
    assert world.reason_of(other) == "Available"
    assert world.snowflake.sent[-1] == ("CREATE", "ok")
    assert world.answers("DROP") == ["ok"]


@pytest.mark.parametrize("seed", range(50))
async def test_transfer_target_created_during_deletion_gets_object(seed: int) -> None:
    world = shuffled(seed)
    await world.settle()
    world.annotate(hand_over_to="m/y")
    world.delete()
    heir = world.join()
    await asyncio.gather(world.process()(world.key), world.process()(heir), return_exceptions=True)
    await world.process()(heir)
    assert not world.alive
    assert world.reason_of(heir) == "Available"
    assert [sent for sent in world.snowflake.sent if not sent[0].startswith("SHOW")] == [("CREATE", "ok")]


@pytest.mark.parametrize("seed", range(50))
async def test_claim_acquired_during_garbage_collection_is_kept(seed: int) -> None:
    world = shuffled(seed)
    world.snowflake.make("W", "theirs")
    await world.settle()
    other = world.join()
    world.snowflake.rows.clear()
    world.kube.remove(world.path, "x", "n")
    world.kube.advance(GRACE_PERIOD)
    sweeper, process = world.process(), world.process()
    world.learn()
    sweeper._deps.claim_index.on_change(None, next(world.stored_claims))
    sweep = collect_once(sweeper._deps, timedelta(0), min_check_interval=timedelta(0))
    await asyncio.gather(sweep, process(other), return_exceptions=True)
    with suppress(RetryableError):
        await process(other)
    assert world.reason_of(other) == "Available"
    assert [claim["holder"]["name"] for claim in world.claims] == ["y"]


async def test_resource_deleted_before_first_reconcile_releases_claim_without_finalizer() -> None:
    world = quiet()
    metadata = world.kube.objects[world.place]["metadata"]
    metadata["finalizers"] = ["example.com/another"]
    world.delete()
    holder = Holder(group=world.path.group, kind=world.kind, namespace="n", name="x", uid=metadata["uid"])
    # Admission has already created the claim.
    await ClaimStore(world.kube).create(new_claim(Identity("R.A", "WAREHOUSE", Name(("W",))), "O.A", holder))
    await world.process()(world.key)
    assert world.kube.objects[world.place]["metadata"]["finalizers"] == ["example.com/another"]
    assert not world.claims
    assert not world.snowflake.sent
