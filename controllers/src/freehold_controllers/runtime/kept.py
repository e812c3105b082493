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
    """Return only Freehold's labels or annotations."""
    return {key: value for key, value in entries.items() if key.startswith(f"{FREEHOLD_GROUP}/")}


def content(received: Object) -> Object:
    """Drop foreign labels and annotations, owner references and managed fields."""
    return Object(
        {**received.raw, **_head(received, labels=ours(received.labels), annotations=ours(received.annotations))}
    )


def referent(received: Object) -> Object:
    """Trim a resource that another controller reconciles. Only the account and conditions remain in its status."""
    return Object({**content(received).raw, "status": _only(received.status, "account", "conditions")})


def claim(received: Object) -> Object:
    """Trim a Claim to its spec. Its label and annotation only repeat the spec."""
    return Object({**_head(received), "spec": received.spec})


def namespace(received: Object) -> Object:
    """Trim a Namespace but keep all labels, because a ProviderConfig may select by any of them."""
    return Object(_head(received, labels=received.labels))


def definition(received: Object) -> Object:
    """Trim a CRD, whose schema may take megabytes, to the fields that show whether it is served or being deleted."""
    versions = [_only(each, "name", "served") for each in received.spec.get("versions") or ()]
    return Object({**_head(received), "spec": {"versions": versions}, "status": _only(received.status, "conditions")})


def _head(received: Object, **further: Mapping[str, str]) -> dict[str, Any]:
    metadata = _only(received.metadata, *_METADATA) | {name: value for name, value in further.items() if value}
    return {**_only(received.raw, "apiVersion", "kind"), "metadata": metadata}


def _only(fields: Mapping[str, Any], *names: str) -> dict[str, Any]:
    return {name: fields[name] for name in names if name in fields}
