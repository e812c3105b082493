"""Read and correct the privileges of a database, and of the databases that every server has.

The same read returns the database's schemas and extensions, for drift detection. This module also ends the sessions
that keep CloudNativePG from changing passwords and memberships.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import replace

from freehold.api.notices import UNDECLARED_ACCESS
from freehold.audit.write_tag import WriteCause, WriteTag
from freehold.base.sql import Sql, identifier
from freehold.postgres.api.cluster import cluster_identity
from freehold.postgres.api.common import SUPERUSER, list_first
from freehold.postgres.api.database import DATABASE_CLASS, ROLE_CLASS, DatabaseDefinition
from freehold.postgres.sql.catalog import (
    REPLICA_ROLE,
    Catalog,
    PrivilegeRow,
    build_privileges_query,
    postgres_record,
)
from freehold.postgres.sql.logins import DeclaredLogins
from freehold.postgres.sql.object_grants import summarize_statements
from freehold.postgres.sql.privileges import (
    MAINTENANCE_DATABASE,
    SYSTEM_DATABASES,
    TERMINATE_UNAUTHORIZED_SESSIONS,
    DatabaseAccess,
    SystemDatabaseAccess,
    access_of_others,
    grant_connect_statement,
    public_can_connect,
    revoke_connect_statement,
)
from freehold.postgres.sql.statements import TERMINATE_BLOCKING_SESSIONS
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.claims import translate_unreadable_claims
from freehold_controllers.postgres.database.cluster_context import ClusterContext, PrimaryClient, ReachableServer
from freehold_controllers.postgres.database.context import DatabaseContext
from freehold_controllers.postgres.database.roles import former_standard_roles, requested_attributes
from freehold_controllers.postgres.database.sessions import record_for_standbys

_MAX_LISTED_LOGINS = 15
"""Limit for one database, so that the notices of ten fit in the message of a condition."""


async def restrict_system_databases(cluster: ClusterContext) -> None:
    """Revoke the access of PUBLIC to postgres and template1.

    If that fails, the server counts as unreachable, so that no role is created.
    """
    server = cluster.state
    if not isinstance(server, ReachableServer) or cluster.paused:
        return
    # The access is first revoked before any role is created.
    tag = server.write_tag(WriteCause.DRIFT if server.status.before.managed_roles_status else WriteCause.SPEC_CHANGE)
    try:
        with translate_unreadable_claims():
            clients = await _clients_of_adopted_cluster(cluster)
        for name in SYSTEM_DATABASES:
            observed = server.observed.get((DATABASE_CLASS, name))
            if observed is not None and observed.can_connect:
                await correct_privileges(server, SystemDatabaseAccess(name, clients), tag)
        if clients:
            # A role that is adopted in this reconcile must lose its new grant before it gets a tenant's password.
            server.observed = await server.primary.observe()
    except ReconcileError as error:
        cluster.state = error


async def _clients_of_adopted_cluster(cluster: ClusterContext) -> tuple[str, ...]:
    """Return the unmanaged login roles of an adopted cluster whose system databases were never restricted.

    Monitoring agents log in to postgres through PUBLIC, and would be locked out. The first restriction also grants
    CONNECT to `REPLICA_ROLE`, and precedes the first managed role. That grant alone does not show that it has happened,
    because CloudNativePG 1.31 makes it too.
    """
    server = cluster.server()
    replica = server.observed.get((ROLE_CLASS, REPLICA_ROLE))
    if replica is None or (replica.has_maintenance_access and server.status.current.role_owners):
        return ()
    claim = await cluster.deps.store.read(cluster_identity(cluster.key.namespace, cluster.key.name).hash)
    proof = postgres_record(claim.spec if claim else None).proof
    if proof is not None and proof.origin == "created":
        return ()
    logins = {name for (class_, name), role in server.observed.items() if class_ == ROLE_CLASS and role.can_connect}
    return tuple(sorted(logins - {SUPERUSER, *server.status.current.role_owners}))


async def grant_maintenance_access(database: DatabaseContext, roles: Iterable[str]) -> None:
    """Grant CONNECT on postgres to those of our roles that have CREATEDB. createdb and Django's tests log in there."""
    server = database.cluster.server()
    statements = [
        grant_connect_statement(role, MAINTENANCE_DATABASE)
        for role in roles
        if requested_attributes(database.parent, role).createdb
        and not server.observed[ROLE_CLASS, role].has_maintenance_access
    ]
    await server.primary.execute(statements, database.write_tag)


