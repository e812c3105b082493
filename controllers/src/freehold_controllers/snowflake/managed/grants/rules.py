"""The rules of one resource with their claims, and the rounds of planning and sending that bring them into effect.

- A *plan* has one *decision* for each rule, whose steps are the GRANTs and REVOKEs that are still needed.
- Long work is divided into *slices*, one for each reconcile. `Work` remembers the steps that were sent.
- A GRANT is *unlisted* if Snowflake accepted it and SHOW GRANTS does not list it.

A claim gets its proof before the first GRANT, so a crash leaves no grant without a claim. Its `pending` statements are
written before they are sent, so the claim outlasts a statement whose response was lost.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import cached_property, partial
from typing import Literal, NamedTuple

from freehold.admission.grant_rules import ClusterRules
from freehold.admission.permissions import namespace_denial
from freehold.api.reasons import Reason
from freehold.base import context
from freehold.base.clock import monotonic
from freehold.base.concurrency import run_concurrently
from freehold.base.identity import Binding, Identity, Name
from freehold.base.large_inputs import Reserve, in_turns
from freehold.base.text import format_time, pluralize
from freehold.claims.model import GrantRecord, IneffectiveGrant, Proof
from freehold.kube.conditions import is_current
from freehold.kube.errors import Conflict, NotFound
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.grants.entries import Parts
from freehold.snowflake.grants.grant import ROLE_TYPES
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.observer.grant_listings import GrantReader, ReadUnfinished
from freehold.snowflake.observer.grant_planner import GrantPlan, GrantPlanner
from freehold.snowflake.planner.grants import lockouts
from freehold.snowflake.planner.grants.decision import Action, Decision, Step, next_steps, with_rejected_member
from freehold.snowflake.planner.grants.listings import GrantTo, Objects
from freehold.snowflake.planner.grants.reports import format_steps
from freehold.snowflake.planner.grants.rule import GrantRule
from freehold.snowflake.planner.grants.statements import Statement, build_statements
from freehold_controllers.common.claim_handle import ClaimHandle
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.common.status import READY, reconcile_request
from freehold_controllers.runtime.fair_queue import Priority
from freehold_controllers.snowflake.managed.base import copies
from freehold_controllers.snowflake.managed.base.client import ExternalClient
from freehold_controllers.snowflake.managed.base.context import Dependencies, ManagedResource
from freehold_controllers.snowflake.managed.base.slices import Work
from freehold_controllers.snowflake.managed.grants import sending, undeclared_code
from freehold_controllers.snowflake.managed.objects import rename
from freehold_controllers.snowflake.managed.objects.members import members_lock

_MAX_ROUNDS = 12
"""Number of times that one slice plans. An edit takes three, and objects may be replaced in between."""

UNLISTED_ATTEMPTS = 2
"""Number of times that a GRANT is sent before SHOW must list it. After that, only a resync sends it."""

Pending = Literal["GRANT", "REVOKE"]


class _ClaimStatements(NamedTuple):
    """The GRANTs or the REVOKEs of one claim, which is the unit in which lost responses are tracked."""

    claim_uid: str
    statement_type: Pending


def as_pending(statement_types: Iterable[Pending]) -> tuple[Pending, ...] | None:
    """Return statement types in the form of a record's `pending` field: sorted, and unset if there are none."""
    return tuple(sorted(statement_types)) or None


def is_in_effect(rule: GrantRule, *, is_ready: bool) -> bool:
    """Return True for a declared and applied rule of a Ready resource.

    A proof alone is not enough: a claim that was transferred from another resource has one before the first reconcile.
    """
    return rule.declared and rule.is_applied and is_ready


