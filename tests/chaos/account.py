"""Administrator access to the emulated Snowflake account."""

from __future__ import annotations

import asyncio
from collections.abc import Collection, Mapping
from typing import Any

from freehold.kinds.kind import Kind
from freehold.kinds.names import Scope
from freehold.kinds.resource import plural
from tests.chaos.samples import OTHERS, container
from tests.harness.endpoint import Endpoint

USER, ROLE = "ANNA", "FREEHOLD"
"""User and role of the controllers."""

BLIND_USER, BLIND_ROLE = "BERT", "SHORTSIGHTED"
"""User and role of the controllers in runs where the role cannot see all objects."""

STRANGER = "ACCOUNTADMIN"
"""Role that creates and changes foreign objects."""

STRANGERS = frozenset({"NotVisible", "OwnedByOther", "Replaced", "ResourceAlreadyExists"})
"""Condition reasons that report a foreign object, which Freehold must not change."""

Row = Mapping[str, Any]
"""A SHOW row, keyed by column."""

Parts = tuple[str, ...]
"""Parts of an object's fully qualified name in Snowflake."""


async def send(endpoint: Endpoint, statement: str, role: str = STRANGER) -> list[dict[str, Any]]:
    """Execute a statement as another user.

    Raises:
        RefusedError: The statement failed.
    """
    return await asyncio.to_thread(endpoint.sql, statement, role)


async def rows(
    endpoint: Endpoint, kind: Kind, pattern: str, databases: Collection[str] | None = None
) -> dict[Parts, Row]:
    """Return the SHOW rows that match a LIKE pattern, keyed by name and without volatile columns.

    Args:
        databases: Databases to search for database-level kinds. Defaults to those where runs create such objects,
            because other databases may be dropped concurrently.
    """
    found: dict[Parts, Row] = {}
    types = kind.shown_as or plural(kind.object_type)
    for scope, outer in _scopes(kind, databases):
        for row in await send(endpoint, f"SHOW {types} LIKE '{pattern}'{scope}"):
            inner = (str(row[kind.database_column]), str(row["schema_name"])) if kind.level is Scope.SCHEMA else outer
            stable = {column: value for column, value in row.items() if column not in kind.volatile}
            found[(*inner, str(row["name"]))] = stable
    return found


def _scopes(kind: Kind, databases: Collection[str] | None) -> list[tuple[str, Parts]]:
    """Return each IN clause to query, with the name parts that its SHOW rows omit."""
    if kind.level is not Scope.DATABASE:
        return [(" IN ACCOUNT" if kind.level is Scope.SCHEMA else "", ())]
    wanted = (container(kind)[0], OTHERS) if databases is None else databases
    return [(f' IN DATABASE "{name}"', (name,)) for name in wanted]
