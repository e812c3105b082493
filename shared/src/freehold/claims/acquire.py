"""Acquire claims, check whether their holders are live, and garbage-collect unused claims.

Creating the Claim decides ownership. A denial is always based on live reads, and acquiring never lists Claims. Only a
failed request for a Claim itself raises `ApiError`. A dry run performs the same reads but writes nothing.
"""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from enum import Enum

from freehold.claims.model import Claim, ClaimSpec
from freehold.claims.rules import Liveness, is_collectable, liveness, take_over
from freehold.claims.store import ClaimStore
from freehold.kube.errors import AlreadyExists, ApiError, Conflict, Forbidden, NotFound


async def check_liveness(store: ClaimStore, claim: Claim) -> Liveness:
    """Return the liveness of a claim, based on live reads of its holder and the holder's references."""
    holder = await store.observe_holder(claim)
    return liveness(claim, store.now(), holder_exists=holder.exists, still_resolves=holder.resolves)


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


@dataclass(frozen=True, slots=True)
class Acquired:
    """The requester holds the claim. In a dry run, `claim` is unmodified or the one that would be created."""

    claim: Claim
    mode: AcquireMode


@dataclass(frozen=True, slots=True)
class TransferPending:
    """Another resource holds the claim and will transfer it to the requester when that resource is deleted."""

    claim: Claim


@dataclass(frozen=True, slots=True)
class ClaimConflict:
    """Another resource holds the claim and is confirmed to be live."""

    claim: Claim


@dataclass(frozen=True, slots=True)
class HolderUnknown:
    """The liveness of the current holder is unknown, so the claim is not taken."""

    claim: Claim
    reason: str


async def acquire(
    store: ClaimStore, requested: Claim, *, dry_run: bool = False
) -> Acquired | TransferPending | ClaimConflict | HolderUnknown:
    """Acquire one claim. `requested` comes from `new_claim`, with the requester as holder."""
    existing = requested
    for _ in range(MAX_ACQUIRE_ATTEMPTS):
        try:
            if not dry_run:
                return Acquired(await store.create(requested), AcquireMode.CREATED)
        except AlreadyExists:
            pass
        current = await store.read(requested.name)
        if current is None:
            if dry_run:
                return Acquired(requested, AcquireMode.CREATED)
            continue
        existing = current
        with suppress(Conflict, NotFound):
            if outcome := await _acquire_existing(store, existing, requested, dry_run=dry_run):
                return outcome
    return HolderUnknown(existing, "the claim was modified concurrently on every attempt")


async def acquire_all(
    store: ClaimStore, requested: Sequence[Claim], *, dry_run: bool = False
) -> tuple[Acquired | TransferPending, ...] | ClaimConflict | HolderUnknown:
    """Acquire all claims of one requester, in sorted order, or none of them.

    Newly created claims are deleted again on a conflict, an API error or cancellation.
    """
    requested = sorted(requested, key=lambda claim: claim.name)
    if dry_run or len(requested) > 1:
        # Check first. Taking over from a deleted holder clears its proof of ownership, which cannot be rolled back.
        preview = await _check_all(store, requested)
        if dry_run or not isinstance(preview, tuple):
            return preview
    acquired: list[Acquired | TransferPending] = []
    complete = False
    try:
        for item in requested:
            outcome = await acquire(store, item)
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
    store: ClaimStore, requested: Sequence[Claim]
) -> tuple[Acquired | TransferPending, ...] | ClaimConflict | HolderUnknown:
    """Dry-run several claims concurrently, so that a large number of them does not exceed the request timeout."""
    limit = asyncio.Semaphore(MAX_CONCURRENT_CHECKS)

    async def check(item: Claim) -> Acquired | TransferPending | ClaimConflict | HolderUnknown:
        async with limit:
            return await acquire(store, item, dry_run=True)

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
    store: ClaimStore, existing: Claim, requested: Claim, *, dry_run: bool
) -> Acquired | TransferPending | ClaimConflict | HolderUnknown | None:
    """Decide on an existing claim by its holder's liveness. Return None if it was deleted to be recreated."""
    requester = requested.spec.holder
    holder = await store.observe_holder(existing)
    if existing.spec.holder.is_same(requester):
        if holder.exists and holder.resolves and not differs_in_spelling(existing.spec, requested.spec):
            return Acquired(existing, AcquireMode.KEPT)
        # The holder is about to be created or to resolve to this identity again, so restart the grace period.
    else:
        match liveness(existing, store.now(), holder_exists=holder.exists, still_resolves=holder.resolves):
            case Liveness.LIVE:
                return (
                    TransferPending(existing)
                    if holder.transfer_target and holder.transfer_target.is_same(requester)
                    else ClaimConflict(existing)
                )
            case Liveness.UNKNOWN:
                return HolderUnknown(existing, f"cannot determine whether {existing.spec.holder} still manages it")
    if not dry_run:
        if differs_in_spelling(existing.spec, requested.spec):
            # Without delete permission, take it as is. Controllers have that permission and acquire again before
            # acting.
            with suppress(Forbidden):
                await store.delete(existing)
                return None
        existing = await store.replace(existing, take_over(existing, requester, store.now()))
    return Acquired(existing, AcquireMode.TAKEN)
