"""Remove a database, or roles that it no longer declares.

The roles lose LOGIN and their sessions first, because any later step can be blocked. The database is dropped next,
because its roles own it. The roles follow, then the Secrets and ConfigMap, then the claims. Objects without proof of
ownership are kept. Functions raise `ReconcileError` while a removal is blocked or still in progress.
"""

from __future__ import annotations

from collections.abc import Collection

from freehold.api.blocked import Retry
from freehold.audit.write_tag import WriteTag
from freehold.base.sql import identifier
from freehold.postgres.api.common import list_first
from freehold.postgres.api.database import ROLE_CLASS, DatabaseDefinition, RoleStatus
from freehold.postgres.sql import privileges, statements
from freehold.postgres.sql.catalog import OwnershipState
from freehold.postgres.sql.owned_objects import build_dependencies_query
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.database import access, proofs, secrets
from freehold_controllers.postgres.database.cluster_context import ReachableServer
from freehold_controllers.postgres.database.context import CLEANED_UP, DatabaseContext
from freehold_controllers.postgres.database.roles import definer_objects, former_standard_roles
from freehold_controllers.postgres.database.sessions import disable_active_roles, record_for_standbys


def removed_roles(database: DatabaseContext) -> list[str]:
    """Return the roles of ours that are going to be dropped. The server must be reachable."""
    roles = [each for each in _undeclared_roles(database) if database.owns_role(each)]
    if database.entry is not None:
        return roles
    if _is_retained(database):
        return []
    # A replacement database may still need the roles.
    replaced = (
        database.observed is not None and database.claims.ownership_state(database.key) is not OwnershipState.OWNED
    )
    return [each for each in roles if not (replaced and database.roles[each].exists)]


async def disable_removed_roles(database: DatabaseContext) -> None:
    """Take LOGIN from the `removed_roles` and terminate their sessions in all databases. Runs before the role sync."""
    roles = removed_roles(database)
    await database.parent.forget_applied(roles)
    await disable_active_roles(database.cluster.server(), roles, database.write_tag)
    await access.revoke_maintenance_access(database, roles)


async def prepare_removal(database: DatabaseContext) -> None:
    """Drop an undeclared database and request that its roles be dropped, or retain both. Runs before the role sync."""
    cluster = database.cluster
    moved = _mark_moved_roles(database, database.roles)
    should_drop = not (_is_retained(database) or cluster.data_gone) and any(
        map(database.claims.may_own_object, database.catalog_keys)
    )
    if isinstance(cluster.state, ReconcileError):
        if should_drop:
            message = f"it cannot be dropped now: {cluster.state}; to keep it instead, set deletionPolicy to Retain"
            raise ReconcileError("DeleteBlocked", message, retry=cluster.state.retry)
    else:
        await proofs.resolve_ownership(database)
    if await cluster.cnpg_databases.delete_if_owned(database.names, database.owner) and should_drop:
        raise ReconcileError.waiting(
            "Deleting", "waiting for the provisioner to release it, so that it is not recreated", retry=Retry.ON_EVENT
        )
    if should_drop and await _drop_database(database):
        database.request_roles(without=moved)
        _request_role_drop(database, database.roles)
    else:
        if not isinstance(cluster.state, ReconcileError) and not database.parent.namespace_denied:
            await _enable_retained_roles(database)
        database.update_status(roles=None)


async def _enable_retained_roles(database: DatabaseContext) -> None:
    """Give LOGIN back to the roles of a database that is retained after its drop was blocked."""
    server = database.cluster.server()
    roles = [each for each in _undeclared_roles(database) if database.roles[each].exists and database.owns_role(each)]
    roles = [role for role in roles if database.parent.role_limits(role).may_log_in]
    # CloudNativePG would take LOGIN away again while the role list says so.
    if any(server.cnpg.is_login_disabled(each) and database.roles[each].secret_ref for each in roles):
        raise ReconcileError.waiting("Deleting", "enabling the roles of the retained database", retry=Retry.BACKOFF)
    listed = (each for each in roles if server.cnpg.listed_secret(each))
    disabled = (each for each in listed if not server.observed[ROLE_CLASS, each].can_connect)
    logins = [statements.login_statement(each, allowed=True) for each in disabled]
    await server.primary.execute(logins, database.write_tag)


