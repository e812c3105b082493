from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, ExitStack, asynccontextmanager
from weakref import WeakValueDictionary

from freehold import urgency
from freehold.kinds.resource import ResourceType
from freehold.kube.objects import LEASES

MAX_REQUESTS_PER_TENANT = 4
"""Concurrent requests per tenant and priority. At 20 ms per response, this is more than one process can handle."""

MAX_PERMIT_SECONDS = 0.5
"""Time after which a request stops counting against its tenant, so that a few requests that hang, for example on a
third-party webhook, do not block the tenant.
"""

MAX_LISTS_PER_TENANT = 2
"""Concurrent lists per tenant, at any priority. They have their own limit because they may wait for `MAX_LISTS`."""

MAX_LISTS = 8
"""Concurrent lists per client. More, as at startup, would only be rejected with 429."""


class RequestLimiter:
    """Limits concurrent requests to the API server, per tenant.

    API Priority and Fairness sees Freehold as one client. A tenant that applies thousands of resources would fill both
    the server's queue and the event loop and delay all other tenants, so its requests wait here instead.
    """

    def __init__(self) -> None:
        self._lists = asyncio.Semaphore(MAX_LISTS)
        self._tenants: WeakValueDictionary[tuple[float | None, str], asyncio.Semaphore] = WeakValueDictionary()

    @asynccontextmanager
    async def acquire(self, path: ResourceType, *, listing: bool) -> AsyncIterator[None]:
        """Wait until the current task may send a request. `listing` is true for a request for a page of a list."""
        priority = urgency.current_priority()
        async with AsyncExitStack() as stack:
            # Lease requests are never limited, because waiting could lose the Lease.
            if path != LEASES and priority.tenant:
                rank, count = (None, MAX_LISTS_PER_TENANT) if listing else (priority.rank, MAX_REQUESTS_PER_TENANT)
                tenant_limit = self._tenants.setdefault((rank, priority.tenant), asyncio.Semaphore(count))
                await stack.enter_async_context(tenant_limit if listing else _expiring_permit(tenant_limit))
            if path != LEASES and listing:
                await stack.enter_async_context(self._lists)
            yield


@asynccontextmanager
async def _expiring_permit(semaphore: asyncio.Semaphore) -> AsyncIterator[None]:
    await semaphore.acquire()
    with ExitStack() as stack:
        stack.callback(semaphore.release)
        stack.callback(asyncio.get_running_loop().call_later(MAX_PERMIT_SECONDS, stack.close).cancel)
        yield
