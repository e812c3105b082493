"""Primary, unique, foreign key and CHECK constraints of tables: their storage, validation and syntax."""

from __future__ import annotations

import uuid
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, fields, replace
from typing import Any

from freehold_devstack.snowflake.catalog.access import OWNERSHIP
from freehold_devstack.snowflake.catalog.model import AlterHandler, Context
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.relations.columns import (
    RelationColumn,
    columns_of,
    find_column,
    parse_column_names,
    to_output_columns,
    with_columns,
)
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.bodies import BodyOrigin, parse_expression
from freehold_devstack.snowflake.sql.parser import Name, Parser, format_identifier
from freehold_devstack.snowflake.sql.tokens import TokenKind, tokenize
from freehold_devstack.snowflake.sql.values import Value

CONSTRAINTS = "CONSTRAINTS"
"""Table property that holds the constraints."""

PRIMARY_KEY, UNIQUE, FOREIGN_KEY, CHECK = "PRIMARY KEY", "UNIQUE", "FOREIGN KEY", "CHECK"


@dataclass(frozen=True, slots=True)
class Constraint:
    """A table constraint.

    Attributes:
        type: PRIMARY KEY, UNIQUE, FOREIGN KEY or CHECK.
        name: If the statement omits it, empty until the table is stored.
        columns: Key columns in order, or the columns that a CHECK uses.
        table: ID of the table that a foreign key references, or its name until the statement is executed.
        referenced: Referenced columns. Before execution, empty means the primary key.
        expression: The original text of a CHECK.
        novalidate: True if existing rows need not satisfy a CHECK.
        immediate: INITIALLY IMMEDIATE.
    """

    type: str
    name: str = ""
    columns: tuple[str, ...] = ()
    table: int | Name | None = None
    referenced: tuple[str, ...] = ()
    match: str = "FULL"
    update_rule: str = "NO ACTION"
    delete_rule: str = "NO ACTION"
    expression: str | None = None
    novalidate: bool = False
    rely: bool = False
    deferrable: bool = False
    immediate: bool = False
    comment: str | None = None

    @property
    def signature(self) -> tuple[str, tuple[str, ...], str | None]:
        """A key that is unique among the constraints of a table."""
        return self.type, self.columns, self.expression

    @property
    def is_key(self) -> bool:
        """True if a foreign key can reference this constraint."""
        return self.type in {PRIMARY_KEY, UNIQUE}

    def rename_column(self, old: str, new: str) -> Constraint:
        """Return the constraint with a column renamed."""
        if old not in self.columns:
            return self
        columns = tuple(new if name == old else name for name in self.columns)
        expression = None if self.expression is None else _rename_in_expression(self.expression, old, new)
        return replace(self, columns=columns, expression=expression)

    @property
    def deferrability(self) -> str:
        """The `deferrability` value for SHOW IMPORTED KEYS."""
        if not self.deferrable:
            return "NOT DEFERRABLE"
        return "INITIALLY IMMEDIATE" if self.immediate else "INITIALLY DEFERRED"


# --- Storage ---


def serialize_constraint(constraint: Constraint) -> dict[str, Value]:
    """Return the catalog form of a constraint, omitting default values."""
    values = {field.name: getattr(constraint, field.name) for field in fields(Constraint)}
    return {name: value for name, value in values.items() if name == "type" or value != _DEFAULTS[name]}


_DEFAULTS = {field.name: field.default for field in fields(Constraint)}


def constraints_of(table: CatalogObject) -> tuple[Constraint, ...]:
    """Return the constraints of a table in creation order."""
    stored: Any = table.properties.get(CONSTRAINTS) or ()
    sequences = ("columns", "referenced")
    return tuple(
        Constraint(**{**values, **{name: tuple(values[name]) for name in sequences if name in values}})
        for values in stored
    )


def with_constraints(table: CatalogObject, constraints: Iterable[Constraint]) -> CatalogObject:
    """Return the table with its constraints replaced."""
    stored = tuple(map(serialize_constraint, constraints))
    return table.with_properties({CONSTRAINTS: stored or None})


def with_constraint(table: CatalogObject, old: Constraint, new: Constraint) -> CatalogObject:
    """Return the table with one constraint replaced."""
    return with_constraints(table, (new if each == old else each for each in constraints_of(table)))


