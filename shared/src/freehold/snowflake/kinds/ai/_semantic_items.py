"""The items of a semantic view. Each has its SQL, and reads its fields from the properties that DESCRIBE lists.

Sources: CREATE SEMANTIC VIEW and DESCRIBE SEMANTIC VIEW in the Snowflake SQL reference.
"""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from typing import Annotated, Any, ClassVar, Literal

import orjson
from pydantic import ConfigDict, Field

from freehold.api.common import PartName, Reference, ReferenceWithKind
from freehold.api.model import Model
from freehold.api.resource import at_most_one, exactly_one, only_when, with_cel_rules
from freehold.api.text import Names, SqlText, Text
from freehold.base import sql
from freehold.base.identifiers import join_exact, split_exact, split_in_schema, validate_name
from freehold.base.sql import Sql
from freehold.snowflake.model.fields import checked, name_in_schema, ref
from freehold.snowflake.sql import lexer

MAX_TEXT_LENGTH = 65_536

Properties = Mapping[str, str]
"""The values that DESCRIBE has for one item, by property."""

PROPERTY_NAMES = frozenset({
    "BASE_TABLE_DATABASE_NAME", "BASE_TABLE_SCHEMA_NAME", "BASE_TABLE_NAME", "DEFINITION", "PRIMARY_KEY", "UNIQUE_KEY",
    "CONSTRAINT_TYPE", "START_COLUMN", "END_COLUMN", "SYNONYMS", "TABLE", "FOREIGN_KEY", "REF_TABLE", "REF_KEY",
    "EXPRESSION", "DATA_TYPE", "ACCESS_MODIFIER", "CORTEX_SEARCH_SERVICE_DATABASE_NAME",
    "CORTEX_SEARCH_SERVICE_SCHEMA_NAME", "CORTEX_SEARCH_SERVICE_NAME", "CORTEX_SEARCH_SERVICE_COLUMN_NAME", "QUESTION",
    "VERIFIED_AT", "VERIFIED_BY", "ONBOARDING_QUESTION", "SQL", "SAMPLE_VALUES", "IS_ENUM",
})  # fmt: skip
"""The properties that the items read, or that follow from those."""

_Names = Annotated[list[PartName], Field(min_length=1, max_length=32)]
_Line = Annotated[Text, Field(min_length=1, max_length=4096)]
_SampleValue = Annotated[Text, Field(max_length=4096)]


class Item(Model):
    """Base class of the items. `object_kinds` are the values of that column of DESCRIBE."""

    object_kinds: ClassVar[tuple[str, ...]]

    @abstractmethod
    def clauses(self) -> Iterator[Sql]:
        """Yield the parts of the item's SQL. Unresolved references are omitted."""

    @classmethod
    @abstractmethod
    def read(cls, name: str, shown: Properties) -> dict[str, Any]:
        """Return the fields as a manifest writes them, with None for those that are not set."""


class _Documented(Item):
    name: PartName
    """Name inside the semantic view. Case-sensitive."""
    synonyms: Annotated[list[_Line], Field(min_length=1, max_length=100)] | None = None
    """Other terms that users have for it."""
    comment: Annotated[Text, Field(max_length=10_000)] | None = None
    """Description for users and for Cortex Analyst."""

    def _documentation(self) -> Iterator[Sql]:
        if self.synonyms:
            yield parenthesized("WITH SYNONYMS", map(sql.literal, self.synonyms))
        if self.comment:
            yield sql.sql("COMMENT = {text}", text=sql.literal(self.comment))

    @classmethod
    def read(cls, name: str, shown: Properties) -> dict[str, Any]:
        return {"name": name, "synonyms": _array(shown, "SYNONYMS"), "comment": shown.get("COMMENT")}


def parenthesized(keywords: str, items: Iterable[Sql]) -> Sql:
    """Build `KEYWORDS (a, b)`."""
    return sql.sql("{keywords} ({items})", keywords=sql.keywords(keywords), items=sql.join(items, ", "))


def _array(shown: Properties, name: str) -> list[Any]:
    return list(orjson.loads(shown.get(name, "[]")))


def _object_name(shown: Properties, prefix: str) -> str | None:
    if f"{prefix}_NAME" not in shown:
        return None
    return join_exact(validate_name(shown[f"{prefix}_{each}"]) for each in ("DATABASE_NAME", "SCHEMA_NAME", "NAME"))


# --- Tables and relationships ---


class RelationReference(ReferenceWithKind):
    """Reference to a resource that manages a table or a view."""

    kind: Literal["Table", "View", "DynamicTable", "ExternalTable", "IcebergTable", "MaterializedView"] = "Table"
    """Kind of the resource."""


