"""Reconciler for all Snowflake kinds.

The steps are ordered so that a crash between any two is safe. The next reconcile recovers from the claim, the finalizer
and the state in Snowflake. Losing in-memory state costs only a few extra statements.
"""

from __future__ import annotations

import logging
import math
import time
from collections.abc import Awaitable, Callable, Hashable, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from functools import partial

from freehold.api.reasons import POLLED, RETRYABLE, WAITING, Blocked, Reason
from freehold.base import context
from freehold.base.identifiers import InvalidName
from freehold.base.identity import Binding, Identity, Name
from freehold.claims.model import ClaimSpec
from freehold.kube.errors import NotFound
from freehold.kube.objects import Key, Object
from freehold.snowflake.client.errors import CircuitOpen, ConfigurationError, SnowflakeError
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model import bulk_grants
from freehold.snowflake.model.observation import Depth, Observation
from freehold.snowflake.observer.grants import (
    ObserverFactory,
    expand_bulk_grants,
    expand_identities,
    overriding_schemas,
)
from freehold.snowflake.planner import diff, hashes, statements
from freehold.snowflake.planner.decide import Decision, check_paused, decide, find_drift
from freehold.snowflake.planner.diff import with_spec_changes
from freehold.snowflake.planner.state import (
    MAX_UPDATE_ATTEMPTS,
    Absence,
    ClearIntent,
    Create,
    InSync,
    NameTaken,
    Observe,
    ObservedState,
    ReconcileInput,
    RecordOwnership,
    Recreate,
    ReportDrift,
    Update,
    format_names,
)
from freehold_controllers.common import finalizers
from freehold_controllers.common.claim_handle import ClaimHandle
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.common.metrics import LastSuccessMetrics
from freehold_controllers.common.status import is_healthy
from freehold_controllers.runtime.fair_queue import Priority
from freehold_controllers.runtime.worker import Forget, PauseGroup, ReconcileOutcome, Result, RetryableError
from freehold_controllers.snowflake.managed import drop, prepare
from freehold_controllers.snowflake.managed.batch import run_all
from freehold_controllers.snowflake.managed.claims import (
    HeldClaims,
    acquire_claims,
    cached_settled_claims,
    check_ownership_recorded,
    holds_nothing,
    release_claims,
)
from freehold_controllers.snowflake.managed.connector import ResyncIntervals, VerifiedLogin
from freehold_controllers.snowflake.managed.context import (
    CachedRead,
    Dependencies,
    ManagedResource,
    StaleCache,
    cross_namespace_provider,
    parse_status,
    provider_ref,
    reconcile_request,
)
from freehold_controllers.snowflake.managed.create import create, record_ownership, with_ownership_details
from freehold_controllers.snowflake.managed.delete import delete, revoke_stale
from freehold_controllers.snowflake.managed.errors import blocked_by_error, deletion_blocked, deletion_blocked_by_error
from freehold_controllers.snowflake.managed.external import ExternalClient
from freehold_controllers.snowflake.managed.read_only import PlanMetrics, reconcile_read_only
from freehold_controllers.snowflake.managed.shard_key import check_shard
from freehold_controllers.snowflake.managed.status import ManagedStatusWriter, ObjectResult
from freehold_controllers.snowflake.managed.update import graph_lock, resume_suspended, suspended_for_transfer, update

_MAX_DECISIONS = 10
"""Maximum number of decisions in one reconcile. An object that keeps changing is retried later."""


