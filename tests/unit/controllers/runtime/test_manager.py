"""Tests for the manager's watches, probes and shutdown."""

from __future__ import annotations

import asyncio
from dataclasses import replace

import aiohttp
import pytest
from aiohttp import web

from freehold.api.resource import ResourceType
from freehold.base.backoff import Backoff
from freehold.kube.objects import SECRETS, Key, Object
from freehold.kube.probes import Endpoints
from freehold_controllers.runtime.fair_queue import Priority
from freehold_controllers.runtime.manager import Manager
from freehold_controllers.runtime.settings import ManagerSettings
from freehold_controllers.runtime.watches import ReconcileRequest, Watch
from freehold_controllers.runtime.worker import Result
from tests.harness.fakes.manager import SETTINGS, RecordingReconciler, ScriptedApiServer
from tests.harness.fakes.memory_kube import MemoryKube
from tests.harness.fakes.scripted_api import (
    Responder,
    client_for,
    error_response,
    list_response,
    reply,
    secret,
    until,
    watch_response,
)

THINGS = ResourceType("g.dev", "v1", "things", "Thing")


def things(*names: str) -> Responder:
    items = ({**secret(each, "1"), "apiVersion": "g.dev/v1", "kind": "Thing"} for each in names)
    return list_response(*items, version="1")


async def test_forbidden_type_fails_readiness_without_blocking_other_types(unused_tcp_port: int) -> None:
    settings = ManagerSettings("freehold-test", "ns", "pod", Endpoints(unused_tcp_port))
    server = ScriptedApiServer(
        things=(things("a"), watch_response(hold=True)),
        secrets=(error_response(403, "Forbidden"), watch_response(hold=True)),
    )
    reconciler = RecordingReconciler()
    async with client_for(server.handle) as kube:
        manager = Manager(kube, settings, [Watch(THINGS, reconciled=True), Watch(SECRETS)])
        running = asyncio.create_task(manager.run(reconciler))
        await until(lambda: reconciler.keys == ["Thing n/a"])
        address = f"http://127.0.0.1:{unused_tcp_port}/readyz"
        async with aiohttp.ClientSession() as session, session.get(address) as response:
            assert response.status == 503
            text = await response.text()
        assert text.startswith("caches not synced: secrets (refused: Forbidden")
        manager.stop()
        await running


async def test_watched_object_enqueues_its_dependents(unused_tcp_port: int) -> None:
    settings = ManagerSettings("freehold-test", "ns", "pod", Endpoints(unused_tcp_port))
    changed = asyncio.Event()

    async def later(request: web.Request) -> web.StreamResponse:
        await changed.wait()
        return await watch_response(("MODIFIED", secret("s", "2")), hold=True)(request)

    def wakes(_before: Object | None, after: Object | None) -> list[ReconcileRequest]:
        return [(Key("Thing", "n", f"of-{after.name}"), Priority.RETRY)] if after else []

    server = ScriptedApiServer(
        things=(things("of-s"), watch_response(hold=True)),
        secrets=(list_response(secret("s", "1"), version="1"), later),
    )
    reconciler = RecordingReconciler()
    async with client_for(server.handle) as kube:
        manager = Manager(kube, settings, [Watch(THINGS, reconciled=True)])
        running = asyncio.create_task(manager.run(reconciler))
        await until(lambda: reconciler.keys == ["Thing n/of-s"])
        reflector = manager.watch(Watch(SECRETS, map_change=wakes))
        await until(lambda: reconciler.keys == ["Thing n/of-s"] * 2)
        changed.set()
        await until(lambda: len(reconciler.keys) == 3)
        manager.unwatch(reflector)
        manager.stop()
        await running
    assert reconciler.keys[2] == "Thing n/of-s"


