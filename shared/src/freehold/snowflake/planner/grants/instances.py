"""The creation times by which a rule follows its grantee and objects, whatever their names are.

The rule SELECT ON ALL TABLES IN SCHEMA D.S TO ROLE R names R and D.S *exactly* (D.S is its `prefix`), and each table is
a *match*.

Snowflake keeps the grants and the `created_on` of an object through RENAME, SWAP, DROP and UNDROP. The record in a
rule's claim therefore has times by the name under which the rule selected their objects. The matches of a pattern in
one schema share the pattern as their name. An object with such a time is selected as if it still had that name.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import NamedTuple
from weakref import WeakKeyDictionary

from freehold.base.identity import Binding, Name
from freehold.snowflake.grants.entries import Parts, Selector, is_within
from freehold.snowflake.grants.grant import CONTAINER_TYPES, Grantee
from freehold.snowflake.planner.grants.clones import named_clones, precedes_clone
from freehold.snowflake.planner.grants.listings import Instance, Objects, TypedName, milliseconds, parse_typed_name
from freehold.snowflake.planner.grants.rule import GrantRule
from freehold.snowflake.sql.securables import LISTED_TYPES
from freehold.snowflake.sql.unknown_types import is_unknown_type

MAX_RECORD_BYTES = 256 * 1024
"""Limit on the names and times in one claim. Every controller caches all claims, and etcd accepts 1.5 MiB."""

FOLLOWED_TYPES = frozenset(LISTED_TYPES) - {"SHARE"}
"""The types that have a listing and a recorded time. A share cannot be renamed, and an unknown type has no listing."""

_TIME_BYTES = 14
_MAX_OBJECT_BYTES = 4096
_SWAPPABLE_TYPES = ("SCHEMA", "TABLE")
"""The types of the objects inside a clone that SWAP WITH can exchange."""


# --- The record ---


class Recorded(NamedTuple):
    """One object in a record: its type, the name or pattern under which it was selected, and its creation time."""

    type: str
    name: Name
    time: int

    @property
    def instance(self) -> Instance:
        """The type and the creation time, which identify the object under any name."""
        return self.type, self.time


def parse_record(created_on: Mapping[str, str] | None) -> list[Recorded]:
    """Return the objects in a `GrantRecord.created_on`, such as two for `{'TABLE "D"."S"."*"': "30000 10000"}`."""
    recorded: list[Recorded] = []
    for key, times in (created_on or {}).items():
        object_type, name = parse_typed_name(key)
        recorded += [Recorded(object_type, name, int(time)) for time in times.split()]
    return recorded


def recorded_types(rule: GrantRule) -> set[str]:
    """Return the types of the objects in the record of a rule."""
    typed_names = [parse_typed_name(key) for key in rule.record.created_on or ()]
    return {object_type for object_type, _ in typed_names}


def format_record(rule: GrantRule, objects: Iterable[Recorded]) -> dict[str, str] | None:
    """Return the `GrantRecord.created_on` with as many objects as fit, or None if there are none.

    Exact names come first, then containers, then the newest objects.
    """

    def priority(recorded: Recorded) -> tuple[bool, int, int]:
        return not is_exact(rule, recorded), len(recorded.name.parts), -recorded.time

    times_by_key = defaultdict[TypedName, list[int]](list)
    size = 0
    for object_type, name, time in sorted(set(objects), key=priority):
        size += _TIME_BYTES
        if (object_type, name) not in times_by_key:
            size += len(f"{object_type} {name}".encode())
        if size > MAX_RECORD_BYTES:
            break
        times_by_key[object_type, name].append(time)
    return {str(Binding(key)): " ".join(map(str, times)) for key, times in times_by_key.items()} or None


def count_recorded(rule: GrantRule) -> int:
    """Return about the number of objects in the record of a rule, without parsing it."""
    return sum(map(len, (rule.record.created_on or {}).values())) // _TIME_BYTES


def is_full(created_on: Mapping[str, str] | None) -> bool:
    """Return True if a record may have had no room for some objects."""
    size = sum(len(key.encode()) + len(times) + 1 for key, times in (created_on or {}).items())
    return size > MAX_RECORD_BYTES - _MAX_OBJECT_BYTES


def is_grantee(rule: GrantRule, recorded: Recorded) -> bool:
    """Return True if a recorded object is the rule's grantee, or had the grantee's name earlier."""
    return (recorded.type, recorded.name.parts) == rule.grantee


def is_exact(rule: GrantRule, recorded: Recorded) -> bool:
    """Return True if the rule names a recorded object exactly, and False if a pattern has matched it."""
    parts = recorded.name.parts
    return rule.prefix[: len(parts)] == parts or is_grantee(rule, recorded)


def awaits_undrop(rule: GrantRule, recorded: Recorded) -> bool:
    """Return True if the claim of a removed rule must stay while UNDROP can restore an object with its grants.

    It does not stay for a match of a pattern, because the role reports a restored grant as undeclared. A share has no
    such report.
    """
    return is_exact(rule, recorded) or rule.grantee.type == "SHARE"


# --- The objects to record ---


def exact_names(rule: GrantRule, objects: Objects) -> set[TypedName]:
    """Return the types and names of the grantee and of the objects that the rule names exactly.

    The container is added for an object whose time is not unique, as in a clone, and stands in for it. An
    object of an unknown type has no listing, so its database and schema stand in for it.
    """
    pending = [_ExactName(rule.grantee.type, rule.grantee.parts)]
    pending += [_exact_name(selector) for selector in rule.selectors]
    found = set[TypedName]()
    while pending:
        object_type, parts, arguments = pending.pop()
        if is_unknown_type(object_type):
            pending += [_ExactName(CONTAINER_TYPES[depth], parts[:depth]) for depth in range(1, len(parts))]
        if object_type not in FOLLOWED_TYPES:
            continue
        name = Name(parts, arguments)
        found.add((object_type, name))
        listing = objects.listing_of(object_type, parts)
        has_shared_time = name in listing and name not in listing.unique_times
        # A database role is found through its database, because no grant shows where a grantee has gone.
        if object_type == "DATABASE ROLE" or has_shared_time:
            container = parts[:-1]
            pending.append(_ExactName(CONTAINER_TYPES[len(container)], container))
    return found


class _ExactName(NamedTuple):
    """An object or the account. `Name` cannot represent the account, which has no parts."""

    type: str
    parts: Parts
    arguments: tuple[str, ...] | None = None


def _exact_name(selector: Selector) -> _ExactName:
    """Return the object that a selector names, or else the container of its pattern or future grant."""
    if selector.is_pattern or selector.on_container:
        return _ExactName(CONTAINER_TYPES[len(selector.prefix)], selector.prefix)
    return _ExactName(selector.type, selector.parts, selector.arguments)


def matching_containers(selector: Selector, objects: Objects) -> Iterator[TypedName]:
    """Yield the databases and schemas that the wildcards of a pattern match on the way to its objects."""
    for depth in range(len(selector.prefix) + 1, len(selector.parts)):
        for parts in selector.find_containers(objects.inventory, depth):
            yield CONTAINER_TYPES[depth], Name(parts)


def lacks_schema(rule: GrantRule, object_type: str, name: Name, objects: Objects) -> bool:
    """Return True for a database that a pattern of schemas matches by name, but that has no matching schema.

    Read access to the schemas `*.SALES` implies USAGE on their databases, but not on a database without a SALES.
    """
    if object_type != "DATABASE":
        return False
    schema_selectors = (selector.parent_of for selector in rule.selectors if selector.parent_of)
    return any(not schemas.may_select_in(name.parts, objects.inventory) for schemas in schema_selectors)


def match_item(rule: GrantRule, selector: Selector, object_type: str, name: Name, time: int) -> Recorded:
    """Return a match of a pattern in the form in which the rule records it."""
    return Recorded(object_type, Name(_recorded_parts(rule, selector, name)), time)


def _recorded_parts(rule: GrantRule, selector: Selector, name: Name) -> Parts:
    """Return the name under which a match is recorded: `D.S.*` for table `D.S.A` and the pattern `D.*.*`.

    The container has the name that it has in the rule, even if it was renamed since. The last part of an object in a
    schema is that of the pattern, so that thousands of tables share one key. A rule that leaves out a table by its
    exact name records the full names, to tell a replaced table from a new one (`except_names.py`).
    """
    depth = len(selector.prefix)
    parts = (*rule.prefix[:depth], *name.parts[depth:])
    if _is_in_schema(parts) and not rule.has_exact_object_exception:
        return (*parts[:2], selector.parts[2])
    return parts


def _is_in_schema(parts: Parts) -> bool:
    return len(parts) > 2


# --- Finding the recorded objects ---


@dataclass
class Trace:
    """The places at which the listings show the recorded objects of a rule.

    Attributes:
        grantees: The grantee, and those that had its name earlier, under their current names.
        selectors: The rule's selectors, and those for the exactly named objects that now have other names.
        departed: The selectors for the matches that now have other names.
        found: The current name of each recorded object that is listed.
        renamed: The exactly named objects and grantees that now have other names.
        left: The matches that now have other names.
        missing: The recorded objects that are not where they were, and not in another listing.
        unknown: The recorded objects that are not found, but may be in a listing that is not complete.
        swapped: The copies in a clone whose names older objects have taken, each as the type and that name.
    """

    grantees: list[Grantee]
    selectors: list[Selector]
    departed: list[Selector] = field(default_factory=list)
    found: dict[Recorded, Name] = field(default_factory=dict)
    renamed: dict[Recorded, Name] = field(default_factory=dict)
    left: dict[Recorded, Name] = field(default_factory=dict)
    missing: list[Recorded] = field(default_factory=list)
    unknown: list[Recorded] = field(default_factory=list)
    swapped: set[TypedName] = field(default_factory=set)

    @property
    def to_search(self) -> set[str]:
        """The types of the missing objects that may have moved to a container which is not listed."""
        missing_types = {missing.type for missing in self.missing if len(missing.name.parts) > 1}
        return missing_types | {object_type for object_type, _ in self.swapped}


_TRACES = WeakKeyDictionary[Objects, dict[GrantRule, Trace]]()
"""The cache of `trace_rule`. Each step of a plan needs the traces, and a pattern can have thousands of matches."""


def trace_rule(rule: GrantRule, objects: Objects) -> Trace:
    """Return the places at which the listings show the recorded objects of a rule.

    The result is shared between calls, and must not be changed.
    """
    traces = _TRACES.setdefault(objects, {})
    if rule not in traces:
        traces[rule] = _build_trace(rule, objects)
    return traces[rule]


def _build_trace(rule: GrantRule, objects: Objects) -> Trace:
    """Look for each recorded object by its creation time, and add selectors for those that have other names now.

    A rule whose grants are revoked starts without selectors. It selects a dropped table that UNDROP has restored, but
    not a new table of the same name.
    """
    trace = Trace(grantees=[rule.grantee], selectors=[] if rule.record.revoked else list(rule.selectors))
    matches = []
    for recorded in parse_record(rule.record.created_on):
        if is_exact(rule, recorded):
            _follow_exact(rule, recorded, objects, trace)
        else:
            matches.append(recorded)
    # Matches come second, because a table in a renamed schema has not left the pattern that follows the schema.
    for recorded in matches:
        _follow_match(rule, recorded, objects, trace)
    if named_clones(rule) and not rule.record.revoked:
        _follow_swapped_copies(rule, objects, trace)
    return trace


def _follow_exact(rule: GrantRule, recorded: Recorded, objects: Objects, trace: Trace) -> None:
    """Extend the trace to the current name of the grantee or of an exactly named object.

    If table D.S.A is moved to D.X.A by hand, the rule on D.S.A also selects the grant on D.X.A.
    """
    name = _locate(recorded, objects, trace)
    if name is None:
        return
    if name != recorded.name:
        trace.renamed[recorded] = name
    elif not rule.record.revoked:
        # The rule's own selectors cover the name.
        return
    grantee = rule.grantee
    if is_grantee(rule, recorded):
        grantee = Grantee(grantee.type, name.parts)
    else:
        trace.selectors += moved_selectors(rule, recorded, name)
    is_database_of_grantee = (
        grantee.type == "DATABASE ROLE" and recorded.type == "DATABASE" and recorded.name.parts == grantee.parts[:1]
    )
    if is_database_of_grantee:
        grantee = Grantee(grantee.type, (*name.parts, grantee.parts[1]))
    if grantee not in trace.grantees:
        trace.grantees.append(grantee)


def _follow_match(rule: GrantRule, recorded: Recorded, objects: Objects, trace: Trace) -> None:
    """Add a match to the trace as departed if it has left its pattern, such as a table moved to another schema."""
    name = _locate(recorded, objects, trace)
    if name is None:
        return
    if _is_in_place(rule, recorded, name, trace.selectors) and not lacks_schema(rule, recorded.type, name, objects):
        return
    trace.left[recorded] = name
    trace.departed += moved_selectors(rule, recorded, name)


def _locate(recorded: Recorded, objects: Objects, trace: Trace) -> Name | None:
    """Return the current name of a recorded object, or None. Add it to `found`, `missing` or `unknown` of the trace."""
    names = [name for name in objects.names_of(recorded.instance) if not _may_be_twin(recorded, name, objects)]
    if len(names) > 1:
        # The time was unique only in the listing of its own container.
        names = [name for name in names if name.parts[:-1] == recorded.name.parts[:-1]]
    if len(names) == 1:
        trace.found[recorded] = names[0]
        return names[0]
    is_old_place_listed = objects.listing_of(recorded.type, recorded.name.parts).complete
    if is_old_place_listed and recorded.type not in objects.incomplete_types:
        trace.missing.append(recorded)
    else:
        trace.unknown.append(recorded)
    return None


def _may_be_twin(recorded: Recorded, name: Name, objects: Objects) -> bool:
    """Return True if an object may have the time of a recorded one only because the same CLONE created both.

    After a database is cloned, the tables S.A and X.B in it can have the same time. If S.A is dropped, X.B must not be
    taken for it. The sign is that both the schema and the name differ, and that the schema has this time too.
    """
    if not _is_in_schema(name.parts):
        return False
    schema = name.parts[:2]
    if schema == recorded.name.parts[:2] or name.parts[2] == recorded.name.parts[2]:
        return False
    schema_created_on = objects.created_on("SCHEMA", Name(schema))
    return schema_created_on is not None and milliseconds(schema_created_on) == recorded.time


def _is_in_place(rule: GrantRule, recorded: Recorded, name: Name, selectors: Iterable[Selector]) -> bool:
    """Return True if a selector matches the current name of a match, and would record it under the same key.

    For the pattern `D.S.*`, a table that is renamed from A to B stays in place, unless B is an exception.
    """
    for selector in selectors:
        if not _fits_type(selector, recorded) or not selector.matches(name.parts):
            continue
        if _recorded_parts(rule, selector, name) != recorded.name.parts:
            continue
        is_exception = _is_in_schema(name.parts) and selector.leaves_out(name.parts)
        if not is_exception:
            return True
    return False


def _fits_type(selector: Selector, recorded: Recorded) -> bool:
    """Return True if a recorded object has the type of the selector's objects, or of one of their containers."""
    is_object_or_container = recorded.type == selector.type or recorded.type in CONTAINER_TYPES
    return is_object_or_container and len(recorded.name.parts) <= len(selector.parts)


