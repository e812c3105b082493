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
class FencingToken:
    """One replica's uninterrupted ownership of a shard.

    Attributes:
        partition: Shard number.
        epoch: Epoch at which the replica took the shard. See `ShardOwner`.
    """

    partition: int
    epoch: int


_fencing_token: ContextVar[FencingToken | None] = ContextVar("freehold_tenure", default=None)


def current_fencing_token() -> FencingToken | None:
    """Return the fencing token of the current task, or None if the task is not tied to a shard."""
    return _fencing_token.get()


@contextmanager
def use_fencing_token(fencing_token: FencingToken) -> Iterator[None]:
    """Set the fencing token of the current task for the duration of the context."""
    token = _fencing_token.set(fencing_token)
    try:
        yield
    finally:
        _fencing_token.reset(token)
