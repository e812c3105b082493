from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from freehold.kinds.resource import ResourceType
from freehold.kube.objects import Object
from freehold.postgres.objects import ChildOwner, build_child, controller_of
from freehold.postgres.ownership import (
    Ownership,
    OwnershipCheck,
    add_owner_patch,
    is_owned_by_claim,
    metadata_patch,
    other_owners,
)

OWNER_UID_LABEL = "freehold.dev/owner-uid"
"""Label with the UID of an owner in another namespace."""
OWNER_ANNOTATION = "freehold.dev/owner"
"""Informational annotation with the kind, namespace and name of that owner."""
RETAINED_FROM_ANNOTATION = "freehold.dev/retained-from"
"""Annotation with the namespace and name of the resource that retained the object."""


def build_child_in_namespace(
    resource_type: ResourceType,
    namespace: str,
    name: str,
    owner: ChildOwner,
    *,
    labels: Mapping[str, str] | None = None,
    annotations: Mapping[str, str] | None = None,
    **fields: Any,
) -> dict[str, Any]:
    """Build the manifest of a child object in any namespace.

    Outside the owner's namespace, the owner label and annotation replace the owner references.

    Args:
        fields: Top-level fields such as `spec` or `data`.
    """
    if namespace == owner.namespace:
        return build_child(resource_type, name, owner, labels=labels, annotations=annotations, **fields)
    body = build_child(
        resource_type,
        name,
        owner,
        labels={**(labels or {}), OWNER_UID_LABEL: owner.uid},
        annotations={**(annotations or {}), OWNER_ANNOTATION: _format_owner(owner)},
        **fields,
    )
    metadata = {key: value for key, value in body["metadata"].items() if key != "ownerReferences"}
    return {**body, "metadata": {**metadata, "namespace": namespace}}


def is_owned_by(live: Object, owner: ChildOwner) -> bool:
    """Return True if the object's owner references or owner label identify the owner."""
    controller = controller_of(live)
    if controller is not None:
        return bool(controller.get("uid") == owner.uid)
    return is_owned_by_claim(live, owner) or (
        live.namespace != owner.namespace and live.labels.get(OWNER_UID_LABEL) == owner.uid
    )


def was_retained_by(live: Object, owner: ChildOwner) -> bool:
    """Return True if the object is unowned and was retained by a resource with the owner's namespace and name."""
    orphaned = controller_of(live) is None and OWNER_UID_LABEL not in live.labels
    return orphaned and live.annotations.get(RETAINED_FROM_ANNOTATION) == f"{owner.namespace}/{owner.name}"


def check_child_ownership(live: Object, owner: ChildOwner, *, adopt: bool = False) -> OwnershipCheck:
    """Check the ownership of an existing child object. With `adopt`, an unowned object may be adopted."""
    if is_owned_by(live, owner):
        return OwnershipCheck(Ownership.OWNED)
    description = f"{live.kind} {live.name}"
    if other_owner := _describe_current_owner(live):
        return OwnershipCheck(
            Ownership.FOREIGN, f"{description} belongs to {other_owner}: delete it there, or choose another name"
        )
    if was_retained_by(live, owner):
        return OwnershipCheck(Ownership.RETAINED)
    if adopt:
        return OwnershipCheck(Ownership.ADOPTABLE)
    return OwnershipCheck(
        Ownership.FOREIGN, f"{description} is there already and isn't ours: delete it, or choose another name"
    )


def _describe_current_owner(live: Object) -> str:
    """Describe the owner that the object's metadata names, or return "" if it is unowned."""
    controller = controller_of(live)
    if controller is not None:
        return f"{controller.get('kind')} {controller.get('name')}"
    return live.annotations.get(OWNER_ANNOTATION, "another resource") if OWNER_UID_LABEL in live.labels else ""


def retain_patch(live: Object, owner: ChildOwner) -> dict[str, Any] | None:
    """Return the merge patch that orphans a child and marks it as retained, or None if it is not the owner's."""
    if not is_owned_by(live, owner):
        return None
    return metadata_patch(
        live,
        ownerReferences=other_owners(live, owner),
        labels={OWNER_UID_LABEL: None},
        annotations={OWNER_ANNOTATION: None, RETAINED_FROM_ANNOTATION: f"{owner.namespace}/{owner.name}"},
    )


def adopt_child_patch(live: Object, owner: ChildOwner) -> dict[str, Any]:
    """Return the merge patch that assigns an unowned object to the owner."""
    if live.namespace == owner.namespace:
        return add_owner_patch(live, owner, annotations={RETAINED_FROM_ANNOTATION: None})
    return metadata_patch(
        live,
        labels={OWNER_UID_LABEL: owner.uid},
        annotations={RETAINED_FROM_ANNOTATION: None, OWNER_ANNOTATION: _format_owner(owner)},
    )


def _format_owner(owner: ChildOwner) -> str:
    return f"{owner.resource_type.kind} {owner.namespace}/{owner.name}"