class ReconcileRun:
    """One reconcile of one resource.

    Attributes:
        observed_deep: True if the reconcile made a deep observation.
    """

    def __init__(
        self,
        deps: Dependencies,
        resource: Object,
        cached: CachedRead,
        *,
        depth: Depth,
        not_before: float,
        non_converging_hash: str | None,
    ) -> None:
        """Initialize the reconcile.

        Args:
            cached: Cached reads so far. A resource that is being deleted must have been read live.
            depth: Observation depth to use if the spec is unchanged.
            not_before: Monotonic time. A shared observation made after it is enough to find the object in sync.
            non_converging_hash: Hash of a spec that earlier updates failed to converge to.
        """
        self._deps = deps
        self._kind = KINDS[resource.key.kind]
        self._cached = cached
        self._depth = depth
        self._not_before = not_before
        self._non_converging_hash = non_converging_hash
        self.status_writer = ManagedStatusWriter(deps, resource, cached)
        self.observed_deep = False

    async def delete(self) -> None:
        """Drop the object if the resource owns it, then remove the finalizer.

        Raises:
            ReconcileError: The deletion is blocked.
            SnowflakeError: Snowflake returned an error or did not respond.
            ConfigurationError: The ProviderConfig cannot be used to log in.
            ApiError: A request to the API server failed.
        """
        resource = self.status_writer.resource
        managed = ManagedResource.parse(resource, self._kind)
        self.status_writer.name = parse_status(resource).fully_qualified_name or managed.object.name
        await delete(self._deps, managed)

    async def reconcile(self) -> None:
        """Bring the Snowflake object in line with the spec.

        Raises:
            StaleCache: A write is needed, but the cached reads are stale.
            ReconcileError: The reconcile is blocked.
            SnowflakeError: Snowflake returned an error or did not respond.
            ConfigurationError: The ProviderConfig cannot be used to log in.
            ApiError: A request to the API server failed.
        """
        deps, writer = self._deps, self.status_writer
        # Validate first, so that an invalid or paused resource causes no queries. All steps before the finalizer is
        # added only read, so a crash leaves nothing behind.
        managed = ManagedResource.parse(writer.resource, self._kind)
        if blocked := check_paused(managed.spec):
            raise ReconcileError.of(blocked)
        # Get the login before resolving names, because an identity includes the verified account.
        login = await deps.connector.login(managed.key, *managed.provider, deleting=False)
        # Check names and permissions before references, so that a denied resource cannot probe what exists.
        resolved = await prepare.resolve_names(deps, managed)
        # Hash the spec as written, because the webhook sees only that form.
        spec_hash = hashes.spec_hash(self._kind, managed.spec)
        # Resolve references before claiming, so that a waiting resource does not block others.
        managed = await prepare.resolve_references(managed, login.account.name, deps.getter_for(managed.key))
        if not managed.spec.management_policies.observe_only:
            managed = await prepare.resolve_secrets(managed, deps.secrets)
        writer.references = prepare.reference_conditions(managed)
        writer.applied = hashes.field_hashes(self._kind, managed.spec)
        writer.applied_hash = hashes.applied_hash(writer.applied)
        writer.name = format_names([str(each) for each in resolved.names])
        details = diff.required_detail_queries(self._kind, managed.spec, writer.tracked or ())

        def client_for(name: Name | Binding) -> ExternalClient:
            return deps.external_client(managed, login, self._kind.target_for(name), details)

        if managed.spec.management_policies.observe_only:
            await self._observe_only(
                managed, [client_for(each) for each in await expand_bulk_grants(resolved.names, client_for)], login
            )
            return
        held = await self._acquire_claims(managed, prepare.verified_identities(resolved, login), login, client_for)
        operations: list[Callable[[], Awaitable[ObjectResult | None]]] = [
            partial(self._reconcile_object, managed, client_for, each, spec_hash)
            for each in held.handles
            if not bulk_grants.parse_bulk_grant(each.spec.identity.identity.name)
        ]
        # Revoke stale bindings after adding the new ones, so that access is never interrupted.
        operations += [partial(revoke_stale, deps, managed, each) for each in held.stale]
        results = await run_all(operations)
        if self.observed_deep:
            await self._cached.confirm()
            # All bindings of a resource have the same target, so checking the first is enough.
            writer.report_overriding_schemas(await overriding_schemas(client_for(resolved.names[0])))
        # Write the status last. After a crash here, the next reconcile finds everything in sync.
        await writer.report_success(managed.spec, login, [each for each in results if each is not None])

    async def _acquire_claims(
        self,
        managed: ManagedResource,
        declared: Sequence[Identity],
        login: VerifiedLogin,
        observer_for: ObserverFactory,
    ) -> HeldClaims:
        """Add the finalizer and acquire the claims for all objects and bindings of the resource."""
        deps, writer = self._deps, self.status_writer
        if not self._cached.confirmed and (held := cached_settled_claims(deps, self._cached, managed, declared)):
            return held
        await self._cached.confirm()
        # Add the finalizer before claiming, so that deletion always releases the claims, even after a crash.
        if not deps.read_only:
            writer.resource = await finalizers.add(deps.kube, self._kind.resource.path, writer.resource, deps.manager)
        expanded = await expand_identities(
            declared, managed.spec, managed.holder, deps.store, observer_for, self._not_before
        )
        # Claim before any write statement, so that two resources never change the same object.
        return await acquire_claims(
            deps,
            managed,
            expanded.identities,
            login.account.name,
            ceded=expanded.held_by_others,
            prefetched=expanded.claims,
        )

    async def _reconcile_object(
        self,
        managed: ManagedResource,
        client_for: Callable[[Name | Binding], ExternalClient],
        handle: ClaimHandle,
        spec_hash: str,
    ) -> ObjectResult:
        """Reconcile one object or binding."""
        deps, client = self._deps, client_for(handle.spec.identity.identity.name)
        # Once ownership is recorded, it no longer depends on the owner role.
        if handle.spec.evidence is None:
            await check_ownership_recorded(deps, managed, handle.spec.identity.identity)
        reconcile_input = replace(
            self._build_input(managed, client, handle.spec),
            force_new_hash=managed.force_new,
            spec_hash=spec_hash,
            # A statement sent just before a crash may still reach Snowflake.
            in_flight=drop.in_flight_statement(deps, handle.uid, handle.spec, managed),
        )
        if deps.read_only:
            return ObjectResult(client.target, *await self._dry_run(managed, client, reconcile_input))
        async with graph_lock(deps, self._kind, handle.spec.identity.identity):
            await resume_suspended(client, handle)
            return ObjectResult(client.target, *await self._converge(managed, client, handle, reconcile_input))

    def _build_input(self, managed: ManagedResource, client: ExternalClient, claim: ClaimSpec | None) -> ReconcileInput:
        tracked, applied = self.status_writer.tracked, self.status_writer.applied
        account = claim.identity.account.key if claim else ""
        reconcile_input = ReconcileInput(
            kind=self._kind,
            spec=managed.spec,
            target=client.target,
            claim=claim,
            role=client.role,
            create_or_alter_unsupported=(account, self._kind.object_type) in self._deps.create_or_alter_unsupported,
            update_attempts=MAX_UPDATE_ATTEMPTS if self._non_converging_hash == self.status_writer.applied_hash else 0,
        )
        return with_spec_changes(reconcile_input, tracked, applied)

    async def _observe_only(
        self, managed: ManagedResource, clients: Sequence[ExternalClient], login: VerifiedLogin
    ) -> None:
        """Reconcile an observe-only resource, which holds no claims."""
        writer = self.status_writer
        if not holds_nothing(self._deps, managed):
            await self._release_claims(managed)
        self.observed_deep = self._depth == "deep"
        results = []
        for client in clients:
            state = await client.observe_or_absence(self._depth, not_before=self._not_before)
            decision = decide(self._build_input(managed, client, None), state)
            if isinstance(decision, Blocked):
                raise ReconcileError.of(decision)
            if isinstance(state, Observation):
                results.append(ObjectResult(client.target, InSync(), state))
        await writer.report_success(managed.spec, login, results)

    async def _release_claims(self, managed: ManagedResource) -> None:
        writer = self.status_writer
        await self._cached.confirm()
        # Release the claims before the finalizer. After a crash, the next reconcile finds none and continues.
        if not self._deps.read_only and await release_claims(self._deps, managed):
            path = self._kind.resource.path
            writer.resource = await finalizers.remove(self._deps.kube, path, writer.resource, self._deps.manager)

    async def _dry_run(
        self, managed: ManagedResource, client: ExternalClient, reconcile_input: ReconcileInput
    ) -> tuple[InSync | ReportDrift, Observation]:
        """Observe the object deeply and plan the statements that would be sent."""
        proof = reconcile_input.claim.evidence if reconcile_input.claim else None
        self.observed_deep, state = True, await client.observe_or_absence("deep", proof)
        self.status_writer.drift[client.target] = find_drift(reconcile_input, state)
        return await reconcile_read_only(self._deps, managed, client, reconcile_input, state)

    async def _converge(
        self, managed: ManagedResource, client: ExternalClient, handle: ClaimHandle, reconcile_input: ReconcileInput
    ) -> tuple[InSync | ReportDrift, Observation]:
        """Decide, act and observe until the object is in sync.

        After a crash at any step, the claim leads the next reconcile to the same decision or the following one.
        """
        writer = self.status_writer
        state: ObservedState | None = None
        # On a newly created or adopted object, no difference counts as drift.
        all_fields = frozenset({*writer.applied, *(writer.tracked or ())})
        for _ in range(_MAX_DECISIONS):
            reconcile_input = replace(reconcile_input, claim=handle.spec)
            writer.drift[client.target] = find_drift(reconcile_input, state)
            state = await with_ownership_details(client, handle.spec, state)
            match await self._decide(reconcile_input, state), state:
                case Observe(), _:
                    state = await self._observe(client, reconcile_input)
                    if state is Absence.UNPROVED and self._deps.taken_names.contains(
                        handle.uid, self._create_request_key(client)
                    ):
                        state = NameTaken()
                case Create(), _:
                    # Track fields before sending them, so that a field removed from the spec after a crash is still
                    # reset.
                    await writer.track_fields(reconcile_input.changed)
                    state = await self._create(managed, client, handle)
                    unsent = diff.fields_not_in_create(self._kind, managed.spec)
                    reconcile_input = replace(reconcile_input, changed=all_fields, unsent=unsent)
                case ClearIntent(), _:
                    # Clear the intent before any ALTER, so that a crash does not leave a wait for a DROP that is over.
                    await handle.clear_intent()
                case Recreate(), Observation() as observed:
                    # Check for blockers first, so that a blocked drop leaves no intent.
                    identity = handle.spec.identity.identity
                    await drop.check_droppable(self._deps, managed, identity, client, reconcile_input)
                    state = await drop.drop(self._deps, managed, handle, client, observed, "RECREATE")
                case RecordOwnership(origin=origin), Observation() as observed:
                    # An ALTER requires proof of ownership, so record it first.
                    before = handle.spec
                    await record_ownership(client, handle, origin, observed, force_new=managed.force_new)
                    self._clear_in_flight_alter(handle, before)
                    event = (Reason.ADOPTED, "was adopted") if origin == "adopted" else (Reason.CREATED, "was created")
                    writer.record_event(event[0], f"{client.target} {event[1]}")
                    reconcile_input = replace(reconcile_input, changed=all_fields, unsent=all_fields)
                    state = await client.observe_or_absence("deep", handle.spec.evidence)
                case Update() as decision, Observation() as observed:
                    # Track fields first, as for Create. After a crash, the next reconcile applies the rest.
                    await writer.track_fields(reconcile_input.changed)
                    async with suspended_for_transfer(client, handle, managed.spec):
                        await self._update(managed, client, handle, observed, decision)
                    writer.report_update(decision)
                    # Verify the update with a new observation instead of assuming that it worked.
                    update_attempts = reconcile_input.update_attempts + 1
                    tracked = {
                        *writer.applied,
                        *statements.tracked_after_create_or_alter(decision.diffs, reconcile_input.tracked),
                    }
                    reconcile_input = replace(
                        reconcile_input, tracked=tracked, unsent=frozenset(), update_attempts=update_attempts
                    )
                    state = await client.observe_or_absence("deep", handle.spec.evidence)
                    if isinstance(state, Observation):
                        await handle.finish_rebind(hashes.observed_value_hash(self._kind, state))
                case Blocked() as blocked, _:
                    raise ReconcileError.of(blocked)
                case (InSync() | ReportDrift()) as result, Observation() as observed:
                    # A crash or lost response may have left two values of the binding recorded as ours.
                    await handle.finish_rebind(hashes.observed_value_hash(self._kind, observed))
                    return result, observed
        raise ReconcileError(Reason.RECONCILE_ERROR, f"{client.target} keeps changing while it is worked on")

    async def _decide(self, reconcile_input: ReconcileInput, state: ObservedState | None) -> Decision:
        decision = decide(reconcile_input, state)
        if not isinstance(decision, Observe | InSync):
            await self._cached.confirm()
        return decision

    async def _update(
        self,
        managed: ManagedResource,
        client: ExternalClient,
        handle: ClaimHandle,
        observed: Observation,
        decision: Update,
    ) -> None:
        current_hash = hashes.observed_value_hash(self._kind, observed)
        await handle.begin_rebind(current_hash, hashes.desired_value_hash(self._kind, managed.spec))
        try:
            await update(self._deps, managed, client, handle, observed, decision)
        except SnowflakeError as error:
            if error.outcome_known:
                await handle.finish_rebind(current_hash)
            raise

    async def _observe(self, client: ExternalClient, reconcile_input: ReconcileInput) -> ObservedState:
        """Make the first observation. A shared result can show that the object is in sync, but cannot justify a write."""
        self.observed_deep = bool(reconcile_input.changed) or self._depth == "deep"
        depth: Depth = "deep" if self.observed_deep else "shallow"
        proof = reconcile_input.claim.evidence if reconcile_input.claim else None
        state = await client.observe_or_absence(depth, proof, not_before=self._not_before)
        if not isinstance(state, Observation) or isinstance(decide(reconcile_input, state), InSync):
            return state
        if (self._kind.surroundings or self._kind.disowned) and depth == "shallow":
            self.observed_deep = True
            return await client.observe_or_absence("deep", proof)
        return await client.observe_or_absence(depth, proof) if state.cached else state

    async def _create(self, managed: ManagedResource, client: ExternalClient, handle: ClaimHandle) -> ObservedState:
        writer, before = self.status_writer, handle.spec
        if not self._deps.in_flight.may_create(handle.uid, before.mark, self._kind.statement_limit):
            message = f"a CREATE of {client.target} by another process may still be under way, which must be over first"
            raise ReconcileError(Reason.RECONCILE_ERROR, message, retryable=True)
        window = self._deps.in_flight.create_window(self._kind.statement_limit)
        state = await create(client, handle, managed.spec, window=window, force_new=managed.force_new)
        if isinstance(state, NameTaken):
            self._deps.taken_names.add(handle.uid, self._create_request_key(client))
        if handle.spec.evidence != before.evidence:
            self._clear_in_flight_alter(handle, before)
            if before.evidence and not before.intent:
                writer.record_event(Reason.DRIFT_CORRECTED, f"{client.target} had disappeared and was created anew")
            else:
                writer.record_event(Reason.CREATED, f"{client.target} was created")
        return state

    def _clear_in_flight_alter(self, handle: ClaimHandle, before: ClaimSpec) -> None:
        """Record that no CREATE OR ALTER can be in flight for an object that had no owner until now."""
        if before.evidence is None:
            self._deps.in_flight.finish(handle.uid, "CREATE OR ALTER")

    def _create_request_key(self, client: ExternalClient) -> Hashable:
        """Return the `NameTakenCache` key. A CREATE with an unchanged key is assumed to fail the same way."""
        resource = self.status_writer.resource
        return resource.generation, reconcile_request(resource), client.role


