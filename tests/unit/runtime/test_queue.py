"""The keyed queue's contract."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from datetime import timedelta
from functools import partial
from random import Random

import pytest
from hypothesis import given
from hypothesis import strategies as st

from freehold.kube.backoff import Backoff
from freehold.kube.objects import Key
from freehold.metrics import REGISTRY
from freehold_controllers.runtime.lines import FairQueue, Priority, WorkerLimits
from freehold_controllers.runtime.queue import (
    INITIAL_SYNC_KEYS_PER_SECOND,
    STALLED_QUEUE_SECONDS,
    STALLED_WORKER_SECONDS,
    QueueClosed,
    WorkQueue,
)

A, B, C = (Key("Thing", "n", name) for name in "abc")


class Clock:
    def __init__(self) -> None:
        self.now = 0.0

    def __call__(self) -> float:
        return self.now


@pytest.fixture
def clock() -> Clock:
    return Clock()


def plenty() -> FairQueue:
    return FairQueue(WorkerLimits(reserved=100, pool=0))


@pytest.fixture
def queue(clock: Clock) -> WorkQueue:
    return WorkQueue(
        Backoff(initial=1.0, maximum=60.0, random=lambda: 1.0), plenty(), group=lambda key: key.kind, clock=clock
    )


async def ready(queue: WorkQueue) -> list[Key]:
    """Take all keys that are ready, in order."""
    taken: list[Key] = []
    while True:
        task = asyncio.create_task(queue.get())
        for _ in range(3):
            await asyncio.sleep(0)
        if not task.done():
            task.cancel()
            return taken
        taken.append(task.result().key)


async def test_a_key_is_in_the_queue_once(queue: WorkQueue) -> None:
    for _ in range(20):
        queue.add(A)
    assert await ready(queue) == [A]


async def test_what_a_user_applied_goes_first_and_equals_go_in_turn(queue: WorkQueue) -> None:
    keys = [Key("Thing", "n", str(number)) for number in range(6)]
    order = [Priority.RESYNC, Priority.RETRY, Priority.CHANGE, Priority.DELETION, Priority.CHANGE, Priority.RESYNC]
    for key, priority in zip(keys, order, strict=True):
        queue.add(key, priority)
    queue.add(keys[2], Priority.CHANGE)
    assert [key.name for key in await ready(queue)] == ["2", "4", "3", "1", "0", "5"]


async def test_a_waiting_key_moves_up_but_never_down(queue: WorkQueue) -> None:
    queue.add(A, Priority.RESYNC)
    queue.add(B, Priority.RETRY)
    queue.add(A, Priority.CHANGE)
    queue.add(A, Priority.RESYNC)
    assert await ready(queue) == [A, B]


async def test_an_event_during_work_makes_the_key_ready_again_afterwards(queue: WorkQueue) -> None:
    queue.add(A)
    assert await ready(queue) == [A]
    queue.add(A, Priority.RESYNC)
    assert await ready(queue) == []
    queue.done(A, requeue_after=300)
    assert await ready(queue) == [A]


async def test_a_resync_comes_after_its_time(queue: WorkQueue, clock: Clock) -> None:
    queue.add(A)
    await ready(queue)
    queue.done(A, requeue_after=300)
    clock.now = 299
    assert await ready(queue) == []
    clock.now = 300
    assert await ready(queue) == [A]


async def test_failures_wait_longer_and_longer_until_a_success(queue: WorkQueue, clock: Clock) -> None:
    queue.add(A)
    for delay in (1, 2, 4, 8, 16, 32, 60, 60):
        assert await ready(queue) == [A]
        queue.failed(A)
        clock.now += delay - 0.5
        assert await ready(queue) == []
        clock.now += 0.5
    assert await ready(queue) == [A]
    queue.done(A, requeue_after=5)
    clock.now += 5
    assert await ready(queue) == [A]
    queue.failed(A)
    clock.now += 1
    assert await ready(queue) == [A]


async def test_who_is_not_hurried_waits_long_at_once_and_longer_each_time(queue: WorkQueue, clock: Clock) -> None:
    queue.add(A)
    for delay in (16, 32, 60):
        assert await ready(queue) == [A]
        queue.failed(A, prior_failures=4)
        clock.now += delay - 0.5
        assert await ready(queue) == []
        clock.now += 0.5
    assert await ready(queue) == [A]


async def test_a_change_comes_at_once_and_makes_failures_forgotten(queue: WorkQueue, clock: Clock) -> None:
    queue.add(A)
    for _ in range(5):
        await ready(queue)
        queue.failed(A)
        queue.add(A, Priority.RETRY)
    queue.add(A, Priority.CHANGE)
    assert await ready(queue) == [A]
    queue.failed(A)
    clock.now += 1
    assert await ready(queue) == [A]


async def test_the_earlier_of_two_times_holds(queue: WorkQueue, clock: Clock) -> None:
    queue.add(A, Priority.RESYNC, after=10)
    queue.add(A, Priority.RETRY, after=20)
    queue.add(B, Priority.RESYNC, after=20)
    queue.add(B, Priority.RETRY, after=10)
    clock.now = 10
    assert sorted(await ready(queue)) == [A, B]
    clock.now = 30
    queue.done(A)
    queue.done(B)
    assert await ready(queue) == []


async def test_what_is_ready_isnt_put_off(queue: WorkQueue) -> None:
    queue.add(A)
    queue.add(A, after=100)
    assert await ready(queue) == [A]


async def test_a_worker_that_waits_is_woken_by_an_addition_and_by_a_due_time() -> None:
    queue = WorkQueue(Backoff(initial=1, maximum=1), plenty())
    waiting = asyncio.create_task(queue.get())
    await asyncio.sleep(0)
    queue.add(A, after=0.02)
    queue.add(B, after=100)
    assert (await asyncio.wait_for(waiting, 10)).key == A
    queue.add(C)
    assert (await asyncio.wait_for(queue.get(), 10)).key == C


async def taken_at(queue: WorkQueue, clock: Clock, now: float) -> float:
    """Take the one key that is ready at a time; returns the instant before which nothing that was seen counts."""
    clock.now = now
    return (await asyncio.wait_for(queue.get(), 10)).not_before


async def test_what_was_seen_before_an_event_tells_nothing_of_it(queue: WorkQueue, clock: Clock) -> None:
    clock.now = 1
    queue.add(A, Priority.RESYNC)
    clock.now = 5
    queue.add(A, Priority.RETRY)
    assert await taken_at(queue, clock, 9) == 5


async def test_what_was_seen_before_a_turn_ended_tells_nothing_of_what_it_has_written(
    queue: WorkQueue, clock: Clock
) -> None:
    queue.add(A)
    await taken_at(queue, clock, 1)
    queue.add(A)
    clock.now = 7
    queue.done(A, requeue_after=100)
    assert await taken_at(queue, clock, 9) == 7


async def test_a_resync_is_content_with_what_was_seen_in_the_second_part_of_its_interval(
    queue: WorkQueue, clock: Clock
) -> None:
    queue.add(A)
    await taken_at(queue, clock, 10)
    queue.done(A, requeue_after=100)
    assert await taken_at(queue, clock, 130) == 50


async def test_a_retry_wants_to_see_what_has_become_of_it_when_its_time_has_come(
    queue: WorkQueue, clock: Clock
) -> None:
    queue.add(A)
    await taken_at(queue, clock, 10)
    queue.done(A)
    queue.add(A, Priority.RETRY, after=100)
    assert await taken_at(queue, clock, 130) == 110


async def test_an_event_while_a_resync_is_awaited_counts_from_its_own_time(queue: WorkQueue, clock: Clock) -> None:
    queue.add(A, Priority.RESYNC, after=100)
    clock.now = 20
    queue.add(A)
    assert await taken_at(queue, clock, 30) == 20


async def test_closing_ends_all_who_wait(queue: WorkQueue) -> None:
    queue.add(A)
    taken = await ready(queue)
    waiting = [asyncio.create_task(queue.get()) for _ in range(3)]
    await asyncio.sleep(0)
    queue.close()
    assert all(isinstance(each, QueueClosed) for each in await asyncio.gather(*waiting, return_exceptions=True))
    queue.done(taken[0], requeue_after=1)


async def all_held(queue: WorkQueue, *keys: Key) -> None:
    for key in keys:
        queue.add(key)
    for key in await ready(queue):
        queue.park(key, retry_in=60)


async def test_of_what_is_held_one_tries_again_and_the_others_follow_when_it_went_on(
    queue: WorkQueue, clock: Clock
) -> None:
    await all_held(queue, A, B, C)
    clock.now = 59
    assert await ready(queue) == []
    clock.now = 60
    assert await ready(queue) == [A]
    queue.park(A, retry_in=120)
    clock.now = 179
    assert await ready(queue) == []
    clock.now = 180
    assert await ready(queue) == [A]
    queue.done(A)
    assert await ready(queue) == [B]
    queue.failed(B)
    assert await ready(queue) == [C]


async def test_what_is_held_follows_at_once_when_its_group_is_released(queue: WorkQueue) -> None:
    other = Key("Other", "n", "x")
    await all_held(queue, A, B, C, other)
    queue.resume_group("Thing")
    assert await ready(queue) == [A, B, C]
    queue.resume_group("Thing")
    assert await ready(queue) == []


async def test_what_is_being_worked_on_when_its_group_is_released_is_not_held_thereafter(queue: WorkQueue) -> None:
    await all_held(queue, A)
    queue.add(B)
    assert await ready(queue) == [B]
    queue.resume_group("Thing")
    queue.park(B, retry_in=60)
    assert await ready(queue) == [A, B]


async def test_a_change_is_looked_at_also_while_its_key_is_held_and_leaves_it_to_the_same_one_to_try(
    queue: WorkQueue, clock: Clock
) -> None:
    await all_held(queue, A, B)
    queue.add(B)
    assert await ready(queue) == [B]
    queue.park(B, retry_in=10)
    clock.now = 60
    assert await ready(queue) == [A]


async def test_who_tries_for_others_and_goes_to_another_group_leaves_that_to_the_next(clock: Clock) -> None:
    groups = {A: "old", B: "old"}
    queue = WorkQueue(Backoff(initial=1, maximum=1), plenty(), group=lambda key: groups[key], clock=clock)
    await all_held(queue, A, B)
    groups[A] = "new"
    queue.add(A)
    assert await ready(queue) == [A]
    queue.park(A, retry_in=60)
    assert await ready(queue) == [B]
    queue.park(B, retry_in=60)
    clock.now = 60
    assert sorted(await ready(queue)) == [A, B]


async def test_a_worker_that_comes_back_serves_a_group_that_had_to_wait_for_it() -> None:
    queue = WorkQueue(Backoff(initial=1, maximum=1), FairQueue(WorkerLimits(reserved=1, pool=0)))
    queue.add(A)
    queue.add(B)
    assert (await queue.get()).key == A
    waiting = asyncio.create_task(queue.get())
    await asyncio.sleep(0)
    assert not waiting.done()
    queue.done(A)
    assert (await asyncio.wait_for(waiting, 10)).key == B


async def test_the_age_of_the_queue_is_that_of_the_oldest_ready_key(queue: WorkQueue, clock: Clock) -> None:
    queue.add(A, Priority.RESYNC)
    queue.add(C, after=100)
    clock.now = 5
    queue.add(B)
    queue.add(A)
    clock.now = 7
    assert REGISTRY.get_sample_value("freehold_queue_age_seconds") == 7
    await ready(queue)
    assert REGISTRY.get_sample_value("freehold_queue_age_seconds") == 0


@pytest.mark.parametrize(("resync", "window"), [(300, 1000 / INITIAL_SYNC_KEYS_PER_SECOND), (4, 4)])
async def test_a_first_pass_is_spread_but_for_what_is_urgent(clock: Clock, resync: int, window: float) -> None:
    chance = Random(1)  # noqa: S311  # to be repeated
    queue = WorkQueue(
        Backoff(initial=1, maximum=1, random=chance.random), FairQueue(WorkerLimits(reserved=2000)), clock=clock
    )
    idle = [(Key("Thing", "n", str(number)), Priority.RESYNC) for number in range(1000)]
    queue.add_paced([*idle, (A, Priority.DELETION)], timedelta(seconds=resync))
    assert await ready(queue) == [A]
    for quarter in range(1, 5):
        # A snapshot from the beginning serves them all.
        assert await taken_at(queue, clock, window * quarter / 4) == 0
        assert 200 < len(await ready(queue)) < 300


async def test_keys_that_are_listed_one_by_one_are_spread_as_well(queue: WorkQueue, clock: Clock) -> None:
    for number in range(INITIAL_SYNC_KEYS_PER_SECOND):
        queue.add_paced([(Key("Thing", "n", str(number)), Priority.RESYNC)], timedelta(minutes=5))
    clock.now = 0.499
    assert len(await ready(queue)) == INITIAL_SYNC_KEYS_PER_SECOND / 2


async def test_a_queue_of_which_nobody_takes_what_is_due_is_stalled(queue: WorkQueue, clock: Clock) -> None:
    queue.add(A, after=1000)
    for clock.now in (0, 999, 1000, 1000 + STALLED_QUEUE_SECONDS):
        assert queue.stall_reason() is None
    clock.now += 1
    assert "workers are free" in str(queue.stall_reason())
    await ready(queue)
    queue.add(B)
    assert queue.stall_reason() is None


async def test_a_worker_that_outlives_its_cancellation_is_a_stall(queue: WorkQueue, clock: Clock) -> None:
    queue.add(A)
    await ready(queue)
    clock.now = STALLED_WORKER_SECONDS + 1
    assert "hasn't ended" in str(queue.stall_reason())
    queue.done(A)
    assert queue.stall_reason() is None


STEPS = st.lists(
    st.tuples(
        st.sampled_from(["add", "later", "take", "done", "failed", "hold", "release"]),
        st.sampled_from([A, B, C]),
        st.sampled_from(list(Priority)),
    ),
    max_size=60,
)


@given(STEPS)
async def test_whatever_happens_no_key_is_with_two_workers_and_no_addition_is_lost(
    steps: list[tuple[str, Key, Priority]],
) -> None:
    clock = Clock()
    queue = WorkQueue(Backoff(initial=1.0, maximum=60.0), plenty(), clock=clock)
    working: set[Key] = set()
    owed: set[Key] = set()
    for step, key, priority in steps:
        clock.now += 0.3
        if step in ("add", "later"):
            queue.add(key, priority, after=float(step == "later"))
            owed.add(key)
        elif step == "take":
            for taken in await ready(queue):
                assert taken not in working
                working.add(taken)
                owed.discard(taken)
        elif step == "release":
            queue.resume_group("")
        elif key in working:
            working.discard(key)
            ways: dict[str, Callable[[Key], None]] = {
                "done": queue.done,
                "failed": queue.failed,
                "hold": partial(queue.park, retry_in=10),
            }
            ways[step](key)
            owed |= {key} if step == "hold" else set()
    for key in working:
        queue.done(key)
    # Each round at least the one comes that tries for those that are held.
    for _ in range(3):
        clock.now += 1000
        for key in await ready(queue):
            owed.discard(key)
            queue.done(key)
    assert not owed
