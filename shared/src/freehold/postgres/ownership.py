"""Check, take and release ownership of the child objects of clusters and databases.

An object is modified only with proof of ownership: its owner references or, for a retained Cluster, the UID in the
claim.

Owner references cannot cross namespaces. A child in another namespace has a label with the owner's UID instead, and the
owner's finalizer cleans it up.
"""

from __future__ import annotations

from dataclasses import dataclass
from enum import Enum
from typing import Any

from freehold.kube.objects import Object
from freehold.postgres.objects import Owner, controller_of


class Ownership(Enum):
    """Whose an object is."""

    OURS = "OURS"
    """The object has our owner reference or owner label."""
    RETURNING = "RETURNING"
    """The object is unowned but was ours. It is reclaimed."""
    ADOPTED = "ADOPTED"
    """The object is unowned and the spec allows adoption."""
    TAKEN = "TAKEN"
    """The object must not be modified."""


@dataclass(frozen=True, slots=True)
class Judgement:
    """Result of an ownership check.

    Attributes:
        message: Cause and remedy if the object must not be modified, otherwise empty.
    """

    ownership: Ownership
    why: str = ""


def judge(live: Object, owner: Owner, evidence: str | None, *, adopts: bool, restores: bool = False) -> Judgement:
    """Check the ownership of an existing CloudNativePG Cluster.

    Args:
        owned_uid: UID recorded in the claim, or None.
        adopt: True if the spec allows adopting an unowned Cluster.
        restore_pending: True if the Cluster must be created from `bootstrapFrom`, which rules out an existing one.
    """
    what = f"{live.kind} {live.name}"
    controller = controller_of(live)
    if controller is not None:
        if controller.get("uid") == owner.uid:
            return Judgement(Ownership.OURS)
        theirs = f"{controller.get('kind')} {controller.get('name')}"
        return Judgement(Ownership.TAKEN, f"{what} belongs to {theirs}: delete it there, or choose another name")
    if restores:
        why = (
            f"{what} is there with data of its own, which spec.bootstrapFrom would not replace: delete it, choose "
            "another name, or make this resource anew without bootstrapFrom to have that data"
        )
        return Judgement(Ownership.TAKEN, why)
    if evidence == live.uid:
        return Judgement(Ownership.RETURNING)
    if adopts:
        return Judgement(Ownership.ADOPTED)
    why = f"{what} is there already and isn't ours: delete it, choose another name, or set spec.adoptionPolicy to adopt"
    return Judgement(Ownership.TAKEN, why)


def restores(cluster: Object, live: Object | None) -> bool:
    """Return True if a PostgresCluster has `bootstrapFrom` and its Cluster has not been created from it yet.

    Args:
        live: The CloudNativePG Cluster with the same name, if any. It may be the result of the restore.
    """
    made = (cluster.status.get("provisionerRef") or {}).get("uid")
    return "bootstrapFrom" in cluster.spec and (live is None or live.uid != made)


def taken_over(live: Object, owner: Owner, **metadata: Any) -> dict[str, Any]:
    """Return the merge patch that adds our owner references and applies any other `metadata` changes."""
    return owned_by(live, ownerReferences=[*owners_beside(live, owner), *owner.references], **metadata)


def kept(live: Object, owner: Owner) -> dict[str, Any] | None:
    """Return the merge patch that adds missing owner references to an owned object, or None."""
    # The garbage collector treats an owner in another namespace as deleted.
    referable = owner.claim is not None and live.namespace == owner.namespace
    lacking = referable and {each["uid"] for each in owner.references} - _uids(live)
    return taken_over(live, owner) if lacking else None


def held(live: Object, owner: Owner) -> bool:
    """Return True if the object has lost its controller reference but still references the owner's claim."""
    return owner.claim is not None and controller_of(live) is None and owner.claim["uid"] in _uids(live)


def released(live: Object, owner: Owner) -> dict[str, Any] | None:
    """Return the merge patch that removes our owner references, or None if there are none."""
    others = owners_beside(live, owner)
    return None if len(others) == len(_references(live)) else owned_by(live, ownerReferences=others)


def _references(live: Object) -> list[dict[str, Any]]:
    return live.metadata.get("ownerReferences") or []


def _uids(live: Object) -> set[str]:
    return {str(each.get("uid")) for each in _references(live)}


def owners_beside(live: Object, owner: Owner) -> list[dict[str, Any]]:
    """Return the owner references that point to neither the owner nor its claim."""
    ours = {each["uid"] for each in owner.references}
    return [each for each in _references(live) if each.get("uid") not in ours]


def owned_by(live: Object, **metadata: Any) -> dict[str, Any]:
    """Return a metadata merge patch with UID and resourceVersion preconditions."""
    # The UID guards against a recreated object, the resourceVersion against a concurrently added owner.
    return {"metadata": {"uid": live.uid, "resourceVersion": live.resource_version, **metadata}}
