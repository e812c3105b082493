"""Fault injection for a reconcile's requests to the API server and to Snowflake."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from enum import StrEnum

from freehold.kube.errors import Conflict, Unavailable
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import OutcomeUnknown, SnowflakeError, Unreachable
from tests.unit.reconciler.world import Died, Fuse


class What(StrEnum):
    """Type of a fault. A crash or timeout occurs before or after the request is executed, or the request arrives late."""

    DEATH_BEFORE = "death before"
    DEATH_AFTER = "death after"
    DEATH_THEN_LATE = "death, and it arrives late"
    SILENCE_BEFORE = "no answer, and it never arrives"
    SILENCE_AFTER = "no answer after it"
    SILENCE_THEN_LATE = "no answer, and it arrives late"
    REFUSAL = "refusal"
    NO_LOGIN = "no log-in"
    STRANGER = "stranger before"


_DEATHS = frozenset({What.DEATH_BEFORE, What.DEATH_AFTER, What.DEATH_THEN_LATE})
_LATE = frozenset({What.DEATH_THEN_LATE, What.SILENCE_THEN_LATE})
_AFTER = frozenset({What.DEATH_AFTER, What.SILENCE_AFTER})


@dataclass(frozen=True)
class Fault:
    """One fault.

    Attributes:
        at: Number of the request, starting at 1. A negative number counts only write statements. For an external
            change, a negative number counts completed writes to either server.
        external_change: Runs just before the request.
    """

    at: int
    what: What
    stranger: Callable[[], None] = lambda: None


class Trouble(Fuse):
    """Injects the faults of one reconcile.

    Attributes:
        triggered: True once a request has failed or lost its response.
    """

    def __init__(self, *faults: Fault) -> None:
        super().__init__(at=0, done=False)
        self.struck = False
        self._strangers = [each for each in faults if each.what is What.STRANGER]
        self._faults = [each for each in faults if each.what is not What.STRANGER]
        self._written = self._sent = 0
        self._now: What | None = None

    # --- Hooks for requests to the in-memory API server ---

    def before(self) -> None:
        self._begin(writes=False)
        match self._now:
            case What.SILENCE_BEFORE | What.SILENCE_THEN_LATE | What.NO_LOGIN:
                raise Unavailable(0, "", "no answer")
            case What.REFUSAL:
                raise Conflict(409, "Conflict", "it has been modified")
            case What.DEATH_BEFORE | What.DEATH_THEN_LATE:
                raise Died

    def after(self) -> None:
        self._written += 1
        if self._now is What.DEATH_AFTER:
            raise Died
        if self._now is What.SILENCE_AFTER:
            raise Unavailable(0, "", "no answer")

    # --- Hooks for statements ---

    def before_statement(self, *, writes: bool) -> bool:
        """Count a statement and raise its fault, if any.

        Returns:
            True if the statement must be delayed. The caller then calls `lose_response`.
        """
        self._begin(writes=writes)
        match self._now:
            case What.REFUSAL:
                raise SnowflakeError("insufficient privileges", number=3001, sqlstate="42501")
            case What.NO_LOGIN:
                raise Unreachable("no log-in", error_class=ErrorClass.TRANSIENT)
        if self._now in _LATE and writes:
            return True
        if self._now is not None and self._now not in _AFTER:
            self.silence()
        return False

    def after_statement(self, *, writes: bool) -> None:
        self._written += writes
        if self._now in _AFTER:
            self.silence()

    def silence(self) -> None:
        """Raise a crash or an unknown outcome in place of the response."""
        if self._now in _DEATHS:
            raise Died
        raise OutcomeUnknown("no answer", error_class=ErrorClass.TRANSIENT)

    def _begin(self, *, writes: bool) -> None:
        self.count += 1
        self._sent += writes
        # The race between the last observation and the following write is unavoidable, so no external change occurs
        # there.
        for each in [] if writes else [each for each in self._strangers if self._has_come(each)]:
            self._strangers.remove(each)
            each.stranger()
        number = {self.count, -self._sent} if writes else {self.count}
        due = next((each for each in self._faults if each.at in number), None)
        self._now = due.what if due else None
        if due:
            self._faults.remove(due)
            self.struck = True

    def _has_come(self, stranger: Fault) -> bool:
        return 0 < stranger.at <= self.count or 0 < -stranger.at <= self._written
