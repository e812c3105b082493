from __future__ import annotations

from collections.abc import Generator, Mapping
from dataclasses import dataclass
from enum import Enum
from typing import TYPE_CHECKING

from freehold.identifiers import InvalidName, check, split_in_database, split_in_schema
from freehold.identity import Name, Slot
from freehold.kinds.common import Reference, SnowflakeSpec
from freehold.kinds.model import Model
from freehold.kinds.spec_fields import properties

if TYPE_CHECKING:
    from freehold.kinds.kind import Kind


class Level(Enum):
    """The container of an object. The value is the number of parts in the object's name."""

    ACCOUNT = 1
    DATABASE = 2
    SCHEMA = 3


@dataclass(frozen=True, slots=True)
class Requested:
    """A reference to a resource that is needed to resolve a name.

    Attributes:
        field: Path of the referring spec field, for messages.
        weak: Only the name is needed, regardless of the state of the referenced object.
        same_schema: The referenced object must be in the same schema.
    """

    kind: str
    namespace: str
    name: str
    field: str
    by_name: bool = False
    beside: bool = False

    @property
    def what(self) -> str:
        """Kind, namespace and name, formatted for messages."""
        return f"{self.kind} {self.namespace}/{self.name}" if self.namespace else f"{self.kind} {self.name}"

    def __str__(self) -> str:
        return f"{self.what} in spec.{self.field}"


Parts = Generator[Requested, SnowflakeSpec, tuple[str, ...]]
"""Generator that yields references, receives their specs and returns name parts. The caller does the I/O."""
Slots = Generator[Requested, SnowflakeSpec, tuple[Slot, ...]]
"""Like `NamePartsResolver`, but returns bindings."""
Names = Generator[Requested, SnowflakeSpec, tuple[Name | Slot, ...]]
"""Like `NamePartsResolver`, but returns all names or bindings that a resource manages."""


def container_of(spec: SnowflakeSpec, namespace: str, kinds: Mapping[str, Kind], *, depth: int) -> Parts:
    """Resolve the name parts of the database (depth 1) or schema (depth 2). Depth 0 returns ()."""
    if depth == 0:
        return ()
    word = ("database", "schema")[depth - 1]
    reference = getattr(spec, f"{word}_ref", None)
    if isinstance(reference, Reference):
        asked = Requested(word.capitalize(), reference.namespace or namespace, reference.name, f"{word}Ref")
        found = yield from parts_of(asked, kinds)
        if depth == Level.SCHEMA.value - 1 and (spec.database_name or spec.database_ref):  # type: ignore[attr-defined]
            named = yield from container_of(spec, namespace, kinds, depth=depth - 1)
            if found[:-1] != named:
                raise InvalidName(f"{asked} lies in database {found[0]!r}, and not in {named[0]!r} as the spec says")
        return found
    outer = yield from container_of(spec, namespace, kinds, depth=depth - 1)
    name = getattr(spec, f"{word}_name")
    if name is None:
        # A stored resource may predate the CRD rule that requires one of the two.
        raise InvalidName(f"spec says neither {word}Name nor {word}Ref")
    return (*outer, check(str(name)))


def parts_of(asked: Requested, kinds: Mapping[str, Kind]) -> Parts:
    """Resolve the name parts of a referenced resource's object.

    Raises:
        InvalidName: A part is not a valid Snowflake name.
    """
    spec = yield asked
    return (yield from kinds[asked.kind].parts(spec, asked.namespace, kinds))


def named_in(spec: Model, attribute: str, namespace: str, kinds: Mapping[str, Kind], place: str = "") -> Parts:
    """Resolve the name parts given by a plain name field or by the reference that replaces it.

    Args:
        spec: The spec or a nested model.
        attribute: Attribute of the plain name.
        path: Path of the nested model, with a trailing dot.

    Raises:
        InvalidName: The value is not a valid Snowflake name.
    """
    references = [each for each in properties(type(spec)) if each.facts.instead_of == attribute]
    field = next((each for each in references if getattr(spec, each.attribute)), references[0])
    reference = getattr(spec, field.attribute)
    if isinstance(reference, Reference) and field.facts.reference:
        asked = Requested(
            field.facts.reference, reference.namespace or namespace, reference.name, f"{place}{field.name}"
        )
        return (yield from parts_of(asked, kinds))
    raw = getattr(spec, attribute)
    if raw is None:
        # A stored resource may predate the CRD rule that requires one of the two.
        raise InvalidName(f"spec says neither {place}{field.name.removesuffix('Ref')} nor {place}{field.name}")
    if not field.facts.qualified:
        return (check(raw),)
    (named,) = (each for each in properties(type(spec)) if each.attribute == attribute)
    lies_in_schema = named.facts.check == split_in_schema
    return split_in_schema(raw) if lies_in_schema else split_in_database(raw)
