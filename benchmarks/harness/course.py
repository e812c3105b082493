"""Samples of a controller's progress and resource usage over time."""

from __future__ import annotations

import time
from collections.abc import Callable
from dataclasses import dataclass

from benchmarks.harness.installation import wait
from benchmarks.harness.usage import Usage
from tests.harness.endpoint import Endpoint


@dataclass(frozen=True, slots=True)
class Moment:
    """One sample of a controller process.

    Attributes:
        seconds: Time since the process started.
        reconciles: Completed reconciles.
        statements: Statements that the emulator has received since the start, including logins.
    """

    seconds: float
    reconciles: float
    statements: int
    usage: Usage


class Course:
    """Samples a process that has just started."""

    def __init__(self, pid: int, reconciles: Callable[[], float], endpoint: Endpoint) -> None:
        self._begun, self._sequence = time.monotonic(), endpoint.sequence
        self._pid, self._reconciles, self._endpoint = pid, reconciles, endpoint
        self.moments: list[Moment] = []

    def until(self, reconciles: float, every: float = 1.0) -> Moment:
        """Sample every `interval` seconds, and return the first point with at least `reconciles`."""
        wait(lambda: self.now().reconciles >= reconciles, f"{reconciles:,.0f} reconciles", every)
        return self.moments[-1]

    def now(self) -> Moment:
        """Record and return a new point."""
        done, sent = self._reconciles(), self._endpoint.sequence - self._sequence
        self.moments.append(Moment(time.monotonic() - self._begun, done, sent, Usage.of(self._pid)))
        return self.moments[-1]
