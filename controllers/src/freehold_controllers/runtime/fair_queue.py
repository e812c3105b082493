"""Choose the next ready key by priority, with fair sharing between groups and namespaces.

A group is the set of keys that use the same external system, which may hang. Each group has reserved workers, so a
hanging group cannot block the others. It borrows more from a shared pool, as long as it has borrowed fewer than remain
there.

Within a group, each namespace has one queue per priority. The highest priority is served first, unless another has been
skipped too often. Within a priority, the namespace with the fewest workers is served first, oldest key first. A
user-initiated key may use one of a few spare workers if no other key of its queue is running.

A new resource that waits for a shared read gives up its worker and finishes without one. More creates then run at once
and share more reads, while the workers stay available for other keys.
"""

from __future__ import annotations

from collections import Counter, OrderedDict, defaultdict
from dataclasses import dataclass
from enum import IntEnum
from itertools import islice
from typing import Self

from freehold.kube.objects import Key

MAX_SKIPS = 8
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


_USER_INITIATED = (Priority.CHANGE, Priority.CREATION, Priority.DELETION)


@dataclass(frozen=True, slots=True)
class WorkerLimits:
    """Limits on concurrent reconciles.

    Attributes:
        reserved: Workers guaranteed to each group.
        pool: Additional workers shared by all groups.
        max_per_group: Limit for one group, reserved and pooled workers combined.
    """

    reserved: int = 4
    pool: int = 96
    max_per_group: int = 32

    @classmethod
    def from_max(cls, max_per_group: int) -> Self:
        """Return limits with the pool and the reservation scaled to a per-group maximum."""
        return cls(reserved=min(max_per_group, cls().reserved), pool=3 * max_per_group, max_per_group=max_per_group)

    @property
    def spare(self) -> int:
        """Extra workers per group, beyond all other limits, for user-initiated keys."""
        return self.max_per_group // 8

    @property
    def detached(self) -> int:
        """Limit for the keys of all groups that run without a worker."""
        return 7 * self.max_per_group


@dataclass(frozen=True, slots=True)
class QueueEntry:
    """Priority and group of a ready key, and the time at which it became ready."""

    priority: Priority
    group: str
    ready_since: float


class _Group:
    """Queues and worker counts of one group.

    Attributes:
        queues: Ready keys by priority and namespace. Empty queues are removed.
        running: Busy workers per queue.
        regular: Busy workers, not counting spare ones.
        on_spare: Keys that are running on spare workers.
    """

    def __init__(self) -> None:
        self.queues: defaultdict[Priority, dict[str, OrderedDict[Key, None]]] = defaultdict(dict)
        self.running: Counter[tuple[Priority, str]] = Counter()
        self.regular = 0
        self.on_spare: set[Key] = set()
        self._skips: dict[Priority, int] = {}

    def next_key(self) -> Key:
        """Return the next key to serve. The group must have a ready key."""
        starved = [each for each in self.queues if self._skips.get(each, 0) >= MAX_SKIPS]
        return self._next_key_at(min(starved or self.queues))

    def next_spare_key(self) -> Key | None:
        """Return a key that qualifies for a spare worker, or None."""
        candidates = ((each, self._next_key_at(each)) for each in _USER_INITIATED if each in self.queues)
        return next((key for priority, key in candidates if not self.running[priority, key.namespace]), None)

    def record_served(self, priority: Priority, tenant: str) -> None:
        """Count a worker against a queue and move the queue to the back of the rotation."""
        self.running[priority, tenant] += 1
        self.queues[priority][tenant] = self.queues[priority].pop(tenant)
        self._skips = {each: self._skips.get(each, 0) + 1 for each in self.queues if each is not priority}

    def _next_key_at(self, priority: Priority) -> Key:
        tenants = self.queues[priority]
        # At most len(running) namespaces have a worker, so one more is enough to find an idle one.
        tenant = min(islice(tenants, len(self.running) + 1), key=lambda each: self.running[priority, each])
        return next(iter(tenants[tenant]))


