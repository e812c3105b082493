"""Supervision of kopf: watches continue after it crashes or hangs. It runs in a thread, so time is real."""

import asyncio
import getpass
import threading
from collections.abc import Callable
from typing import Any

import kopf
import pytest

from freehold.postgres.api.children import CNPG_CLUSTERS
from freehold_controllers.common.dependencies import DependencyTracker
from freehold_controllers.postgres import kopf_watches
from freehold_controllers.postgres.kopf_watches import KopfWatcher
from freehold_controllers.postgres.watches import EventMapper
from tests.harness.polling import until


async def test_crashed_kopf_is_restarted_and_fails_readiness(monkeypatch: pytest.MonkeyPatch) -> None:
    loop, starts = asyncio.get_running_loop(), asyncio.Semaphore(0)

    async def crashing(**_: Any) -> None:
        loop.call_soon_threadsafe(starts.release)
        raise RuntimeError("a watch has failed")

    monkeypatch.setattr(kopf, "operator", crashing)
    watcher = KopfWatcher(EventMapper(DependencyTracker()), ())
    assert watcher.readiness_error() is None
    async with asyncio.timeout(30), asyncio.TaskGroup() as tasks:
        running = tasks.create_task(watcher.run(lambda _: None))
        for _ in range(2):
            await starts.acquire()
        running.cancel()
    assert watcher.readiness_error()


async def test_kopf_that_hangs_after_cleanup_is_restarted_and_fails_readiness(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    loop, starts, released = asyncio.get_running_loop(), asyncio.Semaphore(0), threading.Event()

    cleanups: list[Callable[[], Any]] = []

    async def hanging(**_: Any) -> None:
        loop.call_soon_threadsafe(starts.release)
        await cleanups[-1]()
        await asyncio.to_thread(released.wait, 30)

    monkeypatch.setattr(kopf.on, "cleanup", lambda **_: cleanups.append)
    monkeypatch.setattr(kopf, "operator", hanging)
    watcher = KopfWatcher(EventMapper(DependencyTracker()), ())
    async with asyncio.timeout(20), asyncio.TaskGroup() as tasks:
        running = tasks.create_task(watcher.run(lambda _: None))
        for _ in range(2):
            await starts.acquire()
        running.cancel()
    released.set()
    assert watcher.readiness_error()


@pytest.mark.parametrize("stuck", [False, True], ids=["dying", "stuck"])
async def test_liveness_fails_until_kopf_keeps_running(monkeypatch: pytest.MonkeyPatch, stuck: bool) -> None:
    recovered = threading.Event()

    async def operator(*, stop_flag: threading.Event, **_: Any) -> None:
        if not recovered.wait(None if stuck else 0):
            raise RuntimeError("a watch has failed")
        await asyncio.to_thread(stop_flag.wait)

    monkeypatch.setattr(kopf, "operator", operator)
    monkeypatch.setattr(kopf_watches, "_STABLE_SECONDS", 0.05)
    monkeypatch.setattr(kopf_watches, "_LIVENESS_TIMEOUT_SECONDS", 0.2)
    watcher = KopfWatcher(EventMapper(DependencyTracker()), ())
    assert watcher.liveness_error() is None
    async with asyncio.TaskGroup() as tasks:
        running = tasks.create_task(watcher.run(lambda _: None))
        await until(watcher.liveness_error, "liveness to fail")
        recovered.set()
        await until(lambda: not watcher.liveness_error(), "liveness to hold again")
        running.cancel()


async def test_kopf_is_restarted_when_it_stops_watching_a_namespace(monkeypatch: pytest.MonkeyPatch) -> None:
    loop, starts = asyncio.get_running_loop(), asyncio.Semaphore(0)
    watcher = KopfWatcher(EventMapper(DependencyTracker()), ("a",))

    async def operator(*, stop_flag: threading.Event, **_: Any) -> None:
        watcher._requests[CNPG_CLUSTERS, "a"] = 0.0
        loop.call_soon_threadsafe(starts.release)
        await asyncio.to_thread(stop_flag.wait)

    monkeypatch.setattr(kopf, "operator", operator)
    monkeypatch.setattr(kopf_watches, "_LIVENESS_TIMEOUT_SECONDS", 0.1)
    async with asyncio.timeout(30), asyncio.TaskGroup() as tasks:
        running = tasks.create_task(watcher.run(lambda _: None))
        for _ in range(2):
            await starts.acquire()
        running.cancel()
    assert watcher.readiness_error() is None


async def test_kopf_starts_without_user_name(monkeypatch: pytest.MonkeyPatch) -> None:
    def no_user() -> str:
        raise KeyError("uid not found")

    monkeypatch.setattr(getpass, "getuser", no_user)
    monkeypatch.delenv("POD_ID", raising=False)
    registry, stop, started = kopf.OperatorRegistry(), threading.Event(), threading.Event()

    @kopf.on.startup(registry=registry)
    async def stop_at_once(**_: Any) -> None:
        started.set()
        stop.set()

    @kopf.on.login(registry=registry)
    async def log_in(**_: Any) -> None:
        await asyncio.Event().wait()

    await asyncio.to_thread(asyncio.run, kopf_watches._run_operator(registry, (), stop))
    assert started.is_set()
