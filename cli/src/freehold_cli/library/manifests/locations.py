"""The file and line of a manifest's fields, for error messages.

A manifest remembers only the text of its YAML document. That text is parsed again when a line is needed.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from freehold.api.messages import field_of
from freehold_cli.library.yaml_nodes import FieldPath, find_line, split_field_path


class LocatedError(NamedTuple):
    """An error and its `FILE:LINE`, which is empty if unknown."""

    location: str
    message: str

    def __str__(self) -> str:
        return f"{self.location}: {self.message}" if self.location else self.message


@dataclass(frozen=True, slots=True)
class Source:
    """The place of a value in a YAML file.

    Attributes:
        first_line: Number of the line of the file at which `text` starts.
        text: The part of the file that has the value.
        path: The index of a document in `text`, then the path of the value in that document.
        inputs: For the output of kustomize or Helm, returns the manifests of a kind that the value may come from.
        origin: For a manifest of `freehold render`, returns `FILE:LINE` of a field in the platform file.
        groups: For such a manifest, the `Rendered.groups` of the platform file.
    """

    file: str
    first_line: int
    text: bytes = field(repr=False)
    path: FieldPath = ()
    inputs: Callable[[str], Iterable[Manifest]] | None = None
    origin: Callable[[FieldPath], str] | None = None
    groups: frozenset[str] = frozenset()

    def child(self, *steps: str | int) -> Source:
        """Return the place of a value inside this one."""
        return replace(self, path=(*self.path, *steps))

    def location(self, *steps: str | int) -> str:
        """Return `FILE:LINE` of a field of the value. A field that is not in the file gets the line of its parent."""
        if self.origin:
            return self.origin(steps)
        return f"{self.file}:{self.line(*steps)}"

    def line(self, *steps: str | int) -> int:
        """Return the number of the line of a field in `file`."""
        return self.first_line + find_line(self.text, (*self.path, *steps))


class Manifest(dict[str, Any]):
    """An object that was read from a file. It equals a plain dict, and a copy such as `{**manifest}` has no source."""

    __slots__ = ("source",)

    def __init__(self, fields: Mapping[str, Any], source: Source) -> None:
        super().__init__(fields)
        self.source = source


def locate(manifest: Mapping[str, Any], field_path: str = "") -> str:
    """Return `FILE:LINE` of a field such as `spec.columns[2].type`, or "" if the manifest was not read from a file.

    Without a field, the line is the first of the manifest.
    """
    if not isinstance(manifest, Manifest):
        return ""
    path, _ = split_field_path(manifest, field_path)
    return _original(manifest, path).source.location(*path)


def is_generated(manifest: Mapping[str, Any]) -> bool:
    """Return True if a manifest comes from an output of `freehold render` that is up to date."""
    return isinstance(manifest, Manifest) and _original(manifest, ()).source.origin is not None


def groups_of(manifest: Mapping[str, Any]) -> frozenset[str]:
    """Return the groups of the platform file that a manifest is generated from. Any other manifest has none."""
    return _original(manifest, ()).source.groups if isinstance(manifest, Manifest) else frozenset()


def locate_value(manifest: Mapping[str, Any], value: str) -> str:
    """Return `FILE:LINE` of the first string in the spec that equals a value, or else as `locate` without a field."""
    if not isinstance(manifest, Manifest):
        return ""
    strings = find_strings(manifest.get("spec"), ("spec",))
    path = next((path for path, text in strings if text.replace('"', "") == value), ())
    return _original(manifest, path).source.location(*path)


def locate_errors(manifest: Mapping[str, Any], messages: Iterable[str]) -> list[LocatedError]:
    """Return each message with the location of its field. Only a `FieldMessage` has a field."""
    return [LocatedError(locate(manifest, field_of(message)), message) for message in messages]


def find_strings(value: object, path: FieldPath = ()) -> Iterator[tuple[FieldPath, str]]:
    """Yield the path and the text of each string in a value, at any depth. `path` is that of the value."""
    if isinstance(value, str):
        yield path, value
    elif isinstance(value, dict):
        for key, each in value.items():
            yield from find_strings(each, (*path, key))
    elif isinstance(value, list):
        for index, each in enumerate(value):
            yield from find_strings(each, (*path, index))


def _original(manifest: Manifest, path: FieldPath) -> Manifest:
    """Return the input of kustomize or Helm that a field comes from, or the manifest itself if that is uncertain."""
    if manifest.source.inputs is None:
        return manifest
    name = str(_value_at(manifest, ("metadata", "name")))
    of_kind = manifest.source.inputs(str(manifest.get("kind")))
    inputs = [(each, str(_value_at(each, ("metadata", "name")))) for each in of_kind]
    # A kustomization may add a prefix or a suffix to the name.
    named = [each for each, own in inputs if own == name] or [each for each, own in inputs if own in name]
    value = _value_at(manifest, path)
    if isinstance(value, dict | list):
        origins = [each for each in named if _value_at(each, path) is not None]
    else:
        origins = [each for each in named if _value_at(each, path) == value]
    return origins[0] if len(origins) == 1 else manifest


def _value_at(value: Any, path: FieldPath) -> object:
    """Return the value at a path, or None."""
    try:
        for step in path:
            value = value[step]
    except (LookupError, TypeError):
        return None
    return value
