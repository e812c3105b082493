"""Map keys to shards and shards to the replicas of a controller.

The assignment is an annotation on the Lease named after the controller. Each replica also has its own Lease, labeled
with the controller. Different versions run side by side during an upgrade, so `SHARD_COUNT`, `shard_for`,
`desired_shards` and the annotations are part of the protocol.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from functools import lru_cache
from itertools import product

from pydantic import BaseModel

from freehold.kube.objects import Object

PARTITIONS = 64
"""Shards per controller, and therefore the maximum number of replicas that get work."""

CONTROLLER_LABEL = "freehold.dev/controller"
"""Label on the assignment Lease and the replica Leases with the controller name, such as `freehold-schema`."""

ASSIGNMENT_ANNOTATION = "freehold.dev/assignment"
"""Annotation on the assignment Lease that contains `ShardAssignment.annotation_value`."""

FOLLOWS_ANNOTATION = "freehold.dev/follows"
"""Annotation on a replica's Lease with the UID of the only assignment it may be using. Empty if there is none."""

LEAVING_ANNOTATION = "freehold.dev/leaving"
"""Annotation on a replica's Lease. It is `true` once the replica accepts no more shards."""

MEMBERS = "members"
"""Holder of the assignment Lease while the replicas renew it jointly."""


def partition_of(*scope: object) -> int:
    """Return the shard for all keys of a scope. The parts of the scope must be JSON-serializable."""
    return _hash(scope) % PARTITIONS


def _hash(value: object) -> int:
    return int.from_bytes(hashlib.sha256(json.dumps(value, sort_keys=True).encode()).digest()[:8])


@lru_cache(maxsize=4)
def wanted(members: frozenset[str]) -> Mapping[str, frozenset[int]]:
    """Return the shards that each replica should hold.

    This is rendezvous hashing (Thaler and Ravishankar, 1998) with bounded load. Pairs of shard and replica are matched
    in hash order, skipping replicas that have their share. Shares differ by at most one shard.
    """
    shares: dict[str, set[int]] = {member: set() for member in members}
    least, spare = divmod(PARTITIONS, len(members) or 1)
    free = set(range(PARTITIONS))
    for partition, member in sorted(product(free, members), key=_hash):
        share = shares[member]
        if partition in free and len(share) < least + bool(spare):
            free.remove(partition)
            share.add(partition)
            spare -= len(share) > least
    return {member: frozenset(share) for member, share in shares.items()}


def holder_of(lease: Object) -> str:
    """Return the holder of a Lease, or "" if it was released. A replica is named `<--identity>_<random suffix>`."""
    return str(lease.spec.get("holderIdentity") or "")


def is_member(lease: Object, controller: str) -> bool:
    """Return True if a Lease belongs to a replica of the controller, whether or not it is alive."""
    return lease.labels.get(CONTROLLER_LABEL) == controller and lease.name != controller


@dataclass(frozen=True, slots=True)
class Seat:
    """Owner of a shard.

    Attributes:
        replica: Holder identity of the replica's Lease.
        epoch: Epoch of the assignment when the replica took the shard. Higher than that of every earlier owner.
    """

    member: str
    epoch: int


class _Stored(BaseModel):
    """Serialized form of an assignment. `members` maps replica to shard to epoch."""

    epoch: int = 0
    members: dict[str, dict[int, int]] = {}


@dataclass(frozen=True, slots=True)
class Assignment:
    """Assignment of shards to replicas.

    Attributes:
        epoch: Incremented whenever a replica takes shards, so each epoch belongs to one replica.
        owners: Owner by shard. Missing shards are free.
    """

    epoch: int = 0
    seats: Mapping[int, Seat] = field(default_factory=dict)

    @classmethod
    def of(cls, lease: Object) -> Assignment:
        """Parse the assignment from a controller's Lease. All shards are free if replicas have never held the Lease.

        Raises:
            ValueError: The annotation was removed or is corrupt.
        """
        absent = "" if holder_of(lease) == MEMBERS else "{}"
        stored = _Stored.model_validate_json(lease.annotations.get(ASSIGNMENT_ANNOTATION, absent))
        seats = {each: Seat(member, epoch) for member, held in stored.members.items() for each, epoch in held.items()}
        return cls(stored.epoch, seats)

    @property
    def text(self) -> str:
        """The assignment as JSON."""
        members = {member: self.held_by(member) for member in sorted(self.members)}
        return _Stored(epoch=self.epoch, members=members).model_dump_json()

    @property
    def members(self) -> frozenset[str]:
        """Replicas that hold at least one shard."""
        return frozenset(seat.member for seat in self.seats.values())

    def held_by(self, member: str) -> dict[int, int]:
        """Return the shards of a replica with their epochs."""
        return {partition: seat.epoch for partition, seat in sorted(self.seats.items()) if seat.member == member}

    def revised(
        self, member: str, *, alive: Collection[str], keeps: Collection[int], takes: Collection[int]
    ) -> Assignment:
        """Return the assignment that a replica writes next. Shards are never taken from a live replica.

        Args:
            alive: Replicas whose Leases have not expired. The shards of all others become free.
            keeps: Shards that the replica keeps if it holds them. It releases the rest.
            takes: Shards that the replica takes if they are free.
        """
        seats = {
            partition: seat
            for partition, seat in self.seats.items()
            if (partition in keeps if seat.member == member else seat.member in alive)
        }
        taken = {partition: Seat(member, self.epoch + 1) for partition in takes if partition not in seats}
        return Assignment(self.epoch + bool(taken), seats | taken)
