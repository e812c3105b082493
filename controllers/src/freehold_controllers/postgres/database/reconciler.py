"""Reconcile the PostgresDatabases of a cluster that are due (see `schedule`), after the cluster itself.

Each resource requests its roles, oldest first. The requests are merged into one write. Each resource then continues as
far as its own roles allow.

Reads are uncached and every action is first recorded in the status or a claim, so the next reconcile recovers from any
crash. A failure of one resource or database does not block the others.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import replace
from functools import partial
from typing import Any

from pydantic import ValidationError

from freehold.admission.checks_postgres import stored_namespace_denial
from freehold.admission.subject import Subject
from freehold.admission.validate import reference_error, spec_error
from freehold.api.annotations import FINALIZER, is_abandoned
from freehold.api.blocked import BlockedBy, Retry
from freehold.api.common import WaitingFor
from freehold.api.messages import field_sentence
from freehold.api.model import format_validation_error
from freehold.api.notices import Notice
from freehold.api.reasons import Reason
from freehold.audit.write_tag import WriteCause
from freehold.claims import rules
from freehold.kube.conditions import get_conditions
from freehold.kube.errors import ApiError, Forbidden, Invalid
from freehold.kube.objects import CUSTOM_RESOURCE_DEFINITIONS, Key, Object
from freehold.postgres.api.cluster import PostgresClusterSpec, allowed_role_options, allows_namespace
from freehold.postgres.api.common import ACCESS_ROLE_PREFIX, CLUSTERS, DATABASES, list_first
from freehold.postgres.api.database import (
    DATABASE,
    ROLE_CLASS,
    DatabaseStatus,
    PostgresDatabaseSpec,
    RoleStatus,
    SecretBinding,
)
from freehold.postgres.cnpg.database import DEFAULT_TEMPLATE
from freehold.postgres.cnpg.phases import Phase
from freehold.postgres.cnpg.reserved_roles import reserve
from freehold.postgres.cnpg.roles import RoleIntent, RoleRequester, RoleState
from freehold.postgres.sql.catalog import OwnershipState
from freehold.postgres.sql.statements import remove_password_statement, revoke_memberships_statement, roles_owned_by
from freehold.telemetry import logs
from freehold_controllers.common import finalizers
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.common.reconciler import SETTLE_PERIOD
from freehold_controllers.common.status import READY, ConditionUpdate
from freehold_controllers.postgres.children import ChildClient
from freehold_controllers.postgres.claims import translate_unreadable_claims
from freehold_controllers.postgres.context import PostgresDependencies
from freehold_controllers.postgres.database import (
    access,
    cancellation,
    create,
    delete,
    lockouts,
    memberships,
    proofs,
    roles,
    sessions,
)
from freehold_controllers.postgres.database.cluster_context import ClusterContext, ReachableServer
from freehold_controllers.postgres.database.context import (
    CLAIMED,
    CLEANED_UP,
    CLUSTER_READY,
    CONFIG_MAPS_READY,
    DATABASES_READY,
    PRIVILEGES_READY,
    ROLES_READY,
    SECRETS_READY,
    DatabaseContext,
    DatabaseResource,
)
from freehold_controllers.postgres.database.dependent import Dependent
from freehold_controllers.postgres.database.inputs import ClusterInputs
from freehold_controllers.postgres.database.retained import disable_retained_roles
from freehold_controllers.postgres.schedule import RETRY_INTERVAL
from freehold_controllers.postgres.status import CONVERGED, PAUSED
from freehold_controllers.postgres.watches import list_cluster_databases
from freehold_controllers.runtime.worker import ReconcileOutcome, Result


async def reconcile_databases(
    deps: PostgresDependencies, children: ChildClient, key: Key, result: ReconcileOutcome
) -> ReconcileOutcome:
    """Reconcile the PostgresDatabases that reference the cluster `key`, even if it is terminating or missing.

    Return their result combined with `result`, which is that of the cluster itself.
    """
    objs = await list_cluster_databases(deps.kube, key)
    objs = [each for each in objs if not deps.namespaces or each.namespace in deps.namespaces]
    cluster_obj = await children.get(CLUSTERS, key.name, key.namespace)
    # Without a PostgresDatabase, retained roles may be left, or the sessions of restored roles on a standby.
    if not objs and not (cluster_obj and cluster_obj.status.keys() & {"managedRolesStatus", "standbySessions"}):
        deps.tracker.forget_cluster_databases(key)
        return result
    cluster = ClusterContext(deps, children, key, cluster_obj)
    await cluster.load()
    objs.sort(key=lambda each: (each.created, each.uid))
    resources = [DatabaseResource(cluster, each) for each in objs if not each.deleting or FINALIZER in each.finalizers]
    deps.tracker.start_cluster(key, [each.resource.key for each in resources], deps.now)
    inputs = ClusterInputs(cluster)
    due = _start_due(cluster, resources, inputs)
    await access.end_blocking_sessions(cluster)
    if due:
        await access.restrict_system_databases(cluster)
    failed: dict[DatabaseResource, ApiError] = {}
    for resource in due:
        with _isolate_errors(resource, failed):
            await _prepare(resource)
    if isinstance(cluster.state, ReachableServer) and not cluster.paused:
        await cancellation.cancel_orphaned_requests(cluster, resources)
        cancelled = await _cancel_requests(due, failed)
        await _sync_roles(cluster.state, [_build_requester(each, due=each in due) for each in resources], cancelled)
        for resource in due:
            with _isolate_errors(resource, failed):
                await _enforce_role_list(resource)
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
    if failed:
        raise next(iter(failed.values()))
    retry_delay = deps.tracker.retry_delay(key, deps.now) or (None if has_ended else RETRY_INTERVAL)
    if not isinstance(result, Result):
        return Result(interval=retry_delay) if retry_delay else result
    delays = (deps.tracker.resync_delay(key, deps.now), retry_delay, result.interval)
    return Result(interval=min(filter(None, delays)))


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
    cluster: ClusterContext, resources: Sequence[DatabaseResource], inputs: ClusterInputs
) -> dict[DatabaseResource, Object]:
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


async def _cancel_requests(resources: Iterable[DatabaseResource], failed: dict[DatabaseResource, ApiError]) -> set[str]:
    """Cancel requests for databases, and return the roles that must leave the role list."""
    cancelled: set[str] = set()
    for resource in resources:
        # After these errors, the claims may not have been read.
        is_unreadable = resource.blocked is not None and resource.blocked.reason == Reason.RECORD_UNREADABLE
        if resource not in failed and not is_unreadable:
            with _isolate_errors(resource, failed):
                await cancellation.cancel_database_requests(resource)
                cancelled |= await cancellation.cancel_role_requests(resource)
    return cancelled


async def _finish_all(
    resources: Iterable[DatabaseResource], failed: dict[DatabaseResource, ApiError]
) -> list[DatabaseResource]:
    """Run the steps that follow the role sync. Return the resources whose status was written or finalizer removed."""
    finished = []
    for resource in resources:
        with _isolate_errors(resource, failed):
            if not resource.blocked:
                await _finish(resource)
        with _isolate_errors(resource, failed):
            if resource not in failed:
                await _write_status_or_finalize(resource)
                finished.append(resource)
    return finished


def _may_skip(resource: DatabaseResource) -> bool:
    """Return True unless the resource has role requests that were not granted, which the next merge must see again."""
    server = resource.cluster.state
    if resource.blocked or not isinstance(server, ReachableServer):
        return True
    roles_status = server.status.current.managed_roles_status
    requested = {each.role for each in _role_intents(resource)}
    return server.roles_error is None and roles_owned_by(resource.role_owner, requested, roles_status) == requested


@contextmanager
def _isolate_errors(resource: DatabaseResource, failed: dict[DatabaseResource, ApiError]) -> Iterator[None]:
    """Confine errors to one resource. Transient API errors are collected in `failed` and kept out of the status."""
    try:
        obj = resource.resource
        with (
            logs.with_fields(kind=DATABASES.kind, namespace=obj.namespace, resource=obj.name),
            translate_unreadable_claims(),
        ):
            yield
    except ReconcileError as error:
        resource.blocked = error
    except ApiError as error:
        resource.blocked = ReconcileError.retrying("Rejected", error.message)
        if not isinstance(error, Forbidden | Invalid):
            failed[resource] = error


async def _prepare(resource: DatabaseResource) -> None:
    cluster, deps = resource.cluster, resource.cluster.deps
    if resource.resource.deleting:
        await resource.claims.load_all()
    else:
        await resource.claims.load(resource.named_keys)
    if await _exclude(resource):
        return
    await _observe_access(resource)
    try:
        spec = resource.resource.parsed(PostgresDatabaseSpec)
        if cluster.resource:
            cluster.resource.parsed(PostgresClusterSpec)
    except ValidationError as error:
        raise ReconcileError("InvalidConfiguration", f"invalid spec: {format_validation_error(error)}") from error
    resource.namespace_uid = await cluster.children.namespace_uid(resource.resource.namespace)
    await _collect_databases(resource, spec)
    if spec.paused or cluster.paused:
        paused_field = "spec.paused" if spec.paused else f"spec.paused of {cluster.key}"
        raise ReconcileError.waiting(
            PAUSED,
            field_sentence(paused_field, "is true"),
            remedy="set it to false to resume reconciliation",
            waiting_for=WaitingFor.resource(cluster.key, PAUSED) if cluster.paused else None,
        )
    if resource.resource.deleting:
        await _mark_for_removal(resource)
    elif rejection := await _admission_error(resource, spec):
        raise rejection
    elif cluster.resource is None and isinstance(cluster.state, ReconcileError):
        raise cluster.state
    else:
        resource.status.resource = await finalizers.add(deps.kube, DATABASES, resource.resource, deps.manager)
        await resource.checkpoint()
    for database in resource.databases:
        await _prepare_database(database)
    await resource.checkpoint()


async def _observe_access(resource: DatabaseResource) -> None:
    """Run the steps that a paused or invalid resource needs too, so that no access returns or outlasts its end."""
    await lockouts.keep_lockouts(resource)
    for database in resource.databases:
        for role in database.roles.values():
            database.request_roles(role.model_copy(update={"disabled": role.name in resource.disabled_roles or None}))
        if isinstance(resource.cluster.state, ReachableServer):
            with database.step(CLEANED_UP):
                await memberships.track_members(database)


async def _prepare_database(database: DatabaseContext) -> None:
    if database.entry:
        if isinstance(database.cluster.state, ReachableServer):
            roles.mark_former_owner(database, database.entry)
        await create.prepare_database(database, database.entry)
        with database.step(CLEANED_UP):
            await roles.end_revoked_sessions(database)
    if isinstance(database.cluster.state, ReachableServer):
        with database.step(CLEANED_UP):
            await delete.disable_removed_roles(database)
    with database.step(CLEANED_UP):
        if database.entry is None:
            await delete.prepare_removal(database)
        elif _is_manageable(database):
            await delete.retire_roles(database, database.entry)


async def _exclude(resource: DatabaseResource) -> bool:
    """Mark a resource as `excluded` and return True if it is. It is then blocked, unless it is being deleted."""
    cluster, obj = resource.cluster, resource.resource
    denial = stored_namespace_denial(cluster.resource, cluster.key, obj.namespace)
    if denial and not resource.claims.held:
        await resource.claims.load_all()
    if denial and not resource.claims.held and not any(each.roles for each in resource.databases):
        resource.excluded, resource.databases = True, []
        resource.blocked = None if obj.deleting else ReconcileError("NamespaceNotAllowed", denial)
    return resource.excluded


async def _admission_error(resource: DatabaseResource, spec: PostgresDatabaseSpec) -> ReconcileError | None:
    """Return the error of the admission checks that blocks the whole resource, or None."""
    subject = Subject(DATABASE, resource.resource, spec, parents={resource.cluster.key: resource.cluster.resource})
    finding = spec_error(subject) or await reference_error(subject)
    # A forbidden extension or role option blocks only its own database, which reports it.
    if finding is None or finding.reason in ("ExtensionNotAllowed", "RoleOptionNotAllowed"):
        return None
    return ReconcileError(finding.reason or "InvalidConfiguration", finding.message)


async def _collect_databases(resource: DatabaseResource, spec: PostgresDatabaseSpec) -> None:
    """Merge the databases in the spec with those recorded in the status and claims."""
    entries = {each.name: each for each in spec.databases}
    known = {each.status.name for each in resource.databases}
    resource.databases += [
        DatabaseContext(resource, DatabaseStatus(name=name, ready=False)) for name in entries if name not in known
    ]
    for database in resource.databases:
        database.entry = entries.get(database.status.name)
        await database.record_retention()


async def _mark_for_removal(resource: DatabaseResource) -> None:
    annotations = resource.resource.annotations
    # Deleting the CRD uninstalls Freehold and must not delete data.
    retain = (
        await resource.cluster.deps.kube.is_deleting(CUSTOM_RESOURCE_DEFINITIONS, DATABASES.crd_name)
        or is_abandoned(annotations)
        or resource.namespace_denied
        or rules.transfer_target(resource.claims.holder, annotations)
    )
    for database in resource.databases:
        if not retain:
            await _restore_claims(database)
        # Recover roles from the claims in case the status lost them.
        _, *role_keys = database.catalog_keys
        missing_roles = (
            each[1] for each in role_keys if resource.claims.may_own_object(each) and each[1] not in database.roles
        )
        database.request_roles(*(RoleStatus(name=role, exists=True) for role in missing_roles))
        database.entry = None
        if retain:
            database.update_status(deletion_policy="Retain")


async def _restore_claims(database: DatabaseContext) -> None:
    """Rebuild the lost claims of a resource that is being deleted. Without them, the database is kept."""
    if database.claims.record(database.key).proof or not isinstance(database.cluster.state, ReachableServer):
        return
    if proofs.stored_marker(database):
        with suppress(ReconcileError):
            for key in database.catalog_keys:
                await database.claims.acquire(key)
            await proofs.resolve_ownership(database)


def _is_manageable(database: DatabaseContext) -> bool:
    """Return True if the server is reachable and the database passed the ownership check."""
    return CLAIMED in database.passed and isinstance(database.cluster.state, ReachableServer)


async def _finish(resource: DatabaseResource) -> None:
    for database in resource.databases:
        if database.entry:
            await create.finish_database(database, database.entry)
        if CLEANED_UP not in database.errors:
            with database.step(CLEANED_UP):
                if database.entry is None:
                    await delete.finish_removal(database)
                elif _is_manageable(database):
                    await delete.delete_unused_secret(database, database.entry)
    claims = resource.claims
    if not resource.resource.deleting:
        resource.databases = [each for each in resource.databases if not each.removed]
        waiting = any(error.is_waiting for each in resource.databases for error in each.errors.values())
        if not waiting and resource.status.before.converged_generation != resource.resource.generation:
            # Before a generation converges, find the claims that neither the spec nor the status names.
            await claims.load_all()
        # Free retained objects for other resources. Keep unused claims, which admission may have acquired for the next
        # generation.
        needed = {key for each in resource.databases for key in each.catalog_keys}
        await claims.release([each for each in claims.held.keys() - needed if claims.may_own_object(each)])
    elif resource.finalized:
        # Keep claims with proof of ownership, so that another resource can reclaim the retained objects.
        await claims.release(
            [each for each in claims.held if resource.cluster.data_gone or not claims.record(each).proof]
        )
        if target := rules.transfer_target(claims.holder, resource.resource.annotations):
            await claims.transfer(target)
        elif not is_abandoned(resource.resource.annotations):
            await claims.mark_released()


async def _write_status_or_finalize(resource: DatabaseResource) -> None:
    deps = resource.cluster.deps
    if resource.finalized and not resource.blocked:
        await finalizers.remove(deps.kube, DATABASES, resource.resource, deps.manager)
    else:
        _summarize_status(resource)
        await resource.status.write()


async def _sync_roles(server: ReachableServer, requesters: Sequence[RoleRequester], cancelled: Collection[str]) -> None:
    """Write the roles of all PostgresDatabases on the cluster in one patch, and record their owners.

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


