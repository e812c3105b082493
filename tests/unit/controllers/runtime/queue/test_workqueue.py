"""Tests for the work queue."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from datetime import timedelta
from functools import partial
from random import Random

import pytest
from hypothesis import given
from hypothesis import strategies as st

from freehold.base.backoff import Backoff
from freehold.kube.objects import Key
from freehold.telemetry.metrics import REGISTRY
from freehold_controllers.runtime.fair_queue import FairQueue, Priority, WorkerLimits
from freehold_controllers.runtime.workqueue import (
    INITIAL_SYNC_KEYS_PER_SECOND,
    STALLED_QUEUE_SECONDS,
    STALLED_WORKER_SECONDS,
    QueueClosed,
    WorkQueue,
)
from tests.harness.fakes.clock import ManualClock

A, B, C = (Key("Thing", "n", name) for name in "abc")


@pytest.fixture
def clock() -> ManualClock[float]:
    return ManualClock(0.0)


def unlimited_workers() -> FairQueue:
    return FairQueue(WorkerLimits(reserved=100, pool=0))


@pytest.fixture
def queue(clock: ManualClock[float]) -> WorkQueue:
    return WorkQueue(
        Backoff(initial=1.0, maximum=60.0, random=lambda: 1.0),
        unlimited_workers(),
        group=lambda key: key.kind,
        clock=clock,
    )


async def take_ready(queue: WorkQueue) -> list[Key]:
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


async def test_keys_are_deduplicated(queue: WorkQueue) -> None:
    for _ in range(20):
        queue.add(A)
    assert await take_ready(queue) == [A]


async def test_keys_are_ordered_by_priority_then_arrival(queue: WorkQueue) -> None:
    keys = [Key("Thing", "n", str(number)) for number in range(6)]
    order = [Priority.RESYNC, Priority.RETRY, Priority.CHANGE, Priority.DELETION, Priority.CHANGE, Priority.RESYNC]
    for key, priority in zip(keys, order, strict=True):
        queue.add(key, priority)
    queue.add(keys[2], Priority.CHANGE)
    assert [key.name for key in await take_ready(queue)] == ["2", "4", "3", "1", "0", "5"]


async def test_priority_of_queued_key_only_increases(queue: WorkQueue) -> None:
    queue.add(A, Priority.RESYNC)
    queue.add(B, Priority.RETRY)
    queue.add(A, Priority.CHANGE)
    queue.add(A, Priority.RESYNC)
    assert await take_ready(queue) == [A, B]


async def test_key_added_during_processing_is_requeued(queue: WorkQueue) -> None:
    queue.add(A)
    assert await take_ready(queue) == [A]
    queue.add(A, Priority.RESYNC)
    assert await take_ready(queue) == []
    queue.done(A, requeue_after=300)
    assert await take_ready(queue) == [A]


async def test_resync_is_ready_after_its_delay(queue: WorkQueue, clock: ManualClock[float]) -> None:
    queue.add(A)
    await take_ready(queue)
    queue.done(A, requeue_after=300)
    clock.now = 299
    assert await take_ready(queue) == []
    clock.now = 300
    assert await take_ready(queue) == [A]


async def test_backoff_grows_until_success(queue: WorkQueue, clock: ManualClock[float]) -> None:
    queue.add(A)
    for delay in (1, 2, 4, 8, 16, 32, 60, 60):
        assert await take_ready(queue) == [A]
        queue.failed(A)
        clock.now += delay - 0.5
        assert await take_ready(queue) == []
        clock.now += 0.5
    assert await take_ready(queue) == [A]
    queue.done(A, requeue_after=5)
    clock.now += 5
    assert await take_ready(queue) == [A]
    queue.failed(A)
    clock.now += 1
    assert await take_ready(queue) == [A]


async def test_delayed_first_retry_starts_later_in_backoff(queue: WorkQueue, clock: ManualClock[float]) -> None:
    queue.add(A)
    for delay in (16, 32, 60):
        assert await take_ready(queue) == [A]
        queue.failed(A, prior_failures=4)
        clock.now += delay - 0.5
        assert await take_ready(queue) == []
        clock.now += 0.5
    assert await take_ready(queue) == [A]


@pytest.mark.parametrize(
    ("causes", "delays"),
    [("aaaabb", (1, 2, 4, 8, 1, 2)), ("abababab", (1, 1, 2, 2, 4, 4, 8, 8))],
    ids=["new cause", "alternating causes"],
)
async def test_each_cause_has_its_own_backoff(
    queue: WorkQueue, clock: ManualClock[float], causes: str, delays: tuple[int, ...]
) -> None:
    queue.add(A)
    for cause, delay in zip(causes, delays, strict=True):
        assert await take_ready(queue) == [A]
        queue.failed(A, cause=cause)
        clock.now += delay - 0.5
        assert await take_ready(queue) == []
        clock.now += 0.5
    assert await take_ready(queue) == [A]


async def test_retries_for_events_do_not_lengthen_backoff(queue: WorkQueue, clock: ManualClock[float]) -> None:
    for _ in range(10):
        queue.add(A, Priority.RETRY)
        assert await take_ready(queue) == [A]
        queue.failed(A)
    clock.now += 1
    assert await take_ready(queue) == [A]


async def test_early_retries_slow_down_over_time(queue: WorkQueue, clock: ManualClock[float]) -> None:
    queue.add(A)
    attempts: list[int] = []
    for second in range(80):
        clock.now = second
        if await take_ready(queue):
            attempts.append(second)
            queue.failed(A, retry_early=True)
    assert attempts[:5] == [0, 1, 2, 3, 4]
    assert attempts[-1] - attempts[-2] == 4


async def test_change_bypasses_and_resets_backoff(queue: WorkQueue, clock: ManualClock[float]) -> None:
    queue.add(A)
    for _ in range(5):
        await take_ready(queue)
        queue.failed(A)
        clock.now += 60
    queue.add(A, Priority.CHANGE)
    assert await take_ready(queue) == [A]
    queue.failed(A)
    clock.now += 1
    assert await take_ready(queue) == [A]


async def test_earlier_due_time_wins(queue: WorkQueue, clock: ManualClock[float]) -> None:
    queue.add(A, Priority.RESYNC, after=10)
    queue.add(A, Priority.RETRY, after=20)
    queue.add(B, Priority.RESYNC, after=20)
    queue.add(B, Priority.RETRY, after=10)
    clock.now = 10
    assert sorted(await take_ready(queue)) == [A, B]
    clock.now = 30
    queue.done(A)
    queue.done(B)
    assert await take_ready(queue) == []


async def test_ready_key_is_not_postponed(queue: WorkQueue) -> None:
    queue.add(A)
    queue.add(A, after=100)
    assert await take_ready(queue) == [A]


async def test_waiting_worker_receives_added_and_due_keys() -> None:
    queue = WorkQueue(Backoff(initial=1, maximum=1), unlimited_workers())
    waiting = asyncio.create_task(queue.get())
    await asyncio.sleep(0)
    queue.add(A, after=0.02)
    queue.add(B, after=100)
    assert (await asyncio.wait_for(waiting, 10)).key == A
    queue.add(C)
    assert (await asyncio.wait_for(queue.get(), 10)).key == C


async def not_before_at(queue: WorkQueue, clock: ManualClock[float], now: float) -> float:
    """Take the key that is ready at `now` and return the time before which cached observations are too old."""
    clock.now = now
    return (await asyncio.wait_for(queue.get(), 10)).not_before


async def test_not_before_is_time_of_latest_event(queue: WorkQueue, clock: ManualClock[float]) -> None:
    clock.now = 1
    queue.add(A, Priority.RESYNC)
    clock.now = 5
    queue.add(A, Priority.RETRY)
    assert await not_before_at(queue, clock, 9) == 5


async def test_not_before_is_at_least_end_of_previous_reconcile(queue: WorkQueue, clock: ManualClock[float]) -> None:
    queue.add(A)
    await not_before_at(queue, clock, 1)
    queue.add(A)
    clock.now = 7
    queue.done(A, requeue_after=100)
    assert await not_before_at(queue, clock, 9) == 7


async def test_resync_accepts_observations_from_later_part_of_interval(
    queue: WorkQueue, clock: ManualClock[float]
) -> None:
    queue.add(A)
    await not_before_at(queue, clock, 10)
    queue.done(A, requeue_after=100)
    assert await not_before_at(queue, clock, 130) == 50


async def test_not_before_of_retry_is_its_due_time(queue: WorkQueue, clock: ManualClock[float]) -> None:
    queue.add(A)
    await not_before_at(queue, clock, 10)
    queue.done(A)
    queue.add(A, Priority.RETRY, after=100)
    assert await not_before_at(queue, clock, 130) == 110


async def test_event_during_resync_delay_uses_event_time(queue: WorkQueue, clock: ManualClock[float]) -> None:
    queue.add(A, Priority.RESYNC, after=100)
    clock.now = 20
    queue.add(A)
    assert await not_before_at(queue, clock, 30) == 20


async def test_close_unblocks_all_workers(queue: WorkQueue) -> None:
    queue.add(A)
    taken = await take_ready(queue)
    waiting = [asyncio.create_task(queue.get()) for _ in range(3)]
    await asyncio.sleep(0)
    queue.close()
    assert all(isinstance(each, QueueClosed) for each in await asyncio.gather(*waiting, return_exceptions=True))
    queue.done(taken[0], requeue_after=1)


async def park_all(queue: WorkQueue, *keys: Key) -> None:
    for key in keys:
        queue.add(key)
    for key in await take_ready(queue):
        queue.park(key, retry_in=60)


async def test_one_parked_key_probes_and_others_follow_when_it_proceeds(
    queue: WorkQueue, clock: ManualClock[float]
) -> None:
    await park_all(queue, A, B, C)
    clock.now = 59
    assert await take_ready(queue) == []
    clock.now = 60
    assert await take_ready(queue) == [A]
    queue.park(A, retry_in=120)
    clock.now = 179
    assert await take_ready(queue) == []
    clock.now = 180
    assert await take_ready(queue) == [A]
    queue.done(A)
    assert await take_ready(queue) == [B]
    queue.failed(B)
    assert await take_ready(queue) == [C]


async def test_releasing_group_readies_its_parked_keys(queue: WorkQueue) -> None:
    other = Key("Other", "n", "x")
    await park_all(queue, A, B, C, other)
    queue.resume_group("Thing")
    assert await take_ready(queue) == [A, B, C]
    queue.resume_group("Thing")
    assert await take_ready(queue) == []


async def test_key_in_progress_during_release_is_not_parked(queue: WorkQueue) -> None:
    await park_all(queue, A)
    queue.add(B)
    assert await take_ready(queue) == [B]
    queue.resume_group("Thing")
    queue.park(B, retry_in=60)
    assert await take_ready(queue) == [A, B]


async def test_changed_parked_key_is_processed_without_becoming_probe(
    queue: WorkQueue, clock: ManualClock[float]
) -> None:
    await park_all(queue, A, B)
    queue.add(B)
    assert await take_ready(queue) == [B]
    queue.park(B, retry_in=10)
    clock.now = 60
    assert await take_ready(queue) == [A]


async def test_next_key_probes_when_probe_changes_group(clock: ManualClock[float]) -> None:
    groups = {A: "old", B: "old"}
    queue = WorkQueue(Backoff(initial=1, maximum=1), unlimited_workers(), group=lambda key: groups[key], clock=clock)
    await park_all(queue, A, B)
    groups[A] = "new"
    queue.add(A)
    assert await take_ready(queue) == [A]
    queue.park(A, retry_in=60)
    assert await take_ready(queue) == [B]
    queue.park(B, retry_in=60)
    clock.now = 60
    assert sorted(await take_ready(queue)) == [A, B]


async def test_freed_worker_serves_waiting_group() -> None:
    queue = WorkQueue(Backoff(initial=1, maximum=1), FairQueue(WorkerLimits(reserved=1, pool=0)))
    queue.add(A)
    queue.add(B)
    assert (await queue.get()).key == A
    waiting = asyncio.create_task(queue.get())
    await asyncio.sleep(0)
    assert not waiting.done()
    queue.done(A)
    assert (await asyncio.wait_for(waiting, 10)).key == B


async def test_queue_age_is_age_of_oldest_ready_key(queue: WorkQueue, clock: ManualClock[float]) -> None:
    queue.add(A, Priority.RESYNC)
    queue.add(C, after=100)
    clock.now = 5
    queue.add(B)
    queue.add(A)
    clock.now = 7
    assert REGISTRY.get_sample_value("freehold_workqueue_oldest_item_age_seconds") == 7
    await take_ready(queue)
    assert REGISTRY.get_sample_value("freehold_workqueue_oldest_item_age_seconds") == 0


@pytest.mark.parametrize(("resync", "window"), [(300, 1000 / INITIAL_SYNC_KEYS_PER_SECOND), (4, 4)])
async def test_initial_resyncs_are_spread_but_urgent_keys_are_not(
    clock: ManualClock[float], resync: int, window: float
) -> None:
    rng = Random(1)  # noqa: S311  # seeded for reproducibility
    queue = WorkQueue(
        Backoff(initial=1, maximum=1, random=rng.random), FairQueue(WorkerLimits(reserved=2000)), clock=clock
    )
    idle = [(Key("Thing", "n", str(number)), Priority.RESYNC) for number in range(1000)]
    queue.add_paced([*idle, (A, Priority.DELETION)], timedelta(seconds=resync))
    assert await take_ready(queue) == [A]
    for quarter in range(1, 5):
        # A SHOW cache entry from the start is fresh enough for all of them.
        assert await not_before_at(queue, clock, window * quarter / 4) == 0
        assert 200 < len(await take_ready(queue)) < 300


async def test_keys_listed_one_by_one_are_also_spread(queue: WorkQueue, clock: ManualClock[float]) -> None:
    for number in range(INITIAL_SYNC_KEYS_PER_SECOND):
        queue.add_paced([(Key("Thing", "n", str(number)), Priority.RESYNC)], timedelta(minutes=5))
    clock.now = 0.499
    assert len(await take_ready(queue)) == INITIAL_SYNC_KEYS_PER_SECOND / 2


async def test_queue_is_stalled_when_due_keys_are_not_taken(queue: WorkQueue, clock: ManualClock[float]) -> None:
    queue.add(A, after=1000)
    for clock.now in (0, 999, 1000, 1000 + STALLED_QUEUE_SECONDS):
        assert queue.stall_reason() is None
    clock.now += 1
    assert "workers are free" in str(queue.stall_reason())
    await take_ready(queue)
    queue.add(B)
    assert queue.stall_reason() is None


async def test_queue_is_stalled_when_worker_outlives_cancellation(queue: WorkQueue, clock: ManualClock[float]) -> None:
    queue.add(A)
    await take_ready(queue)
    clock.now = STALLED_WORKER_SECONDS + 1
    assert "has been running for" in str(queue.stall_reason())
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


@pytest.mark.slow
@given(STEPS)
async def test_key_is_never_processed_concurrently_or_lost(
    steps: list[tuple[str, Key, Priority]],
) -> None:
    clock = ManualClock(0.0)
    queue = WorkQueue(Backoff(initial=1.0, maximum=60.0), unlimited_workers(), clock=clock)
    working: set[Key] = set()
    pending: set[Key] = set()
    for step, key, priority in steps:
        clock.now += 0.3
        if step in ("add", "later"):
            queue.add(key, priority, after=float(step == "later"))
            pending.add(key)
        elif step == "take":
            for taken in await take_ready(queue):
                assert taken not in working
                working.add(taken)
                pending.discard(taken)
        elif step == "release":
            queue.resume_group("")
        elif key in working:
            working.discard(key)
            actions: dict[str, Callable[[Key], None]] = {
                "done": queue.done,
                "failed": queue.failed,
                "hold": partial(queue.park, retry_in=10),
            }
            actions[step](key)
            pending |= {key} if step == "hold" else set()
    for key in working:
        queue.done(key)
    # Each round yields at least the key that probes for the parked keys.
    for _ in range(3):
        clock.now += 1000
        for key in await take_ready(queue):
            pending.discard(key)
            queue.done(key)
    assert not pending


async def test_replaced_timers_do_not_accumulate(queue: WorkQueue, clock: ManualClock[float]) -> None:
    queue.add(B, after=10)
    for _ in range(20):
        queue.add(A)
        queue.done((await queue.get()).key, requeue_after=3600)
    assert len(queue._heap) <= 4
    clock.now += 3600
    assert await take_ready(queue) == [B, A]
