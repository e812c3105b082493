from __future__ import annotations

from dataclasses import dataclass

from freehold.claim_rules import Liveness, heir, liveness, sweepable
from freehold.claim_store import ClaimStore
from freehold.claims import Claim, Holder
from freehold.kinds.registry import KINDS
from freehold.kinds.resources import UTILITIES
from freehold.kube.errors import ApiError, Conflict
from freehold.resolve import stands_for


@dataclass(frozen=True, slots=True)
class Seen:
    """Observed state of a claim's holder.

    Attributes:
        exists: Whether a resource of that name exists, with any UID. None if unknown.
        resolves: Whether the resource still resolves to the claim's identity. None if unknown.
        transfer_target: Resource that the holder transfers the claim to, if any.
    """

    exists: bool | None = None
    computes: bool | None = None
    heir: Holder | None = None


async def look_at_holder(store: ClaimStore, claim: Claim) -> Seen:
    """Read the holder of a claim. Anything that cannot be read is reported as unknown."""
    holder = claim.spec.holder
    held_by = KINDS.get(holder.kind) or UTILITIES.get(holder.kind)
    if held_by is None or held_by.resource.path.group != holder.group:
        return Seen()
    try:
        resource = await store.get(held_by.resource.path, holder.namespace, holder.name)
    except ApiError:
        return Seen()
    if resource is None:
        return Seen(exists=False)
    computes = await stands_for(resource, claim.spec.identity.identity, store.get)
    return Seen(exists=True, computes=computes, heir=heir(holder, resource.annotations))


async def judge(store: ClaimStore, claim: Claim) -> Liveness:
    """Return the liveness of a claim, based on live reads of its holder and the holder's references."""
    holder = await look_at_holder(store, claim)
    return liveness(claim, store.now(), holder_exists=holder.exists, still_computes=holder.computes)


async def sweep(store: ClaimStore, name: str) -> bool:
    """Delete a claim if it is free and its holder cannot own the object.

    Returns:
        True if the claim was deleted. A claim that changed concurrently is kept.

    Raises:
        ApiError: The Claim itself could not be read or deleted.
    """
    claim = await store.read(name)
    if claim is None or not sweepable(claim, await judge(store, claim)):
        return False
    try:
        await store.delete(claim)
    except Conflict:
        return False
    return True
