"""The next step of a RoleAccess, for its reconciler, for ReadOnly mode and for `freehold plan`. It only reads."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import partial
from typing import Protocol

from freehold.api.reasons import Blocked, Reason
from freehold.base.concurrency import run_concurrently
from freehold.base.identifiers import qualified
from freehold.base.identity import Identity
from freehold.base.text import format_names, pluralize
from freehold.claims.model import ClaimSpec, OwnershipProof
from freehold.claims.store import ClaimStore
from freehold.snowflake.kinds.grants.access_entries import Entry, Parts
from freehold.snowflake.kinds.grants.access_grants import MEMBER, Grant, baseline_item, role_part
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model.observation import NO_TIMESTAMP
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.observer.observer import Observer
from freehold.snowflake.observer.role_access import DATABASES, AccessReader
from freehold.snowflake.observer.scope_grants import read_for_removal, with_renamed_baselines
from freehold.snowflake.planner import role_access as rules
from freehold.snowflake.planner.role_access import AccessState, Change, Removal, format_grants
from freehold.snowflake.planner.scope_grants import Action, Overlap, check_baseline, stops_restoring
from freehold.snowflake.planner.state import matches_ownership


class TenantRules(Protocol):
    """The permissions of a resource that depend on the account and on other namespaces."""

    async def refused_matches(
        self, entries: Collection[Entry], state: AccessState
    ) -> Mapping[Entry, Collection[Parts]]:
        """Return, for each entry, the objects that its pattern matches and that the resource may not grant on."""

    async def role_claim(self, role: Parts) -> ClaimSpec | None:
        """Return the claim that proves the ownership of a role, or None."""

    async def may_see_grants(self, role: Parts, is_current: Callable[[ClaimSpec], Awaitable[bool]]) -> bool:
        """Return True if a message may name all grants of a role, including those outside the allow-lists.

        `is_current` returns False if the role of a claim was replaced.
        """

    async def provider_role(self) -> str | None:
        """Return the role of the ProviderConfig, or None if it is not known."""


@dataclass(frozen=True)
class AccessPlan:
    """The grants that the entries of one resource need.

    Attributes:
        meant: The grants by entry, without refused matches. The entries in `allowed` leave those out too.
        needed: The missing grants to make.
        drifted: Missing grants that the management policies forbid restoring.
        forbidden: Missing future grants that the role has no right to make.
        shut_out: Missing future grants that would disable those of other roles on the database.
        refused: By entry, the objects that its pattern matches and that the resource may not grant on.
        deferred: Future grants on schemas that may follow once the role's own future grants on the database, which no
            entry means, are revoked.
    """

    state: AccessState
    meant: Mapping[Entry, frozenset[Grant]]
    allowed: Sequence[Entry]
    needed: frozenset[Grant] = frozenset()
    drifted: frozenset[Grant] = frozenset()
    forbidden: frozenset[Grant] = frozenset()
    shut_out: frozenset[Grant] = frozenset()
    refused: Mapping[Entry, Collection[Parts]] = field(default_factory=dict)
    deferred: frozenset[Grant] = frozenset()

    def changes(self, grants: Collection[Grant] | None = None, singly: Collection[Grant] = ()) -> list[Change]:
        """Return the statements for the needed grants, or for some of them."""
        # ON ALL would also restore the drifted grants.
        on_all = rules.grant_on_all(() if self.drifted else self.allowed, self.state)
        grants = self.needed if grants is None else grants
        return rules.plan_changes(Action.GRANT, self.state, grants, on_all=on_all, singly=singly)

    def future_note(self, role: str) -> str:
        """Return the reasons that future grants are not made, or an empty string. `role` makes the grants."""
        notes = []
        if self.forbidden:
            notes.append(
                f"role {qualified([role])} may not make future grants in {_containers(self.forbidden)}, so new objects "
                "there are granted at the next resync. To grant them at once, grant MANAGE GRANTS to that role."
            )
        if self.shut_out:
            notes.append(
                f"no future grant is made in {_containers(self.shut_out)}, because it would disable the database's "
                "future grants there for all roles. New objects there are granted at the next resync."
            )
        return " ".join((*notes[:1], *(each[0].upper() + each[1:] for each in notes[1:])))

    @property
    def refusal_note(self) -> str:
        """The message about refused matches, or an empty string. It neither names nor counts the objects of others."""
        if not self.refused:
            return ""
        patterns = format_names(sorted({qualified(each.parts) for each in self.refused}))
        return (
            f"no GRANT is sent for some matches of {patterns}, because their owner's spec.access does not allow "
            "grantOn to this namespace, or because the registry is there. Existing grants and future grants still "
            "apply there, including future grants on the database. Narrow the pattern or use except, or ask the owner "
            "to add the namespace and the verb."
        )

    @property
    def drift(self) -> Blocked | None:
        """The report of the grants that must not be restored."""
        if not self.drifted:
            return None
        message = (
            f"role {qualified(self.state.role)} lacks {format_grants(self.drifted)}. To restore the grants, set "
            "managementPolicies.missingPolicy to Recreate."
        )
        return Blocked(Reason.EXTERNAL_OBJECT_MISSING, message, condition="DriftDetected")


def _containers(futures: Iterable[Grant]) -> str:
    return format_names([qualified(each) for each in sorted({each.parts for each in futures})])


@dataclass(frozen=True)
class AccessPlanner:
    """Plans for one resource.

    Attributes:
        account: Key of the account.
        takeover: As in `ReconcileInput`.
        planned: Returns the claims that the same plan would add for the grantee of an identity.
    """

    store: ClaimStore
    reader: AccessReader
    spec: SnowflakeSpec
    account: str
    tenant: TenantRules
    takeover: datetime | None = None
    planned: Callable[[Identity], Sequence[Overlap]] = lambda _grant: ()

    @property
    def adopts(self) -> bool:
        """True if the grants that exist already become the resource's own."""
        return self.spec.management_policies.adoption_policy == "adopt" or self.takeover is not None

    def _grantees(self, role: Parts, grants: Iterable[Grant]) -> list[Identity]:
        """Return one identity for each user or role that receives some grants of a role."""
        entries = {
            Entry(role, e.type, e.parts, None, (MEMBER,)) if e.privilege == MEMBER else Entry(role) for e in grants
        }
        return [Identity(self.account, "", each.binding) for each in entries]

    async def read_claims(self, role: Parts, grants: Iterable[Grant]) -> list[Overlap]:
        """Read live the claims of the users and roles that receive some grants of a role, without their holders."""
        identities = self._grantees(role, grants)

        async def read() -> list[Overlap]:
            listed = await run_concurrently([partial(self.store.list_by_grantee, each) for each in identities])
            return [Overlap(claim) for claims in listed for claim in claims]

        return await with_renamed_baselines(self.store, read)

    def existing_grants(self, claims: Mapping[Entry, ClaimSpec], state: AccessState) -> set[Grant]:
        """Return the grants that may enter the baseline of a new claim."""
        new = () if self.adopts else (entry for entry, claim in claims.items() if claim.ownership is None)
        return set[Grant]().union(*map(state.held_by, new)) - state.built_in

    async def first_claims(
        self, claims: Mapping[Entry, ClaimSpec], state: AccessState, earlier: Sequence[Overlap] = ()
    ) -> dict[Entry, ClaimSpec] | Blocked:
        """Return the claims, the new ones with a proof of ownership and a baseline, or the reason there is none.

        The other claims are read after `state`, so they include all that made a grant in it. Those that were released
        in the meantime are in `earlier`.
        """
        result, observer = dict(claims), self.reader.observer
        if not (new := [entry for entry, claim in claims.items() if claim.ownership is None]):
            return result
        refused = await self.tenant.refused_matches(new, state)
        withheld = {each: rules.refused_grants(each, refused.get(each, ()), state) for each in new}
        existing = self.existing_grants(claims, state).union(*withheld.values())
        overlaps = [*earlier, *await self.read_claims(state.role, existing)]
        state, now = await self.reader.with_subtypes(state, overlaps, existing), await observer.now()
        for entry in new:
            meant = entry.expand(state.inventory)
            missing = state.missing(meant)
            held = withheld[entry] if self.adopts else state.held_by(entry)
            baseline = rules.find_baseline(held, overlaps, state) if existing else ()
            if blocked := check_baseline(entry.binding, baseline):
                return blocked
            proof = OwnershipProof(
                origin="adopted" if self.adopts and len(missing) < len(meant) else "created",
                created_on=NO_TIMESTAMP if missing else state.newest(meant),
                role=observer.role,
                time=now,
                provider=observer.settings.provider,
            )
            claim = rules.with_matches(claims[entry], entry, state, refused.get(entry, ()))
            result[entry] = claim.model_copy(update={"ownership": proof, "baseline": baseline or None})
        return result

    def with_baseline(self, claim: ClaimSpec, entry: Entry, plan: AccessPlan) -> ClaimSpec:
        """Return a claim as it must be recorded before the next GRANT.

        A grant leaves the baseline if it is missing, or if its object was replaced under the entry's future grant.
        """
        if not (claim.baseline and claim.ownership):
            return claim
        if self._adopts_baseline(claim):
            proof = claim.ownership.model_copy(update={"origin": "adopted"})
            kept = set(map(baseline_item, rules.refused_grants(entry, plan.refused.get(entry, ()), plan.state)))
            baseline = tuple(each for each in claim.baseline if each in kept)
            return claim.model_copy(update={"ownership": proof, "baseline": baseline or None})
        missing = set(map(baseline_item, plan.state.missing(plan.meant[entry])))
        claim = claim.model_copy(update={"baseline": tuple(e for e in claim.baseline if e not in missing)})
        return rules.without_renewed(claim, entry, plan.state)

    def _adopts_baseline(self, claim: ClaimSpec) -> bool:
        return bool(claim.baseline) and self.spec.management_policies.adoption_policy == "adopt"

    async def plan(
        self, claims: Mapping[Entry, ClaimSpec | None], state: AccessState, failed: Collection[Grant] = ()
    ) -> AccessPlan:
        """Decide about the missing grants. Nothing is read unless grants are missing, skipped or to be adopted.

        `failed` has the future grants that Snowflake refused for lack of privileges. An entry whose claim has no proof
        of ownership yet gets no grants.
        """
        meant = {entry: frozenset[Grant]() for entry in claims}
        claims = {entry: claim for entry, claim in claims.items() if claim is None or claim.ownership}
        meant |= {each: each.expand(state.inventory) for each in claims}
        incomplete = [
            e
            for e, claim in claims.items()
            if (claim and (claim.skipped_matches or self._adopts_baseline(claim))) or state.missing(meant[e])
        ]
        if not incomplete:
            return AccessPlan(state, meant, list(claims))
        refused = await self.tenant.refused_matches(incomplete, state)
        allowed = {each: each.without(refused.get(each, ())) for each in claims}
        meant |= {each: allowed[each].expand(state.inventory) for each in refused}
        needed, drifted = set[Grant](), set[Grant]()
        for entry in incomplete:
            missing, proof = state.missing(meant[entry]), claim.ownership if (claim := claims[entry]) else None
            applied = proof.created_on if proof and stops_restoring(self.spec) else NO_TIMESTAMP
            lost = {each for each in missing if applied != NO_TIMESTAMP and state.created_on(each) <= applied}
            needed |= missing - lost
            drifted |= lost
        futures = {each for each in needed | drifted if each.future}
        forbidden = futures.intersection(failed)
        if not self.spec.management_policies.observe_only:
            forbidden |= await self.reader.forbidden_futures(state, futures - forbidden)
        shut_out = await self.reader.shut_out_futures(futures - forbidden)
        # The role's own future grant on the database applies in such a schema.
        effective = {each for grants in meant.values() for each in grants if each.future} - forbidden
        # Once an entry is applied, a resource that does not restore grants makes no further future grant for it.
        held = () if stops_restoring(self.spec) else state.held
        obsolete = _future_keys(held) - _future_keys(effective)
        return AccessPlan(
            state,
            meant,
            list(allowed.values()),
            frozenset(needed - forbidden - shut_out),
            frozenset(drifted - needed - forbidden - shut_out),
            frozenset(each for each in forbidden if not _is_inherited(each, state.held)),
            frozenset(each for each in shut_out if not _is_inherited(each, effective | state.held)),
            refused,
            frozenset(each for each in shut_out if (each.type, each.parts[:1]) in obsolete),
        )

    async def renamed(self, claims: Mapping[Entry, ClaimSpec], state: AccessState) -> dict[Entry, Removal]:
        """Decide about the grants on objects that were renamed out of a pattern. Nothing is read if there are none."""
        removals = {}
        for entry, claim in claims.items() if self._corrects else ():
            if grants := set(rules.renamed_grants(claim, entry, state)):
                overlaps = await read_for_removal(self.store, self.reader.observer, claim)
                overlaps += self.planned(claim.identity.identity)
                listed = await self.reader.with_subtypes(state, overlaps, grants)
                removals[entry] = rules.plan_release(grants, listed, overlaps)
        return removals

    async def renamed_revokes(self, claims: Mapping[Entry, ClaimSpec], state: AccessState) -> set[Grant]:
        """Return the grants that `renamed` decides to revoke."""
        return {grant for each in (await self.renamed(claims, state)).values() for grant in each.revoked}

    async def undeclared(self, entries: Collection[Entry], state: AccessState) -> tuple[set[Grant], AccessState]:
        """Return the grants that no entry means and no claim names, and the state with the listings that this read.

        A cut listing shows none. The memberships that Freehold's own login has of the role are left out.
        """
        if getattr(self.spec, "undeclared", "Ignore") == "Ignore" or not state.complete:
            return set(), state
        observer = self.reader.observer
        own = {Grant(MEMBER, "USER", (each.user,)) for each in observer.logins()}
        own |= {Grant(MEMBER, "ROLE", (each,)) for each in (observer.role, await self.tenant.provider_role()) if each}
        if not (candidates := rules.undeclared_candidates(state, entries) - own):
            return set(), state
        overlaps = await self.read_claims(state.role, candidates)
        overlaps += [each for grantee in self._grantees(state.role, candidates) for each in self.planned(grantee)]
        state = await self.reader.with_subtypes(state, overlaps, candidates)
        state = await self.reader.with_listings(state, [DATABASES])
        return rules.unclaimed(candidates, overlaps, state), state

    async def undeclared_note(self, role: Parts, grants: Collection[Grant]) -> str:
        """Return the message about undeclared grants, or an empty string if there are none."""
        if not grants:
            return ""
        problem = (
            f"{str(role_part(role)[0]).lower()} {qualified(role)} has {pluralize(len(grants), 'grant')} that no "
            "resource declares"
        )
        if not await self.tenant.may_see_grants(role, self._is_current):
            return f"{problem}. They are named only to the namespace that owns the role. Set spec.undeclared to Ignore."
        return f"{problem}: {format_grants(grants)}. Declare them, or set spec.undeclared to Revoke or Ignore."

    async def check_role(self, role: Parts) -> Blocked | None:
        """Block the revocation of undeclared grants if the role is not the claimed one. Observe the grants first."""
        if (claim := await self.tenant.role_claim(role)) is None or await self._is_current(claim):
            return None
        message = (
            f"spec.undeclared: {str(role_part(role)[0]).lower()} {qualified(role)} was replaced outside Freehold or is "
            f"not visible, so its undeclared grants are not revoked. Adopt it with its {claim.holder.kind}, or use "
            "Report."
        )
        return Blocked(Reason.REPLACED, message, retryable=True)

    async def _is_current(self, claim: ClaimSpec) -> bool:
        """Return True if a live read shows the object whose ownership a claim proves."""
        own, kind = self.reader.observer, KINDS[claim.holder.kind]
        target = kind.target_for(claim.identity.identity.name)
        observed = await Observer(own.snowflake, own.settings, own.role, kind, target, own.tag).observe("shallow")
        return observed is not None and matches_ownership(claim.ownership, kind, observed)

    @property
    def revokes_undeclared(self) -> bool:
        """True if undeclared grants are revoked and not only reported."""
        return self._corrects and getattr(self.spec, "undeclared", None) == "Revoke"

    @property
    def _corrects(self) -> bool:
        policies = self.spec.management_policies
        return policies.drift_policy == "correct" and not policies.observe_only


