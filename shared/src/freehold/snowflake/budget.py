"""Limit the statements per second that a process and the whole installation send to an account.

Each statement takes a token from two buckets at once: the per-process limit for the account, and this process's share
of the account-wide limit. Waiters are served by priority, round-robin between tenants, and periodically by age. A
canceled waiter consumes no tokens.
"""

from __future__ import annotations

import asyncio
import math
import time
from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import dataclass

from freehold import urgency
from freehold.kinds.account.providerconfig import PER_ACCOUNT, PER_CONTROLLER, Bucket, Budget
from freehold.snowflake import metrics
from freehold.snowflake.settings import ConnectionSettings
from freehold.snowflake.shares import MUCH_MORE, UNNAMED, WHOLE

_HEADROOM = 1.25
"""Demand is the measured rate times this factor, which leaves room for growth."""

_FAIR = 4
"""Every nth token goes to the oldest waiter regardless of priority, which prevents starvation."""

_WINDOW = 1.0
"""Minimum interval over which demand is measured."""

_MEMORY = 15.0
"""Interval over which the measured rate is smoothed. Each change of shares wastes capacity until a renewal."""

_RIPPLE = 0.1
"""Only rate changes up to this fraction of the account limit are smoothed. Larger ones take effect at once."""

_RELIEF = 4
"""Demand in statements per second for each waiter on the account limit, and for each delayed statement per second.

A large backlog requests the whole limit immediately, and steady load reaches its rate within one or two renewals. A
short burst takes little from other replicas.
"""


@dataclass(frozen=True, slots=True)
class Limits:
    """The rate limits of an account.

    Attributes:
        per_controller: Limit for this process.
        per_account: Limit for the whole installation.
    """

    per_controller: Bucket = PER_CONTROLLER
    per_account: Bucket = PER_ACCOUNT


USUAL = Limits()
"""Used if neither the installation nor a ProviderConfig sets limits."""


def strictest(budgets: Iterable[Budget | None], default: Limits = USUAL) -> Limits:
    """Return the lowest rate and burst that the ProviderConfigs of an account set, falling back to `default`."""
    given = [each for each in budgets if each is not None]
    return Limits(
        _smallest([each.per_controller for each in given if each.per_controller] or [default.per_controller]),
        _smallest([each.per_account for each in given if each.per_account] or [default.per_account]),
    )


def _smallest(buckets: list[Bucket]) -> Bucket:
    return Bucket(rate=min(each.rate for each in buckets), burst=min(each.burst for each in buckets))


class TokenBucket:
    """A token bucket with an adjustable rate and burst. All `now` arguments are monotonic seconds."""

    def __init__(self, tokens: float, now: float) -> None:
        """Start with `tokens`, capped by the burst of the first `resize`."""
        self._tokens = tokens
        self._at = now
        self._rate = 0.0
        self._burst = tokens

    def resize(self, rate: float, burst: float, now: float) -> None:
        """Change the rate (tokens per second) and burst. Adds no tokens, since their previous owner may have used them."""
        self._tokens, self._at = self._settled(now), now
        self._rate, self._burst = rate, burst

    def wait(self, now: float) -> float:
        """Return the seconds until a token is available, or infinity if none will be."""
        lacking = 1.0 - self._settled(now)
        if lacking <= 0:
            return 0.0
        return lacking / self._rate if self._rate else math.inf

    def take(self, now: float) -> None:
        """Consume a token. The caller must have checked that one is available."""
        self._tokens, self._at = self._settled(now) - 1.0, now

    def _settled(self, now: float) -> float:
        return min(self._burst, self._tokens + (now - self._at) * self._rate)


class _Waiter:
    """A task that waits for a token.

    Attributes:
        priority: Priority of the task. It can rise if other tasks start waiting for this one.
        wakeup: Set when the task should check again whether it can proceed.
    """

    def __init__(self) -> None:
        self.urgency = urgency.present()
        self.stirred = asyncio.Event()


