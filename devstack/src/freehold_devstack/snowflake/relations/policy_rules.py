"""Checks for setting a policy on a column, table or view."""

from collections.abc import Sequence
from typing import Any

from freehold_devstack.snowflake import errors
from freehold_devstack.snowflake.access import OWNERSHIP
from freehold_devstack.snowflake.catalog import CatalogObject
from freehold_devstack.snowflake.context import Context
from freehold_devstack.snowflake.datatypes import data_type
from freehold_devstack.snowflake.parser import Name
from freehold_devstack.snowflake.relations.columns import Column

_INTERNAL = {"VARCHAR": "TEXT", "NUMBER": "FIXED", "FLOAT": "REAL"}
"""Type names used in policy error messages."""


def applicable(
    context: Context, relation: CatalogObject, kind: str, name: Name, columns: Sequence[Column]
) -> CatalogObject:
    """Resolve a policy and check that the session may apply it to the relation with these argument columns.

    Raises:
        SqlError: 000002 if the edition lacks the policy kind, 002003, 003001, or 999999 for mismatched columns.
    """
    if not context.enabled(kind):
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
    if not context.authority.holds_on_account(f"APPLY {policy.kind}"):
        context.require("APPLY", policy)
        context.require(OWNERSHIP, relation)


def _check_arguments(policy: CatalogObject, columns: Sequence[Column]) -> None:
    arguments: Any = policy.properties["ARGUMENTS"]
    if len(arguments) != len(columns):
        raise errors.unnumbered(f"{policy.kind.capitalize()} '{policy.name}' takes {len(arguments)} argument(s).")
    for argument, column in zip(arguments, columns, strict=True):
        wanted = data_type(argument["type"]).base
        if wanted != column.type.base:
            raise errors.unnumbered(
                f"COLUMN data type {column.type} does not match with {policy.kind.lower()} data type "
                f"{_INTERNAL.get(wanted, wanted)}."
            )
