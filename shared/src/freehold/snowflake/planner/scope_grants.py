"""Pure decisions for a scope grant, which gives one privilege on all objects of a type in a container.

The grantee gets the union of all claims. Three rules make sure that it keeps nothing once they are gone:

- A claim is responsible for every grant in its scope, except for its baseline.
- A baseline has only grants that no claim is responsible for.
- A removed claim leaves a grant only to a claim that is applied and still declared. That claim then drops the grant
  from its own baseline.

The same rules apply to the grant option, which has a baseline of its own.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from enum import StrEnum
from functools import cached_property

from freehold.api.reasons import Blocked, Reason
from freehold.base import sql
from freehold.base.identifiers import printed_forms, split
from freehold.base.identity import Binding, Name, parse_binding
from freehold.base.sql import Sql
from freehold.base.text import format_names
from freehold.claims.model import Claim, ClaimSpec
from freehold.kube.conditions import get_conditions
from freehold.kube.objects import Object
from freehold.snowflake.kinds.grants.access_entries import Entry, Inventory, Parts, is_within, parse_entry
from freehold.snowflake.kinds.grants.access_grants import MEMBER, Grant, baseline_item
from freehold.snowflake.kinds.grants.role_access import declared_entries
from freehold.snowflake.model.bulk_grants import BulkGrant, parse_bulk_grant, parse_scope
from freehold.snowflake.model.observation import NO_TIMESTAMP, Row, has_grant_option
from freehold.snowflake.model.property import Target
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.planner.hashes import state_hash
from freehold.snowflake.planner.state import ReconcileInput, ineffective_grant
from freehold.snowflake.sql import bindings, privileges

GRANT_OPTION_FIELD = "withGrantOption"

_NO_OBJECTS = Inventory()

MAX_BASELINE_BYTES = 256 * 1024
"""Maximum size of the names in a baseline. A claim stores them up to twice, and etcd accepts 1.5 MiB."""

MAX_SINGLE_STATEMENTS = 16
"""A change to more objects than this uses ON ALL, if it may apply to all objects."""


@dataclass(frozen=True)
class ScopeState:
    """The objects of one type in a container, and the grants on them to one grantee.

    Attributes:
        objects: The SHOW row of each visible object, including subtypes that ON ALL skips.
        grants: The SHOW GRANTS rows by object. An object that the role cannot see may appear only here.
    """

    objects: Mapping[Name, Row] = field(default_factory=dict)
    grants: Mapping[Name, Sequence[Row]] = field(default_factory=dict)

    def members(self, scope: BulkGrant) -> list[Name]:
        """Return the visible objects that the grant applies to."""
        return [name for name, row in self.objects.items() if scope.applies_to(row)]

    def held(self, scope: BulkGrant) -> dict[Name, bool]:
        """Return the objects in scope on which the grantee has the privilege, each with its grant option."""
        shown, held = privileges.show_grants_names(scope.privilege), {}
        for name, rows in self.grants.items():
            options = [has_grant_option(row) for row in rows if row["privilege"] in shown]
            if options and (name not in self.objects or scope.applies_to(self.objects[name])):
                held[name] = any(options)
        return held

    def hash(self, scopes: Sequence[BulkGrant]) -> str:
        """Return the hash of everything that decides about these privileges on the same objects."""
        objects = sorted((str(name), str(self.created_on(name))) for name in self.objects)
        privileges = {
            each.privilege: (sorted(map(str, self.members(each))), {str(k): v for k, v in self.held(each).items()})
            for each in scopes
        }
        return state_hash([objects, privileges])

    def created_on(self, name: Name) -> datetime:
        """Return the creation time of an object, or NO_TIMESTAMP if it is unknown."""
        value = self.objects.get(name, {}).get("created_on")
        return value if isinstance(value, datetime) else NO_TIMESTAMP


def is_withdrawn(resource: Object, name: Name | Binding | None, moved_from: str | None = None) -> bool:
    """Return True if `name` is a privilege or an entry that was removed from a resource's spec, which may be invalid.

    `moved_from` is that of the claim. The entries of an invalid spec are unknown, so none counts as removed.
    """
    if entry := parse_entry(name):
        spellings = (entry, parse_entry(parse_binding(moved_from))) if moved_from else (entry,)
        declared = ((each, declared_entries(resource.spec, each.role)) for each in spellings if each)
        found = [each in entries for each, entries in declared if entries is not None]
        return bool(found) and not any(found)
    listed = resource.spec.get("privileges")
    if not isinstance(name, Binding) or not isinstance(listed, list) or resource.spec.get("allPrivileges"):
        return False
    privilege = bindings.parse_grant(name).privilege.removeprefix(f"{bindings.INHERITED} ")
    return all(privilege != bindings.canonical_privilege(str(each)) for each in listed)


def is_inactive(resource: Object) -> bool:
    """Return True if a resource is paused, or its last reconcile failed."""
    failed = any((each.type, each.status) == ("Synced", "False") for each in get_conditions(resource))
    return failed or bool(resource.spec.get("paused"))


def with_withdrawal(subject: ReconcileInput, resource: Object) -> ReconcileInput:
    """Mark the input if its privilege was removed from the spec. Only abandoning a deleted resource then keeps it."""
    if not is_withdrawn(resource, subject.target.binding, subject.claim.moved_from if subject.claim else None):
        return subject
    return replace(subject, withdrawn=True, abandoned=subject.abandoned and resource.deleting)


@dataclass(frozen=True)
class Overlap:
    """Another claim that gives the same privilege to the same grantee.

    Attributes:
        holder: None if it is gone or unread.
        grantable: Names, as SHOW GRANTS prints them, of all objects that the claim's role owns or has the grant option
            on. None if the role may grant on any object, or if that is unknown.
        renamed_baseline: The new names of objects that the claim's baseline still lists by an old name.
        inactive: The holder is in another namespace, and is paused or fails to reconcile. It may have lost its
            permission, so it keeps no grant option, and no grant on an object newer than those that it granted on.
        asked: For the entry of a RoleAccess, the privilege and the object type that `select` and `given` are about.
    """

    claim: Claim
    holder: Object | None = None
    grantable: frozenset[str] | None = None
    renamed_baseline: frozenset[str] = frozenset()
    inactive: bool = False
    asked: Grant | None = None

    @cached_property
    def binding(self) -> Binding:
        name = self.claim.spec.identity.identity.name
        if not isinstance(name, Binding):
            raise TypeError(f"{name} is not a grant")
        return name

    @cached_property
    def scope(self) -> BulkGrant | None:
        """The grant if it is on all objects."""
        return parse_scope(self.binding)

    @cached_property
    def future(self) -> BulkGrant | None:
        """The grant if it is on future objects."""
        return parse_bulk_grant(self.binding, "FUTURE")

    @cached_property
    def entry(self) -> Entry | None:
        """The entry if the claim is that of a RoleAccess."""
        return parse_entry(self.binding)

    @cached_property
    def skipped(self) -> frozenset[Parts]:
        """The objects and containers that the claim's pattern matches and never granted on."""
        return frozenset(map(split, (self.claim.spec.skipped_matches or {}).values()))

    def baseline_item(self, name: Name) -> str:
        """Return the grant on an object as the claim's baseline would record it."""
        if self.entry is None or self.asked is None:
            return str(name)
        if MEMBER in self.entry.privileges:
            return baseline_item(next(self.entry.written_grants))
        return baseline_item(self.asked._replace(parts=name.parts, arguments=name.arguments))

    @cached_property
    def declared(self) -> bool:
        """True if the holder is not being deleted and its spec has the grant. A paused holder counts."""
        if self.holder is None or self.holder.deleting:
            return False
        observe_only = (self.holder.spec.get("managementPolicies") or {}).get("observeOnly")
        return not observe_only and not is_withdrawn(self.holder, self.binding, self.claim.spec.moved_from)

    @property
    def covers(self) -> bool:
        """True if the claim keeps its grants in place, and revokes them when it is removed."""
        return self.declared and self.claim.spec.ownership is not None and self.future is None

    @property
    def grant_option(self) -> bool:
        """True if the holder declares the grant option."""
        return self.holder is not None and not self.inactive and self.holder.spec.get(GRANT_OPTION_FIELD) is True

    def reaches(self, name: Name, state: ScopeState) -> bool:
        """Return False if the object was created after the last GRANT of an inactive grant on all objects."""
        proof = self.claim.spec.ownership
        return (
            not (self.inactive and (self.scope or self.entry) and proof) or state.created_on(name) <= proof.created_on
        )

    def may_grant(self, name: Name) -> bool:
        """Return False if the claim's role provably cannot grant on an object. The owner of a container may be able."""
        if self.grantable is None:
            return True
        if name.arguments is not None:
            # Accounts print a signature in several ways, so any object of the schema counts.
            prefixes = tuple(f"{each}." for each in printed_forms(*name.parts[:-1]))
            if any(each.startswith(prefixes) for each in self.grantable):
                return True
        forms = (form for depth in range(len(name.parts)) for form in printed_forms(*name.parts[: depth + 1]))
        return not self.grantable.isdisjoint(forms)

    def select(self, names: Collection[Name]) -> set[Name]:
        """Return those of the objects that the claim's name includes."""
        if (entry := self.entry) and (asked := self.asked):
            if MEMBER in entry.privileges:
                return {each for each in names if asked.is_membership and each.parts == entry.role}
            grants = ((each, asked._replace(parts=each.parts, arguments=each.arguments)) for each in names)
            included = (name for name, grant in grants if entry.includes(grant, _NO_OBJECTS))
            return {each for each in included if not is_within(each.parts, self.skipped)}
        if bulk := self.scope or self.future:
            return {each for each in names if bulk.contains(each.parts)}
        _, name = bindings.parse_grant(self.binding).type_and_name
        return {name} if name in names else set()

    def given(self, names: Collection[Name], state: ScopeState) -> set[Name]:
        """Return those of the objects on which the claim may have granted the privilege."""
        spec = self.claim.spec
        if self.future:
            attempt = spec.create_attempt
            since = spec.ownership.created_on if spec.ownership else attempt.pending_since if attempt else None
            return {each for each in self.select(names) if since and state.created_on(each) >= since}
        baseline = self.renamed_baseline.union(spec.baseline or ())
        selected = self.select(names) if spec.may_own_object else set()
        return {each for each in selected if self.baseline_item(each) not in baseline} if baseline else selected


