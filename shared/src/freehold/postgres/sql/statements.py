"""Rules and statements for dropping databases and roles, and for the credential sweep after a restore.

Freehold drops databases itself. CloudNativePG would drop any database with a matching name when its Database object is
deleted, and cannot drop one with open sessions, which poolers keep.

A restored cluster has roles whose passwords are known to users of the source. The sweep removes their passwords and
LOGIN once, before any roles are requested. Declared roles then regain both from their own Secrets. The sweep marker is
stored in the status before the Cluster is created, so a crash cannot skip the sweep. Clusters that Freehold did not
restore are never swept.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass

from freehold.base import sql
from freehold.base.sql import Sql, identifier, keywords
from freehold.claims.model import Retention
from freehold.postgres.api.cluster import CredentialSweep, ManagedRolesStatus, RoleOwner
from freehold.postgres.api.common import SUPERUSER
from freehold.postgres.sql.catalog import BLOCKING_SESSIONS, CNPG_ROLES
from freehold.postgres.sql.object_grants import name_array, run_generated_statements


def should_retain(policy: str | None) -> bool:
    """Return True if a database is retained. It is dropped only with an explicit Delete policy."""
    return policy != "Delete"


def roles_owned_by(owner: RoleOwner, roles: Collection[str], status: ManagedRolesStatus | None) -> frozenset[str]:
    """Return the roles that the cluster's status still assigns to the owner. Unlisted roles count as released."""
    owners: Mapping[str, RoleOwner] = (status.role_owners if status else None) or {}
    return frozenset(role for role in roles if role in owners and owners[role].uid == owner.uid)


def unlisted_retention(last: Retention | None, uid: str, generation: int) -> Retention:
    """Return the retention record for a database that the spec no longer lists, given the claim's `last` record.

    The policy is Retain if a generation was missed, because it may have set Retain. It is also Retain if the resource
    with this UID was never observed to list the database.
    """
    if last is None or last.uid != uid or last.generation not in (None, generation - 1):
        return Retention(uid=uid, deletion_policy="Retain")
    return Retention(uid=uid, deletion_policy=last.deletion_policy)


def drop_database_statements(database: str, *, template: bool) -> Iterator[Sql]:
    """Yield the statements that drop a database and end its sessions. Run each separately, from another database."""
    name = identifier(database)
    if template:
        yield sql.sql("ALTER DATABASE {name} WITH IS_TEMPLATE false", name=name)
    yield sql.sql("DROP DATABASE {name} WITH (FORCE)", name=name)


def login_statement(role: str, *, allowed: bool) -> Sql:
    """Return the statement that allows or blocks new sessions of a role."""
    if allowed:
        return sql.sql("ALTER ROLE {role} WITH LOGIN", role=identifier(role))
    return sql.sql("ALTER ROLE {role} WITH NOLOGIN", role=identifier(role))


def remove_password_statement(role: str) -> Sql:
    """Return the statement after which no password is accepted for a role."""
    return sql.sql("ALTER ROLE {role} WITH PASSWORD NULL", role=identifier(role))


def build_verifier_query(role: str, transaction_id: int) -> Sql:
    """Build the query for the hash of a role's password. It has no row if the role changed after that transaction."""
    return sql.sql(
        "SELECT rolpassword FROM pg_catalog.pg_authid WHERE rolname = {role} AND xmin::text::bigint = {transaction}",
        role=sql.escape_string_literal(role),
        transaction=sql.number(transaction_id),
    )


# Before PostgreSQL 16, the grantor may have been dropped, and a membership has only one.
_MEMBERSHIPS_QUERY = """
SELECT format('REVOKE %s FROM %I %s CASCADE', roleid::regrole, {role}, 'GRANTED BY ' || quote_ident(grantor_name))
  FROM (SELECT roleid, g.rolname AS grantor_name, row_number() OVER (PARTITION BY roleid ORDER BY grantor) AS position
          FROM pg_auth_members LEFT JOIN pg_roles AS g ON g.oid = grantor
          WHERE member = (SELECT oid FROM pg_roles WHERE rolname = {role})) AS memberships
  WHERE position > 1 OR pg_get_userbyid(roleid) <> ALL ({kept})
"""


def revoke_memberships_statement(role: str, kept: Iterable[str]) -> Sql:
    """Return the statement that revokes a role's memberships, from every grantor, apart from one in each of `kept`.

    CloudNativePG revokes only the grants of the superuser, and never finishes while another grantor's remains.
    """
    query = sql.sql(_MEMBERSHIPS_QUERY, role=sql.escape_string_literal(role), kept=name_array(sorted(kept)))
    return run_generated_statements("revoke the undeclared memberships of a role", query)


def drop_role_statement(role: str) -> Sql:
    """Return the DROP ROLE statement. It fails while any object depends on the role."""
    return sql.sql("DROP ROLE {role}", role=identifier(role))


