"""Reconciler for all Snowflake kinds. Start reading at `reconcile`.

A crash between any two steps is safe. The next reconcile recovers from the claim, the finalizer and the state in
Snowflake. This module orders the steps, and the pure functions in `freehold.snowflake.planner` make the decisions.

- Crash during CREATE: `create.py` records the attempt in the claim, and `planner/decide.py` recognizes its result.
- Renames: `rename.py`.
- Resources that a resync skips: `resync/`.
- Other clusters: `ExternalClient.execute` asks `registry/guard.py` before every write.
- Permission to DROP: `delete.py` asks `planner/decide_deletion.py`, and `drop.py` makes the last checks.
- Reading the resource, reporting errors and requeuing: `common/reconciler.py`.
"""

from __future__ import annotations

import math
from collections.abc import Awaitable, Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import timedelta
from functools import partial

from freehold.api.annotations import CONFIRM_CHANGE
from freehold.api.reasons import POLLED, Blocked, Reason
from freehold.api.resource import ResourceType
from freehold.base.concurrency import run_concurrently
from freehold.base.identifiers import InvalidName, qualified
from freehold.base.identity import Binding, Identity, Name, is_entry
from freehold.base.large_inputs import without_blocking
from freehold.base.text import format_names
from freehold.catalog import column_renames
from freehold.catalog.named_objects import tracked_after_renames
from freehold.catalog.reservations import Reserved, Wanted
from freehold.claims.model import CLAIM, Claim, ClaimSpec, Holder
from freehold.kube.conditions import is_current
from freehold.kube.objects import Key, Object
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model import bulk_grants
from freehold.snowflake.model.observation import Depth, Observation
from freehold.snowflake.model.steps import FieldDiff
from freehold.snowflake.observer import retained
from freehold.snowflake.observer.grants import (
    GrantExpansion,
    expand_bulk_grants,
    expand_identities,
    overriding_schemas,
)
from freehold.snowflake.observer.observer import is_owner
from freehold.snowflake.observer.scope_grants import with_overlaps
from freehold.snowflake.planner import diff, hashes, statements
from freehold.snowflake.planner.decide import (
    Decision,
    after_binding,
    check_paused,
    decide,
    find_drift,
    is_applied_but_unhealthy,
    is_promotion_used,
    promotion_field,
)
from freehold.snowflake.planner.decide_deletion import check_option_revoked
from freehold.snowflake.planner.diff import is_row_edit, with_spec_changes
from freehold.snowflake.planner.overlap import overlap_state
from freehold.snowflake.planner.role_access import check_spelling
from freehold.snowflake.planner.simulate import simulate
from freehold.snowflake.planner.state import (
    MAX_UPDATE_ATTEMPTS,
    Absence,
    ClearIntent,
    Create,
    InSync,
    Observe,
    ObservedState,
    ReconcileInput,
    RecordOwnership,
    Recreate,
    ReportDrift,
    Update,
    proof_after_redefinition,
)
from freehold_controllers.common import finalizers
from freehold_controllers.common.claim_handle import ClaimHandle
from freehold_controllers.common.errors import ReconcileError, raise_if_blocked
from freehold_controllers.common.reconciler import Reconciler
from freehold_controllers.runtime.worker import ReconcileOutcome, Result
from freehold_controllers.snowflake.managed import drop, prepare, rename
from freehold_controllers.snowflake.managed.claims import (
    HeldClaims,
    acquire_claims,
    acquire_reservations,
    check_ownership_recorded,
    holds_nothing,
    outdated_access,
    read_container_claim,
    record_access,
    release_claims,
    release_if_denied,
    release_reservations,
)
from freehold_controllers.snowflake.managed.connector import VerifiedLogin
from freehold_controllers.snowflake.managed.context import (
    Dependencies,
    ManagedResource,
    reconcile_request,
    recording_reads,
)
from freehold_controllers.snowflake.managed.create import (
    create,
    is_first_grant,
    is_skipped,
    take_ownership,
    unless_unsupported,
    with_ownership_details,
    with_taken_name,
)
from freehold_controllers.snowflake.managed.delete import delete, remove_claimed, settle_rename
from freehold_controllers.snowflake.managed.errors import (
    explain_error,
    run_all,
)
from freehold_controllers.snowflake.managed.external import ExternalClient
from freehold_controllers.snowflake.managed.grants import access, changes, removed, scope
from freehold_controllers.snowflake.managed.grants.access import AccessReconciler
from freehold_controllers.snowflake.managed.grants.scope import HeldScope, ScopeReconciler
from freehold_controllers.snowflake.managed.history import ReconcileHistory
from freehold_controllers.snowflake.managed.read_only import reconcile_read_only
from freehold_controllers.snowflake.managed.resync.check import installation_hash
from freehold_controllers.snowflake.managed.resync.scheduler import ResyncScheduler
from freehold_controllers.snowflake.managed.status import ManagedStatusWriter, ObjectResult
from freehold_controllers.snowflake.managed.update import graph_lock, resuming, update
from freehold_controllers.snowflake.registry.takeover import check_resource
from freehold_controllers.snowflake.resync_inputs import (
    Inputs,
    Settled,
    claim_version,
    dependency_version,
    format_dependency,
)
from freehold_controllers.snowflake.shard_key import check_shard, shard_annotation
from freehold_controllers.snowflake.slices import TRANSFER_BATCH

