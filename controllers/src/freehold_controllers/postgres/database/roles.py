from __future__ import annotations

from collections.abc import Iterator, Sequence

from freehold.postgres.api.database import ROLE_CLASS
from freehold.postgres.cnpg.roles import RoleIntent, RoleRequester, RoleState
from freehold.postgres.sql.catalog import OwnershipState
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.database.cluster_context import ReachableServer
from freehold_controllers.postgres.database.context import DatabaseResource


async def sync_roles(server: ReachableServer, resources: Sequence[DatabaseResource]) -> None:
    """Write the roles of all PostgresDatabases to the Cluster in one patch, and record their owners.

    Args:
        resources: All PostgresDatabases on the cluster. The roles of a blocked resource are left unchanged.

    Raises:
        Conflict: The role list or the cluster's status changed concurrently.
    """
    writer, cnpg = server.status, server.cnpg
    previous = writer.before.managed_roles_status
    owners = (previous.role_owners if previous else None) or {}
    requesters = [_build_requester(each) for each in resources]
    existing = {name for class_, name in server.observed if class_ == ROLE_CLASS}
    requested = {intent.role for each in requesters for intent in each.intents or ()}
    state = RoleState(
        owners=owners,
        deleted_uids={each.uid for each in owners.values()} - {each.owner.uid for each in requesters},
        missing=requested - existing,
        existing=existing,
    )
    merged = cnpg.merge_roles(requesters, state)
    status = cnpg.roles_status(merged)
    # A listed role without an owner counts as foreign, so add owners before the write and remove them after.
    writer.update(managed_roles_status=status.model_copy(update={"role_owners": {**owners, **merged.owners} or None}))
    await writer.checkpoint()
    try:
        await cnpg.write_roles(merged)
    except ReconcileError as error:
        # Only resources that are waiting for a role change report this error.
        server.roles_error = error
        return
    writer.update(managed_roles_status=status)
    await writer.checkpoint()


def _build_requester(resource: DatabaseResource) -> RoleRequester:
    created = resource.resource.created or resource.cluster.deps.now
    return RoleRequester(resource.role_owner, created, None if resource.blocked else tuple(_role_intents(resource)))


def _role_intents(resource: DatabaseResource) -> Iterator[RoleIntent]:
    claims = resource.claims
    for role in (role for each in resource.databases for role in each.roles.values()):
        key = (ROLE_CLASS, role.name)
        ownership = claims.ownership_state(key)
        accepted = ownership in (OwnershipState.OWNED, OwnershipState.MISSING) or (
            ownership is OwnershipState.ABSENT and claims.has_create_attempt(key)
        )
        if accepted and (role.secret_ref or not role.exists):
            secret = role.secret_ref.name if role.secret_ref else ""
            yield RoleIntent(role.name, secret, role.exists, owned=ownership is OwnershipState.OWNED)
