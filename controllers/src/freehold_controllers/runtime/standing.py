from __future__ import annotations

_PATIENCE = 3
"""Failed rounds after which a replica yields its shards."""


class Standing:
    """Tracks failed rounds since a replica last held a shard.

    A replica that renews its Lease but never completes a round would keep shards from its peers without doing any work.
    It therefore first yields, by marking its Lease as accepting no shards. If that round also fails, it stops renewing,
    and so either releases its shards or expires. Each completed round undoes one step, with no delay in between. An
    outage does not count, because no renewal succeeds during one.
    """

    def __init__(self) -> None:
        self._futile = 0

    @property
    def aside(self) -> bool:
        """True if the replica accepts no shards."""
        return self._futile >= _PATIENCE

    @property
    def silent(self) -> bool:
        """True if the replica has also stopped renewing its Lease."""
        return self._futile > _PATIENCE

    def futile(self) -> None:
        """Count a round that renewed the Lease and then failed while the replica held no shards."""
        self._futile += 1

    def finished(self, *, working: bool) -> None:
        """Count a completed round."""
        if self.silent:
            self._futile = _PATIENCE
        elif self.aside or working:
            self._futile = 0
