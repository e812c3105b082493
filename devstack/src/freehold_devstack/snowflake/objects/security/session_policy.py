"""SESSION POLICY: https://docs.snowflake.com/en/sql-reference/sql/create-session-policy and related pages."""

from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_strings
from freehold_devstack.snowflake.catalog.user_policies import SESSION
from freehold_devstack.snowflake.objects.security.user_policy import ALL, ListOrAll, declare, setting
from freehold_devstack.snowflake.sql.values import Integer

_ALLOWED, _BLOCKED = "ALLOWED_SECONDARY_ROLES", "BLOCKED_SECONDARY_ROLES"


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    for name in sorted(given & {_ALLOWED, _BLOCKED}):
        for role in as_strings(draft.properties[name]):
            if role != ALL and context.catalog.find("ROLE", role) is None:
                raise context.missing("ROLE", role)
    return draft


TYPE = declare(
    SESSION,
    (
        setting("SESSION_IDLE_TIMEOUT_MINS", Integer(5, 1440), 240),
        setting("SESSION_UI_IDLE_TIMEOUT_MINS", Integer(5, 1440), 1080),
        setting("SESSION_MAX_LIFESPAN_MINS", Integer(0, 43_200), 0),
        setting("SESSION_UI_MAX_LIFESPAN_MINS", Integer(0, 43_200), 0),
        setting(_ALLOWED, ListOrAll(low=0), (ALL,)),
        setting(_BLOCKED, ListOrAll(low=0), ()),
    ),
    _normalize,
)
