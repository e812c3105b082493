"""Pure decisions for RoleAccess. Each entry follows the rules of a scope grant, which `scope_grants.py` states.

An entry is responsible for every grant that it means, except for its baseline. Its claim names the whole entry, so an
edit adds one claim and removes another. The new claim covers what stays, and the removal revokes the rest.

Grants stay on a renamed object, so the claim of a pattern records its matches by their creation times. It also records
the matches that it had to skip, whose grants are not its own.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import cached_property

from freehold.api.access import WILDCARD
from freehold.api.reasons import Blocked, Reason
from freehold.base import sql
from freehold.base.identifiers import join_exact, qualified, split
from freehold.base.identity import Identity, Name, digest, namespace_class_of
from freehold.base.sql import Sql
from freehold.base.text import format_names
from freehold.claims.model import Claim, ClaimSpec
from freehold.snowflake.kinds.grants.access_entries import (
    Entry,
    Inventory,
    Parts,
    Selector,
    exact_prefix,
    is_within,
    matches_parts,
)
from freehold.snowflake.kinds.grants.access_grants import MEMBER, Grant, baseline_item, parse_binding, role_part
from freehold.snowflake.model.observation import NO_TIMESTAMP
from freehold.snowflake.planner.scope_grants import MAX_BASELINE_BYTES, MAX_SINGLE_STATEMENTS, Action, Overlap
from freehold.snowflake.sql import bindings
from freehold.snowflake.sql.privileges import show_grants_names
from freehold.snowflake.sql.securables import SECURABLES

_APPLIED = NO_TIMESTAMP + timedelta(seconds=1)
"""The `created_on` in the proof of an entry that was applied and has no listed object."""


@dataclass(frozen=True)
class Listing:
    """The visible objects of one type in a database or in the account.

    Attributes:
        objects, skipped: As in `Inventory`. Shared databases and applications are skipped.
        flagged: The external stages, or the managed access schemas.
        created: The creation time by name parts and argument types.
    """

    objects: frozenset[Name] = frozenset()
    skipped: frozenset[Name] = frozenset()
    flagged: frozenset[Name] = frozenset()
    created: Mapping[tuple[Parts, tuple[str, ...] | None], datetime] = field(default_factory=dict)

    @cached_property
    def unique_times(self) -> Mapping[Parts, str]:
        """The creation times, in seconds since the epoch, that only one object has. Overloads have none."""
        counts = Counter(self.created.values())
        overloads = Counter(each.parts for each in self.objects | self.skipped)
        return {
            parts: f"{at.timestamp():.3f}"
            for (parts, _), at in self.created.items()
            if counts[at] == overloads[parts] == 1
        }


ListingKey = tuple[str, Parts]
"""The object type, and the database or () for the account."""


class GrantIndex:
    """Grants by their object and its containers, so that an entry is compared only with those that it can mean."""

    def __init__(self, grants: Iterable[Grant]) -> None:
        self._by_prefix: dict[Parts, list[Grant]] = {}
        for grant in grants:
            for depth in range(len(grant.parts) + 1):
                self._by_prefix.setdefault(grant.parts[:depth], []).append(grant)

    def within(self, name: Parts) -> Sequence[Grant]:
        """Return the grants on an object and its contents, or all grants if the name is empty."""
        return self._by_prefix.get(name, ())

    def meant_by(self, entries: Iterable[Entry], inventory: Inventory) -> set[Grant]:
        """Return the grants that any of the entries means."""
        return {
            grant
            for selector in {each for entry in entries for each in entry.selectors}
            for grant in self.within(exact_prefix(selector.parts))
            if selector.includes(grant, inventory)
        }


@dataclass(frozen=True)
class AccessState:
    """The grants of one role, and the listings that its patterns need.

    Attributes:
        built_in: Grants that Snowflake makes and that cannot be revoked.
        complete: False if the role's listing was cut or not recognized. `held` then has only grants that entries mean.
        future_times: The time at which each future grant was made.
    """

    role: Parts
    held: frozenset[Grant] = frozenset()
    built_in: frozenset[Grant] = frozenset()
    listings: Mapping[ListingKey, Listing] = field(default_factory=dict)
    complete: bool = True
    future_times: Mapping[Grant, datetime] = field(default_factory=dict)

    @cached_property
    def inventory(self) -> Inventory:
        objects: dict[str, set[Name]] = {}
        skipped: dict[str, set[Name]] = {}
        for (object_type, _), listing in self.listings.items():
            objects.setdefault(object_type, set()).update(listing.objects)
            skipped.setdefault(object_type, set()).update(listing.skipped)
        stages = (each.flagged for (object_type, _), each in self.listings.items() if object_type == "STAGE")
        return Inventory(objects, skipped, frozenset[Name]().union(*stages))

    @cached_property
    def _by_canonical(self) -> Mapping[Grant, Grant]:
        return {each.canonical: each for each in self.held}

    def find(self, grant: Grant) -> Grant | None:
        """Return a grant as SHOW GRANTS lists it, or None if the role does not have it."""
        if grant in self.held:
            return grant
        spellings = (grant.canonical._replace(privilege=each) for each in show_grants_names(grant.privilege))
        return next(filter(None, map(self._by_canonical.get, spellings)), None)

    def missing(self, grants: Iterable[Grant]) -> set[Grant]:
        """Return those of the grants that the role does not have."""
        return {each for each in frozenset(grants) - self.held if self.find(each) is None}

    def held_in(self, name: Parts) -> set[Grant]:
        """Return the role's grants on an object and its contents."""
        return set(self._index.within(name))

    def held_by(self, entry: Entry) -> set[Grant]:
        """Return the role's grants that an entry means."""
        return self._index.meant_by([entry], self.inventory)

    def missing_container(self, entry: Entry) -> Parts | None:
        """Return the database or schema that an entry names without a wildcard, if the listings show it as missing."""
        container = exact_prefix(entry.parts)[:2]
        listing = self.listings.get(("SCHEMA", container[:1]))
        if listing is None or not any(each.is_pattern and each.parts[1:] for each in entry.selectors):
            return None
        # Every database has an INFORMATION_SCHEMA.
        listed = any(Name(container) in each if container[1:] else each for each in (listing.objects, listing.skipped))
        return None if listed or self._index.within(container) else container

    @cached_property
    def _index(self) -> GrantIndex:
        return GrantIndex(self.held)

    def created_on(self, grant: Grant) -> datetime:
        """Return the creation time of a grant's object or container, or NO_TIMESTAMP if it is not listed."""
        object_type = ("SCHEMA" if grant.parts[1:] else "DATABASE") if grant.future else grant.type
        listing = self.listings.get((object_type, grant.parts[:1] if grant.parts[1:] else ()))
        return listing.created.get((grant.parts, grant.arguments), NO_TIMESTAMP) if listing else NO_TIMESTAMP

    def follows_future(self, grant: Grant) -> bool:
        """Return True if a grant's object was created while a future grant gave the role that privilege on it."""
        key, created_on = (grant.privilege, grant.canonical.type), self.created_on(grant)
        containers = (grant.parts[:depth] for depth in range(1, len(grant.parts)))
        return any(at <= created_on for each in containers for at in self._future_times.get((*key, each), ()))

    @cached_property
    def _future_times(self) -> Mapping[tuple[str, str, Parts], list[datetime]]:
        """The `future_times` by privilege, namespace class and container."""
        times: dict[tuple[str, str, Parts], list[datetime]] = {}
        for each, at in self.future_times.items():
            times.setdefault((each.privilege, namespace_class_of(each.type), each.parts), []).append(at)
        return times

    def keys_of(self, grant: Grant) -> Iterator[tuple[str, Parts]]:
        """Yield a key that survives a rename, and the name, for a grant's object and then for its containers."""
        for depth in range(len(grant.parts), 0, -1):
            is_container = grant.future or depth < len(grant.parts)
            object_type = ("SCHEMA" if depth > 1 else "DATABASE") if is_container else grant.type
            parts, database = grant.parts[:depth], grant.parts[:1] if depth > 1 else ()
            if (listing := self.listings.get((object_type, database))) and (at := listing.unique_times.get(parts)):
                yield " ".join((object_type, *database, at)), parts

    def newest(self, grants: Iterable[Grant]) -> datetime:
        """Return the `created_on` for the proof of an entry that has been applied to these grants."""
        return max((_APPLIED, *map(self.created_on, grants)))

    def is_shared(self, grant: Grant) -> bool:
        """Return True if a grant is on a shared database or an application, or inside one."""
        is_inside = grant.type == "DATABASE" or bool(grant.parts[1:]) or grant.future
        return is_inside and Name(grant.parts[:1]) in self.inventory.skipped.get("DATABASE", ())

    def hash(self, desired: Iterable[Grant], *others: str) -> str:
        """Return the hash of the held and the desired grants, and of further inputs."""
        differences = self.held.symmetric_difference(desired)
        return digest("\n".join((*sorted(map(repr, self.held)), "", *sorted(map(repr, differences)), *others)))


