"""A member that renews its Lease but finishes no round would keep partitions from the others without working. Pure.

So it *stands aside*: its Lease says that it wants none. If that round fails, too, it falls *silent*: it goes on without
renewing, and so either releases its partitions or expires. Each round that it finishes takes it one step back, and it
waits for nothing in between. An outage doesn't count, since no Lease is renewed in one.
"""

from __future__ import annotations

_PATIENCE = 3
"""Futile rounds after which a member stands aside."""


class Standing:
    """How the rounds of a member have gone since it last held a partition."""

    def __init__(self) -> None:
        self._futile = 0

    @property
    def aside(self) -> bool:
        """Whether it wants no partitions."""
        return self._futile >= _PATIENCE

    @property
    def silent(self) -> bool:
        """Whether it doesn't renew its Lease either."""
        return self._futile > _PATIENCE

    def futile(self) -> None:
        """Count a round that renewed the Lease and then failed, while the member held nothing."""
        self._futile += 1

    def finished(self, *, working: bool) -> None:
        """Count a round that came to its end, after which the member is `working` on partitions or not."""
        if self.silent:
            self._futile = _PATIENCE
        elif self.aside or working:
            self._futile = 0
