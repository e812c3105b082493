"""Membership: every partition has a holder soon, and never two. All times are virtual."""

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
    """With all chance its own, so that each run is like the last."""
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
def test_members_that_start_where_nothing_ever_was_wait_for_no_lease_and_keep_their_shares(
    world: World, count: int
) -> None:
    world.settled(count)
    world.wait(1)
    before = ShardAssignment.from_lease(stored(world))
    world.wait(2 * LEASE)
    assert world.even()
    assert ShardAssignment.from_lease(stored(world)) == before


def test_a_partition_goes_to_a_new_member_when_it_has_drained_and_the_others_at_once(world: World) -> None:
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


def test_who_leaves_releases_partitions_as_they_drain_and_aborts_what_outlasts_the_grace(world: World) -> None:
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


def test_the_last_members_leave_nothing_but_a_free_assignment(world: World) -> None:
    for each in world.settled(3):
        each.terminate()
    world.until(lambda: not world.replicas, 1)
    assert len(world.kube.objects) == 1
    assert (lease_holder(stored(world)), ShardAssignment.from_lease(stored(world)).owners) == ("", {})
    world.settled(1)


def test_a_lost_member_is_replaced_after_its_lease_and_cleared_away(world: World) -> None:
    first, second = world.settled(2)
    first.kill()
    assert world.until(partial(has_all, second), LEASE + 1) > LEASE - 1
    world.until(lambda: len(world.kube.objects) == 2, 1)


def test_a_member_that_is_cut_off_aborts_well_before_another_begins_and_joins_again(world: World) -> None:
    first, second = world.settled(2)
    first.begin(min(first.acting), FOR_EVER)
    first.link.cut = True
    world.until(lambda: first.aborted, LEASE)
    with pytest.raises(NotActive):
        first.member.require_active()
    assert world.until(partial(has_all, second), LEASE) > LEASE / 4
    first.link.cut = False
    world.until(world.even, LEASE)


def test_a_member_tells_of_a_loss_before_it_aborts_and_of_no_hand_over(world: World) -> None:
    (first,) = world.settled(1)
    world.settled(1)
    held, first.link.cut = first.acting, True
    world.until(lambda: not first.acting, LEASE)
    assert first.losses == [held]


def test_a_slow_member_keeps_working_although_quick_ones_mostly_write_first(world: World) -> None:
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
def test_a_member_that_renews_but_finishes_no_round_leaves_its_partitions_to_others_until_it_does(
    world: World, delays: dict[str, float]
) -> None:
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
def test_members_that_were_all_held_up_work_again_with_their_next_attempt(world: World, count: int, verb: str) -> None:
    for each in world.settled(count):
        each.link.delays = {verb: LEASE}
    world.wait(4 * LEASE)
    for each in world.replicas:
        assert not each.acting
        each.link.delays = {}
    world.until(world.even, LEASE / 3 + 1)


def test_the_fence_stops_a_pass_of_an_earlier_epoch(world: World) -> None:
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
def test_deleted_leases_give_nobody_what_a_member_that_is_cut_off_works_on(world: World, deleted: str) -> None:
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
def test_an_assignment_that_can_not_be_read_is_made_anew_with_later_epochs(
    world: World, annotations: dict[str, str]
) -> None:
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
def test_members_wait_for_the_end_of_a_version_without_partitions_and_are_ready_meanwhile(
    world: World, end: str
) -> None:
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


def test_while_a_member_works_a_version_without_partitions_finds_its_lease_held_and_renewed(world: World) -> None:
    (only,) = world.settled(1)
    only.begin(0, FOR_EVER)
    only.terminate()
    while only.acting:
        before = stored(world)
        assert (lease_holder(before), before.spec["leaseDurationSeconds"]) == (SHARED_HOLDER, LEASE)
        world.wait(LEASE / 3)
        assert stored(world).resource_version != before.resource_version


@pytest.mark.parametrize(("jump", "exits"), [(LEASE - 1, []), (LEASE + 1, [70]), (-LEASE - 1, [70])])
def test_a_clock_that_jumps_beyond_the_lease_ends_the_process(world: World, jump: int, exits: list[int]) -> None:
    (only,) = world.settled(1)
    only.skew += jump
    only.member.require_active()
    assert only.exits == exits


def test_work_that_cant_be_stopped_ends_the_process(world: World) -> None:
    async def stubborn() -> None:
        with suppress(asyncio.CancelledError):
            await FOR_EVER()
        await FOR_EVER()

    (only,) = world.settled(1)
    only.begin(0, stubborn)
    only.link.cut = True
    world.until(lambda: only.exits, 3 * LEASE)


def test_a_member_that_can_not_look_for_other_releases_does_not_begin(world: World) -> None:
    only = world.start()
    only.link.loss = 1.0
    world.wait(LEASE)
    assert "it can't be told" in (only.rivals.blocker or "")
    assert not world.kube.writes


@pytest.mark.parametrize("seed", range(3))
def test_of_releases_that_begin_at_once_one_works_and_the_next_when_that_has_ended(world: World, seed: int) -> None:
    world.random.seed(seed)
    releases = [world.start(namespace) for namespace in "abc"]
    world.wait(LEASE)
    (winner,) = filter(has_all, releases)
    releases.remove(winner)
    assert all(f"in namespace {winner.namespace} works" in (each.rivals.blocker or "") for each in releases)
    winner.terminate()
    world.until(lambda: any(map(has_all, releases)), LEASE)


def test_other_releases_are_told_of_the_namespaces_of_all_members(world: World) -> None:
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
def test_whatever_happens_no_two_act_on_a_partition_and_in_the_end_all_have_their_share(
    world: World, seed: int, deleting: str
) -> None:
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
