from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterator, Sequence
from datetime import datetime

from freehold.claims import Evidence
from freehold.kinds.kind import Kind
from freehold.kinds.property import Target
from freehold.kinds.registry import KINDS
from freehold.observation import Row
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import SnowflakeError
from freehold.sql import Sql

Query = Callable[[Sql], Awaitable[Sequence[Row]]]
"""Runs a query and returns its rows."""

_UNANSWERED = frozenset({ErrorClass.MISSING, ErrorClass.PERMISSION, ErrorClass.SYNTAX, ErrorClass.UNSUPPORTED})
"""Error classes that say nothing about the object's history."""


async def was_dropped(query: Query, kind: Kind, target: Target, evidence: Evidence) -> bool:
    """Return True if SHOW ... HISTORY proves that the owned object instance or its container was dropped.

    The `dropped_on` column is set for dropped objects that can still be restored (SHOW DATABASES, SHOW SCHEMAS and SHOW
    TABLES in the Snowflake documentation).

    Raises:
        SnowflakeError: The query failed.
    """
    if kind.history and any(is_end_of(row, evidence) for row in await _incarnations(query, kind, target)):
        return True
    for container, outer in _containers(target):
        if any(is_end_around(row, evidence) for row in await _incarnations(query, container, outer)):
            return True
    return False


def is_end_of(row: Row, evidence: Evidence) -> bool:
    """Return True if the row describes the owned object instance and it was dropped."""
    return row.get("created_on") == evidence.created_on and isinstance(row.get("dropped_on"), datetime)


def is_end_around(row: Row, evidence: Evidence) -> bool:
    """Return True if the row describes the container that held the object, and it was dropped with its contents.

    The container must have existed when the proof of ownership was recorded.
    """
    began, ended = row.get("created_on"), row.get("dropped_on")
    return isinstance(began, datetime) and isinstance(ended, datetime) and began <= evidence.time < ended


def _containers(target: Target) -> Iterator[tuple[Kind, Target]]:
    """Yield the object's containers, innermost first."""
    for depth in range(len(target.parts) - 1, 0, -1):
        kind = KINDS[("Database", "Schema")[depth - 1]]
        yield kind, kind.target(target.parts[:depth])


async def _incarnations(query: Query, kind: Kind, target: Target) -> Sequence[Row]:
    """Return the rows of all object instances with the target's name."""
    try:
        rows = await query(kind.show(target, history=True))
    except SnowflakeError as error:
        if error.error_class in _UNANSWERED:
            return ()
        raise
    return [row for row in rows if kind.is_row_of(target, row)]
