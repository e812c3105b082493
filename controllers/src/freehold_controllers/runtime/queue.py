"""The work queue, which decides when and in which order keys are reconciled.

An added key becomes ready immediately or after a delay and is then given to exactly one worker. If it is added again
while it is running, it becomes ready again when the worker finishes. A waiting key is queued only once, with the
highest priority and the earliest time requested.

A key whose group cannot make progress is parked. One key of the group retries, and the others follow once it gets
through.
"""

from __future__ import annotations

import asyncio
import heapq
import time
from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta
from functools import partial

from prometheus_client import Gauge, Histogram

from freehold.kube.backoff import Backoff
from freehold.kube.objects import Key
from freehold.metrics import REGISTRY
from freehold_controllers.runtime.held import Held
from freehold_controllers.runtime.lines import Lines, Place, Priority

_READY = Gauge("freehold_queue_ready", "Keys that wait for a worker.", ["priority"], registry=REGISTRY)
_AGE = Gauge("freehold_queue_age_seconds", "How long the oldest ready key has waited for a worker.", registry=REGISTRY)
_WAIT = Histogram(
    "freehold_queue_wait_seconds",
    "Time from ready to a worker.",
    ["priority"],
    buckets=(0.01, 0.1, 0.5, 1, 5, 10, 30, 60, 300),
    registry=REGISTRY,
)


LATELY = 0.6
"""Fraction of the resync delay within which an observation is fresh enough for that resync.

With 10% jitter on intervals, a shared observation is refreshed at most twice per interval, and no object's observation
is older than two intervals.
"""

RETRIES = Backoff(first=1.0, most=1200.0)
"""Backoff after consecutive failures. It ends at 10 to 20 minutes, so that failing keys do not use up the rate limit.
"""

PACE = 100
"""Pace of the initial sync. It is exceeded if the sync would otherwise take longer than one resync interval."""

STALLED = 60.0
"""Time that a ready key may wait while a worker is free before the queue counts as stalled."""

OVERDUE = 900.0
"""Time that a worker may hold a key before the queue counts as stalled. Well above the reconcile timeout."""


@dataclass(frozen=True, slots=True)
class Turn:
    """A key that was handed to a worker.

    Attributes:
        not_before: Monotonic time. Older observations may predate the event that enqueued the key or the writes of its
            previous reconcile.
    """

    key: Key
    not_before: float
    priority: Priority


class Closed(Exception):
    """The queue is closed and returns no more keys."""


