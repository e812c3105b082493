"""Plan the grant kinds with the grant engine: one entry for the rules in a spec, and one for those that are removed."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import chain

from freehold.admission.grant_rules import ClusterRules, declared_rule, rule_of
from freehold.api.reasons import Reason
from freehold.base.identifiers import qualified
from freehold.base.identity import Binding, Identity, Name
from freehold.base.text import format_names
from freehold.claims.model import ClaimSpec, GrantRecord, Proof
from freehold.kube.objects import Key, Object
from freehold.snowflake.kinds.databases.database import DatabaseSpec
from freehold.snowflake.kinds.grants.access_entries import Selector
from freehold.snowflake.kinds.grants.access_grants import Grant, Grantee
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model.observation import NO_TIMESTAMP
from freehold.snowflake.model.spec import RoleSpec
from freehold.snowflake.observer.future_grants import find_shut_out
from freehold.snowflake.observer.grant_listings import GrantReader
from freehold.snowflake.observer.grant_planner import GrantPlan, GrantPlanner, Listings
from freehold.snowflake.observer.observer import Observer
from freehold.snowflake.planner.grants import reports
from freehold.snowflake.planner.grants.decision import Action, Decision, Step, next_steps
from freehold.snowflake.planner.grants.listings import Account, GranteeGrants, GrantRow, ListingKey
from freehold.snowflake.planner.grants.rule import GrantRule
from freehold.snowflake.planner.grants.statements import build_statements
from freehold.snowflake.planner.grants.undeclared import check_drop, format_note
from freehold_cli.plan.output import PlanAction, PlanEntry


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
        manifests, resources: As in `SnowflakePlanner`. They must be complete before the first plan.
        not_before: Monotonic time. Listings that were read since are shared.
        pruned: The resources whose deletion is planned.
    """

    manifests: Mapping[Key, Object]
    resources: Mapping[Identity, Collection[Key]]
    not_before: float
    pruned: set[Key] = field(default_factory=set)
    _listings: Listings = field(default_factory=Listings)
    _applied: dict[tuple[Key, Binding], GrantRecord] = field(default_factory=dict)
    _sent: defaultdict[Grantee, set[Step]] = field(default_factory=lambda: defaultdict(set))
    _shut_out: dict[Key, frozenset[Grant]] = field(default_factory=dict)

    @cached_property
    def _objects(self) -> Mapping[ListingKey, set[Name]]:
        """The objects that the manifests declare or create. Rules select them once they are created."""
        found = defaultdict[ListingKey, set[Name]](set)
        for identity, keys in self.resources.items():
            if isinstance(identity.name, Name):
                resource = self.manifests[min(keys)]
                for depth in range(len(identity.parts)):
                    found[KINDS[resource.kind].securable, identity.parts[:depth]].add(identity.name)
                if _creates_public_schema(resource):
                    found["SCHEMA", identity.parts].add(Name((*identity.parts, "PUBLIC")))
        return dict(found)

    @cached_property
    def _names(self) -> set[Name]:
        return {Name(each.parts) for names in self._objects.values() for each in names}

    @cached_property
    def _declared(self) -> Mapping[Grantee, list[tuple[str, GrantRule]]]:
        """The rules in the manifests, which may have no claims yet, each with its account."""
        found: dict[Grantee, list[tuple[str, GrantRule]]] = {}
        for identity, keys in self.resources.items():
            if isinstance(identity.name, Binding) and KINDS[min(keys).kind].is_grant_rule:
                rule = GrantRule(identity.name, min(keys))
                found.setdefault(rule.grantee, []).append((identity.account, rule))
        return found

    @cached_property
    def _database_futures(self) -> set[tuple[str, Key, Selector]]:
        """The selectors by which the manifests declare future grants on databases, with their account and resource."""
        return {
            (account, rule.holder, each)
            for account, rule in chain.from_iterable(self._declared.values())
            for each in rule.selectors
            if 1 in each.future_depths or (each.on_container and len(each.parts) == 1)
        }

    async def plan(
        self, cluster: ClusterRules, observer: Observer, claims: Mapping[Binding, ClaimSpec | None], *, takeover: bool
    ) -> PlanEntry:
        """Predict the reconcile of a resource. `claims` has the claim that it has or gets for each rule, if any."""
        resource = cluster.resource
        rules = [declared_rule(resource, *each, takeover=takeover) for each in claims.items()]
        plan = await self._decide(cluster, observer, rules)
        decisions = plan.decisions
        steps = {step for each in decisions for step in each.steps if not self._is_made_by_future(step, plan.account)}
        notes = (
            plan.limits.note(observer.role),
            await self._order_note(cluster, observer, steps),
            reports.refusal_note(each.rule for each in decisions),
            reports.renamed_note(decisions, await cluster.name_filter()),
            *reports.unmatched_notes(rules, plan.account.objects, with_names=True),
            _waiting_note(decisions, observer),
        )
        entry = PlanEntry(
            resource.key, reports.format_subject(rules), PlanAction.NONE, notes=tuple(filter(None, notes))
        )
        if None in claims.values():
            blocked = reports.check_observed(decisions)
            return replace(entry, action=PlanAction.DENY, reason=blocked.message) if blocked else entry
        self._applied.update(((resource.key, each.rule.binding), each.record) for each in decisions)
        self._shut_out[resource.key] = plan.limits.shut_out
        entry = replace(entry, statements=self._send(plan, steps))
        for problem in reports.find_problems(decisions, observer.role):
            if problem.condition and entry.statements:
                entry = replace(entry, notes=(*entry.notes, problem.message))
            elif problem.reason is not Reason.DEPENDENCY_NOT_READY:
                return replace(entry, action=PlanAction.DENY, reason=problem.message)
        return replace(entry, action=_action(rules, decisions, entry.statements))

    async def plan_removal(
        self, cluster: ClusterRules, observer: Observer, claims: Sequence[ClaimSpec], *, force: bool
    ) -> PlanEntry | None:
        """Predict the removal of some rules of a resource. Return None if no statement is sent."""
        key, rules = cluster.resource.key, [replace(rule_of(each), declared=False) for each in claims]
        plan = await self._decide(cluster, observer, rules)
        # The removed rules of several resources may select the same grant.
        steps = {step for each in plan.decisions for step in each.steps if step not in self._sent[step.grantee]}
        statements = self._send(plan, steps, force=force)
        futures = [each for each in steps if each.grant.future]
        if futures and (skipped := self._shut_out.get(key)):
            freed = skipped - await find_shut_out(observer, skipped, [(each.grantee, each.grant) for each in futures])
            statements += self._send(plan, {Step(Action.GRANT, futures[0].grantee, each) for each in freed})
        entry = PlanEntry(key, reports.format_subject(rules), PlanAction.DROP, statements=statements)
        if blocked := next(filter(None, map(reports.check_removed, plan.decisions)), None):
            return replace(entry, action=PlanAction.DENY, reason=blocked.message)
        return entry if statements else None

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
        rules += [rule for each in grantees for _, rule in self._declared.get(each, ())]
        planner = GrantPlanner(reader, self._listings.objects, self.not_before)
        found = await planner.find_undeclared(listed, rules, cluster)
        may_name = await cluster.name_filter()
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

    async def _decide(self, cluster: ClusterRules, observer: Observer, rules: Sequence[GrantRule]) -> GrantPlan:
        known = vars(replace(cluster, own=[each.binding for each in rules]))
        planned = _PlannedCluster(**known, applied=self._applied, pruned=self.pruned)
        reader = GrantReader(observer, self._listings.grants, self.not_before)
        proof = Proof(origin="created", role=observer.role, time=NO_TIMESTAMP, provider=observer.settings.provider)
        planner = GrantPlanner(reader, self._listings.objects, self.not_before, self._objects, self._names)
        return await planner.plan(rules, planned, proof)

    def _send(self, plan: GrantPlan, steps: set[Step], *, force: bool = False) -> tuple[str, ...]:
        """Record some steps as sent, and return their statements. ON ALL depends on the effect of earlier steps."""
        texts: list[str] = []
        while batch := next_steps(steps):
            grants = {each: _after(self._sent[each], listed) for each, listed in plan.account.grants.items()}
            statements = build_statements(batch, replace(plan.account, grants=grants), plan.decisions, cascade=force)
            texts += (each.sql.for_review for each in statements)
            for step in batch:
                self._sent[step.grantee].add(step)
            steps = steps - batch
        return tuple(texts)

    def _is_made_by_future(self, step: Step, account: Account) -> bool:
        """Return True if an existing future grant makes a grant when the plan creates its object."""
        grant = step.grant
        if step.action is not Action.GRANT or grant.future or step.created_on or Name(grant.parts) not in self._names:
            return False
        futures = (
            Grant(grant.privilege, grant.type, grant.parts[:depth], True) for depth in range(1, len(grant.parts))
        )
        return any(map(account.grants_of(step.grantee).find, futures))

    async def _order_note(self, cluster: ClusterRules, observer: Observer, steps: Collection[Step]) -> str:
        """Return the message about future grants on schemas that conflict with other manifests, or an empty string."""
        futures = {each.grant for each in steps if each.grant.future and each.grant.parts[1:]}
        planned = {
            grant
            for object_type, database in {(each.type, each.parts[:1]) for each in futures}
            for account, key, selector in self._database_futures
            if account == cluster.account
            and key != cluster.resource.key
            and selector.may_select(grant := Grant(selector.privileges[0], object_type, database, future=True))
        }
        if not (planned and (conflicts := await find_shut_out(observer, futures | planned))):
            return ""
        return (
            f"the future grants in {format_names(sorted({qualified(each.parts) for each in conflicts}))} depend on the "
            "order of the reconciles, because another manifest declares future grants on the database. They either "
            "disable those there, or are not made. To keep those of the database, apply that manifest first."
        )


