"""Give a PostgresRole its access, and take it away, through the memberships of its access role.

Freehold sends these statements itself, so access ends without CloudNativePG. The server must be reachable.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from freehold.postgres.api.database import ROLE_CLASS
from freehold.postgres.sql import access_roles
from freehold.postgres.sql.access_roles import MONITOR_ROLE
from freehold.postgres.sql.statements import revoke_memberships_statement, terminate_sessions_statement
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.database.lockouts import record_applied
from freehold_controllers.postgres.database.sessions import end_sessions, end_sessions_in_databases, record_for_standbys
from freehold_controllers.postgres.role.context import RoleResource


def _granted_roles(resource: RoleResource) -> set[str]:
    """Return the roles whose privileges the role is to have."""
    roles = {verdict.role for verdict in resource.verdicts().values() if verdict.role}
    if resource.may_have("monitor") and MONITOR_ROLE not in resource.role_limits(resource.name).memberships:
        roles.add(MONITOR_ROLE)
    return roles


async def revoke_ended_access(resource: RoleResource) -> None:
    """Revoke the memberships that the role is not to have, and end its sessions in their databases.

    A reader who is to become a writer keeps the read-only role until `grant_access`, which a pause holds back.
    """
    observed = resource.observed_access_role
    if observed is None:
        return
    kept = _granted_roles(resource)
    missing = kept.difference(observed.in_roles)
    for offer in resource.offers.values():
        if offer.applied.get("Write") in missing and offer.applied.get("Read") == offer.entry.ro_role:
            kept.add(offer.applied.get("Read", ""))
    await _revoke_all_but(resource, kept.intersection(observed.in_roles), disconnect=True)


async def _revoke_all_but(resource: RoleResource, kept: Collection[str], *, disconnect: bool) -> None:
    server = resource.cluster.server()
    held = server.observed[ROLE_CLASS, resource.access_role].in_roles
    if len(held) == len(kept):
        return
    revoked = set(held).difference(kept)
    pairs = []
    if disconnect and resource.owns_role(resource.name):
        login = server.observed[resource.key].oid
        databases = (row for row in server.observed.values() if not revoked.isdisjoint(row.connect_grantees))
        pairs = [f"{login}/{database.oid}" for database in databases]
    _record_memberships(resource, kept)
    await resource.status.checkpoint()
    await record_for_standbys(server, pairs=pairs)
    await server.primary.execute([revoke_memberships_statement(resource.access_role, kept)], resource.write_tag)
    await end_sessions_in_databases(server, pairs, resource.write_tag)


def _record_memberships(resource: RoleResource, roles: Collection[str]) -> None:
    """Record our own change of the access role, so that it is no lock-out and a later one by hand is."""
    server = resource.cluster.server()
    key = (ROLE_CLASS, resource.access_role)
    server.observed = {**server.observed, key: replace(server.observed[key], in_roles=sorted(roles))}
    record_applied(resource, resource.key)


async def revoke_replication(resource: RoleResource) -> None:
    """Take REPLICATION from a role that is not to have it, and end its sessions, which would go on streaming."""
    server = resource.cluster.server()
    name = resource.name
    if (
        resource.owns_role(name)
        and server.observed[resource.key].replication
        and not resource.role_limits(name).may_replicate
    ):
        await record_for_standbys(server, roles=[name])
        statements = [terminate_sessions_statement([name]), access_roles.revoke_replication_statement(name)]
        await server.primary.execute(statements, resource.write_tag)
        await end_sessions(server, [name], resource.write_tag)


async def ensure_access_role(resource: RoleResource) -> None:
    """Create the access role or update its marker. Raise `ReconcileError` if a role of that name is not ours."""
    server = resource.cluster.server()
    name = resource.access_role
    login_oid = server.observed[resource.key].oid if resource.owns_role(resource.name) else None
    marker = access_roles.marker(resource.resource.key, login_oid)
    comment = access_roles.comment_statement(name, marker)
    if observed := resource.observed_access_role:
        await server.primary.execute([] if observed.comment == marker else [comment], resource.write_tag)
    elif (ROLE_CLASS, name) in server.observed:
        message = f"role {name} already exists and is not managed by this resource"
        raise ReconcileError.retrying("ResourceAlreadyExists", message, remedy="drop it, or choose another name")
    elif name not in resource.role_limits(resource.name).memberships:
        await server.primary.execute([access_roles.create_statement(name), comment], resource.write_tag)


async def grant_access(resource: RoleResource) -> None:
    """Grant the memberships that the role lacks, once its login is provably ours."""
    observed = resource.observed_access_role
    if observed is None or not resource.owns_role(resource.name):
        return
    granted = _granted_roles(resource)
    if missing := sorted(granted.difference(observed.in_roles)):
        grants = [access_roles.grant_statement(parent, resource.access_role) for parent in missing]
        await resource.cluster.server().primary.execute(grants, resource.write_tag)
        _record_memberships(resource, [*observed.in_roles, *missing])
        await _revoke_all_but(resource, granted, disconnect=False)