def check_spelling(stale: Iterable[Claim], declared: Iterable[Identity]) -> Blocked | None:
    """Block a resource whose spec still has an entry by the name that an object had before its rename."""
    written = {each.fqn for each in declared}
    for claim in (each.spec for each in stale if each.spec.moved_from in written):
        return Blocked(
            Reason.IDENTITY_CHANGED,
            f"an object was renamed, so the entry {claim.moved_from} is now {claim.identity.fqn}, but the spec still "
            "has the old name. Change the spec to the new name.",
        )
    return None


def unmatched_notes(entries: Iterable[Entry], state: AccessState, *, with_names: bool = False) -> list[str]:
    """Return a note for each exception without a match. It is no error, because the object may be created later.

    `with_names` adds the patterns of the entries themselves.
    """

    def has_match(entry: Entry, parts: Parts) -> bool:
        # Objects outside the entry's pattern do not count, so a tenant cannot probe beyond its allow-lists.
        return any(matches_parts(entry.parts, each.parts) for each in state.inventory.find(entry.type, parts))

    notes = {
        f"{label} {join_exact(parts)} matches no {entry.type.lower()}; check its spelling and case"
        for entry in entries
        if entry.type and entry.selectors[0].is_pattern
        for label, names in (("name", [entry.parts] if with_names else []), ("except", entry.excluded))
        for parts in names
        if not has_match(entry, parts)
    }
    return sorted(notes)


