"""Context variables of the current task: its fencing token and its priority.

The fencing token names the shard and epoch under which a reconcile may act. The priority lets user-initiated work go
ahead of periodic resyncs wherever both wait. Shared work has the highest priority of the tasks that wait for it.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Tenure:
    """One replica's uninterrupted ownership of a shard.

    Attributes:
        partition: Shard number.
        epoch: Epoch at which the replica took the shard. See `ShardOwner`.
    """

    partition: int
    epoch: int


_present: ContextVar[Tenure | None] = ContextVar("freehold_tenure", default=None)


def present() -> Tenure | None:
    """Return the fencing token of the current task, or None if the task is not tied to a shard."""
    return _present.get()


@contextmanager
def under(tenure: Tenure) -> Iterator[None]:
    """Set the fencing token of the current task for the duration of the context."""
    token = _present.set(tenure)
    try:
        yield
    finally:
        _present.reset(token)