class _Line:
    """The token buckets and waiters of one account.

    Attributes:
        last_demand: The latest result of `demand`, or a higher value to report immediately.
    """

    def __init__(
        self, limits: Limits, share: int, equal: int, clock: Callable[[], float], short: Callable[[], None]
    ) -> None:
        self._short = short
        self._clock = clock
        self._limits = limits
        # A dict is ordered like a list and removes any waiter in constant time.
        self._waiting: dict[_Waiter, None] = {}
        # The shared bucket starts empty, because a previous process may just have used its tokens.
        self._own, self._shared = TokenBucket(limits.per_controller.burst, clock()), TokenBucket(0, clock())
        self._measured_at = clock()
        self._served = 0
        self._served_as: dict[str, int] = {}
        self._sent = 0
        self._usual = 0.0
        self._held_up = 0
        self._starved = False
        self.wanted = 0
        self.resize(limits, share, equal)

    def resize(self, limits: Limits, share: int, equal: int) -> None:
        """Apply new limits, a new share of the account limit, or a new equal share."""
        own, account, now = limits.per_controller, limits.per_account, self._clock()
        self._limits, self._share = limits, share
        self._own.resize(own.rate, own.burst, now)
        # Half of the burst is divided equally. Otherwise a low-volume replica would wait for each of a few consecutive
        # statements and request a rate it cannot use. Any nonzero share allows a burst of one.
        burst = max(account.burst * (share + equal) / (2 * WHOLE), 1.0)
        self._shared.resize(account.rate * share / WHOLE, burst if share else 0.0, now)
        self._stir()

    async def take(self) -> None:
        """Wait until this task is next, then take a token from both buckets."""
        me = _Waiter()
        self._waiting[me] = None
        try:
            while wait := self._wait_of(me):
                me.stirred.clear()
                with suppress(TimeoutError):
                    async with asyncio.timeout(wait if math.isfinite(wait) else None):
                        await me.stirred.wait()
            now = self._clock()
            self._own.take(now)
            self._shared.take(now)
            self._sent += 1
            self._held_up, self._starved = self._held_up + self._starved, False
            self._served += 1
            self._served_as[me.urgency.tenant] = self._served
        finally:
            del self._waiting[me]
            if not self._waiting:
                self._served_as.clear()
            self._stir()

    def demand(self) -> int:
        """Return the recent demand as a share of the account limit. Delayed statements increase it."""
        elapsed = self._clock() - self._measured_at
        if elapsed >= _WINDOW:
            held_up = self._held_up / elapsed + (len(self._waiting) if self._is_starved() else 0)
            sent, ripple = self._sent / elapsed, _RIPPLE * self._limits.per_account.rate
            evened = self._usual + (sent - self._usual) * min(elapsed / _MEMORY, 1.0)
            self._usual = min(max(evened, sent - ripple), sent + ripple)
            self.wanted = self._part(max(self._usual * _HEADROOM, held_up * _RELIEF))
            self._sent, self._held_up, self._measured_at = 0, 0, self._clock()
        return self.wanted

    def _part(self, rate: float) -> int:
        """Convert statements per second to a share of the account limit."""
        return min(WHOLE, round(rate / self._limits.per_account.rate * WHOLE))

    def _first(self) -> _Waiter | None:
        """Return the waiter to serve next, or None."""
        oldest = next(iter(self._waiting), None)
        if self._served % _FAIR == 0:
            return oldest
        return min(self._waiting, key=self._precedence, default=None)

    def _precedence(self, waiter: _Waiter) -> tuple[float, int]:
        return waiter.urgency.rank, self._served_as.get(waiter.urgency.tenant, 0)

    def _stir(self) -> None:
        if first := self._first():
            first.stirred.set()

    def _wait_of(self, waiter: _Waiter) -> float:
        """Return the seconds until the waiter can proceed, or infinity if it is not next."""
        if self._first() is waiter:
            return self._wait()
        # Wake the next waiter, which may have moved ahead because its priority rose.
        self._stir()
        return math.inf

    def _wait(self) -> float:
        now = self._clock()
        if self._is_starved():
            self._starved, needed = True, self._part(len(self._waiting) * _RELIEF)
            if needed >= MUCH_MORE * max(self.wanted, self._share):
                self.wanted = needed
                self._short()
        return max(self._own.wait(now), self._shared.wait(now))

    def _is_starved(self) -> bool:
        """Return True if the account-wide share is the bottleneck, not the per-process limit."""
        now = self._clock()
        return self._shared.wait(now) > self._own.wait(now)


class Budgets:
    """Rate limits statements per account.

    Attributes:
        share: Returns this process's share of the limit, given an account key.
    """

    def __init__(
        self,
        share: Callable[[str], int] = lambda _: WHOLE,
        *,
        short: Callable[[], None] = lambda: None,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        """Initialize the limiter.

        Args:
            share: See the attribute. Call `resize` whenever its results change.
            on_shortage: Called when a share is far too small. `demands` then reports the higher demand.
            clock: Returns monotonic seconds.
        """
        self.share = share
        self._short = short
        self._clock = clock
        self._limits: dict[str, Limits] = {}
        self._lines: dict[str, _Line] = {}
        metrics.BUDGET_DEMAND.read_from(lambda: [((key,), line.wanted / WHOLE) for key, line in self._lines.items()])
        metrics.BUDGET_SHARE.read_from(lambda: [((key,), self.share(key) / WHOLE) for key in self._lines])

    async def take(self, settings: ConnectionSettings) -> None:
        """Wait until one more statement may be sent. The statements that first verify an account are not limited."""
        if account := settings.account_key:
            if account not in self._lines:
                self._lines[account] = _Line(*self._sizes(account), self._clock, self._short)
            await self._lines[account].take()

    def limits(self, account: str) -> Limits:
        """Return the limits of an account."""
        return self._limits.get(account, Limits())

    def limit(self, account: str, limits: Limits | None) -> None:
        """Set the limits of an account. Pass None when its last ProviderConfig is deleted."""
        if limits is None:
            self._limits.pop(account, None)
            self._lines.pop(account, None)
            return
        self._limits[account] = limits
        if line := self._lines.get(account):
            line.resize(*self._sizes(account))

    def resize(self) -> None:
        """Apply the current shares to all accounts."""
        for account, line in self._lines.items():
            line.resize(*self._sizes(account))

    def _sizes(self, account: str) -> tuple[Limits, int, int]:
        return self.limits(account), self.share(account), self.share(UNNAMED)

    def demands(self) -> dict[str, int]:
        """Return the demand of this process by account key, as input for `build_report`."""
        return {account: line.demand() for account, line in self._lines.items()}