# --- Renamed and skipped matches ---


def _own_grants(claim: ClaimSpec, entry: Entry, state: AccessState) -> set[Grant]:
    """Return the role's grants that an entry means and is responsible for."""
    own = state.held_by(entry) - state.built_in
    return own - spared(claim, entry, own, state) - _in_skipped(claim, own, state)


def refused_grants(entry: Entry, refused: Collection[Parts], state: AccessState) -> set[Grant]:
    """Return the role's grants that an entry means and may neither make nor adopt, because of its refused matches."""
    return state.held_by(entry) - state.held_by(entry.without(refused)) if refused else set()


def _in_skipped(claim: ClaimSpec, grants: Iterable[Grant], state: AccessState) -> set[Grant]:
    if not (skipped := claim.skipped_matches):
        return set()
    names = set(map(split, skipped.values()))
    return {e for e in grants if is_within(e.parts, names) or any(key in skipped for key, _ in state.keys_of(e))}


def renamed_grants(claim: ClaimSpec, entry: Entry, state: AccessState) -> dict[Grant, str]:
    """Return an entry's own grants that it no longer means after a rename, each with its key in the claim's matches."""
    if not (matches := claim.matches):
        return {}
    inventory, baseline, found = state.inventory, frozenset(claim.baseline or ()), dict[Grant, str]()
    for grant in state.held_in(exact_prefix(entry.parts[:1])) - entry.expand(inventory) - state.built_in:
        key = next((key for key, _ in state.keys_of(grant) if key in matches), None)
        if key is None or entry.includes(grant, inventory):
            continue
        name = split(matches[key])
        before = grant._replace(parts=(*name, *grant.parts[len(name) :]))
        was_meant = any(
            each.may_include(before) and (grant.future or inventory.is_of_type(grant, each.type))
            for each in entry.selectors
        )
        # The baseline has the new name if Freehold has renamed the object.
        both = (before, grant)
        if was_meant and baseline.isdisjoint(map(baseline_item, both)) and not _in_skipped(claim, both, state):
            found[grant] = key
    return found


