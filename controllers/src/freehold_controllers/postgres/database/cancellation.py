"""Cancel the requests for databases and roles that have failed, passed their deadline or are no longer allowed.

CloudNativePG would keep retrying them, even if their resource is paused, blocked or deleted, and would take over an
object that an administrator creates later. The server must be reachable.
"""

from __future__ import annotations

from collections.abc import Iterable
from datetime import timedelta
from typing import Any

from freehold.postgres.api.database import DATABASE_CLASS, ROLE_CLASS
from freehold.postgres.cnpg.database import DEFAULT_TEMPLATE, database_progress, has_unreadable_marker, read_marker
from freehold.postgres.sql.statements import roles_owned_by
from freehold_controllers.postgres.database.cluster_context import ClusterContext
from freehold_controllers.postgres.database.cnpg import DatabaseRequest
from freehold_controllers.postgres.database.context import DatabaseResource
from freehold_controllers.postgres.database.create import may_copy
from freehold_controllers.postgres.database.dependent import Dependent

_ROLE_REPORT_DELAY = timedelta(seconds=5)
"""Time after a request during which the Cluster's status may still have a role's error from an earlier request."""


def pending_requests(cluster: ClusterContext) -> list[DatabaseRequest]:
    """Return the requests whose database does not exist."""
    observed = cluster.server().observed
    return [each for each in cluster.cnpg_databases.requests() if (DATABASE_CLASS, each.database) not in observed]


async def cancel_orphaned_requests(cluster: ClusterContext, resources: Iterable[Dependent[Any]]) -> None:
    """Delete the pending requests of resources other than `resources`, which are all that exist."""
    uids = {each.resource.uid for each in resources}
    for request in pending_requests(cluster):
        if request.requester_uid not in uids:
            await cluster.cnpg_databases.delete(request.live)


async def cancel_database_requests(resource: DatabaseResource) -> None:
    """Delete the resource's CloudNativePG Databases that could take over a database of others."""
    requests, claims = resource.cluster.cnpg_databases, resource.claims
    for request in requests.requests():
        if request.requester_uid != resource.resource.uid or await _may_stay(resource, request):
            continue
        key, progress = (DATABASE_CLASS, request.database), database_progress(request.live)
        if progress.failed and claims.has_create_attempt(key):
            await claims.record_failure(key, progress.message)
        await requests.delete(request.live)


async def _may_stay(resource: DatabaseResource, request: DatabaseRequest) -> bool:
    key, progress = (DATABASE_CLASS, request.database), database_progress(request.live)
    if observed := resource.cluster.server().observed.get(key):
        # A resource that is not blocked checks the ownership itself.
        if progress.done or observed.is_new or not resource.blocked or has_unreadable_marker(request.live):
            return True
        marker = read_marker(request.live)
        return marker is not None and marker.database == observed.oid
    if progress.failed or not resource.claims.has_create_attempt(key):
        return False
    return request.template == DEFAULT_TEMPLATE or await may_copy(resource, request.template)


async def cancel_role_requests(resource: Dependent[Any]) -> set[str]:
    """End the failed create attempts of the resource's roles, and return the absent roles that have no attempt."""
    server, claims = resource.cluster.server(), resource.claims
    absent = [name for class_, name in claims.held.keys() - server.observed.keys() if class_ == ROLE_CLASS]
    roles = roles_owned_by(resource.role_owner, absent, server.status.before.managed_roles_status)
    for role in sorted(roles):
        key = (ROLE_CLASS, role)
        since, error = claims.record(key).creating_since, server.cnpg.role_error(role)
        is_reported = since is not None and resource.cluster.deps.now - since >= _ROLE_REPORT_DELAY
        if error and is_reported and server.cnpg.listed_secret(role):
            await claims.record_failure(key, error)
            await claims.end_create_attempt(key)
    return {role for role in roles if not claims.has_create_attempt((ROLE_CLASS, role))}
