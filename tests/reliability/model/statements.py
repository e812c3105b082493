"""Parsed write statements, delayed statements, and the listener interface for the model's events."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Coroutine
from dataclasses import dataclass
from typing import Any

from freehold.kube.objects import Key, Object
from freehold.snowflake.client.driver import StatementResult
from tests.harness.fakes.emulated_account import READ_VERBS
from tests.reliability.model.objects import ModelObjectName

_WRITE = re.compile(
    r'(\w+)(?: OR ALTER| OR REPLACE)?(?: TRANSIENT)? (WAREHOUSE|DATABASE|SCHEMA|TABLE|ROLE) ("\w+"(?:\."\w+")*)'
)


@dataclass(frozen=True, slots=True)
class WriteStatement:
    """A write statement sent by the controller.

    Attributes:
        verb: The first keyword, such as CREATE.
        sender: The resource being reconciled.
    """

    verb: str
    sender: Key
    text: str

    def __str__(self) -> str:
        return f"{self.text} (from {self.sender})"

    @classmethod
    def parse(cls, text: str, query_tag: str) -> WriteStatement | None:
        """Parse a statement. Return None for a read."""
        if text.startswith(READ_VERBS):
            return None
        tag = json.loads(query_tag)
        return cls(text.partition(" ")[0], Key(tag["kind"], tag["namespace"], tag["name"]), text)

    @property
    def ref(self) -> ModelObjectName:
        """The name of the affected object, which must be of a kind in `FAMILIES`."""
        matched = _WRITE.match(self.text)
        assert matched, f"unrecognized statement: {self.text}"
        return ModelObjectName.parse(matched[2], matched[3])


@dataclass(frozen=True, slots=True)
class DelayedStatement:
    """A statement that is still in flight after its sender stopped waiting for the response.

    Attributes:
        deliver: Executes the statement.
        deadline: Monotonic time after which the statement can no longer arrive.
    """

    write: WriteStatement
    deliver: Callable[[], Coroutine[Any, Any, StatementResult]]
    deadline: float


class ModelListener:
    """Receives the model's events. Subclasses check invariants."""

    def on_write(self, write: WriteStatement) -> None:
        """Called before a write statement is executed at once."""

    def on_delay(self, write: WriteStatement) -> None:
        """Called when a write statement is sent that arrives late."""

    def on_statement(self, text: str) -> None:
        """Called before any statement is sent."""

    def on_read(self, text: str) -> None:
        """Called when a read is executed, after any external change that precedes it."""

    def on_refused(self, text: str) -> None:
        """Called when a fault rejects a read for lack of privileges."""

    def on_executed(self, write: WriteStatement) -> None:
        """Called after a write statement succeeds."""

    def on_late_arrival(self, delayed: DelayedStatement) -> None:
        """Called before a delayed statement is executed."""

    def on_time_passed(self, seconds: float) -> None:
        """Called after the clocks of the cluster and the controller have advanced."""

    def on_claim_write(self, before: Object | None, after: Object | None) -> None:
        """Called when a claim is written."""

    def on_resource_write(self, before: Object | None, after: Object) -> None:
        """Called when a resource or its status is written."""

    def on_finalizer_removed(self, resource: Object) -> None:
        """Called when Freehold's finalizer is removed."""
