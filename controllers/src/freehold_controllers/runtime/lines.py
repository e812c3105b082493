"""Choose the next ready key by priority, with fair sharing between groups and namespaces.

A group is the set of keys that use the same external system, which may hang. Each group has reserved workers, so a
hanging group cannot block the others. It borrows more from a shared pool, as long as it has borrowed fewer than remain
there.

Within a group, each namespace has one queue per priority. The highest priority is served first, unless another has been
skipped too often. Within a priority, the namespace with the fewest workers is served first, oldest key first. A
user-initiated key may use one of a few spare workers if no other key of its queue is running.
"""

from __future__ import annotations

from collections import Counter, OrderedDict, defaultdict
from dataclasses import dataclass
from enum import IntEnum
from itertools import islice
from typing import Self

from freehold.kube.objects import Key

PATIENCE = 8
"""Consecutive times that a priority may be skipped before it is served first. Prevents starvation."""


class Priority(IntEnum):
    """Queue priority of a key. Lower values are served first."""

    CHANGE = 0
    """The resource was just edited."""
    CREATION = 1
    """The resource was just created, possibly along with thousands of others."""
    DELETION = 2
    RETRY = 3
    RESYNC = 4


_ASKED_FOR = (Priority.CHANGE, Priority.CREATION, Priority.DELETION)


@dataclass(frozen=True, slots=True)
class Workers:
    """Limits on concurrent reconciles.

    Attributes:
        reserved: Workers guaranteed to each group.
        pool: Additional workers shared by all groups.
        max_per_group: Limit for one group, reserved and pooled workers combined.
    """

    own: int = 4
    pool: int = 96
    most: int = 32

    @classmethod
    def of(cls, most: int) -> Self:
        """Return limits with the pool and the reservation scaled to a per-group maximum."""
        return cls(own=min(most, cls().own), pool=3 * most, most=most)

    @property
    def spare(self) -> int:
        """Extra workers per group, beyond all other limits, for user-initiated keys."""
        return self.most // 8


@dataclass(frozen=True, slots=True)
class Place:
    """Priority and group of a ready key, and the time at which it became ready."""

    priority: Priority
    group: str
    since: float


class _Group:
    """Queues and worker counts of one group.

    Attributes:
        queues: Ready keys by priority and namespace. Empty queues are removed.
        running: Busy workers per queue.
        regular: Busy workers, not counting spare ones.
        on_spare: Keys that are running on spare workers.
    """

    def __init__(self) -> None:
        self.lines: defaultdict[Priority, dict[str, OrderedDict[Key, None]]] = defaultdict(dict)
        self.working: Counter[tuple[Priority, str]] = Counter()
        self.regular = 0
        self.spared: set[Key] = set()
        self._passed: dict[Priority, int] = {}

    def first(self) -> Key:
        """Return the next key to serve. The group must have a ready key."""
        overdue = [each for each in self.lines if self._passed.get(each, 0) >= PATIENCE]
        return self._first_of(min(overdue or self.lines))

    def unattended(self) -> Key | None:
        """Return a key that qualifies for a spare worker, or None."""
        firsts = ((each, self._first_of(each)) for each in _ASKED_FOR if each in self.lines)
        return next((key for priority, key in firsts if not self.working[priority, key.namespace]), None)

    def served(self, priority: Priority, tenant: str) -> None:
        """Count a worker against a queue and move the queue to the back of the rotation."""
        self.working[priority, tenant] += 1
        self.lines[priority][tenant] = self.lines[priority].pop(tenant)
        self._passed = {each: self._passed.get(each, 0) + 1 for each in self.lines if each is not priority}

    def _first_of(self, priority: Priority) -> Key:
        tenants = self.lines[priority]
        # At most len(running) namespaces have a worker, so one more is enough to find an idle one.
        tenant = min(islice(tenants, len(self.working) + 1), key=lambda each: self.working[priority, each])
        return next(iter(tenants[tenant]))


class Lines:
    """Ready keys and the allocation of workers to them."""

    def __init__(self, workers: Workers) -> None:
        self._workers = workers
        self._free = workers.pool
        self._groups: defaultdict[str, _Group] = defaultdict(_Group)
        self._places: dict[Key, Place] = {}
        self._taken: dict[Key, Place] = {}

    def length(self, priority: Priority) -> int:
        """Return the number of ready keys with the given priority."""
        return sum(each.priority is priority for each in self._places.values())

    def age(self, now: float) -> float:
        """Return the seconds that the oldest ready key has waited, or 0 if no key is ready."""
        return now - min((each.since for each in self._places.values()), default=now)

    def place(self, key: Key) -> Place | None:
        """Return the entry of a key, or None if the key is not ready."""
        return self._places.get(key)

    def add(self, key: Key, place: Place) -> None:
        """Queue a key that is not running, replacing its previous entry."""
        self.remove(key)
        self._places[key] = place
        self._groups[place.group].lines[place.priority].setdefault(key.namespace, OrderedDict())[key] = None

    def remove(self, key: Key) -> None:
        """Remove a key if it is queued."""
        if place := self._places.pop(key, None):
            lines = self._groups[place.group].lines
            tenants = lines[place.priority]
            del tenants[key.namespace][key]
            if not tenants[key.namespace]:
                del tenants[key.namespace]
            if not tenants:
                del lines[place.priority]
            self._tidy(place.group)

    def peek(self) -> Key | None:
        """Return the key that `take` would return, without allocating a worker."""
        firsts = filter(None, (self._first(each) for each in self._groups.values() if each.lines))
        return min(firsts, key=lambda key: self._places[key].priority, default=None)

    def take(self) -> tuple[Key, Place] | None:
        """Allocate a worker to the next key until `release`. Return None if no ready key can get one."""
        key = self.peek()
        if key is None:
            return None
        place = self._taken[key] = self._places[key]
        # Round robin: move this group to the back.
        group = self._groups[place.group] = self._groups.pop(place.group)
        if self._has_room(group):
            self._free -= group.regular >= self._workers.own
            group.regular += 1
        else:
            group.spared.add(key)
        group.served(place.priority, key.namespace)
        self.remove(key)
        return key, place

    def back(self, key: Key) -> None:
        """Free the worker allocated to a key."""
        place = self._taken.pop(key)
        group = self._groups[place.group]
        group.working -= Counter([(place.priority, key.namespace)])
        if key in group.spared:
            group.spared.remove(key)
        else:
            group.regular -= 1
            self._free += group.regular >= self._workers.own
        self._tidy(place.group)

    def _first(self, group: _Group) -> Key | None:
        if self._has_room(group):
            return group.first()
        return group.unattended() if len(group.spared) < self._workers.spare else None

    def _has_room(self, group: _Group) -> bool:
        taken, workers = group.regular, self._workers
        return taken < workers.own or (taken < workers.most and taken - workers.own < self._free)

    def _tidy(self, name: str) -> None:
        if not self._groups[name].lines and not self._groups[name].working:
            del self._groups[name]
