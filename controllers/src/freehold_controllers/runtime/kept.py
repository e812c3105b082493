"""What live copies keep of an object: only what is read. Such a copy is never to be written back as a whole. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from freehold.kinds.resource import FREEHOLD_GROUP
from freehold.kube.objects import Object

_METADATA = (
    *("name", "namespace", "uid", "generation", "resourceVersion"),
    *("creationTimestamp", "deletionTimestamp", "finalizers"),
)


def ours(entries: Mapping[str, str]) -> dict[str, str]:
    """Those labels or annotations that are Freehold's."""
    return {key: value for key, value in entries.items() if key.startswith(f"{FREEHOLD_GROUP}/")}


def content(received: Object) -> Object:
    """All but the metadata of others: their labels and annotations, owner references, managed fields."""
    return Object(
        {**received.raw, **_head(received, labels=ours(received.labels), annotations=ours(received.annotations))}
    )


def referent(received: Object) -> Object:
    """Of a resource that another controller reconciles: of its status only where it lives and how it is."""
    return Object({**content(received).raw, "status": _only(received.status, "account", "conditions")})


def claim(received: Object) -> Object:
    """Of a Claim, whose label and annotation only repeat its spec."""
    return Object({**_head(received), "spec": received.spec})


def namespace(received: Object) -> Object:
    """Of a Namespace, which a ProviderConfig may select by any label."""
    return Object(_head(received, labels=received.labels))


def definition(received: Object) -> Object:
    """Of a CustomResourceDefinition, whose schema may take megabytes: whether it is served, or being deleted."""
    versions = [_only(each, "name", "served") for each in received.spec.get("versions") or ()]
    return Object({**_head(received), "spec": {"versions": versions}, "status": _only(received.status, "conditions")})


def _head(received: Object, **further: Mapping[str, str]) -> dict[str, Any]:
    metadata = _only(received.metadata, *_METADATA) | {name: value for name, value in further.items() if value}
    return {**_only(received.raw, "apiVersion", "kind"), "metadata": metadata}


def _only(fields: Mapping[str, Any], *names: str) -> dict[str, Any]:
    return {name: fields[name] for name in names if name in fields}