@dataclass(frozen=True, slots=True)
class ClaimedRule:
    """A rule with the means to change it.

    Attributes:
        rule: The rule, with its record as of the start of the reconcile.
        handle: Writes to its claim. An observe-only resource has none.
        client: Sends its statements.
        request: The reconcile-now annotation of the resource.
    """

    rule: GrantRule
    handle: ClaimHandle | None
    client: ExternalClient
    request: str | None = None

    @property
    def waits_for_resync(self) -> bool:
        """True if an unlisted GRANT was sent often enough. Only a resync or a reconcile-now request repeats it."""
        ineffective = self.rule.record.ineffective
        if ineffective is None or not self.rule.record.unlisted:
            return False
        if context.current_priority().rank == Priority.RESYNC:
            return False
        return ineffective.count >= UNLISTED_ATTEMPTS and ineffective.request == self.request

    @property
    def current(self) -> GrantRule:
        """The rule with the record that its claim has now."""
        record = self.handle.spec.grant if self.handle else None
        return replace(self.rule, record=record or GrantRecord())

    async def find_drift(self, decision: Decision) -> set[Step]:
        """Return the steps of a decision that correct a change outside Freehold."""
        return {step async for step in in_turns(decision.steps) if self.is_drift(decision, step)}

    def is_drift(self, decision: Decision, step: Step) -> bool:
        """Return True if a step corrects a change outside Freehold, such as a manual REVOKE, rather than an edit."""
        if step.action.is_grant:
            return step.grant in decision.restored
        if step.action is Action.SHORTEN or decision.selection.has_ended:
            return (step.grantee, step.grant) in decision.lengthened
        record = self.rule.record
        spec_may_have_changed = record.grant_option or not record.applied
        if step.action is Action.REVOKE_OPTION and spec_may_have_changed:
            return False
        # A declared rule also revokes on a match that was renamed or moved out of its pattern.
        return self.rule.declared


