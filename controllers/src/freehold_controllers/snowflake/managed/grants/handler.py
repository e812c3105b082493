"""The handler of privilege grants, role assignments and RoleAccess: from the claims of a resource to its status."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import timedelta
from functools import partial
from typing import ClassVar

from freehold.admission.grant_rules import FIRST_APPLY_PERIOD, ClusterRules, declared_rule, rule_of
from freehold.api.blocked import Blocked, Retry
from freehold.api.reasons import Reason
from freehold.base.clock import monotonic
from freehold.base.concurrency import run_concurrently
from freehold.base.identifiers import qualified
from freehold.base.identity import Binding, Identity, Name
from freehold.base.large_inputs import Reserve
from freehold.base.text import format_names, pluralize
from freehold.claims.confirmation import Tokens
from freehold.claims.model import Claim
from freehold.kube.objects import Key
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.grants import size
from freehold.snowflake.grants.entries import Parts, parse_entry
from freehold.snowflake.grants.grant import OWNERSHIP
from freehold.snowflake.kinds.grants.role_access import RoleAccessSpec, entries_of
from freehold.snowflake.model.observation import Observation
from freehold.snowflake.observer.grant_listings import HIDDEN_GRANTEE, GrantReader, ReadUnfinished
from freehold.snowflake.observer.grant_planner import GrantPlan, GrantPlanner, no_reservation
from freehold.snowflake.observer.observer import Observer
from freehold.snowflake.planner.grants import reports
from freehold.snowflake.planner.grants.decision import Action, Decision, Step
from freehold.snowflake.planner.grants.rule import GrantRule
from freehold.snowflake.planner.state import InSync
from freehold_controllers.common.errors import ReconcileError, raise_if_blocked
from freehold_controllers.common.status import DRIFT_DETECTED, reconcile_request
from freehold_controllers.snowflake.managed.base import consent, watched_roles
from freehold_controllers.snowflake.managed.base.claims import HeldClaims, acquire_claims
from freehold_controllers.snowflake.managed.base.client import ExternalClient
from freehold_controllers.snowflake.managed.base.context import (
    ManagedResource,
)
from freehold_controllers.snowflake.managed.base.errors import merge_failures, try_all
from freehold_controllers.snowflake.managed.base.handler import ClaimedResource, Outcome, ReconcileContext, ScopeReads
from freehold_controllers.snowflake.managed.base.prepare import PreparedResource
from freehold_controllers.snowflake.managed.base.removed_claim import RemovedClaim
from freehold_controllers.snowflake.managed.base.status import ObjectResult
from freehold_controllers.snowflake.managed.grants import sending, unchanged_privileges, undeclared_code
from freehold_controllers.snowflake.managed.grants.affected_rules import is_awaited
from freehold_controllers.snowflake.managed.grants.dropped_objects import report_dropped
from freehold_controllers.snowflake.managed.grants.future_grants import report_overriding_schemas
from freehold_controllers.snowflake.managed.grants.grantee_locks import lock_contested_grantees
from freehold_controllers.snowflake.managed.grants.removed_rules import MAX_WAIT, RuleRemoval
from freehold_controllers.snowflake.managed.grants.replacements import check_confirmed
from freehold_controllers.snowflake.managed.grants.rules import UNLISTED_ATTEMPTS, ClaimedRule, RuleSet
from freehold_controllers.snowflake.managed.grants.unclaimed_rules import find_unclaimed_rules
from freehold_controllers.snowflake.managed.grants.unowned_objects import (
    find_taken,
    find_waiting_rules,
    is_moved_entry,
    wait_for_taken,
    watch_object,
    without_moved_entries,
)
from freehold_controllers.snowflake.managed.objects import rename

_UNSUPPORTED_RETRY_INTERVAL = timedelta(hours=6)
"""Time after which a skipped privilege is tried again, because the account may have been upgraded."""


class GrantHandler:
    """The `Handler` of grants, role assignments and RoleAccess."""

    removal_batch: ClassVar[int | None] = None

    def __init__(self, ctx: ReconcileContext) -> None:
        self.ctx = ctx

    async def enforce_consent(self) -> None:
        """Revoke the grants on objects whose owner has withdrawn its consent, even if the resource is paused."""
        await consent.enforce(self.ctx, self._revoke_withdrawn)

    async def _revoke_withdrawn(self, claims: Sequence[tuple[RemovedClaim, tuple[Parts, ...]]]) -> None:
        """Revoke the grants of each claim on the objects that are named with it, which have lost their consent."""
        rules = ResourceRules(self.ctx, prepared=None)
        for removed, withdrawn in claims:
            await rules.add_removed(removed, withdrawn)
        await rules.apply()

    async def claim(
        self, prepared: PreparedResource, identities: Sequence[Identity], listed: Sequence[Claim] | None
    ) -> HeldClaims:
        """Acquire one claim for each rule in the spec."""
        _set_role_as_subject(self.ctx, prepared)
        account = prepared.login.account.name
        claims = await acquire_claims(self.ctx.deps, prepared.managed, sorted(identities), account, listed=listed)
        if outdated := reports.find_renamed_entry(claims.stale, identities):
            rename.await_edit(self.ctx.deps, prepared.managed, outdated)
            raise ReconcileError.of(reports.blocked_by_old_name(outdated))
        removed = await without_moved_entries(self.ctx.deps, prepared.managed.resource, claims.stale)
        return replace(claims, stale=removed)

    async def apply(self, claimed: ClaimedResource | None, removed: Sequence[RemovedClaim]) -> Outcome:
        """Grant what the spec declares and revoke what was removed. A removed claim that fails stops no other."""
        rules = self._declared_rules(claimed) if claimed else ResourceRules(self.ctx, prepared=None)
        waiting = {}
        if claimed:
            waiting = await find_waiting_rules(claimed.prepared, claimed.handles)
            rules.rules = {binding: rule for binding, rule in rules.rules.items() if binding not in waiting}
        _, failures = await try_all([partial(rules.add_removed, claim) for claim in removed])
        rules.failures = [*failures, *waiting.values()]
        # After a failed login above, no REVOKE was tried, so `removal/removed_access.py` still tries it.
        self.ctx.removal_attempted = True
        return await rules.apply()

    async def observe(self, prepared: PreparedResource) -> Outcome:
        """Report whether the grants of an observe-only resource exist. It has no claims, and nothing is written."""
        return await self._declared_rules(ClaimedResource(prepared)).observe()

    def _declared_rules(self, claimed: ClaimedResource) -> ResourceRules:
        _set_role_as_subject(self.ctx, claimed.prepared)
        unchanged_privileges.record_spec_hash(self.ctx)
        rules = ResourceRules(self.ctx, claimed.prepared)
        rules.add_declared(claimed)
        return rules

    @staticmethod
    async def fingerprint(reads: ScopeReads, identities: Mapping[Key, Sequence[Identity]]) -> Mapping[Key, str]:
        """Return a hash of the grants and objects in Snowflake that the rules of each resource match.

        A resync skips a resource whose hash is unchanged, and reconciles one that is omitted.
        """
        results = await run_concurrently(
            [partial(_read_fingerprint, reads, key, identities[key]) for key in identities]
        )
        return {key: fingerprint for key, fingerprint in zip(identities, results, strict=True) if fingerprint}


async def _read_fingerprint(reads: ScopeReads, key: Key, identities: Sequence[Identity]) -> str | None:
    """Return a hash of the grants and objects that a resource's rules match, or None if listings cannot show them."""
    deps = reads.deps
    resource = deps.reflectors[key.kind].store.get((key.namespace, key.name))
    bindings = [identity.name for identity in identities if isinstance(identity.name, Binding)]
    # The event that has woken the resource for a waiting rule may have been lost in a restart.
    if resource is None or not bindings or is_awaited(deps.claim_index, identities):
        return None
    rules = [GrantRule(binding, key, grant_option=resource.spec.get("withGrantOption")) for binding in bindings]
    target = reads.kind.target_for(bindings[0])
    observer = Observer(deps.snowflake, reads.login.settings, reads.login.role, reads.kind, target, reads.tag)
    # The queries that replace an unusable listing are left to the reconcile, which spreads them over time.
    reader = GrantReader(observer, deps.listings.grants, reads.started, proceed=lambda: False)
    try:
        async with deps.listings.budget.reservation() as reserve:
            planner = GrantPlanner(reader, deps.listings.objects, reads.started, reserve=reserve)
            fingerprint = await planner.fingerprint(rules)
            entry = parse_entry(bindings[0])
            if entry is None or fingerprint is None:
                return fingerprint
            return (await watched_roles.read_hashes(reads, resource, entry.role)).add_to(fingerprint)
    except ReadUnfinished:
        return None
    except SnowflakeError as error:
        if not error.outcome_known:
            raise
        return None


