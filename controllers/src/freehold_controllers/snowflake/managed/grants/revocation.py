"""Removal of a grant that other claims may overlap. The rules are in `planner/scope_grants.py`."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence
from contextlib import nullcontext, suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial

from freehold.api.reasons import Blocked, Reason
from freehold.base.identifiers import InvalidName
from freehold.base.identity import Binding
from freehold.base.text import format_names, pluralize
from freehold.claims.model import CLAIM, Claim
from freehold.claims.rules import GRACE_PERIOD
from freehold.kube.objects import Key
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.kinds.grants.access_entries import parse_entry
from freehold.snowflake.model.bulk_grants import BulkGrant, parse_bulk_grant, parse_scope
from freehold.snowflake.model.observation import NO_TIMESTAMP
from freehold.snowflake.observer import scope_grants as reads
from freehold.snowflake.planner import scope_grants as rules
from freehold.snowflake.planner.decide_deletion import decide_deletion
from freehold.snowflake.planner.scope_grants import Overlap, ScopeChange, ScopeState
from freehold.snowflake.planner.state import ReconcileInput, Release, blocked_in_flight
from freehold_controllers.common.claim_handle import ClaimHandle
from freehold_controllers.common.errors import raise_if_blocked
from freehold_controllers.snowflake.managed import rename
from freehold_controllers.snowflake.managed.context import Dependencies, ManagedResource
from freehold_controllers.snowflake.managed.external import ExternalClient
from freehold_controllers.snowflake.managed.grants import changes
from freehold_controllers.snowflake.managed.grants.access_removal import EntryRemoval
from freehold_controllers.snowflake.managed.read_only import read_only_result

_POLL_INTERVAL = timedelta(seconds=1)

_LARGE_SCOPE = 1000
"""Number of objects above which a listing costs more than another reconcile."""

_REPORT_MAX_AGE_SECONDS = 30.0
"""Age up to which a listing of grants is used for an Event. No statement depends on it."""

Unbind = Callable[[], Awaitable[Release | Blocked]]
"""Observes and removes one binding, regardless of other claims."""


@dataclass(frozen=True, slots=True)
class Revocation:
    """The removal of one claim, which `decide_deletion` has allowed."""

    deps: Dependencies
    managed: ManagedResource
    client: ExternalClient
    handle: ClaimHandle
    inputs: ReconcileInput

    async def run(self, unbind: Unbind) -> Release | Blocked:
        """Remove the claimed object or binding. Anything but a grant that can overlap is left to `unbind`."""
        binding, identity = self.client.target.binding, self.handle.spec.identity.identity
        lock = nullcontext() if self.deps.read_only else changes.grantee_lock(self.deps, identity)
        if binding and (scope := parse_scope(binding)):
            async with lock:
                revoked = await self._revoke_scope(binding, scope)
            await rename.check_not_renaming(self.deps, self.managed, self.handle.spec)
            return revoked
        if entry := parse_entry(binding):
            async with lock:
                overlaps = await self._read_overlaps()
                check = partial(self._check_late_grants, [e for e in overlaps if reads.gives_to_new_objects(e, entry)])
                removal = EntryRemoval(self.deps, self.managed, self.client, self.handle, self.inputs, entry, check)
                revoked = await removal.run(overlaps)
            await rename.check_not_renaming(self.deps, self.managed, self.handle.spec)
            return revoked
        future = parse_bulk_grant(binding, "FUTURE")
        if (
            binding
            and reads.can_overlap(binding)
            and any(each.entry or not future for each in await self._read_overlaps())
        ):
            async with lock:
                if kept := await self._spare_single(binding):
                    return kept
                result = await unbind()
        else:
            result = await unbind()
        if future and future.grantee and isinstance(result, Release):
            await self._update_baselines(future)
            if self.handle.spec.intent:
                await self._report_remaining(future)
        return result

    async def _read_overlaps(self) -> list[Overlap]:
        """Read the overlapping claims. Raise `ReconcileError` while a new one is about to be applied."""
        overlaps = await reads.read_for_removal(self.deps.claim_lister(self.handle), self.client, self.handle.spec)
        if any(map(self._is_about_to_cover, overlaps)) and not self.deps.read_only:
            message = f"Waiting for a new resource that also gives {self.inputs}, so that access is not interrupted."
            raise_if_blocked(Blocked(Reason.DELETING, message, suppress_event=True, retry_after=_POLL_INTERVAL))
        return overlaps

    def _is_about_to_cover(self, other: Overlap) -> bool:
        holder, since = other.holder, other.claim.held_since
        if holder is None or not other.declared or other.claim.spec.ownership is not None:
            return False
        # A future grant can only cover the same future grant of an entry.
        if other.future and parse_entry(self.client.target.binding) is None:
            return False
        reconciled = holder.status.get("observedGeneration") == holder.generation
        is_new = not reconciled and since is not None and self.deps.now - since < GRACE_PERIOD
        return is_new and self._may_wait_for(other)

    def _is_foreign(self, other: Overlap) -> bool:
        return other.claim.spec.holder.namespace != self.managed.object.namespace

    def _may_wait_for(self, other: Overlap) -> bool:
        """Return False once a resource of another namespace has had its time. It could delay the removal forever."""
        since = self.handle.spec.withdrawn_at or self.managed.object.deleted
        return not self._is_foreign(other) or (since is not None and self.deps.now - since < GRACE_PERIOD)

    async def _spare_single(self, binding: Binding) -> Release | Blocked | None:
        """Leave a single grant to the scope grants and entries that cover it. Return None if there are none."""
        overlaps = await self._read_overlaps()
        if (
            kept := await reads.find_kept_grant(self.client, binding, overlaps, force=self.managed.force_destroy)
        ) is None:
            return None
        if self.inputs.in_flight:
            return blocked_in_flight(self.inputs)
        if self.deps.read_only and kept.statements:
            return read_only_result(kept.statements)
        for statement in kept.statements:
            await self.client.execute(statement)
        await changes.leave_to(self.deps, kept.overlaps, {kept.name})
        other = "a RoleAccess" if kept.overlaps[0].entry else "a grant on all objects"
        return Release(False, f"{self.inputs} is not revoked, because {other} also gives it")

    async def _update_baselines(self, future: BulkGrant) -> None:
        """Remove from the baselines what a future grant has given. Only its claim shows which objects those are."""
        store, identity = self.deps.store, self.handle.spec.identity.identity
        overlaps = (
            [] if self.deps.read_only else await reads.read_overlaps(self.deps.claim_lister(self.handle), identity)
        )
        if not (claims := [each.claim for each in overlaps if each.claim.spec.baseline and not each.entry]):
            return
        try:
            state = ScopeState(await reads.list_objects(self.client, future))
        except SnowflakeError as error:
            if error.error_class is ErrorClass.MISSING:
                return
            raise
        own = Overlap(Claim(identity.hash, "", "", None, self.handle.spec))
        for claim in claims:
            await ClaimHandle(store, claim).update(baseline=rules.remaining_baseline(claim.spec, state, [own]) or None)

    async def _revoke_scope(self, binding: Binding, scope: BulkGrant) -> Release | Blocked:
        deps, handle, work = self.deps, self.handle, self.deps.work.of(self.managed.object)
        if work.exhausted:
            raise work.in_progress(f"{self.inputs}: waiting for the other privileges")
        # The claims are read first. A future grant whose claim is gone cannot affect an object that is listed later.
        overlaps = await self._read_overlaps()
        plan = partial(rules.plan_revoke, binding, scope, overlaps=overlaps, force=self.managed.force_destroy)
        if (shared := work.shared) and (pending := changes.untried(work, shared, plan(shared, handle.spec))):
            await self._send(shared, pending)
            raise changes.in_progress(work, shared, pending)
        for round_ in range(1, changes.MAX_ROUNDS + 1):
            if not isinstance(observed := await self._observe(scope), ScopeState):
                return observed
            state = observed
            unconfirmed = rules.unconfirmed_baseline(scope, state, handle.spec)
            await rename.check_baseline(deps, self.managed, handle.spec, unconfirmed)
            needed = plan(state, handle.spec)
            if deps.read_only and needed:
                return read_only_result([statement for each in needed for statement in each.statements])
            if not (pending := changes.untried(work, state, needed)):
                break
            await self._send(state, pending)
            # A large scope is listed once for all privileges, and again in the next slice.
            work.shared = state if len(state.objects) > _LARGE_SCOPE else None
            if work.shared or work.exhausted or round_ == changes.MAX_ROUNDS:
                raise changes.in_progress(work, state, needed)
        return await self._conclude(scope, state, plan(state, handle.spec, listed_only=True), overlaps)

    async def _conclude(
        self, scope: BulkGrant, state: ScopeState, needed: Sequence[ScopeChange], overlaps: Sequence[Overlap]
    ) -> Release | Blocked:
        """Decide about the claim after every statement was tried. `needed` has the changes that had no effect."""
        deps, handle = self.deps, self.handle
        if blocked := self._explain_refusal(state, needed[0]) if needed else self._check_late_grants(overlaps):
            if not deps.read_only:
                await handle.update(intent=None)
            return blocked
        held, earlier = state.held(scope), handle.spec.grant_option_baseline
        options = () if earlier is None else rules.given_options(scope, state, earlier)
        await changes.leave_to(deps, overlaps, rules.outside_baseline(held, handle.spec.baseline), options)
        message = f"{self.inputs} was revoked"
        if held:
            message += (
                f", except on {pluralize(len(held), 'object')} on which the grantee had the privilege before or gets "
                "it from another resource"
            )
        if handle.spec.intent:
            deps.record_event(self.managed.object, Reason.REVOKED, message)
        return Release(False, message, revoked=True)

    async def _observe(self, scope: BulkGrant) -> ScopeState | Release | Blocked:
        """Observe the scope. If its container or grantee is not visible, return the decision about the claim."""
        try:
            return await changes.observe(self.deps.work.of(self.managed.object), self.client, scope)
        except SnowflakeError as error:
            if error.error_class is ErrorClass.MISSING:
                decision = decide_deletion(self.inputs, await self.client.classify_absence(self.handle.spec.ownership))
                if isinstance(decision, Release | Blocked):
                    return decision
            raise

    async def _send(self, state: ScopeState, pending: Sequence[ScopeChange]) -> None:
        deps, handle = self.deps, self.handle
        if handle.spec.intent is None:
            await handle.record_intent("DROP", NO_TIMESTAMP)
        deps.in_flight.begin(handle.uid, "DROP")
        await changes.send(deps.work.of(self.managed.object), self.client, state, pending)
        deps.in_flight.finish(handle.uid, "DROP")

    def _check_late_grants(self, overlaps: Sequence[Overlap]) -> Blocked | None:
        """Keep the claim while a GRANT in flight, or a future grant that is being removed, can still add a grant."""
        if self.inputs.in_flight:
            return blocked_in_flight(self.inputs)
        for other in filter(self._may_wait_for, overlaps):
            if other.future and other.holder and not other.declared and other.claim.spec.may_own_object:
                self.deps.tracker.track(self.managed.key, Key(CLAIM.kind, "", other.claim.name))
                message = f"{self.inputs} is revoked, but new objects get it until {other.binding} is revoked too"
                retry_after = GRACE_PERIOD if self._is_foreign(other) else None
                return Blocked(Reason.DELETING, message, suppress_event=True, retry_after=retry_after)
        return None

    def _explain_refusal(self, state: ScopeState, change: ScopeChange) -> Blocked:
        error = changes.find_error(self.deps.work.of(self.managed.object), state, change)
        cause = f"Snowflake error {str(error).removesuffix('.')}. " if error else ""
        return Blocked(
            Reason.DELETE_BLOCKED,
            f"{self.inputs} cannot be revoked on {change.format_count(len(change.names))}: "
            f"{format_names([str(each) for each in change.names])}. {cause}Revoke it as the grantor, or grant MANAGE "
            f"GRANTS to role {self.client.role}.",
            retryable=True,
            needs_grant=error is not None and error.error_class is ErrorClass.PERMISSION,
            delay_first_retry=True,
        )

    async def _report_remaining(self, future: BulkGrant) -> None:
        """Record an Event with the number of objects that keep what a revoked future grant gave them, if any."""
        proof, remaining = self.handle.spec.ownership, None
        with suppress(SnowflakeError, InvalidName):
            remaining = await self._count_remaining(future, proof.created_on) if proof else None
        if remaining == 0:
            return
        count = "an unknown number of objects" if remaining is None else pluralize(remaining, "object")
        message = (
            f"{self.inputs} was revoked, but the privilege stays on {count} created since it was granted. To revoke it "
            "there, apply and delete a grant on all objects with managementPolicies.adoptionPolicy: adopt."
        )
        self.deps.record_event(self.managed.object, Reason.RELEASED, message)

    async def _count_remaining(self, future: BulkGrant, since: datetime) -> int | None:
        """Count the objects created since a time on which the grantee has the privilege. Return None if unknown."""
        listed = ScopeState(await reads.list_objects(self.client, future))
        new = {
            name for name, row in listed.objects.items() if future.applies_to(row) and listed.created_on(name) >= since
        }
        if not new:
            return 0
        # The future grants of a grantee share its listing, unless it lacks one of the objects.
        state = await reads.list_grants(self.client, future, listed.objects, max_age=_REPORT_MAX_AGE_SECONDS)
        if state and not new <= state.held(future).keys():
            state = await reads.list_grants(self.client, future, listed.objects)
        return len(new & state.held(future).keys()) if state else None
