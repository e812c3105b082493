"""Acquire claims, check whether their holders are live, and garbage-collect unused claims.

Creating the Claim decides ownership. A denial is always based on live reads, and acquiring never lists Claims. Only a
failed request for a Claim itself raises `ApiError`. A dry run performs the same reads but writes nothing.
"""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from enum import Enum

from freehold.claims import succession
from freehold.claims.model import Claim, ClaimSpec, Holder, Released
from freehold.claims.rules import Liveness, is_collectable, liveness, take_over, transfer_claim
from freehold.claims.store import ClaimStore, HolderState
from freehold.claims.succession import BindDenial, Requester, Succession
from freehold.kube.errors import AlreadyExists, ApiError, Conflict, Forbidden, NotFound
from freehold.kube.getter import ResourceGetter
from freehold.kube.objects import NAMESPACES


async def check_liveness(store: ClaimStore, claim: Claim) -> Liveness:
    """Return the liveness of a claim, based on live reads of its holder and the holder's references."""
    holder = await store.observe_holder(claim)
    return liveness(claim, store.now(), holder_exists=holder.exists, still_resolves=holder.resolves)


async def belongs_to(get: ResourceGetter, claim: ClaimSpec, namespace: str) -> bool:
    """Return True if a claim is of this namespace, and not of an earlier one with the same name."""
    if claim.holder.namespace != namespace or claim.released is None:
        return claim.holder.namespace == namespace
    current = await get(NAMESPACES, "", namespace)
    return claim.released.is_from(current.uid if current else "")


async def has_accepted(store: ClaimStore, holder: Holder, successor: Holder, requester: Requester) -> bool:
    """Return True if a successor accepts the holder's objects, which it always does in the same namespace."""
    if successor.namespace == holder.namespace or succession.accepts(holder, requester, None):
        return True
    with suppress(Forbidden):
        return succession.accepts(holder, requester, await store.get(NAMESPACES, "", successor.namespace))
    return False


async def garbage_collect(store: ClaimStore, name: str) -> bool:
    """Delete a claim if it is free, unchanged and its holder cannot own the object. Return True if deleted."""
    claim = await store.read(name)
    if claim is None or not is_collectable(claim, await check_liveness(store, claim)):
        return False
    try:
        await store.delete(claim)
    except Conflict:
        return False
    return True


MAX_ACQUIRE_ATTEMPTS = 5
"""Attempts to acquire a claim that keeps changing concurrently."""

MAX_CONCURRENT_CHECKS = 8

ROLLBACK_TIMEOUT_SECONDS = 1.0
"""Time limit for deleting newly created claims after a partial failure. The caller may already be out of time."""


class AcquireMode(Enum):
    """The way in which a claim was acquired."""

    CREATED = "created"
    TAKEN = "taken"
    KEPT = "kept"
    INHERITED = "inherited"
    """The proof of ownership of the previous holder is kept."""


@dataclass(frozen=True, slots=True)
class Acquired:
    """The requester holds the claim. In a dry run, a claim that would be kept or taken is unmodified."""

    claim: Claim
    mode: AcquireMode


@dataclass(frozen=True, slots=True)
class TransferPending:
    """Another resource holds the claim and will pass it on to the requester after an event."""

    claim: Claim
    after: Succession = Succession.DELETION


@dataclass(frozen=True, slots=True)
class ClaimConflict:
    """Another resource holds the claim and is confirmed to be live, or the claim is Released and `denial` applies.

    With `offered`, the requester would be a successor if it accepted the transfer.
    """

    claim: Claim
    denial: BindDenial | None = None
    offered: bool = False


@dataclass(frozen=True, slots=True)
class HolderUnknown:
    """The liveness of the current holder is unknown, so the claim is not taken."""

    claim: Claim
    reason: str


_PLAIN = Requester()


async def acquire(
    store: ClaimStore, requested: Claim, requester: Requester = _PLAIN, *, dry_run: bool = False
) -> Acquired | TransferPending | ClaimConflict | HolderUnknown:
    """Acquire one claim. `requested` comes from `new_claim`, with the requester as holder."""
    existing = requested
    for _ in range(MAX_ACQUIRE_ATTEMPTS):
        if not dry_run:
            with suppress(AlreadyExists):
                return Acquired(await store.create(requested), AcquireMode.CREATED)
        current = await store.read(requested.name)
        if current is None:
            if dry_run:
                return Acquired(requested, AcquireMode.CREATED)
            continue
        existing = current
        with suppress(Conflict, NotFound):
            if outcome := await _acquire_existing(store, existing, requested, requester, dry_run=dry_run):
                return outcome
    return HolderUnknown(existing, "the claim was modified concurrently on every attempt")


