"""Records the history of Leases, for checks of shard ownership."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager

from freehold.base.clock import unix_time
from freehold.kube.client import KubeClient
from freehold.kube.informer import Reflector
from freehold.kube.objects import LEASES, Object
from freehold.kube.sharding import ShardAssignment
from tests.harness.shard_ownership import LeaseVersion


def latest_assignment(history: Sequence[LeaseVersion], controller: str) -> ShardAssignment:
    """Return a controller's last observed assignment, or an empty one if there is none."""
    return next(
        (ShardAssignment.from_lease(lease) for _, lease in reversed(history) if lease.name == controller),
        ShardAssignment(),
    )


@asynccontextmanager
async def record_leases(kube: KubeClient, namespace: str) -> AsyncIterator[list[LeaseVersion]]:
    """Yield a list that collects every version of the Leases in a namespace."""
    history: list[LeaseVersion] = []

    def on_change(_before: Object | None, after: Object | None) -> None:
        if after is not None:
            history.append((unix_time(), after))

    leases = Reflector(kube, LEASES, namespace=namespace, on_change=on_change)
    watch_task = asyncio.create_task(leases.run())
    try:
        await leases.synced.wait()
        yield history
    finally:
        # Not awaited: the client must close the watch's connection, whose own TLS shutdown could outlast the loop.
        watch_task.cancel()
