"""ALTER TABLE actions on columns.

https://docs.snowflake.com/en/sql-reference/sql/alter-table
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace

from freehold_devstack.snowflake.catalog.access import OWNERSHIP
from freehold_devstack.snowflake.catalog.model import AlterAction, AlterHandler, Context, Statement, StatementForm
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_strings
from freehold_devstack.snowflake.objects.relations.clustering import clustered_columns
from freehold_devstack.snowflake.objects.relations.column_definitions import (
    ColumnDefinition,
    check_constant_defaults,
    parse_column,
    resolve_columns,
    resolve_sequence,
)
from freehold_devstack.snowflake.objects.relations.column_governance import (
    ColumnChange,
    parse_column_governance,
    policy_argument_columns,
    rename_policy_arguments,
)
from freehold_devstack.snowflake.objects.relations.columns import (
    RelationColumn,
    check_unique,
    columns_of,
    find_column,
    with_column,
    with_columns,
)
from freehold_devstack.snowflake.objects.relations.constraints import (
    CHECK,
    PRIMARY_KEY,
    add_constraints,
    check_addable,
    constraints_of,
    drop_constraints,
    parse_constraint_addition,
    parse_constraint_change,
    parse_constraint_removal,
    parse_constraint_renaming,
    parse_drop_behavior,
    referencing_keys,
    with_constraint,
    with_renamed_column,
)
from freehold_devstack.snowflake.objects.relations.search_optimization import with_changed_columns
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.datatypes import DataType, can_evolve, check_type_change, parse_data_type
from freehold_devstack.snowflake.sql.errors import SqlError
from freehold_devstack.snowflake.sql.parser import Name, Parser
from freehold_devstack.snowflake.sql.results import DONE, ResultSet

RowCounter = Callable[[Context, CatalogObject], int]
"""Returns the number of rows in a table."""

_SEMI_STRUCTURED_TYPES = frozenset({"ARRAY", "OBJECT", "VARIANT"})


# --- Adding columns ---


@dataclass(frozen=True, slots=True)
class _ColumnAddition:
    definition: ColumnDefinition
    if_not_exists: bool


def _parse_add(parser: Parser, count_rows: RowCounter) -> AlterHandler:
    """Parse the rest of ADD: a constraint, or `[COLUMN] [IF NOT EXISTS] <column> [, …]`."""
    if (act := parse_constraint_addition(parser)) is not None:
        return act
    parser.accept("COLUMN")
    return _add_columns(parser.list_of(lambda: _parse_addition(parser)), count_rows)


def _parse_addition(parser: Parser) -> _ColumnAddition:
    if_not_exists = parser.accept("IF", "NOT", "EXISTS")
    definition = parse_column(parser)
    if if_not_exists and (definition.column.has_default or definition.constraints):
        raise errors.unnumbered("IF NOT EXISTS can't be combined with a default, an identity or a constraint.")
    for constraint in definition.constraints:
        check_addable(constraint)
    return _ColumnAddition(definition, if_not_exists)


def _add_columns(additions: Sequence[_ColumnAddition], count_rows: RowCounter) -> AlterHandler:
    def act(context: Context, table: CatalogObject) -> None:
        existing = {column.name for column in columns_of(table)}
        to_add = [
            each.definition
            for each in additions
            if not (each.if_not_exists and each.definition.column.name in existing)
        ]
        check_unique(definition.column.name for definition in to_add)
        for definition in to_add:
            if definition.column.name in existing:
                raise errors.column_exists(definition.column.name)
            _check_existing_rows(definition, table, count_rows(context, table))
        context.catalog.update(table, append_columns(context, table, to_add))

    return act


def _check_existing_rows(definition: ColumnDefinition, table: CatalogObject, row_count: int) -> None:
    """Reject a new column that would have no value in the existing rows."""
    column = definition.column
    if not row_count:
        return
    if column.identity is not None:
        raise errors.unnumbered(f"Identity column '{column.name}' cannot be added to non-empty table '{table.name}'.")
    required = not column.nullable or any(constraint.type == PRIMARY_KEY for constraint in definition.constraints)
    if required and column.default in {None, "NULL"}:
        raise errors.unnumbered(
            f"Non-nullable column '{column.name}' cannot be added to non-empty table '{table.name}' unless it has a "
            "non-null default value."
        )


def append_columns(context: Context, table: CatalogObject, definitions: Sequence[ColumnDefinition]) -> CatalogObject:
    """Return the table with the columns appended.

    Raises:
        SqlError: 002263 for a non-constant default. See also `resolve_columns` and `add_constraints`.
    """
    new = [definition.column for definition in definitions]
    check_constant_defaults(new)
    old = columns_of(table)
    added = [replace(column, added=column.default is not None) for column in resolve_columns(context, table, new, old)]
    table = with_columns(table, (*old, *added))
    return add_constraints(context, table, (each for definition in definitions for each in definition.constraints))


# --- Dropping columns ---


def _parse_drop(parser: Parser) -> AlterHandler:
    """Parse the rest of DROP: a constraint, or `[COLUMN] [IF EXISTS] <name> [, …]`, then `[CASCADE | RESTRICT]`."""
    if (act := parse_constraint_removal(parser)) is not None:
        return act
    parser.accept("COLUMN")
    if_exists = parser.accept("IF", "EXISTS")
    names = parser.list_of(parser.identifier)
    return _drop_columns(names, parse_drop_behavior(parser), if_exists=if_exists)


def _drop_columns(names: Sequence[str], behavior: str, *, if_exists: bool) -> AlterHandler:
    def act(context: Context, table: CatalogObject) -> None:
        existing = {column.name for column in columns_of(table)}
        for name in names:
            if name not in existing and not if_exists:
                raise errors.unnumbered(f"column '{name}' does not exist")
        updated = remove_columns(context, table, [name for name in names if name in existing], behavior)
        context.catalog.update(table, updated)

    return act


def remove_columns(context: Context, table: CatalogObject, names: Iterable[str], behavior: str = "") -> CatalogObject:
    """Return the table without the columns and the constraints that use them.

    Args:
        behavior: "CASCADE", "RESTRICT" or "".

    Raises:
        SqlError: 001432 if no column would remain, 011208 if a virtual column uses one, 999999 for other dependencies.
    """
    dropped = dict.fromkeys(names)
    kept = [column for column in columns_of(table) if column.name not in dropped]
    if not kept:
        raise errors.cannot_drop_all_columns()
    for name in dropped:
        _check_unused(table, kept, name)
    dropped_constraints = [
        constraint for constraint in constraints_of(table) if not dropped.keys().isdisjoint(constraint.columns)
    ]
    if dropped_constraints and (
        behavior == "RESTRICT"
        or (not behavior and any(each.type == CHECK and len(each.columns) > 1 for each in dropped_constraints))
    ):
        raise errors.unnumbered(
            f"Cannot drop a column of constraint '{dropped_constraints[0].name}' of table '{table.name}'."
        )
    table = with_changed_columns(context, table, dropped)
    return with_columns(drop_constraints(context, table, dropped_constraints, restrict=False), kept)


def _check_unused(table: CatalogObject, kept: Iterable[RelationColumn], name: str) -> None:
    for column in kept:
        if name in column.uses:
            text = f"Cannot drop column '{name}' because virtual column {column.name} depends on it."
            raise errors.virtual_column(11208, text)
    if name in clustered_columns(table):
        raise errors.unnumbered(f"Cannot drop column '{name}' which belongs to a clustering key")
    if name in as_strings(table.properties.get("PARTITION BY")):
        raise errors.unnumbered(f"Cannot drop partition column '{name}'.")
    if name in policy_argument_columns(table):
        raise errors.unnumbered(f"Cannot drop column '{name}' which is associated with one or more policies.")


# --- Changing columns ---


def _parse_alter(parser: Parser, count_rows: RowCounter) -> AlterHandler:
    """Parse the rest of ALTER or MODIFY: a constraint, or `[(] [COLUMN] <name> <change> [, …] [)]`."""
    if (act := parse_constraint_change(parser)) is not None:
        return _for_tables_only(act)
    parenthesized = parser.accept("(")
    changes: list[tuple[str, ColumnChange]] = []
    is_governance: set[bool] = set()
    while not changes or parser.accept(","):
        parser.accept("COLUMN")
        token, name = parser.token, parser.identifier()
        governance = parse_column_governance(parser, name)
        is_governance.add(governance is not None)
        if len(is_governance) > 1:
            # Policy and tag changes cannot be mixed with other changes.
            raise parser.unexpected(token)
        changes.append((name, governance or _parse_column_change(parser, count_rows)))
    if parenthesized:
        parser.expect(")")
    if is_governance == {True}:
        return alter_columns(changes, owner_only=False)
    return _for_tables_only(alter_columns(changes, owner_only=True))


def _for_tables_only(handler: AlterHandler) -> AlterHandler:
    """Return an action that rejects a view. ALTER TABLE can change only the policies and tags of its columns."""

    def act(context: Context, relation: CatalogObject) -> ResultSet | None:
        if relation.kind not in {"TABLE", "ICEBERG TABLE"}:
            raise errors.wrong_kind(relation.kind, "TABLE")
        return handler(context, relation)

    return act


def alter_columns(changes: Sequence[tuple[str, ColumnChange]], *, owner_only: bool) -> AlterHandler:
    """Return an action that applies the changes in order. Policy and tag changes check their own privileges."""

    def act(context: Context, relation: CatalogObject) -> None:
        if owner_only:
            context.require(OWNERSHIP, relation)
        changed = relation
        for name, change in changes:
            column = find_column(columns_of(changed), name)
            changed = with_column(changed, change(context, changed, column))
        context.catalog.update(relation, changed)

    return act


def _parse_column_change(parser: Parser, count_rows: RowCounter) -> ColumnChange:
    if parser.iceberg and (parser.at("SET", "WRITE", "DEFAULT") or parser.at("DROP", "WRITE", "DEFAULT")):
        is_set = parser.expect_one_of("SET", "DROP") == "SET"
        parser.expect("WRITE", "DEFAULT")
        default = parser.expression() if is_set else None
        return lambda _context, _table, column: replace(column, default=default)
    if not parser.iceberg and parser.accept("DROP", "DEFAULT"):
        return _drop_default
    if parser.accept("SET", "DEFAULT"):
        name = parser.name(parts=4)
        if len(name) == 1 or name[-1] != "NEXTVAL":
            raise errors.unsupported("SET DEFAULT other than a sequence")
        return _set_sequence(name[:-1])
    if parser.accept("SET", "NOT", "NULL") or parser.accept("NOT", "NULL"):
        return _set_not_null(count_rows)
    if parser.accept("DROP", "NOT", "NULL"):
        return _drop_not_null
    if parser.accept("COMMENT"):
        return set_comment(parser.string())
    if parser.accept("UNSET", "COMMENT"):
        return set_comment(None)
    if not parser.accept("SET", "DATA", "TYPE"):
        parser.accept("TYPE")
    return _set_type(parse_data_type(parser))


def set_comment(comment: str | None) -> ColumnChange:
    """Return a change that sets a column's comment. None removes it."""
    return lambda _context, _relation, column: replace(column, comment=comment)