def with_renamed_column(table: CatalogObject, old: str, new: str) -> CatalogObject:
    """Return the table with a column renamed in its constraints."""
    return with_constraints(table, (each.rename_column(old, new) for each in constraints_of(table)))


def _rename_in_expression(expression: str, old: str, new: str) -> str:
    pieces, end = [], 0
    for token in tokenize(expression):
        if token.kind in {TokenKind.WORD, TokenKind.QUOTED} and token.value == old:
            pieces += [expression[end : token.start], format_identifier(new)]
            end = token.start + len(token.text)
    return "".join((*pieces, expression[end:]))


# --- Creation ---


def add_constraints(context: Context, table: CatalogObject, constraints: Iterable[Constraint]) -> CatalogObject:
    """Return the table with the constraints added. Primary key columns become NOT NULL.

    Raises:
        SqlError: 000904 for an unknown column. 002003 or 003001 for a referenced table. 011207 for a virtual column.
            999999 for a second primary key, a duplicate constraint or a foreign key that matches no key.
    """
    for constraint in constraints:
        table = _add_constraint(context, table, constraint)
    return table


def _add_constraint(context: Context, table: CatalogObject, constraint: Constraint) -> CatalogObject:
    others = constraints_of(table)
    columns = columns_of(table)
    source_columns = [find_column(columns, name) for name in constraint.columns]
    _check_duplicate(table, others, constraint)
    if constraint.type == CHECK:
        _check_condition(constraint, columns)
    if constraint.type == FOREIGN_KEY:
        constraint = _resolve_foreign_key(context, table, constraint, source_columns)
    if constraint.type == PRIMARY_KEY:
        required = {column.name for column in source_columns}
        table = with_columns(
            table, (replace(each, nullable=each.nullable and each.name not in required) for each in columns)
        )
    name = constraint.name or _generated_name(table, others)
    return with_constraints(table, (*others, replace(constraint, name=name)))


def _generated_name(table: CatalogObject, others: Sequence[Constraint]) -> str:
    """Return a name that depends on the names of the other constraints, and so is none of them."""
    taken = [other.name for other in others]
    return f"SYS_CONSTRAINT_{uuid.uuid5(uuid.NAMESPACE_OID, f'{table.id} {table.name} {taken}')}"


def _check_duplicate(table: CatalogObject, others: Sequence[Constraint], constraint: Constraint) -> None:
    if constraint.type == PRIMARY_KEY and any(other.type == PRIMARY_KEY for other in others):
        raise errors.unnumbered(f"primary key already exists for table '{table.name}'")
    if constraint.name and any(other.name == constraint.name for other in others):
        raise errors.unnumbered(f"constraint '{constraint.name}' already exists on table '{table.name}'")
    if any(other.signature == constraint.signature for other in others):
        raise errors.unnumbered(f"constraint with the same signature already exists on table '{table.name}'")


def _check_condition(constraint: Constraint, columns: Sequence[RelationColumn]) -> None:
    condition = parse_expression(constraint.expression or "").type(to_output_columns(columns))
    if condition is not None and condition.base != "BOOLEAN":
        raise errors.unnumbered(f"Invalid expression [{constraint.expression}] in CHECK constraint.")
    for column in columns:
        if column.expression is not None and constraint.columns == (column.name,):
            raise errors.virtual_column(11207, f"Cannot set CHECK constraint on virtual column {column.name}.")


def _resolve_foreign_key(
    context: Context, table: CatalogObject, constraint: Constraint, source_columns: Sequence[RelationColumn]
) -> Constraint:
    """Return the foreign key with its referenced table ID and columns resolved."""
    target = _resolve_referenced_table(context, table, constraint.table if isinstance(constraint.table, tuple) else ())
    keys = [other for other in constraints_of(target) if other.is_key]
    referenced = constraint.referenced or next((key.columns for key in keys if key.type == PRIMARY_KEY), ())
    columns = [find_column(columns_of(target), name) for name in referenced]
    if not any(key.columns == referenced for key in keys) or len(columns) != len(source_columns):
        raise errors.unnumbered(f"Foreign key does not match a primary or unique key of table '{target.name}'.")
    for source_column, target_column in zip(source_columns, columns, strict=True):
        if source_column.type != target_column.type or (
            not constraint.referenced and source_column.name != target_column.name
        ):
            raise errors.unnumbered(
                f"Column '{source_column.name}' does not match column '{target_column.name}' that it refers to."
            )
    return replace(constraint, table=target.id, referenced=referenced)


