"""The interface for reading one resource. Its users do not have to import the HTTP client."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import TYPE_CHECKING

from freehold.api.resource import ResourceType
from freehold.kube.errors import NotFound, NotServed
from freehold.kube.objects import Object

if TYPE_CHECKING:
    from freehold.kube.client import KubeClient

ResourceGetter = Callable[[ResourceType, str, str], Awaitable[Object | None]]
"""Reads a resource by type, namespace and name. Returns None if it does not exist and raises `ApiError` on failure."""


def live_getter(kube: KubeClient) -> ResourceGetter:
    """Return a getter that reads directly from the API server."""

    async def get(path: ResourceType, namespace: str, name: str) -> Object | None:
        try:
            return await kube.get(path, name, namespace)
        except NotFound:
            return None

    return get


async def get_if_served(get: ResourceGetter, path: ResourceType, namespace: str, name: str) -> Object | None:
    """Return an object, or None if it or its CRD is missing. None does not prove that the object was deleted."""
    try:
        return await get(path, namespace, name)
    except NotServed:
        return None
