"""Tests for the manager's watches, probes and shutdown."""

from __future__ import annotations

import asyncio
from dataclasses import replace

import aiohttp
import pytest
from aiohttp import web

from freehold.health import Endpoints
from freehold.kinds.resource import ResourceType
from freehold.kube.backoff import Backoff
from freehold.kube.objects import SECRETS, Key, Object
from freehold_controllers.runtime.lines import Priority, WorkerLimits
from freehold_controllers.runtime.process import Manager
from freehold_controllers.runtime.settings import ManagerSettings
from freehold_controllers.runtime.watches import ReconcileRequest, Watch
from freehold_controllers.runtime.work import Result
from tests.harness.memory import MemoryKube
from tests.unit.kube.script import Answer, Store, client_of, listed, refuse, reply, secret, until, watched

THINGS = ResourceType("g.dev", "v1", "things", "Thing")
SETTINGS = ManagerSettings(
    "freehold-test",
    "ns",
    "pod",
    endpoints=Endpoints(0),
    workers=WorkerLimits(reserved=2, pool=0),
)


class Server:
    """A fake API server that stores Leases and has a fixed list and watch response for each other type."""

    def __init__(self, **types: tuple[Answer, Answer]) -> None:
        self.leases = Store()
        self.types = types

    async def handle(self, request: web.Request) -> web.StreamResponse:
        plural = request.path.split("/")[-1]
        if request.path == "/apis/coordination.k8s.io/v1/leases":
            return await listed(version="1")(request)
        if plural in self.types:
            return await self.types[plural]["watch" in request.query](request)
        return await (watched(hold=True) if "watch" in request.query else self.leases.handle)(request)


class Reconciled:
    """A reconciler that records the keys it is called with, in order."""

    def __init__(self) -> None:
        self.keys: list[str] = []

    async def __call__(self, key: Key, _not_before: float) -> Result:
        self.keys.append(str(key))
        return Result()


def things(*names: str) -> Answer:
    items = ({**secret(each, "1"), "apiVersion": "g.dev/v1", "kind": "Thing"} for each in names)
    return listed(*items, version="1")


async def test_forbidden_type_fails_readiness_without_blocking_other_types(unused_tcp_port: int) -> None:
    settings = ManagerSettings("freehold-test", "ns", "pod", Endpoints(unused_tcp_port))
    server = Server(things=(things("a"), watched(hold=True)), secrets=(refuse(403, "Forbidden"), watched(hold=True)))
    done = Reconciled()
    async with client_of(server.handle) as kube:
        process = Manager(kube, settings, [Watch(THINGS, reconciled=True), Watch(SECRETS)])
        running = asyncio.create_task(process.run(done))
        await until(lambda: done.keys == ["Thing n/a"])
        address = f"http://127.0.0.1:{unused_tcp_port}/readyz"
        async with aiohttp.ClientSession() as session, session.get(address) as response:
            assert response.status == 503
            text = await response.text()
        assert text.startswith("not listed yet: secrets (refused: Forbidden")
        process.stop()
        await running


async def test_watched_object_enqueues_its_dependents(unused_tcp_port: int) -> None:
    settings = ManagerSettings("freehold-test", "ns", "pod", Endpoints(unused_tcp_port))
    changed = asyncio.Event()

    async def later(request: web.Request) -> web.StreamResponse:
        await changed.wait()
        return await watched(("MODIFIED", secret("s", "2")), hold=True)(request)

    def wakes(_before: Object | None, after: Object | None) -> list[ReconcileRequest]:
        return [(Key("Thing", "n", f"of-{after.name}"), Priority.RETRY)] if after else []

    server = Server(things=(things("of-s"), watched(hold=True)), secrets=(listed(secret("s", "1"), version="1"), later))
    done = Reconciled()
    async with client_of(server.handle) as kube:
        process = Manager(kube, settings, [Watch(THINGS, reconciled=True)])
        running = asyncio.create_task(process.run(done))
        await until(lambda: done.keys == ["Thing n/of-s"])
        reflector = process.watch(Watch(SECRETS, map_change=wakes))
        await until(lambda: done.keys == ["Thing n/of-s"] * 2)
        changed.set()
        await until(lambda: len(done.keys) == 3)
        process.unwatch(reflector)
        process.stop()
        await running
    assert done.keys[2] == "Thing n/of-s"


async def test_deleted_object_is_reconciled_once_more(unused_tcp_port: int) -> None:
    settings = ManagerSettings("freehold-test", "ns", "pod", Endpoints(unused_tcp_port))
    deleted = asyncio.Event()

    async def later(request: web.Request) -> web.StreamResponse:
        await deleted.wait()
        gone = {**secret("a", "2"), "apiVersion": "g.dev/v1", "kind": "Thing"}
        return await watched(("DELETED", gone), hold=True)(request)

    server = Server(things=(things("a"), later))
    done = Reconciled()
    async with client_of(server.handle) as kube:
        process = Manager(kube, settings, [Watch(THINGS, reconciled=True)])
        running = asyncio.create_task(process.run(done))
        await until(lambda: done.keys == ["Thing n/a"])
        deleted.set()
        await until(lambda: done.keys == ["Thing n/a"] * 2)
        process.stop()
        await running


