"""Finds out which prerequisites of resources a login lacks. It sends a statement only for one that is in question."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence

from freehold.base import sql
from freehold.base.sql import Sql
from freehold.catalog.prerequisites import Prerequisite
from freehold.snowflake.client.errors import FEATURE_ABSENT_NUMBERS, SnowflakeError
from freehold.snowflake.model.observation import Row
from freehold.snowflake.sql.requirements import Requirement

Query = Callable[[Sql], Awaitable[Sequence[Row]]]

_CURRENT_WAREHOUSE = sql.keywords("SELECT CURRENT_WAREHOUSE() AS WAREHOUSE_NAME")
_NEEDS_ENTERPRISE = sql.keywords("SHOW MASKING POLICIES LIKE 'FREEHOLD' IN ACCOUNT")


async def without_provided(
    prerequisites: Sequence[Prerequisite], query: Query, *, role: str, warehouse: str | None
) -> list[Prerequisite]:
    """Remove the role, warehouse and edition that a login has. Privileges and chart values are left to the caller.

    `role` and `warehouse` are those of the ProviderConfig. Business Critical Edition always remains, because only an
    administrator of the organization can read the edition.

    Raises:
        SnowflakeError: A query has failed.
    """
    asked = {prerequisite.requirement for prerequisite in prerequisites}
    provided = set()
    if Requirement.WAREHOUSE in asked and (warehouse or await _has_default_warehouse(query)):
        provided.add(Requirement.WAREHOUSE)
    if Requirement.ENTERPRISE in asked and not await _is_standard_edition(query):
        provided.add(Requirement.ENTERPRISE)
    return [
        prerequisite
        for prerequisite in prerequisites
        if prerequisite.requirement not in provided and not _acts_as_accountadmin(prerequisite, role)
    ]


def _acts_as_accountadmin(prerequisite: Prerequisite, role: str) -> bool:
    return prerequisite.requirement is Requirement.ACCOUNTADMIN and (prerequisite.use_role or role) == "ACCOUNTADMIN"


async def _has_default_warehouse(query: Query) -> bool:
    (row,) = await query(_CURRENT_WAREHOUSE)
    return bool(row["warehouse_name"])


async def _is_standard_edition(query: Query) -> bool:
    try:
        await query(_NEEDS_ENTERPRISE)
    except SnowflakeError as error:
        if error.number not in FEATURE_ABSENT_NUMBERS:
            raise
        return True
    return False
