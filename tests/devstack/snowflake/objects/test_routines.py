"""Tests for functions that do not fit the YAML cases: size limits and concurrent sessions."""

from dataclasses import replace

import pytest

from freehold_devstack.snowflake.catalog.sessions import Session
from freehold_devstack.snowflake.engine.engine import Engine
from freehold_devstack.snowflake.engine.seed import SeedAccount
from freehold_devstack.snowflake.sql.errors import SqlError


@pytest.fixture
def engine() -> Engine:
    engine = Engine(clock=lambda: 1_800_000_000)
    engine.add_accounts(SeedAccount())
    engine.run_as("CREATE DATABASE d", role="SYSADMIN")
    return engine


@pytest.fixture
def session(engine: Engine) -> Session:
    return engine.session_as(role="SYSADMIN")


def create_function_sql(arguments: int, name: str, body: str = "1") -> str:
    signature = ", ".join(f'"{name}{number}" FLOAT' for number in range(arguments))
    return f"CREATE FUNCTION d.public.f({signature}) RETURNS INT AS '{body}'"


def test_function_has_at_most_500_arguments(engine: Engine, session: Session) -> None:
    with pytest.raises(SqlError, match="at most 500 arguments"):
        engine.run(session, create_function_sql(501, "a"))
    engine.run(session, create_function_sql(500, "a"))


def test_signature_is_at_most_9800_bytes(engine: Engine, session: Session) -> None:
    with pytest.raises(SqlError) as caught:
        engine.run(session, create_function_sql(100, "é" * 60))
    assert (caught.value.code, caught.value.message) == (
        "009024",
        "Function name (including parameter and return type) too long.",
    )
    engine.run(session, create_function_sql(100, "e" * 60))


def test_body_is_at_most_one_mebibyte(engine: Engine, session: Session) -> None:
    with pytest.raises(SqlError, match="longer than 1,048,576 bytes"):
        engine.run(session, create_function_sql(0, "", "1 --" + "é" * 2**19))


def test_temporary_function_is_hidden_from_other_sessions(engine: Engine, session: Session) -> None:
    other = replace(session, id=1)
    engine.run(session, "CREATE TEMPORARY FUNCTION d.public.f() RETURNS INT AS '1'")
    assert len(engine.run(session, "SHOW USER FUNCTIONS IN ACCOUNT").rows) == 1
    assert engine.run(other, "SHOW USER FUNCTIONS IN ACCOUNT").rows == []
    engine.run(other, "CREATE FUNCTION d.public.f(x INT DEFAULT 1) RETURNS INT AS 'x'")
    with pytest.raises(SqlError, match="ambiguous"):
        engine.run(other, "CREATE FUNCTION d.public.f() RETURNS INT AS '1'")
