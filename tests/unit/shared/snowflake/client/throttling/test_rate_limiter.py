"""Rate limiter: throughput, ordering of waiters and reported demand."""

from __future__ import annotations

import asyncio
import cProfile
from collections.abc import AsyncIterator
from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from freehold.base.context import PriorityContext, current_priority, new_shared_priority, use_priority
from freehold.snowflake.client.rate_limiter import RateLimiter, RateLimits, TokenBucket, strictest_limits
from freehold.snowflake.client.rate_shares import FULL_SHARE
from freehold.snowflake.provider.config import (
    DEFAULT_ACCOUNT_RATE_LIMIT,
    RateLimit,
    RateLimitSettings,
)
from tests.harness.fakes.snowflake_client import ACCOUNT_KEY, HIGH_LIMIT, SETTINGS, VERIFIED_SETTINGS

LOW_LIMIT = RateLimit(rate=1, burst=1)


@pytest.mark.parametrize(
    ("limiter", "limits"),
    [
        ([], RateLimits(None, DEFAULT_ACCOUNT_RATE_LIMIT)),
        ([None, RateLimitSettings()], RateLimits(None, DEFAULT_ACCOUNT_RATE_LIMIT)),
        ([RateLimitSettings(per_controller=LOW_LIMIT)], RateLimits(LOW_LIMIT, DEFAULT_ACCOUNT_RATE_LIMIT)),
        ([None, RateLimitSettings(per_account=HIGH_LIMIT)], RateLimits(None, HIGH_LIMIT)),
        (
            [
                RateLimitSettings(per_account=RateLimit(rate=5, burst=90)),
                RateLimitSettings(per_account=RateLimit(rate=60, burst=10)),
            ],
            RateLimits(None, RateLimit(rate=5, burst=10)),
        ),
    ],
)
def test_strictest_rate_and_burst_apply(limiter: list[RateLimitSettings | None], limits: RateLimits) -> None:
    assert strictest_limits(limiter) == limits


@pytest.mark.slow
@given(st.lists(st.tuples(st.floats(0, 0.3), st.sampled_from(["take", "take", "less", "more"])), max_size=60))
def test_tokens_taken_never_exceed_tokens_added_across_resizes(steps: list[tuple[float, str]]) -> None:
    now, available, rate = 0.0, 0.0, 10.0
    bucket = TokenBucket(0, now)
    bucket.resize(rate, 3, now)
    for elapsed, step in steps:
        now, available = now + elapsed, min(3.0, available + elapsed * rate)
        if step == "take" and bucket.delay(now) == 0:
            bucket.take(now)
            available -= 1
            assert available >= -1e-6
        elif step in ("less", "more"):
            rate = max(2.5, rate / 2) if step == "less" else min(10.0, rate * 2)
            bucket.resize(rate, rate * 0.3, now)
            available = min(rate * 0.3, available)


def test_wait_returns_time_until_next_token() -> None:
    bucket = TokenBucket(1, 0.0)
    bucket.resize(4, 1, 0.0)
    assert bucket.delay(0.0) == 0
    bucket.take(0.0)
    assert bucket.delay(0.0) == pytest.approx(0.25)
    assert bucket.delay(0.1) == pytest.approx(0.15)
    bucket.resize(0, 1, 0.1)
    assert bucket.delay(1000.0) == float("inf")


class LimiterHarness:
    """A rate limiter whose share and clock are set by the test, and its waiting statements."""

    def __init__(self) -> None:
        self.now = 1000.0
        self.share = FULL_SHARE
        self.limiter = RateLimiter(lambda _: self.share, clock=lambda: self.now)
        self.limiter.set_limits(ACCOUNT_KEY, RateLimits(HIGH_LIMIT, HIGH_LIMIT))
        self.sent: list[int] = []
        self.tasks: list[asyncio.Task[None]] = []

    async def submit(self, statements: int, priority: float = 0, tenant: str = "") -> None:
        """Queue more statements with the given priority."""

        async def take(number: int) -> None:
            with use_priority(priority, tenant):
                await self.limiter.take(VERIFIED_SETTINGS)
            self.sent.append(number)

        self.tasks += [asyncio.create_task(take(len(self.tasks) + each)) for each in range(statements)]
        await self.advance(0.0)

    async def advance(self, seconds: float) -> None:
        """Advance the clock and let admitted statements proceed."""
        self.now += seconds
        self.limiter.resize()
        for _ in range(3 * len(self.tasks)):
            await asyncio.sleep(0)


@pytest.fixture
async def harness() -> AsyncIterator[LimiterHarness]:
    harness = LimiterHarness()
    yield harness
    for task in harness.tasks:
        task.cancel()


