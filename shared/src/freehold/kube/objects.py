"""A thin wrapper around Kubernetes objects, and the built-in resource types that Freehold uses."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from sys import intern
from typing import Any, TypeVar

from pydantic import BaseModel

from freehold.api.resource import ResourceType

M = TypeVar("M", bound=BaseModel)

CONFIG_MAPS = ResourceType("", "v1", "configmaps", "ConfigMap")
SECRETS = ResourceType("", "v1", "secrets", "Secret")
ROLE_BINDINGS = ResourceType("rbac.authorization.k8s.io", "v1", "rolebindings", "RoleBinding")
LAST_APPLIED_ANNOTATION = "kubectl.kubernetes.io/last-applied-configuration"

NAMESPACES = ResourceType("", "v1", "namespaces", "Namespace", namespaced=False)
LEASES = ResourceType("coordination.k8s.io", "v1", "leases", "Lease")
PODS = ResourceType("", "v1", "pods", "Pod")
EVENTS = ResourceType("events.k8s.io", "v1", "events", "Event")
CUSTOM_RESOURCE_DEFINITIONS = ResourceType(
    "apiextensions.k8s.io", "v1", "customresourcedefinitions", "CustomResourceDefinition", namespaced=False
)
VALIDATING_WEBHOOK_CONFIGURATIONS = ResourceType(
    "admissionregistration.k8s.io",
    "v1",
    "validatingwebhookconfigurations",
    "ValidatingWebhookConfiguration",
    namespaced=False,
)


@dataclass(frozen=True, slots=True, order=True)
class Key:
    """Unique key of an object. Freehold's kind names are unique across API groups."""

    kind: str
    namespace: str
    name: str

    def __str__(self) -> str:
        return f"{self.kind} {self.namespace}/{self.name}" if self.namespace else f"{self.kind} {self.name}"


@dataclass(frozen=True, slots=True)
class Object:
    """An object as returned by the API server. `raw` must not be modified."""

    raw: Mapping[str, Any]
    _parsed: BaseModel | None = field(default=None, init=False, compare=False)

    def __repr__(self) -> str:
        # The content may be secret.
        return f"Object({self.key})"

    @property
    def metadata(self) -> Mapping[str, Any]:
        return self.raw.get("metadata") or {}

    @property
    def kind(self) -> str:
        return str(self.raw.get("kind", ""))

    @property
    def key(self) -> Key:
        # Several indexes keep a key for each resource.
        return Key(intern(self.kind), intern(self.namespace), self.name)

    @property
    def name(self) -> str:
        return str(self.metadata.get("name", ""))

    @property
    def namespace(self) -> str:
        """Empty for cluster-scoped objects."""
        return str(self.metadata.get("namespace", ""))

    @property
    def uid(self) -> str:
        return str(self.metadata.get("uid", ""))

    @property
    def generation(self) -> int:
        """Number of the current spec revision, or 0 for types that have no generation."""
        return int(self.metadata.get("generation", 0))

    @property
    def resource_version(self) -> str:
        """Opaque version. Compare it only for equality."""
        return str(self.metadata.get("resourceVersion", ""))

    @property
    def labels(self) -> Mapping[str, str]:
        return self.metadata.get("labels") or {}

    @property
    def annotations(self) -> Mapping[str, str]:
        return self.metadata.get("annotations") or {}

    @property
    def finalizers(self) -> tuple[str, ...]:
        return tuple(self.metadata.get("finalizers") or ())

    @property
    def deleting(self) -> bool:
        """True if deletion was requested and the object is waiting for finalizers."""
        return "deletionTimestamp" in self.metadata

    @property
    def deleted(self) -> datetime | None:
        """Time at which deletion was requested, on the API server's clock."""
        return datetime.fromisoformat(self.metadata["deletionTimestamp"]) if self.deleting else None

    @property
    def created(self) -> datetime | None:
        """Creation time on the API server's clock."""
        text = self.metadata.get("creationTimestamp")
        return datetime.fromisoformat(text) if text else None

    @property
    def spec_managers(self) -> list[Mapping[str, Any]]:
        """The entries of `metadata.managedFields` that own a part of the spec. Most caches omit them."""
        entries = self.metadata.get("managedFields") or ()
        return [each for each in entries if "f:spec" in each.get("fieldsV1", ())]

    @property
    def spec(self) -> Mapping[str, Any]:
        return self.raw.get("spec") or {}

    def parsed(self, model: type[M]) -> M:
        """Return the spec as a model, or raise ValidationError. Cached, because long-lived objects are parsed often."""
        if isinstance(self._parsed, model):
            return self._parsed
        parsed = model.model_validate(self.spec)
        object.__setattr__(self, "_parsed", parsed)
        return parsed

    def reuse_parsed(self, earlier: Object) -> None:
        """Keep the result of `parsed` of an earlier version, if both share one spec."""
        if self.spec is earlier.spec:
            object.__setattr__(self, "_parsed", earlier._parsed)

    def parsed_without_caching(self, model: type[M]) -> M:
        """Like `parsed`, but do not keep a new model. Use it for objects of which an informer may hold thousands."""
        return self._parsed if isinstance(self._parsed, model) else model.model_validate(self.spec)

    @property
    def status(self) -> Mapping[str, Any]:
        return self.raw.get("status") or {}


@dataclass(frozen=True, slots=True)
class WatchEvent:
    """One event of a watch.

    Attributes:
        type: ADDED, MODIFIED, DELETED or BOOKMARK. Newer API servers may add types.
        object: The object after the change, or before it for DELETED. A BOOKMARK has only a resourceVersion.
    """

    type: str
    object: Object


@dataclass(frozen=True, slots=True)
class Page:
    """One page of a list. `resource_version` belongs to the whole list, and a watch can start from it."""

    objects: tuple[Object, ...]
    resource_version: str