async def _enforce_role_list(resource: Dependent[Any]) -> None:
    """Take from the resource's roles with SQL what CloudNativePG would take only later, or not at all."""
    server = resource.cluster.server()
    tag = resource.write_tag
    owned = [role for role in resource.held_roles if resource.owns_role(role)]
    await sessions.disable_active_roles(server, [role for role in owned if role in resource.disabled_roles], tag)
    for role in filter(server.cnpg.is_present, owned):
        observed = server.observed[ROLE_CLASS, role]
        if observed.has_password and not resource.role_limits(role).has_password:
            await server.primary.execute([remove_password_statement(role)], tag)
        kept = server.cnpg.listed_attributes(role).in_roles
        if len(observed.in_roles) > len(kept.intersection(observed.in_roles)) and not resource.paused:
            await server.primary.execute([revoke_memberships_statement(role, kept)], tag)


def _build_requester(resource: DatabaseResource, *, due: bool) -> RoleRequester:
    created = resource.resource.created or resource.cluster.deps.now
    intents = tuple(_role_intents(resource)) if due and not resource.blocked else None
    limits = {role: resource.role_limits(role) for role in (*resource.held_roles, *resource.disabled_roles)}
    return RoleRequester(resource.role_owner, created, intents, limits)


def _role_intents(resource: DatabaseResource) -> Iterator[RoleIntent]:
    claims = resource.claims
    removed = {role for each in resource.databases for role in delete.removed_roles(each)}
    for role in (role for each in resource.databases for role in each.roles.values()):
        key = (ROLE_CLASS, role.name)
        ownership = claims.ownership_state(key)
        accepted = ownership in (OwnershipState.OWNED, OwnershipState.MISSING) or (
            ownership is OwnershipState.ABSENT and claims.has_create_attempt(key)
        )
        if accepted and (role.secret_ref or not role.exists):
            secret = role.secret_ref.name if role.secret_ref else ""
            attributes = roles.requested_attributes(resource, role.name)
            yield RoleIntent(
                role.name, secret, role.exists, ownership is OwnershipState.OWNED, attributes, role.name not in removed
            )


