"""The `objectRef` field, which selects an object of any type through the resource that manages it."""

from __future__ import annotations

from collections.abc import Collection, Generator, Iterator, Mapping

from freehold import slots
from freehold.kinds.common import OneOf, ReferenceWithKind, SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kinds.names import Requested
from freehold.kinds.resource import Rule, exclusive
from freehold.slots import Phrase

TYPES: Mapping[str, str] = {
    "AccountRole": "ROLE", "Alert": "ALERT", "Database": "DATABASE", "DatabaseRole": "DATABASE ROLE",
    "ExternalStage": "STAGE", "FileFormat": "FILE FORMAT", "FunctionJavascript": "FUNCTION",
    "FunctionPython": "FUNCTION", "FunctionSQL": "FUNCTION", "InternalStage": "STAGE",
    "MaskingPolicy": "MASKING POLICY", "NetworkPolicy": "NETWORK POLICY", "NetworkRule": "NETWORK RULE",
    "ProcedureSQL": "PROCEDURE", "ResourceMonitor": "RESOURCE MONITOR", "RowAccessPolicy": "ROW ACCESS POLICY",
    "Schema": "SCHEMA", "SecondaryDatabase": "DATABASE", "Sequence": "SEQUENCE", "SharedDatabase": "DATABASE",
    "StorageIntegrationAWS": "INTEGRATION", "StreamOnTable": "STREAM", "Streamlit": "STREAMLIT", "Table": "TABLE",
    "Tag": "TAG", "Task": "TASK", "User": "USER", "View": "VIEW", "Warehouse": "WAREHOUSE",
}  # fmt: skip
"""The objectType of each kind that objectRef can refer to."""

RULES = (
    exclusive("objectName", "objectRef"),
    Rule(
        "has(self.objectType) == (has(self.objectName) || has(self.objectRef))",
        "objectType goes with objectName or objectRef",
        "objectName",
    ),
)
"""Validation rules for a selector in which a single object is one of several alternatives."""


def kinds_of(types: Collection[str], *, but: Collection[str] = ()) -> OneOf:
    """Return the kinds whose objects have one of the given types, minus those in `exclude`."""
    return OneOf(tuple(kind for kind, its in TYPES.items() if its in types and kind not in but))


def referred(
    to: ReferenceWithKind, namespace: str, kinds: Mapping[str, Kind], place: str = ""
) -> Generator[Requested, SnowflakeSpec, Phrase]:
    """Resolve a reference to the object's type and name, including any argument types.

    Args:
        namespace: Namespace of the referring resource.
        path: Field path of the reference's parent in the spec, with a trailing dot.

    Raises:
        InvalidName: The resolved name is invalid.
    """
    kind, asked = kinds[to.kind], Requested(to.kind, to.namespace or namespace, to.name, f"{place}objectRef")
    (name,) = yield from kind.names((yield asked), asked.namespace, kinds)
    target = kind.target_of(name)
    return slots.of(TYPES[to.kind], *target.parts, arguments=target.arguments)


def faults(to: ReferenceWithKind | None, object_type: str | None, place: str = "") -> Iterator[str]:
    """Yield a validation error if the referenced kind does not match objectType. `path` is as for `resolve`."""
    if to and object_type and object_type != TYPES[to.kind]:
        yield f"spec.{place}objectRef: kind {to.kind} is no {object_type}: set objectType to {TYPES[to.kind]}"
