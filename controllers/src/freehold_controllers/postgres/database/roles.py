"""Attributes, memberships and session parameters of a database's roles.

CloudNativePG applies attributes and memberships from the Cluster's role list. Parameters need SQL.
"""

from __future__ import annotations

from collections.abc import Iterable

from freehold.api.blocked import Retry
from freehold.audit.write_tag import WriteCause
from freehold.postgres.api.cluster import allowed_role_options, role_option_denial
from freehold.postgres.api.common import LocalReference, list_first
from freehold.postgres.api.database import ROLE_CLASS, DatabaseDefinition, RoleStatus
from freehold.postgres.api.roles import ROLE_PARAMETER, RoleAttributes, RoleOption
from freehold.postgres.cnpg.roles import WAITING_FOR_CNPG
from freehold.postgres.sql import parameters
from freehold.postgres.sql.catalog import OwnershipState, build_object_owners_query
from freehold.postgres.sql.owned_objects import build_definer_objects_query
from freehold.postgres.sql.parameters import ParameterChange
from freehold.postgres.sql.privileges import reassign_statement
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.database.cluster_context import ReachableServer
from freehold_controllers.postgres.database.context import DatabaseContext, DatabaseResource
from freehold_controllers.postgres.database.sessions import end_sessions, with_members
from freehold_controllers.postgres.sql_client import SqlError


def allowed_options(database: DatabaseContext) -> frozenset[RoleOption]:
    """Return the role options that the cluster allows for this database. The server must be reachable."""
    return allowed_role_options(database.cluster.server().spec, database.cluster.key, database.owner.namespace)


def require_options_allowed(database: DatabaseContext, entry: DatabaseDefinition) -> None:
    """Raise `ReconcileError` if a role uses an option that the cluster does not allow."""
    cluster = database.cluster
    if denial := role_option_denial(cluster.server().spec, cluster.key, database.owner.namespace, entry):
        raise ReconcileError("RoleOptionNotAllowed", denial)


async def request_role(database: DatabaseContext, entry: DatabaseDefinition, role: str, secret: str) -> None:
    """Request a declared role with this password Secret, unless it is a new additional role that is not allowed."""
    additional = role not in entry.standard_roles.values()
    if not database.owns_role(role) and not database.parent.role_limits(role).dropped:
        if additional and "additionalRoles" not in allowed_options(database):
            return
        if not database.claims.recent_failure((ROLE_CLASS, role)):
            await database.claims.record_create_attempt((ROLE_CLASS, role))
    additional &= role not in former_standard_roles(database, entry)
    earlier = database.roles.get(role) or RoleStatus(name=role, exists=True)
    fields = {"secret_ref": LocalReference(name=secret), "exists": True, "additional": additional or None}
    database.request_roles(earlier.model_copy(update=fields))


def requested_attributes(resource: DatabaseResource, role: str) -> RoleAttributes:
    """Return the declared attributes that a role can have now. An undeclared role has the defaults."""
    for database in resource.databases:
        if (entry := database.entry) and role in entry.role_fields.values():
            options = allowed_options(database)
            # Otherwise the role could create the declared database itself, before it is restricted.
            if database.claims.ownership_state(database.key) is not OwnershipState.OWNED:
                options -= {"createdb"}
            # CloudNativePG grants memberships by name, so both roles need proof of ownership.
            members = set(_owned_roles(database, entry)).difference(former_standard_roles(database, entry))
            parents = members - resource.role_limits(role).memberships if role in members else ()
            return entry.role_attributes(role).restricted_to(options, parents)
    return RoleAttributes()


def former_standard_roles(database: DatabaseContext, entry: DatabaseDefinition) -> list[str]:
    """Return the additional roles that still have the privileges of an owner, read-write or read-only role."""
    names = (each.name for each in entry.additional_roles.values())
    return [each for each in names if each in database.roles and not database.roles[each].additional]


async def end_revoked_sessions(database: DatabaseContext) -> None:
    """Record the roles that are about to lose a privilege, and end their sessions once they have lost it.

    A replication connection, or a session that has run SET ROLE, would keep the privilege. Runs before the role sync,
    and raises `ReconcileError` until the sessions have ended.
    """
    server = database.cluster.state
    if not isinstance(server, ReachableServer):
        return
    observed = {
        each: server.observed[ROLE_CLASS, each].attributes for each in database.roles if database.owns_role(each)
    }
    requested = {each: requested_attributes(database.parent, each) for each in observed}
    # The catalog is not the trigger: before PostgreSQL 15, a neighbor can make any role a member of its own.
    starting = {each for each in observed if server.cnpg.listed_attributes(each).exceeds(requested[each])}
    revoking = starting | (observed.keys() & (database.status.revoking or ()))
    unfinished = (
        observed[each].restricted_to(observed[each].options, database.roles).exceeds(requested[each])
        for each in revoking
    )
    if revoking and not starting and not any(unfinished):
        # The changed spec may be that of the cluster.
        tag = database.write_tag.with_cause(WriteCause.SPEC_CHANGE)
        await end_sessions(server, with_members(server, revoking, observed), tag)
        revoking = set()
    database.update_status(revoking=sorted(revoking) or None)
    if revoking:
        message = f"CloudNativePG is revoking attributes or memberships of {', '.join(sorted(revoking))}"
        raise server.roles_error or ReconcileError.waiting(WAITING_FOR_CNPG, message, retry=Retry.BACKOFF)