_SUCCESS_REASONS = {
    CLAIMED: ("ClaimsAcquired", "all databases and roles are claimed by this resource"),
    SECRETS_READY: ("SecretsCreated", "the Secrets of all roles exist"),
    ROLES_READY: ("RolesAvailable", "all role passwords match their Secrets"),
    DATABASES_READY: ("DatabasesAvailable", "all databases are up to date"),
    PRIVILEGES_READY: ("PrivilegesGranted", "all privileges are up to date"),
    CONFIG_MAPS_READY: ("ConfigMapsCreated", "the ConfigMaps of all databases exist"),
    CLEANED_UP: ("CleanupComplete", "no removed database or role is waiting for cleanup"),
}
"""Reason and message of each step's condition when it is true."""


def _summarize_status(resource: DatabaseResource) -> None:
    """Set the conditions and phase from the step results. Conditions of steps that did not run are unchanged."""
    status, obj = resource.status, resource.resource
    state = resource.blocked if resource.excluded else resource.cluster.state
    unreachable = state if isinstance(state, ReconcileError) else None
    if unreachable:
        status.set_error(CLUSTER_READY, unreachable)
    else:
        status.set_true(CLUSTER_READY, "ClusterAvailable", f"{resource.cluster.key} is available")
    errors = [each for type_ in _SUCCESS_REASONS if (each := _set_step_condition(resource, type_))]
    paused = resource.blocked is not None and resource.blocked.reason == PAUSED
    if not paused:
        for database in resource.databases:
            first = resource.blocked or next(iter(database.errors.values()), unreachable)
            database.update_status(ready=first is None and not database.removed, message=str(first) if first else None)
    status.update(databases=[each.status for each in resource.databases] or None, binding=_binding(resource))
    lockouts.report_lockouts(resource, _notices(resource))
    # Report errors that need user action before those that only need time.
    error = resource.blocked or min(errors, key=lambda each: each.is_waiting, default=unreachable)
    if error and error.lacks_dependency and not obj.deleting:
        error = _await_cluster(resource, error)
    if error:
        status.set_error(CONVERGED, error)
    else:
        status.set_true(CONVERGED, "Converged", "the resource is up to date")
        status.update(converged_generation=obj.generation)
    _set_readiness(resource, error, reachable=unreachable is None, paused=paused)


