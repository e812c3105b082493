"""Tests that every shard soon has an owner and never has two. All times are virtual."""

from __future__ import annotations

import asyncio
import random
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial
from uuid import UUID

import pytest

from freehold import tenure
from freehold.kube.objects import LEASES, Object
from freehold.placement import (
    ASSIGNMENT_ANNOTATION,
    SHARD_COUNT,
    SHARED_HOLDER,
    ShardAssignment,
    desired_shards,
    lease_holder,
)
from freehold_controllers.runtime.partitions import NotActive
from freehold_controllers.runtime.rivals import WATCH_NAMESPACES_ANNOTATION
from freehold_controllers.runtime.roster import replica_lease_name
from tests.harness.virtual_time import Loop
from tests.unit.runtime.members import GRACE, LEASE, NAME, NAMESPACE, Replica, World

FOR_EVER = partial(asyncio.sleep, 1e6)


@pytest.fixture
def world(monkeypatch: pytest.MonkeyPatch) -> Iterator[World]:
    """Yield a simulation whose randomness is fully seeded, so that runs are reproducible."""
    with asyncio.Runner(loop_factory=Loop) as runner:
        made, module = World(runner), "freehold_controllers.runtime.member"
        monkeypatch.setattr(f"{module}.uuid4", lambda: UUID(int=made.random.getrandbits(128)))
        monkeypatch.setattr(f"{module}.jittered", lambda time: time.total_seconds() * made.random.uniform(0.9, 1.1))
        yield made


def stored(world: World) -> Object:
    return Object(world.kube.objects[LEASES.plural, NAMESPACE, NAME])


def delete(world: World, name: str) -> None:
    world.kube.objects.pop((LEASES.plural, NAMESPACE, name), None)


def has_all(replica: Replica) -> bool:
    return len(replica.member.shards.open) == SHARD_COUNT


@pytest.mark.parametrize("count", [1, 3, 10])
def test_fresh_replicas_start_without_waiting_and_keep_their_shards(world: World, count: int) -> None:
    world.settled(count)
    world.wait(1)
    before = ShardAssignment.from_lease(stored(world))
    world.wait(2 * LEASE)
    assert world.even()
    assert ShardAssignment.from_lease(stored(world)) == before


def test_idle_shards_move_immediately_and_busy_shard_after_draining(world: World) -> None:
    (first,) = world.settled(1)
    second = world.start()
    due = desired_shards(frozenset(each.member.identity for each in (first, second)))[second.member.identity]
    slow = min(due)
    epoch = first.member.shards.held[slow]
    passing = first.begin(slow, partial(asyncio.sleep, 3 * LEASE))
    world.until(lambda: second.acting == due - {slow}, 1)
    assert slow not in first.member.shards.open
    world.until(passing.done, 3 * LEASE)
    world.until(world.even, 1)
    assert not first.aborted
    assert second.member.shards.held[slow] > epoch


def test_leaving_replica_drains_shards_and_aborts_after_grace_period(world: World) -> None:
    first, second = world.settled(2)
    slow, endless, *_ = first.acting
    first.begin(slow, partial(asyncio.sleep, GRACE - 5))
    first.begin(endless, FOR_EVER)
    first.terminate()
    world.until(lambda: len(second.acting) == SHARD_COUNT - 2, 1)
    world.until(lambda: slow in second.acting, GRACE - 4)
    assert not first.aborted
    world.until(lambda: has_all(second) and first.running.done(), 6)
    assert first.aborted == [endless]


def test_last_replicas_leave_only_an_empty_assignment(world: World) -> None:
    for each in world.settled(3):
        each.terminate()
    world.until(lambda: not world.replicas, 1)
    assert len(world.kube.objects) == 1
    assert (lease_holder(stored(world)), ShardAssignment.from_lease(stored(world)).owners) == ("", {})
    world.settled(1)


def test_dead_replica_is_replaced_and_removed_after_lease_expires(world: World) -> None:
    first, second = world.settled(2)
    first.kill()
    assert world.until(partial(has_all, second), LEASE + 1) > LEASE - 1
    world.until(lambda: len(world.kube.objects) == 2, 1)