async def acquire_all(
    store: ClaimStore, requested: Sequence[Claim], requester: Requester = _PLAIN, *, dry_run: bool = False
) -> tuple[Acquired | TransferPending, ...] | ClaimConflict | HolderUnknown:
    """Acquire all claims of one requester, in sorted order, or none of them.

    Newly created claims are deleted again on a conflict, an API error or cancellation.
    """
    requested = sorted(requested, key=lambda claim: claim.name)
    if dry_run or len(requested) > 1:
        # Check first. Taking over from a deleted holder clears its proof of ownership, which cannot be rolled back.
        preview = await _check_all(store, requested, requester)
        if dry_run or not isinstance(preview, tuple):
            return preview
    acquired: list[Acquired | TransferPending] = []
    complete = False
    try:
        for item in requested:
            outcome = await acquire(store, item, requester)
            if isinstance(outcome, ClaimConflict | HolderUnknown):
                return outcome
            acquired.append(outcome)
        complete = True
        return tuple(acquired)
    finally:
        if not complete:
            await _roll_back(store, [item for item in acquired if isinstance(item, Acquired)])


def differs_in_spelling(claim: ClaimSpec, requested: ClaimSpec) -> bool:
    """Return True if a claim spells the identity differently from the request, such as with another constraint type.

    Statements use the claim's spelling, which is immutable. A claim for an object that the requester may already own
    never counts as different.
    """
    may_own = claim.may_own_object and claim.holder.is_same(requested.holder)
    return not may_own and claim.identity.fqn != requested.identity.fqn


async def _check_all(
    store: ClaimStore, requested: Sequence[Claim], requester: Requester
) -> tuple[Acquired | TransferPending, ...] | ClaimConflict | HolderUnknown:
    """Dry-run several claims concurrently, so that a large number of them does not exceed the request timeout."""
    limit = asyncio.Semaphore(MAX_CONCURRENT_CHECKS)

    async def check(item: Claim) -> Acquired | TransferPending | ClaimConflict | HolderUnknown:
        async with limit:
            return await acquire(store, item, requester, dry_run=True)

    acquired: list[Acquired | TransferPending] = []
    for outcome in await asyncio.gather(*map(check, requested)):
        if isinstance(outcome, ClaimConflict | HolderUnknown):
            return outcome
        acquired.append(outcome)
    return tuple(acquired)


async def _roll_back(store: ClaimStore, acquired: Sequence[Acquired]) -> None:
    # A claim that cannot be deleted becomes free after the grace period.
    with suppress(TimeoutError):
        async with asyncio.timeout(ROLLBACK_TIMEOUT_SECONDS):
            for item in acquired:
                if item.mode is AcquireMode.CREATED and item.claim.uid:
                    with suppress(ApiError):
                        await store.delete(item.claim)


async def _acquire_existing(
    store: ClaimStore, existing: Claim, requested: Claim, requester: Requester, *, dry_run: bool
) -> Acquired | TransferPending | ClaimConflict | HolderUnknown | None:
    """Decide on an existing claim by its holder's liveness. Return None if it was deleted to be recreated."""
    successor = requested.spec.holder
    same = existing.spec.holder.is_same(successor)
    if existing.spec.pointer or existing.spec.rename:
        # Only the holder can finish or revert its rename.
        return Acquired(existing, AcquireMode.KEPT) if same else ClaimConflict(existing)
    holder = await store.observe_holder(existing)
    state = liveness(existing, store.now(), holder_exists=holder.exists, still_resolves=holder.resolves)
    if existing.spec.is_revoked and (state is Liveness.FREE or (holder.resolves is False and not same)):
        return await _inherit_revoked(store, existing, successor, requester, dry_run=dry_run)
    if (released := existing.spec.released) and (same or state is Liveness.FREE or holder.terminating):
        return await _bind(store, existing, released, successor, requester, dry_run=dry_run)
    if same:
        if holder.exists and holder.resolves and not differs_in_spelling(existing.spec, requested.spec):
            return Acquired(existing, AcquireMode.KEPT)
        # The holder is about to be created or to resolve to this identity again, so restart the grace period.
    elif existing.spec.reservation and succession.takes_reservation(existing.spec.holder, successor, requester):
        # The request may still be rejected after the webhook, so only a controller takes the claim.
        dry_run = dry_run or not requester.takes_over
    elif state is Liveness.LIVE:
        return await _succeed(store, existing, holder, requested.spec, requester, dry_run=dry_run)
    elif state is Liveness.UNKNOWN:
        return HolderUnknown(existing, f"cannot determine whether {existing.spec.holder} still manages it")
    return await _take(store, existing, requested.spec, dry_run=dry_run)