async def finish_removal(database: DatabaseContext) -> None:
    """Delete or retain the Secrets, ConfigMap and claims once the roles are gone. Runs after the role sync."""
    await _release_dropped_roles(database, database.roles)
    _keep_if_unclaimed(database)
    retained = _is_retained(database)
    await secrets.remove_connection_objects(database, retained=retained)
    if not retained:
        await database.claims.release([database.key])
    elif not database.parent.resource.deleting and database.key in database.claims.held:
        database.record_event("Retained", "it was removed from the spec and is retained with its roles and Secrets")
    elif database.claims.record(database.key).proof and not database.cluster.data_gone:
        remedy = "to drop it, apply the resource with deletionPolicy Delete and delete it again"
        database.record_event("Retained", f"it is retained with its roles and Secrets; {remedy}")
    database.removed = True


def _keep_if_unclaimed(database: DatabaseContext) -> None:
    """Warn if a database that was in use has no proof of ownership, and retain its Secrets with it."""
    cluster = database.cluster
    if cluster.data_gone or database.status.config_map_ref is None or database.claims.record(database.key).proof:
        return
    if isinstance(cluster.state, ReconcileError) or database.observed is not None:
        database.update_status(deletion_policy="Retain")
        message = (
            "no claim proves its ownership, so it is kept and its roles may still log in; to drop it, apply it with "
            "adoptionPolicy adopt and deletionPolicy Delete, and delete it again"
        )
        database.record_event("ClaimMissing", message, type_="Warning")


async def retire_roles(database: DatabaseContext, entry: DatabaseDefinition) -> None:
    """Request the removal of undeclared roles, whose objects go to the database owner. Runs before the role sync."""
    for role in sorted(database.roles.keys() - entry.role_fields.values()):
        with database.step(CLEANED_UP):
            await _retire_role(database, entry, role)
    for role in former_standard_roles(database, entry):
        if not await _evict_role(database, entry, role):
            message = f"role {role} will lose its former privileges when it owns no database and its successor exists"
            raise ReconcileError.waiting("Deleting", message, retry=Retry.BACKOFF)
        database.request_roles(database.roles[role].model_copy(update={"additional": True, "former_owner": None}))


async def _retire_role(database: DatabaseContext, entry: DatabaseDefinition, role: str) -> None:
    if _mark_moved_roles(database, [role]):
        if await _evict_role(database, entry, role):
            database.request_roles(without=[role])
    elif database.roles[role].exists and await _evict_role(database, entry, role):
        _request_role_drop(database, [role])


async def delete_unused_secret(database: DatabaseContext, entry: DatabaseDefinition) -> None:
    """Delete the unused Secrets once the retired roles are gone. Runs after the role sync."""
    await _release_dropped_roles(database, _undeclared_roles(database))
    await secrets.remove_unused_secrets(database.parent, database.names, entry.role_secrets)
    if entry.ro_role is None:
        database.update_status(ro_user_secret_ref=None)


def _is_retained(database: DatabaseContext) -> bool:
    return statements.should_retain(database.status.deletion_policy)


def _undeclared_roles(database: DatabaseContext) -> list[str]:
    return sorted(database.roles.keys() - database.parent.desired_roles)


def _mark_moved_roles(database: DatabaseContext, roles: Collection[str]) -> set[str]:
    """Mark and return the former roles that another database of the resource now declares.

    They stay in this database's status while they have privileges here. Only the other database requests them.
    """
    moved = database.parent.desired_roles.intersection(roles)
    for role in moved:
        database.request_roles(RoleStatus(name=role, exists=True, former_owner=database.roles[role].former_owner))
    return moved


def _request_role_drop(database: DatabaseContext, roles: Collection[str]) -> None:
    database.request_roles(*(database.roles[each].model_copy(update={"exists": False}) for each in roles))