def _notices(resource: DatabaseResource) -> list[Notice]:
    """Return one notice for each reason, for all databases. A stored notice stays until all of them are checked."""
    found: dict[str, list[str]] = {}
    declared = [database for database in resource.databases if database.entry]
    for database in declared:
        for reason, message in ((database.notices or {}) | database.other_notices | _disabled_notice(database)).items():
            found.setdefault(reason, []).append(f"{database.status.name}: {message}")
    notices = {reason: Notice(reason=reason, message="; ".join(messages)) for reason, messages in found.items()}
    if resource.blocked or any(database.notices is None for database in declared):
        notices = {notice.reason: notice for notice in resource.status.before.notices or ()} | notices
    # UndeclaredAccess comes first, because it can mean more access than intended.
    return [notices[reason] for reason in sorted(notices, reverse=True)]


def _disabled_notice(database: DatabaseContext) -> dict[str, str]:
    """Return the notice that names the members of disabled roles, because they can still log in with its privileges."""
    server = database.cluster.state
    if not isinstance(server, ReachableServer):
        return {}
    sentences = []
    for role in sorted(database.parent.disabled_roles & database.roles.keys()):
        members = [
            name.removeprefix(ACCESS_ROLE_PREFIX)
            for (_class, name), observed in server.observed.items()
            if role in observed.in_roles
        ]
        remark = f", but its members keep its privileges: {list_first(members)}" if members else ""
        sentences.append(f"role {role} cannot log in{remark}")
    return {"RoleDisabled": "; ".join(sentences)} if sentences else {}