async def test_stop_finishes_running_reconciles_and_starts_no_more() -> None:
    server = Server(things=(things("a", "b", "c"), watched(hold=True)))
    begun: list[str] = []
    ended: list[str] = []
    go_on = asyncio.Event()

    async def slow(key: Key, _not_before: float) -> Result:
        begun.append(key.name)
        await go_on.wait()
        ended.append(key.name)
        return Result()

    async with client_of(server.handle) as kube:
        process = Manager(kube, SETTINGS, [Watch(THINGS, reconciled=True)])
        running = asyncio.create_task(process.run(slow))
        await until(lambda: len(begun) == 2)
        process.stop()
        await asyncio.sleep(0)
        go_on.set()
        await running
    assert sorted(ended) == sorted(begun) == ["a", "b"]
    assert server.leases.objects["freehold-test"]["spec"]["holderIdentity"] == ""


async def test_watch_before_run_raises() -> None:
    async with client_of(Server().handle) as kube:
        with pytest.raises(RuntimeError):
            Manager(kube, SETTINGS, []).watch(Watch(SECRETS))


async def test_only_watched_namespaces_are_reconciled(unused_tcp_port: int) -> None:
    settings = replace(SETTINGS, endpoints=Endpoints(unused_tcp_port), watch_namespaces=frozenset({"n"}))
    foreign = {**secret("b", "1"), "apiVersion": "g.dev/v1", "kind": "Thing"}
    foreign["metadata"] = {**foreign["metadata"], "namespace": "other"}
    mine = {**secret("a", "1"), "apiVersion": "g.dev/v1", "kind": "Thing"}
    server = Server(things=(listed(foreign, mine, version="1"), watched(hold=True)))
    done = Reconciled()
    async with client_of(server.handle) as kube:
        process = Manager(kube, settings, [Watch(THINGS, reconciled=True)])
        running = asyncio.create_task(process.run(done))
        await until(lambda: bool(done.keys))
        assert len(process.reflectors["Thing"].store) == 2
        process.stop()
        await running
    assert done.keys == ["Thing n/a"]


async def test_background_task_is_canceled_on_stop(unused_tcp_port: int) -> None:
    settings = ManagerSettings("freehold-test", "ns", "pod", Endpoints(unused_tcp_port))
    server = Server(things=(things("a"), watched(hold=True)))
    done, begun, ended = Reconciled(), asyncio.Event(), asyncio.Event()

    async def beside() -> None:
        begun.set()
        try:
            await asyncio.Event().wait()
        finally:
            ended.set()

    async with client_of(server.handle) as kube:
        process = Manager(kube, settings, [Watch(THINGS, reconciled=True)])
        running = asyncio.create_task(process.run(done, beside))
        await until(begun.is_set)
        assert not ended.is_set()
        process.stop()
        await running
    assert ended.is_set()


async def test_singleton_task_follows_first_shard() -> None:
    doing: list[bool] = []

    async def chore() -> None:
        doing.append(True)
        try:
            await asyncio.Event().wait()
        finally:
            doing.append(False)

    process = Manager(MemoryKube(), SETTINGS, [])
    running = asyncio.create_task(process.run_singleton(chore))
    for steps, held in enumerate([{0: 1}, {1: 2}, {0: 3, 1: 2}], start=1):
        process.replica.shards.update(held, frozenset(held))
        await until(lambda steps=steps: len(doing) >= steps)  # type: ignore[misc]
    assert doing == [True, False, True]
    running.cancel()


async def test_missing_type_is_watched_again_when_its_crd_appears(unused_tcp_port: int) -> None:
    settings = ManagerSettings("freehold-test", "ns", "pod", Endpoints(unused_tcp_port))
    back = asyncio.Event()
    asked: list[str] = []

    async def served(request: web.Request) -> web.StreamResponse:
        return await (things("a") if back.is_set() else reply("404 page not found", 404))(request)

    async def applied(request: web.Request) -> web.StreamResponse:
        asked.append(request.query["fieldSelector"])
        await back.wait()
        return await watched(("ADDED", secret("things.g.dev", "2")), hold=True)(request)

    server = Server(things=(served, watched(hold=True)), customresourcedefinitions=(listed(version="1"), applied))
    done = Reconciled()
    async with client_of(server.handle) as kube:
        process = Manager(kube, settings, [Watch(THINGS, reconciled=True)])
        running = asyncio.create_task(process.run(done))
        await until(lambda: asked == ["metadata.name=things.g.dev"])
        back.set()
        await until(lambda: done.keys == ["Thing n/a"])
        await until(lambda: not process._unserved)
        process.stop()
        await running


