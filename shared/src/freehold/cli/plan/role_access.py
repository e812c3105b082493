"""Plan a RoleAccess: one plan entry for all its grants, and one for each entry that is removed."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import cached_property

from freehold.admission.checks_access import AccessPermissions, role_owned
from freehold.admission.subject import SnowflakeSubject
from freehold.api.reasons import Blocked
from freehold.base.identifiers import qualified
from freehold.base.identity import Identity, Name
from freehold.base.text import format_names, pluralize
from freehold.claims.model import Claim, ClaimSpec, Holder, OwnershipProof, new_claim
from freehold.claims.store import ClaimStore
from freehold.cli.plan.output import PlanAction, PlanEntry
from freehold.kube.objects import Key, Object
from freehold.snowflake.kinds.databases.database import DatabaseSpec
from freehold.snowflake.kinds.grants.access_entries import Entry, Parts, Selector, parse_entry
from freehold.snowflake.kinds.grants.access_grants import Grant, role_part
from freehold.snowflake.kinds.grants.role_access import declared_entries
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model.observation import NO_TIMESTAMP
from freehold.snowflake.observer import access_plan
from freehold.snowflake.observer.access_plan import AccessPlan, AccessPlanner
from freehold.snowflake.observer.observer import Observer
from freehold.snowflake.observer.role_access import AccessReader, Extent, Listings
from freehold.snowflake.observer.scope_grants import read_for_removal
from freehold.snowflake.planner import role_access as rules
from freehold.snowflake.planner.decide import check_paused
from freehold.snowflake.planner.decide_deletion import allowed_drops
from freehold.snowflake.planner.role_access import AccessState, Change, ListingKey
from freehold.snowflake.planner.scope_grants import Action, Overlap

_NEW_PROOF = OwnershipProof(origin="created", created_on=NO_TIMESTAMP, role="", time=NO_TIMESTAMP)


@dataclass
class AccessPlans:
    """Plans the RoleAccess resources of one command.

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
    _revoked: set[tuple[object, Grant]] = field(default_factory=set)
    _revoked_futures: set[tuple[Parts, Grant]] = field(default_factory=set)
    _deferred: dict[Key, set[Grant]] = field(default_factory=dict)

    @cached_property
    def _objects(self) -> Mapping[ListingKey, set[Name]]:
        """The objects in databases that the manifests declare. Patterns match them once they are created."""
        found: dict[ListingKey, set[Name]] = {}
        for identity, keys in self.resources.items():
            if isinstance(identity.name, Name) and identity.parts[1:]:
                found.setdefault((KINDS[min(keys).kind].securable, identity.parts[:1]), set()).add(identity.name)
        return found

    @cached_property
    def _claims(self) -> Mapping[str | None, list[Overlap]]:
        """The claims that the manifests have once they are applied, by the hash of the grantee."""
        found: dict[str | None, list[Overlap]] = {}
        for identity, keys in self.resources.items():
            if grantee := identity.grantee_hash:
                resource = self.manifests[min(keys)]
                claim = new_claim(identity, "", Holder.of(KINDS[resource.kind].resource.path, resource))
                applied = replace(claim, spec=claim.spec.model_copy(update={"ownership": _NEW_PROOF}))
                found.setdefault(grantee, []).append(Overlap(applied, resource))
        return found

    @cached_property
    def _database_futures(self) -> Mapping[str, set[Selector]]:
        """The selectors by which the manifests declare future grants on databases, by account."""
        found: dict[str, set[Selector]] = {}
        for other in (each for claims in self._claims.values() for each in claims if each.entry or each.future):
            selectors = (replace(each, with_future=True) for each in rules.selectors_of(other))
            account = other.claim.spec.identity.account.key
            found.setdefault(account, set()).update(each for each in selectors if 1 in each.future_depths)
        return found

    async def plan(
        self,
        store: ClaimStore,
        subject: SnowflakeSubject,
        observer: Observer,
        claims: Mapping[Identity, ClaimSpec | None],
        takeover: datetime | None,
        config: Object | None,
    ) -> PlanEntry:
        """Predict the reconcile of a resource. `claims` has the claim that it has or gets for each entry, if any."""
        account = next(iter(claims)).account
        held = {entry: claim for each, claim in claims.items() if (entry := parse_entry(each.name))}
        role = next(iter(held)).role
        result = PlanEntry(subject.key, f"role access {qualified(role)}", PlanAction.NONE)
        if blocked := check_paused(subject.spec):
            return replace(result, reason=blocked.message)
        owners = self.resources.get(Identity(account, str(role_part(role)[0]), Name(role)), ())
        if all(each.namespace != subject.namespace for each in owners):
            async for finding in role_owned(subject):
                return replace(result, action=PlanAction.DENY, reason=finding.message)
        reader = AccessReader(observer, self._listings, self.not_before, planned=self._objects)
        tenant = AccessPermissions(subject, account)
        planner = AccessPlanner(store, reader, subject.spec, account, tenant, takeover, self._planned_claims)
        state = await reader.observe_whole(held, Extent.of(subject.resource.spec))
        before = {entry: claim for entry, claim in held.items() if claim}
        if isinstance(after := await planner.first_claims(before, state), Blocked):
            return replace(result, action=PlanAction.DENY, reason=after.message)
        plan = _without_future_results(await planner.plan({**held, **after}, state))
        after = {entry: planner.with_baseline(claim, entry, plan) for entry, claim in after.items()}
        undeclared, state = await planner.undeclared(held, state)
        notes = [plan.future_note(observer.role), await self._order_note(account, reader, plan), plan.refusal_note]
        notes += rules.unmatched_notes(held, state, with_names=True)
        notes.append(self._waiting_note(account, observer, before, state))
        renamed = await planner.renamed_revokes(after, state)
        changes = plan.changes() + rules.plan_changes(Action.REVOKE, state, renamed)
        undeclared -= renamed
        if not planner.revokes_undeclared:
            notes.append(await planner.undeclared_note(role, undeclared))
        elif undeclared:
            if not any(map(self._adopts, owners)) and (replaced := await planner.check_role(role)):
                return replace(result, action=PlanAction.DENY, reason=replaced.message)
            changes += rules.plan_changes(Action.REVOKE, state, undeclared)
            notes.append(_revoke_note(len(undeclared), config, store))
        self._deferred[subject.key] = set(plan.deferred)
        changes += await self._deferred_changes(subject.key, reader, state, changes)
        result = replace(result, notes=tuple(filter(None, notes)))
        if blocked := (None if changes else plan.drift) if before else access_plan.check_observed(plan):
            return replace(result, action=PlanAction.DENY, reason=blocked.message)
        statements = tuple(each.statement.for_review for each in changes)
        return replace(result, action=_action(before, after, statements), statements=statements)

    async def _deferred_changes(
        self, key: Key, reader: AccessReader, state: AccessState, changes: Sequence[Change]
    ) -> list[Change]:
        """Return the statements for the deferred future grants of a resource that follow some of its changes."""
        revoked = (grant for each in changes if each.action is Action.REVOKE for grant in each.grants)
        if not (futures := {(state.role, each) for each in revoked if each.future}):
            return []
        self._revoked_futures |= futures
        deferred = self._deferred.get(key, set())
        self._deferred[key] = remaining = await reader.shut_out_futures(deferred, self._revoked_futures)
        return rules.plan_changes(Action.GRANT, state, deferred - remaining)

    def _adopts(self, key: Key) -> bool:
        return self.manifests[key].parsed(KINDS[key.kind].spec).management_policies.adoption_policy == "adopt"

    def _waiting_note(
        self, account: str, observer: Observer, claims: Mapping[Entry, ClaimSpec], state: AccessState
    ) -> str:
        """Return the message about new entries whose database or schema is missing, or an empty string."""
        missing = {state.missing_container(entry) for entry, claim in claims.items() if claim.ownership is None}
        names = [
            f"{'schema' if each[1:] else 'database'} {qualified(each)}"
            for each in sorted(filter(None, missing))
            if not self._comes_with_database(account, each, state)
        ]
        if not names:
            return ""
        return (
            f"role {observer.settings.role or observer.role} cannot find {format_names(names)}. Until the object "
            "exists, the resource reports DependencyNotReady, and no statement is sent for the entries that name it. "
            "Create the object, correct its name, or grant the role a privilege on it."
        )

    def _comes_with_database(self, account: str, container: Parts, state: AccessState) -> bool:
        """Return True if the plan creates a database that is the container, or that may start with that schema."""
        keys = self.resources.get(Identity(account, "DATABASE", Name(container[:1])))
        if not keys or state.listings["SCHEMA", container[:1]].created:
            return False
        spec = self.manifests[min(keys)].parsed(KINDS[min(keys).kind].spec)
        if not (container[1:] and isinstance(spec, DatabaseSpec)):
            # The schemas of a share or a replica are not known before its database exists.
            return True
        return container[1] == "PUBLIC" and not spec.drop_public_schema_on_creation

    async def _order_note(self, account: str, reader: AccessReader, plan: AccessPlan) -> str:
        """Return the message about future grants on schemas that conflict with other manifests, or an empty string."""
        futures = {each for each in plan.needed if each.future and each.parts[1:]}
        own = {each for entry in plan.meant for each in entry.selectors}
        planned = {
            grant
            for object_type, database in {(each.type, each.parts[:1]) for each in futures}
            for selector in self._database_futures.get(account, ())
            if selector not in own
            and selector.may_include(grant := Grant(selector.privileges[0], object_type, database, future=True))
        }
        if not (planned and (conflicts := await reader.shut_out_futures(futures | planned))):
            return ""
        return (
            f"the future grants in {format_names(sorted({qualified(each.parts) for each in conflicts}))} depend on the "
            "order of the reconciles, because another manifest declares future grants on the database. They either "
            "disable those there, or are not made. To keep those of the database, apply that manifest first."
        )

    def _planned_claims(self, identity: Identity) -> Sequence[Overlap]:
        return self._claims.get(identity.grantee_hash, ())

    async def plan_removal(
        self, store: ClaimStore, resource: Object, observer: Observer, claim: ClaimSpec, *, force: bool
    ) -> tuple[str, ...] | None:
        """Return the statements that remove a claimed entry. Return None for any other claim."""
        identity = claim.identity.identity
        if (entry := parse_entry(identity.name)) is None:
            return None
        stored = await read_for_removal(store, observer, claim)
        overlaps = [each for each in stored if each.claim.spec.holder.resource_key not in self.pruned]
        overlaps += [each for each in self._planned_claims(identity) if not _is_stored(each.claim, stored, identity)]
        reader = AccessReader(observer, self._listings, self.not_before)
        state = await access_plan.observe_removal(reader, claim, entry, await reader.observe_whole([entry]), overlaps)
        # Several removed entries may mean the same grant.
        state = replace(state, held=frozenset(e for e in state.held if self._key(state, e) not in self._revoked))
        declared = () if resource.key in self.pruned else declared_entries(resource.spec, entry.role) or ()
        revoked = rules.plan_removal(claim, entry, state, overlaps, declared).revoked
        self._revoked.update(self._key(state, each) for each in revoked)
        changes = rules.plan_revokes(entry, revoked, state, force=force)
        changes += await self._deferred_changes(resource.key, reader, state, changes)
        return tuple(each.statement.for_review for each in changes)

    @staticmethod
    def _key(state: AccessState, grant: Grant) -> tuple[object, Grant]:
        return rules.as_received(state.role, grant)


