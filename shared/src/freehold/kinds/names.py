from __future__ import annotations

from collections.abc import Generator, Mapping
from dataclasses import dataclass
from enum import Enum
from typing import TYPE_CHECKING

from freehold.identifiers import InvalidName, split_in_database, split_in_schema, validate_name
from freehold.identity import Binding, Name
from freehold.kinds.common import Reference, SnowflakeSpec
from freehold.kinds.model import Model
from freehold.kinds.spec_fields import spec_fields

if TYPE_CHECKING:
    from freehold.kinds.kind import Kind


class Scope(Enum):
    """The container of an object. The value is the number of parts in the object's name."""

    ACCOUNT = 1
    DATABASE = 2
    SCHEMA = 3


@dataclass(frozen=True, slots=True)
class ResourceRef:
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
    weak: bool = False
    same_schema: bool = False

    @property
    def display_name(self) -> str:
        """Kind, namespace and name, formatted for messages."""
        return f"{self.kind} {self.namespace}/{self.name}" if self.namespace else f"{self.kind} {self.name}"

    def __str__(self) -> str:
        return f"{self.display_name} in spec.{self.field}"


NamePartsResolver = Generator[ResourceRef, SnowflakeSpec, tuple[str, ...]]
"""Generator that yields references, receives their specs and returns name parts. The caller does the I/O."""
BindingsResolver = Generator[ResourceRef, SnowflakeSpec, tuple[Binding, ...]]
"""Like `NamePartsResolver`, but returns bindings."""
NamesResolver = Generator[ResourceRef, SnowflakeSpec, tuple[Name | Binding, ...]]
"""Like `NamePartsResolver`, but returns all names or bindings that a resource manages."""


def resolve_container(
    spec: SnowflakeSpec, namespace: str, kinds: Mapping[str, Kind], *, depth: int
) -> NamePartsResolver:
    """Resolve the name parts of the database (depth 1) or schema (depth 2). Depth 0 returns ()."""
    if depth == 0:
        return ()
    container_type = ("database", "schema")[depth - 1]
    reference = getattr(spec, f"{container_type}_ref", None)
    if isinstance(reference, Reference):
        ref = ResourceRef(
            container_type.capitalize(), reference.namespace or namespace, reference.name, f"{container_type}Ref"
        )
        parts = yield from resolve_reference(ref, kinds)
        if depth == Scope.SCHEMA.value - 1 and (spec.database_name or spec.database_ref):  # type: ignore[attr-defined]
            database = yield from resolve_container(spec, namespace, kinds, depth=depth - 1)
            if parts[:-1] != database:
                raise InvalidName(f"{ref} lies in database {parts[0]!r}, and not in {database[0]!r} as the spec says")
        return parts
    outer = yield from resolve_container(spec, namespace, kinds, depth=depth - 1)
    name = getattr(spec, f"{container_type}_name")
    if name is None:
        # A stored resource may predate the CRD rule that requires one of the two.
        raise InvalidName(f"spec says neither {container_type}Name nor {container_type}Ref")
    return (*outer, validate_name(str(name)))


def resolve_reference(ref: ResourceRef, kinds: Mapping[str, Kind]) -> NamePartsResolver:
    """Resolve the name parts of a referenced resource's object.

    Raises:
        InvalidName: A part is not a valid Snowflake name.
    """
    spec = yield ref
    return (yield from kinds[ref.kind].resolve_name_parts(spec, ref.namespace, kinds))


def resolve_field(
    spec: Model, attribute: str, namespace: str, kinds: Mapping[str, Kind], path: str = ""
) -> NamePartsResolver:
    """Resolve the name parts given by a plain name field or by the reference that replaces it.

    Args:
        spec: The spec or a nested model.
        attribute: Attribute of the plain name.
        path: Path of the nested model, with a trailing dot.

    Raises:
        InvalidName: The value is not a valid Snowflake name.
    """
    references = [each for each in spec_fields(type(spec)) if each.property.resolves_to == attribute]
    field = next((each for each in references if getattr(spec, each.attribute)), references[0])
    reference = getattr(spec, field.attribute)
    if isinstance(reference, Reference) and field.property.reference:
        ref = ResourceRef(
            field.property.reference, reference.namespace or namespace, reference.name, f"{path}{field.name}"
        )
        return (yield from resolve_reference(ref, kinds))
    raw = getattr(spec, attribute)
    if raw is None:
        # A stored resource may predate the CRD rule that requires one of the two.
        raise InvalidName(f"spec says neither {path}{field.name.removesuffix('Ref')} nor {path}{field.name}")
    if not field.property.qualified:
        return (validate_name(raw),)
    (name_field,) = (each for each in spec_fields(type(spec)) if each.attribute == attribute)
    is_schema_object = name_field.property.check == split_in_schema
    return split_in_schema(raw) if is_schema_object else split_in_database(raw)
