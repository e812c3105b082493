from __future__ import annotations

import asyncio
import time
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable
from contextlib import asynccontextmanager
from dataclasses import dataclass

from freehold.snowflake.session import Session
from freehold.snowflake.settings import ConnectionSettings

SessionOpener = Callable[[ConnectionSettings], Awaitable[Session]]
"""Opens a session or raises `LoginFailed`."""


@dataclass(slots=True, eq=False)
class _PoolEntry:
    """A pooled session and its reference count.

    Attributes:
        opening: The login task, which may still be running.
        as_of: Latest `as_of` of the settings that requested the session.
        users: Number of tasks that use or wait for the session.
        idle_since: Monotonic time at which the session was last released.
        closing: True once the logout has started.
    """

    opening: asyncio.Task[Session]
    as_of: float
    users: int = 0
    idle_since: float = 0.0
    closing: bool = False

    @property
    def session(self) -> Session | None:
        """The session, or None if the login is pending or has failed."""
        unavailable = not self.opening.done() or self.opening.cancelled() or self.opening.exception() is not None
        return None if unavailable else self.opening.result()

    @property
    def state(self) -> str:
        if not self.opening.done():
            return "opening"
        return "used" if self.users else "idle"


class SessionPool:
    """Keeps one shared session per `ConnectionSettings`, and closes sessions that are idle or outdated.

    One connection handles as many concurrent statements as several would, so one per login and role is enough.

    Args:
        capacity: Maximum number of open sessions. It is exceeded only if more are in use at once.
        idle_seconds: An unused session is closed after one to two times this interval.
        clock: Returns monotonic seconds.
    """

    def __init__(
        self,
        open_session: SessionOpener,
        *,
        capacity: int,
        idle_seconds: float,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self._open_session = open_session
        self._capacity = capacity
        self._idle_seconds = idle_seconds
        self._clock = clock
        self._entries: dict[ConnectionSettings, _PoolEntry] = {}
        self._closing: set[asyncio.Task[None]] = set()
        self._idle_timer: asyncio.TimerHandle | None = None

    @asynccontextmanager
    async def session(self, settings: ConnectionSettings) -> AsyncIterator[Session]:
        """Borrow the shared session for these settings, logging in if necessary.

        Raises:
            LoginFailed: The login failed. All tasks that wait for it get the same error.
        """
        entry = self._entries.get(settings) or self._add(settings)
        entry.as_of = max(entry.as_of, settings.as_of)
        entry.users += 1
        try:
            # Shield the login, so that a canceled waiter does not cancel it for the others.
            yield await asyncio.shield(entry.opening)
        finally:
            entry.users -= 1
            entry.idle_since = self._clock()
            if entry.session is not None and entry.session.connection.lost:
                self._evict(settings, entry)
            if not entry.users and self._entries.get(settings) is not entry:
                self._start_logout(entry)

    def is_open(self, settings: ConnectionSettings) -> bool:
        """Return True if a session for these settings is available without waiting."""
        entry = self._entries.get(settings)
        return entry is not None and entry.session is not None

    def evict(self, settings: ConnectionSettings) -> None:
        """Evict the session for these settings, so the next caller logs in again. Its last user closes it."""
        if entry := self._entries.get(settings):
            self._evict(settings, entry)

    def evict_provider(self, provider: str) -> None:
        """Evict all sessions of a ProviderConfig."""
        for settings, entry in list(self._entries.items()):
            if settings.provider == provider:
                self._evict(settings, entry)

    def session_counts(self) -> Iterable[tuple[tuple[str, str], int]]:
        """Count the sessions by provider and state (opening, used or idle)."""
        return Counter((settings.provider, entry.state) for settings, entry in self._entries.items()).items()

    async def close(self) -> None:
        """Close all sessions immediately, including those in use."""
        if self._idle_timer is not None:
            self._idle_timer.cancel()
        for settings, entry in list(self._entries.items()):
            self._evict(settings, entry)
            entry.opening.cancel()
            self._start_logout(entry)
        await asyncio.gather(*self._closing)

    def _add(self, settings: ConnectionSettings) -> _PoolEntry:
        self._evict_for_capacity()
        entry = _PoolEntry(asyncio.create_task(self._open(settings)), settings.as_of, idle_since=self._clock())
        self._entries[settings] = entry
        if self._idle_timer is None:
            self._schedule_idle_check()

        def evict_if_failed(_: asyncio.Task[Session]) -> None:
            if entry.session is None:
                self._evict(settings, entry)

        entry.opening.add_done_callback(evict_if_failed)
        return entry

    async def _open(self, settings: ConnectionSettings) -> Session:
        session = await self._open_session(settings)
        # Evict sessions with older credentials, which would keep working and hide a revoked key. Compare `as_of`, so
        # that a late login with the old credentials does not evict the new sessions.
        for other, entry in list(self._entries.items()):
            earlier = other.provider == settings.provider and entry.as_of <= settings.as_of
            if earlier and not other.same_login(settings):
                self._evict(other, entry)
        return session

    def _evict_for_capacity(self) -> None:
        """Evict the least recently used idle sessions until there is room for another one."""
        unused = [(settings, entry) for settings, entry in self._entries.items() if not entry.users]
        for settings, entry in sorted(unused, key=lambda each: each[1].idle_since):
            if len(self._entries) >= self._capacity:
                self._evict(settings, entry)

    def _evict_idle(self) -> None:
        for settings, entry in list(self._entries.items()):
            if not entry.users and self._clock() - entry.idle_since >= self._idle_seconds:
                self._evict(settings, entry)
        self._idle_timer = None
        if self._entries:
            self._schedule_idle_check()

    def _schedule_idle_check(self) -> None:
        self._idle_timer = asyncio.get_running_loop().call_later(self._idle_seconds, self._evict_idle)

    def _evict(self, settings: ConnectionSettings, entry: _PoolEntry) -> None:
        """Remove a session from the pool. It is closed now if idle, or else by its last user."""
        if self._entries.get(settings) is entry:
            del self._entries[settings]
        if not entry.users:
            self._start_logout(entry)

    def _start_logout(self, entry: _PoolEntry) -> None:
        if not entry.closing:
            entry.closing = True
            task = asyncio.create_task(_close_entry(entry))
            self._closing.add(task)
            task.add_done_callback(self._closing.discard)


async def _close_entry(entry: _PoolEntry) -> None:
    await asyncio.wait([entry.opening])
    if entry.session is not None:
        await entry.session.connection.close()
