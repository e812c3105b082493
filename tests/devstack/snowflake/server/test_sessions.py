"""Tests for idle, closed and disconnected sessions, and for multi-statement requests."""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from typing import Any, TypeVar

import aiohttp
import pytest

from freehold_devstack.snowflake.catalog.sessions import Session, SessionStore
from freehold_devstack.snowflake.engine.faults import Fault
from freehold_devstack.snowflake.engine.journal import Journal
from freehold_devstack.snowflake.server.emulator import SnowflakeEmulator
from freehold_devstack.snowflake.sql.errors import LoginError
from tests.devstack.snowflake.helpers import (
    Connect,
    StartEmulator,
    error_number,
    fetch_rows,
    http_client,
    log_in,
)
from tests.harness.fakes.clock import ManualClock

FIVE_MINUTES = 300


def create_ended_with(outcome: str) -> Any:
    """Return a journal condition that is true once CREATE DATABASE has ended with this outcome."""

    def condition(journal: Journal) -> bool:
        return [entry.outcome for entry in journal.statements("CREATE DATABASE")] == [outcome]

    return condition


T = TypeVar("T")


async def poll_until(condition: Callable[[], T | None]) -> T:
    """Poll a condition and return its first truthy value.

    Raises:
        TimeoutError: The condition was not true within 10 seconds.
    """
    async with asyncio.timeout(10):
        while not (value := condition()):  # noqa: ASYNC110 - there is no event to wait for
            await asyncio.sleep(0)
    return value


@asynccontextmanager
async def logged_in(emulator: SnowflakeEmulator) -> AsyncIterator[aiohttp.ClientSession]:
    """Open a logged-in raw HTTP client."""
    async with http_client(emulator) as http:
        http.headers["Authorization"] = f'Snowflake Token="{(await log_in(http))["token"]}"'
        yield http


@pytest.fixture
async def raw(emulator: SnowflakeEmulator) -> AsyncIterator[aiohttp.ClientSession]:
    async with logged_in(emulator) as http:
        yield http


def send(http: aiohttp.ClientSession, sql: str, **body: Any) -> Any:
    return http.post("/queries/v1/query-request", json={"sqlText": sql, **body})


# --- Tokens ---


@pytest.fixture
def store(clock: ManualClock[float]) -> SessionStore:
    return SessionStore(clock, validity=100, master_validity=1000)


def test_idle_session_expires(store: SessionStore, clock: ManualClock[float]) -> None:
    pair = store.open(Session(1, "A", None, 1))
    clock.now += 1000
    with pytest.raises(LoginError) as expired:
        store.session(pair.token)
    with pytest.raises(LoginError) as idle:
        store.renew(pair.master)
    assert (expired.value.number, idle.value.number) == (390112, 390114)


def test_request_resets_idle_time(store: SessionStore, clock: ManualClock[float]) -> None:
    pair = store.open(Session(1, "A", None, 1))
    clock.now += 99
    store.session(pair.token)
    clock.now += 999
    store.renew(pair.master)


def test_master_token_is_single_use(store: SessionStore) -> None:
    pair = store.open(Session(1, "A", None, 1))
    renewed = store.renew(pair.master)
    with pytest.raises(LoginError) as caught:
        store.renew(pair.master)
    assert caught.value.number == 390113
    assert store.session(renewed.token) is pair.session


async def test_heartbeat_keeps_session_alive(emulator: SnowflakeEmulator, clock: ManualClock[float]) -> None:
    async with http_client(emulator) as http:
        tokens = await log_in(http)
        for _ in range(2):
            clock.now += 3000
            async with http.post("/session/token-request", headers=auth_header(tokens["masterToken"])) as response:
                renewed = (await response.json())["data"]
            tokens = {"token": renewed["sessionToken"], "masterToken": renewed["masterToken"]}
            async with http.post("/session/heartbeat", headers=auth_header(tokens["token"])) as response:
                assert (await response.json())["success"]
        clock.now += 14400
        async with http.post("/session/token-request", headers=auth_header(tokens["masterToken"])) as response:
            assert (await response.json())["code"] == "390114"


def auth_header(value: str) -> dict[str, str]:
    return {"Authorization": f'Snowflake Token="{value}"'}