def _drop_default(_context: Context, _table: CatalogObject, column: RelationColumn) -> RelationColumn:
    if column.added:
        raise errors.unnumbered(f"Cannot drop the default of column '{column.name}' that was added with it.")
    return replace(column, default=None, sequence=None, identity=None)


def _set_sequence(name: Name) -> ColumnChange:
    def change(context: Context, _table: CatalogObject, column: RelationColumn) -> RelationColumn:
        if column.sequence is None:
            raise errors.unnumbered(f"Cannot set a default sequence for column '{column.name}' that has none.")
        return replace(column, sequence=resolve_sequence(context, name).id)

    return change


def _set_not_null(count_rows: RowCounter) -> ColumnChange:
    def change(context: Context, table: CatalogObject, column: RelationColumn) -> RelationColumn:
        if column.expression is not None:
            raise errors.virtual_column(11207, f"Cannot set NOT NULL constraint on virtual column {column.name}.")
        if column.type.base in _SEMI_STRUCTURED_TYPES and count_rows(context, table):
            raise errors.unnumbered(
                f"Column '{column.name}' of type {column.type} of a non-empty table must be nullable."
            )
        return replace(column, nullable=False)

    return change


def _drop_not_null(_context: Context, table: CatalogObject, column: RelationColumn) -> RelationColumn:
    if any(each.type == PRIMARY_KEY and column.name in each.columns for each in constraints_of(table)):
        raise errors.unnumbered(f"Column '{column.name}' of the primary key cannot be nullable.")
    return replace(column, nullable=True)


