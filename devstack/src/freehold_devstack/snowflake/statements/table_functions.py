"""SELECT from INFORMATION_SCHEMA table functions and views, with basic filtering and ordering.

`SELECT { * | <column> [[AS] <alias>] [, …] } FROM TABLE([[<database>.]INFORMATION_SCHEMA.]<function>(<arguments>))
[WHERE <column> { { = | <> } '<text>' | IS [NOT] NULL } [AND …]] [ORDER BY <column> [ASC | DESC] [, …]]`

A view is written as `FROM <database>.INFORMATION_SCHEMA.<view>`.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from freehold_devstack.snowflake.catalog.model import Context, Statement, StatementForm
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Name, Parser
from freehold_devstack.snowflake.sql.results import ResultColumn, ResultSet, text
from freehold_devstack.snowflake.sql.tokens import Token, TokenKind
from freehold_devstack.snowflake.sql.values import Scalar
from freehold_devstack.snowflake.statements.functions import TABLE_FUNCTIONS, VIEWS, TableFunction

INFORMATION_SCHEMA = "INFORMATION_SCHEMA"
_SNOWFLAKE_DATABASE = "SNOWFLAKE"
"""The shared database that exists in every account."""

# --- Execution ---


@dataclass(frozen=True)
class ColumnRef:
    """A column reference in the statement.

    Attributes:
        column: The column name, or None for `*`.
        alias: The name of the result column.
        token: The first token, for error locations.
    """

    column: str | None
    alias: str
    token: Token


@dataclass(frozen=True)
class RowFilter:
    """A WHERE condition: = or <> with `value`, or IS [NOT] NULL if `value` is None."""

    item: ColumnRef
    value: str | None
    negated: bool = False

    def matches(self, cell: Scalar) -> bool:
        if self.value is None:
            return (cell is None) != self.negated
        return cell is not None and (cell == self.value) != self.negated


@dataclass(frozen=True)
class SelectFromFunction:
    """SELECT ... FROM TABLE(<function>(...)) [WHERE ...] [ORDER BY ...]. A None argument is CURRENT_ACCOUNT()."""

    items: Sequence[ColumnRef]
    function: Name
    arguments: Mapping[str, str | None]
    conditions: Sequence[RowFilter] = ()
    order: Sequence[tuple[ColumnRef, bool]] = ()

    @property
    def form(self) -> StatementForm:
        arguments = ("CURRENT_ACCOUNT()" if each is None else each for each in self.arguments.values())
        return StatementForm("SELECT", self.function[-1], self.function, ", ".join(arguments))

    def execute(self, context: Context) -> ResultSet:
        self._check_schema(context)
        function = (TABLE_FUNCTIONS | VIEWS)[self.function[-1]]
        filters = [(_column_index(function, condition.item), condition) for condition in self.conditions]
        keys = [(_column_index(function, item), descending) for item, descending in self.order]
        selected = [column for item in self.items for column in _selected_columns(function, item)]
        context.use_warehouse()
        arguments = {name: context.identity.locator if each is None else each for name, each in self.arguments.items()}
        rows = [
            row
            for row in function.rows(context, arguments)
            if all(condition.matches(row[index]) for index, condition in filters)
        ]
        for index, descending in reversed(keys):
            rows.sort(key=lambda row: (row[index] is None, str(row[index] or "")), reverse=descending)
        columns = tuple(column for _, column in selected)
        return ResultSet(columns, [tuple(row[index] for index, _ in selected) for row in rows])

    def _check_schema(self, context: Context) -> None:
        """Check that the function's name resolves to an INFORMATION_SCHEMA, explicitly or through the session."""
        if len(self.function) == 1:
            current = context.current("SCHEMA")
            if current is None or current.name != INFORMATION_SCHEMA:
                raise errors.unknown_table_function(self.function[-1])
        elif self.function[0] != _SNOWFLAKE_DATABASE:
            context.resolve(context.types["SCHEMA"], self.function[:-1], "SELECT")


def _selected_columns(function: TableFunction, item: ColumnRef) -> Iterable[tuple[int, ResultColumn]]:
    if item.column is None:
        return [(index, text(name)) for index, name in enumerate(function.columns)]
    return [(_column_index(function, item), text(item.alias))]


