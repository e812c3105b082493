"""Tests for the journal: entries, recorded effects, redaction and assertion helpers."""

import re

import pytest
from snowflake.connector.errors import DatabaseError

from freehold_devstack.snowflake.server.emulator import SnowflakeEmulator
from freehold_devstack.snowflake.sql.errors import SqlError
from freehold_devstack.snowflake.sql.redaction import redact
from tests.devstack.snowflake.helpers import Connect, fetch_rows


def last_effects(emulator: SnowflakeEmulator) -> list[str]:
    return emulator.effects(emulator.journal.since()[-1])


# --- Entries ---


async def test_entry_records_sender_tag_outcome_and_parsed_form(emulator: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(emulator)
    await fetch_rows(connection, "CREATE DATABASE d COMMENT = 'c'", statement_parameters={"QUERY_TAG": "t"})
    [entry] = emulator.journal.statements("CREATE")
    assert (entry.account, entry.session, entry.user, entry.role) == (
        "DEVSTACK",
        connection.session_id,
        "OPERATOR",
        "OPERATOR",
    )
    assert (entry.query_tag, entry.outcome, str(entry.form)) == ("t", "ok", "CREATE DATABASE D")


async def test_entry_of_unparsable_statement_has_no_form(emulator: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(emulator)
    with pytest.raises(DatabaseError):
        await fetch_rows(connection, "CREATE DATABASE d NO_SUCH")
    [entry] = emulator.journal.statements("CREATE")
    assert (entry.form, entry.outcome) == (None, "001003")


# --- Effects ---


@pytest.mark.parametrize(
    ("before", "sql", "effects"),
    [
        ((), "CREATE ROLE a COMMENT = 'c'", ["create ROLE A {owner: 'USERADMIN', COMMENT: 'c'}"]),
        (("CREATE ROLE a COMMENT = 'c'",), "ALTER ROLE a SET COMMENT = 'd'", ["alter ROLE A {COMMENT: 'c' -> 'd'}"]),
        (("CREATE ROLE a COMMENT = 'c'",), "ALTER ROLE a SET COMMENT = 'c'", []),
        (("CREATE ROLE a",), 'ALTER ROLE a RENAME TO "b"', ["alter ROLE A {name: 'A' -> 'b'}"]),
        (("CREATE ROLE a",), "DROP ROLE a", ["drop ROLE A"]),
        (
            ("CREATE ROLE a", "CREATE ROLE b"),
            "GRANT ROLE a TO ROLE b",
            ["grant USAGE ON ROLE A TO ROLE B BY USERADMIN"],
        ),
        (
            ("CREATE ROLE a", "CREATE ROLE b", "GRANT ROLE a TO ROLE b"),
            "REVOKE ROLE a FROM ROLE b",
            ["revoke USAGE ON ROLE A FROM ROLE B BY USERADMIN"],
        ),
        ((), "SHOW ROLES", []),
        ((), "CREATE ROLE IF NOT EXISTS useradmin", []),
    ],
)
def test_effects_describe_changes_of_statement(
    emulator: SnowflakeEmulator, before: tuple[str, ...], sql: str, effects: list[str]
) -> None:
    for statement in (*before, sql):
        emulator.sql(statement, role="USERADMIN")
    assert last_effects(emulator) == effects


def test_undrop_is_recorded_as_effect(emulator: SnowflakeEmulator) -> None:
    for statement in ("CREATE DATABASE d", "CREATE SCHEMA d.s", "DROP SCHEMA d.s", "UNDROP SCHEMA d.s"):
        emulator.sql(statement, role="SYSADMIN")
    assert last_effects(emulator) == ["undrop SCHEMA D.S"]


def test_failed_statement_has_no_effects(emulator: SnowflakeEmulator) -> None:
    with pytest.raises(SqlError):
        emulator.sql("DROP ROLE nope", role="USERADMIN")
    assert last_effects(emulator) == []


# --- Redaction ---


@pytest.mark.parametrize(
    ("sql", "redacted"),
    [
        ("CREATE USER u PASSWORD = 'it''s' TYPE = PERSON", "CREATE USER u PASSWORD = '***' TYPE = PERSON"),
        ("ALTER USER u SET password='x\\'y'", "ALTER USER u SET password='***'"),
        ("ALTER USER u SET PASSWORD = $$a b$$ COMMENT = 'c'", "ALTER USER u SET PASSWORD = '***' COMMENT = 'c'"),
        ("set user_password = 'x'", "set user_password = '***'"),
        ("CREATE USER u PASSWORD 'x'", "CREATE USER u PASSWORD '***'"),
        ("CREATE USER u PASSWORD = 'never ends", "CREATE USER u PASSWORD = '***'"),
        ("CREATE USER u PASSWORD = bare, TYPE = PERSON", "CREATE USER u PASSWORD = '***', TYPE = PERSON"),
        (
            "CREATE STAGE s CREDENTIALS = (AWS_KEY_ID = 'k' AWS_SECRET_KEY = 's')",
            "CREATE STAGE s CREDENTIALS = (AWS_KEY_ID = '***' AWS_SECRET_KEY = '***')",
        ),
        ('ALTER USER u SET PASSWORD = "a b"', "ALTER USER u SET PASSWORD = '***'"),
        ("ALTER USER u SET PASSWORD /* c */ = -- d\n 'x'", "ALTER USER u SET PASSWORD /* c */ = -- d\n '***'"),
        ("ALTER USER u SET \"PASSWORD\" = 'x'", "ALTER USER u SET \"PASSWORD\" = '***'"),
        ("ALTER USER u UNSET PASSWORD", "ALTER USER u UNSET PASSWORD"),
        ("CREATE ROLE r COMMENT = 'no PASSWORD here'", "CREATE ROLE r COMMENT = 'no PASSWORD here'"),
    ],
)
def test_secret_values_are_redacted(sql: str, redacted: str) -> None:
    assert redact(sql) == redacted


async def test_journal_contains_no_secrets(emulator: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(emulator)
    with pytest.raises(DatabaseError):
        await fetch_rows(connection, "ALTER USER nobody SET PASSWORD = 'swordfish'")
    assert "swordfish" not in repr(emulator.journal.since())


# --- Assertion helpers ---


def run_ignoring_errors(emulator: SnowflakeEmulator, *statements: str) -> None:
    for statement in statements:
        try:
            emulator.sql(statement, role="USERADMIN")
        except SqlError:
            continue


def test_forbidden_verb_is_detected_regardless_of_outcome(emulator: SnowflakeEmulator) -> None:
    run_ignoring_errors(
        emulator, "CREATE ROLE a COMMENT = 'DROP'", "DROP DATABASE d", "drop  role NO_SUCH_THING PLEASE"
    )
    emulator.journal.assert_none("DROP", "WAREHOUSE")
    emulator.journal.assert_none("UNDROP")
    emulator.journal.assert_none("DROP", since=3)
    with pytest.raises(AssertionError, match=r"no DROP, but there were:\n#2 .*DROP DATABASE d \[002003\]\n#3 "):
        emulator.journal.assert_none("DROP")
    with pytest.raises(AssertionError, match="no DROP ROLE, but there were:\n#3 "):
        emulator.journal.assert_none("DROP", "ROLE")


def test_duplicate_create_is_detected(emulator: SnowflakeEmulator) -> None:
    run_ignoring_errors(emulator, "CREATE ROLE a", "CREATE ROLE a", "CREATE ROLE b")
    emulator.journal.assert_each_once("CREATE")
    run_ignoring_errors(emulator, "DROP ROLE a", "CREATE ROLE IF NOT EXISTS a")
    emulator.journal.assert_each_once("CREATE", "DATABASE")
    with pytest.raises(AssertionError, match=r"each CREATE ROLE once, but there were:\n#1 .*\n#5 "):
        emulator.journal.assert_each_once("CREATE", "ROLE")


def test_write_is_detected_when_only_reads_are_expected(emulator: SnowflakeEmulator) -> None:
    run_ignoring_errors(emulator, "CREATE ROLE a")
    sequence = emulator.journal.next_sequence - 1
    run_ignoring_errors(emulator, "SHOW ROLES", "DESC DATABASE d", "SELECT 1", "USE ROLE public", "SHOW")
    run_ignoring_errors(emulator, "ALTER SESSION SET QUERY_TAG = 't'")
    emulator.journal.assert_only_reads(since=sequence)
    mutating_select = "SELECT SYSTEM$ENABLE_BEHAVIOR_CHANGE_BUNDLE('2026_08')::VARCHAR(9)"
    run_ignoring_errors(emulator, mutating_select)
    with pytest.raises(AssertionError, match=re.escape(mutating_select)):
        emulator.journal.assert_only_reads(since=sequence)
    with pytest.raises(AssertionError, match=r"only reads, but there were:\n#1 .*CREATE ROLE a"):
        emulator.journal.assert_only_reads()
