"""Tests that a reflector loses no change when its watch is disrupted. They use a dedicated control plane."""

from __future__ import annotations

import asyncio
import secrets
import ssl
from collections.abc import AsyncIterator, Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, aclosing, asynccontextmanager

import pytest
from yarl import URL

from freehold.api.resource import ResourceType
from freehold.base.backoff import Backoff
from freehold.kube.client import KubeClient
from freehold.kube.errors import Gone, NotServed, TooManyRequests
from freehold.kube.informer import Reflector
from freehold.kube.objects import CUSTOM_RESOURCE_DEFINITIONS, Object
from freehold.kube.transport import build_url
from freehold.telemetry.metrics import REGISTRY
from freehold_devstack.cluster.controlplane import ControlPlane
from tests.harness.fakes.scripted_api import ReflectorListener, until
from tests.harness.processes.etcd import EtcdClient

DEADLINE = 90.0
FLOW_CONTROL = "flowcontrol.apiserver.k8s.io"
LEVELS = ResourceType(FLOW_CONTROL, "v1", "prioritylevelconfigurations", "PriorityLevelConfiguration", namespaced=False)
FLOWS = ResourceType(FLOW_CONTROL, "v1", "flowschemas", "FlowSchema", namespaced=False)
UNCACHED = ResourceType("", "v1", "events", "Event")
"""A type that the API server serves directly from etcd, so that a compaction takes effect immediately."""


@pytest.fixture(scope="module")
def control_plane() -> Iterator[ControlPlane]:
    with ControlPlane(f"watching-{secrets.token_hex(3)}") as own:
        # Use a service account, because administrators are exempt from API Priority and Fairness.
        own.kubectl("create", "serviceaccount", "watcher", "-n", "default")
        own.kubectl(
            "create", "clusterrolebinding", "w", "--clusterrole=cluster-admin", "--serviceaccount=default:watcher"
        )
        yield own


class WatchedResource:
    """A per-test custom resource type that an administrator writes and a reflector watches."""

    def __init__(self, kube: KubeClient, watcher: KubeClient) -> None:
        self.path = ResourceType(f"g{secrets.token_hex(3)}.example.com", "v1", "things", "Thing", namespaced=False)
        self.watcher = watcher
        self._kube, self._seen = kube, ReflectorListener()
        backoff = Backoff(initial=0.1, maximum=0.5)
        self.reflector = Reflector(watcher, self.path, compressed=True, on_change=self._seen.change, backoff=backoff)
        self.resume()

    def resume(self) -> None:
        self._running = asyncio.create_task(self.reflector.run())

    async def disconnect(self) -> None:
        self._running.cancel()
        await asyncio.wait([self._running])

    async def create_crd(self) -> None:
        schema = {"openAPIV3Schema": {"type": "object"}}
        spec = {
            "group": self.path.group,
            "scope": "Cluster",
            "names": {"plural": self.path.plural, "kind": self.path.kind},
            "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}],
        }
        await self._kube.create(CUSTOM_RESOURCE_DEFINITIONS, {"metadata": {"name": self.path.crd_name}, "spec": spec})
        await until(
            lambda: self.reflector.synced.is_set() and not isinstance(self.reflector.failure, NotServed), DEADLINE
        )

    def body(self, name: str, note: str) -> dict[str, object]:
        metadata = {"name": name, "annotations": {"note": note}}
        return {"apiVersion": self.path.api_version, "kind": self.path.kind, "metadata": metadata}

    async def put(self, name: str, note: str = "", client: KubeClient | None = None) -> None:
        await (client or self._kube).apply(self.path, name, None, self.body(name, note), field_manager="test")

    async def make_changes(self) -> tuple[str, ...]:
        """Modify, delete and add an object. Return the expected notifications."""
        await self.put("a", "changed")
        await self._kube.delete(self.path, "b")
        await self.put("c")
        return "modified a", "deleted b", "added c"

    async def expect_changes(self, *changes: str) -> None:
        """Wait until exactly these changes have been reported, each once."""
        await until(lambda: len(self._seen.changes) >= len(changes), DEADLINE)
        assert sorted(self._seen.changes) == sorted(changes)
        self._seen.changes.clear()


