"""The platform file before the conversion. For a new file, it has only the top-level settings."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property

from freehold_cli.library.platform.accounts import DEFAULT_FOLDER
from freehold_cli.library.platform.declarations import Platform
from freehold_cli.library.platform.inverse.facts import Key, Manifest
from freehold_cli.library.platform.inverse.parts import Grant, Object, Part, Splitter
from freehold_cli.library.platform.inverse.text import Notes
from freehold_cli.library.platform.resources import KeyReader
from freehold_cli.library.yaml_nodes import Node


@dataclass(frozen=True)
class Output:
    """The manifests that a file renders to, by their keys."""

    nodes: Mapping[Key, Node]

    @cached_property
    def manifests(self) -> Mapping[Key, Manifest]:
        return {key: node.plain() for key, node in self.nodes.items()}

    @cached_property
    def objects(self) -> Mapping[tuple[str, tuple[str, ...]], Object]:
        """The objects by their identity."""
        return {part.identity: part for part in self._parts if isinstance(part, Object)}

    @cached_property
    def grants(self) -> Sequence[Grant]:
        """The grants, and the settings of each grant resource."""
        return [part for part in self._parts if isinstance(part, Grant)]

    @cached_property
    def _parts(self) -> Sequence[Part]:
        return list(Splitter(self.manifests.values()).split_output(self.manifests.values()))


@dataclass(frozen=True)
class Base:
    """A valid platform file.

    Attributes:
        root: The file as it is written.
        existing: The manifests of its output in the repository, which may be outdated.
        is_new: The conversion chooses its defaults, and the migration component adopts its objects.
        has_conventions: A new file keeps the `defaults` and the `parentRole` that it has.
        folder: That of the output.
        edit: If `text` is only one account of a file, returns that file with some additions, or None if it cannot.
    """

    text: str
    root: Node
    platform: Platform
    output: Output
    existing: Sequence[Manifest]
    read_key: KeyReader
    is_new: bool
    has_conventions: bool = False
    folder: str = DEFAULT_FOLDER
    edit: Callable[[Node, Notes], str | None] | None = None
