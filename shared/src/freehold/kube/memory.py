"""An in-memory Kubernetes API with optimistic concurrency, status and finalizers. It validates nothing."""

from __future__ import annotations

import itertools
import pickle
from collections.abc import AsyncGenerator, Callable, Mapping
from datetime import datetime
from typing import Any, Self, TypeVar

from freehold.api.resource import ResourceType
from freehold.base.clock import utc_now
from freehold.kube.client import KubeClient
from freehold.kube.errors import AlreadyExists, Conflict, NotFound
from freehold.kube.objects import Object, Page

StorageKey = tuple[str, str, str]
"""Plural, namespace, name."""

T = TypeVar("T")


def deep_copy(value: T) -> T:
    """Return a deep copy of plain data, several times faster than `copy.deepcopy`."""
    copy: T = pickle.loads(pickle.dumps(value))  # noqa: S301  # trusted input
    return copy


def _matches_selector(selector: str | None, labels: Mapping[str, str]) -> bool:
    """Match a selector of the form `label=value` or `!label`."""
    if not selector:
        return True
    label, _, value = selector.partition("=")
    return label[1:] not in labels if label.startswith("!") else labels.get(label) == value


class MemoryApi(KubeClient):
    """Kubernetes client backed by a dictionary.

    Attributes:
        watcher: Called with the old and the new object after each change. None means that it does not exist.
    """

    def __init__(self) -> None:
        self.objects: dict[StorageKey, dict[str, Any]] = {}
        self.watcher: Callable[[Object | None, Object | None], None] | None = None
        self._versions = itertools.count(1)

    @property
    def server_time(self) -> datetime:
        return utc_now()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        """There is nothing to close."""

    def put(self, path: ResourceType, name: str, namespace: str = "", **parts: Any) -> Object:
        """Store an object directly, as an external change."""
        metadata = {"name": name, **({"namespace": namespace} if namespace else {}), **parts.pop("metadata", {})}
        body = {"apiVersion": path.api_version, "kind": path.kind, "metadata": metadata, **parts}
        return self._store(path, body)

    def remove(self, path: ResourceType, name: str, namespace: str = "") -> None:
        removed = self.objects.pop((path.plural, namespace, name))
        if self.watcher:
            self.watcher(Object(removed), None)

    async def is_deleting(self, path: ResourceType, name: str) -> bool:
        return (await self.get(path, name)).deleting

    async def get(self, path: ResourceType, name: str, namespace: str | None = None) -> Object:
        return Object(deep_copy(self._find(path, namespace, name)))

    async def list(
        self, path: ResourceType, namespace: str | None = None, *, label_selector: str | None = None, **_: Any
    ) -> AsyncGenerator[Page, None]:
        items = [
            Object(deep_copy(body))
            for (plural, object_namespace, _), body in self.objects.items()
            if plural == path.plural
            and namespace in (None, object_namespace)
            and _matches_selector(label_selector, body["metadata"].get("labels") or {})
        ]
        yield Page(tuple(items), "1")

    async def create(
        self, path: ResourceType, body: Mapping[str, Any], namespace: str | None = None, **_: Any
    ) -> Object:
        name = body["metadata"]["name"]
        if (path.plural, namespace or "", name) in self.objects:
            raise AlreadyExists(409, "AlreadyExists", f"{path.plural} {name!r} already exists")
        self._before_write("create", path.plural, name)
        metadata = {**body["metadata"], "namespace": namespace} if namespace else body["metadata"]
        return self._store(path, deep_copy({**body, "metadata": metadata}))

    async def replace(self, path: ResourceType, body: Mapping[str, Any], **_: Any) -> Object:
        metadata = body["metadata"]
        stored = self._find_unmodified(path, metadata.get("namespace"), metadata["name"], body)
        self._before_write("replace", path.plural, metadata["name"])
        preserved = {key: stored["metadata"][key] for key in ("uid", "creationTimestamp")}
        return self._store(path, {**deep_copy(dict(body)), "metadata": {**metadata, **preserved}})

    async def delete(
        self,
        path: ResourceType,
        name: str,
        namespace: str | None = None,
        *,
        uid: str | None = None,
        resource_version: str | None = None,
    ) -> None:
        metadata = self._find(path, namespace, name)["metadata"]
        if uid not in (None, metadata["uid"]) or resource_version not in (None, metadata["resourceVersion"]):
            raise Conflict(409, "Conflict", "a precondition failed")
        self._before_write("delete", path.plural, name)
        self.remove(path, name, namespace or "")

    async def apply(
        self, path: ResourceType, name: str, namespace: str | None, body: Mapping[str, Any], **_: Any
    ) -> Object:
        """Replace the status. Other fields are ignored."""
        existing = self._find_unmodified(path, namespace, name, body)
        return self._store(path, {**existing, "status": dict(body["status"])})

    async def patch(
        self,
        path: ResourceType,
        name: str,
        namespace: str | None,
        body: Any,
        *,
        subresource: str | None = None,
        **_: Any,
    ) -> Object:
        """Merge the status, or the finalizers and annotations. Other fields are ignored."""
        stored = self._find_unmodified(path, namespace, name, body)
        if subresource:
            return self._store(path, {**stored, "status": {**stored.get("status", {}), **body["status"]}})
        metadata = {**stored["metadata"], "finalizers": body["metadata"]["finalizers"]}
        if annotations := body["metadata"].get("annotations"):
            metadata["annotations"] = {**metadata.get("annotations", {}), **annotations}
        changed = self._store(path, {**stored, "metadata": metadata})
        if changed.deleting and not changed.finalizers:
            self.remove(path, name, namespace or "")
        return changed

    def _before_write(self, verb: str, plural: str, name: str) -> None:
        """Do nothing. A subclass can record each create, replace and delete that is accepted."""

    def _find(self, path: ResourceType, namespace: str | None, name: str) -> dict[str, Any]:
        try:
            return self.objects[path.plural, namespace or "", name]
        except KeyError:
            raise NotFound(404, "NotFound", f"{path.plural} {name!r} not found") from None

    def _find_unmodified(
        self, path: ResourceType, namespace: str | None, name: str, written: Mapping[str, Any]
    ) -> dict[str, Any]:
        """Return the stored object, or raise Conflict if its resourceVersion differs from that of `written`."""
        stored = self._find(path, namespace, name)
        if stored["metadata"]["resourceVersion"] != written["metadata"]["resourceVersion"]:
            raise Conflict(409, "Conflict", f"{name} has been modified")
        return stored

    def _store(self, path: ResourceType, body: dict[str, Any]) -> Object:
        version = str(next(self._versions))
        now = self.server_time.isoformat(timespec="seconds").replace("+00:00", "Z")
        metadata = {"uid": f"uid-{version}", "creationTimestamp": now, **body["metadata"], "resourceVersion": version}
        stored = {**body, "metadata": metadata}
        key = path.plural, metadata.get("namespace", ""), metadata["name"]
        before, self.objects[key] = self.objects.get(key), stored
        if self.watcher:
            self.watcher(Object(before) if before else None, Object(deep_copy(stored)))
        return Object(deep_copy(stored))