_MAX_TIMER_INTERVAL = timedelta(minutes=5)
"""Longest time between two reconciles of a resource that waits for a period to end."""

_FUTURE_GRANTS_MAX_AGE_SECONDS = 60.0
"""Time for which the future grants of a database share the listings of its schemas. They only set a notice."""

_MAX_DECISIONS = 10
"""Maximum number of decisions in one reconcile. An object that keeps changing is retried later."""


@dataclass(slots=True)
class ReconcileContext:
    """State of one reconcile.

    Attributes:
        depth: Observation depth to use if the spec is unchanged.
        not_before: Monotonic time. A shared observation made after it is enough to find the object in sync.
        non_converging_hash: Hash of a spec that earlier updates failed to converge to.
        observed_deep: True once the reconcile has made a deep observation.
        removal_attempted: True once the reconcile has reached the step that revokes removed privileges.
        removal_waits: The time until each removal that is waiting can continue.
        until_next_period: Time until a field of `AlterOptions.periods` must be sent again, or None.
        reserved: The result of acquiring the reservations.
        reads: The dependencies that the reconcile has read.
        may_settle: False if the result depends on something that a resync by scope does not compare.
    """

    deps: Dependencies
    writer: ManagedStatusWriter
    depth: Depth
    not_before: float
    non_converging_hash: str | None
    observed_deep: bool = False
    removal_attempted: bool = False
    removal_waits: list[timedelta] = field(default_factory=list)
    until_next_period: timedelta | None = None
    reserved: Reserved = field(default_factory=Reserved)
    reads: dict[Key, Object | None] = field(default_factory=dict)
    may_settle: bool = True


class ManagedReconciler(Reconciler[ReconcileContext]):
    """Entry point for the resources of Snowflake kinds."""

    def __init__(self, deps: Dependencies) -> None:
        super().__init__(deps, read_only=deps.read_only)
        self._deps = deps
        self._history = ReconcileHistory(deps.connector)
        self.resync = ResyncScheduler(deps, self._history)

    async def reconcile(self, ctx: ReconcileContext) -> Result:
        await rename.follow_renames(self._deps, ctx.writer.resource)
        await _settle_rename(ctx)
        await reconcile(ctx)
        # A grant on all objects has no deeper observation than its listings.
        result = self._history.record_success(ctx.writer.resource, deep=ctx.observed_deep or ctx.depth == "deep")
        timers = [ctx.until_next_period] if ctx.until_next_period else []
        if expires_at := ctx.writer.stored.previous_key_expires_at:
            # After the time has passed, the delay doubles while the key cannot be observed.
            timers.append(abs(expires_at - self._deps.now))
        if timers:
            remaining = max(min(timers), timedelta(seconds=1))
            return Result(interval=min(remaining, result.interval or _MAX_TIMER_INTERVAL))
        return replace(result, resync=ctx.writer.resync.record is None)

    async def finalize(self, ctx: ReconcileContext) -> Result:
        resource = ctx.writer.resource
        ctx.writer.name = ctx.writer.stored.fully_qualified_name or resource.name
        await rename.follow_renames(self._deps, resource)
        await delete(self._deps, ManagedResource.parse(resource, KINDS[resource.kind]))
        return self._history.record_success(resource, deep=False)

    def resource_type(self, key: Key) -> ResourceType:
        return KINDS[key.kind].resource.path

    def begin(self, resource: Object, not_before: float) -> ReconcileContext:
        deps, history = self._deps, self._history
        check_shard(resource)
        history.record_start(resource)
        writer, depth = ManagedStatusWriter(deps, resource), history.choose_depth(resource)
        return ReconcileContext(deps, writer, depth, not_before, history.non_converging_hash(resource.key))

    def explain(self, ctx: ReconcileContext, error: Exception) -> Blocked | None:
        if isinstance(error, InvalidName):
            return Blocked(Reason.VALIDATION_FAILED, f"invalid spec: {error}")
        return explain_error(error, ctx.writer, ctx.writer.resource)

    async def report_blocked(self, ctx: ReconcileContext, blocked: Blocked) -> None:
        self._history.record_blocked(ctx.writer.resource.key, blocked, ctx.writer.applied_hash)
        await ctx.writer.report_blocked(blocked)

    async def after_failure(self, ctx: ReconcileContext, blocked: Blocked) -> Blocked:
        deps, resource = self._deps, ctx.writer.resource
        ctx.writer.settled = ctx.writer.resync.record = None
        await release_if_denied(deps, resource, blocked)
        if not resource.deleting:
            await record_access(deps, resource, await outdated_access(deps, resource))
        if resource.deleting or not await removed.find_removed(deps, resource):
            return blocked
        cause = None
        # An entry whose object is about to be renamed only looks as if it were removed.
        respelled = blocked.reason is Reason.RENAMING and "privileges" not in resource.spec
        if not ctx.removal_attempted and blocked.reason is not Reason.RECONCILE_PAUSED and not respelled:
            cause = await removed.revoke_removed(deps, resource, partial(_remove_stale, ctx))
        if remaining := await removed.find_removed(deps, resource):
            ctx.writer.report_pending_revokes(
                [each.spec.identity.fqn for each in remaining], (cause or blocked).message
            )
        return removed.with_retry(blocked, cause, ctx.removal_waits) if remaining else blocked

    async def _run(self, resource: Object, ctx: ReconcileContext) -> ReconcileOutcome:
        with (
            self._deps.work.slice(resource.key),
            self.resync.reconciling(resource, ctx.writer.resync, lambda: ctx.writer.resource),
            recording_reads(ctx.reads),
        ):
            return await super()._run(resource, ctx)

    def requeue_stalled(self, ctx: ReconcileContext, blocked: Blocked) -> Result:
        # The state in Snowflake can change without an event, so such failures keep the normal resync interval.
        polled = blocked.reason in POLLED
        return self._history.next_resync(ctx.writer.resource) if polled else super().requeue_stalled(ctx, blocked)

    def forget(self, key: Key) -> None:
        super().forget(key)
        self._history.forget(key)
        self.resync.forget(key)
        self._deps.work.forget(key)


