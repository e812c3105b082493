"""Lease renewal and expiry, measured only with local clocks."""

from __future__ import annotations

from collections.abc import AsyncIterator
from datetime import timedelta

import pytest

from freehold.kube.client import KubeClient
from freehold.kube.errors import Unavailable
from freehold.kube.lease import Lease, LeaseObserver
from freehold.kube.objects import Object
from tests.harness.fakes.clock import ManualClock
from tests.harness.fakes.memory_kube import MemoryKube
from tests.harness.fakes.scripted_api import Store, client_for

pytestmark = pytest.mark.usefixtures("skipped_delays")

DURATION = timedelta(seconds=15)


@pytest.fixture
def store() -> Store:
    return Store()


@pytest.fixture
async def store_client(store: Store) -> AsyncIterator[KubeClient]:
    async with client_for(store.handle) as kube:
        yield kube


@pytest.fixture
def clock() -> ManualClock[float]:
    return ManualClock(1000.0)


@pytest.fixture
async def own_lease(store_client: KubeClient, clock: ManualClock[float]) -> Lease:
    lease = Lease(store_client, "ns", "member", "a", DURATION, clock=clock)
    await lease.renew()
    return lease


async def test_expiry_is_measured_from_before_renewal_request(clock: ManualClock[float]) -> None:
    kube = MemoryKube()
    kube.before_request = lambda *_: setattr(clock, "now", clock.now + 4)
    lease = Lease(kube, "ns", "member", "a", DURATION, clock=clock)
    await lease.renew()
    assert lease.expires == clock.now + 11


async def test_holder_recreates_deleted_lease(own_lease: Lease, store: Store) -> None:
    store.objects.clear()
    await own_lease.renew()
    assert store.objects["member"]["spec"]["holderIdentity"] == "a"


async def test_lease_expires_when_observed_unchanged_for_its_duration(
    own_lease: Lease, store: Store, clock: ManualClock[float]
) -> None:
    observer = LeaseObserver(clock)
    for _ in range(2):
        await own_lease.renew()
        observed = Object(store.objects["member"])
        clock.now += 1000  # Time before the first observation does not count.
        assert not observer.expired(observed)
        clock.now += 15
        assert not observer.expired(observed)
        clock.now += 0.5
        assert observer.expired(observed)


async def test_renewal_with_lost_response_is_recognized(
    own_lease: Lease, store: Store, clock: ManualClock[float]
) -> None:
    store.down = True
    clock.now += 5
    with pytest.raises(Unavailable):
        await own_lease.renew()
    assert own_lease.expires == clock.now + 10
    store.down = False
    store.objects["member"]["metadata"]["resourceVersion"] = "99"
    await own_lease.renew()
    assert own_lease.expires == clock.now + 15


async def test_release_deletes_lease(own_lease: Lease, store: Store, clock: ManualClock[float]) -> None:
    await own_lease.release()
    assert own_lease.expires < clock.now
    assert not store.objects
