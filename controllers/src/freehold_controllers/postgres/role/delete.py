"""Drop the role of a deleted PostgresRole. It has already lost LOGIN, its sessions and its memberships.

Its objects never go to another role, because a view or function would then run with that role's privileges.
"""

from __future__ import annotations

from freehold.api.blocked import Retry
from freehold.postgres.api.common import list_first
from freehold.postgres.api.database import DATABASE_CLASS
from freehold.postgres.sql.access_roles import revoke_privileges_statement
from freehold.postgres.sql.owned_objects import build_dependencies_query, build_owned_objects_query
from freehold.postgres.sql.privileges import MAINTENANCE_DATABASE
from freehold.postgres.sql.statements import roles_owned_by
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.database import lifecycle
from freehold_controllers.postgres.database.delete import drop_role
from freehold_controllers.postgres.database.secrets import remove_secrets
from freehold_controllers.postgres.database.sessions import disable_active_roles
from freehold_controllers.postgres.role.context import RoleResource


def _must_drop(resource: RoleResource) -> bool:
    is_kept = resource.left_behind or resource.cluster.data_gone
    return not is_kept and resource.key in resource.claims.held


async def prepare_removal(resource: RoleResource) -> None:
    """Revoke the role's other privileges, and request its drop. Raise `ReconcileError` while it owns an object."""
    if not _must_drop(resource):
        return
    server = resource.cluster.state
    if isinstance(server, ReconcileError):
        if not resource.claims.may_own_object(resource.key):
            return
        raise ReconcileError("DeleteBlocked", f"the role cannot be dropped now: {server}", retry=server.retry)
    roles = [resource.name] if resource.owns_role(resource.name) else []
    # The temporary tables of a session would count as its objects.
    await disable_active_roles(server, roles, resource.write_tag)
    if resource.observed_access_role:
        roles.append(resource.access_role)
    places = {row[0]: row[1] for row in await server.primary.query(build_dependencies_query(roles))}
    if owned := [await _describe_objects(resource, roles, name) for name, owns in places.items() if owns]:
        raise ReconcileError.retrying(
            "RoleCleanupBlocked",
            f"role {resource.name} cannot log in, but is not dropped, because it owns {'; '.join(owned)}",
            remedy="as the superuser, drop these objects, or review them and give them another owner",
        )
    for name in places:
        statement = revoke_privileges_statement(roles)
        await server.primary.execute([statement], resource.write_tag, name or MAINTENANCE_DATABASE)
    await resource.claims.set_drop_intent(resource.key, drop=True)
    resource.dropping = True


async def _describe_objects(resource: RoleResource, roles: list[str], database: str) -> str:
    server = resource.cluster.server()
    if database and not server.observed[DATABASE_CLASS, database].can_connect:
        return f"objects in database {database}"
    rows = await server.primary.query(build_owned_objects_query(roles), database or MAINTENANCE_DATABASE)
    objects = list_first([description for (description,) in rows])
    return f"{objects} in database {database}" if database else objects


async def finish_removal(resource: RoleResource) -> None:
    """Drop the access role once the login is gone, and then remove the Secrets and the claim."""
    if resource.dropping:
        server = resource.cluster.server()
        roles_status = server.status.current.managed_roles_status
        is_owned = resource.owns_role(resource.name)
        if is_owned and roles_status and resource.name in (roles_status.failed or ()):
            await drop_role(server, resource.name, resource.write_tag)
        if is_owned or roles_owned_by(resource.role_owner, [resource.name], roles_status):
            message = f"dropping role {resource.name}"
            raise server.roles_error or ReconcileError.waiting("Deleting", message, retry=Retry.BACKOFF)
        if resource.observed_access_role:
            await drop_role(server, resource.access_role, resource.write_tag)
    await remove_secrets(resource, resource.names, retained=resource.left_behind)
    if resource.dropping:
        await resource.claims.release([resource.key])
    await lifecycle.hand_over_claims(resource)
    resource.removed = True
