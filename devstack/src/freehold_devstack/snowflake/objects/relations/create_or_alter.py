"""CREATE OR ALTER TABLE, limited to the changes that ALTER TABLE could make.

https://docs.snowflake.com/en/sql-reference/sql/create-table#create-or-alter-table-usage-notes
"""

from collections.abc import Collection, Sequence
from dataclasses import replace

from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.relations.column_changes import append_columns, remove_columns
from freehold_devstack.snowflake.objects.relations.column_definitions import ColumnDefinition, resolve_columns
from freehold_devstack.snowflake.objects.relations.columns import COLUMNS, RelationColumn, columns_of, with_columns
from freehold_devstack.snowflake.objects.relations.constraints import (
    CHECK,
    CONSTRAINTS,
    Constraint,
    add_constraints,
    constraints_of,
    drop_constraints,
)
from freehold_devstack.snowflake.objects.relations.policies import ROW_ACCESS_POLICY
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.datatypes import check_type_change


def check_create_or_alter(draft: CatalogObject, given: Collection[str]) -> None:
    """Reject features that CREATE OR ALTER TABLE does not support, even if the table is new.

    Args:
        draft: Has the unresolved columns and constraints from the statement.
        given: Settings that the statement specifies.

    Raises:
        SqlError: 000002.
    """
    columns, constraints = columns_of(draft), constraints_of(draft)
    unsupported = {
        ROW_ACCESS_POLICY: ROW_ACCESS_POLICY in given,
        "MASKING POLICY": any(column.masking_policy for column in columns),
        "TAG": any(column.tagging for column in columns),
        "virtual column": any(column.expression is not None for column in columns),
        "CHECK constraint": any(constraint.type == CHECK for constraint in constraints),
    }
    for feature, is_used in unsupported.items():
        if is_used:
            raise errors.unsupported(f"CREATE OR ALTER TABLE with a {feature}")


def apply_create_or_alter(context: Context, existing: CatalogObject, draft: CatalogObject) -> CatalogObject:
    """Return the existing table changed to match the statement.

    Args:
        draft: Has the settings and the unresolved columns and constraints from the statement.

    Raises:
        SqlError: Any error of the equivalent ALTER TABLE actions. 000002 if the table has CHECK constraints, because
            the statement cannot restate them.
    """
    desired, constraints = columns_of(draft), constraints_of(draft)
    if any(constraint.type == CHECK for constraint in constraints_of(existing)):
        raise errors.unsupported("CREATE OR ALTER of a table with a CHECK constraint")
    current = {column.name: column for column in columns_of(existing)}
    names = [column.name for column in desired]
    retained = [name for name in current if name in names]
    if names[: len(retained)] != retained:
        raise errors.unnumbered("CREATE OR ALTER TABLE can't reorder columns, and can add them only at the end.")
    before = {COLUMNS: existing.properties[COLUMNS], CONSTRAINTS: existing.properties.get(CONSTRAINTS)}
    table = draft.with_properties(before)
    if len(retained) < len(current):
        table = remove_columns(context, table, [name for name in current if name not in names], "CASCADE")
    resolved = resolve_columns(context, draft, desired[: len(retained)])
    table = with_columns(table, [_merge_column(current[column.name], column) for column in resolved])
    table = append_columns(context, table, [ColumnDefinition(column, ()) for column in desired[len(retained) :]])
    return _replace_constraints(context, table, constraints)


def _merge_column(old: RelationColumn, new: RelationColumn) -> RelationColumn:
    """Validate a column change and return the new column, preserving policies and tags."""
    check_type_change(old.name, old.type, new.type)
    if (old.collation or "") != (new.collation or ""):
        raise errors.collation_change(old.name, old.printed_type, new.printed_type)
    _check_default(old, new)
    return replace(
        new, added=old.added, masking_policy=old.masking_policy, projection_policy=old.projection_policy, tags=old.tags
    )


def _check_default(old: RelationColumn, new: RelationColumn) -> None:
    """Reject a changed default, unless it is dropped or switches between sequences."""
    same = (old.default, old.sequence, old.identity) == (new.default, new.sequence, new.identity)
    if same or (old.sequence is not None and new.sequence is not None):
        return
    if new.has_default or old.added:
        raise errors.unnumbered(f"Cannot change the default of column '{old.name}'.")


def _replace_constraints(context: Context, table: CatalogObject, desired: Sequence[Constraint]) -> CatalogObject:
    """Return the table with exactly these constraints. An unnamed one keeps the name of its existing match."""
    current = {constraint.signature: constraint for constraint in constraints_of(table)}
    named = [
        replace(each, name=current[each.signature].name) if not each.name and each.signature in current else each
        for each in desired
    ]
    signatures = {constraint.signature for constraint in desired}
    dropped = [constraint for signature, constraint in current.items() if signature not in signatures]
    table = drop_constraints(context, table, dropped, restrict=False)
    return add_constraints(context, table.with_properties({CONSTRAINTS: None}), named)