async def test_single_replica_reconciles_before_list_completes() -> None:
    go_on = asyncio.Event()

    async def pages(request: web.Request) -> web.StreamResponse:
        if "continue" in request.query:
            await go_on.wait()
            return await things("b")(request)
        first = {**secret("a", "1"), "apiVersion": "g.dev/v1", "kind": "Thing"}
        return web.json_response({"items": [first], "metadata": {"resourceVersion": "1", "continue": "more"}})

    done = Reconciled()
    async with client_of(Server(things=(pages, watched(hold=True))).handle) as kube:
        process = Manager(kube, SETTINGS, [Watch(THINGS, reconciled=True, large=True)])
        running = asyncio.create_task(process.run(done))
        await until(lambda: done.keys == ["Thing n/a"])
        go_on.set()
        await until(lambda: done.keys == ["Thing n/a", "Thing n/b"])
        process.stop()
        await running


async def test_list_pauses_after_first_page_only_without_other_replicas(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async def pages(request: web.Request) -> web.StreamResponse:
        last = "continue" in request.query
        return await (things("b") if last else listed(secret("a", "1"), version="1", more="more"))(request)

    monkeypatch.setattr("freehold.kube.reflector._PAGE_SIZE", 1)
    monkeypatch.setattr("freehold_controllers.runtime.process._FIRST_PAGE_PAUSE_SECONDS", 3600)
    async with client_of(Server(things=(pages, watched(hold=True))).handle) as kube, asyncio.TaskGroup() as tasks:
        first, second = (Manager(kube, replace(SETTINGS, instance=each), [Watch(THINGS, large=True)]) for each in "12")
        tasks.create_task(first.run(Reconciled()))
        await until(lambda: bool(first.replica.shards.open))
        tasks.create_task(second.run(Reconciled()))
        await until(second.reflectors["Thing"].synced.is_set)
        assert not first.reflectors["Thing"].synced.is_set()
        first.stop()
        second.stop()


@pytest.mark.parametrize(
    ("patience", "why"),
    [
        ("freehold_controllers.runtime.queue.STALLED_WORKER_SECONDS", "the queue is stalled"),
        ("freehold.kube.reflector.HANG_TIMEOUT_SECONDS", "hanging watches"),
    ],
)
async def test_liveness_fails_without_progress(
    unused_tcp_port: int, monkeypatch: pytest.MonkeyPatch, patience: str, why: str
) -> None:
    begun, go_on = asyncio.Event(), asyncio.Event()

    async def hang(_key: Key, _not_before: float) -> Result:
        begun.set()
        await go_on.wait()
        return Result()

    server = Server(things=(things("a"), watched(hold=True)))
    async with client_of(server.handle) as kube, aiohttp.ClientSession(f"http://127.0.0.1:{unused_tcp_port}") as probe:
        settings = replace(SETTINGS, endpoints=Endpoints(unused_tcp_port))
        process = Manager(kube, settings, [Watch(THINGS, reconciled=True)])
        running = asyncio.create_task(process.run(hang))
        await until(begun.is_set)
        assert [(await probe.get(each)).status for each in ("/healthz", "/readyz")] == [200, 200]
        monkeypatch.setattr(patience, 0)
        answer = await probe.get("/healthz")
        assert answer.status == 503
        assert (await answer.text()).startswith(why)
        go_on.set()
        process.stop()
        await running


async def test_failed_watch_resumes_when_shards_are_acquired(
    unused_tcp_port: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("freehold.kube.reflector.Backoff", lambda **_: Backoff(initial=3600, maximum=3600))
    settings = ManagerSettings("freehold-test", "ns", "pod", Endpoints(unused_tcp_port))
    server, failed = Server(secrets=(listed(version="1"), refuse(503, "ServiceUnavailable"))), asyncio.Event()

    async def handle(request: web.Request) -> web.StreamResponse:
        if "leases" in request.path:
            await failed.wait()
        return await server.handle(request)

    async with client_of(handle) as kube:
        process = Manager(kube, settings, [Watch(SECRETS)])
        running = asyncio.create_task(process.run(Reconciled()))
        await until(lambda: process.reflectors["Secret"].failure is not None)
        server.types["secrets"] = listed(version="1"), watched(("ADDED", secret("s", "2")), hold=True)
        failed.set()
        await until(lambda: bool(process.reflectors["Secret"].store))
        process.stop()
        await running


async def test_cache_stores_transformed_objects(unused_tcp_port: int) -> None:
    settings = ManagerSettings("freehold-test", "ns", "pod", Endpoints(unused_tcp_port))
    stored = secret("s", "1")
    stored["metadata"]["labels"] = {"team": "a", "freehold.dev/x": "y"}
    async with client_of(Server(secrets=(listed(stored, version="1"), watched(hold=True))).handle) as kube:
        process = Manager(kube, settings, [Watch(SECRETS)])
        running = asyncio.create_task(process.run(Reconciled()))
        await until(process.reflectors["Secret"].synced.is_set)
        process.stop()
        await running
    assert [each.labels for each in process.reflectors["Secret"].store.values()] == [{"freehold.dev/x": "y"}]