@dataclass
class RuleSet:
    """The declared and removed rules of one resource. They share their listings.

    Attributes:
        cluster: Reads the rules of other resources, and the consent of other namespaces.
        not_before: Shared listings that were read after this monotonic time are acceptable for the first plan.
        reserve: As in `GrantPlanner`.
        in_flight: The statements of each rule that were sent earlier and could still run when the last plan began.
        forbidden: The GRANTs that are not sent, because they give access to code that the namespace may not run.
        adopted: The existing grants that each new rule has adopted with the proof that was written to its claim.
    """

    deps: Dependencies
    managed: ManagedResource
    rules: Mapping[Binding, ClaimedRule]
    cluster: ClusterRules
    not_before: float
    reserve: Reserve
    in_flight: dict[Binding, set[Pending]] = field(default_factory=dict)
    forbidden: set[Step] = field(default_factory=set)
    adopted: dict[Binding, set[GrantTo]] = field(default_factory=dict)

    @cached_property
    def _attempt_time(self) -> datetime:
        """The time that is recorded for GRANTs without effect. It is fixed, so later rounds write no new record."""
        return self.deps.now

    @cached_property
    def work(self) -> Work:
        """The steps that this and earlier slices have sent for the current spec, with their errors."""
        return self.deps.work.of(self.managed.resource)

    @property
    def client(self) -> ExternalClient:
        """The client that reads. All rules have the same login."""
        return next(iter(self.rules.values())).client

    def part(self, *, members: bool) -> RuleSet:
        """Return the members of a RoleAccess, or all other rules. The findings of a part are added to this set.

        A member is the grantee of its rule, and the role is that of all others. So no grant is in both parts.
        """
        rules = {binding: claimed for binding, claimed in self.rules.items() if claimed.rule.is_member_entry == members}
        return replace(self, rules=rules)

    async def plan(self, objects_since: float | None = None) -> GrantPlan:
        """List the grants and objects, and decide about all rules. Nothing is written.

        `objects_since` is the monotonic time after which the objects must have been listed, if not `not_before`.

        Raises:
            ReconcileError: The reads need another slice.
        """
        work = self.work
        client = self.client
        self.in_flight |= {binding: self._find_in_flight(claimed) for binding, claimed in self.rules.items()}
        rules = [claimed.current for claimed in self.rules.values()]
        planner = self._build_planner(rules, objects_since)
        proof = Proof(origin="created", role=client.role, time=self.deps.now, provider=client.settings.provider)
        denied_grants = None
        if not self.managed.spec.management_policies.observe_only:
            denied_grants = [step.grant for step, error in work.attempts.items() if sending.lacks_privilege(error)]
        # A namespace must not keep the role of another one by logging in with it.
        is_consent_withdrawn = any(rule.withdrawn for rule in rules)
        logins = self.deps.protected_logins(self.managed, self.cluster.account, with_own=not is_consent_withdrawn)
        try:
            return await planner.plan(rules, self.cluster, proof, logins, denied_grants)
        except ReadUnfinished as error:
            self.warn_unusable_listing(error.problem)
            raise work.in_progress(str(error), keeps_ready=True) from None

    async def find_refused(self) -> dict[Binding, tuple[Parts, ...]]:
        """List the objects, and return the `refused` of each rule that has any. No grants are read.

        The rules count as declared, so that a refusal that may be outdated, or is in its grace period, is left out.
        """
        rules = [replace(claimed.current, declared=True) for claimed in self.rules.values()]
        objects = await self._build_planner(rules, objects_since=None).read_objects(rules, Objects())
        refused = {}
        for rule in rules:
            if places := await self.cluster.find_refused(rule, objects):
                refused[rule.binding] = places
        return refused

    def _build_planner(self, rules: Sequence[GrantRule], objects_since: float | None) -> GrantPlanner:
        """Return a planner that lists the grants live, unless it only has to confirm that nothing has changed.

        A listing that is shared with other resources cannot justify a proof or a release. It may lack a grant that
        someone else has made since, which the rule would then own.
        """
        deps = self.deps
        work = self.work
        is_ready = is_current(self.managed.resource, READY)
        expects_no_change = not work.attempts and all(
            is_in_effect(rule, is_ready=is_ready) or (rule.declared and not rule.corrects) for rule in rules
        )
        may_share_grants = expects_no_change and objects_since is None
        has_only_granted = bool(work.attempts) and all(step.action.is_grant for step in work.attempts)
        reader = GrantReader(
            self.client,
            deps.listings.grants,
            not_before=self.not_before if may_share_grants else math.inf,
            reads=work.reads,
            proceed=work.proceed,
            confirms=has_only_granted,
        )
        return GrantPlanner(
            reader,
            deps.listings.objects,
            not_before=objects_since or self.not_before,
            searched=work.searched,
            find_clones=partial(copies.find_clones, deps, self.managed, self.cluster.account),
            reserve=self.reserve,
        )

    def warn_unusable_listing(self, problem: str) -> None:
        """Record a warning Event if SHOW GRANTS TO a grantee cannot be used, for example because it times out."""
        message = f"{problem}, so its grants are read object by object"
        self.deps.record_event(self.managed.resource, Reason.LISTING_INCOMPLETE, message, type_="Warning")

    def _build_statements(self, plan: GrantPlan, steps: Collection[Step]) -> list[Statement]:
        """Return the SQL for some steps of a plan. REVOKEs cascade if that is forced, or if consent was withdrawn."""
        # The grants that were made with a rule's grant option depend on the same consent, and would block the REVOKE.
        loses_option = any(decision.rule.withdrawn and decision.rule.record.grant_option for decision in plan.decisions)
        cascade = self.managed.force_destroy or loses_option
        return build_statements(steps, plan.account, plan.decisions, self.work.splits, cascade=cascade)

    async def converge(self) -> GrantPlan:
        """Plan, record and send until every step was tried, and return the last plan.

        Raises:
            ReconcileError: Another slice follows, or a rename must finish first.
        """
        work = self.work
        objects_since = None
        has_live_objects = False
        suspected = set[Binding]()
        # A GRANT changes no object, so the first listings of objects also serve the later plans.
        first_listed = min(self.not_before, monotonic())
        for rounds_left in reversed(range(_MAX_ROUNDS)):
            plan = await self.plan(objects_since)
            await self._check_not_renaming(plan)
            untried = await self._find_untried_steps(plan)
            if untried and work.exhausted:
                break
            is_first = objects_since is None
            if not has_live_objects and await plan.compute(partial(_may_miss_rename, untried, plan, is_first=is_first)):
                objects_since = monotonic()
                has_live_objects = True
                continue

            steps = await plan.compute(partial(next_steps, untried))
            suspected = _record_lockouts(plan, suspected, has_live_objects=has_live_objects)
            await run_concurrently([partial(self._write_record, decision, steps, plan) for decision in plan.decisions])
            if not (steps or suspected) and (has_live_objects or not _needs_live_objects(plan)):
                return self._with_rejected_members(plan)
            await self._forget_overruled_memberships(plan, steps)
            async with members_lock(self.deps, self.managed, needed=_assigns_role(steps)):
                await self._send(plan, steps)
            if work.exhausted and not steps <= work.attempts.keys():
                break

            has_live_objects = _must_list_objects_after(steps)
            if has_live_objects:
                objects_since = monotonic()
            elif objects_since is None:
                objects_since = first_listed
            if rounds_left:
                # A large plan must not stay in memory beside the next one.
                del plan, untried, steps
        raise work.in_progress(await plan.compute(partial(self._format_progress, plan)))

    def _with_rejected_members(self, plan: GrantPlan) -> GrantPlan:
        """Return the last plan, in which a member that its GRANT has not found is absent instead of failed."""
        attempts = self.work.attempts.items()
        not_found = {step for step, error in attempts if error and error.error_class is ErrorClass.MISSING}
        decisions = [with_rejected_member(decision, not_found, plan.account) for decision in plan.decisions]
        return replace(plan, decisions=decisions)

    async def _find_untried_steps(self, plan: GrantPlan) -> set[Step]:
        """Return the steps of a plan that were not sent yet and may be sent now. Add forbidden ones to `forbidden`."""
        untried = await plan.compute(partial(self._find_sendable_steps, plan))
        unchecked = untried - self.forbidden
        inventory = plan.account.objects.inventory
        self.forbidden |= await undeclared_code.find_forbidden(
            self.deps, self.managed, self.client, unchecked, inventory
        )
        # ON ALL would include the forbidden objects, so the other objects of their types get a statement each.
        forbidden_types = {step.grant.type for step in self.forbidden}
        self.work.splits.by_object.update(step for step in untried if step.grant.type in forbidden_types)
        return untried - self.forbidden

    def _find_sendable_steps(self, plan: GrantPlan) -> set[Step]:
        """Return the steps that were not sent, without the GRANTs that must wait and the REVOKEs that would repeat."""
        attempts = self.work.attempts
        # A grant that was just revoked is not listed either, and needs no second REVOKE.
        revoked = set[Step]()
        if any(decision.selection.unlisted for decision in plan.decisions):
            revoked = {sent._replace(created_on=None) for sent in attempts if not sent.action.is_grant}
        sendable = set[Step]()
        for decision in plan.decisions:
            binding = decision.rule.binding
            # A late REVOKE would undo the GRANT.
            may_grant = not self.rules[binding].waits_for_resync and "REVOKE" not in self.in_flight[binding]
            steps = decision.steps - revoked if decision.selection.unlisted else decision.steps
            sendable.update(step for step in steps if step not in attempts and (may_grant or not step.action.is_grant))
        return sendable

    def _find_in_flight(self, claimed: ClaimedRule) -> set[Pending]:
        """Return the types of a rule's earlier statements that had no response, and may still be running."""
        if claimed.handle is None:
            return set()
        claim_uid = claimed.handle.uid
        pending = claimed.current.record.pending or ()
        return {statement for statement in pending if self.deps.in_flight.is_in_flight(claim_uid, statement)}

    async def _check_not_renaming(self, plan: GrantPlan) -> None:
        """Raise `ReconcileError` if a rename by Freehold may explain what a rule has found.

        Just after a Schema resource has renamed its schema, the claims of the rules on it still have the old name. They
        are about to follow, so the tables must not be treated as missing or as having left a pattern.
        """
        for decision in plan.decisions:
            handle = self.rules[decision.rule.binding].handle
            if handle and _may_be_misled_by_rename(decision):
                await rename.check_not_renaming(self.deps, self.managed, handle.spec)

    async def _write_record(self, decision: Decision, steps: Collection[Step], plan: GrantPlan) -> None:
        """Write a rule's proof to its claim, with the types of the `steps` that are about to be sent for it."""
        rule = decision.rule
        record = decision.record
        claimed = self.rules[rule.binding]
        about_to_send = {_pending_type(step) for step in decision.steps if step in steps}
        if claimed.handle is None or not (about_to_send or rule.declared):
            return
        if record.proof is None:
            # The rule that this one replaces may be released before this one gets its proof.
            names = {"names_dropped_object": record.names_dropped_object, "owners": record.owners}
            if any(value != getattr(claimed.current.record, field) for field, value in names.items()):
                await claimed.handle.update_record(GrantRecord, **names)
            return
        # Nothing runs until `_send`. If another claim cannot be written before then, a removal must not wait for these.
        for statement_type in about_to_send - self.in_flight[rule.binding]:
            self.deps.in_flight.finish(claimed.handle.uid, statement_type)
        pending = as_pending(about_to_send | self.in_flight[rule.binding])
        ineffective = self._find_ineffective(claimed, decision) or record.ineffective
        proof = await self._with_usable_login(claimed, record.proof)
        record = record.model_copy(update={"proof": proof, "pending": pending, "ineffective": ineffective})
        may_own_grants = decision.selection.grants or record.applied or record.unlisted or pending
        if not may_own_grants and self._was_every_step_rejected(decision):
            # Write no proof. The object may still appear with grants of others, which the rule must not own.
            await claimed.handle.update(grant=GrantRecord(ineffective=ineffective, owners=rule.record.owners))
            return
        if decision.adopted:
            # An adoption may send no statement, and so would miss the check that precedes each write.
            await claimed.client.authorize()
            self.adopted[rule.binding] = decision.adopted
        _warn_if_already_expired(claimed, decision)
        consents = claimed.handle.spec.consents
        if rule.declared:
            consents = await self.cluster.find_consents(rule, plan.account.objects, claimed.handle.spec)
            record = record.model_copy(update={"moved_from": None, "awaited_objects": None, "undeclared_at": None})
        await claimed.handle.update(grant=record, consents=consents)

    async def _forget_overruled_memberships(self, plan: GrantPlan, steps: Collection[Step]) -> None:
        """Take the memberships that `steps` revoke out of the claims of other rules, which would report a lock-out."""
        store = self.deps.store
        revoking = (decision for decision in plan.decisions if not decision.steps.isdisjoint(steps))
        overruled = {other for decision in revoking for other in decision.overruled if other.binding not in self.rules}
        for other in overruled:
            identity = Identity(self.cluster.account, KINDS[other.holder.kind].object_class, other.binding)
            claim = await store.read(identity.hash)
            if claim is None:
                continue
            # The REVOKE must not wait for a claim that another resource keeps changing.
            with suppress(Conflict, NotFound):
                await store.replace(claim, claim.spec.with_record(GrantRecord, membership=None))

    def _was_every_step_rejected(self, decision: Decision) -> bool:
        """Return True if a decision has steps, and each of them is forbidden or has failed in Snowflake."""
        if not decision.steps:
            return False
        errors = self.work.attempts
        return all(step in self.forbidden or errors.get(step) for step in decision.steps)

    async def _with_usable_login(self, claimed: ClaimedRule, proof: Proof) -> Proof:
        """Return the proof, with the current login if the namespace may not use the recorded one.

        That happens after a claim was transferred to another namespace. Otherwise the recorded login stays: it can
        always revoke the grants, so a tenant must not be able to replace it with a weaker one.
        """
        provider = claimed.client.settings.provider
        if claimed.handle is None or not claimed.rule.declared or proof.provider in (None, provider):
            return proof
        if self.managed.provider_namespace not in self.deps.platform_namespaces:
            return proof
        recorded = ManagedResource.of_claim(claimed.handle.spec).spec
        if await namespace_denial(self.managed.key.namespace, recorded, self.deps.store.get):
            return proof.model_copy(update={"provider": provider, "role": claimed.client.role})
        return proof

    def _find_ineffective(self, claimed: ClaimedRule, decision: Decision) -> IneffectiveGrant | None:
        """Return the record of a rule's GRANTs that were sent and are still needed, or None if none must be kept.

        The record limits how often they are sent again. Either `allPrivileges` has a privilege that the account's
        edition does not support, or Snowflake accepted a GRANT and does not list it.
        """
        attempts = self.work.attempts
        selection = decision.selection
        # Each result is an error, or None for a GRANT that Snowflake accepted.
        results = [attempts[step] for step in decision.steps if step.action.is_grant and step in attempts]
        # If other objects have the privilege, the account supports it.
        is_unsupported = (
            bool(results)
            and not selection.grants.keys() - selection.unlisted
            and all(error is not None and error.error_class is ErrorClass.UNSUPPORTED for error in results)
        )
        cause: Literal["unsupported", "unlisted"]
        if is_unsupported and self.managed.resource.spec.get("allPrivileges"):
            cause = "unsupported"
        elif None in results or (selection.unlisted and not decision.rule.declared):
            cause = "unlisted"
        else:
            return None
        earlier = claimed.rule.record.ineffective
        count = earlier.count if earlier and earlier.cause == cause else 0
        # A removed rule only records that a GRANT may be unlisted. Its successor must still send its own.
        if results:
            count += 1
        request = reconcile_request(self.managed.resource)
        return IneffectiveGrant(cause=cause, count=count, time=self._attempt_time, request=request)

    async def _send(self, plan: GrantPlan, steps: Collection[Step]) -> None:
        """Send some steps of a plan. If a response is lost, mark the statements of their claims as in flight."""
        clients: dict[Step, ExternalClient] = {}
        drift: set[Step] = set()
        sent: set[_ClaimStatements] = set()
        already_in_flight: set[_ClaimStatements] = set()
        for decision in plan.decisions:
            claimed = self.rules[decision.rule.binding]
            in_flight = self.in_flight[decision.rule.binding]
            drift |= await claimed.find_drift(decision)
            async for step in in_turns(decision.steps):
                if step not in steps:
                    continue
                clients[step] = claimed.client
                self._remember_for_event(decision, step)
                _warn_if_made_temporary(claimed, decision, step)
                if claimed.handle:
                    claim_uid = claimed.handle.uid
                    sent.add(_ClaimStatements(claim_uid, _pending_type(step)))
                    already_in_flight.update(_ClaimStatements(claim_uid, statement) for statement in in_flight)
        statements = await plan.compute(partial(self._build_statements, plan, steps))
        is_answered = False
        try:
            await sending.send(self.work, clients, statements, drift)
            is_answered = True
        except (ReconcileError, SnowflakeError) as error:
            is_answered = isinstance(error, ReconcileError) or error.outcome_known
            if is_answered:
                await run_concurrently([partial(self._forget_unsent, decision) for decision in plan.decisions])
            raise
        finally:
            if is_answered:
                # An earlier statement with a lost response stays in flight, whatever became of this one.
                for claim_uid, statement_type in sent - already_in_flight:
                    self.deps.in_flight.finish(claim_uid, statement_type)
            else:
                for claim_uid, statement_type in sent:
                    self.deps.in_flight.begin(claim_uid, statement_type)

    def _remember_for_event(self, decision: Decision, step: Step) -> None:
        """Note a step as a revoke, a correction of drift or a first grant. An Event reports it once it is in effect."""
        work = self.work
        binding = decision.rule.binding
        if step.action is Action.REVOKE:
            work.revokes[binding].add(step)
        elif self.rules[binding].is_drift(decision, step):
            work.corrections.add(step)
            if step.grant in decision.revoked_by_hand:
                work.regranted.add(step)
        elif step.action.is_grant and not decision.record.applied:
            work.first_grants.add(step)

    async def _forget_unsent(self, decision: Decision) -> None:
        """Take the pending statements out of a rule's claim if a failure has kept all of them from being executed.

        Otherwise a deletion would wait for a GRANT that was never sent.
        """
        claimed = self.rules[decision.rule.binding]
        record = claimed.current.record
        if claimed.handle is None or not record.pending:
            return
        if not decision.steps.isdisjoint(self.work.attempts):
            return
        if claimed.rule.is_applied or decision.selection.grants or record.unlisted:
            record = record.model_copy(update={"pending": as_pending(self.in_flight[decision.rule.binding])})
        else:
            # The new proof goes too, because someone else may make the grants before the retry.
            record = claimed.rule.record
        await claimed.handle.update(grant=record)

    def _format_progress(self, plan: GrantPlan) -> str:
        """Return a text such as "made 1000 of 2500 grants". REVOKEs are counted once all GRANTs are sent."""
        sent = self.work.attempts
        untried = {step for decision in plan.decisions for step in decision.steps if step not in sent}
        is_granting = any(step.action.is_grant for step in untried)
        done = sum(step.action.is_grant == is_granting for step in sent)
        left = sum(step.action.is_grant == is_granting for step in untried)
        verb = "made" if is_granting else "revoked"
        return f"{verb} {done} of {pluralize(done + left, 'grant')}"


