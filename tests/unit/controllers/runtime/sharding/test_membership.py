"""Tests that every shard soon has an owner and never has two. All times are virtual."""

from __future__ import annotations

import asyncio
import random
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial
from uuid import UUID

import pytest

from freehold.api.annotations import ASSIGNMENT_ANNOTATION, WATCH_NAMESPACES_ANNOTATION
from freehold.base import context
from freehold.kube.objects import LEASES, Object
from freehold.kube.sharding import SHARD_COUNT, SHARED_HOLDER, ShardAssignment, desired_shards, lease_holder
from freehold_controllers.runtime.sharding.owned_shards import NotActive
from freehold_controllers.runtime.sharding.peers import replica_lease_name
from freehold_controllers.runtime.sharding.termination import termination_message
from tests.unit.controllers.runtime.sharding.simulation import (
    GRACE_SECONDS,
    LEASE_SECONDS,
    NAME,
    NAMESPACE,
    ShardingSimulation,
    SimulatedReplica,
)

SLEEP_FOREVER = partial(asyncio.sleep, 1e6)


@pytest.fixture
def simulation(monkeypatch: pytest.MonkeyPatch) -> Iterator[ShardingSimulation]:
    """Yield a simulation whose randomness is fully seeded, so that runs are reproducible."""
    with asyncio.Runner() as runner:
        instance, module = ShardingSimulation(runner), "freehold_controllers.runtime.sharding.membership"
        monkeypatch.setattr(f"{module}.uuid4", lambda: UUID(int=instance.random.getrandbits(128)))
        monkeypatch.setattr(f"{module}.jittered", lambda time: time.total_seconds() * instance.random.uniform(0.9, 1.1))
        yield instance


def assignment_lease(simulation: ShardingSimulation) -> Object:
    return Object(simulation.kube.objects[LEASES.plural, NAMESPACE, NAME])


def delete_lease(simulation: ShardingSimulation, name: str) -> None:
    simulation.kube.objects.pop((LEASES.plural, NAMESPACE, name), None)


def owns_all_shards(replica: SimulatedReplica) -> bool:
    return len(replica.membership.shards.open) == SHARD_COUNT


@pytest.mark.slow
@pytest.mark.parametrize("count", [1, 3, 10])
def test_fresh_replicas_start_without_waiting_and_keep_their_shards(simulation: ShardingSimulation, count: int) -> None:
    simulation.start_balanced(count)
    simulation.wait(1)
    before = ShardAssignment.from_lease(assignment_lease(simulation))
    simulation.wait(2 * LEASE_SECONDS)
    assert simulation.is_balanced()
    assert ShardAssignment.from_lease(assignment_lease(simulation)) == before


def test_idle_shards_move_immediately_and_busy_shard_after_draining(simulation: ShardingSimulation) -> None:
    (first,) = simulation.start_balanced(1)
    second = simulation.start()
    due = desired_shards(frozenset(each.membership.identity for each in (first, second)))[second.membership.identity]
    slow = min(due)
    epoch = first.membership.shards.held[slow]
    reconcile = first.start_reconcile(slow, partial(asyncio.sleep, 3 * LEASE_SECONDS))
    simulation.until(lambda: second.active_shards == due - {slow}, 1)
    assert slow not in first.membership.shards.open
    simulation.until(reconcile.done, 3 * LEASE_SECONDS)
    simulation.until(simulation.is_balanced, 1)
    assert not first.aborted
    assert second.membership.shards.held[slow] > epoch


def test_leaving_replica_drains_shards_and_aborts_after_grace_period(simulation: ShardingSimulation) -> None:
    first, second = simulation.start_balanced(2)
    slow, endless, *_ = first.active_shards
    first.start_reconcile(slow, partial(asyncio.sleep, GRACE_SECONDS - 5))
    first.start_reconcile(endless, SLEEP_FOREVER)
    first.terminate()
    simulation.until(lambda: len(second.active_shards) == SHARD_COUNT - 2, 1)
    simulation.until(lambda: slow in second.active_shards, GRACE_SECONDS - 4)
    assert not first.aborted
    simulation.until(lambda: owns_all_shards(second) and first.running.done(), 6)
    assert first.aborted == [endless]


