"""Tests for fairness between tenants that share a provider's queue, workers and rate limit, on virtual time."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Iterator
from datetime import timedelta

import pytest

from freehold.kinds.account.providerconfig import RateLimit
from freehold.kube.objects import Key
from freehold.snowflake.budget import RateLimiter, RateLimits
from freehold_controllers.reconciler.reconcile import STALLED_RESYNC_INTERVAL
from freehold_controllers.runtime.lines import MAX_SKIPS, FairQueue, Priority, WorkerLimits
from freehold_controllers.runtime.queue import RETRY_BACKOFF, STALLED_WORKER_SECONDS, WorkQueue
from freehold_controllers.runtime.work import Forget, ReconcileOutcome, Result, RetryableError, run_workers
from tests.harness.virtual_time import Loop
from tests.unit.snowflake.test_budget import ACCOUNT, LOGIN

BUDGET = RateLimit(rate=10, burst=10)
STATEMENTS = 3
"""Statements per reconcile: observe, change and observe again."""


class Site:
    """A running controller with a work queue and a rate limiter.

    Attributes:
        latency: Statement duration in seconds by tenant, for slow tenants.
        outcome: Reconcile result by tenant. Keys of other tenants are reconciled only once.
        done: Reconciled keys.
    """

    def __init__(self, runner: asyncio.Runner) -> None:
        self._runner, loop = runner, runner.get_loop()
        self._budgets = RateLimiter(clock=loop.time)
        self._budgets.set_limits(ACCOUNT, RateLimits(BUDGET, BUDGET))
        self.queue = WorkQueue(RETRY_BACKOFF, FairQueue(WorkerLimits()), clock=loop.time)
        self.latency: dict[str, float] = {}
        self.outcome: dict[str, ReconcileOutcome | type[RetryableError]] = {}
        self.done: list[Key] = []
        self.working = loop.create_task(run_workers(self.queue, self._reconcile, timedelta(minutes=5)))

    async def _reconcile(self, key: Key, _not_before: float) -> ReconcileOutcome:
        for _ in range(STATEMENTS):
            await self._budgets.take(LOGIN)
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
def site() -> Iterator[Site]:
    with asyncio.Runner(loop_factory=Loop) as runner:
        yield Site(runner)


@pytest.mark.parametrize(
    ("tenant", "priority"),
    [("other", Priority.CHANGE), ("busy", Priority.CHANGE), ("other", Priority.CREATION)],
    ids=["another's edit", "its own edit", "another's new resource"],
)
def test_new_work_finishes_within_a_second_behind_10000_resyncs_and_5000_creates(
    site: Site, tenant: str, priority: Priority
) -> None:
    site.add("busy", Priority.RESYNC, 10_000)
    site.add("busy", Priority.CREATION, 5_000)
    for _ in range(10):
        site.run(0.73)
        assert site.add(tenant, priority) <= site.run(1.0)


@pytest.mark.parametrize("priority", [Priority.CHANGE, Priority.CREATION, Priority.DELETION])
def test_5000_deletions_do_not_delay_other_tenants(site: Site, priority: Priority) -> None:
    site.add("busy", Priority.DELETION, 5_000)
    for _ in range(10):
        site.run(0.73)
        assert site.add("other", priority) <= site.run(1.0)


def test_tenants_get_equal_throughput_regardless_of_backlog(site: Site) -> None:
    site.add("large", Priority.CREATION, 5_000)
    site.run(10)
    site.add("small", Priority.CREATION, 200)
    site.run(20)
    done = Counter(key.namespace for key in site.run(30))
    assert done["small"] == pytest.approx(done["large"], rel=0.3)
    assert done.total() * STATEMENTS > 0.9 * 30 * BUDGET.rate


@pytest.mark.parametrize("priority", [Priority.DELETION, Priority.RETRY, Priority.RESYNC])
def test_no_priority_starves_behind_5000_creates(site: Site, priority: Priority) -> None:
    site.add("busy", Priority.CREATION, 5_000)
    site.run(1)
    waiting = site.add("other", priority, 100)
    done = site.run(60)
    assert len(done & waiting) > len(done) / MAX_SKIPS / 2


def test_failing_resources_leave_rate_limit_to_healthy_ones(site: Site) -> None:
    site.outcome = {
        "terminal": Result(requeue_after=STALLED_RESYNC_INTERVAL),
        "recoverable": RetryableError,
        "healthy": Result(),
    }
    site.add("terminal", Priority.CREATION, 200)
    site.add("recoverable", Priority.CREATION, 50)
    site.run(3600)
    site.add("healthy", Priority.CREATION, 1_000)
    site.run(3600)
    tries = Counter(key for key in site.done if key.namespace == "recoverable")
    assert len(tries) == 50
    assert max(tries.values()) <= 3600 / 600
    assert sum(key.namespace == "healthy" for key in site.done) >= 0.95 * len(site.done)


def test_slow_tenant_does_not_occupy_all_workers(site: Site) -> None:
    site.latency["slow"] = 60
    site.add("slow", Priority.RESYNC, 1_000)
    assert site.add("quick", Priority.RESYNC, 100) <= site.run(40)


def test_hanging_provider_is_not_a_stall(site: Site) -> None:
    site.latency["hangs"] = 1e6
    site.add("hangs", Priority.CREATION, 200)
    for _ in range(int(2 * STALLED_WORKER_SECONDS / 10)):
        assert not site.run(10)
        assert site.queue.stall_reason() is None
