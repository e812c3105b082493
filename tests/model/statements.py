"""Parsed write statements, delayed statements, and the listener interface for the model's events."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Coroutine
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from freehold.kube.objects import Key, Object
from freehold.snowflake.client import SnowflakeClient
from freehold.snowflake.driver import StatementResult
from freehold.snowflake.session import Session
from freehold.snowflake.settings import ConnectionSettings
from freehold.sql import Sql
from tests.model.account import ACCOUNT_FACTS, SqlAccount, SqlConnection
from tests.model.objects import ModelObjectName, ObjectInstance

READ_VERBS = ("SHOW", "SELECT", "DESCRIBE")

_WRITE = re.compile(r'(\w+)(?: OR ALTER)?(?: TRANSIENT)? (WAREHOUSE|DATABASE|SCHEMA|TABLE|ROLE) ("\w+"(?:\."\w+")*)')


@dataclass(frozen=True, slots=True)
class WriteStatement:
    """A write statement sent by the controller.

    Attributes:
        verb: CREATE, ALTER or DROP.
        ref: Name of the affected object.
        sender: The resource being reconciled.
    """

    verb: str
    ref: ModelObjectName
    sender: Key
    text: str

    @classmethod
    def parse(cls, text: str, query_tag: str) -> WriteStatement | None:
        """Parse a statement. Return None for a read."""
        if text.startswith(READ_VERBS):
            return None
        matched = _WRITE.match(text)
        assert matched, f"what is {text}?"
        tag = json.loads(query_tag)
        return cls(
            matched[1],
            ModelObjectName.parse(matched[2], matched[3]),
            Key(tag["kind"], tag["namespace"], tag["name"]),
            text,
        )


@dataclass(frozen=True, slots=True)
class DelayedStatement:
    """A statement that is still in flight after its sender stopped waiting for the response.

    Attributes:
        deliver: Executes the statement.
        deadline: Monotonic time after which the statement can no longer arrive.
        intended: The object that existed when the statement was sent.
    """

    write: WriteStatement
    deliver: Callable[[], Coroutine[Any, Any, StatementResult]]
    deadline: float
    intended: ObjectInstance | None


class ModelListener:
    """Receives the model's events. Subclasses check invariants."""

    def on_write(self, write: WriteStatement) -> None:
        """Called before a write statement is executed."""

    def on_statement(self, text: str) -> None:
        """Called before any statement is sent."""

    def on_created(self, write: WriteStatement) -> None:
        """Called after a CREATE succeeds."""

    def on_late_arrival(self, delayed: DelayedStatement) -> None:
        """Called before a delayed statement is executed."""

    def on_claim_write(self, before: Object | None, after: Object | None) -> None:
        """Called when a claim is written."""

    def on_finalizer_removed(self, resource: Object) -> None:
        """Called when Freehold's finalizer is removed."""


ExecuteHook = Callable[[SqlConnection, Sql, str], Coroutine[Any, Any, StatementResult]]
"""Hook that executes a statement with its query tag on a connection, and may inject faults."""


class InterceptedConnection:
    """A connection that passes every statement through an `ExecuteHook`."""

    lost = False

    def __init__(self, connection: SqlConnection, execute: ExecuteHook) -> None:
        self._connection, self._execute = connection, execute

    async def execute(
        self, statement: Sql, query_tag: str | None = None, _limit: timedelta | None = None
    ) -> StatementResult:
        return await self._execute(self._connection, statement, query_tag or "")

    async def close(self) -> None:
        await self._connection.close()


class InterceptedClient(SnowflakeClient):
    """The real Snowflake client on top of intercepted connections."""

    def __init__(self, account: SqlAccount, execute: ExecuteHook, clock: Callable[[], float]) -> None:
        super().__init__("model", clock=clock)
        self._account, self._execute = account, execute

    async def _open_session(self, settings: ConnectionSettings) -> Session:  # noqa: ARG002  # overrides the base class
        connection = await self._account.connect()
        return Session(InterceptedConnection(connection, self._execute), ACCOUNT_FACTS)  # type: ignore[arg-type]  # duck-typed