async def test_statements_are_sent_in_order_and_canceled_waiter_takes_no_token(harness: LimiterHarness) -> None:
    harness.limiter.set_limits(ACCOUNT_KEY, RateLimits(HIGH_LIMIT, RateLimit(rate=1, burst=1)))
    await harness.submit(4)
    harness.tasks[0].cancel()
    harness.tasks[2].cancel()
    await harness.advance(1.0)
    assert harness.sent == [1]
    await harness.advance(1.0)
    assert harness.sent == [1, 3]


async def test_highest_priority_goes_first_without_starving_oldest_waiter(harness: LimiterHarness) -> None:
    harness.limiter.set_limits(ACCOUNT_KEY, RateLimits(HIGH_LIMIT, RateLimit(rate=1, burst=1)))
    await harness.submit(4, priority=3)
    await harness.submit(10, priority=0)
    for _ in range(14):
        await harness.advance(1.0)
    # One statement in four is the oldest waiter.
    assert harness.sent == [0, 4, 5, 6, 1, 7, 8, 9, 2, 10, 11, 12, 3, 13]


async def test_priority_raised_while_waiting_takes_effect(harness: LimiterHarness) -> None:
    harness.limiter.set_limits(ACCOUNT_KEY, RateLimits(HIGH_LIMIT, LOW_LIMIT))
    await harness.submit(1)
    await harness.advance(1.0)
    await harness.submit(3, priority=3)
    common, context = new_shared_priority()
    flight = asyncio.create_task(harness.limiter.take(VERIFIED_SETTINGS), context=context)
    await harness.advance(0.0)
    common.raise_to(current_priority())
    await harness.advance(1.0)
    assert flight.done()
    assert harness.sent == [0]


async def test_burst_of_a_tenant_does_not_delay_lower_priorities_of_another(harness: LimiterHarness) -> None:
    harness.limiter.set_limits(ACCOUNT_KEY, RateLimits(HIGH_LIMIT, LOW_LIMIT))
    await harness.submit(30, priority=1, tenant="busy")
    await harness.submit(1, priority=3, tenant="other")
    for _ in range(5):
        await harness.advance(1.0)
    assert 30 in harness.sent


async def test_shared_read_does_not_wait_in_the_queue_of_its_first_tenant(harness: LimiterHarness) -> None:
    harness.limiter.set_limits(ACCOUNT_KEY, RateLimits(HIGH_LIMIT, LOW_LIMIT))
    await harness.submit(30, priority=1, tenant="busy")
    common, context = new_shared_priority()
    flight = asyncio.create_task(harness.limiter.take(VERIFIED_SETTINGS), context=context)
    harness.tasks.append(flight)
    for tenant in ("busy", "other", "busy"):
        common.raise_to(PriorityContext(1, tenant))
    for _ in range(3):
        await harness.advance(1.0)
    assert flight.done()


@pytest.mark.slow
async def test_work_for_each_statement_does_not_grow_with_the_queue(harness: LimiterHarness) -> None:
    async def calls_per_statement(statements: int) -> float:
        with cProfile.Profile() as profile:
            tasks = [asyncio.create_task(harness.limiter.take(VERIFIED_SETTINGS)) for _ in range(statements)]
            await asyncio.sleep(0)
            for each in tasks:
                each.cancel()
            await asyncio.wait(tasks)
        return sum(each.callcount for each in profile.getstats()) / statements

    harness.share = 0
    assert await calls_per_statement(2000) < 1.5 * await calls_per_statement(100)


async def test_statement_waits_without_share_and_proceeds_once_granted() -> None:
    share = 0
    limiter = RateLimiter(lambda _: share)
    task = asyncio.create_task(limiter.take(VERIFIED_SETTINGS))
    done, _ = await asyncio.wait({task}, timeout=0.05)
    assert not done
    share = FULL_SHARE
    limiter.resize()
    await asyncio.wait_for(task, 10)


