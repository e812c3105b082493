"""Types shared by all kinds: names, references, conditions and status."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from typing import Annotated, Final, Literal

from pydantic import Field, StringConstraints
from pydantic.config import JsonDict

from freehold.api.model import Model
from freehold.api.text import Content, Text
from freehold.base.identifiers import MAX_LENGTH

Name = Annotated[str, StringConstraints(min_length=1, max_length=MAX_LENGTH, pattern=r"^[^\x00]+$")]
"""One part of a name in Snowflake. Case-sensitive. Dots, spaces and quotes are ordinary characters."""

OwnName = Annotated[Name, Content.OWN_NAME]
"""Name of the object that the resource manages."""

PartName = Annotated[Name, Content.PART_NAME]
"""Name of a column, argument, constraint or container of an object that another field names."""

ObjectName = Annotated[str, StringConstraints(min_length=1, max_length=253), Content.KUBERNETES_NAME]
"""Name of a Kubernetes object."""


class Reference(Model):
    """Another resource of Freehold."""

    name: ObjectName
    """Name of the resource."""
    namespace: ObjectName | None = None
    """Its namespace; by default that of the referring resource."""


class ProviderReference(Model):
    """Reference to a ProviderConfig."""

    name: ObjectName = "default"
    """Name of the ProviderConfig."""
    namespace: ObjectName | None = None
    """Its namespace, which must allow this one; by default that of the resource."""


class Condition(Model):
    """One aspect of the state, in the form of all Kubernetes conditions."""

    type: Annotated[str, StringConstraints(max_length=316)]
    """The aspect, such as Ready."""
    status: Literal["True", "False", "Unknown"]
    """Whether it holds."""
    reason: Annotated[str, StringConstraints(max_length=1024)]
    """Why, in one word for programs."""
    message: Annotated[str, StringConstraints(max_length=32768)]
    """Why, and what to do next, for people."""
    last_transition_time: datetime
    """When status was last another one."""
    observed_generation: int | None = None
    """The generation of the manifest that it speaks of."""


UNOBSERVED_GENERATION = -1
"""Default status.observedGeneration, before the first reconcile. Without it, kstatus would consider an object with no
conditions ready.
"""


class Status(Model):
    """Status fields shared by all kinds."""

    observed_generation: int | None = None
    """Generation of the spec that the conditions speak of."""
    conditions: list[Condition] | None = Field(
        default=None, json_schema_extra={"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["type"]}
    )
    """Ready: the object is as declared. Synced: the last reconcile did what it had to."""


_ATOMIC_MAP: Final[JsonDict] = {"x-kubernetes-map-type": "atomic"}
"""Marks a map as atomic. For other maps, a server-side apply that removes the last key stores null."""


class ReferenceWithKind(Reference):
    """Reference to a resource that can be of several kinds."""

    kind: str
    """Its kind."""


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


class SecretKeyReference(Model):
    """Selects a key of a Secret in the resource's namespace."""

    name: ObjectName
    """Name of the Secret."""
    key: Annotated[Text, StringConstraints(min_length=1, max_length=253)]
    """Key in its data."""

    def __str__(self) -> str:
        return f"Secret {self.name}, key {self.key}"
