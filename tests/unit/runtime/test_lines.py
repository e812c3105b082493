"""Tests for priorities, round-robin between groups and worker limits of the fair queue."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from freehold.kube.objects import Key
from freehold_controllers.runtime.lines import FairQueue, Priority, QueueEntry, WorkerLimits

GROUPS = "abcd"


def key(group: str, number: int = 0) -> Key:
    return Key("Thing", group, str(number))


def line_up(lines: FairQueue, group: str, count: int, priority: Priority = Priority.CHANGE) -> None:
    for number in range(count):
        lines.add(key(group, number), QueueEntry(priority, group, 0.0))


def take_all(lines: FairQueue) -> list[Key]:
    taken = []
    while found := lines.take():
        taken.append(found[0])
    return taken


def test_groups_are_served_round_robin_and_keys_in_order() -> None:
    lines = FairQueue(WorkerLimits(reserved=100, pool=0, max_per_group=100))
    line_up(lines, "a", 4)
    line_up(lines, "b", 2)
    line_up(lines, "c", 1)
    assert [each.namespace + each.name for each in take_all(lines)] == ["a0", "b0", "c0", "a1", "b1", "a2", "a3"]


def test_priority_overrides_round_robin() -> None:
    lines = FairQueue(WorkerLimits(reserved=100, pool=0, max_per_group=100))
    line_up(lines, "a", 2, Priority.RESYNC)
    line_up(lines, "b", 2, Priority.RETRY)
    assert [each.namespace for each in take_all(lines)] == ["b", "b", "a", "a"]


def test_adding_key_again_replaces_its_position() -> None:
    lines = FairQueue(WorkerLimits(reserved=100, pool=0, max_per_group=100))
    lines.add(key("a"), QueueEntry(Priority.RESYNC, "a", 0.0))
    lines.add(key("a"), QueueEntry(Priority.CHANGE, "b", 1.0))
    assert lines.entry(key("a")) == QueueEntry(Priority.CHANGE, "b", 1.0)
    assert [lines.length(each) for each in Priority] == [1, 0, 0, 0, 0]
    assert take_all(lines) == [key("a")]
    assert lines.entry(key("a")) is None


def test_full_group_yields_to_lower_priority_of_other_groups() -> None:
    lines = FairQueue(WorkerLimits(reserved=1, pool=100, max_per_group=3))
    line_up(lines, "a", 10, Priority.CHANGE)
    line_up(lines, "b", 1, Priority.RESYNC)
    assert [each.namespace for each in take_all(lines)] == ["a", "a", "a", "b"]
    lines.release(key("a"))
    assert take_all(lines) == [key("a", 3)]


@pytest.mark.parametrize("hanging", [1, 2, 7, 19, 200])
def test_new_group_has_own_workers_however_many_groups_hang(hanging: int) -> None:
    lines = FairQueue(WorkerLimits(reserved=4, pool=96, max_per_group=32))
    for number in range(hanging):
        line_up(lines, f"hangs{number}", 100)
        take_all(lines)
    line_up(lines, "well", 100)
    mine = take_all(lines)
    assert {each.namespace for each in mine} == {"well"}
    assert len(mine) >= 4


def test_group_takes_at_most_half_of_free_pool() -> None:
    lines = FairQueue(WorkerLimits(reserved=4, pool=10, max_per_group=32))
    line_up(lines, "a", 100)
    assert len(take_all(lines)) == 4 + 5
    line_up(lines, "b", 100)
    assert len(take_all(lines)) == 4 + 3
    for number in range(9):
        lines.release(key("a", number))
    assert [each.namespace for each in take_all(lines)].count("a") == 4 + 3


def test_spare_workers_are_limited_to_tenants_without_workers() -> None:
    lines = FairQueue(WorkerLimits.from_max(16))
    line_up(lines, "a", 100)
    assert len(take_all(lines)) == 16
    lines.add(key("idle"), QueueEntry(Priority.RESYNC, "a", 0.0))
    for each in (key("b"), key("b", 1), key("c"), key("d")):
        lines.add(each, QueueEntry(Priority.CHANGE, "a", 0.0))
    assert take_all(lines) == [key("b"), key("c")]
    lines.release(key("c"))
    assert take_all(lines) == [key("d")]


@given(st.lists(st.tuples(st.sampled_from(["add", "take", "back"]), st.sampled_from(GROUPS), st.integers(0, 9))))
def test_groups_respect_limits_and_no_eligible_key_waits(steps: list[tuple[str, str, int]]) -> None:
    lines = FairQueue(WorkerLimits(reserved=2, pool=4, max_per_group=5))
    working: list[Key] = []
    for step, group, number in steps:
        taken = {each: sum(one.namespace == each for one in working) for each in GROUPS}
        free = 4 - sum(max(0, each - 2) for each in taken.values())
        match step:
            case "add" if key(group, number) not in working:
                lines.add(key(group, number), QueueEntry(Priority(number % 5), group, 0.0))
            case "take":
                ready = {each for each in GROUPS if any(lines.entry(key(each, number)) for number in range(10))}
                may = {each for each in ready if taken[each] < 2 or (taken[each] < 5 and taken[each] - 2 < free)}
                found = lines.take()
                assert (found is not None) == bool(may)
                if found:
                    assert found[1].group in may
                    assert lines.entry(found[0]) is None
                    working.append(found[0])
            case "back" if taken[group]:
                done = next(each for each in working if each.namespace == group)
                working.remove(done)
                lines.release(done)
