"""Plan the grant kinds with the grant engine: one entry for the rules in a spec, and one for each that is removed."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property

from freehold.admission.grant_rules import ClusterRules, declared_rule, name_filter, rule_of
from freehold.base.identity import Binding, Identity, Name
from freehold.claims.model import ClaimSpec, GrantRecord, Proof
from freehold.cli.plan.output import PlanAction, PlanEntry
from freehold.kube.objects import Key
from freehold.snowflake.kinds.grants.access_grants import Grantee
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model.spec import RoleSpec
from freehold.snowflake.observer.grant_listings import GrantReader
from freehold.snowflake.observer.grant_planner import GrantPlan, GrantPlanner, Listings
from freehold.snowflake.observer.observer import Observer
from freehold.snowflake.planner.grants import reports
from freehold.snowflake.planner.grants.decision import Decision, Step
from freehold.snowflake.planner.grants.listings import Account, ListingKey
from freehold.snowflake.planner.grants.rule import GrantRule
from freehold.snowflake.planner.grants.statements import build_statements
from freehold.snowflake.planner.grants.undeclared import check_drop, format_note


@dataclass(frozen=True)
class _PlannedCluster(ClusterRules):
    """The cluster after the resources that are planned so far. `pruned` are those whose deletion is planned."""

    applied: Mapping[tuple[Key, Binding], GrantRecord] = field(default_factory=dict)
    pruned: Collection[Key] = ()

    async def list_rules(self, grantees: Collection[Grantee], *, only_bulk: bool) -> list[GrantRule]:
        rules = {(each.holder, each.binding): each for each in await super().list_rules(grantees, only_bulk=only_bulk)}
        for (holder, binding), record in self.applied.items():
            is_own = holder == self.resource.key and binding in self.own
            if not is_own and (rule := GrantRule(binding, holder, record)).grantee in grantees:
                rules[holder, binding] = rule
        return list(rules.values())

    async def with_holder(self, rule: GrantRule) -> GrantRule:
        return replace(rule, declared=False) if rule.holder in self.pruned else await super().with_holder(rule)


@dataclass
class GrantPlans:
    """Plans the grant resources of one command.

    Attributes:
        resources: As in `SnowflakePlanner`. They must be complete before the first plan.
        not_before: Monotonic time. Listings that were read since are shared.
        pruned: The resources whose deletion is planned.
    """

    resources: Mapping[Identity, Collection[Key]]
    not_before: float
    pruned: set[Key] = field(default_factory=set)
    _listings: Listings = field(default_factory=Listings)
    _applied: dict[tuple[Key, Binding], GrantRecord] = field(default_factory=dict)
    _revoked: set[Step] = field(default_factory=set)

    @cached_property
    def _objects(self) -> Mapping[ListingKey, set[Name]]:
        """The objects that the manifests declare. Patterns match them once they are created."""
        found: dict[ListingKey, set[Name]] = {}
        for identity, keys in self.resources.items():
            for depth in range(len(identity.parts)):
                key = KINDS[min(keys).kind].securable, identity.parts[:depth]
                found.setdefault(key, set()).add(Name(identity.parts))
        return found

    async def plan(
        self, cluster: ClusterRules, observer: Observer, claims: Mapping[Binding, ClaimSpec | None], *, takeover: bool
    ) -> PlanEntry:
        """Predict the reconcile of a resource. `claims` has the claim that it has or gets for each rule, if any."""
        resource = cluster.resource
        rules = [declared_rule(resource, *each, takeover=takeover) for each in claims.items()]
        plan = await self._decide(cluster, observer, rules)
        decisions, observe_only = plan.decisions, None in claims.values()
        notes = [plan.limits.note(observer.role), reports.refusal_note(each.rule for each in decisions)]
        notes += [
            reports.renamed_note(decisions),
            *reports.unmatched_notes(rules, plan.account.objects, with_names=True),
        ]
        entry = PlanEntry(
            resource.key, reports.format_subject(rules), PlanAction.NONE, notes=tuple(filter(None, notes))
        )
        if observe_only:
            blocked = reports.check_observed(decisions)
            return replace(entry, action=PlanAction.DENY, reason=blocked.message) if blocked else entry
        self._applied.update(((resource.key, each.rule.binding), each.record) for each in decisions)
        statements = self._statements(plan, {step for each in decisions for step in each.steps})
        for problem in reports.find_problems(decisions, observer.role):
            if not (problem.caused_by_others or (statements and problem.condition)):
                return replace(entry, action=PlanAction.DENY, reason=problem.message)
            entry = replace(entry, notes=(*entry.notes, problem.message))
        return replace(entry, action=_action(rules, decisions, statements), statements=statements)

    async def plan_removal(
        self, cluster: ClusterRules, observer: Observer, claim: ClaimSpec, *, force: bool
    ) -> PlanEntry | None:
        """Predict the removal of a rule. Return None if no statement is sent."""
        rule = replace(rule_of(claim), declared=False)
        plan = await self._decide(cluster, observer, [rule])
        (decision,) = plan.decisions
        # Several removed rules may select the same grant.
        steps = decision.steps - self._revoked
        self._revoked |= steps
        entry = PlanEntry(
            rule.holder, str(observer.target), PlanAction.DROP, statements=self._statements(plan, steps, force=force)
        )
        if blocked := reports.check_removed(decision):
            return replace(entry, action=PlanAction.DENY, reason=blocked.message)
        return entry if entry.statements else None

    async def with_undeclared(
        self, entry: PlanEntry, cluster: ClusterRules, observer: Observer, own: Collection[Grantee], spec: RoleSpec
    ) -> PlanEntry:
        """Add the undeclared grants to the entry of a role. `own` are the members that Freehold logs in or acts as."""
        if entry.action in (PlanAction.CREATE, PlanAction.RECREATE, PlanAction.DENY) or spec.paused:
            return entry
        is_drop = entry.action is PlanAction.DROP
        actions = ("Report",) if is_drop else ("Report", "Revoke")
        reader = GrantReader(observer, self._listings.grants, self.not_before)
        listed = await reader.read_role(Grantee.role(observer.target.parts), spec, actions, own)
        grantees = {grantee for grantee, _ in listed.candidates}
        rules = await cluster.list_rules(grantees, only_bulk=False)
        rules += [rule for each in grantees for rule in self._declared.get(each, ())]
        planner = GrantPlanner(reader, self._listings.objects, self.not_before)
        found = await planner.find_undeclared(listed, rules, cluster)
        may_name = await name_filter(cluster.resource, spec, cluster.get, cluster.policy)
        if is_drop and (blocked := check_drop(found, may_name)):
            return PlanEntry(
                entry.resource, entry.object, PlanAction.DENY, reason=f"the drop is blocked: {blocked.message}"
            )
        notes = [format_note(found, may_name)]
        if steps := found.revocable(spec):
            revokes = (each.sql.for_review for each in build_statements(steps, Account()))
            action = PlanAction.ALTER if entry.action is PlanAction.NONE else entry.action
            entry = replace(entry, action=action, statements=(*entry.statements, *revokes))
            notes.append("each REVOKE waits ten minutes, and counts against deletion.maxPerHour")
        return replace(entry, notes=(*entry.notes, *filter(None, notes)))

    @cached_property
    def _declared(self) -> Mapping[Grantee, list[GrantRule]]:
        """The rules in the manifests, which may have no claims yet."""
        found: dict[Grantee, list[GrantRule]] = {}
        for identity, keys in self.resources.items():
            kind = KINDS[min(keys).kind]
            if isinstance(identity.name, Binding) and kind.is_grant and not kind.transfer:
                rule = GrantRule(identity.name, min(keys))
                found.setdefault(rule.grantee, []).append(rule)
        return found

    async def _decide(self, cluster: ClusterRules, observer: Observer, rules: Sequence[GrantRule]) -> GrantPlan:
        known = vars(replace(cluster, own=[each.binding for each in rules]))
        planned = _PlannedCluster(**known, applied=self._applied, pruned=self.pruned)
        reader = GrantReader(observer, self._listings.grants, self.not_before)
        proof = Proof(
            origin="created", role=observer.role, time=await observer.now(), provider=observer.settings.provider
        )
        planner = GrantPlanner(reader, self._listings.objects, self.not_before, self._objects)
        return await planner.plan(rules, planned, proof)

    @staticmethod
    def _statements(plan: GrantPlan, steps: Collection[Step], *, force: bool = False) -> tuple[str, ...]:
        return tuple(
            each.sql.for_review for each in build_statements(steps, plan.account, plan.decisions, cascade=force)
        )


def _action(rules: Sequence[GrantRule], decisions: Sequence[Decision], statements: Sequence[str]) -> PlanAction:
    proofs = (after.record.proof for before, after in zip(rules, decisions, strict=True) if not before.is_applied)
    if any(each and each.origin == "adopted" for each in proofs):
        return PlanAction.ADOPT
    if not any(each.is_applied for each in rules):
        return PlanAction.CREATE
    return PlanAction.ALTER if statements else PlanAction.NONE
