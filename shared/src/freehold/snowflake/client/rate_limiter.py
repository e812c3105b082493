"""Limit the statements per second that a process and the whole installation send to an account.

Each statement takes a token from two buckets at once: the per-process limit for the account, and this process's share
of the account-wide limit. Waiters are served by priority, round-robin between tenants, and periodically by age. A
canceled waiter consumes no tokens.

A namespace whose ProviderConfigs set limits has buckets of its own, so it cannot change the limits of other namespaces.
Its `namespace_key` then takes the place of the account key.
"""

from __future__ import annotations

import asyncio
import itertools
import math
from bisect import bisect_left, insort
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from operator import attrgetter

from freehold.base import context
from freehold.base.clock import monotonic
from freehold.snowflake.client import metrics
from freehold.snowflake.client.rate_shares import FULL_SHARE, SURGE_FACTOR, UNLISTED_ACCOUNT
from freehold.snowflake.client.settings import ConnectionSettings
from freehold.snowflake.provider.config import DEFAULT_ACCOUNT_RATE_LIMIT, RateLimit, RateLimitSettings

_DEMAND_HEADROOM = 1.25
"""Demand is the measured rate times this factor, which leaves room for growth."""

_SERVE_OLDEST_EVERY = 4
"""Every nth token goes to the oldest waiter of each tenant in turn, whatever its priority, to prevent starvation."""

_MIN_MEASUREMENT_SECONDS = 1.0
"""Minimum interval over which demand is measured."""

_SMOOTHING_SECONDS = 15.0
"""Interval over which the measured rate is smoothed. Each change of shares wastes capacity until a renewal."""

_SMOOTHING_BAND = 0.1
"""Only rate changes up to this fraction of the account limit are smoothed. Larger ones take effect at once."""

_DEMAND_PER_WAITER = 4
"""Demand in statements per second for each waiter on the account limit, and for each delayed statement per second.

A large backlog requests the whole limit immediately, and steady load reaches its rate within one or two renewals. A
short burst takes little from other replicas.
"""


@dataclass(frozen=True, slots=True)
class RateLimits:
    """The rate limits of an account, for this process and for the whole installation."""

    per_controller: RateLimit | None = None
    per_account: RateLimit = DEFAULT_ACCOUNT_RATE_LIMIT

    @property
    def per_process(self) -> RateLimit:
        """The limit of this process. Without one of its own, it may use the whole limit of the account."""
        return self.per_controller or self.per_account


DEFAULT_RATE_LIMITS = RateLimits()
"""Used if neither the installation nor a ProviderConfig sets limits."""


def namespace_key(account: str, namespace: str) -> str:
    """Return the key of the limits that the ProviderConfigs of one namespace set for an account."""
    return f"{account}/{namespace}"


def strictest_limits(
    configured: Iterable[RateLimitSettings | None], default: RateLimits = DEFAULT_RATE_LIMITS
) -> RateLimits:
    """Return the lowest rate and burst that some ProviderConfigs set, falling back to `default`."""
    explicit = [each for each in configured if each is not None]
    return RateLimits(
        _strictest_bucket([each.per_controller for each in explicit if each.per_controller]) or default.per_controller,
        _strictest_bucket([each.per_account for each in explicit if each.per_account]) or default.per_account,
    )


def _strictest_bucket(buckets: list[RateLimit]) -> RateLimit | None:
    if not buckets:
        return None
    return RateLimit(rate=min(each.rate for each in buckets), burst=min(each.burst for each in buckets))


class TokenBucket:
    """A token bucket with an adjustable rate and burst. All `now` arguments are monotonic seconds."""

    def __init__(self, tokens: float, now: float) -> None:
        """Start with `tokens`, capped by the burst of the first `resize`."""
        self._tokens = tokens
        self._updated_at = now
        self._rate = 0.0
        self._burst = tokens

    def resize(self, rate: float, burst: float, now: float) -> None:
        """Change the rate (tokens per second) and burst. Adds no tokens, which another replica may have used."""
        self._tokens, self._updated_at = self._available(now), now
        self._rate, self._burst = rate, burst

    def delay(self, now: float) -> float:
        """Return the seconds until a token is available, or infinity if none will be."""
        deficit = 1.0 - self._available(now)
        if deficit <= 0:
            return 0.0
        return deficit / self._rate if self._rate else math.inf

    def take(self, now: float) -> None:
        """Consume a token. The caller must have checked that one is available."""
        self._tokens, self._updated_at = self._available(now) - 1.0, now

    def _available(self, now: float) -> float:
        return min(self._burst, self._tokens + (now - self._updated_at) * self._rate)


@dataclass(slots=True, eq=False)
class _Waiter:
    """A task that waits for a token. Its rank and tenant can change if other tasks start waiting for it."""

    arrival: int
    rank: float
    tenant: str
    wakeup: asyncio.Event = field(default_factory=asyncio.Event)


