"""Request limiter: hanging or numerous requests delay only requests of the same tenant and priority."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator

import pytest

from freehold.api.resource import ResourceType
from freehold.base import context
from freehold.kube.objects import LEASES, SECRETS
from freehold.kube.transport import (
    MAX_LISTS,
    MAX_LISTS_PER_TENANT,
    MAX_PERMIT_SECONDS,
    MAX_REQUESTS_PER_TENANT,
    RequestLimiter,
)

REQUEST_COUNT = 50


class HangingRequests:
    """Requests that never get a response."""

    def __init__(self) -> None:
        self._limiter = RequestLimiter()
        self.tasks: list[asyncio.Task[None]] = []
        self.sent = 0

    async def start(
        self, tenant: str, priority: int = 1, path: ResourceType = SECRETS, *, listing: bool = False
    ) -> int:
        """Start `REQUEST_COUNT` requests and return how many were admitted."""

        async def request() -> None:
            async with self._limiter.acquire(path, listing=listing):
                self.sent += 1
                await asyncio.Event().wait()

        before = self.sent
        with context.use_priority(priority, tenant):
            self.tasks += [asyncio.create_task(request()) for _ in range(REQUEST_COUNT)]
        await asyncio.sleep(0)
        return self.sent - before


@pytest.fixture
async def requests(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[HangingRequests]:
    monkeypatch.setattr("freehold.kube.transport.MAX_PERMIT_SECONDS", 3600)
    requests = HangingRequests()
    yield requests
    for task in requests.tasks:
        task.cancel()


async def test_flood_does_not_block_other_tenant_or_priority(requests: HangingRequests) -> None:
    sent = [await requests.start(*sender) for sender in (("a", 1), ("a", 1), ("b", 1), ("a", 0))]
    assert sent == [MAX_REQUESTS_PER_TENANT, 0, MAX_REQUESTS_PER_TENANT, MAX_REQUESTS_PER_TENANT]


async def test_canceled_request_frees_its_seat(requests: HangingRequests) -> None:
    await requests.start("a")
    requests.tasks[0].cancel()
    await asyncio.wait(requests.tasks[:1])
    assert requests.sent == MAX_REQUESTS_PER_TENANT + 1


async def test_lists_of_one_tenant_do_not_block_other_lists_or_its_own_requests(requests: HangingRequests) -> None:
    for priority in range(5):
        await requests.start("a", priority, listing=True)
    assert await requests.start("", listing=True) == MAX_LISTS - MAX_LISTS_PER_TENANT > 0
    assert await requests.start("a") == MAX_REQUESTS_PER_TENANT


async def test_lease_requests_and_requests_without_tenant_are_not_limited(requests: HangingRequests) -> None:
    assert await requests.start("a", path=LEASES, listing=True) == await requests.start("") == REQUEST_COUNT


def test_hanging_request_releases_its_seat_exactly_once() -> None:
    requests = HangingRequests()
    with asyncio.Runner() as runner:
        runner.run(requests.start("a"))
        runner.run(asyncio.sleep(1.2 * MAX_PERMIT_SECONDS))
        requests.tasks[0].cancel()
        runner.run(asyncio.sleep(0.2 * MAX_PERMIT_SECONDS))
        assert requests.sent == 2 * MAX_REQUESTS_PER_TENANT
