"""Tests of statements with the real driver: results, errors, lost responses, lost sessions and timeouts."""

from __future__ import annotations

import asyncio
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Literal

import pytest

from freehold.base.sql import keywords
from freehold.snowflake.client import driver
from freehold.snowflake.client.circuit_breaker import FAILURE_THRESHOLD
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.driver import STATEMENT_TIMEOUT
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import OutcomeUnknown, SnowflakeError
from freehold.snowflake.client.settings import ConnectionSettings
from freehold_devstack.snowflake.engine.faults import Fault
from freehold_devstack.snowflake.server.emulator import SnowflakeEmulator
from tests.harness.fakes.clock import ManualClock
from tests.integration.snowflake.helpers import TAG, WRITE_TAG


async def test_rows_have_lowercase_keys_and_utc_millisecond_timestamps(
    snowflake: SnowflakeClient, settings: ConnectionSettings
) -> None:
    await snowflake.execute(settings, keywords("CREATE DATABASE D"), WRITE_TAG)
    (row,) = (await snowflake.execute(settings, keywords("SHOW DATABASES LIKE 'D'"), WRITE_TAG)).rows
    created = row["created_on"]

    assert (row["name"], row["owner"]) == ("D", "OPERATOR")
    assert isinstance(created, datetime)
    assert created.tzinfo is UTC
    assert created.microsecond % 1000 == 0
    assert abs(created - datetime.now(UTC)) < timedelta(minutes=1)


async def test_only_the_status_of_a_write_can_be_left_unfetched(
    snowflake: SnowflakeClient, settings: ConnectionSettings
) -> None:
    assert (await snowflake.execute(settings, keywords("CREATE DATABASE A"), WRITE_TAG)).rows
    async with SnowflakeClient("test", fetch_status=False) as client:
        created = await client.execute(settings, keywords("CREATE DATABASE B"), WRITE_TAG)
        assert created.query_id
        assert created.rows == ()
        assert await client.query(settings, keywords("SELECT 'x' AS STATUS"), TAG) == ({"status": "x"},)


async def test_server_clock_is_comparable_with_created_on(
    snowflake: SnowflakeClient, settings: ConnectionSettings
) -> None:
    before = await snowflake.current_time(settings, TAG)
    await snowflake.execute(settings, keywords("CREATE DATABASE D"), WRITE_TAG)
    (row,) = (await snowflake.execute(settings, keywords("SHOW DATABASES LIKE 'D'"), WRITE_TAG)).rows

    assert before.tzinfo is UTC
    assert before <= row["created_on"]  # type: ignore[operator]  # column values are typed as object


@pytest.mark.parametrize(
    ("statement", "number", "kind"),
    [
        ("DROP DATABASE NO_SUCH", 2003, ErrorClass.MISSING),
        ("DROP DATABASE FOREIGN", 3001, ErrorClass.PERMISSION),
        ("CREATE DATABASE TAKEN", 2002, ErrorClass.EXISTS),
        ("CREATE DATABSE X", 1003, ErrorClass.SYNTAX),
        ("SELECT 1; SELECT 2", 8, ErrorClass.SYNTAX),
    ],
)
async def test_error_has_server_number_and_class(
    statement: str,
    number: int,
    kind: ErrorClass,
    snowflake: SnowflakeClient,
    settings: ConnectionSettings,
    emulator: SnowflakeEmulator,
) -> None:
    emulator.sql("CREATE DATABASE FOREIGN", role="SYSADMIN")
    emulator.sql("GRANT USAGE ON DATABASE FOREIGN TO ROLE OPERATOR", role="SYSADMIN")
    await snowflake.execute(settings, keywords("CREATE DATABASE TAKEN"), WRITE_TAG)

    with pytest.raises(SnowflakeError) as error:
        await snowflake.execute(settings, keywords(statement), WRITE_TAG)

    assert (error.value.number, error.value.error_class) == (number, kind)
    assert error.value.query_id
    assert not isinstance(error.value, OutcomeUnknown)


async def test_error_keeps_session_and_leaves_no_driver_messages(
    snowflake: SnowflakeClient, settings: ConnectionSettings, emulator: SnowflakeEmulator
) -> None:
    for _ in range(3):
        with pytest.raises(SnowflakeError):
            await snowflake.execute(settings, keywords("DROP DATABASE NO_SUCH"), WRITE_TAG)

    async with snowflake._pool.session(settings) as session:
        assert session.connection._connection.messages == []
    assert sum(entry.kind == "login" for entry in emulator.journal.since()) == 1


