"""The subset of SELECT that a control plane needs: literals, casts and functions without FROM, and table functions."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from freehold_devstack.snowflake.catalog.model import Context, Statement, StatementForm
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.bodies import parse_expression
from freehold_devstack.snowflake.sql.conversions import convert, format_json, parse_json, result_column
from freehold_devstack.snowflake.sql.datatypes import DataType, data_type, parse_data_type
from freehold_devstack.snowflake.sql.errors import SqlError
from freehold_devstack.snowflake.sql.parser import Parser, format_name
from freehold_devstack.snowflake.sql.results import Cell, ResultSet
from freehold_devstack.snowflake.sql.tokens import Token, TokenKind
from freehold_devstack.snowflake.statements import bundles
from freehold_devstack.snowflake.statements.functions import FUNCTIONS, ScalarFunction, register
from freehold_devstack.snowflake.statements.table_functions import is_from_function, parse_select_from_function

_TYPED_LITERALS = ("DATE", "TIME", "TIMESTAMP")
_KEYWORD_LITERALS: Sequence[tuple[str, str, Cell]] = (
    ("NULL", "VARCHAR", None),
    ("TRUE", "BOOLEAN", True),
    ("FALSE", "BOOLEAN", False),
)
"""Keyword literals, as (keyword, type, value)."""
_RESERVED_IN_SHOW = ("ACCOUNT", "DATABASE", "SCHEMA", "VIEW")
"""Keywords that can name a column: https://docs.snowflake.com/en/sql-reference/reserved-keywords"""

register(
    ScalarFunction(
        "PARSE_JSON", data_type("VARIANT"), lambda _, arguments: parse_json(arguments[0]), min_args=1, max_args=1
    ),
    *bundles.FUNCTIONS,
)


@dataclass(frozen=True)
class SelectExpression:
    """An expression in a SELECT list: its type, its evaluator, and whether it has side effects."""

    type: DataType
    value: Callable[[Context], Cell]
    has_side_effects: bool = False

    def cast(self, target: DataType) -> "SelectExpression":
        def converted(context: Context) -> Cell:
            zone = str(context.session_parameter("TIMEZONE").value)
            return convert(self.value(context), self.type, target, zone)

        return SelectExpression(target, converted, self.has_side_effects)


@dataclass(frozen=True)
class SelectItem:
    """One item of a SELECT list, with its column name."""

    name: str
    expression: SelectExpression


@dataclass(frozen=True)
class SelectStatement:
    """SELECT of expressions, without FROM."""

    items: Sequence[SelectItem]

    @property
    def form(self) -> StatementForm:
        acts = any(item.expression.has_side_effects for item in self.items)
        return StatementForm("SELECT", detail=", ".join(item.name for item in self.items), acts=acts)

    def execute(self, context: Context) -> ResultSet:
        columns = tuple(result_column(item.name, item.expression.type) for item in self.items)
        return ResultSet(columns, [tuple(item.expression.value(context) for item in self.items)])


def parse_select(parser: Parser) -> Statement:
    """Parse the input after SELECT.

    Raises:
        SqlError: 000002 for a query that is valid in Snowflake but that the emulator cannot run.
    """
    if is_from_function(parser):
        return parse_select_from_function(parser)
    try:
        select = _parse_items(parser)
        parser.expect_end()
    except SqlError as error:
        if _is_unsupported(parser.statement, error):
            raise errors.unsupported("SELECT") from error
        raise
    return select


def _is_unsupported(text: str, error: SqlError) -> bool:
    """Return whether the SQL library accepts a query that our parser rejected, so that it is merely unsupported."""
    if error.number not in {errors.SYNTAX, errors.UNKNOWN_FUNCTION}:
        return False
    try:
        query = parse_expression(f"({text})")
    except SqlError:
        return False
    return error.number == errors.SYNTAX or not query.functions


def _parse_items(parser: Parser) -> SelectStatement:
    items = parser.list_of(lambda: _parse_item(parser))
    if parser.at("FROM"):
        raise errors.unsupported("SELECT FROM")
    return SelectStatement(items)


def _parse_item(parser: Parser) -> SelectItem:
    """Parse an expression and its alias. Without an alias, the column name is the uppercase source text."""
    first = parser.token
    expression = parse_scalar(parser)
    source = parser.slice(first).upper()
    aliased = parser.accept("AS") or not (parser.at_end() or parser.at(",") or parser.at("FROM"))
    if not aliased:
        return SelectItem(source, expression)
    return SelectItem(parser.word() if parser.token.keyword in _RESERVED_IN_SHOW else parser.identifier(), expression)


