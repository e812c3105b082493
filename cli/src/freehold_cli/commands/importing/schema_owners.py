"""The schemas that the platform team owns, as opposed to those of loaders and developers. No I/O.

Fivetran and dbt create and drop their schemas themselves. A resource for such a schema would fail after the drop, or
create the schema again.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from freehold.api.access import matches
from freehold.base.identifiers import unquote
from freehold.snowflake.kinds.common.user_types import SERVICE_TYPES
from freehold.snowflake.sql.privileges import SYSTEM_ROLES
from freehold_cli.library.account.inventory import ListedObject
from freehold_cli.library.account.selection import Selection

Parts = tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Schemas:
    """The selected schemas.

    Attributes:
        own: Those that an import declares, with their contents.
        foreign: Those of loaders and developers.
        undecided: Those that belong to a loader if a hidden user is one.
        is_complete: False if the listing may lack a schema.
        provided: Those of Snowflake and of teams. No option imports them.
    """

    own: frozenset[Parts] = frozenset()
    foreign: frozenset[Parts] = frozenset()
    undecided: frozenset[Parts] = frozenset()
    is_complete: bool = True
    provided: frozenset[Parts] = frozenset()

    def is_unknown(self, schema: Parts) -> bool:
        """Return True if a gap hides whether the schema is foreign."""
        return schema in self.undecided or not (self.is_complete or schema in self.own or schema in self.foreign)


def schema_of(object_type: str, parts: Parts) -> Parts:
    """Return the schema that an object is, or is in. It is () for any other object, such as a database role."""
    return parts[:2] if object_type == "SCHEMA" or parts[2:] else ()


def divide_by_owner(
    schemas: Iterable[ListedObject], databases: Iterable[ListedObject], selection: Selection, own_role: str
) -> tuple[set[Parts], set[Parts], list[ListedObject]]:
    """Return the own schemas, the foreign ones, and those that are own unless their owner is a loader's role."""
    database_owners = {database.parts: database.owner for database in databases}
    own, foreign, remaining = set[Parts](), set[Parts](), list[ListedObject]()
    for schema in schemas:
        is_account_role = schema.row.get("owner_role_type") != "DATABASE_ROLE"
        if _is_named(schema, selection) or (is_account_role and schema.owner in (None, own_role, *SYSTEM_ROLES)):
            own.add(schema.parts)
        elif is_account_role and schema.owner == database_owners.get(schema.parts[:1]):
            remaining.append(schema)
        else:
            foreign.add(schema.parts)
    return own, foreign, remaining


def find_service_roles(users: Sequence[ListedObject]) -> set[str]:
    """Return the default roles of the service users. SHOW USERS has each as it was typed."""
    services = (user.row for user in users if user.row.get("type") in SERVICE_TYPES)
    typed = [str(row["default_role"]) for row in services if row.get("default_role")]
    return {name for text in typed for name in (unquote(text), text.upper())}


def _is_named(schema: ListedObject, selection: Selection) -> bool:
    """Return True if --schema names the schema, or --owner its owner."""
    if selection.owners and selection.has_owner(schema.owner):
        return True
    database, name = schema.parts
    return any(matches(outer, database) and matches(inner, name) for outer, inner in selection.schemas)