def moved_selectors(rule: GrantRule, recorded: Recorded, new_name: Name) -> list[Selector]:
    """Return the selectors of the rule's grants on and in a recorded object, rewritten for its current name.

    If schema D.S is now D.X, the selector of the tables `D.S.*` becomes that of `D.X.*`.
    """
    old = recorded.name.parts
    is_former_database = recorded.type == "DATABASE" and len(rule.prefix) > 1 and rule.prefix[:1] != old
    if is_former_database:
        # The rule has followed its schema to another database. Access to the schema had implied a grant on this one.
        return [selector.moved(selector.parts, new_name) for selector in rule.selectors if selector.type == "DATABASE"]
    return [
        selector.moved(old, new_name)
        for selector in rule.selectors
        if _fits_type(selector, recorded) and selector.matches(old)
    ]


# --- Finding the copies that were swapped out of a clone ---


def _follow_swapped_copies(rule: GrantRule, objects: Objects, trace: Trace) -> None:
    """Extend the trace to the copies that a swap has taken out of a clone.

    The tables of a clone often share one creation time, so they are not recorded. If PREVIEW.S.A is swapped with its
    source PROD.S.A, the copy takes the rule's grants along. It is recognized as the only S.A outside the clone that has
    the time of a copy.
    """
    swapped = list(_find_swapped_in(rule, objects))
    if not swapped:
        return
    trace.swapped.update(swapped)
    clones = named_clones(rule)
    already_found = set(trace.found.values())
    copies_outside = _find_copies_outside(clones, objects)
    for object_type, name in swapped:
        copies = copies_outside.get((object_type, _name_inside_clone(name, clones)), [])
        if len(copies) != 1 or copies[0] in already_found:
            continue
        as_recorded = Recorded(object_type, name, time=0)
        selectors = moved_selectors(rule, as_recorded, copies[0])
        if is_exact(rule, as_recorded):
            trace.selectors += selectors
        else:
            trace.departed += selectors