async def revoke_maintenance_access(database: DatabaseContext, roles: Iterable[str]) -> None:
    """Revoke CONNECT on postgres from those of our roles that are not to have CREATEDB, and end their sessions there.

    The grant would also block the drop of a role.
    """
    server = database.cluster.server()
    statements = [
        revoke_connect_statement(role, MAINTENANCE_DATABASE)
        for role in filter(database.owns_role, roles)
        if server.observed[ROLE_CLASS, role].has_maintenance_access
        and not requested_attributes(database.parent, role).createdb
    ]
    if statements:
        await record_for_standbys(server, databases=[MAINTENANCE_DATABASE])
        await server.primary.execute(statements, database.write_tag)
        await server.primary.execute([TERMINATE_UNAUTHORIZED_SESSIONS], database.write_tag)


async def end_blocking_sessions(cluster: ClusterContext) -> None:
    """Terminate the sessions that block CloudNativePG. After a failure, the next reconcile finds them again."""
    server = cluster.state
    if not isinstance(server, ReachableServer) or cluster.paused:
        return
    if any(each.has_blocking_sessions for each in server.observed.values()):
        with suppress(ReconcileError):
            await server.primary.execute([TERMINATE_BLOCKING_SESSIONS], server.write_tag(WriteCause.DRIFT))


def declared_access(database: DatabaseContext, entry: DatabaseDefinition) -> DatabaseAccess:
    """Return the access that the roles of an owned database must have."""
    proof = database.claims.record(database.key).proof
    undeclared = database.roles.keys() - entry.role_fields.values()
    former_roles = [*filter(database.owns_role, undeclared), *former_standard_roles(database, entry)]
    access = DatabaseAccess.from_entry(
        entry,
        former_roles=former_roles,
        replaced_roles=[role for role in former_roles if not database.roles[role].additional],
        adopted=proof is None or proof.origin == "adopted",
    )
    limits = {role: database.parent.role_limits(role) for role in entry.role_fields.values()}
    return replace(
        access,
        locked_out=frozenset(role for role, limit in limits.items() if entry.name in limit.databases),
        dropped=frozenset(role for role, limit in limits.items() if limit.dropped and not database.owns_role(role)),
    )


async def read_catalog(primary: PrimaryClient, access: DatabaseAccess | SystemDatabaseAccess) -> Catalog:
    """Read the privileges, schemas and extensions of a database."""
    rows = await primary.query(build_privileges_query(access.schemas), access.database)
    return Catalog(PrivilegeRow(*row) for row in rows)


async def correct_privileges(
    server: ReachableServer, access: DatabaseAccess | SystemDatabaseAccess, tag: WriteTag
) -> tuple[Catalog, tuple[Sql, ...]]:
    """Correct the privileges, and terminate the sessions of roles that may not connect.

    Return the resulting catalog and the corrections. Raise `ReconcileError` if a difference remains.
    """
    primary = server.primary
    observed = await read_catalog(primary, access)
    if statements := access.corrective_statements(observed):
        if public_can_connect(observed):
            await record_for_standbys(server, databases=[access.database])
        await primary.execute(statements, tag, access.database)
        observed = await read_catalog(primary, access)
    if observed.has_unauthorized_sessions:
        await record_for_standbys(server, databases=[access.database])
        await primary.execute([TERMINATE_UNAUTHORIZED_SESSIONS], tag, access.database)
    if remaining := access.corrective_statements(observed):
        problem = f"this statement had no effect or was reverted immediately: {summarize_statements(remaining[:1])}"
        raise ReconcileError("PrivilegesGrantFailed", problem)
    return observed, statements


