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
import math
from collections.abc import Callable, Hashable, Iterable
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta
from functools import partial

from prometheus_client import Gauge, Histogram

from freehold.base.backoff import Backoff
from freehold.base.clock import monotonic
from freehold.kube.objects import Key
from freehold.telemetry.metrics import REGISTRY
from freehold_controllers.runtime.fair_queue import FairQueue, Priority, QueueEntry


class ParkedKeys:
    """Keys that wait for their group to recover. The first key of each group is the probe, which retries for all."""

    def __init__(self) -> None:
        self._keys: dict[str, dict[Key, None]] = {}
        self._groups: dict[Key, str] = {}

    def group(self, key: Key) -> str | None:
        """Return the group in which a key is parked, or None."""
        return self._groups.get(key)

    def add(self, key: Key, group: str) -> bool:
        """Park a key, which must not be parked in another group. Return True if it is the group's probe."""
        self._groups[key] = group
        keys = self._keys.setdefault(group, {})
        keys[key] = None
        return next(iter(keys)) == key

    def remove(self, key: Key) -> Key | None:
        """Unpark a key if it is parked. If it was the probe, return the next probe, if any."""
        group = self._groups.pop(key, None)
        if group is None:
            return None
        keys = self._keys[group]
        was_probe = next(iter(keys)) == key
        del keys[key]
        if not keys:
            del self._keys[group]
            return None
        return next(iter(keys)) if was_probe else None

    def release(self, group: str) -> Iterable[Key]:
        """Unpark and return all keys of a group."""
        keys = self._keys.pop(group, {})
        for key in keys:
            del self._groups[key]
        return keys


_READY = Gauge("freehold_workqueue_depth", "Resources waiting for a worker.", ["priority"], registry=REGISTRY)
_AGE = Gauge(
    "freehold_workqueue_oldest_item_age_seconds",
    "Longest time that a queued resource has been waiting for a worker.",
    registry=REGISTRY,
)
_WAIT = Histogram(
    "freehold_workqueue_queue_duration_seconds",
    "Time that a resource waited in the queue for a worker.",
    ["priority"],
    buckets=(0.01, 0.1, 0.5, 1, 5, 10, 30, 60, 300),
    registry=REGISTRY,
)


FRESHNESS_FRACTION = 0.6
"""Fraction of the resync delay within which an observation is fresh enough for that resync.

With 10% jitter on intervals, a shared observation is refreshed at most twice per interval, and no object's observation
is older than two intervals.
"""

RETRY_BACKOFF = Backoff(initial=1.0, maximum=1200.0)
"""Backoff after consecutive failures. It ends at 10 to 20 minutes, so that failing keys do not use up the rate limit.
"""

EARLY_RETRY_FRACTION = 1 / 16
"""Fraction of the backoff after which a key is retried if the cause of its failure may be about to end."""

INITIAL_SYNC_KEYS_PER_SECOND = 100
"""Pace of the initial sync. It is exceeded if the sync would otherwise take longer than one resync interval."""

STALLED_QUEUE_SECONDS = 60.0
"""Time that a ready key may wait while a worker is free before the queue counts as stalled."""

STALLED_WORKER_SECONDS = 900.0
"""Time that a worker may hold a key before the queue counts as stalled. Well above the reconcile timeout."""


@dataclass(frozen=True, slots=True)
class WorkItem:
    """A key that was handed to a worker.

    Attributes:
        not_before: Monotonic time. Older observations may predate the event that enqueued the key or the writes of its
            previous reconcile.
    """

    key: Key
    not_before: float
    priority: Priority


@dataclass(frozen=True, slots=True)
class _Failures:
    """The number of a key's failures with one cause, and the monotonic time at which their backoff ends."""

    count: int = 0
    backoff_ends: float = -math.inf


class QueueClosed(Exception):
    """The queue is closed and returns no more keys."""


