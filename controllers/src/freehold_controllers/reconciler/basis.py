"""What a pass rests on. Live copies are enough to find that there is nothing to do, as nearly every resync does; before
anything is done, the API server must confirm them, since a watch may be behind by any time."""

from __future__ import annotations

from freehold.kinds.resource import GroupResource
from freehold.kube.objects import Object
from freehold.resolve import live
from freehold_controllers.reconciler.services import Services


class Outdated(Exception):
    """A live copy was behind. Nothing was done by it: the pass begins anew, from live reads."""


class Basis:
    """The resource and claims that one pass has taken from live copies; none where it reads them live."""

    def __init__(self, services: Services) -> None:
        self._services = services
        self._unconfirmed: list[tuple[GroupResource, Object]] = []

    @property
    def confirmed(self) -> bool:
        """Whether all is as good as read live."""
        return not self._unconfirmed

    def copy(self, path: GroupResource, namespace: str, name: str) -> Object | None:
        """The live copy of an object, if there is one; the pass rests on it from now on."""
        found = self._services.reflectors[path.kind].store.get((namespace, name))
        if found is not None:
            self._unconfirmed.append((path, found))
        return found

    async def confirm(self) -> None:
        """Read live what was taken from copies.

        Raises:
            Outdated: any of it has changed, or is gone.
            ApiError: there is no answer.
        """
        get = live(self._services.kube)
        for path, copy in self._unconfirmed:
            found = await get(path, copy.namespace, copy.name)
            if found is None or found.resource_version != copy.resource_version:
                raise Outdated(str(copy.key))
        self._unconfirmed.clear()