@pytest.mark.parametrize("action", ["drop-before", "drop-after"])
async def test_dropped_connection_leaves_outcome_unknown_without_retry(
    action: str, snowflake: SnowflakeClient, settings: ConnectionSettings, emulator: SnowflakeEmulator
) -> None:
    emulator.faults.add(Fault.model_validate({"match": "CREATE DATABASE", "action": action}))

    with pytest.raises(OutcomeUnknown):
        await snowflake.execute(settings, keywords("CREATE DATABASE D"), WRITE_TAG)

    rows = (await snowflake.execute(settings, keywords("SHOW DATABASES LIKE 'D'"), WRITE_TAG)).rows
    assert len(rows) == (action == "drop-after")
    assert len(emulator.journal.statements("CREATE DATABASE D")) <= 1


@pytest.mark.parametrize("status", [429, 503])
async def test_driver_does_not_retry_statement_after_http_error(
    status: Literal[429, 503], snowflake: SnowflakeClient, settings: ConnectionSettings, emulator: SnowflakeEmulator
) -> None:
    await snowflake.verify(settings)
    emulator.faults.add(Fault(match="CREATE DATABASE", action="http", status=status))

    with pytest.raises(OutcomeUnknown):
        await snowflake.execute(settings, keywords("CREATE DATABASE D"), WRITE_TAG)

    assert not emulator.journal.statements("CREATE DATABASE D")


async def test_tasks_sharing_session_get_their_own_rows(
    snowflake: SnowflakeClient, settings: ConnectionSettings, emulator: SnowflakeEmulator
) -> None:
    emulator.faults.add(Fault(match="^SELECT [0-9]", action="delay", seconds=0.1, times=None))

    async def select(number: int) -> object:
        ((value,),) = [
            row.values() for row in (await snowflake.execute(settings, keywords(f"SELECT {number}"), WRITE_TAG)).rows
        ]
        return value

    assert await asyncio.gather(*(select(number) for number in range(20))) == list(range(20))
    assert sum(entry.kind == "login" for entry in emulator.journal.since()) == 1


@pytest.mark.parametrize("number", [603, 604, 630])
async def test_ambiguous_error_leaves_outcome_unknown(
    number: int, snowflake: SnowflakeClient, settings: ConnectionSettings, emulator: SnowflakeEmulator
) -> None:
    emulator.faults.add(Fault(match="CREATE", action="error", number=number, sqlstate="57014"))

    with pytest.raises(OutcomeUnknown) as failure:
        await snowflake.execute(settings, keywords("CREATE DATABASE D"), WRITE_TAG)

    assert failure.value.number == number


