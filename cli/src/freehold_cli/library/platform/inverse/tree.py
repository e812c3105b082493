"""The additions to a platform file as nodes. Each has a line of its own, so that an error leads to its cause."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from freehold_cli.library.platform.inverse.parts import Object, Part
from freehold_cli.library.yaml_nodes import Node

Path = tuple[str, ...]


class Tree:
    """The additions, in the structure of the file.

    Attributes:
        causes: The parts that each line was added for. Lines are negative, so that none is also in the file.
    """

    def __init__(self) -> None:
        self.root = Node({}, 0, "")
        self.causes: dict[int, list[Part]] = {}

    def put(self, path: Path, value: Any, part: Part | None) -> None:
        """Set a field. `part` is None for a setting of the whole file."""
        self._container(path[:-1], {}, part).value[path[-1]] = _node(value, self._new_line(part), path)

    def append(self, path: Path, item: Any, part: Part | None) -> None:
        """Add an item to a list."""
        self._container(path, [], part).value.append(_node(item, self._new_line(part), path))

    def _container(self, path: Path, empty: Any, part: Part | None) -> Node:
        """Return a map or a list, which is created if needed. An error in an object's own entry is only its fault."""
        node = self.root
        for depth, key in enumerate(path, 1):
            if key not in node.value:
                node.value[key] = Node(empty if depth == len(path) else {}, self._new_line(), ".".join(path[:depth]))
            node = node.value[key]
            causes = self.causes[node.line]
            if part and depth > 1 and not (causes and isinstance(causes[0], Object)):
                causes.append(part)
        return node

    def _new_line(self, part: Part | None = None) -> int:
        line = -1 - len(self.causes)
        self.causes[line] = [part] if part else []
        return line


def _node(value: Any, line: int, path: Path) -> Node:
    if isinstance(value, Mapping):
        value = {key: _node(child, line, (*path, key)) for key, child in value.items()}
    elif isinstance(value, list):
        value = [_node(item, line, path) for item in value]
    return Node(value, line, ".".join(path))


def with_additions(base: Node, additions: Node) -> Node:
    """Return a value of a file as it is after the edit. Maps are merged, and lists get further items."""
    if isinstance(base.value, dict) and isinstance(additions.value, dict):
        added = {key: with_additions(base.get(key), child) for key, child in additions.fields.items()}
        return base.at(base.fields | added)
    if isinstance(base.value, list) and isinstance(additions.value, list):
        return base.at(base.items + additions.items)
    return additions
