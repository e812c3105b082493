"""The specification of an agent or an MCP server. Users write it in YAML, and Snowflake returns it as JSON.

It is also sent as JSON, because YAML parsers disagree about values such as `no` and `010`.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import takewhile
from typing import Any, Unpack

import orjson
import yaml

from freehold.base import sql
from freehold.base.sql import Sql
from freehold.base.text_cache import text_cache
from freehold.snowflake.model.codecs import CanonicalSql, Codec
from freehold.snowflake.model.fields import Options, declare
from freehold.snowflake.model.observation import DESCRIBE_QUERY, UNKNOWN, describe_column
from freehold.snowflake.model.property import KEEP, AlterBuilder, ClausePosition, Property

_MAX_LENGTH = 100_000
"""Snowflake's limit for an agent ("CREATE AGENT" in the SQL reference)."""
_MAX_DEPTH = 32
_CONSTANTS = {"": None, "~": None, "null": None, "true": True, "false": False}
_LOADER = getattr(yaml, "CBaseLoader", yaml.BaseLoader)


@text_cache
def to_json(text: str) -> str:
    """Convert one YAML or JSON mapping to JSON. Raise ValueError, whose message never quotes the text."""
    try:
        events = yaml.parse(text, _LOADER)
        documents = [_build(each, events, 0) for each in events if isinstance(each, yaml.NodeEvent)]
    except (yaml.YAMLError, UnicodeError) as error:
        mark = getattr(error, "problem_mark", None)
        raise ValueError("is not valid YAML" + (f"; correct line {mark.line + 1}" if mark else "")) from None
    if len(documents) != 1 or not isinstance(documents[0], dict):
        raise ValueError("must be one YAML mapping")
    return orjson.dumps(documents[0]).decode()


def _build(first: yaml.Event, events: Iterator[yaml.Event], depth: int) -> object:
    """Return the value that starts with an event. Unlike `yaml.load`, the work is linear in the size of the text."""
    if isinstance(first, yaml.AliasEvent) or getattr(first, "tag", None):
        raise ValueError("YAML aliases and tags are not supported; write the value itself")
    if isinstance(first, yaml.ScalarEvent):
        return first.value if first.style else _plain_scalar(first.value)
    if depth == _MAX_DEPTH:
        raise ValueError(f"must not be nested more than {_MAX_DEPTH} levels deep")
    inner = takewhile(lambda each: not isinstance(each, yaml.CollectionEndEvent), events)
    if isinstance(first, yaml.SequenceStartEvent):
        return [_build(each, events, depth + 1) for each in inner]
    mapping: dict[str, object] = {}
    for key in inner:
        if not isinstance(key, yaml.ScalarEvent) or key.value in mapping:
            raise ValueError("the keys of a mapping must be distinct strings")
        mapping[key.value] = _build(next(events), events, depth + 1)
    return mapping


def _plain_scalar(text: str) -> object:
    if text.lower() in _CONSTANTS:
        return _CONSTANTS[text.lower()]
    try:
        return orjson.loads(text)
    except ValueError:
        return text


def _comparable(value: object) -> object:
    """Drop null entries and convert scalars to strings. Snowflake's examples return `max_results: "5"` as a number."""
    if isinstance(value, dict):
        return {key: _comparable(each) for key, each in value.items() if each is not None}
    if isinstance(value, list):
        return [_comparable(each) for each in value]
    return value if isinstance(value, str) else orjson.dumps(value).decode()


def _leaves(value: object, path: str) -> Iterator[tuple[str, object]]:
    """Yield each scalar of a document with its path, such as `tools[0].tool_spec.name`."""
    if isinstance(value, dict) and value:
        for key, item in value.items():
            yield from _leaves(item, f"{path}.{key}" if path else key)
    elif isinstance(value, list) and value:
        for index, item in enumerate(value):
            yield from _leaves(item, f"{path}[{index}]")
    elif path:
        yield path, value


def literal(text: str) -> Sql:
    """Return a valid specification as a string literal."""
    return sql.source_literal(to_json(text))


class _SpecificationCodec(Codec):
    def __init__(self, defaults: Mapping[str, object]) -> None:
        self._defaults = defaults

    def canonical(self, value: Any) -> CanonicalSql:
        return self._from_json(to_json(value))

    def read(self, raw: object) -> Any:
        # Only the owner of a secure agent can read its specification.
        return UNKNOWN if raw is None else self._from_json(str(raw) or "{}")

    def spec_value(self, observed: CanonicalSql, /) -> object:
        return yaml.safe_dump(orjson.loads(observed.written), sort_keys=False, allow_unicode=True)

    def differing_parts(self, old: Any, new: Any, /) -> tuple[object, object]:
        before, after = (dict(_leaves(orjson.loads(str(self.canonical(str(value)))), "")) for value in (old, new))
        paths = [path for path in before | after if before.get(path) != after.get(path)]
        return {path: before.get(path) for path in paths}, {path: after.get(path) for path in paths}

    def _from_json(self, text: str) -> CanonicalSql:
        document = {key: each for key, each in orjson.loads(text).items() if each != self._defaults.get(key)}
        compared = orjson.dumps(_comparable(document), option=orjson.OPT_SORT_KEYS)
        return CanonicalSql.of(compared.decode(), orjson.dumps(document).decode())


def specification(
    column: str,
    *,
    alter: AlterBuilder | None = None,
    defaults: Mapping[str, object] | None = None,
    **options: Unpack[Options],
) -> Any:
    """Declare the specification in a column of DESCRIBE. `defaults` are the top-level entries that Snowflake adds."""
    declared = Property(
        codec=_SpecificationCodec(defaults or {}),
        observe=describe_column(column),
        source=f"describe.{column}",
        details=(DESCRIBE_QUERY,),
        clause=lambda text: sql.sql("FROM SPECIFICATION {text}", text=literal(text)),
        position=ClausePosition.END,
        alter=alter,
        separate_statement=True,
        reset=KEEP,
        check=to_json,
        secret=True,
    )
    options.update({"required": True, "min_length": 1, "max_length": _MAX_LENGTH})
    return declare(declared, options)
