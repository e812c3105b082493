"""The rule that another object under a known name gets and gives access only if it has the owner of its predecessor.

SCIM drops the role of a group. If SCIM creates it again, it gets its access back. If a team's role creates it, the team
could grant it to anyone, so the rules that name it wait for a confirmation.

A name is *known* once a rule has been applied to a database, schema, role or user with that name. The record then has
the creation time and the owner of that object. A transfer of the same object only updates the record.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import NamedTuple

from freehold.api.annotations import CONFIRM
from freehold.api.blocked import Blocked
from freehold.api.reasons import Reason
from freehold.base.identity import Binding, Name
from freehold.base.text import format_names
from freehold.claims.confirmation import Tokens, restore_hash
from freehold.snowflake.grants.entries import Parts, Selector
from freehold.snowflake.grants.grant import CONTAINER_TYPES, Grantee
from freehold.snowflake.planner.grants.listings import Objects, TypedName, milliseconds, parse_typed_name

COVERED_TYPES = frozenset({"DATABASE", "SCHEMA", "ROLE", "DATABASE ROLE", "USER"})

_MAX_CONFIRMED = 100
"""Number of objects that one token confirms. It has room for 128 hashes."""

_MAX_TOKENS = 5
"""Number of tokens in one message. The next ones are offered once these are used."""


class KnownObject(NamedTuple):
    """The creation time of an object in milliseconds, and its owner as SHOW prints it. They are 0 and "" if unknown."""

    time: int = 0
    owner: str = ""


KnownObjects = Mapping[TypedName, KnownObject]


class Replacement(NamedTuple):
    """An object under a known name that does not have the owner of its predecessor."""

    type: str
    name: Name
    found: KnownObject
    predecessor: KnownObject

    @property
    def typed_name(self) -> TypedName:
        return self.type, self.name

    @property
    def hash(self) -> str:
        """The hash by which a token confirms this object with this owner, and no later one."""
        return restore_hash(f"replaced {self.type} {self.name} {self.found.time} {self.found.owner}")


def parse_known(owners: Mapping[str, str] | None) -> dict[TypedName, KnownObject]:
    """Return the objects in the `owners` of a record, such as `{'ROLE "ANALYSTS"': "30000 SCIM"}`."""
    known = {}
    for key, value in (owners or {}).items():
        time, _, owner = value.partition(" ")
        known[parse_typed_name(key)] = KnownObject(int(time), owner)
    return known


def format_known(known: KnownObjects) -> dict[str, str] | None:
    """Return the `owners` of a record, or None if no name is known."""
    return {str(Binding(name)): f"{time} {owner}" for name, (time, owner) in known.items()} or None


def covered_names(grantee: Grantee, selectors: Iterable[Selector]) -> set[TypedName]:
    """Return the databases, schemas, roles and users that a grant names without a wildcard, also as containers."""
    named: list[tuple[str, Parts]] = [(grantee.type, grantee.parts)]
    for selector in selectors:
        names_container = selector.is_pattern or selector.on_container
        named.append((CONTAINER_TYPES[len(selector.prefix)] if names_container else selector.type, selector.prefix))
    named += [(CONTAINER_TYPES[depth], parts[:depth]) for _, parts in named for depth in range(1, len(parts))]
    return {(object_type, Name(parts)) for object_type, parts in named if object_type in COVERED_TYPES}


def find_listed(typed_name: TypedName, objects: Objects) -> KnownObject | None:
    """Return the object that has a name now, or None if the listing shows neither its time nor its owner."""
    object_type, name = typed_name
    listing = objects.listing_of(object_type, name.parts)
    created_on = listing.created.get(name)
    found = KnownObject(milliseconds(created_on) if created_on else 0, listing.owners.get(name, ""))
    return found if any(found) else None


def has_other_owner(found: KnownObject | None, predecessor: KnownObject) -> bool:
    """Return True if `found` is another object than the predecessor, and has a visible owner that is not the same."""
    if found is None or found.owner in ("", predecessor.owner):
        return False
    return not found.time or found.time != predecessor.time


def find_replacements(known: KnownObjects, objects: Objects, confirmed: Collection[str]) -> Iterator[Replacement]:
    """Yield the objects that have taken a known name with another owner, unless their hash is `confirmed`."""
    for typed_name, predecessor in known.items():
        found = find_listed(typed_name, objects)
        if found and has_other_owner(found, predecessor):
            replacement = Replacement(*typed_name, found, predecessor)
            if replacement.hash not in confirmed:
                yield replacement


def update_known(
    known: KnownObjects, names: Iterable[TypedName], unconfirmed: Iterable[Replacement], objects: Objects
) -> dict[TypedName, KnownObject]:
    """Return the known objects with those that have the `names` now.

    A predecessor stays while its name is missing or its replacement is unconfirmed. It also stays while the owner is
    hidden, so that a listing without that column cannot make a replacement pass later.
    """
    updated = dict(known)
    for typed_name in set(names) - {replacement.typed_name for replacement in unconfirmed}:
        found = find_listed(typed_name, objects)
        if found and (found.owner or not known.get(typed_name, KnownObject()).owner):
            updated[typed_name] = found
    return updated


def ask_for_confirmation(replacements: Iterable[Replacement], tokens: Tokens, visible: Collection[str]) -> Blocked:
    """Return the blocker with one token for each new owner. The message names only the `visible` owners.

    If another role takes over the provisioning of 50 users, one token confirms them all, and no foreign user.
    """
    by_owner = defaultdict[str, list[Replacement]](list)
    for replacement in sorted(set(replacements), key=str):
        by_owner[replacement.found.owner].append(replacement)
    problems = []
    offers = {}
    for owner in sorted(by_owner)[:_MAX_TOKENS]:
        own = by_owner[owner][:_MAX_CONFIRMED]
        names = format_names([f"{replacement.type.lower()} {replacement.name}" for replacement in own])
        earlier = {replacement.predecessor.owner for replacement in own}
        was_owned = " or ".join(sorted({_format_owner(previous, visible) for previous in earlier}))
        problems.append(f"{names} (now owned by {_format_owner(owner, visible)}, before by {was_owned})")
        offers[str(tokens.issue(None, frozenset(replacement.hash for replacement in own)))] = names
    choices = " ".join(
        f"To accept {names}, annotate the resource with {CONFIRM}={token}." for token, names in offers.items()
    )
    return Blocked(
        Reason.CONFIRMATION_REQUIRED,
        f"no access is given to, on or through {'; '.join(problems)}, because another object has taken the name.",
        remedy=f"Find out who has done that. Drop the object, or remove its name from the spec. {choices}",
        offered_tokens=tuple(offers),
    )


def _format_owner(owner: str, visible: Collection[str]) -> str:
    if not owner:
        return "a role that was not recorded"
    return owner if owner in visible else "a role that this namespace may not name"