def _set_type(new: DataType) -> ColumnChange:
    def change(_context: Context, table: CatalogObject, column: RelationColumn) -> RelationColumn:
        if not (table.kind == "ICEBERG TABLE" and can_evolve(column.type, new)):
            check_type_change(column.name, column.type, new)
        return replace(column, type=new)

    return change


def _parse_rename(parser: Parser) -> AlterHandler:
    """Parse the rest of RENAME COLUMN <old> TO <new>."""
    old = parser.identifier()
    parser.expect("TO")
    new = parser.identifier()

    def act(context: Context, table: CatalogObject) -> None:
        columns = columns_of(table)
        if all(column.name != old for column in columns):
            raise errors.missing("OBJECT", old)
        if any(column.name == new for column in columns):
            raise errors.column_exists(new)
        if any(old in column.uses for column in columns) or old in clustered_columns(table):
            raise errors.unnumbered(f"Cannot rename column '{old}' which an expression of table '{table.name}' uses.")
        _rename(context, table, old, new)

    return act


def _rename(context: Context, table: CatalogObject, old: str, new: str) -> None:
    def rename(names: tuple[str, ...]) -> tuple[str, ...]:
        return tuple(new if name == old else name for name in names)

    for reference in referencing_keys(context, table):
        updated = replace(reference.constraint, referenced=rename(reference.constraint.referenced))
        referencing_table = context.catalog[reference.table.id]
        context.catalog.update(referencing_table, with_constraint(referencing_table, reference.constraint, updated))
    table = context.catalog[table.id]
    column = replace(find_column(columns_of(table), old), name=new)
    changed = rename_policy_arguments(with_column(table, column, old), rename)
    context.catalog.update(table, with_changed_columns(context, with_renamed_column(changed, old, new), {old: new}))


