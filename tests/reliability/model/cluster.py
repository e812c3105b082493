"""An in-memory API server with change notifications, and caches that are never stale."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from freehold.api.resource import ResourceType
from freehold.kube.informer import Reflector
from freehold.kube.memory import deep_copy
from freehold.kube.objects import Object
from tests.harness.fakes.reconciler import CrashingKube
from tests.reliability.model.faults import FaultInjector


class NotifyingApi(CrashingKube):
    """An API server that calls `on_change` with the old and new object on every write."""

    def __init__(self) -> None:
        super().__init__(FaultInjector())
        self.on_change: Callable[[Object | None, Object | None], None] = lambda _before, _after: None

    def copy_from(self, other: NotifyingApi) -> None:
        """Replace the objects and the time with those of another server."""
        self.objects.clear()
        self.objects.update(deep_copy(other.objects))
        self.clock, self._versions = other.clock, other._versions

    def _store(self, path: ResourceType, body: dict[str, Any]) -> Object:
        metadata = body["metadata"]
        before = self.objects.get((path.plural, metadata.get("namespace", ""), metadata["name"]))
        after = super()._store(path, body)
        self.on_change(Object(deep_copy(before)) if before else None, after)
        return after

    async def delete(self, path: ResourceType, name: str, namespace: str | None = None, **preconditions: Any) -> None:
        key = (path.plural, namespace or "", name)
        before = self.objects.get(key)
        try:
            await super().delete(path, name, namespace, **preconditions)
        finally:
            if before and key not in self.objects:
                self.on_change(Object(before), None)


class FreshCache(Reflector):
    """A cache that reads directly from the API server's store."""

    def __init__(self, kube: NotifyingApi, path: ResourceType) -> None:
        super().__init__(kube, path)
        self._live = kube.objects
        self._plural = path.plural

    @property
    def store(self) -> Mapping[tuple[str, str], Object]:
        return {
            (namespace, name): Object(body)
            for (plural, namespace, name), body in self._live.items()
            if plural == self._plural
        }
