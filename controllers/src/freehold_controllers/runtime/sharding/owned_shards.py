"""Shards held by this replica and the reconciles running in them.

Reconciles start only in open shards. A shard that is moving to another replica is closed and drains, so its running
reconciles can finish. The reconciles of a lost shard are aborted. A shard that was taken from a killed replica is open
at once, but nothing may be written in it until the last requests of that replica have arrived.
"""

from __future__ import annotations

import asyncio
import math
from collections.abc import AsyncIterator, Callable, Mapping
from contextlib import asynccontextmanager

from prometheus_client import Gauge

from freehold.base import context
from freehold.base.context import FencingToken
from freehold.telemetry.metrics import REGISTRY

_SHARDS_OWNED = Gauge(
    "freehold_shards_owned",
    "Shards that this replica owns, out of the 64 of a controller.",
    ["controller"],
    registry=REGISTRY,
)

ShardListener = Callable[[frozenset[int], frozenset[int]], None]
"""Callback that receives the opened shards and the closed shards."""


class NotActive(Exception):
    """Another process may be working on the same key, so no further request may be sent."""


class OwnedShards:
    """Shards of one replica. `held` maps each to its epoch, and `open` has those in which reconciles may start."""

    def __init__(self, controller: str, on_drained: Callable[[], None]) -> None:
        """`on_drained` is called when the last reconcile in a closed shard has ended."""
        self.held: Mapping[int, int] = {}
        self.open: frozenset[int] = frozenset()
        self._controller = controller
        self._gauge = _SHARDS_OWNED.labels(controller)
        self._listeners: list[ShardListener] = []
        self._on_drained = on_drained
        self._reconciles: dict[asyncio.Timeout, FencingToken] = {}
        self._writable_at: dict[int, float] = {}

    @property
    def busy(self) -> frozenset[int]:
        """Shards with a running reconcile."""
        return frozenset(each.shard for each in self._reconciles.values())

    @property
    def retained(self) -> frozenset[int]:
        """Shards that must not be released yet. The next owner would not know of a reconcile or a write delay."""
        return self.busy | {each for each in self._writable_at if self.write_delay(each)}

    def delay_writes(self, shard: int, seconds: float) -> None:
        """Allow no writes in a shard for this long, even if it is lost and acquired again meanwhile."""
        self._writable_at[shard] = max(self.writable_at(shard), asyncio.get_running_loop().time() + seconds)

    def writable_at(self, shard: int) -> float:
        """Return the monotonic time at which the latest write delay of a shard ends, or minus infinity."""
        return self._writable_at.get(shard, -math.inf)

    def write_delay(self, shard: int) -> float:
        """Return the seconds until writes are allowed in a shard, or 0."""
        return max(0.0, self.writable_at(shard) - asyncio.get_running_loop().time())

    @property
    def abort_overrun(self) -> float:
        """Longest time, in seconds, that a reconcile has kept running after it was aborted."""
        now = asyncio.get_running_loop().time()
        return max((now - aborted for each in self._reconciles if (aborted := each.when()) is not None), default=0.0)

    def add_listener(self, listener: ShardListener) -> None:
        """Register a callback for shards being opened or closed."""
        self._listeners.append(listener)

    def holds(self, token: FencingToken) -> bool:
        """Return True if the fencing token is still valid."""
        return self.held.get(token.shard) == token.epoch

    def update(self, held: Mapping[int, int], desired: frozenset[int]) -> None:
        """Replace the held shards and their epochs. Held shards that are not desired drain."""
        retained = {each for each in self.open if held.get(each) == self.held[each]}
        before, self.held, self.open = self.open, held, frozenset(held.keys() & desired)
        self._gauge.set(len(held))
        for deadline, token in self._reconciles.items():
            if not self.holds(token) and deadline.when() is None:
                deadline.reschedule(asyncio.get_running_loop().time())
        if not before == self.open == retained:
            for listener in self._listeners:
                listener(self.open - retained, before - self.open)

    def drain(self, *, keep: frozenset[int] = frozenset()) -> None:
        """Close all shards except those in `keep`."""
        self.update(self.held, self.open & keep)

    def abort(self) -> None:
        """Drop all shards and abort their reconciles."""
        self.update({}, frozenset())

    @asynccontextmanager
    async def reconciling(self, shard: int) -> AsyncIterator[None]:
        """Run a reconcile in an open shard, which is not released until the context exits.

        Raises:
            NotActive: The reconcile was canceled because the shard was lost.
        """
        deadline, token = asyncio.timeout(None), FencingToken(shard, self.held[shard], self._controller)
        self._reconciles[deadline] = token
        try:
            with context.use_fencing_token(token):
                async with deadline:
                    yield
        except TimeoutError:
            if not deadline.expired():
                raise
            raise NotActive(f"this replica no longer owns shard {shard}") from None
        finally:
            del self._reconciles[deadline]
            if shard not in self.open and shard not in self.busy:
                self._on_drained()
