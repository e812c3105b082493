"""Acquisition and release of a resource's claims.

Claims are read live before any action. The controller acquires those that the webhook has not.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Protocol

from freehold import bulk, conflicts
from freehold.claim_contest import Awaiting, Held, Refused, Undecided, acquire_all, spelt_otherwise
from freehold.claim_rules import GRACE
from freehold.claim_store import claim_of
from freehold.claims import CLAIM, Claim, Holder, new_claim
from freehold.identity import Identity, Slot
from freehold.kinds.registry import KINDS
from freehold.kube.objects import Key
from freehold.lifecycle.decision import Stop
from freehold.lifecycle.reasons import Reason
from freehold.lifecycle.surplus import surplus_of
from freehold_controllers.reconciler import cautions
from freehold_controllers.reconciler.basis import Basis
from freehold_controllers.reconciler.finalizer import FINALIZER
from freehold_controllers.reconciler.holding import Holding
from freehold_controllers.reconciler.managed import Managed
from freehold_controllers.reconciler.outcome import Stopped
from freehold_controllers.reconciler.services import Services


class Claimant(Protocol):
    """A resource that holds claims."""

    @property
    def key(self) -> Key: ...

    @property
    def holder(self) -> Holder: ...

    @property
    def fills_slots(self) -> bool: ...


@dataclass(frozen=True, slots=True)
class Owned:
    """The claims that a resource holds.

    Attributes:
        handles: One claim per identity, in the order of the identities.
        stale: Claims on bindings that are no longer in the spec and may have to be revoked.
    """

    holdings: tuple[Holding, ...]
    surplus: tuple[Claim, ...] = ()


def at_rest(services: Services, basis: Basis, managed: Managed, identities: Sequence[Identity]) -> Owned | None:
    """Return the resource's claims from the cache, or None if a live read is needed.

    The cache is sufficient if the claims match the sorted `identities` exactly and are all settled. The claims are
    added to `cached` for later confirmation.
    """
    hashes = [each.hash for each in identities]
    if FINALIZER not in managed.object.finalizers or any(bulk.of(each.name) for each in identities):
        return None
    if _copied(services, managed) != frozenset(hashes):
        return None
    holdings = []
    for name in hashes:
        services.following.follow(managed.key, Key(CLAIM.kind, "", name))
        stored = basis.copy(CLAIM.path, "", name)
        if stored is None or not (claim := claim_of(stored)).spec.at_rest:
            return None
        holdings.append(Holding(services.store, claim))
    return Owned(tuple(holdings))


async def hold(
    services: Services,
    managed: Claimant,
    identities: Sequence[Identity],
    account_name: str,
    *,
    ceded: Collection[str] = (),
    read: Mapping[str, Claim | None] | None = None,
) -> Owned:
    """Acquire the claims for all identities of a resource, or acquire no new claim.

    Args:
        identities: The resource's current identities, sorted.
        account_name: ORGANIZATION.ACCOUNT.
        ceded: Hashes of identities that the resource also covers but leaves to their current holders.
        prefetched: Claims by hash that this reconcile has already read live.

    Raises:
        ReconcileError: Another resource holds a claim, a transfer is pending, or this resource already owns a different
            object.
    """
    for each in (*(identity.hash for identity in identities), *ceded):
        services.following.follow(managed.key, Key(CLAIM.kind, "", each))
    found = dict(read or {})
    found |= await services.store.read_all([each.hash for each in identities if each.hash not in found])
    wanted = [new_claim(each, account_name, managed.holder) for each in identities]
    ours = {
        claim.name: claim
        for each in wanted
        if (claim := found[each.name])
        and claim.spec.holder.same(managed.holder)
        and not spelt_otherwise(claim.spec, each.spec)
    }
    asked = [each for each in wanted if each.name not in ours]
    surplus: Sequence[Claim] = ()
    if managed.fills_slots or asked or any(claim.spec.evidence is None for claim in ours.values()):
        # A claim pins the identity. Before a create or adoption, check that the resource does not already own an object
        # that its references or provider resolved to earlier.
        surplus = await _sort_out(services, managed, identities)
    outcome = await acquire_all(services.store, asked, dry_run=services.read_only)
    had = [each.claim for each in outcome if isinstance(each, Held)] if isinstance(outcome, tuple) else []
    if len(had) < len(asked):
        if len(identities) > 1:
            # All or nothing. Unused claims would block other resources.
            await _give_up(services, await _listed(services, managed))
        raise Stopped(_refusal(services, managed, outcome))
    ours |= {claim.name: claim for claim in had}
    return Owned(
        tuple(Holding(services.store, ours[each.hash]) for each in identities),
        # A ceded claim that this resource now holds was just transferred to it and must not be revoked.
        tuple(each for each in surplus if each.name not in ceded),
    )


async def _sort_out(services: Services, managed: Claimant, identities: Sequence[Identity]) -> Sequence[Claim]:
    """Release the unused claims and return the stale bindings to revoke. Raise if the identity has changed."""
    found = surplus_of(await _held(services, managed, *(each.hash for each in identities)), identities)
    for each in found.pinned:
        pinned, now = each.spec.identity, identities[0]
        raise Stopped(
            Stop(
                Reason.IDENTITY_CHANGED,
                f"the resource owns {pinned.fqn} in account {pinned.account.name} ({pinned.account.key}), but computes "
                f"to {now.fqn} in {now.account} now: nothing is sent. Change the manifest, reference or provider back, "
                "or delete the resource and apply it again",
            )
        )
    await _give_up(services, found.idle)
    return found.filled


async def require_recorded(services: Services, managed: Managed, identity: Identity) -> None:
    """Delay an ownership transfer until the resource that manages the object has recorded its ownership.

    An object that changed owner any earlier would look foreign to that resource. Also warn if the two resources name
    different owners.

    Args:
        managed: The resource that transfers ownership.
        identity: Identity of its binding.

    Raises:
        ReconcileError: Ownership is not recorded yet. The resource is enqueued when that may have changed.
    """
    moved = managed.kind.moves(identity.name) if isinstance(identity.name, Slot) else None
    if moved is None:
        return
    words, name = moved
    namespace_class = next((kind.object_class for kind in KINDS.values() if kind.object_type == words), words)
    object_ = Identity(identity.account, namespace_class, name)
    services.following.follow(managed.key, Key(CLAIM.kind, "", object_.hash))
    claim = await services.store.read(object_.hash)
    if claim is None:
        return
    holder = claim.spec.holder
    whose = str(holder) if holder.namespace == managed.object.namespace else f"a {holder.kind} in another namespace"
    declared = f"{words.lower()} {object_.fqn} is declared by {whose}"
    if claim.spec.evidence is not None:
        cautions.owners_disagree(services, managed, declared, holder)
        return
    services.following.follow(managed.key, Key(holder.kind, holder.namespace, holder.name))
    message = f"{declared}, which hasn't made it yet"
    raise Stopped(Stop(Reason.DEPENDENCY_NOT_READY, message, soon=True, brief=True))


async def _give_up(services: Services, claims: Iterable[Claim]) -> None:
    for each in claims if not services.read_only else ():
        if not each.spec.telling:
            await services.store.delete(each)


def _refusal(services: Services, managed: Claimant, outcome: tuple[Held | Awaiting, ...] | Refused | Undecided) -> Stop:
    """Describe why a claim was not acquired, and enqueue the resource when the holder changes."""
    lacking = next(each for each in outcome if isinstance(each, Awaiting)) if isinstance(outcome, tuple) else outcome
    claim = lacking.claim
    services.following.follow(managed.key, _key_of_holder(claim))
    if isinstance(lacking, Awaiting):
        message = conflicts.awaited(claim, managed.holder, services.conflict_detail)
        return Stop(Reason.AWAITING_HAND_OVER, message)
    say = conflicts.contested if isinstance(lacking, Undecided) else conflicts.owned
    message = say(claim, managed.holder, services.conflict_detail)
    # During the grace period the claim is valid even without its holder. No event marks the end, so retry.
    since = claim.held_since
    return Stop(Reason.CONFLICT_DETECTED, message, soon=since is not None and services.now - since < GRACE)


async def let_go(services: Services, managed: Managed) -> bool:
    """Release the claims of a resource that has become observe-only. The objects are not changed.

    Returns:
        True if no claim remains. Unsettled claims are kept.
    """
    # Read live while the finalizer is set. Once it is removed, a missed claim would never be released.
    first = FINALIZER in managed.object.finalizers
    held = await (_listed(services, managed) if first else _held(services, managed))
    for each in held:
        if not each.spec.unsettled:
            await services.store.delete(each)
            if each.spec.evidence is not None:
                note = f"{each.spec.identity.fqn} is only observed from now on, and owned by no resource"
                services.tell(managed.object, Reason.RELEASED, note)
    return not any(each.spec.unsettled for each in held)


def holds_nothing(services: Services, managed: Managed) -> bool:
    """Return True if the resource has neither a finalizer nor, according to the cache, any claim."""
    return FINALIZER not in managed.object.finalizers and _copied(services, managed) == frozenset()


def _copied(services: Services, managed: Claimant) -> frozenset[str] | None:
    """Return the names of the resource's cached claims, or None if the cache has not synced."""
    return services.inventory.held_by(managed.holder) if services.reflectors[CLAIM.kind].complete else None


async def _held(services: Services, managed: Claimant, *known: str) -> Sequence[Claim]:
    """List the resource's claims live. Return nothing if the cache shows no claims other than `known`."""
    # Listing is expensive, because the API server scans all claims.
    if (copied := _copied(services, managed)) is not None and copied <= set(known):
        return ()
    return await _listed(services, managed)


async def _listed(services: Services, managed: Claimant) -> Sequence[Claim]:
    """List the resource's claims from the API server."""
    found = await services.store.of_holder(managed.holder)
    return [each for each in found if each.spec.holder.same(managed.holder)]


def _key_of_holder(claim: Claim) -> Key:
    holder = claim.spec.holder
    return Key(holder.kind, holder.namespace, holder.name)
