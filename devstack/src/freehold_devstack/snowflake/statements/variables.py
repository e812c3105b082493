"""SET and UNSET: https://docs.snowflake.com/en/sql-reference/sql/set"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from freehold_devstack.snowflake.catalog.model import Context, Statement, StatementForm, TypeRegistry
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Parser
from freehold_devstack.snowflake.sql.results import DONE, ResultSet
from freehold_devstack.snowflake.statements.select import SelectExpression, parse_scalar


@dataclass(frozen=True)
class SetVariables:
    """SET <name> = <expression>, or SET (<name>, …) = (<expression>, …)."""

    values: Mapping[str, SelectExpression]

    @property
    def form(self) -> StatementForm:
        return StatementForm("SET", detail=", ".join(self.values))

    def execute(self, context: Context) -> ResultSet:
        context.session.variables |= {name: _constant(context, value) for name, value in self.values.items()}
        return DONE


def _constant(context: Context, expression: SelectExpression) -> str:
    """Evaluate an expression, and return its value as an SQL constant."""
    value = expression.value(context)
    if value is None:
        return "NULL"
    if expression.type.base == "VARCHAR":
        return "'" + str(value).replace("\\", "\\\\").replace("'", "''") + "'"
    if expression.type.base not in {"NUMBER", "BOOLEAN"}:
        raise errors.unsupported(f"variable of type {expression.type.base}")
    return str(value).upper()


@dataclass(frozen=True)
class UnsetVariables:
    """UNSET <name>, or UNSET (<name>, …)."""

    names: Sequence[str]

    @property
    def form(self) -> StatementForm:
        return StatementForm("UNSET", detail=", ".join(self.names))

    def execute(self, context: Context) -> ResultSet:
        variables = context.session.variables
        for name in self.names:
            if name not in variables:
                raise errors.unknown_variable(f"${name}", 1, 0)
        context.session.variables = {name: value for name, value in variables.items() if name not in self.names}
        return DONE


def parse_set(parser: Parser, _types: TypeRegistry) -> Statement:
    if not parser.at("("):
        name = parser.identifier()
        parser.expect("=")
        return SetVariables({name: parse_scalar(parser)})
    names = parser.parenthesized_list_of(parser.identifier)
    parser.expect("=", "(")
    parser.accept("SELECT")
    values = parser.list_of(lambda: parse_scalar(parser))
    if len(values) != len(names):
        raise errors.unnumbered(f"SET has {len(names)} variables, but {len(values)} values.")
    parser.expect(")")
    return SetVariables(dict(zip(names, values, strict=True)))


def parse_unset_variables(parser: Parser, _types: TypeRegistry) -> Statement:
    return UnsetVariables(parser.parenthesized_list_of(parser.identifier) if parser.at("(") else [parser.identifier()])
