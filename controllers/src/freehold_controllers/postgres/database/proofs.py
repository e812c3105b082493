"""Prove the ownership of a database and its roles from a create attempt, or from the marker if the claims are lost.

CloudNativePG takes over any object with a requested name, and PostgreSQL records no creation time. An object therefore
counts as created only if it appears before the attempt's deadline and shows no use by others.
"""

from __future__ import annotations

from typing import Any

from freehold.api.annotations import MARKER_ANNOTATION
from freehold.postgres.api.common import SUPERUSER
from freehold.postgres.api.database import ROLE_CLASS
from freehold.postgres.cnpg.database import DEFAULT_TEMPLATE, Marker, has_unreadable_marker, read_marker
from freehold.postgres.sql.catalog import SERVER, OwnershipState, build_content_owners_query
from freehold.postgres.sql.statements import LoginRole, roles_owned_by, sweep_statements
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.database.claims import CatalogKey
from freehold_controllers.postgres.database.context import DatabaseContext
from freehold_controllers.postgres.database.dependent import Dependent
from freehold_controllers.postgres.database.sessions import end_sessions


async def resolve_ownership(database: DatabaseContext) -> dict[CatalogKey, OwnershipState]:
    """Return the ownership state of the database and its roles, and record new proofs. The server must be reachable."""
    await _restore_proofs(database)
    _, *roles = database.catalog_keys
    states = {each: await resolve_role(database.parent, each) for each in roles}
    created = await _is_database_created(database)
    return {database.key: await database.claims.resolve_ownership(database.key, requested=created), **states}


def build_marker(database: DatabaseContext) -> Marker | None:
    """Return the marker of an owned database, or None if the database does not exist yet."""
    if database.observed is None:
        return None
    observed = database.cluster.server().observed
    roles = {each: observed[ROLE_CLASS, each].oid for each in sorted(database.roles) if database.owns_role(each)}
    marker = Marker(server=observed[SERVER].oid, database=database.observed.oid, roles=roles)
    return marker.with_unknown_fields_of(stored_marker(database))


def stored_marker(database: DatabaseContext) -> Marker | None:
    """Return the marker that a resource with this namespace and name has written for the database, or None."""
    return read_marker(database.cluster.cnpg_databases.live.get(database.names.cnpg_database))


async def _restore_proofs(database: DatabaseContext) -> None:
    request = database.cluster.cnpg_databases.live.get(database.names.cnpg_database)
    if request and has_unreadable_marker(request) and not database.claims.record(database.key).proof:
        raise ReconcileError(
            "RecordUnreadable",
            f"the claim has no proof of ownership, and the annotation {MARKER_ANNOTATION} of the CloudNativePG "
            f"Database {request.namespace}/{request.name} is invalid. Restore the annotation, or remove it and set "
            "adoptionPolicy: adopt",
        )
    if (marker := read_marker(request)) is None:
        return
    for key in database.catalog_keys:
        oid = marker.oid(key, database.cluster.server().observed)
        if oid is not None and await database.claims.restore_proof(key, oid):
            database.record_event("ClaimRestored", f"restored the proof of ownership of {key[0].lower()} {key[1]}")


async def _is_database_created(database: DatabaseContext) -> bool:
    """Return True if the database is in the state that we request for a new one, and has no objects of others."""
    observed, cluster = database.observed, database.cluster
    if observed is None or not database.claims.has_create_attempt(database.key):
        return False
    if not (observed.is_new and observed.can_connect and observed.owner == SUPERUSER):
        return False
    template = cluster.cnpg_databases.requested_template(database.names, database.owner) or DEFAULT_TEMPLATE
    owners = await cluster.server().primary.query(build_content_owners_query(template), database.status.name)
    return all(database.owns_role(role) for (role,) in owners)


async def resolve_role(resource: Dependent[Any], key: CatalogKey) -> OwnershipState:
    """Return the ownership state of a role, and record the proof if CloudNativePG has just created it for us."""
    server, claims, role = resource.cluster.server(), resource.claims, key[1]
    if claims.ownership_state(key, requested=_is_role_requested(resource, role)) is not OwnershipState.CREATED:
        return await claims.resolve_ownership(key, requested=False)
    observed = server.observed[key]
    expired = claims.record(key).proof is None and not claims.has_create_attempt(key)
    created = not (expired or observed.has_dependents or observed.privileged or server.cnpg.role_error(role))
    if not created and server.cnpg.has_set_password(role, observed.transaction_id):
        # Our request has put the resource's password on a role that is not provably ours.
        await server.primary.execute(sweep_statements([LoginRole(role, has_password=True)]), resource.write_tag)
        await end_sessions(server, [role], resource.write_tag)
    return await claims.resolve_ownership(key, requested=created)


def _is_role_requested(resource: Dependent[Any], role: str) -> bool:
    """Return True if the Cluster lists the role on behalf of this resource."""
    server = resource.cluster.server()
    if not roles_owned_by(resource.role_owner, [role], server.status.before.managed_roles_status):
        return False
    secret = server.cnpg.listed_secret(role)
    if secret is None:
        return False
    # A role that is listed as absent may have been created just before the request was canceled.
    return bool(secret) or resource.claims.has_create_attempt((ROLE_CLASS, role))
