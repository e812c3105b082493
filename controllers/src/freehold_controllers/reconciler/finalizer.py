"""Finalizers that protect a resource until its object and claims are cleaned up, and a Secret while it is in use."""

from __future__ import annotations

from collections.abc import Sequence

from freehold.kinds.resource import GroupResource
from freehold.kube.client import Kube
from freehold.kube.objects import Object

FINALIZER = "freehold.dev/claim"
"""Finalizer on Freehold's own resources."""

IN_USE = "freehold.dev/in-use"
"""Finalizer on Secrets and RoleBindings that Freehold depends on."""


async def add(kube: Kube, path: GroupResource, found: Object, manager: str, finalizer: str = FINALIZER) -> Object:
    """Add a finalizer if it is missing, and return the updated object.

    Raises:
        Conflict: The object has changed since it was read.
        Invalid: The object is already being deleted.
    """
    if finalizer in found.finalizers:
        return found
    return await _write(kube, path, found, (*found.finalizers, finalizer), manager)


async def remove(kube: Kube, path: GroupResource, found: Object, manager: str, finalizer: str = FINALIZER) -> Object:
    """Remove a finalizer if it is present, and return the updated object.

    Raises:
        Conflict: The object has changed since it was read.
    """
    if finalizer not in found.finalizers:
        return found
    return await _write(kube, path, found, [each for each in found.finalizers if each != finalizer], manager)


async def _write(kube: Kube, path: GroupResource, found: Object, finalizers: Sequence[str], manager: str) -> Object:
    metadata = {"finalizers": list(finalizers), "resourceVersion": found.resource_version}
    return await kube.patch(path, found.name, found.namespace, {"metadata": metadata}, field_manager=manager)
