"""Load and validate Freehold manifests from YAML files."""

from __future__ import annotations

import sys
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import nullcontext
from difflib import get_close_matches
from pathlib import Path
from typing import Any

import yaml
from pydantic import ValidationError

from freehold.api.resource import Resource
from freehold.catalog.registry import CUSTOM_KINDS, RESOURCES
from freehold.kube.objects import Object
from freehold.snowflake.kinds.registry import KINDS


class ManifestError(ValueError):
    """A file is unreadable or does not contain manifests."""


class InvalidManifest(ValueError):
    """A manifest failed validation. `errors` has one message per problem."""

    def __init__(self, errors: Sequence[str]) -> None:
        super().__init__("; ".join(errors))
        self.errors = errors


def load_manifests(files: Iterable[Path], *extra_resources: Resource) -> list[dict[str, Any]]:
    """Load manifests of Snowflake kinds and `extra_resources`, or raise ManifestError. `-` is standard input."""
    groups = {each.kind: each.path.group for each in (*(kind.resource for kind in KINDS.values()), *extra_resources)}
    return [each for file in files for each in _read_manifests(file, groups)]


def set_namespaces(manifests: Iterable[dict[str, Any]], namespace: str, *, enforce: bool) -> None:
    """Set the namespace of manifests that have none. With `enforce`, raise ManifestError if one has another."""
    for each in filter(manifest_namespace, manifests):
        metadata = each["metadata"]
        metadata["namespace"] = metadata.get("namespace") or namespace
        if enforce and str(metadata["namespace"]) != namespace:
            raise ManifestError(
                f'{each["kind"]} {metadata["namespace"]}/{metadata["name"]} does not match --namespace "{namespace}"'
            )


def _check_kind(file: Path, manifest: Mapping[str, Any]) -> None:
    """Raise ManifestError if a manifest is in one of Freehold's API groups, but that group has no such kind."""
    group, kind = str(manifest.get("apiVersion")).partition("/")[0], str(manifest.get("kind", ""))
    groups = {each.kind: each.path.group for each in RESOURCES}
    if group in groups.values() and groups.get(kind) != group:
        hint = "run `freehold kinds` to list the kinds"
        for similar in get_close_matches(kind, groups, n=1):
            hint = f"did you mean {similar}" + ("?" if groups[similar] == group else f" in {groups[similar]}?")
        raise ManifestError(f'{file}: unknown kind "{kind}" in API group {group}; {hint}')


def _read_manifests(file: Path, groups: Mapping[str, str]) -> Iterator[dict[str, Any]]:
    """Yield the manifests whose kind and API group are in `groups`. Other projects use the same kind names."""
    if file.is_dir():
        for each in sorted(file.glob("*.y*ml")):
            yield from _read_manifests(each, groups)
        return
    for document in _read_documents(file):
        if document is None:
            continue
        if not isinstance(document, dict):
            raise ManifestError(f"{file}: expected a manifest, got {type(document).__name__}")
        for each in document.get("items", [document]):
            _check_kind(file, each)
            group = groups.get(each.get("kind"))
            if group and str(each.get("apiVersion", f"{group}/")).startswith(f"{group}/"):
                if not isinstance(each.get("metadata"), dict) or "name" not in each["metadata"]:
                    raise ManifestError(f"{file}: {each['kind']}: metadata.name is required")
                yield each


def _read_documents(file: Path) -> list[Any]:
    try:
        # Parse from a stream so that YAML errors include the file name.
        with nullcontext(sys.stdin) if str(file) == "-" else file.open() as stream:
            return list(yaml.safe_load_all(stream))
    except OSError as error:
        raise ManifestError(f"{file}: {error.strerror}") from error
    except UnicodeDecodeError as error:
        raise ManifestError(f"{file}: {error}") from error
    except yaml.YAMLError as error:
        raise ManifestError(str(error)) from error


def manifest_namespace(manifest: Mapping[str, Any]) -> str:
    """Return the namespace of a manifest: `default` if unset, or empty for a cluster-scoped kind."""
    custom_kind = CUSTOM_KINDS.get(manifest["kind"])
    if custom_kind and not custom_kind.resource.path.namespaced:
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
        unknown = each["type"] == "extra_forbidden"
        yield f"spec.{'.'.join(str(part) for part in each['loc'])}: {'unknown field' if unknown else each['msg']}"
