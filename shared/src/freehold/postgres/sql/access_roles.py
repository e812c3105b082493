"""Statements for the access role of a PostgresRole, which stands between its login and the roles of databases.

A member can SET ROLE to a role, and then change that role's password. The access role has no LOGIN, and has its
memberships WITH SET FALSE, which CloudNativePG cannot grant. Its comment names the resource and the OID of the login.
That proves the ownership of both, even if the claim is lost.
"""

from __future__ import annotations

from collections.abc import Iterable

from freehold.base.sql import Sql, escape_string_literal, identifier, sql
from freehold.kube.objects import Key
from freehold.postgres.sql.object_grants import name_array, run_generated_statements

MONITOR_ROLE = "pg_monitor"
MARKER_PREFIX = "Managed by Freehold for "


def marker(resource: Key, login_oid: int | None = None) -> str:
    """Return the comment of a resource's access role. With the OID, it starts with the comment without it."""
    text = f"{MARKER_PREFIX}{resource.kind} {resource.namespace}/{resource.name};"
    return text if login_oid is None else f"{text} its login has OID {login_oid}"


def create_statement(role: str) -> Sql:
    """Return the statement that creates an access role. Run it in one transaction with `comment_statement`."""
    return sql("CREATE ROLE {role} NOLOGIN", role=identifier(role))


def comment_statement(role: str, comment: str) -> Sql:
    """Return the statement that sets the marker of an access role."""
    return sql("COMMENT ON ROLE {role} IS {comment}", role=identifier(role), comment=escape_string_literal(comment))


def grant_statement(parent: str, role: str) -> Sql:
    """Return the statement that gives an access role the privileges of `parent`, but not SET ROLE."""
    return sql(
        "GRANT {parent} TO {role} WITH INHERIT TRUE, SET FALSE", parent=identifier(parent), role=identifier(role)
    )


def revoke_replication_statement(role: str) -> Sql:
    """Return the statement that takes REPLICATION from a login."""
    return sql("ALTER ROLE {role} WITH NOREPLICATION", role=identifier(role))


_REVOKES_QUERY = """
SELECT format('DROP OWNED BY %I', rolname) FROM pg_roles AS r
  WHERE rolname = ANY ({roles}) AND NOT EXISTS (
    SELECT FROM pg_shdepend WHERE refclassid = 'pg_authid'::regclass AND refobjid = r.oid AND deptype = 'o'
      AND classid NOT IN ('pg_default_acl'::regclass, 'pg_user_mapping'::regclass))
"""


def revoke_privileges_statement(roles: Iterable[str]) -> Sql:
    """Return the statement that revokes the privileges of roles in a database. It skips a role that owns an object."""
    query = sql(_REVOKES_QUERY, roles=name_array(roles))
    return run_generated_statements("revoke the privileges of a role that owns nothing", query)
