"""Tests that Events, Leases and reflectors pass a real API server's validation and RBAC."""

from __future__ import annotations

import asyncio
from datetime import UTC, datetime, timedelta

import pytest

from freehold.kube import lease
from freehold.kube.client import KubeClient
from freehold.kube.errors import NotFound
from freehold.kube.events import EventRecorder
from freehold.kube.informer import Reflector
from freehold.kube.objects import EVENTS, LEASES, SECRETS
from freehold_devstack.cluster.controlplane import ControlPlane
from tests.harness.fakes.scripted_api import until

DEADLINE = 30.0


async def test_events_and_series_are_accepted(kube: KubeClient, namespace: str) -> None:
    regarding = await kube.create(SECRETS, {"metadata": {"name": "s"}}, namespace)
    now = [datetime.now(UTC)]
    recorder = EventRecorder(kube, "freehold-test", "pod-1", clock=lambda: now[0])
    writing = asyncio.create_task(recorder.run())
    for _ in range(3):
        recorder.record(regarding, "Warning", "Failed", "x" * 5000)
        now[0] += timedelta(minutes=3)
    await recorder.flush(timedelta(seconds=10))
    writing.cancel()
    events = await kube.list_all(EVENTS, namespace)
    assert [(each.raw["reason"], each.raw["series"]["count"]) for each in events] == [("Failed", 3)]
    assert events[0].raw["regarding"]["uid"] == regarding.uid


async def test_lease_is_recreated_on_renew_and_deleted_on_release(kube: KubeClient, namespace: str) -> None:
    own_lease = lease.Lease(kube, namespace, "member", "a", timedelta(seconds=15))
    await own_lease.renew()
    await kube.delete(LEASES, "member", namespace)
    await own_lease.renew()
    assert (await kube.get(LEASES, "member", namespace)).resource_version == own_lease.renewed_version
    await own_lease.release()
    with pytest.raises(NotFound):
        await kube.get(LEASES, "member", namespace)


async def test_one_of_fifty_concurrent_lease_writers_wins(kube: KubeClient, namespace: str) -> None:
    read = await lease.write_lease(kube, None, {"name": "domain", "namespace": namespace}, "", 15)
    writes = (lease.write_lease(kube, read, {}, str(number), 15) for number in range(50))
    assert (
        sum(
            isinstance(each, lease.STALE_WRITE_ERRORS) for each in await asyncio.gather(*writes, return_exceptions=True)
        )
        == 49
    )


async def test_write_does_not_recreate_deleted_lease(kube: KubeClient, namespace: str) -> None:
    read = await lease.write_lease(kube, None, {"name": "domain", "namespace": namespace}, "a", 15)
    await lease.delete_lease(kube, read)
    with pytest.raises(lease.STALE_WRITE_ERRORS):
        await lease.write_lease(kube, read, {}, "a", 15)


async def test_named_secret_is_watched_once_access_is_granted(
    kube: KubeClient, namespace: str, control_plane: ControlPlane
) -> None:
    control_plane.kubectl("create", "serviceaccount", "reader", "-n", namespace)
    await kube.create(SECRETS, {"metadata": {"name": "other"}}, namespace)
    await kube.create(SECRETS, {"metadata": {"name": "mine"}}, namespace)
    async with KubeClient.from_kubeconfig(control_plane.kubeconfig_for(namespace, "reader")) as reader:
        reflector = Reflector(reader, SECRETS, namespace=namespace, field_selector="metadata.name=mine")
        running = asyncio.create_task(reflector.run())
        await until(lambda: reflector.failure is not None, DEADLINE)
        assert reflector.failure is not None
        assert reflector.failure.status == 403
        permissions = ("--verb=get,list,watch", "--resource=secrets", "--resource-name=mine")
        control_plane.kubectl("create", "role", "reader", "-n", namespace, *permissions)
        account = f"--serviceaccount={namespace}:reader"
        control_plane.kubectl("create", "rolebinding", "reader", "-n", namespace, "--role=reader", account)
        await until(lambda: reflector.failure is None, DEADLINE)
        assert [name for _, name in reflector.store] == ["mine"]
        await kube.delete(SECRETS, "mine", namespace)
        await until(lambda: not reflector.store, DEADLINE)
        running.cancel()