async def test_hanging_statement_is_aborted_by_client(
    snowflake: SnowflakeClient,
    settings: ConnectionSettings,
    emulator: SnowflakeEmulator,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(driver, "TIMEOUT_GRACE_SECONDS", 0.5 - STATEMENT_TIMEOUT.total_seconds())
    await snowflake.verify(settings)
    emulator.faults.add(Fault(match="CREATE", action="hang"))

    with pytest.raises(OutcomeUnknown, match=r"within 0\.5 s"):
        await snowflake.execute(settings, keywords("CREATE DATABASE D"), WRITE_TAG)

    await emulator.journal.wait_for(lambda journal: bool(journal.statements("CREATE DATABASE", outcome="000604")))


@pytest.mark.parametrize(
    ("limit", "provider_limit", "expected"),
    [(None, None, 60), (300, None, 300), (30, None, 60), (300, 20, 20)],
    ids=["usual", "longer", "never shorter", "never longer than the provider's"],
)
async def test_statement_timeout_can_be_extended_up_to_provider_limit(
    limit: int | None,
    provider_limit: int | None,
    expected: int,
    snowflake: SnowflakeClient,
    settings: ConnectionSettings,
) -> None:
    if provider_limit:
        settings = replace(settings, statement_timeout=timedelta(seconds=provider_limit))
    statement = keywords("SHOW PARAMETERS LIKE 'STATEMENT_TIMEOUT_IN_SECONDS' IN SESSION")
    longer = timedelta(seconds=limit) if limit else None
    (row,) = (await snowflake.execute(settings, statement, WRITE_TAG, timeout=longer)).rows
    assert row["value"] == str(expected)


async def test_extended_timeout_delays_client_abort(
    snowflake: SnowflakeClient,
    settings: ConnectionSettings,
    emulator: SnowflakeEmulator,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    await snowflake.verify(settings)
    monkeypatch.setattr(driver, "TIMEOUT_GRACE_SECONDS", 0.5 - 300)
    emulator.faults.add(Fault(match="CREATE", action="hang"))

    with pytest.raises(OutcomeUnknown, match=r"within 0\.5 s"):
        await snowflake.execute(settings, keywords("CREATE DATABASE D"), WRITE_TAG, timeout=timedelta(seconds=300))


async def test_canceling_task_aborts_only_its_statement(
    snowflake: SnowflakeClient, settings: ConnectionSettings, emulator: SnowflakeEmulator
) -> None:
    emulator.faults.add(Fault(match="CREATE DATABASE HANGS", action="hang"))
    emulator.faults.add(Fault(match="CREATE DATABASE SLOW", action="delay", seconds=0.5))
    hanging = asyncio.create_task(snowflake.execute(settings, keywords("CREATE DATABASE HANGS"), WRITE_TAG))
    slow = asyncio.create_task(snowflake.execute(settings, keywords("CREATE DATABASE SLOW"), WRITE_TAG))
    await emulator.journal.wait_for(lambda journal: len(journal.statements("CREATE DATABASE")) == 2)

    hanging.cancel()

    await slow
    with pytest.raises(asyncio.CancelledError):
        await hanging
    await emulator.journal.wait_for(lambda journal: bool(journal.statements("HANGS", outcome="000604")))


async def test_long_statement_is_polled_until_finished(
    snowflake: SnowflakeClient, settings: ConnectionSettings, emulator: SnowflakeEmulator
) -> None:
    emulator.faults.add(Fault(match="CREATE DATABASE", action="delay", seconds=0.6))

    await snowflake.execute(settings, keywords("CREATE DATABASE D"), WRITE_TAG)

    assert emulator.journal.statements("CREATE DATABASE D", outcome="ok")


async def test_expired_session_token_is_renewed_without_login(
    snowflake: SnowflakeClient, settings: ConnectionSettings, emulator: SnowflakeEmulator, clock: ManualClock[float]
) -> None:
    await snowflake.verify(settings)
    clock.now += 3700

    await asyncio.gather(*(snowflake.execute(settings, keywords("SELECT 1"), WRITE_TAG) for _ in range(5)))

    assert sum(entry.kind == "login" for entry in emulator.journal.since()) == 1


@pytest.mark.parametrize("number", [390111, 390114, 390318])
async def test_read_is_retried_on_new_session_after_session_ends(
    number: int, snowflake: SnowflakeClient, settings: ConnectionSettings, emulator: SnowflakeEmulator
) -> None:
    await snowflake.verify(settings)
    emulator.faults.add(Fault(match="CURRENT_TIMESTAMP", action="error", number=number, sqlstate="08001"))

    await snowflake.current_time(settings, TAG)

    assert sum(entry.kind == "login" for entry in emulator.journal.since()) == 2


async def test_write_is_not_retried_after_session_ends_and_next_statement_logs_in(
    snowflake: SnowflakeClient, settings: ConnectionSettings, emulator: SnowflakeEmulator
) -> None:
    emulator.faults.add(Fault(match="CREATE DATABASE", action="error", number=390114, sqlstate="08001"))

    with pytest.raises(SnowflakeError) as failure:
        await snowflake.execute(settings, keywords("CREATE DATABASE D"), WRITE_TAG)
    await snowflake.execute(settings, keywords("CREATE DATABASE D"), WRITE_TAG)

    assert failure.value.error_class is ErrorClass.SESSION
    assert [entry.outcome for entry in emulator.journal.statements("CREATE DATABASE D")][-1] == "ok"
    assert sum(entry.kind == "login" for entry in emulator.journal.since()) == 2


async def test_one_session_runs_the_statements_of_all_workers_at_once(
    snowflake: SnowflakeClient, settings: ConnectionSettings, emulator: SnowflakeEmulator
) -> None:
    workers, seconds = 32, 2.0
    await snowflake.execute(settings, keywords("SHOW ROLES"), WRITE_TAG)
    emulator.faults.add(Fault(match="^SELECT 1", action="delay", seconds=seconds, times=None))
    # A limit on concurrent statements would need a second round.
    async with asyncio.timeout(2 * seconds):
        await asyncio.gather(*(snowflake.execute(settings, keywords("SELECT 1"), WRITE_TAG) for _ in range(workers)))


async def test_internal_error_of_one_object_does_not_suspend_other_statements(
    snowflake: SnowflakeClient, settings: ConnectionSettings, emulator: SnowflakeEmulator
) -> None:
    emulator.faults.add(Fault(match="BROKEN", action="error", number=603, sqlstate="XX000", times=None))
    for _ in range(FAILURE_THRESHOLD + 1):
        with pytest.raises(OutcomeUnknown, match="000603"):
            await snowflake.execute(settings, keywords("CREATE DATABASE BROKEN"), WRITE_TAG)

    await snowflake.execute(settings, keywords("CREATE DATABASE D"), WRITE_TAG)
