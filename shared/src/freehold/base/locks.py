"""Named locks. Each lock has an annotation that its holder can leave for the next holder."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from dataclasses import dataclass
from datetime import datetime
from typing import Protocol
from weakref import WeakValueDictionary

from freehold.base.clock import utc_now

AnnotationCheck = Callable[[str], None]
"""Called with the annotation each time it is read. It raises to stop waiting for the lock."""


@dataclass(slots=True)
class HeldLock:
    """An acquired lock. `annotation` comes from the previous holder and is stored for the next one on release."""

    annotation: str


class Locks(Protocol):
    """A provider of named locks."""

    @property
    def now(self) -> datetime:
        """The current time, on a clock shared by all users of these locks."""

    def lock(self, name: str, check: AnnotationCheck) -> AbstractAsyncContextManager[HeldLock]:
        """Wait for a lock and hold it for the duration of the context. `name` may use only DNS label characters."""

    async def read_annotation(self, name: str) -> str:
        """Return the current annotation of a lock without waiting for the lock, or "" if there is none."""


class LocalLocks:
    """Locks shared by the tasks of one process."""

    def __init__(self, clock: Callable[[], datetime] = utc_now) -> None:
        self._clock = clock
        self._annotations: dict[str, str] = {}
        self._locks: WeakValueDictionary[str, asyncio.Lock] = WeakValueDictionary()

    @property
    def now(self) -> datetime:
        """The current time."""
        return self._clock()

    @asynccontextmanager
    async def lock(self, name: str, check: AnnotationCheck) -> AsyncIterator[HeldLock]:
        """See `Locks.lock`."""
        async with self._locks.setdefault(name, asyncio.Lock()):
            held = HeldLock(await self.read_annotation(name))
            check(held.annotation)
            try:
                yield held
            finally:
                self._annotations.pop(name, None)
                if held.annotation:
                    self._annotations[name] = held.annotation

    async def read_annotation(self, name: str) -> str:
        """See `Locks.read_annotation`."""
        return self._annotations.get(name, "")
