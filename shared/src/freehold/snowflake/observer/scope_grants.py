"""Reads for grants on all objects: the container's objects, the grantee's grants and the claims that overlap."""

from __future__ import annotations

import math
from collections.abc import Awaitable, Callable, Hashable, Iterable, Mapping, MutableMapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial

from freehold.api.access import matches
from freehold.api.reasons import Blocked
from freehold.base import sql
from freehold.base.concurrency import run_concurrently
from freehold.base.identifiers import InvalidName, printed_forms, split
from freehold.base.identity import Binding, Identity, Name
from freehold.base.sql import Sql
from freehold.claims.model import ClaimSpec, OwnershipProof
from freehold.claims.renames import NameChange, renamed_baseline
from freehold.claims.store import ClaimLister
from freehold.snowflake.client.client import inherited_roles
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import (
    NOT_VISIBLE_NUMBERS,
    SnowflakeError,
    TruncatedResult,
    unrecognized_row_error,
)
from freehold.snowflake.client.reads.show_cache import SHOW_ROW_LIMIT
from freehold.snowflake.kinds.common.grant_rows import (
    is_granted_to,
    is_inherited,
    normalize_type,
    parse_shown_routine,
    show_grants_on,
    show_grants_to,
)
from freehold.snowflake.kinds.grants.access_entries import (
    Entry,
    Inventory,
    Selector,
    is_within,
    parse_entry,
)
from freehold.snowflake.kinds.grants.access_grants import MEMBER, Grant, parse_binding
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model.bulk_grants import BulkGrant, parse_bulk_grant, parse_scope
from freehold.snowflake.model.observation import (
    NO_TIMESTAMP,
    Observation,
    Row,
    UnrecognizedRow,
    has_grant_option,
    select_rows,
)
from freehold.snowflake.observer.observer import Observer
from freehold.snowflake.planner import scope_grants
from freehold.snowflake.planner.scope_grants import Action, Overlap, ScopeChange, ScopeState
from freehold.snowflake.planner.state import ReconcileInput
from freehold.snowflake.sql import bindings, privileges
from freehold.snowflake.sql.securables import SECURABLES

_SHOWN_TYPES = frozenset(name for each in SECURABLES.values() for name in (each.keyword, each.show_name) if name)

ObjectReads = MutableMapping[Hashable, Sequence[Row]]
"""Results of SHOW GRANTS ON, by object."""


@dataclass(frozen=True, slots=True)
class PartialRead:
    """The grants on only `done` of `total` objects have been read."""

    done: int
    total: int


async def list_objects(observer: Observer, scope: BulkGrant, not_before: float = math.inf) -> dict[Name, Row]:
    """Return the visible objects of the scope's type in its container. Rows read after `not_before` are acceptable.

    Raises:
        TruncatedResult: The objects cannot be listed completely.
        InvalidName: The full name of an object cannot be determined.
        SnowflakeError: Of class MISSING if the container is absent or invisible.
    """
    # These types fail beyond the row limit unless SHOW has a LIMIT. The others are cut silently.
    paginated = any(each.show.paginated and each.object_type == scope.type.keyword for each in KINDS.values())
    first = sql.sql("{show} LIMIT {rows}", show=scope.query(), rows=sql.number(SHOW_ROW_LIMIT))
    query = first if paginated else scope.query()
    objects: dict[Name, Row] = {}
    while True:
        try:
            rows, before = await observer.list_rows(query, not_before), len(objects)
        except SnowflakeError as error:
            # Snowflake's message does not name the container.
            if error.number in NOT_VISIBLE_NUMBERS:
                container = f"{'schema' if scope.container[1:] else 'database'} {sql.identifier(*scope.container)}"
                error.remedy = f"Create {container}, or grant role {observer.role} USAGE on it."
            raise
        objects |= {scope.parse_name(row): row for row in rows if row.get("is_builtin") != "Y"}
        if len(rows) < SHOW_ROW_LIMIT:
            return objects
        if scope.spans_schemas:
            break
        if not paginated or len(objects) == before:
            message = f"{scope.query()} reached its limit of {SHOW_ROW_LIMIT} rows. Grant on fewer objects at a time."
            raise TruncatedResult(message, error_class=ErrorClass.TERMINAL)
        query = sql.sql("{first} FROM {last}", first=first, last=sql.literal(str(rows[-1]["name"])))
    # Rows are sorted by name only within a schema.
    schemas = await list_objects(observer, replace(scope, type=SECURABLES["SCHEMA"]), not_before)
    reads = [partial(list_objects, observer, replace(scope, container=each.parts), not_before) for each in schemas]
    return {name: row for each in await run_concurrently(reads) for name, row in each.items()}


