"""ALTER TABLE actions on constraints.

https://docs.snowflake.com/en/sql-reference/sql/alter-table
"""

from collections.abc import Callable
from dataclasses import replace

from freehold_devstack.snowflake import errors
from freehold_devstack.snowflake.access import OWNERSHIP
from freehold_devstack.snowflake.catalog import CatalogObject
from freehold_devstack.snowflake.context import Context
from freehold_devstack.snowflake.grammar import AlterHandler
from freehold_devstack.snowflake.parser import Parser
from freehold_devstack.snowflake.relations.columns import parse_column_names
from freehold_devstack.snowflake.relations.constraint_definitions import parse_constraint
from freehold_devstack.snowflake.relations.constraints import (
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