def outside_baseline(names: Iterable[Name], baseline: Iterable[str] | None) -> set[Name]:
    """Return those of the objects that a baseline does not have."""
    quoted = frozenset(baseline or ())
    return {each for each in names if str(each) not in quoted} if quoted else set(names)


def covered(
    names: Collection[Name], overlaps: Iterable[Overlap], state: ScopeState, *, grant_option: bool = False
) -> set[Name]:
    """Return those of the objects on which another claim keeps the privilege, or also its grant option."""
    covering = (each for each in overlaps if each.covers and (each.grant_option or not grant_option))
    selected = ((each, name) for each in covering for name in each.select(names))
    return {name for each, name in selected if each.may_grant(name) and each.reaches(name, state)}


def find_baseline(scope: BulkGrant, state: ScopeState, overlaps: Iterable[Overlap]) -> tuple[str, ...]:
    """Return the sorted, quoted names of the objects on which the grantee has the privilege without any claim."""
    held = state.held(scope)
    return tuple(sorted(map(str, set(held).difference(*(each.given(held, state) for each in overlaps)))))


def remaining_baseline(claim: ClaimSpec, state: ScopeState, overlaps: Iterable[Overlap]) -> tuple[str, ...]:
    """Return the baseline without the objects that were replaced while a claimed future grant applied to them.

    Their grant is never found missing. It may be a copy made by COPY GRANTS, but Snowflake shows no difference.
    """
    replaced: set[str] = set()
    for other in overlaps if claim.baseline else ():
        proof = other.claim.spec.ownership
        since = proof.time if proof and proof.origin == "adopted" else None
        given = other.given(state.objects, state) if other.future else ()
        replaced.update(str(each) for each in given if since is None or state.created_on(each) >= since)
    return tuple(each for each in claim.baseline or () if each not in replaced)


