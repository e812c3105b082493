"""Administrator access to the emulated Snowflake account."""

from __future__ import annotations

import asyncio
from collections.abc import Collection, Mapping
from typing import Any

from freehold.api.resource import plural
from freehold.snowflake.model.kind import Kind, ObjectKind
from freehold.snowflake.sql.securables import Scope
from tests.harness.processes.emulator import EmulatorProcess
from tests.harness.sample_manifests import FOREIGN_DATABASE, container_parts

USER, ROLE = "ANNA", "FREEHOLD"
"""User and role of the controllers."""

LIMITED_USER, LIMITED_ROLE = "BERT", "SHORTSIGHTED"
"""User and role of the controllers in runs where the role cannot see all objects."""

REGISTRY_USER = "CARL"
"""User of the ProviderConfigs that declare the registry."""

FOREIGN_ROLE = "ACCOUNTADMIN"
"""Role that creates and changes foreign objects."""

FOREIGN_OBJECT_REASONS = frozenset({"NotVisible", "OwnedByAnotherRole", "Replaced", "ResourceAlreadyExists"})
"""Condition reasons that report a foreign object, which Freehold must not change."""

Row = Mapping[str, Any]
"""A SHOW row, keyed by column."""

Parts = tuple[str, ...]
"""Parts of an object's fully qualified name in Snowflake."""


async def execute_sql(emulator: EmulatorProcess, statement: str, role: str = FOREIGN_ROLE) -> list[dict[str, Any]]:
    """Execute a statement as another user.

    Raises:
        RefusedError: The statement failed.
    """
    return await asyncio.to_thread(emulator.sql, statement, role)


async def show_objects(
    emulator: EmulatorProcess, kind: Kind, pattern: str, databases: Collection[str] | None = None
) -> dict[Parts, Row]:
    """Return the SHOW rows that match a LIKE pattern, keyed by name and without volatile columns.

    Args:
        databases: Databases to search for database-level kinds. Defaults to those where runs create such objects,
            because other databases may be dropped concurrently.
    """
    by_name: dict[Parts, Row] = {}
    types = (isinstance(kind, ObjectKind) and kind.type.plural) or plural(kind.object_type)
    for scope, outer in _scopes(kind, databases):
        for row in await execute_sql(emulator, f"SHOW {types} LIKE '{pattern}'{scope}"):
            inner = (
                (str(row[kind.show.database_column]), str(row["schema_name"])) if kind.scope is Scope.SCHEMA else outer
            )
            stable = {column: value for column, value in row.items() if column not in kind.status.volatile}
            by_name[(*inner, str(row["name"]))] = stable
    return by_name


def _scopes(kind: Kind, databases: Collection[str] | None) -> list[tuple[str, Parts]]:
    """Return each IN clause to query, with the name parts that its SHOW rows omit."""
    if kind.scope is not Scope.DATABASE:
        return [(" IN ACCOUNT" if kind.scope is Scope.SCHEMA else "", ())]
    names = (container_parts(kind)[0], FOREIGN_DATABASE) if databases is None else databases
    return [(f' IN DATABASE "{name}"', (name,)) for name in names]
