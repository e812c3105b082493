"""The column names and types that a query or expression returns, and validation of its grouping."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from sqlglot import exp
from sqlglot.errors import OptimizeError, SqlglotError
from sqlglot.optimizer.annotate_types import annotate_types
from sqlglot.optimizer.qualify import qualify
from sqlglot.optimizer.scope import Scope, traverse_scope
from sqlglot.schema import MappingSchema

from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.bodies.parsing import DIALECT, BodyOrigin, identifier_position
from freehold_devstack.snowflake.sql.datatypes import DataType, data_type
from freehold_devstack.snowflake.sql.errors import SqlError
from freehold_devstack.snowflake.sql.parser import Name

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
        elif not isinstance(node, exp.AggFunc | exp.WithinGroup) or _is_windowed(node):
            yield from _ungrouped_columns(scope, node.iter_expressions(), grouped)


def _is_windowed(call: exp.Expr) -> bool:
    outer = call.parent
    while isinstance(outer, _FUNCTION_MODIFIERS):
        outer = outer.parent
    return isinstance(outer, exp.Window)


@dataclass(frozen=True, slots=True)
class OutputColumn:
    """A column of a relation or query result.

    Attributes:
        name: Empty for an unnamed expression.
        type: None if it cannot be inferred.
    """

    name: str
    type: DataType | None


Relations = Mapping[Name, Sequence[OutputColumn]]
"""Columns of tables and views, by FQN."""


def quoted_identifier(name: str) -> exp.Identifier:
    return exp.Identifier(this=name, quoted=True)


_UNRESOLVED_COLUMN_PATTERN = re.compile(
    r"Ambiguous column '(?P<ambiguous>.*?)'|(?:Unknown column: |Column ')(?P<unknown>[^']*)"
)
_POSITION_PATTERN = re.compile(r"Line: (\d+), Col: (\d+)")


def infer_outputs(
    tree: exp.Query, relations: Relations, container: Name, origin: BodyOrigin
) -> tuple[OutputColumn, ...]:
    schema = _build_schema(relations)
    try:
        qualified = qualify(_qualify_tables(tree.copy(), container), DIALECT, schema=schema, quote_identifiers=False)
        typed = annotate_types(qualified, schema=schema, dialect=DIALECT)
    except OptimizeError as error:
        raise _unresolved_column_error(str(error), relations, origin) from None
    except SqlglotError as error:
        raise errors.unsupported(str(error)) from None
    check_grouping(qualified, origin)
    if any(select.is_star for select in typed.selects):
        raise errors.unsupported("SELECT * from a source other than a table or view")
    return tuple(OutputColumn(select.alias_or_name, _infer_type(select)) for select in typed.selects)


def _qualify_tables(tree: exp.Query, container: Name) -> exp.Query:
    """Fully qualify and alias every table. sqlglot would fold the case of the aliases it generates."""
    for scope in traverse_scope(tree):
        for table in (source for source in scope.sources.values() if isinstance(source, exp.Table)):
            if not isinstance(table.this, exp.Identifier):
                continue
            # The container is empty if the session has no current schema.
            for level, name in zip(("catalog", "db"), container, strict=False):
                table.set(level, table.args.get(level) or quoted_identifier(name))
            if not table.alias:
                table.set("alias", exp.TableAlias(this=quoted_identifier(table.name)))
    return tree


def _build_schema(relations: Relations) -> MappingSchema:
    """Convert the relations to a sqlglot schema."""
    schema = MappingSchema(dialect=DIALECT, normalize=False)
    for path, columns in relations.items():
        *qualifiers, name = map(quoted_identifier, path)
        table = exp.Table(this=name, **dict(zip(("db", "catalog"), reversed(qualifiers), strict=False)))
        # sqlglot parses string keys as SQL. It also accepts identifiers, despite its type hints.
        types: dict[Any, str] = {quoted_identifier(column.name): str(column.type or "UNKNOWN") for column in columns}
        schema.add_table(table, types, normalize=False, match_depth=False)
    return schema


def _unresolved_column_error(message: str, relations: Relations, origin: BodyOrigin) -> SqlError:
    match, position = _UNRESOLVED_COLUMN_PATTERN.match(message), _POSITION_PATTERN.search(message)
    if match is None:
        return errors.unsupported(message)
    name = match["ambiguous"] or match["unknown"]
    matching_relations = [columns for columns in relations.values() if any(column.name == name for column in columns)]
    if match["ambiguous"] or (len(matching_relations) > 1 and "for table" not in message):
        return errors.ambiguous_column(name)
    line, end = (int(position[1]), int(position[2])) if position else (0, 0)
    return origin.invalid_identifier_error(name, line, end - len(name))


def _infer_type(select: exp.Expr) -> DataType | None:
    expression = select.unalias()
    if isinstance(expression, exp.Literal):
        return _literal_type(expression)
    type_sql = expression.type.sql(DIALECT) if expression.type else "UNKNOWN"
    try:
        return data_type(type_sql)
    except SqlError:
        return None


def _literal_type(literal: exp.Literal) -> DataType:
    """Return the type of a literal with its exact length, as Snowflake does."""
    if literal.is_string:
        return DataType("VARCHAR", (max(len(literal.name), 1),))
    whole, _, fraction = literal.name.partition(".")
    if not (whole + fraction).isdigit():
        return DataType("FLOAT")
    return DataType("NUMBER", (max(len(whole.lstrip("0")) + len(fraction), 1), len(fraction)))
