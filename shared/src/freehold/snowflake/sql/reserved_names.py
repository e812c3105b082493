"""The names of the objects that Snowflake creates by itself, at any time.

Sources: "Personal Databases", "Workspaces", "Snowflake OAuth for local applications", "Auto-fulfillment costs" and the
behavior changes 2410 and 2467 in the Snowflake documentation.
"""

from __future__ import annotations

SNOWFLAKE_PREFIX = "SNOWFLAKE$"
_IN_ACCOUNT = ("USER$", "DROPPED_USER$", "ORGDATACLOUD$", "NATIVEAPP$")
"""The databases of users, of dropped users, and of the listings of an organization."""


def is_reserved_name(parts: tuple[str, ...]) -> bool:
    """Return True for an object with a reserved prefix, such as SNOWFLAKE$DEFAULT_EMAIL, and for its contents."""
    is_in_account = any(first.startswith(_IN_ACCOUNT) for first in parts[:1])
    return is_in_account or any(part.startswith(SNOWFLAKE_PREFIX) for part in parts)
