"""Messages about ownership conflicts, used in admission responses and conditions."""

from __future__ import annotations

from enum import StrEnum

from freehold.claim_rules import HAND_OVER_ANNOTATION
from freehold.claims import Claim, Holder
from freehold.kinds.resources import UTILITIES


class Detail(StrEnum):
    """How much of an owner is told to others."""

    FULL = "full"
    """Kind, namespace and name."""
    NAMESPACE = "namespace"
    """Reveal the owner's kind, namespace and name within its own namespace, and only its kind elsewhere."""
    NONE = "none"
    """That there is one."""


def owned(claim: Claim, asker: Holder, detail: Detail) -> str:
    """Return the message for an object that another resource owns, including the possible remedies."""
    what = f"{_object(claim, asker)} is owned by {_owner(claim, asker, detail)}: choose another name"
    if not _named(claim, asker, detail):
        return f"{what}, or ask who runs Freehold to have it given up"
    what = f"{what}, or delete that resource first (its deletionPolicy says what becomes of the object)"
    if claim.spec.holder.kind != asker.kind:
        return what
    return f"{what}, or annotate it {HAND_OVER_ANNOTATION}={asker.owner} before that, and the object comes over"


def awaited(claim: Claim, asker: Holder, detail: Detail) -> str:
    """Return the message for a transfer target that waits for the current owner to be deleted."""
    owner = _owner(claim, asker, detail)
    return f"{_object(claim, asker)} comes over from {owner} when that is deleted: nothing is dropped by it"


def contested(claim: Claim, asker: Holder, detail: Detail) -> str:
    """Return the message for a claim whose holder's liveness is unknown."""
    owner = _owner(claim, asker, detail)
    return f"{_object(claim, asker)} is claimed by {owner}, and it isn't known whether that still stands for it"


def _object(claim: Claim, asker: Holder) -> str:
    claimed, utility = claim.spec.identity, UTILITIES.get(asker.kind)
    if utility and utility.calls:
        return utility.calls(claimed)
    return f"{asker.kind} {claimed.fqn} in account {claimed.account.name}"


def _named(claim: Claim, asker: Holder, detail: Detail) -> bool:
    return detail is Detail.FULL or (detail is Detail.NAMESPACE and claim.spec.holder.namespace == asker.namespace)


def _owner(claim: Claim, asker: Holder, detail: Detail) -> str:
    owner = claim.spec.holder
    if _named(claim, asker, detail):
        return str(owner)
    return "another resource" if detail is Detail.NONE else f"a {owner.kind} in another namespace"
