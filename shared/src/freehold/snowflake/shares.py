"""Divide the rate limit of an account among replicas, based on the reports they publish. No I/O.

For each account, a replica reports its demand and its share, the most it may use. It raises its usage only after
reading all reports at a time when its own was visible, and never beyond what the other shares leave. It lowers its
usage before publishing a lower share. Of any two replicas, the one that reads later thus sees the other's share, and
the total never exceeds the limit, however late reports are read.

Reports list an account only while some replica demands more than the equal share. The equal share reserves room for one
more replica, so a new replica does not have to wait for the others.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence

from pydantic import BaseModel, Field

WHOLE = 100_000
"""The whole limit of an account. Shares are integers so that their sum is exact."""

UNNAMED = ""
"""Placeholder key for any account that no report lists. Each replica has the equal share of such an account."""

MUCH_MORE = 2
"""Demand that grows by this factor is published and responded to immediately."""

_FLOORS = WHOLE * 3 // 100
"""Total share reserved for idle replicas, so that they can start sending."""

_WORTH_TELLING = WHOLE // 200
"""The smallest reduction of a share that justifies an immediate write."""


class Part(BaseModel, frozen=True):
    """The demand and the maximum share of one replica for one account."""

    demand: int = Field(ge=0, le=WHOLE)
    share: int = Field(ge=0, le=WHOLE)


class Announcement(BaseModel, frozen=True):
    """The demands and shares that a replica publishes.

    Attributes:
        revision: Sequence number among this replica's reports.
        equal: Share of, and demand for, every account that is not listed.
        accounts: Listed accounts by account key.
    """

    revision: int = 0
    equal: int = Field(default=0, ge=0, le=WHOLE)
    accounts: Mapping[str, Part] = Field(default_factory=dict)

    def of(self, account: str) -> Part:
        return self.accounts.get(account) or Part(demand=self.equal, share=self.equal)

    def wants_more(self, account: str) -> bool:
        """Return True if the demand for an account exceeds the equal share."""
        return self.of(account).demand > self.equal


def fair(demand: int, others: Sequence[int]) -> int:
    """Return the max-min fair share for a demand, given the demands of the other replicas."""
    count = len(others) + 1
    floor = _FLOORS // count
    left, mine = WHOLE, max(demand, floor)
    for place, want in enumerate(sorted(max(each, floor) for each in (demand, *others))):
        level = left // (count - place)
        if want > level:
            return min(mine, level)
        left -= want
    return mine + left // count


def announce(before: Announcement, demands: Mapping[str, int], others: Collection[Announcement]) -> Announcement:
    """Return the next report of a replica, or `previous` itself if nothing changed.

    Args:
        demands: The replica's demand by account key. A missing account has no demand.
        peers: The latest reports of all other replicas.
    """
    equal = WHOLE // (len(others) + 2)
    named = {account for account, demand in demands.items() if demand > equal}
    named.update(account for each in others for account in each.accounts if each.wants_more(account))
    accounts = {account: _part(account, demands.get(account, 0), others) for account in sorted(named)}
    if (equal, accounts) == (before.equal, before.accounts):
        return before
    return Announcement(revision=before.revision + 1, equal=equal, accounts=accounts)


def is_awaited(told: Announcement, next_: Announcement, before: Announcement | None, other: Announcement) -> bool:
    """Return True if a peer that just joined or ran short is waiting for our next report.

    Args:
        published: Our published report.
        pending: Our next report.
        peer_previous: The peer's previous report. None if the peer is new.
        peer_current: The peer's current report.
    """
    if before is None:
        return next_ != told
    short = (key for key, part in other.accounts.items() if part.demand >= MUCH_MORE * before.of(key).demand)
    return any(told.of(key).share - next_.of(key).share >= _WORTH_TELLING for key in short)


def _part(account: str, demand: int, others: Collection[Announcement]) -> Part:
    return Part(demand=demand, share=fair(demand, [each.of(account).demand for each in others]))


class Shares:
    """Tracks the report of one replica and the shares it may use.

    Attributes:
        report: The report to publish. `update_peers` replaces it.
    """

    def __init__(self) -> None:
        self.announced = Announcement()
        self._ceilings: tuple[Announcement, ...] = ()
        self._others: tuple[Announcement, ...] = ()

    def begin(self) -> None:
        """Start a new membership term. Shares are zero until the new report is visible to peers."""
        self.announced = self.announced.model_copy(update={"revision": self.announced.revision + 1})
        self._ceilings = ()

    def hear(self, heard: int | None, demands: Mapping[str, int], others: Collection[Announcement]) -> None:
        """Update the shares from a consistent snapshot of all reports.

        Args:
            visible_revision: Revision of our own report in the snapshot. None if it is missing.
            demands: Our demand by account key.
            peers: Reports of the other replicas.
        """
        if heard == self.announced.revision:
            self._ceilings = (self.announced,)
            self._others = tuple(others)
        before = self.announced
        self.announced = announce(before, demands, others)
        if self._ceilings and self.announced is not before:
            # Peers may still read any of these reports, so stay within all of them.
            self._ceilings += (self.announced,)

    def of(self, account: str) -> int:
        """Return the share of an account's limit that may be used now."""
        if not self._ceilings:
            return 0
        return max(0, min(self._offered(account)))

    def _offered(self, account: str) -> Iterator[int]:
        yield from (each.of(account).share for each in self._ceilings)
        yield WHOLE - sum(each.of(account).share for each in self._others)
