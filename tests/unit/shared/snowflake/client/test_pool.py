"""Session pool: concurrent callers share one login. Idle, lost and outdated sessions are closed, but never in use."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass, field, replace
from types import SimpleNamespace
from typing import cast

import pytest

from freehold.snowflake.client.credentials import Password
from freehold.snowflake.client.errors import CredentialsRefused, Unreachable
from freehold.snowflake.client.session import Session, SessionPool
from freehold.snowflake.client.settings import ConnectionSettings
from tests.harness.fakes.clock import ManualClock
from tests.harness.fakes.snowflake_client import SETTINGS, StubConnection

ROTATED = replace(SETTINGS, credential=Password("Secret", "two"), as_of=1.0)


@dataclass
class Opener:
    """Opens stub sessions once `may_open` is set, and records each attempt."""

    opened: list[ConnectionSettings] = field(default_factory=list)
    may_open: asyncio.Event = field(default_factory=asyncio.Event)
    failure: Exception | None = None

    async def __call__(self, settings: ConnectionSettings) -> Session:
        self.opened.append(settings)
        await self.may_open.wait()
        if self.failure:
            raise self.failure
        return cast("Session", SimpleNamespace(connection=StubConnection()))


def stub(session: Session) -> StubConnection:
    return cast("StubConnection", session.connection)


@pytest.fixture
def opener() -> Opener:
    opener = Opener()
    opener.may_open.set()
    return opener


@pytest.fixture
def clock() -> ManualClock[float]:
    return ManualClock(0.0)


@pytest.fixture
def pool(opener: Opener, clock: ManualClock[float]) -> SessionPool:
    return SessionPool(opener, capacity=2, idle_seconds=60, clock=clock)


async def connection(pool: SessionPool, settings: ConnectionSettings = SETTINGS) -> StubConnection:
    async with pool.session(settings) as session:
        return stub(session)


def provider(name: str) -> ConnectionSettings:
    return replace(SETTINGS, provider=name)


async def test_concurrent_tasks_share_one_login_and_session(pool: SessionPool, opener: Opener) -> None:
    opener.may_open.clear()
    tasks = [asyncio.create_task(connection(pool)) for _ in range(20)]
    await asyncio.sleep(0)
    opener.may_open.set()

    assert len(set(map(id, await asyncio.gather(*tasks)))) == 1
    assert opener.opened == [SETTINGS]


async def test_failed_login_fails_all_waiters_and_next_caller_retries(pool: SessionPool, opener: Opener) -> None:
    opener.failure = Unreachable("no")
    results = await asyncio.gather(*(connection(pool) for _ in range(3)), return_exceptions=True)
    assert results == [opener.failure] * 3
    assert len(opener.opened) == 1

    opener.failure = None
    await connection(pool)
    assert len(opener.opened) == 2


async def test_canceled_waiter_does_not_cancel_login(pool: SessionPool, opener: Opener) -> None:
    opener.may_open.clear()
    canceled = asyncio.create_task(connection(pool))
    remaining = asyncio.create_task(connection(pool))
    await asyncio.sleep(0)
    canceled.cancel()
    opener.may_open.set()

    assert not (await remaining).closed.is_set()
    assert len(opener.opened) == 1


async def test_each_role_has_own_session(pool: SessionPool) -> None:
    first = await connection(pool)

    assert await connection(pool, SETTINGS.with_role("OTHER")) is not first
    assert await connection(pool) is first


async def test_lost_session_is_replaced_and_closed_after_last_use(pool: SessionPool) -> None:
    async with pool.session(SETTINGS) as session:
        first = stub(session)
        first.lost = True
        await connection(pool)
        assert await connection(pool) is not first
        assert not first.closed.is_set()

    async with asyncio.timeout(1):
        await first.closed.wait()


async def test_sessions_of_old_secret_are_closed_after_new_secret_logs_in(pool: SessionPool, opener: Opener) -> None:
    async with pool.session(SETTINGS) as session:
        old = stub(session)
        opener.failure = CredentialsRefused("no", number=390144)
        with pytest.raises(CredentialsRefused):
            await connection(pool, ROTATED)
        assert await connection(pool) is old

        opener.failure = None
        await connection(pool, ROTATED)
        assert not old.closed.is_set()

    async with asyncio.timeout(1):
        await old.closed.wait()


async def test_new_secret_does_not_affect_sessions_of_other_providers(pool: SessionPool) -> None:
    other = await connection(pool, provider("team/other"))
    await connection(pool, ROTATED)

    assert await connection(pool, provider("team/other")) is other


async def test_caller_with_old_secret_does_not_close_sessions_of_new_secret(pool: SessionPool) -> None:
    newer = await connection(pool, ROTATED)
    await connection(pool, SETTINGS)

    assert await connection(pool, ROTATED) is newer


async def test_reverted_secret_counts_as_newer(pool: SessionPool) -> None:
    await connection(pool, SETTINGS)
    rotated = await connection(pool, ROTATED)
    await connection(pool, replace(SETTINGS, as_of=2.0))

    async with asyncio.timeout(1):
        await rotated.closed.wait()


async def test_evicted_session_is_closed_after_last_use(pool: SessionPool) -> None:
    async with pool.session(SETTINGS) as session:
        pool.evict(SETTINGS)
        assert await connection(pool) is not stub(session)
        assert not stub(session).closed.is_set()

    async with asyncio.timeout(1):
        await stub(session).closed.wait()


async def test_idle_session_is_closed_without_other_activity(opener: Opener) -> None:
    pool = SessionPool(opener, capacity=2, idle_seconds=0.01)
    async with pool.session(SETTINGS) as session, asyncio.timeout(1):
        other = await connection(pool, provider("team/other"))
        await other.closed.wait()
        assert not stub(session).closed.is_set()

    async with asyncio.timeout(1):
        await stub(session).closed.wait()


async def test_least_recently_used_session_is_evicted(pool: SessionPool, clock: ManualClock[float]) -> None:
    oldest = await connection(pool, provider("a"))
    clock.now = 1
    newer = await connection(pool, provider("b"))
    await connection(pool, provider("c"))

    async with asyncio.timeout(1):
        await oldest.closed.wait()
    assert await connection(pool, provider("b")) is newer


async def test_sessions_in_use_are_never_evicted(pool: SessionPool) -> None:
    async with pool.session(provider("a")) as first, pool.session(provider("b")) as second:
        await connection(pool, provider("c"))

        assert not any(stub(each).closed.is_set() for each in (first, second))


async def test_closing_pool_closes_sessions_and_cancels_logins(pool: SessionPool, opener: Opener) -> None:
    first = await connection(pool)
    opener.may_open.clear()
    waiting = asyncio.create_task(connection(pool, provider("b")))
    await asyncio.sleep(0)

    await pool.close()

    assert first.closed.is_set()
    with pytest.raises(asyncio.CancelledError):
        await waiting


async def test_sessions_are_counted_by_provider_and_closed_when_provider_is_removed(
    pool: SessionPool, opener: Opener
) -> None:
    other = replace(SETTINGS, provider="team/other")
    idle = await connection(pool, other)
    async with pool.session(SETTINGS) as used:
        assert dict(pool.session_counts()) == {("team/default", "used"): 1, ("team/other", "idle"): 1}
        pool.evict_provider("team/other")
        await idle.closed.wait()
        assert dict(pool.session_counts()) == {("team/default", "used"): 1}
        assert not stub(used).closed.is_set()
    assert len(opener.opened) == 2