async def list_grants(
    observer: Observer, scope: BulkGrant, objects: Mapping[Name, Row], not_before: float = math.inf, max_age: float = 0
) -> ScopeState | None:
    """Read the grants from the grantee's listing. Return None if it is cut or has a row that is not recognized."""
    rows = await observer.list_rows(show_grants_to(scope.grantee), not_before, max_age)
    if len(rows) == SHOW_ROW_LIMIT:
        return None
    types = {scope.type.keyword, scope.type.show_name}
    # Some types are listed under the name of a more general one, as an Iceberg table is under TABLE.
    general_type, _ = bindings.object_part(scope.type.keyword, *scope.container)
    prefixes = tuple(f"{each}." for each in printed_forms(*scope.container))
    known = {} if scope.is_on_routines else {form: each for each in objects for form in printed_forms(*each.parts)}
    grants: dict[Name, list[Row]] = {}
    for row in rows:
        # An inherited grant has no object name, and can only be revoked on its container.
        if is_inherited(row):
            continue
        shown, shown_type = str(row["name"] or ""), normalize_type(row["granted_on"])
        if shown in known and shown_type not in _SHOWN_TYPES:
            return None
        is_of_type = shown_type in types or (shown_type == general_type and shown in known)
        if not is_of_type or (shown and not shown.startswith(prefixes)):
            continue
        if not (shown and row["privilege"]) or (name := known.get(shown) or _parse_shown_name(scope, shown)) is None:
            return None
        if scope.contains(name.parts):
            grants.setdefault(name, []).append(row)
    return ScopeState(objects, grants)


def _parse_shown_name(scope: BulkGrant, shown: str) -> Name | None:
    """Parse a name from SHOW GRANTS, or return None."""
    try:
        return parse_shown_routine(shown) if scope.is_on_routines else Name(split(shown))
    except InvalidName:
        return None


async def observe_scope(
    observer: Observer,
    scope: BulkGrant,
    *,
    not_before: float = math.inf,
    reads: ObjectReads | None = None,
    proceed: Callable[[], bool] = lambda: True,
) -> ScopeState | PartialRead:
    """Observe the objects in a scope and the grantee's grants on them. Raises as `list_objects` does.

    If the grantee's listing is unusable, each object is read while `proceed` returns True. `reads` keeps these results
    for the next call.
    """
    objects = await list_objects(observer, scope, not_before)
    if state := await list_grants(observer, scope, objects, not_before):
        return state
    results, state = {} if reads is None else reads, ScopeState(objects)
    keys = [(name, state.created_on(name)) for name in objects if name.parts[1] != "INFORMATION_SCHEMA"]

    async def read(name: Name, created_on: datetime) -> None:
        query = show_grants_on((scope.type.keyword, name))
        try:
            rows = await observer.query(query)
        except SnowflakeError as error:
            # Only an object that was dropped since the listing is known to have no grants.
            if error.number not in NOT_VISIBLE_NUMBERS or await _find_object(observer, scope, name):
                raise
            rows = ()
        try:
            results[name, created_on] = select_rows(
                rows, lambda row: is_granted_to(scope.grantee, row) and bool(row["privilege"])
            )
        except UnrecognizedRow as error:
            raise unrecognized_row_error(query, error) from error

    await run_concurrently([partial(read, *key) for key in keys if key not in results], proceed)
    if (done := sum(key in results for key in keys)) < len(keys):
        return PartialRead(done, len(keys))
    return ScopeState(objects, {key[0]: results[key] for key in keys})


