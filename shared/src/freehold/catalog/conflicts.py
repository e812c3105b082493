"""Messages about ownership conflicts, used in admission responses and conditions."""

from __future__ import annotations

from enum import StrEnum

from freehold.api.annotations import (
    DEFAULT_PROVIDER,
    REPLACES_ANNOTATION,
    TRANSFER_ANNOTATION,
    TRANSFER_FROM_ANNOTATION,
)
from freehold.base.identity import Binding, Identity, Name
from freehold.base.text import with_article
from freehold.catalog.all_kinds import CUSTOM_KINDS
from freehold.catalog.reservations import is_separate
from freehold.claims.acquire import ClaimConflict, HolderUnknown, TransferPending
from freehold.claims.model import Claim, Holder
from freehold.claims.renames import format_previous_fields
from freehold.claims.succession import BindDenial, Succession
from freehold.postgres.api.common import DATABASES, POSTGRES_GROUP
from freehold.snowflake.kinds.all_kinds import KINDS


class OwnerDetail(StrEnum):
    """Amount of information that a conflict message reveals about the owner."""

    FULL = "full"
    """Reveal the owner's kind, namespace and name."""
    NAMESPACE = "namespace"
    """Reveal the owner's kind, namespace and name within its own namespace, and only its kind elsewhere."""
    NONE = "none"
    """Reveal only that the object has an owner."""


def describe(outcome: TransferPending | ClaimConflict | HolderUnknown, requester: Holder, detail: OwnerDetail) -> str:
    """Return the message for a claim that `requester` has not acquired."""
    claim = outcome.claim
    subject, owner = _format_object(claim, requester), _format_owner(claim, requester, detail)
    match outcome:
        case TransferPending(after=Succession.REMOVAL):
            moves = "It moves to this resource, without a REVOKE, once it is removed there."
            return f"{subject} is owned by {owner}. {moves}"
        case TransferPending() if step := _role_drop_step(claim, requester):
            return f"{subject} is owned by {owner}. This resource waits until you {step}. It then creates a new role."
        case TransferPending() if _is_object_of_other_kind(claim, requester):
            return (
                f"{subject} is owned by {owner}. This resource waits until that one is deleted and its object is "
                "dropped, which needs deletionPolicy: Delete there. It then creates a new object."
            )
        case TransferPending() if claim.spec.reservation or claim.spec.holder.kind != requester.kind:
            return f"{subject} is owned by {owner}. This resource waits until that one is deleted."
        case TransferPending():
            return f"{subject} will be transferred from {owner} when that resource is deleted. Nothing will be dropped."
        case ClaimConflict(offered=True):
            # The owner has addressed this namespace, which needs the name in order to decide.
            source = "NAMESPACE" if detail is OwnerDetail.NONE else claim.spec.holder.namespace
            return (
                f"{subject} is offered to this namespace by {owner}. To accept it as it is, with all grants on it, "
                f"annotate this resource or its Namespace with {TRANSFER_FROM_ANNOTATION}={source}. Otherwise choose "
                "another name."
            )
        case ClaimConflict(denial=BindDenial() as denial):
            remedy = _released_remedy(claim, requester, denial)
            return f"{subject} was kept when {owner} was deleted, and its claim is Released. {remedy}"
        case ClaimConflict() if claim.spec.pointer:
            return f"{subject} was renamed, and its old name is reserved until all claims have followed. Retry later."
        case HolderUnknown():
            return f"{subject} is claimed by {owner}. Freehold cannot determine whether that resource still manages it."
    return conflict_message(claim, requester, detail)


def conflict_message(claim: Claim, requester: Holder, detail: OwnerDetail) -> str:
    """Return the message for an object that another resource owns, including the possible remedies."""
    owned = f"{_format_object(claim, requester)} is owned by {_format_owner(claim, requester, detail)}."
    named = _may_name_owner(claim, requester, detail)
    if requester.kind not in CUSTOM_KINDS and isinstance(claim.spec.identity.identity.name, Binding):
        message = f"{owned} Remove it from one of the two resources."
    elif named:
        message = f"{owned} Choose another name, or make the change in that resource."
    else:
        message = f"{owned} Choose another name, or ask your Freehold administrator to release it."
    holder = claim.spec.holder
    if named and holder.namespace == requester.namespace and is_separate(holder) != is_separate(requester):
        annotation = f"{REPLACES_ANNOTATION}={holder.name}"
        return f"{message} To move it to this resource without detaching it, annotate this one with {annotation}."
    if named and holder.namespace == requester.namespace and _is_object_of_other_kind(claim, requester):
        if step := _role_drop_step(claim, requester):
            return f"{message} To drop the role and create it in this resource, first {step}."
        return (
            f"{message} To drop the object and create it as {with_article(requester.kind)}, annotate this resource "
            f"with {REPLACES_ANNOTATION}={holder.name}, and delete that one after applying it with deletionPolicy: "
            "Delete."
        )
    # Only a resource of the same kind can be a transfer target, so this remedy reveals the owner's kind.
    if detail is OwnerDetail.NONE or claim.spec.holder.kind != requester.kind:
        return message
    if claim.spec.holder.namespace == requester.namespace:
        annotation = f"{REPLACES_ANNOTATION}={claim.spec.holder.name}"
        return f"{message} If this resource replaces that one, annotate it with {annotation}."
    annotation = f"{TRANSFER_ANNOTATION}={requester.namespaced_name}"
    action = "annotate that resource" if named else "ask the owning team to annotate its resource"
    return f"{message} To transfer the object, {action} with {annotation} before deleting it."


