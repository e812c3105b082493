"""Tests that an open circuit breaker pauses all resources of an account and resumes them on recovery."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Iterable
from datetime import timedelta
from functools import partial
from types import SimpleNamespace
from typing import cast
from unittest.mock import ANY, patch

import pytest

from freehold.base.sql import Sql, keywords
from freehold.kube.objects import Key
from freehold.snowflake.client.circuit_breaker import FAILURE_THRESHOLD, INITIAL_OPEN_SECONDS, MAX_OPEN_SECONDS
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.driver import StatementResult
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import CircuitOpen, SnowflakeError, Unreachable
from freehold.snowflake.client.session import Session
from freehold.snowflake.client.settings import ConnectionSettings
from freehold.snowflake.sql.query_tag import QueryTag
from freehold_controllers.runtime.fair_queue import FairQueue, Priority, WorkerLimits
from freehold_controllers.runtime.manager import Manager
from freehold_controllers.runtime.watches import ReconcileRequest
from freehold_controllers.runtime.worker import PauseGroup
from freehold_controllers.runtime.workqueue import RETRY_BACKOFF, WorkQueue
from freehold_controllers.snowflake.main import _on_breaker_change
from tests.harness.fakes.provider_config import ProviderConfigEnv
from tests.harness.fakes.reconciler import SETTINGS, CrashPoint, ReconcilerEnv

OPEN = CircuitOpen("nothing is sent", retry_in=42)
PAUSED = PauseGroup(timedelta(seconds=42))


async def test_open_circuit_pauses_create_and_reports_reason() -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False))
    env.snowflake.reject("CREATE", OPEN, times=1)
    assert await env.new_reconciler()(env.key) == PAUSED
    assert env.conditions["Synced"]["reason"] == "CircuitOpen"
    assert env.conditions["Synced"]["message"] == "nothing is sent"
    assert "Stalled" not in env.conditions
    await env.settle()
    assert env.snowflake.sent == [("CREATE", "ok")]


async def test_open_circuit_pauses_deletion() -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False))
    await env.settle()
    env.delete()
    env.snowflake.reject("DROP", OPEN, times=1)
    assert await env.new_reconciler()(env.key) == PAUSED
    assert env.conditions["DeleteBlocked"]["message"].startswith("Deletion is blocked: nothing is sent")
    assert env.snowflake.rows
    await env.settle()
    assert not env.exists
    assert not env.snowflake.rows


class FlakyAccount(SnowflakeClient):
    """An account that can be unreachable, with a manual clock.

    Attributes:
        up: True if the account is reachable.
        now: Current time in seconds.
        logins: Number of login attempts.
        sent: Number of executed statements.
    """

    def __init__(self) -> None:
        super().__init__("test", clock=lambda: self.now)
        self.up = False
        self.now = 0.0
        self.logins = 0
        self.sent = 0

    async def _open_session(self, _settings: ConnectionSettings) -> Session:
        self.logins += 1
        if not self.up:
            raise Unreachable("cannot reach h:443", error_class=ErrorClass.TRANSIENT)
        connection = SimpleNamespace(lost=False, execute=self._respond, close=self._close)
        return cast("Session", SimpleNamespace(connection=connection))

    async def _respond(self, _statement: Sql, _tag: str, _limit: timedelta | None) -> StatementResult:
        self.sent += 1
        return StatementResult((), None)

    async def _close(self) -> None:
        return


class FakeController:
    """A work queue with many resources of one ProviderConfig, running on the account's clock.

    Attributes:
        reconciles: Number of reconciles by key.
        done: Keys whose query succeeded.
        enqueued: Keys enqueued by the circuit breaker listener.
    """

    def __init__(self, account: FlakyAccount, count: int) -> None:
        self.account = account
        self.reconciles: Counter[Key] = Counter()
        self.done: set[Key] = set()
        fair_queue = FairQueue(WorkerLimits())
        self.queue = WorkQueue(RETRY_BACKOFF, fair_queue, group=lambda _: SETTINGS.provider, clock=lambda: account.now)
        self.enqueued: list[ReconcileRequest] = []
        controller = cast("Manager", self)
        account.breakers.add_listener(partial(_on_breaker_change, controller, account, reconciles_configs=True))
        for number in range(count):
            self.queue.add(Key("Warehouse", "n", str(number)))

    def enqueue(self, wakes: Iterable[ReconcileRequest]) -> None:
        self.enqueued += wakes

    def resume_group(self, group: str) -> None:
        self.queue.resume_group(group)

    async def work(self) -> None:
        """Process keys until none is ready."""
        while True:
            keys = []
            while key := await self._next():
                keys.append(key)
            if not keys:
                return
            await asyncio.gather(*map(self._reconcile, keys))

    async def _next(self) -> Key | None:
        waiting = asyncio.create_task(self.queue.get())
        for _ in range(3):
            await asyncio.sleep(0)
        if waiting.done():
            return waiting.result().key
        waiting.cancel()
        return None

    async def _reconcile(self, key: Key) -> None:
        self.reconciles[key] += 1
        tag = QueryTag(kind=key.kind, namespace=key.namespace, name=key.name, uid="u")
        try:
            await self.account.query(SETTINGS, keywords("SHOW WAREHOUSES"), tag)
        except CircuitOpen as error:
            self.queue.park(key, error.retry_in)
        except SnowflakeError:
            self.queue.failed(key)
        else:
            self.done.add(key)
            self.queue.done(key)

    async def until(self, time: float) -> None:
        while self.account.now < time:
            self.account.now += 1
            await self.work()


@pytest.mark.slow
async def test_one_resource_probes_during_outage_and_all_resume_after_it() -> None:
    async with FlakyAccount() as account:
        controller = FakeController(account, 500)
        await controller.work()
        await controller.until(INITIAL_OPEN_SECONDS / 2)
        assert account.logins == FAILURE_THRESHOLD
        reconciles = controller.reconciles.total()

        await controller.until(3600)
        probes = account.logins - FAILURE_THRESHOLD
        assert 3600 / MAX_OPEN_SECONDS <= probes <= 10
        assert controller.reconciles.total() == reconciles + probes

        account.up = True
        while not account.sent:
            await controller.until(account.now + 1)
        assert len(controller.done) == 500
        # The probing key may run twice because it was in progress when its group was released.
        assert account.sent <= 501
        assert account.logins == FAILURE_THRESHOLD + probes + 1
        # The ProviderConfig is enqueued when the breaker opens and when it closes, to update its status.
        assert controller.enqueued == [(Key("ProviderConfig", *SETTINGS.provider.split("/")), Priority.RETRY)] * 2


async def test_open_circuit_is_a_warning_on_the_provider_config() -> None:
    env = ProviderConfigEnv()
    with (
        patch.object(type(env.breakers), "open_reason", return_value="repeated failures"),
        patch.object(type(env.dependencies), "record_event") as record_event,
    ):
        await env.reconcile()
    record_event.assert_any_call(ANY, "CircuitOpen", "repeated failures", type_="Warning")