_ARRIVAL = attrgetter("arrival")


class _WaitQueue:
    """The waiters of one account. Finding the next one takes time in the number of tenants, not of waiters."""

    def __init__(self) -> None:
        self._by_priority: dict[tuple[float, str], list[_Waiter]] = {}
        self._arrivals = itertools.count()
        self._length = 0
        self._served = 0
        self._last_served_by_tenant: dict[str, int] = {}
        self._last_oldest_by_tenant: dict[str, int] = {}

    def __len__(self) -> int:
        return self._length

    @contextmanager
    def join(self, priority: context.PriorityContext) -> Iterator[_Waiter]:
        """Add a waiter for the duration of the context. It follows the changes of `priority`."""
        waiter = _Waiter(next(self._arrivals), priority.rank, priority.tenant)

        def move() -> None:
            self._remove(waiter)
            waiter.rank, waiter.tenant = priority.rank, priority.tenant
            self._add(waiter)

        self._add(waiter)
        priority.observers.add(move)
        try:
            yield waiter
        finally:
            priority.observers.remove(move)
            self._remove(waiter)
            if not self._length:
                self._last_served_by_tenant.clear()
                self._last_oldest_by_tenant.clear()

    def first(self) -> _Waiter | None:
        """Return the waiter that gets the next token."""
        return min((each[0] for each in self._by_priority.values()), key=self._sort_key, default=None)

    def record_served(self, waiter: _Waiter) -> None:
        """End the turn of the waiter's tenant."""
        if self._serves_oldest():
            self._last_oldest_by_tenant[waiter.tenant] = self._served
        self._served += 1
        self._last_served_by_tenant[waiter.tenant] = self._served

    def _serves_oldest(self) -> bool:
        return self._served % _SERVE_OLDEST_EVERY == 0

    def _sort_key(self, waiter: _Waiter) -> tuple[float, ...]:
        if self._serves_oldest():
            return self._last_oldest_by_tenant.get(waiter.tenant, -1), waiter.arrival
        return waiter.rank, self._last_served_by_tenant.get(waiter.tenant, 0), waiter.arrival

    def _add(self, waiter: _Waiter) -> None:
        insort(self._by_priority.setdefault((waiter.rank, waiter.tenant), []), waiter, key=_ARRIVAL)
        self._length += 1

    def _remove(self, waiter: _Waiter) -> None:
        peers = self._by_priority[waiter.rank, waiter.tenant]
        del peers[bisect_left(peers, waiter.arrival, key=_ARRIVAL)]
        self._length -= 1
        if not peers:
            del self._by_priority[waiter.rank, waiter.tenant]


class _AccountLimiter:
    """The token buckets and waiters of one account. A shortage raises `last_demand` before the next measurement."""

    def __init__(
        self,
        limits: RateLimits,
        share: int,
        equal_share: int,
        clock: Callable[[], float],
        on_shortage: Callable[[], None],
    ) -> None:
        self._on_shortage = on_shortage
        self._clock = clock
        self._limits = limits
        self._waiting = _WaitQueue()
        # The shared bucket starts empty, because a previous process may just have used its tokens.
        self._process_bucket, self._shared_bucket = (
            TokenBucket(limits.per_process.burst, clock()),
            TokenBucket(0, clock()),
        )
        self._measured_at = clock()
        self._sent = 0
        self._smoothed_rate = 0.0
        self._delayed = 0
        self._starved = False
        self.last_demand = 0
        self.resize(limits, share, equal_share)

    def resize(self, limits: RateLimits, share: int, equal_share: int) -> None:
        per_process, account, now = limits.per_process, limits.per_account, self._clock()
        self._limits, self._share = limits, share
        self._process_bucket.resize(per_process.rate, per_process.burst, now)
        # Half of the burst is divided equally. Otherwise a low-volume replica would wait for each of a few consecutive
        # statements and request a rate it cannot use. Any nonzero share allows a burst of one.
        burst = max(account.burst * (share + equal_share) / (2 * FULL_SHARE), 1.0)
        self._shared_bucket.resize(account.rate * share / FULL_SHARE, burst if share else 0.0, now)
        self._wake_next()

    async def take(self) -> None:
        try:
            with self._waiting.join(context.current_priority()) as waiter:
                while delay := self._delay_for(waiter):
                    waiter.wakeup.clear()
                    with suppress(TimeoutError):
                        async with asyncio.timeout(delay if math.isfinite(delay) else None):
                            await waiter.wakeup.wait()
                now = self._clock()
                self._process_bucket.take(now)
                self._shared_bucket.take(now)
                self._sent += 1
                self._delayed, self._starved = self._delayed + self._starved, False
                self._waiting.record_served(waiter)
        finally:
            self._wake_next()

    def demand(self) -> int:
        """Return the recent demand as a share of the account limit. Delayed statements increase it."""
        elapsed = self._clock() - self._measured_at
        if elapsed >= _MIN_MEASUREMENT_SECONDS:
            delayed = self._delayed / elapsed + (len(self._waiting) if self._is_starved() else 0)
            sent, band = self._sent / elapsed, _SMOOTHING_BAND * self._limits.per_account.rate
            smoothed = self._smoothed_rate + (sent - self._smoothed_rate) * min(elapsed / _SMOOTHING_SECONDS, 1.0)
            self._smoothed_rate = min(max(smoothed, sent - band), sent + band)
            self.last_demand = self._rate_to_share(
                max(self._smoothed_rate * _DEMAND_HEADROOM, delayed * _DEMAND_PER_WAITER)
            )
            self._sent, self._delayed, self._measured_at = 0, 0, self._clock()
        return self.last_demand

    def _rate_to_share(self, rate: float) -> int:
        """Convert statements per second to a share of the account limit."""
        return min(FULL_SHARE, round(rate / self._limits.per_account.rate * FULL_SHARE))

    def _wake_next(self) -> None:
        if first := self._waiting.first():
            first.wakeup.set()

    def _delay_for(self, waiter: _Waiter) -> float:
        """Return the seconds until the waiter can proceed, or infinity if it is not next."""
        if self._waiting.first() is waiter:
            return self._token_delay()
        # Wake the next waiter, which may have moved ahead because its priority rose.
        self._wake_next()
        return math.inf

    def _token_delay(self) -> float:
        now = self._clock()
        if self._is_starved():
            self._starved, needed = True, self._rate_to_share(len(self._waiting) * _DEMAND_PER_WAITER)
            if needed >= SURGE_FACTOR * max(self.last_demand, self._share):
                self.last_demand = needed
                self._on_shortage()
        return max(self._process_bucket.delay(now), self._shared_bucket.delay(now))

    def _is_starved(self) -> bool:
        """Return True if the account-wide share is the bottleneck, not the per-process limit."""
        now = self._clock()
        return self._shared_bucket.delay(now) > self._process_bucket.delay(now)