async def test_deleted_object_is_reconciled_once_more(unused_tcp_port: int) -> None:
    settings = ManagerSettings("freehold-test", "ns", "pod", Endpoints(unused_tcp_port))
    deleted = asyncio.Event()

    async def later(request: web.Request) -> web.StreamResponse:
        await deleted.wait()
        gone = {**secret("a", "2"), "apiVersion": "g.dev/v1", "kind": "Thing"}
        return await watch_response(("DELETED", gone), hold=True)(request)

    server = ScriptedApiServer(things=(things("a"), later))
    reconciler = RecordingReconciler()
    async with client_for(server.handle) as kube:
        manager = Manager(kube, settings, [Watch(THINGS, reconciled=True)])
        running = asyncio.create_task(manager.run(reconciler))
        await until(lambda: reconciler.keys == ["Thing n/a"])
        deleted.set()
        await until(lambda: reconciler.keys == ["Thing n/a"] * 2)
        manager.stop()
        await running


async def test_stop_finishes_running_reconciles_and_starts_no_more() -> None:
    server = ScriptedApiServer(things=(things("a", "b", "c"), watch_response(hold=True)))
    started: list[str] = []
    ended: list[str] = []
    proceed = asyncio.Event()

    async def slow(key: Key, _not_before: float) -> Result:
        started.append(key.name)
        await proceed.wait()
        ended.append(key.name)
        return Result()

    async with client_for(server.handle) as kube:
        manager = Manager(kube, SETTINGS, [Watch(THINGS, reconciled=True)])
        running = asyncio.create_task(manager.run(slow))
        await until(lambda: len(started) == 2)
        manager.stop()
        await asyncio.sleep(0)
        proceed.set()
        await running
    assert sorted(ended) == sorted(started) == ["a", "b"]
    assert server.leases.objects["freehold-test"]["spec"]["holderIdentity"] == ""


async def test_watch_before_run_raises() -> None:
    async with client_for(ScriptedApiServer().handle) as kube:
        with pytest.raises(RuntimeError):
            Manager(kube, SETTINGS, []).watch(Watch(SECRETS))


async def test_only_watched_namespaces_are_reconciled(unused_tcp_port: int) -> None:
    settings = replace(SETTINGS, endpoints=Endpoints(unused_tcp_port), watch_namespaces=frozenset({"n"}))
    foreign = {**secret("b", "1"), "apiVersion": "g.dev/v1", "kind": "Thing"}
    foreign["metadata"] = {**foreign["metadata"], "namespace": "other"}
    local = {**secret("a", "1"), "apiVersion": "g.dev/v1", "kind": "Thing"}
    server = ScriptedApiServer(things=(list_response(foreign, local, version="1"), watch_response(hold=True)))
    reconciler = RecordingReconciler()
    async with client_for(server.handle) as kube:
        manager = Manager(kube, settings, [Watch(THINGS, reconciled=True)])
        running = asyncio.create_task(manager.run(reconciler))
        await until(lambda: bool(reconciler.keys))
        assert len(manager.reflectors["Thing"].store) == 2
        manager.stop()
        await running
    assert reconciler.keys == ["Thing n/a"]


async def test_background_task_is_canceled_on_stop(unused_tcp_port: int) -> None:
    settings = ManagerSettings("freehold-test", "ns", "pod", Endpoints(unused_tcp_port))
    server = ScriptedApiServer(things=(things("a"), watch_response(hold=True)))
    reconciler, started, ended = RecordingReconciler(), asyncio.Event(), asyncio.Event()

    async def background() -> None:
        started.set()
        try:
            await asyncio.Event().wait()
        finally:
            ended.set()

    async with client_for(server.handle) as kube:
        manager = Manager(kube, settings, [Watch(THINGS, reconciled=True)])
        running = asyncio.create_task(manager.run(reconciler, background))
        await until(started.is_set)
        assert not ended.is_set()
        manager.stop()
        await running
    assert ended.is_set()


async def test_singleton_task_follows_first_shard() -> None:
    states: list[bool] = []

    async def singleton() -> None:
        states.append(True)
        try:
            await asyncio.Event().wait()
        finally:
            states.append(False)

    manager = Manager(MemoryKube(), SETTINGS, [])
    running = asyncio.create_task(manager.run_singleton(SETTINGS.name, singleton))
    for steps, held in enumerate([{0: 1}, {1: 2}, {0: 3, 1: 2}], start=1):
        manager.replicas[SETTINGS.name].shards.update(held, frozenset(held))
        await until(lambda steps=steps: len(states) >= steps)  # type: ignore[misc]
    assert states == [True, False, True]
    running.cancel()


