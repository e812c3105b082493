from __future__ import annotations

from freehold.kinds.resource import ResourceType
from freehold.kube.objects import Object
from freehold.resolve import live_getter
from freehold_controllers.reconciler.services import Dependencies


class StaleCache(Exception):
    """A cached read was stale. Nothing was written, and the reconcile restarts with live reads."""


class CachedRead:
    """The resource and claims that one reconcile has read from the informer cache.

    The cache is enough to find that nothing needs to change, as most resyncs do. It can lag by any amount, so the reads
    are confirmed with the API server before any write.
    """

    def __init__(self, deps: Dependencies) -> None:
        self._deps = deps
        self._unconfirmed: list[tuple[ResourceType, Object]] = []

    @property
    def confirmed(self) -> bool:
        """True if no cached read still needs confirmation."""
        return not self._unconfirmed

    def get(self, path: ResourceType, namespace: str, name: str) -> Object | None:
        """Return an object from the cache, or None, and remember it for `confirm`."""
        obj = self._deps.reflectors[path.kind].store.get((namespace, name))
        if obj is not None:
            self._unconfirmed.append((path, obj))
        return obj

    async def confirm(self) -> None:
        """Check the cached reads against the API server.

        Raises:
            StaleCache: An object has changed or was deleted.
            ApiError: The API server did not respond.
        """
        get = live_getter(self._deps.kube)
        for path, cached in self._unconfirmed:
            current = await get(path, cached.namespace, cached.name)
            if current is None or current.resource_version != cached.resource_version:
                raise StaleCache(str(cached.key))
        self._unconfirmed.clear()