def _creates_public_schema(resource: Object) -> bool:
    spec = resource.parsed(KINDS[resource.kind].spec)
    is_new = not resource.uid and spec.management_policies.adoption_policy != "adopt"
    return is_new and isinstance(spec, DatabaseSpec) and not spec.drop_public_schema_on_creation


def _after(steps: Collection[Step], listed: GranteeGrants) -> GranteeGrants:
    """Return the grants of a grantee after some steps."""
    rows = {each.grant: GrantRow() for each in steps if each.action.is_grant} | dict(listed.rows)
    revoked = {listed.find(each.grant) for each in steps if each.action is Action.REVOKE}
    return replace(listed, rows={grant: row for grant, row in rows.items() if grant not in revoked})


def _waiting_note(decisions: Sequence[Decision], observer: Observer) -> str:
    """Return the message about the grantees, objects and containers that are missing, or an empty string."""
    if not (names := sorted({each.absent for each in decisions if each.absent})):
        return ""
    return (
        f"role {observer.settings.role or observer.role} cannot find {format_names(names)}. Until the object exists, "
        "the resource reports DependencyNotReady, and no statement is sent for the rules that name it. Create the "
        "object, correct its name, or grant the role a privilege on it."
    )


def _action(rules: Sequence[GrantRule], decisions: Sequence[Decision], statements: Sequence[str]) -> PlanAction:
    proofs = (after.record.proof for before, after in zip(rules, decisions, strict=True) if not before.is_applied)
    if any(each and each.origin == "adopted" for each in proofs):
        return PlanAction.ADOPT
    if not any(each.is_applied for each in rules):
        return PlanAction.CREATE
    return PlanAction.ALTER if statements else PlanAction.NONE
