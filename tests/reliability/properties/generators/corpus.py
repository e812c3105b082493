"""Realistic field values, collected from the samples and recorded test cases of every kind."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from functools import cache
from typing import Any

import yaml

from freehold.snowflake.sql.securables import SECURABLES
from freehold.snowflake.sql.unknown_types import TYPE_PATTERN
from tests.harness.cases.file import load_cases_file
from tests.harness.paths import ROOT
from tests.reliability.properties.generators import hostile_strings
from tests.reliability.properties.generators.schemas import SchemaNode


@cache
def _known_values(kind: str) -> Mapping[str, list[Any]]:
    """Return the values in a kind's known specs, by field path."""
    by_path: dict[str, list[Any]] = {}
    for path, value in (entry for spec in _specs(kind) for entry in _walk("", spec)):
        values = by_path.setdefault(path, [])
        if value not in values:
            values.append(value)
    return by_path


def _specs(kind: str) -> Iterator[Mapping[str, Any]]:
    for document in _read(f"docs/samples/{kind.lower()}.yaml"):
        if document["kind"] == kind:
            yield document["spec"]
    for case in load_cases_file(kind).cases:
        yield from (case[key] for key in ("spec", "old") if key in case)


def _read(path: str) -> Iterator[Any]:
    with (ROOT / path).open() as file:
        yield from yaml.load_all(file, yaml.CSafeLoader)


def _walk(path: str, value: Any) -> Iterator[tuple[str, Any]]:
    if path:
        yield path, value
    for name, each in value.items() if isinstance(value, Mapping) else ():
        yield from _walk(f"{path}.{name}".lstrip("."), each)
    for each in value if isinstance(value, list) else ():
        yield from _walk(path, each)


class Corpus:
    """Known valid values for the fields of the kind with the given name."""

    def __init__(self, kind: str) -> None:
        self._kind = kind
        self._known: dict[str, tuple[str, ...]] = {}

    def strings(self, node: SchemaNode) -> tuple[str, ...]:
        """Return valid strings for a field that has its own syntax."""
        if node.path not in self._known:
            candidates = dict.fromkeys(self._candidates(node))
            self._known[node.path] = tuple(each for each in candidates if is_valid(node, each))
        return self._known[node.path]

    def _candidates(self, node: SchemaNode) -> list[str]:
        if node.schema.get("pattern") == TYPE_PATTERN:
            # The field also accepts types that Snowflake may add, but the emulator rejects those.
            return list(SECURABLES)
        generic = hostile_strings.candidates_for(node.check) if node.check else ()
        if node.check and hostile_strings.is_sql(node.check):
            # SQL from samples and cases references objects that do not exist here.
            return list(generic)
        from_specs = _known_values(self._kind).get(node.path, ())
        return [*(each for each in from_specs if isinstance(each, str)), *generic]

    def maps(self, node: SchemaNode) -> tuple[Mapping[str, Any], ...]:
        """Return the known map values of a field."""
        return tuple(each for each in _known_values(self._kind).get(node.path, ()) if isinstance(each, Mapping))


def is_valid(node: SchemaNode, text: str) -> bool:
    """Return True if a string field accepts the text."""
    schema = node.schema
    if "enum" in schema and text not in schema["enum"]:
        return False
    if not schema.get("minLength", 0) <= len(text) <= schema.get("maxLength", len(text)):
        return False
    if "pattern" in schema and not re.search(schema["pattern"], text):
        return False
    try:
        if node.check:
            node.check(text)
    except ValueError:
        return False
    return True