class FairQueue:
    """Ready keys and the allocation of workers to them."""

    def __init__(self, workers: WorkerLimits) -> None:
        self._limits = workers
        self._pool_free = workers.pool
        self._groups: defaultdict[str, _Group] = defaultdict(_Group)
        self._entries: dict[Key, QueueEntry] = {}
        self._running: dict[Key, QueueEntry] = {}
        self._detached: set[Key] = set()

    def length(self, priority: Priority) -> int:
        """Return the number of ready keys with the given priority."""
        return sum(each.priority is priority for each in self._entries.values())

    def oldest_age(self, now: float) -> float:
        """Return the seconds that the oldest ready key has waited, or 0 if no key is ready."""
        return now - min((each.ready_since for each in self._entries.values()), default=now)

    def entry(self, key: Key) -> QueueEntry | None:
        """Return the entry of a key, or None if the key is not ready."""
        return self._entries.get(key)

    def add(self, key: Key, entry: QueueEntry) -> None:
        """Queue a key that is not running, replacing its previous entry."""
        self.remove(key)
        self._entries[key] = entry
        self._groups[entry.group].queues[entry.priority].setdefault(key.namespace, OrderedDict())[key] = None

    def remove(self, key: Key) -> None:
        """Remove a key if it is queued."""
        if entry := self._entries.pop(key, None):
            queues = self._groups[entry.group].queues
            tenants = queues[entry.priority]
            del tenants[key.namespace][key]
            if not tenants[key.namespace]:
                del tenants[key.namespace]
            if not tenants:
                del queues[entry.priority]
            self._prune_group(entry.group)

    def peek(self) -> Key | None:
        """Return the key that `take` would return, without allocating a worker."""
        candidates = filter(None, (self._next_key(each) for each in self._groups.values() if each.queues))
        return min(candidates, key=lambda key: self._entries[key].priority, default=None)

    def take(self) -> tuple[Key, QueueEntry] | None:
        """Allocate a worker to the next key until `release`. Return None if no ready key can get one."""
        key = self.peek()
        if key is None:
            return None
        entry = self._running[key] = self._entries[key]
        # Round robin: move this group to the back.
        group = self._groups[entry.group] = self._groups.pop(entry.group)
        if self._has_capacity(group):
            self._pool_free -= group.regular >= self._limits.reserved
            group.regular += 1
        else:
            group.on_spare.add(key)
        group.record_served(entry.priority, key.namespace)
        self.remove(key)
        return key, entry

    def release(self, key: Key) -> None:
        """Free the worker allocated to a key."""
        entry = self._running.pop(key)
        group = self._groups[entry.group]
        group.running -= Counter([(entry.priority, key.namespace)])
        if key in self._detached:
            self._detached.remove(key)
        else:
            self._free_worker(group, key)
        self._prune_group(entry.group)

    def detach(self, key: Key) -> bool:
        """Free the worker of a new resource that keeps running until `release`. Return False if it keeps the worker."""
        entry = self._running.get(key)
        if entry is None or entry.priority is not Priority.CREATION:
            return False
        if key in self._detached or len(self._detached) >= self._limits.detached:
            return False
        self._detached.add(key)
        self._free_worker(self._groups[entry.group], key)
        return True

    def _free_worker(self, group: _Group, key: Key) -> None:
        if key in group.on_spare:
            group.on_spare.remove(key)
        else:
            group.regular -= 1
            self._pool_free += group.regular >= self._limits.reserved

    def _next_key(self, group: _Group) -> Key | None:
        if self._has_capacity(group):
            return group.next_key()
        return group.next_spare_key() if len(group.on_spare) < self._limits.spare else None

    def _has_capacity(self, group: _Group) -> bool:
        busy, workers = group.regular, self._limits
        return busy < workers.reserved or (busy < workers.max_per_group and busy - workers.reserved < self._pool_free)

    def _prune_group(self, name: str) -> None:
        if not self._groups[name].queues and not self._groups[name].running:
            del self._groups[name]
