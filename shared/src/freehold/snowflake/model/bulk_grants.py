"""Expansion of ON ALL grants into one grant per object.

Snowflake does not store an ON ALL grant. It loops over the objects that exist at that moment ("GRANT <privileges> ...
TO ROLE" in the SQL reference), and REVOKE ... ON ALL also removes grants made by others. Freehold therefore sends
neither statement and runs the loop itself.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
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

_ON_ALL = re.compile(rf"(?!{bindings.INHERITED} )(.+) ON ALL (.+) IN (?:DATABASE|SCHEMA)")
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
    """A grant on all objects of a type in a container. `grantee` starts at TO and is empty for ownership."""

    privilege: str
    type: SecurableType
    container: tuple[str, ...]
    grantee: BindingPart

    @property
    def query(self) -> Sql:
        """The SHOW statement that lists the objects."""
        return sql.sql(
            "SHOW {types} IN {level} {name}",
            types=sql.keywords("USER FUNCTIONS" if self.type.keyword == "FUNCTION" else self.type.plural),
            level=sql.keywords("SCHEMA" if self.container[1:] else "DATABASE"),
            name=sql.identifier(*self.container),
        )

    def expand(self, rows: Iterable[Row]) -> tuple[Binding, ...]:
        """Return one binding per object, given the rows of `query`.

        Raises:
            InvalidName: A row does not identify its object. Skipping it would make the object appear dropped.
        """
        names = (self._parse_name(row) for row in rows if self._applies_to(row))
        return tuple(self._binding_for(name) for name in names if name.parts[1] != "INFORMATION_SCHEMA")

    def covers(self, name: Name | Binding) -> bool:
        """Return True if the binding is one of the per-object grants, judging by names only."""
        match name:
            case Binding((_, Name() as object_name, *_)) if object_name.parts[: len(self.container)] == self.container:
                return name == self._binding_for(object_name)
        return False

    def _binding_for(self, name: Name) -> Binding:
        object_type, _ = bindings.object_part(self.type.keyword, *name.parts)
        return Binding((f"{self.privilege} ON {object_type}", name, *self.grantee))

    def _applies_to(self, row: Row) -> bool:
        if self.type.keyword == "STAGE":
            return str(row["type"]).startswith(_STAGE_TYPE_BY_PRIVILEGE.get(self.privilege, ""))
        subtypes = {
            object_type for flag, object_type in _SUBTYPE_COLUMNS.items() if str(row.get(flag)).upper() in ("Y", "TRUE")
        }
        return row.get("is_builtin") != "Y" and (not subtypes or self.type.keyword in subtypes)

    def _parse_name(self, row: Row) -> Name:
        name, is_routine = str(row["name"]), self.type.keyword in _ROUTINE_TYPES
        arguments = observation.parse_argument_types(row) if is_routine else None
        is_direct_child = self.type.scope is SecurableScope.DATABASE or len(self.container) > 1
        if (is_routine and arguments is None) or not (is_direct_child or row.get("schema_name")):
            raise InvalidName(f"{self.query} does not return the full name of {name!r}; grant on each object instead")
        if is_direct_child:
            return Name((*self.container, name), arguments)
        # SHOW quotes the schema name, where needed, only for functions and procedures.
        schema = str(row["schema_name"])
        return Name((*self.container, unquote(schema) if is_routine else schema, name), arguments)


def parse_bulk_grant(name: Name | Binding) -> BulkGrant | None:
    """Parse a binding whose securable was built by `all_in`. Return None for any other name."""
    match name:
        case Binding((str(keywords), Name() as container, *grantee)) if matched := _ON_ALL.fullmatch(keywords):
            return BulkGrant(matched[1], type_for_plural(matched[2]), container.parts, tuple(grantee))
    return None