async def reconcile_parameters(database: DatabaseContext, entry: DatabaseDefinition) -> None:
    """Set the declared parameters of the roles, and reset those that were declared earlier.

    Raises:
        ReconcileError: The server is unavailable or rejected a parameter.
    """
    if database.claims.ownership_state(database.key) is not OwnershipState.OWNED:
        return
    primary, earlier = database.cluster.server().primary, database.status.parameters or {}
    desired = {role: entry.role_parameters(role) for role in _owned_roles(database, entry)}
    for role in await _reassign_members_objects(database, entry):
        del desired[role][ROLE_PARAMETER]
    managed = {role: names for role, each in desired.items() if (names := sorted({*each, *earlier.get(role, ())}))}

    async def plan() -> list[ParameterChange]:
        rows = await primary.query(parameters.build_parameters_query(entry.name, managed))
        return parameters.plan_parameter_changes(entry.name, desired, managed, rows)

    if managed and (changes := await plan()):
        database.update_status(parameters=managed)
        await database.parent.checkpoint()
        for each in changes:
            await _change_parameter(database, each)
        if remaining := [each for each in await plan() if not each.reset]:
            raise _rejected(remaining[0], "the server stores it under another name; use the name from pg_settings")
    database.update_status(parameters={role: sorted(each) for role, each in desired.items() if each} or None)


async def _reassign_members_objects(database: DatabaseContext, entry: DatabaseDefinition) -> list[str]:
    """Give the owner the objects of the roles that act as the owner. Return the roles for which that is not possible.

    After SET ROLE, a session has no access to the tables of the role that logged in. REASSIGN OWNED also transfers
    databases, so a role that owns one keeps its objects, and must go on acting as itself.
    """
    members = list(filter(database.owns_role, entry.roles_acting_as_owner))
    if not members:
        return []
    primary = database.cluster.server().primary
    owners = {row[0]: row[1] for row in await primary.query(build_object_owners_query(entry.name, members))}
    pinned = await definer_objects(database, owners)
    if pinned:
        described = "; ".join(f"{role} owns {objects}" for role, objects in pinned.items())
        database.other_notices["ObjectsNotMoved"] = (
            f"{described}, which would run with the privileges of {entry.admin_role}. Such a role keeps its objects "
            f"and acts as itself; drop them, or review them and make {entry.admin_role} their owner"
        )
    keeping = [role for role, owns_database in owners.items() if owns_database or role in pinned]
    transfers = [reassign_statement(role, entry.admin_role) for role in owners if role not in keeping]
    await primary.execute(transfers, database.write_tag, entry.name)
    return keeping


async def definer_objects(database: DatabaseContext, roles: Iterable[str]) -> dict[str, str]:
    """Describe the views and functions of each role that must not go to the owner role, if it has any.

    Those of a former owner have always run with the owner's privileges.
    """
    checked = [role for role in roles if not (role in database.roles and database.roles[role].former_owner)]
    if not checked:
        return {}
    found: dict[str, list[str]] = {}
    query = build_definer_objects_query(checked)
    for role, description in await database.cluster.server().primary.query(query, database.status.name):
        found.setdefault(role, []).append(description)
    return {role: list_first(descriptions) for role, descriptions in found.items()}


def mark_former_owner(database: DatabaseContext, entry: DatabaseDefinition) -> None:
    """Record the role that is about to lose the database to the declared owner role."""
    owner = database.observed.owner if database.observed else None
    if owner != entry.admin_role and owner in database.roles:
        database.request_roles(database.roles[owner].model_copy(update={"former_owner": True}))


async def _change_parameter(database: DatabaseContext, change: ParameterChange) -> None:
    try:
        await database.cluster.server().primary.execute(change.statements, database.write_tag)
    except ReconcileError as error:
        cause = error.__cause__
        problem = parameters.parameter_rejection(cause.sqlstate) if isinstance(cause, SqlError) else None
        if problem is None:
            raise
        # A value that the role cannot reset was set by a superuser, and stays.
        if not change.reset:
            raise _rejected(change, problem) from error


def _rejected(change: ParameterChange, problem: str) -> ReconcileError:
    message = f"parameters: cannot set {change.name} for {', '.join(change.roles)}: {problem}"
    return ReconcileError("ParametersRejected", message)


def _owned_roles(database: DatabaseContext, entry: DatabaseDefinition) -> list[str]:
    return [each for each in entry.role_fields.values() if database.owns_role(each)]