def _warn_if_already_expired(claimed: ClaimedRule, decision: Decision) -> None:
    """Warn in a dry run about a new rule whose `until` has passed, as with a mistyped year."""
    client = claimed.client
    rule = decision.rule
    if client.snowflake.is_dry_run and decision.selection.has_ended and rule.until and not rule.is_applied:
        message = f"{rule.grantee} is granted nothing, because until {format_time(rule.until)} has passed"
        client.snowflake.note(message, client.tag)


def _warn_if_made_temporary(claimed: ClaimedRule, decision: Decision, step: Step) -> None:
    """Warn in a dry run if a step limits a permanent membership, as when a member asks for a role that it has."""
    client = claimed.client
    was_permanent = step.action is Action.SHORTEN and decision.record.until is None
    if client.snowflake.is_dry_run and was_permanent and not claimed.is_drift(decision, step):
        client.snowflake.note(f"a permanent membership becomes temporary: {format_steps([step])}", client.tag)


def _may_be_misled_by_rename(decision: Decision) -> bool:
    """Return True if a decision would be wrong in case one of its objects has just been renamed."""
    rule = decision.rule
    selection = decision.selection
    found_unexpected_grants = decision.conflicts or decision.adopted
    lacks_grants = decision.restored or decision.drifted or decision.lockout
    lost_objects = (
        decision.absent or decision.waits or decision.unmatched or selection.trace.renamed or selection.departed
    )
    # Under its new name, an object in `except` would match the pattern.
    may_grant_exception = decision.steps and any(selector.excluded for selector in rule.selectors)
    return bool(found_unexpected_grants or lacks_grants or lost_objects or may_grant_exception or not rule.declared)


