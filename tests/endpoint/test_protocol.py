"""Tests for sessions and queries through the real driver."""

import asyncio
from typing import Any

import pytest
from snowflake.connector.errors import DatabaseError, ProgrammingError

from freehold_devstack.snowflake.endpoint import SnowflakeEmulator
from freehold_devstack.snowflake.faults import Fault
from freehold_devstack.snowflake.journal import Journal
from freehold_devstack.snowflake.seed import Seed, SeedUser
from tests.endpoint.conftest import Clock, Connect, Start, error_number, http_client, log_in, rows


def running(pattern: str) -> Any:
    """Return a journal condition that is true while a matching statement is running."""

    def condition(journal: Journal) -> bool:
        return any(entry.outcome is None for entry in journal.statements(pattern))

    return condition


async def test_cells_arrive_as_python_values(endpoint: SnowflakeEmulator, connect: Connect, clock: Clock) -> None:
    connection = await connect(endpoint, session_parameters={"TIMEZONE": "UTC"})
    [(one, text, nothing, now)] = await rows(connection, "SELECT 1, 'it''s', NULL, CURRENT_TIMESTAMP()")
    assert (one, text, nothing) == (1, "it's", None)
    assert now.timestamp() == pytest.approx(clock.now, abs=0.001)


async def test_error_has_number_sqlstate_query_id_and_message(endpoint: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(endpoint)
    with pytest.raises(ProgrammingError) as caught:
        await rows(connection, "DROP DATABASE nope")
    error = caught.value
    assert (error.errno, error.sqlstate) == (2003, "02000")
    assert "Database 'NOPE' does not exist or not authorized." in str(error.raw_msg)
    assert error.sfqid == endpoint.journal.statements("DROP")[-1].query_id


async def test_expired_session_token_is_renewed_transparently(
    endpoint: SnowflakeEmulator, connect: Connect, clock: Clock
) -> None:
    connection = await connect(endpoint)
    [(session,)] = await rows(connection, "SELECT CURRENT_SESSION()")
    clock.now += 3601
    assert await rows(connection, "SELECT CURRENT_SESSION()") == [(session,)]


async def test_session_cannot_be_renewed_after_master_token_expires(
    endpoint: SnowflakeEmulator, connect: Connect, clock: Clock
) -> None:
    connection = await connect(endpoint)
    clock.now += 14401
    assert await error_number(connection, "SELECT 1") == 390114


async def test_session_does_not_survive_restart(start: Start, connect: Connect) -> None:
    first = await start()
    connection, port = await connect(first), first.port
    await first.__aexit__(None, None, None)
    await start(port=port)
    assert await error_number(connection, "SELECT 1") == 390111


async def test_slow_statement_is_polled_until_complete(endpoint: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(endpoint)
    endpoint.faults.add(Fault(match="CREATE DATABASE", action="delay", seconds=0.3))
    assert await rows(connection, "CREATE DATABASE d") == [("Database D successfully created.",)]
    assert len(endpoint.journal.statements("CREATE")) == 1


async def test_async_query_is_fetched_by_id(endpoint: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(endpoint)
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
    start: Start, seed: Seed, connect: Connect, account: str, user: str, code: str | None, method: str, url: str
) -> None:
    seed.accounts[0].users["NEIGHBOUR"] = SeedUser(password="correct horse")
    # In a copy of the account, the same IDs belong to different users.
    seed.accounts.append(seed.accounts[0].model_copy(update={"name": "SECOND", "locator": "FH00002"}))
    endpoint = await start()
    endpoint.faults.add(Fault(match="CREATE DATABASE", action="hang"))
    cursor = (await connect(endpoint)).cursor()
    await cursor.execute_async("CREATE DATABASE d")
    async with http_client(endpoint) as http:
        token = (await log_in(http, account=account, user=user))["token"]
        headers = {"Authorization": f'Snowflake Token="{token}"'}
        async with http.request(method, url.format(cursor.sfqid), headers=headers) as response:
            answer = await response.json()
    assert (None if answer["success"] else answer["code"]) == code


async def test_canceled_statement_has_no_effect(endpoint: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(endpoint)
    endpoint.faults.add(Fault(match="CREATE DATABASE", action="hang"))
    statement = asyncio.create_task(rows(connection, "CREATE DATABASE d"))
    await endpoint.journal.wait_for(running("CREATE DATABASE"))
    statement.cancel()
    await endpoint.journal.wait_for(lambda journal: bool(journal.statements("CREATE", outcome="000604")))
    assert await rows(connection, "SHOW DATABASES") == []


async def test_statement_is_canceled_at_its_timeout(endpoint: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(endpoint, session_parameters={"STATEMENT_TIMEOUT_IN_SECONDS": 1})
    endpoint.faults.add(Fault(match="CREATE DATABASE", action="hang"))
    assert await error_number(connection, "CREATE DATABASE d") == 630


async def test_query_tag_applies_only_to_its_statement(endpoint: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(endpoint)
    await rows(connection, "SELECT 1", _statement_params={"QUERY_TAG": "mine"})
    await rows(connection, "SELECT 2")
    assert [entry.query_tag for entry in endpoint.journal.statements("SELECT")] == ["mine", ""]


async def test_statement_count_must_match_request(endpoint: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(endpoint)
    assert await error_number(connection, "SELECT 1; DROP DATABASE d") == 8
    assert await error_number(connection, "SELECT 1; SELECT 2; SELECT 3", num_statements=2) == 8
    assert await error_number(connection, "SELECT 1", num_statements=2) == 8
    assert await rows(connection, "SELECT 1;") == [(1,)]


async def test_bind_variables_are_rejected(endpoint: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(endpoint, paramstyle="qmark")
    assert await error_number(connection, "SELECT ?", parameters=(1,)) == 2


async def test_closing_ends_the_session(endpoint: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(endpoint)
    await connection.close()
    with pytest.raises(DatabaseError):
        await rows(connection, "SELECT 1")


async def test_use_role_updates_session_and_driver(endpoint: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(endpoint)
    await rows(connection, "USE ROLE PUBLIC")
    assert await rows(connection, "SELECT CURRENT_ROLE()") == [("PUBLIC",)]
    assert connection.role == "PUBLIC"
