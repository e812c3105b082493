"""Finds claims through the cache, with the same result as a live list.

A list by label makes the API server scan all claims, so one list for each resource is quadratic work. The cache has the
same indexes, but may lack a new claim. The watch delivers changes in order. Once the cache shows a write to one claim,
it therefore has all claims that existed before that write. Without this proof, the claims are listed.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from freehold.base.identity import Identity, Name
from freehold.claims.model import Claim, ClaimSpec, Holder
from freehold.claims.store import ClaimStore, parse_claim
from freehold.kube.errors import Conflict, NotFound
from freehold.kube.getter import ResourceGetter
from freehold.kube.informer import Reflector
from freehold_controllers.common.claim_handle import ClaimHandle
from freehold_controllers.common.claim_index import ClaimIndex

MAX_WAIT_SECONDS = 2.0
"""Time that a write may take to reach the cache."""

MIN_CACHED_CLAIMS = 500
"""Number of claims from which a write and its watch event replace a list. Fewer claims fit on one page."""

_MAX_SELECTED = 500
"""Number of claims above which decoding them in one step would block the event loop for too long."""

_FIRST_POLL_SECONDS, _MAX_POLL_SECONDS = 0.002, 0.1

_MAX_READS = 100
"""Number of claims above which one list replaces the reads by name."""


@dataclass(frozen=True, slots=True)
class CurrentClaims:
    """The live claims, with their cache and its index."""

    store: ClaimStore
    cache: Reflector
    index: ClaimIndex

    @property
    def _is_usable(self) -> bool:
        """True if the cache has synced, and will show the writes to the store."""
        return self.cache.complete and self.store.is_persistent

    async def read(self, holder: Holder) -> tuple[Claim, ...]:
        """Read live the claims and reservations that the cache shows for a resource. `are_all` checks for others.

        Return nothing if the cache is visibly stale, or during a rename, whose two claims must be read together.
        """
        names = self._cached_names(holder)
        if len(names) > _MAX_READS or not self._is_usable:
            return ()
        versions = {name: self._cached_version(name) for name in names}
        if None in versions.values():
            return ()
        read = await self.store.read_all(sorted(names))
        claims = tuple(each for name, each in read.items() if each and each.resource_version == versions[name])
        usable = all(each.spec.holder.is_same(holder) and not each.spec.rename for each in claims)
        return claims if usable and len(claims) == len(names) and any(each.spec.held for each in claims) else ()

    async def are_all(self, holder: Holder, removed: Sequence[Claim]) -> bool:
        """Return True if a resource provably has no claims other than `removed`.

        `removed` is a result of `read`, whose held claims have since been deleted, released or transferred.
        """
        held = [each for each in removed if each.spec.held]
        is_current = await self._await_cache(lambda: not all(map(self._is_cached, held)))
        return is_current and self._cached_names(holder) <= {each.name for each in removed}

    async def select(self, own: ClaimHandle, find: Callable[[], Sequence[str] | None]) -> list[Claim] | None:
        """Return the claims that `find` names in the index, as of one moment during this call.

        This writes to `own` and waits for the cache to show that write. Return None if the caller must list instead.
        """

        def find_few() -> Sequence[str] | None:
            names = find()
            return None if names is None or len(names) > _MAX_SELECTED else names

        if len(self.cache.store) < MIN_CACHED_CLAIMS or not self._is_usable or find_few() is None:
            return None
        try:
            await own.touch()
        except (Conflict, NotFound):
            return None
        if not await self._await_cache(lambda: self._is_cached(own.claim)) or (names := find_few()) is None:
            return None
        # Without an await, no event comes between the index and the claims.
        return [parse_claim(self.cache.store["", name]) for name in names]

    def followers(self, grant: Identity, grantee: int, objects: Iterable[int]) -> list[ClaimSpec]:
        """Return the cached claims that may cover a grant under the names from before a rename.

        `grantee` and `objects` are creation times, which a rename keeps.
        """
        return self._cached_specs(self.index.select_under_old_names(grant, grantee, objects))

    def naming(self, grant: Identity, name: Name) -> list[ClaimSpec]:
        """Return the cached claims on the grants to the grantee of `grant` that name an object."""
        to_grantee = self.index.select_by_grantee(grant, bulk_only=False) or ()
        return self._cached_specs(self.index.naming(to_grantee, name))

    def owners(self, namespace: str, named: Identity) -> Iterator[Mapping[str, str]]:
        """Yield the recorded owners in the cached claims on the grants of a namespace that name an object."""
        for name, follower in self.index.followers_of(named).items():
            if follower.released or follower.holder.namespace != namespace:
                continue
            claim = self.cache.store.get(("", name))
            record = (claim.spec.get("grant") or claim.spec.get("attachment") if claim else None) or {}
            if "owners" in record and not record.get("revoked"):
                yield record["owners"]

    def _cached_specs(self, names: Iterable[str]) -> list[ClaimSpec]:
        cached = (self.cache.store.get(("", name)) for name in names)
        return [claim.parsed(ClaimSpec) for claim in cached if claim]

    async def _await_cache(self, shows_write: Callable[[], bool]) -> bool:
        waited, pause = 0.0, _FIRST_POLL_SECONDS
        while not shows_write():
            if waited >= MAX_WAIT_SECONDS:
                return False
            await asyncio.sleep(pause)
            waited, pause = waited + pause, min(2 * pause, _MAX_POLL_SECONDS)
        # A cache that lists again applies changes in any order.
        return self.cache.complete

    def _is_cached(self, claim: Claim) -> bool:
        return self._cached_version(claim.name) == claim.resource_version

    def _cached_names(self, holder: Holder) -> frozenset[str]:
        return self.index.held_by(holder).union(self.index.reservations.get(holder.key, ()))

    def _cached_version(self, name: str) -> str | None:
        cached = self.cache.store.get(("", name))
        return cached.resource_version if cached else None


@dataclass(frozen=True, slots=True)
class CachedClaimLister:
    """A `ClaimLister` for a reconcile that may write to the claim `own`. Its methods must not run concurrently."""

    current: CurrentClaims
    own: ClaimHandle

    @property
    def get(self) -> ResourceGetter:
        return self.current.store.get

    async def list_by_grantee(self, grant: Identity, *, bulk_only: bool = False) -> Sequence[Claim]:
        current = self.current
        found = await current.select(self.own, lambda: current.index.select_by_grantee(grant, bulk_only=bulk_only))
        return await current.store.list_by_grantee(grant, bulk_only=bulk_only) if found is None else found

    async def list_inside(self, container: Identity) -> Sequence[Claim]:
        if not container.is_container:
            return ()
        found = await self.current.select(self.own, lambda: self.current.index.select_inside(container))
        return await self.current.store.list_inside(container) if found is None else found