async def _settle_rename(ctx: ReconcileContext) -> None:
    """Settle an interrupted rename before anything can block the reconcile, because other resources wait for it."""
    deps, resource, kind = ctx.deps, ctx.writer.resource, KINDS[ctx.writer.resource.kind]
    holder = Holder.of(kind.resource.path, resource)
    if deps.claim_index.is_renaming(holder) and not deps.read_only and not resource.spec.get("paused"):
        managed = ManagedResource.parse(resource, kind, for_removal=True)
        await settle_rename(deps, managed, await deps.store.list_by_holder(holder))


async def reconcile(ctx: ReconcileContext) -> None:
    """Bring the Snowflake object, or the bindings, in line with the spec.

    Raises:
        ReconcileError: The reconcile is blocked. Snowflake, configuration and API server errors pass through.
    """
    deps, writer, kind = ctx.deps, ctx.writer, KINDS[ctx.writer.resource.kind]

    # 1. Validate, so that an invalid or paused resource causes no queries. Steps 1 to 3 only read, so a crash leaves
    # nothing behind.
    await prepare.check_provider_usable(deps, kind, writer.resource)
    managed = await ManagedResource.load(writer.resource, kind)
    raise_if_blocked(check_paused(managed.spec))

    # 2. Connect before resolving names, because an identity includes the verified account.
    login = await deps.connector.login(managed.key, *managed.provider, deleting=False)

    # 3. Prepare before claiming, so that a waiting resource does not block others. Names and permissions come before
    # references, so that a denied resource cannot probe what exists.
    get = deps.getter_for(managed.key)
    subject = prepare.subject_of(deps, managed, get)
    resolved = await prepare.resolve_names(subject)
    prepared = await prepare.resolve_dependencies(managed, login.account.name, get, deps.secrets, writer.tracked or ())
    check_claims = partial(prepare.check_claims_current, deps, managed, login, subject)
    relies_on_claims = await check_claims(ctx.not_before)
    managed = replace(managed, spec=prepared.spec)
    writer.references = await without_blocking(partial(prepare.reference_conditions, managed), managed.spec)
    now = deps.now
    writer.applied = hashes.with_periods(kind, managed.spec, prepared.field_hashes, now)
    ctx.until_next_period = hashes.until_next_period(kind, managed.spec, now)
    writer.applied_hash = hashes.applied_hash(writer.applied)
    entries = access.entries_in(resolved.names)
    writer.name = qualified(entries[0].role) if entries else format_names([str(each) for each in resolved.names])

    def client_for(name: Name | Binding) -> ExternalClient:
        client = deps.external_client(managed, login, kind.target_for(name), prepared.detail_queries)
        # A replaced object has no grants, so its replacement during this reconcile would itself cause a GRANT.
        return replace(client, check_consent=check_claims) if relies_on_claims else client

    role_access = partial(
        AccessReconciler.of, deps, managed, writer, subject, login.account.key, not_before=ctx.not_before
    )
    if managed.spec.management_policies.observe_only:
        names = () if entries else await expand_bulk_grants(resolved.names, client_for)
        observed = await _observe_only(ctx, managed, [client_for(each) for each in names])
        observed += [await role_access(client_for(resolved.names[0])).observe_only(entries)] if entries else []
        await writer.report_success(managed.spec, login, observed)
        return

    # 4. Claim before any write statement, so that two resources never change the same object. After a crash, the next
    # reconcile finds the claims, and the finalizer guarantees that deletion releases them.
    identities = prepare.verified_identities(resolved, login)
    takeover = await check_resource(deps.registry, managed.object, identities, read_only=deps.read_only)
    managed = replace(managed, takeover=takeover)
    await rename.check_names(deps, managed, identities)
    held, expanded = await _claim(ctx, managed, identities, login, client_for)
    raise_if_blocked(check_spelling(held.stale, identities))
    await _confirm_declared(deps, managed, held.handles)
    await record_access(deps, managed.object, held.handles)
    if await changes.await_revocations(deps, managed.object, identities):
        ctx.not_before = math.inf
    if inherited := await _inherit_tracked_fields(ctx, held.handles):
        prepared = replace(prepared, detail_queries=diff.required_detail_queries(kind, managed.spec, inherited))
    wanted = None
    if kind.reservations:
        spec, tracked = managed.spec, inherited or writer.tracked
        wanted = await without_blocking(partial(Wanted.of, kind, spec, held.handles[0].spec, tracked), spec, tracked)
        ctx.reserved = await acquire_reservations(deps, managed, wanted)

    # 5. Observe, decide and act for each object or binding. After a crash, its claim leads the next reconcile to the
    # same decision or the following one.
    operations: list[Callable[[], Awaitable[ObjectResult | None]]] = [
        partial(_reconcile_object, ctx, managed, client_for, each, prepared.spec_hash)
        for each in held.handles
        if not (entries or bulk_grants.parse_bulk_grant(each.spec.identity.identity.name))
    ]
    reconciler = role_access(client_for(resolved.names[0]), takeover=takeover) if entries else None
    if reconciler:
        operations.append(partial(reconciler.reconcile, held.handles))
    if scopes := _held_scopes([each for each in held.handles if not is_skipped(deps, managed, each.spec)], client_for):
        operations.append(partial(ScopeReconciler(deps, managed, scopes).reconcile, ctx.not_before))
    # Revoke stale bindings after adding the new ones, so that access is never interrupted.
    operations += [partial(_remove_stale, ctx, managed, each) for each in held.stale]
    ctx.removal_attempted = True
    progress = f"{writer}: checked {expanded.total - expanded.remaining} of {expanded.total} objects"
    with deps.work.of(managed.object).batch(expanded.claims, expanded.remaining, progress):
        results = await run_all(operations)
        if reconciler and await reconciler.can_grant_deferred():
            results = [await reconciler.reconcile(held.handles)]
    if expanded.total:
        # The objects of a batch differ each time, so only their drift is reported.
        results = [each for each in results if each and isinstance(each.decision, ReportDrift)]
    writer.skipped = [each.spec.identity.identity.name for each in held.handles if is_skipped(deps, managed, each.spec)]

    # 6. Write the status last, because it reports success. After a crash, the next reconcile finds everything in sync.
    if ctx.observed_deep:
        # All bindings of a resource have the same target, so checking the first is enough.
        requested = reconcile_request(managed.object) != writer.stored.last_handled_reconcile_now
        max_age = 0 if requested else _FUTURE_GRANTS_MAX_AGE_SECONDS
        writer.report_overriding_schemas(
            await overriding_schemas(client_for(resolved.names[0]), ctx.not_before, max_age)
        )
    reported = [each for each in results if each is not None]
    has_timer = ctx.until_next_period or writer.stored.previous_key_expires_at
    if ctx.may_settle and not (deps.read_only or has_timer or writer.skipped or held.stale):
        reserved = wanted.declared.keys() if wanted else ()
        settled = await _settled(ctx, managed, login, held, reported, prepared.detail_queries, reserved)
        writer.settled = settled.never_skipped() if settled and relies_on_claims else settled
    await writer.report_success(managed.spec, login, reported)
    # The status no longer tracks the removed fields, so they have been reset.
    await release_reservations(deps, managed, wanted)


