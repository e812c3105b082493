"""Lease-based locks: mutual exclusion between processes, and recovery after the holder is killed."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from freehold.api.annotations import LOCK_DATA_ANNOTATION
from freehold.kube.client import KubeClient
from freehold.kube.lease_lock import UNUSED_LEASE_TTL, LeaseLock
from freehold.kube.objects import Object
from tests.harness.fakes.clock import ManualClock
from tests.harness.fakes.scripted_api import Store, client_for, until

pytestmark = pytest.mark.usefixtures("skipped_delays")

DURATION = timedelta(seconds=15)
LEASE = "freehold-login-x"

START = datetime(2026, 11, 30, tzinfo=UTC)


class LockClient(LeaseLock):
    """A lock client whose API server time is controlled by the test."""

    def __init__(
        self, kube: KubeClient, instance: str, clock: ManualClock[datetime], duration: timedelta = DURATION
    ) -> None:
        super().__init__(kube, "ns", instance, duration)
        self._clock = clock

    @property
    def now(self) -> datetime:
        return self._clock.now


@pytest.fixture(autouse=True)
def _short_poll_interval(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("freehold.kube.lease_lock._POLL_INTERVAL", timedelta(seconds=0.005))


@pytest.fixture
def store() -> Store:
    return Store()


@pytest.fixture
async def kube(store: Store) -> AsyncIterator[KubeClient]:
    async with client_for(store.handle) as kube:
        yield kube


@pytest.fixture
def clock() -> ManualClock[datetime]:
    return ManualClock(START)


def ignore_annotation(_annotation: str) -> None:
    """Acquire the lock regardless of its annotation."""


async def test_lock_is_exclusive_and_passes_annotation_to_next_holder(
    kube: KubeClient, clock: ManualClock[datetime]
) -> None:
    holders: list[str] = []

    async def acquire(process: LeaseLock) -> None:
        async with process.lock("login-x", ignore_annotation) as lock:
            assert lock.annotation == str(len(holders) or "")
            holders.append("")
            await asyncio.sleep(0.02)
            assert lock.annotation == str(len(holders) - 1 or "")
            lock.annotation = str(len(holders))

    processes = [LockClient(kube, name, clock) for name in "abc"]
    await asyncio.gather(*(acquire(each) for each in processes for _ in range(2)))

    assert await processes[0].read_annotation("login-x") == "6"


async def test_annotation_check_can_abort_wait_without_writes(
    kube: KubeClient, clock: ManualClock[datetime], store: Store
) -> None:
    first, second = LockClient(kube, "a", clock), LockClient(kube, "b", clock)
    read = asyncio.Event()

    def check_annotation(annotation: str) -> None:
        read.set()
        if annotation:
            raise LookupError(annotation)

    async def wait() -> None:
        async with second.lock("login-x", check_annotation):
            raise AssertionError("it had a turn")

    async with first.lock("login-x", ignore_annotation) as lock:
        waiting = asyncio.create_task(wait())
        await read.wait()
        lock.annotation = "refused"

    with pytest.raises(LookupError, match="refused"):
        await waiting
    writes = store.version
    with pytest.raises(LookupError):
        await wait()
    assert store.version == writes


async def test_lock_of_killed_process_is_acquired_only_after_lease_expires(
    kube: KubeClient, clock: ManualClock[datetime], store: Store
) -> None:
    killed = LockClient(kube, "a", clock)
    await killed._acquire("login-x", ignore_annotation)
    reads = asyncio.Event()
    acquired = asyncio.Event()

    async def acquire() -> None:
        async with LockClient(kube, "b", clock).lock("login-x", lambda _: reads.set()):
            acquired.set()

    waiting = asyncio.create_task(acquire())
    for seconds in (0, 15):
        clock.now = START + timedelta(seconds=seconds)
        for _ in range(2):
            reads.clear()
            await reads.wait()
        assert not acquired.is_set()
    clock.now += timedelta(seconds=1)
    await waiting

    # A late release by the killed process must not release another holder's lock.
    async with LockClient(kube, "c", clock).lock("login-x", ignore_annotation):
        await killed._release("login-x", "late")
        assert store.objects[LEASE]["spec"]["holderIdentity"].startswith("c_")


async def test_held_lock_is_renewed(kube: KubeClient, clock: ManualClock[datetime], store: Store) -> None:
    async with LockClient(kube, "a", clock, timedelta(seconds=0.03)).lock("login-x", ignore_annotation):
        clock.now += timedelta(seconds=60)
        await until(lambda: store.objects[LEASE]["spec"]["renewTime"].startswith("2026-11-30T00:01"))


async def test_canceled_holder_releases_lock_immediately(
    kube: KubeClient, clock: ManualClock[datetime], store: Store
) -> None:
    acquired = asyncio.Event()

    async def hang() -> None:
        async with LockClient(kube, "a", clock).lock("login-x", ignore_annotation):
            acquired.set()
            await asyncio.Event().wait()

    hanging = asyncio.create_task(hang())
    await acquired.wait()
    hanging.cancel()
    with pytest.raises(asyncio.CancelledError):
        await hanging
    assert store.objects[LEASE]["spec"]["holderIdentity"] == ""


async def test_lock_expires_if_release_fails(kube: KubeClient, clock: ManualClock[datetime], store: Store) -> None:
    process = LockClient(kube, "a", clock)
    async with process.lock("login-x", ignore_annotation):
        store.down = True
    store.down = False
    assert store.objects[LEASE]["spec"]["holderIdentity"]

    clock.now += timedelta(seconds=16)
    async with process.lock("login-x", ignore_annotation):
        pass
    assert store.objects[LEASE]["spec"]["holderIdentity"] == ""


async def test_late_renewal_does_not_lose_annotation(
    kube: KubeClient, clock: ManualClock[datetime], store: Store, monkeypatch: pytest.MonkeyPatch
) -> None:
    read, late = kube.get, iter(["late"])

    async def get(*args: Any) -> Object:
        lease = await read(*args)
        if version := next(late, None):
            store.objects[LEASE]["metadata"]["resourceVersion"] = version
        return lease

    async with LockClient(kube, "a", clock).lock("login-x", ignore_annotation) as lock:
        lock.annotation = "refused"
        monkeypatch.setattr(kube, "get", get)

    assert store.objects[LEASE]["spec"]["holderIdentity"] == ""
    assert store.objects[LEASE]["metadata"]["annotations"][LOCK_DATA_ANNOTATION] == "refused"


async def test_release_times_out_if_server_does_not_respond(
    kube: KubeClient, clock: ManualClock[datetime], monkeypatch: pytest.MonkeyPatch
) -> None:
    async def hang(*_: object) -> None:
        await asyncio.Event().wait()

    async with (
        asyncio.timeout(5),
        LockClient(kube, "a", clock, timedelta(seconds=0.05)).lock("login-x", ignore_annotation),
    ):
        monkeypatch.setattr(kube, "get", hang)


@pytest.mark.parametrize(("age", "kept"), [(UNUSED_LEASE_TTL, True), (UNUSED_LEASE_TTL + timedelta(seconds=1), False)])
async def test_lease_unused_for_a_day_is_garbage_collected(
    kube: KubeClient, clock: ManualClock[datetime], store: Store, age: timedelta, kept: bool
) -> None:
    process = LockClient(kube, "a", clock)
    async with process.lock("login-x", ignore_annotation) as lock:
        lock.annotation = "old"
    assert store.objects[LEASE]["metadata"]["annotations"][LOCK_DATA_ANNOTATION] == "old"
    clock.now += age

    await process.delete_unused()

    assert (LEASE in store.objects) is kept
