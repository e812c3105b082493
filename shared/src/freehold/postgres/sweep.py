from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from freehold import sql
from freehold.postgres.cluster_status import CredentialSweep
from freehold.postgres.credentials import SUPERUSER
from freehold.sql import Sql, identifier, keywords

CNPG_ROLES = frozenset({"streaming_replica", "cnpg_pooler_pgbouncer", "cnpg_metrics_exporter"})
"""CloudNativePG's own roles, which log in without a password."""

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
    """Return True if a cluster needs a credential sweep.

    Args:
        marker: Sweep status, or None if the cluster was not restored.
        uid: UID of the CloudNativePG Cluster. A recreated Cluster restores the roles again.
    """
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
            yield sql.sql("ALTER ROLE {role} WITH PASSWORD NULL", role=identifier(each.role))
