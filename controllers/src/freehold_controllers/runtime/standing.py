from __future__ import annotations

_MAX_FAILED_ROUNDS = 3
"""Failed rounds after which a replica yields its shards."""


class ReplicaHealth:
    """Tracks failed rounds since a replica last held a shard.

    A replica that renews its Lease but never completes a round would keep shards from its peers without doing any work.
    It therefore first yields, by marking its Lease as accepting no shards. If that round also fails, it stops renewing,
    and so either releases its shards or expires. Each completed round undoes one step, with no delay in between. An
    outage does not count, because no renewal succeeds during one.
    """

    def __init__(self) -> None:
        self._failures = 0

    @property
    def yielding(self) -> bool:
        """True if the replica accepts no shards."""
        return self._failures >= _MAX_FAILED_ROUNDS

    @property
    def not_renewing(self) -> bool:
        """True if the replica has also stopped renewing its Lease."""
        return self._failures > _MAX_FAILED_ROUNDS

    def record_failure(self) -> None:
        """Count a round that renewed the Lease and then failed while the replica held no shards."""
        self._failures += 1

    def record_success(self, *, holds_shards: bool) -> None:
        """Count a completed round."""
        if self.not_renewing:
            self._failures = _MAX_FAILED_ROUNDS
        elif self.yielding or holds_shards:
            self._failures = 0
