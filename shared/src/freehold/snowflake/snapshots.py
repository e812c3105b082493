"""Cache of SHOW results, so that one query serves all objects in a scope.

Results are shared only between callers with equal `ConnectionSettings`, including the role. This keeps visibility and
login failures separate. A result lacks objects that the role cannot see or that were renamed during pagination, so a
caller that does not find an object must query it directly.
"""

from __future__ import annotations

import asyncio
import logging
import math
from collections import OrderedDict, deque
from collections.abc import Awaitable, Callable, Coroutine, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial

from freehold import urgency
from freehold.observation import Row
from freehold.snowflake import metrics
from freehold.snowflake.errors import OutcomeUnknown
from freehold.snowflake.scopes import Scope, worth_it
from freehold.snowflake.settings import ConnectionSettings
from freehold.sql import Sql

Read = Callable[[ConnectionSettings, Sql], Awaitable[Sequence[Row]]]
"""Sends a query and returns its rows."""

LARGEST = 50_000
"""Pagination stops once a scope has this many rows."""
_CAPACITY = 100_000
"""Maximum number of cached rows across all scopes."""
_MOST_SCOPES = 4_096
"""Maximum number of tracked scopes across all logins."""
_MOST_ASKERS = 128
"""Recent requests tracked per scope. This is enough to justify caching the largest scope."""
_OLDEST = 900.0
"""Older results are evicted, because few callers would accept them."""

_log = logging.getLogger(__name__)

_Values = tuple[object, ...]


@dataclass(frozen=True, slots=True)
class Snapshot:
    """The cached rows of a scope.

    Attributes:
        started_at: Monotonic time at which the read started. The rows are at least this recent.
        size: Number of rows.
    """

    begun: float
    size: int
    _columns: tuple[str, ...]
    _rows: Mapping[str, tuple[_Values, ...]]

    def named(self, name: str) -> tuple[Row, ...]:
        """Return the rows with exactly this name."""
        return tuple(dict(zip(self._columns, values, strict=True)) for values in self._rows.get(name, ()))


class _Pages:
    """Accumulates pages compactly, storing rows as tuples and deduplicating strings."""

    def __init__(self, scope: Scope) -> None:
        self._scope = scope
        self._texts: dict[object, object] = {}
        self._columns: tuple[str, ...] = ()
        self._rows: dict[str, list[_Values]] = {}
        self.size = 0
        self.unreadable = False
        self.last: str | None = None

    def add(self, page: Sequence[Row]) -> bool:
        """Add a page. Return True if it contained a new name."""
        last, names = self.last, len(self._rows)
        # FROM skips only the first row with a name, so other rows with that name are returned again.
        again = () if last is None else tuple(self._rows[last])
        for row in page:
            name = row.get(self._scope.named_by)
            if not isinstance(name, str):
                self.unreadable = True
                continue
            self._columns = self._columns or tuple(row)
            values = tuple(self._once(row[column]) for column in self._columns)
            if name != last or values not in again:
                self._rows.setdefault(name, []).append(values)
                self.size += 1
            self.last = name
        return len(self._rows) > names

    def snapshot(self, begun: float) -> Snapshot:
        return Snapshot(begun, self.size, self._columns, {name: tuple(rows) for name, rows in self._rows.items()})

    def _once(self, value: object) -> object:
        return self._texts.setdefault(value, value) if isinstance(value, str) else value


class _Flight:
    """A shared read of a scope, which is canceled when its last waiter leaves.

    Attributes:
        started_at: Monotonic start time.
        abandoned: True once the read has been canceled for lack of waiters.
    """

    def __init__(self, begun: float, read: Coroutine[None, None, Snapshot], ended: Callable[[], None]) -> None:
        """Start the read. `on_done` is called when it ends for any reason, before the waiters resume."""
        self.begun = begun
        self.abandoned = False
        self._waiting = 0
        self._ended = ended
        # The read serves all waiters, so it must not inherit the priority, log or trace context of one of them.
        self._urgency, context = urgency.shared()
        self._task = asyncio.create_task(read, context=context)
        self._task.add_done_callback(self._end)

    async def join(self) -> Snapshot:
        """Wait for the result, or raise the error of the read."""
        self._waiting += 1
        self._urgency.raise_to(urgency.present())
        try:
            return await asyncio.shield(self._task)
        finally:
            self._waiting -= 1
            if not self._waiting and not self._task.done():
                self.abandoned = True
                self._task.cancel()

    async def over(self) -> None:
        """Wait for the read to end, ignoring its outcome."""
        await asyncio.wait([self._task])

    def _end(self, task: asyncio.Task[Snapshot]) -> None:
        self._ended()
        if not task.cancelled():
            # Retrieve the exception, or asyncio would log it when there are no waiters.
            task.exception()


