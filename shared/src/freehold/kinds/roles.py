"""Drop blockers shared by account roles and database roles."""

from __future__ import annotations

from functools import partial

from freehold import sql
from freehold.kinds.content import Content
from freehold.kinds.property import Target
from freehold.observation import Row
from freehold.sql import Sql


def ownership_kept(role_type: str) -> tuple[Content, ...]:
    """Return drop blockers for existing and future objects that a role owns.

    DROP ROLE silently transfers ownership to the role that runs it.

    Args:
        role_type: `ROLE` or `DATABASE ROLE`.
    """
    return (
        Content(
            partial(_grants, "SHOW GRANTS TO", role_type),
            counts=_is_ownership,
            name=_owned_object,
            remedy="the DROP would hand this to Freehold's role, so GRANT OWNERSHIP on it to another role, or drop it",
            told_to_all=True,
            forced=False,
        ),
        Content(
            partial(_grants, "SHOW FUTURE GRANTS TO", role_type),
            counts=_is_ownership,
            name=_objects_to_come,
            remedy="whatever is made there would be the role's, and Freehold's after the DROP, so revoke this first",
            told_to_all=True,
            forced=False,
        ),
    )


def _grants(words: str, role_type: str, target: Target) -> Sql:
    return sql.sql("{words} {type} {name}", words=sql.words(words), type=sql.words(role_type), name=target.name)


def _is_ownership(row: Row) -> bool:
    return row["privilege"] == "OWNERSHIP"


def _owned_object(row: Row) -> str:
    """Format an object from SHOW GRANTS, which prints qualified names."""
    return f"{str(row['granted_on']).lower().replace('_', ' ')} {row['name']}"


def _objects_to_come(row: Row) -> str:
    """Format a future ownership grant, which SHOW names by container, as in `DB.<TABLE>`."""
    return f"future OWNERSHIP of {row['name']}"
