"""Tests for tag limits, which need too many statements for the YAML cases."""

import pytest

from freehold_devstack.snowflake.sql.errors import SqlError
from tests.devstack.snowflake.sql_cases import CaseRunner, SqlCase

GENERIC_ERROR_CODE = "999999"


@pytest.fixture
def runner() -> CaseRunner:
    runner = CaseRunner(SqlCase("", "", {}, ()))
    _run(runner, "CREATE DATABASE d")
    return runner


def _run(runner: CaseRunner, sql: str) -> None:
    runner.run({"sql": sql})


def _error_message(runner: CaseRunner, sql: str) -> str:
    with pytest.raises(SqlError) as caught:
        _run(runner, sql)
    assert caught.value.code == GENERIC_ERROR_CODE
    return caught.value.message


def _create_tags(runner: CaseRunner, count: int) -> list[str]:
    names = [f"t{number}" for number in range(count)]
    for name in names:
        _run(runner, f"CREATE TAG {name}")
    return names


def _format_assignments(names: list[str]) -> str:
    return ", ".join(f"{name} = 'x'" for name in names)


def test_object_has_at_most_50_existing_tags(runner: CaseRunner) -> None:
    names = _create_tags(runner, 51)
    _run(runner, "CREATE SCHEMA s")
    _run(runner, "USE SCHEMA public")
    _run(runner, f"ALTER SCHEMA s SET TAG {_format_assignments(names[:50])}")
    assert "at most 50 tags" in _error_message(runner, f"ALTER SCHEMA s SET TAG {names[50]} = 'x'")
    _run(runner, f"ALTER SCHEMA s SET TAG {names[49]} = 'y'")
    _run(runner, f"DROP TAG {names[0]}")
    _run(runner, f"ALTER SCHEMA s SET TAG {names[50]} = 'x'")


def test_table_columns_have_at_most_50_distinct_tags(runner: CaseRunner) -> None:
    names = _create_tags(runner, 51)
    parts = [names[:20], names[20:40], names[40:50]]
    columns = [f"c{number} STRING WITH TAG ({_format_assignments(part)})" for number, part in enumerate(parts)]
    assert "at most 50 tags" in _error_message(
        runner, f"CREATE TABLE t ({', '.join(columns)}, d STRING TAG (t50 = 'x'))"
    )
    _run(runner, f"CREATE TABLE t ({', '.join(columns)}, d STRING TAG (t0 = 'x'))")
    assert "at most 50 tags" in _error_message(runner, "ALTER TABLE t ALTER COLUMN d SET TAG t50 = 'x'")
    _run(runner, "ALTER TABLE t SET TAG t50 = 'x'")


def test_tag_value_has_at_most_256_characters(runner: CaseRunner) -> None:
    _create_tags(runner, 1)
    _run(runner, f"ALTER SCHEMA public SET TAG t0 = '{'ü' * 256}'")
    assert "at most 256 characters" in _error_message(runner, f"ALTER SCHEMA public SET TAG t0 = '{'x' * 257}'")
    assert "at most 256 characters" in _error_message(runner, f"CREATE TAG t ALLOWED_VALUES '{'x' * 257}'")


@pytest.mark.slow
def test_tag_has_at_most_5000_allowed_values(runner: CaseRunner) -> None:
    values = ", ".join(f"'{number}'" for number in range(5000))
    _run(runner, f"CREATE TAG t ALLOWED_VALUES {values}")
    assert "at most 5000 allowed values" in _error_message(runner, "ALTER TAG t ADD ALLOWED_VALUES 'one more'")
    _run(runner, "ALTER TAG t ADD ALLOWED_VALUES '0'")
