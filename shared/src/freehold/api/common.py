"""Types shared by all kinds: names, references, conditions and status."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from typing import Annotated, Final, Literal, Protocol, Self

from pydantic import ConfigDict, Field, StringConstraints
from pydantic.config import JsonDict

from freehold.api.model import Model
from freehold.api.stored import Stored
from freehold.api.text import Content, Text
from freehold.base.identifiers import MAX_LENGTH

Name = Annotated[str, StringConstraints(min_length=1, max_length=MAX_LENGTH, pattern=r"^[^\x00]+$")]
"""One part of a name in Snowflake. Case-sensitive. Dots, spaces and quotes are ordinary characters."""

OwnName = Annotated[Name, Content.OWN_NAME]
"""Name of the object that the resource manages."""

PartName = Annotated[Name, Content.PART_NAME]
"""Name of a column, constraint or container of an object that another field names."""

ArgumentName = Annotated[Name, Content.ARGUMENT_NAME]
"""Name of an argument of a routine or policy."""

ObjectName = Annotated[str, StringConstraints(min_length=1, max_length=253), Content.KUBERNETES_NAME]
"""Name of a Kubernetes object."""

DNS_LABEL = "[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?"
"""Pattern of an RFC 1123 label, such as the name of a namespace. It has no anchors and no capturing groups."""

NamespaceName = Annotated[
    str, StringConstraints(max_length=63, pattern=r"^[a-z0-9][-a-z0-9]*$"), Content.KUBERNETES_NAME
]
"""Name of a Kubernetes namespace."""


class Reference(Model):
    """Reference to another Freehold resource."""

    name: ObjectName
    """Name of the resource."""
    namespace: ObjectName | None = None
    """Namespace of the resource. Defaults to the namespace of the referring resource."""


class ProviderReference(Model):
    """Reference to a ProviderConfig."""

    name: ObjectName = "default"
    """Name of the ProviderConfig."""
    namespace: ObjectName | None = None
    """Namespace of the ProviderConfig, which must allow the namespace of this resource. Defaults to the namespace of
    this resource.
    """


class Condition(Stored):
    """A standard Kubernetes condition that describes one aspect of the resource's state."""

    type: Annotated[str, StringConstraints(max_length=316)]
    """Type of the condition, such as Ready."""
    status: Literal["True", "False", "Unknown"]
    """Status of the condition: True, False or Unknown."""
    reason: Annotated[str, StringConstraints(max_length=1024)]
    """Machine-readable reason for the last transition."""
    message: Annotated[str, StringConstraints(max_length=32768)]
    """Human-readable details, including any action to take."""
    last_transition_time: datetime
    """Time at which the status of the condition last changed."""
    observed_generation: int | None = None
    """The metadata.generation that the condition is based on."""


UNOBSERVED_GENERATION = -1
"""Default status.observedGeneration, before the first reconcile. Without it, kstatus would consider an object with no
conditions ready.
"""


NOT_FOUND: Final = "NotFound"
"""The `reason` of a `WaitingFor` that does not exist."""

REFERENCE_CYCLE: Final = "ReferenceCycle"
"""The `reason` of a `WaitingFor` that refers back to the waiting resource."""


class WaitingFor(Stored):
    """The resource or Snowflake object that a resource waits for."""

    model_config = ConfigDict(json_schema_extra={"x-kubernetes-map-type": "atomic"})

    kind: str
    """Kind of the resource, or the kind that manages the Snowflake object, or else the SQL type of that object."""
    namespace: str | None = None
    """Namespace of the resource. Not set for a cluster-scoped resource or a Snowflake object."""
    name: str | None = None
    """Name of the resource. Not set for a Snowflake object."""
    object_name: str | None = None
    """Fully-qualified name of a Snowflake object."""
    reason: str | None = None
    """NotFound, ReferenceCycle, or the reason of that resource's Ready condition, if it is known."""

    @classmethod
    def resource(cls, resource: _Named, reason: str | None = None) -> Self:
        """Return the wait for a resource, given its key or a reference to it."""
        return cls(kind=resource.kind, namespace=resource.namespace or None, name=resource.name, reason=reason)