def test_last_replicas_leave_only_an_empty_assignment(simulation: ShardingSimulation) -> None:
    for each in simulation.start_balanced(3):
        each.terminate()
    simulation.until(lambda: not simulation.replicas, 1)
    assert len(simulation.kube.objects) == 1
    assert (
        lease_holder(assignment_lease(simulation)),
        ShardAssignment.from_lease(assignment_lease(simulation)).owners,
    ) == ("", {})
    simulation.start_balanced(1)


def test_dead_replica_is_replaced_and_removed_after_lease_expires(simulation: ShardingSimulation) -> None:
    first, second = simulation.start_balanced(2)
    first.kill()
    assert simulation.until(partial(owns_all_shards, second), LEASE_SECONDS + 1) > LEASE_SECONDS - 1
    simulation.until(lambda: len(simulation.kube.objects) == 2, 1)


def test_disconnected_replica_aborts_before_takeover_and_rejoins(simulation: ShardingSimulation) -> None:
    first, second = simulation.start_balanced(2)
    first.start_reconcile(min(first.active_shards), SLEEP_FOREVER)
    first.link.cut = True
    simulation.until(lambda: first.aborted, LEASE_SECONDS)
    with pytest.raises(NotActive):
        first.membership.require_active()
    assert simulation.until(partial(owns_all_shards, second), LEASE_SECONDS) > LEASE_SECONDS / 4
    first.link.cut = False
    simulation.until(simulation.is_balanced, LEASE_SECONDS)


def test_loss_is_notified_before_abort_but_not_for_rebalance(simulation: ShardingSimulation) -> None:
    (first,) = simulation.start_balanced(1)
    simulation.start_balanced(1)
    held, first.link.cut = first.active_shards, True
    simulation.until(lambda: not first.active_shards, LEASE_SECONDS)
    assert first.losses == [held]


@pytest.mark.slow
def test_slow_replica_keeps_working_despite_write_conflicts(simulation: ShardingSimulation) -> None:
    slow, *_ = simulation.start_balanced(6)
    slow.start_reconcile(min(slow.active_shards), SLEEP_FOREVER)
    slow.link.latency = 0.8
    simulation.wait(8 * LEASE_SECONDS)
    assert (slow.aborted, simulation.is_balanced()) == ([], True)


@pytest.mark.slow
@pytest.mark.parametrize(
    "delays",
    [
        pytest.param({"list": LEASE_SECONDS}, id="listing Leases fails"),
        pytest.param({"search": LEASE_SECONDS}, id="listing other releases fails"),
        pytest.param({"list": 4, "replace": 0.8}, id="delayed assignment write"),
        pytest.param({"list": 4, "replace": 2, "get": 2}, id="delayed renewal responses"),
    ],
)
def test_replica_that_renews_but_cannot_rebalance_yields_its_shards(
    simulation: ShardingSimulation, delays: dict[str, float]
) -> None:
    slow, other = simulation.start_balanced(2)
    slow.link.delays = {"replace": LEASE_SECONDS}
    simulation.until(lambda: not slow.active_shards, LEASE_SECONDS)
    slow.link.delays = delays
    simulation.until(partial(owns_all_shards, other), 4 * LEASE_SECONDS)
    with pytest.raises(TimeoutError):
        simulation.until(lambda: not owns_all_shards(other), 4 * LEASE_SECONDS)
    slow.link.delays = {}
    simulation.until(simulation.is_balanced, LEASE_SECONDS / 3 + 1)


@pytest.mark.parametrize("verb", ["list", "replace"])
@pytest.mark.parametrize("count", [1, 3])
def test_replicas_recover_on_next_attempt_after_common_delay(
    simulation: ShardingSimulation, count: int, verb: str
) -> None:
    for each in simulation.start_balanced(count):
        each.link.delays = {verb: LEASE_SECONDS}
    simulation.wait(4 * LEASE_SECONDS)
    for each in simulation.replicas:
        assert not each.active_shards
        each.link.delays = {}
    simulation.until(simulation.is_balanced, LEASE_SECONDS / 3 + 1)


