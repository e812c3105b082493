"""The SemanticView kind.

Its definition is compared item by item with DESCRIBE, and changed with CREATE OR ALTER, which keeps grants, tags and
materializations.

Sources: CREATE SEMANTIC VIEW, ALTER SEMANTIC VIEW and DESCRIBE SEMANTIC VIEW in the Snowflake SQL reference.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import replace
from functools import partial
from typing import Any, Unpack

from pydantic.alias_generators import to_camel

from freehold.api.messages import field_error
from freehold.api.resource import Domain, Rule
from freehold.api.risks import COST
from freehold.api.text import Text
from freehold.base import sql
from freehold.base.identifiers import duplicate_names, join_exact, split_exact
from freehold.base.text import format_names
from freehold.snowflake.kinds.ai._semantic_items import (
    MAX_TEXT_LENGTH,
    PROPERTY_NAMES,
    Dimension,
    Fact,
    Item,
    LogicalTable,
    Metric,
    Relationship,
    VerifiedQuery,
    parenthesized,
)
from freehold.snowflake.kinds.risks import READER
from freehold.snowflake.model.capabilities import DESCRIBE, AlterOptions, Health, ObjectType
from freehold.snowflake.model.codecs import Comment, ParsedCodec
from freehold.snowflake.model.fields import Options, clause, comment, diffed, prop
from freehold.snowflake.model.kind import ObjectKind
from freehold.snowflake.model.observation import DESCRIBE_QUERY, UNKNOWN, Observation, describe_property
from freehold.snowflake.model.property import Change, DiffFunction, ItemDiff
from freehold.snowflake.model.spec import IN_SCHEMA_RULES, InSchemaSpec, MovableInSchemaSpec
from freehold.snowflake.sql import lexer
from freehold.snowflake.sql.securables import Scope

_Values = dict[str, Any]
"""The fields of an item that are set, by manifest name."""

_UNREPORTED = ("filter", "using", "nonAdditiveBy", "sampleValues", "isEnum")
"""Fields of items that DESCRIBE may omit. They are then sent when they change."""


class _Undeclared(tuple[str, ...]):
    """The names of items that the spec has never had."""

    __slots__ = ()


# --- Comparison ---


def _sql_tokens(text: str) -> tuple[str, ...]:
    try:
        return lexer.canonical_tokens(lexer.delimited(lexer.without_parentheses(lexer.strip_semicolon(text))).text)
    except lexer.InvalidBody:
        return (text,)


_COMPARED_AS: Mapping[str, Callable[[Any], object]] = {
    **dict.fromkeys(("expression", "definition", "query"), _sql_tokens),
    **dict.fromkeys(("tableName", "searchServiceName"), split_exact),
    **dict.fromkeys(("synonyms", "sampleValues"), frozenset),
    "uniqueKeys": lambda keys: {tuple(each["columns"]) for each in keys},
}


def _is_same(field: str, desired: object, observed: object) -> bool:
    if desired == observed or field.endswith("Ref"):
        return True
    if desired is None or observed is None or field not in _COMPARED_AS:
        return False
    return _COMPARED_AS[field](desired) == _COMPARED_AS[field](observed)


def _key(item: _Values) -> str:
    """Return the name of an item, with its table. A relationship without a name is identified by its columns."""
    if not item.get("name"):
        return f"{item['table']} ({', '.join(item['columns'])}) REFERENCES {item['referencedTable']}"
    return join_exact(filter(None, (item.get("table"), item["name"])))


def _by_key(items: Iterable[_Values]) -> dict[str, _Values]:
    return {_key(item): {field: value for field, value in item.items() if value} for item in items}


def _values(items: Iterable[Item]) -> Iterator[_Values]:
    return (each.model_dump(by_alias=True, exclude_none=True) for each in items)


class _ItemsCodec(ParsedCodec):
    def canonical(self, value: Any) -> dict[str, _Values]:
        return _by_key(_values(value))

    def spec_value(self, observed: Mapping[str, _Values], /) -> object:
        return list(observed.values())

    def parts(self, value: Any, /) -> Iterable[tuple[str, Any]]:
        items = self.canonical(value)
        for field in _UNREPORTED:
            if values := {key: each[field] for key, each in items.items() if field in each}:
                yield field, values


class _VerifiedQueriesCodec(_ItemsCodec):
    def parts(self, value: Any, /) -> Iterable[tuple[str, Any]]:
        return ((key, "") for key in self.canonical(value))


def _diff_verified_queries(
    spec: SemanticViewSpec, observed: Mapping[str, _Values], tracked: Collection[str]
) -> Iterator[ItemDiff]:
    """Mark the removal of queries that were never declared. Analysts add them in Snowsight, and keep no copy."""
    undeclared = [key for key in observed if f"aiVerifiedQueries.{key}" not in tracked]
    for difference in _diff("ai_verified_queries", spec, observed, tracked):
        lost = _Undeclared(key for key in undeclared if difference.path in ("", f"[{key}]"))
        yield replace(difference, observed=lost) if lost and difference.desired is None else difference


def _verified_queries_cost(observed: object, _desired: object) -> str | None:
    if isinstance(observed, _Undeclared):
        return f"verified queries that were added outside Freehold are lost ({format_names(observed)})"
    return None


def _observe(model: type[Item], observation: Observation) -> object:
    if not (rows := DESCRIBE.rows(observation)):
        return UNKNOWN
    shown: dict[tuple[object, object, str], dict[str, str]] = defaultdict(dict)
    for row in rows:
        kind, parent, name = row["object_kind"], row["parent_entity"] or None, str(row["object_name"])
        if kind == "CONSTRAINT":
            properties = shown["TABLE", None, str(parent)]
            properties["CONSTRAINT"] = name
        else:
            properties = shown[kind, parent, name]
        if row["property_value"] is not None:
            properties[str(row["property"])] = str(row["property_value"])
    if all(kind != "TABLE" for kind, _, _ in shown):
        return UNKNOWN
    return _by_key(model.read(name, each) for (kind, _, name), each in shown.items() if kind in model.object_kinds)


def _diff(
    attribute: str, spec: SemanticViewSpec, observed: Mapping[str, _Values], tracked: Collection[str]
) -> Iterator[ItemDiff]:
    name, desired = to_camel(attribute), _by_key(_values(getattr(spec, attribute) or ()))
    difference = partial(ItemDiff, change=Change.CREATE_OR_ALTER, causes=(name,))
    if not desired:
        if observed:
            yield difference("", None, tuple(observed))
        return
    for key in sorted(observed.keys() - desired.keys()):
        yield difference(f"[{key}]", None, observed[key], message="is not in the spec")
    for key in sorted(desired.keys() - observed.keys()):
        yield difference(f"[{key}]", desired[key], None, message="is missing")
    unreported = [field for field in _UNREPORTED if all(field not in item for item in observed.values())]
    for key in sorted(desired.keys() & observed.keys()):
        new, old = desired[key], observed[key]
        for field in new | old:
            if field not in unreported and not _is_same(field, new.get(field), old.get(field)):
                yield difference(f"[{key}].{field}", new.get(field), old.get(field))
    yield from _diff_unreported(name, unreported, desired, tracked)


def _diff_unreported(
    name: str, fields: Iterable[str], desired: Mapping[str, _Values], tracked: Collection[str]
) -> Iterator[ItemDiff]:
    difference = partial(ItemDiff, change=Change.CREATE_OR_ALTER, causes=(name,))
    for field in fields:
        keys = tuple(key for key, each in desired.items() if field in each)
        if keys or f"{name}.{field}" in tracked:
            yield difference(f".{field}", keys, UNKNOWN, message="has changed in the spec", on_change=True)


# --- The kind ---


def _items(attribute: str, model: type[Item], diff: DiffFunction | None = None, /, **options: Unpack[Options]) -> Any:
    """Declare a list of items. Its keyword is the attribute in uppercase."""
    declared: Options = {
        "clause": lambda items: parenthesized(attribute.upper(), (sql.join(each.clauses()) for each in items)),
        "change": Change.CREATE_OR_ALTER,
        "codec": _ItemsCodec(),
        "observe": partial(_observe, model),
        "source": "describe",
        "details": (DESCRIBE_QUERY,),
        "min_length": 1,
    }
    return diffed(diff or partial(_diff, attribute), **(declared | options))


def _instructions(keyword: str) -> Any:
    return clause(
        keyword,
        operator=" ",
        codec=Comment(),
        observe=describe_property(keyword, missing=""),
        details=(DESCRIBE_QUERY,),
        server_default="",
        min_length=1,
        max_length=MAX_TEXT_LENGTH,
    )


class SemanticViewSpec(MovableInSchemaSpec, InSchemaSpec):
    """A semantic view: the business entities and metrics of some tables. A change keeps its grants. Snowflake does not
    document how DESCRIBE shows filter, using and nonAdditiveBy, so they are not imported; add them to the manifest.
    Materializations and the tags of its items are not managed.
    """

    tables: list[LogicalTable] = _items("tables", LogicalTable, required=True, max_length=200)
    """Logical tables."""
    relationships: list[Relationship] | None = _items("relationships", Relationship, max_length=500)
    """Joins between the logical tables."""
    facts: list[Fact] | None = _items("facts", Fact, max_length=1000)
    """Values of each row, from which metrics are computed."""
    dimensions: list[Dimension] | None = _items("dimensions", Dimension, max_length=1000)
    """Values by which queries group and filter."""
    metrics: list[Metric] | None = _items("metrics", Metric, max_length=1000)
    """Aggregates, window functions over metrics, and derived metrics."""
    comment: Text | None = comment(max_length=MAX_TEXT_LENGTH)
    """Comment on the semantic view."""
    max_staleness: int | None = prop("MAX_STALENESS", separate_statement=True, ge=120, le=2**31 - 1, risk=COST)
    """Seconds that a materialization may be stale before Snowflake suspends it. Drift is not detected."""
    ai_sql_generation: Text | None = _instructions("AI_SQL_GENERATION")
    """Instructions for Cortex Analyst about writing queries."""
    ai_question_categorization: Text | None = _instructions("AI_QUESTION_CATEGORIZATION")
    """Instructions for Cortex Analyst about classifying questions."""
    ai_verified_queries: list[VerifiedQuery] | None = _items(
        "ai_verified_queries",
        VerifiedQuery,
        _diff_verified_queries,
        codec=_VerifiedQueriesCodec(),
        cost=_verified_queries_cost,
        max_length=500,
    )
    """Questions with queries that are known to answer them. One that was added outside Freehold is removed only with a
    confirmation.
    """


def _validate(spec: SemanticViewSpec) -> Iterator[str]:
    tables = {each.name for each in spec.tables}
    for attribute in ("tables", "relationships", "facts", "dimensions", "metrics", "ai_verified_queries"):
        path, items = f"spec.{to_camel(attribute)}", list(_values(getattr(spec, attribute) or ()))
        for key in duplicate_names(map(_key, items)):
            yield field_error(path, f"duplicate name {key}; rename or remove one of them")
        used = {item[field] for item in items for field in item.keys() & {"table", "referencedTable"}}
        for name in sorted(used - tables):
            yield field_error(path, f"{name!r} is not a logical table; use a name from spec.tables")
    for index, each in enumerate(spec.relationships or ()):
        if each.as_of and each.as_of not in (each.referenced_columns or ()):
            yield field_error(
                f"spec.relationships[{index}].asOf", f"{each.as_of!r} is not in referencedColumns; add it there"
            )


SEMANTIC_VIEW = ObjectKind(
    spec=SemanticViewSpec,
    irrelevant=PROPERTY_NAMES,
    domain=Domain.SCHEMA,
    type=ObjectType("SEMANTIC VIEW", Scope.SCHEMA, namespace="TABLE"),
    holds_data=False,
    recreation_cost="it loses its materializations, and the grants that no resource declares",
    queries=(DESCRIBE,),
    alter=AlterOptions(create_or_alter=True),
    health=Health.unchecked("Snowflake keeps no state for it. A missing table or column shows only in a query."),
    risk=READER,
    rules=(
        *IN_SCHEMA_RULES,
        Rule(
            "has(self.facts) || has(self.dimensions) || has(self.metrics)", "facts, dimensions or metrics must be set"
        ),
    ),
    validate=_validate,
)