def with_matches(
    claim: ClaimSpec, entry: Entry, state: AccessState, refused: Collection[Parts], resolved: Collection[Grant] = ()
) -> ClaimSpec:
    """Return a claim with the current matches of its pattern. A renamed one stays while it has the entry's grants.

    Args:
        refused: The matches that the resource may not grant on.
        resolved: Grants on renamed objects that other claims have taken over.
    """
    if not (entry.renamable_depths or refused or claim.skipped_matches):
        return claim
    # An entry still revokes what it gave before the consent was withdrawn, and what its future grants give.
    own = _own_grants(claim, entry, state) if refused and claim.ownership else set[Grant]()
    granted = {each.parts[: depth + 1] for each in own for depth in range(len(each.parts))}
    futures = {each.parts for each in own if each.future}
    skipped = {each for each in refused if each not in granted and not is_within(each, futures)}
    objects = {(each.type, each.parts): each for each in entry.expand(state.inventory)}
    keys = {parts: key for each in objects.values() for key, parts in state.keys_of(each)}
    matches = {key: e for e, key in keys.items() if len(e) in entry.renamable_depths and not is_within(e, skipped)}
    if earlier := claim.matches:
        kept = {key for grant, key in renamed_grants(claim, entry, state).items() if grant not in resolved}
        matches |= {key: split(earlier[key]) for key in kept}
    skipped_matches = {keys.get(each, qualified(each)): each for each in skipped}
    return claim.model_copy(update={"matches": _recorded(matches), "skipped_matches": _recorded(skipped_matches)})


def _recorded(names: Mapping[str, Parts]) -> dict[str, str] | None:
    """Return as many quoted names as a claim has room for, containers first. Return None if there are none."""
    result, size = dict[str, str](), 0
    for key, parts in sorted(names.items(), key=lambda each: (len(each[1]), each[0])):
        name = qualified(parts)
        if (size := size + len(f"{key}{name}".encode())) > MAX_BASELINE_BYTES:
            break
        result[key] = name
    return result or None


# --- Other claims ---


def selectors_of(other: Overlap) -> tuple[Selector, ...]:
    """Return the selectors of an entry or of a grant on all or future objects. Any other claim has none."""
    if other.entry:
        return other.entry.selectors
    if (bulk := other.scope or other.future) is None:
        return ()
    parts = (*bulk.container, WILDCARD, WILDCARD)[: 2 if bulk.type.keyword == "SCHEMA" else 3]
    return (Selector((bulk.privilege,), bulk.type.keyword, parts, with_future=False),)


def _names_grant(other: Overlap, grant: Grant, state: AccessState, *, through_future: bool = False) -> bool:
    """Return True if a claim's name includes a grant. `through_future` adds the objects under a future grant."""
    grantee, grant = as_received(state.role, grant)
    if other.entry:
        own = other.entry
        if MEMBER in own.privileges:
            return (own.grantee, grant.parts, grant.is_membership) == (grantee, own.role, True)
        return (
            own.grantee == grantee
            and own.includes(grant, state.inventory)
            and not is_within(grant.parts, other.skipped)
        )
    if (parsed := parse_binding(other.binding)) and parsed[0] == grantee:
        spellings = (parsed[1].canonical._replace(privilege=each) for each in show_grants_names(parsed[1].privilege))
        if grant.canonical in spellings:
            return True
    bulk = other.scope or (other.future if through_future else None)
    if bulk is None or not bulk.contains(grant.parts) or grantee != role_part(state.role):
        return False
    return selectors_of(other)[0].includes(grant, state.inventory)


def as_received(role: Parts, grant: Grant) -> tuple[bindings.BindingPart, Grant]:
    """Return the user or role that receives a grant of `role`, and the grant as that grantee has it."""
    if grant.privilege != MEMBER:
        return role_part(role), grant
    return grant.securable, Grant("USAGE", str(role_part(role)[0]), role)