def take_over(other: Overlap, grants: Iterable[Name], options: Iterable[Name]) -> ClaimSpec:
    """Return the spec of another claim after grants and grant options were left to it, if it covers them."""
    claim = other.claim.spec
    if not (other.covers and claim.baseline):
        return claim
    left, left_options = set(map(other.baseline_item, grants)), set(map(str, options)) if other.grant_option else set()
    earlier = claim.grant_option_baseline
    if left_options:
        earlier = tuple(each for each in (claim.baseline if earlier is None else earlier) if each not in left_options)
    baseline = tuple(each for each in claim.baseline if each not in left)
    return claim.model_copy(update={"baseline": baseline or None, "grant_option_baseline": earlier})


def check_baseline(binding: Binding, baseline: Sequence[str]) -> Blocked | None:
    """Return a blocker if a baseline is too large to record, or None."""
    if sum(len(each.encode()) for each in baseline) <= MAX_BASELINE_BYTES:
        return None
    return Blocked(
        Reason.RESOURCE_ALREADY_EXISTS,
        f"grant {binding}: the grantee already has the privilege on {len(baseline)} objects, which are too many to "
        "record. Set managementPolicies.adoptionPolicy to adopt. Deleting the resource then revokes these grants too.",
    )


class Action(StrEnum):
    """The leading keywords of a statement."""

    GRANT = "GRANT"
    REVOKE = "REVOKE"
    REVOKE_OPTION = "REVOKE GRANT OPTION FOR"

    def build(self, binding: Binding, *, grant_option: bool = False, cascade: bool = False) -> Sql:
        """Build the statement for a grant on one object or on all."""
        if self is Action.GRANT:
            suffix = " WITH GRANT OPTION" if grant_option else ""
        else:
            binding, suffix = bindings.to_revoke_syntax(binding), " CASCADE" if cascade else ""
        return sql.sql("{verb} {it}{end}", verb=sql.keywords(self), it=sql.name_sql(binding), end=sql.keywords(suffix))


