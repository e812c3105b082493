"""Reconcile of a RoleAccess. The rules are in `planner/role_access.py`, and `access_removal.py` removes entries.

As for a grant on all objects, each claim gets its proof of ownership and its baseline before the first GRANT, and its
create attempt is pending while statements are sent.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from functools import partial

from freehold.admission.checks_access import AccessPermissions
from freehold.admission.subject import SnowflakeSubject
from freehold.api.reasons import Blocked, Reason
from freehold.base import sql
from freehold.base.concurrency import run_concurrently
from freehold.base.identifiers import qualified
from freehold.base.identity import Binding, Identity, Name
from freehold.base.text import format_names, pluralize
from freehold.claims.model import ClaimSpec, CreateAttempt
from freehold.kube.objects import Key
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.kinds.grants.access_entries import Entry, Parts, expand, parse_entry
from freehold.snowflake.kinds.grants.access_grants import Grant, role_part
from freehold.snowflake.model.observation import NO_TIMESTAMP, Observation
from freehold.snowflake.observer import access_plan
from freehold.snowflake.observer.access_plan import AccessPlan, AccessPlanner
from freehold.snowflake.observer.role_access import AccessReader, Extent
from freehold.snowflake.planner.decide_deletion import blocked_by_revoke_limit, grace_period
from freehold.snowflake.planner.role_access import (
    AccessState,
    format_grants,
    plan_changes,
    take_over,
    unmatched_notes,
    with_matches,
)
from freehold.snowflake.planner.scope_grants import Action, Overlap
from freehold.snowflake.planner.state import InSync
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from freehold_controllers.common.claim_handle import ClaimHandle
from freehold_controllers.common.errors import ReconcileError, raise_if_blocked
from freehold_controllers.common.status import (
    EXCEPTION_UNMATCHED,
    FUTURE_GRANTS_SKIPPED,
    MATCHES_SKIPPED,
    UNDECLARED_GRANTS,
)
from freehold_controllers.snowflake.managed import drop, rename
from freehold_controllers.snowflake.managed.context import Dependencies, ManagedResource
from freehold_controllers.snowflake.managed.external import ExternalClient
from freehold_controllers.snowflake.managed.grants import access_changes, changes
from freehold_controllers.snowflake.managed.grants.access_removal import explain_not_revoked
from freehold_controllers.snowflake.managed.read_only import read_only_result
from freehold_controllers.snowflake.managed.status import ManagedStatusWriter, ObjectResult
from freehold_controllers.snowflake.slices import Work

_UNDECLARED_BATCH = 200
"""Number of undeclared grants that one slice revokes. Each costs reads of claims."""

_CUT_NOTE = "SHOW GRANTS TO does not list the grants of the role completely, so undeclared ones are not looked for."


def entries_in(names: Iterable[Name | Binding]) -> list[Entry]:
    """Return the entries among the names of a resource. Only a RoleAccess has any."""
    return list(filter(None, map(parse_entry, names)))


def state_hash(deps: Dependencies, key: Key, account: str, entries: Collection[Entry], state: AccessState) -> str:
    """Return the hash by which a resync skips a resource. Other claims decide which grants are undeclared."""
    role = Identity(account, "", Entry(state.role).binding)
    others = sorted(each.fqn for each, holder in deps.claim_index.may_overlap(role) if holder != key)
    return state.hash(expand(entries, state.inventory), *others, *unmatched_notes(entries, state))


@dataclass(frozen=True, slots=True)
class AccessReconciler:
    """Reconciles all entries of one resource together, because they share the listings of the role."""

    deps: Dependencies
    managed: ManagedResource
    writer: ManagedStatusWriter
    client: ExternalClient
    planner: AccessPlanner
    _deferred: set[Grant] = field(default_factory=set, init=False)

    @classmethod
    def of(
        cls,
        deps: Dependencies,
        managed: ManagedResource,
        writer: ManagedStatusWriter,
        subject: SnowflakeSubject,
        account: str,
        client: ExternalClient,
        *,
        not_before: float,
        takeover: datetime | None = None,
    ) -> AccessReconciler:
        """Return the reconciler. Listings of objects that were read after `not_before` are acceptable."""
        reader, tenant = AccessReader(client, deps.listings, not_before), AccessPermissions(subject, account)
        planner = AccessPlanner(deps.store, reader, managed.spec, account, tenant, takeover)
        return cls(deps, managed, writer, client, planner)

    @property
    def _work(self) -> Work:
        return self.deps.work.of(self.managed.object)

    async def observe_only(self, entries: Sequence[Entry]) -> ObjectResult:
        """Observe the entries. Raise `ReconcileError` unless the role has all their grants."""
        plan = await self.planner.plan(dict.fromkeys(entries), await self._observe(entries))
        undeclared, _ = await self.planner.undeclared(entries, plan.state)
        await self._report(plan, undeclared)
        raise_if_blocked(access_plan.check_observed(plan))
        return self._result(plan, undeclared, None)

    async def reconcile(self, handles: Sequence[ClaimHandle]) -> ObjectResult:
        """Make the missing grants, and deal with the undeclared ones.

        Raises:
            ReconcileError: Another slice follows, or some grants cannot be made or revoked.
        """
        held = dict(zip(entries_in(each.spec.identity.identity.name for each in handles), handles, strict=True))
        if self.deps.read_only:
            return await self._dry_run(held)
        new = [entry for entry, handle in held.items() if handle.spec.ownership is None]
        # An earlier reconcile may have failed between its proof of ownership and its first GRANT.
        ungranted = [entry for entry, handle in held.items() if _has_granted_nothing(handle.spec)]
        state = await self._prepare_claims(held)
        waiting = self._explain_waiting(state, [each for each in new if held[each].spec.ownership is None])
        plan = await self._converge(held, state)
        self._deferred.update(plan.deferred)
        for handle in (held[each] for each in ungranted if self._was_rejected(each, plan)):
            # An exact name is not listed, so only its GRANT shows that the object is missing. See `_record_first`.
            if not handle.spec.in_flight:
                await handle.update(ownership=None, baseline=None, matches=None, skipped_matches=None)
        not_revoked: Blocked | None = None
        if await self.planner.renamed(_claims(held), plan.state):
            plan, not_revoked = await self._revoke_renamed(held, plan)
        # The cached claims are hashed before the live ones are read, so a resync repeats an outdated decision.
        hashed = state_hash(self.deps, self.managed.key, self.planner.account, held, plan.state)
        undeclared, state = await self.planner.undeclared(held, plan.state)
        revokes, blocked = bool(undeclared) and self.planner.revokes_undeclared, None
        if revokes:
            undeclared, blocked = await self._revoke_undeclared(held, undeclared)
        await self._report(plan, undeclared)
        raise_if_blocked(not_revoked or self._explain_refusal(plan) or waiting or plan.drift or blocked)
        return self._result(plan, undeclared, hashed if state.complete and not revokes else None)

    async def can_grant_deferred(self) -> bool:
        """Return True if the revocations since `reconcile` allow future grants that it had to leave out."""
        return bool(self._deferred - await self.planner.reader.shut_out_futures(self._deferred))

    async def _observe(self, entries: Collection[Entry], not_before: float | None = None) -> AccessState:
        reader = self.planner.reader if not_before is None else replace(self.planner.reader, not_before=not_before)
        return await access_changes.observe(self._work, reader, entries, Extent.of(self.managed.object.spec))

    async def _dry_run(self, held: Mapping[Entry, ClaimHandle]) -> ObjectResult:
        state, before = await self._observe(held), _claims(held)
        if isinstance(claims := await self.planner.first_claims(before, state), Blocked):
            raise ReconcileError.of(claims)
        plan = await self.planner.plan(claims, state)
        undeclared, state = await self.planner.undeclared(held, state)
        await self._report(plan, undeclared)
        if undeclared and self.planner.revokes_undeclared:
            raise_if_blocked(await self.planner.check_role(state.role))
        renamed = await self.planner.renamed_revokes(claims, state)
        revoked = renamed.union(undeclared if self.planner.revokes_undeclared else ())
        revokes = plan_changes(Action.REVOKE, state, revoked)
        if (statements := [each.statement for each in (*plan.changes(), *revokes)]) or claims != before:
            raise ReconcileError.of(read_only_result(statements))
        raise_if_blocked(plan.drift)
        return self._result(plan, undeclared, None)

    async def _prepare_claims(self, held: Mapping[Entry, ClaimHandle]) -> AccessState:
        """Record ownership and the baseline where they are missing, and return an observation."""
        for handle in held.values():
            # The entry was removed from the spec and added again.
            if self._in_flight(handle) == "DROP":
                message = f"Waiting for an earlier REVOKE of {handle.spec.identity.fqn}, which may still be running."
                raise ReconcileError(Reason.DELETING, message)
            await self._record(handle, handle.spec.model_copy(update={"intent": None, "moved_from": None}))
        state = await self._observe(held)
        if not (existing := self.planner.existing_grants(_claims(held), state)):
            await self._record_first(held, state)
            return state
        role = Identity(self.planner.account, "", Entry(state.role).binding)
        async with changes.grantee_lock(self.deps, role):
            earlier = await self.planner.read_claims(state.role, existing)
            state = await self._observe(held)
            await self._record_first(held, state, earlier)
        return state

    async def _record_first(
        self, held: Mapping[Entry, ClaimHandle], state: AccessState, earlier: Sequence[Overlap] = ()
    ) -> None:
        """Record the proof and the baseline of each new entry, unless its database or schema is missing.

        That container may still appear with grants, as after a rename, and those belong in the baseline.
        """
        new = [each for each in held if held[each].spec.ownership is None and not state.missing_container(each)]
        claims = await self.planner.first_claims({each: held[each].spec for each in new}, state, earlier)
        if isinstance(claims, Blocked):
            raise ReconcileError.of(claims)
        for entry in (each for each in new if claims[each].baseline):
            # A renamed object keeps its grants, which would look as if no claim had made them.
            await rename.check_not_renaming(self.deps, self.managed, held[entry].spec)
        await run_concurrently([partial(self._record, held[each], claims[each]) for each in new])
        origins: list[str] = [proof.origin for each in new if (proof := claims[each].ownership)]
        for origin, reason in (("adopted", Reason.ADOPTED), ("created", Reason.CREATED)):
            if count := origins.count(origin):
                self.writer.record_event(reason, f"{self.writer}: {origin} {count} of {len(held)} entries")

    async def _record(self, handle: ClaimHandle, claim: ClaimSpec) -> None:
        await handle.replace(claim)

    async def _converge(self, held: Mapping[Entry, ClaimHandle], state: AccessState) -> AccessPlan:
        work, is_live = self._work, False
        for _ in range(2 * changes.MAX_ROUNDS):
            failed = [
                key[1]
                for key, error in work.attempts.items()
                if isinstance(key, tuple) and key[0] is Action.GRANT and access_changes.lacks_privilege(error)
            ]
            plan = await self.planner.plan(_claims(held), state, failed)
            for entry, handle in held.items():
                # The claim is written first. A grant that we make must have left the baseline.
                claim = self.planner.with_baseline(handle.spec, entry, plan)
                missing = set(handle.spec.baseline or ()).difference(claim.baseline or ())
                await rename.check_baseline(self.deps, self.managed, handle.spec, missing)
                await self._record(handle, with_matches(claim, entry, state, plan.refused.get(entry, ())))
            if pending := access_changes.untried(work, Action.GRANT, plan.needed):
                if work.exhausted:
                    break
                await self._send(held, plan, pending)
                state, is_live = await self._observe(held), False
            elif plan.needed and not is_live:
                # A shared listing may have objects that were dropped or replaced since.
                state, is_live = await self._observe(held, math.inf), True
                for grant in plan.needed:
                    if state.created_on(grant) > plan.state.created_on(grant):
                        del work.attempts[Action.GRANT, grant]
            else:
                for entry, handle in held.items():
                    await self._record(handle, self._finished(handle, plan, plan.meant[entry]))
                return plan
        total = len(set[Grant]().union(*plan.meant.values()))
        raise work.in_progress(f"{self.writer}: made {total - len(plan.needed)} of {total} grants")

    async def _send(self, held: Mapping[Entry, ClaimHandle], plan: AccessPlan, pending: Collection[Grant]) -> None:
        in_flight, work = self.deps.in_flight, self._work
        sending = {entry: handle for entry, handle in held.items() if not plan.meant[entry].isdisjoint(pending)}
        for handle in (handle for entry, handle in sending.items() if entry.excluded):
            # Under its new name, an exception would match the pattern.
            await rename.check_not_renaming(self.deps, self.managed, handle.spec)
        # An attempt with a lost response stays pending, whatever the outcome of this one is.
        fresh, now = [each for each in sending.values() if not self._in_flight(each)], await self.client.now()
        await run_concurrently([partial(each.begin_attempt, now, in_flight.create_window()) for each in fresh])
        try:
            singly = access_changes.split(work, Action.GRANT, pending)
            await access_changes.send(work, self.client, plan.changes(pending, singly))
        except BaseException:
            for each in sending.values():
                if attempt := each.spec.create_attempt:
                    in_flight.begin(each.uid, attempt.attempt)
            raise
        await run_concurrently([partial(each.replace, _settled(each.spec)) for each in fresh])

    def _was_rejected(self, entry: Entry, plan: AccessPlan) -> bool:
        """Return True if Snowflake has rejected every GRANT of an entry, and the role has none of its grants."""
        errors = [access_changes.error_of(self._work, Action.GRANT, each) for each in plan.meant[entry]]
        return bool(errors) and all(errors) and not plan.state.held_by(entry)

    def _in_flight(self, handle: ClaimHandle) -> str | None:
        return self.deps.in_flight.find(handle.uid, handle.spec, self.managed.kind)

    def _finished(self, handle: ClaimHandle, plan: AccessPlan, meant: Collection[Grant]) -> ClaimSpec:
        """Return a claim after each of its grants has been tried."""
        claim = handle.spec if self._in_flight(handle) else _settled(handle.spec)
        proof, attempts = claim.ownership, self._work.attempts
        was_sent = bool(attempts) and any((Action.GRANT, each) in attempts for each in meant)
        # A grant that was never made is no drift.
        if proof and (proof.created_on == NO_TIMESTAMP or was_sent) and plan.needed.isdisjoint(meant):
            proof = proof.model_copy(update={"created_on": plan.state.newest(meant)})
        return claim.model_copy(update={"ownership": proof})

    async def _revoke_renamed(
        self, held: Mapping[Entry, ClaimHandle], plan: AccessPlan
    ) -> tuple[AccessPlan, Blocked | None]:
        """Revoke the grants on objects that were renamed out of a pattern. Also return the reason if some remain."""
        deps, work, role = self.deps, self._work, plan.state.role
        async with changes.grantee_lock(deps, Identity(self.planner.account, "", Entry(role).binding)):
            state = await self._observe(held, math.inf)
            removals = await self.planner.renamed(_claims(held), state)
            revoked = {grant for each in removals.values() for grant in each.revoked}
            pending = access_changes.untried(work, Action.REVOKE, revoked)
            for entry in removals:
                await rename.check_not_renaming(deps, self.managed, held[entry].spec)
            await self._check_claims_moved(role, pending)
            singly = access_changes.split(work, Action.REVOKE, pending)
            await access_changes.send(work, self.client, plan_changes(Action.REVOKE, state, pending, singly=singly))
            state = await self._observe(held)
            for entry, removal in removals.items():
                for other, grants in removal.left:
                    await self._record(ClaimHandle(deps.store, other.claim), take_over(other, grants))
                left = {grant for _, grants in removal.left for grant in grants}
                claim = with_matches(held[entry].spec, entry, state, plan.refused.get(entry, ()), left)
                await self._record(held[entry], claim)
        if gone := revoked - state.held:
            message = f"revoked {pluralize(len(gone), 'grant')} on renamed objects that no longer match a pattern"
            self.writer.record_event(Reason.REVOKED, message)
        # The rest of the newer observation was not planned for, so it must not enter the hash for the resync.
        plan = replace(plan, state=replace(plan.state, held=plan.state.held - gone))
        return plan, self._explain_remaining(revoked - gone) if revoked - gone else None

    async def _check_claims_moved(self, role: Parts, grants: Iterable[Grant]) -> None:
        """Raise `ReconcileError` while a claim on one of the grants may still have an earlier name of the object."""
        for grant in {each._replace(privilege=""): each for each in grants}.values():
            identity = Identity(self.planner.account, "", grant.binding(role_part(role)))
            await rename.check_not_renaming(self.deps, self.managed, identity, nested=True)

    async def _revoke_undeclared(
        self, entries: Collection[Entry], undeclared: set[Grant]
    ) -> tuple[set[Grant], Blocked | None]:
        """Revoke undeclared grants. Return those that remain, and the reason if there are any."""
        deps, managed, work, account = self.deps, self.managed, self._work, self.planner.account
        config, role = await deps.store.get(PROVIDER_CONFIG.path, *managed.provider), next(iter(entries)).role
        # The resources that declare the grants may follow in the same apply.
        period = grace_period(config)
        if period and (wait := (managed.object.created or deps.now - period) + period - deps.now) > timedelta():
            message = "Waiting for the ProviderConfig's deletion.gracePeriod before undeclared grants are revoked."
            return undeclared, Blocked(Reason.GRACE_PERIOD, message, retry_after=wait, suppress_event=True)
        async with changes.grantee_lock(deps, Identity(account, "", Entry(role).binding)):
            # A claim precedes its GRANT, so the claims are read after the grants.
            undeclared, state = await self.planner.undeclared(entries, await self._observe(entries))
            if replaced := await self.planner.check_role(role):
                return undeclared, replaced
            pending = sorted(access_changes.untried(work, Action.REVOKE, undeclared), key=str)[:_UNDECLARED_BATCH]
            await self._check_claims_moved(role, pending)
            reserved_at, count = await drop.reserve_drops(deps, managed, len(pending))
            singly = access_changes.split(work, Action.REVOKE, pending)
            revokes = plan_changes(Action.REVOKE, state, pending[:count], singly=singly)
            await access_changes.send(work, self.client, revokes)
            gone = set(pending[:count]) - (await self._observe(entries)).held if count else set()
        await drop.cancel_drop_reservations(deps, managed, reserved_at, count - len(gone))
        if gone:
            self.writer.record_event(Reason.REVOKED, f"revoked undeclared grants: {format_grants(gone)}")
        if not (remaining := undeclared - gone):
            return remaining, None
        if count < len(pending) and config:
            return remaining, blocked_by_revoke_limit(config)
        return remaining, self._explain_remaining(remaining)

    def _explain_remaining(self, remaining: Collection[Grant]) -> Blocked:
        if access_changes.untried(self._work, Action.REVOKE, remaining):
            return self._work.in_progress(f"{self.writer}: {pluralize(len(remaining), 'grant')} left to revoke")
        return explain_not_revoked(self._work, remaining, self.client.role, Reason.PRIVILEGE_NOT_REVOKED)

    async def _report(self, plan: AccessPlan, undeclared: Collection[Grant]) -> None:
        writer, state = self.writer, plan.state
        is_cut = not state.complete and Extent.of(self.managed.object.spec).future
        note = _CUT_NOTE if is_cut else await self.planner.undeclared_note(state.role, undeclared)
        writer.report_notice(UNDECLARED_GRANTS, Reason.LISTING_INCOMPLETE if is_cut else Reason.NOT_DECLARED, note)
        writer.report_notice(FUTURE_GRANTS_SKIPPED, Reason.GRANTED_AT_RESYNC, plan.future_note(self.client.role))
        writer.report_notice(MATCHES_SKIPPED, Reason.NOT_ALLOWED_BY_OWNER, plan.refusal_note)
        writer.report_notice(EXCEPTION_UNMATCHED, Reason.NO_MATCH, format_names(unmatched_notes(plan.meant, state)))

    def _result(self, plan: AccessPlan, undeclared: Collection[Grant], hashed: str | None) -> ObjectResult:
        state, meant = plan.state, set[Grant]().union(*plan.meant.values())
        looked = state.complete and Extent.of(self.managed.object.spec).future
        row = {
            "entries": sum(bool(each.type) for each in plan.meant),
            "grants": len(meant) - len(state.missing(meant)),
            "undeclared": len(undeclared) if looked else None,
        }
        return ObjectResult(self.client.target, InSync(), Observation(row), hashed)

    def _explain_waiting(self, state: AccessState, entries: Iterable[Entry]) -> Blocked | None:
        """Return the reason that some entries have no proof of ownership yet, or None if there are none."""
        if not (containers := sorted(set(filter(None, map(state.missing_container, entries))))):
            return None
        names = format_names([f"{'schema' if each[1:] else 'database'} {qualified(each)}" for each in containers])
        message = (
            f"{self.writer}: nothing is granted in {names}, which role {self.client.role} cannot find. Create the "
            "object, correct its name, or grant the role a privilege on it."
        )
        return Blocked(Reason.DEPENDENCY_NOT_READY, message, caused_by_others=True)

    def _explain_refusal(self, plan: AccessPlan) -> Blocked | None:
        """Return the reason that grants are still missing after their statements were sent, or None."""
        if not plan.needed:
            return None
        errors = {
            each: access_changes.error_of(self._work, Action.GRANT, each) for each in sorted(plan.needed, key=str)
        }
        role, total = self.client.role, len(set[Grant]().union(*plan.meant.values()))
        problem = f"{self.writer}: {len(errors)} of {total} grants cannot be made: {format_grants(errors)}"
        if error := next((each for each in errors.values() if each and not access_changes.lacks_privilege(each)), None):
            message = f"{problem}. Snowflake error {error}"
            if error.error_class is ErrorClass.MISSING:
                remedy = f"Create the object, correct its name, or grant role {role} a privilege on it."
                message = f"{message.removesuffix('.')}. {remedy}"
                return Blocked(Reason.DEPENDENCY_NOT_READY, message, caused_by_others=True)
            return Blocked(Reason.GRANT_NOT_EXECUTED, message, retryable=True)
        return Blocked(
            Reason.GRANT_NOT_EXECUTED,
            f"{problem}. They are tried again at each resync. Grant role {role} ownership of these objects or the "
            f"grant option on them, or run GRANT MANAGE GRANTS ON ACCOUNT TO ROLE {sql.identifier(role)}.",
        )


def _claims(held: Mapping[Entry, ClaimHandle]) -> dict[Entry, ClaimSpec]:
    return {entry: handle.spec for entry, handle in held.items()}


def _has_granted_nothing(claim: ClaimSpec) -> bool:
    """Return True unless the claim records a grant or an object that matched its entry."""
    return claim.ownership is None or (claim.ownership.created_on == NO_TIMESTAMP and not claim.matches)


def _settled(claim: ClaimSpec) -> ClaimSpec:
    """Return the claim without a pending create attempt."""
    attempt = claim.create_attempt and CreateAttempt(attempt=claim.create_attempt.attempt, outcome="succeeded")
    return claim.model_copy(update={"create_attempt": attempt})