def _has_drift_on_matches(plan: GrantPlan) -> bool:
    """Return True if a pattern seems to have lost grants.

    If schema D.A is renamed between SHOW TABLES and SHOW GRANTS, the grants of `D.*.*` on its tables look revoked. The
    rule does not name the schema, so it does not wait for the rename.
    """
    lacking = (decision.rule for decision in plan.decisions if decision.restored or decision.drifted)
    return any(selector.is_pattern for rule in lacking for selector in rule.selectors)


def _record_lockouts(plan: GrantPlan, suspected: Collection[Binding], *, has_live_objects: bool) -> set[Binding]:
    """Add the proved lock-outs to the records of a plan, and return the rules whose lock-outs are only suspected.

    A user who is dropped between SHOW USERS and SHOW GRANTS looks locked out, and must get the role on return. So the
    proof needs objects that were listed after an earlier plan has `suspected` the lock-out.
    """
    unproved = set[Binding]()
    for decision in plan.decisions:
        if not decision.lockout:
            continue
        rule = decision.rule
        if lockouts.is_locked_out(decision.record) or (has_live_objects and rule.binding in suspected):
            decision.record = lockouts.with_lockout(decision.record, rule, plan.account.objects)
        else:
            unproved.add(rule.binding)
    return unproved


def _needs_live_objects(plan: GrantPlan) -> bool:
    """Return True if a plan with nothing left to send is not final until the objects are listed live.

    The object of a failed step may be gone. A removed rule would miss one that was renamed, and has no later resync.
    A member that was dropped since the listing would look locked out.
    """
    for decision in plan.decisions:
        is_removal = not decision.rule.declared and decision.selection.trace.selectors
        if decision.steps or is_removal or decision.lockout:
            return True
    return False


