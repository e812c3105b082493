"""Expansion of ON ALL grants into one grant per object.

Snowflake does not store an ON ALL grant. It loops over the objects that exist at that moment ("GRANT <privileges> ...
TO ROLE" in the SQL reference), and REVOKE ... ON ALL also removes grants made by others. Freehold therefore sends
neither statement and runs the loop itself.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from freehold import overloads, slots, sql
from freehold.identifiers import InvalidName, unquoted
from freehold.identity import Name, Slot
from freehold.observation import Row
from freehold.securables import Inside, SecurableType, of_plural
from freehold.slots import Phrase
from freehold.sql import Sql

_ON_ALL = re.compile(rf"(?!{slots.INHERITED} )(.+) ON ALL (.+) IN (?:DATABASE|SCHEMA)")
_ROUTINES = frozenset({"FUNCTION", "PROCEDURE"})
_FLAGS: Mapping[str, str] = {
    "is_data_metric": "DATA METRIC FUNCTION",
    "is_dynamic": "DYNAMIC TABLE",
    "is_event": "EVENT TABLE",
    "is_external": "EXTERNAL TABLE",
    "is_iceberg": "ICEBERG TABLE",
    "is_materialized": "MATERIALIZED VIEW",
}
"""SHOW columns that flag an object which ON ALL treats as a different type."""
_STAGES: Mapping[str, str] = {"READ": "INTERNAL", "WRITE": "INTERNAL", "USAGE": "EXTERNAL"}
"""Stage type that supports each privilege."""


@dataclass(frozen=True, slots=True)
class Bulk:
    """A grant on all objects of one type in a database or schema.

    Attributes:
        container: Name parts of the database or schema.
        grantee: The rest of the binding, starting at TO. Empty for ownership.
    """

    privilege: str
    type: SecurableType
    container: tuple[str, ...]
    recipient: Phrase

    @property
    def query(self) -> Sql:
        """The SHOW statement that lists the objects."""
        return sql.sql(
            "SHOW {types} IN {level} {name}",
            types=sql.words("USER FUNCTIONS" if self.type.words == "FUNCTION" else self.type.plural),
            level=sql.words("SCHEMA" if self.container[1:] else "DATABASE"),
            name=sql.identifier(*self.container),
        )

    def members(self, rows: Iterable[Row]) -> tuple[Slot, ...]:
        """Return one binding per object, given the rows of `query`.

        Raises:
            InvalidName: A row does not identify its object. Skipping it would make the object appear dropped.
        """
        names = (self._name(row) for row in rows if self._reaches(row))
        return tuple(self._on(name) for name in names if name.parts[1] != "INFORMATION_SCHEMA")

    def covers(self, name: Name | Slot) -> bool:
        """Return True if the binding is one of the per-object grants, judging by names only."""
        match name:
            case Slot((_, Name() as on, *_)) if on.parts[: len(self.container)] == self.container:
                return name == self._on(on)
        return False

    def _on(self, name: Name) -> Slot:
        words, _ = slots.of(self.type.words, *name.parts)
        return Slot((f"{self.privilege} ON {words}", name, *self.recipient))

    def _reaches(self, row: Row) -> bool:
        if self.type.words == "STAGE":
            return str(row["type"]).startswith(_STAGES.get(self.privilege, ""))
        marked = {words for flag, words in _FLAGS.items() if str(row.get(flag)).upper() in ("Y", "TRUE")}
        return row.get("is_builtin") != "Y" and (not marked or self.type.words in marked)

    def _name(self, row: Row) -> Name:
        name, routine = str(row["name"]), self.type.words in _ROUTINES
        arguments = overloads.shown(row) if routine else None
        direct = self.type.inside is Inside.DATABASE or len(self.container) > 1
        if (routine and arguments is None) or not (direct or row.get("schema_name")):
            raise InvalidName(f"{self.query} doesn't tell the full name of {name!r}: name each object")
        if direct:
            return Name((*self.container, name), arguments)
        # SHOW quotes the schema name, where needed, only for functions and procedures.
        schema = str(row["schema_name"])
        return Name((*self.container, unquoted(schema) if routine else schema, name), arguments)


def of(name: Name | Slot) -> Bulk | None:
    """Parse a binding whose securable was built by `all_in`. Return None for any other name."""
    match name:
        case Slot((str(words), Name() as container, *recipient)) if found := _ON_ALL.fullmatch(words):
            return Bulk(found[1], of_plural(found[2]), container.parts, tuple(recipient))
    return None