def _await_cluster(resource: DatabaseResource, error: ReconcileError) -> ReconcileError:
    """Retry a missing cluster for `SETTLE_PERIOD`, and then report a failure. Its creation starts a reconcile."""
    conditions = (each for each in get_conditions(resource.resource) if each.type == CLUSTER_READY)
    since = next((each.last_transition_time for each in conditions if each.status == "False"), None)
    if since is None or resource.cluster.deps.now - since < SETTLE_PERIOD:
        return error.with_backoff()
    return replace(error, by=BlockedBy.OVERDUE_DEPENDENCY)


def _set_readiness(resource: DatabaseResource, error: ReconcileError | None, *, reachable: bool, paused: bool) -> None:
    """Set the Ready condition and the phase. A paused resource stays ready while its databases are usable."""
    status, deleting = resource.status, resource.resource.deleting
    usable = reachable and not deleting and all(each.status.ready for each in resource.databases)
    if error is None or (paused and usable and not resource.namespace_denied):
        # `status.waitingFor` is taken from Ready, and names a paused cluster.
        waiting_for = error.waiting_for if error else None
        message = "all databases are available"
        status.conditions[READY] = ConditionUpdate("True", "DatabasesAvailable", message, waiting_for=waiting_for)
        status.update(phase=Phase.READY)
        return
    status.set_error(READY, error)
    if deleting:
        status.update(phase="Deleting")
    elif error.is_waiting:
        status.update(phase=Phase.PROVISIONING if reachable and not paused else Phase.PENDING)
    else:
        status.update(phase=Phase.FAILED)
    if status.before.phase in (None, Phase.READY):
        status.update(last_transition_time=resource.cluster.deps.now.replace(microsecond=0))