async def _inherit_revoked(
    store: ClaimStore, existing: Claim, successor: Holder, requester: Requester, *, dry_run: bool
) -> Acquired:
    """Pass on the claim of a removed rule. It selects only dropped objects, so the successor owns nothing else yet."""
    spec = succession.pass_on(existing, successor, store.now(), None).model_copy(update={"released": None})
    return await _inherit(store, existing, spec, dry_run=dry_run or not requester.takes_over)


async def _take(store: ClaimStore, existing: Claim, requested: ClaimSpec, *, dry_run: bool) -> Acquired | None:
    """Give a claim to the requested holder. Return None if it was deleted to be recreated in another spelling."""
    if dry_run:
        return Acquired(existing, AcquireMode.TAKEN)
    if differs_in_spelling(existing.spec, requested):
        # Without delete permission, take it as is. Controllers have that permission and acquire again before acting.
        with suppress(Forbidden):
            await store.delete(existing)
            return None
    return Acquired(await store.replace(existing, take_over(existing, requested, store.now())), AcquireMode.TAKEN)


async def _succeed(
    store: ClaimStore, existing: Claim, state: HolderState, requested: ClaimSpec, requester: Requester, *, dry_run: bool
) -> Acquired | TransferPending | ClaimConflict:
    """Decide on the claim of another, live holder. A controller takes it if the holder has given it up."""
    holder, successor, target_namespace = existing.spec.holder, requested.holder, None
    if holder.has_kind_of(successor) and holder.namespace != successor.namespace and not state.transfer_target:
        with suppress(Forbidden):
            target_namespace = succession.namespace_target(await store.get(NAMESPACES, "", holder.namespace))
    if (after := succession.succession(existing.spec, state, requested, requester, target_namespace)) is None:
        return ClaimConflict(existing)
    if not await has_accepted(store, holder, successor, requester):
        return ClaimConflict(existing, offered=True)
    vacated = holder.has_kind_of(successor) and succession.is_vacated(existing.spec, state, requester)
    if existing.spec.released or not (requester.takes_over and vacated):
        return TransferPending(existing, after)
    # The holder records its intent to drop by compare-and-set too, so only one of the two writes succeeds.
    created = existing.spec.lifecycle.created_by(holder.uid) if state.exists else None
    spec = succession.pass_on(existing, successor, store.now(), state.applied or created)
    return await _inherit(store, existing, spec, dry_run=dry_run)


async def _bind(
    store: ClaimStore, existing: Claim, released: Released, successor: Holder, requester: Requester, *, dry_run: bool
) -> Acquired | ClaimConflict | HolderUnknown:
    """Decide on a Released claim that no other resource is about to bind to."""
    holder = existing.spec.holder
    try:
        namespace = await store.get(NAMESPACES, "", holder.namespace)
        denial = succession.bind_denial(holder, released, successor, requester, namespace)
        if denial or not await has_accepted(store, holder, successor, requester):
            if not requester.adopts_by_consent:
                return ClaimConflict(existing, denial, offered=denial is None)
            spec = ClaimSpec(
                identity=existing.spec.identity, holder=successor.model_copy(update={"since": store.now()})
            )
            # Only a controller can discard a proof of ownership.
            write = requester.takes_over and not dry_run
            return Acquired(await store.replace(existing, spec) if write else existing, AcquireMode.TAKEN)
        if moves := successor.namespace != holder.namespace:
            namespace = await store.get(NAMESPACES, "", successor.namespace)
    except Forbidden as error:
        return HolderUnknown(existing, error.message)
    if requester.takes_over:
        spec = succession.bind(existing, released, successor, namespace.uid if namespace else "", store.now())
        return await _inherit(store, existing, spec, dry_run=dry_run)
    # The webhook only reserves the claim, so that it rejects a second resource. It may not change the namespace.
    return await _inherit(store, existing, transfer_claim(existing, successor, store.now()), dry_run=dry_run or moves)


async def _inherit(store: ClaimStore, existing: Claim, spec: ClaimSpec, *, dry_run: bool) -> Acquired:
    # A holder that waits must not write on every retry only to update its time.
    unchanged = existing.spec.holder.uid == spec.holder.uid and existing.spec.holder.is_same(spec.holder)
    if unchanged and existing.spec.released == spec.released:
        return Acquired(existing, AcquireMode.INHERITED)
    claim = replace(existing, spec=spec) if dry_run else await store.replace(existing, spec)
    return Acquired(claim, AcquireMode.INHERITED)
