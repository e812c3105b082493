"""A clock that tests advance manually."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Generic, TypeVar

Time = TypeVar("Time")


@dataclass
class ManualClock(Generic[Time]):
    """A callable that returns `now`, in seconds or as a datetime."""

    now: Time

    def __call__(self) -> Time:
        return self.now
