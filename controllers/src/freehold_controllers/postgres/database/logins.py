"""The steps that every role with a password goes through, whether a PostgresDatabase or a PostgresRole declares it.

The server must be reachable. The functions raise `ReconcileError` while a role is refused or not yet as requested.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from freehold.api.blocked import BlockedBy, Retry
from freehold.api.messages import field_error
from freehold.audit.write_tag import WriteCause
from freehold.kube.objects import Object
from freehold.postgres.api.database import ROLE_CLASS
from freehold.postgres.api.roles import RoleAttributes
from freehold.postgres.cnpg.reserved_roles import reservation_denial
from freehold.postgres.cnpg.roles import WAITING_FOR_CNPG, role_readiness
from freehold.postgres.sql.catalog import SERVER, CatalogObjects, OwnershipState
from freehold.postgres.sql.statements import (
    remove_password_statement,
    revoke_memberships_statement,
    terminate_sessions_statement,
)
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.database.cluster_context import ReachableServer
from freehold_controllers.postgres.database.dependent import Dependent
from freehold_controllers.postgres.database.sessions import (
    disable_active_roles,
    disable_roles,
    end_sessions,
    record_for_standbys,
    with_members,
)

UNOWNED_REASONS = {
    OwnershipState.FOREIGN: ("ResourceAlreadyExists", "already exists and is not managed by this resource"),
    OwnershipState.REPLACED: ("Replaced", "was dropped and recreated outside Freehold"),
}
"""The reason and the problem for each state of an object that exists and is not ours."""

_LAST_VERSION_WITH_SELF_GRANTS = 14
"""Up to this version of PostgreSQL, each login can grant its own role to any other."""

_CHECK_INTERVAL_SECONDS = 10
"""Minimum time between two requests for CloudNativePG to check its roles."""


def require_unlisted(resource: Dependent[Any], role: str, secret: str) -> None:
    """Reject a role that another user has listed in the CloudNativePG Cluster. It is never adopted."""
    server = resource.cluster.server()
    is_ours = resource.owns_role(role) or role in server.status.before.role_owners
    if not is_ours and server.cnpg.listed_secret(role) not in (None, secret):
        remedy = "choose another name, or remove that entry from its spec.managed.roles, which keeps the role"
        raise ReconcileError("OwnershipConflict", f"role {role} is already listed in {server.cnpg.live.key}; {remedy}")


def require_unreserved(resource: Dependent[Any], role: str, field: str) -> None:
    """Reject a new role that the clients of another namespace could use through a pooler."""
    cluster = resource.cluster
    if resource.claims.ownership_state((ROLE_CLASS, role)) is OwnershipState.ABSENT and (
        denial := reservation_denial(cluster.server().status.before, cluster.key, resource.owner.namespace, role)
    ):
        raise ReconcileError.retrying("RoleNameReserved", field_error(field, denial))


async def enforce_role_list(resource: Dependent[Any]) -> None:
    """Take from the resource's roles with SQL what CloudNativePG would take only later, or not at all."""
    server = resource.cluster.server()
    tag = resource.write_tag
    owned = [role for role in resource.held_roles if resource.owns_role(role)]
    await disable_active_roles(server, [role for role in owned if role in resource.disabled_roles], tag)
    for role in filter(server.cnpg.is_present, owned):
        observed = server.observed[ROLE_CLASS, role]
        if observed.has_password and not resource.role_limits(role).has_password:
            await server.primary.execute([remove_password_statement(role)], tag)
        kept = server.cnpg.listed_attributes(role).in_roles
        if len(observed.in_roles) > len(kept.intersection(observed.in_roles)) and not resource.paused:
            await _revoke_memberships(resource, role, kept, owned)


async def _revoke_memberships(resource: Dependent[Any], role: str, kept: frozenset[str], owned: list[str]) -> None:
    """Revoke the role's other memberships. Disconnect it and its members, because a session keeps one after SET ROLE.

    `track_members` and `end_revoked_sessions` do that for a membership in one of the `owned` roles. The sessions also
    end before the commit, because a crash after it would leave no record that they must.
    """
    server = resource.cluster.server()
    tag = resource.write_tag
    revoke = revoke_memberships_statement(role, kept)
    revoked = set(server.observed[ROLE_CLASS, role].in_roles).difference(kept, owned)
    if all(_may_grant_itself(server, parent) for parent in revoked):
        await server.primary.execute([revoke], tag)
        return
    members = with_members(server, {role}, owned)
    await record_for_standbys(server, roles=members)
    await server.primary.execute([revoke, terminate_sessions_statement(members)], tag)
    await end_sessions(server, members, tag)


