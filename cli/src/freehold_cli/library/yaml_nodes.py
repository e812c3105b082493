"""The values of a YAML text, each with its line.

`parse_nodes` reads Freehold's own files, which are strict. A resource is built from the same nodes, so each of its
fields leads back to its line. `find_line` serves manifests, which may have aliases and merge keys.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import lru_cache
from typing import Any, NamedTuple

import yaml
from yaml.constructor import SafeConstructor
from yaml.reader import ReaderError

from freehold.base.syntax_errors import explain_yaml_error, find_lookalike
from freehold.base.text import format_names

FieldPath = tuple[str | int, ...]
"""The keys and list indexes that lead to a value."""

_TAG = "tag:yaml.org,2002:"
_TEXT_TAGS = frozenset(f"{_TAG}{name}" for name in ("str", "timestamp", "value"))
_TYPED_TAGS = frozenset(f"{_TAG}{name}" for name in ("int", "float", "bool", "null"))
_INDEX = re.compile(r"\[(\d+)\]|\.(\d+)\b")
_END_OF_KEY = re.compile(r"[.\[]|$")
_MAX_DEPTH = 30
MAX_ERRORS = 20


class Problem(NamedTuple):
    """An error with its remedy, and its line in the file, which starts at 1."""

    line: int
    message: str


def by_cause(problems: Iterable[Problem]) -> Iterator[Problem]:
    """Yield the first problem of each cause. A misspelled role would otherwise give an error for each member."""
    causes: dict[str, list[Problem]] = {}
    for problem in problems:
        causes.setdefault(problem.message.partition(": ")[2] or problem.message, []).append(problem)
    for number, (first, *others) in enumerate(list(causes.values())[:MAX_ERRORS], 1):
        message = first.message
        if lines := list(dict.fromkeys(str(other.line) for other in others if other.line != first.line)):
            message += f" (also on line{'s' if lines[1:] else ''} {format_names(lines)})"
        if number == MAX_ERRORS < len(causes):
            message += " (further errors are not shown)"
        yield Problem(first.line, message)


@dataclass(frozen=True, slots=True)
class Node:
    """A value and its place in the file.

    Attributes:
        value: A scalar, a list of nodes, or a dict of nodes.
        line: The line of the value's key, or of the list item.
        path: The keys that lead to the value, such as `roles.ANALYST.read`.
    """

    value: Any
    line: int
    path: str

    def at(self, value: object) -> Node:
        """Return another value at the same place. Its parts that are not yet nodes get that place too."""
        if isinstance(value, Node):
            return value
        if isinstance(value, Mapping):
            value = {key: self.at(child) for key, child in value.items()}
        elif isinstance(value, list):
            value = [self.at(child) for child in value]
        return Node(value, self.line, self.path)

    @property
    def fields(self) -> dict[str, Node]:
        """The fields of a map. Empty for any other value."""
        return self.value if isinstance(self.value, dict) else {}

    @property
    def items(self) -> list[Node]:
        """The items of a list. Empty for any other value."""
        return self.value if isinstance(self.value, list) else []

    def get(self, key: str) -> Node:
        """Return a field. One that is absent has the value None, and the place of this node."""
        return self.fields.get(key) or Node(None, self.line, self.path)

    def plain(self) -> Any:
        """Return the value without places, and without the fields that are null."""
        if isinstance(self.value, dict):
            return {key: child.plain() for key, child in self.value.items() if child.value is not None}
        return [child.plain() for child in self.value] if isinstance(self.value, list) else self.value

    def written(self) -> Any:
        """Return the value without places. Unlike `plain`, it keeps the nulls, which cancel defaults."""
        if isinstance(self.value, dict):
            return {key: child.written() for key, child in self.value.items()}
        return [child.written() for child in self.value] if isinstance(self.value, list) else self.value

    def find(self, field: str) -> tuple[Node, str]:
        """Return the last node that exists on a path such as `spec.schemas[2].name`, and the rest of the path."""
        path, rest = split_field_path(self, field)
        node = self
        for step in path:
            node = node.value[step]
        return node, rest

    def problem(self, message: str) -> Problem:
        """Return an error about this value."""
        return Problem(self.line, f"{self.path}: {message}" if self.path else message)


def overlay(default: Node, own: Node) -> Node:
    """Return a value with its default. Maps are merged by key. Any other value replaces it, also a list or null."""
    if not (isinstance(default.value, dict) and isinstance(own.value, dict)):
        return own
    return own.at(default.fields | {key: overlay(default.get(key), child) for key, child in own.fields.items()})


class Unreadable(Node):
    """A value whose error is already reported."""


@dataclass(frozen=True, slots=True)
class Blank(Node):
    """The value of a key that has none. `error` applies unless the field may be empty."""

    error: Problem


def parse_nodes(text: str, problems: list[Problem], *, keeps_blanks: bool = False) -> Node | None:
    """Return the one document of a text, or None if it is not YAML. Add each error to `problems`.

    With `keeps_blanks`, the caller reports each `Blank`.
    """
    if fault := find_lookalike(text):
        problems.append(Problem(*fault))
        return None
    try:
        root = yaml.compose(text, yaml.CSafeLoader)
    except (yaml.MarkedYAMLError, ReaderError) as error:
        line, message = explain_yaml_error(text, error)
        if "expected a single document" in message:
            message = "the file must be one YAML document; move other manifests to a file of their own"
        problems.append(Problem(line, message))
        return None
    return _Reader(problems, keeps_blanks=keeps_blanks).read(root, Node(None, 1, "")) if root else Node({}, 1, "")


class _Reader:
    """Converts the nodes of PyYAML. Scalars have the types that kubectl gives them, so a time stays a string."""

    def __init__(self, problems: list[Problem], *, keeps_blanks: bool) -> None:
        self._problems = problems
        self._keeps_blanks = keeps_blanks
        self._seen: set[yaml.Node] = set()

    def read(self, source: yaml.Node, place: Node, depth: int = 0) -> Node:
        if source in self._seen:
            return self._refuse(place, "YAML aliases are not supported; write the value out")
        if depth > _MAX_DEPTH:
            return self._refuse(place, "the value is nested too deeply; check its brackets")
        self._seen.add(source)
        if isinstance(source, yaml.ScalarNode):
            return self._scalar(source, place)
        if isinstance(source, yaml.MappingNode):
            return Node(self._fields(source, place, depth + 1), place.line, place.path)
        items = [self.read(item, self._place(item, place), depth + 1) for item in source.value]
        return Node(items, place.line, place.path)

    def _refuse(self, place: Node, message: str) -> Node:
        self._problems.append(place.problem(message))
        return Unreadable(None, place.line, place.path)

    def _place(self, source: yaml.Node, parent: Node) -> Node:
        """Return the place of an item or key. PyYAML gives an alias the line of its anchor."""
        return parent if source in self._seen else _place(source, parent.path)

    def _scalar(self, source: yaml.ScalarNode, place: Node) -> Node:
        if source.tag in _TEXT_TAGS or (source.tag in _TYPED_TAGS and ":" in source.value):
            return place.at(source.value)
        if source.tag == f"{_TAG}int" and re.fullmatch(r"0\d+", source.value):
            return self._refuse(place, "YAML reads this number as octal; remove the leading 0, or put a name in quotes")
        try:
            if source.tag in _TYPED_TAGS:
                return place.at(SafeConstructor().construct_object(source))
        except (ValueError, LookupError):
            pass
        return self._refuse(place, "YAML does not read this value as text; put it in quotes")

    def _fields(self, source: yaml.MappingNode, parent: Node, depth: int) -> dict[str, Node]:
        fields: dict[str, Node] = {}
        for key, value in source.value:
            if not isinstance(key, yaml.ScalarNode) or key.tag == f"{_TAG}merge" or key in self._seen:
                self._refuse(self._place(key, parent), "a key must be a name; write each field out")
                continue
            self._seen.add(key)
            place = _place(key, f"{parent.path}.{key.value}" if parent.path else key.value)
            if key.tag not in _TEXT_TAGS:
                self._problems.append(place.problem(f'YAML does not read {key.value} as text; write "{key.value}"'))
            if key.value in fields:
                first = fields[key.value].line
                self._problems.append(place.problem(f"is given twice, first on line {first}; merge the two"))
                continue
            # A section whose entries are all commented out is valid.
            if value.tag == f"{_TAG}null" and not value.value and (parent.path or self._keeps_blanks):
                fields[key.value] = self._blank(place, is_in_braces=bool(source.flow_style))
            else:
                fields[key.value] = self.read(value, place, depth)
        return fields

    def _blank(self, place: Node, *, is_in_braces: bool) -> Blank:
        comma = "put a text that has a comma in quotes, or " if is_in_braces else ""
        error = place.problem(f"has no value; {comma}write one, such as {{}} or [], after a colon")
        if not self._keeps_blanks:
            self._problems.append(error)
        return Blank(None, place.line, place.path, error)


def _place(source: yaml.Node, path: str) -> Node:
    return Node(None, source.start_mark.line + 1, path)


def split_field_path(value: Any, field: str) -> tuple[FieldPath, str]:
    """Return the steps of a path such as `spec.schemas[2].name` that exist in a value or a node, and the rest."""
    path: list[str | int] = []
    rest = f".{field}"
    while True:
        value = value.value if isinstance(value, Node) else value
        if isinstance(value, list) and (index := _INDEX.match(rest)) and int(index[1] or index[2]) < len(value):
            path.append(int(index[1] or index[2]))
            rest = rest[index.end() :]
        elif isinstance(value, dict) and (key := _leading_key(value, rest)):
            path.append(key)
            rest = rest[len(key) + 1 :]
        else:
            return tuple(path), rest.removesuffix(".")
        value = value[path[-1]]


def _leading_key(mapping: Mapping[str, Any], text: str) -> str:
    """Return the longest key that follows the dot at the start of a text, or "". A key may contain dots."""
    keys = (each for each in mapping if text.startswith(f".{each}") and _END_OF_KEY.match(text, len(each) + 1))
    return max(keys, key=len, default="")


def find_line(text: bytes, path: FieldPath) -> int:
    """Return the line of a value in valid YAML, counted from 0. An absent field gets the line of its parent.

    The first step of `path` is the index of a document.
    """
    node: yaml.Node = _compose(text)
    line = 0
    for step in path:
        if (found := _find_child(node, step)) is None:
            break
        start, node = found
        line = start.start_mark.line
    return line


@lru_cache(maxsize=8)
def _compose(text: bytes) -> yaml.SequenceNode:
    """Return the nodes of the documents in a text, which must be valid YAML."""
    return yaml.SequenceNode("", list(yaml.compose_all(text, yaml.CSafeLoader)))


def _find_child(node: yaml.Node, step: str | int) -> tuple[yaml.Node, yaml.Node] | None:
    """Return the node at which an item or a field starts, and the node of its value."""
    if isinstance(node, yaml.SequenceNode) and isinstance(step, int) and step < len(node.value):
        return node.value[step], node.value[step]
    if not isinstance(node, yaml.MappingNode):
        return None
    # This resolves merge keys. As in the parsed value, the last of two equal keys counts.
    SafeConstructor().flatten_mapping(node)
    return next(((key, value) for key, value in reversed(node.value) if key.value == step), None)