def test_disconnected_replica_aborts_before_takeover_and_rejoins(world: World) -> None:
    first, second = world.settled(2)
    first.begin(min(first.acting), FOR_EVER)
    first.link.cut = True
    world.until(lambda: first.aborted, LEASE)
    with pytest.raises(NotActive):
        first.member.require_active()
    assert world.until(partial(has_all, second), LEASE) > LEASE / 4
    first.link.cut = False
    world.until(world.even, LEASE)


def test_loss_is_notified_before_abort_but_not_for_rebalance(world: World) -> None:
    (first,) = world.settled(1)
    world.settled(1)
    held, first.link.cut = first.acting, True
    world.until(lambda: not first.acting, LEASE)
    assert first.losses == [held]


def test_slow_replica_keeps_working_despite_write_conflicts(world: World) -> None:
    slow, *_ = world.settled(6)
    slow.begin(min(slow.acting), FOR_EVER)
    slow.link.latency = 0.8
    world.wait(8 * LEASE)
    assert (slow.aborted, world.even()) == ([], True)


@pytest.mark.parametrize(
    "delays",
    [
        pytest.param({"list": LEASE}, id="Leases can't be read"),
        pytest.param({"search": LEASE}, id="other releases can't be looked for"),
        pytest.param({"list": 4, "replace": 0.8}, id="the assignment is written late"),
        pytest.param({"list": 4, "replace": 2, "get": 2}, id="renewals are answered late"),
    ],
)
def test_replica_that_renews_but_cannot_rebalance_yields_its_shards(world: World, delays: dict[str, float]) -> None:
    slow, other = world.settled(2)
    slow.link.delays = {"replace": LEASE}
    world.until(lambda: not slow.acting, LEASE)
    slow.link.delays = delays
    world.until(partial(has_all, other), 4 * LEASE)
    with pytest.raises(TimeoutError):
        world.until(lambda: not has_all(other), 4 * LEASE)
    slow.link.delays = {}
    world.until(world.even, LEASE / 3 + 1)


@pytest.mark.parametrize("verb", ["list", "replace"])
@pytest.mark.parametrize("count", [1, 3])
def test_replicas_recover_on_next_attempt_after_common_delay(world: World, count: int, verb: str) -> None:
    for each in world.settled(count):
        each.link.delays = {verb: LEASE}
    world.wait(4 * LEASE)
    for each in world.replicas:
        assert not each.acting
        each.link.delays = {}
    world.until(world.even, LEASE / 3 + 1)


def test_fence_stops_reconcile_of_earlier_epoch(world: World) -> None:
    (only,) = world.settled(1)
    earlier = tenure.FencingToken(0, only.member.shards.held[0])
    with tenure.use_fencing_token(earlier):
        only.member.require_active()
    delete(world, NAME)
    world.wait(1)
    assert has_all(only)
    with tenure.use_fencing_token(earlier), pytest.raises(NotActive):
        only.member.require_active()


@pytest.mark.parametrize("deleted", ["the assignment", "its own", "both"])
def test_deleted_leases_do_not_reassign_shards_of_disconnected_replica(world: World, deleted: str) -> None:
    first, _ = world.settled(2)
    first.link.cut = True
    if deleted != "its own":
        delete(world, NAME)
    if deleted != "the assignment":
        delete(world, replica_lease_name(NAME, first.member.identity))
    if deleted != "both":
        world.start()
    world.wait(LEASE)
    first.kill()
    world.until(world.even, 2 * LEASE)


@pytest.mark.parametrize("annotations", [{}, {ASSIGNMENT_ANNOTATION: "?"}], ids=["removed", "damaged"])
def test_unreadable_assignment_is_rebuilt_with_later_epochs(world: World, annotations: dict[str, str]) -> None:
    world.settled(3)
    before = stored(world)
    world.kube.put(LEASES, NAME, NAMESPACE, metadata={**before.metadata, "annotations": annotations}, spec=before.spec)
    world.wait(2)
    assert world.even()
    assert (
        min(each.epoch for each in ShardAssignment.from_lease(stored(world)).owners.values())
        > ShardAssignment.from_lease(before).epoch
    )


@pytest.mark.parametrize("end", ["goodbye", "lost", "deleted"])
def test_replicas_stay_ready_while_waiting_for_unsharded_version(world: World, end: str) -> None:
    def hold(holder: str) -> None:
        spec = {"holderIdentity": holder, "leaseDurationSeconds": LEASE}
        world.kube.put(LEASES, NAME, NAMESPACE, metadata={"uid": "the same"}, spec=spec)

    new = world.start()
    for _ in range(10):
        hold("old")
        world.wait(LEASE / 5)
        assert (lease_holder(stored(world)), new.acting, new.rivals.blocker) == ("old", frozenset(), None)
    hold("" if end == "goodbye" else "old")
    if end == "deleted":
        delete(world, NAME)
    assert (world.until(world.even, LEASE + 1) >= LEASE) == (end != "goodbye")