class UniqueKey(Model):
    """A combination of columns that is unique."""

    columns: _Names
    """Columns of the key."""


class ColumnRange(Model):
    """A range between the values of two columns."""

    start_column: PartName
    """Column with the start, which is included."""
    end_column: PartName
    """Column with the end, which is excluded."""

    def to_sql(self) -> Sql:
        start, end = sql.identifier(self.start_column), sql.identifier(self.end_column)
        return sql.sql("BETWEEN {start} AND {end} EXCLUSIVE", start=start, end=end)


class DistinctRange(ColumnRange):
    """A constraint that the ranges of two rows never overlap."""

    name: PartName
    """Name of the constraint."""


class LogicalTable(_Documented):
    """A table, view or query of a semantic view."""

    model_config = ConfigDict(json_schema_extra=with_cel_rules(exactly_one("tableName", "tableRef", "definition")))
    object_kinds = ("TABLE",)

    table_name: Annotated[str, Names("TABLE", "use", split_exact, privilege="SELECT")] | None = name_in_schema()
    """Table or view with the data, as DATABASE.SCHEMA.NAME."""
    table_ref: RelationReference | None = ref(RelationReference, resolves_to="table_name", qualified=True)
    """Reference to the resource of a table or view. Alternative to tableName."""
    definition: SqlText | None = checked(lexer.check_query, default=None, min_length=1, max_length=MAX_TEXT_LENGTH)
    """Query that returns the data. Alternative to tableName."""
    primary_key: _Names | None = None
    """Columns of the primary key."""
    unique_keys: Annotated[list[UniqueKey], Field(min_length=1, max_length=15)] | None = None
    """Other keys that relationships can refer to."""
    distinct_range: DistinctRange | None = None
    """Range that relationships can refer to."""

    def clauses(self) -> Iterator[Sql]:
        yield sql.sql("{name} AS", name=sql.identifier(self.name))
        if self.definition:
            yield lexer.delimited(lexer.strip_semicolon(self.definition))
        elif self.table_name:
            yield sql.identifier(*split_in_schema(self.table_name))
        if self.primary_key:
            yield parenthesized("PRIMARY KEY", map(sql.identifier, self.primary_key))
        for key in self.unique_keys or ():
            yield parenthesized("UNIQUE", map(sql.identifier, key.columns))
        if self.distinct_range:
            yield sql.sql("CONSTRAINT {name} DISTINCT RANGE", name=sql.identifier(self.distinct_range.name))
            yield self.distinct_range.to_sql()
        yield from self._documentation()

    @classmethod
    def read(cls, name: str, shown: Properties) -> dict[str, Any]:
        values = super().read(name, shown) | {
            "tableName": _object_name(shown, "BASE_TABLE"),
            "definition": shown.get("DEFINITION"),
            "primaryKey": _array(shown, "PRIMARY_KEY"),
            "uniqueKeys": [{"columns": each} for each in _array(shown, "UNIQUE_KEY")],
        }
        if "CONSTRAINT" in shown:
            start, end = shown["START_COLUMN"], shown["END_COLUMN"]
            values["distinctRange"] = {"name": shown["CONSTRAINT"], "startColumn": start, "endColumn": end}
        return values


class Relationship(Item):
    """A join between two logical tables."""

    model_config = ConfigDict(json_schema_extra=with_cel_rules(exactly_one("referencedColumns", "referencedRange")))
    object_kinds = ("RELATIONSHIP",)

    name: PartName | None = None
    """Name of the relationship. By default, Snowflake generates one."""
    table: PartName
    """Logical table that refers to the other."""
    columns: _Names
    """Columns of that table."""
    referenced_table: PartName
    """Logical table that is referred to."""
    referenced_columns: _Names | None = None
    """Columns of the referenced table, usually its primary key."""
    as_of: PartName | None = None
    """Referenced column that matches the closest earlier value, as in an ASOF join."""
    referenced_range: ColumnRange | None = None
    """The distinctRange of the referenced table. Alternative to referencedColumns."""

    def clauses(self) -> Iterator[Sql]:
        if self.name:
            yield sql.sql("{name} AS", name=sql.identifier(self.name))
        yield from (sql.identifier(self.table), sql.identifier_list(self.columns))
        table, key = sql.identifier(self.referenced_table), sql.join(self._referenced_key(), ", ")
        yield sql.sql("REFERENCES {table} ({key})", table=table, key=key)

    def _referenced_key(self) -> Iterator[Sql]:
        for each in self.referenced_columns or ():
            yield sql.sql("ASOF {name}" if each == self.as_of else "{name}", name=sql.identifier(each))
        if self.referenced_range:
            yield self.referenced_range.to_sql()

    @classmethod
    def read(cls, name: str, shown: Properties) -> dict[str, Any]:
        referenced: list[str] = []
        values: dict[str, Any] = {
            "name": None if name.startswith("SYS_RELATIONSHIP_") else name,
            "table": shown["TABLE"],
            "columns": _array(shown, "FOREIGN_KEY"),
            "referencedTable": shown["REF_TABLE"],
            "referencedColumns": referenced,
        }
        for each in map(_decoded, _array(shown, "REF_KEY")):
            if isinstance(each, str):
                referenced.append(each)
            elif each["type"] == "ASOF":
                referenced.append(each["column"])
                values["asOf"] = each["column"]
            else:
                values["referencedRange"] = {"startColumn": each["start_column"], "endColumn": each["end_column"]}
        return values


