"""Parsing of constraint definitions in CREATE TABLE and ALTER TABLE.

https://docs.snowflake.com/en/sql-reference/sql/create-table-constraint
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from freehold_devstack.snowflake.catalog.access import OWNERSHIP
from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.catalog.grammar import AlterHandler
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.relations.columns import parse_column_names
from freehold_devstack.snowflake.objects.relations.constraints import (
    CHECK,
    FOREIGN_KEY,
    PRIMARY_KEY,
    UNIQUE,
    Constraint,
    add_constraints,
    constraints_of,
    drop_constraints,
    find_constraint,
    find_key,
    with_constraint,
)
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.bodies import BodyOrigin, parse_expression
from freehold_devstack.snowflake.sql.parser import Parser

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


_ConstraintFinder = Callable[[CatalogObject], Constraint]

_RELY = {"RELY": True, "NORELY": False}


def parse_drop_behavior(parser: Parser) -> str:
    """Parse an optional CASCADE or RESTRICT. Return "" if absent."""
    return next((word for word in ("CASCADE", "RESTRICT") if parser.accept(word)), "")


def parse_constraint_addition(parser: Parser) -> AlterHandler | None:
    """Parse the rest of ADD. Return None if no constraint follows."""
    constraint = parse_constraint(parser)
    if constraint is None:
        return None
    check_addable(constraint)

    def act(context: Context, table: CatalogObject) -> None:
        context.catalog.update(table, add_constraints(context, table, (constraint,)))

    return act


def check_addable(constraint: Constraint) -> None:
    """Reject a CHECK constraint that would validate existing rows, which is the default.

    Raises:
        SqlError: 999999.
    """
    if constraint.type == CHECK and not constraint.novalidate:
        raise errors.unnumbered("ENABLE VALIDATE is not supported for a CHECK constraint on an existing table.")


def parse_constraint_removal(parser: Parser) -> AlterHandler | None:
    """Parse the rest of DROP. Return None if no constraint follows."""
    find = _parse_reference(parser)
    if find is None:
        return None
    behavior = parse_drop_behavior(parser)

    def act(context: Context, table: CatalogObject) -> None:
        context.catalog.update(table, drop_constraints(context, table, (find(table),), restrict=behavior == "RESTRICT"))

    return act


def parse_constraint_change(parser: Parser) -> AlterHandler | None:
    """Parse a constraint and `[NOT ENFORCED] [NOVALIDATE] [RELY | NORELY]`. Return None if no constraint follows.

    Only RELY and NORELY have an effect. The other options restate the defaults.
    """
    find = _parse_reference(parser)
    if find is None:
        return None
    for word in ("ENABLE", "ENFORCED", "VALIDATE"):
        if parser.at(word):
            raise errors.unsupported(f"ALTER CONSTRAINT {word}")
    has_option = parser.accept("NOT", "ENFORCED")
    has_option = parser.accept("NOVALIDATE") or has_option
    rely = next((value for word, value in _RELY.items() if parser.accept(word)), None)
    if rely is None and not has_option:
        raise parser.unexpected()

    def act(context: Context, table: CatalogObject) -> None:
        context.require(OWNERSHIP, table)
        constraint = find(table)
        if constraint.type == CHECK:
            raise errors.unnumbered(
                f"CHECK constraint '{constraint.name}' can only be enabled with or without VALIDATE."
            )
        if rely is not None:
            context.catalog.update(table, with_constraint(table, constraint, replace(constraint, rely=rely)))

    return act


def parse_constraint_renaming(parser: Parser) -> AlterHandler:
    """Parse the rest of RENAME CONSTRAINT <old> TO <new>."""
    old = parser.identifier()
    parser.expect("TO")
    new = parser.identifier()

    def act(context: Context, table: CatalogObject) -> None:
        constraint = find_constraint(table, old)
        if any(each.name == new for each in constraints_of(table)):
            raise errors.unnumbered(f"constraint '{new}' already exists on table '{table.name}'")
        context.catalog.update(table, with_constraint(table, constraint, replace(constraint, name=new)))

    return act


def _parse_reference(parser: Parser) -> _ConstraintFinder | None:
    """Parse `{ CONSTRAINT <name> | PRIMARY KEY [(…)] | UNIQUE (…) | FOREIGN KEY (…) }`. Return None if absent."""
    if parser.accept("CONSTRAINT"):
        name = parser.identifier()
        return lambda table: find_constraint(table, name)
    for kind in (PRIMARY_KEY, UNIQUE, FOREIGN_KEY):
        if parser.accept_phrase(kind):
            columns = () if kind == PRIMARY_KEY and not parser.at("(") else parse_column_names(parser)
            return _key_finder(kind, columns)
    return None


def _key_finder(kind: str, columns: tuple[str, ...]) -> _ConstraintFinder:
    return lambda table: find_key(table, kind, columns)