def _future_keys(grants: Iterable[Grant]) -> set[tuple[str, Parts]]:
    """Return the object type and the container of each future grant."""
    return {(each.type, each.parts) for each in grants if each.future}


def _is_inherited(future: Grant, grants: Collection[Grant]) -> bool:
    return bool(future.parts[1:]) and future._replace(parts=future.parts[:1]) in grants


def check_observed(plan: AccessPlan) -> Blocked | None:
    """Report the grants that the role of an observe-only resource lacks."""
    if not plan.needed:
        return None
    message = (
        f"role {qualified(plan.state.role)} lacks {pluralize(len(plan.needed), 'grant')}, and the resource is "
        f"observe-only: {format_grants(plan.needed)}"
    )
    return Blocked(Reason.OBSERVE_ONLY, message)


async def observe_removal(
    reader: AccessReader, claim: ClaimSpec, entry: Entry, state: AccessState, overlaps: Sequence[Overlap]
) -> AccessState:
    """Add the listings that the removal of an entry needs to its observed state."""
    if claim.baseline or claim.matches or claim.skipped_matches:
        # The creation times show which objects were replaced or renamed.
        state = await replace(reader, not_before=float("inf")).with_objects(
            replace(state, listings={}), entry.selectors
        )
    held = state.held_by(entry).union(rules.renamed_grants(claim, entry, state))
    state = await reader.with_subtypes(state, overlaps, held)
    return await reader.with_listings(state, [DATABASES] if entry.type == "DATABASE" and held else [])
