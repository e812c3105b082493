from __future__ import annotations

import math
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import Context, ContextVar
from dataclasses import dataclass


@dataclass(slots=True, eq=False)
class Urgency:
    """Priority and tenant of a unit of work.

    Attributes:
        rank: Lower ranks are served first. Work of unknown priority has rank 0.
        tenant: Namespace that the work is done for. Tenants of equal rank are served in rotation.
    """

    rank: float = 0
    tenant: str = ""

    def raise_to(self, other: Urgency) -> None:
        """Adopt the rank and tenant of `other` if it has a higher priority."""
        if other.rank < self.rank:
            self.rank, self.tenant = other.rank, other.tenant


_UNKNOWN = Urgency()
_present: ContextVar[Urgency] = ContextVar("freehold_urgency")


def present() -> Urgency:
    """Return the priority of the current task."""
    return _present.get(_UNKNOWN)


@contextmanager
def ranked(rank: float, tenant: str = "") -> Iterator[None]:
    """Set the rank and tenant of the current task for the duration of the context."""
    token = _present.set(Urgency(rank, tenant))
    try:
        yield
    finally:
        _present.reset(token)


def shared() -> tuple[Urgency, Context]:
    """Return the lowest priority and a task context that uses it. Tasks that wait for the shared work raise it."""
    urgency, context = Urgency(math.inf), Context()
    context.run(_present.set, urgency)
    return urgency, context
