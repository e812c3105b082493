"""SELECT from INFORMATION_SCHEMA table functions, with basic filtering and ordering.

`SELECT { * | <column> [[AS] <alias>] [, …] } FROM TABLE([[<database>.]INFORMATION_SCHEMA.]<function>(<arguments>))
[WHERE <column> { = '<text>' | IS [NOT] NULL } [AND …]] [ORDER BY <column> [ASC | DESC] [, …]]`
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from freehold_devstack.snowflake import errors
from freehold_devstack.snowflake.catalog import Scalar
from freehold_devstack.snowflake.context import Context
from freehold_devstack.snowflake.functions import TABLE_FUNCTIONS, TableFunction
from freehold_devstack.snowflake.object_type import Form, Statement
from freehold_devstack.snowflake.parser import Name, Parser
from freehold_devstack.snowflake.results import Column, Result, text
from freehold_devstack.snowflake.tokens import Token, TokenKind

INFORMATION_SCHEMA = "INFORMATION_SCHEMA"
_SHARED = "SNOWFLAKE"
"""The shared database that exists in every account."""

# --- Execution ---


@dataclass(frozen=True)
class Item:
    """A column reference in the statement.

    Attributes:
        column: The column name, or None for `*`.
        alias: The name of the result column.
        token: The first token, for error locations.
    """

    column: str | None
    called: str
    token: Token


@dataclass(frozen=True)
class Condition:
    """A WHERE condition: equality with `value`, or IS [NOT] NULL if `value` is None."""

    item: Item
    value: str | None
    negated: bool = False

    def holds(self, cell: Scalar) -> bool:
        return (cell is not None and cell == self.value) if self.value is not None else (cell is None) != self.negated


@dataclass(frozen=True)
class SelectFromFunction:
    """SELECT ... FROM TABLE(<function>(...)) [WHERE ...] [ORDER BY ...]. A None argument is CURRENT_ACCOUNT()."""

    items: Sequence[Item]
    function: Name
    arguments: Mapping[str, str | None]
    conditions: Sequence[Condition] = ()
    order: Sequence[tuple[Item, bool]] = ()

    @property
    def form(self) -> Form:
        given = ("CURRENT_ACCOUNT()" if each is None else each for each in self.arguments.values())
        return Form("SELECT", self.function[-1], self.function, ", ".join(given))

    def execute(self, context: Context) -> Result:
        self._check_place(context)
        function = TABLE_FUNCTIONS[self.function[-1]]
        tests = [(_index(function, condition.item), condition) for condition in self.conditions]
        keys = [(_index(function, item), descending) for item, descending in self.order]
        picked = [column for item in self.items for column in _picked(function, item)]
        if context.current("WAREHOUSE") is None:
            raise errors.no_warehouse()
        given = {name: context.identity.locator if each is None else each for name, each in self.arguments.items()}
        rows = [
            row
            for row in function.rows(context, given)
            if all(condition.holds(row[index]) for index, condition in tests)
        ]
        for index, descending in reversed(keys):
            rows.sort(key=lambda row: (row[index] is None, str(row[index] or "")), reverse=descending)
        columns = tuple(column for _, column in picked)
        return Result(columns, [tuple(row[index] for index, _ in picked) for row in rows])

    def _check_place(self, context: Context) -> None:
        """Check that the function's name resolves to an INFORMATION_SCHEMA, explicitly or through the session."""
        if len(self.function) == 1:
            current = context.current("SCHEMA")
            if current is None or current.name != INFORMATION_SCHEMA:
                raise errors.unknown_table_function(self.function[-1])
        elif self.function[0] != _SHARED:
            context.resolve(context.types["SCHEMA"], self.function[:-1], "SELECT")


def _picked(function: TableFunction, item: Item) -> Iterable[tuple[int, Column]]:
    if item.column is None:
        return [(index, text(name)) for index, name in enumerate(function.columns)]
    return [(_index(function, item), text(item.called))]


def _index(function: TableFunction, item: Item) -> int:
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
    parser.expect("FROM", "TABLE", "(")
    name = parser.name(parts=3)
    if name[-1] not in TABLE_FUNCTIONS or (len(name) > 1 and name[-2] != INFORMATION_SCHEMA):
        raise errors.unknown_table_function(".".join(name))
    arguments = _parse_arguments(parser, name[-1])
    parser.expect(")")
    conditions = _parse_conditions(parser) if parser.accept("WHERE") else []
    order = _parse_order(parser) if parser.accept("ORDER", "BY") else []
    return SelectFromFunction(items, name, arguments, conditions, order)


def _parse_column(parser: Parser) -> Item:
    token = parser.token
    name = parser.identifier()
    return Item(name, name, token)


def _parse_item(parser: Parser) -> Item:
    token = parser.token
    if parser.accept("*"):
        return Item(None, "*", token)
    item = _parse_column(parser)
    if parser.accept("AS") or not (parser.at(",") or parser.at("FROM")):
        return Item(item.column, parser.identifier(), token)
    return item


def _parse_arguments(parser: Parser, name: str) -> dict[str, str | None]:
    function = TABLE_FUNCTIONS[name]
    parser.expect("(")
    given: list[tuple[str, str | None]] = []
    while not parser.accept(")"):
        if given:
            parser.expect(",")
        word = ""
        if function.named:
            word = parser.word()
            parser.expect("=>")
        given.append((word, _parse_constant(parser)))
    for signature in function.signatures:
        if {word for word, _ in given} == {*signature} and len(given) == len(signature):
            return dict(given)
        if not function.named and len(given) == len(signature):
            return dict(zip(signature, (value for _, value in given), strict=True))
    expected = " or ".join(f"({', '.join(signature)})" for signature in function.signatures)
    raise errors.unnumbered(f"Invalid arguments of table function {name}, expected {expected}.")


def _parse_constant(parser: Parser) -> str | None:
    if parser.accept("CURRENT_ACCOUNT", "(", ")"):
        return None
    if parser.token.kind is not TokenKind.STRING:
        raise errors.variable_argument(parser.token.text)
    return parser.string()


def _parse_conditions(parser: Parser) -> list[Condition]:
    conditions: list[Condition] = []
    while not conditions or parser.accept("AND"):
        column = _parse_column(parser)
        if parser.accept("IS"):
            negated = parser.accept("NOT")
            parser.expect("NULL")
            conditions.append(Condition(column, None, negated))
        else:
            parser.expect("=")
            conditions.append(Condition(column, parser.string()))
    return conditions


def _parse_order(parser: Parser) -> list[tuple[Item, bool]]:
    def take() -> tuple[Item, bool]:
        return _parse_column(parser), not parser.accept("ASC") and parser.accept("DESC")

    return parser.list_of(take)
