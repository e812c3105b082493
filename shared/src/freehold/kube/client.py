"""A small Kubernetes client that works with any resource type."""

from __future__ import annotations

import dataclasses
from collections.abc import AsyncGenerator, Mapping, Sequence
from contextlib import suppress
from typing import Any, ClassVar

import aiohttp
import orjson

from freehold.api.resource import ResourceType
from freehold.kube.errors import NotFound, NotServed, error_from_response
from freehold.kube.objects import Object, Page, WatchEvent
from freehold.kube.transport import Body, Query, Transport, build_url

DEFAULT_PAGE_SIZE = 500

MAX_PAGE_BYTES = 2**21
"""Maximum size of a page that has several objects. A decoded page takes up to twenty times as much memory."""

_MAX_EVENT_BYTES = 2**22
"""Maximum size of a watch event. etcd stores objects of up to 1.5 MiB."""

WATCH_IDLE_TIMEOUT_SECONDS = 90.0
"""Time without data after which a watch is considered dead."""

_METADATA_ONLY = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1, application/json"


class _PageTooLarge(Exception):
    """The page was not read. Request it again with the new limit."""


class _PageReader:
    """Reads the pages of one list, and adapts `limit` to the size of the objects. The API has no limit in bytes."""

    def __init__(self, limit: int) -> None:
        self.limit = self._max_limit = limit

    async def read(self, response: aiohttp.ClientResponse) -> bytes:
        chunks, size = [], 0
        async for chunk in response.content.iter_any():
            chunks.append(chunk)
            size += len(chunk)
            if size > MAX_PAGE_BYTES and self.limit > 1:
                self.limit = max(self.limit // 8, 1)
                response.close()
                raise _PageTooLarge
        if size < MAX_PAGE_BYTES // 3:
            self.limit = min(self.limit * 2, self._max_limit)
        return b"".join(chunks)


class KubeClient(Transport):
    """Client for one API server. Failed requests raise a subclass of `ApiError`."""

    is_persistent: ClassVar[bool] = True
    """False if writes stay in memory, as in a dry run."""

    async def get(self, path: ResourceType, name: str, namespace: str | None = None) -> Object:
        """Read an object. Raise NotFound if it does not exist, or NotServed if its type is not served."""
        return Object(await self._call("GET", path, namespace, name))

    async def is_deleting(self, path: ResourceType, name: str) -> bool:
        """Return True if a cluster-scoped object is being deleted. Only its metadata is read. See `get` for errors."""
        return Object(await self._call("GET", path, None, name, accept=_METADATA_ONLY)).deleting

    async def served_kinds(self, path: ResourceType) -> frozenset[str]:
        """Return the kinds that are served in the API group and version of `path`. Every user may ask for them."""
        try:
            discovered = await self._call("GET", dataclasses.replace(path, plural=""), None)
        except (NotFound, NotServed):
            return frozenset()
        return frozenset(resource["kind"] for resource in discovered["resources"])

    async def find_type(self, group: str, kind: str) -> ResourceType | None:
        """Return the type of a kind in the most preferred version that has it, or None if it is not served."""
        with suppress(NotFound, NotServed):
            versions = ["v1"]
            if group:
                described = await self._call("GET", ResourceType(group, "", "", kind), None)
                versions = [version["version"] for version in described["versions"]]
            for version in versions:
                discovered = await self._call("GET", ResourceType(group, version, "", kind), None)
                for resource in discovered["resources"]:
                    if resource["kind"] == kind and "/" not in resource["name"]:
                        return ResourceType(group, version, resource["name"], kind, resource["namespaced"])
        return None

    async def list(
        self,
        path: ResourceType,
        namespace: str | None = None,
        *,
        label_selector: str | None = None,
        field_selector: str | None = None,
        limit: int = DEFAULT_PAGE_SIZE,
    ) -> AsyncGenerator[Page, None]:
        """Yield the pages of a consistent list, of all namespaces by default. After `Gone`, restart the list.

        A page has fewer than `limit` objects if it would exceed `MAX_PAGE_BYTES`.
        """
        query = {"labelSelector": label_selector, "fieldSelector": field_selector}
        reader = _PageReader(limit)
        token: str | None = None
        while token != "":
            query |= {"limit": str(reader.limit), "continue": token}
            try:
                response = await self._call("GET", path, namespace, query=query, read=reader.read)
            except _PageTooLarge:
                continue
            metadata = response["metadata"]
            # Items of built-in types lack apiVersion and kind. Pop them so that they are freed with the caller's page.
            type_meta = {"apiVersion": path.api_version, "kind": path.kind}
            yield Page(
                tuple(Object(type_meta | item) for item in response.pop("items") or ()), metadata["resourceVersion"]
            )
            token = metadata.get("continue") or ""

    async def list_all(
        self,
        path: ResourceType,
        namespace: str | None = None,
        *,
        label_selector: str | None = None,
        field_selector: str | None = None,
    ) -> Sequence[Object]:
        """Return the objects of all pages. See `list` for arguments and errors."""
        pages = self.list(path, namespace, label_selector=label_selector, field_selector=field_selector)
        return [each async for page in pages for each in page.objects]

    async def create(
        self,
        path: ResourceType,
        body: Mapping[str, Any],
        namespace: str | None = None,
        *,
        dry_run: bool = False,
        field_manager: str | None = None,
        strict: bool = False,
    ) -> Object:
        """Create an object, or raise AlreadyExists. With `strict`, an unknown field is rejected and not dropped."""
        query = {
            "dryRun": "All" if dry_run else None,
            "fieldManager": field_manager,
            "fieldValidation": "Strict" if strict else None,
        }
        return Object(await self._call("POST", path, namespace, query=query, body=body))

    async def replace(self, path: ResourceType, body: Mapping[str, Any], *, field_manager: str | None = None) -> Object:
        """Replace an object, or raise Conflict if it changed. The body must have the resourceVersion that was read."""
        metadata = body["metadata"]
        if not metadata.get("resourceVersion"):
            raise ValueError("metadata.resourceVersion is required to replace an object")
        query = {"fieldManager": field_manager}
        return Object(
            await self._call("PUT", path, metadata.get("namespace"), metadata["name"], query=query, body=body)
        )

    async def apply(
        self,
        path: ResourceType,
        name: str,
        namespace: str | None,
        body: Mapping[str, Any],
        *,
        field_manager: str,
        force: bool = True,
        subresource: str | None = None,
        dry_run: bool = False,
    ) -> Object:
        """Set exactly these fields by server-side apply. Without `force`, another manager's field raises Conflict."""
        query = {
            "fieldManager": field_manager,
            "force": "true" if force else None,
            "dryRun": "All" if dry_run else None,
        }
        return await self._patch(path, name, namespace, body, "application/apply-patch+yaml", subresource, query)

    async def patch(
        self,
        path: ResourceType,
        name: str,
        namespace: str | None,
        body: Body,
        *,
        subresource: str | None = None,
        field_manager: str | None = None,
        strict: bool = False,
    ) -> Object:
        """Update an object with a JSON merge patch. With `strict`, an unknown field is rejected and not dropped."""
        query = {"fieldManager": field_manager, "fieldValidation": "Strict" if strict else None}
        return await self._patch(path, name, namespace, body, "application/merge-patch+json", subresource, query)

    async def delete(
        self,
        path: ResourceType,
        name: str,
        namespace: str | None = None,
        *,
        uid: str | None = None,
        resource_version: str | None = None,
        dry_run: bool = False,
    ) -> None:
        """Request a deletion, which finalizers may delay. Raise Conflict if `uid` or `resource_version` differs.

        The dependents are deleted too, as with kubectl. By default, a Job would leave its Pods.
        """
        preconditions = {"uid": uid, "resourceVersion": resource_version}
        body = {
            "apiVersion": "v1",
            "kind": "DeleteOptions",
            "preconditions": {key: value for key, value in preconditions.items() if value is not None},
            "propagationPolicy": "Background",
            **({"dryRun": ["All"]} if dry_run else {}),
        }
        await self._call("DELETE", path, namespace, name, body=body)

    async def watch(
        self,
        path: ResourceType,
        namespace: str | None = None,
        *,
        resource_version: str,
        label_selector: str | None = None,
        field_selector: str | None = None,
        timeout: float = 300.0,
        idle_timeout: float = WATCH_IDLE_TIMEOUT_SECONDS,
    ) -> AsyncGenerator[WatchEvent, None]:
        """Yield events, including bookmarks, until the server ends the watch after `timeout` seconds. Never retries.

        Raises:
            Gone: The resourceVersion is too old. List again.
            Unavailable: The connection was lost, was silent for `idle_timeout` seconds or delivered a truncated event.
        """
        query = {
            "watch": "true",
            "allowWatchBookmarks": "true",
            "resourceVersion": resource_version,
            "timeoutSeconds": str(round(timeout)),
            "labelSelector": label_selector,
            "fieldSelector": field_selector,
        }
        client_timeout = aiohttp.ClientTimeout(sock_connect=self._timeout.total, sock_read=idle_timeout)
        request = self._send("GET", path, build_url(path, namespace), query, timeout=client_timeout)
        async with request as response:
            while line := await response.content.readline(max_line_length=_MAX_EVENT_BYTES):
                yield _parse_event(line)
                # An idle watch must not keep its last event.
                del line

    async def _patch(
        self,
        path: ResourceType,
        name: str,
        namespace: str | None,
        body: Body,
        content_type: str,
        subresource: str | None,
        query: Query,
    ) -> Object:
        return Object(
            await self._call(
                "PATCH", path, namespace, name, subresource, query=query, body=body, content_type=content_type
            )
        )


def _parse_event(line: bytes) -> WatchEvent:
    event = orjson.loads(line)
    if event["type"] == "ERROR":
        raise error_from_response(event["object"].get("code") or 500, orjson.dumps(event["object"]))
    return WatchEvent(event["type"], Object(event["object"]))