def _find_swapped_in(rule: GrantRule, objects: Objects) -> Iterator[TypedName]:
    """Yield the schemas and tables of a rule that are older than their clone, although their container is not."""
    for object_type in _SWAPPABLE_TYPES:
        for name in objects.inventory.objects.get(object_type, ()):
            as_recorded = Recorded(object_type, name, time=0)
            is_granted_by_name = any(
                _fits_type(selector, as_recorded) and selector.matches(name.parts) and not selector.only_later
                for selector in rule.selectors
            )
            if not is_granted_by_name or not precedes_clone(rule, object_type, name, objects):
                continue
            container = name.parts[:-1]
            if not precedes_clone(rule, CONTAINER_TYPES[len(container)], Name(container), objects):
                yield object_type, name


def _find_copies_outside(clones: Mapping[Parts, datetime], objects: Objects) -> dict[tuple[str, Parts], list[Name]]:
    """Return the schemas and tables outside the clones that have the creation time of an object inside.

    They are grouped by their type and by the name that they would have inside a clone, such as S.A.
    """
    earliest_clone = min(clones.values())
    times_of_copies = set[int]()
    for listing in objects.listings.values():
        for name, created_on in listing.created.items():
            if is_within(name.parts, clones) and created_on >= earliest_clone:
                times_of_copies.add(milliseconds(created_on))
    copies = defaultdict[tuple[str, Parts], list[Name]](list)
    for object_type in _SWAPPABLE_TYPES:
        names = {name for time in times_of_copies for name in objects.names_of((object_type, time))}
        for name in names:
            if not is_within(name.parts, clones):
                copies[object_type, _name_inside_clone(name, clones)].append(name)
    return copies