async def _evict_role(database: DatabaseContext, entry: DatabaseDefinition, role: str) -> bool:
    """Remove a role's objects and privileges from a database. Return False if that is not possible yet."""
    server = database.cluster.server()
    if database.observed is None or not database.owns_role(role):
        return True
    # Until its memberships are revoked and the sessions have ended, a role can connect and create objects.
    if database.status.revoking:
        return False
    # REASSIGN OWNED also transfers databases, including foreign ones.
    if not database.owns_role(entry.admin_role) or any(each.owner == role for each in server.observed.values()):
        return False
    declared = access.declared_access(database, entry)
    catalog = await access.read_catalog(server.primary, declared)
    # A renamed role gets the privileges of its predecessor, which must keep them until that role exists.
    successors = declared.successors(catalog) if role in declared.replaced_roles else []
    if not all(map(database.owns_role, successors)):
        return False
    # A role that stays would get CONNECT again, and lose its sessions at each attempt.
    if role in entry.role_fields.values():
        await _require_movable_objects(database, entry, role)
    tag = database.write_tag
    await database.parent.forget_applied([role])
    await record_for_standbys(server, databases=[entry.name])
    await server.primary.execute([privileges.revoke_connect_statement(role, entry.name)], tag, entry.name)
    await server.primary.execute([privileges.TERMINATE_UNAUTHORIZED_SESSIONS], tag, entry.name)
    await _require_movable_objects(database, entry, role)
    handover = declared.handover_statements(catalog, successors)
    is_renamed = declared.was_read_write(role, catalog) and database.owns_role(entry.rw_role)
    cleanup = privileges.role_cleanup_statements(role, entry.admin_role, entry.rw_role if is_renamed else None)
    await server.primary.execute([*handover, *cleanup], tag, entry.name)
    return True


async def _require_movable_objects(database: DatabaseContext, entry: DatabaseDefinition, role: str) -> None:
    if objects := (await definer_objects(database, [role])).get(role):
        raise ReconcileError.retrying(
            "RoleCleanupBlocked",
            f"role {role} owns {objects}, which would run with the privileges of {entry.admin_role}",
            remedy=f"as the superuser, drop them, or review them and make {entry.admin_role} their owner",
        )


async def _drop_database(database: DatabaseContext) -> bool:
    """Drop the database if we own it. Return True if its roles should be dropped too."""
    server, claims = database.cluster.server(), database.claims
    if claims.ownership_state(database.key) is OwnershipState.OWNED:
        if conflict := database.cluster.cnpg_databases.find_conflict(database.names, database.owner):
            raise ReconcileError(
                "DeleteBlocked",
                f"it is also managed by {conflict}",
                remedy="delete that resource, or set deletionPolicy to Retain",
            )
        await claims.set_drop_intent(database.key, drop=True)
        # DROP takes a name, not an OID, so observe again immediately before the statement.
        observed = (await server.primary.observe()).get(database.key)
        if observed is None or observed != database.observed:
            raise ReconcileError.waiting("Deleting", "it changed during the reconcile; retrying", retry=Retry.BACKOFF)
        for statement in statements.drop_database_statements(database.status.name, template=observed.template):
            await server.primary.execute([statement], database.write_tag)
        database.record_event("Dropped", "it was dropped")
    elif database.observed and database.observed.owner in database.roles:
        # A replacement database, perhaps restored from a dump, still needs the roles and Secrets.
        database.update_status(deletion_policy="Retain")
        return False
    return True


async def _release_dropped_roles(database: DatabaseContext, roles: Collection[str]) -> None:
    """Release the claims and requests of roles that the cluster no longer has as ours. Raise if any remain."""
    if not roles:
        return
    server = database.cluster.server()
    roles_status = server.status.current.managed_roles_status
    remaining = statements.roles_owned_by(database.parent.role_owner, roles, roles_status) | {
        each for each in roles if database.owns_role(each)
    }
    await database.claims.release([(ROLE_CLASS, each) for each in roles if each not in remaining])
    database.request_roles(without=set(roles) - remaining)
    for role in sorted(remaining):
        if database.roles[role].exists:
            raise ReconcileError.waiting(
                "Deleting",
                f"role {role} will be dropped when it owns no database and this database has its new roles",
                retry=Retry.ON_EVENT,
            )
        if roles_status and role in (roles_status.failed or ()) and database.owns_role(role):
            # CloudNativePG retries only when the Cluster changes, not when the dependent objects are gone.
            await drop_role(server, role, database.write_tag)
    if remaining:
        raise server.roles_error or ReconcileError.waiting(
            "Deleting", f"dropping roles: {', '.join(sorted(remaining))}", retry=Retry.BACKOFF
        )


async def drop_role(server: ReachableServer, role: str, tag: WriteTag) -> None:
    """Drop a role. Raise `ReconcileError` with the names of the databases in which something depends on it."""
    if rows := await server.primary.query(build_dependencies_query([role])):
        places = list_first([f"database {name}" if name else "the server" for name, _owns in rows])
        raise ReconcileError.retrying(
            "RoleCleanupBlocked",
            f"cannot drop role {role}, because it has objects or privileges in {places}",
            remedy=f"as the superuser, drop or reassign its objects there, and run `DROP OWNED BY {identifier(role)}`",
        )
    await server.primary.execute([statements.drop_role_statement(role)], tag)
