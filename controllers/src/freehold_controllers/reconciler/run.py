from __future__ import annotations

from collections.abc import Awaitable, Callable, Hashable, Sequence
from dataclasses import replace
from functools import partial

from freehold import bulk, create_or_alter, fingerprint, planning
from freehold.claims import ClaimSpec
from freehold.identity import Binding, Identity, Name
from freehold.kinds.registry import KINDS
from freehold.kube.objects import Object
from freehold.lifecycle.changes import with_spec_changes
from freehold.lifecycle.decision import (
    MAX_UPDATE_ATTEMPTS,
    Absence,
    Blocked,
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
from freehold.lifecycle.reasons import Reason
from freehold.lifecycle.upkeep import Decision, check_paused, decide, find_drift
from freehold.observation import Depth, Observation
from freehold.snowflake.errors import SnowflakeError
from freehold.snowflake.expansion import ObserverFactory, expand_bulk_grants, expand_identities
from freehold.snowflake.precedence import overriding_schemas
from freehold_controllers.reconciler import dropping, finalizer, inputs, naming, references, standstill
from freehold_controllers.reconciler.basis import CachedRead
from freehold_controllers.reconciler.batch import run_all
from freehold_controllers.reconciler.creation import create, record_ownership, with_ownership_details
from freehold_controllers.reconciler.deletion import delete, revoke_stale
from freehold_controllers.reconciler.holding import ClaimHandle
from freehold_controllers.reconciler.managed import ManagedResource, parse_status, reconcile_request
from freehold_controllers.reconciler.outcome import ReconcileError
from freehold_controllers.reconciler.ownership import (
    HeldClaims,
    acquire_claims,
    cached_settled_claims,
    check_ownership_recorded,
    holds_nothing,
    release_claims,
)
from freehold_controllers.reconciler.provider import VerifiedLogin
from freehold_controllers.reconciler.rehearsal import dry_run
from freehold_controllers.reconciler.remote import ExternalClient
from freehold_controllers.reconciler.report import ObjectResult, StatusWriter
from freehold_controllers.reconciler.services import Dependencies
from freehold_controllers.reconciler.updating import update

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
        self.status_writer = StatusWriter(deps, resource, cached)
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
            raise ReconcileError(blocked)
        # Get the login before resolving names, because an identity includes the verified account.
        login = await deps.connector.login(managed.key, *managed.provider, deleting=False)
        # Check names and permissions before references, so that a denied resource cannot probe what exists.
        resolved = await naming.resolve_names(deps, managed)
        # Hash the spec as written, because the webhook sees only that form.
        spec_hash = fingerprint.spec_hash(self._kind, managed.spec)
        # Resolve references before claiming, so that a waiting resource does not block others.
        managed = await references.resolve_references(managed, login.account.name, deps.getter_for(managed.key))
        if not managed.spec.management_policies.observe_only:
            managed = await inputs.resolve_secrets(managed, deps.secrets)
        writer.references = references.reference_conditions(managed)
        writer.applied = fingerprint.field_hashes(self._kind, managed.spec)
        writer.applied_hash = fingerprint.applied_hash(writer.applied)
        writer.name = format_names([str(each) for each in resolved.names])
        details = planning.required_detail_queries(self._kind, managed.spec, writer.tracked or ())

        def client_for(name: Name | Binding) -> ExternalClient:
            return deps.external_client(managed, login, self._kind.target_for(name), details)

        if managed.spec.management_policies.observe_only:
            await self._observe_only(
                managed, [client_for(each) for each in await expand_bulk_grants(resolved.names, client_for)], login
            )
            return
        held = await self._acquire_claims(managed, naming.verified_identities(resolved, login), login, client_for)
        operations: list[Callable[[], Awaitable[ObjectResult | None]]] = [
            partial(self._reconcile_object, managed, client_for, each, spec_hash)
            for each in held.handles
            if not bulk.parse_bulk_grant(each.spec.identity.identity.name)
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
            writer.resource = await finalizer.add(deps.kube, self._kind.resource.path, writer.resource, deps.manager)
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
            in_flight=dropping.in_flight_statement(deps, handle.uid, handle.spec, managed),
        )
        if deps.read_only:
            return ObjectResult(client.target, *await self._dry_run(managed, client, reconcile_input))
        async with standstill.graph_lock(deps, self._kind, handle.spec.identity.identity):
            await standstill.resume_suspended(client, handle)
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
                raise ReconcileError(decision)
            if isinstance(state, Observation):
                results.append(ObjectResult(client.target, InSync(), state))
        await writer.report_success(managed.spec, login, results)

    async def _release_claims(self, managed: ManagedResource) -> None:
        writer = self.status_writer
        await self._cached.confirm()
        # Release the claims before the finalizer. After a crash, the next reconcile finds none and continues.
        if not self._deps.read_only and await release_claims(self._deps, managed):
            path = self._kind.resource.path
            writer.resource = await finalizer.remove(self._deps.kube, path, writer.resource, self._deps.manager)

    async def _dry_run(
        self, managed: ManagedResource, client: ExternalClient, reconcile_input: ReconcileInput
    ) -> tuple[InSync | ReportDrift, Observation]:
        """Observe the object deeply and plan the statements that would be sent."""
        proof = reconcile_input.claim.evidence if reconcile_input.claim else None
        self.observed_deep, state = True, await client.observe_or_absence("deep", proof)
        self.status_writer.drift[client.target] = find_drift(reconcile_input, state)
        return await dry_run(self._deps, managed, client, reconcile_input, state)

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
                    unsent = planning.fields_not_in_create(self._kind, managed.spec)
                    reconcile_input = replace(reconcile_input, changed=all_fields, unsent=unsent)
                case ClearIntent(), _:
                    # Clear the intent before any ALTER, so that a crash does not leave a wait for a DROP that is over.
                    await handle.clear_intent()
                case Recreate(), Observation() as observed:
                    # Check for blockers first, so that a blocked drop leaves no intent.
                    identity = handle.spec.identity.identity
                    await dropping.check_droppable(self._deps, managed, identity, client, reconcile_input)
                    state = await dropping.drop(self._deps, managed, handle, client, observed, "RECREATE")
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
                    async with standstill.suspended_for_transfer(client, handle, managed.spec):
                        await self._update(managed, client, handle, observed, decision)
                    writer.report_update(decision)
                    # Verify the update with a new observation instead of assuming that it worked.
                    update_attempts = reconcile_input.update_attempts + 1
                    tracked = {
                        *writer.applied,
                        *create_or_alter.tracked_after_create_or_alter(decision.diffs, reconcile_input.tracked),
                    }
                    reconcile_input = replace(
                        reconcile_input, tracked=tracked, unsent=frozenset(), update_attempts=update_attempts
                    )
                    state = await client.observe_or_absence("deep", handle.spec.evidence)
                    if isinstance(state, Observation):
                        await handle.finish_rebind(fingerprint.observed_value_hash(self._kind, state))
                case Blocked() as blocked, _:
                    raise ReconcileError(blocked)
                case (InSync() | ReportDrift()) as result, Observation() as observed:
                    # A crash or lost response may have left two values of the binding recorded as ours.
                    await handle.finish_rebind(fingerprint.observed_value_hash(self._kind, observed))
                    return result, observed
        raise ReconcileError(Blocked(Reason.RECONCILE_ERROR, f"{client.target} keeps changing while it is worked on"))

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
        current_hash = fingerprint.observed_value_hash(self._kind, observed)
        await handle.begin_rebind(current_hash, fingerprint.desired_value_hash(self._kind, managed.spec))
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
            raise ReconcileError(Blocked(Reason.RECONCILE_ERROR, message, retryable=True))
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