async def check_other_access(database: DatabaseContext, access: DatabaseAccess, catalog: Catalog) -> None:
    """Revoke CONNECT from the roles of other namespaces, and report the access and the tables of all other roles.

    An administrator or Vault may have made such a role on purpose, so it is only a notice.

    Raises:
        ReconcileError: Another namespace still has access, or the read-only role can still write.
    """
    server = database.cluster.server()
    neighbors = server.status.current.roles_of_other_namespaces(database.owner.namespace)
    if connecting := sorted(catalog.connect_grantees() & neighbors):
        statements = [revoke_connect_statement(role, access.database) for role in connecting]
        tag = database.write_tag.with_cause(WriteCause.UNDECLARED)
        await record_for_standbys(server, databases=[access.database])
        await server.primary.execute(statements, tag, access.database)
        catalog, _ = await correct_privileges(server, access, tag)
        if catalog.connect_grantees().isdisjoint(connecting):
            database.record_event("PrivilegesRepaired", summarize_statements(statements), type_="Warning")
    unsafe = [*access.unsafe_access(catalog), *access_of_others(catalog, server.observed, database.roles, neighbors)]
    database.notices = await _login_notices(database, access) | dict(_notices(database, access, catalog))
    if unsafe:
        remedy = "revoke this access as the role that granted it"
        raise ReconcileError("AccessNotRevoked", list_first(unsafe), remedy=remedy)
    if access.ro and (table := catalog.owned_table(access.ro)):
        remedy = _replacement_remedy("roRoleName", access.admin)
        raise ReconcileError("AccessNotRevoked", f"{access.ro} can change {table} as its owner", remedy=remedy)


async def _login_notices(database: DatabaseContext, access: DatabaseAccess) -> dict[str, str]:
    """Return the notices about the logins that can do more in the database than is declared, by reason."""
    server = database.cluster.server()
    owners = server.status.current.role_owners
    declared = DeclaredLogins(
        roles=database.roles.keys(),
        levels=[role for role in (access.rw, access.ro) if role],
        people=[role for role, owner in owners.items() if owner.kind],
        replicating=[role for role in owners if server.cnpg.listed_attributes(role).replication],
        accepted=server.spec.accepted_roles or (),
    )
    rows = await server.primary.query(declared.build_query(), access.database)
    notices = {}
    if undeclared := [f"{login} {description}" for login, description, is_accepted in rows if not is_accepted]:
        remedy = "revoke this access, or have the cluster's owner list the role in spec.acceptedRoles"
        notices[UNDECLARED_ACCESS] = f"{list_first(undeclared, _MAX_LISTED_LOGINS)}; {remedy}"
    if accepted := [f"{login} {description}" for login, description, is_accepted in rows if is_accepted]:
        notices["AcceptedAccess"] = list_first(accepted, _MAX_LISTED_LOGINS)
    return notices


def _notices(database: DatabaseContext, access: DatabaseAccess, catalog: Catalog) -> Iterator[tuple[str, str]]:
    """Yield the reason and the message of each notice about schemas and tables."""
    if schemas := access.ungranted_schemas(catalog):
        message = (
            f"{access.rw} cannot use schema {list_first(schemas)}, because existing objects are granted only at the "
            f"adoption; grant them as {access.admin}, or remove the name from schemas"
        )
        yield "SchemaNotGranted", message
    owners = [
        f"role {role} in schema {schema}" for schema, role in catalog.table_owners() if role not in database.roles
    ]
    if owners:
        message = (
            f"{access.admin} cannot alter the tables or views of {list_first(owners)}, and new ones are not granted "
            f"to the database's roles; if migrations need them, ask a superuser to make {identifier(access.admin)} "
            "their owner"
        )
        yield "TablesNotOwned", message
    elif table := catalog.owned_table(access.rw):
        message = (
            f"{access.rw} owns tables such as {table}, so it can alter them and {access.admin} cannot; if that is not "
            f"intended, {_replacement_remedy('rwRoleName', access.admin)}"
        )
        yield "TablesNotOwned", message


def _replacement_remedy(field: str, admin: str) -> str:
    """Return the remedy for a role that owns tables, as a former owner role does.

    REASSIGN OWNED alone would also take the role's privileges on these tables, and lock out its clients.
    """
    return f"set {field} to a new name, which drops the role and gives its objects to {admin}"
