"""Tests for how workers requeue a key after each reconcile result."""

from __future__ import annotations

import asyncio
from collections.abc import Hashable
from dataclasses import dataclass, replace
from datetime import timedelta

import pytest

from freehold.base import context
from freehold.base.backoff import Backoff
from freehold.kube.errors import Conflict
from freehold.kube.objects import Key
from freehold_controllers.runtime.fair_queue import FairQueue, Priority, WorkerLimits
from freehold_controllers.runtime.sharding.owned_shards import NotActive
from freehold_controllers.runtime.worker import Forget, ReconcileOutcome, Result, RetryableError, run_workers
from freehold_controllers.runtime.workqueue import RETRY_BACKOFF, WorkQueue

KEY = Key("Thing", "n", "a")


@dataclass(frozen=True)
class Requeue:
    """Arguments with which a key was returned to the queue."""

    again: float | None = None
    failed: bool = False
    earlier: int = 0
    cause: Hashable = None
    early: bool = False


class RecordingQueue(WorkQueue):
    """A queue that records how the first key is returned and then closes."""

    def __init__(self) -> None:
        super().__init__(Backoff(initial=1, maximum=1), FairQueue(WorkerLimits(reserved=1, pool=0)))
        self.last_requeue: Requeue | None = None

    def done(self, _key: Key, *, requeue_after: float | None = None, priority: Priority = Priority.RESYNC) -> None:
        self.last_requeue, self.priority = Requeue(requeue_after), priority
        self.close()

    def failed(self, _key: Key, *, cause: Hashable = None, prior_failures: int = 0, retry_early: bool = False) -> None:
        self.last_requeue = Requeue(failed=True, earlier=prior_failures, cause=cause, early=retry_early)
        self.close()


async def outcome(result: ReconcileOutcome | BaseException) -> Requeue | None:
    async def reconcile(key: Key, _not_before: float) -> ReconcileOutcome:
        assert key == KEY
        if isinstance(result, BaseException):
            raise result
        return result

    queue = RecordingQueue()
    queue.add(KEY)
    await asyncio.wait_for(run_workers(queue, reconcile, timedelta(seconds=300)), 10)
    return queue.last_requeue


@pytest.mark.parametrize(
    ("result", "least", "most"),
    [
        (Result(), 270, 330),
        (Result(interval=timedelta(minutes=1)), 54, 66),
        (Result(requeue_after=timedelta(minutes=30)), 1800, 3600),
        (Result(timer=timedelta(minutes=1)), 54, 66),
        (Result(timer=timedelta(days=1)), 270, 330),
    ],
    ids=["default", "its own", "rarely", "early timer", "late timer"],
)
async def test_success_is_requeued_with_jitter(result: Result, least: float, most: float) -> None:
    for _ in range(20):
        requeue = await outcome(result)
        assert requeue is not None
        assert requeue.again is not None
        assert least <= requeue.again <= most


async def test_delayed_first_retry_waits_32_seconds() -> None:
    slow = await outcome(RetryableError("unheard of", delay_first_retry=True))
    assert slow is not None
    assert slow.failed
    assert replace(RETRY_BACKOFF, random=lambda: 0).delay(slow.earlier + 1) == 32


async def test_cause_and_early_retry_reach_the_queue() -> None:
    error = RetryableError("no such table yet", cause="table", retry_early=True)
    assert await outcome(error) == Requeue(failed=True, cause="table", early=True)


async def test_deleted_resource_is_not_requeued() -> None:
    assert await outcome(Forget()) == Requeue()


@pytest.mark.parametrize(
    ("error", "trace"),
    [
        (RetryableError("no such role yet"), False),
        (Conflict(409, "Conflict", "changed"), False),
        (NotActive("lost"), False),
        (ZeroDivisionError(), True),
    ],
)
async def test_failures_back_off_and_only_bugs_log_traceback(
    error: Exception, *, trace: bool, caplog: pytest.LogCaptureFixture
) -> None:
    assert await outcome(error) == Requeue(failed=True)
    assert ("Traceback" in caplog.text) is trace


async def test_hanging_reconcile_times_out(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("freehold_controllers.runtime.worker.RECONCILE_TIMEOUT", timedelta(seconds=0.01))

    async def hang(_key: Key, _not_before: float) -> Result:
        await asyncio.Event().wait()
        return Result()

    queue = RecordingQueue()
    queue.add(KEY)
    await asyncio.wait_for(run_workers(queue, hang, timedelta(seconds=300)), 10)
    assert queue.last_requeue == Requeue(failed=True)


@pytest.mark.parametrize("priority", [Priority.CHANGE, Priority.RESYNC])
async def test_reconcile_runs_in_priority_context_of_its_key(priority: Priority) -> None:
    ranks: list[float] = []

    async def reconcile(_key: Key, _not_before: float) -> ReconcileOutcome:
        ranks.append(context.current_priority().rank)
        return Result()

    queue = RecordingQueue()
    queue.add(KEY, priority)
    await asyncio.wait_for(run_workers(queue, reconcile, timedelta(seconds=300)), 10)
    assert ranks == [priority]
    assert context.current_priority().rank == 0


async def test_each_step_of_a_change_waits_for_at_most_one_resync() -> None:
    queue, steps = WorkQueue(Backoff(initial=1, maximum=1), FairQueue(WorkerLimits())), list[str]()

    async def reconcile(key: Key, _not_before: float) -> Result:
        if key == KEY:
            for _ in range(5):
                await asyncio.sleep(0)
            queue.close()
        steps.append(key.name)
        return Result()

    queue.add(KEY)
    for number in range(200):
        queue.add(Key("Thing", "n", str(number)), Priority.RESYNC)
    await asyncio.wait_for(run_workers(queue, reconcile, timedelta(seconds=300)), 10)
    assert steps.index(KEY.name) <= 5


async def test_new_resources_that_release_their_workers_let_others_start() -> None:
    queue, all_started = WorkQueue(RETRY_BACKOFF, FairQueue(WorkerLimits.from_max(2))), asyncio.Barrier(10)

    async def reconcile(_key: Key, _not_before: float) -> Result:
        context.release_worker()
        await all_started.wait()
        queue.close()
        return Result()

    for number in range(all_started.parties):
        queue.add(Key("Thing", "n", str(number)), Priority.CREATION)
    await asyncio.wait_for(run_workers(queue, reconcile, timedelta(seconds=300)), 10)