async def observe_whole_scope(observer: Observer, scope: BulkGrant, not_before: float = math.inf) -> ScopeState:
    """Like `observe_scope`, but read all objects at once. A container that the role cannot see has none."""
    try:
        state = await observe_scope(observer, scope, not_before=not_before)
    except SnowflakeError as error:
        if error.error_class is not ErrorClass.MISSING:
            raise
        return ScopeState()
    if isinstance(state, PartialRead):
        raise TypeError(f"unexpected {state} without a limit")
    return state


async def _find_object(observer: Observer, scope: BulkGrant, name: Name) -> Row | None:
    """Return the row of a visible object that the grant applies to, or None."""
    narrow = replace(scope, container=name.parts[:-1])
    try:
        rows = await observer.query(narrow.query(like=name.parts[-1]))
    except SnowflakeError as error:
        if error.number not in NOT_VISIBLE_NUMBERS:
            raise
        return None
    candidates = (row for row in rows if narrow.applies_to(row))
    return next((row for row in candidates if narrow.parse_name(row) == name), None)


async def read_overlaps(store: ClaimLister, identity: Identity) -> list[Overlap]:
    """Read live the other claims, with their holders, whose names overlap with a grant.

    Claims on single objects are included only for a grant on all objects, and for the entry of a RoleAccess.
    """
    return await with_renamed_baselines(store, partial(_read_overlaps, store, identity))


async def with_renamed_baselines(store: ClaimLister, read: Callable[[], Awaitable[list[Overlap]]]) -> list[Overlap]:
    """Return the result of `read`, with `Overlap.renamed_baseline`."""
    overlaps = await read()
    if not any(each.claim.spec.baseline for each in overlaps):
        return overlaps
    # A pointer is deleted only after the baselines have followed it, so these are read again afterwards.
    pointers = [change for each in await store.list_pointers() if (change := NameChange.of(each.spec))]
    return [replace(each, renamed_baseline=renamed_baseline(each.claim.spec, pointers)) for each in await read()]


async def read_covering(store: ClaimLister, claim: ClaimSpec) -> list[Overlap]:
    """Like `read_overlaps`, and mark the inactive claims. They limit what `claim` leaves in place."""
    return [
        replace(each, inactive=True)
        if each.holder and each.holder.namespace != claim.holder.namespace and scope_grants.is_inactive(each.holder)
        else each
        for each in await read_overlaps(store, claim.identity.identity)
    ]


async def _read_overlaps(store: ClaimLister, identity: Identity) -> list[Overlap]:
    on_all, entry, overlaps = parse_scope(identity.name), parse_entry(identity.name), []
    scope = on_all or parse_bulk_grant(identity.name, "FUTURE")
    parsed = parse_binding(identity.name) if isinstance(identity.name, Binding) else None
    asked = Grant(on_all.privilege, on_all.type.keyword, on_all.container) if on_all else parsed and parsed[1]
    for claim in await store.list_by_grantee(identity, bulk_only=not (on_all or entry)):
        other = Overlap(claim, asked=asked)
        bulk = other.scope or other.future
        if entry:
            overlapping = _may_overlap(entry, other)
        elif other.entry:
            overlapping = (
                asked is not None
                and not is_within(asked.parts, other.skipped)
                and _may_give(other.entry, asked, on_all=on_all is not None)
            )
        elif scope:
            overlapping = scope.overlaps(bulk) if bulk else scope.covers(other.binding)
        else:
            overlapping = bulk is not None and bulk.covers(identity.name)
        if overlapping and claim.name != identity.hash:
            overlaps.append(other)
    holders = {each.claim.spec.holder.resource_key for each in overlaps}
    reads = [partial(store.get, KINDS[each.kind].resource.path, each.namespace, each.name) for each in holders]
    resources = dict(zip(holders, await run_concurrently(reads), strict=True))
    return [replace(each, holder=resources[each.claim.spec.holder.resource_key]) for each in overlaps]