@dataclass(frozen=True)
class ScopeChange:
    """One action on some objects of a scope.

    Attributes:
        binding: The scope grant.
        names: The objects that still need the action.
        total: Number of objects that must end up as the action leaves them.
        on_all: The action may be applied to all objects in the scope.
        grant_option: A GRANT includes the grant option.
        cascade: A REVOKE also removes dependent grants.
    """

    action: Action
    binding: Binding
    scope: BulkGrant
    names: tuple[Name, ...]
    total: int
    on_all: bool = False
    grant_option: bool = False
    cascade: bool = False

    @property
    def uses_on_all(self) -> bool:
        """True if one statement replaces the single ones."""
        return self.on_all and len(self.names) > MAX_SINGLE_STATEMENTS

    def statement(self, name: Name | None) -> Sql:
        """Build the statement for one object, or for all if `name` is None."""
        binding = self.scope.binding_for(name) if name else self.binding
        return self.action.build(binding, grant_option=self.grant_option, cascade=self.cascade)

    @property
    def statements(self) -> list[Sql]:
        """The statements that apply the change."""
        return [self.statement(None)] if self.uses_on_all else [self.statement(each) for each in self.names]

    def format_count(self, count: int) -> str:
        """Return a count of objects for a message, such as `3 of 40 tables`."""
        return f"{count} of {self.total} {self.scope.type.plural.lower()}"


def _sorted(names: Iterable[Name]) -> tuple[Name, ...]:
    return tuple(sorted(names, key=str))


def wants_grant_option(spec: SnowflakeSpec) -> bool | None:
    """Return spec.withGrantOption, or None if it is unset or the kind has no such field."""
    return getattr(spec, "with_grant_option", None)


def given_options(scope: BulkGrant, state: ScopeState, baseline: Iterable[str] | None) -> set[Name]:
    """Return the objects on which the grantee has the grant option, except for those of a baseline."""
    return outside_baseline((name for name, option in state.held(scope).items() if option), baseline)


def excess_grant_options(scope: BulkGrant, state: ScopeState, claim: ClaimSpec, spec: SnowflakeSpec) -> set[Name]:
    """Return the objects whose grant option the spec no longer gives, or turns off. Other claims may keep it."""
    wanted, earlier = wants_grant_option(spec), claim.grant_option_baseline
    if wanted or (wanted is None and earlier is None):
        return set()
    return given_options(scope, state, claim.baseline if earlier is None else earlier)


def stops_restoring(spec: SnowflakeSpec) -> bool:
    """Return True if the management policies forbid restoring a grant that was revoked outside Freehold."""
    policies = spec.management_policies
    return policies.missing_policy == "Stop" or (not policies.missing_policy and policies.drift_policy == "detect-only")


def drifted(scope: BulkGrant, state: ScopeState, claim: ClaimSpec, spec: SnowflakeSpec) -> set[Name]:
    """Return the objects that lost the privilege and whose policies forbid restoring it. New objects still get it."""
    if not stops_restoring(spec) or claim.ownership is None or claim.ownership.created_on == NO_TIMESTAMP:
        return set()
    held, newest = state.held(scope), claim.ownership.created_on
    return {each for each in state.members(scope) if each not in held and state.created_on(each) <= newest}


def plan_grant(
    binding: Binding,
    scope: BulkGrant,
    state: ScopeState,
    claim: ClaimSpec,
    spec: SnowflakeSpec,
    overlaps: Iterable[Overlap] = (),
) -> list[ScopeChange]:
    """Return the changes that give the privilege on every object. `overlaps` matter for `excess_grant_options`."""
    members, held, option = state.members(scope), state.held(scope), bool(wants_grant_option(spec))
    skipped = drifted(scope, state, claim, spec)
    missing = {each for each in members if each not in held or (option and not held[each])} - skipped
    excess = excess_grant_options(scope, state, claim, spec)
    excess -= covered(excess, overlaps, state, grant_option=True)
    changes = (
        ScopeChange(Action.GRANT, binding, scope, _sorted(missing), len(members), not skipped, option),
        ScopeChange(Action.REVOKE_OPTION, binding, scope, _sorted(excess), len(members), len(excess) == len(held)),
    )
    return [each for each in changes if each.names]


