"""Tests for Secret watches. Spurious enqueues matter because each one resends a rejected statement."""

from __future__ import annotations

import asyncio

import pytest
from aiohttp import web

from freehold.kube.errors import ApiError, Forbidden, Unavailable
from freehold.kube.objects import SECRETS, Key, Object
from freehold.kube.reflector import Reflector
from freehold_controllers.reconciler.following import DependencyTracker
from freehold_controllers.reconciler.secret import SecretCache
from freehold_controllers.runtime.process import Manager
from freehold_controllers.runtime.watches import Watch
from tests.harness.memory import MemoryKube
from tests.unit.kube.script import client_of, listed, until, watched
from tests.unit.runtime.test_process import SETTINGS, Reconciled, Server

USER = Key("User", "n", "anna")


class Watching(Manager):
    """A manager with one watch, which lists only when the test triggers it."""

    def __init__(self, kube: MemoryKube) -> None:
        self._kube = kube
        self.woken: list[Key] = []
        self.begun: asyncio.Queue[Reflector] = asyncio.Queue()

    def watch(self, watch: Watch) -> Reflector:
        def changed(before: Object | None, after: Object | None) -> None:
            self.woken += [key for key, _ in watch.map_change(before, after)]

        def failed(failure: ApiError | None) -> None:
            self.woken += [key for key, _ in watch.map_failure(failure)]

        reflector = Reflector(self._kube, watch.path, namespace=watch.namespace, on_change=changed, on_failure=failed)
        self.begun.put_nowait(reflector)
        return reflector


async def test_reader_is_enqueued_on_change_but_not_on_initial_list() -> None:
    kube = MemoryKube()
    kube.put(SECRETS, "password", "n")
    process = Watching(kube)
    reading = asyncio.create_task(SecretCache(process, DependencyTracker()).read(USER, "n", "password"))
    reflector = await process.begun.get()
    await reflector._list()
    assert (await reading).partial is not None
    assert process.woken == []
    kube.put(SECRETS, "password", "n")
    await reflector._list()
    assert process.woken == [USER]


@pytest.mark.parametrize(("failure", "woken"), [(Unavailable(0, "", "away"), []), (Forbidden(403, "", "no"), [USER])])
async def test_reader_is_enqueued_when_forbidden_starts_and_ends_but_not_on_outage(
    failure: ApiError, woken: list[Key]
) -> None:
    process = Watching(MemoryKube())
    reading = asyncio.create_task(SecretCache(process, DependencyTracker()).read(USER, "n", "password"))
    reflector = await process.begun.get()
    await reflector._list()
    await reading
    reflector._record_failure(failure)
    assert process.woken == woken
    await reflector._list()
    assert process.woken == 2 * woken


async def test_failed_reader_is_enqueued_when_outage_ends() -> None:
    process = Watching(MemoryKube())
    reading = asyncio.create_task(SecretCache(process, DependencyTracker()).read(USER, "n", "password"))
    reflector = await process.begun.get()
    reflector._record_failure(Unavailable(0, "", "away"))
    with pytest.raises(Unavailable):
        await reading
    process.woken.clear()
    await reflector._list()
    assert process.woken == [USER]


async def test_secret_is_watched_by_name_while_referenced(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    lists = []

    async def nothing(request: web.Request) -> web.StreamResponse:
        lists.append(request.query["fieldSelector"])
        return await listed(version="1")(request)

    async with client_of(Server(secrets=(nothing, watched(hold=True))).handle) as kube:
        process, following = Manager(kube, SETTINGS, []), DependencyTracker()
        secrets = SecretCache(process, following)
        running = asyncio.create_task(process.run(Reconciled()))
        await until(lambda: process.replica.active)
        others = set(process._running)
        for _ in range(3):
            await secrets.track(USER, "n", "password")
            following.forget(USER)
            secrets._evict_unused()
        assert lists == ["metadata.name=password"]
        assert process._running.keys() > others
        monkeypatch.setattr("freehold_controllers.reconciler.secret._EVICTION_INTERVAL_SECONDS", 0.01)
        sweeping = asyncio.create_task(secrets.run_eviction())
        await until(lambda: process._running.keys() == others)
        sweeping.cancel()
        process.stop()
        await running