STALLED_RESYNC_INTERVAL = timedelta(minutes=30)
"""Minimum resync interval for a resource whose failure needs user intervention."""

DEEP_RESYNC_INTERVAL = timedelta(hours=6)
"""Default interval between deep observations, which also read parameters and run detail queries."""


_log = logging.getLogger(__name__)


class ManagedReconciler:
    """Reconciles the resources of Snowflake kinds."""

    def __init__(self, deps: Dependencies) -> None:
        self._deps = deps
        self._last_deep_observation: dict[Key, float] = {}
        self._non_converging: dict[Key, str] = {}
        self._plan_metrics = PlanMetrics()
        self._success_metrics = LastSuccessMetrics()

    async def __call__(self, key: Key, not_before: float = math.inf) -> ReconcileOutcome:
        """Reconcile one resource.

        Args:
            not_before: Monotonic time. Shared observations older than this are not used. By default, none are used.

        Raises:
            RetryableError: A retry may succeed. The failure is already reported in the status.
            ApiError: A request to the API server failed.
        """
        deps, path = self._deps, KINDS[key.kind].resource.path
        if context.current_priority().rank == Priority.RESYNC and not deps.read_only:
            cached = CachedRead(deps)
            cached_resource = cached.get(path, key.namespace, key.name)
            if (
                cached_resource is not None
                and not cached_resource.deleting
                and self._choose_depth(cached_resource) == "shallow"
            ):
                with suppress(StaleCache):
                    return await self._reconcile(cached_resource, cached, "shallow", not_before)
        try:
            # Read live, because the cache may not have the status from the previous reconcile yet.
            resource = await deps.kube.get(path, key.name, key.namespace)
        except NotFound:
            self.forget(key)
            return Forget()
        return await self._reconcile(resource, CachedRead(deps), self._choose_depth(resource), not_before)

    async def _reconcile(
        self, resource: Object, cached: CachedRead, depth: Depth, not_before: float
    ) -> ReconcileOutcome:
        key = resource.key
        # The reconcile registers its dependencies again.
        self._deps.tracker.forget(key)
        check_shard(resource)
        run = ReconcileRun(
            self._deps,
            resource,
            cached,
            depth=depth,
            not_before=not_before,
            non_converging_hash=self._non_converging.get(key),
        )
        intervals = self._intervals(resource)
        # A deep observation happens only on a resync, so the longer interval applies.
        self._success_metrics.track(
            key,
            max(intervals.deep or DEEP_RESYNC_INTERVAL, intervals.resync or STALLED_RESYNC_INTERVAL).total_seconds(),
        )
        pause = None
        try:
            await run.delete() if resource.deleting else await run.reconcile()
        except ReconcileError as failure:
            blocked: Blocked = failure
        except InvalidName as error:
            blocked = Blocked(Reason.VALIDATION_FAILED, f"the manifest can't be used: {error}")
        except (SnowflakeError, ConfigurationError) as error:
            _log.debug("%s: %s %s", run.status_writer, error, error.trace if isinstance(error, SnowflakeError) else "")
            blocked = (deletion_blocked_by_error if resource.deleting else blocked_by_error)(
                error, run.status_writer, cross_namespace_provider(resource)
            )
            pause = PauseGroup(timedelta(seconds=error.retry_in)) if isinstance(error, CircuitOpen) else None
        else:
            self._record_success(key, run)
            return Result(interval=self._intervals(resource).resync)
        await cached.confirm()
        if resource.deleting:
            blocked = deletion_blocked(blocked, read_only=self._deps.read_only)
        if blocked.reason is Reason.NOT_CONVERGING:
            self._non_converging[key] = run.status_writer.applied_hash
        if blocked.reason in WAITING:
            self._success_metrics.forget(key)
        await run.status_writer.report_blocked(blocked)
        self._plan_metrics.set_plan(key, blocked.plan)
        if pause:
            return pause
        if blocked.retryable or blocked.reason in RETRYABLE:
            raise RetryableError(blocked.message, delay_first_retry=blocked.delay_first_retry)
        # The state in Snowflake can change without an event, so such failures keep the normal resync interval.
        return (
            Result(interval=self._intervals(resource).resync)
            if blocked.reason in POLLED
            else Result(requeue_after=STALLED_RESYNC_INTERVAL)
        )

    def _record_success(self, key: Key, run: ReconcileRun) -> None:
        self._non_converging.pop(key, None)
        self._plan_metrics.set_plan(key, ())
        self._success_metrics.record_success(key, deep=run.observed_deep)
        if run.observed_deep:
            self._last_deep_observation[key] = time.monotonic()

    def _choose_depth(self, resource: Object) -> Depth:
        """Choose the observation depth for an unchanged spec: deep if unhealthy, requested or due, otherwise shallow."""
        offset = hash(resource.key) % 1000 / 1000
        deep = (self._intervals(resource).deep or DEEP_RESYNC_INTERVAL).total_seconds()
        # Assume a past deep observation after a restart. The per-key offset and jitter spread the load.
        last_deep = self._last_deep_observation.setdefault(resource.key, time.monotonic() - offset * deep)
        due = last_deep + deep * (0.9 + offset / 5)
        requested = reconcile_request(resource) != parse_status(resource).last_handled_reconcile_now
        return "shallow" if is_healthy(resource) and not requested and time.monotonic() < due else "deep"

    def _intervals(self, resource: Object) -> ResyncIntervals:
        return self._deps.connector.intervals(*provider_ref(resource))

    def forget(self, key: Key) -> None:
        """Discard the state of a key that was deleted or has moved to another replica."""
        self._deps.tracker.forget(key)
        self._last_deep_observation.pop(key, None)
        self._non_converging.pop(key, None)
        self._plan_metrics.set_plan(key, ())
        self._success_metrics.forget(key)
