"""Read the YAML documents of files, directories and kustomizations as kubectl does, and those of Helm charts."""

from __future__ import annotations

import os
import shutil
import subprocess
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import replace
from functools import cache, partial, reduce
from itertools import chain
from pathlib import Path
from typing import Any, NamedTuple

from freehold.base.text import suggest
from freehold.catalog.all_kinds import RESOURCES
from freehold.kube.objects import NAMESPACES
from freehold_cli.library import console
from freehold_cli.library.manifests import migration
from freehold_cli.library.manifests.chart import CHART_FILE, find_chart_files, is_chart, render_chart
from freehold_cli.library.manifests.documents import ManifestError, load_documents, parse_documents
from freehold_cli.library.manifests.generated import Output, check_outputs, find_account_folders, is_platform_file
from freehold_cli.library.manifests.locations import Manifest, Source
from freehold_cli.library.platform import DEFAULT_SOURCE

_KUSTOMIZATION_FILES = ("kustomization.yaml", "kustomization.yml", "Kustomization")
_KUSTOMIZE_GROUP = "kustomize.config.k8s.io/"
_PLAIN_FIELDS = frozenset({"apiVersion", "kind", "metadata", "namespace", "resources", "components", "sortOptions"})
"""The fields that need no other program. A plan does not depend on the order, so `sortOptions` is ignored."""
_INPUT_FIELDS = ("resources", "bases", "components", "patches", "patchesStrategicMerge", "patchesJson6902")
_BUILD_COMMANDS = (("kustomize", "build"), ("kubectl", "kustomize"))
_CLUSTER_KINDS = tuple(each.kind for each in RESOURCES if not each.path.namespaced)
_SUFFIXES = (".yaml", ".yml", ".json")
_PLATFORM_FORMAT = "platform file"
_LOCAL_CONFIG = "config.kubernetes.io/local-config"


class _NeedsKustomize(Exception):
    """A kustomization uses a feature that only kustomize has. The message names it."""


class Build(NamedTuple):
    """A directory whose files are not read as plain manifests, relative to a given path, and the name of its format."""

    directory: Path
    format: str


class _PlainKustomization(NamedTuple):
    """The `resources` and `components` with their places, and the `namespace`, which may be empty."""

    resources: list[tuple[str, Source]]
    components: list[tuple[str, Source]]
    namespace: str


def read_documents(
    paths: Iterable[Path],
    kustomizations: Iterable[Path] = (),
    *,
    recursive: bool = False,
    namespace: str = "default",
) -> tuple[list[Manifest], list[str]]:
    """Return the objects that could be read, and one message per error. The path `-` is standard input.

    A directory with a kustomization is built, and one with a chart is rendered for a release in `namespace`. A chart in
    a subdirectory is skipped, because no GitOps tool renders it there.
    """
    errors: list[str] = []
    documents: list[Manifest] = []
    for path in paths:
        if chart := find_chart(path):
            documents += _read_chart(chart, namespace, errors)
        else:
            documents += _read_path(path, errors, recursive=recursive)
    for directory in kustomizations:
        documents += _build_kustomization(directory, errors)
    return documents, errors


def find_builds(path: Path, *, recursive: bool) -> Iterator[Build]:
    """Yield the directories that `read_documents` builds or renders for one of its `paths`."""
    if find_chart(path):
        yield Build(Path(), "Helm chart")
    else:
        root = find_platform(path) or path
        for directory, format_name in _find_formats(root, recursive=recursive):
            yield Build(directory.relative_to(root), format_name)


def _find_formats(path: Path, *, recursive: bool) -> Iterator[Build]:
    if find_kustomization(path):
        yield Build(path, "kustomization")
    elif path.is_dir() and find_platform(path):
        yield Build(path, _PLATFORM_FORMAT)
        for folder in find_account_folders(path):
            yield from _find_formats(folder, recursive=recursive)
    elif recursive and path.is_dir():
        for inner in path.iterdir():
            if not inner.is_symlink():
                yield from _find_formats(inner, recursive=True)


