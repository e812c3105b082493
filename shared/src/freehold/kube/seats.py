"""Seats: how many requests to the API server are under way at a time.

The server's priority and fairness sees one client in us. Work for a tenant who has applied thousands would fill its
queue and our event loop, where each step of everybody else's work would wait behind it; so it waits here instead.
"""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, nullcontext
from weakref import WeakValueDictionary

from freehold import urgency
from freehold.kinds.resource import GroupResource
from freehold.kube.objects import LEASES

OF_A_TENANT = 4
"""Requests of one urgency for one tenant. With answers in 20 ms, that is more than a process has the time for."""

LISTS_OF_A_TENANT = 2
"""Of whatever urgency. They take none of those seats, since they may have to wait for one of the following."""

LISTS = 8
"""Many lists at once, as at the start of a process, would only be answered with 429."""


class Seats:
    """The seats of one client."""

    def __init__(self) -> None:
        self._lists = asyncio.Semaphore(LISTS)
        self._tenants: WeakValueDictionary[tuple[float | None, str], asyncio.Semaphore] = WeakValueDictionary()

    @asynccontextmanager
    async def taken(self, path: GroupResource, *, listing: bool) -> AsyncIterator[None]:
        """Wait until the present task may make a request.

        Args:
            path: resource type.
            listing: whether it asks for a page of a list.
        """
        # Who waited for a Lease behind others would lose it.
        if path == LEASES:
            yield
            return
        async with self._of_tenant(listing=listing) or nullcontext(), self._lists if listing else nullcontext():
            yield

    def _of_tenant(self, *, listing: bool) -> asyncio.Semaphore | None:
        asking = urgency.present()
        if not asking.tenant:
            return None
        rank, seats = (None, LISTS_OF_A_TENANT) if listing else (asking.rank, OF_A_TENANT)
        return self._tenants.setdefault((rank, asking.tenant), asyncio.Semaphore(seats))
