"""Data metric functions on views. A few built-in functions can be attached, but they never run.

https://docs.snowflake.com/en/sql-reference/sql/alter-view, sql-reference/functions/data_metric_function_references
"""

import json
from collections.abc import Mapping
from functools import partial
from typing import Any

from freehold_devstack.snowflake.catalog.model import AlterAction, AlterHandler, Context
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.relations.columns import columns_of, find_column
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Name, Parser, format_name, name_from_string
from freehold_devstack.snowflake.sql.schedules import check_schedule, interval_seconds
from freehold_devstack.snowflake.sql.values import Scalar, Value
from freehold_devstack.snowflake.statements.functions import TableFunction, register

SCHEDULE = "DATA_METRIC_SCHEDULE"
_METRIC = "DATA METRIC FUNCTION"
"""Also the view property that holds each association's status, keyed by a JSON list of function and columns."""
_CORE_SCHEMA = ("SNOWFLAKE", "CORE")
_ARGUMENT_COUNTS = {"ROW_COUNT": 0, "BLANK_COUNT": 1, "DUPLICATE_COUNT": 1, "NULL_COUNT": 1, "UNIQUE_COUNT": 1}
_INTERVALS_SECONDS = frozenset(60 * minutes for minutes in (5, 15, 30, 60, 720, 1440))


def _store_property(context: Context, view: CatalogObject, name: str, value: Value) -> None:
    if context.identity.edition == "STANDARD":
        raise errors.unsupported(_METRIC)
    context.catalog.set_properties(view, {name: value})


def _metrics(view: CatalogObject) -> dict[str, str]:
    stored: Any = view.properties.get(_METRIC, {})
    return dict(stored)


def _set_schedule(parser: Parser) -> AlterHandler:
    parser.expect("=")
    text = parser.string()

    def act(context: Context, view: CatalogObject) -> None:
        check_schedule(text)
        if interval_seconds(text) not in {None, *_INTERVALS_SECONDS}:
            raise errors.unnumbered(f"Invalid data metric schedule '{text}'.")
        _store_property(context, view, SCHEDULE, text)

    return act


def _parse_metric_change(verb: str, parser: Parser) -> AlterHandler:
    """Parse `<function> ON ([<column> [, …]])`, followed by `{ SUSPEND | RESUME }` for MODIFY."""
    function = parser.name(parts=3)
    parser.expect("ON")
    columns = [] if parser.accept("(", ")") else parser.parenthesized_list_of(parser.identifier)
    suspend = verb == "MODIFY" and parser.expect_one_of("SUSPEND", "RESUME") == "SUSPEND"

    def act(context: Context, view: CatalogObject) -> None:
        _check_function(context, function, len(columns))
        metrics, key = _metrics(view), json.dumps([function[-1], *columns])
        if (verb == "ADD") == (key in metrics):
            state = "already" if key in metrics else "not"
            raise errors.unnumbered(f"Data metric function {function[-1]} is {state} associated with these columns.")
        if verb == "ADD":
            _check_addable(context, view, columns)
        if verb == "DROP":
            del metrics[key]
        else:
            metrics[key] = "SUSPENDED_BY_USER_ACTION" if suspend else "STARTED"
        _store_property(context, view, _METRIC, metrics)

    return act


def _check_function(context: Context, function: Name, arguments: int) -> None:
    if function[:-1] != _CORE_SCHEMA or _ARGUMENT_COUNTS.get(function[-1]) != arguments:
        raise context.missing("FUNCTION", format_name(function))


def _check_addable(context: Context, view: CatalogObject, columns: list[str]) -> None:
    context.require(f"EXECUTE {_METRIC}", context.catalog.account)
    if not view.properties.get(SCHEDULE):
        raise errors.unnumbered(f"{SCHEDULE} must be set before a data metric function is added.")
    for column in columns:
        find_column(columns_of(view), column)


VIEW_ACTIONS = (
    AlterAction(f"SET {SCHEDULE}", _set_schedule),
    AlterAction(f"UNSET {SCHEDULE}", lambda _parser: partial(_store_property, name=SCHEDULE, value=None)),
    *(AlterAction(f"{verb} {_METRIC}", partial(_parse_metric_change, verb)) for verb in ("ADD", "DROP", "MODIFY")),
)
"""ALTER VIEW actions for data metric functions."""


def parameter_rows(view: CatalogObject) -> list[tuple[Scalar, ...]]:
    """Return the rows of SHOW PARAMETERS for a view, which has only the schedule."""
    value = str(view.properties.get(SCHEDULE) or "")
    return [(SCHEDULE, value, "", "TABLE" if value else "", "schedule of data metric functions", "STRING")]


def _reference_rows(context: Context, arguments: Mapping[str, str]) -> list[tuple[str | None, ...]]:
    domain = arguments["REF_ENTITY_DOMAIN"].upper()
    if domain not in {"TABLE", "VIEW"}:
        raise errors.unnumbered(f"Unsupported entity domain '{domain}'.")
    relation = context.resolve_relation(name_from_string(arguments["REF_ENTITY_NAME"], parts=3), "SELECT", domain)
    rows: list[tuple[str | None, ...]] = []
    for key, status in _metrics(relation).items():
        name, *columns = json.loads(key)
        ref_arguments = json.dumps([{"domain": "COLUMN", "name": column} for column in columns])
        rows.append((*_CORE_SCHEMA, name, relation.name, ref_arguments, status))
    return rows


_COLUMNS = (
    "METRIC_DATABASE_NAME", "METRIC_SCHEMA_NAME", "METRIC_NAME", "REF_ENTITY_NAME", "REF_ARGUMENTS", "SCHEDULE_STATUS",
)  # fmt: skip
_BY_ENTITY = (("REF_ENTITY_NAME", "REF_ENTITY_DOMAIN"),)
register(TableFunction("DATA_METRIC_FUNCTION_REFERENCES", _COLUMNS, _BY_ENTITY, _reference_rows, named=True))