def spared(claim: ClaimSpec, entry: Entry, grants: Iterable[Grant], state: AccessState) -> set[Grant]:
    """Return those of the grants that are in the baseline of an entry's claim.

    An object that was replaced under the entry's future grant has left it, although its grant was never missing.
    """
    baseline, proof = frozenset(claim.baseline or ()), claim.ownership
    if not baseline or proof is None:
        return set()
    renewing = [each for each in entry.selectors if each.future_depths]

    def is_renewed(grant: Grant) -> bool:
        is_new = not grant.future and state.created_on(grant) >= proof.time
        return is_new and state.follows_future(grant) and any(each.may_include(grant) for each in renewing)

    return {each for each in grants if baseline_item(each) in baseline and not is_renewed(each)}


def without_renewed(claim: ClaimSpec, entry: Entry, state: AccessState) -> ClaimSpec:
    """Return a claim without the baseline items that `spared` leaves out.

    It must be recorded before the future grants are revoked, because only they show which items those are.
    """
    held = state.held_by(entry) if claim.baseline and claim.ownership else set[Grant]()
    renewed = set(map(baseline_item, held - spared(claim, entry, held, state)))
    return claim.model_copy(update={"baseline": tuple(e for e in claim.baseline or () if e not in renewed) or None})


def _given(other: Overlap, grants: Collection[Grant], state: AccessState) -> set[Grant]:
    """Return those of the grants that another claim may have made."""
    claim = other.claim.spec
    if not claim.may_own_object:
        return set()
    named = {each for each in grants if _names_grant(other, each, state, through_future=True)}
    if other.entry:
        # A membership is the only grant of its entry, and is spelled from the side of that entry's role.
        if claim.baseline and any(each.is_membership for each in named):
            return set()
        outside = named - spared(claim, other.entry, named, state)
        return {each for each in outside if baseline_item(each) not in other.renamed_baseline}
    if other.future:
        attempt = claim.create_attempt
        since = claim.ownership.created_on if claim.ownership else attempt.pending_since if attempt else None
        return {each for each in named if each.future or (since and state.created_on(each) >= since)}
    baseline = other.renamed_baseline.union(claim.baseline or ())
    return {each for each in named if str(Name(each.parts, each.arguments)) not in baseline} if baseline else named


def find_baseline(held: Collection[Grant], overlaps: Iterable[Overlap], state: AccessState) -> tuple[str, ...]:
    """Return the sorted baseline of a new entry that means the grants `held`: those that no claim has made."""
    remaining = set(held) - state.built_in
    for other in overlaps:
        remaining -= _given(other, remaining, state)
    return tuple(sorted(map(baseline_item, remaining)))


def covered_by(other: Overlap, grants: Iterable[Grant], state: AccessState) -> set[Grant]:
    """Return those of the grants that another claim keeps in place."""
    proof = other.claim.spec.ownership
    if not (other.declared and proof):
        return set()
    limited = other.inactive and bool(selectors_of(other))
    return {
        each
        for each in grants
        if _names_grant(other, each, state)
        and other.may_grant(Name(as_received(state.role, each)[1].parts, each.arguments))
        and not (limited and state.created_on(each) > proof.created_on)
    }


def take_over(other: Overlap, grants: Collection[Grant]) -> ClaimSpec:
    """Return the spec of another claim after grants that it covers were left to it."""
    claim = other.claim.spec
    if not (grants and claim.baseline):
        return claim
    left = {baseline_item(each) if other.entry else str(Name(each.parts, each.arguments)) for each in grants}
    is_membership = any(each.is_membership for each in grants)
    baseline = () if is_membership else tuple(each for each in claim.baseline if each not in left)
    return claim.model_copy(update={"baseline": baseline or None})


def undeclared_candidates(state: AccessState, entries: Collection[Entry]) -> set[Grant]:
    """Return the grants that no entry means, except for ownership and built-in grants."""
    extra = state.held.difference(state.built_in, *(each.expand(state.inventory) for each in entries))
    revocable = {each for each in extra if each.privilege != "OWNERSHIP"}
    return revocable - GrantIndex(revocable).meant_by(entries, state.inventory) if revocable else revocable


def unclaimed(candidates: Iterable[Grant], overlaps: Iterable[Overlap], state: AccessState) -> set[Grant]:
    """Return the grants that no claim names, in whatever state. One that is being removed revokes them itself."""
    remaining = {each for each in candidates if not _is_imported(each, state)}
    for other in overlaps:
        remaining = {each for each in remaining if not _names_grant(other, each, state, through_future=True)}
    return remaining


