"""Parsing of constraint definitions in CREATE TABLE and ALTER TABLE.

https://docs.snowflake.com/en/sql-reference/sql/create-table-constraint
"""

from dataclasses import replace

from freehold_devstack.snowflake import errors
from freehold_devstack.snowflake.bodies import BodyOrigin, parse_expression
from freehold_devstack.snowflake.parser import Parser
from freehold_devstack.snowflake.relations.columns import parse_column_names
from freehold_devstack.snowflake.relations.constraints import CHECK, FOREIGN_KEY, PRIMARY_KEY, UNIQUE, Constraint

_REFERENTIAL_ACTIONS = ("CASCADE", "SET NULL", "SET DEFAULT", "RESTRICT", "NO ACTION")


def parse_constraint(parser: Parser, column: str | None = None) -> Constraint | None:
    """Parse a constraint. Return None if none follows.

    Args:
        column: The column of an inline constraint, or None for an out-of-line constraint.

    Raises:
        SqlError: 001003, or 999999 for a property with which Snowflake would not create the constraint.
    """
    named = parser.accept("CONSTRAINT")
    name = parser.identifier() if named else ""
    constraint = _parse_type(parser, column)
    if constraint is None:
        if named:
            raise parser.unexpected()
        return None
    return _parse_properties(parser, replace(constraint, name=name), inline=column is not None)


def _parse_type(parser: Parser, column: str | None) -> Constraint | None:
    for key in (PRIMARY_KEY, UNIQUE):
        if parser.accept_phrase(key):
            return Constraint(key, columns=_parse_key_columns(parser, column))
    if parser.accept(CHECK):
        return _parse_check(parser)
    if parser.at("REFERENCES") and column is None:
        raise parser.unexpected()
    if not (parser.accept_phrase(FOREIGN_KEY) or parser.at("REFERENCES")):
        return None
    columns = _parse_key_columns(parser, column)
    parser.expect("REFERENCES")
    table = parser.name(parts=3)
    referenced = parse_column_names(parser) if parser.at("(") else ()
    return Constraint(FOREIGN_KEY, columns=columns, table=table, referenced=referenced)


def _parse_key_columns(parser: Parser, column: str | None) -> tuple[str, ...]:
    return parse_column_names(parser) if column is None else (column,)


def _parse_check(parser: Parser) -> Constraint:
    start = parser.token
    text = parser.parenthesized()
    expression = parse_expression(text, BodyOrigin(start.line, start.position + 1), fold_quoted=parser.fold_quoted)
    invalid_function = expression.nondeterministic_function or next(iter(expression.functions), None)
    if invalid_function is not None or not expression.is_scalar:
        raise errors.unnumbered(f"Invalid expression [{text}] in CHECK constraint.")
    return Constraint(CHECK, columns=tuple(dict.fromkeys(name[-1] for name in expression.identifiers)), expression=text)


def _parse_properties(parser: Parser, constraint: Constraint, *, inline: bool) -> Constraint:
    seen: set[str] = set()
    while True:
        token = parser.token
        parsed = _parse_property(parser, constraint, inline=inline)
        if parsed is None:
            return constraint
        property_name, constraint = parsed
        if property_name in seen:
            raise parser.unexpected(token)
        seen.add(property_name)


def _parse_property(parser: Parser, constraint: Constraint, *, inline: bool) -> tuple[str, Constraint] | None:
    """Parse one property. Return its name and the updated constraint, or None if none follows."""
    if constraint.type == CHECK:
        return _parse_check_property(parser, constraint)
    if constraint.type == FOREIGN_KEY and (parsed := _parse_reference_property(parser, constraint)):
        return parsed
    for property_name, phrase in _UNSUPPORTED_PROPERTIES.items():
        if parser.accept_phrase(phrase):
            return property_name, constraint
        if parser.accept(property_name):
            raise _unsupported_property_error(property_name)
    for phrase, (attribute, value) in _FLAGS.items():
        if parser.accept_phrase(phrase):
            return attribute, replace(constraint, **{attribute: value})  # type: ignore[arg-type]
    if parser.accept("INITIALLY"):
        return "INITIALLY", replace(constraint, immediate=parser.expect_one_of("DEFERRED", "IMMEDIATE") == "IMMEDIATE")
    if not inline and parser.accept("COMMENT"):
        return "COMMENT", replace(constraint, comment=parser.string())
    return None


_FLAGS = {
    "RELY": ("rely", True),
    "NORELY": ("rely", False),
    "DEFERRABLE": ("deferrable", True),
    "NOT DEFERRABLE": ("deferrable", False),
}

_UNSUPPORTED_PROPERTIES = {"ENFORCED": "NOT ENFORCED", "ENABLE": "DISABLE", "VALIDATE": "NOVALIDATE"}
"""Maps each key property that Snowflake parses but does not implement to its opposite, the default."""


def _unsupported_property_error(word: str) -> errors.SqlError:
    """Return an error for a constraint that Snowflake would skip, by default silently."""
    return errors.unnumbered(f"Unsupported constraint property '{word}': the constraint would not be created.")


def _parse_check_property(parser: Parser, constraint: Constraint) -> tuple[str, Constraint] | None:
    if parser.accept("ENABLE"):
        return "ENABLE", replace(constraint, novalidate=parser.expect_one_of("VALIDATE", "NOVALIDATE") == "NOVALIDATE")
    if parser.accept("DISABLE"):
        raise _unsupported_property_error("DISABLE")
    return None


def _parse_reference_property(parser: Parser, constraint: Constraint) -> tuple[str, Constraint] | None:
    if parser.accept("MATCH"):
        return "MATCH", replace(constraint, match=parser.expect_one_of("FULL", "SIMPLE", "PARTIAL"))
    for verb in ("UPDATE", "DELETE"):
        if parser.accept("ON", verb):
            rule = next((rule for rule in _REFERENTIAL_ACTIONS if parser.accept_phrase(rule)), None)
            if rule is None:
                raise parser.unexpected()
            attribute = f"{verb.lower()}_rule"
            return attribute, replace(constraint, **{attribute: rule})  # type: ignore[arg-type]
    return None
