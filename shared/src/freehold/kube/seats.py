"""Seats: how many requests to the API server are under way at a time.

The server's priority and fairness sees one client in us. Work for a tenant who has applied thousands would fill its
queue and our event loop, where each step of everybody else's work would wait behind it; so it waits here instead.
"""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, ExitStack, asynccontextmanager
from weakref import WeakValueDictionary

from freehold import urgency
from freehold.kinds.resource import GroupResource
from freehold.kube.objects import LEASES

OF_A_TENANT = 4
"""Requests of one urgency for one tenant. With answers in 20 ms, that is more than a process has the time for."""

LONGEST = 0.5
"""Seconds for which a request keeps one of these: a few that hang, as on somebody's webhook, mustn't stop a tenant."""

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
        asking = urgency.present()
        async with AsyncExitStack() as seats:
            # Who waited for a Lease behind others would lose it.
            if path != LEASES and asking.tenant:
                rank, count = (None, LISTS_OF_A_TENANT) if listing else (asking.rank, OF_A_TENANT)
                own = self._tenants.setdefault((rank, asking.tenant), asyncio.Semaphore(count))
                await seats.enter_async_context(own if listing else _for_a_while(own))
            if path != LEASES and listing:
                await seats.enter_async_context(self._lists)
            yield


@asynccontextmanager
async def _for_a_while(seats: asyncio.Semaphore) -> AsyncIterator[None]:
    await seats.acquire()
    with ExitStack() as once:
        once.callback(seats.release)
        once.callback(asyncio.get_running_loop().call_later(LONGEST, once.close).cancel)
        yield
