from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from freehold.kinds.resource import FREEHOLD_GROUP
from freehold.kube.objects import Object

_CACHED_METADATA = (
    *("name", "namespace", "uid", "generation", "resourceVersion"),
    *("creationTimestamp", "deletionTimestamp", "finalizers"),
)


def freehold_entries(entries: Mapping[str, str]) -> dict[str, str]:
    """Return only Freehold's labels or annotations."""
    return {key: value for key, value in entries.items() if key.startswith(f"{FREEHOLD_GROUP}/")}


def trim_metadata(obj: Object) -> Object:
    """Drop foreign labels and annotations, owner references and managed fields."""
    return Object(
        {
            **obj.raw,
            **_trimmed_header(obj, labels=freehold_entries(obj.labels), annotations=freehold_entries(obj.annotations)),
        }
    )


def trim_dependency(obj: Object) -> Object:
    """Trim a resource that another controller reconciles. Only the account and conditions remain in its status."""
    return Object({**trim_metadata(obj).raw, "status": _pick(obj.status, "account", "conditions")})


def trim_claim(obj: Object) -> Object:
    """Trim a Claim to its spec. Its label and annotation only repeat the spec."""
    return Object({**_trimmed_header(obj), "spec": obj.spec})


def trim_namespace(obj: Object) -> Object:
    """Trim a Namespace but keep all labels, because a ProviderConfig may select by any of them."""
    return Object(_trimmed_header(obj, labels=obj.labels))


def trim_crd(obj: Object) -> Object:
    """Trim a CRD, whose schema may take megabytes, to the fields that show whether it is served or being deleted."""
    versions = [_pick(each, "name", "served") for each in obj.spec.get("versions") or ()]
    return Object({**_trimmed_header(obj), "spec": {"versions": versions}, "status": _pick(obj.status, "conditions")})


def _trimmed_header(obj: Object, **extra: Mapping[str, str]) -> dict[str, Any]:
    metadata = _pick(obj.metadata, *_CACHED_METADATA) | {name: value for name, value in extra.items() if value}
    return {**_pick(obj.raw, "apiVersion", "kind"), "metadata": metadata}


def _pick(fields: Mapping[str, Any], *names: str) -> dict[str, Any]:
    return {name: fields[name] for name in names if name in fields}
