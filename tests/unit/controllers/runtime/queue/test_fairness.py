"""Tests for fairness between tenants that share a provider's queue, workers and rate limit, on virtual time."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Iterator
from datetime import timedelta

import pytest

from freehold.kube.objects import Key
from freehold.snowflake.client.rate_limiter import RateLimiter, RateLimits
from freehold.snowflake.provider.config import RateLimit
from freehold_controllers.common.reconciler import STALLED_RESYNC_INTERVAL
from freehold_controllers.runtime.fair_queue import MAX_SKIPS, FairQueue, Priority, WorkerLimits
from freehold_controllers.runtime.worker import Forget, ReconcileOutcome, Result, RetryableError, run_workers
from freehold_controllers.runtime.workqueue import RETRY_BACKOFF, STALLED_WORKER_SECONDS, WorkQueue
from tests.harness.fakes.snowflake_client import ACCOUNT_KEY, VERIFIED_SETTINGS

RATE_LIMIT = RateLimit(rate=10, burst=10)
STATEMENTS = 3
"""Statements per reconcile: observe, change and observe again."""


class SimulatedController:
    """A running controller with a work queue and a rate limiter.

    Attributes:
        latency: Statement duration in seconds by tenant, for slow tenants.
        outcome: Reconcile result by tenant. Keys of other tenants are reconciled only once.
        done: Reconciled keys.
    """

    def __init__(self, runner: asyncio.Runner) -> None:
        self._runner, loop = runner, runner.get_loop()
        self._rate_limiter = RateLimiter(clock=loop.time)
        self._rate_limiter.set_limits(ACCOUNT_KEY, RateLimits(RATE_LIMIT, RATE_LIMIT))
        self.queue = WorkQueue(RETRY_BACKOFF, FairQueue(WorkerLimits()), clock=loop.time)
        self.latency: dict[str, float] = {}
        self.outcome: dict[str, ReconcileOutcome | type[RetryableError]] = {}
        self.done: list[Key] = []
        self.working = loop.create_task(run_workers(self.queue, self._reconcile, timedelta(minutes=5)))

    async def _reconcile(self, key: Key, _not_before: float) -> ReconcileOutcome:
        for _ in range(STATEMENTS):
            await self._rate_limiter.take(VERIFIED_SETTINGS)
            await asyncio.sleep(self.latency.get(key.namespace, 0.05))
        self.done.append(key)
        outcome = self.outcome.get(key.namespace, Forget())
        if isinstance(outcome, type):
            raise outcome("refused")
        return outcome

    def add(self, tenant: str, priority: Priority, count: int = 1) -> set[Key]:
        keys = [Key(priority.name, tenant, str(number)) for number in range(count)]
        for key in keys:
            self.queue.add(key, priority)
        return set(keys)

    def run(self, seconds: float) -> set[Key]:
        """Advance time and return the keys reconciled in that period."""
        self.done.clear()
        self._runner.run(asyncio.sleep(seconds))
        return set(self.done)


@pytest.fixture
def controller() -> Iterator[SimulatedController]:
    with asyncio.Runner() as runner:
        yield SimulatedController(runner)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("tenant", "priority"),
    [("other", Priority.CHANGE), ("busy", Priority.CHANGE), ("other", Priority.CREATION)],
    ids=["edit by another tenant", "edit by the same tenant", "new resource of another tenant"],
)
def test_new_work_finishes_within_a_second_behind_10000_resyncs_and_5000_creates(
    controller: SimulatedController, tenant: str, priority: Priority
) -> None:
    controller.add("busy", Priority.RESYNC, 10_000)
    controller.add("busy", Priority.CREATION, 5_000)
    for _ in range(10):
        controller.run(0.73)
        assert controller.add(tenant, priority) <= controller.run(1.0)


@pytest.mark.parametrize("priority", [Priority.CHANGE, Priority.CREATION, Priority.DELETION])
def test_5000_deletions_do_not_delay_other_tenants(controller: SimulatedController, priority: Priority) -> None:
    controller.add("busy", Priority.DELETION, 5_000)
    for _ in range(10):
        controller.run(0.73)
        assert controller.add("other", priority) <= controller.run(1.0)


@pytest.mark.slow
def test_tenants_get_equal_throughput_regardless_of_backlog(controller: SimulatedController) -> None:
    controller.add("large", Priority.CREATION, 5_000)
    controller.run(10)
    controller.add("small", Priority.CREATION, 200)
    controller.run(20)
    done = Counter(key.namespace for key in controller.run(30))
    assert done["small"] == pytest.approx(done["large"], rel=0.3)
    assert done.total() * STATEMENTS > 0.9 * 30 * RATE_LIMIT.rate


@pytest.mark.slow
@pytest.mark.parametrize("priority", [Priority.DELETION, Priority.RETRY, Priority.RESYNC])
def test_no_priority_starves_behind_5000_creates(controller: SimulatedController, priority: Priority) -> None:
    controller.add("busy", Priority.CREATION, 5_000)
    controller.run(1)
    waiting = controller.add("other", priority, 100)
    done = controller.run(60)
    assert len(done & waiting) > len(done) / MAX_SKIPS / 2


@pytest.mark.slow
def test_failing_resources_leave_rate_limit_to_healthy_ones(controller: SimulatedController) -> None:
    controller.outcome = {
        "terminal": Result(requeue_after=STALLED_RESYNC_INTERVAL),
        "recoverable": RetryableError,
        "healthy": Result(),
    }
    controller.add("terminal", Priority.CREATION, 200)
    controller.add("recoverable", Priority.CREATION, 50)
    controller.run(3600)
    controller.add("healthy", Priority.CREATION, 1_000)
    controller.run(3600)
    tries = Counter(key for key in controller.done if key.namespace == "recoverable")
    assert len(tries) == 50
    assert max(tries.values()) <= 3600 / 600
    assert sum(key.namespace == "healthy" for key in controller.done) >= 0.95 * len(controller.done)


def test_slow_tenant_does_not_occupy_all_workers(controller: SimulatedController) -> None:
    controller.latency["slow"] = 60
    controller.add("slow", Priority.RESYNC, 1_000)
    assert controller.add("quick", Priority.RESYNC, 100) <= controller.run(40)


def test_hanging_provider_is_not_a_stall(controller: SimulatedController) -> None:
    controller.latency["hangs"] = 1e6
    controller.add("hangs", Priority.CREATION, 200)
    for _ in range(int(2 * STALLED_WORKER_SECONDS / 10)):
        assert not controller.run(10)
        assert controller.queue.stall_reason() is None
