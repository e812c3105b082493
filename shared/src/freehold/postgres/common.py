"""Types, validation rules and naming conventions shared by the PostgreSQL kinds."""

from __future__ import annotations

from typing import Annotated, Any

from pydantic import ConfigDict, Field, StringConstraints, WithJsonSchema
from pydantic.config import JsonDict

from freehold.kinds.common import ObjectName, Status
from freehold.kinds.model import Model
from freehold.kinds.resource import AGE, VERSION, PrinterColumn, ResourceType, Rule

POSTGRES_GROUP = "postgres.freehold.dev"

CLUSTER_CLASSES = ResourceType(
    POSTGRES_GROUP, VERSION, "postgresclusterclasses", "PostgresClusterClass", namespaced=False
)
CLUSTERS = ResourceType(POSTGRES_GROUP, VERSION, "postgresclusters", "PostgresCluster")
DATABASES = ResourceType(POSTGRES_GROUP, VERSION, "postgresdatabases", "PostgresDatabase")

Text = Annotated[str, StringConstraints(min_length=1, max_length=1024)]
StringMap = Annotated[dict[str, Annotated[str, StringConstraints(max_length=4096)]], Field(max_length=500)]

Opaque = Annotated[dict[str, Any], WithJsonSchema({"type": "object", "x-kubernetes-preserve-unknown-fields": True})]
"""Type of unsupported fields, which are rejected regardless of their content."""


class LocalReference(Model):
    """Something in the same namespace."""

    name: ObjectName
    """Its name."""


class KeySelector(LocalReference):
    """A key of a Secret or ConfigMap in the same namespace."""

    key: Annotated[str, StringConstraints(min_length=1, max_length=253)]
    """Key in its data."""


class AtomicStatus(Model):
    """Base class for status objects that are applied atomically.

    Otherwise a server-side apply that removes the last field of the object would store null in its place.
    """

    model_config = ConfigDict(json_schema_extra={"x-kubernetes-map-type": "atomic"})


class ObjectReference(AtomicStatus):
    """Reference to an object that Freehold created."""

    api_version: str
    """Its API version."""
    kind: str
    """Its kind."""
    name: str
    """Its name, in the same namespace."""
    uid: str
    """Its uid, by which it is known to be ours."""


class PhasedStatus(Status):
    """Status fields shared by the PostgreSQL kinds."""

    phase: str | None = None
    """Where it stands, in one word."""
    converged_generation: int | None = None
    """Generation of the spec that was brought about in full."""


PHASE = PrinterColumn("PHASE", ".status.phase")
READY_REASON = PrinterColumn("REASON", '.status.conditions[?(@.type=="Ready")].reason')
READY_MESSAGE = PrinterColumn("MESSAGE", '.status.conditions[?(@.type=="Ready")].message', priority=1)
LAST_COLUMNS = (READY_REASON, READY_MESSAGE, AGE)

CATEGORIES = ("freehold", "postgres")


def list_map_keys(*names: str) -> JsonDict:
    """Return the schema extensions for a list whose items are identified by the given fields."""
    return {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": [*names]}


def grow_only_rule(field: str) -> Rule:
    """Return a CEL rule that forbids removing or decreasing a quantity."""
    value = "quantity(string({}))"
    new, old = value.format(f"self.{field}"), value.format(f"oldSelf.{field}")
    return Rule(
        f"!has(oldSelf.{field}) || has(self.{field}) && {new}.compareTo({old}) >= 0",
        f"{field} can't shrink, and can't be taken out again: volumes only grow; set it to what it was, or more",
        field,
    )


def positive_quantity_rule(field: str) -> Rule:
    """Return a CEL rule that requires a quantity to be greater than zero."""
    return Rule(
        f"!has(self.{field}) || quantity(string(self.{field})).isGreaterThan(quantity('0'))",
        f"{field} must be more than 0: write a size such as 50Gi",
        field,
    )
