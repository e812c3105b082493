"""Resource types, labels and owner references of the child objects of PostgreSQL resources."""

from __future__ import annotations

import base64
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from freehold.kinds.resource import GroupResource
from freehold.kube.objects import Object

CNPG_GROUP = "postgresql.cnpg.io"
"""API group of CloudNativePG, also used as its provisioner name."""

CNPG_CLUSTERS = GroupResource(CNPG_GROUP, "v1", "clusters", "Cluster")
POOLERS = GroupResource(CNPG_GROUP, "v1", "poolers", "Pooler")
SCHEDULED_BACKUPS = GroupResource(CNPG_GROUP, "v1", "scheduledbackups", "ScheduledBackup")
BACKUPS = GroupResource(CNPG_GROUP, "v1", "backups", "Backup")
CNPG_DATABASES = GroupResource(CNPG_GROUP, "v1", "databases", "Database")
OBJECT_STORES = GroupResource("barmancloud.cnpg.io", "v1", "objectstores", "ObjectStore")

LABELS: Mapping[str, str] = {"app.kubernetes.io/managed-by": "freehold-postgres"}
RELOAD: Mapping[str, str] = {"cnpg.io/reload": "true"}
"""Label that makes CloudNativePG reload a Secret or ConfigMap when it changes."""


@dataclass(frozen=True, slots=True)
class Owner:
    """The resource that owns a child object.

    Attributes:
        claim: Owner reference to the claim that the resource holds on its children, or None if there is none.
    """

    path: GroupResource
    namespace: str
    name: str
    uid: str
    claim: Mapping[str, Any] | None = None

    @property
    def reference(self) -> dict[str, Any]:
        """The controller owner reference."""
        return {
            "apiVersion": self.path.api_version,
            "kind": self.path.kind,
            "name": self.name,
            "uid": self.uid,
            "controller": True,
            "blockOwnerDeletion": True,
        }

    @property
    def references(self) -> list[Mapping[str, Any]]:
        """Owner references to the resource and its claim.

        Foreground deletion, which Argo CD uses, deletes dependents before the finalizer runs. An object is only
        garbage-collected once all its owners are gone, so the claim protects objects that must be retained.
        """
        return [self.reference, *([self.claim] if self.claim else [])]


def made(
    path: GroupResource,
    name: str,
    owner: Owner,
    *,
    labels: Mapping[str, str] | None = None,
    annotations: Mapping[str, str] | None = None,
    **parts: Any,
) -> dict[str, Any]:
    """Build the manifest of a child object in the owner's namespace.

    Args:
        labels: Added to the standard labels.
        fields: Top-level fields such as `spec` or `data`.
    """
    metadata: dict[str, Any] = {
        "name": name,
        "namespace": owner.namespace,
        "labels": {**LABELS, **(labels or {})},
        **({"annotations": dict(annotations)} if annotations else {}),
        "ownerReferences": owner.references,
    }
    return {"apiVersion": path.api_version, "kind": path.kind, "metadata": metadata, **parts}


def controller_of(live: Object) -> Mapping[str, Any] | None:
    """Return the object's controller owner reference, or None."""
    references: list[Mapping[str, Any]] = live.metadata.get("ownerReferences") or []
    return next((each for each in references if each.get("controller")), None)


def present(**fields: Any) -> dict[str, Any]:
    """Return the keyword arguments whose value is not None."""
    return {name: value for name, value in fields.items() if value is not None}


def encoded(data: Mapping[str, str]) -> dict[str, str]:
    """Base64-encode the values for the `data` field of a Secret."""
    return {key: base64.b64encode(value.encode()).decode() for key, value in data.items()}
