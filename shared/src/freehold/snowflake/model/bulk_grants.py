"""Grants on all or future objects of a type in a container, and the objects that they apply to.

Snowflake does not store an ON ALL grant. It loops over the objects that exist at that moment ("GRANT <privileges> ...
TO ROLE" in the SQL reference), so such a grant is observed by listing the objects.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass

from freehold.base import sql
from freehold.base.identifiers import InvalidName, unquote
from freehold.base.identity import Binding, Name
from freehold.base.sql import Sql
from freehold.snowflake.model import observation
from freehold.snowflake.model.observation import Row
from freehold.snowflake.sql import bindings
from freehold.snowflake.sql.bindings import BindingPart
from freehold.snowflake.sql.securables import SecurableScope, SecurableType, type_for_plural

_IN_CONTAINER = re.compile(rf"(?!{bindings.INHERITED} )(.+) ON (ALL|FUTURE) (.{{1,255}}) IN (?:DATABASE|SCHEMA)")
_ROUTINE_TYPES = frozenset({"FUNCTION", "PROCEDURE"})
_SUBTYPE_COLUMNS: Mapping[str, str] = {
    "is_data_metric": "DATA METRIC FUNCTION",
    "is_dynamic": "DYNAMIC TABLE",
    "is_event": "EVENT TABLE",
    "is_external": "EXTERNAL TABLE",
    "is_iceberg": "ICEBERG TABLE",
    "is_materialized": "MATERIALIZED VIEW",
}
"""SHOW columns that flag an object which ON ALL treats as a different type."""
_STAGE_TYPE_BY_PRIVILEGE: Mapping[str, str] = {"READ": "INTERNAL", "WRITE": "INTERNAL", "USAGE": "EXTERNAL"}


@dataclass(frozen=True, slots=True)
class BulkGrant:
    """A grant on the objects of a type in a container. `grantee` starts at TO and is empty for ownership."""

    privilege: str
    type: SecurableType
    container: tuple[str, ...]
    grantee: BindingPart

    @property
    def is_on_routines(self) -> bool:
        """True if the names of the objects include argument types."""
        return self.type.keyword in _ROUTINE_TYPES

    @property
    def spans_schemas(self) -> bool:
        """True if the objects are in the schemas of the container, and not directly in it."""
        return self.type.scope is SecurableScope.SCHEMA and len(self.container) == 1

    def query(self, like: str | None = None) -> Sql:
        """Build the SHOW statement that lists the objects, or only those whose name resembles `like`."""
        return sql.sql(
            "SHOW {types}{like} IN {level} {name}",
            types=sql.keywords("USER FUNCTIONS" if self.type.keyword == "FUNCTION" else self.type.plural),
            like=sql.sql(" LIKE {pattern}", pattern=sql.like(like)) if like else sql.keywords(""),
            level=sql.keywords("SCHEMA" if self.container[1:] else "DATABASE"),
            name=sql.identifier(*self.container),
        )

    def contains(self, parts: tuple[str, ...]) -> bool:
        """Return True if the name parts are those of the container or of something inside it."""
        return parts[: len(self.container)] == self.container

    def covers(self, name: Name | Binding) -> bool:
        """Return True if the binding is the grant on one object in the container, judging by names only."""
        match name:
            case Binding((_, Name() as object_name, *_)) as binding if self.contains(object_name.parts):
                return binding.canonical == self.binding_for(object_name).canonical
        return False

    def overlaps(self, other: BulkGrant) -> bool:
        """Return True if both give the same privilege to the same grantee, and one container includes the other."""
        same = (self.privilege, self.type, self.grantee) == (other.privilege, other.type, other.grantee)
        return same and (self.contains(other.container) or other.contains(self.container))

    def binding_for(self, name: Name) -> Binding:
        """Return the grant on one object."""
        object_type, _ = bindings.object_part(self.type.keyword, *name.parts)
        return Binding((f"{self.privilege} ON {object_type}", name, *self.grantee))

    def applies_to(self, row: Row) -> bool:
        """Return True if the grant applies to the object in a row of `query`."""
        schema = row["name"] if self.type.scope is SecurableScope.DATABASE else row.get("schema_name")
        if schema == "INFORMATION_SCHEMA" or row.get("is_builtin") == "Y" or str(row.get("kind")).endswith("TEMPORARY"):
            return False
        if self.type.keyword == "STAGE":
            return str(row["type"]).startswith(_STAGE_TYPE_BY_PRIVILEGE.get(self.privilege, ""))
        subtypes = {
            object_type for flag, object_type in _SUBTYPE_COLUMNS.items() if str(row.get(flag)).upper() in ("Y", "TRUE")
        }
        return not subtypes or self.type.keyword in subtypes

    def parse_name(self, row: Row) -> Name:
        """Return the name of the object in a row of `query`.

        Raises:
            InvalidName: The row does not identify its object. Skipping it would make the object appear dropped.
        """
        name = str(row["name"] or "")
        arguments = observation.parse_argument_types(row) if self.is_on_routines else None
        incomplete = (self.is_on_routines and arguments is None) or (self.spans_schemas and not row.get("schema_name"))
        if incomplete or not name:
            raise InvalidName(f"{self.query()} does not return the full name of {name!r}; grant on each object instead")
        if not self.spans_schemas:
            return Name((*self.container, name), arguments)
        # SHOW quotes the schema name, where needed, only for functions and procedures.
        schema = str(row["schema_name"])
        return Name((*self.container, unquote(schema) if self.is_on_routines else schema, name), arguments)


def parse_bulk_grant(name: Name | Binding | None, selector: str = "ALL") -> BulkGrant | None:
    """Parse a binding whose securable was built by `all_in`, or by `future_in` for FUTURE. Otherwise return None."""
    match name:
        case Binding((str(keywords), Name() as container, *grantee)) if matched := _IN_CONTAINER.fullmatch(keywords):
            if matched[2] == selector:
                return BulkGrant(matched[1], type_for_plural(matched[3]), container.parts, tuple(grantee))
    return None


def parse_scope(name: Name | Binding | None) -> BulkGrant | None:
    """Parse the grant of a privilege on all objects, which has one claim. Return None for any other name.

    An object has only one owner, so the ownership of all objects needs a claim for each.
    """
    grant = parse_bulk_grant(name)
    return grant if grant and grant.grantee else None


def is_bulk_transfer(name: Name | Binding) -> bool:
    """Return True for the ownership of all objects."""
    grant = parse_bulk_grant(name)
    return grant is not None and not grant.grantee
