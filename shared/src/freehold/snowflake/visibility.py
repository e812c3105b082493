from __future__ import annotations

from collections.abc import Iterable

from freehold.identifiers import unquote
from freehold.observation import Row

FULL_VISIBILITY_PRIVILEGES = frozenset({"RESOLVE ALL", "MANAGE GRANTS"})
"""Account privileges that each make all objects visible."""

LARGE_ROLE_GRANTS = 500
"""For a role with more grants than this, SHOW GRANTS ON ACCOUNT is tried first.

SHOW GRANTS TO ROLE returns a row for each object that the role owns, and each DROP checks visibility. Dropping n
objects would otherwise read n squared rows.
"""


def grants_to_role(grants: Iterable[Row], role: str) -> list[Row]:
    """Return the SHOW GRANTS ON rows whose grantee is the account role with this exact name."""
    return [row for row in grants if row["granted_to"] == "ROLE" and unquote(str(row["grantee_name"])) == role]


def privileges_on_account(grants: Iterable[Row]) -> frozenset[str]:
    """Return the account privileges in SHOW GRANTS rows."""
    return frozenset(str(row["privilege"]) for row in grants if row["granted_on"] == "ACCOUNT")


def inherited_roles(grants: Iterable[Row]) -> frozenset[str]:
    """Return the exact names of the account roles granted in SHOW GRANTS TO ROLE rows."""
    return frozenset(
        unquote(str(row["name"])) for row in grants if row["granted_on"] == "ROLE" and row["privilege"] == "USAGE"
    )