def _set_role_as_subject(ctx: ReconcileContext, prepared: PreparedResource) -> None:
    """Make the status and the messages of a RoleAccess name its role, instead of one of its many entries."""
    if entry := parse_entry(prepared.resolved.names[0]):
        ctx.writer.name = qualified(entry.role)


@dataclass
class ResourceRules:
    """The declared and the removed rules of one resource.

    They are decided together, so that an edit does not revoke a grant which a new rule still needs.

    Attributes:
        prepared: The resolved spec and its login. None if rules are only removed, as during a deletion.
        rules: The declared and the removed rules.
        removed: The claims of the removed rules.
        skipped: The rules whose privileges the account does not support.
        failures: The reasons that removed claims and waiting rules are not among the rules.
        blocked_removals: The removed rules whose grants are left, each with its reason.
        watched: The part of the fingerprint that is about the undeclared grants of the role.
    """

    ctx: ReconcileContext
    prepared: PreparedResource | None
    rules: dict[Binding, ClaimedRule] = field(default_factory=dict)
    removed: dict[Binding, RemovedClaim] = field(default_factory=dict)
    skipped: list[GrantRule] = field(default_factory=list)
    failures: Sequence[ReconcileError | SnowflakeError] = ()
    blocked_removals: dict[GrantRule, Blocked] = field(default_factory=dict)
    watched: watched_roles.WatchHashes = field(default_factory=watched_roles.WatchHashes)

    def add_declared(self, claimed: ClaimedResource) -> None:
        """Add the rules in the spec, except those whose privilege is known to be unsupported."""
        prepared = claimed.prepared
        resource = claimed.managed.resource
        handles = {rule_of(handle.spec).binding: handle for handle in claimed.handles}
        bindings = list(handles)
        if not handles:
            # An observe-only resource has no claims.
            bindings = [name for name in prepared.resolved.names if isinstance(name, Binding)]
        request = reconcile_request(resource)
        for binding in bindings:
            handle = handles.get(binding)
            rule = declared_rule(resource, binding, handle.spec if handle else None)
            if self._is_skipped(rule):
                self.skipped.append(rule)
            else:
                self.rules[binding] = ClaimedRule(rule, handle, prepared.client_for(binding), request)

    def _is_skipped(self, rule: GrantRule) -> bool:
        """Return True if the account does not support a rule's privilege, and it is not yet time to try again.

        `allPrivileges` includes privileges that the account's edition may lack. They must not make the resource fail.
        """
        resource = self._managed.resource
        ineffective = rule.record.ineffective
        if ineffective is None or rule.record.unlisted or not resource.spec.get("allPrivileges"):
            return False
        is_retry_requested = ineffective.request != reconcile_request(resource)
        return not is_retry_requested and self.ctx.deps.now < ineffective.time + _UNSUPPORTED_RETRY_INTERVAL

    async def add_removed(
        self, removed: RemovedClaim, withdrawn: tuple[Parts, ...] = (), *, only_option: bool = False
    ) -> None:
        """Add a rule whose grants must be revoked. Raise `ReconcileError` if its login may not be used.

        Args:
            withdrawn: If not empty, only the grants on these objects are revoked, and at once. They have lost their
                owner's consent.
            only_option: Only the grant option is revoked.
        """
        deleted = removed.managed.resource.deleted
        may_wait_for_other_rules = deleted is None or self.ctx.deps.now < deleted + MAX_WAIT
        rule = replace(
            rule_of(removed.handle.spec),
            holder=removed.managed.key,
            declared=False,
            waits=may_wait_for_other_rules,
            only_option=only_option,
        )
        if withdrawn:
            rule = replace(rule, withdrawn=withdrawn, waits=False)
        async with removed.attempt():
            self.rules[rule.binding] = ClaimedRule(rule, removed.handle, await removed.connect())
            self.removed[rule.binding] = removed

    async def find_refused(self) -> dict[Binding, tuple[Parts, ...]]:
        """Return the refused objects and containers of each rule that has any. Nothing is written."""
        if not self.rules:
            return {}
        return await self._build_rule_set(no_reservation).find_refused()

    async def observe(self) -> Outcome:
        """Compare the rules with Snowflake, and change nothing. Raise `ReconcileError` if a grant is missing."""
        if not self.rules:
            return await self._conclude(plan=None, problems=())
        async with self.ctx.deps.listings.budget.reservation() as reserve:
            rule_set = self._build_rule_set(reserve)
            plan = await rule_set.plan()
            await self._report_notices(plan, rule_set)
            await self._report_undeclared(plan, rule_set)
            raise_if_blocked(_check_size(plan) or reports.check_observed(plan.decisions))
            role = rule_set.client.role
            problems = [*reports.find_problems(plan.decisions, role), *self._check_exceptions(plan.decisions, role)]
            return await self._conclude(plan, problems)

    async def apply(self) -> Outcome:
        """Send the GRANTs and REVOKEs, release the claims of the removed rules, and report the result.

        Raises:
            ReconcileError: A declared rule is not in effect, or the grants of a removed one are not gone.
        """
        if not self.rules:
            return await self._conclude(plan=None, problems=())
        async with self.ctx.deps.listings.budget.reservation() as reserve:
            return await self._apply(self._build_rule_set(reserve))

    async def _apply(self, rule_set: RuleSet) -> Outcome:
        # The members come first, so that one is revoked even while the privileges fail or take long.
        parts = [rule_set.part(members=True)]
        privileges = rule_set.part(members=False)
        if self.prepared and unchanged_privileges.can_skip(self.ctx, privileges.rules.values()):
            unchanged_privileges.skip(self.ctx)
        else:
            parts.append(privileges)
        try:
            plans, failures = await try_all([partial(self._converge, part) for part in parts if part.rules])
        finally:
            self._report_adopted(rule_set)
        plan = GrantPlan.join(plans)
        # The last slice reports the changes of all slices.
        if not rule_set.work.unfinished:
            await self._report_changes(plan, rule_set)
        if not (rule_set.work.unfinished or any(isinstance(failure, SnowflakeError) for failure in failures)):
            await self._report_undeclared(plan, rule_set)
        if failures:
            raise merge_failures(failures)
        await self._report_notices(plan, rule_set)
        self._report_pending_revokes()
        problems = await plan.compute(lambda: list(self._find_problems(plan, rule_set)))
        problems += self.blocked_removals.values()
        self.failures = [*self.failures, *wait_for_taken(self.ctx.deps, (decision.rule for decision in plan.decisions))]
        problems += await self._check_replacements(plan, rule_set, has_other_problem=bool(problems or self.failures))
        return await self._conclude(plan, problems)

    async def _check_replacements(
        self, plan: GrantPlan, rule_set: RuleSet, *, has_other_problem: bool
    ) -> list[Blocked]:
        """Ask to confirm the objects that have taken known names. Beside another problem, that is only a notice.

        A plan passes while only rules wait that were in effect, so that this must not hide a misspelled name.
        """
        if self.prepared is None:
            return []
        waiting = [decision for decision in plan.decisions if decision.waits and decision.rule.unconfirmed]
        replacements = {replacement for decision in waiting for replacement in decision.rule.unconfirmed}
        blocked = await check_confirmed(self.prepared, rule_set.cluster, replacements)
        notice = blocked.message if blocked and has_other_problem else ""
        self.ctx.writer.report_notice(Reason.CONFIRMATION_REQUIRED, notice)
        if blocked is None or has_other_problem:
            return []
        is_edit = any(not decision.record.applied for decision in waiting)
        return [blocked if is_edit else replace(blocked, condition=DRIFT_DETECTED)]

    async def _report_undeclared(self, plan: GrantPlan, rule_set: RuleSet) -> None:
        """Report the undeclared grants of a role that no resource manages, also while an entry fails."""
        if self.prepared is None:
            return
        rules = [claimed.current for claimed in self.rules.values() if claimed.rule.declared]
        dropped = {name for decision in plan.decisions for name in decision.dropped}
        self.watched = await watched_roles.report(
            self.ctx, self.prepared, rules, rule_set.not_before, dropped, is_too_large=bool(plan.oversized)
        )

    async def _converge(self, part: RuleSet) -> GrantPlan:
        """Send the statements for a part of the rules, release its removed claims, and return its last plan."""
        async with lock_contested_grantees(self.ctx.deps, self._managed.resource, part.rules.values()):
            plan = await part.converge()
            self.blocked_removals |= await self._finish_removals(plan, part)
        return plan

    @property
    def _managed(self) -> ManagedResource:
        """The resource of the rules. Without a resolved spec, any removed claim supplies it."""
        if self.prepared:
            return self.prepared.managed
        return next(iter(self.removed.values())).managed

    def _build_rule_set(self, reserve: Reserve) -> RuleSet:
        """Return the rules together with access to those of other resources, which may keep the same grants."""
        deps = self.ctx.deps
        managed = self._managed
        handle = next(iter(self.rules.values())).handle
        if self.prepared:
            account = self.prepared.login.account.key
        else:
            account = next(iter(self.removed.values())).handle.spec.identity.account.key
        cluster = ClusterRules(
            deps.claim_lister(handle) if handle else deps.store,
            self.prepared.get if self.prepared else deps.getter_for(managed.key),
            deps.policy,
            account,
            managed.resource,
            self.rules.keys(),
            partial(find_unclaimed_rules, deps, managed.resource, account),
            partial(deps.registry.find_markers, account),
            deps.current_claims.followers,
            deps.current_claims.naming,
            deps.claim_index.bulk_bindings_in,
            partial(is_moved_entry, deps),
            deps.current_claims.owners,
            partial(find_taken, self.prepared),
            deps.now,
        )
        # The members and the privileges share the listing of the roles, even if no earlier one is acceptable.
        return RuleSet(deps, managed, self.rules, cluster, min(self.ctx.not_before, monotonic()), reserve)

    async def _finish_removals(self, plan: GrantPlan, rule_set: RuleSet) -> dict[GrantRule, Blocked]:
        """Release the claims of the removed rules whose grants are gone. Return the others, each with its reason."""
        blocked_removals = {}
        for decision in plan.decisions:
            if decision.rule.declared:
                continue
            removal = RuleRemoval(rule_set, plan.account, decision, self.removed[decision.rule.binding])
            if blocked := await removal.finish():
                blocked_removals[decision.rule] = blocked
        return blocked_removals

    def _report_pending_revokes(self) -> None:
        """Set RevokePending for the removed rules whose grants are left. Withdrawn consent is reported elsewhere."""
        blocked_removals = self.blocked_removals
        if not blocked_removals:
            return
        first_rule = next(iter(blocked_removals))
        if not first_rule.withdrawn:
            names = [str(rule) for rule in blocked_removals]
            self.ctx.writer.report_pending_revokes(names, blocked_removals[first_rule])

    def _find_problems(self, plan: GrantPlan, rule_set: RuleSet) -> Iterator[Blocked]:
        """Yield the reasons that declared rules are not in effect after all statements were tried.

        A rule whose privilege has just turned out to be unsupported is no problem. It is added to `skipped`.
        """
        if blocked := _check_size(plan):
            yield blocked
        expected: dict[Binding, GrantRule] = {}
        for binding, claimed in self.rules.items():
            if not claimed.rule.declared:
                continue
            rule = claimed.current
            if self._is_skipped(rule):
                self.skipped.append(rule)
            else:
                expected[binding] = rule
        decisions = [decision for decision in plan.decisions if decision.rule.binding in expected]
        for decision in decisions:
            if "REVOKE" in rule_set.in_flight[decision.rule.binding]:
                message = f"Waiting for an earlier REVOKE of {decision.rule}, which may still be running."
                yield Blocked(Reason.RECONCILE_ERROR, message)
        steps = {step for decision in decisions for step in decision.steps}
        yield from _explain_steps_left(steps, expected.values(), plan, rule_set)
        yield from reports.find_problems(decisions, rule_set.client.role)
        yield from self._check_exceptions(decisions, rule_set.client.role)
        for decision in decisions:
            if blocked := reports.check_removed(decision):
                yield blocked
        if blocked := reports.check_awaited_futures(decisions):
            yield blocked

    def _check_exceptions(self, decisions: Iterable[Decision], role: str) -> Iterator[Blocked]:
        """Yield a reason for each entry of a RoleAccess with an exact name in `except` that matches nothing."""
        by_entry = {parse_entry(decision.rule.binding): decision for decision in decisions if decision.unmatched}
        any_entry = next(iter(by_entry), None)
        spec = self._managed.spec
        if any_entry is None or not isinstance(spec, RoleAccessSpec):
            return
        for entry, path in entries_of(spec, any_entry.role).items():
            if entry in by_entry and (blocked := reports.check_exceptions(by_entry[entry], path, role)):
                yield blocked

    def _report_adopted(self, rule_set: RuleSet) -> None:
        """Record one Event that counts the existing grants which new rules have adopted."""
        recorded = (grants for binding, grants in rule_set.adopted.items() if self.rules[binding].current.is_applied)
        adopted = {grant_to for grants in recorded for grant_to in grants}
        if adopted:
            self.ctx.writer.record_event(Reason.ADOPTED, reports.adoption_note(adopted))

    async def _report_changes(self, plan: GrantPlan, rule_set: RuleSet) -> None:
        """Record Events for the GRANTs and REVOKEs of declared rules that were observed to be in effect."""
        if self.prepared is None:
            return
        writer = self.ctx.writer
        work = rule_set.work
        without_effect = {step for decision in plan.decisions for step in decision.steps}
        # A failed step also leaves the plan if its object was dropped.
        without_effect.update(step for step, error in work.attempts.items() if error)
        # The plan lacks a part of the rules that has failed, so its steps were not observed.
        sent = work.first_grants | work.corrections
        without_effect.update(step for step in sent if step.grantee not in plan.account.grants)

        # The other grant kinds come in thousands, and their Ready condition names their grants.
        is_role_access = bool(parse_entry(self.prepared.resolved.names[0]))
        granted = work.first_grants - without_effect
        if is_role_access and granted:
            names = await plan.compute(partial(reports.format_steps, granted))
            writer.record_event(Reason.GRANTED, f"granted {names}")

        corrected = work.corrections - without_effect
        if shortened := {step for step in corrected if step.action is Action.SHORTEN}:
            writer.record_event(Reason.DRIFT_CORRECTED, f"reset the expiration: {reports.format_steps(shortened)}")
            corrected -= shortened
        options = {step for step in corrected if not step.action.is_grant}
        if options:
            writer.record_event(Reason.DRIFT_CORRECTED, f"revoked the grant option of {reports.format_steps(options)}")
        if regranted := corrected & work.regranted:
            writer.record_event(Reason.DRIFT_CORRECTED, reports.regranted_warning(regranted), type_="Warning")
        if restored := corrected - options - regranted:
            writer.record_event(Reason.DRIFT_CORRECTED, f"missing and granted again: {reports.format_steps(restored)}")

        # A declared rule revokes a privilege only on an object that has left its pattern, or a role that has ended.
        declared = (decision.rule.binding for decision in plan.decisions if decision.rule.declared)
        revoked = {step for binding in declared for step in work.revokes[binding]} - without_effect
        if ended := {step for step in revoked if step.grant.is_membership}:
            writer.record_event(Reason.REVOKED, f"revoked {reports.format_steps(ended)}, because until has passed")
            revoked -= ended
        if inherited := {step for step in revoked if step.grant.is_inherited}:
            message = (
                f"revoked {reports.format_steps(inherited)}, because they are not allowed in their whole container"
            )
            writer.record_event(Reason.REVOKED, message, type_="Warning")
            revoked -= inherited
        # The future ownership that it leaves to the owner of a schema needs no Event.
        revoked = {step for step in revoked if step.grant.privilege != OWNERSHIP}
        if revoked:
            message = f"revoked {pluralize(len(revoked), 'grant')} on renamed or moved objects that no longer match"
            may_name = await rule_set.cluster.name_filter()
            shown = reports.format_steps(step for step in revoked if may_name(*step.grant.object))
            writer.record_event(Reason.REVOKED, f"{message}: {shown}" if shown else message)

    async def _report_notices(self, plan: GrantPlan, rule_set: RuleSet) -> None:
        """Warn about unusable listings, and set or clear the lock-outs and each notice, such as `NoMatch`."""
        listing_problems = {listing.problem for listing in plan.account.grants.values()}
        for problem in sorted(listing_problems - {"", HIDDEN_GRANTEE}):
            rule_set.warn_unusable_listing(problem)
        if self.prepared is None:
            return
        writer = self.ctx.writer
        decisions = [decision for decision in plan.decisions if decision.rule.declared]
        tokens = Tokens.of(self._managed.resource, self.ctx.deps.now)
        writer.report_lockouts(reports.find_lockouts(decisions, plan.account, tokens))
        missing = [decision.rule for decision in decisions if decision.lacks_member]
        # A member that has never had the role may be next in the same apply: Helm sends a RoleAccess before a User.
        are_new = all(rule.record.membership is None for rule in missing)
        writer.report_notice(Reason.MEMBER_NOT_FOUND, reports.missing_members_note(decisions), suppress_event=are_new)
        replaced = {decision.rule.grantee for decision in decisions if decision.rule.has_replaced_grantee}
        for grantee in replaced.union(rule.grantee for rule in missing):
            await watch_object(self.prepared, grantee.type, Name(grantee.parts))
        await report_dropped(self.ctx, self.prepared, {name for decision in decisions for name in decision.dropped})
        may_name = await rule_set.cluster.name_filter()
        writer.report_notice(Reason.RENAMED_EXTERNALLY, reports.renamed_note(decisions, may_name))
        if not self.ctx.skips_privileges:
            self._report_privilege_notices(plan, decisions, rule_set.client)
            self.ctx.observed_deep = self.ctx.depth == "deep"
            await report_overriding_schemas(self.ctx, self.prepared, decisions)

    def _report_privilege_notices(self, plan: GrantPlan, decisions: Sequence[Decision], client: ExternalClient) -> None:
        """Set or clear the notices about the patterns of declared rules. A check of only the members keeps them."""
        writer = self.ctx.writer
        rules = [decision.rule for decision in decisions]
        unmatched = [*reports.lost_exception_notes(decisions), *reports.unmatched_notes(rules, plan.account.objects)]
        if client.snowflake.is_dry_run:
            for note in reports.unmatched_notes(rules, plan.account.objects, with_names=True):
                client.snowflake.note(note, client.tag)
        self._report_skipped_futures(plan, decisions, client)
        writer.report_notice(Reason.NOT_ALLOWED_BY_OWNER, reports.refusal_note(rules))
        writer.report_notice(Reason.NO_MATCH, format_names(unmatched))
        writer.report_notice(Reason.TOO_MANY_GRANTS, "" if plan.oversized else size.growth_note(plan.grant_count))

    def _report_skipped_futures(self, plan: GrantPlan, decisions: Sequence[Decision], client: ExternalClient) -> None:
        """Set or clear the notice `GrantedAtResync`.

        In a first apply, the rule behind a future grant on the database may not be known as applied yet. That ends by
        itself, so this cause gives an Event only once it has lasted. A plan has no later reconcile, and warns at once.
        """
        writer = self.ctx.writer
        note = plan.limits.note(client.role, decisions)
        may_end = bool(plan.limits.shut_out_containers) and not client.snowflake.is_dry_run
        writer.report_notice(Reason.GRANTED_AT_RESYNC, note, suppress_event=may_end)
        is_waiting = any(decision.awaited_futures for decision in decisions)
        if may_end and not is_waiting and writer.has_notice_lasted(Reason.GRANTED_AT_RESYNC, FIRST_APPLY_PERIOD):
            writer.record_event(Reason.GRANTED_AT_RESYNC, note, type_="Warning")

    async def _conclude(self, plan: GrantPlan | None, problems: Sequence[Blocked]) -> Outcome:
        """Report the skipped privileges. Then raise the first problem, or return the outcome if there is none."""
        if self.prepared:
            names = sorted(rule.selectors[0].privileges[0] for rule in self.skipped)
            message = f"the account does not support these privileges, so they are not granted: {', '.join(names)}"
            self.ctx.writer.report_notice(Reason.PRIVILEGE_NOT_SUPPORTED, message if names else "")
        if problems:
            first = problems[0]
            # Only the first problem is reported, but a retry may resolve any of them.
            if any(problem.is_retried for problem in problems):
                first = first.with_backoff()
            raise merge_failures([ReconcileError.of(first), *self.failures])
        if self.failures:
            raise merge_failures(self.failures)
        if plan is None or self.prepared is None:
            return Outcome()
        return await plan.compute(partial(self._build_outcome, plan))

    def _build_outcome(self, plan: GrantPlan) -> Outcome:
        """Return the rows for the status, with the fingerprint that lets a resync skip the resource if that is safe.

        A skipped privilege must be tried again, and a renamed object must be followed. A lock-out ends if its member is
        replaced, and a missing member or object may be created, which the fingerprint does not show. Only a reconcile
        handles these.
        """
        skipped = {rule.binding for rule in self.skipped}
        decisions = [
            decision for decision in plan.decisions if decision.rule.declared and decision.rule.binding not in skipped
        ]
        target = next(iter(self.rules.values())).client.target
        columns = reports.status_rows(decisions, plan.account)
        if self.ctx.skips_privileges:
            columns = [unchanged_privileges.add_counts(self.ctx, self.rules.values(), columns)]
        rows = [ObjectResult(target, InSync(), Observation(row)) for row in columns]
        has_moved = any(decision.selection.trace.renamed or decision.selection.departed for decision in decisions)
        has_lockout = any(decision.lockout for decision in decisions)
        lacks_object = any(decision.lacks_member or decision.dropped for decision in decisions)
        if skipped or has_moved or has_lockout or lacks_object or not self.ctx.has_resyncs:
            return Outcome(rows)
        fingerprint = reports.fingerprint([decision.rule for decision in decisions], plan.account)
        return Outcome(rows, self.watched.add_to(fingerprint))