def terminate_sessions_statement(roles: Iterable[str]) -> Sql:
    """Return the statement that ends all sessions of these roles on the primary."""
    return sql.sql(
        "SELECT pg_catalog.pg_terminate_backend(pid, 1000) FROM pg_catalog.pg_stat_activity WHERE usename IN ({roles})",
        roles=sql.join(map(sql.escape_string_literal, sorted(roles)), ", "),
    )


def terminate_by_oid_statement(
    role_oids: Iterable[int] = (), database_oids: Iterable[int] = (), pairs: Iterable[str] = ()
) -> Sql:
    """Return the statement that ends sessions on one instance.

    It ends all sessions of these roles, even if they were dropped, and those in these databases that lack CONNECT.
    Each of the `pairs` has the OIDs of a role and of a database, as ROLE/DATABASE, and ends that role's sessions there.
    """
    return sql.sql(
        "SELECT pg_catalog.pg_terminate_backend(pid, 1000) FROM pg_catalog.pg_stat_activity "
        "WHERE usesysid = ANY (ARRAY[{roles}]::oid[]) OR usesysid || '/' || datid = ANY ({pairs}) "
        "OR datid = ANY (ARRAY[{databases}]::oid[]) "
        "AND NOT pg_catalog.has_database_privilege(usesysid, datid, 'CONNECT')",
        roles=sql.join(map(sql.number, role_oids), ", "),
        databases=sql.join(map(sql.number, database_oids), ", "),
        pairs=name_array(pairs),
    )


WAL_POSITION_QUERY: Sql = keywords("SELECT pg_catalog.pg_current_wal_insert_lsn()::text")
"""Returns a position in the primary's WAL that follows all commits so far."""


def build_replayed_query(wal_position: str) -> Sql:
    """Build the query for whether a standby has replayed the WAL up to a position, or has been promoted."""
    return sql.sql(
        "SELECT NOT pg_catalog.pg_is_in_recovery() OR pg_catalog.pg_last_wal_replay_lsn() >= {position}",
        position=sql.escape_string_literal(wal_position),
    )


TERMINATE_BLOCKING_SESSIONS: Sql = sql.sql(
    "SELECT pg_catalog.pg_terminate_backend(pid, 1000) FROM {sessions}", sessions=BLOCKING_SESSIONS
)
"""Terminates the sessions that CloudNativePG is waiting for."""

LOGIN_ROLES_QUERY: Sql = keywords(
    "SELECT rolname, rolpassword IS NOT NULL AS password FROM pg_catalog.pg_authid "
    "WHERE (rolcanlogin OR rolpassword IS NOT NULL) AND NOT pg_catalog.starts_with(rolname::text, 'pg_') "
    "ORDER BY rolname"
)
"""Returns the `LoginRole` columns."""

LOCK_ROLES: Sql = keywords("LOCK TABLE pg_catalog.pg_authid IN SHARE ROW EXCLUSIVE MODE")
"""First statement of a sweep. Once it waits for the lock, other role changes queue behind it. Logins continue."""

TERMINATE_BLOCKERS: Sql = keywords(
    "SELECT pg_catalog.pg_terminate_backend(pg_catalog.unnest(pg_catalog.pg_blocking_pids(pid))) "
    "FROM pg_catalog.pg_locks WHERE relation = 'pg_catalog.pg_authid'::regclass AND mode = 'ShareRowExclusiveLock'"
)
"""Runs concurrently with a sweep that waits for its lock.

Any role can change its own password and leave the transaction open. Terminating sessions beforehand would not help,
because the old password still works.
"""

TERMINATE_NOLOGIN_SESSIONS: Sql = keywords(
    "SELECT pg_catalog.pg_terminate_backend(pid, 1000) FROM pg_catalog.pg_stat_activity "
    "JOIN pg_catalog.pg_roles ON pg_roles.oid = usesysid WHERE NOT rolcanlogin"
)
"""Runs after a sweep, because the server briefly accepted the old passwords."""


@dataclass(frozen=True, slots=True)
class LoginRole:
    """A role that has LOGIN or a password."""

    role: str
    has_password: bool


def is_sweep_due(marker: CredentialSweep | None, uid: str) -> bool:
    """Return True if a restored Cluster, which has a marker, needs a sweep. A new UID means another restore."""
    return marker is not None and not (marker.completed and marker.cluster_uid == uid)


def completed_sweep(uid: str) -> CredentialSweep:
    """Return the status of a completed sweep of the CloudNativePG Cluster with this UID."""
    return CredentialSweep(completed=True, cluster_uid=uid)


def sweep_statements(roles: Iterable[LoginRole]) -> tuple[Sql, ...]:
    """Return the idempotent statements of a sweep, to be run in one transaction.

    The superuser is skipped, because CloudNativePG sets its password from its Secret.
    """
    return tuple(_iter_sweep_statements(roles))


def _iter_sweep_statements(roles: Iterable[LoginRole]) -> Iterator[Sql]:
    for each in roles:
        if each.role == SUPERUSER:
            continue
        if each.role not in CNPG_ROLES:
            yield sql.sql("ALTER ROLE {role} WITH NOLOGIN PASSWORD NULL", role=identifier(each.role))
        elif each.has_password:
            yield remove_password_statement(each.role)
