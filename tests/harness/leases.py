"""The history of Leases, for the judge of placement."""

from __future__ import annotations

import asyncio
import time
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager

from freehold.kube.client import KubeClient
from freehold.kube.objects import LEASES, Object
from freehold.kube.reflector import Reflector
from freehold.placement import ShardAssignment
from tests.harness.placement import Sighted


def latest(history: Sequence[Sighted], controller: str) -> ShardAssignment:
    """The assignment of a controller as it was seen last; all is free before the first."""
    return next(
        (ShardAssignment.from_lease(lease) for _, lease in reversed(history) if lease.name == controller),
        ShardAssignment(),
    )


@asynccontextmanager
async def recorded(kube: KubeClient, namespace: str) -> AsyncIterator[list[Sighted]]:
    """Every version of the Leases in a namespace, as it comes."""
    history: list[Sighted] = []

    def note(_before: Object | None, after: Object | None) -> None:
        if after is not None:
            history.append((time.time(), after))

    leases = Reflector(kube, LEASES, namespace=namespace, on_change=note)
    watching = asyncio.create_task(leases.run())
    try:
        await leases.synced.wait()
        yield history
    finally:
        # Not awaited: the client is to close the watch's connection, whose own goodbye by TLS could outlast the loop.
        watching.cancel()
