from __future__ import annotations

from freehold.kinds.resource import GroupResource
from freehold.kube.objects import Object
from freehold.resolve import live
from freehold_controllers.reconciler.services import Services


class Outdated(Exception):
    """A cached read was stale. Nothing was written, and the reconcile restarts with live reads."""


class Basis:
    """The resource and claims that one reconcile has read from the informer cache.

    The cache is enough to find that nothing needs to change, as most resyncs do. It can lag by any amount, so the reads
    are confirmed with the API server before any write.
    """

    def __init__(self, services: Services) -> None:
        self._services = services
        self._unconfirmed: list[tuple[GroupResource, Object]] = []

    @property
    def confirmed(self) -> bool:
        """True if no cached read still needs confirmation."""
        return not self._unconfirmed

    def copy(self, path: GroupResource, namespace: str, name: str) -> Object | None:
        """Return an object from the cache, or None, and remember it for `confirm`."""
        found = self._services.reflectors[path.kind].store.get((namespace, name))
        if found is not None:
            self._unconfirmed.append((path, found))
        return found

    async def confirm(self) -> None:
        """Check the cached reads against the API server.

        Raises:
            StaleCache: An object has changed or was deleted.
            ApiError: The API server did not respond.
        """
        get = live(self._services.kube)
        for path, copy in self._unconfirmed:
            found = await get(path, copy.namespace, copy.name)
            if found is None or found.resource_version != copy.resource_version:
                raise Outdated(str(copy.key))
        self._unconfirmed.clear()
