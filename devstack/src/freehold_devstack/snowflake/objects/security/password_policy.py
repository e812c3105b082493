"""PASSWORD POLICY: https://docs.snowflake.com/en/sql-reference/sql/create-password-policy and related pages."""

from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.catalog.user_policies import PASSWORD
from freehold_devstack.snowflake.objects.security.user_policy import declare, setting
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.values import Integer

_MINIMUMS = ("PASSWORD_MIN_LENGTH", "PASSWORD_MIN_UPPER_CASE_CHARS", "PASSWORD_MIN_LOWER_CASE_CHARS")


def _normalize(_context: Context, draft: CatalogObject, _given: frozenset[str]) -> CatalogObject:
    if int(str(draft.properties["PASSWORD_MAX_LENGTH"])) < sum(int(str(draft.properties[each])) for each in _MINIMUMS):
        raise errors.unnumbered(f"PASSWORD_MAX_LENGTH must be at least the sum of {', '.join(_MINIMUMS)}.")
    return draft


TYPE = declare(
    PASSWORD,
    (
        setting("PASSWORD_MIN_LENGTH", Integer(8, 256), 14),
        setting("PASSWORD_MAX_LENGTH", Integer(8, 256), 256),
        setting("PASSWORD_MIN_UPPER_CASE_CHARS", Integer(0, 256), 1),
        setting("PASSWORD_MIN_LOWER_CASE_CHARS", Integer(0, 256), 1),
        setting("PASSWORD_MIN_NUMERIC_CHARS", Integer(0, 256), 1),
        setting("PASSWORD_MIN_SPECIAL_CHARS", Integer(0, 256), 0),
        setting("PASSWORD_MIN_AGE_DAYS", Integer(0, 999), 0),
        setting("PASSWORD_MAX_AGE_DAYS", Integer(0, 999), 90),
        setting("PASSWORD_MAX_RETRIES", Integer(1, 10), 5),
        setting("PASSWORD_LOCKOUT_TIME_MINS", Integer(1, 999), 15),
        setting("PASSWORD_HISTORY", Integer(0, 24), 5),
    ),
    _normalize,
)