def _decoded(element: Any) -> Any:
    """Return an element of REF_KEY. Snowflake prints an object either as it is or as a string."""
    if isinstance(element, str) and element.startswith('{"'):
        with suppress(ValueError):
            return orjson.loads(element)
    return element


# --- Facts, dimensions and metrics ---

_CALL_CLAUSES = (("OVER",), *((each, "DIMENSIONS") for each in ("FIXED", "INCLUDE", "EXCLUDE")))


def _check_expression(text: str) -> None:
    # The lexer accepts the clauses of aggregates and window functions only inside parentheses.
    if any(lexer.tokenize(text).find_outside_brackets("OVER", "WITHIN", "DIMENSIONS")):
        text = lexer.delimited(text).text
    lexer.check_expression(text)


def _expression_sql(text: str) -> Sql:
    """Delimit an expression. `F(...) OVER (...)` delimits itself, and is documented only without parentheses."""
    tokens = lexer.tokenize(text)
    match [each for each, depth in zip(tokens.texts, tokens.depths, strict=True) if not depth]:
        case [function, "(", ")", *words, "(", ")"] if lexer.is_word(function) and tuple(words) in _CALL_CLAUSES:
            return lexer.to_sql(text)
        case _:
            return lexer.delimited(text)


class _Expression(_Documented):
    expression: SqlText = checked(_check_expression, min_length=1, max_length=MAX_TEXT_LENGTH)
    """SQL expression that computes the value."""

    def _body(self) -> Iterator[Sql]:
        yield sql.sql("AS {expression}", expression=_expression_sql(self.expression))
        yield from self._documentation()

    @classmethod
    def read(cls, name: str, shown: Properties) -> dict[str, Any]:
        return super().read(name, shown) | {
            "table": shown.get("TABLE"),
            "expression": lexer.without_parentheses(shown["EXPRESSION"]),
            "private": shown.get("ACCESS_MODIFIER") == "PRIVATE",
        }


class _RowExpression(_Expression):
    table: PartName
    """Logical table that it belongs to."""
    filter: bool | None = None
    """Labels a boolean expression as a filter. Drift is not detected."""
    sample_values: Annotated[list[_SampleValue], Field(min_length=1, max_length=100)] | None = None
    """Typical values, as strings. Cortex Analyst uses them to write filters."""

    def clauses(self) -> Iterator[Sql]:
        yield sql.identifier(self.table, self.name)
        if self.filter:
            yield sql.keywords("LABELS = (FILTER)")
        yield from self._body()
        if self.sample_values:
            yield parenthesized("SAMPLE_VALUES", map(sql.literal, self.sample_values))

    @classmethod
    def read(cls, name: str, shown: Properties) -> dict[str, Any]:
        return super().read(name, shown) | {"sampleValues": list(map(str, _array(shown, "SAMPLE_VALUES")))}


class Fact(_RowExpression):
    """A value of each row, from which metrics are computed."""

    object_kinds = ("FACT",)

    private: bool | None = None
    """Hides the fact from queries."""

    def clauses(self) -> Iterator[Sql]:
        if self.private:
            yield sql.keywords("PRIVATE")
        yield from super().clauses()


