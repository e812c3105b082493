"""Track the live replicas of a controller and detect overlapping installations.

A replica is alive until it releases its Lease, or until the Lease has not changed for its duration on the observer's
clock. Deleting a Lease counts as its last change, because the holder may have just renewed it and not know yet.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass

from freehold.identity import digest
from freehold.kube.lease import NEVER, seconds_of
from freehold.kube.objects import Object
from freehold.placement import FOLLOWS_ANNOTATION, LEAVING_ANNOTATION, MEMBERS, holder_of, is_member


@dataclass(frozen=True, slots=True)
class Roll:
    """State of all replicas at one moment.

    Attributes:
        alive: Lease of each replica that may be active.
        accepting: Live replicas that accept shards.
        dead: Leftover Leases of replicas that are no longer alive.
        unsharded_peer: True if a version without sharding, which reconciles all keys, may be active.
    """

    alive: dict[str, Object]
    staying: frozenset[str]
    dead: Sequence[Object]
    excluded: bool

    def follows(self, assignment: Object) -> bool:
        """Return True if no replica can still be using an earlier, deleted assignment."""
        return all(_followed(each) in ("", assignment.uid) for each in self.alive.values())


@dataclass(slots=True)
class _Sighting:
    lease: Object
    expires: float


class Roster:
    """One replica's record of the Leases of all replicas."""

    def __init__(self, controller: str, clock: Callable[[], float]) -> None:
        """Track the replicas of the named controller. `clock` returns monotonic seconds."""
        self._controller = controller
        self._clock = clock
        self._seen: dict[str, _Sighting] = {}

    def next_expiry(self, after: float) -> float:
        """Return the earliest time later than `after` at which a replica expires unless it renews."""
        return min((each.expires for each in self._seen.values() if each.expires > after), default=math.inf)

    def note(self, lease: Object) -> None:
        """Record a Lease from a watch. The watch may lag, so this can only extend a replica's lifetime."""
        if is_member(lease, self._controller) and (member := holder_of(lease)):
            known = self._seen.get(member)
            if known is None or _followed(known.lease) == _followed(lease):
                self._sight(member, lease)

    def call(self, leases: Collection[Object], seated: Collection[str], as_of: float) -> Roll:
        """Record a list of Leases and return the resulting state of all replicas.

        Args:
            leases: All Leases in the namespace, from one consistent list.
            assigned: Replicas named in the assignment from that list.
            as_of: Time at which the list was requested.
        """
        members = [each for each in leases if is_member(each, self._controller)]
        shared = [each for each in leases if each.name == self._controller]
        listed = {holder_of(each): each for each in (*members, *shared) if holder_of(each) not in ("", MEMBERS)}
        for member, lease in listed.items():
            self._sight(member, lease)
        for assignment in shared:
            for member in set(seated) - self._seen.keys():
                self._sight(member, self._stand_in(member, assignment))
        there = {each.uid for each in shared} | {each.name for each in members}
        for member in self._seen.keys() - listed.keys():
            last = self._seen[member].lease
            self._miss(member, gave_up=last.uid in there or last.name in there)
            if self._seen[member].expires <= as_of and member not in seated:
                del self._seen[member]
        alive = {member: each.lease for member, each in self._seen.items() if each.expires > as_of}
        willing = {holder_of(each) for each in members if LEAVING_ANNOTATION not in each.annotations}
        return Roll(
            alive=alive,
            staying=frozenset(alive.keys() & willing),
            dead=[each for each in members if holder_of(each) not in alive],
            excluded=any(each.name == self._controller for each in alive.values()),
        )

    def _sight(self, member: str, lease: Object) -> None:
        known = self._seen.get(member)
        if known is None or known.lease.resource_version != lease.resource_version:
            self._seen[member] = _Sighting(lease, self._clock() + seconds_of(lease))

    def _miss(self, member: str, *, gave_up: bool) -> None:
        """Record that no Lease names the replica anymore, because its Lease was released or deleted."""
        last = self._seen[member].lease
        self._sight(member, Object({**last.raw, "metadata": {**last.metadata, "resourceVersion": ""}}))
        if gave_up:
            self._seen[member].expires = NEVER

    def _stand_in(self, member: str, assignment: Object) -> Object:
        """Build a Lease for a replica that was never seen. The assignment has the longest duration of all replicas."""
        annotations = {**assignment.annotations, FOLLOWS_ANNOTATION: assignment.uid}
        metadata = {"name": lease_name(self._controller, member), "annotations": annotations}
        return Object({"metadata": metadata, "spec": assignment.spec})


def lease_name(controller: str, member: str) -> str:
    """Return the name of a replica's Lease."""
    return f"{controller}-{digest(member)[:10]}"


def _followed(lease: Object) -> str:
    return lease.annotations.get(FOLLOWS_ANNOTATION, "")