class Queue:
    """A deduplicating queue of keys with priorities, delays and backoff."""

    def __init__(
        self,
        backoff: Backoff,
        lines: Lines,
        *,
        group: Callable[[Key], str] = lambda _: "",
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        """Create an empty queue.

        Args:
            backoff: Delays after consecutive failures of a key.
            ready: Holds the ready keys and allocates workers.
            group: Returns the group of a key.
            clock: Monotonic time in seconds.
        """
        self._backoff = backoff
        self._lines = lines
        self._group = group
        self._clock = clock
        self._due: dict[Key, tuple[float, Priority]] = {}
        self._heap: list[tuple[float, Priority, Key]] = []
        self._working: dict[Key, str] = {}
        self._begun: dict[Key, float] = {}
        self._neglected_since: float | None = None
        self._added: dict[Key, Priority] = {}
        self._not_before: dict[Key, float] = {}
        self._failures: dict[Key, int] = {}
        self._spread_until = clock()
        self._held = Held()
        self._stirred = asyncio.Event()
        self._closed = False
        _AGE.set_function(lambda: lines.age(clock()))
        for priority in Priority:
            _READY.labels(priority.name.lower()).set_function(partial(lines.length, priority))

    def add(self, key: Key, priority: Priority = Priority.CHANGE, *, after: float = 0.0) -> None:
        """Enqueue a key.

        Args:
            priority: CHANGE and CREATION also reset the key's backoff.
            after: Delay in seconds.
        """
        if priority <= Priority.CREATION:
            self._failures.pop(key, None)
        if after > 0:
            self._delay(key, priority, after)
        else:
            self._not_before[key] = self._clock()
            self._make_ready(key, priority)

    def begin(self, wakes: Iterable[tuple[Key, Priority]], resync: timedelta) -> None:
        """Enqueue keys in bulk. Keys that only need a resync are spread over a window that grows with their number.

        Args:
            resync: Maximum delay of any key.
        """
        idle = []
        for key, priority in wakes:
            if priority is Priority.RESYNC and key not in self._working:
                idle.append(key)
            else:
                self.add(key, priority)
        now = self._clock()
        window = min(max(self._spread_until - now, 0) + len(idle) / PACE, resync.total_seconds())
        self._spread_until = now + window
        for key in idle:
            # One observation of a scope serves the whole initial sync, however long that takes.
            not_before = max(now, self._not_before.get(key, now))
            self.add(key, Priority.RESYNC, after=(window - 1 / PACE) * self._backoff.random())
            self._not_before[key] = not_before

    def stalled(self) -> str | None:
        """Return the reason the queue is stalled, or None. Call this periodically.

        Keys that wait for their group's busy workers do not count, because a restart would not fix the external system.
        """
        now = self._clock()
        for key, begun in self._begun.items():
            if now - begun > OVERDUE:
                return f"the queue is stalled: a reconcile of a {key.kind} hasn't ended for {now - begun:.0f} s"
        self._promote()
        if self._closed or self._lines.peek() is None:
            self._neglected_since = None
        elif self._neglected_since is None:
            self._neglected_since = now
        elif (waited := now - self._neglected_since) > STALLED:
            return f"the queue is stalled: keys are ready and workers are free, but none was taken for {waited:.0f} s"
        return None

    async def get(self) -> Turn:
        """Wait for the next key. The caller owns it until `done`, `failed` or `park`.

        Raises:
            QueueClosed: The queue was closed.
        """
        while not self._closed:
            next_due = self._promote()
            if taken := self._lines.take():
                return self._hand_out(*taken)
            self._stirred.clear()
            with suppress(TimeoutError):
                async with asyncio.timeout(next_due):
                    await self._stirred.wait()
        raise Closed

    def done(self, key: Key, *, again: float | None = None) -> None:
        """Finish a key after a successful reconcile.

        Args:
            requeue_after: Seconds until the next resync, or None for no resync.
        """
        self._failures.pop(key, None)
        self._went_on(key)
        self._give_back(key, again, Priority.RESYNC)

    def failed(self, key: Key, *, earlier: int = 0) -> None:
        """Finish a key after a failed reconcile and requeue it with backoff.

        Args:
            prior_failures: Minimum number of earlier consecutive failures to assume.
        """
        self._failures[key] = max(self._failures.get(key, 0), earlier) + 1
        self._went_on(key)
        self._give_back(key, self._backoff.delay(self._failures[key]), Priority.RETRY)

    def hold(self, key: Key, retry_in: float) -> None:
        """Finish a key and park it until another key of its group gets through or `resume_group` is called.

        Args:
            retry_in: Seconds until the group's probe, its first parked key, is retried.
        """
        group = self._working[key]
        if self._held.group(key) != group:
            self._went_on(key)
        tries = self._held.add(key, group)
        self._give_back(key, retry_in if tries else None, Priority.RETRY)

    def release(self, group: str) -> None:
        """Requeue the parked keys of a group, and also its running keys, which may be about to be parked."""
        working = [key for key, other in self._working.items() if other == group]
        for key in [*self._held.release(group), *working]:
            self.add(key, Priority.RETRY)

    def close(self) -> None:
        """Stop returning keys."""
        self._closed = True
        self._stirred.set()

    def _went_on(self, key: Key) -> None:
        """Unpark a key that its group did not block, whatever the result, and enqueue the group's next probe."""
        if tries := self._held.remove(key):
            self.add(tries, Priority.RETRY)

    def _give_back(self, key: Key, again: float | None, priority: Priority) -> None:
        del self._working[key], self._begun[key]
        self._lines.back(key)
        self._stirred.set()
        added = self._added.pop(key, None)
        if added is not None:
            self.add(key, added)
        elif again is not None:
            self.add(key, priority, after=again)

    def _make_ready(self, key: Key, priority: Priority) -> None:
        if key in self._working:
            self._added[key] = _first(priority, self._added.get(key))
        elif (place := self._lines.place(key)) is None or priority < place.priority:
            self._due.pop(key, None)
            self._lines.add(key, Place(priority, self._group(key), place.since if place else self._clock()))
            self._stirred.set()

    def _hand_out(self, key: Key, place: Place) -> Turn:
        _WAIT.labels(place.priority.name.lower()).observe(self._clock() - place.since)
        self._working[key] = place.group
        self._begun[key], self._neglected_since = self._clock(), None
        return Turn(key, self._not_before.pop(key), place.priority)

    def _delay(self, key: Key, priority: Priority, after: float) -> None:
        if self._lines.place(key):
            return
        due = self._clock() + after
        not_before = due - LATELY * after if priority is Priority.RESYNC else due
        self._not_before[key] = max(not_before, self._not_before.get(key, not_before))
        if key in self._due:
            earlier, other = self._due[key]
            due, priority = min(due, earlier), _first(priority, other)
        self._due[key] = (due, priority)
        heapq.heappush(self._heap, (due, priority, key))
        self._stirred.set()

    def _promote(self) -> float | None:
        """Make all due keys ready. Return the seconds until the next one is due, or None if no key is delayed."""
        now = self._clock()
        while self._heap:
            due, priority, key = self._heap[0]
            if self._due.get(key) == (due, priority):
                if due > now:
                    return due - now
                del self._due[key]
                self._make_ready(key, priority)
            heapq.heappop(self._heap)
        return None


def _first(priority: Priority, other: Priority | None) -> Priority:
    return priority if other is None else min(priority, other)
