"""The search optimization service for tables.

https://docs.snowflake.com/en/user-guide/search-optimization-service
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from freehold_devstack.snowflake.catalog.access import OWNERSHIP
from freehold_devstack.snowflake.catalog.model import (
    MILLISECONDS_PER_MINUTE,
    AlterAction,
    AlterHandler,
    Context,
    Statement,
    StatementForm,
)
from freehold_devstack.snowflake.catalog.store import SEARCH_OPTIMIZATION, CatalogObject
from freehold_devstack.snowflake.objects.relations.columns import RelationColumn, columns_of, find_column
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Name, Parser
from freehold_devstack.snowflake.sql.results import ResultSet, number, text

_METHODS = ("EQUALITY", "FULL_TEXT", "GEO", "SUBSTRING")
_ALL_COLUMNS = "*"
_WHOLE_TABLE = f"EQUALITY({_ALL_COLUMNS})"
_MINUTES_TO_BUILD = 10

Targets = tuple[str, ...]


def targets(table: CatalogObject) -> Targets:
    """Return the optimized targets as METHOD(column). EQUALITY(*) means the whole table."""
    values: Any = table.properties.get(SEARCH_OPTIMIZATION)
    return tuple(values["on"]) if values else ()


def progress(context: Context, table: CatalogObject) -> int:
    """Return the build progress in percent."""
    values: Any = table.properties.get(SEARCH_OPTIMIZATION)
    if not values:
        return 0
    minutes = (context.now - int(values["since"])) // MILLISECONDS_PER_MINUTE
    return min(100, 100 * minutes // _MINUTES_TO_BUILD)


def _parse_targets(parser: Parser) -> Targets:
    """Parse `[ON <method>(<column> [, …]) [, …]]`."""
    if not parser.accept("ON"):
        return ()
    methods = parser.list_of(lambda: _parse_method(parser))
    return tuple(dict.fromkeys(target for method in methods for target in method))


def _parse_method(parser: Parser) -> Targets:
    method = parser.expect_one_of(*_METHODS)
    columns = (
        [_ALL_COLUMNS] if parser.accept("(", _ALL_COLUMNS, ")") else parser.parenthesized_list_of(parser.identifier)
    )
    return tuple(f"{method}({column})" for column in columns)


def _check_columns(table: CatalogObject, requested: Targets) -> None:
    for target in requested:
        column = target.partition("(")[2][:-1]
        if column != _ALL_COLUMNS:
            find_column(columns_of(table), column)


def _with_targets(context: Context, table: CatalogObject, on: Targets) -> CatalogObject:
    before: Any = table.properties.get(SEARCH_OPTIMIZATION)
    since = before["since"] if before else context.now
    values = {"on": on, "since": since} if on else None
    return table.with_properties({SEARCH_OPTIMIZATION: values})


def with_changed_columns(context: Context, table: CatalogObject, changes: Mapping[str, str | None]) -> CatalogObject:
    """Return the table with its targets following renamed columns. A column that maps to None was dropped."""
    parsed = (target[:-1].partition("(") for target in targets(table))
    on = tuple(f"{method}({new})" for method, _, name in parsed if (new := changes.get(name, name)) is not None)
    return table if on == targets(table) else _with_targets(context, table, on)


def _check_allowed(context: Context, table: CatalogObject) -> None:
    if not context.has_feature(SEARCH_OPTIMIZATION):
        raise errors.unsupported(SEARCH_OPTIMIZATION)
    context.require(OWNERSHIP, table)
    if table.parent is not None:
        context.require(f"ADD {SEARCH_OPTIMIZATION}", context.catalog[table.parent])


def _parse_add(parser: Parser) -> AlterHandler:
    requested = _parse_targets(parser)

    def act(context: Context, table: CatalogObject) -> None:
        _check_allowed(context, table)
        _check_columns(table, requested)
        on = tuple(dict.fromkeys((*targets(table), *(requested or (_WHOLE_TABLE,)))))
        context.catalog.update(table, _with_targets(context, table, on))

    return act


def _parse_drop(parser: Parser) -> AlterHandler:
    requested = _parse_targets(parser)

    def act(context: Context, table: CatalogObject) -> None:
        _check_allowed(context, table)
        # Any target that DESCRIBE lists can be dropped, even if it was added as part of the whole table.
        listed = (f"{method}({column.name})" for method, column in _expand_targets(table))
        current = targets(table)
        if _WHOLE_TABLE in current and any(each.startswith("EQUALITY(") and each != _WHOLE_TABLE for each in requested):
            current = tuple(dict.fromkeys(listed))
        for target in requested or current[:1] or (SEARCH_OPTIMIZATION,):
            if target not in current:
                raise errors.unnumbered(f"Search optimization {target} is not on table '{table.name}'.")
        on = tuple(target for target in current if requested and target not in requested)
        context.catalog.update(table, _with_targets(context, table, on))

    return act


ACTIONS = (
    AlterAction(f"ADD {SEARCH_OPTIMIZATION}", _parse_add, None),
    AlterAction(f"DROP {SEARCH_OPTIMIZATION}", _parse_drop, None),
)
"""ALTER TABLE actions for search optimization."""


# --- DESCRIBE ---

_DESCRIBE_COLUMNS = (number("expression_id"), text("method"), text("target"), text("target_data_type"), text("active"))


@dataclass(frozen=True)
class DescribeSearchOptimization:
    """DESCRIBE SEARCH OPTIMIZATION ON <table>."""

    table: Name

    @property
    def form(self) -> StatementForm:
        return StatementForm("DESCRIBE", SEARCH_OPTIMIZATION, self.table)

    def execute(self, context: Context) -> ResultSet:
        table = context.resolve_relation(self.table, "DESCRIBE", "TABLE")
        active = "true" if progress(context, table) == 100 else "false"
        rows = [
            (expression_id, method, column.name, str(column.type), active)
            for expression_id, (method, column) in enumerate(_expand_targets(table), 1)
        ]
        return ResultSet(_DESCRIBE_COLUMNS, rows)


def _expand_targets(table: CatalogObject) -> Iterator[tuple[str, RelationColumn]]:
    """Yield (method, column) pairs, with a whole-table target expanded to its columns."""
    columns = columns_of(table)
    for target in targets(table):
        method, _, name = target[:-1].partition("(")
        yield from ((method, column) for column in columns if target == _WHOLE_TABLE or column.name == name)


def _parse_describe(parser: Parser) -> Statement:
    parser.expect("ON")
    return DescribeSearchOptimization(parser.name(parts=3))


DESCRIBES: tuple[tuple[str, Callable[[Parser], Statement]], ...] = ((SEARCH_OPTIMIZATION, _parse_describe),)
"""DESCRIBE keywords and the parser for the rest of the statement."""
