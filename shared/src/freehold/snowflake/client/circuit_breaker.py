"""Circuit breakers that suspend all statements of a login after repeated connection or service failures.

A closed breaker allows all statements. After several consecutive failures it opens and allows none. When the open
interval ends, it is half-open and allows one probe. A successful probe closes it. A failed probe opens it again for
twice as long.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from enum import IntEnum
from functools import partial
from secrets import SystemRandom

from freehold.base.clock import monotonic
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import (
    CircuitOpen,
    CredentialsRefused,
    ListingTimedOut,
    LoginNotAttempted,
    SnowflakeError,
)
from freehold.snowflake.client.settings import ConnectionSettings

FAILURE_THRESHOLD = 5
"""Consecutive failures that open a breaker."""
INITIAL_OPEN_SECONDS = 60.0
"""First open interval. Each failed probe doubles it."""
MAX_OPEN_SECONDS = 900.0
JITTER = 0.2
"""Random fraction added to or subtracted from the interval, so breakers that opened together probe separately."""

_OUTAGE_ERROR_NUMBERS = frozenset({None, 603, 630})
"""Transient error numbers that indicate an outage: no response, internal error and statement timeout.

One broken object can cause the last two as well; see `CircuitBreaker.rule_out_outage`. Any other response shows that
the service is up. That includes throttling, which may affect only one warehouse or user, so the throttled caller backs
off on its own.
"""

_RANDOM = SystemRandom().random


def _is_outage(error: SnowflakeError) -> bool:
    return error.error_class is ErrorClass.TRANSIENT and error.number in _OUTAGE_ERROR_NUMBERS


class BreakerState(IntEnum):
    """State of a circuit breaker."""

    CLOSED = 0
    OPEN = 1
    HALF_OPEN = 2


class CircuitBreaker:
    """The circuit breaker of one login, shared by all its roles."""

    def __init__(self, on_change: Callable[[], None], clock: Callable[[], float], random: Callable[[], float]) -> None:
        """Start closed. `on_change` is called when the breaker leaves or returns to the closed state."""
        self._on_change = on_change
        self._clock = clock
        self._random = random
        self._failures = 0
        self._last_error: SnowflakeError | None = None
        self._open_seconds = 0.0
        self._open_until = 0.0
        self._probing = False
        # Incremented on each transition. Results of statements from an earlier generation are ignored.
        self._generation = 0

    @property
    def state(self) -> BreakerState:
        if not self._open_seconds:
            return BreakerState.CLOSED
        return BreakerState.OPEN if self._clock() < self._open_until else BreakerState.HALF_OPEN

    @property
    def open_reason(self) -> str | None:
        """A message that explains why the breaker is not closed, or None if it is closed."""
        if not self._open_seconds:
            return None
        return (
            "Requests to Snowflake are suspended after repeated failures: "
            f"{str(self._last_error).removesuffix('.')}. Freehold retries after 1 minute, backing off to 15 minutes, "
            "and immediately when the ProviderConfig or its Secret changes"
        )

    def check(self) -> None:
        """Raise CircuitOpen if the breaker is open or a probe is in flight."""
        wait = self._open_until - self._clock()
        if self.open_reason and (wait > 0 or self._probing):
            raise CircuitOpen(self.open_reason, retry_in=wait if wait > 0 else INITIAL_OPEN_SECONDS)

    @contextmanager
    def attempt(self) -> Iterator[None]:
        """Allow one statement and record its outcome, or raise CircuitOpen.

        Cancellation, rejected credentials, logins that were never attempted and the timeout of a SHOW count as neither
        success nor failure.
        """
        self.check()
        generation, self._probing = self._generation, self.state is BreakerState.HALF_OPEN
        record_outcome: Callable[[], None] = self._record_abandoned
        try:
            yield
            record_outcome = self._record_success
        except (CredentialsRefused, ListingTimedOut, LoginNotAttempted):
            raise
        except SnowflakeError as error:
            record_outcome = partial(self._record_failure, error) if _is_outage(error) else self._record_success
            raise
        finally:
            if generation == self._generation:
                record_outcome()

    async def rule_out_outage(self, error: SnowflakeError, test_account: Callable[[], Awaitable[object]]) -> None:
        """Test the account before a statement's own error opens the breaker, and close the breaker if the test passes.

        The SHOW of one broken view can get an internal error each time. In a quiet process no other statement succeeds
        between its retries, and they would suspend all resources. Call this within `attempt`.
        """
        would_open = self._open_seconds or self._failures + 1 >= FAILURE_THRESHOLD
        if not (would_open and error.number is not None and _is_outage(error)):
            return
        try:
            await test_account()
        except SnowflakeError as failure:
            if _is_outage(failure):
                return
        self._record_success()

    def _record_abandoned(self) -> None:
        self._probing = False

    def _record_success(self) -> None:
        self._failures, self._last_error = 0, None
        if self._open_seconds:
            self._open_seconds = self._open_until = 0.0
            self._next_generation()
            self._on_change()

    def _record_failure(self, failure: SnowflakeError) -> None:
        # All tasks that wait for one login get the same error. Count it once.
        self._failures += failure is not self._last_error
        self._last_error = failure
        if self._open_seconds or self._failures >= FAILURE_THRESHOLD:
            was_closed = not self._open_seconds
            self._open_seconds = (
                min(MAX_OPEN_SECONDS, 2 * self._open_seconds) if self._open_seconds else INITIAL_OPEN_SECONDS
            )
            jitter = 1 + JITTER * (2 * self._random() - 1)
            self._open_until = self._clock() + min(MAX_OPEN_SECONDS, self._open_seconds * jitter)
            self._next_generation()
            if was_closed:
                self._on_change()

    def _next_generation(self) -> None:
        self._generation += 1
        self._probing = False


@dataclass(slots=True)
class _BreakerEntry:
    """The current breaker of a ProviderConfig, and its latest settings without a role."""

    login: ConnectionSettings
    breaker: CircuitBreaker


class CircuitBreakers:
    """The circuit breakers of a process, by ProviderConfig."""

    def __init__(self, *, clock: Callable[[], float] = monotonic, random: Callable[[], float] = _RANDOM) -> None:
        """`clock` returns monotonic seconds, and `random` returns a number in [0, 1)."""
        self._clock = clock
        self._random = random
        self._entries: dict[str, _BreakerEntry] = {}
        self._listeners: list[Callable[[str], None]] = []
        self._is_enabled = True

    def disable(self) -> None:
        """From now on, allow every statement. A command that continues after a failed read cannot wait a minute."""
        self._is_enabled = False

    def add_listener(self, listener: Callable[[str], None]) -> None:
        """Register a callback that receives the ProviderConfig's name when its breaker opens or closes."""
        self._listeners.append(listener)

    def get(self, settings: ConnectionSettings) -> CircuitBreaker:
        """Return the breaker for a login. Any change other than the role resets it, since that may fix the failure.

        A caller that started before the change still has the old settings. It gets a throwaway breaker, so its failures
        do not affect the new one.
        """
        if not self._is_enabled:
            return CircuitBreaker(lambda: None, self._clock, self._random)
        entry = self._entries.get(settings.provider)
        if entry is not None and entry.login.same_login(settings):
            if settings.as_of < entry.login.as_of:
                return entry.breaker
            # A change that keeps the settings, such as an annotation on the Secret, requests a retry.
            if settings.revision == entry.login.revision or entry.breaker.state is BreakerState.CLOSED:
                entry.login = settings
                return entry.breaker
        if entry is not None and settings.as_of < entry.login.as_of:
            return CircuitBreaker(lambda: None, self._clock, self._random)
        breaker = CircuitBreaker(partial(self._notify, settings.provider), self._clock, self._random)
        self._entries[settings.provider] = _BreakerEntry(settings, breaker)
        if entry is not None and entry.breaker.open_reason:
            self._notify(settings.provider)
        return breaker

    def open_reason(self, provider: str) -> str | None:
        """Return the reason that the breaker of a ProviderConfig is not closed, or None."""
        entry = self._entries.get(provider)
        return entry.breaker.open_reason if entry else None

    def forget(self, provider: str) -> None:
        """Remove the breaker of a deleted ProviderConfig."""
        self._entries.pop(provider, None)

    @property
    def states(self) -> Mapping[str, BreakerState]:
        """The state of each breaker, by ProviderConfig."""
        return {provider: entry.breaker.state for provider, entry in self._entries.items()}

    def _notify(self, provider: str) -> None:
        for listener in self._listeners:
            listener(provider)
