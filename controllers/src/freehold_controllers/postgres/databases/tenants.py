"""Reconcile all PostgresDatabases of a cluster, as the second half of the cluster's reconcile.

Each resource requests its roles, oldest first. The requests are merged into one write. Each resource then continues as
far as its own roles allow.

Reads are uncached and every action is first recorded in the status or a claim, so the next reconcile recovers from any
crash. A failure of one resource or database does not block the others.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta

from pydantic import ValidationError

from freehold import claim_rules, logs
from freehold.kube.errors import ApiError, Forbidden, Invalid
from freehold.kube.objects import DEFINITIONS, Key
from freehold.lifecycle.wishes import abandoned
from freehold.postgres.cluster import PostgresClusterSpec, not_admitted
from freehold.postgres.common import CLUSTERS, DATABASES
from freehold.postgres.database import DATABASE, PostgresDatabaseSpec
from freehold.postgres.database_status import DatabaseStatus, RoleStatus
from freehold.resolve import describe
from freehold_controllers.postgres.databases import conditions, making, removing, roles, templates
from freehold_controllers.postgres.databases.conditions import CLAIMED, REMOVED
from freehold_controllers.postgres.databases.host import Host, Server
from freehold_controllers.postgres.databases.tenant import Database, Tenant
from freehold_controllers.postgres.dependents import databases_on
from freehold_controllers.postgres.objects import Objects, Undone
from freehold_controllers.postgres.report import PAUSED
from freehold_controllers.postgres.services import Services
from freehold_controllers.reconciler import finalizer
from freehold_controllers.runtime.work import Done, Result

AGAIN = timedelta(seconds=10)
"""Requeue delay after a retryable error. It has no backoff, because one failing resource would delay the others."""


async def serve(services: Services, objects: Objects, key: Key, result: Result) -> Result:
    """Reconcile the PostgresDatabases that reference a cluster, even if it is terminating or missing.

    Args:
        key: Key of the PostgresCluster.
        result: Result of reconciling the cluster itself.

    Returns:
        The combined result.

    Raises:
        ApiError: An API request failed.
    """
    found = await databases_on(services.kube, key)
    found = [each for each in found if not services.works_in or each.namespace in services.works_in]
    cluster = await objects.get(CLUSTERS, key.name, key.namespace)
    if not found and not (cluster and cluster.status.get("managedRolesStatus")):
        return result
    host = Host(services, objects, key, cluster)
    await host.read()
    found.sort(key=lambda each: (each.created, each.uid))
    tenants = [Tenant(host, each) for each in found if not each.deleting or finalizer.FINALIZER in each.finalizers]
    failed: dict[Tenant, ApiError] = {}
    for tenant in tenants:
        with _alone(tenant, failed):
            await _prepare(tenant)
    if isinstance(host.state, Server) and not host.paused:
        await templates.call_off(host, tenants)
        await roles.arbitrate(host.state, tenants)
    for tenant in tenants:
        with _alone(tenant, failed):
            if not tenant.stopped:
                await _finish(tenant)
        with _alone(tenant, failed):
            if tenant not in failed:
                await _conclude(tenant)
    if failed:
        raise next(iter(failed.values()))
    if not any(each.report.again for each in tenants):
        return result
    return Done(every=min(AGAIN, result.every) if isinstance(result, Done) and result.every else AGAIN)


@contextmanager
def _alone(tenant: Tenant, failed: dict[Tenant, ApiError]) -> Iterator[None]:
    """Confine errors to one resource. Transient API errors are collected in `failed` and kept out of the status."""
    try:
        with logs.about(kind=DATABASES.kind, namespace=tenant.found.namespace, resource=tenant.found.name):
            yield
    except Undone as error:
        tenant.stopped = error
    except ApiError as error:
        tenant.stopped = Undone("Refused", error.message, soon=True)
        if not isinstance(error, Forbidden | Invalid):
            failed[tenant] = error


async def _prepare(tenant: Tenant) -> None:
    host, services = tenant.host, tenant.host.services
    try:
        spec = tenant.found.parsed(PostgresDatabaseSpec)
        terms = host.found.parsed(PostgresClusterSpec) if host.found else None
    except ValidationError as error:
        raise Undone("InvalidConfiguration", f"a manifest can't be used: {describe(error)}") from error
    await tenant.holdings.read()
    await _take_stock(tenant, spec)
    if spec.paused or host.paused:
        whose = "spec.paused" if spec.paused else f"spec.paused of {host.key}"
        raise Undone(PAUSED, f"{whose} is true: nothing is changed before it is false again", waits=True)
    if tenant.found.deleting:
        await _give_notice(tenant)
    elif faults := DATABASE.faults(spec):
        raise Undone("InvalidConfiguration", "; ".join(faults))
    elif terms and (closed := not_admitted(terms, host.key, tenant.found.namespace)):
        raise Undone("NamespaceNotAllowed", closed)
    elif host.found is None and isinstance(host.state, Undone):
        raise host.state
    else:
        tenant.report.found = await finalizer.add(services.kube, DATABASES, tenant.found, services.manager)
        await tenant.keep()
    for database in tenant.databases:
        if database.entry:
            await making.prepare(database, database.entry)
        with database.step(REMOVED):
            if database.entry is None:
                await removing.prepare(database)
            elif _in_hand(database):
                await removing.dismiss(database, database.entry)
    await tenant.keep()


async def _take_stock(tenant: Tenant, spec: PostgresDatabaseSpec) -> None:
    """Merge the databases in the spec with those recorded in the status and claims."""
    entries = {each.name: each for each in spec.databases}
    known = {each.known.name for each in tenant.databases}
    tenant.databases += [
        Database(tenant, DatabaseStatus(name=name, ready=False)) for name in entries if name not in known
    ]
    for database in tenant.databases:
        database.entry = entries.get(database.known.name)
        await database.keep_listing()


async def _give_notice(tenant: Tenant) -> None:
    """Mark all databases of a deleted resource for removal."""
    annotations = tenant.found.annotations
    # Deleting the CRD uninstalls Freehold and must not delete data.
    definition = await tenant.host.objects.get(DEFINITIONS, DATABASES.definition, "")
    kept = (
        (definition is not None and definition.deleting)
        or abandoned(annotations)
        or claim_rules.heir(tenant.holdings.holder, annotations)
    )
    for database in tenant.databases:
        # Recover roles from the claims in case the status lost them.
        _, *held = database.subjects
        lacking = (each[1] for each in held if tenant.holdings.telling(each) and each[1] not in database.roles)
        database.ask(*(RoleStatus(name=role, exists=True) for role in lacking))
        database.entry = None
        if kept:
            database.note(deletion_policy="Retain")


def _in_hand(database: Database) -> bool:
    """Return True if the server is reachable and the database passed the ownership check."""
    return CLAIMED in database.passed and isinstance(database.host.state, Server)


async def _finish(tenant: Tenant) -> None:
    for database in tenant.databases:
        if database.entry:
            await making.finish(database, database.entry)
        if REMOVED not in database.trouble:
            with database.step(REMOVED):
                if database.entry is None:
                    await removing.finish(database)
                elif _in_hand(database):
                    await removing.tidy(database, database.entry)
    holdings = tenant.holdings
    if not tenant.found.deleting:
        tenant.databases = [each for each in tenant.databases if not each.gone]
        # Free retained objects for other resources. Keep unused claims, which admission may have acquired for the next
        # generation.
        needed = {subject for each in tenant.databases for subject in each.subjects}
        await holdings.release([each for each in holdings.held.keys() - needed if holdings.telling(each)])
    elif tenant.gone:
        # Keep claims with proof of ownership, so that a resource with this name can reclaim the retained objects.
        await holdings.release([each for each in holdings.held if tenant.host.lost or not holdings.evidence(each)])
        if heir := claim_rules.heir(holdings.holder, tenant.found.annotations):
            await holdings.hand_over(heir)


async def _conclude(tenant: Tenant) -> None:
    services = tenant.host.services
    if tenant.gone and not tenant.stopped:
        await finalizer.remove(services.kube, DATABASES, tenant.found, services.manager)
    else:
        conditions.conclude(tenant)
        await tenant.report.write()