def find_platform(path: Path) -> Path | None:
    """Return the directory of the platform.yaml that a path names, or None. The folders of its accounts are read.

    A kustomization or a chart in the directory takes precedence.
    """
    if is_platform_file(path):
        return path.parent
    return (
        path if is_platform_file(path / DEFAULT_SOURCE) and not (find_kustomization(path) or is_chart(path)) else None
    )


def read_outputs(paths: Iterable[Path], *, recursive: bool) -> dict[Path, Output]:
    """Return the outputs of `freehold render` that `read_documents` reads. Raise ManifestError as `check_outputs`."""
    files: list[Path] = []
    folders: list[Path] = []
    for path in paths:
        is_build_file = path.name in (CHART_FILE, *_KUSTOMIZATION_FILES) and path.is_file()
        root = path.parent if is_build_file else find_platform(path) or path
        if not root.is_dir():
            files.append(root.resolve())
            continue
        files += (file for file in find_inputs(root, recursive=recursive) if isinstance(file, Path))
        builds = [build for build in find_builds(root, recursive=recursive) if build.format == _PLATFORM_FORMAT]
        folders += (folder for build in builds for folder in find_account_folders(root / build.directory))
        above = Path(os.path.normpath(root / ".."))
        if is_platform_file(above / DEFAULT_SOURCE):
            folders += (folder for folder in find_account_folders(above) if folder.name == root.resolve().name)
    return check_outputs(files, folders)


def find_inputs(directory: Path, *, recursive: bool) -> Iterator[Path | str]:
    """Yield the resolved paths of the files that `read_documents` reads for a directory, and any remote resources."""
    if find_chart(directory):
        yield from (path.resolve() for path in find_chart_files(directory))
    else:
        yield from _find_directory_inputs(directory, recursive=recursive)


def _find_directory_inputs(directory: Path, *, recursive: bool) -> Iterator[Path | str]:
    if file := find_kustomization(directory):
        yield from _find_kustomize_inputs(file, set())
    elif find_platform(directory):
        for folder in filter(Path.is_dir, find_account_folders(directory)):
            yield from _find_directory_inputs(folder, recursive=recursive)
    elif not is_chart(directory):
        for path in directory.iterdir():
            if not path.is_dir() and path.suffix in _SUFFIXES:
                yield path.resolve()
            elif recursive and path.is_dir() and not path.is_symlink():
                yield from _find_directory_inputs(path, recursive=True)


def _find_kustomize_inputs(kustomization: Path, visited: set[Path]) -> Iterator[Path | str]:
    visited.add(kustomization.resolve())
    yield kustomization.resolve()
    for name in _listed_names(kustomization, errors=[]):
        path = kustomization.parent / name
        inner = find_kustomization(path)
        if inner is None:
            yield path.resolve() if path.exists() else name
        elif inner.resolve() not in visited:
            yield from _find_kustomize_inputs(inner, visited)


def find_chart(path: Path) -> Path | None:
    """Return the directory of the chart that a path names, or None. A kustomization in it takes precedence."""
    if path.name == CHART_FILE and path.is_file():
        return path.parent
    return path if is_chart(path) and not find_kustomization(path) else None


def _read_chart(chart: Path, namespace: str, errors: list[str]) -> Iterator[Manifest]:
    try:
        outputs = render_chart(chart, namespace)
    except ManifestError as error:
        errors += error.errors
        return
    read_plain = cache(partial(_read_plain_manifests, chart))
    for template, output in outputs.items():
        for manifest in _objects(parse_documents(f"output of {template}", output, errors), errors):
            inputs = partial(_inputs_named, read_plain, _name(manifest))
            yield Manifest(manifest, replace(manifest.source, inputs=inputs))


def _read_plain_manifests(chart: Path) -> list[Manifest]:
    """Return the manifests that a template may copy with `.Files`. An error in one is shown at its own file."""
    files = [path for path in find_chart_files(chart) if path.suffix in _SUFFIXES]
    plain = [path for path in files if "templates" not in path.relative_to(chart).parts]
    return [manifest for path in plain for manifest in _objects(load_documents(path, errors=[]), errors=[])]