async def _remove_stale(ctx: ReconcileContext, managed: ManagedResource, claim: Claim) -> None:
    """Remove a binding that has left the spec. A wait is recorded, because another failure may be reported instead."""
    try:
        await remove_claimed(ctx.deps, managed, claim)
    except ReconcileError as error:
        if error.retry_after is not None:
            ctx.removal_waits.append(error.retry_after)
        raise


async def _confirm_declared(deps: Dependencies, managed: ManagedResource, handles: Sequence[ClaimHandle]) -> None:
    """Check the adoptions that the claims record, and record that the spec declares the claims."""
    for handle in handles:
        await prepare.check_adoption(deps, managed, handle.spec)
    for handle in () if deps.read_only else handles:
        # The spec declares the binding again, so a later removal gets a new grace period.
        await handle.update(withdrawn_at=None)


async def _settled(
    ctx: ReconcileContext,
    managed: ManagedResource,
    login: VerifiedLogin,
    held: HeldClaims,
    results: Sequence[ObjectResult],
    queries: Collection[str],
    reservations: Collection[str],
) -> Settled | None:
    """Return what a resync must compare to skip the resource, or None if it must be reconciled every time."""
    deps, kind, state = ctx.deps, managed.kind, ctx.writer.resync
    claims = [each.claim for each in held.handles]
    identities = [each.spec.identity.identity for each in claims]
    rows = [
        each.scope_hash
        if bulk_grants.parse_scope(each.target.binding) or is_entry(each.target.binding)
        else hashes.row_hash(kind, each.observed.row)
        for each in results
    ]
    if not (rows and all(rows) and all(each.spec.settled for each in claims)) or any(
        bulk_grants.is_bulk_transfer(each.name) for each in identities
    ):
        return None
    declared = deps.registry.find(login.account.key)
    registry = await deps.registry.listing(declared) if declared else None
    if registry and any(map(registry.refusal, identities)):
        return None
    details, listings = results[0].observed.details or {}, {}
    for query in kind.queries:
        if query.listing and query.name in queries:
            listings[query.name] = state.previous.get(query.name, "")
            if query.name in details:
                # The listing may print a column differently. It was read before this observation confirmed the spec.
                listed = None if ctx.writer.updated else state.listed.get(query.name)
                listings[query.name] = listed or hashes.listing_hash(query.listing, details[query.name])
    own = {managed.key, *(Key(CLAIM.kind, "", each.name) for each in claims)}
    current = Inputs(
        installation_hash(deps, login.acting_as(managed.spec.use_role)),
        [claim_version(each.name, each.uid, each.resource_version, registry) for each in claims],
        reservations,
        {format_dependency(key): dependency_version(key, each) for key, each in ctx.reads.items() if key not in own},
        list(filter(None, rows)),
    )
    namespaces = {managed.key.namespace, managed.provider[0], *_named_namespaces(managed.object.spec)}
    return Settled(current, listings, namespaces, identities[0].parts[:-1])