@pytest.fixture
async def watched(kube: KubeClient, control_plane: ControlPlane) -> AsyncIterator[WatchedResource]:
    """Define the type and create the objects `a` and `b`."""
    async with KubeClient.from_kubeconfig(control_plane.kubeconfig_for("default", "watcher")) as watcher:
        watched = WatchedResource(kube, watcher)
        await watched.create_crd()
        for name in "ab":
            await watched.put(name)
        await watched.expect_changes("added a", "added b")
        yield watched
        await watched.disconnect()


async def test_expired_resource_version_triggers_relist(watched: WatchedResource, kube: KubeClient) -> None:
    await watched.disconnect()
    version = watched.reflector.store["", "b"].resource_version
    changes = await watched.make_changes()
    # Changing the CRD resets the watch cache. The effect is that of a compaction, but immediate.
    await kube.patch(
        CUSTOM_RESOURCE_DEFINITIONS, watched.path.crd_name, None, {"spec": {"names": {"shortNames": ["th"]}}}
    )

    async def is_expired() -> bool:
        try:
            async with aclosing(kube.watch(watched.path, resource_version=version)) as events:
                await anext(events, None)
        except (Gone, TooManyRequests) as error:
            return isinstance(error, Gone)
        return False

    async with asyncio.timeout(DEADLINE):
        while not await is_expired():
            pass
    watched.resume()
    await watched.expect_changes(*changes)


async def create_events(kube: KubeClient, namespace: str, names: str) -> None:
    for name in names:
        await kube.create(UNCACHED, {"metadata": {"name": name}, "involvedObject": {"namespace": namespace}}, namespace)


async def run_until(reflector: Reflector, condition: Callable[[], bool]) -> None:
    async with asyncio.TaskGroup() as tasks:
        running = tasks.create_task(reflector.run())
        await until(condition, DEADLINE)
        running.cancel()


async def test_etcd_compaction_loses_no_change(kube: KubeClient, control_plane: ControlPlane, namespace: str) -> None:
    seen = ReflectorListener()
    reflector = Reflector(kube, UNCACHED, namespace=namespace, on_change=seen.change)
    await create_events(kube, namespace, "abc")
    await run_until(reflector, reflector.synced.is_set)
    seen.changes.clear()
    changed = await kube.patch(UNCACHED, "a", namespace, {"message": "changed"})
    await kube.delete(UNCACHED, "b", namespace)
    await create_events(kube, namespace, "d")
    EtcdClient(control_plane).compact()
    with pytest.raises(Gone):
        await anext(kube.watch(UNCACHED, namespace, resource_version=changed.resource_version))
    await run_until(reflector, lambda: len(seen.changes) >= 3)
    assert sorted(seen.changes) == ["added d", "deleted b", "modified a"]