def _inputs_named(read: Callable[[], list[Manifest]], name: object, kind: str) -> list[Manifest]:
    return [manifest for manifest in _inputs_of_kind(read, kind) if _name(manifest) == name]


def _name(manifest: Manifest) -> object:
    metadata = manifest.get("metadata")
    return metadata.get("name") if isinstance(metadata, dict) else None


def _read_path(path: Path, errors: list[str], *, recursive: bool) -> Iterator[Manifest]:
    directory = path.parent if path.name in _KUSTOMIZATION_FILES and path.is_file() else path
    if str(path) != "-" and find_kustomization(directory):
        yield from _build_kustomization(directory, errors)
    elif platform := find_platform(path):
        for folder in filter(Path.is_dir, find_account_folders(platform)):
            yield from _read_path(folder, errors, recursive=recursive)
    elif str(path) == "-" or not path.is_dir():
        yield from _objects(load_documents(path, errors), errors)
    elif is_chart(path):
        console.warning(f"{path} is a Helm chart and is skipped; give its own path to render it")
    else:
        yield from _read_directory(path, errors, recursive=recursive)


def _read_directory(directory: Path, errors: list[str], *, recursive: bool) -> Iterator[Manifest]:
    for each in sorted(directory.iterdir()):
        if not each.is_dir():
            if each.suffix in _SUFFIXES:
                yield from _objects(load_documents(each, errors), errors)
        elif each.is_symlink() or (each.name.startswith(".") and not recursive):
            continue
        elif recursive or find_chart(each):
            yield from _read_path(each, errors, recursive=True)
        elif any(inner.suffix in _SUFFIXES for inner in each.rglob("*")):
            console.warning(f"{each} is skipped; use --recursive to read subdirectories")


def _build_kustomization(directory: Path, errors: list[str]) -> list[Manifest]:
    """Return the objects of a kustomization.

    One that has only local `resources`, a `namespace` and the component of an import needs no other program. Any other
    is built by kustomize or kubectl.
    """
    if not directory.exists():
        errors.append(f"{directory} does not exist; check the path")
        return []
    if (file := find_kustomization(directory)) is None:
        errors.append(f"{directory}: not a directory with a kustomization.yaml; use --filename for plain files")
        return []
    try:
        return list(_build_plain(file, (), errors))
    except _NeedsKustomize as feature:
        command = next((each for each in _BUILD_COMMANDS if shutil.which(each[0])), None)
        if command is None:
            errors.append(f"{feature} needs kustomize or kubectl; install one of them")
            return []
    name = " ".join((*command, str(directory)))
    try:
        output = _run_build(command, directory)
    except ManifestError as error:
        # The program reports only its first error, and often without the line.
        input_errors: list[str] = []
        _read_inputs(file, set(), input_errors)
        errors += input_errors or [f"{name}: {error}"]
        return []
    inputs = partial(_inputs_of_kind, cache(lambda: _read_inputs(file, set(), [])))
    documents = parse_documents(f"output of {name}", output, errors)
    return list(_objects([(each, replace(source, inputs=inputs)) for each, source in documents], errors))


def _run_build(command: Iterable[str], directory: Path) -> bytes:
    """Return the output of kustomize or kubectl, or raise ManifestError."""
    # Some versions of kustomize copy environment variables into the manifests, which a plan prints.
    environment = {key: value for key, value in os.environ.items() if not key.startswith("SNOWFLAKE_")}
    try:
        built = subprocess.run(  # noqa: S603
            [*command, directory.absolute()], capture_output=True, check=False, env=environment
        )
    except OSError as error:
        raise ManifestError(str(error.strerror)) from error
    if built.returncode:
        raise ManifestError(built.stderr.decode(errors="replace"))
    return built.stdout


def _read_inputs(kustomization: Path, visited: set[Path], errors: list[str]) -> list[Manifest]:
    """Return the local manifests and patches that kustomize reads for a kustomization, as they are in their files."""
    visited.add(root := kustomization.parent.resolve())
    inputs: list[Manifest] = []
    for name in _listed_names(kustomization, errors):
        path = Path(os.path.normpath(kustomization.parent / name))
        if (inner := find_kustomization(path)) and path.resolve() not in visited:
            inputs += _read_inputs(inner, visited, errors)
        elif path.is_file() and path.resolve().is_relative_to(root):
            inputs += (
                Manifest(each, source) for each, source in load_documents(path, errors) if isinstance(each, dict)
            )
    return inputs