@dataclass(slots=True, eq=False)
class _Known:
    """Cache state of one scope for one login.

    Attributes:
        snapshot: The latest result.
        flight: The read in progress.
        rows: Size of the scope when it was last read.
        requests: Time and object name of recent requests, oldest first.
        warned: True once the warning about rows without a name has been logged.
        bypass_until: Monotonic time until which objects are queried individually, after a full read failed.
    """

    snapshot: Snapshot | None = None
    flight: _Flight | None = None
    rows: int | None = None
    asked: deque[tuple[float, str]] = field(default_factory=lambda: deque(maxlen=_MOST_ASKERS))
    told: bool = False
    unreadable_until: float = -math.inf


class Snapshots:
    """The SHOW cache of a process."""

    def __init__(self, read: Read, clock: Callable[[], float], *, capacity: int = _CAPACITY) -> None:
        """Initialize the cache.

        Args:
            clock: Returns monotonic seconds.
            capacity: Maximum number of cached rows. The least recently used results are evicted first.
        """
        self._read = read
        self._clock = clock
        self._capacity = capacity
        self._known: OrderedDict[tuple[ConnectionSettings, Scope], _Known] = OrderedDict()
        metrics.SNAPSHOT_ROWS.read_from(lambda: [((), self._size)])

    async def rows(self, settings: ConnectionSettings, scope: Scope, not_before: float) -> Snapshot:
        """Return the rows of a scope. Concurrent callers share one read.

        Args:
            not_before: Monotonic time. Reads that started earlier are not used. After a write, pass at least the time
                at which the write ended.

        Raises:
            SnowflakeError: The read failed. All waiters get the error, and the next call retries.
        """
        known = self._of(settings, scope)
        not_before = min(not_before, self._clock())
        while True:
            if known.snapshot is not None and known.snapshot.begun >= not_before:
                metrics.SNAPSHOT_REQUESTS.labels("hit").inc()
                metrics.SNAPSHOT_AGE.observe(self._clock() - known.snapshot.begun)
                return known.snapshot
            found = known.flight
            flight = found or self._begin(settings, scope, known)
            if flight.begun >= not_before and not flight.abandoned:
                metrics.SNAPSHOT_REQUESTS.labels("joined" if found else "read").inc()
                return await flight.join()
            # Reads run one at a time. All callers that are too late for this one share the next.
            await flight.over()

    async def worth(self, settings: ConnectionSettings, scope: Scope, not_before: float, asker: str) -> Snapshot | None:
        """Like `get`, but return None if the caller should query the object directly.

        That is the case if nothing is cached and single queries are cheaper, or if the server cannot list the whole
        scope.
        """
        known, now = self._of(settings, scope), self._clock()
        since = min(not_before, now)
        known.asked.append((now, asker))
        there = any(each is not None and each.begun >= since for each in (known.snapshot, known.flight))
        # Look back twice the acceptable age, which covers the last resync of all resources with the same interval.
        askers = {each for asked, each in known.asked if asked >= since - (now - since)}
        if there or (now >= known.unreadable_until and worth_it(scope, len(askers), known.rows)):
            try:
                return await self.rows(settings, scope, since)
            except OutcomeUnknown as error:
                # The server failed on the whole scope or on one object in it. Single queries may still succeed.
                if error.number is None or not scope.divisible:
                    raise
                known.unreadable_until = self._clock() + _OLDEST
        metrics.SNAPSHOT_REQUESTS.labels("single").inc()
        return None

    def forget(self, provider: str) -> None:
        """Discard all entries of a deleted ProviderConfig, given as `<namespace>/<name>`."""
        for key in [key for key in self._known if key[0].provider == provider]:
            del self._known[key]

    def _begin(self, settings: ConnectionSettings, scope: Scope, known: _Known) -> _Flight:
        begun = self._clock()
        read = self._whole(settings, scope, known, begun)
        known.flight = _Flight(begun, read, partial(setattr, known, "flight", None))
        return known.flight

    async def _whole(self, settings: ConnectionSettings, scope: Scope, known: _Known, begun: float) -> Snapshot:
        """Read all pages of a scope and cache the result."""
        pages, more = _Pages(scope), True
        while more:
            page = await self._read(settings, scope.page(pages.last))
            more = pages.add(page) and scope.cut(page) and pages.size < LARGEST
        if pages.unreadable and not known.told:
            known.told = True
            _log.warning("%s has rows without %s; they are asked for one by one", scope.query, scope.named_by)
        known.snapshot = snapshot = pages.snapshot(begun)
        known.rows = snapshot.size
        self._make_room()
        return snapshot

    def _of(self, settings: ConnectionSettings, scope: Scope) -> _Known:
        key = settings, scope
        known = self._known.setdefault(key, _Known())
        self._known.move_to_end(key)
        if len(self._known) > _MOST_SCOPES:
            self._known.popitem(last=False)
        return known

    def _make_room(self) -> None:
        """Evict expired results, and the least recently used ones that exceed the capacity."""
        oldest, room = self._clock() - _OLDEST, self._capacity
        for known in reversed(self._known.values()):
            if known.snapshot is None:
                continue
            if known.snapshot.begun < oldest or known.snapshot.size > room:
                known.snapshot = None
            else:
                room -= known.snapshot.size

    @property
    def _size(self) -> int:
        return sum(known.snapshot.size for known in self._known.values() if known.snapshot)
