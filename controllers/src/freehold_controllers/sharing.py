from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterable, Mapping
from typing import NoReturn

from pydantic import ValidationError

from freehold.kube.lease import NEVER, Lease, Sightings, monotonic
from freehold.kube.objects import LEASES, Key, Object
from freehold.snowflake.budget import Budgets
from freehold.snowflake.shares import Announcement, Shares, is_awaited
from freehold_controllers.runtime.watches import Wake

SHARES_ANNOTATION = "freehold.dev/budget-shares"
"""Lease annotation with the holder's demand and share of each account's rate limit, as a JSON `DemandReport`."""

_PAUSE = 0.2
"""Minimum time between two early Lease renewals."""


class Sharing:
    """Shares account rate limits between this process and the replicas of all domains.

    A peer's Lease expires by the local clock, like any Lease. The cache may lag, so expiry is evaluated as of this
    process's latest renewal that the cache shows. All earlier writes are visible by then.
    """

    def __init__(self, *, clock: Callable[[], float] = monotonic) -> None:
        """`clock` must be the clock that the Leases use."""
        self._shares = Shares()
        self._awaited = asyncio.Event()
        self.budgets = Budgets(self._shares.of, short=self._awaited.set, clock=clock)
        self._demands: Mapping[str, int] = {}
        self._mine: Lease | None = None
        self._seen: dict[Key, tuple[Object, Announcement]] = {}
        self._news: list[tuple[Announcement | None, Announcement]] = []
        self._told = Announcement()
        self._sightings = Sightings(clock)
        self._as_of = NEVER
        self._listening = False

    def note(self, _before: Object | None, after: Object | None) -> Iterable[Wake]:
        """Process a Lease watch event. A deleted Lease counts until it expires, as its holder may still be active."""
        if after is not None and (announcement := _announced(after)):
            if self._mine is not None and after.key != _key(self._mine):
                _, earlier = self._seen.get(after.key, (None, None))
                self._news.append((earlier, announcement))
            self._seen[after.key] = after, announcement
            if not self._listening:
                self._listening = True
                # A list delivers Leases one by one. Defer the update, so that they are evaluated together.
                asyncio.get_running_loop().call_soon(self._listen)
        return ()

    def tell(self, lease: Lease) -> Mapping[str, str]:
        """Return the annotations to publish with the next renewal of this process's Lease."""
        self._mine = lease
        if lease.expires < lease.clock():
            self._shares.begin()
        self._demands = self.budgets.demands()
        self._listen()
        self._told = self._shares.announced
        return {SHARES_ANNOTATION: self._told.model_dump_json()}

    async def hurrying(self, renew: Callable[[], None]) -> NoReturn:
        """Renew the Lease early when this process needs more capacity or a peer waits for its spare capacity."""
        while True:
            await self._awaited.wait()
            self._awaited.clear()
            renew()
            await asyncio.sleep(_PAUSE)

    def _listen(self) -> None:
        self._listening = False
        if self._mine is not None:
            self._shares.hear(self._heard(self._mine), self._demands, self._others(self._mine))
            self.budgets.resize()
            if any(is_awaited(self._told, self._shares.announced, *each) for each in self._news):
                self._awaited.set()
            self._news.clear()

    def _heard(self, mine: Lease) -> int | None:
        """Return the revision of this process's report that is visible to its peers, or None."""
        lease, announcement = self._seen.get(_key(mine), (None, None))
        if lease is None or announcement is None or lease.spec.get("holderIdentity") != mine.identity:
            return None
        if lease.resource_version == mine.renewed:
            self._as_of = mine.expires - mine.duration.total_seconds()
        return announcement.revision

    def _others(self, mine: Lease) -> list[Announcement]:
        for lease, _ in list(self._seen.values()):
            gone = not lease.spec.get("holderIdentity") or self._sightings.expired(lease, as_of=self._as_of)
            if gone and lease.key != _key(mine):
                del self._seen[lease.key]
                self._sightings.forget(lease)
        return [announcement for lease, announcement in self._seen.values() if lease.key != _key(mine)]


def _key(mine: Lease) -> Key:
    return Key(LEASES.kind, mine.namespace, mine.name)


def _announced(lease: Object) -> Announcement | None:
    """Return the demand report of a Lease, or None if it has no valid one."""
    try:
        return Announcement.model_validate_json(lease.annotations.get(SHARES_ANNOTATION, ""))
    except ValidationError:
        return None
