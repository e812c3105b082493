from __future__ import annotations

from dataclasses import dataclass

from freehold.claim_rules import Liveness, is_collectable, liveness, transfer_target
from freehold.claim_store import ClaimStore
from freehold.claims import Claim, Holder
from freehold.kinds.registry import KINDS
from freehold.kinds.resources import CUSTOM_KINDS
from freehold.kube.errors import ApiError, Conflict
from freehold.resolve import resolves_to


@dataclass(frozen=True, slots=True)
class HolderState:
    """Observed state of a claim's holder.

    Attributes:
        exists: Whether a resource of that name exists, with any UID. None if unknown.
        resolves: Whether the resource still resolves to the claim's identity. None if unknown.
        transfer_target: Resource that the holder transfers the claim to, if any.
    """

    exists: bool | None = None
    resolves: bool | None = None
    transfer_target: Holder | None = None


async def observe_holder(store: ClaimStore, claim: Claim) -> HolderState:
    """Read the holder of a claim. Anything that cannot be read is reported as unknown."""
    holder = claim.spec.holder
    holder_kind = KINDS.get(holder.kind) or CUSTOM_KINDS.get(holder.kind)
    if holder_kind is None or holder_kind.resource.path.group != holder.group:
        return HolderState()
    try:
        resource = await store.get(holder_kind.resource.path, holder.namespace, holder.name)
    except ApiError:
        return HolderState()
    if resource is None:
        return HolderState(exists=False)
    resolves = await resolves_to(resource, claim.spec.identity.identity, store.get)
    return HolderState(exists=True, resolves=resolves, transfer_target=transfer_target(holder, resource.annotations))


async def check_liveness(store: ClaimStore, claim: Claim) -> Liveness:
    """Return the liveness of a claim, based on live reads of its holder and the holder's references."""
    holder = await observe_holder(store, claim)
    return liveness(claim, store.now(), holder_exists=holder.exists, still_resolves=holder.resolves)


async def garbage_collect(store: ClaimStore, name: str) -> bool:
    """Delete a claim if it is free and its holder cannot own the object.

    Returns:
        True if the claim was deleted. A claim that changed concurrently is kept.

    Raises:
        ApiError: The Claim itself could not be read or deleted.
    """
    claim = await store.read(name)
    if claim is None or not is_collectable(claim, await check_liveness(store, claim)):
        return False
    try:
        await store.delete(claim)
    except Conflict:
        return False
    return True
