"""Tests of a process that runs two controllers, alone and beside a process that runs one of them."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, nullcontext
from contextvars import ContextVar
from dataclasses import replace

import pytest

from freehold.base.context import FencingToken, use_fencing_token, use_value
from freehold.kube.errors import Forbidden
from freehold.kube.objects import Key
from freehold.kube.sharding import SHARD_COUNT
from freehold_controllers.runtime.manager import Manager
from freehold_controllers.runtime.sharding.owned_shards import NotActive
from freehold_controllers.runtime.worker import KeyHooks, Reconcile, Result, default_shard
from tests.harness.fakes.manager import SETTINGS, RecordingReconciler
from tests.harness.fakes.memory_kube import MemoryKube
from tests.harness.fakes.scripted_api import until

ACCOUNT, SCHEMA = "freehold-account", "freehold-schema"
CONTROLLERS = {"Database": ACCOUNT, "Table": SCHEMA}
KEYS = [Key(kind, "n", str(number)) for kind in CONTROLLERS for number in range(40)]

_PROCESS = ContextVar[str]("process")
"""The first controller of the process that sends a request."""


@pytest.fixture(autouse=True)
def without_sockets(monkeypatch: pytest.MonkeyPatch) -> None:
    """Omit the probes and the watch on Leases, so that virtual time skips the waits between rounds."""
    monkeypatch.setattr("freehold_controllers.runtime.manager.serve_health", lambda *_, **__: nullcontext())
    monkeypatch.setattr(Manager, "watch", lambda *_: None)


@asynccontextmanager
async def process(kube: MemoryKube, reconcile: Reconcile, *names: str) -> AsyncIterator[Manager]:
    """Run the named controllers in one manager. Yield it once each owns a shard."""
    controllers = {kind: name for kind, name in CONTROLLERS.items() if name in names}
    hooks = KeyHooks(unwatched=lambda: [each for each in KEYS if each.kind in controllers])
    manager = Manager(kube, replace(SETTINGS, name=names[0]), [], controllers=controllers, key_hooks=hooks)
    with use_value(_PROCESS, names[0]):
        running = asyncio.create_task(manager.run(reconcile))
    try:
        await until(lambda: all(each.shards.open for each in manager.replicas), within=30)
        yield manager
    finally:
        manager.stop()
        await running


async def test_combined_process_divides_a_controller_with_a_separate_process_and_takes_over() -> None:
    kube, reconciler = MemoryKube(), RecordingReconciler()
    async with (
        process(kube, RecordingReconciler(), SCHEMA) as separate,
        process(kube, reconciler, ACCOUNT, SCHEMA) as combined,
    ):
        theirs = separate.replicas[SCHEMA].shards.open
        assert len(theirs) == SHARD_COUNT / 2
        ours = sorted(str(each) for each in KEYS if each.kind == "Database" or default_shard(each) not in theirs)
        await until(lambda: sorted(reconciler.keys) == ours)

        # The shard of the same number in the other controller gives no right to act.
        token = FencingToken(min(theirs), combined.replicas[ACCOUNT].shards.held[min(theirs)], SCHEMA)
        with use_fencing_token(token), pytest.raises(NotActive):
            combined.replicas.require_active()

        separate.stop()
        await until(lambda: sorted(reconciler.keys) == sorted(map(str, KEYS)))


async def test_process_that_may_no_longer_renew_one_lease_stops_before_another_takes_over() -> None:
    def forbid(_verb: str, _plural: str, name: str) -> None:
        if _PROCESS.get() == ACCOUNT and name.startswith(SCHEMA):
            raise Forbidden(403, "Forbidden", "a controller cannot write the Leases of another controller")

    kube = MemoryKube()
    async with process(kube, RecordingReconciler(), ACCOUNT, SCHEMA) as combined:
        kube.before_request = forbid
        async with process(kube, RecordingReconciler(), SCHEMA):
            assert not combined.replicas[SCHEMA].shards.held
            assert combined.replicas[ACCOUNT].active
            with pytest.raises(NotActive):
                combined.replicas.require_active()


async def test_reconcile_can_finish_at_shutdown_after_the_other_controller_has_drained() -> None:
    started, finish = asyncio.Event(), asyncio.Event()

    async def reconcile(key: Key, _not_before: float) -> Result:
        if key == KEYS[-1]:
            started.set()
            await finish.wait()
        return Result()

    async with process(MemoryKube(), reconcile, ACCOUNT, SCHEMA) as combined:
        await started.wait()
        combined.stop()
        await until(lambda: not combined.replicas[ACCOUNT].shards.held)
        combined.replicas.require_active()
        finish.set()
    assert not any(each.active for each in combined.replicas)
