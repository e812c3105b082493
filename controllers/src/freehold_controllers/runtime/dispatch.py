from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass

from freehold.kube.objects import Key, Object
from freehold.kube.reflector import Reflector
from freehold.placement import shard_for
from freehold_controllers.runtime.lines import Priority
from freehold_controllers.runtime.partitions import OwnedShards
from freehold_controllers.runtime.queue import WorkQueue
from freehold_controllers.runtime.settings import ManagerSettings
from freehold_controllers.runtime.watches import ReconcileRequest, change_priority, initial_priority
from freehold_controllers.runtime.work import Forget, Reconcile, ReconcileOutcome


def default_shard(key: Key) -> int:
    """Return the shard of a key that does not need to share a shard with other keys."""
    return shard_for(key.kind, key.namespace, key.name)


@dataclass(frozen=True, slots=True)
class KeyHooks:
    """Controller-specific handling of keys.

    Attributes:
        shard: Returns the shard of a watched resource. It must depend only on immutable fields of the resource.
        unwatched: Returns all keys of kinds that the manager does not watch. They are sharded by `default_shard`.
        forget: Drops the in-memory state of a key that has moved to another replica.
    """

    shard: Callable[[Object], int] = lambda resource: default_shard(resource.key)
    unwatched: Callable[[], Iterable[Key]] = tuple
    forget: Callable[[Key], None] = lambda _: None


class Dispatcher:
    """Routes keys of open shards from the watches to the queue, and from the queue to the reconciler.

    Events for other shards are discarded, because opening a shard enqueues all of its keys.
    """

    def __init__(
        self,
        settings: ManagerSettings,
        key_hooks: KeyHooks,
        queue: WorkQueue,
        shards: OwnedShards,
        reflectors: Mapping[str, Reflector],
    ) -> None:
        self._settings = settings
        self._key_hooks = key_hooks
        self._queue = queue
        self._shards = shards
        self._reflectors = reflectors
        self._shard_by_key: dict[Key, int] = {}
        shards.add_listener(self._on_shards_changed)

    def on_change(self, before: Object | None, after: Object | None) -> None:
        """Handle a watch event for a reconciled resource."""
        if after is not None and self._settings.covers(after.namespace):
            if before is None or before.uid != after.uid:
                self._shard_by_key[after.key] = self._key_hooks.shard(after)
            if (priority := change_priority(before, after)) is not None and self._owns(after.key):
                # The event may be part of a large list, so resyncs are paced.
                self._queue.add_paced([(after.key, priority)], self._settings.resync)
        elif before is not None and self._owns(before.key):
            # Reconcile once more, so that the reconciler sees the deletion and drops its state.
            self._queue.add(before.key, Priority.RETRY)
        elif before is not None:
            self._forget(before.key)

    def enqueue(self, requests: Iterable[ReconcileRequest]) -> None:
        """Enqueue the keys that belong to this replica's open shards."""
        for key, priority in requests:
            if self._owns(key):
                self._queue.add(key, priority)

    async def reconcile(self, reconcile: Reconcile, key: Key, not_before: float) -> ReconcileOutcome:
        """Reconcile a key if its shard is still open on this replica."""
        shard, result = self._shard(key), None
        try:
            if shard is not None and shard in self._shards.open:
                async with self._shards.reconciling(shard):
                    result = await reconcile(key, not_before)
            return result or Forget()
        finally:
            if isinstance(result, Forget) or not self._owns(key):
                self._forget(key)

    def _on_shards_changed(self, opened: frozenset[int], closed: frozenset[int]) -> None:
        shard_by_key = {**self._shard_by_key, **{key: default_shard(key) for key in self._key_hooks.unwatched()}}
        for key, shard in shard_by_key.items():
            if shard in closed:
                self._key_hooks.forget(key)
        acquired = (key for key, shard in shard_by_key.items() if shard in opened and self._owns(key))
        self._queue.add_paced(((key, self._priority(key)) for key in acquired), self._settings.resync)

    def _priority(self, key: Key) -> Priority:
        resource = self._get_cached(key)
        return initial_priority(resource) if resource else Priority.RETRY

    def _forget(self, key: Key) -> None:
        if not self._owns(key):
            self._key_hooks.forget(key)
        if self._get_cached(key) is None:
            self._shard_by_key.pop(key, None)

    def _get_cached(self, key: Key) -> Object | None:
        reflector = self._reflectors.get(key.kind)
        return reflector.store.get((key.namespace, key.name)) if reflector else None

    def _shard(self, key: Key) -> int | None:
        return self._shard_by_key.get(key) if key.kind in self._reflectors else default_shard(key)

    def _owns(self, key: Key) -> bool:
        return self._settings.covers(key.namespace) and self._shard(key) in self._shards.open
