"""The outputs of `freehold render` among the manifests: whether they are up to date, and the lines of their sources."""

from __future__ import annotations

import json
import os
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache, partial
from pathlib import Path
from typing import NamedTuple

from freehold import input_files
from freehold_cli.library.manifests.documents import ManifestError, load_documents, parse_documents
from freehold_cli.library.manifests.locations import Manifest
from freehold_cli.library.platform import DEFAULT_OUTPUT, DEFAULT_SOURCE
from freehold_cli.library.platform.accounts import Account, read_accounts
from freehold_cli.library.platform.output import source_of
from freehold_cli.library.platform.render import PlatformError, Rendered, render_file
from freehold_cli.library.yaml_nodes import FieldPath, Node, Problem, parse_nodes

_HEADER_BYTES = 8192
_SOURCE_SUFFIXES = frozenset({".yaml", ".yml", ".pub", ".pem"})
"""The sources that count as read. A GitOps tool might also evaluate one that is named `a.jsonnet`."""


class Output(NamedTuple):
    """The path of an output's platform file as messages show it, and the result of rendering that file."""

    source: Path
    rendered: Rendered

    def location(self, kind: str, name: str, path: FieldPath) -> str:
        """Return `FILE:LINE` in the platform file for a field of a resource."""
        return f"{self.source}:{self.rendered.line(kind, name, *path)}"


def is_platform_file(path: Path) -> bool:
    """Return True for a platform.yaml that is not a manifest. Any file of manifests may have that name too."""
    if path.name != DEFAULT_SOURCE.name or not path.is_file():
        return False
    errors: list[str] = []
    documents = [document for document, _ in load_documents(path, errors)]
    if errors or not documents:
        return _read_header(path.parent / DEFAULT_OUTPUT) is not None or bool(find_output_folders(path.parent))
    return all(isinstance(fields, dict) and fields.keys().isdisjoint({"kind", "apiVersion"}) for fields in documents)


def load_accounts(root: Path, source_name: str = DEFAULT_SOURCE.name) -> tuple[Sequence[Account], Sequence[Problem]]:
    """Return the accounts of the platform file in a folder, and their errors. All other errors are left to `render`.

    A file that cannot be read has one account, with the default settings.
    """
    try:
        return _parse_accounts(input_files.read_text(root / source_name, input_files.PLATFORM))
    except OSError:
        return [Account()], []


@lru_cache(maxsize=4)
def _parse_accounts(text: str) -> tuple[Sequence[Account], Sequence[Problem]]:
    problems: list[Problem] = []
    root = parse_nodes(text, [], keeps_blanks=True)
    return read_accounts(root or Node({}, 1, ""), problems), problems


def find_account_folders(root: Path) -> list[Path]:
    """Return the folder of each account of a platform file. They need not exist."""
    return [root / name for name in dict.fromkeys(account.folder for account in load_accounts(root)[0])]


def find_output_folders(root: Path, source_name: str = DEFAULT_SOURCE.name) -> list[Path]:
    """Return the folders beside a platform file that have an output of it, whether an account has them or not."""
    outputs = sorted(root.glob(f"*/{DEFAULT_OUTPUT.name}"))
    return [file.parent for file in outputs if _read_header(file) == f"../{source_name}"]


def is_up_to_date(file: Path, rendered: Rendered) -> bool:
    """Return True if an output has the rendered manifests, and names the same platform file.

    Comments, formatting and order do not count. Otherwise a YAML formatter, or a CLI that writes another layout, would
    fail each plan of the repository.
    """
    existing, expected = input_files.read_bytes(file, input_files.MANIFESTS), rendered.text.encode()
    if existing == expected:
        return True
    documents = _canonical_documents(existing)
    is_same_source = _read_header(file) == source_of(rendered.text)
    return is_same_source and documents is not None and documents == _canonical_documents(expected)


def _canonical_documents(text: bytes) -> list[str] | None:
    """Return the sorted documents of a file as JSON, in which true is not 1. None if the file is invalid."""
    errors: list[str] = []
    documents = parse_documents("", text, errors)
    with suppress(TypeError, ValueError):  # binary data, or an alias that contains itself
        if not errors:
            return sorted(json.dumps(document, sort_keys=True) for document, _ in documents)
    return None


def check_outputs(files: Iterable[Path], folders: Iterable[Path]) -> dict[Path, Output]:
    """Render the outputs among some resolved paths again, and return them by their path.

    The platform file beside each of the `folders` must have an output. Otherwise its edits would have no effect, and a
    plan would pass them.

    Raises:
        ManifestError: An output is missing, out of date or edited, or its platform file is invalid.
    """
    errors: list[str] = []
    outputs: dict[Path, Output] = {}
    sources = dict(_find_sources(files))
    for file, source in sources.items():
        try:
            outputs[file] = _render_unchanged(_shown(file), source)
        except (ManifestError, PlatformError) as error:
            errors += error.errors
    named = {(Path(os.path.normpath(file.parent / source)), file.parent.name) for file, source in sources.items()}
    for folder in folders:
        platform_file = folder.parent.resolve() / DEFAULT_SOURCE
        names = {name for path, name in named if path == platform_file}
        if not names or (folder.name not in names and find_account_folders(folder.parent)[1:]):
            errors.append(_missing_output(folder.parent / DEFAULT_SOURCE, folder / DEFAULT_OUTPUT.name))
    if errors:
        raise ManifestError(*dict.fromkeys(errors))
    return outputs