class Dimension(_RowExpression):
    """A value by which queries group and filter."""

    model_config = ConfigDict(
        json_schema_extra=with_cel_rules(
            at_most_one("searchServiceName", "searchServiceRef"),
            only_when(
                ("searchColumn",),
                "has(self.searchServiceName) || has(self.searchServiceRef)",
                "searchColumn requires searchServiceName or searchServiceRef",
            ),
        )
    )
    object_kinds = ("DIMENSION",)

    is_enum: bool | None = None
    """Declares that sampleValues has all possible values."""
    search_service_name: Annotated[str, Names("CORTEX SEARCH SERVICE", "use", split_exact)] | None = name_in_schema()
    """Cortex Search service that finds the values, as DATABASE.SCHEMA.NAME."""
    search_service_ref: Reference | None = ref("CortexSearchService", resolves_to="search_service_name", qualified=True)
    """Reference to a CortexSearchService resource. Alternative to searchServiceName."""
    search_column: PartName | None = None
    """Column of the search service."""

    def clauses(self) -> Iterator[Sql]:
        yield from super().clauses()
        if self.is_enum:
            yield sql.keywords("IS_ENUM")
        if self.search_service_name:
            service = sql.identifier(*split_in_schema(self.search_service_name))
            yield sql.sql("WITH CORTEX SEARCH SERVICE {service}", service=service)
        if self.search_column:
            yield sql.sql("USING {column}", column=sql.identifier(self.search_column))

    @classmethod
    def read(cls, name: str, shown: Properties) -> dict[str, Any]:
        return super().read(name, shown) | {
            "isEnum": shown.get("IS_ENUM", "").lower() == "true",
            "searchServiceName": _object_name(shown, "CORTEX_SEARCH_SERVICE"),
            "searchColumn": shown.get("CORTEX_SEARCH_SERVICE_COLUMN_NAME"),
        }


class SortedDimension(Model):
    """A dimension with a sort order."""

    table: PartName
    """Logical table of the dimension."""
    dimension: PartName
    """Name of the dimension."""
    order: Literal["ASC", "DESC"] | None = None
    """Sort order. Defaults to ASC."""
    nulls: Literal["FIRST", "LAST"] | None = None
    """Position of NULL."""

    def to_sql(self) -> Sql:
        parts = [sql.identifier(self.table, self.dimension), sql.keywords(self.order or "ASC")]
        if self.nulls:
            parts.append(sql.keywords(f"NULLS {self.nulls}"))
        return sql.join(parts)


class Metric(_Expression):
    """An aggregate, a window function over a metric, or a combination of metrics."""

    object_kinds = ("METRIC", "DERIVED_METRIC")

    table: PartName | None = None
    """Logical table that it belongs to. Omit it for a derived metric."""
    private: bool | None = None
    """Hides the metric from queries."""
    using: _Names | None = None
    """Relationships to join by, if there are several paths. Drift is not detected."""
    non_additive_by: Annotated[list[SortedDimension], Field(min_length=1, max_length=16)] | None = None
    """Dimensions across which the last value is used instead of the sum. Drift is not detected."""

    def clauses(self) -> Iterator[Sql]:
        if self.private:
            yield sql.keywords("PRIVATE")
        yield sql.identifier(*filter(None, (self.table, self.name)))
        if self.using:
            yield parenthesized("USING", map(sql.identifier, self.using))
        if self.non_additive_by:
            yield parenthesized("NON ADDITIVE BY", (each.to_sql() for each in self.non_additive_by))
        yield from self._body()


# --- Verified queries ---


class VerifiedQuery(Item):
    """A question, with a query that is known to answer it."""

    object_kinds = ("AI_VERIFIED_QUERY",)

    name: PartName
    """Name of the verified query."""
    question: _Line
    """Question in natural language."""
    query: SqlText = checked(lexer.check_source, min_length=1, max_length=MAX_TEXT_LENGTH)
    """Query that answers the question."""
    verified_at: Annotated[int, Field(ge=1, le=2**53 - 1)] | None = None
    """Time of the verification, in seconds since the Unix epoch."""
    verified_by: _Line | None = None
    """Contact that verified the query, such as (STEWARD = DATA_TEAM)."""
    onboarding_question: bool | None = None
    """Suggests the question to new users."""

    def clauses(self) -> Iterator[Sql]:
        yield sql.sql("{name} AS (QUESTION {text}", name=sql.identifier(self.name), text=sql.literal(self.question))
        if self.verified_at:
            yield sql.sql("VERIFIED_AT {time}", time=sql.number(self.verified_at))
        if self.onboarding_question:
            yield sql.keywords("ONBOARDING_QUESTION TRUE")
        if self.verified_by:
            yield sql.sql("VERIFIED_BY {contact}", contact=sql.literal(self.verified_by))
        yield sql.sql("SQL {query})", query=sql.literal(self.query))

    @classmethod
    def read(cls, name: str, shown: Properties) -> dict[str, Any]:
        return {
            "name": name,
            "question": shown["QUESTION"],
            "query": shown["SQL"],
            "verifiedAt": int(shown.get("VERIFIED_AT", 0)),
            "verifiedBy": shown.get("VERIFIED_BY"),
            "onboardingQuestion": shown.get("ONBOARDING_QUESTION", "").lower() == "true",
        }
