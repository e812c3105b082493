"""Checks for setting a policy on a column, table or view."""

from collections.abc import Sequence
from typing import Any

from freehold_devstack.snowflake.catalog.access import OWNERSHIP
from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.relations.columns import RelationColumn
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.datatypes import data_type
from freehold_devstack.snowflake.sql.parser import Name

_INTERNAL_TYPE_NAMES = {"VARCHAR": "TEXT", "NUMBER": "FIXED", "FLOAT": "REAL"}
"""Type names used in policy error messages."""


def resolve_applicable_policy(
    context: Context, relation: CatalogObject, kind: str, name: Name, columns: Sequence[RelationColumn]
) -> CatalogObject:
    """Resolve a policy and check that the session may apply it to the relation with these argument columns.

    Raises:
        SqlError: 000002 if the edition lacks the policy kind, 002003, 003001, or 999999 for mismatched columns.
    """
    if not context.has_feature(kind):
        raise errors.unsupported(kind)
    policy = context.resolve_reference(kind, name, "ALTER")
    require_apply(context, relation, policy)
    _check_arguments(policy, columns)
    return policy


def require_apply(context: Context, relation: CatalogObject, policy: CatalogObject) -> None:
    """Require the account-level APPLY privilege, or else APPLY on the policy and ownership of the relation.

    Raises:
        SqlError: 003001.
    """
    if not context.authorizer.has_account_privilege(f"APPLY {policy.kind}"):
        context.require("APPLY", policy)
        context.require(OWNERSHIP, relation)


def _check_arguments(policy: CatalogObject, columns: Sequence[RelationColumn]) -> None:
    arguments: Any = policy.properties["ARGUMENTS"]
    if len(arguments) != len(columns):
        raise errors.unnumbered(f"{policy.kind.capitalize()} '{policy.name}' takes {len(arguments)} argument(s).")
    for argument, column in zip(arguments, columns, strict=True):
        expected = data_type(argument["type"]).base
        if expected != column.type.base:
            raise errors.unnumbered(
                f"COLUMN data type {column.type} does not match with {policy.kind.lower()} data type "
                f"{_INTERNAL_TYPE_NAMES.get(expected, expected)}."
            )
