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

from freehold.kinds.account.providerconfig import DEFAULT_ACCOUNT_RATE_LIMIT, RateLimit
from freehold.kube.lease import Lease
from freehold.kube.objects import LEASES
from freehold.snowflake.budget import RateLimits
from freehold_controllers.sharing import RateLimitSharing
from tests.harness.memory import MemoryKube
from tests.harness.virtual_time import Loop
from tests.unit.snowflake.test_budget import ACCOUNT, LOGIN, MANY

LEASE = timedelta(seconds=15)
SETTLING, MEASURED = 60, 30
STATEMENT_SECONDS = 0.2
WORKERS = 32
IN_A_ROW = 4
"""Statements per reconcile of a quiet replica."""


@dataclass(frozen=True)
class Load:
    """Numbers of busy replicas, which always have work, and quiet ones, which reconcile every `period` seconds."""

    budget: RateLimit
    busy: int
    quiet: int
    period: float


class Site:
    """Replicas running under a load.

    Attributes:
        sent: Time of each statement.
        waits: Seconds that statements of quiet replicas waited for the rate limiter.
    """

    def __init__(self, load: Load, seed: int) -> None:
        self._load, self._random = load, Random(seed)  # noqa: S311  # seeded for reproducibility
        self._kube, self._now = MemoryKube(), asyncio.get_running_loop().time
        self._members: list[RateLimitSharing] = []
        self.sent: list[float] = []
        self.waits: list[float] = []

    async def run(self) -> None:
        """Run all replicas until canceled."""
        works = [self._flood] * self._load.busy + [self._trickle] * self._load.quiet
        await asyncio.gather(*(self._member(f"m{number}", work) for number, work in enumerate(works)))

    async def _member(self, name: str, work: Callable[[RateLimitSharing], Awaitable[None]]) -> None:
        await asyncio.sleep(self._random.uniform(0, self._load.period))
        sharing, stirred = RateLimitSharing(clock=self._now), asyncio.Event()
        sharing.rate_limiter.set_limits(ACCOUNT, RateLimits(MANY, self._load.budget))
        lease = Lease(self._kube, "freehold", name, name, LEASE, annotations=sharing.lease_annotations, clock=self._now)
        self._members.append(sharing)
        await asyncio.gather(self._renewing(lease, stirred), sharing.run_early_renewals(stirred.set), work(sharing))

    async def _renewing(self, lease: Lease, stirred: asyncio.Event) -> None:
        while True:
            stirred.clear()
            await lease.renew()
            await asyncio.sleep(0.03)
            for stored in await self._kube.list_all(LEASES, "freehold"):
                for each in self._members:
                    each.on_lease_change(None, stored)
            with suppress(TimeoutError):
                await asyncio.wait_for(stirred.wait(), self._about(LEASE.total_seconds() / 5))

    async def _flood(self, sharing: RateLimitSharing) -> None:
        async def worker() -> None:
            while True:
                await self._send(sharing)

        await asyncio.gather(*(worker() for _ in range(WORKERS)))

    async def _trickle(self, sharing: RateLimitSharing) -> None:
        while True:
            next_pass = self._now() + self._about(self._load.period)
            self.waits += [await self._send(sharing) for _ in range(IN_A_ROW)]
            await asyncio.sleep(next_pass - self._now())

    async def _send(self, sharing: RateLimitSharing) -> float:
        asked = self._now()
        await sharing.rate_limiter.take(LOGIN)
        self.sent.append(sent := self._now())
        await asyncio.sleep(self._about(STATEMENT_SECONDS))
        return sent - asked

    def _about(self, seconds: float) -> float:
        return seconds * self._random.uniform(0.9, 1.1)


async def settled(load: Load, seed: int) -> Site:
    """Run the simulation and return the measurements taken after the shares have settled."""
    site = Site(load, seed)
    running = asyncio.create_task(site.run())
    await asyncio.wait([running], timeout=SETTLING)
    site.sent, site.waits = [], []
    await asyncio.wait([running], timeout=MEASURED)
    assert running.cancel(), running.result()
    return site


@pytest.mark.parametrize("seed", range(2))
@pytest.mark.parametrize(
    "load",
    [
        Load(RateLimit(rate=32, burst=32), 3, 1, 2),
        Load(DEFAULT_ACCOUNT_RATE_LIMIT, 1, 1, 10),
        Load(DEFAULT_ACCOUNT_RATE_LIMIT, 1, 5, 5),
    ],
    ids=["three busy", "one seldom", "five quiet"],
)
def test_rate_limit_is_saturated_but_not_exceeded_and_quiet_replicas_barely_wait(load: Load, seed: int) -> None:
    with asyncio.Runner(loop_factory=Loop) as runner:
        site = runner.run(settled(load, seed))
    rate, burst = load.budget.rate, load.budget.burst
    assert len(site.sent) >= 0.95 * rate * MEASURED
    assert mean(site.waits) < STATEMENT_SECONDS / 2
    # No time window may contain more statements than its tokens plus the burst.
    least = math.inf
    for count, time in enumerate(site.sent):
        least = min(least, count - rate * time)
        assert count + 1 - rate * time - least <= burst
