from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from freehold.kinds.resource import GroupResource
from freehold.kube.objects import Object
from freehold.postgres.objects import Owner, controller_of, made
from freehold.postgres.ownership import Judgement, Ownership, held, owned_by, owners_beside, taken_over

OWNER_UID = "freehold.dev/owner-uid"
"""Label with the UID of an owner in another namespace."""
OWNER = "freehold.dev/owner"
"""Informational annotation with the kind, namespace and name of that owner."""
RETAINED_FROM = "freehold.dev/retained-from"
"""Annotation with the namespace and name of the resource that retained the object."""


def placed(
    path: GroupResource,
    namespace: str,
    name: str,
    owner: Owner,
    *,
    labels: Mapping[str, str] | None = None,
    annotations: Mapping[str, str] | None = None,
    **parts: Any,
) -> dict[str, Any]:
    """Build the manifest of a child object in any namespace.

    Outside the owner's namespace, the owner label and annotation replace the owner references.

    Args:
        fields: Top-level fields such as `spec` or `data`.
    """
    if namespace == owner.namespace:
        return made(path, name, owner, labels=labels, annotations=annotations, **parts)
    body = made(
        path,
        name,
        owner,
        labels={**(labels or {}), OWNER_UID: owner.uid},
        annotations={**(annotations or {}), OWNER: _told(owner)},
        **parts,
    )
    metadata = {key: value for key, value in body["metadata"].items() if key != "ownerReferences"}
    return {**body, "metadata": {**metadata, "namespace": namespace}}


def belongs(live: Object, owner: Owner) -> bool:
    """Return True if the object's owner references or owner label identify the owner."""
    controller = controller_of(live)
    if controller is not None:
        return bool(controller.get("uid") == owner.uid)
    return held(live, owner) or (live.namespace != owner.namespace and live.labels.get(OWNER_UID) == owner.uid)


def returns(live: Object, owner: Owner) -> bool:
    """Return True if the object is unowned and was retained by a resource with the owner's namespace and name."""
    orphaned = controller_of(live) is None and OWNER_UID not in live.labels
    return orphaned and live.annotations.get(RETAINED_FROM) == f"{owner.namespace}/{owner.name}"


def judge(live: Object, owner: Owner, *, adopts: bool = False) -> Judgement:
    """Check the ownership of an existing child object. With `adopt`, an unowned object may be adopted."""
    if belongs(live, owner):
        return Judgement(Ownership.OURS)
    what = f"{live.kind} {live.name}"
    if theirs := _theirs(live):
        return Judgement(Ownership.TAKEN, f"{what} belongs to {theirs}: delete it there, or choose another name")
    if returns(live, owner):
        return Judgement(Ownership.RETURNING)
    if adopts:
        return Judgement(Ownership.ADOPTED)
    return Judgement(Ownership.TAKEN, f"{what} is there already and isn't ours: delete it, or choose another name")


def _theirs(live: Object) -> str:
    """Describe the owner that the object's metadata names, or return "" if it is unowned."""
    controller = controller_of(live)
    if controller is not None:
        return f"{controller.get('kind')} {controller.get('name')}"
    return live.annotations.get(OWNER, "another resource") if OWNER_UID in live.labels else ""


def left_behind(live: Object, owner: Owner) -> dict[str, Any] | None:
    """Return the merge patch that orphans a child and marks it as retained, or None if it is not the owner's."""
    if not belongs(live, owner):
        return None
    return owned_by(
        live,
        ownerReferences=owners_beside(live, owner),
        labels={OWNER_UID: None},
        annotations={OWNER: None, RETAINED_FROM: f"{owner.namespace}/{owner.name}"},
    )


def taken_back(live: Object, owner: Owner) -> dict[str, Any]:
    """Return the merge patch that assigns an unowned object to the owner."""
    if live.namespace == owner.namespace:
        return taken_over(live, owner, annotations={RETAINED_FROM: None})
    return owned_by(live, labels={OWNER_UID: owner.uid}, annotations={RETAINED_FROM: None, OWNER: _told(owner)})


def _told(owner: Owner) -> str:
    return f"{owner.path.kind} {owner.namespace}/{owner.name}"
