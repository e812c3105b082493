from __future__ import annotations

import math
from collections.abc import Sized
from dataclasses import dataclass

from freehold import sql
from freehold.kinds.kind import Kind
from freehold.kinds.property import Target
from freehold.sql import Sql

SHOW_ROW_LIMIT = 10_000
"""Maximum number of rows that SHOW returns. A result of this size may be truncated."""

PAGE_SIZE = 2_000
"""Rows per page. Decoding a larger page would block the event loop for too long."""

_ROWS_PER_STATEMENT = 500
"""Number of rows that cost about as much as one more statement, on both the client and the server."""


@dataclass(frozen=True, slots=True)
class ShowScope:
    """The set of objects that one SHOW lists.

    Pagination uses "LIMIT rows [ FROM 'name_string' ]" (see SHOW TABLES in the Snowflake documentation). It returns the
    rows after the first one whose name starts with the string, case-sensitively. Rows are sorted by name only within a
    container, so a scope never spans containers.

    Attributes:
        name_column: Column whose exact value identifies an object. Several rows may have the same value.
        paginated: True if the SHOW supports LIMIT ... FROM.
        filterable: True if there is also a cheaper SHOW for a single object.
    """

    query: Sql
    name_column: str = "name"
    paginated: bool = True
    filterable: bool = True

    def page_query(self, after: str | None) -> Sql:
        """Return the query for the page that follows the name `after`, or for the first page if it is None."""
        if not self.paginated:
            return self.query
        page = sql.sql("{query} LIMIT {rows}", query=self.query, rows=sql.number(PAGE_SIZE))
        return page if after is None else sql.sql("{page} FROM {after}", page=page, after=sql.literal(after))

    def is_full_page(self, rows: Sized) -> bool:
        """Return True if the rows fill a page, so another page may follow."""
        return self.paginated and len(rows) >= PAGE_SIZE


def enclosing_scope(kind: Kind, target: Target) -> ShowScope:
    """Return the scope of all objects of the kind in the target's container, or of a binding's list query."""
    if kind.filling and target.binding:
        listing = kind.filling.show(target.binding)
        return ShowScope(listing.query, listing.column, paginated=False, filterable=False)
    return ShowScope(kind.build_show_all(target), paginated=kind.shown_in_pages, filterable=kind.shown_by_name)


def should_cache(scope: ShowScope, requesters: int, rows: int | None) -> bool:
    """Return True if reading the whole scope is cheaper than one SHOW per object.

    Args:
        requesters: Number of objects that were requested recently and may be again while the result is cached.
        rows: Size of the scope when it was last read. None if it never was.
    """
    if not scope.filterable:
        return True
    if rows is None:
        # The first request may be the only one. On the second, read the scope to learn its size.
        return requesters > 1
    return requesters > 1 and requesters >= math.ceil((rows + 1) / PAGE_SIZE) + rows / _ROWS_PER_STATEMENT