def _listed_names(kustomization: Path, errors: list[str]) -> Iterator[str]:
    for fields, _ in load_documents(kustomization, errors):
        lists = [fields.get(each) for each in _INPUT_FIELDS] if isinstance(fields, dict) else []
        for item in chain.from_iterable(each for each in lists if isinstance(each, list)):
            match item:
                # An inline patch has line breaks.
                case str(path) | {"path": str(path)} if "\n" not in path:
                    yield path


def _inputs_of_kind(read: Callable[[], list[Manifest]], kind: str) -> list[Manifest]:
    return [each for each in read() if each.get("kind") == kind]


def find_kustomization(directory: Path) -> Path | None:
    """Return the kustomization file of a directory, or None if it has none."""
    return next((directory / each for each in _KUSTOMIZATION_FILES if (directory / each).is_file()), None)


def read_import_kustomization(file: Path) -> tuple[list[str], migration.Component | None, str]:
    """Return the resources, the component and the namespace of a kustomization that is as plain as that of an import.

    Raises:
        ManifestError: It is invalid, or has anything else.
    """
    try:
        resources, listed, namespace = _read_plain_kustomization(file, errors=[])
        components = [_read_component(file.parent, name, source) for name, source in listed]
    except _NeedsKustomize as feature:
        raise ManifestError(f"{feature} is not from an import; put its effect into the manifests") from None
    if components[1:]:
        raise ManifestError(f"{listed[1][1].location()}: an import has one component; remove the others")
    return [name for name, _ in resources], next(iter(components), None), namespace


def _build_plain(file: Path, parents: tuple[Path, ...], errors: list[str]) -> Iterator[Manifest]:
    """Build a kustomization without kustomize. `parents` are the directories that include it."""
    try:
        resources, listed, namespace = _read_plain_kustomization(file, errors)
        components = [_read_component(file.parent, name, source) for name, source in listed]
    except ManifestError as error:
        errors += error.errors
        return
    roots = (*parents, file.parent.resolve())
    for name, source in resources:
        for each in _read_resource(file.parent, name, source, roots, errors):
            if not _is_local_config(each):
                patched = reduce(migration.apply_component, components, each)
                yield _in_namespace(patched, namespace) if namespace else patched


def _read_component(directory: Path, name: str, source: Source) -> migration.Component:
    """Return the component of an import.

    Raises:
        ManifestError: The component is missing, or is not valid YAML.
        _NeedsKustomize: It is another component.
    """
    if not (_is_remote(name) or Path(name).is_absolute()):
        if (file := find_kustomization(directory / name)) is None:
            raise ManifestError(f"{source.location()}: {name}: kustomization.yaml not found; remove it from components")
        errors: list[str] = []
        documents = load_documents(file, errors)
        if errors:
            raise ManifestError(*errors)
        if len(documents) == 1 and (component := migration.parse_component(documents[0][0])):
            return component
    raise _NeedsKustomize(f"{source.location()}: the component {name}")


def _is_remote(name: str) -> bool:
    return ":" in name or name.startswith("github.com/")


def _read_resource(
    directory: Path, name: str, source: Source, roots: tuple[Path, ...], errors: list[str]
) -> Iterator[Manifest]:
    """Yield the objects of one item of `resources`. `roots` ends with the resolved `directory`."""
    path = directory / name
    if path.is_dir():
        if (file := find_kustomization(path)) is None:
            errors.append(f"{source.location()}: {name}: kustomization.yaml not found")
        elif path.resolve() in roots:
            errors.append(f"{source.location()}: {file} includes itself; remove the cycle from resources")
        else:
            yield from _build_plain(file, roots, errors)
    elif _is_remote(name) or not path.resolve().is_relative_to(roots[-1]):
        raise _NeedsKustomize(f"{source.location()}: the resource {name}")
    elif path.exists():
        yield from _objects(load_documents(path, errors), errors)
    else:
        others = [each.name for each in path.parent.glob("*")]
        errors.append(f"{source.location()}: {name}: No such file or directory{suggest(path.name, others)}")


