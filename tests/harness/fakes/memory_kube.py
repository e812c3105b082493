"""The in-memory API server with a manual clock and fault injection."""

from __future__ import annotations

from collections.abc import AsyncGenerator, Callable, Mapping
from datetime import datetime, timedelta
from typing import Any

from freehold.api.resource import ResourceType
from freehold.kube.memory import MemoryApi
from freehold.kube.objects import Object, Page
from freehold.postgres.api.children import CNPG_DATABASES
from tests.harness.fakes.clock import START_TIME


def _is_cnpg(resource: Object) -> bool:
    return resource.raw.get("apiVersion") == CNPG_DATABASES.api_version


class MemoryKube(MemoryApi):
    """Kubernetes client backed by a dictionary.

    Attributes:
        writes: (verb, plural, name) of every successful write.
        before_request: Called with (verb, plural, name) before each request. It may raise or change `objects`.
        clock: The server's time.
    """

    def __init__(self) -> None:
        super().__init__()
        self.writes: list[tuple[str, str, str]] = []
        self.before_request: Callable[[str, str, str], None] = lambda _verb, _plural, _name: None
        self.clock = START_TIME

    @property
    def server_time(self) -> datetime:
        return self.clock

    def advance(self, time: timedelta) -> None:
        self.clock += time

    async def get(self, path: ResourceType, name: str, namespace: str | None = None) -> Object:
        self.before_request("get", path.plural, name)
        return await super().get(path, name, namespace)

    async def list(
        self, path: ResourceType, namespace: str | None = None, *, label_selector: str | None = None, **_: Any
    ) -> AsyncGenerator[Page, None]:
        self.before_request("list", path.plural, "")
        async for page in super().list(path, namespace, label_selector=label_selector):
            if path.plural == CNPG_DATABASES.plural:  # Snowflake's databases have the same plural
                is_cnpg = path == CNPG_DATABASES
                own = (each for each in page.objects if _is_cnpg(each) == is_cnpg)
                yield Page(tuple(own), page.resource_version)
            else:
                yield page

    async def create(
        self, path: ResourceType, body: Mapping[str, Any], namespace: str | None = None, **_: Any
    ) -> Object:
        self.before_request("create", path.plural, body["metadata"]["name"])
        return await super().create(path, body, namespace)

    async def replace(self, path: ResourceType, body: Mapping[str, Any], **_: Any) -> Object:
        self.before_request("replace", path.plural, body["metadata"]["name"])
        return await super().replace(path, body)

    async def delete(self, path: ResourceType, name: str, namespace: str | None = None, **preconditions: Any) -> None:
        self.before_request("delete", path.plural, name)
        await super().delete(path, name, namespace, **preconditions)

    def _before_write(self, verb: str, plural: str, name: str) -> None:
        self.writes.append((verb, plural, name))
