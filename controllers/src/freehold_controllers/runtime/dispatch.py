from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass

from freehold.kube.objects import Key, Object
from freehold.kube.reflector import Reflector
from freehold.placement import partition_of
from freehold_controllers.runtime.lines import Priority
from freehold_controllers.runtime.partitions import Partitions
from freehold_controllers.runtime.queue import Queue
from freehold_controllers.runtime.settings import Settings
from freehold_controllers.runtime.watches import Wake, at_first_sight, urgency
from freehold_controllers.runtime.work import Forget, Reconcile, Result


def by_key(key: Key) -> int:
    """Return the shard of a key that does not need to share a shard with other keys."""
    return partition_of(key.kind, key.namespace, key.name)


@dataclass(frozen=True, slots=True)
class Keys:
    """Controller-specific handling of keys.

    Attributes:
        shard: Returns the shard of a watched resource. It must depend only on immutable fields of the resource.
        unwatched: Returns all keys of kinds that the manager does not watch. They are sharded by `default_shard`.
        forget: Drops the in-memory state of a key that has moved to another replica.
    """

    place: Callable[[Object], int] = lambda found: by_key(found.key)
    unwatched: Callable[[], Iterable[Key]] = tuple
    forget: Callable[[Key], None] = lambda _: None


class Dispatch:
    """Routes keys of open shards from the watches to the queue, and from the queue to the reconciler.

    Events for other shards are discarded, because opening a shard enqueues all of its keys.
    """

    def __init__(
        self, settings: Settings, keys: Keys, queue: Queue, partitions: Partitions, reflectors: Mapping[str, Reflector]
    ) -> None:
        self._settings = settings
        self._keys = keys
        self._queue = queue
        self._partitions = partitions
        self._reflectors = reflectors
        self._places: dict[Key, int] = {}
        partitions.listen(self._moved)

    def changed(self, before: Object | None, after: Object | None) -> None:
        """Handle a watch event for a reconciled resource."""
        if after is not None and self._settings.covers(after.namespace):
            if before is None or before.uid != after.uid:
                self._places[after.key] = self._keys.place(after)
            if (priority := urgency(before, after)) is not None and self._ours(after.key):
                # The event may be part of a large list, so resyncs are paced.
                self._queue.begin([(after.key, priority)], self._settings.resync)
        elif before is not None and self._ours(before.key):
            # Reconcile once more, so that the reconciler sees the deletion and drops its state.
            self._queue.add(before.key, Priority.RETRY)
        elif before is not None:
            self._drop(before.key)

    def wake(self, wakes: Iterable[Wake]) -> None:
        """Enqueue the keys that belong to this replica's open shards."""
        for key, priority in wakes:
            if self._ours(key):
                self._queue.add(key, priority)

    async def reconcile(self, reconcile: Reconcile, key: Key, not_before: float) -> Result:
        """Reconcile a key if its shard is still open on this replica."""
        partition, result = self._partition(key), None
        try:
            if partition is not None and partition in self._partitions.open:
                async with self._partitions.passing(partition):
                    result = await reconcile(key, not_before)
            return result or Forget()
        finally:
            if isinstance(result, Forget) or not self._ours(key):
                self._drop(key)

    def _moved(self, opened: frozenset[int], closed: frozenset[int]) -> None:
        places = {**self._places, **{key: by_key(key) for key in self._keys.unwatched()}}
        for key, partition in places.items():
            if partition in closed:
                self._keys.forget(key)
        begun = (key for key, partition in places.items() if partition in opened and self._ours(key))
        self._queue.begin(((key, self._priority(key)) for key in begun), self._settings.resync)

    def _priority(self, key: Key) -> Priority:
        found = self._find(key)
        return at_first_sight(found) if found else Priority.RETRY

    def _drop(self, key: Key) -> None:
        if not self._ours(key):
            self._keys.forget(key)
        if self._find(key) is None:
            self._places.pop(key, None)

    def _find(self, key: Key) -> Object | None:
        reflector = self._reflectors.get(key.kind)
        return reflector.store.get((key.namespace, key.name)) if reflector else None

    def _partition(self, key: Key) -> int | None:
        return self._places.get(key) if key.kind in self._reflectors else by_key(key)

    def _ours(self, key: Key) -> bool:
        return self._settings.covers(key.namespace) and self._partition(key) in self._partitions.open
