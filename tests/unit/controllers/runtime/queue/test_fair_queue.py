"""Tests for priorities, round-robin between groups and worker limits of the fair queue."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from freehold.kube.objects import Key
from freehold_controllers.runtime.fair_queue import FairQueue, Priority, QueueEntry, WorkerLimits

GROUPS = "abcd"


def key(group: str, number: int = 0) -> Key:
    return Key("Thing", group, str(number))


def add_keys(queue: FairQueue, group: str, count: int, priority: Priority = Priority.CHANGE) -> None:
    for number in range(count):
        queue.add(key(group, number), QueueEntry(priority, group, 0.0))


def take_all(queue: FairQueue) -> list[Key]:
    taken = []
    while item := queue.take():
        taken.append(item[0])
    return taken


def test_groups_are_served_round_robin_and_keys_in_order() -> None:
    queue = FairQueue(WorkerLimits(reserved=100, pool=0, max_per_group=100))
    add_keys(queue, "a", 4)
    add_keys(queue, "b", 2)
    add_keys(queue, "c", 1)
    assert [each.namespace + each.name for each in take_all(queue)] == ["a0", "b0", "c0", "a1", "b1", "a2", "a3"]


def test_priority_overrides_round_robin() -> None:
    queue = FairQueue(WorkerLimits(reserved=100, pool=0, max_per_group=100))
    add_keys(queue, "a", 2, Priority.RESYNC)
    add_keys(queue, "b", 2, Priority.RETRY)
    assert [each.namespace for each in take_all(queue)] == ["b", "b", "a", "a"]


def test_adding_key_again_replaces_its_position() -> None:
    queue = FairQueue(WorkerLimits(reserved=100, pool=0, max_per_group=100))
    queue.add(key("a"), QueueEntry(Priority.RESYNC, "a", 0.0))
    queue.add(key("a"), QueueEntry(Priority.CHANGE, "b", 1.0))
    assert queue.entry(key("a")) == QueueEntry(Priority.CHANGE, "b", 1.0)
    assert [queue.length(each) for each in Priority] == [1, 0, 0, 0, 0]
    assert take_all(queue) == [key("a")]
    assert queue.entry(key("a")) is None


def test_full_group_yields_to_lower_priority_of_other_groups() -> None:
    queue = FairQueue(WorkerLimits(reserved=1, pool=100, max_per_group=3))
    add_keys(queue, "a", 10, Priority.CHANGE)
    add_keys(queue, "b", 1, Priority.RESYNC)
    assert [each.namespace for each in take_all(queue)] == ["a", "a", "a", "b"]
    queue.release(key("a"))
    assert take_all(queue) == [key("a", 3)]


@pytest.mark.slow
@pytest.mark.parametrize("hanging", [1, 2, 7, 19, 200])
def test_new_group_has_own_workers_however_many_groups_hang(hanging: int) -> None:
    queue = FairQueue(WorkerLimits(reserved=4, pool=96, max_per_group=32))
    for number in range(hanging):
        add_keys(queue, f"hangs{number}", 100)
        take_all(queue)
    add_keys(queue, "well", 100)
    taken = take_all(queue)
    assert {each.namespace for each in taken} == {"well"}
    assert len(taken) >= 4


def test_group_takes_at_most_half_of_free_pool() -> None:
    queue = FairQueue(WorkerLimits(reserved=4, pool=10, max_per_group=32))
    add_keys(queue, "a", 100)
    assert len(take_all(queue)) == 4 + 5
    add_keys(queue, "b", 100)
    assert len(take_all(queue)) == 4 + 3
    for number in range(9):
        queue.release(key("a", number))
    assert [each.namespace for each in take_all(queue)].count("a") == 4 + 3


def test_spare_workers_are_limited_to_tenants_without_workers() -> None:
    queue = FairQueue(WorkerLimits.from_max(16))
    add_keys(queue, "a", 100)
    assert len(take_all(queue)) == 16
    queue.add(key("idle"), QueueEntry(Priority.RESYNC, "a", 0.0))
    for each in (key("b"), key("b", 1), key("c"), key("d")):
        queue.add(each, QueueEntry(Priority.CHANGE, "a", 0.0))
    assert take_all(queue) == [key("b"), key("c")]
    queue.release(key("c"))
    assert take_all(queue) == [key("d")]


@pytest.mark.slow
@given(st.lists(st.tuples(st.sampled_from(["add", "take", "back"]), st.sampled_from(GROUPS), st.integers(0, 9))))
def test_groups_respect_limits_and_no_eligible_key_waits(steps: list[tuple[str, str, int]]) -> None:
    queue = FairQueue(WorkerLimits(reserved=2, pool=4, max_per_group=5))
    working: list[Key] = []
    for step, group, number in steps:
        taken = {each: sum(one.namespace == each for one in working) for each in GROUPS}
        free = 4 - sum(max(0, each - 2) for each in taken.values())
        match step:
            case "add" if key(group, number) not in working:
                queue.add(key(group, number), QueueEntry(Priority(number % 5), group, 0.0))
            case "take":
                ready = {each for each in GROUPS if any(queue.entry(key(each, number)) for number in range(10))}
                eligible = {each for each in ready if taken[each] < 2 or (taken[each] < 5 and taken[each] - 2 < free)}
                item = queue.take()
                assert (item is not None) == bool(eligible)
                if item:
                    assert item[1].group in eligible
                    assert queue.entry(item[0]) is None
                    working.append(item[0])
            case "back" if taken[group]:
                done = next(each for each in working if each.namespace == group)
                working.remove(done)
                queue.release(done)
