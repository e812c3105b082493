"""An event loop with a virtual clock, on which waiting takes no real time."""

from __future__ import annotations

import asyncio
import selectors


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
