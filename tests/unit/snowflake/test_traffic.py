"""Statement executor: the order of checks before a statement is sent, and retries."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass, field
from datetime import timedelta
from types import SimpleNamespace
from typing import cast

import pytest

from freehold.kube.backoff import Backoff
from freehold.snowflake.breaker import FAILURE_THRESHOLD, INITIAL_OPEN_SECONDS, BreakerState, CircuitBreakers
from freehold.snowflake.driver import StatementResult
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import CircuitOpen, CredentialsRefused, OutcomeUnknown, SnowflakeError, Unreachable
from freehold.snowflake.pool import SessionPool
from freehold.snowflake.session import Session
from freehold.snowflake.settings import ConnectionSettings
from freehold.snowflake.traffic import MAX_READ_ATTEMPTS, READ_RETRY_WINDOW_SECONDS, Executor
from freehold.sql import Sql, keywords
from tests.unit.snowflake.test_pool import SETTINGS, Clock

ASK, WRITE = keywords("SHOW ROLES"), keywords("CREATE ROLE R")


def lost() -> SnowflakeError:
    return OutcomeUnknown("gone", error_class=ErrorClass.TRANSIENT)


@dataclass
class World:
    """Fakes the pool, rate limiter and connection of an executor, and records their calls.

    Attributes:
        outcomes: Errors for the next statements. None means success, as does an empty list.
        login_error: Creates the error that a login raises.
        duration: Seconds that each statement takes.
        rate_limit_gate: If set, the rate limiter waits for this event.
        limit: Timeout of the latest statement.
        opened: Whether a session is already open.
    """

    clock: Clock = field(default_factory=Clock)
    passed: list[str] = field(default_factory=list)
    ends: list[SnowflakeError | None] = field(default_factory=list)
    login: Callable[[], SnowflakeError] | None = None
    takes: float = 0.0
    waits: asyncio.Event | None = None
    limit: timedelta | None = None
    opened: bool = True

    def __post_init__(self) -> None:
        self.breakers = CircuitBreakers(clock=self.clock, random=lambda: 0.5)
        self.traffic = Executor(
            cast("SessionPool", self),
            "test",
            breakers=self.breakers,
            rate_limiter=self,
            clock=self.clock,
            backoff=Backoff(initial=0.0, maximum=0.0),
        )

    async def take(self, _settings: ConnectionSettings) -> None:
        self.passed.append("budget")
        if self.waits:
            await self.waits.wait()

    def is_open(self, _settings: ConnectionSettings) -> bool:
        return self.opened

    @asynccontextmanager
    async def session(self, _settings: ConnectionSettings) -> AsyncIterator[Session]:
        self.passed.append("session")
        if self.login:
            raise self.login()
        yield cast("Session", SimpleNamespace(connection=self))

    async def execute(self, statement: Sql, _tag: str | None, limit: timedelta | None) -> StatementResult:
        self.limit = limit
        self.passed.append(statement.text)
        self.clock.now += self.takes
        if self.ends and (error := self.ends.pop(0)):
            raise error
        return StatementResult((), None)

    def require(self) -> None:
        self.passed.append("require")

    async def write(self) -> None:
        await self.traffic.send(SETTINGS, WRITE, None, precondition=self.require)

    async def read(self) -> None:
        await self.traffic.read(SETTINGS, ASK, None)

    async def fail(self) -> None:
        """Open the circuit breaker."""
        self.login = lambda: Unreachable("no log-in", error_class=ErrorClass.TRANSIENT)
        for _ in range(FAILURE_THRESHOLD):
            with suppress(Unreachable):
                await self.write()
        self.login = None
        self.passed.clear()

    def state(self) -> BreakerState:
        return self.breakers.get(SETTINGS).state

    @property
    def sent(self) -> int:
        return sum(each in (ASK.text, WRITE.text) for each in self.passed)


@pytest.fixture
def world() -> World:
    return World()


async def test_precondition_is_checked_last_before_sending(world: World) -> None:
    await world.write()
    assert world.passed == ["budget", "session", "require", WRITE.text]


async def test_fence_is_checked_before_each_read_attempt(world: World) -> None:
    pool, pauses = cast("SessionPool", world), Backoff(initial=0.0, maximum=0.0)
    traffic = Executor(pool, "test", breakers=world.breakers, rate_limiter=world, fence=world.require, backoff=pauses)
    world.ends = [SnowflakeError("the session has ended", error_class=ErrorClass.SESSION)]
    await traffic.read(SETTINGS, ASK, None)
    assert world.passed == ["budget", "session", "require", ASK.text] * 2


async def test_session_is_opened_before_rate_limit_token_is_taken(world: World) -> None:
    """Otherwise, all statements that waited for the login would be sent in one burst."""
    world.opened = False
    await world.write()
    assert world.passed == ["session", "budget", "session", "require", WRITE.text]


async def test_open_circuit_takes_no_token_and_attempts_no_login(world: World) -> None:
    await world.fail()
    with pytest.raises(CircuitOpen):
        await world.write()
    assert world.passed == []


async def test_read_that_opens_circuit_raises_circuit_open(world: World) -> None:
    world.login = lambda: Unreachable("no log-in", error_class=ErrorClass.TRANSIENT)
    for _ in range(FAILURE_THRESHOLD - 1):
        with pytest.raises(Unreachable):
            await world.read()
    with pytest.raises(CircuitOpen, match="no log-in"):
        await world.read()
    world.clock.now += INITIAL_OPEN_SECONDS
    with pytest.raises(CircuitOpen, match="no log-in"):
        await world.read()
    assert world.sent == 0


async def test_circuit_that_opens_during_rate_limit_wait_stops_statement(world: World) -> None:
    world.waits = asyncio.Event()
    waiting = asyncio.create_task(world.write())
    await asyncio.sleep(0)
    world.waits.set()
    await world.fail()
    with pytest.raises(CircuitOpen):
        await waiting
    assert world.sent == 0


async def test_probe_that_is_not_sent_allows_next_probe(world: World) -> None:
    await world.fail()
    world.clock.now += INITIAL_OPEN_SECONDS

    def refuse() -> None:
        raise ZeroDivisionError

    with pytest.raises(ZeroDivisionError):
        await world.traffic.send(SETTINGS, WRITE, None, precondition=refuse)
    assert world.state() is BreakerState.HALF_OPEN
    await world.write()
    assert world.state() is BreakerState.CLOSED


async def test_statement_waiting_for_rate_limit_is_not_a_probe(world: World) -> None:
    await world.fail()
    world.clock.now += INITIAL_OPEN_SECONDS
    world.waits = asyncio.Event()
    waiting = asyncio.create_task(world.write())
    await asyncio.sleep(0)
    world.breakers.get(SETTINGS).check()
    waiting.cancel()


async def test_write_is_never_sent_twice(world: World) -> None:
    for error in (lost(), SnowflakeError("e", number=390112), OutcomeUnknown("i", number=603)):
        world.passed.clear()
        world.ends = [error]
        with pytest.raises(SnowflakeError):
            await world.write()
        assert world.sent == 1


@pytest.mark.parametrize(
    ("error", "sent"),
    [
        (lost, MAX_READ_ATTEMPTS),
        (lambda: OutcomeUnknown("i", number=603), MAX_READ_ATTEMPTS),
        (lambda: SnowflakeError("e", number=390112), MAX_READ_ATTEMPTS),
        (lambda: SnowflakeError("s", number=1003), 1),
        (lambda: SnowflakeError("t", number=390701), 1),
        (lambda: SnowflakeError("u", number=999999), 1),
    ],
    ids=["no answer", "internal error", "session ended", "wrong SQL", "throttled", "unknown"],
)
async def test_read_is_retried_only_for_transient_errors(
    world: World, error: Callable[[], SnowflakeError], sent: int
) -> None:
    world.ends = [error() for _ in range(10)]
    with pytest.raises(SnowflakeError):
        await world.read()
    assert world.sent == sent
    assert world.passed.count("budget") == sent
    world.ends = [error()]
    world.passed.clear()
    with suppress(SnowflakeError):
        await world.read()
    assert world.sent == min(2, sent)


async def test_slow_read_is_not_retried(world: World) -> None:
    world.ends, world.takes = [lost()], READ_RETRY_WINDOW_SECONDS + 1
    with pytest.raises(OutcomeUnknown):
        await world.read()
    assert world.sent == 1


async def test_slow_read_is_retried_if_session_expired(
    world: World,
) -> None:
    world.ends, world.takes = [SnowflakeError("e", number=390112)], READ_RETRY_WINDOW_SECONDS + 1
    await world.read()
    assert world.sent == 2


@pytest.mark.parametrize(
    "login",
    [lambda: Unreachable("r", error_class=ErrorClass.TRANSIENT), lambda: CredentialsRefused("c", number=390100)],
)
async def test_login_is_not_retried(world: World, login: Callable[[], SnowflakeError]) -> None:
    world.login = login
    with pytest.raises(type(login())):
        await world.read()
    assert world.passed.count("session") == 1
