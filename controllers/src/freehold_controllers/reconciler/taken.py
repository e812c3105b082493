from __future__ import annotations

import time
from collections.abc import Callable, Hashable
from datetime import timedelta

VALIDITY = timedelta(hours=6)
"""Lifetime of a cache entry. Entries must expire, because no event signals that a name is free."""


class Taken:
    """Cache of "already exists" errors for objects that our role cannot see.

    Only a CREATE can detect such an object, and each attempt costs two claim writes.
    """

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._answers: dict[str, tuple[Hashable, float]] = {}

    def note(self, claim: str, asked: Hashable) -> None:
        """Record that CREATE reported the name as taken although SHOW returns no row.

        Args:
            request_key: Circumstances of the CREATE. The entry is valid only for an equal key.
        """
        now = self._clock()
        self._answers = {each: answer for each, answer in self._answers.items() if now < answer[1]}
        self._answers[claim] = asked, now + VALIDITY.total_seconds()

    def holds(self, claim: str, asked: Hashable) -> bool:
        """Return True if an unexpired entry exists for this claim and request key."""
        before, until = self._answers.get(claim, (None, 0.0))
        return before == asked and self._clock() < until
