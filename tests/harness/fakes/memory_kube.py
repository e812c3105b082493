"""In-memory API server with optimistic concurrency and fault injection."""

from __future__ import annotations

import itertools
import pickle
from collections.abc import AsyncGenerator, Callable, Mapping
from datetime import UTC, datetime, timedelta
from typing import Any, Self, TypeVar

from freehold.api.resource import ResourceType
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


class MemoryKube(KubeClient):
    """Kubernetes client backed by a dictionary.

    Attributes:
        writes: (verb, plural, name) of every successful write.
        before_request: Called with (verb, plural, name) before each request. It may raise or change `objects`.
        clock: The server's time.
    """

    def __init__(self) -> None:
        self.objects: dict[StorageKey, dict[str, Any]] = {}
        self.writes: list[tuple[str, str, str]] = []
        self.before_request: Callable[[str, str, str], None] = lambda _verb, _plural, _name: None
        self.clock = datetime(2026, 11, 30, 12, tzinfo=UTC)
        self._versions = itertools.count(1)

    @property
    def server_time(self) -> datetime:
        return self.clock

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        """There is nothing to close."""

    def advance(self, time: timedelta) -> None:
        self.clock += time

    def put(self, path: ResourceType, name: str, namespace: str = "", **parts: Any) -> Object:
        """Store an object directly, as an external change."""
        metadata = {"name": name, **({"namespace": namespace} if namespace else {}), **parts.pop("metadata", {})}
        body = {"apiVersion": path.api_version, "kind": path.kind, "metadata": metadata, **parts}
        return self._store(path, body)

    def remove(self, path: ResourceType, name: str, namespace: str = "") -> None:
        del self.objects[path.plural, namespace, name]

    async def is_deleting(self, path: ResourceType, name: str) -> bool:
        return (await self.get(path, name)).deleting

    async def get(self, path: ResourceType, name: str, namespace: str | None = None) -> Object:
        self.before_request("get", path.plural, name)
        return Object(deep_copy(self._find(path, namespace, name)))

    async def list(
        self, path: ResourceType, namespace: str | None = None, *, label_selector: str | None = None, **_: Any
    ) -> AsyncGenerator[Page, None]:
        self.before_request("list", path.plural, "")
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
        self.before_request("create", path.plural, name)
        if (path.plural, namespace or "", name) in self.objects:
            raise AlreadyExists(409, "AlreadyExists", f"{path.plural} {name!r} already exists")
        self.writes.append(("create", path.plural, name))
        metadata = {**body["metadata"], "namespace": namespace} if namespace else body["metadata"]
        return self._store(path, deep_copy({**body, "metadata": metadata}))

    async def replace(self, path: ResourceType, body: Mapping[str, Any], **_: Any) -> Object:
        metadata = body["metadata"]
        self.before_request("replace", path.plural, metadata["name"])
        stored = self._find_unmodified(path, metadata.get("namespace"), metadata["name"], body)
        self.writes.append(("replace", path.plural, metadata["name"]))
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
        self.before_request("delete", path.plural, name)
        metadata = self._find(path, namespace, name)["metadata"]
        if uid not in (None, metadata["uid"]) or resource_version not in (None, metadata["resourceVersion"]):
            raise Conflict(409, "Conflict", "a precondition failed")
        self.writes.append(("delete", path.plural, name))
        del self.objects[path.plural, namespace or "", name]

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
        now = self.clock.isoformat(timespec="seconds").replace("+00:00", "Z")
        metadata = {"uid": f"uid-{version}", "creationTimestamp": now, **body["metadata"], "resourceVersion": version}
        stored = {**body, "metadata": metadata}
        self.objects[path.plural, metadata.get("namespace", ""), metadata["name"]] = stored
        return Object(deep_copy(stored))
