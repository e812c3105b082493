"""Circuit breakers that suspend all statements of a login after repeated connection or service failures.

A closed breaker allows all statements. After several consecutive failures it opens and allows none. When the open
interval ends, it is half-open and allows one probe. A successful probe closes it. A failed probe opens it again for
twice as long.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from enum import IntEnum
from functools import partial
from secrets import SystemRandom

from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import CircuitOpen, CredentialsRefused, NotTried, SnowflakeError
from freehold.snowflake.settings import ConnectionSettings

FAILURES = 5
"""Consecutive failures that open a breaker."""
FIRST = 60.0
"""First open interval. Each failed probe doubles it."""
MOST = 900.0
SPREAD = 0.2
"""Random fraction added to or subtracted from the interval, so breakers that opened together probe separately."""

_OUTAGES = frozenset({None, 603, 630})
"""Transient error numbers that indicate an outage: no response, internal error and statement timeout.

A single bad statement can cause these too, but then other statements succeed in between. Any other response shows that
the service is up. That includes throttling, which may affect only one warehouse or user, so the throttled caller backs
off on its own.
"""


_RANDOM = SystemRandom().random


class State(IntEnum):
    """State of a circuit breaker."""

    CLOSED = 0
    OPEN = 1
    HALF_OPEN = 2


class Breaker:
    """The circuit breaker of one login, shared by all its roles."""

    def __init__(self, moved: Callable[[], None], clock: Callable[[], float], random: Callable[[], float]) -> None:
        """Create a closed breaker.

        Args:
            on_change: Called when the breaker leaves or returns to the closed state.
            clock: Returns monotonic seconds.
            random: Returns a number in [0, 1).
        """
        self._moved = moved
        self._clock = clock
        self._random = random
        self._failures = 0
        self._latest: SnowflakeError | None = None
        self._pause = 0.0
        self._until = 0.0
        self._probing = False
        # Incremented on each transition. Results of statements from an earlier generation are ignored.
        self._phase = 0

    @property
    def state(self) -> State:
        if not self._pause:
            return State.CLOSED
        return State.OPEN if self._clock() < self._until else State.HALF_OPEN

    @property
    def cause(self) -> str | None:
        """A message that explains why the breaker is not closed, or None if it is closed."""
        if not self._pause:
            return None
        return (
            f"nothing is sent to Snowflake for now, since the latest attempts failed: {self._latest}. Freehold tries "
            "again by itself, after a minute at first, every 15 minutes in the end, and at once when the "
            "ProviderConfig or its Secret is changed"
        )

    def require(self) -> None:
        """Check that a statement would be allowed now.

        Raises:
            CircuitOpen: The breaker is open, or a probe is in flight.
        """
        wait = self._until - self._clock()
        if self.cause and (wait > 0 or self._probing):
            raise CircuitOpen(self.cause, retry_in=wait if wait > 0 else FIRST)

    @contextmanager
    def passing(self) -> Iterator[None]:
        """Allow one statement and record its outcome.

        Cancellation, rejected credentials and logins that were never attempted count as neither success nor failure.

        Raises:
            CircuitOpen: The statement must not be sent.
        """
        self.require()
        phase, self._probing = self._phase, self.state is State.HALF_OPEN
        settle: Callable[[], None] = self._given_up
        try:
            yield
            settle = self._answered
        except (CredentialsRefused, NotTried):
            raise
        except SnowflakeError as error:
            outage = error.error_class is ErrorClass.TRANSIENT and error.number in _OUTAGES
            settle = partial(self._failed, error) if outage else self._answered
            raise
        finally:
            if phase == self._phase:
                settle()

    def _given_up(self) -> None:
        self._probing = False

    def _answered(self) -> None:
        self._failures, self._latest = 0, None
        if self._pause:
            self._pause = self._until = 0.0
            self._turn()
            self._moved()

    def _failed(self, failure: SnowflakeError) -> None:
        # All tasks that wait for one login get the same error. Count it once.
        self._failures += failure is not self._latest
        self._latest = failure
        if self._pause or self._failures >= FAILURES:
            opens = not self._pause
            self._pause = min(MOST, 2 * self._pause) if self._pause else FIRST
            spread = 1 + SPREAD * (2 * self._random() - 1)
            self._until = self._clock() + min(MOST, self._pause * spread)
            self._turn()
            if opens:
                self._moved()

    def _turn(self) -> None:
        self._phase += 1
        self._probing = False


@dataclass(slots=True)
class _Known:
    """The current breaker of a ProviderConfig.

    Attributes:
        login: The settings that the breaker applies to, without a role.
        as_of: Latest `as_of` seen for these settings.
    """

    login: ConnectionSettings
    as_of: float
    breaker: Breaker


class Breakers:
    """The circuit breakers of a process, by ProviderConfig."""

    def __init__(self, *, clock: Callable[[], float] = time.monotonic, random: Callable[[], float] = _RANDOM) -> None:
        """`clock` returns monotonic seconds, and `random` returns a number in [0, 1)."""
        self._clock = clock
        self._random = random
        self._known: dict[str, _Known] = {}
        self._listeners: list[Callable[[str], None]] = []

    def listen(self, told: Callable[[str], None]) -> None:
        """Register a callback that receives the ProviderConfig's name when its breaker opens or closes."""
        self._listeners.append(told)

    def of(self, settings: ConnectionSettings) -> Breaker:
        """Return the breaker for a login. Any change other than the role resets it, since that may fix the failure.

        A caller that started before the change still has the old settings. It gets a throwaway breaker, so its failures
        do not affect the new one.
        """
        login = settings.without_role()
        known = self._known.get(login.provider)
        if known is not None and known.login == login:
            known.as_of = max(known.as_of, login.as_of)
            return known.breaker
        if known is not None and login.as_of < known.as_of:
            return Breaker(lambda: None, self._clock, self._random)
        new = Breaker(partial(self._tell, login.provider), self._clock, self._random)
        self._known[login.provider] = _Known(login, login.as_of, new)
        if known is not None and known.breaker.cause:
            self._tell(login.provider)
        return new

    def cause(self, provider: str) -> str | None:
        """Return the reason that the breaker of a ProviderConfig is not closed, or None."""
        known = self._known.get(provider)
        return known.breaker.cause if known else None

    def forget(self, provider: str) -> None:
        """Remove the breaker of a deleted ProviderConfig."""
        self._known.pop(provider, None)

    @property
    def states(self) -> Mapping[str, State]:
        """The state of each breaker, by ProviderConfig."""
        return {provider: known.breaker.state for provider, known in self._known.items()}

    def _tell(self, provider: str) -> None:
        for told in self._listeners:
            told(provider)