def _resolve_referenced_table(context: Context, table: CatalogObject, name: Name) -> CatalogObject:
    object_type = context.types["TABLE"]
    container = context.container(object_type, name, "CREATE")
    if container.id == table.parent and name[-1] == table.name:
        return table
    target = context.resolve_relation(name, "CREATE", "TABLE")
    context.require("REFERENCES", target)
    return target


# --- Lookup ---


def find_constraint(table: CatalogObject, name: str) -> Constraint:
    """Return the constraint with this name.

    Raises:
        SqlError: 002003 if there is none.
    """
    for constraint in constraints_of(table):
        if constraint.name == name:
            return constraint
    raise errors.missing("CONSTRAINT", name)


def find_key(table: CatalogObject, kind: str, columns: tuple[str, ...]) -> Constraint:
    """Return the key of this kind on these columns. `columns` may be empty for the primary key.

    Raises:
        SqlError: 002003 if there is none.
    """
    for constraint in constraints_of(table):
        if constraint.type == kind and (constraint.columns == columns or (kind == PRIMARY_KEY and not columns)):
            return constraint
    raise errors.missing("CONSTRAINT", f"{kind} ({', '.join(columns)})" if columns else kind)


@dataclass(frozen=True, slots=True)
class ForeignKey:
    """A resolved foreign key. `constraint` on `table` references `key` on `target`."""

    constraint: Constraint
    table: CatalogObject
    target: CatalogObject
    key: Constraint


def foreign_keys(context: Context, table: CatalogObject) -> list[ForeignKey]:
    """Return the foreign keys of a table, excluding those whose target was dropped."""
    result = []
    for constraint in constraints_of(table):
        target = context.catalog.get(constraint.table) if isinstance(constraint.table, int) else None
        if target is None or not context.catalog.is_live(target):
            continue
        keys = [key for key in constraints_of(target) if key.is_key and key.columns == constraint.referenced]
        result += [ForeignKey(constraint, table, target, key) for key in keys[:1]]
    return result


def referencing_keys(context: Context, *targets: CatalogObject) -> list[ForeignKey]:
    """Return the foreign keys that reference any of the tables."""
    target_ids = {target.id for target in targets if any(constraint.is_key for constraint in constraints_of(target))}
    if not target_ids:
        return []
    tables = (
        table
        for kind in ("TABLE", "ICEBERG TABLE")
        for table in context.catalog.of_kind(kind)
        if table.properties.get(CONSTRAINTS)
    )
    return [
        foreign_key
        for table in tables
        for foreign_key in foreign_keys(context, table)
        if foreign_key.target.id in target_ids
    ]


def drop_constraints(
    context: Context, table: CatalogObject, constraints: Iterable[Constraint], *, restrict: bool
) -> CatalogObject:
    """Return the table without the constraints. Foreign keys that reference them are dropped too.

    Raises:
        SqlError: 999999 if `restrict` is set and such foreign keys exist.
    """
    dropped = set(constraints)
    for reference in referencing_keys(context, table) if any(constraint.is_key for constraint in dropped) else ():
        if reference.key not in dropped:
            continue
        if restrict:
            raise errors.unnumbered("Cannot drop the constraint because of dependencies")
        if reference.table.id == table.id:
            dropped.add(reference.constraint)
            continue
        referencing_table = context.catalog[reference.table.id]
        kept = (each for each in constraints_of(referencing_table) if each != reference.constraint)
        context.catalog.update(referencing_table, with_constraints(referencing_table, kept))
    return with_constraints(table, (each for each in constraints_of(table) if each not in dropped))


def key_columns(table: CatalogObject, kind: str) -> frozenset[str]:
    """Return the columns of all keys of a kind."""
    keys = (constraint for constraint in constraints_of(table) if constraint.type == kind)
    return frozenset(column for key in keys for column in key.columns)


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
