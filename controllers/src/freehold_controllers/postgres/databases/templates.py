from __future__ import annotations

from collections.abc import Sequence

from freehold.postgres.database import DATABASE_CLASS
from freehold.postgres.evidence import Standing
from freehold_controllers.postgres.databases.host import Host
from freehold_controllers.postgres.databases.tenant import Tenant
from freehold_controllers.postgres.objects import Undone


def require(tenant: Tenant, template: str | None) -> None:
    """Check that the template is marked as a template or owned by the resource.

    Raises:
        ReconcileError: The resource may not copy the template.
    """
    if template is not None and not _allowed(tenant.host, tenant, template):
        remedy = "have its owner set isTemplate, or list this database anew with another template"
        raise Undone("TemplateNotAllowed", f"template: {template} is no template, nor this resource's: {remedy}")


async def call_off(host: Host, tenants: Sequence[Tenant]) -> None:
    """Delete the requests for pending copies that are no longer allowed.

    CloudNativePG would keep retrying them, even if their resource is paused, blocked or deleted.

    Args:
        cluster: A cluster whose server is reachable.
        resources: All PostgresDatabases on the cluster.
    """
    by_uid = {each.found.uid: each for each in tenants}
    for copy in host.requests.copies():
        pending = (DATABASE_CLASS, copy.database) not in host.server().observed
        if pending and not _allowed(host, by_uid.get(copy.asker), copy.template):
            await host.requests.drop(copy.request)


def _allowed(host: Host, tenant: Tenant | None, template: str) -> bool:
    subject = (DATABASE_CLASS, template)
    source = host.server().observed.get(subject)
    own = tenant is not None and tenant.holdings.standing(subject) is Standing.OURS
    return own or (source is not None and source.template)