class _Named(Protocol):
    @property
    def kind(self) -> str: ...
    @property
    def namespace(self) -> str: ...
    @property
    def name(self) -> str: ...


class Status(Stored):
    """Status fields shared by all kinds."""

    observed_generation: int | None = None
    """The metadata.generation that the conditions are based on."""
    conditions: list[Condition] | None = Field(
        default=None, json_schema_extra={"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["type"]}
    )
    """Conditions of the resource. Ready means that the object matches the spec. Synced means that the last reconcile
    succeeded.
    """
    waiting_for: WaitingFor | None = None
    """The resource or Snowflake object that this resource waits for. It is removed when the wait ends."""
    remedy: str | None = None
    """The action that resolves the current problem. The message of the condition ends with it. It may be absent even
    if that message names an action.
    """
    offered_tokens: list[str] | None = None
    """The values for the annotation freehold.dev/confirm that the conditions offer. Read there what each confirms."""
    last_handled_reconcile_now: str | None = None
    """Last value of the freehold.dev/reconcile-now annotation whose reconcile has succeeded or failed."""
    paused_since: datetime | None = None
    """Time at which the controller first saw that spec.paused is true."""
    ready_spec_hash: str | None = None
    """Hash of the spec that was last applied, apart from spec.paused. A paused resource is Ready only for that spec."""


PREVIOUS_OWNER_COLUMN = "previous_owner"
"""Key in `status.showOutput` of the role from which the ownership has moved, while that is reported."""
UNDECLARED_COLUMN, UNDECLARED_MEMBERS_COLUMN = "undeclared", "undeclared_members"
"""The keys of `status.showOutput` that count the undeclared grants of a role, and the members among them."""
UNDECLARED_ROLES_COLUMN = "undeclared_roles"
"""Key in `status.showOutput` that counts the roles which are granted to a role, among its undeclared grants."""

ATOMIC_MAP: Final[JsonDict] = {"x-kubernetes-map-type": "atomic"}
"""Marks a map as atomic. For other maps, a server-side apply that removes the last key stores null."""


class ReferenceWithKind(Reference):
    """Reference to a resource that can be of several kinds."""

    kind: str
    """Kind of the resource."""


@dataclass(frozen=True, slots=True)
class ResourceRef:
    """A reference to a resource that is needed to resolve a name.

    Attributes:
        field: Path of the referring spec field, for messages.
        weak: Only the name is needed, regardless of the state of the referenced object.
        same_schema: The referenced object must be in the same schema.
        deferrable: The referenced object is used only after the referring object is created.
        via: The references that lead to the resource with `field`, outermost first. Empty for a direct reference.
    """

    kind: str
    namespace: str
    name: str
    field: str
    weak: bool = False
    same_schema: bool = False
    deferrable: bool = False
    via: tuple[ResourceRef, ...] = ()

    @property
    def display_name(self) -> str:
        """Kind, namespace and name, formatted for messages."""
        return f"{self.kind} {self.namespace}/{self.name}" if self.namespace else f"{self.kind} {self.name}"

    @property
    def path(self) -> str:
        """Path of the field in the resource's own manifest. For an indirect reference, it is that of the first one."""
        return f"spec.{(self.via[0] if self.via else self).field}"

    def __str__(self) -> str:
        return f"{self.display_name} in spec.{self.field}"


class SecretKeyReference(Model):
    """Selects a key of a Secret in the resource's namespace."""

    name: ObjectName
    """Name of the Secret."""
    key: Annotated[Text, StringConstraints(min_length=1, max_length=253)]
    """Key in the Secret's data."""

    def __str__(self) -> str:
        return f"Secret {self.name}, key {self.key}"
