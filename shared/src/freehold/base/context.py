"""Context variables of the current task: its fencing token, its priority and its worker.

The fencing token names the shard and epoch under which a reconcile may act. The priority lets user-initiated work go
ahead of periodic resyncs wherever both wait. Shared work has the highest priority of the tasks that wait for it.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from contextvars import Context, ContextVar
from dataclasses import dataclass, field
from typing import TypeVar

_T = TypeVar("_T")


@contextmanager
def use_value(variable: ContextVar[_T], value: _T) -> Iterator[None]:
    """Set a context variable for the duration of the context."""
    token = variable.set(value)
    try:
        yield
    finally:
        variable.reset(token)


@dataclass(frozen=True, slots=True)
class FencingToken:
    """One replica's uninterrupted ownership of a shard of a `controller`, taken at `epoch`. See `ShardOwner`."""

    shard: int
    epoch: int
    controller: str = ""


_fencing_token: ContextVar[FencingToken | None] = ContextVar("freehold_fencing_token", default=None)


def current_fencing_token() -> FencingToken | None:
    """Return the fencing token of the current task, or None if the task is not tied to a shard."""
    return _fencing_token.get()


def use_fencing_token(fencing_token: FencingToken | None) -> AbstractContextManager[None]:
    """Set the fencing token of the current task for the duration of the context."""
    return use_value(_fencing_token, fencing_token)


@dataclass(slots=True, eq=False)
class PriorityContext:
    """Priority of a unit of work. Lower ranks go first, and tenants (namespaces) of equal rank alternate."""

    rank: float = 0
    tenant: str = ""
    observers: set[Callable[[], None]] = field(default_factory=set, repr=False)
    """Functions that are called after the rank or tenant has changed."""

    def raise_to(self, other: PriorityContext) -> None:
        """Adopt the rank and tenant of `other` if it has a higher priority.

        Work for several tenants of equal rank has no tenant, so it does not wait behind the backlog of one.
        """
        if other.rank < self.rank:
            self.rank, self.tenant = other.rank, other.tenant
        elif other.rank == self.rank and self.tenant not in ("", other.tenant):
            self.tenant = ""
        else:
            return
        for observer in self.observers:
            observer()


_DEFAULT_PRIORITY = PriorityContext()
_priority: ContextVar[PriorityContext] = ContextVar("freehold_priority")


def current_priority() -> PriorityContext:
    """Return the priority of the current task."""
    return _priority.get(_DEFAULT_PRIORITY)


def use_priority(rank: float, tenant: str = "") -> AbstractContextManager[None]:
    """Set the rank and tenant of the current task for the duration of the context."""
    return use_value(_priority, PriorityContext(rank, tenant))


_release_worker: ContextVar[Callable[[], None]] = ContextVar("freehold_release_worker", default=lambda: None)


def release_worker() -> None:
    """Offer the worker of the current task to other work, because the task waits for a read that another started."""
    _release_worker.get()()


def use_worker(release: Callable[[], None]) -> AbstractContextManager[None]:
    """Set the function that `release_worker` calls for the duration of the context."""
    return use_value(_release_worker, release)


def new_shared_priority() -> tuple[PriorityContext, Context]:
    """Return the lowest priority and a task context that uses it. Tasks that wait for the shared work raise it."""
    priority, context = PriorityContext(math.inf), Context()
    context.run(_priority.set, priority)
    return priority, context
