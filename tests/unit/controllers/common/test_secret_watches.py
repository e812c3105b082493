"""Tests for Secret watches. Spurious enqueues matter because each one resends a rejected statement."""

from __future__ import annotations

import asyncio

import pytest
from aiohttp import web

from freehold.kube.errors import ApiError, Forbidden, Unavailable
from freehold.kube.informer import Reflector
from freehold.kube.objects import SECRETS, Key, Object
from freehold_controllers.common.dependencies import DependencyTracker
from freehold_controllers.common.secrets import SecretCache
from freehold_controllers.runtime.manager import Manager
from freehold_controllers.runtime.watches import Watch
from tests.harness.fakes.manager import SETTINGS, RecordingReconciler, ScriptedApiServer
from tests.harness.fakes.memory_kube import MemoryKube
from tests.harness.fakes.scripted_api import client_for, list_response, until, watch_response

USER = Key("User", "n", "anna")


class SingleWatchManager(Manager):
    """A manager with one watch, which lists only when the test triggers it."""

    def __init__(self, kube: MemoryKube) -> None:
        self._kube = kube
        self.enqueued: list[Key] = []
        self.started: asyncio.Queue[Reflector] = asyncio.Queue()

    def watch(self, watch: Watch) -> Reflector:
        def changed(before: Object | None, after: Object | None) -> None:
            self.enqueued += [key for key, _ in watch.map_change(before, after)]

        def failed(failure: ApiError | None) -> None:
            self.enqueued += [key for key, _ in watch.map_failure(failure)]

        reflector = Reflector(self._kube, watch.path, namespace=watch.namespace, on_change=changed, on_failure=failed)
        self.started.put_nowait(reflector)
        return reflector


async def test_reader_is_enqueued_on_change_but_not_on_initial_list() -> None:
    kube = MemoryKube()
    kube.put(SECRETS, "password", "n")
    manager = SingleWatchManager(kube)
    reading = asyncio.create_task(SecretCache(manager, DependencyTracker()).read(USER, "n", "password"))
    reflector = await manager.started.get()
    await reflector._list()
    assert (await reading).partial is not None
    assert manager.enqueued == []
    kube.put(SECRETS, "password", "n")
    await reflector._list()
    assert manager.enqueued == [USER]


@pytest.mark.parametrize(
    ("failure", "enqueued"), [(Unavailable(0, "", "away"), []), (Forbidden(403, "", "no"), [USER])]
)
async def test_reader_is_enqueued_when_forbidden_starts_and_ends_but_not_on_outage(
    failure: ApiError, enqueued: list[Key]
) -> None:
    manager = SingleWatchManager(MemoryKube())
    reading = asyncio.create_task(SecretCache(manager, DependencyTracker()).read(USER, "n", "password"))
    reflector = await manager.started.get()
    await reflector._list()
    await reading
    reflector._record_failure(failure)
    assert manager.enqueued == enqueued
    await reflector._list()
    assert manager.enqueued == 2 * enqueued


async def test_failed_reader_is_enqueued_when_outage_ends() -> None:
    manager = SingleWatchManager(MemoryKube())
    reading = asyncio.create_task(SecretCache(manager, DependencyTracker()).read(USER, "n", "password"))
    reflector = await manager.started.get()
    reflector._record_failure(Unavailable(0, "", "away"))
    with pytest.raises(Unavailable):
        await reading
    manager.enqueued.clear()
    await reflector._list()
    assert manager.enqueued == [USER]


async def test_secret_is_watched_by_name_while_referenced(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    lists = []

    async def empty_list(request: web.Request) -> web.StreamResponse:
        lists.append(request.query["fieldSelector"])
        return await list_response(version="1")(request)

    async with client_for(ScriptedApiServer(secrets=(empty_list, watch_response(hold=True))).handle) as kube:
        manager, tracker = Manager(kube, SETTINGS, []), DependencyTracker()
        secrets = SecretCache(manager, tracker)
        running = asyncio.create_task(manager.run(RecordingReconciler()))
        await until(lambda: manager.replicas[SETTINGS.name].active)
        others = set(manager._running)
        for _ in range(3):
            await secrets.track(USER, "n", "password")
            tracker.forget(USER)
            secrets._evict_unused()
        assert lists == ["metadata.name=password"]
        assert manager._running.keys() > others
        monkeypatch.setattr("freehold_controllers.common.secrets._EVICTION_INTERVAL_SECONDS", 0.01)
        eviction = asyncio.create_task(secrets.run_eviction())
        await until(lambda: manager._running.keys() == others)
        eviction.cancel()
        manager.stop()
        await running


@pytest.mark.parametrize(("release_namespace", "remedy"), [("other", "Create RoleBinding"), ("n", "secretNames")])
async def test_forbidden_secret_raises_the_configured_error(release_namespace: str, remedy: str) -> None:
    manager = SingleWatchManager(MemoryKube())
    secrets = SecretCache(manager, DependencyTracker(), denied=LookupError, release_namespace=release_namespace)
    reading = asyncio.create_task(secrets.read(USER, "n", "password"))
    (await manager.started.get())._record_failure(Forbidden(403, "", "no"))
    with pytest.raises(LookupError, match=f"n/password.*{remedy}"):
        await reading


async def test_failure_of_a_watch_does_not_keep_the_frames_of_every_reader() -> None:
    manager, depths = SingleWatchManager(MemoryKube()), set()
    secrets = SecretCache(manager, DependencyTracker())
    secrets._start_watch("n", "password")._record_failure(Unavailable(0, "", "away"))
    for _ in range(3):
        with pytest.raises(Unavailable) as raised:
            await secrets.read(USER, "n", "password")
        depths.add(len(raised.traceback))
    assert len(depths) == 1
