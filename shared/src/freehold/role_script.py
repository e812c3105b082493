"""Generator for the SQL script that creates a least-privilege role for Freehold.

The role owns the objects that it creates and can alter, grant and drop them without further privileges. It needs
explicit privileges on objects of other roles ("Access control privileges" in the Snowflake documentation).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from enum import StrEnum

from freehold import planning, sql
from freehold.kinds.kind import Kind
from freehold.kinds.names import Level
from freehold.sql import Sql


class Absence(StrEnum):
    """Method by which the role proves that an object is absent, which is required to finalize a deleted resource."""

    RESOLVE_ALL = "resolve-all"
    MANAGE_GRANTS = "manage-grants"
    NONE = "none"


_COSTS = {
    Absence.RESOLVE_ALL: (
        "RESOLVE ALL shows the role every object of the account, and nothing in it: what it doesn't see is gone.",
        "It costs that the names of all objects are known to it.",
    ),
    Absence.MANAGE_GRANTS: (
        "MANAGE GRANTS shows the role every object of the account, and has it grant and revoke anything to and from",
        "anybody. It takes that to declare privileges on the account, on what others own, and who owns what.",
        "It costs that the role is as good as SECURITYADMIN, and that its REVOKE takes away what all have granted.",
    ),
    Absence.NONE: (
        "The role sees only what it has a privilege on, so that what is gone looks like what is hidden from it.",
        "It costs that a resource whose object isn't seen stays, as NotVisible, until somebody grants a privilege or",
        "sets freehold.dev/abandon-on-delete, and that a database is dropped by freehold.dev/force-destroy alone.",
        "Nor can it assign a role to one that it doesn't see, such as SYSADMIN.",
    ),
}


@dataclass(frozen=True, slots=True)
class Granting:
    """A GRANT statement of the script.

    Attributes:
        purpose: Printed as a comment after the statement.
    """

    statement: Sql
    why: str = ""


def grants(
    kinds: Iterable[Kind],
    role: str,
    absence: Absence,
    *,
    databases: Sequence[str] = (),
    schemas: Sequence[tuple[str, str]] = (),
    warehouse: str | None = None,
) -> Iterator[Granting]:
    """Yield the grants that the role needs to manage the given kinds. All names are case-sensitive.

    Args:
        databases: Databases owned by other roles in which the role creates objects.
        schemas: (database, schema) pairs owned by other roles in which the role creates objects.
        warehouse: Warehouse that the role's sessions use.
    """
    wanted = tuple(kinds)
    for privilege, why in _reasons(wanted).items():
        yield Granting(on_account((privilege,), role), why)
    if absence is not Absence.NONE:
        privilege = absence.value.replace("-", " ").upper()
        yield Granting(on_account((privilege,), role), "proof that something is gone")
    if warehouse is not None:
        of = sql.sql("WAREHOUSE {name}", name=sql.identifier(warehouse))
        yield Granting(_grant(("USAGE",), of, role), "to ask where tags and policies are set")
    for database in dict.fromkeys((*databases, *(schema[0] for schema in schemas))):
        creating = _creating(wanted, Level.DATABASE) if database in databases else ()
        yield Granting(_grant(("USAGE", *creating), sql.sql("DATABASE {name}", name=sql.identifier(database)), role))
    for schema in schemas:
        of = sql.sql("SCHEMA {name}", name=sql.identifier(*schema))
        yield Granting(_grant(("USAGE", *_creating(wanted, Level.SCHEMA)), of, role))


def text(statements: Iterable[Granting], role: str, absence: Absence, user: str | None = None) -> Iterator[str]:
    """Yield the lines of the script. If `user` is given, the role is granted to that user."""
    named = sql.identifier(role)
    yield "-- The role that Freehold works as. Run this as ACCOUNTADMIN, who alone may grant some of it; again at will."
    yield from (f"-- {line}" for line in _COSTS[absence])
    yield f"CREATE ROLE IF NOT EXISTS {named};"
    for each in statements:
        yield f"{each.statement};" + (f" -- {each.why}" if each.why else "")
    yield "-- Whoever has SYSADMIN may do with what Freehold makes as Freehold may."
    yield f"GRANT ROLE {named} TO ROLE SYSADMIN;"
    if user is not None:
        yield f"GRANT ROLE {named} TO USER {sql.identifier(user)};"


def on_account(privileges: Sequence[str], role: str) -> Sql:
    """Build the statement that grants account privileges to a role."""
    return _grant(privileges, sql.words("ACCOUNT"), role)


def required(kind: Kind) -> frozenset[str]:
    """Return the account privileges that a kind needs regardless of which fields are set."""
    return frozenset(privilege for privilege, _ in _needs(kind) if not kind.privileges.get(privilege))


def _needs(kind: Kind) -> Iterator[tuple[str, str]]:
    if kind.level is Level.ACCOUNT and not kind.slots and not kind.created_by:
        yield planning.privilege_to_create(kind), ""
    if kind.shown_with:
        yield kind.shown_with, "to see it:"
    for privilege, fields in kind.privileges.items():
        yield privilege, fields and f"{fields} of"


def _reasons(kinds: Iterable[Kind]) -> dict[str, str]:
    """Map each needed account privilege to its purpose."""
    found: dict[str, dict[str, list[str]]] = {}
    for kind in kinds:
        for privilege, what in _needs(kind):
            found.setdefault(privilege, {}).setdefault(what, []).append(kind.name)
    return {
        privilege: "; ".join(f"{what} {', '.join(names)}".strip() for what, names in reasons.items())
        for privilege, reasons in found.items()
    }


def _creating(kinds: Iterable[Kind], level: Level) -> tuple[str, ...]:
    inside = (planning.privilege_to_create(kind) for kind in kinds if kind.level is level and not kind.slots)
    return tuple(dict.fromkeys(inside))


def _grant(privileges: Sequence[str], securable: Sql, role: str) -> Sql:
    return sql.sql(
        "GRANT {privileges} ON {securable} TO ROLE {role}",
        privileges=sql.words(", ".join(privileges)),
        securable=securable,
        role=sql.identifier(role),
    )
