"""Shards held by this replica and the reconciles running in them.

Reconciles start only in open shards. A shard that is moving to another replica is closed and drains, so its running
reconciles can finish. The reconciles of a lost shard are aborted.
"""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable, Mapping
from contextlib import asynccontextmanager

from prometheus_client import Gauge

from freehold import tenure
from freehold.metrics import REGISTRY
from freehold.tenure import Tenure

_HELD = Gauge("freehold_partitions", "Partitions that this process holds, of its domain's 64.", registry=REGISTRY)

Moved = Callable[[frozenset[int], frozenset[int]], None]
"""Callback that receives the opened shards and the closed shards."""


class NotActive(Exception):
    """Another process may be working on the same key, so no further request may be sent."""


class Partitions:
    """Shards held by one replica.

    Attributes:
        held: Epoch of each held shard.
        open: Held shards in which reconciles may start.
    """

    def __init__(self, drained: Callable[[], None]) -> None:
        """Create an empty set.

        Args:
            on_drained: Called when the last reconcile in a closed shard has ended.
        """
        self.held: Mapping[int, int] = {}
        self.open: frozenset[int] = frozenset()
        self._listeners: list[Moved] = []
        self._drained = drained
        self._passes: dict[asyncio.Timeout, Tenure] = {}

    @property
    def busy(self) -> frozenset[int]:
        """Shards with a running reconcile."""
        return frozenset(each.partition for each in self._passes.values())

    @property
    def overdue(self) -> float:
        """Longest time, in seconds, that a reconcile has kept running after it was aborted."""
        now = asyncio.get_running_loop().time()
        return max((now - aborted for each in self._passes if (aborted := each.when()) is not None), default=0.0)

    def listen(self, moved: Moved) -> None:
        """Register a callback for shards being opened or closed."""
        self._listeners.append(moved)

    def holds(self, held: Tenure) -> bool:
        """Return True if the fencing token is still valid."""
        return self.held.get(held.partition) == held.epoch

    def hold(self, held: Mapping[int, int], wanted: frozenset[int]) -> None:
        """Replace the held shards and their epochs. Held shards that are not desired drain."""
        unbroken = {each for each in self.open if held.get(each) == self.held[each]}
        before, self.held, self.open = self.open, held, frozenset(held.keys() & wanted)
        _HELD.set(len(held))
        for deadline, by in self._passes.items():
            if not self.holds(by) and deadline.when() is None:
                deadline.reschedule(asyncio.get_running_loop().time())
        if not before == self.open == unbroken:
            for moved in self._listeners:
                moved(self.open - unbroken, before - self.open)

    def drain(self, *, but: frozenset[int] = frozenset()) -> None:
        """Close all shards except those in `keep`."""
        self.hold(self.held, self.open & but)

    def abort(self) -> None:
        """Drop all shards and abort their reconciles."""
        self.hold({}, frozenset())

    @asynccontextmanager
    async def passing(self, partition: int) -> AsyncIterator[None]:
        """Run a reconcile in an open shard, which is not released until the context exits.

        Raises:
            NotActive: The reconcile was canceled because the shard was lost.
        """
        deadline, by = asyncio.timeout(None), Tenure(partition, self.held[partition])
        self._passes[deadline] = by
        try:
            with tenure.under(by):
                async with deadline:
                    yield
        except TimeoutError:
            if not deadline.expired():
                raise
            raise NotActive(f"it was aborted, since this process holds partition {partition} no longer") from None
        finally:
            del self._passes[deadline]
            if partition not in self.open and partition not in self.busy:
                self._drained()
