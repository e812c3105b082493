"""Fake time: a clock that tests set manually, and virtual time, in which the speed of the machine has no effect."""

from __future__ import annotations

import asyncio
import selectors
from collections.abc import Callable, Iterator
from concurrent.futures import Executor
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from types import SimpleNamespace
from typing import Generic, TypeVar, TypeVarTuple

import pytest

Time = TypeVar("Time")
Result = TypeVar("Result")
Arguments = TypeVarTuple("Arguments")

START_TIME = datetime(2026, 11, 30, 12, tzinfo=UTC)
"""The wall clock at the start of virtual time."""

_START_SECONDS = 1e6
"""The monotonic clock at the start. It is ahead of the manual clocks, which start at 0."""

_TICK_SECONDS = 1e-6


@dataclass
class ManualClock(Generic[Time]):
    """A callable that returns `now`, in seconds or as a datetime."""

    now: Time

    def __call__(self) -> Time:
        return self.now


@dataclass
class VirtualClock:
    """The monotonic clock and the wall clock of virtual time. Add to `elapsed`, in seconds, to advance both."""

    elapsed: float = 0.0

    def monotonic(self) -> float:
        # Caches order events by their times, so no two reads may be equal.
        self.elapsed += _TICK_SECONDS
        return _START_SECONDS + self.elapsed

    def unix_time(self) -> float:
        return START_TIME.timestamp() + self.elapsed


class _Selector(selectors.DefaultSelector):
    """Advances the clock to the loop's next timer when nothing else can happen before it."""

    def __init__(self, clock: VirtualClock) -> None:
        super().__init__()
        self._clock = clock
        self.executor_calls = 0

    def select(self, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
        self._clock.elapsed += _TICK_SECONDS
        if timeout == 0:
            return super().select(0)
        if timeout is None or self.executor_calls:
            return super().select(None)
        # The first socket is the loop's own. Data for any other may still be in transit, so that wait is real.
        events = super().select(timeout if len(self.get_map()) > 1 else 0)
        if not events:
            self._clock.elapsed += timeout
        return events


class VirtualLoop(asyncio.SelectorEventLoop):
    """An event loop on which computation takes no time, also in an executor."""

    def __init__(self, clock: VirtualClock) -> None:
        self.clock, self._virtual_selector = clock, _Selector(clock)
        super().__init__(self._virtual_selector)

    def time(self) -> float:
        return _START_SECONDS + self.clock.elapsed

    def run_in_executor(
        self, executor: Executor | None, func: Callable[[*Arguments], Result], *args: *Arguments
    ) -> asyncio.Future[Result]:
        def finish(_: object) -> None:
            self._virtual_selector.executor_calls -= 1

        future = super().run_in_executor(executor, func, *args)
        self._virtual_selector.executor_calls += 1
        future.add_done_callback(finish)
        return future

    async def shutdown_default_executor(self, _timeout: float | None = None) -> None:
        """Ignore the timeout that Python 3.12 and later pass. In virtual time it expires before a thread can end."""
        await super().shutdown_default_executor()


@contextmanager
def virtual_time() -> Iterator[VirtualClock]:
    """Put `freehold.base.clock` and every new event loop on one virtual clock.

    The clock advances when the event loop has nothing to do but wait for a timer. The wait takes no real time unless a
    socket is open. A test of other threads than an executor's, or of a timeout during their work, needs real time.
    """
    clock = VirtualClock()
    time = SimpleNamespace(
        monotonic=clock.monotonic, time=clock.unix_time, clock_gettime=lambda _: clock.monotonic(), CLOCK_MONOTONIC=None
    )
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("freehold.base.clock.time", time)
        # `asyncio.run` and pytest-asyncio use the second name.
        for module in asyncio, asyncio.events:
            patch.setattr(module, "new_event_loop", lambda: VirtualLoop(clock))
        yield clock


@pytest.fixture(autouse=True)
def virtual_clock() -> Iterator[VirtualClock]:
    """Run each test in virtual time. A folder's conftest.py imports this fixture to enable it."""
    with virtual_time() as clock:
        yield clock
