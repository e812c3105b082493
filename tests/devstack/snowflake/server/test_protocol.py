"""Tests for sessions and queries through the real driver."""

import asyncio
from typing import Any

import pytest
from snowflake.connector.errors import DatabaseError, ProgrammingError

from freehold_devstack.snowflake.engine.faults import Fault
from freehold_devstack.snowflake.engine.journal import Journal
from freehold_devstack.snowflake.engine.seed import Seed, SeedUser
from freehold_devstack.snowflake.server.emulator import SnowflakeEmulator
from tests.devstack.snowflake.helpers import (
    Connect,
    StartEmulator,
    error_number,
    fetch_rows,
    http_client,
    log_in,
)
from tests.harness.fakes.clock import ManualClock


def is_running(pattern: str) -> Any:
    """Return a journal condition that is true while a matching statement is running."""

    def condition(journal: Journal) -> bool:
        return any(entry.outcome is None for entry in journal.statements(pattern))

    return condition


async def test_cells_arrive_as_python_values(
    emulator: SnowflakeEmulator, connect: Connect, clock: ManualClock[float]
) -> None:
    connection = await connect(emulator, session_parameters={"TIMEZONE": "UTC"})
    [(one, text, null, now)] = await fetch_rows(connection, "SELECT 1, 'it''s', NULL, CURRENT_TIMESTAMP()")
    assert (one, text, null) == (1, "it's", None)
    assert now.timestamp() == pytest.approx(clock.now, abs=0.001)


async def test_error_has_number_sqlstate_query_id_and_message(emulator: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(emulator)
    with pytest.raises(ProgrammingError) as caught:
        await fetch_rows(connection, "DROP DATABASE nope")
    error = caught.value
    assert (error.errno, error.sqlstate) == (2003, "02000")
    assert "Database 'NOPE' does not exist or not authorized." in str(error.raw_msg)
    assert error.sfqid == emulator.journal.statements("DROP")[-1].query_id


async def test_expired_session_token_is_renewed_transparently(
    emulator: SnowflakeEmulator, connect: Connect, clock: ManualClock[float]
) -> None:
    connection = await connect(emulator)
    [(session,)] = await fetch_rows(connection, "SELECT CURRENT_SESSION()")
    clock.now += 3601
    assert await fetch_rows(connection, "SELECT CURRENT_SESSION()") == [(session,)]


async def test_session_cannot_be_renewed_after_master_token_expires(
    emulator: SnowflakeEmulator, connect: Connect, clock: ManualClock[float]
) -> None:
    connection = await connect(emulator)
    clock.now += 14401
    assert await error_number(connection, "SELECT 1") == 390114


async def test_session_does_not_survive_restart(start: StartEmulator, connect: Connect) -> None:
    first = await start()
    connection, port = await connect(first), first.port
    await first.__aexit__(None, None, None)
    await start(port=port)
    assert await error_number(connection, "SELECT 1") == 390111


async def test_slow_statement_is_polled_until_complete(emulator: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(emulator)
    emulator.faults.add(Fault(match="CREATE DATABASE", action="delay", seconds=0.3))
    assert await fetch_rows(connection, "CREATE DATABASE d") == [("Database D successfully created.",)]
    assert len(emulator.journal.statements("CREATE")) == 1


async def test_async_query_is_fetched_by_id(emulator: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(emulator)
    cursor = connection.cursor()
    await cursor.execute_async("SELECT 7")
    fetched = connection.cursor()
    await fetched.get_results_from_sfqid(cursor.sfqid)
    assert await fetched.fetchall() == [(7,)]


@pytest.mark.parametrize(
    ("account", "user", "code"),
    [
        ("FREEHOLD-DEVSTACK", "OPERATOR", None),
        ("FREEHOLD-DEVSTACK", "NEIGHBOUR", "000709"),
        ("FREEHOLD-SECOND", "OPERATOR", "000709"),
    ],
)
@pytest.mark.parametrize(
    ("method", "url"),
    [("GET", "/queries/{}/result"), ("GET", "/monitoring/queries/{}"), ("POST", "/queries/{}/abort-request")],
)
async def test_query_is_visible_only_to_sessions_of_its_user(
    start: StartEmulator, seed: Seed, connect: Connect, account: str, user: str, code: str | None, method: str, url: str
) -> None:
    seed.accounts[0].users["NEIGHBOUR"] = SeedUser(password="correct horse")
    # In a copy of the account, the same IDs belong to different users.
    seed.accounts.append(seed.accounts[0].model_copy(update={"name": "SECOND", "locator": "FH00002"}))
    emulator = await start()
    emulator.faults.add(Fault(match="CREATE DATABASE", action="hang"))
    cursor = (await connect(emulator)).cursor()
    await cursor.execute_async("CREATE DATABASE d")
    async with http_client(emulator) as http:
        token = (await log_in(http, account=account, user=user))["token"]
        headers = {"Authorization": f'Snowflake Token="{token}"'}
        async with http.request(method, url.format(cursor.sfqid), headers=headers) as response:
            body = await response.json()
    assert (None if body["success"] else body["code"]) == code


async def test_canceled_statement_has_no_effect(emulator: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(emulator)
    emulator.faults.add(Fault(match="CREATE DATABASE", action="hang"))
    statement = asyncio.create_task(fetch_rows(connection, "CREATE DATABASE d"))
    await emulator.journal.wait_for(is_running("CREATE DATABASE"))
    statement.cancel()
    await emulator.journal.wait_for(lambda journal: bool(journal.statements("CREATE", outcome="000604")))
    assert len(await fetch_rows(connection, "SHOW DATABASES")) == 1  # SNOWFLAKE


async def test_statement_is_canceled_at_its_timeout(emulator: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(emulator, session_parameters={"STATEMENT_TIMEOUT_IN_SECONDS": 1})
    emulator.faults.add(Fault(match="CREATE DATABASE", action="hang"))
    assert await error_number(connection, "CREATE DATABASE d") == 630


async def test_query_tag_applies_only_to_its_statement(emulator: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(emulator)
    await fetch_rows(connection, "SELECT 1", statement_parameters={"QUERY_TAG": "mine"})
    await fetch_rows(connection, "SELECT 2")
    assert [entry.query_tag for entry in emulator.journal.statements("SELECT")] == ["mine", ""]


async def test_statement_count_must_match_request(emulator: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(emulator)
    assert await error_number(connection, "SELECT 1; DROP DATABASE d") == 8
    assert await error_number(connection, "SELECT 1; SELECT 2; SELECT 3", num_statements=2) == 8
    assert await error_number(connection, "SELECT 1", num_statements=2) == 8
    assert await fetch_rows(connection, "SELECT 1;") == [(1,)]


async def test_bind_variables_are_rejected(emulator: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(emulator, paramstyle="qmark")
    assert await error_number(connection, "SELECT ?", parameters=(1,)) == 2


async def test_closing_ends_the_session(emulator: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(emulator)
    await connection.close()
    with pytest.raises(DatabaseError):
        await fetch_rows(connection, "SELECT 1")


async def test_use_role_updates_session_and_driver(emulator: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(emulator)
    await fetch_rows(connection, "USE ROLE PUBLIC")
    assert await fetch_rows(connection, "SELECT CURRENT_ROLE()") == [("PUBLIC",)]
    assert connection.role == "PUBLIC"
