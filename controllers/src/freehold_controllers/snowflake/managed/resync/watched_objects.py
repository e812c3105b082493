"""The objects whose names and creation times show that the grants of a resource must be read again. It does no I/O.

The tables under a future grant are not watched. Snowflake grants on a table that dbt replaces there, so it needs
neither a listing nor a reconcile. Their schema is watched, because a rebuilt one has lost its future grants.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field
from typing import Self

from freehold.api.access import WILDCARD
from freehold.base.identity import Binding, Name, digest
from freehold.kube.objects import Key
from freehold.snowflake.grants.entries import Parts, Selector, is_pattern
from freehold.snowflake.grants.grant import CONTAINER_TYPES, OWNERSHIP, ROLE_TYPES
from freehold.snowflake.grants.object_scope import parse_bulk_ownership
from freehold.snowflake.planner.grants.instances import FOLLOWED_TYPES
from freehold.snowflake.planner.grants.listings import ListingKey, Objects, TypedName, timestamp_of
from freehold.snowflake.planner.grants.needed_listings import listings_for
from freehold.snowflake.planner.grants.rule import GrantRule, selectors_on
from freehold.snowflake.sql import bindings


@dataclass(slots=True)
class WatchedObjects:
    """The watched objects of one resource.

    Attributes:
        names: The objects that it names exactly, and their containers. The members of roles are not among them.
        patterns: The patterns whose matches get their grants only from a reconcile. They have no privileges.
        memberships: The rules that grant an account role or a database role, by the name of that role.
    """

    names: set[TypedName] = field(default_factory=set)
    patterns: set[Selector] = field(default_factory=set)
    memberships: defaultdict[Parts, list[GrantRule]] = field(default_factory=lambda: defaultdict(list))

    @classmethod
    def of_rules(cls, holder: Key, rules: Iterable[Binding], *, has_future_grants: bool) -> Self:
        """Return the objects of grant rules. Without `has_future_grants`, the matches of each pattern are watched."""
        watched = cls()
        for binding in rules:
            rule = GrantRule(binding, holder)
            if rule.membership and rule.membership.type in ROLE_TYPES:
                watched.memberships[rule.membership.parts].append(rule)
            else:
                watched._add_name(rule.grantee.type, rule.grantee.parts)
            for selector in rule.selectors:
                watched._add_selector(selector, has_future_grants=has_future_grants)
        return watched

    @classmethod
    def of_ownership(cls, grants: Collection[Binding]) -> Self:
        """Return the objects of a GrantOwnership. One on all objects also claims each, which its pattern covers."""
        watched = cls()
        for binding in [grant for grant in grants if parse_bulk_ownership(grant)] or grants:
            for selector in selectors_on(OWNERSHIP, bindings.parse_ownership(binding)):
                watched._add_selector(selector, has_future_grants=False)
        return watched

    def _add_name(self, object_type: str, parts: Parts, arguments: tuple[str, ...] | None = None) -> None:
        if object_type not in FOLLOWED_TYPES:
            return
        self.names.add((object_type, Name(parts, arguments)))
        for depth in range(1, len(parts)):
            self.names.add((CONTAINER_TYPES[depth], Name(parts[:depth])))

    def _add_selector(self, selector: Selector, *, has_future_grants: bool) -> None:
        if selector.only_later:
            return
        if not selector.is_pattern and not selector.on_container:
            self._add_name(selector.type, selector.parts, selector.arguments)
            return
        exact = len(selector.prefix)
        self._add_name(CONTAINER_TYPES[exact], selector.prefix)
        # An inherited grant applies in a new schema at once, and another namespace may adopt that schema and refuse it.
        if selector.with_schemas or (selector.is_inherited and selector.reaches_schemas):
            self._add_pattern("SCHEMA", (*selector.parts, WILDCARD), exact)
        if not selector.is_pattern:
            return
        for depth in range(exact + 1, len(selector.parts)):
            self._add_pattern(CONTAINER_TYPES[depth], selector.parts[:depth], exact)
        # A new schema may need future grants of its own, even if a future grant on its database has reached it.
        is_covered = has_future_grants and selector.future_depths and selector.type != "SCHEMA"
        for pattern in _schemas_with_exceptions(selector) if is_covered else [selector.parts]:
            self._add_pattern(selector.type, pattern, exact)

    def _add_pattern(self, object_type: str, parts: Parts, exact: int) -> None:
        self.patterns.add(Selector((), object_type, parts, literal=exact))

    def needed_listings(self, objects: Objects) -> set[ListingKey]:
        """Return the listings that show the objects and the members. A listing of databases may call for more."""
        members = (name for role in self.memberships for name in self._members_of(role))
        keys = {(object_type, name.parts[:-1]) for object_type, name in (*self.names, *members)}
        return keys | listings_for(self.patterns, objects)

    def estimate_count(self, objects: Objects) -> int:
        """Return an upper bound for the number of objects in `hash_objects`, from the sizes of their containers."""
        sizes = (objects.inventory.count_in(pattern.type, pattern.parts[:-1]) for pattern in self.patterns)
        return len(self.names) + sum(sizes)

    def hash_objects(self, objects: Objects) -> str:
        """Return a hash that changes if a named or matching object is created, replaced, renamed or dropped."""
        names = set(self.names)
        for pattern in self.patterns:
            names.update((pattern.type, name) for name in pattern.find_objects(objects.inventory))
        return _hash_creation_times(names, objects)

    def hash_members(self, role: Parts, objects: Objects) -> str:
        """Return the same kind of hash for the users and roles to which the resource grants a role."""
        return _hash_creation_times(self._members_of(role), objects)

    def hash_member_owners(self, objects: Objects) -> str:
        """Return a hash of the owners of all members. A transfer changes no grant, but the rules must record it."""
        members = {member for role in self.memberships for member in self._members_of(role)}
        owners = ((name, objects.listing_of(object_type, name.parts).owners.get(name)) for object_type, name in members)
        return digest("\n".join(sorted(f"{name} {owner}" for name, owner in owners)))

    def _members_of(self, role: Parts) -> Iterator[TypedName]:
        for rule in self.memberships[role]:
            if rule.grantee.type in FOLLOWED_TYPES:
                yield rule.grantee.type, Name(rule.grantee.parts)


def _schemas_with_exceptions(selector: Selector) -> Iterator[Parts]:
    """Yield patterns for all objects of the schemas in which `except` leaves out some, so they get no future grant.

    For `D.*.*` except `D.HR.SALARIES`, that is `D.HR.*`.
    """
    for exception in selector.excluded:
        name_in_schema = exception[2:]
        if name_in_schema and name_in_schema != (WILDCARD,):
            pairs = zip(selector.parts[:2], exception[:2], strict=True)
            schema = [
                excepted if is_pattern((own,)) and not is_pattern((excepted,)) else own for own, excepted in pairs
            ]
            yield (*schema, WILDCARD)


def _hash_creation_times(names: Iterable[TypedName], objects: Objects) -> str:
    """Return a hash of which objects are listed, and of their times and owners. SHOW USERS may hide those.

    A transfer must be recorded before the new owner replaces the object, or the replacement would need a confirmation.
    """
    lines = []
    for object_type, name in names:
        listing = objects.listing_of(object_type, name.parts)
        created_on = timestamp_of(listing.created.get(name))
        lines.append(
            repr((object_type, name.parts, name.arguments, name in listing, created_on, listing.owners.get(name)))
        )
    return digest("\n".join(sorted(lines)))