def _named_namespaces(spec: Mapping[str, object]) -> Iterable[str]:
    """Yield the namespaces in the top-level references of a spec."""
    return (each["namespace"] for each in spec.values() if isinstance(each, dict) and "namespace" in each)


def _held_scopes(
    handles: Sequence[ClaimHandle], client_for: Callable[[Name | Binding], ExternalClient]
) -> list[HeldScope]:
    """Return the claims that grant a privilege on all objects. They are sorted, so READ on a stage precedes WRITE."""
    names = ((each, each.spec.identity.identity.name) for each in handles)
    scopes = [
        HeldScope(found, client_for(name), each) for each, name in names if (found := bulk_grants.parse_scope(name))
    ]
    return sorted(scopes, key=lambda each: each.scope.privilege)


async def _observe_only(
    ctx: ReconcileContext, managed: ManagedResource, clients: Sequence[ExternalClient]
) -> list[ObjectResult]:
    """Release any claims of an observe-only resource, and observe its objects."""
    deps, writer = ctx.deps, ctx.writer
    writer.report_ignored_access(None)
    await release_reservations(deps, managed)
    # Release the claims before the finalizer. After a crash, the next reconcile finds none and continues.
    if not deps.read_only and not holds_nothing(deps, managed) and await release_claims(deps, managed):
        writer.resource = await finalizers.remove(deps.kube, managed.kind.resource.path, writer.resource, deps.manager)
    ctx.observed_deep = ctx.depth == "deep"

    async def observe(client: ExternalClient) -> ObjectResult | None:
        if on_all := bulk_grants.parse_scope(client.target.binding):
            return await scope.observe_only(deps, managed, client, on_all, ctx.not_before)
        state = await client.observe_or_absence(ctx.depth, not_before=ctx.not_before)
        if isinstance(decision := await _decide(_build_input(ctx, managed, client, None), state), Blocked):
            raise ReconcileError.of(decision)
        return ObjectResult(client.target, InSync(), state) if isinstance(state, Observation) else None

    # The ownership of all objects may expand to thousands of clients.
    return [each for each in await run_concurrently([partial(observe, each) for each in clients]) if each]


async def _claim(
    ctx: ReconcileContext,
    managed: ManagedResource,
    declared: Sequence[Identity],
    login: VerifiedLogin,
    observer_for: Callable[[Name | Binding], ExternalClient],
) -> tuple[HeldClaims, GrantExpansion]:
    """Add the finalizer and acquire the claims for all objects and bindings of the resource."""
    deps, writer = ctx.deps, ctx.writer
    # Add the finalizer first, so that a crash cannot leak a claim.
    if not deps.read_only:
        path, shard = managed.kind.resource.path, shard_annotation(writer.resource)
        writer.resource = await finalizers.add(deps.kube, path, writer.resource, deps.manager, annotations=shard)
    listed = None
    if managed.kind.renamable:
        listed = await rename.rename(deps, managed, declared[0], login.account.name, observer_for)
    elif declared and column_renames.column_name(declared[0]):
        listed = await rename.follow_column(deps, managed, declared[0], observer_for)
    visited = deps.work.of(managed.object).visited
    expanded = await expand_identities(
        declared,
        managed.spec,
        managed.holder,
        deps.store,
        observer_for,
        ctx.not_before,
        visited=visited,
        limit=TRANSFER_BATCH,
    )
    held = await acquire_claims(
        deps,
        managed,
        expanded.identities,
        login.account.name,
        ceded=expanded.left_alone,
        prefetched=expanded.claims,
        listed=listed,
    )
    return held, expanded