def _check_size(plan: GrantPlan) -> Blocked | None:
    """Return the reason that new rules are not applied if the resource has too many grants, or None."""
    return size.too_many_grants(plan.oversized, plan.grant_count) if plan.oversized else None


def _explain_steps_left(
    steps: set[Step], rules: Iterable[GrantRule], plan: GrantPlan, rule_set: RuleSet
) -> Iterator[Blocked]:
    """Yield one reason each for the failed REVOKEs, the forbidden GRANTs and the failed GRANTs of declared rules."""
    work = rule_set.work
    role = rule_set.client.role
    revokes = {step for step in steps if not step.action.is_grant}
    if revokes:
        blocked = sending.explain_not_revoked(work, revokes, plan.account, role)
        yield replace(blocked, reason=Reason.PRIVILEGE_NOT_REVOKED, retry=Retry.DELAYED_BACKOFF)
    forbidden = steps & rule_set.forbidden
    if forbidden:
        yield undeclared_code.explain_forbidden(rule_set.managed, forbidden)
    grants = steps - revokes - forbidden
    if grants:
        blocked = sending.explain_not_granted(work, grants, role)
        if any(_has_unlisted_attempts_left(rule) for rule in rules):
            blocked = blocked.with_backoff()
        yield blocked


def _has_unlisted_attempts_left(rule: GrantRule) -> bool:
    """Return True if Snowflake accepted a GRANT without listing it, and it may be sent again before the next resync."""
    ineffective = rule.record.ineffective
    return rule.record.unlisted and ineffective is not None and ineffective.count < UNLISTED_ATTEMPTS