class RateLimiter:
    """Rate limits statements per account.

    Args:
        share: Returns this process's share, given an account key. Call `resize` whenever its results change.
        on_shortage: Called when a share is far too small. `demands` then reports the higher demand.
    """

    def __init__(
        self,
        share: Callable[[str], int] = lambda _: FULL_SHARE,
        *,
        on_shortage: Callable[[], None] = lambda: None,
        clock: Callable[[], float] = monotonic,
    ) -> None:
        self.share = share
        self._on_shortage = on_shortage
        self._clock = clock
        self._limits: dict[str, RateLimits] = {}
        self._accounts: dict[str, _AccountLimiter] = {}
        metrics.RATE_LIMIT_DEMAND.set_callback(
            lambda: [((key,), limiter.last_demand / FULL_SHARE) for key, limiter in self._accounts.items()]
        )
        metrics.RATE_LIMIT_SHARE.set_callback(
            lambda: [((key,), self.share(key) / FULL_SHARE) for key in self._accounts]
        )

    async def take(self, settings: ConnectionSettings) -> None:
        """Wait until one more statement may be sent. The statements that first verify an account are not limited."""
        if settings.account_key:
            own = namespace_key(settings.account_key, settings.namespace)
            account = own if own in self._limits else settings.account_key
            if account not in self._accounts:
                self._accounts[account] = _AccountLimiter(
                    *self._limits_and_shares(account), self._clock, self._on_shortage
                )
            await self._accounts[account].take()

    def limits(self, account: str) -> RateLimits:
        """Return the limits of an account."""
        return self._limits.get(account, RateLimits())

    def set_limits(self, account: str, limits: RateLimits | None) -> None:
        """Set the limits for an account key or a `namespace_key`. Pass None when no ProviderConfig uses them."""
        if limits is None:
            previous = self._limits.pop(account, DEFAULT_RATE_LIMITS)
            if limiter := self._accounts.pop(account, None):
                # Its share is no longer updated and may be zero, so its last waiters could wait forever.
                limiter.resize(previous, FULL_SHARE, FULL_SHARE)
            return
        self._limits[account] = limits
        if limiter := self._accounts.get(account):
            limiter.resize(*self._limits_and_shares(account))

    def resize(self) -> None:
        """Apply the current shares to all accounts."""
        for account, limiter in self._accounts.items():
            limiter.resize(*self._limits_and_shares(account))

    def _limits_and_shares(self, account: str) -> tuple[RateLimits, int, int]:
        return self.limits(account), self.share(account), self.share(UNLISTED_ACCOUNT)

    def demands(self) -> dict[str, int]:
        """Return the demand of this process by account key, as input for `build_report`."""
        return {account: limiter.demand() for account, limiter in self._accounts.items()}