def _must_list_objects_after(steps: Collection[Step]) -> bool:
    """Return True if the round after these steps must list the objects live.

    A future grant reaches new objects, and a REVOKE misses one that has just got another name. A round without steps is
    followed by another one only to get such a listing.
    """
    return not steps or any(step.grant.future or step.action is Action.REVOKE for step in steps)


def _may_miss_rename(steps: Iterable[Step], plan: GrantPlan, *, is_first: bool) -> bool:
    """Return True if a plan may only be the effect of a rename between its listings, so that they must be read again.

    A rule may keep the object of a REVOKE under its old name. Drift is confirmed only after the first plan of a slice.
    """
    if is_first and _has_drift_on_matches(plan):
        return True
    return any(_revokes_on_missing_object(step, plan) for step in steps)


def _revokes_on_missing_object(step: Step, plan: GrantPlan) -> bool:
    """Return True for a REVOKE on an object that a complete listing of its schema, database or account lacks."""
    grant = step.grant
    if step.action.is_grant or grant.future:
        return False
    for depth in range(len(grant.parts)):
        listing = plan.account.objects.listings.get((grant.type, grant.parts[:depth]))
        if listing and listing.complete and Name(grant.parts, grant.arguments) not in listing:
            return True
    return False


def _assigns_role(steps: Collection[Step]) -> bool:
    """Return True if one of the steps grants a role, and so gives that role a new member."""
    return any(step.action.is_grant and step.grant.type in ROLE_TYPES for step in steps)


def _pending_type(step: Step) -> Pending:
    return "GRANT" if step.action.is_grant else "REVOKE"