class WorkQueue:
    """A deduplicating queue of keys with priorities, delays and backoff."""

    def __init__(
        self,
        backoff: Backoff,
        ready: FairQueue,
        *,
        group: Callable[[Key], str] = lambda _: "",
        clock: Callable[[], float] = monotonic,
    ) -> None:
        """`ready` holds the ready keys and allocates workers. `clock` is in monotonic seconds."""
        self._backoff = backoff
        self._ready = ready
        self._group = group
        self._clock = clock
        self._due: dict[Key, tuple[float, Priority]] = {}
        self._heap: list[tuple[float, Priority, Key]] = []
        self._running: dict[Key, str] = {}
        self._started_at: dict[Key, float] = {}
        self._idle_since: float | None = None
        self._dirty: dict[Key, Priority] = {}
        self._not_before: dict[Key, float] = {}
        self._failures: dict[Key, dict[Hashable, _Failures]] = {}
        self._spread_until = clock()
        self._parked = ParkedKeys()
        self._changed = asyncio.Event()
        self._closed = False
        _AGE.set_function(lambda: ready.oldest_age(clock()))
        for priority in Priority:
            _READY.labels(priority.name.lower()).set_function(partial(ready.length, priority))

    def add(self, key: Key, priority: Priority = Priority.CHANGE, *, after: float = 0.0) -> None:
        """Enqueue a key in `after` seconds. The priorities CHANGE and CREATION also reset its backoff."""
        if priority <= Priority.CREATION:
            self._failures.pop(key, None)
        if after > 0:
            self._delay(key, priority, after)
        else:
            self._not_before[key] = self._clock()
            self._make_ready(key, priority)

    def add_paced(self, requests: Iterable[tuple[Key, Priority]], resync: timedelta) -> None:
        """Enqueue keys in bulk. Resyncs are spread over a window that grows with their number, up to `resync`."""
        idle = []
        for key, priority in requests:
            if priority is Priority.RESYNC and key not in self._running:
                idle.append(key)
            else:
                self.add(key, priority)
        now = self._clock()
        window = min(
            max(self._spread_until - now, 0) + len(idle) / INITIAL_SYNC_KEYS_PER_SECOND, resync.total_seconds()
        )
        self._spread_until = now + window
        for key in idle:
            # One observation of a scope serves the whole initial sync, however long that takes.
            not_before = max(now, self._not_before.get(key, now))
            self.add(key, Priority.RESYNC, after=(window - 1 / INITIAL_SYNC_KEYS_PER_SECOND) * self._backoff.random())
            self._not_before[key] = not_before

    def stall_reason(self) -> str | None:
        """Return the reason the queue is stalled, or None. Call this periodically.

        Keys that wait for their group's busy workers do not count, because a restart would not fix the external system.
        """
        now = self._clock()
        for key, started in self._started_at.items():
            if now - started > STALLED_WORKER_SECONDS:
                return f"the queue is stalled: a {key.kind} reconcile has been running for {now - started:.0f} s"
        self._promote_due()
        if self._closed or self._ready.peek() is None:
            self._idle_since = None
        elif self._idle_since is None:
            self._idle_since = now
        elif (waited := now - self._idle_since) > STALLED_QUEUE_SECONDS:
            return f"the queue is stalled: keys are queued and workers are free, but none started for {waited:.0f} s"
        return None

    async def get(self) -> WorkItem:
        """Wait for the next key, or raise `QueueClosed`. The caller owns it until `done`, `failed` or `park`."""
        while not self._closed:
            next_due = self._promote_due()
            if taken := self._ready.take():
                return self._start(*taken)
            self._changed.clear()
            with suppress(TimeoutError):
                async with asyncio.timeout(next_due):
                    await self._changed.wait()
        raise QueueClosed

    def release_worker(self, key: Key) -> None:
        """Let another key use the worker of a running key, if `FairQueue.detach` allows it."""
        if self._ready.detach(key):
            self._changed.set()

    def done(self, key: Key, *, requeue_after: float | None = None, priority: Priority = Priority.RESYNC) -> None:
        """Finish a key after a successful reconcile. Resync it in `requeue_after` seconds, or never if that is None."""
        self._failures.pop(key, None)
        self._unpark(key)
        self._finish(key, requeue_after, priority)

    def failed(self, key: Key, *, cause: Hashable = None, prior_failures: int = 0, retry_early: bool = False) -> None:
        """Finish a failed key and requeue it with backoff.

        Each cause has its own backoff until the key succeeds. A new cause is therefore retried soon, and causes that
        alternate still slow down. A failure before the end of the backoff does not lengthen it, because the number of
        events says nothing about how long the cause lasts.

        Args:
            cause: One of a small set of values.
            prior_failures: Assume at least this many earlier failures.
            retry_early: Wait for only `EARLY_RETRY_FRACTION` of the backoff.
        """
        by_cause, now = self._failures.setdefault(key, {}), self._clock()
        earlier = by_cause.get(cause, _Failures())
        counts = now >= earlier.backoff_ends
        count = max(earlier.count + counts, prior_failures + 1)
        delay = self._backoff.delay(count)
        by_cause[cause] = _Failures(count, now + delay if counts else earlier.backoff_ends)
        if retry_early:
            delay = max(delay * EARLY_RETRY_FRACTION, self._backoff.initial)
        self._unpark(key)
        self._finish(key, delay, Priority.RETRY)

    def park(self, key: Key, retry_in: float) -> None:
        """Finish a key and park it until another key of its group gets through or `resume_group` is called.

        The group's probe, its first parked key, is retried in `retry_in` seconds.
        """
        group = self._running[key]
        if self._parked.group(key) != group:
            self._unpark(key)
        is_probe = self._parked.add(key, group)
        self._finish(key, retry_in if is_probe else None, Priority.RETRY)

    def resume_group(self, group: str) -> None:
        """Requeue the parked keys of a group, and also its running keys, which may be about to be parked."""
        running = [key for key, other in self._running.items() if other == group]
        for key in [*self._parked.release(group), *running]:
            self.add(key, Priority.RETRY)

    def close(self) -> None:
        """Stop returning keys."""
        self._closed = True
        self._changed.set()

    def _unpark(self, key: Key) -> None:
        """Unpark a key that its group did not block, whatever the result, and enqueue the group's next probe."""
        if next_probe := self._parked.remove(key):
            self.add(next_probe, Priority.RETRY)

    def _finish(self, key: Key, requeue_after: float | None, priority: Priority) -> None:
        del self._running[key], self._started_at[key]
        self._ready.release(key)
        self._changed.set()
        added = self._dirty.pop(key, None)
        if added is not None:
            self.add(key, added)
        elif requeue_after is not None:
            self.add(key, priority, after=requeue_after)

    def _make_ready(self, key: Key, priority: Priority) -> None:
        if key in self._running:
            self._dirty[key] = _highest_priority(priority, self._dirty.get(key))
        elif (entry := self._ready.entry(key)) is None or priority < entry.priority:
            self._due.pop(key, None)
            self._ready.add(key, QueueEntry(priority, self._group(key), entry.ready_since if entry else self._clock()))
            self._changed.set()

    def _start(self, key: Key, entry: QueueEntry) -> WorkItem:
        _WAIT.labels(entry.priority.name.lower()).observe(self._clock() - entry.ready_since)
        self._running[key] = entry.group
        self._started_at[key], self._idle_since = self._clock(), None
        return WorkItem(key, self._not_before.pop(key), entry.priority)

    def _delay(self, key: Key, priority: Priority, after: float) -> None:
        if self._ready.entry(key):
            return
        due = self._clock() + after
        not_before = due - FRESHNESS_FRACTION * after if priority is Priority.RESYNC else due
        self._not_before[key] = max(not_before, self._not_before.get(key, not_before))
        if key in self._due:
            earlier, other = self._due[key]
            due, priority = min(due, earlier), _highest_priority(priority, other)
        self._due[key] = (due, priority)
        heapq.heappush(self._heap, (due, priority, key))
        if len(self._heap) > 2 * len(self._due):
            # Most entries have been replaced, and would stay until their time. A sorted list is a heap.
            self._heap = sorted((at, rank, each) for each, (at, rank) in self._due.items())
        self._changed.set()

    def _promote_due(self) -> float | None:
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


def _highest_priority(priority: Priority, other: Priority | None) -> Priority:
    return priority if other is None else min(priority, other)
