"""Acquire claims, check whether their holders are live, and garbage-collect unused claims.

Creating the Claim decides ownership. A denial is always based on live reads, and acquiring never lists Claims.
"""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from enum import Enum

from freehold.claim_liveness import look_at_holder
from freehold.claim_rules import Liveness, liveness, take
from freehold.claim_store import ClaimStore
from freehold.claims import Claim, ClaimSpec
from freehold.kube.errors import AlreadyExists, ApiError, Conflict, Forbidden, NotFound

ATTEMPTS = 5
"""Attempts to acquire a claim that keeps changing concurrently."""

LOOKS = 8
"""Claims that are checked concurrently when several are requested."""

ROLLBACK = 1.0
"""Time limit for deleting newly created claims after a partial failure. The caller may already be out of time."""


class How(Enum):
    """The way in which a claim was acquired."""

    CREATED = "created"
    TAKEN = "taken"
    KEPT = "kept"


@dataclass(frozen=True, slots=True)
class Held:
    """The requester holds the claim.

    Attributes:
        claim: The stored claim. In a dry run, the unmodified claim or the one that would be created.
    """

    claim: Claim
    how: How


@dataclass(frozen=True, slots=True)
class Awaiting:
    """Another resource holds the claim and will transfer it to the requester when that resource is deleted."""

    claim: Claim


@dataclass(frozen=True, slots=True)
class Refused:
    """Another resource holds the claim and is confirmed to be live."""

    claim: Claim


@dataclass(frozen=True, slots=True)
class Undecided:
    """The liveness of the current holder is unknown, so the claim is not taken.

    Attributes:
        reason: Explanation of what could not be determined.
    """

    claim: Claim
    why: str


async def acquire(store: ClaimStore, asked: Claim, *, dry_run: bool = False) -> Held | Awaiting | Refused | Undecided:
    """Acquire one claim.

    Args:
        requested: Result of `new_claim`, with the requester as holder.
        dry_run: Perform the same reads but write nothing.

    Raises:
        ApiError: The Claim itself could not be read or written.
    """
    found = asked
    for _ in range(ATTEMPTS):
        try:
            if not dry_run:
                return Held(await store.create(asked), How.CREATED)
        except AlreadyExists:
            pass
        current = await store.read(asked.name)
        if current is None:
            if dry_run:
                return Held(asked, How.CREATED)
            continue
        found = current
        with suppress(Conflict, NotFound):
            if outcome := await _contest(store, found, asked, dry_run=dry_run):
                return outcome
    return Undecided(found, "its claim kept changing")


async def acquire_all(
    store: ClaimStore, asked: Sequence[Claim], *, dry_run: bool = False
) -> tuple[Held | Awaiting, ...] | Refused | Undecided:
    """Acquire all claims of one requester, in sorted order, or none of them.

    Newly created claims are deleted again on a conflict, an API error or cancellation. A dry run performs the same
    reads but writes nothing.

    Raises:
        ApiError: A Claim itself could not be read or written.
    """
    asked = sorted(asked, key=lambda claim: claim.name)
    if dry_run or len(asked) > 1:
        # Check first. Taking over from a deleted holder clears its proof of ownership, which cannot be rolled back.
        seen = await _look_at_all(store, asked)
        if dry_run or not isinstance(seen, tuple):
            return seen
    had: list[Held | Awaiting] = []
    complete = False
    try:
        for each in asked:
            outcome = await acquire(store, each)
            if isinstance(outcome, Refused | Undecided):
                return outcome
            had.append(outcome)
        complete = True
        return tuple(had)
    finally:
        if not complete:
            await _give_back(store, [each for each in had if isinstance(each, Held)])


def spelt_otherwise(claim: ClaimSpec, asked: ClaimSpec) -> bool:
    """Return True if a claim spells the identity differently from the request, such as with another constraint type.

    Statements use the claim's spelling, which is immutable. A claim for an object that the requester may already own
    never counts as different.
    """
    keeps = claim.telling and claim.holder.same(asked.holder)
    return not keeps and claim.identity.fqn != asked.identity.fqn


async def _look_at_all(store: ClaimStore, asked: Sequence[Claim]) -> tuple[Held | Awaiting, ...] | Refused | Undecided:
    """Dry-run several claims concurrently, so that a large number of them does not exceed the request timeout."""
    limit = asyncio.Semaphore(LOOKS)

    async def look(each: Claim) -> Held | Awaiting | Refused | Undecided:
        async with limit:
            return await acquire(store, each, dry_run=True)

    had: list[Held | Awaiting] = []
    for outcome in await asyncio.gather(*map(look, asked)):
        if isinstance(outcome, Refused | Undecided):
            return outcome
        had.append(outcome)
    return tuple(had)


async def _give_back(store: ClaimStore, held: Sequence[Held]) -> None:
    # A claim that cannot be deleted becomes free after the grace period.
    with suppress(TimeoutError):
        async with asyncio.timeout(ROLLBACK):
            for each in held:
                if each.how is How.CREATED and each.claim.uid:
                    with suppress(ApiError):
                        await store.delete(each.claim)


async def _contest(
    store: ClaimStore, found: Claim, asked: Claim, *, dry_run: bool
) -> Held | Awaiting | Refused | Undecided | None:
    """Decide on an existing claim by its holder's liveness. Return None if it was deleted to be recreated."""
    asker = asked.spec.holder
    holder = await look_at_holder(store, found)
    if found.spec.holder.same(asker):
        if holder.exists and holder.computes and not spelt_otherwise(found.spec, asked.spec):
            return Held(found, How.KEPT)
        # The holder is about to be created or to resolve to this identity again, so restart the grace period.
    else:
        match liveness(found, store.now(), holder_exists=holder.exists, still_computes=holder.computes):
            case Liveness.LIVE:
                return Awaiting(found) if holder.heir and holder.heir.same(asker) else Refused(found)
            case Liveness.UNKNOWN:
                return Undecided(found, f"it isn't known whether {found.spec.holder} still stands for it")
    if not dry_run:
        if spelt_otherwise(found.spec, asked.spec):
            # Without delete permission, take it as is. Controllers have that permission and acquire again before
            # acting.
            with suppress(Forbidden):
                await store.delete(found)
                return None
        found = await store.replace(found, take(found, asker, store.now()))
    return Held(found, How.TAKEN)
