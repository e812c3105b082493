"""Simulates busy and quiet replicas that share one rate limit through Leases, on virtual time."""

from __future__ import annotations

import asyncio
import math
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta
from random import Random
from statistics import mean

import pytest

from freehold.kube.lease import Lease
from freehold.kube.objects import LEASES
from freehold.snowflake.client.rate_limiter import RateLimits
from freehold.snowflake.provider.config import DEFAULT_ACCOUNT_RATE_LIMIT, RateLimit
from freehold_controllers.snowflake.rate_limits import RateLimitSharing
from tests.harness.fakes.memory_kube import MemoryKube
from tests.harness.fakes.snowflake_client import ACCOUNT_KEY, VERIFIED_SETTINGS

LEASE = timedelta(seconds=15)
WARMUP_SECONDS, MEASURED_SECONDS = 60, 30
STATEMENT_SECONDS = 0.2
WORKERS = 32
STATEMENTS_PER_RECONCILE = 4
"""Statements per reconcile of a quiet replica."""


@dataclass(frozen=True)
class Load:
    """Numbers of busy replicas, which always have work, and quiet ones, which reconcile every `period` seconds."""

    rate_limit: RateLimit
    busy: int
    quiet: int
    period: float
    statement_seconds: float = STATEMENT_SECONDS
    busy_from: float = 0


class LoadSimulation:
    """Replicas running under a load.

    Attributes:
        sent: Time of each statement.
        waits: Seconds that statements of quiet replicas waited for the rate limiter.
    """

    def __init__(self, load: Load, seed: int) -> None:
        self._load, self._random = load, Random(seed)  # noqa: S311  # seeded for reproducibility
        self._kube, self._now = MemoryKube(), asyncio.get_running_loop().time
        self._started_at = self._now()
        self._replicas: list[RateLimitSharing] = []
        self.sent: list[float] = []
        self.waits: list[float] = []

    async def run(self) -> None:
        """Run all replicas until canceled."""
        workloads = [self._busy_work] * self._load.busy + [self._quiet_work] * self._load.quiet
        await asyncio.gather(*(self._run_replica(f"m{number}", work) for number, work in enumerate(workloads)))

    async def _run_replica(self, name: str, work: Callable[[RateLimitSharing], Awaitable[None]]) -> None:
        await asyncio.sleep(self._random.uniform(0, self._load.period))
        sharing, renew_now = RateLimitSharing(clock=self._now), asyncio.Event()
        sharing.rate_limiter.set_limits(ACCOUNT_KEY, RateLimits(per_account=self._load.rate_limit))
        lease = Lease(self._kube, "freehold", name, name, LEASE, annotations=sharing.lease_annotations, clock=self._now)
        self._replicas.append(sharing)
        await asyncio.gather(
            self._renew_loop(lease, renew_now), sharing.run_early_renewals(renew_now.set), work(sharing)
        )

    async def _renew_loop(self, lease: Lease, renew_now: asyncio.Event) -> None:
        while True:
            renew_now.clear()
            await lease.renew()
            await asyncio.sleep(0.03)
            for stored in await self._kube.list_all(LEASES, "freehold"):
                for each in self._replicas:
                    each.on_lease_change(None, stored)
            with suppress(TimeoutError):
                await asyncio.wait_for(renew_now.wait(), self._jitter(LEASE.total_seconds() / 5))

    async def _busy_work(self, sharing: RateLimitSharing) -> None:
        async def worker() -> None:
            while True:
                await self._send(sharing)

        await asyncio.sleep(self._load.busy_from - (self._now() - self._started_at))
        await asyncio.gather(*(worker() for _ in range(WORKERS)))

    async def _quiet_work(self, sharing: RateLimitSharing) -> None:
        while True:
            next_reconcile = self._now() + self._jitter(self._load.period)
            self.waits += [await self._send(sharing) for _ in range(STATEMENTS_PER_RECONCILE)]
            await asyncio.sleep(next_reconcile - self._now())

    async def _send(self, sharing: RateLimitSharing) -> float:
        requested_at = self._now()
        await sharing.rate_limiter.take(VERIFIED_SETTINGS)
        self.sent.append(sent := self._now())
        await asyncio.sleep(self._jitter(self._load.statement_seconds))
        return sent - requested_at

    def _jitter(self, seconds: float) -> float:
        return seconds * self._random.uniform(0.9, 1.1)


async def measure(load: Load, seed: int, seconds: float = MEASURED_SECONDS) -> LoadSimulation:
    """Run the simulation and return the measurements taken after the shares have settled."""
    simulation = LoadSimulation(load, seed)
    running = asyncio.create_task(simulation.run())
    await asyncio.wait([running], timeout=WARMUP_SECONDS)
    simulation.sent, simulation.waits = [], []
    await asyncio.wait([running], timeout=seconds)
    assert running.cancel(), running.result()
    return simulation


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(2))
@pytest.mark.parametrize(
    "load",
    [
        Load(RateLimit(rate=32, burst=32), 3, 1, 2),
        Load(DEFAULT_ACCOUNT_RATE_LIMIT, 1, 1, 10),
        Load(DEFAULT_ACCOUNT_RATE_LIMIT, 1, 5, 5),
    ],
    ids=["three busy", "one occasional", "five quiet"],
)
def test_rate_limit_is_saturated_but_not_exceeded_and_quiet_replicas_barely_wait(load: Load, seed: int) -> None:
    with asyncio.Runner() as runner:
        simulation = runner.run(measure(load, seed))
    rate, burst = load.rate_limit.rate, load.rate_limit.burst
    assert len(simulation.sent) >= 0.95 * rate * MEASURED_SECONDS
    assert mean(simulation.waits) < STATEMENT_SECONDS / 2
    # No time window may contain more statements than its tokens plus the burst.
    least = math.inf
    for count, time in enumerate(simulation.sent):
        least = min(least, count - rate * time)
        assert count + 1 - rate * time - least <= burst


@pytest.mark.slow
@pytest.mark.parametrize("quiet", [0, 3])
@pytest.mark.parametrize("rate", [DEFAULT_ACCOUNT_RATE_LIMIT.rate, 80])
@pytest.mark.parametrize(("seconds", "fraction"), [(3, 0.8), (30, 0.93)], ids=["at once", "sustained"])
def test_only_busy_replica_uses_whole_account_limit(quiet: int, rate: int, seconds: float, fraction: float) -> None:
    load = Load(RateLimit(rate=rate, burst=rate), 1, quiet, 30, statement_seconds=0.35, busy_from=WARMUP_SECONDS)
    with asyncio.Runner() as runner:
        simulation = runner.run(measure(load, 0, seconds))
    assert len(simulation.sent) >= fraction * rate * seconds