def actions(count_rows: RowCounter) -> tuple[AlterAction, ...]:
    """Return the ALTER TABLE actions for columns and constraints."""
    return (
        AlterAction("ADD", lambda parser: _parse_add(parser, count_rows)),
        AlterAction("DROP", _parse_drop),
        AlterAction("ALTER", lambda parser: _parse_alter(parser, count_rows), None),
        AlterAction("MODIFY", lambda parser: _parse_alter(parser, count_rows), None),
        AlterAction("RENAME COLUMN", _parse_rename),
        AlterAction("RENAME CONSTRAINT", parse_constraint_renaming),
    )


@dataclass(frozen=True)
class CommentOnColumn:
    """COMMENT [IF EXISTS] ON COLUMN <relation>.<column> IS '<text>'."""

    name: Name
    if_exists: bool
    text: str

    @property
    def form(self) -> StatementForm:
        return StatementForm("COMMENT", "COLUMN", self.name)

    def execute(self, context: Context) -> ResultSet:
        try:
            relation = context.resolve_relation(self.name[:-1], "COMMENT", "TABLE")
        except SqlError as error:
            if self.if_exists and error.number == errors.MISSING:
                return DONE
            raise
        context.require(OWNERSHIP, relation)
        return alter_columns([(self.name[-1], set_comment(self.text))], owner_only=True)(context, relation) or DONE


def parse_comment_on_column(parser: Parser, if_exists: bool) -> Statement:
    """Parse the rest of COMMENT ON COLUMN."""
    name = parser.name(parts=4)
    if len(name) == 1:
        parser.expect(".")
    parser.expect("IS")
    return CommentOnColumn(name, if_exists, parser.string())