def _is_stored(planned: Claim, stored: Sequence[Overlap], removed: Identity) -> bool:
    return planned.name == removed.hash or any(each.claim.name == planned.name and each.covers for each in stored)


def _without_future_results(plan: AccessPlan) -> AccessPlan:
    """Leave out the grants that the role's future grants make on the objects that the plan creates."""
    state = plan.state

    def follows(grant: Grant) -> bool:
        listing = state.listings.get((grant.type, grant.parts[:1]))
        is_new = listing is not None and (grant.parts, grant.arguments) not in listing.created and not grant.future
        futures = (
            Grant(grant.privilege, grant.type, grant.parts[:depth], True) for depth in range(1, len(grant.parts))
        )
        return is_new and not state.held.isdisjoint(futures)

    return replace(plan, needed=frozenset(each for each in plan.needed if not follows(each)))


def _revoke_note(count: int, config: Object | None, store: ClaimStore) -> str:
    delayed = count - allowed_drops(config, store.now(), count) if config else 0
    limit = f"; deletion.maxPerHour of the ProviderConfig delays {delayed} of them" if delayed else ""
    return f"spec.undeclared revokes {pluralize(count, 'grant')} that no resource declares{limit}"


def _action(
    before: Mapping[Entry, ClaimSpec], after: Mapping[Entry, ClaimSpec], statements: Sequence[str]
) -> PlanAction:
    def origin(claim: ClaimSpec) -> str | None:
        return claim.ownership.origin if claim.ownership else None

    if any(origin(after[each]) == "adopted" != origin(before[each]) for each in before):
        return PlanAction.ADOPT
    if before and not any(map(origin, before.values())):
        return PlanAction.CREATE
    return PlanAction.ALTER if statements else PlanAction.NONE
