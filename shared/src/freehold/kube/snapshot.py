"""A read-only view of a cluster for commands that read the same objects many times."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import AsyncGenerator, Awaitable, Callable, Hashable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property, partial
from typing import Any, TypeVar

from freehold.api.resource import ResourceType
from freehold.kube.client import DEFAULT_PAGE_SIZE, KubeClient
from freehold.kube.errors import Forbidden, NotFound
from freehold.kube.objects import NAMESPACES, Object, Page

T = TypeVar("T")

MAX_SINGLE_READS = 20
"""Requests for one custom resource type in one namespace after which all of its objects are listed instead."""


@dataclass(frozen=True)
class _Listing:
    """All objects of one type in one namespace, by name."""

    objects: Mapping[str, Object]

    @cached_property
    def by_selector(self) -> Mapping[str, Sequence[Object]]:
        """The objects that match each selector of the form `label=value`."""
        index: dict[str, list[Object]] = {}
        for each in self.objects.values():
            for label, value in each.labels.items():
                index.setdefault(f"{label}={value}", []).append(each)
        return index


class ClusterSnapshot(KubeClient):
    """Sends each GET and LIST at most once, and repeats its result or error. It has no connection for writes.

    The results are from different times, so they must not justify a write. A namespace that does not exist is empty,
    even if the user may not read it.
    """

    def __init__(self, kube: KubeClient) -> None:
        self._kube = kube
        self._results: dict[Hashable, asyncio.Future[Any]] = {}
        self._requests: Counter[tuple[ResourceType, str]] = Counter()

    @property
    def server_time(self) -> datetime:
        return self._kube.server_time

    async def get(self, path: ResourceType, name: str, namespace: str | None = None) -> Object:
        """Read an object. See `KubeClient.get`."""
        scope = path, namespace or ""

        async def read() -> Object | None:
            if listing := await self._listing_if_cheaper(*scope):
                return listing.objects.get(name)
            with suppress(NotFound):
                return await self._unless_absent(namespace, self._kube.get(path, name, namespace))
            return None

        if found := await self._once(("get", scope, name), read):
            return found
        raise NotFound(404, "NotFound", f'{path.plural} "{name}" not found')

    async def list(
        self,
        path: ResourceType,
        namespace: str | None = None,
        *,
        label_selector: str | None = None,
        field_selector: str | None = None,
        limit: int = DEFAULT_PAGE_SIZE,  # noqa: ARG002  # overrides the base class
    ) -> AsyncGenerator[Page, None]:
        """Yield all matching objects as one page, from which no watch can start."""
        scope = path, namespace or ""

        async def read() -> Sequence[Object]:
            indexed = label_selector and not field_selector and _is_equality(label_selector)
            if indexed and (listing := await self._listing_if_cheaper(*scope)):
                return listing.by_selector.get(label_selector or "", ())
            request = self._kube.list_all(path, namespace, label_selector=label_selector, field_selector=field_selector)
            return await self._unless_absent(namespace, request) or ()

        yield Page(tuple(await self._once(("list", scope, label_selector, field_selector), read)), "")

    async def _listing_if_cheaper(self, path: ResourceType, namespace: str) -> _Listing | None:
        """Count a request. Return the listing that serves it, or None if it is to be sent by itself."""
        self._requests[path, namespace] += 1
        # Listing a built-in type would read unrelated Secrets.
        if not path.group or self._requests[path, namespace] <= MAX_SINGLE_READS:
            return None
        return await self._once((path, namespace), partial(self._read_listing, path, namespace))

    async def _read_listing(self, path: ResourceType, namespace: str) -> _Listing | None:
        try:
            return _Listing({each.name: each for each in await self.list_all(path, namespace or None)})
        except Forbidden:
            return None

    async def _unless_absent(self, namespace: str | None, request: Awaitable[T]) -> T | None:
        """Return the result of a request, or None if it is forbidden in a namespace that does not exist."""
        try:
            return await request
        except Forbidden:
            try:
                with suppress(Forbidden):
                    if namespace:
                        await self.get(NAMESPACES, namespace)
            except NotFound:
                return None
            raise

    async def _once(self, key: Hashable, read: Callable[[], Awaitable[T]]) -> T:
        if key not in self._results:
            self._results[key] = asyncio.ensure_future(read())
        result: T = await asyncio.shield(self._results[key])
        return result


def _is_equality(selector: str) -> bool:
    return selector.count("=") == 1 and not set(selector) & set(" ,!")