def _is_imported(grant: Grant, state: AccessState) -> bool:
    """Return True for the rows that IMPORTED PRIVILEGES adds on the objects and roles in a shared database."""
    if grant.type == "DATABASE" or not state.is_shared(grant):
        return False
    return not grant.is_membership or state.find(Grant("IMPORTED PRIVILEGES", "DATABASE", grant.parts[:1])) is not None


# --- Statements ---


@dataclass(frozen=True, slots=True)
class Change:
    """One statement, and the grants that it makes or revokes. Statements of one `phase` may run concurrently."""

    action: Action
    grants: tuple[Grant, ...]
    statement: Sql
    phase: int
    on_all: bool = False


OnAll = Callable[[str, Parts, Sequence[Grant]], bool]
"""Returns True if ON ALL may replace the statements for these grants, given the object type and the schema."""


def _never(_type: str, _schema: Parts, _grants: Sequence[Grant]) -> bool:
    return False


def plan_changes(
    action: Action,
    state: AccessState,
    grants: Iterable[Grant],
    *,
    on_all: OnAll = _never,
    singly: Collection[Grant] = (),
    spelled: Mapping[str, str] | None = None,
    cascade: bool = False,
) -> list[Change]:
    """Return the statements for some grants, in order. Future grants come first, so that no new object is missed.

    Args:
        singly: Grants that get a statement of their own, because a combined one has failed.
        spelled: The privilege in SQL for each name that SHOW GRANTS lists.
    """
    by_object: dict[Grant, list[Grant]] = {}
    for grant in sorted(grants, key=_order):
        separate = grant in singly or grant.is_membership
        by_object.setdefault(grant if separate else grant._replace(privilege=""), []).append(grant)
    by_schema: dict[tuple[object, ...], list[list[Grant]]] = {}
    for key, group in by_object.items():
        in_schema = len(key.parts) > 2 and not key.privilege and SECURABLES[key.type].supports_all
        privileges = tuple(each.privilege for each in group)
        by_schema.setdefault((key.type, key.parts[:2], privileges) if in_schema else (key,), []).append(group)

    def change(group: Sequence[Grant], securable: bindings.BindingPart | None = None) -> Change:
        first = group[0]
        phase = len(first.parts) if first.future else 3
        if first.is_membership:
            force = cascade and not (first.privilege == MEMBER and first.type == "USER")
            return Change(action, (first,), action.build(first.binding(role_part(state.role)), cascade=force), phase)
        names = dict.fromkeys((spelled or {}).get(each.privilege, each.privilege) for each in group)
        if action is Action.REVOKE and first.type == "DATABASE" and state.is_shared(first):
            names = dict.fromkeys(["IMPORTED PRIVILEGES"])
        statement = _build(action, names, securable or first.securable, state.role, cascade=cascade)
        return Change(action, tuple(group), statement, phase, securable is not None)

    changes = []
    for groups in by_schema.values():
        together, first = [grant for group in groups for grant in group], groups[0][0]
        if len(groups) > 1 and on_all(first.type, first.parts[:2], together):
            schema = bindings.object_part("SCHEMA", *first.parts[:2])
            changes.append(change(together, bindings.all_in(SECURABLES[first.type].plural, schema)))
        else:
            changes += map(change, groups)
    return sorted(changes, key=lambda each: each.phase)


def _order(grant: Grant) -> tuple[object, ...]:
    return len(grant.parts), grant.parts, grant.type, grant.arguments or (), grant.future, grant.privilege


def _build(
    action: Action, privileges: Iterable[str], securable: bindings.BindingPart, role: Parts, *, cascade: bool
) -> Sql:
    # The binding validates the keywords of each privilege, which may come from SHOW GRANTS.
    *others, last = (bindings.grant(each, securable, role_part(role)) for each in privileges)
    verb, _, rest = action.build(last, cascade=cascade).text.partition(" ")
    return sql.keywords(f"{verb} {''.join(f'{bindings.parse_grant(each).privilege}, ' for each in others)}{rest}")