def _read_plain_kustomization(file: Path, errors: list[str]) -> _PlainKustomization:
    """Return the fields of a kustomization.

    Raises:
        ManifestError: The file is not a valid kustomization.
        _NeedsKustomize: It uses any other feature.
    """
    documents = load_documents(file, errors)
    if not (documents and isinstance(documents[0][0], dict)):
        raise ManifestError(f"{file}:1: expected a kustomization")
    fields, source = documents[0]
    if other := sorted(fields.keys() - _PLAIN_FIELDS):
        raise _NeedsKustomize(f"{source.location(other[0])}: the field {other[0]}")
    namespace = fields.get("namespace") or ""
    if not isinstance(namespace, str):
        raise ManifestError(f"{source.location('namespace')}: namespace must be a string")
    return _PlainKustomization(_paths(fields, "resources", source), _paths(fields, "components", source), namespace)


def _paths(fields: Mapping[str, Any], name: str, source: Source) -> list[tuple[str, Source]]:
    """Return the items of a list of paths with their places, or raise ManifestError."""
    paths = fields.get(name) or []
    if not (isinstance(paths, list) and all(isinstance(each, str) for each in paths)):
        raise ManifestError(f"{source.location(name)}: {name} must be a list of paths")
    return [(each, source.child(name, index)) for index, each in enumerate(paths)]


def _is_local_config(manifest: Mapping[str, Any]) -> bool:
    """Return True if kustomize leaves a manifest out of its output, so that a GitOps tool prunes the resource."""
    match manifest:
        case {"metadata": {"annotations": dict(annotations)}}:
            return annotations.get(_LOCAL_CONFIG, "false") not in ("false", False)
    return False


def _in_namespace(manifest: Manifest, namespace: str) -> Manifest:
    """Apply the `namespace` of a kustomization, which replaces that of a manifest and renames a Namespace."""
    metadata, kind = manifest.get("metadata"), manifest.get("kind")
    if not isinstance(metadata, Mapping) or kind in _CLUSTER_KINDS:
        return manifest
    field = "name" if kind == NAMESPACES.kind else "namespace"
    return Manifest({**manifest, "metadata": {**metadata, field: namespace}}, manifest.source)


def parse_manifests(file: str, content: bytes) -> list[Manifest]:
    """Return the readable manifests in the content of a file. It has none unless its suffix is that of manifests."""
    return list(_objects(parse_documents(file, content, []), [])) if Path(file).suffix in _SUFFIXES else []


def _objects(documents: Iterable[tuple[Any, Source]], errors: list[str]) -> Iterator[Manifest]:
    """Yield the documents, with each list replaced by its items. For kubectl, any document with `items` is a list."""
    for each, source in documents:
        if not isinstance(each, dict):
            errors.append(f"{source.location()}: expected a manifest, got {type(each).__name__}")
        elif _is_kustomization(each):
            errors.append(f"{source.location()}: this is a kustomization; pass its directory with --kustomize")
        elif "items" in each and "spec" in each:
            errors.append(f"{source.location('items')}: tools disagree on whether this is a list; remove items or spec")
        elif "items" in each:
            yield from _objects(_list_items(each, source), errors)
        else:
            yield Manifest(each, source)


def _is_kustomization(document: Mapping[str, Any]) -> bool:
    api_version = str(document.get("apiVersion", _KUSTOMIZE_GROUP))
    return document.get("kind") == "Kustomization" and api_version.startswith(_KUSTOMIZE_GROUP)


def _list_items(document: Mapping[str, Any], source: Source) -> Iterator[tuple[Any, Source]]:
    items = document["items"] or []
    implied = {key: str(document[key]).removesuffix("List") for key in ("apiVersion", "kind") if key in document}
    for index, each in enumerate(items if isinstance(items, list) else [items]):
        # An item without a kind has that of the list.
        item = each | implied if isinstance(each, dict) and not each.get("kind") else each
        yield item, source.child("items", index)