async def _inherit_tracked_fields(ctx: ReconcileContext, handles: Sequence[ClaimHandle]) -> Mapping[str, str] | None:
    """Move the fields that only the claims record to the status, except in ReadOnly mode.

    Return all tracked fields, or None if none was inherited.
    """
    writer, inherited = ctx.writer, [each for each in handles if each.spec.applied]
    # A crash may have come between the first CREATE and the first status write.
    created = handles[0].spec.created_by(writer.resource.uid, writer.applied_hash) if handles else None
    if not inherited and not created:
        return None
    tracked = created if writer.tracked is None else writer.tracked
    for handle in inherited:
        tracked = handle.spec.with_applied(tracked)
    if not ctx.deps.read_only:
        await writer.write_fields(tracked_parameters=tracked)
        # If the status is lost later, outdated fields must not make the rest of the spec look like an edit.
        for handle in handles:
            await handle.update(applied=None, created_fields=None)
    return tracked


async def _reconcile_object(
    ctx: ReconcileContext,
    managed: ManagedResource,
    client_for: Callable[[Name | Binding], ExternalClient],
    handle: ClaimHandle,
    spec_hash: str,
) -> ObjectResult | None:
    deps, claim, identity = ctx.deps, handle.spec, handle.spec.identity.identity
    client = client_for(identity.name)
    if health := managed.kind.health:
        _watch_sources(ctx, identity, health.sources(client.target, managed.spec))
    # Once ownership is recorded, it no longer depends on the owner role.
    if claim.ownership is None:
        await check_ownership_recorded(deps, managed, identity)
    if protected := retained.protected_object(managed.kind, claim):
        deps.tracker.track(managed.key, Key(CLAIM.kind, "", protected.hash))
    inputs = replace(
        _build_input(ctx, managed, client, claim),
        force_new_hash=managed.force_new,
        confirmed_hash=managed.object.annotations.get(CONFIRM_CHANGE),
        spec_hash=spec_hash,
        on_own_object=await retained.is_on_own_object(deps.store, managed.kind, claim),
        container=await read_container_claim(deps, managed, claim),
        # A statement sent just before a crash may still reach Snowflake.
        in_flight=deps.in_flight.find(handle.uid, claim, managed.kind),
    )
    tracked = ctx.reserved.without_ceded(claim.with_applied(ctx.writer.tracked))
    tracked = await tracked_after_renames(deps.store, managed.kind, managed.spec, claim, tracked)
    if tracked != ctx.writer.tracked:
        inputs = with_spec_changes(inputs, tracked, ctx.writer.applied)
        if not deps.read_only:
            await ctx.writer.write_fields(tracked_parameters=tracked)
    if deps.read_only:
        ctx.observed_deep, state = True, await client.observe_or_absence("deep", claim.ownership)
        inputs = await with_overlaps(deps.store, client, inputs, state)
        ctx.writer.drift[client.target] = await _find_drift(inputs, state)
        return ObjectResult(client.target, *await reconcile_read_only(deps, managed, client, inputs, state))
    if claim.released:
        bound = after_binding(inputs, await client.observe_ignoring_parent(claim.ownership)).claim or claim
        if not bound.ownership:
            await rename.check_not_renaming(deps, managed, claim)
        await handle.replace(bound)
        if bound.ownership:
            ctx.writer.record_event(Reason.CLAIM_TRANSFERRED, f"{client.target} was kept earlier and is managed again")
        elif claim.ownership and managed.kind.previous_name(managed.spec):
            # The discarded proof has kept `rename` from looking for an object with the previous name.
            message = f"{client.target} is no longer the object that was kept, so spec.previousName applies"
            raise ReconcileError(Reason.RENAMING, message, suppress_event=True)
    async with graph_lock(deps, managed.kind, identity), resuming(client, handle, managed.spec):
        converge = partial(_converge, ctx, managed, client, handle, inputs)
        async with rename.explaining_column(deps, managed, client, identity):
            return await unless_unsupported(deps, managed, handle, converge)


def _build_input(
    ctx: ReconcileContext, managed: ManagedResource, client: ExternalClient, claim: ClaimSpec | None
) -> ReconcileInput:
    account = claim.identity.account.key if claim else ""
    inputs = ReconcileInput(
        kind=managed.kind,
        spec=managed.spec,
        target=client.target,
        claim=claim,
        role=client.role,
        takeover=managed.takeover,
        digests=ctx.writer.digests,
        overlap=overlap_state(ctx.writer.stored.previous_key_expires_at, ctx.deps.now),
        create_or_alter_unsupported=(account, managed.kind.object_type) in ctx.deps.create_or_alter_unsupported,
        update_attempts=MAX_UPDATE_ATTEMPTS if ctx.non_converging_hash == ctx.writer.applied_hash else 0,
    )
    return with_spec_changes(inputs, ctx.writer.tracked, ctx.writer.applied)


