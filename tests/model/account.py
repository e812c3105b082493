"""A Snowflake account on the emulator's engine, and a client that connects to it without a network."""

from __future__ import annotations

import itertools
from collections.abc import Mapping
from datetime import UTC, datetime
from typing import Any, Protocol

from freehold.snowflake.driver import StatementResult
from freehold.snowflake.errors import SnowflakeError
from freehold.snowflake.session import SessionInfo
from freehold.sql import Sql
from freehold_devstack.snowflake.accounts import UnknownNameError
from freehold_devstack.snowflake.engine import Engine
from freehold_devstack.snowflake.errors import SqlError
from freehold_devstack.snowflake.queries import QueryRequest
from freehold_devstack.snowflake.results import Cell, ResultColumn
from freehold_devstack.snowflake.seed import SeedAccount, SeedRole

OURS, THEIRS = "R", "S"
"""Freehold's role, and the role of other users."""

ROLES = {role: {"granted_to": ["SYSADMIN"]} for role in (OURS, THEIRS)}
STATEMENTS = [
    f"GRANT CREATE DATABASE, CREATE ROLE, CREATE WAREHOUSE, RESOLVE ALL ON ACCOUNT TO ROLE {OURS}",
]
"""Statements that initialize an account."""

SEED = SeedAccount(roles={name: SeedRole.model_validate(facts) for name, facts in ROLES.items()}, statements=STATEMENTS)

FACTS = SessionInfo("R", "A", "O", "A", "U", OURS, "", "10")


class Wire(Protocol):
    """An open connection."""

    async def execute(self, statement: Sql, query_tag: str | None = None) -> StatementResult: ...

    async def close(self) -> None: ...


class Account(Protocol):
    """The interface of an account that the model test uses."""

    def sql(self, statement: str, role: str = "ACCOUNTADMIN") -> list[Mapping[str, Any]]:
        """Execute a statement synchronously as another user. Return no rows if it fails."""

    async def connect(self) -> Wire:
        """Open a connection with Freehold's role."""


class Direct:
    """A connection that calls the engine directly."""

    def __init__(self, engine: Engine, role: str = OURS) -> None:
        self._engine = engine
        self._session = engine.session_as(role=role)

    async def execute(self, statement: Sql, query_tag: str | None = None) -> StatementResult:
        parameters = {} if query_tag is None else {"QUERY_TAG": query_tag}
        query = self._engine.submit(self._session, QueryRequest(statement.text, parameters=parameters))
        if query.result is None:
            error = query.error
            assert error is not None
            raise SnowflakeError(error.message, number=error.number, sqlstate=error.sqlstate, query_id=query.id)
        columns = query.result.columns
        rows = [{c.name.lower(): _read(c, v) for c, v in zip(columns, row, strict=True)} for row in query.result.rows]
        return StatementResult(tuple(rows), query.id)

    async def close(self) -> None:
        """Do nothing."""


class InProcess:
    """An account with a dedicated engine. Its clock advances on every read, so creation times are unique."""

    def __init__(self) -> None:
        ticks = (1_800_000_000 + number / 1000 for number in itertools.count())
        self._engine = Engine(clock=ticks.__next__)
        self._engine.add_accounts(SEED)

    def sql(self, statement: str, role: str = "ACCOUNTADMIN") -> list[Mapping[str, Any]]:
        try:
            result = self._engine.run_as(statement, role=role)
        except (SqlError, UnknownNameError):
            return []
        return [{name.lower(): cell for name, cell in row.items()} for row in result.records()]

    async def connect(self) -> Wire:
        return Direct(self._engine)


def _read(column: ResultColumn, value: Cell) -> object:
    """Convert a cell to the value that the driver would return."""
    return time_of(value) if column.type == "timestamp_ltz" and isinstance(value, int) else value


def time_of(milliseconds: int) -> datetime:
    return datetime.fromtimestamp(0, UTC).replace() + milliseconds * _MILLISECOND


_MILLISECOND = datetime.resolution * 1000
