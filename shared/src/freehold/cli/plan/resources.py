from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from freehold.claims import Holder
from freehold.cli.manifests import manifest_namespace
from freehold.kinds.resource import ResourceType
from freehold.kinds.resources import DECLARED_KINDS
from freehold.kube.objects import Key, Object
from freehold.resolve import ResourceGetter


def overlay_manifests(get: ResourceGetter, manifests: Mapping[Key, Object]) -> ResourceGetter:
    """Wrap `get` so that the manifests take precedence over stored resources."""

    async def get_overlaid(path: ResourceType, namespace: str, name: str) -> Object | None:
        return manifests.get(Key(path.kind, namespace, name)) or await get(path, namespace, name)

    return get_overlaid


def apply_manifest(manifest: Mapping[str, Any], stored: Object | None) -> Object:
    """Return the resource as it would be after applying the manifest. Existing annotations are preserved."""
    key = {"name": manifest["metadata"]["name"], "namespace": manifest_namespace(manifest)}
    stored_metadata = stored.metadata if stored else {}
    annotations = {**(stored_metadata.get("annotations") or {}), **(manifest["metadata"].get("annotations") or {})}
    metadata = {**stored_metadata, **manifest["metadata"], **key, "annotations": annotations}
    return Object({**manifest, "metadata": metadata, "status": stored.status if stored else {}})


def resource_holder(resource: Object) -> Holder:
    """Return the claim holder that represents a resource."""
    group = DECLARED_KINDS[resource.kind].resource.path.group
    return Holder(group=group, kind=resource.kind, namespace=resource.namespace, name=resource.name, uid=resource.uid)
