"""Lease renewal and expiry, measured only with local clocks."""

from __future__ import annotations

from collections.abc import AsyncIterator
from datetime import timedelta

import pytest

from freehold.kube.client import KubeClient
from freehold.kube.errors import Unavailable
from freehold.kube.lease import Lease, LeaseObserver
from freehold.kube.objects import Object
from tests.harness.memory import MemoryKube
from tests.unit.kube.script import Store, client_of

pytestmark = pytest.mark.usefixtures("no_waiting")

DURATION = timedelta(seconds=15)


class Clock:
    def __init__(self) -> None:
        self.now = 1000.0

    def __call__(self) -> float:
        return self.now


@pytest.fixture
def store() -> Store:
    return Store()


@pytest.fixture
async def leases(store: Store) -> AsyncIterator[KubeClient]:
    async with client_of(store.handle) as kube:
        yield kube


@pytest.fixture
def clock() -> Clock:
    return Clock()


@pytest.fixture
async def mine(leases: KubeClient, clock: Clock) -> Lease:
    lease = Lease(leases, "ns", "member", "a", DURATION, clock=clock)
    await lease.renew()
    return lease


async def test_expiry_is_measured_from_before_renewal_request(clock: Clock) -> None:
    kube = MemoryKube()
    kube.before = lambda *_: setattr(clock, "now", clock.now + 4)
    mine = Lease(kube, "ns", "member", "a", DURATION, clock=clock)
    await mine.renew()
    assert mine.expires == clock.now + 11


async def test_holder_recreates_deleted_lease(mine: Lease, store: Store) -> None:
    store.objects.clear()
    await mine.renew()
    assert store.objects["member"]["spec"]["holderIdentity"] == "a"


async def test_lease_expires_when_observed_unchanged_for_its_duration(mine: Lease, store: Store, clock: Clock) -> None:
    sightings = LeaseObserver(clock)
    for _ in range(2):
        await mine.renew()
        seen = Object(store.objects["member"])
        clock.now += 1000  # Time before the first observation does not count.
        assert not sightings.expired(seen)
        clock.now += 15
        assert not sightings.expired(seen)
        clock.now += 0.5
        assert sightings.expired(seen)


async def test_renewal_with_lost_response_is_recognized(mine: Lease, store: Store, clock: Clock) -> None:
    store.down = True
    clock.now += 5
    with pytest.raises(Unavailable):
        await mine.renew()
    assert mine.expires == clock.now + 10
    store.down = False
    store.objects["member"]["metadata"]["resourceVersion"] = "99"
    await mine.renew()
    assert mine.expires == clock.now + 15


async def test_release_deletes_lease(mine: Lease, store: Store, clock: Clock) -> None:
    await mine.release()
    assert mine.expires < clock.now
    assert not store.objects
