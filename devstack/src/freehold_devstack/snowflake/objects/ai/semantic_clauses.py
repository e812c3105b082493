"""The clauses of CREATE SEMANTIC VIEW: https://docs.snowflake.com/en/sql-reference/sql/create-semantic-view."""

from functools import partial
from typing import Any

from freehold_devstack.snowflake.catalog.grammar import (
    PropertyValues,
)
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Parser
from freehold_devstack.snowflake.sql.values import Value

Element = dict[str, Any]
"""A table, relationship, fact, dimension, metric or verified query. Its uppercase keys are rows of DESCRIBE."""

EXPRESSIONS = ("FACTS", "DIMENSIONS", "METRICS")
_AFTER_EXPRESSION = ("WITH SYNONYMS", "WITH CORTEX", "WITH TAG", "TAG (", "COMMENT =", "SAMPLE_VALUES (", "IS_ENUM")


def _identifiers(parser: Parser) -> list[str]:
    return parser.parenthesized_list_of(parser.identifier)


def _annotations(parser: Parser) -> Element:
    found: Element = {}
    if parser.accept("WITH", "SYNONYMS"):
        parser.accept("=")
        found["SYNONYMS"] = parser.parenthesized_list_of(parser.string)
    if parser.accept("COMMENT", "="):
        found["COMMENT"] = parser.string()
    if parser.at("WITH", "TAG") or parser.at("TAG"):
        raise errors.unsupported("TAG inside a semantic view")
    return found


def _range(parser: Parser) -> Element:
    parser.expect("BETWEEN")
    start = parser.identifier()
    parser.expect("AND")
    end = parser.identifier()
    parser.expect("EXCLUSIVE")
    return {"start_column": start, "end_column": end}


def _table(parser: Parser) -> Element:
    name = parser.name(parts=3)
    table: Element = {"name": name[-1]}
    if len(name) > 1 or not parser.accept("AS"):
        table["source"] = name
    elif parser.at("("):
        table["DEFINITION"] = parser.parenthesized()
    else:
        table["source"] = parser.name(parts=3)
    if parser.accept("PRIMARY", "KEY"):
        table["PRIMARY_KEY"] = _identifiers(parser)
    while parser.accept("UNIQUE"):
        table.setdefault("UNIQUE_KEY", []).append(_identifiers(parser))
    if parser.accept("CONSTRAINT"):
        table["constraint"] = f"SYS_CONSTRAINT_{name[-1]}" if parser.at("DISTINCT") else parser.identifier()
        parser.expect("DISTINCT", "RANGE")
        table["range"] = _range(parser)
    return table | _annotations(parser)


def _referenced_column(parser: Parser) -> str | Element:
    if parser.at("BETWEEN"):
        return _range(parser) | {"type": "RANGE"}
    if parser.accept("ASOF"):
        return {"column": parser.identifier(), "type": "ASOF"}
    return parser.identifier()


def _relationship(parser: Parser) -> Element:
    name, table = None, parser.name(parts=3)[-1]
    if parser.accept("AS"):
        name, table = table, parser.name(parts=3)[-1]
    columns = _identifiers(parser)
    parser.expect("REFERENCES")
    found: Element = {"name": name, "TABLE": table, "REF_TABLE": parser.name(parts=3)[-1], "FOREIGN_KEY": columns}
    if parser.at("("):
        found["REF_KEY"] = parser.parenthesized_list_of(lambda: _referenced_column(parser))
    return found


def _access_modifier(parser: Parser, clause: str) -> str:
    if parser.at("PRIVATE", ".") or parser.at("PUBLIC", "."):
        return "PUBLIC"
    if clause != "DIMENSIONS" and parser.accept("PRIVATE"):
        return "PRIVATE"
    parser.accept("PUBLIC")
    return "PUBLIC"


def _expression(parser: Parser, clause: str) -> Element:
    access = _access_modifier(parser, clause)
    found: Element = {}
    # The documentation lists no rows of DESCRIBE for USING, NON ADDITIVE BY and LABELS.
    if clause == "METRICS":
        name = parser.name(parts=2)
        if parser.accept("USING"):
            found["using"] = _identifiers(parser)
        if parser.accept("NON", "ADDITIVE", "BY"):
            found["non_additive_by"] = parser.parenthesized()
    else:
        name = parser.full_name(parts=2)
        if parser.accept("LABELS", "=", "(", "FILTER", ")"):
            found["filter"] = True
    found["name"] = name[-1]
    if len(name) > 1:
        found["TABLE"] = name[0]
    parser.expect("AS")
    found |= {"EXPRESSION": parser.expression(*_AFTER_EXPRESSION), "DATA_TYPE": None}
    found |= _annotations(parser)
    # The syntax is that of GET_DDL in real accounts. The rows of DESCRIBE are assumed to be like that of SYNONYMS.
    if clause != "METRICS" and parser.accept("SAMPLE_VALUES"):
        found["SAMPLE_VALUES"] = parser.parenthesized_list_of(parser.string)
    if clause == "DIMENSIONS" and parser.accept("IS_ENUM"):
        found["IS_ENUM"] = True
    if clause == "DIMENSIONS" and parser.accept("WITH", "CORTEX", "SEARCH", "SERVICE"):
        found["service"] = parser.name(parts=3)
        if parser.accept("USING"):
            found["CORTEX_SEARCH_SERVICE_COLUMN_NAME"] = parser.identifier()
    return found | {"ACCESS_MODIFIER": access}


def parse_model(parser: Parser) -> PropertyValues:
    """Parse the clauses from TABLES to METRICS, whose order is fixed. Return a list of elements for each clause."""
    parser.expect("TABLES")
    model: dict[str, Value] = dict.fromkeys(("RELATIONSHIPS", *EXPRESSIONS), ())
    model["TABLES"] = parser.parenthesized_list_of(lambda: _table(parser))
    if parser.accept("RELATIONSHIPS"):
        model["RELATIONSHIPS"] = parser.parenthesized_list_of(lambda: _relationship(parser))
    for clause in EXPRESSIONS:
        if parser.accept(clause):
            model[clause] = parser.parenthesized_list_of(partial(_expression, parser, clause))
    return model


def parse_verified_query(parser: Parser) -> Element:
    """Parse one item of AI_VERIFIED_QUERIES."""
    query: Element = {"name": parser.identifier()}
    parser.expect("AS", "(", "QUESTION")
    query["QUESTION"] = parser.string()
    if parser.accept("VERIFIED_AT"):
        query["VERIFIED_AT"] = parser.integer()
    if parser.accept("ONBOARDING_QUESTION"):
        query["ONBOARDING_QUESTION"] = parser.expect_one_of("TRUE", "FALSE") == "TRUE"
    if parser.accept("VERIFIED_BY"):
        query["VERIFIED_BY"] = parser.string()
    parser.expect("SQL")
    query["SQL"] = parser.string()
    parser.expect(")")
    return query