def _may_give(entry: Entry, grant: Grant, *, on_all: bool = False) -> bool:
    """Return True if an entry may mean a grant of its grantee. With `on_all`, the grant names a container."""
    if MEMBER in entry.privileges:
        return grant.is_membership and grant.parts == entry.role
    if not on_all:
        return any(each.may_include(grant) for each in entry.selectors)
    return any(
        grant.privilege in each.privileges and matches(each.parts[0], grant.parts[0]) for each in entry.selectors
    )


def gives_to_new_objects(other: Overlap, entry: Entry) -> bool:
    """Return True if a claim is a future grant that can make a grant that an entry means."""
    if (future := other.future) is None:
        return False
    return any(
        future.privilege in each.privileges and all(map(matches, each.parts, future.container))
        for each in entry.selectors
        if each.type == future.type.keyword
    )


def _may_overlap(entry: Entry, other: Overlap) -> bool:
    """Return True if an entry and another claim of its grantee may mean the same grant."""
    if other.entry:
        return entry.may_overlap(other.entry)
    if gives_to_new_objects(other, entry):
        return True
    if bulk := other.scope:
        grant = Grant(bulk.privilege, bulk.type.keyword, bulk.container)
    elif parsed := parse_binding(other.binding):
        grant = parsed[1]
    else:
        return False
    if entry.renamable_depths:
        # An object that the entry has granted on can have any name by now.
        return any(grant.privilege in each.shown_privileges for each in entry.selectors)
    return _may_give(entry, grant, on_all=bulk is not None)


async def read_for_removal(store: ClaimLister, observer: Observer, claim: ClaimSpec) -> list[Overlap]:
    """Like `read_covering`, and add what the roles of other namespaces may grant on.

    A claim needs no GRANT for a privilege that already exists. A namespace could otherwise keep any grant by declaring
    it.
    """
    overlaps = []
    for each in await read_covering(store, claim):
        proof, is_foreign = each.claim.spec.ownership, each.claim.spec.holder.namespace != claim.holder.namespace
        # A future grant can only cover the same future grant of an entry.
        may_cover = each.covers or (each.declared and parse_entry(claim.identity.identity.name) is not None)
        role = proof.role if proof and is_foreign and may_cover and proof.role != observer.role else None
        overlaps.append(replace(each, grantable=await _read_grantable(observer, role, each)) if role else each)
    return overlaps


async def _read_grantable(observer: Observer, role: str, other: Overlap) -> frozenset[str] | None:
    """Return the value of `Overlap.grantable` for a role, including what it inherits."""
    if entry := other.entry:
        shown = ["USAGE"] if MEMBER in entry.privileges else [n for e in entry.selectors for n in e.shown_privileges]
        database = (entry.parts or entry.role)[0]
    else:
        parsed = parse_binding(other.binding)
        privilege = parsed[1].privilege if parsed else bindings.parse_grant(other.binding).privilege
        shown, database = list(privileges.show_grants_names(privilege)), other.binding.names[0][1].parts[0]
    roles, names = list(dict.fromkeys([Name((role,)), Name(("PUBLIC",))])), set()
    # The list grows as inherited roles are found.
    for each in roles:
        try:
            rows = await observer.query(
                show_grants_to(("TO ROLE" if len(each.parts) == 1 else "TO DATABASE ROLE", each))
            )
            inherited = [Name((name,)) for name in inherited_roles(rows)]
            inherited += [Name(split(str(row["name"]))) for row in rows if _is_database_role_in(database, row)]
        except InvalidName:
            return None
        except SnowflakeError as error:
            if error.error_class is not ErrorClass.MISSING and error.number not in NOT_VISIBLE_NUMBERS:
                raise
            return None
        if len(rows) == SHOW_ROW_LIMIT or any(row["privilege"] == "MANAGE GRANTS" for row in rows):
            return None
        roles += set(inherited).difference(roles)
        names |= {
            str(row["name"])
            for row in rows
            if row["privilege"] == "OWNERSHIP" or (row["privilege"] in shown and has_grant_option(row))
        }
    return frozenset(names)


