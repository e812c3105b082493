from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterator, Sequence
from datetime import datetime

from freehold.claims import OwnershipProof
from freehold.kinds.kind import Kind
from freehold.kinds.property import Target
from freehold.kinds.registry import KINDS
from freehold.observation import Row
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import SnowflakeError
from freehold.sql import Sql

QueryFunction = Callable[[Sql], Awaitable[Sequence[Row]]]
"""Runs a query and returns its rows."""

_INCONCLUSIVE_ERRORS = frozenset({ErrorClass.MISSING, ErrorClass.PERMISSION, ErrorClass.SYNTAX, ErrorClass.UNSUPPORTED})
"""Error classes that say nothing about the object's history."""


async def was_dropped(query: QueryFunction, kind: Kind, target: Target, proof: OwnershipProof) -> bool:
    """Return True if SHOW ... HISTORY proves that the owned object instance or its container was dropped.

    The `dropped_on` column is set for dropped objects that can still be restored (SHOW DATABASES, SHOW SCHEMAS and SHOW
    TABLES in the Snowflake documentation).

    Raises:
        SnowflakeError: The query failed.
    """
    if kind.history and any(is_dropped_instance(row, proof) for row in await _query_history(query, kind, target)):
        return True
    for container, container_target in _containers(target):
        if any(is_dropped_container(row, proof) for row in await _query_history(query, container, container_target)):
            return True
    return False


def is_dropped_instance(row: Row, proof: OwnershipProof) -> bool:
    """Return True if the row describes the owned object instance and it was dropped."""
    return row.get("created_on") == proof.created_on and isinstance(row.get("dropped_on"), datetime)


def is_dropped_container(row: Row, proof: OwnershipProof) -> bool:
    """Return True if the row describes the container that held the object, and it was dropped with its contents.

    The container must have existed when the proof of ownership was recorded.
    """
    created_on, dropped_on = row.get("created_on"), row.get("dropped_on")
    return (
        isinstance(created_on, datetime) and isinstance(dropped_on, datetime) and created_on <= proof.time < dropped_on
    )


def _containers(target: Target) -> Iterator[tuple[Kind, Target]]:
    """Yield the object's containers, innermost first."""
    for depth in range(len(target.parts) - 1, 0, -1):
        kind = KINDS[("Database", "Schema")[depth - 1]]
        yield kind, kind.target(target.parts[:depth])


async def _query_history(query: QueryFunction, kind: Kind, target: Target) -> Sequence[Row]:
    """Return the rows of all object instances with the target's name."""
    try:
        rows = await query(kind.build_show(target, history=True))
    except SnowflakeError as error:
        if error.error_class in _INCONCLUSIVE_ERRORS:
            return ()
        raise
    return [row for row in rows if kind.matches_row(target, row)]
