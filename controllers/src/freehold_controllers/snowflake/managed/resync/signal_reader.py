"""The reads by which a resync finds, without SHOW GRANTS, the resources whose grants may have changed.

The *signals* of a resource are hashes of its rows in a few listings, which all resources of a login share. They show
that an object is new, replaced or gone, and that the number of members of a role has changed.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial

from freehold.api.reasons import Reason
from freehold.base.concurrency import run_concurrently
from freehold.base.identity import Binding, Name
from freehold.base.large_inputs import in_thread_if_many, in_turns
from freehold.kube.conditions import get_conditions
from freehold.kube.objects import Key, Object
from freehold.snowflake.grants.entries import Inventory, Parts
from freehold.snowflake.grants.grant import Grantee
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.model.observation import Row
from freehold.snowflake.observer.grant_listings import GrantReader
from freehold.snowflake.observer.object_listings import parse_listing
from freehold.snowflake.planner import hashes
from freehold.snowflake.planner.grants.listings import Listing, ListingKey, Objects
from freehold_controllers.common.status import UNDECLARED_GRANTS
from freehold_controllers.snowflake.managed.base import watched_roles
from freehold_controllers.snowflake.managed.base.context import ManagedResource
from freehold_controllers.snowflake.managed.base.handler import ScopeReads
from freehold_controllers.snowflake.managed.base.undeclared import RoleSearch
from freehold_controllers.snowflake.managed.resync.credential_signals import hash_users_and_secrets
from freehold_controllers.snowflake.managed.resync.watched_objects import WatchedObjects

SHARED_LISTING_KINDS = {
    "ROLE": KINDS["AccountRole"],
    "DATABASE ROLE": KINDS["DatabaseRole"],
    "USER": KINDS["User"],
    "DATABASE": KINDS["Database"],
    "SCHEMA": KINDS["Schema"],
    "WAREHOUSE": KINDS["Warehouse"],
}
"""The kinds whose own resync shares its SHOW with the signals, by object type."""

_MEMBER_COUNTERS = ("assigned_to_users", "granted_to_roles", "granted_to_database_roles")
"""The columns of SHOW ROLES and SHOW DATABASE ROLES that count the members of a role."""

_GRANTED_ROLE_COUNTERS = ("granted_roles", "granted_database_roles")
"""The columns that count the roles of which a role is a member."""

_RESOURCES_PER_YIELD = 20


@dataclass(frozen=True, slots=True)
class Signals:
    """The signals of one resource.

    Attributes:
        objects: Changes with the objects that it names or matches. For a role, it changes with the role itself,
            and for a credential with its user and its Secret.
        members: For each role that it grants, or that it is, a hash that changes with the members.
        member_owners: Changes with the owners of the members that it declares. It is empty if that is unknown.
    """

    objects: str
    members: Mapping[Parts, str]
    member_owners: str = ""


@dataclass(slots=True)
class SignalReader:
    """Reads for the grants or the roles of one scope in one resync. Methods raise if Snowflake is unavailable."""

    reads: ScopeReads
    _watched: dict[Key, WatchedObjects] = field(default_factory=dict)
    _shared_rows: dict[ListingKey, Mapping[object, Row] | None] = field(default_factory=dict)

    async def read(self, names: Mapping[Key, Collection[Name | Binding]]) -> dict[Key, Signals]:
        """Return the signals of the resources that manage these names. One is omitted if a listing is unusable."""
        if self.reads.kind.credential:
            hashed = await hash_users_and_secrets(self.reads, names)
            return {key: Signals(state, {}) for key, state in hashed.items()}
        cache = self.reads.deps.reflectors[self.reads.kind.name].store
        signals = {}
        async for key, own_names in in_turns(names.items(), _RESOURCES_PER_YIELD):
            resource = cache.get((key.namespace, key.name))
            if resource is None or not own_names:
                continue
            if not self.reads.kind.is_role:
                self._watched[key] = self._find_watched(resource, own_names)
            elif role_signals := await self._read_role(own_names):
                signals[key] = role_signals
        objects = await self._list_watched()
        async for key, watched in in_turns(self._watched.items(), _RESOURCES_PER_YIELD):
            if all(objects.listings[needed].complete for needed in watched.needed_listings(objects)):
                signals[key] = await self._hash_watched(watched, objects)
        return signals

    def _find_watched(self, resource: Object, names: Iterable[Name | Binding]) -> WatchedObjects:
        grants = [name for name in names if isinstance(name, Binding)]
        if self.reads.kind.ownership_grant:
            return WatchedObjects.of_ownership(grants)
        notices = {notice["reason"] for notice in resource.status.get("notices") or ()}
        return WatchedObjects.of_rules(resource.key, grants, has_future_grants=Reason.GRANTED_AT_RESYNC not in notices)

    async def _read_role(self, names: Iterable[Name | Binding]) -> Signals | None:
        """Return the signals of an AccountRole or a DatabaseRole. They include its own row, such as its comment."""
        role = next(name.parts for name in names if isinstance(name, Name))
        row = await self._read_role_row(role)
        if row is None:
            return None
        granted_roles = [row.get(column) for column in _GRANTED_ROLE_COUNTERS]
        own_state = [role, hashes.row_hash(self.reads.kind, row), granted_roles]
        return Signals(hashes.state_hash(own_state), {role: _format_member_counters(row)})

    async def _hash_watched(self, watched: WatchedObjects, objects: Objects) -> Signals:
        members = {}
        for role in watched.memberships:
            counters = _format_member_counters(await self._read_role_row(role) or {})
            members[role] = f"{counters}/{watched.hash_members(role, objects)}"
        objects_hash = await in_thread_if_many(watched.estimate_count(objects), partial(watched.hash_objects, objects))
        return Signals(objects_hash, members, watched.hash_member_owners(objects))

    async def _read_role_row(self, role: Parts) -> Row | None:
        """Return the row of a role, which is empty if the role is not listed. Return None if that is unknown."""
        rows = await self._read_shared_rows((Grantee.role(role).type, role[:-1]))
        return None if rows is None else rows.get(role[-1], {})

    async def _read_shared_rows(self, key: ListingKey) -> Mapping[object, Row] | None:
        """Return the rows of one of the `SHARED_LISTING_KINDS` by name, or None if its SHOW is rejected or cut."""
        if key not in self._shared_rows:
            reads = self.reads
            object_type, container = key
            kind = SHARED_LISTING_KINDS[object_type]
            rows = await reads.deps.snowflake.list_container(reads.login.settings, kind, container, reads.started)
            self._shared_rows[key] = None if rows is None else {row.get("name"): row for row in rows}
        return self._shared_rows[key]

    async def _list_watched(self) -> Objects:
        """Return the listings of all watched objects. They are requested together, so that one SHOW serves many."""
        reads = self.reads
        objects = Objects()
        while keys := await self._find_missing_listings(objects):
            added: dict[ListingKey, Listing] = {}
            for key in sorted(keys):
                rows = await self._read_shared_rows(key) if key[0] in SHARED_LISTING_KINDS else None
                if rows is not None and all(rows):
                    added[key] = parse_listing(*key, rows.values())
            others = keys - added.keys()
            added |= await reads.deps.listings.objects.read(reads.observer, others, reads.started, required=())
            objects = Objects({**objects.listings, **added})
        return objects

    async def _find_missing_listings(self, objects: Objects) -> set[ListingKey]:
        needed = set[ListingKey]()
        async for watched in in_turns(self._watched.values(), _RESOURCES_PER_YIELD):
            needed |= watched.needed_listings(objects)
        return needed - objects.listings.keys()

    def concerns_only_members(self, key: Key, roles: Iterable[Parts]) -> bool:
        """Return True if a resource that `read` has seen grants some roles only through `members` of a RoleAccess."""
        watched = self._watched.get(key)
        return watched is not None and all(rule.is_member_entry for role in roles for rule in watched.memberships[role])

    async def are_members_in_sync(self, key: Key, roles: Sequence[Parts]) -> bool:
        """Read the members of some roles, and return True if they give a settled resource nothing to do.

        A new member of a role changes its counter for every resource that grants it. They share one SHOW GRANTS OF.
        """
        if self.reads.kind.is_role:
            return await self._has_only_declared_members(key, roles[0])
        reader = GrantReader(self.reads.observer, self.reads.deps.listings.grants, self.reads.started)
        rules = [rule for role in roles for rule in self._watched[key].memberships[role]]
        listings = await run_concurrently(
            [partial(reader.read, rule.grantee, rule.selectors, Inventory()) for rule in rules]
        )
        pairs = zip(rules, listings, strict=True)
        if not all(rule.membership and listed.find(rule.membership) for rule, listed in pairs):
            return False
        resource = self.reads.deps.reflectors[key.kind].store.get((key.namespace, key.name))
        own_role = next((rule.membership.parts for rule in rules if rule.membership and rule.is_member_entry), None)
        if resource is None or own_role is None:
            return True
        return await watched_roles.has_only_declared_members(self.reads, resource, own_role)

    async def _has_only_declared_members(self, key: Key, role: Parts) -> bool:
        """Return True if a role reports no undeclared grant, and has no undeclared member now."""
        deps = self.reads.deps
        cached = deps.reflectors[key.kind].store.get((key.namespace, key.name))
        if cached is None or get_conditions(cached, UNDECLARED_GRANTS):
            return False
        resource = deps.with_provider(cached)
        managed = ManagedResource(resource, self.reads.kind, resource.parsed(self.reads.kind.spec))
        search = await RoleSearch.start(deps, managed, role, not_before=self.reads.started)
        undeclared = await search.find(await search.list_grants(only_members=True))
        return not undeclared.count and not undeclared.problem


def _format_member_counters(row: Row) -> str:
    return repr([row.get(column) for column in _MEMBER_COUNTERS])
