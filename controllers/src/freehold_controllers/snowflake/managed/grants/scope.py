"""Reconcile of a grant on all objects. The rules are in `planner/scope_grants.py`.

The claim gets its proof of ownership and its baseline before the first GRANT, so a crash leaves no grant without a
claim. Its create attempt is pending while statements are sent, so a deletion waits for one whose response was lost.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from freehold.api.reasons import Blocked, Reason
from freehold.base import sql
from freehold.base.text import format_names
from freehold.claims.model import ClaimSpec, CreateAttempt
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import NOT_GRANTED_NUMBERS
from freehold.snowflake.model.bulk_grants import BulkGrant
from freehold.snowflake.model.observation import NO_TIMESTAMP, Observation
from freehold.snowflake.observer import scope_grants as reads
from freehold.snowflake.planner import scope_grants as rules
from freehold.snowflake.planner.scope_grants import Action, ScopeChange, ScopeState
from freehold.snowflake.planner.state import InSync, ReconcileInput, blocked_in_flight, ineffective_grant
from freehold_controllers.common.claim_handle import ClaimHandle
from freehold_controllers.common.errors import ReconcileError, raise_if_blocked
from freehold_controllers.snowflake.managed import rename
from freehold_controllers.snowflake.managed.context import Dependencies, ManagedResource
from freehold_controllers.snowflake.managed.create import UNLISTED_ATTEMPTS, record_ineffective, waits_for_resync
from freehold_controllers.snowflake.managed.external import ExternalClient
from freehold_controllers.snowflake.managed.grants import changes
from freehold_controllers.snowflake.managed.read_only import read_only_result
from freehold_controllers.snowflake.managed.status import ObjectResult
from freehold_controllers.snowflake.slices import Work


@dataclass(frozen=True, slots=True)
class HeldScope:
    """One privilege of the resource, with its claim."""

    scope: BulkGrant
    client: ExternalClient
    handle: ClaimHandle

    def inputs(self, managed: ManagedResource) -> ReconcileInput:
        """Return the reconcile input with the current claim."""
        client, claim = self.client, self.handle.spec
        return ReconcileInput(managed.kind, managed.spec, client.target, claim, client.role, takeover=managed.takeover)


@dataclass(frozen=True, slots=True)
class ScopeReconciler:
    """Reconciles all privileges of one resource together, because they share both listings."""

    deps: Dependencies
    managed: ManagedResource
    held: Sequence[HeldScope]

    @property
    def _work(self) -> Work:
        return self.deps.work.of(self.managed.object)

    async def reconcile(self, not_before: float) -> ObjectResult:
        """Grant on every object. Listings read after `not_before` can show that there is nothing to do.

        Raises:
            ReconcileError: Another slice follows, or some objects cannot be granted on.
        """
        first = self.held[0]
        state = await (self._dry_run() if self.deps.read_only else self._observe_if_in_sync(not_before))
        if state is None:
            state = await self._converge(await self._prepare_claims())
        for each in self.held:
            raise_if_blocked(rules.check_drift(each.inputs(self.managed), each.scope, state))
        privileges = ", ".join(each.scope.privilege for each in self.held)
        row = {"privilege": privileges, "granted_on": first.scope.type.keyword}
        # Visibility and the claims that keep a grant option are not part of the hash.
        depends_on_others = any(
            rules.unlisted_baseline(each.scope, state, each.handle.spec)
            or rules.excess_grant_options(each.scope, state, each.handle.spec, self.managed.spec)
            for each in self.held
        )
        fingerprint = None if depends_on_others else state.hash([each.scope for each in self.held])
        return ObjectResult(first.client.target, InSync(), Observation(row), fingerprint)

    async def _observe(self) -> ScopeState:
        return await changes.observe(self._work, self.held[0].client, self.held[0].scope)

    async def _dry_run(self) -> ScopeState:
        state, statements, records = await self._observe(), [], False
        for each in self.held:
            plan = await reads.dry_run(self.deps.store, each.client, each.inputs(self.managed), each.scope, state)
            if isinstance(plan, Blocked):
                raise ReconcileError.of(plan)
            statements += plan.statements
            records |= plan.claim.ownership != each.handle.spec.ownership
        if statements or records:
            raise ReconcileError.of(read_only_result(statements))
        return state

    async def _observe_if_in_sync(self, not_before: float) -> ScopeState | None:
        if self._work.attempts or not all(each.handle.spec.settled for each in self.held):
            return None
        state = await changes.observe(self._work, self.held[0].client, self.held[0].scope, not_before)
        for each in self.held:
            plan = await reads.dry_run(self.deps.store, each.client, each.inputs(self.managed), each.scope, state)
            if (
                isinstance(plan, Blocked)
                or plan.statements
                or self._finished(each, plan.claim, state) != each.handle.spec
            ):
                return None
        return state

    async def _prepare_claims(self) -> ScopeState:
        """Record ownership and the baseline where they are missing, and return a live observation."""
        deps, managed = self.deps, self.managed
        for each in self.held:
            # The privilege was removed from the spec and added again.
            if self._in_flight(each) == "DROP":
                raise ReconcileError.of(blocked_in_flight(replace(each.inputs(managed), in_flight="DROP")))
            await each.handle.update(intent=None)
        if not (new := [each for each in self.held if each.handle.spec.ownership is None]):
            return await self._observe()
        async with changes.grantee_lock(deps, new[0].handle.spec.identity.identity):
            earlier = [
                await reads.read_overlaps(deps.claim_lister(each.handle), each.handle.spec.identity.identity)
                for each in new
            ]
            state = await self._observe()
            for each, overlaps in zip(new, earlier, strict=True):
                claim = await reads.first_claim(
                    deps.claim_lister(each.handle), each.client, each.inputs(managed), each.scope, state, overlaps
                )
                if isinstance(claim, Blocked):
                    raise ReconcileError.of(claim)
                await rename.check_not_renaming(deps, managed, each.handle.spec)
                await self._record(each, claim)
        return state

    async def _converge(self, state: ScopeState) -> ScopeState:
        work = self._work
        # Work that a resync has started continues in later slices.
        waiting = [
            each.scope for each in self.held if not work.attempts and waits_for_resync(self.managed, each.handle.spec)
        ]
        for round_ in range(1, changes.MAX_ROUNDS + 1):
            needed: list[ScopeChange] = []
            for each in self.held:
                plan = await reads.dry_run(self.deps.store, each.client, each.inputs(self.managed), each.scope, state)
                if isinstance(plan, Blocked):
                    raise ReconcileError.of(plan)
                unconfirmed = rules.unconfirmed_baseline(each.scope, state, each.handle.spec)
                missing = unconfirmed.difference(plan.claim.baseline or ())
                await rename.check_baseline(self.deps, self.managed, each.handle.spec, missing)
                # The claim is written first. An object that we grant on must have left the baseline.
                await self._record(each, plan.claim)
                needed += plan.changes
            due = [each for each in needed if not (each.scope in waiting and each.action is Action.GRANT)]
            if not (pending := changes.untried(work, state, due)):
                break
            await self._send(state, pending)
            if work.exhausted or round_ == changes.MAX_ROUNDS:
                raise changes.in_progress(work, state, needed)
            state = await self._observe()
        for each in self.held:
            undone = [change for change in needed if change.scope == each.scope]
            unlisted = any(
                change.action is Action.GRANT and not changes.find_error(work, state, change) for change in undone
            )
            if all(change.action is Action.GRANT for change in undone):
                await self._leave_options(each, state)
                await self._record(each, self._finished(each, each.handle.spec, state, unlisted=unlisted))
            if unlisted and each.scope not in waiting:
                await record_ineffective(self.deps, self.managed, each.handle, "unlisted")
        if refused := [each for each in needed if not await self._skip_if_unsupported(state, each)]:
            raise ReconcileError.of(self._explain_refusal(state, refused[0]))
        return state

    async def _leave_options(self, held: HeldScope, state: ScopeState) -> None:
        """Leave the grant options that the spec no longer gives to the claims that have kept them."""
        claim = held.handle.spec
        if options := rules.excess_grant_options(held.scope, state, claim, self.managed.spec):
            overlaps = await reads.read_covering(self.deps.store, claim)
            await changes.leave_to(self.deps, overlaps, (), options)

    async def _skip_if_unsupported(self, state: ScopeState, change: ScopeChange) -> bool:
        """Record that the account lacks the privilege and return True, if so and if the spec allows skipping it."""
        error, managed = changes.find_error(self._work, state, change), self.managed
        if not (error and error.error_class is ErrorClass.UNSUPPORTED and managed.kind.skips_unsupported(managed.spec)):
            return False
        # If other objects have the privilege, the account supports it.
        if state.held(change.scope):
            return False
        handle = next(each.handle for each in self.held if each.scope == change.scope)
        await record_ineffective(self.deps, managed, handle, "unsupported")
        return True

    async def _send(self, state: ScopeState, pending: Sequence[ScopeChange]) -> None:
        in_flight, client = self.deps.in_flight, self.held[0].client
        sending = [each for each in self.held if any(change.scope == each.scope for change in pending)]
        # An attempt with a lost response stays pending, whatever the outcome of this one is.
        fresh = [each for each in sending if not self._in_flight(each)]
        now = await client.now()
        for each in fresh:
            await each.handle.begin_attempt(now, in_flight.create_window())
        try:
            await changes.send(self._work, client, state, pending)
        except BaseException:
            for each in sending:
                if attempt := each.handle.spec.create_attempt:
                    in_flight.begin(each.handle.uid, attempt.attempt)
            raise
        for each in fresh:
            claim = _settled(each.handle.spec, unlisted=True)
            proof = claim.ownership.model_copy(update={"time": now}) if claim.ownership else None
            await each.handle.update(create_attempt=claim.create_attempt, ownership=proof)

    def _in_flight(self, held: HeldScope) -> str | None:
        return self.deps.in_flight.find(held.handle.uid, held.handle.spec, self.managed.kind)

    def _finished(self, held: HeldScope, claim: ClaimSpec, state: ScopeState, *, unlisted: bool = False) -> ClaimSpec:
        """Return the claim after every object has been tried. See `_settled` for `unlisted`."""
        if not self._in_flight(held):
            claim = _settled(claim, unlisted=unlisted)
        if not rules.wants_grant_option(self.managed.spec):
            claim = claim.model_copy(update={"grant_option_baseline": None})
        proof = claim.ownership
        if proof and (proof.created_on == NO_TIMESTAMP or self._work.attempts):
            newest = max(map(state.created_on, state.members(held.scope)), default=NO_TIMESTAMP)
            claim = claim.model_copy(update={"ownership": proof.model_copy(update={"created_on": newest})})
        return claim

    async def _record(self, held: HeldScope, claim: ClaimSpec) -> None:
        before, proof = held.handle.spec.ownership, claim.ownership
        await held.handle.update(
            ownership=proof,
            create_attempt=claim.create_attempt,
            baseline=claim.baseline,
            grant_option_baseline=claim.grant_option_baseline,
        )
        if proof and (before is None or before.origin != proof.origin):
            reason = Reason.ADOPTED if proof.origin == "adopted" else Reason.CREATED
            self.deps.record_event(self.managed.object, reason, f"{held.client.target} was {proof.origin}")

    def _explain_refusal(self, state: ScopeState, change: ScopeChange) -> Blocked:
        error, role = changes.find_error(self._work, state, change), self.held[0].client.role
        verb = "granted" if change.action is Action.GRANT else "changed"
        problem = (
            f"grant {change.binding}: {change.format_count(len(change.names))} cannot be {verb}: "
            f"{format_names([str(each) for each in change.names])}"
        )
        if error and error.number not in NOT_GRANTED_NUMBERS:
            return Blocked(Reason.GRANT_NOT_EXECUTED, f"{problem}. Snowflake error {error}", retryable=True)
        remedy = (
            f"Grant role {role} ownership of these objects or the grant option on them, or run GRANT MANAGE GRANTS ON "
            f"ACCOUNT TO ROLE {sql.identifier(role)}."
        )
        if change.grant_option:
            remedy += " In a managed access schema, remove withGrantOption."
        claim = next(each.handle.spec for each in self.held if each.scope == change.scope)
        if error is None and (record := ineffective_grant(claim, "unlisted")):
            # GRANT ON ALL also succeeds if it skips objects on which the role may not grant.
            message = (
                f"{problem}. Snowflake accepted the GRANT, but SHOW GRANTS does not list it. It is sent again at each "
                f"resync. Check that the privilege applies to these objects. {remedy}"
            )
            return Blocked(Reason.GRANT_NOT_EXECUTED, message, retryable=record.count < UNLISTED_ATTEMPTS)
        return Blocked(Reason.GRANT_NOT_EXECUTED, f"{problem}. {remedy}")


def _settled(claim: ClaimSpec, *, unlisted: bool) -> ClaimSpec:
    """Return the claim without a pending create attempt. `unlisted` keeps the count of GRANTs that were not listed."""
    record = ineffective_grant(claim, "unlisted") if unlisted else None
    attempt = claim.create_attempt and CreateAttempt(
        attempt=claim.create_attempt.attempt, outcome="succeeded", ineffective=record
    )
    return claim.model_copy(update={"create_attempt": attempt})


async def observe_only(
    deps: Dependencies, managed: ManagedResource, client: ExternalClient, scope: BulkGrant, not_before: float
) -> ObjectResult:
    """Observe one privilege of an observe-only resource. Raise `ReconcileError` unless every object has it."""
    state = await changes.observe(deps.work.of(managed.object), client, scope, not_before)
    raise_if_blocked(rules.check_observed(client.target, scope, state))
    row = {"privilege": scope.privilege, "granted_on": scope.type.keyword}
    return ObjectResult(client.target, InSync(), Observation(row))
