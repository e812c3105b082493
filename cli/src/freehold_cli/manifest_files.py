"""Read the YAML documents of files, directories and kustomizations as kubectl does."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from collections.abc import Iterator, Mapping
from contextlib import nullcontext
from pathlib import Path
from typing import IO, Any

import yaml

from freehold.catalog.registry import RESOURCES
from freehold.kube.objects import NAMESPACES
from freehold_cli import console

Document = tuple[str, dict[str, Any]]
"""The name of a source for error messages, and one object from it."""

_KUSTOMIZATION_FILES = ("kustomization.yaml", "kustomization.yml", "Kustomization")
_KUSTOMIZE_GROUP = "kustomize.config.k8s.io/"
_PLAIN_FIELDS = frozenset({"apiVersion", "kind", "metadata", "namespace", "resources"})
_BUILD_COMMANDS = (("kustomize", "build"), ("kubectl", "kustomize"))
_SUFFIXES = (".yaml", ".yml", ".json")
_LOCAL_CONFIG = "config.kubernetes.io/local-config"
_MAX_REPEATED_VALUES = 1_000_000
"""Limit on the values that YAML aliases add to a file. A few lines can add billions."""


class ManifestError(ValueError):
    """A file is unreadable or does not contain manifests."""


class _NeedsKustomize(Exception):
    """A kustomization uses a feature that only kustomize has. The message names it."""


class _Loader(yaml.CSafeLoader):
    """Reads scalars as kubectl does: dates, times and `=` stay strings, and so do all keys."""

    def construct_mapping(self, node: yaml.MappingNode, deep: bool = False) -> dict[Any, Any]:
        mapping = super().construct_mapping(node, deep)
        return {key if isinstance(key, str) else str(key).lower(): value for key, value in mapping.items()}

    def construct_text(self, node: yaml.ScalarNode) -> object:
        return node.value

    def construct_number(self, node: yaml.ScalarNode) -> object:
        construct = self.construct_yaml_int if node.tag.endswith("int") else self.construct_yaml_float
        return node.value if ":" in node.value else construct(node)


for _tag in ("timestamp", "value"):
    _Loader.add_constructor(f"tag:yaml.org,2002:{_tag}", _Loader.construct_text)
for _tag in ("int", "float"):
    _Loader.add_constructor(f"tag:yaml.org,2002:{_tag}", _Loader.construct_number)


def read_path(path: Path, *, recursive: bool = False) -> Iterator[Document]:
    """Yield the objects of a file or directory, or raise ManifestError. `-` is standard input.

    A directory with a kustomization is built, as in Argo CD and Flux.
    """
    directory = path.parent if path.name in _KUSTOMIZATION_FILES and path.is_file() else path
    if str(path) != "-" and (file := _find_kustomization(directory)):
        console.warning(f"{file} is built as with --kustomize")
        yield from build_kustomization(directory)
    elif str(path) == "-" or not path.is_dir():
        yield from _read_file(path)
    else:
        yield from _read_directory(path, recursive=recursive)


def _read_directory(directory: Path, *, recursive: bool) -> Iterator[Document]:
    for each in sorted(directory.iterdir()):
        if not each.is_dir():
            if each.suffix in _SUFFIXES:
                yield from _read_file(each)
        elif each.is_symlink() or (each.name.startswith(".") and not recursive):
            continue
        elif recursive:
            yield from read_path(each, recursive=True)
        elif any(inner.suffix in _SUFFIXES for inner in each.rglob("*")):
            console.warning(f"{each} is skipped; use --recursive to read subdirectories")


def build_kustomization(directory: Path) -> list[Document]:
    """Return the objects of a kustomization, or raise ManifestError.

    One that only lists local `resources` and sets `namespace` needs no other program. Any other is built by kustomize
    or kubectl.
    """
    if not directory.exists():
        raise ManifestError(f"{directory} does not exist; check the path")
    if _find_kustomization(directory) is None:
        raise ManifestError(f"{directory}: not a directory with a kustomization.yaml; use --filename for plain files")
    try:
        return list(_build_plain(directory, ()))
    except _NeedsKustomize as feature:
        command = next((each for each in _BUILD_COMMANDS if shutil.which(each[0])), None)
        if command is None:
            raise ManifestError(f"{feature} needs kustomize or kubectl; install one of them") from None
    name = " ".join((*command, str(directory)))
    # Some versions of kustomize copy environment variables into the manifests, which a plan prints.
    environment = {key: value for key, value in os.environ.items() if not key.startswith("SNOWFLAKE_")}
    try:
        built = subprocess.run(  # noqa: S603
            [*command, directory.absolute()], capture_output=True, check=False, env=environment
        )
    except OSError as error:
        raise ManifestError(f"{name}: {error.strerror}") from error
    if built.returncode:
        raise ManifestError(f"{name}: {built.stderr.decode(errors='replace')}")
    return list(_objects(name, _parse(name, built.stdout)))


def _find_kustomization(directory: Path) -> Path | None:
    return next((directory / each for each in _KUSTOMIZATION_FILES if (directory / each).is_file()), None)


def _build_plain(directory: Path, parents: tuple[Path, ...]) -> Iterator[Document]:
    """Build a kustomization without kustomize. `parents` are the directories that include it."""
    if (file := _find_kustomization(directory)) is None:
        raise ManifestError(f"{directory}: kustomization.yaml not found")
    if (root := directory.resolve()) in parents:
        raise ManifestError(f"{file} includes itself; remove the cycle from resources")
    resources, namespace = _read_plain_kustomization(file)
    for each in resources:
        path = directory / each
        if path.is_dir():
            documents = _build_plain(path, (*parents, root))
        elif ":" in each or each.startswith("github.com/") or not path.resolve().is_relative_to(root):
            raise _NeedsKustomize(f"{file}: the resource {each}")
        else:
            documents = _read_file(path)
        for source, one in documents:
            if not _is_local_config(one):
                yield source, _in_namespace(one, namespace) if namespace else one


def _read_plain_kustomization(file: Path) -> tuple[list[str], str]:
    """Return the `resources` and the `namespace`, which may be empty. Raise _NeedsKustomize for any other feature."""
    fields = next(iter(_load(file)), None)
    if not isinstance(fields, dict):
        raise ManifestError(f"{file}: expected a kustomization")
    if other := sorted(fields.keys() - _PLAIN_FIELDS):
        raise _NeedsKustomize(f"{file}: the field {other[0]}")
    resources, namespace = fields.get("resources") or [], fields.get("namespace") or ""
    if not (isinstance(resources, list) and all(isinstance(each, str) for each in (*resources, namespace))):
        raise ManifestError(f"{file}: resources must be a list of paths, and namespace must be a string")
    return resources, namespace


def _is_local_config(manifest: Mapping[str, Any]) -> bool:
    """Return True if kustomize leaves a manifest out of its output, so that a GitOps tool prunes the resource."""
    match manifest:
        case {"metadata": {"annotations": dict(annotations)}}:
            return annotations.get(_LOCAL_CONFIG, "false") not in ("false", False)
    return False


def _in_namespace(manifest: dict[str, Any], namespace: str) -> dict[str, Any]:
    """Apply the `namespace` of a kustomization, which replaces that of a manifest and renames a Namespace."""
    metadata, kind = manifest.get("metadata"), manifest.get("kind")
    if not isinstance(metadata, Mapping) or any(each.kind == kind and not each.path.namespaced for each in RESOURCES):
        return manifest
    return {**manifest, "metadata": {**metadata, "name" if kind == NAMESPACES.kind else "namespace": namespace}}


def _read_file(file: Path) -> Iterator[Document]:
    source, documents = "standard input" if str(file) == "-" else str(file), _load(file)
    if str(file) == "-" and not documents:
        # The command that feeds the pipe has probably failed.
        raise ManifestError("standard input is empty")
    return _objects(source, documents)


def _load(file: Path) -> list[Any]:
    try:
        # Parse from a stream so that YAML errors include the file name.
        with nullcontext(sys.stdin.buffer) if str(file) == "-" else file.open("rb") as stream:
            return _parse(str(file), stream)
    except OSError as error:
        raise ManifestError(f"{file}: {error.strerror}") from error


def _parse(source: str, stream: IO[bytes] | bytes) -> list[Any]:
    try:
        documents = [each for each in yaml.load_all(stream, _Loader) if each is not None]
    except yaml.YAMLError as error:
        raise ManifestError(str(error)) from error
    except ValueError as error:
        raise ManifestError(f"{source}: {error}") from error
    check_aliases(source, documents)
    return documents


def check_aliases(source: str, documents: list[Any]) -> None:
    """Raise ManifestError if expanding the aliases of parsed YAML would take too long."""
    if _count_repeated(documents) > _MAX_REPEATED_VALUES:
        raise ManifestError(f"{source}: YAML aliases repeat more than {_MAX_REPEATED_VALUES:,} values; use fewer")


def _count_repeated(documents: list[Any]) -> int:
    """Return the number of values that aliases of lists and maps add, without expanding them."""
    sizes: dict[int, int] = {}
    repeated = 0

    def size(value: object) -> int:
        nonlocal repeated
        if not isinstance(value, dict | list):
            return 1
        if id(value) in sizes:
            repeated += sizes[id(value)]
        else:
            sizes[id(value)] = 1  # an alias may contain itself
            sizes[id(value)] += sum(map(size, value.values() if isinstance(value, dict) else value))
        return sizes[id(value)]

    size(documents)
    return repeated


def _objects(source: str, documents: list[Any]) -> Iterator[Document]:
    """Yield the documents, with each list replaced by its items. For kubectl, any document with `items` is a list."""
    for each in documents:
        if not isinstance(each, dict):
            raise ManifestError(f"{source}: expected a manifest, got {type(each).__name__}")
        api_version = str(each.get("apiVersion", _KUSTOMIZE_GROUP))
        if each.get("kind") == "Kustomization" and api_version.startswith(_KUSTOMIZE_GROUP):
            raise ManifestError(f"{source}: this is a kustomization; pass its directory with --kustomize")
        if "items" not in each:
            yield source, each
            continue
        # An item without a kind has that of the list.
        implied = {key: str(each[key]).removesuffix("List") for key in ("apiVersion", "kind") if key in each}
        items = each["items"] if isinstance(each["items"], list) else [each["items"]] if each["items"] else []
        yield from _objects(
            source, [one | implied if isinstance(one, dict) and not one.get("kind") else one for one in items]
        )
