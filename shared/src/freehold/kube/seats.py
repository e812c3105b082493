from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, ExitStack, asynccontextmanager
from weakref import WeakValueDictionary

from freehold import urgency
from freehold.kinds.resource import GroupResource
from freehold.kube.objects import LEASES

OF_A_TENANT = 4
"""Concurrent requests per tenant and priority. At 20 ms per response, this is more than one process can handle."""

LONGEST = 0.5
"""Time after which a request stops counting against its tenant, so that a few requests that hang, for example on a
third-party webhook, do not block the tenant.
"""

LISTS_OF_A_TENANT = 2
"""Concurrent lists per tenant, at any priority. They have their own limit because they may wait for `MAX_LISTS`."""

LISTS = 8
"""Concurrent lists per client. More, as at startup, would only be rejected with 429."""


class Seats:
    """Limits concurrent requests to the API server, per tenant.

    API Priority and Fairness sees Freehold as one client. A tenant that applies thousands of resources would fill both
    the server's queue and the event loop and delay all other tenants, so its requests wait here instead.
    """

    def __init__(self) -> None:
        self._lists = asyncio.Semaphore(LISTS)
        self._tenants: WeakValueDictionary[tuple[float | None, str], asyncio.Semaphore] = WeakValueDictionary()

    @asynccontextmanager
    async def taken(self, path: GroupResource, *, listing: bool) -> AsyncIterator[None]:
        """Wait until the current task may send a request. `listing` is true for a request for a page of a list."""
        asking = urgency.present()
        async with AsyncExitStack() as seats:
            # Lease requests are never limited, because waiting could lose the Lease.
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