def _binding(resource: DatabaseResource) -> SecretBinding | None:
    """Return the read-write Secret of the first database in the spec, once that database is usable."""
    names = [each.get("name") for each in resource.resource.spec.get("databases") or ()]
    first = next((each.status for each in resource.databases if each.status.name in names[:1]), None)
    if first is None or first.config_map_ref is None or first.rw_user_secret_ref is None:
        return None
    return SecretBinding(name=first.rw_user_secret_ref.name)


def _set_step_condition(resource: DatabaseResource, type_: str) -> ReconcileError | None:
    """Set a step's condition from its results for all databases, and return the combined error, if any."""
    errors = {each.status.name: each.errors[type_] for each in resource.databases if type_ in each.errors}
    if errors:
        worst = min(errors.values(), key=lambda each: each.is_waiting)
        message = "; ".join(f"{name}: {each}" for name, each in errors.items())
        error = ReconcileError(
            worst.reason,
            message,
            waiting_for=worst.waiting_for,
            by=BlockedBy.PROGRESS if worst.is_waiting else BlockedBy.FAILURE,
            retry=Retry.BACKOFF if any(failure.is_retried for failure in errors.values()) else Retry.ON_EVENT,
        )
        resource.status.set_error(type_, error)
        return error
    declared = [each for each in resource.databases if each.entry]
    if declared and all(type_ in each.passed for each in declared):
        reason, message = _SUCCESS_REASONS[type_]
        resource.status.set_true(type_, reason, message)
    return None