async def _converge(
    ctx: ReconcileContext, managed: ManagedResource, client: ExternalClient, handle: ClaimHandle, inputs: ReconcileInput
) -> ObjectResult:
    """Decide, act and observe until the object is in sync."""
    deps, writer, kind = ctx.deps, ctx.writer, managed.kind
    state: ObservedState | None = None
    # On a newly created or adopted object, no difference counts as drift.
    all_fields = frozenset({*writer.applied, *(writer.tracked or ())}) - {promotion_field(inputs)}
    for _ in range(_MAX_DECISIONS):
        inputs = replace(inputs, claim=handle.spec)
        inputs = await with_overlaps(deps.store, client, inputs, state)
        # Other claims keep the grant option.
        ctx.may_settle &= inputs.spec is managed.spec
        writer.drift[client.target] = await _find_drift(inputs, state)
        state = await with_ownership_details(client, handle.spec, state)
        inputs = await _record_redefined(handle, inputs, state)
        decision = await _decide(inputs, state)
        if not isinstance(decision, Observe | InSync):
            await rename.check_decision(deps, managed, handle.spec, decision)
        inputs = await _record_used_promotion(ctx, inputs, decision, state)
        match decision, state:
            case Observe(), _:
                state = with_taken_name(deps, managed, client, handle, await _observe(ctx, client, inputs))
            case Create(), _:
                state = await create(deps, managed, client, handle, writer, inputs.changed)
                inputs = replace(inputs, digests={})
                inputs = replace(
                    inputs, changed=all_fields, edited=frozenset(), unsent=diff.fields_not_in_create(kind, managed.spec)
                )
            case RecordOwnership(origin=origin), Observation() as observed:
                # Adopt the object, or finish a CREATE that a crash interrupted. An ALTER requires this proof.
                await _record_pending_adoption(ctx, inputs, origin, observed)
                await take_ownership(managed, client, handle, writer, origin, observed)
                inputs = diff.with_new_ownership(inputs, origin, all_fields)
                state = await client.observe_or_absence("deep", handle.spec.ownership)
            case Update() as change, Observation() as observed:
                inputs = await writer.start_overlap(inputs, change)
                # Track fields first, as for Create. After a crash, the next reconcile applies the rest.
                async with writer.tracking(inputs.changed, change, observed) as tracked_change:
                    await update(deps, managed, client, handle, observed, tracked_change)
                # The update has enabled a user that the deletion of its previous resource had disabled.
                await handle.update(disabled=None)
                # Verify the update with a new observation instead of assuming that it worked.
                is_shallow = observed.details is None and not change.drift and is_row_edit(inputs, observed)
                state = await client.observe_or_absence("shallow" if is_shallow else "deep", handle.spec.ownership)
                raise_if_blocked(check_option_revoked(inputs, change.diffs, state))
                writer.report_update(change)
                tracked = {*writer.applied, *statements.tracked_after_create_or_alter(change.diffs, inputs.tracked)}
                sent = {each.name for each in change.diffs}
                inputs = replace(inputs, digests={name: v for name, v in inputs.digests.items() if name not in sent})
                attempts = inputs.update_attempts + 1
                inputs = replace(
                    inputs, tracked=tracked, edited=frozenset(), unsent=frozenset(), update_attempts=attempts
                )
                if isinstance(state, Observation):
                    await handle.finish_rebind(hashes.observed_value_hash(kind, state))
            case Recreate(), Observation() as observed:
                # Check for blockers first, so that a blocked drop leaves no intent. Create follows the DROP.
                await drop.check_recreatable(deps, managed, handle.spec.identity.identity, client, inputs)
                state = await drop.drop(deps, managed, handle, client, observed, "RECREATE")
            case ClearIntent(), _:
                # Clear the intent before any ALTER, so that a crash does not leave a wait for a DROP that is over.
                await handle.clear_intent()
            case Blocked() as blocked, _:
                await _record_if_applied(writer, inputs, state)
                raise ReconcileError.of(blocked)
            case (InSync() | ReportDrift()) as result, Observation() as observed:
                # A crash or lost response may have left two values of the binding recorded as ours.
                await handle.finish_rebind(hashes.observed_value_hash(kind, observed))
                await handle.update(disabled=None)
                await _verify_adoption(ctx, client, handle, observed)
                await writer.end_overlap(inputs, observed)
                return ObjectResult(client.target, result, observed)
    raise ReconcileError(Reason.RECONCILE_ERROR, f"{client.target} keeps changing during the reconcile")


async def _verify_adoption(
    ctx: ReconcileContext, client: ExternalClient, handle: ClaimHandle, observed: Observation
) -> None:
    """Mark an adoption as verified once the role owns the object, and report until then that it is not."""
    proof = handle.spec.ownership
    # Only the team's own login counts. Reading the role hierarchy is left to deep observations.
    if proof and proof.unverified and client.settings.provider.partition("/")[0] == handle.spec.holder.namespace:
        is_due = ctx.observed_deep or observed.owner == client.role
        if is_due and await is_owner(client, observed):
            await handle.update(ownership=proof.model_copy(update={"unverified": None}))
    ctx.writer.report_ignored_access(handle.spec.ownership)