async def test_missing_type_is_watched_again_when_its_crd_appears(unused_tcp_port: int) -> None:
    settings = ManagerSettings("freehold-test", "ns", "pod", Endpoints(unused_tcp_port))
    available = asyncio.Event()
    selectors: list[str] = []

    async def served(request: web.Request) -> web.StreamResponse:
        return await (things("a") if available.is_set() else reply("404 page not found", 404))(request)

    async def applied(request: web.Request) -> web.StreamResponse:
        selectors.append(request.query["fieldSelector"])
        await available.wait()
        return await watch_response(("ADDED", secret("things.g.dev", "2")), hold=True)(request)

    server = ScriptedApiServer(
        things=(served, watch_response(hold=True)), customresourcedefinitions=(list_response(version="1"), applied)
    )
    reconciler = RecordingReconciler()
    async with client_for(server.handle) as kube:
        manager = Manager(kube, settings, [Watch(THINGS, reconciled=True)])
        running = asyncio.create_task(manager.run(reconciler))
        await until(lambda: selectors == ["metadata.name=things.g.dev"])
        available.set()
        await until(lambda: reconciler.keys == ["Thing n/a"])
        await until(lambda: not manager._unserved)
        manager.stop()
        await running


async def test_single_replica_reconciles_before_list_completes() -> None:
    proceed = asyncio.Event()

    async def pages(request: web.Request) -> web.StreamResponse:
        if "continue" in request.query:
            await proceed.wait()
            return await things("b")(request)
        first = {**secret("a", "1"), "apiVersion": "g.dev/v1", "kind": "Thing"}
        return web.json_response({"items": [first], "metadata": {"resourceVersion": "1", "continue": "more"}})

    reconciler = RecordingReconciler()
    async with client_for(ScriptedApiServer(things=(pages, watch_response(hold=True))).handle) as kube:
        manager = Manager(kube, SETTINGS, [Watch(THINGS, reconciled=True, large=True)])
        running = asyncio.create_task(manager.run(reconciler))
        await until(lambda: reconciler.keys == ["Thing n/a"])
        proceed.set()
        await until(lambda: reconciler.keys == ["Thing n/a", "Thing n/b"])
        manager.stop()
        await running


async def test_list_pauses_after_first_page_only_without_other_replicas(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async def pages(request: web.Request) -> web.StreamResponse:
        last = "continue" in request.query
        return await (things("b") if last else list_response(secret("a", "1"), version="1", continue_token="more"))(
            request
        )

    monkeypatch.setattr("freehold.kube.informer._PAGE_SIZE", 1)
    monkeypatch.setattr("freehold_controllers.runtime.manager._FIRST_PAGE_PAUSE_SECONDS", 3600)
    async with (
        client_for(ScriptedApiServer(things=(pages, watch_response(hold=True))).handle) as kube,
        asyncio.TaskGroup() as tasks,
    ):
        first, second = (Manager(kube, replace(SETTINGS, instance=each), [Watch(THINGS, large=True)]) for each in "12")
        tasks.create_task(first.run(RecordingReconciler()))
        await until(lambda: bool(first.replicas[SETTINGS.name].shards.open))
        tasks.create_task(second.run(RecordingReconciler()))
        await until(second.reflectors["Thing"].synced.is_set)
        assert not first.reflectors["Thing"].synced.is_set()
        first.stop()
        second.stop()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("threshold", "message"),
    [
        ("freehold_controllers.runtime.workqueue.STALLED_WORKER_SECONDS", "the queue is stalled"),
        ("freehold.kube.informer.HANG_TIMEOUT_SECONDS", "hanging watches"),
    ],
)
async def test_liveness_fails_without_progress(
    unused_tcp_port: int, monkeypatch: pytest.MonkeyPatch, threshold: str, message: str
) -> None:
    started, proceed = asyncio.Event(), asyncio.Event()

    async def hang(_key: Key, _not_before: float) -> Result:
        started.set()
        await proceed.wait()
        return Result()

    server = ScriptedApiServer(things=(things("a"), watch_response(hold=True)))
    async with client_for(server.handle) as kube, aiohttp.ClientSession(f"http://127.0.0.1:{unused_tcp_port}") as probe:
        settings = replace(SETTINGS, endpoints=Endpoints(unused_tcp_port))
        manager = Manager(kube, settings, [Watch(THINGS, reconciled=True)])
        running = asyncio.create_task(manager.run(hang))
        await until(started.is_set)
        assert [(await probe.get(each)).status for each in ("/healthz", "/readyz")] == [200, 200]
        monkeypatch.setattr(threshold, 0)
        response = await probe.get("/healthz")
        assert response.status == 503
        assert (await response.text()).startswith(message)
        proceed.set()
        manager.stop()
        await running


