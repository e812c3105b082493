"""Fake time: a clock that tests advance manually, and an event loop on which waiting takes no real time."""

from __future__ import annotations

import asyncio
import selectors
from dataclasses import dataclass
from typing import Generic, TypeVar

Time = TypeVar("Time")


@dataclass
class ManualClock(Generic[Time]):
    """A callable that returns `now`, in seconds or as a datetime."""

    now: Time

    def __call__(self) -> Time:
        return self.now


class VirtualTimeSelector(selectors.SelectSelector):
    """Selector that advances the loop's clock instead of blocking."""

    now = 0.0

    def select(self, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
        self.now += timeout or 1e-6
        return []


class VirtualTimeLoop(asyncio.SelectorEventLoop):
    def __init__(self) -> None:
        self._virtual = VirtualTimeSelector()
        super().__init__(self._virtual)

    def time(self) -> float:
        return self._virtual.now