def _is_database_role_in(database: str, row: Row) -> bool:
    prefixes = tuple(f"{each}." for each in printed_forms(database))
    is_role = normalize_type(row["granted_on"]) == "DATABASE ROLE" and row["privilege"] == "USAGE"
    return is_role and str(row["name"]).startswith(prefixes)


async def _containing(
    observer: Observer, binding: Binding, overlaps: Iterable[Overlap]
) -> tuple[list[Overlap], ScopeState]:
    """Return the overlaps that apply to the object of a single grant, and that object. Names do not show its type."""
    found: list[Overlap] = []
    objects: dict[Name, Row] = {}
    name = binding.names[0][1]
    for each in overlaps:
        if (entry := each.entry) and (asked := each.asked):
            for selector in (e for e in entry.selectors if MEMBER in e.privileges or e.may_include(asked)):
                row: Row | None = {}
                if selector.is_pattern and name.parts[2:]:
                    bulk = BulkGrant(asked.privilege, SECURABLES[selector.type], name.parts[:-1], ())
                    row, asked = await _find_object(observer, bulk, name), asked._replace(type=selector.type)
                elif selector.parent_of and not await _has_selected_schema(observer, selector.parent_of, name):
                    row = None
                if row is not None:
                    found.append(replace(each, asked=asked))
                    objects[name] = row or objects.get(name, row)
                    break
            continue
        other = (each.scope or each.future) if bindings.is_grant_in_database(binding) else None
        if other and (row := await _find_object(observer, other, name)):
            found.append(each)
            objects[name] = row
    return found, ScopeState(objects)


async def _has_selected_schema(observer: Observer, schemas: Selector, database: Name) -> bool:
    """Return False if a database is not visible, or if a pattern matches none of its schemas."""
    try:
        listed = await list_objects(observer, BulkGrant("", SECURABLES["SCHEMA"], database.parts, ()))
    except SnowflakeError as error:
        if error.number not in NOT_VISIBLE_NUMBERS:
            raise
        return False
    return schemas.may_select_in(database.parts, Inventory({"SCHEMA": listed.keys()}))


def can_overlap(binding: Binding) -> bool:
    """Return True for a role, a future grant or a grant on one object, which claims with other names can give too."""
    parsed = parse_binding(binding)
    return (parsed is not None and bool(parsed[1].parts) and parsed[0][0] != "SHARE") or bindings.is_grant_in_database(
        binding
    )


async def with_overlaps(
    store: ClaimLister, observer: Observer, subject: ReconcileInput, observed: object
) -> ReconcileInput:
    """Add to the input of an existing single grant what scope grants, future grants and entries give to its grantee."""
    claim, binding = subject.claim, subject.target.binding
    if not (claim and binding and isinstance(observed, Observation) and can_overlap(binding)):
        return subject
    wanted = scope_grants.wants_grant_option(subject.spec)
    turns_option_off = wanted is False or (wanted is None and scope_grants.GRANT_OPTION_FIELD in subject.tracked)
    loses_option = turns_option_off and has_grant_option(observed.row)
    if claim.ownership and not loses_option:
        return subject
    overlaps, state = await _containing(observer, binding, await read_covering(store, claim))
    if loses_option and scope_grants.covered(state.objects, overlaps, state, grant_option=True):
        subject = replace(subject, spec=subject.spec.model_copy(update={"with_grant_option": True}))
    return replace(subject, granted_by_overlap=any(each.given(state.objects, state) for each in overlaps))


@dataclass(frozen=True, slots=True)
class KeptGrant:
    """A removed grant on the object `name` that `overlaps` cover. `statements` revoke a grant option that they lack."""

    name: Name
    overlaps: Sequence[Overlap]
    statements: Sequence[Sql]


