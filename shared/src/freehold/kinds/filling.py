from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from freehold.identity import Binding
from freehold.observation import Row
from freehold.sql import Sql

NO_TIMESTAMP = datetime(1, 1, 1, tzinfo=UTC)
"""Placeholder creation time for bindings that have no timestamp in Snowflake."""


@dataclass(frozen=True, slots=True)
class ListQuery:
    """A query that lists many bindings.

    Attributes:
        column: Column by which rows are indexed.
        names: Values that the column may have for the requested binding.
        complete: A missing row proves that the binding is absent, whichever role runs the query. SHOW GRANTS ON and OF
            fail if the role cannot see the object or role, but SHOW GRANTS TO silently omits such rows (SHOW GRANTS,
            "Usage notes", in the Snowflake documentation).
    """

    query: Sql
    column: str
    names: tuple[str, ...]
    complete: bool = True


def merge_into_oldest(rows: Sequence[Row]) -> Row:
    """Merge duplicate rows into the oldest one, listing all grantors in `format_grantors`."""
    oldest_row = min(rows, key=lambda row: row["created_on"])  # type: ignore[arg-type,return-value]
    if len(rows) == 1:
        return oldest_row
    grantors = sorted({str(row["granted_by"]) for row in rows if row.get("granted_by")})
    return {**oldest_row, "granted_by": ", ".join(grantors)}


@dataclass(frozen=True)
class BindingStatements:
    """Statements that list, bind and unbind a binding. They replace SHOW ... LIKE, CREATE and DROP."""

    show: Callable[[Binding], ListQuery]
    fills: Callable[[Binding, Row], bool]
    fill: Callable[[Binding, Any], Sql]
    empty: Callable[[Binding, bool], Sql | None]
    value: tuple[str, ...] = ()
    refill: Callable[[Binding, Any], Sql] | None = None
    merge: Callable[[Sequence[Row]], Row] = merge_into_oldest
    named: Callable[[Binding, Row], Binding] = lambda binding, _row: binding
    refused: Callable[[Binding], str] = lambda _slot: ""
    free: Callable[[Row, str], bool] = lambda _row, _role: False
    granted: bool = False
    takes_back: Callable[[Any], bool] = lambda _spec: False
    taken_back: Callable[[str], Any] = lambda _role: None

    def find_row(self, binding: Binding, rows: Iterable[Row]) -> Row | None:
        """Return the row of the binding, or None if it is unbound."""
        matching = [row for row in rows if self.fills(binding, row)]
        if self.value:
            matching = [{**row, "created_on": NO_TIMESTAMP} for row in matching]
        return self.merge(matching) if matching else None
