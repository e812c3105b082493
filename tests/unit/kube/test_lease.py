"""The Lease: how long it lasts, judged by clocks of our own alone."""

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


async def test_it_lasts_from_before_its_renewal_was_sent(clock: Clock) -> None:
    kube = MemoryKube()
    kube.before = lambda *_: setattr(clock, "now", clock.now + 4)
    mine = Lease(kube, "ns", "member", "a", DURATION, clock=clock)
    await mine.renew()
    assert mine.expires == clock.now + 11


async def test_the_holder_recreates_its_deleted_lease(mine: Lease, store: Store) -> None:
    store.objects.clear()
    await mine.renew()
    assert store.objects["member"]["spec"]["holderIdentity"] == "a"


async def test_it_expires_when_it_has_not_changed_for_its_duration_in_the_observers_eyes(
    mine: Lease, store: Store, clock: Clock
) -> None:
    sightings = LeaseObserver(clock)
    for _ in range(2):
        await mine.renew()
        seen = Object(store.objects["member"])
        clock.now += 1000  # not looked at in the meantime: that proves nothing
        assert not sightings.expired(seen)
        clock.now += 15
        assert not sightings.expired(seen)
        clock.now += 0.5
        assert sightings.expired(seen)


async def test_a_renewal_whose_answer_was_lost_is_recognised(mine: Lease, store: Store, clock: Clock) -> None:
    store.down = True
    clock.now += 5
    with pytest.raises(Unavailable):
        await mine.renew()
    assert mine.expires == clock.now + 10
    store.down = False
    store.objects["member"]["metadata"]["resourceVersion"] = "99"
    await mine.renew()
    assert mine.expires == clock.now + 15


async def test_release_leaves_nothing_behind(mine: Lease, store: Store, clock: Clock) -> None:
    await mine.release()
    assert mine.expires < clock.now
    assert not store.objects