def _column_index(function: TableFunction, item: ColumnRef) -> int:
    if item.column not in function.columns:
        raise errors.invalid_identifier(item.token.text, item.token.line, item.token.position)
    return function.columns.index(item.column)


# --- Parsing ---


def parse_select_from_function(parser: Parser) -> Statement:
    """Parse the input after SELECT.

    Raises:
        SqlError: 001003 for a syntax error, 002143 for an unknown function, 002018 for an argument that is not a string
            literal, 999999 for arguments that match no signature.
    """
    items = parser.list_of(lambda: _parse_item(parser))
    parser.expect("FROM")
    name, arguments = _parse_call(parser) if parser.accept("TABLE", "(") else _parse_view(parser)
    conditions = _parse_conditions(parser) if parser.accept("WHERE") else []
    order = _parse_order(parser) if parser.accept("ORDER", "BY") else []
    return SelectFromFunction(items, name, arguments, conditions, order)


def is_from_function(parser: Parser) -> bool:
    """Return True if the rest of a SELECT reads a table function or one of the views."""
    is_view = any(parser.has_ahead(".", INFORMATION_SCHEMA, ".", each) for each in VIEWS)
    return is_view or parser.has_ahead("FROM", "TABLE", "(")


def _parse_view(parser: Parser) -> tuple[Name, dict[str, str | None]]:
    name = parser.name(parts=3)
    if name[1:-1] != (INFORMATION_SCHEMA,) or name[-1] not in VIEWS:
        raise errors.unsupported("SELECT FROM")
    return name, {"DATABASE": name[0]}


def _parse_call(parser: Parser) -> tuple[Name, dict[str, str | None]]:
    name = parser.name(parts=3)
    if name[-1] not in TABLE_FUNCTIONS or (len(name) > 1 and name[-2] != INFORMATION_SCHEMA):
        raise errors.unknown_table_function(".".join(name))
    arguments = _parse_arguments(parser, name[-1])
    parser.expect(")")
    return name, arguments


def _parse_column(parser: Parser) -> ColumnRef:
    token = parser.token
    name = parser.identifier()
    return ColumnRef(name, name, token)


def _parse_item(parser: Parser) -> ColumnRef:
    token = parser.token
    if parser.accept("*"):
        return ColumnRef(None, "*", token)
    item = _parse_column(parser)
    if parser.accept("AS") or not (parser.at(",") or parser.at("FROM")):
        return ColumnRef(item.column, parser.identifier(), token)
    return item


def _parse_arguments(parser: Parser, name: str) -> dict[str, str | None]:
    function = TABLE_FUNCTIONS[name]
    parser.expect("(")
    arguments: list[tuple[str, str | None]] = []
    while not parser.accept(")"):
        if arguments:
            parser.expect(",")
        word = ""
        if function.named:
            word = parser.word()
            parser.expect("=>")
        arguments.append((word, _parse_constant(parser)))
    for signature in function.signatures:
        if {word for word, _ in arguments} == {*signature} and len(arguments) == len(signature):
            return dict(arguments)
        if not function.named and len(arguments) == len(signature):
            return dict(zip(signature, (value for _, value in arguments), strict=True))
    expected = " or ".join(f"({', '.join(signature)})" for signature in function.signatures)
    raise errors.unnumbered(f"Invalid arguments of table function {name}, expected {expected}.")


def _parse_constant(parser: Parser) -> str | None:
    if parser.accept("CURRENT_ACCOUNT", "(", ")"):
        return None
    if parser.token.kind is not TokenKind.STRING:
        raise errors.non_constant_argument(parser.token.text)
    return parser.string()


def _parse_conditions(parser: Parser) -> list[RowFilter]:
    conditions: list[RowFilter] = []
    while not conditions or parser.accept("AND"):
        column = _parse_column(parser)
        if parser.accept("IS"):
            negated = parser.accept("NOT")
            parser.expect("NULL")
            conditions.append(RowFilter(column, None, negated))
        elif parser.accept("<>"):
            conditions.append(RowFilter(column, parser.string(), negated=True))
        else:
            parser.expect("=")
            conditions.append(RowFilter(column, parser.string()))
    return conditions


def _parse_order(parser: Parser) -> list[tuple[ColumnRef, bool]]:
    def parse_sort_key() -> tuple[ColumnRef, bool]:
        return _parse_column(parser), not parser.accept("ASC") and parser.accept("DESC")

    return parser.list_of(parse_sort_key)