def grant_on_all(entries: Iterable[Entry], state: AccessState) -> OnAll:
    """Allow ON ALL where entries mean the whole schema, and all of its objects or many of them lack the privileges."""
    selectors = [each for entry in entries for each in entry.selectors if each.is_pattern]

    def allows(object_type: str, schema: Parts, grants: Sequence[Grant]) -> bool:
        given = {name for each in selectors if each.selects_all(object_type, schema) for name in each.privileges}
        count = len({(each.parts, each.arguments) for each in grants})
        listed = sum(1 for _ in state.inventory.find(object_type, (*schema, WILDCARD)))
        return given.issuperset(each.privilege for each in grants) and (
            count > MAX_SINGLE_STATEMENTS or count == listed
        )

    return allows


def revoke_on_all(entry: Entry, revoked: Collection[Grant], state: AccessState) -> OnAll:
    """Allow ON ALL where an entry means the whole schema, and the role keeps the privileges on nothing in it."""
    kept = {
        (each.privilege, each.canonical.type, each.parts[:2]) for each in state.held - set(revoked) if each.parts[2:]
    }

    def allows(object_type: str, schema: Parts, grants: Sequence[Grant]) -> bool:
        whole = state.complete and any(each.selects_all(object_type, schema) for each in entry.selectors)
        return whole and kept.isdisjoint((each.privilege, each.canonical.type, schema) for each in grants)

    return allows


@dataclass(frozen=True, slots=True)
class Removal:
    """The removal of one entry.

    Attributes:
        revoked: The grants to revoke.
        left: The grants that each other claim takes over.
        awaited: Grants that the holder's spec still means, through entries that are not applied yet.
    """

    revoked: frozenset[Grant]
    left: Sequence[tuple[Overlap, set[Grant]]]
    awaited: frozenset[Grant]


def plan_removal(
    claim: ClaimSpec, entry: Entry, state: AccessState, overlaps: Sequence[Overlap], declared: Collection[Entry]
) -> Removal:
    """Decide about the grants of a removed entry. `declared` has the entries that its holder has now."""
    own = _own_grants(claim, entry, state).union(renamed_grants(claim, entry, state))
    return plan_release(own, state, overlaps, declared)


def plan_release(
    own: set[Grant], state: AccessState, overlaps: Sequence[Overlap], declared: Collection[Entry] = ()
) -> Removal:
    """Decide about some grants that an entry gives up."""
    left = [(other, grants) for other in overlaps if (grants := covered_by(other, own, state))]
    own = own.difference(*(grants for _, grants in left))
    # An entry with skipped matches is applied, and will not cover more than it does now.
    pending = set(declared).difference(each.entry for each in overlaps if each.skipped)
    awaited = GrantIndex(own).meant_by(pending, state.inventory)
    return Removal(frozenset(own - awaited), left, frozenset(awaited))


def plan_revokes(
    entry: Entry, grants: Collection[Grant], state: AccessState, *, singly: Collection[Grant] = (), force: bool
) -> list[Change]:
    """Return the statements that revoke some grants of a removed entry."""
    spelled = {shown: name for each in entry.selectors for shown, name in each.shown_privileges.items()}
    on_all = revoke_on_all(entry, grants, state)
    return plan_changes(Action.REVOKE, state, grants, on_all=on_all, singly=singly, spelled=spelled, cascade=force)


def offline_statements(entries: Collection[Entry]) -> Iterator[Sql]:
    """Yield the statements for entries in an account of which nothing is known. Other patterns yield none."""
    state = AccessState(next(iter(entries)).role)
    grants = {grant for each in entries for grant in each.expand(state.inventory)}
    yield from (each.statement for each in plan_changes(Action.GRANT, state, grants))
    for selector in dict.fromkeys(each for entry in entries for each in entry.selectors):
        for depth in selector.future_depths[:1]:
            if WILDCARD not in "".join(container := selector.parts[:depth]) and not selector.excluded:
                part = bindings.object_part("SCHEMA" if container[1:] else "DATABASE", *container)
                securable = bindings.all_in(SECURABLES[selector.type].plural, part)
                yield _build(Action.GRANT, selector.privileges, securable, state.role, cascade=False)


def format_grants(grants: Iterable[Grant]) -> str:
    """Return the first few grants for a message."""
    return format_names([str(each) for each in sorted(grants, key=_order)])
