"""The names of the roles that `freehold tenant create` makes for a team, by the team's prefix in Snowflake."""

from __future__ import annotations

from collections.abc import Collection

_LOGIN_PREFIX = "FREEHOLD_"


def login_role(prefix: str) -> str:
    """Return the role of the team's ProviderConfig. Its user has the same name."""
    return f"{_LOGIN_PREFIX}{prefix}"


def code_role(prefix: str) -> str:
    """Return the role that the team's views, tasks and other code run as."""
    return f"{prefix}_CODE"


def find_teams(roles: Collection[str]) -> list[str]:
    """Return the prefix of each team that has both of its roles among those of an account."""
    prefixes = (role.removeprefix(_LOGIN_PREFIX) for role in roles if role.startswith(_LOGIN_PREFIX))
    return sorted(prefix for prefix in prefixes if code_role(prefix) in roles)
