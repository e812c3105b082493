from __future__ import annotations

from collections.abc import Sequence

from freehold.postgres.database import DATABASE_CLASS
from freehold.postgres.evidence import OwnershipState
from freehold_controllers.postgres.databases.host import ClusterContext
from freehold_controllers.postgres.databases.tenant import DatabaseResource
from freehold_controllers.postgres.objects import ReconcileError


def require_template_allowed(resource: DatabaseResource, template: str | None) -> None:
    """Check that the template is marked as a template or owned by the resource.

    Raises:
        ReconcileError: The resource may not copy the template.
    """
    if template is not None and not _may_copy(resource.cluster, resource, template):
        remedy = "have its owner set isTemplate, or list this database anew with another template"
        raise ReconcileError(
            "TemplateNotAllowed", f"template: {template} is no template, nor this resource's: {remedy}"
        )


async def cancel_forbidden_copies(cluster: ClusterContext, resources: Sequence[DatabaseResource]) -> None:
    """Delete the requests for pending copies that are no longer allowed.

    CloudNativePG would keep retrying them, even if their resource is paused, blocked or deleted.

    Args:
        cluster: A cluster whose server is reachable.
        resources: All PostgresDatabases on the cluster.
    """
    by_uid = {each.resource.uid: each for each in resources}
    for copy in cluster.cnpg_databases.template_copies():
        pending = (DATABASE_CLASS, copy.database) not in cluster.server().observed
        if pending and not _may_copy(cluster, by_uid.get(copy.requester_uid), copy.template):
            await cluster.cnpg_databases.delete(copy.request)


def _may_copy(cluster: ClusterContext, resource: DatabaseResource | None, template: str) -> bool:
    key = (DATABASE_CLASS, template)
    source = cluster.server().observed.get(key)
    owned = resource is not None and resource.claims.ownership_state(key) is OwnershipState.OWNED
    return owned or (source is not None and source.template)