def test_lease_stays_held_and_renewed_for_unsharded_version(world: World) -> None:
    (only,) = world.settled(1)
    only.begin(0, FOR_EVER)
    only.terminate()
    while only.acting:
        before = stored(world)
        assert (lease_holder(before), before.spec["leaseDurationSeconds"]) == (SHARED_HOLDER, LEASE)
        world.wait(LEASE / 3)
        assert stored(world).resource_version != before.resource_version


@pytest.mark.parametrize(("jump", "exits"), [(LEASE - 1, []), (LEASE + 1, [70]), (-LEASE - 1, [70])])
def test_clock_jump_beyond_lease_duration_exits_process(world: World, jump: int, exits: list[int]) -> None:
    (only,) = world.settled(1)
    only.skew += jump
    only.member.require_active()
    assert only.exits == exits


def test_uncancelable_work_exits_process(world: World) -> None:
    async def stubborn() -> None:
        with suppress(asyncio.CancelledError):
            await FOR_EVER()
        await FOR_EVER()

    (only,) = world.settled(1)
    only.begin(0, stubborn)
    only.link.cut = True
    world.until(lambda: only.exits, 3 * LEASE)


def test_replica_does_not_start_without_overlap_check(world: World) -> None:
    only = world.start()
    only.link.loss = 1.0
    world.wait(LEASE)
    assert "it can't be told" in (only.rivals.blocker or "")
    assert not world.kube.writes


@pytest.mark.parametrize("seed", range(3))
def test_only_one_overlapping_installation_is_active_at_a_time(world: World, seed: int) -> None:
    world.random.seed(seed)
    releases = [world.start(namespace) for namespace in "abc"]
    world.wait(LEASE)
    (winner,) = filter(has_all, releases)
    releases.remove(winner)
    assert all(f"in namespace {winner.namespace} works" in (each.rivals.blocker or "") for each in releases)
    winner.terminate()
    world.until(lambda: any(map(has_all, releases)), LEASE)


def test_assignment_lists_namespaces_of_all_replicas(world: World) -> None:
    world.start(NAMESPACE, "a")
    world.start(NAMESPACE, "b")
    world.until(world.even, 2)
    assert stored(world).annotations[WATCH_NAMESPACES_ANNOTATION] == "a,b"


def disturb(world: World, chance: random.Random) -> None:
    while len(world.replicas) < chance.randint(2, 5):
        world.start(speed=chance.uniform(0.9, 1.1))
    for each in world.replicas:
        for partition in chance.sample(range(SHARD_COUNT), 6):
            each.begin(partition, partial(asyncio.sleep, chance.uniform(0, 2 * LEASE)))
    victim = chance.choice(world.replicas)
    faults: list[Callable[[], None]] = [
        victim.kill,
        victim.terminate,
        partial(setattr, victim.link, "cut", not victim.link.cut),
        partial(setattr, victim.link, "latency", chance.choice([0.01, 1.0, 2.0, LEASE])),
        partial(setattr, victim.link, "loss", chance.choice([0.0, 0.3])),
        partial(setattr, world, "watching", not world.watching),
    ]
    chance.choice(faults)()


@pytest.mark.parametrize("deleting", ["assignments", "members"])
@pytest.mark.parametrize("seed", range(3))
def test_random_faults_never_give_shard_two_owners_and_converge(world: World, seed: int, deleting: str) -> None:
    chance = world.random
    chance.seed(seed)
    for _ in range(40):
        disturb(world, chance)
        if chance.random() < 0.1:
            somebody = chance.choice(world.replicas).member.identity
            delete(world, NAME if deleting == "assignments" else replica_lease_name(NAME, somebody))
        world.wait(chance.uniform(0.1, LEASE))
    world.start()
    for each in world.replicas:
        each.link.cut, each.link.latency, each.link.loss = False, 0.01, 0.0
    world.until(lambda: world.even() and len(world.kube.objects) == len(world.replicas) + 1, 5 * LEASE)