def find_source_files(files: Iterable[Path]) -> set[Path]:
    """Return the resolved platform files and key files of the outputs among some files, if they can be rendered."""
    found = set[Path]()
    for file, source in _find_sources(files):
        with suppress(ManifestError, PlatformError):
            found.update(_render(file, source).rendered.files)
    return {path for path in found if path.suffix in _SOURCE_SUFFIXES}


def with_origins(manifests: Sequence[Manifest], outputs: Mapping[Path, Output]) -> list[Manifest]:
    """Return the manifests, of which those from an output have the lines of its platform file."""
    if not outputs:
        return list(manifests)
    by_file = {file: outputs.get(Path(file).resolve()) for file in {manifest.source.file for manifest in manifests}}
    located = []
    for manifest in manifests:
        source = manifest.source
        if source.inputs:
            source = replace(source, inputs=partial(_inputs_with_origins, source.inputs, outputs))
        elif output := by_file[source.file]:
            origin = partial(output.location, manifest["kind"], manifest["metadata"]["name"])
            source = replace(source, origin=origin, groups=output.rendered.groups)
        located.append(Manifest(manifest, source))
    return located


def _inputs_with_origins(
    read: Callable[[str], Iterable[Manifest]], outputs: Mapping[Path, Output], kind: str
) -> list[Manifest]:
    return with_origins(list(read(kind)), outputs)


def _find_sources(files: Iterable[Path]) -> Iterator[tuple[Path, str]]:
    """Yield each output with the path in its header."""
    for file in sorted(set(files)):
        if (source := _read_header(file)) is not None:
            yield file, source


def _read_header(file: Path) -> str | None:
    # A pipe, such as `<(helm template .)`, can be read only once. The loader reports a file that is unreadable.
    with suppress(OSError):
        if file.is_file():
            with file.open("rb") as stream:
                return source_of(stream.read(_HEADER_BYTES).decode(errors="replace"))
    return None


def _render_unchanged(file: Path, source: str) -> Output:
    output = _render(file, source)
    if not is_up_to_date(file, output.rendered):
        command = _render_command(output.source, file)
        raise ManifestError(f"{file} is out of date or was edited; make changes in {output.source}, and run {command}")
    return output


def _render(file: Path, source: str) -> Output:
    """Render the platform file that a header names. Raise ManifestError or PlatformError.

    The manifests that the output has already are left to the command, which checks them like any others.
    """
    folder = file.resolve().parent
    path = Path(os.path.normpath(folder / source))
    # `render_file` finds the repository by its `.git`. Without one, it would trust the folder that the header names.
    has_git = any((parent / ".git").exists() for parent in (folder, *folder.parents))
    is_near = path.is_relative_to(folder.parent) or path.is_relative_to(Path.cwd())
    is_relative = "\0" not in source and not Path(source).is_absolute()
    if not (is_relative and (has_git or (is_near and os.path.realpath(path.parent) == str(path.parent)))):
        raise ManifestError(
            f"{file}:1: the header must have a relative path inside the repository, not {source!r}; "
            "move the platform file there, and run `freehold render`"
        )
    if not os.path.lexists(path):
        raise ManifestError(
            f"{file}:1: the platform file {source} does not exist; restore it, or give its path to `freehold render`"
        )
    return Output(_shown(path), render_file(_shown(path), file, checks_all=False))


def _missing_output(source: Path, file: Path) -> str:
    if _read_header(file) is not None:
        return f"{source}: no manifest is its output; check that {file} is read, and that its header names this file"
    state = "lacks its header" if file.exists() else "does not exist"
    return (
        f"{source}: its output {file} {state}; restore it from Git if it was committed, because it has the names of "
        f"the resources, and run {_render_command(source, file)}. If the output is elsewhere, give its path too"
    )


def _render_command(source: Path, file: Path) -> str:
    source_argument = "" if source == DEFAULT_SOURCE else f" {source}"
    is_default = file.name == DEFAULT_OUTPUT.name and file.parent in find_account_folders(source.parent)
    out_option = "" if is_default else f" --out {file}"
    return f"`freehold render{source_argument}{out_option}`"


def _shown(path: Path) -> Path:
    """Return an absolute path relative to the working directory, if it is inside it."""
    return path.relative_to(Path.cwd()) if path.is_relative_to(Path.cwd()) else path
