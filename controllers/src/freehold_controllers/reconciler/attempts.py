from __future__ import annotations

import math
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import timedelta
from typing import Literal

from freehold import tenure
from freehold.claims import Mark
from freehold_controllers.runtime.work import LONGEST

ARRIVAL = timedelta(seconds=5)
"""Maximum time for a statement to reach Snowflake."""

Attempt = int | Literal["DROP", "CREATE OR ALTER"]
"""Identifies a statement of a claim: the number of a create attempt, the intended DROP, or a CREATE OR ALTER.

CREATE OR ALTER is tracked because it can create a missing object. The claim does not record it, so each process assumes
that its predecessor has sent one.
"""


@dataclass(slots=True)
class _Known:
    """In-flight state of one claim.

    Attributes:
        epoch: Fencing epoch in which this state is valid. Another replica may have sent statements between epochs.
        first_seen: Monotonic time at which each statement was first checked.
        create_allowed: True once this process may send CREATE statements in this epoch.
    """

    epoch: int | None
    heard: dict[Attempt, float] = field(default_factory=dict)
    creating: bool = False


class Attempts:
    """Tracks statements whose response was lost and that may still be running in Snowflake.

    A statement counts as sent when it is first checked, whichever process sent it. Claims are identified by uid.
    `timeout` is the kind's own statement timeout, if it has one.
    """

    def __init__(self, statement_timeout: timedelta, clock: Callable[[], float] = time.monotonic) -> None:
        self._statement_timeout = statement_timeout
        self._clock = clock
        self._known: dict[str, _Known] = {}

    def within(self, limit: timedelta | None = None) -> timedelta:
        """Return how long after its attempt is recorded a CREATE may still take effect.

        This includes queueing time, which the reconcile timeout limits.
        """
        return LONGEST + self._lasting(limit)

    def under_way(self, claim: str, attempt: Attempt, limit: timedelta | None = None) -> bool:
        """Return True if a statement with an unknown outcome may still take effect."""
        now = self._clock()
        return now - self._of(claim).heard.setdefault(attempt, now) < self._lasting(limit).total_seconds()

    def may_create(self, claim: str, mark: Mark | None, limit: timedelta | None = None) -> bool:
        """Return False while a CREATE sent by the shard's previous owner may still be running."""
        known = self._of(claim)
        unknown = mark is not None and mark.since is not None and self.under_way(claim, mark.attempt, limit)
        known.creating = known.creating or known.epoch is None or not unknown
        return known.creating

    def _of(self, claim: str) -> _Known:
        epoch = held.epoch if (held := tenure.present()) else None
        known = self._known.get(claim)
        if known is None or known.epoch != epoch:
            known = self._known[claim] = _Known(epoch)
        return known

    def _lasting(self, limit: timedelta | None) -> timedelta:
        return max(self._statement_timeout, limit or self._statement_timeout) + ARRIVAL

    def over(self, claim: str, attempt: Attempt) -> None:
        """Record that a statement has finished, even if the claim still lists it as pending."""
        self._of(claim).heard[attempt] = -math.inf

    def begin(self, claim: str, attempt: Attempt) -> None:
        """Reset a statement that is about to be sent. It counts as sent at the next check."""
        self._of(claim).heard.pop(attempt, None)

    def forget(self, claim: str) -> None:
        """Discard the state of a deleted claim."""
        self._known.pop(claim, None)
