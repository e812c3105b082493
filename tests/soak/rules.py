"""Invariants of the final state, as pure functions of the declared and observed state."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from freehold.claims import ClaimSpec
from freehold.kube.objects import Key, Object
from freehold_devstack.snowflake.journal import OK, JournalEntry
from tests.chaos.account import STRANGERS, Parts, Row
from tests.soak.people import told
from tests.soak.population import Place
from tests.soak.servers import Catalogue, Server

Objects = Mapping[tuple[str, Parts], Row]
"""Snowflake objects by kind and name."""

_OBJECT = re.compile(r'[A-Z]+ "[^"]*"(?:\."[^"]*")*')
"""Matches the type and name of an object in a statement."""


@dataclass(frozen=True)
class Unsettled:
    """A resource that has not reached its expected state.

    Attributes:
        resource: The test's record of the resource, or None if the test did not declare it.
        reason: Reason of Ready for the current generation, or an empty string.
        text: Description of the problem.
    """

    place: Place | None
    reason: str
    text: str


def unsettled(places: Iterable[Place], resources: Mapping[Key, Object]) -> Iterator[Unsettled]:
    """Yield the resources that are missing, should not exist or report an unexpected reason."""
    declared = {place.key: place for place in places}
    for key, found in resources.items():
        place = declared.get(key)
        reason, message = told(found)
        if place is None or place.spec is None:
            yield Unsettled(place, reason, f"{key} is still there: {reason}: {message}")
        elif found.deleting or reason not in _right(place):
            yield Unsettled(place, reason, f"{key} says {reason}: {message}")
    for key, place in declared.items():
        if place.spec is not None and key not in resources:
            yield Unsettled(place, "", f"{key} is gone")


def _right(place: Place) -> frozenset[str]:
    if place.theirs is not None:
        return STRANGERS
    return frozenset({"Vanished" if place.vanished else "Available"})


def wrong_objects(places: Iterable[Place], shown: Objects, beside: Objects) -> Iterator[str]:
    """Yield a problem for each missing, leftover or differing object, and for each changed foreign object."""
    others = {(place.kind.name, place.parts): place.theirs for place in places if place.theirs is not None} | dict(
        beside
    )
    ours = {(place.kind.name, place.parts): place for place in places if place.sound}
    for key, row in others.items():
        if shown.get(key) != row:
            yield f"a stranger's {_name(key)} was touched: {row} has become {shown.get(key)}"
    for key, place in ours.items():
        yield from place.differing(shown[key]) if key in shown else [f"{_name(key)} isn't there"]
    for key in shown.keys() - others.keys() - ours.keys():
        yield f"{_name(key)} is left"


def wrong_columns(places: Iterable[Place], columns: Mapping[Parts, Sequence[str]]) -> Iterator[str]:
    """Yield a problem for each table whose columns differ from its spec."""
    for place in places:
        if place.sound and place.spec and "columns" in place.spec:
            declared = [each["name"] for each in place.spec["columns"]]
            if columns.get(place.parts) != declared:
                yield f"{place} has the columns {columns.get(place.parts)}, not {declared}"


def wrong_claims(places: Iterable[Place], claims: Iterable[ClaimSpec]) -> Iterator[str]:
    """Yield a problem unless each declared object has a settled claim with proof of ownership and no other claims
    exist.
    """
    left = {(place.key, place.parts) for place in places if place.sound}
    for claim in claims:
        holder = Key(claim.holder.kind, claim.holder.namespace, claim.holder.name)
        mine = (holder, tuple(claim.identity.identity.parts))
        if mine not in left:
            yield f"a claim is left: {claim}"
        elif claim.evidence is None or claim.in_flight:
            yield f"a claim isn't settled: {claim}"
        left.discard(mine)
    yield from (f"{key} holds no claim" for key, _ in left)


def uncalled_for(places: Sequence[Place], sent: Iterable[JournalEntry]) -> Iterator[str]:
    """Yield a problem for each write to an unknown object and for each excess CREATE or DROP.

    Args:
        sent: The controllers' journal entries.
    """
    ours = {place.object: place for place in places}
    done: Counter[tuple[Place, str]] = Counter()
    for entry in sent:
        if entry.kind != "statement" or entry.is_read_only:
            continue
        # A statement that hit a fault was never parsed, so only its text identifies the object.
        place = next((ours[each] for each in _OBJECT.findall(entry.text) if each in ours), None)
        if place is None:
            yield f"not about an object of ours: {entry}"
        elif entry.outcome == OK:
            done[place, entry.text.split()[0]] += 1
    for place in places:
        for verb, most in (("CREATE", place.made + place.lost), ("DROP", place.removed)):
            if done[place, verb] > most:
                yield f"{verb} of {place} succeeded {done[place, verb]} times, where {most} were called for"


def wrong_catalogue(server: Server, ours: set[str], found: Catalogue) -> Iterator[str]:
    """Yield a problem for each missing, leftover or recreated database or role, and for each changed foreign one."""
    for name, made in server.theirs.items():
        if found.get(name) != made:
            yield f"a stranger's {name} was touched: {made} has become {found.get(name)}"
    yield from (f"{name} isn't there" for name in ours - found.keys())
    yield from (f"{name} is left" for name in found.keys() - ours - server.theirs.keys())
    for name, oids in server.oids.items():
        if name not in server.theirs and len(oids) > server.asked[name]:
            yield f"{name} was created {len(oids)} times, where {server.asked[name]} were called for"


def _name(key: tuple[str, Parts]) -> str:
    kind, parts = key
    return f"{kind} {'.'.join(parts)}"