def _name_inside_clone(name: Name, clones: Iterable[Parts]) -> Parts:
    """Return the parts that a copy shares with its source: S.A of D.S.A if a database is cloned, and at least A."""
    outermost_depth = min(len(clone) for clone in clones)
    return name.parts[min(outermost_depth, len(name.parts) - 1) :]


# --- Before Freehold moves an object ---


def would_lose(rule: GrantRule, object_type: str, old: Parts, new: Parts, created_on: datetime) -> bool:
    """Return True if a move takes a match out of a rule's pattern, and the rule has no time by which to find it.

    The rule could then never revoke its grant on the object. This happens if a future grant has reached a new object
    before the rule has recorded it, or if the time of a cloned object is not unique.
    """
    record = rule.record
    moving = Recorded(object_type, Name(old), milliseconds(created_on))
    if not record.created_on or is_exact(rule, moving):
        return False
    if any(recorded.instance == moving.instance for recorded in parse_record(record.created_on)):
        return False
    precedes_future_grant = _is_in_schema(old) and record.future_since is not None and created_on < record.future_since
    for selector in rule.selectors:
        if not _fits_type(selector, moving) or (selector.only_later and precedes_future_grant):
            continue
        if selector.matches(old) and (selector.leaves_out(new) or not selector.matches(new)):
            return True
    return False
