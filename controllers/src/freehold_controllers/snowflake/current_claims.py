"""Finds claims through the cache, with the same result as a live list.

A list by label makes the API server scan all claims, so one list for each resource is quadratic work. The cache has the
same indexes, but may lack a new claim. The watch delivers changes in order. Once the cache shows a write to one claim,
it therefore has all claims that existed before that write. Without this proof, the claims are listed.
"""

from __future__ import annotations

import asyncio
from collections.abc import Collection, Sequence

from freehold.claims.model import CLAIM, Claim, Holder
from freehold_controllers.snowflake.managed.context import Dependencies

MAX_WAIT_SECONDS = 2.0
"""Time that a write may take to reach the cache."""

_FIRST_POLL_SECONDS, _MAX_POLL_SECONDS = 0.002, 0.1

_MAX_READS = 100
"""Number of claims above which one list replaces the reads by name."""


async def read_cached_claims(deps: Dependencies, holder: Holder) -> tuple[Claim, ...]:
    """Read live the claims and reservations that the cache shows for a resource. `are_all` checks for others later.

    Return nothing if the cache is visibly stale, or during a rename, whose two claims must be read together.
    """
    names = _cached_names(deps, holder)
    if len(names) > _MAX_READS or not deps.reflectors[CLAIM.kind].complete:
        return ()
    versions = {name: _cached_version(deps, name) for name in names}
    if None in versions.values():
        return ()
    read = await deps.store.read_all(sorted(names))
    claims = tuple(each for name, each in read.items() if each and each.resource_version == versions[name])
    usable = all(each.spec.holder.is_same(holder) and not each.spec.rename for each in claims)
    return claims if usable and len(claims) == len(names) and any(each.spec.held for each in claims) else ()


async def are_all(deps: Dependencies, holder: Holder, removed: Sequence[Claim]) -> bool:
    """Return True if a resource provably has no claims other than `removed`.

    `removed` is a result of `read_cached_claims`, whose held claims have since been deleted, released or transferred.
    """
    is_current = await _await_change(deps, [each for each in removed if each.spec.held])
    return is_current and _cached_names(deps, holder) <= {each.name for each in removed}


async def _await_change(deps: Dependencies, claims: Collection[Claim]) -> bool:
    """Wait until the cache shows a later version of one of the claims, or its deletion. Return False on a timeout.

    The cache must have had the version of each claim.
    """
    waited, pause = 0.0, _FIRST_POLL_SECONDS
    while all(_cached_version(deps, each.name) == each.resource_version for each in claims):
        if waited >= MAX_WAIT_SECONDS:
            return False
        await asyncio.sleep(pause)
        waited, pause = waited + pause, min(2 * pause, _MAX_POLL_SECONDS)
    # A cache that lists again applies changes in any order.
    return deps.reflectors[CLAIM.kind].complete


def _cached_names(deps: Dependencies, holder: Holder) -> frozenset[str]:
    return deps.claim_index.held_by(holder).union(deps.claim_index.reservations.get(holder.key, ()))


def _cached_version(deps: Dependencies, name: str) -> str | None:
    cached = deps.reflectors[CLAIM.kind].store.get(("", name))
    return cached.resource_version if cached else None