def plan_revoke(
    binding: Binding,
    scope: BulkGrant,
    state: ScopeState,
    claim: ClaimSpec,
    overlaps: Sequence[Overlap],
    *,
    force: bool,
    listed_only: bool = False,
) -> list[ScopeChange]:
    """Return the changes that remove a scope grant. They spare its baseline and the grants that others cover.

    A GRANT that Snowflake accepted and does not list may be in effect. It is revoked too, unless `listed_only` is set.
    """
    held = state.held(scope)
    everything = {*state.members(scope), *held}
    revocable = outside_baseline(everything, remaining_baseline(claim, state, overlaps))
    revocable -= covered(everything, overlaps, state)
    options: set[Name] = set()
    if claim.grant_option_baseline is not None:
        options = given_options(scope, state, claim.grant_option_baseline) - revocable
        options -= covered(options, overlaps, state, grant_option=True)
    unlisted = not listed_only and ineffective_grant(claim, "unlisted")
    names, on_all = _sorted(revocable if unlisted else revocable & held.keys()), revocable == everything
    changes = (
        ScopeChange(Action.REVOKE, binding, scope, names, len(revocable), on_all, cascade=force),
        ScopeChange(Action.REVOKE_OPTION, binding, scope, _sorted(options), len(everything), cascade=force),
    )
    return [each for each in changes if each.names]


def check_drift(subject: ReconcileInput, scope: BulkGrant, state: ScopeState) -> Blocked | None:
    """Report the grants that are missing and must not be restored."""
    if subject.claim is None or not (names := drifted(scope, state, subject.claim, subject.spec)):
        return None
    message = (
        f"{subject} is missing on {format_names(sorted(map(str, names)))}. To restore it, set "
        "managementPolicies.missingPolicy to Recreate."
    )
    return Blocked(Reason.EXTERNAL_OBJECT_MISSING, message, condition="DriftDetected")


def check_observed(target: Target, scope: BulkGrant, state: ScopeState) -> Blocked | None:
    """Report the objects that lack the privilege of an observe-only resource."""
    members = state.members(scope)
    if not (missing := set(members).difference(state.held(scope))):
        return None
    message = (
        f"{target} is missing on {len(missing)} of {len(members)} objects, and the resource is observe-only: "
        f"{format_names(sorted(map(str, missing)))}"
    )
    return Blocked(Reason.OBSERVE_ONLY, message)


def unlisted_baseline(scope: BulkGrant, state: ScopeState, claim: ClaimSpec) -> set[str]:
    """Return the entries of the baseline that neither listing has. They are dropped or invisible."""
    return set(claim.baseline).difference(map(str, (*state.objects, *state.held(scope)))) if claim.baseline else set()


def unconfirmed_baseline(scope: BulkGrant, state: ScopeState, claim: ClaimSpec) -> set[str]:
    """Return the entries of the baseline that either listing lacks. A rename between the two can be the cause."""
    if not claim.baseline:
        return set()
    return set(claim.baseline).difference(map(str, state.held(scope).keys() & state.objects))


def update_baseline(
    scope: BulkGrant, state: ScopeState, claim: ClaimSpec, spec: SnowflakeSpec, invisible: Collection[str]
) -> ClaimSpec:
    """Return the claim with the baselines that must be recorded before the next GRANT.

    An object leaves the baseline once its grant is missing, as after CREATE OR REPLACE without COPY GRANTS. The next
    grant on it is ours. The `invisible` entries are kept.
    """
    held = {str(name): option for name, option in state.held(scope).items()} if claim.baseline else {}
    proof, baseline = claim.ownership, tuple(each for each in claim.baseline or () if each in held or each in invisible)
    if proof and baseline and spec.management_policies.adoption_policy == "adopt":
        proof, baseline = proof.model_copy(update={"origin": "adopted"}), ()
    options = claim.grant_option_baseline
    if options is not None or wants_grant_option(spec):
        earlier = frozenset(baseline if options is None else options)
        options = tuple(each for each in baseline if each in earlier and held.get(each, True))
    return claim.model_copy(update={"ownership": proof, "baseline": baseline or None, "grant_option_baseline": options})
