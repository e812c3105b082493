"""The edition of an account. Only an organization administrator can read it, so it is inferred from an error."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence

from freehold.base import sql
from freehold.base.sql import Sql
from freehold.snowflake.client.errors import FEATURE_ABSENT_NUMBERS, SnowflakeError
from freehold.snowflake.model.observation import Row

_NEEDS_ENTERPRISE = sql.keywords("SHOW MASKING POLICIES IN ACCOUNT")


async def is_standard_edition(query: Callable[[Sql], Awaitable[Sequence[Row]]]) -> bool:
    """Return True if the account lacks the features of Enterprise Edition. Any role can ask, without a warehouse.

    Raises:
        SnowflakeError: The query has failed for another reason.
    """
    try:
        await query(_NEEDS_ENTERPRISE)
    except SnowflakeError as error:
        if error.number not in FEATURE_ABSENT_NUMBERS:
            raise
        return True
    return False
