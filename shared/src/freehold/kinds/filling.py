from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from freehold.identity import Slot
from freehold.observation import Row
from freehold.sql import Sql

UNDATED = datetime(1, 1, 1, tzinfo=UTC)
"""Placeholder creation time for bindings that have no timestamp in Snowflake."""


@dataclass(frozen=True, slots=True)
class Listing:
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


def oldest(rows: Sequence[Row]) -> Row:
    """Merge duplicate rows into the oldest one, listing all grantors in `granted_by`."""
    found = min(rows, key=lambda row: row["created_on"])  # type: ignore[arg-type,return-value]
    if len(rows) == 1:
        return found
    grantors = sorted({str(row["granted_by"]) for row in rows if row.get("granted_by")})
    return {**found, "granted_by": ", ".join(grantors)}


@dataclass(frozen=True)
class Filling:
    """Statements that list, bind and unbind a binding. They replace SHOW ... LIKE, CREATE and DROP."""

    show: Callable[[Slot], Listing]
    fills: Callable[[Slot, Row], bool]
    fill: Callable[[Slot, Any], Sql]
    empty: Callable[[Slot, bool], Sql | None]
    value: tuple[str, ...] = ()
    refill: Callable[[Slot, Any], Sql] | None = None
    merge: Callable[[Sequence[Row]], Row] = oldest
    named: Callable[[Slot, Row], Slot] = lambda slot, _row: slot
    refused: Callable[[Slot], str] = lambda _slot: ""
    free: Callable[[Row, str], bool] = lambda _row, _role: False
    granted: bool = False
    takes_back: Callable[[Any], bool] = lambda _spec: False
    taken_back: Callable[[str], Any] = lambda _role: None

    def row(self, slot: Slot, rows: Iterable[Row]) -> Row | None:
        """Return the row of the binding, or None if it is unbound."""
        found = [row for row in rows if self.fills(slot, row)]
        if self.value:
            found = [{**row, "created_on": UNDATED} for row in found]
        return self.merge(found) if found else None