def parse_scalar(parser: Parser) -> SelectExpression:
    """Parse an expression of literals, casts, functions and `||`."""
    operands = [_parse_cast(parser)]
    while parser.accept("||"):
        operands.append(_parse_cast(parser))
    return operands[0] if len(operands) == 1 else _concatenation(operands)


def _concatenation(operands: Sequence[SelectExpression]) -> SelectExpression:
    strings = [operand.cast(data_type("VARCHAR")) for operand in operands]

    def joined(context: Context) -> Cell:
        values = [string.value(context) for string in strings]
        return None if None in values else "".join(map(str, values))

    return SelectExpression(data_type("VARCHAR"), joined, any(operand.has_side_effects for operand in operands))


def _parse_cast(parser: Parser) -> SelectExpression:
    expression = _parse_primary(parser)
    while parser.accept("::"):
        expression = expression.cast(parse_data_type(parser))
    return expression


def _parse_primary(parser: Parser) -> SelectExpression:
    if parser.token.kind is TokenKind.NUMBER or parser.at("-"):
        return _parse_number(parser)
    if parser.token.kind is TokenKind.STRING:
        return _constant("VARCHAR", parser.string())
    for word, kind, value in _KEYWORD_LITERALS:
        if parser.accept(word):
            return _constant(kind, value)
    if parser.at("[") or parser.at("{"):
        kind = "ARRAY" if parser.at("[") else "OBJECT"
        return _constant(kind, format_json(_parse_structure(parser)))
    if parser.accept("("):
        parser.accept("SELECT")
        inner = parse_scalar(parser)
        parser.expect(")")
        return inner
    if parser.accept("CAST", "("):
        operand = parse_scalar(parser)
        parser.expect("AS")
        target = parse_data_type(parser)
        parser.expect(")")
        return operand.cast(target)
    return _parse_call(parser)


def _parse_number(parser: Parser) -> SelectExpression:
    literal = parser.literal()
    as_string = _constant("VARCHAR", literal.text)
    digits, _, places = literal.text.lstrip("-").partition(".")
    if "E" in literal.text.upper():
        return as_string.cast(data_type("FLOAT"))
    precision = max(1, len(digits.lstrip("0")) + len(places))
    return as_string.cast(data_type(f"NUMBER({precision}, {len(places)})"))


def _parse_structure(parser: Parser) -> object:
    """Parse a constant array, object or scalar."""
    if parser.accept("["):
        items: list[object] = []
        while not parser.accept("]"):
            if items:
                parser.expect(",")
            items.append(_parse_structure(parser))
        return items
    if parser.accept("{"):
        members: dict[str, object] = {}
        while not parser.accept("}"):
            if members:
                parser.expect(",")
            key = parser.string()
            if key in members:
                raise errors.unnumbered(f"Duplicate field key '{key}'")
            parser.expect(":")
            members[key] = _parse_structure(parser)
        return members
    first, literal = parser.token, parser.literal()
    if literal.kind is TokenKind.STRING:
        return literal.value
    if literal.kind is TokenKind.NUMBER:
        return int(literal.text) if literal.text.lstrip("-").isdigit() else float(literal.text)
    for word, _, value in _KEYWORD_LITERALS:
        if first.keyword == word:
            return value
    raise parser.unexpected(first)


def _parse_call(parser: Parser) -> SelectExpression:
    first = parser.token
    if first.keyword in FUNCTIONS:
        return _parse_arguments(parser, FUNCTIONS[parser.word()], first)
    name = parser.name(parts=4)
    if name[0] in _TYPED_LITERALS and parser.token.kind is TokenKind.STRING:
        return _constant("VARCHAR", parser.string()).cast(data_type(name[0]))
    if not parser.at("("):
        raise errors.invalid_identifier(format_name(name), first.line, first.position)
    raise errors.unknown_function(name[0]) if len(name) == 1 else errors.unknown_user_function(format_name(name))


def _parse_arguments(parser: Parser, function: ScalarFunction, first: Token) -> SelectExpression:
    parser.expect("(")
    arguments: list[SelectExpression] = []
    while not parser.at(")"):
        if arguments:
            parser.expect(",")
        arguments.append(parse_scalar(parser))
    parser.expect(")")
    expected = min(max(len(arguments), function.min_args), function.max_args)
    if len(arguments) != expected:
        raise errors.argument_count(
            parser.slice(first), first.line, first.position, expected=expected, actual=len(arguments)
        )
    return SelectExpression(
        function.type,
        lambda context: function.call(context, tuple(argument.value(context) for argument in arguments)),
        function.has_side_effects or any(argument.has_side_effects for argument in arguments),
    )


def _constant(kind: str, value: Cell) -> SelectExpression:
    return SelectExpression(data_type(kind), lambda _: value)