async def test_list_restarts_when_continue_token_expires(
    kube: KubeClient, control_plane: ControlPlane, namespace: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    def compact_after_first_page(before: Object | None, after: Object | None) -> None:
        if not seen.changes:
            control_plane.kubectl("delete", "events", "a", "b", "-n", namespace)
            EtcdClient(control_plane).compact()
        seen.change(before, after)

    monkeypatch.setattr("freehold.kube.informer._PAGE_SIZE", 1)
    seen = ReflectorListener()
    reflector = Reflector(kube, UNCACHED, namespace=namespace, on_change=compact_after_first_page)
    await create_events(kube, namespace, "abc")
    await run_until(reflector, reflector.synced.is_set)
    # The first list would have continued with `b`.
    assert seen.changes == ["added a", "added c", "deleted a"]


async def test_crd_deletion_and_recreation_loses_no_change(watched: WatchedResource, kube: KubeClient) -> None:
    await kube.delete(CUSTOM_RESOURCE_DEFINITIONS, watched.path.crd_name)
    await watched.expect_changes("deleted a", "deleted b")
    await until(lambda: isinstance(watched.reflector.failure, NotServed), DEADLINE)
    await watched.create_crd()
    await watched.put("a")
    await watched.expect_changes("added a")


@asynccontextmanager
async def exhaust_concurrency(control_plane: ControlPlane, path: ResourceType) -> AsyncIterator[None]:
    """Exhaust the watcher's concurrency limit with requests that never send their body."""
    server, trust = URL(control_plane.server), ssl.create_default_context(cafile=control_plane.ca)
    token = control_plane.kubectl("create", "token", "watcher", "-n", "default").stdout.strip()
    head = (
        f"POST {build_url(path, None)} HTTP/1.1\r\nHost: {server.host}\r\nAuthorization: Bearer {token}\r\n"
        "Content-Type: application/json\r\nContent-Length: 2\r\nExpect: 100-continue\r\n\r\n"
    )
    with ExitStack() as connections:
        status_line = b"HTTP/1.1 100"
        while status_line.startswith(b"HTTP/1.1 100"):
            reader, writer = await asyncio.open_connection(server.host, server.port, ssl=trust)
            connections.callback(writer.close)
            writer.write(head.encode())
            status_line = await asyncio.wait_for(reader.readline(), DEADLINE)
        assert status_line.startswith(b"HTTP/1.1 429")
        yield


async def test_request_throttled_by_priority_and_fairness_is_retried_and_loses_no_change(
    watched: WatchedResource, kube: KubeClient, control_plane: ControlPlane
) -> None:
    def throttled_count() -> float:
        labels = {"method": "PATCH", "resource": watched.path.plural, "status": "429"}
        return REGISTRY.get_sample_value("freehold_kubernetes_requests_total", labels) or 0

    await watched.disconnect()
    changes = await watched.make_changes()
    named = {"name": "least-seats"}
    limited = {"nominalConcurrencyShares": 0, "borrowingLimitPercent": 0, "limitResponse": {"type": "Reject"}}
    rule = {
        "subjects": [{"kind": "ServiceAccount", "serviceAccount": {"namespace": "default", "name": "watcher"}}],
        "resourceRules": [
            {"verbs": ["*"], "apiGroups": [watched.path.group], "resources": ["*"], "clusterScope": True}
        ],
    }
    await kube.create(LEVELS, {"metadata": named, "spec": {"type": "Limited", "limited": limited}})
    await kube.create(FLOWS, {"metadata": named, "spec": {"priorityLevelConfiguration": named, "rules": [rule]}})
    before = throttled_count()
    async with exhaust_concurrency(control_plane, watched.path):
        writing = asyncio.create_task(watched.put("c", client=watched.watcher))
        await until(lambda: throttled_count() > before, DEADLINE)
        watched.resume()
        await until(lambda: watched.reflector.failure is not None, DEADLINE)
        assert isinstance(watched.reflector.failure, TooManyRequests)
        assert watched.reflector.failure.retry_after
    await writing
    await watched.expect_changes(*changes)


async def test_api_server_outage_loses_no_change(watched: WatchedResource, control_plane: ControlPlane) -> None:
    await asyncio.to_thread(control_plane.stop_apiserver)
    await until(lambda: watched.reflector.failure is not None, DEADLINE)
    # Let other clients reconnect and write before the reflector does.
    await watched.disconnect()
    await asyncio.to_thread(control_plane.start_apiserver)
    changes = await watched.make_changes()
    watched.resume()
    await watched.expect_changes(*changes)
    assert watched.reflector.failure is None


# This test is last because an API server restart would reload its large objects.
async def test_watch_terminated_for_slowness_loses_no_change(
    watched: WatchedResource, control_plane: ControlPlane
) -> None:
    async def flood() -> list[str]:
        names: list[str] = []
        terminated_metric = f'apiserver_terminated_watchers_total{{group="{watched.path.group}"'
        async with asyncio.timeout(DEADLINE), KubeClient.from_kubeconfig(control_plane.kubeconfig) as writer:
            while not names or terminated_metric not in control_plane.api.request("GET", "/metrics").data.decode():
                for _ in range(60):
                    names.append(f"large-{len(names)}")
                    await writer.create(watched.path, watched.body(names[-1], "x" * 200_000))
        return names

    with ThreadPoolExecutor() as pool:
        # This blocks the reflector's event loop.
        written = pool.submit(asyncio.run, flood()).result()
    await watched.expect_changes(*(f"added {name}" for name in written))