def test_fence_stops_reconcile_of_earlier_epoch(simulation: ShardingSimulation) -> None:
    (replica,) = simulation.start_balanced(1)
    earlier = context.FencingToken(0, replica.membership.shards.held[0])
    with context.use_fencing_token(earlier):
        replica.membership.require_active()
    delete_lease(simulation, NAME)
    simulation.wait(1)
    assert owns_all_shards(replica)
    with context.use_fencing_token(earlier), pytest.raises(NotActive):
        replica.membership.require_active()


@pytest.mark.parametrize("deleted", ["the assignment", "its own", "both"])
def test_deleted_leases_do_not_reassign_shards_of_disconnected_replica(
    simulation: ShardingSimulation, deleted: str
) -> None:
    first, _ = simulation.start_balanced(2)
    first.link.cut = True
    if deleted != "its own":
        delete_lease(simulation, NAME)
    if deleted != "the assignment":
        delete_lease(simulation, replica_lease_name(NAME, first.membership.identity))
    if deleted != "both":
        simulation.start()
    simulation.wait(LEASE_SECONDS)
    first.kill()
    simulation.until(simulation.is_balanced, 2 * LEASE_SECONDS)


@pytest.mark.parametrize("annotations", [{}, {ASSIGNMENT_ANNOTATION: "?"}], ids=["removed", "damaged"])
def test_unreadable_assignment_is_rebuilt_with_later_epochs(
    simulation: ShardingSimulation, annotations: dict[str, str]
) -> None:
    simulation.start_balanced(3)
    before = assignment_lease(simulation)
    simulation.kube.put(
        LEASES, NAME, NAMESPACE, metadata={**before.metadata, "annotations": annotations}, spec=before.spec
    )
    simulation.wait(2)
    assert simulation.is_balanced()
    assert (
        min(each.epoch for each in ShardAssignment.from_lease(assignment_lease(simulation)).owners.values())
        > ShardAssignment.from_lease(before).epoch
    )


def test_lease_stays_held_and_renewed_while_a_replica_drains(simulation: ShardingSimulation) -> None:
    (replica,) = simulation.start_balanced(1)
    replica.start_reconcile(0, SLEEP_FOREVER)
    replica.terminate()
    while replica.active_shards:
        before = assignment_lease(simulation)
        assert (lease_holder(before), before.spec["leaseDurationSeconds"]) == (SHARED_HOLDER, LEASE_SECONDS)
        simulation.wait(LEASE_SECONDS / 3)
        assert assignment_lease(simulation).resource_version != before.resource_version


@pytest.mark.parametrize(
    ("jump", "exits"), [(LEASE_SECONDS - 1, []), (LEASE_SECONDS + 1, [70]), (-LEASE_SECONDS - 1, [70])]
)
def test_clock_jump_beyond_lease_duration_exits_process(
    simulation: ShardingSimulation, jump: int, exits: list[int]
) -> None:
    (replica,) = simulation.start_balanced(1)
    replica.skew += jump
    replica.membership.require_active()
    assert replica.exits == exits


def test_uncancelable_work_exits_process(simulation: ShardingSimulation) -> None:
    async def ignore_cancellation() -> None:
        with suppress(asyncio.CancelledError):
            await SLEEP_FOREVER()
        await SLEEP_FOREVER()

    (replica,) = simulation.start_balanced(1)
    replica.start_reconcile(0, ignore_cancellation)
    replica.link.cut = True
    simulation.until(lambda: replica.exits, 3 * LEASE_SECONDS)


def test_replica_does_not_start_without_overlap_check(simulation: ShardingSimulation) -> None:
    replica = simulation.start()
    replica.link.loss = 1.0
    simulation.wait(LEASE_SECONDS)
    assert "cannot check for overlapping releases" in (replica.overlaps.blocker or "")
    assert not simulation.kube.writes


@pytest.mark.parametrize("seed", range(3))
def test_only_one_overlapping_installation_is_active_at_a_time(simulation: ShardingSimulation, seed: int) -> None:
    simulation.random.seed(seed)
    installations = [simulation.start(namespace) for namespace in "abc"]
    simulation.wait(LEASE_SECONDS)
    (winner,) = filter(owns_all_shards, installations)
    installations.remove(winner)
    overlap = f"in namespace {winner.namespace} already watches"
    assert all(overlap in (each.overlaps.blocker or "") for each in installations)
    winner.terminate()
    simulation.until(lambda: any(map(owns_all_shards, installations)), LEASE_SECONDS)