async def test_failed_watch_resumes_when_shards_are_acquired(
    unused_tcp_port: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("freehold.kube.informer.Backoff", lambda **_: Backoff(initial=3600, maximum=3600))
    settings = ManagerSettings("freehold-test", "ns", "pod", Endpoints(unused_tcp_port))
    server, failed = (
        ScriptedApiServer(secrets=(list_response(version="1"), error_response(503, "ServiceUnavailable"))),
        asyncio.Event(),
    )

    async def handle(request: web.Request) -> web.StreamResponse:
        if "leases" in request.path:
            await failed.wait()
        return await server.handle(request)

    async with client_for(handle) as kube:
        manager = Manager(kube, settings, [Watch(SECRETS)])
        running = asyncio.create_task(manager.run(RecordingReconciler()))
        await until(lambda: manager.reflectors["Secret"].failure is not None)
        server.types["secrets"] = list_response(version="1"), watch_response(("ADDED", secret("s", "2")), hold=True)
        failed.set()
        await until(lambda: bool(manager.reflectors["Secret"].store))
        manager.stop()
        await running


async def test_cache_stores_transformed_objects(unused_tcp_port: int) -> None:
    settings = ManagerSettings("freehold-test", "ns", "pod", Endpoints(unused_tcp_port))
    stored = secret("s", "1")
    stored["metadata"]["labels"] = {"team": "a", "freehold.dev/x": "y"}
    async with client_for(
        ScriptedApiServer(secrets=(list_response(stored, version="1"), watch_response(hold=True))).handle
    ) as kube:
        manager = Manager(kube, settings, [Watch(SECRETS)])
        running = asyncio.create_task(manager.run(RecordingReconciler()))
        await until(manager.reflectors["Secret"].synced.is_set)
        manager.stop()
        await running
    assert [each.labels for each in manager.reflectors["Secret"].store.values()] == [{"freehold.dev/x": "y"}]


async def test_large_resources_of_a_namespace_wait_for_each_other_and_delay_no_others() -> None:
    # The cache drops managed fields, but a reconcile reads them.
    large = {"managedFields": ["x" * 1_100_000]}
    added = [secret("a", "2", **large), secret("b", "3", **large), secret("c", "4", namespace="other", **large)]
    events = watch_response(*(("ADDED", each) for each in (*added, secret("small", "5"))), hold=True)
    started, proceed = set[str](), asyncio.Event()

    async def reconcile(key: Key, _not_before: float) -> Result:
        started.add(key.name)
        await proceed.wait()
        return Result()

    async with client_for(ScriptedApiServer(secrets=(list_response(version="1"), events)).handle) as kube:
        manager = Manager(kube, SETTINGS, [Watch(SECRETS, reconciled=True, group=lambda each: each.name)])
        running = asyncio.create_task(manager.run(reconcile))
        await until(lambda: started >= {"c", "small"})
        concurrent = started & {"a", "b"}
        proceed.set()
        await until(lambda: len(started) == 4, within=60)
        manager.stop()
        await running
    assert len(concurrent) == 1
