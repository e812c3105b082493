"""Reconcile the PostgresDatabases and PostgresRoles of a cluster that are due (see `schedule`), after the cluster.

Each resource looks for lock-outs and requests its roles, oldest first. The requests are merged into one write. Each
resource then continues as far as its own roles allow.

Reads are uncached and every action is first recorded in the status or a claim, so the next reconcile recovers from any
crash. A failure of one resource or database does not block the others.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Collection, Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import replace
from datetime import datetime
from functools import partial
from typing import Any, NamedTuple

from pydantic import ValidationError

from freehold.api.annotations import FINALIZER
from freehold.api.reasons import Reason
from freehold.audit.write_tag import WriteCause
from freehold.kube.errors import ApiError, Forbidden, Invalid
from freehold.kube.objects import Key, Object
from freehold.postgres.api.cluster import allowed_role_options, allows_namespace
from freehold.postgres.api.common import CLUSTERS, DATABASES, ROLES
from freehold.postgres.api.database import (
    ROLE_CLASS,
)
from freehold.postgres.cnpg.database import DEFAULT_TEMPLATE
from freehold.postgres.cnpg.reserved_roles import reserve
from freehold.postgres.cnpg.roles import RoleIntent, RoleRequester, RoleState
from freehold.postgres.sql.statements import roles_owned_by
from freehold.telemetry import logs
from freehold_controllers.common import finalizers
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.children import ChildClient
from freehold_controllers.postgres.claims import translate_unreadable_claims
from freehold_controllers.postgres.context import PostgresDependencies
from freehold_controllers.postgres.database import access, cancellation, logins, sessions
from freehold_controllers.postgres.database import reconciler as databases
from freehold_controllers.postgres.database.cluster_context import ClusterContext, ReachableServer
from freehold_controllers.postgres.database.context import (
    DatabaseResource,
)
from freehold_controllers.postgres.database.dependent import Dependent
from freehold_controllers.postgres.database.inputs import ClusterInputs
from freehold_controllers.postgres.database.retained import disable_retained_roles
from freehold_controllers.postgres.role import reconciler as roles
from freehold_controllers.postgres.role.context import RoleResource, read_offers
from freehold_controllers.postgres.schedule import RETRY_INTERVAL
from freehold_controllers.postgres.watches import list_cluster_databases, list_cluster_roles
from freehold_controllers.runtime.worker import ReconcileOutcome, Result


class _Steps(NamedTuple):
    """The functions of a kind, in the order of a reconcile. Each takes the state of one resource."""

    prepare: Callable[[Any], Awaitable[None]]
    role_intents: Callable[[Any], Iterator[RoleIntent]]
    finish: Callable[[Any], Awaitable[None]]
    summarize_status: Callable[[Any], None]


_STEPS = {
    DATABASES: _Steps(databases.prepare, databases.role_intents, databases.finish, databases.summarize_status),
    ROLES: _Steps(roles.prepare, roles.role_intents, roles.finish, roles.summarize_status),
}


async def reconcile_dependents(
    deps: PostgresDependencies, children: ChildClient, key: Key, result: ReconcileOutcome
) -> ReconcileOutcome:
    """Reconcile the resources that reference the cluster `key`, even if it is terminating or missing.

    Return their result combined with `result`, which is that of the cluster itself.
    """
    objs = [*await list_cluster_databases(deps.kube, key), *await list_cluster_roles(deps.kube, key)]
    objs = [each for each in objs if not deps.namespaces or each.namespace in deps.namespaces]
    cluster_obj = await children.get(CLUSTERS, key.name, key.namespace)
    # Without a PostgresDatabase, retained roles may be left, or the sessions of restored roles on a standby.
    if not objs and not (cluster_obj and cluster_obj.status.keys() & {"managedRolesStatus", "standbySessions"}):
        deps.tracker.forget_cluster_databases(key)
        return result
    cluster = ClusterContext(deps, children, key, cluster_obj)
    await cluster.load()
    objs.sort(key=lambda each: (each.created, each.uid))
    objs = [each for each in objs if not each.deleting or FINALIZER in each.finalizers]
    database_resources = [DatabaseResource(cluster, each) for each in objs if each.kind == DATABASES.kind]
    offers = read_offers(cluster, database_resources)
    role_resources = [RoleResource(cluster, each, offers) for each in objs if each.kind == ROLES.kind]
    # A reader must lose a read-only role before that becomes the read-write role.
    resources: list[Dependent[Any]] = [*role_resources, *database_resources]
    deps.tracker.start_cluster(key, [each.resource.key for each in resources], deps.now)
    inputs = ClusterInputs(cluster)
    due = _start_due(cluster, resources, inputs)
    await access.end_blocking_sessions(cluster)
    if due:
        await access.restrict_system_databases(cluster)
    failed: dict[Dependent[Any], ApiError] = {}
    await _request_roles(cluster, resources, due, failed)
    finished = await _finish_all(due, failed)
    written = ClusterInputs(cluster)
    for resource in finished:
        obj = due[resource]
        seen = inputs.of(resource, obj)
        # A write may be undone before the next reconcile, which would then find the same inputs.
        may_skip = seen == written.of(resource, obj) and _may_skip(resource)
        recorded = (seen, resource.resource.resource_version) if may_skip else None
        deps.tracker.finish(obj.key, recorded, deps.now, retry=resource.status.retry)
    has_ended = await _end_former_access(cluster)
    deps.tracker.expect_access_change(key, _next_access_change(role_resources, database_resources))
    if failed:
        raise next(iter(failed.values()))
    retry_delay = deps.tracker.retry_delay(key, deps.now) or (None if has_ended else RETRY_INTERVAL)
    delays = list(filter(None, (retry_delay, deps.tracker.access_delay(key, deps.now))))
    if isinstance(result, Result):
        delays += filter(None, (deps.tracker.resync_delay(key, deps.now), result.interval))
    return Result(interval=min(delays)) if delays else result


async def _request_roles(
    cluster: ClusterContext,
    resources: Sequence[Dependent[Any]],
    due: Collection[Dependent[Any]],
    failed: dict[Dependent[Any], ApiError],
) -> None:
    """Prepare the resources that are due, and write the role list."""
    for resource in due:
        with _isolate_errors(resource, failed):
            await _STEPS[resource.path].prepare(resource)
    if not isinstance(cluster.state, ReachableServer) or cluster.paused:
        return
    await cancellation.cancel_orphaned_requests(cluster, resources)
    cancelled = await _cancel_requests(due, failed)
    await _sync_roles(cluster.state, [_build_requester(each, due=each in due) for each in resources], cancelled)
    for resource in due:
        with _isolate_errors(resource, failed):
            await logins.enforce_role_list(resource)


def _next_access_change(people: Sequence[RoleResource], owners: Sequence[DatabaseResource]) -> datetime | None:
    """Return the time at which the next entry ends, or the present if a database has just got or lost a level."""
    if not people:
        return None
    cluster = people[0].cluster
    before, after = (
        {name: offer.applied for name, offer in offers.items()}
        for offers in (people[0].offers, read_offers(cluster, owners))
    )
    times = [until for resource in people for until in resource.expiries]
    if before != after:
        times.append(cluster.deps.now)
    return min(times, default=None)


async def _end_former_access(cluster: ClusterContext) -> bool:
    """End the logins and sessions that no resource accounts for any longer. Return False if a retry is needed."""
    if not isinstance(cluster.state, ReachableServer) or cluster.paused:
        return True
    is_done = True
    try:
        # The cluster reports its invalid spec itself.
        with suppress(ValidationError):
            await disable_retained_roles(cluster)
    except ReconcileError:
        is_done = False
    try:
        return await sessions.end_standby_sessions(cluster.state) and is_done
    except ReconcileError:
        return False


def _start_due(
    cluster: ClusterContext, resources: Sequence[Dependent[Any]], inputs: ClusterInputs
) -> dict[Dependent[Any], Object]:
    """Start the reconcile of the resources that are due, and return each with its object before any write."""
    schedule, now = cluster.deps.tracker, cluster.deps.now
    # Only the claims of its requester show whether a pending copy is still allowed.
    copies = cancellation.pending_requests(cluster) if isinstance(cluster.state, ReachableServer) else ()
    copying = {each.requester_uid for each in copies if each.template != DEFAULT_TEMPLATE}
    due = {}
    for resource in resources:
        obj = resource.resource
        if obj.uid in copying or schedule.is_due(obj.key, (inputs.of(resource, obj), obj.resource_version), now):
            schedule.start(obj.key, cluster.key)
            due[resource] = obj
    return due


async def _cancel_requests(resources: Iterable[Dependent[Any]], failed: dict[Dependent[Any], ApiError]) -> set[str]:
    """Cancel requests for databases, and return the roles that must leave the role list."""
    cancelled: set[str] = set()
    for resource in resources:
        # After these errors, the claims may not have been read.
        is_unreadable = resource.blocked is not None and resource.blocked.reason == Reason.RECORD_UNREADABLE
        if resource not in failed and not is_unreadable:
            with _isolate_errors(resource, failed):
                if isinstance(resource, DatabaseResource):
                    await cancellation.cancel_database_requests(resource)
                cancelled |= await cancellation.cancel_role_requests(resource)
    return cancelled


async def _finish_all(
    resources: Iterable[Dependent[Any]], failed: dict[Dependent[Any], ApiError]
) -> list[Dependent[Any]]:
    """Run the steps that follow the role sync. Return the resources whose status was written or finalizer removed."""
    finished = []
    for resource in resources:
        with _isolate_errors(resource, failed):
            if not resource.blocked:
                await _STEPS[resource.path].finish(resource)
        with _isolate_errors(resource, failed):
            if resource not in failed:
                await _write_status_or_finalize(resource)
                finished.append(resource)
    return finished


def _may_skip(resource: Dependent[Any]) -> bool:
    """Return True unless the resource has role requests that were not granted, which the next merge must see again."""
    server = resource.cluster.state
    if resource.blocked or not isinstance(server, ReachableServer):
        return True
    roles_status = server.status.current.managed_roles_status
    requested = {each.role for each in _STEPS[resource.path].role_intents(resource)}
    return server.roles_error is None and roles_owned_by(resource.role_owner, requested, roles_status) == requested


@contextmanager
def _isolate_errors(resource: Dependent[Any], failed: dict[Dependent[Any], ApiError]) -> Iterator[None]:
    """Confine errors to one resource. Transient API errors are collected in `failed` and kept out of the status."""
    try:
        obj = resource.resource
        with (
            logs.with_fields(kind=obj.kind, namespace=obj.namespace, resource=obj.name),
            translate_unreadable_claims(),
        ):
            yield
    except ReconcileError as error:
        resource.blocked = error
    except ApiError as error:
        resource.blocked = ReconcileError.retrying("Rejected", error.message)
        if not isinstance(error, Forbidden | Invalid):
            failed[resource] = error


async def _write_status_or_finalize(resource: Dependent[Any]) -> None:
    deps = resource.cluster.deps
    if resource.finalized and not resource.blocked:
        await finalizers.remove(deps.kube, resource.path, resource.resource, deps.manager)
    else:
        _STEPS[resource.path].summarize_status(resource)
        await resource.status.write()


async def _sync_roles(server: ReachableServer, requesters: Sequence[RoleRequester], cancelled: Collection[str]) -> None:
    """Write the roles of all resources on the cluster in one patch, and record their owners.

    The roles of a blocked or skipped resource are left unchanged.
    """
    writer, cnpg = server.status, server.cnpg
    owners = writer.before.role_owners
    existing = {name for class_, name in server.observed if class_ == ROLE_CLASS}
    requested = {intent.role for each in requesters for intent in each.intents or ()}
    state = RoleState(
        owners=owners,
        deleted_uids={each.uid for each in owners.values()} - {each.owner.uid for each in requesters},
        missing=requested - existing,
        existing=existing,
        cancelled=cancelled,
    )
    with suppress(ValidationError):
        spec, key = server.spec, writer.resource.key
        denied = {role for role, each in owners.items() if not allows_namespace(spec, key.namespace, each.namespace)}
        disabled = set(filter(cnpg.is_present, denied))
        state = replace(state, allowed_options=partial(allowed_role_options, spec, key), disabled=disabled)
    merged = cnpg.merge_roles(requesters, state)
    status = cnpg.roles_status(merged)
    # A listed role without an owner counts as foreign, so add owners before the write and remove them after.
    writer.update(managed_roles_status=status.model_copy(update={"role_owners": {**owners, **merged.owners} or None}))
    await writer.checkpoint()
    try:
        await cnpg.write_roles(merged)
        tag = server.write_tag(WriteCause.SPEC_CHANGE)
        await sessions.disable_active_roles(server, existing.intersection(state.disabled), tag)
    except ReconcileError as error:
        # Only resources that are waiting for a role change report this error.
        server.roles_error = error
        return
    removed = {role: owner for role, owner in owners.items() if role not in merged.owners}
    writer.update(managed_roles_status=status, reserved_roles=reserve(writer.before, writer.resource.key, removed))
    await writer.checkpoint()


def _build_requester(resource: Dependent[Any], *, due: bool) -> RoleRequester:
    created = resource.resource.created or resource.cluster.deps.now
    if not due:
        return RoleRequester(resource.role_owner, created, None)
    intents = None if resource.blocked else tuple(_STEPS[resource.path].role_intents(resource))
    limits = {role: resource.role_limits(role) for role in (*resource.held_roles, *resource.disabled_roles)}
    return RoleRequester(resource.role_owner, created, intents, limits)
