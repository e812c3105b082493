from __future__ import annotations

from collections.abc import Iterator, Sequence

from freehold.postgres.database import ROLE_CLASS
from freehold.postgres.evidence import Standing
from freehold.postgres.managed_roles import Claimant, Intent, Known
from freehold_controllers.postgres.databases.host import Server
from freehold_controllers.postgres.databases.tenant import Tenant
from freehold_controllers.postgres.objects import Undone


async def arbitrate(server: Server, tenants: Sequence[Tenant]) -> None:
    """Write the roles of all PostgresDatabases to the Cluster in one patch, and record their owners.

    Args:
        resources: All PostgresDatabases on the cluster. The roles of a blocked resource are left unchanged.

    Raises:
        Conflict: The role list or the cluster's status changed concurrently.
    """
    report, provisioned = server.report, server.provisioned
    said = report.before.managed_roles_status
    owners = (said.role_owners if said else None) or {}
    claimants = [_claimant(each) for each in tenants]
    there = {name for class_, name in server.observed if class_ == ROLE_CLASS}
    asked = {intent.role for each in claimants for intent in each.intents or ()}
    known = Known(
        owners=owners,
        gone={each.uid for each in owners.values()} - {each.owner.uid for each in claimants},
        missing=asked - there,
        strangers=there,
    )
    arbitration = provisioned.arbitrate(claimants, known)
    status = provisioned.roles_status(arbitration)
    # A listed role without an owner counts as foreign, so add owners before the write and remove them after.
    report.note(
        managed_roles_status=status.model_copy(update={"role_owners": {**owners, **arbitration.owners} or None})
    )
    await report.keep()
    try:
        await provisioned.ask_for(arbitration)
    except Undone as error:
        # Only resources that are waiting for a role change report this error.
        server.refusal = error
        return
    report.note(managed_roles_status=status)
    await report.keep()


def _claimant(tenant: Tenant) -> Claimant:
    created = tenant.found.created or tenant.host.services.now
    return Claimant(tenant.role_owner, created, None if tenant.stopped else tuple(_intents(tenant)))


def _intents(tenant: Tenant) -> Iterator[Intent]:
    holdings = tenant.holdings
    for role in (role for each in tenant.databases for role in each.roles.values()):
        subject = (ROLE_CLASS, role.name)
        stands = holdings.standing(subject)
        heard = stands in (Standing.OURS, Standing.VANISHED) or (stands is Standing.ABSENT and holdings.marked(subject))
        if heard and (role.secret_ref or not role.exists):
            secret = role.secret_ref.name if role.secret_ref else ""
            yield Intent(role.name, secret, role.exists, adopts=stands is Standing.OURS)