async def _decide(inputs: ReconcileInput, state: ObservedState | None) -> Decision:
    return await without_blocking(partial(decide, inputs, state), inputs.spec, state)


async def _find_drift(inputs: ReconcileInput, state: ObservedState | None) -> tuple[FieldDiff, ...]:
    return await without_blocking(partial(find_drift, inputs, state), inputs.spec, state)


async def _record_if_applied(writer: ManagedStatusWriter, inputs: ReconcileInput, state: ObservedState | None) -> None:
    """Record the spec of an unhealthy object, so that retries do not send the values that cannot be observed."""
    if isinstance(state, Observation) and is_applied_but_unhealthy(inputs, state):
        await writer.record_applied(state)


async def _record_pending_adoption(
    ctx: ReconcileContext, inputs: ReconcileInput, origin: str, observed: Observation
) -> None:
    """Record that the spec has yet to be applied to an object, unless a deep observation shows that they match.

    This precedes the proof of ownership, because a proof without a status is also what a restore from backup leaves.
    """
    if origin != "adopted" or ctx.writer.tracked is not None:
        return
    _, decision = await without_blocking(partial(simulate, inputs, observed), inputs.spec, observed)
    if not (ctx.observed_deep and isinstance(decision, InSync)):
        await ctx.writer.write_fields(tracked_parameters=diff.PENDING_ADOPTION)


def _watch_sources(ctx: ReconcileContext, identity: Identity, sources: Iterable[tuple[str, ...]]) -> None:
    """Enqueue the resource when the resource of an object changes that can break its own."""
    for parts in sources:
        # Only the probe shows whether the object is broken.
        ctx.may_settle = False
        if claim := ctx.deps.reflectors[CLAIM.kind].store.get(("", replace(identity, name=Name(parts)).hash)):
            holder = claim.spec["holder"]
            ctx.deps.tracker.track(ctx.writer.resource.key, Key(holder["kind"], holder["namespace"], holder["name"]))


async def _probe_fails(ctx: ReconcileContext, client: ExternalClient, inputs: ReconcileInput) -> bool:
    """Return True if the object is broken, which a shallow observation does not show."""
    health = client.kind.health
    if not (health and health.probe and health.sources(client.target, inputs.spec)):
        return False
    # The other detail queries could resume a warehouse.
    probed = await replace(client, details=frozenset({health.probe.name})).observe("deep", ctx.not_before)
    return probed is not None and bool(probed.broken)


async def _record_used_promotion(
    ctx: ReconcileContext, inputs: ReconcileInput, decision: Decision, state: ObservedState | None
) -> ReconcileInput:
    """Record a promotion as applied as soon as it must not be sent again, even if other fields still differ."""
    if (name := promotion_field(inputs)) is None or not is_promotion_used(inputs, decision, state):
        return inputs
    await ctx.writer.track_fields((), {name: ctx.writer.applied[name]})
    return replace(inputs, changed=inputs.changed - {name})


async def _record_redefined(handle: ClaimHandle, inputs: ReconcileInput, state: ObservedState | None) -> ReconcileInput:
    """Record the creation time again if the observation shows the result of our own CREATE OR ALTER."""
    proof = await without_blocking(partial(proof_after_redefinition, inputs.kind, handle.spec.ownership, state), state)
    if proof is None:
        return inputs
    await handle.update(ownership=proof)
    return replace(inputs, claim=handle.spec)


async def _observe(ctx: ReconcileContext, client: ExternalClient, inputs: ReconcileInput) -> ObservedState:
    """Make the first observation. A shared result can show that the object is in sync, but cannot justify a write."""
    # A shallow observation would hide a problem that only the health check's queries show.
    health = client.kind.health
    unconfirmed = bool(health and health.queries) and not is_current(ctx.writer.resource, "Ready")
    ctx.observed_deep = (bool(inputs.changed) and not is_row_edit(inputs)) or ctx.depth == "deep" or unconfirmed
    depth: Depth = "deep" if ctx.observed_deep else "shallow"
    proof = inputs.claim.ownership if inputs.claim else None
    if inputs.claim and is_first_grant(client, inputs.claim):
        ctx.observed_deep, found = True, await client.observe_before_grant()
        return await client.add_details(found) if found else Absence.PROVED
    state = await client.observe_or_absence(depth, proof, not_before=ctx.not_before)
    if isinstance(state, Observation) and depth == "shallow":
        lacks_field = bool(inputs.changed) and not is_row_edit(inputs, state)
        if lacks_field or await _probe_fails(ctx, client, inputs):
            ctx.observed_deep = True
            return await client.observe_or_absence("deep", proof)
    if not isinstance(state, Observation) or isinstance(await _decide(inputs, state), InSync):
        return state
    if (client.kind.needs_deep_observation or client.kind.needs_create_or_alter) and depth == "shallow":
        ctx.observed_deep = True
        return await client.observe_or_absence("deep", proof)
    return await client.observe_or_absence(depth, proof) if state.cached else state