def _may_grant_itself(server: ReachableServer, role: str) -> bool:
    """Return True if a tenant could make a neighbor a member of the role, in order to have it disconnected."""
    if server.observed[SERVER].major_version > _LAST_VERSION_WITH_SELF_GRANTS:
        return False
    observed = server.observed.get((ROLE_CLASS, role))
    return observed is None or observed.can_connect or role in server.status.current.role_owners


async def require_ready(resource: Dependent[Any], secrets: Mapping[str, Object]) -> None:
    """Wait until each role is ours and has the password of its Secret, unless a lock-out withholds that."""
    server = resource.cluster.server()
    pending = [
        role
        for role, secret in secrets.items()
        if resource.role_limits(role).has_password
        and not (resource.owns_role(role) and server.cnpg.is_role_applied(role, secret))
    ]
    if not pending:
        return
    for role in pending:
        if failure := resource.claims.recent_failure((ROLE_CLASS, role)):
            raise ReconcileError.retrying("RoleReconcileFailed", f"{role}: {failure}")
    if any(server.cnpg.is_role_idle(role, secrets[role]) for role in pending):
        await _request_role_check(resource)
    readiness = role_readiness(resource.role_owner, pending, server.status.current.managed_roles_status)
    message = f"CloudNativePG is setting the password of {', '.join(pending)}" if readiness.ready else readiness.message
    reason = WAITING_FOR_CNPG if readiness.ready else readiness.reason
    raise server.roles_error or ReconcileError(
        reason,
        message,
        by=BlockedBy.PROGRESS if reason == WAITING_FOR_CNPG else BlockedBy.FAILURE,
        retry=Retry.BACKOFF,
    )


async def disconnect(resource: Dependent[Any], roles: Iterable[str]) -> dict[str, int]:
    """End the sessions of roles after a change of their passwords, and return the changes to pass to `restore`.

    A session may have set its own password at a moment when CloudNativePG takes that for its own change. So the roles
    lose LOGIN, and CloudNativePG sets the password again once no session is left.
    """
    owned = list(filter(resource.owns_role, roles))
    if not owned:
        return {}
    server = resource.cluster.server()
    await resource.forget_applied(owned)
    await disable_roles(server, owned, resource.write_tag.with_cause(WriteCause.DRIFT))
    return _last_changes(owned, await server.primary.observe())


def _last_changes(names: Iterable[str], observed: CatalogObjects) -> dict[str, int]:
    """Return the ID of the transaction that last changed each of the roles."""
    return {role: each.transaction_id for role in names if (each := observed.get((ROLE_CLASS, role)))}


async def restore(resource: Dependent[Any], changed: Mapping[str, int]) -> None:
    """Have CloudNativePG undo the changes of roles, given by their transactions, and wait for it."""
    if changed:
        await resource.cluster.server().cnpg.request_role_check(str(max(changed.values())))
        message = f"restoring the password and attributes of {', '.join(changed)}"
        raise ReconcileError.waiting("DriftDetected", message, retry=Retry.BACKOFF)


async def require_unchanged(resource: Dependent[Any], requested: Mapping[str, RoleAttributes]) -> None:
    """Wait until CloudNativePG has made the last change of each role, and it has exactly the requested attributes."""
    server = resource.cluster.server()
    owned = list(filter(resource.owns_role, requested))
    changes = _last_changes(owned, server.observed)
    await restore(resource, {role: last for role, last in changes.items() if server.cnpg.is_role_changed(role, last)})
    if different := [role for role in owned if server.observed[ROLE_CLASS, role].attributes != requested[role]]:
        await _request_role_check(resource)
        message = f"CloudNativePG is setting the attributes and memberships of {', '.join(different)}"
        raise server.roles_error or ReconcileError.waiting(WAITING_FOR_CNPG, message, retry=Retry.BACKOFF)


async def _request_role_check(resource: Dependent[Any]) -> None:
    """Make CloudNativePG check its roles again. A change of memberships has no transaction ID to use as the token."""
    period = int(resource.cluster.deps.now.timestamp()) // _CHECK_INTERVAL_SECONDS
    await resource.cluster.server().cnpg.request_role_check(str(period * _CHECK_INTERVAL_SECONDS))
