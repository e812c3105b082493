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
from tests.model.account import FACTS, Account, Wire
from tests.model.objects import Incarnation, Thing

READS = ("SHOW", "SELECT", "DESCRIBE")

_WRITE = re.compile(r'(\w+)(?: OR ALTER)?(?: TRANSIENT)? (WAREHOUSE|DATABASE|SCHEMA|TABLE|ROLE) ("\w+"(?:\."\w+")*)')


@dataclass(frozen=True, slots=True)
class Deed:
    """A write statement sent by the controller.

    Attributes:
        verb: CREATE, ALTER or DROP.
        ref: Name of the affected object.
        sender: The resource being reconciled.
    """

    verb: str
    thing: Thing
    sender: Key
    text: str

    @classmethod
    def read(cls, text: str, query_tag: str) -> Deed | None:
        """Parse a statement. Return None for a read."""
        if text.startswith(READS):
            return None
        found = _WRITE.match(text)
        assert found, f"what is {text}?"
        tag = json.loads(query_tag)
        return cls(found[1], Thing.read(found[2], found[3]), Key(tag["kind"], tag["namespace"], tag["name"]), text)


@dataclass(frozen=True, slots=True)
class Late:
    """A statement that is still in flight after its sender stopped waiting for the response.

    Attributes:
        deliver: Executes the statement.
        deadline: Monotonic time after which the statement can no longer arrive.
        intended: The object that existed when the statement was sent.
    """

    deed: Deed
    carry_out: Callable[[], Coroutine[Any, Any, StatementResult]]
    until: float
    meant: Incarnation | None


class Witness:
    """Receives the model's events. Subclasses check invariants."""

    def statement(self, deed: Deed) -> None:
        """Called before a write statement is executed."""

    def asked(self, text: str) -> None:
        """Called before any statement is sent."""

    def created(self, deed: Deed) -> None:
        """Called after a CREATE succeeds."""

    def arrives(self, late: Late) -> None:
        """Called before a delayed statement is executed."""

    def claim(self, before: Object | None, after: Object | None) -> None:
        """Called when a claim is written."""

    def released(self, resource: Object) -> None:
        """Called when Freehold's finalizer is removed."""


Execute = Callable[[Wire, Sql, str], Coroutine[Any, Any, StatementResult]]
"""Hook that executes a statement with its query tag on a connection, and may inject faults."""


class Watched:
    """A connection that passes every statement through an `ExecuteHook`."""

    lost = False

    def __init__(self, wire: Wire, execute: Execute) -> None:
        self._wire, self._execute = wire, execute

    async def execute(
        self, statement: Sql, query_tag: str | None = None, _limit: timedelta | None = None
    ) -> StatementResult:
        return await self._execute(self._wire, statement, query_tag or "")

    async def close(self) -> None:
        await self._wire.close()


class Client(SnowflakeClient):
    """The real Snowflake client on top of intercepted connections."""

    def __init__(self, account: Account, execute: Execute, clock: Callable[[], float]) -> None:
        super().__init__("model", clock=clock)
        self._account, self._execute = account, execute

    async def _open_session(self, settings: ConnectionSettings) -> Session:  # noqa: ARG002  # overrides the base class
        wire = await self._account.connect()
        return Session(Watched(wire, self._execute), FACTS)  # type: ignore[arg-type]  # duck-typed