@pytest.mark.parametrize(
    ("limits", "share", "burst", "per_second"),
    [
        (RateLimits(RateLimit(rate=5, burst=3), HIGH_LIMIT), FULL_SHARE, 3, 5),
        (RateLimits(HIGH_LIMIT, RateLimit(rate=5, burst=3)), FULL_SHARE, 3, 5),
        (RateLimits(HIGH_LIMIT, RateLimit(rate=10, burst=6)), FULL_SHARE // 2, 3, 5),
        (RateLimits(RateLimit(rate=5, burst=4), RateLimit(rate=7, burst=3)), FULL_SHARE, 3, 6),
        (RateLimits(HIGH_LIMIT, RateLimit(rate=8, burst=1)), FULL_SHARE // 4, 1, 2),
    ],
    ids=["per controller", "per account", "share of the account limit", "both", "share below one statement"],
)
async def test_throughput_matches_limits(
    harness: LimiterHarness, limits: RateLimits, share: int, burst: int, per_second: int
) -> None:
    harness.share = share
    harness.limiter.set_limits(ACCOUNT_KEY, limits)
    await harness.submit(1)
    for _ in range(2):
        await harness.advance(60)  # The first statement is sent and the buckets refill.
    await harness.submit(20)
    assert len(harness.sent) == 1 + burst
    for _ in range(64):
        await harness.advance(1 / 64)
    assert len(harness.sent) == 1 + burst + per_second


async def test_new_process_starts_with_empty_account_bucket(harness: LimiterHarness) -> None:
    await harness.submit(1)
    assert not harness.sent
    await harness.advance(0.01)
    assert harness.sent


async def test_changed_limits_apply_to_existing_waiters(harness: LimiterHarness) -> None:
    harness.limiter.set_limits(ACCOUNT_KEY, RateLimits(HIGH_LIMIT, LOW_LIMIT))
    await harness.submit(100)
    await harness.advance(1.0)
    assert len(harness.sent) == 1
    harness.limiter.set_limits(ACCOUNT_KEY, RateLimits(HIGH_LIMIT, RateLimit(rate=10, burst=10)))
    await harness.advance(1.0)
    assert len(harness.sent) == 11


async def test_accounts_are_independent_and_unverified_account_is_not_limited(harness: LimiterHarness) -> None:
    harness.limiter.set_limits(ACCOUNT_KEY, RateLimits(HIGH_LIMIT, LOW_LIMIT))
    await harness.submit(1)
    other = asyncio.create_task(harness.limiter.take(replace(SETTINGS, account_key="AWS_EU_CENTRAL_1.OTHER")))
    await harness.limiter.take(replace(SETTINGS, account_key=None))
    await harness.advance(0.0)
    await harness.advance(0.1)
    await asyncio.wait_for(other, 10)
    assert not harness.sent


@pytest.mark.parametrize(
    ("statements", "seconds", "demand"),
    [(0, 15, 0), (15, 15, 12_500), (60, 15, 50_000), (100, 10, FULL_SHARE), (115, 40, 35_938), (250, 10, FULL_SHARE)],
    ids=["idle", "some", "more", "all", "full limit temporarily", "more than the limit"],
)
async def test_demand_is_usage_plus_headroom_and_grows_with_waiters(
    harness: LimiterHarness, statements: int, seconds: float, demand: int
) -> None:
    harness.limiter.set_limits(ACCOUNT_KEY, RateLimits(HIGH_LIMIT, RateLimit(rate=10, burst=110)))
    await harness.submit(1)
    await harness.advance(60)
    harness.limiter.demands()
    await harness.submit(statements)
    await harness.advance(seconds)
    assert harness.limiter.demands() == {ACCOUNT_KEY: demand}
    for _ in range(2):
        await harness.advance(60)
        harness.limiter.demands()
    await harness.advance(1)
    assert harness.limiter.demands() == {ACCOUNT_KEY: 0}


async def test_demand_smooths_small_changes_but_drops_quickly_after_flood(harness: LimiterHarness) -> None:
    harness.limiter.set_limits(ACCOUNT_KEY, RateLimits(HIGH_LIMIT, RateLimit(rate=100, burst=1000)))
    await harness.submit(1)
    await harness.advance(60)
    demands = []
    for statements in (0, 15, 0, 270, 0):
        await harness.submit(statements)
        await harness.advance(3)
        demands.append(harness.limiter.demands()[ACCOUNT_KEY] / FULL_SHARE)
    assert demands == pytest.approx([0, 0.0125, 0.01, 1, 0.125], abs=0.001)


@pytest.mark.parametrize(("waiting", "demand"), [(1, 8_000), (32, FULL_SHARE)])
async def test_demand_is_low_for_one_waiter_and_full_for_many(
    harness: LimiterHarness, waiting: int, demand: int
) -> None:
    harness.share = 0
    harness.limiter.set_limits(ACCOUNT_KEY, RateLimits(HIGH_LIMIT, RateLimit(rate=50, burst=100)))
    await harness.submit(waiting)
    await harness.advance(3)
    assert harness.limiter.demands() == {ACCOUNT_KEY: demand}


async def test_repeatedly_throttled_sender_demands_full_rate(harness: LimiterHarness) -> None:
    harness.share = FULL_SHARE // 3
    harness.limiter.set_limits(ACCOUNT_KEY, RateLimits(HIGH_LIMIT, RateLimit(rate=48, burst=1)))
    for _ in range(30):
        await harness.submit(1)
        await harness.advance(0.07)
    assert harness.limiter.demands() == {ACCOUNT_KEY: FULL_SHARE}