async def test_driver_sets_session_keep_alive_parameter(emulator: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(emulator, client_session_keep_alive=True)
    [(key, value, *_)] = await fetch_rows(connection, "SHOW PARAMETERS LIKE 'CLIENT_SESSION_KEEP_ALIVE'")
    assert (key, value) == ("CLIENT_SESSION_KEEP_ALIVE", "true")


async def test_server_side_session_is_accessible_to_tests(emulator: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(emulator)
    session = emulator.session(connection.session_id)
    session.role = next(role.id for role in emulator._engine.accounts["DEVSTACK"].catalog.members("ROLE"))
    [(role,)] = await fetch_rows(connection, "SELECT CURRENT_ROLE()")
    assert role == "ACCOUNTADMIN"


# --- Disconnected clients ---


async def test_closing_aborts_running_queries_except_async_ones(
    emulator: SnowflakeEmulator, raw: aiohttp.ClientSession
) -> None:
    emulator.faults.add(Fault(match="CREATE", action="hang", times=2))
    running = asyncio.create_task(send(raw, "CREATE DATABASE d").__aenter__())
    await emulator.journal.wait_for(lambda journal: bool(journal.statements("DATABASE")))
    async with send(raw, "CREATE WAREHOUSE w", asyncExec=True) as response:
        assert (await response.json())["code"] == "333334"
    async with raw.post("/session", params={"delete": "true"}, json={}) as response:
        assert (await response.json())["success"]
    await emulator.journal.wait_for(create_ended_with("000604"))
    assert emulator.journal.statements("WAREHOUSE")[0].outcome is None
    await running


@pytest.mark.parametrize(
    ("setting", "waited", "outcome"),
    [("TRUE", FIVE_MINUTES, "000604"), ("TRUE", FIVE_MINUTES - 1, "ok"), ("FALSE", 10 * FIVE_MINUTES, "ok")],
)
async def test_abort_detached_query_aborts_after_five_minutes(
    start: StartEmulator, clock: ManualClock[float], setting: str, waited: float, outcome: str
) -> None:
    emulator = await start(answer_within=60)
    async with logged_in(emulator) as http:
        async with send(http, f"ALTER SESSION SET ABORT_DETACHED_QUERY = {setting}") as response:
            assert (await response.json())["success"]
        emulator.faults.add(Fault(match="CREATE DATABASE", action="delay", seconds=1))
        request = asyncio.create_task(send(http, "CREATE DATABASE d").__aenter__())
        query = await poll_until(lambda: next(iter(emulator._engine.queries.running), None))
        await poll_until(lambda: query.waiters)
        request.cancel()
        await poll_until(lambda: not query.waiters)
    clock.now += waited
    await emulator.journal.wait_for(create_ended_with(outcome))


async def test_polling_prevents_abort_of_detached_query(
    emulator: SnowflakeEmulator, raw: aiohttp.ClientSession, clock: ManualClock[float]
) -> None:
    async with send(raw, "ALTER SESSION SET ABORT_DETACHED_QUERY = TRUE") as response:
        assert (await response.json())["success"]
    emulator.faults.add(Fault(match="CREATE DATABASE", action="delay", seconds=1))
    async with send(raw, "CREATE DATABASE d", asyncExec=True) as response:
        query = (await response.json())["data"]["queryId"]
    for _ in range(2):
        clock.now += 299
        async with raw.get(f"/queries/{query}/result") as response:
            assert (await response.json())["success"]
    await emulator.journal.wait_for(create_ended_with("ok"))


# --- Multi-statement requests ---


async def test_each_statement_has_its_own_result(emulator: SnowflakeEmulator, connect: Connect) -> None:
    cursor = (await connect(emulator)).cursor()
    await cursor.execute("SELECT 1; CREATE DATABASE d; SELECT 'x', ';'", num_statements=3)
    results = [await cursor.fetchall()]
    while await cursor.nextset():
        results.append(await cursor.fetchall())
    assert results == [[(1,)], [("Database D successfully created.",)], [("x", ";")]]


async def test_statement_count_zero_allows_any_number(emulator: SnowflakeEmulator, connect: Connect) -> None:
    cursor = (await connect(emulator)).cursor()
    await cursor.execute("SELECT 1; SELECT 2;", num_statements=0)
    assert await cursor.fetchall() == [(1,)]
    assert await cursor.nextset()
    assert await cursor.fetchall() == [(2,)]
    await cursor.execute("SELECT 3", num_statements=0)
    assert await cursor.fetchall() == [(3,)]


async def test_execution_stops_at_first_failed_statement(emulator: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(emulator)
    sql = "CREATE DATABASE d;\n DROP DATABASE a_database_that_there_is_not; CREATE DATABASE e"
    assert await error_number(connection, sql, num_statements=3) == 100132
    assert [(entry.text[:17], entry.outcome) for entry in emulator.journal.statements("DATABASE")] == [
        ("CREATE DATABASE d", "100132"),
        ("CREATE DATABASE d", "ok"),
        ("DROP DATABASE a_d", "002003"),
    ]


async def test_multi_statement_error_names_failed_statement(raw: aiohttp.ClientSession) -> None:
    sql = "SELECT 1;\n DROP DATABASE a_database_that_there_is_not"
    async with send(raw, sql, parameters={"MULTI_STATEMENT_COUNT": 2}) as response:
        body = await response.json()
    assert (body["code"], body["data"]["sqlState"]) == ("100132", "P0000")
    assert 'failed on statement "DROP DATABASE a_database_that_..." (at line 2, position 1).' in body["message"]
    assert "Database 'A_DATABASE_THAT_THERE_IS_NOT' does not exist" in body["message"]


# --- Quoted identifiers ---


async def test_quoted_identifiers_ignore_case_per_session_or_statement(
    emulator: SnowflakeEmulator, connect: Connect
) -> None:
    connection = await connect(emulator)
    ignore = {"QUOTED_IDENTIFIERS_IGNORE_CASE": True}
    assert await fetch_rows(connection, 'SELECT 1 AS "one"', statement_parameters=ignore) == [(1,)]
    await fetch_rows(connection, 'CREATE DATABASE "one"', statement_parameters=ignore)
    await fetch_rows(connection, 'CREATE DATABASE "two"')
    await fetch_rows(connection, "ALTER SESSION SET QUOTED_IDENTIFIERS_IGNORE_CASE = TRUE")
    await fetch_rows(connection, 'CREATE DATABASE "three"')
    created = [entry.form and entry.form.name for entry in emulator.journal.statements("CREATE")]
    assert created == [("ONE",), ("two",), ("THREE",)]
