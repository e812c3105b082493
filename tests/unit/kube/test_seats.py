"""Seats: requests that hang, or are many, hold up those of their own tenant and urgency alone."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator

import pytest

from freehold import urgency
from freehold.kinds.resource import ResourceType
from freehold.kube.objects import LEASES, SECRETS
from freehold.kube.seats import (
    MAX_LISTS,
    MAX_LISTS_PER_TENANT,
    MAX_PERMIT_SECONDS,
    MAX_REQUESTS_PER_TENANT,
    RequestLimiter,
)
from tests.harness.virtual_time import Loop

MANY = 50


class Requests:
    """Requests that get no answer."""

    def __init__(self) -> None:
        self._seats = RequestLimiter()
        self.tasks: list[asyncio.Task[None]] = []
        self.sent = 0

    async def make(self, tenant: str, rank: int = 1, path: ResourceType = SECRETS, *, listing: bool = False) -> int:
        """How many of many go out."""

        async def request() -> None:
            async with self._seats.acquire(path, listing=listing):
                self.sent += 1
                await asyncio.Event().wait()

        before = self.sent
        with urgency.use_priority(rank, tenant):
            self.tasks += [asyncio.create_task(request()) for _ in range(MANY)]
        await asyncio.sleep(0)
        return self.sent - before


@pytest.fixture
async def requests(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Requests]:
    monkeypatch.setattr("freehold.kube.seats.MAX_PERMIT_SECONDS", 3600)
    requests = Requests()
    yield requests
    for task in requests.tasks:
        task.cancel()


async def test_a_flood_takes_no_seat_from_another_tenant_nor_from_an_edit(requests: Requests) -> None:
    sent = [await requests.make(*asking) for asking in (("a", 1), ("a", 1), ("b", 1), ("a", 0))]
    assert sent == [MAX_REQUESTS_PER_TENANT, 0, MAX_REQUESTS_PER_TENANT, MAX_REQUESTS_PER_TENANT]


async def test_a_request_that_is_cancelled_leaves_its_seat_to_the_next(requests: Requests) -> None:
    await requests.make("a")
    requests.tasks[0].cancel()
    await asyncio.wait(requests.tasks[:1])
    assert requests.sent == MAX_REQUESTS_PER_TENANT + 1


async def test_one_tenants_lists_leave_seats_for_those_of_others_and_for_its_other_requests(requests: Requests) -> None:
    for rank in range(5):
        await requests.make("a", rank, listing=True)
    assert await requests.make("", listing=True) == MAX_LISTS - MAX_LISTS_PER_TENANT > 0
    assert await requests.make("a") == MAX_REQUESTS_PER_TENANT


async def test_leases_and_what_is_no_tenants_wait_for_nothing(requests: Requests) -> None:
    assert await requests.make("a", path=LEASES, listing=True) == await requests.make("") == MANY


def test_requests_that_hang_give_their_seats_up_and_do_so_once() -> None:
    requests = Requests()
    with asyncio.Runner(loop_factory=Loop) as runner:
        runner.run(requests.make("a"))
        runner.run(asyncio.sleep(1.2 * MAX_PERMIT_SECONDS))
        requests.tasks[0].cancel()
        runner.run(asyncio.sleep(0.2 * MAX_PERMIT_SECONDS))
        assert requests.sent == 2 * MAX_REQUESTS_PER_TENANT