def _is_object_of_other_kind(claim: Claim, requester: Holder) -> bool:
    return isinstance(claim.spec.identity.identity.name, Name) and not claim.spec.holder.has_kind_of(requester)


def _role_drop_step(claim: Claim, requester: Holder) -> str | None:
    """Return how to drop a PostgreSQL role that another kind owns, or None for any other claim.

    The usual advice, to delete the owner, would drop the databases of a PostgresDatabase together with the role.
    """
    holder = claim.spec.holder
    if holder.group != POSTGRES_GROUP or holder.has_kind_of(requester):
        return None
    if holder.kind == DATABASES.kind:
        return f"remove the role from the spec of that {holder.kind}"
    return f"delete that {holder.kind}"


def _released_remedy(claim: Claim, requester: Holder, denial: BindDenial) -> str:
    release, kind = f"`freehold claims release {claim.name}`", claim.spec.holder.kind
    if denial is BindDenial.KIND and (step := _role_drop_step(claim, requester)):
        return f"Choose another name. To drop the role instead, apply the {kind} again, and once it is ready, {step}."
    return {
        BindDenial.KIND: (
            f"To keep the object, use kind {kind}. To drop it and create it as {with_article(requester.kind)}, apply "
            f"the {kind} again with deletionPolicy: Delete, and delete it once it is ready."
        ),
        BindDenial.NAMESPACE: (
            f"Ask your Freehold administrator to run `freehold claims transfer {claim.name} --to-namespace "
            f"{requester.namespace}` or {release}."
        ),
        BindDenial.NAMESPACE_UID: (
            f"Namespace {requester.namespace} was recreated since then. To manage the object again, set "
            "spec.managementPolicies.adoptionPolicy to adopt."
        ),
    }[denial]


def _format_object(claim: Claim, requester: Holder) -> str:
    claimed, custom_kind = claim.spec.identity, CUSTOM_KINDS.get(requester.kind)
    if custom_kind and custom_kind.format_identity:
        return custom_kind.format_identity(claimed)
    if requester.kind in KINDS and claimed.namespace_class != KINDS[requester.kind].object_class:
        # A field of the requester declares the binding.
        return f"{claimed.fqn} in account {claimed.account.name}"
    return f"{requester.kind} {claimed.fqn} in account {claimed.account.name}"


def _may_name_owner(claim: Claim, requester: Holder, detail: OwnerDetail) -> bool:
    return detail is OwnerDetail.FULL or (
        detail is OwnerDetail.NAMESPACE and claim.spec.holder.namespace == requester.namespace
    )


def _format_owner(claim: Claim, requester: Holder, detail: OwnerDetail) -> str:
    owner = claim.spec.holder
    if _may_name_owner(claim, requester, detail):
        return str(owner)
    return "another resource" if detail is OwnerDetail.NONE else f"{with_article(owner.kind)} in another namespace"


def identity_changed_message(owned: Claim, current: Identity) -> str:
    """Return the message for a resource that owns one object or binding, but resolves to another."""
    identity = owned.spec.identity
    moved = identity.account.key != current.account
    kind, name = KINDS.get(owned.spec.holder.kind), identity.identity
    if kind and kind.movable and not moved and name.other_container(current):
        return (
            f"the resource owns {identity.fqn}, but now resolves to {current.fqn}. Edit its names and references to "
            f"resolve to the owned object. To move it instead, set {format_previous_fields(name, current)}, and no "
            "other previous name. To manage another object, add a resource for it."
        )
    if kind and "name" in kind.spec.model_fields and not moved and name.own_name != current.own_name:
        others = ", and no other previous name" if owned.spec.previous_container else ""
        remedy = (
            f"To rename it, set spec.previousName to {name.own_name!r}{others}."
            if kind.renamable
            else f"This type of object cannot be renamed. Revert spec.name to {name.own_name!r}."
        )
        return (
            f"the resource owns {identity.fqn}, but now resolves to {current.fqn}. {remedy} To manage another "
            "object, add a resource for it."
        )
    here = f" in account {identity.account.name} ({identity.account.key})" if moved else ""
    there = f" in account {current.account}" if moved else ""
    remedy = (
        "To manage another object, add a resource for it."
        if identity.identity.parts
        else "The resource's bindings stay in effect until it is deleted. To replace them, add a resource with "
        "another name and delete this one."
    )
    fields = f"providerRef, or the annotation {DEFAULT_PROVIDER} of its Namespace," if moved else "names and references"
    return (
        f"the resource owns {identity.fqn}{here}, but now resolves to {current.fqn}{there}. Edit its "
        f"{fields} to resolve to the owned object. {remedy}"
    )
