"""Tenants that share one provider and its budget: queue, workers and budget together, on virtual time."""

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
"""Of each reconcile: a look, a change, and another look."""


class Site:
    """A controller at work.

    Attributes:
        latency: seconds that a tenant's statements take, where they aren't quick.
        outcome: of a tenant's reconciles, where its resources stay.
        done: keys that were reconciled.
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
        """Let time pass; answers with what was reconciled in it."""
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
def test_what_is_fresh_is_done_within_a_second_while_10000_resync_and_a_tenant_applies_5000(
    site: Site, tenant: str, priority: Priority
) -> None:
    site.add("busy", Priority.RESYNC, 10_000)
    site.add("busy", Priority.CREATION, 5_000)
    for _ in range(10):
        site.run(0.73)
        assert site.add(tenant, priority) <= site.run(1.0)


@pytest.mark.parametrize("priority", [Priority.CHANGE, Priority.CREATION, Priority.DELETION])
def test_a_tenant_that_deletes_5000_holds_nobody_up(site: Site, priority: Priority) -> None:
    site.add("busy", Priority.DELETION, 5_000)
    for _ in range(10):
        site.run(0.73)
        assert site.add("other", priority) <= site.run(1.0)


def test_tenants_get_alike_however_much_each_has_applied(site: Site) -> None:
    site.add("large", Priority.CREATION, 5_000)
    site.run(10)
    site.add("small", Priority.CREATION, 200)
    site.run(20)
    done = Counter(key.namespace for key in site.run(30))
    assert done["small"] == pytest.approx(done["large"], rel=0.3)
    assert done.total() * STATEMENTS > 0.9 * 30 * BUDGET.rate


@pytest.mark.parametrize("priority", [Priority.DELETION, Priority.RETRY, Priority.RESYNC])
def test_nothing_starves_behind_a_tenant_that_applies_5000(site: Site, priority: Priority) -> None:
    site.add("busy", Priority.CREATION, 5_000)
    site.run(1)
    waiting = site.add("other", priority, 100)
    done = site.run(60)
    assert len(done & waiting) > len(done) / MAX_SKIPS / 2


def test_hopeless_resources_leave_the_budget_to_the_healthy_ones(site: Site) -> None:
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


def test_a_tenant_whose_statements_are_slow_does_not_gather_all_workers(site: Site) -> None:
    site.latency["slow"] = 60
    site.add("slow", Priority.RESYNC, 1_000)
    assert site.add("quick", Priority.RESYNC, 100) <= site.run(40)


def test_a_provider_that_hangs_is_no_stall(site: Site) -> None:
    site.latency["hangs"] = 1e6
    site.add("hangs", Priority.CREATION, 200)
    for _ in range(int(2 * STALLED_WORKER_SECONDS / 10)):
        assert not site.run(10)
        assert site.queue.stall_reason() is None