def test_assignment_lists_namespaces_of_all_replicas(simulation: ShardingSimulation) -> None:
    simulation.start(NAMESPACE, "a")
    simulation.start(NAMESPACE, "b")
    simulation.until(simulation.is_balanced, 2)
    assert assignment_lease(simulation).annotations[WATCH_NAMESPACES_ANNOTATION] == "a,b"


def inject_fault(simulation: ShardingSimulation, rng: random.Random) -> None:
    while len(simulation.replicas) < rng.randint(2, 5):
        simulation.start(speed=rng.uniform(0.9, 1.1))
    for each in simulation.replicas:
        for shard in rng.sample(range(SHARD_COUNT), 6):
            each.start_reconcile(shard, partial(asyncio.sleep, rng.uniform(0, 2 * LEASE_SECONDS)))
    victim = rng.choice(simulation.replicas)
    faults: list[Callable[[], None]] = [
        victim.kill,
        victim.terminate,
        partial(setattr, victim.link, "cut", not victim.link.cut),
        partial(setattr, victim.link, "latency", rng.choice([0.01, 1.0, 2.0, LEASE_SECONDS])),
        partial(setattr, victim.link, "loss", rng.choice([0.0, 0.3])),
        partial(setattr, simulation, "watching", not simulation.watching),
    ]
    rng.choice(faults)()


@pytest.mark.slow
@pytest.mark.parametrize("deleting", ["assignments", "members"])
@pytest.mark.parametrize("seed", range(3))
def test_random_faults_never_give_shard_two_owners_and_converge(
    simulation: ShardingSimulation, seed: int, deleting: str
) -> None:
    rng = simulation.random
    rng.seed(seed)
    for _ in range(40):
        inject_fault(simulation, rng)
        if rng.random() < 0.1:
            identity = rng.choice(simulation.replicas).membership.identity
            delete_lease(simulation, NAME if deleting == "assignments" else replica_lease_name(NAME, identity))
        simulation.wait(rng.uniform(0.1, LEASE_SECONDS))
    simulation.start()
    for each in simulation.replicas:
        each.link.cut, each.link.latency, each.link.loss = False, 0.01, 0.0
    simulation.until(
        lambda: simulation.is_balanced() and len(simulation.kube.objects) == len(simulation.replicas) + 1,
        5 * LEASE_SECONDS,
    )


def report_termination(killed: SimulatedReplica, *observers: SimulatedReplica) -> None:
    state = {"terminated": {"message": termination_message(killed.membership.identity)}}
    pod = Object({"metadata": {"name": "pod"}, "status": {"containerStatuses": [{"state": state}]}})
    for each in observers:
        each.membership.on_pod_change(None, pod)


@pytest.mark.parametrize("event", ["none", "one observer", "taker leaves", "replica joins", "Lease deleted"])
def test_shards_of_terminated_replica_are_writable_after_five_seconds(
    simulation: ShardingSimulation, event: str
) -> None:
    killed, first, second = simulation.start_balanced(3)
    lost = killed.active_shards
    killed.kill()
    report_termination(killed, *([first] if event == "one observer" else [first, second]))
    simulation.until(lambda: lost & first.active_shards if event == "one observer" else simulation.is_balanced(), 0.5)
    if event == "taker leaves":
        first.terminate()
    elif event == "replica joins":
        simulation.start()
    elif event == "Lease deleted":
        delete_lease(simulation, replica_lease_name(NAME, killed.membership.identity))

    def writable() -> set[int]:
        owned = [each.membership.shards for each in simulation.replicas]
        return {shard for shards in owned for shard in lost & shards.open if not shards.write_delay(shard)}

    assert simulation.until(writable, 6) >= 4.5
    simulation.until(lambda: writable() == lost and simulation.is_balanced(), 1)


def test_restarted_container_takes_over_from_its_predecessor(simulation: ShardingSimulation) -> None:
    (killed,) = simulation.start_balanced(1)
    killed.kill()
    restarted = simulation.start()
    report_termination(killed, restarted)
    simulation.until(partial(owns_all_shards, restarted), 0.5)