async def find_kept_grant(
    observer: Observer, binding: Binding, overlaps: Iterable[Overlap], *, force: bool
) -> KeptGrant | None:
    """Return what remains of a removed single grant, or None if no other claim covers it."""
    name = binding.names[0][1]
    candidates = (each for each in overlaps if each.covers and each.may_grant(name))
    covering, state = await _containing(observer, binding, candidates)
    if not (covering := [each for each in covering if each.reaches(name, state)]):
        return None
    observed = None if any(each.grant_option for each in covering) else await observer.observe("shallow")
    excess = observed is not None and has_grant_option(observed.row)
    statements = [Action.REVOKE_OPTION.build(binding, cascade=force)] if excess else []
    return KeptGrant(next(iter(state.objects)), covering, statements)


async def first_claim(
    store: ClaimLister,
    observer: Observer,
    subject: ReconcileInput,
    scope: BulkGrant,
    state: ScopeState,
    earlier: Sequence[Overlap] = (),
) -> ClaimSpec | Blocked:
    """Return the claim of a scope grant with the proof of ownership and the baseline, or the reason there is none.

    The claims are read after `state`, so they include all that gave a grant in it. Those that were released in the
    meantime are in `earlier`.
    """
    claim, binding = _claimed_grant(subject)
    overlaps = [*earlier, *await read_overlaps(store, claim.identity.identity)] if state.held(scope) else []
    baseline = scope_grants.find_baseline(scope, state, overlaps)
    may_adopt = subject.spec.management_policies.adoption_policy == "adopt" or subject.takeover is not None
    adopts = bool(baseline) and may_adopt
    if not adopts and (blocked := scope_grants.check_baseline(binding, baseline)):
        return blocked
    proof = OwnershipProof(
        origin="adopted" if adopts else "created",
        created_on=NO_TIMESTAMP,
        role=observer.role,
        time=await observer.now(),
        provider=observer.settings.provider,
    )
    return claim.model_copy(update={"ownership": proof, "baseline": None if adopts else baseline or None})


@dataclass(frozen=True, slots=True)
class ScopePlan:
    """The claim to record for a scope grant, and the changes that follow."""

    claim: ClaimSpec
    changes: Sequence[ScopeChange]

    @property
    def statements(self) -> list[Sql]:
        return [statement for each in self.changes for statement in each.statements]


async def dry_run(
    store: ClaimLister, observer: Observer, subject: ReconcileInput, scope: BulkGrant, state: ScopeState
) -> ScopePlan | Blocked:
    """Plan the next step of a scope grant. Other claims are read only for a baseline or to revoke a grant option."""
    claim, binding = _claimed_grant(subject)
    if claim.ownership is None:
        first = await first_claim(store, observer, subject, scope, state)
        if isinstance(first, Blocked):
            return first
        claim = first
    unlisted = scope_grants.unlisted_baseline(scope, state, claim)
    invisible = () if unlisted and await observer.can_see_all() else unlisted
    claim = scope_grants.update_baseline(scope, state, claim, subject.spec, invisible)
    excess = scope_grants.excess_grant_options(scope, state, claim, subject.spec)
    overlaps = await read_covering(store, claim) if excess else []
    return ScopePlan(claim, scope_grants.plan_grant(binding, scope, state, claim, subject.spec, overlaps))


async def plan_removal(
    store: ClaimLister, observer: Observer, subject: ReconcileInput, *, force: bool
) -> Sequence[Sql] | None:
    """Return the statements that remove a scope grant or a covered single grant. Return None for any other claim."""
    if subject.target.binding is None:
        return None
    claim, binding = _claimed_grant(subject)
    if scope := parse_scope(binding):
        overlaps, state = await read_for_removal(store, observer, claim), await observe_whole_scope(observer, scope)
        return ScopePlan(
            claim, scope_grants.plan_revoke(binding, scope, state, claim, overlaps, force=force)
        ).statements
    if not can_overlap(binding):
        return None
    kept = await find_kept_grant(observer, binding, await read_for_removal(store, observer, claim), force=force)
    return kept.statements if kept else None


def _claimed_grant(subject: ReconcileInput) -> tuple[ClaimSpec, Binding]:
    if subject.claim is None or subject.target.binding is None:
        raise TypeError(f"{subject} is not a claimed grant")
    return subject.claim, subject.target.binding
