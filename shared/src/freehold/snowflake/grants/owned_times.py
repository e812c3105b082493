"""The record by which a GrantOwnership of all objects transfers each of them only once.

An object keeps its creation time when it is renamed or transferred, and a replacement has a new one. So the claim of
the resource records the times of the objects that have had the declared owner. If such an object has another owner
later, it was transferred by hand.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from functools import cached_property

MAX_TIMES = 18_000
"""Limit on the times in one claim, which is about 256 KiB. The newest are kept."""


@dataclass(frozen=True)
class OwnedTimes:
    """The creation times, in milliseconds, of the objects that have had an owner.

    Attributes:
        owner_hash: Identifies the declared owner. The times of an earlier owner do not apply after an edit.
    """

    owner_hash: str = ""
    times: frozenset[int] = frozenset()

    @classmethod
    def parse(cls, record: Mapping[str, str] | None, owner_hash: str) -> OwnedTimes:
        """Return the times that an `AttachmentRecord.owned` has for an owner."""
        return cls(owner_hash, frozenset(map(int, (record or {}).get(owner_hash, "").split())))

    def format(self) -> dict[str, str] | None:
        """Return the `AttachmentRecord.owned`, or None if there are no times."""
        return {self.owner_hash: " ".join(map(str, sorted(self.times)))} if self.times else None

    def __contains__(self, time: int | None) -> bool:
        """Return True if an object has had the owner. That is assumed for one that is too old for a full record."""
        if time is None:
            return False
        return time in self.times or (len(self.times) >= MAX_TIMES and time < self._oldest)

    @cached_property
    def _oldest(self) -> int:
        return min(self.times)

    def update(self, listed: Mapping[str, int], with_owner: Collection[str]) -> OwnedTimes:
        """Return the record for the times of the `listed` objects, of which some have the owner now.

        The tables of a clone share one time, so it is added only when all of them have the owner.
        """
        open_times = {time for key, time in listed.items() if key not in with_owner}
        times = {time for time in listed.values() if time in self.times or time not in open_times}
        return OwnedTimes(self.owner_hash, frozenset(sorted(times)[-MAX_TIMES:]))
