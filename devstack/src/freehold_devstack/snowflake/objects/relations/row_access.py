"""Row access policies on tables and views.

https://docs.snowflake.com/en/user-guide/security-row-intro
"""

from collections.abc import Callable
from dataclasses import asdict, dataclass, replace
from typing import Any

from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.catalog.grammar import AlterAction, AlterHandler, CustomClause, PropertyValues
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.relations.columns import (
    columns_of,
    find_column,
    masked_columns,
    parse_column_names,
)
from freehold_devstack.snowflake.objects.relations.policy_rules import require_apply, resolve_applicable_policy
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Name, Parser

ROW_ACCESS_POLICY = "ROW ACCESS POLICY"
"""The policy kind. Also the property that holds the policy and its argument columns."""


@dataclass(frozen=True, slots=True)
class RowAccessAttachment:
    """The row access policy on a table or view.

    Attributes:
        policy: The policy's ID, or its name until the statement is executed.
        on: Argument columns.
    """

    policy: int | Name
    on: tuple[str, ...]


def row_access_of(relation: CatalogObject) -> RowAccessAttachment | None:
    """Return the row access policy on a table or view, or None."""
    values: Any = relation.properties.get(ROW_ACCESS_POLICY)
    return None if values is None else RowAccessAttachment(values["policy"], tuple(values["on"]))


def row_access_columns(relation: CatalogObject) -> frozenset[str]:
    """Return the argument columns of the row access policy."""
    access = row_access_of(relation)
    return frozenset() if access is None else frozenset(access.on)


def _with_row_access(relation: CatalogObject, access: RowAccessAttachment | None) -> CatalogObject:
    values = None if access is None else asdict(access)
    return replace(relation, properties={**relation.properties, ROW_ACCESS_POLICY: values})


def with_renamed_arguments(
    relation: CatalogObject, rename: Callable[[tuple[str, ...]], tuple[str, ...]]
) -> CatalogObject:
    """Return the relation with the argument columns of its row access policy renamed."""
    access = row_access_of(relation)
    return relation if access is None else _with_row_access(relation, replace(access, on=rename(access.on)))


# --- CREATE ---


def _parse_attachment(parser: Parser) -> RowAccessAttachment:
    policy = parser.name(parts=3)
    parser.expect("ON")
    return RowAccessAttachment(policy, parse_column_names(parser))


def _parse_clause(parser: Parser) -> PropertyValues:
    return {ROW_ACCESS_POLICY: asdict(_parse_attachment(parser))}


CLAUSES = (CustomClause(ROW_ACCESS_POLICY, _parse_clause), CustomClause(f"WITH {ROW_ACCESS_POLICY}", _parse_clause))
"""Clauses of CREATE TABLE and CREATE VIEW."""


def attach_declared_policy(context: Context, relation: CatalogObject) -> CatalogObject:
    """Resolve and attach the row access policy that a new relation declares, if any.

    Raises:
        SqlError: 000904 for an unknown column, 999999 for an argument of a masking policy. See also
            `resolve_applicable_policy`.
    """
    access = row_access_of(relation)
    return relation if access is None else _attach_policy(context, relation, access)


def _attach_policy(context: Context, relation: CatalogObject, access: RowAccessAttachment) -> CatalogObject:
    if isinstance(access.policy, int):
        return relation
    columns = [find_column(columns_of(relation), name) for name in access.on]
    policy = resolve_applicable_policy(context, relation, ROW_ACCESS_POLICY, access.policy, columns)
    for name in access.on:
        if name in masked_columns(relation):
            raise errors.unnumbered(f"Column '{name}' is already an argument of a masking policy.")
    return _with_row_access(relation, RowAccessAttachment(policy.id, access.on))


# --- ALTER ---


def _parse_add(parser: Parser) -> AlterHandler:
    access = _parse_attachment(parser)

    def act(context: Context, relation: CatalogObject) -> None:
        if row_access_of(relation) is not None:
            raise errors.policy_already_attached(relation.name, "ROW_ACCESS_POLICY")
        context.catalog.update(relation, _attach_policy(context, relation, access))

    return act


def _parse_drop(parser: Parser) -> AlterHandler:
    """Parse the rest of DROP ROW ACCESS POLICY <policy> [, ADD ROW ACCESS POLICY …]."""
    name = parser.name(parts=3)
    added = None
    if parser.accept(","):
        parser.expect("ADD", *ROW_ACCESS_POLICY.split())
        added = _parse_attachment(parser)

    def act(context: Context, relation: CatalogObject) -> None:
        policy = context.resolve_reference(ROW_ACCESS_POLICY, name, "ALTER")
        current = row_access_of(relation)
        if current is None or current.policy != policy.id:
            raise errors.unnumbered(f"Row access policy '{policy.name}' is not on '{relation.name}'.")
        relation = context.catalog.update(relation, _detach_policy(context, relation, policy))
        if added is not None:
            context.catalog.update(relation, _attach_policy(context, relation, added))

    return act


def _detach_policy(context: Context, relation: CatalogObject, policy: CatalogObject) -> CatalogObject:
    require_apply(context, relation, policy)
    return _with_row_access(relation, None)


def _parse_drop_all(_parser: Parser) -> AlterHandler:
    def act(context: Context, relation: CatalogObject) -> None:
        current = row_access_of(relation)
        if current is not None and isinstance(current.policy, int):
            context.catalog.update(relation, _detach_policy(context, relation, context.catalog[current.policy]))

    return act


ACTIONS = (
    AlterAction(f"ADD {ROW_ACCESS_POLICY}", _parse_add, None),
    AlterAction(f"DROP {ROW_ACCESS_POLICY}", _parse_drop, None),
    AlterAction("DROP ALL ROW ACCESS POLICIES", _parse_drop_all, None),
)
"""ALTER TABLE and ALTER VIEW actions for row access policies."""
