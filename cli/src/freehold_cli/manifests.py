"""Load and validate Freehold manifests from YAML files."""

from __future__ import annotations

import reprlib
from collections.abc import Iterable, Iterator, Mapping, Sequence
from difflib import get_close_matches
from pathlib import Path
from typing import Any

from pydantic import ValidationError

from freehold.api.resource import FREEHOLD_GROUP, VERSION, Resource, ResourceType
from freehold.catalog.crd_rules import without_nulls
from freehold.catalog.registry import CUSTOM_KINDS, RESOURCES
from freehold.kube.objects import NAMESPACES, Key, Object
from freehold.snowflake.kinds.registry import KINDS
from freehold_cli.manifest_files import Document, ManifestError, read_path

_GROUPS = {each.kind: each.path.group for each in RESOURCES}
_ERRORS_WITH_VALUE = frozenset(
    {"literal_error", "enum", "greater_than", "greater_than_equal", "less_than", "less_than_equal"}
)
"""The errors of fields that take a keyword or a number. The value of any other field may be confidential."""


class InvalidManifest(ValueError):
    """A manifest failed validation. `errors` has one message per problem."""

    def __init__(self, errors: Sequence[str]) -> None:
        super().__init__("; ".join(errors))
        self.errors = errors


def load_manifests(files: Iterable[Path], *extra_resources: Resource) -> list[dict[str, Any]]:
    """Load manifests of Snowflake kinds and `extra_resources`, or raise ManifestError. `-` is standard input."""
    documents = (each for file in files for each in read_path(file))
    return select_manifests(documents, *(each.path for each in extra_resources))


def select_manifests(documents: Iterable[Document], *extra_types: ResourceType) -> list[dict[str, Any]]:
    """Return the manifests of Snowflake kinds and `extra_types`, without null fields, or raise ManifestError."""
    # Other projects use the same kind names.
    groups = {each.kind: each.group for each in (*(kind.resource.path for kind in KINDS.values()), *extra_types)}
    manifests = []
    for source, document in documents:
        kind = str(document.get("kind", ""))
        group = str(document["apiVersion"]).rpartition("/")[0] if "apiVersion" in document else groups.get(kind)
        _check_kind(source, document)
        if kind in groups and group == groups[kind]:
            try:
                manifests.append(without_nulls(document))
            except RecursionError:
                raise ManifestError(f"{source}: a YAML alias contains itself") from None
            _check_metadata(source, manifests[-1])
    return manifests


def set_namespaces(manifests: Iterable[dict[str, Any]], namespace: str, *, enforce: bool) -> None:
    """Set the namespace of manifests that have none. With `enforce`, raise ManifestError if one has another."""
    for each in filter(manifest_namespace, manifests):
        metadata = each["metadata"]
        metadata["namespace"] = metadata.get("namespace") or namespace
        if enforce and str(metadata["namespace"]) != namespace:
            raise ManifestError(
                f'{each["kind"]} {metadata["namespace"]}/{metadata["name"]} does not match --namespace "{namespace}"'
            )


def _check_kind(source: str, manifest: Mapping[str, Any]) -> None:
    """Raise ManifestError if a manifest is in one of Freehold's API groups, but that group has no such kind."""
    group, kind = str(manifest.get("apiVersion")).partition("/")[0], str(manifest.get("kind", ""))
    if group in _GROUPS.values() and manifest["apiVersion"] == group:
        raise ManifestError(f"{source}: apiVersion {group} has no version; add /{VERSION}")
    if FREEHOLD_GROUP in group.lower() and _GROUPS.get(kind) != group:
        hint = "run `freehold kinds` to list the kinds"
        for similar in get_close_matches(kind, _GROUPS, n=1):
            hint = f"did you mean {similar}" + ("?" if _GROUPS[similar] == group else f" in {_GROUPS[similar]}?")
        raise ManifestError(f'{source}: unknown kind "{kind}" in API group {group}; {hint}')


def _check_metadata(source: str, manifest: Mapping[str, Any]) -> None:
    metadata, prefix = manifest.get("metadata"), f"{source}: {manifest['kind']}"
    if not isinstance(metadata, dict) or "name" not in metadata:
        raise ManifestError(f"{prefix}: metadata.name is required")
    for name in ("name", "namespace"):
        if not isinstance(metadata.get(name, ""), str):
            raise ManifestError(f"{prefix}: metadata.{name} must be a string; put the value in quotes")
    for name in ("labels", "annotations"):
        values = metadata.get(name, {})
        if not (isinstance(values, dict) and all(isinstance(each, str) for each in values.values())):
            raise ManifestError(
                f"{prefix} {metadata['name']}: metadata.{name} must be a map of strings; put the values in quotes"
            )


def manifest_key(manifest: Mapping[str, Any]) -> Key:
    """Return the key of a manifest's resource."""
    return Key(manifest["kind"], manifest_namespace(manifest), manifest["metadata"]["name"])


def manifest_namespace(manifest: Mapping[str, Any]) -> str:
    """Return the namespace of a manifest: `default` if unset, or empty for a cluster-scoped kind."""
    custom_kind = CUSTOM_KINDS.get(manifest["kind"])
    if manifest["kind"] == NAMESPACES.kind or (custom_kind and not custom_kind.resource.path.namespaced):
        return ""
    return str(manifest["metadata"].get("namespace") or "default")


def apply_manifest(manifest: Mapping[str, Any], stored: Object | None) -> Object:
    """Return the resource as it would be after applying the manifest. Existing annotations are preserved."""
    key = {"name": manifest["metadata"]["name"], "namespace": manifest_namespace(manifest)}
    stored_metadata = stored.metadata if stored else {}
    annotations = {**(stored_metadata.get("annotations") or {}), **(manifest["metadata"].get("annotations") or {})}
    metadata = {**stored_metadata, **manifest["metadata"], **key, "annotations": annotations}
    return Object({**manifest, "metadata": metadata, "status": stored.status if stored else {}})


def error_messages(error: ValueError | LookupError) -> Iterator[str]:
    """Yield one message per invalid field."""
    if isinstance(error, InvalidManifest):
        yield from error.errors
        return
    if not isinstance(error, ValidationError):
        yield str(error)
        return
    for each in error.errors(include_url=False):
        path = "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in each["loc"])
        message = "unknown field" if each["type"] == "extra_forbidden" else each["msg"]
        if each["type"] in _ERRORS_WITH_VALUE and isinstance(each["input"], str | int | float):
            message += f", not {reprlib.repr(each['input'])}"
        yield f"spec{path}: {message}"
