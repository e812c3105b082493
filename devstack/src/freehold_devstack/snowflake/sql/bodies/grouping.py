"""Validation of ungrouped columns in queries with GROUP BY or aggregate functions.

https://docs.snowflake.com/en/sql-reference/constructs/group-by
"""

from collections.abc import Iterable, Iterator

from sqlglot import exp
from sqlglot.optimizer.scope import Scope, traverse_scope

from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.bodies.reading import BodyOrigin, identifier_position

_FUNCTION_MODIFIERS = (exp.IgnoreNulls, exp.RespectNulls, exp.WithinGroup)
"""Nodes that may appear between a function and its OVER clause."""


def check_grouping(query: exp.Query, origin: BodyOrigin) -> None:
    """Reject columns that are neither grouped nor aggregated.

    Args:
        query: Must have all columns qualified, and all aliases and ordinals in GROUP BY resolved.

    Raises:
        SqlError: 001104 for a selected column with GROUP BY. 000979 without GROUP BY, or for a column in HAVING.
    """
    for scope in traverse_scope(query):
        if isinstance(scope.expression, exp.Select):
            _check_select(scope, scope.expression, origin)


def _check_select(scope: Scope, select: exp.Select, origin: BodyOrigin) -> None:
    group = select.args.get("group")
    if group is None and all(_is_windowed(call) for call in scope.find_all(exp.AggFunc)):
        return
    if group is not None and group.args.get("all"):
        return
    grouped = frozenset(_flatten_group_keys(group.expressions)) if group is not None else frozenset()
    for column in _ungrouped_columns(scope, select.selects, grouped):
        name = ".".join(filter(None, (column.table, column.name)))
        if group is None:
            raise errors.invalid_grouping(name)
        raise errors.ungrouped(name, *origin.to_statement_position(*identifier_position(column.this)))
    having = select.args.get("having")
    for column in _ungrouped_columns(scope, () if having is None else (having.this,), grouped):
        raise errors.invalid_grouping(f"{column.table}.{column.name}")


def _flatten_group_keys(keys: Iterable[exp.Expr]) -> Iterator[exp.Expr]:
    for key in keys:
        if isinstance(key, exp.Cube | exp.Rollup | exp.GroupingSets | exp.Tuple):
            yield from _flatten_group_keys(key.expressions)
        else:
            yield key.unnest()


def _ungrouped_columns(scope: Scope, nodes: Iterable[exp.Expr], grouped: frozenset[exp.Expr]) -> Iterator[exp.Column]:
    """Yield the scope's own columns in `nodes` that are neither grouped nor aggregated.

    Functions unknown to sqlglot are skipped because they might be aggregates.
    """
    for node in nodes:
        if node in grouped or isinstance(node, exp.Query | exp.Anonymous):
            continue
        if isinstance(node, exp.Column):
            yield from (node,) if node.table in scope.sources else ()
        elif not isinstance(node, exp.AggFunc) or _is_windowed(node):
            yield from _ungrouped_columns(scope, node.iter_expressions(), grouped)


def _is_windowed(call: exp.Expr) -> bool:
    outer = call.parent
    while isinstance(outer, _FUNCTION_MODIFIERS):
        outer = outer.parent
    return isinstance(outer, exp.Window)
