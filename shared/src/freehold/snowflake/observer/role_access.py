"""Reads for RoleAccess: three listings of the role, and listings of objects that all roles share."""

from __future__ import annotations

import asyncio
import math
from collections import defaultdict, deque
from collections.abc import Awaitable, Callable, Collection, Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import partial
from typing import Any, Generic, TypeVar

from freehold.api.access import matches
from freehold.base import sql
from freehold.base.clock import monotonic
from freehold.base.concurrency import run_concurrently
from freehold.base.identifiers import InvalidName, printed_forms
from freehold.base.identity import Name, namespace_class_of
from freehold.base.sql import Sql
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import (
    NOT_VISIBLE_NUMBERS,
    SnowflakeError,
    TruncatedResult,
    unrecognized_row_error,
)
from freehold.snowflake.client.reads.show_cache import SHOW_ROW_LIMIT
from freehold.snowflake.client.reads.user_grantees import with_exact_users
from freehold.snowflake.kinds.common.grant_rows import (
    is_granted_to,
    is_inherited,
    is_system_grant,
    show_grants_on,
    show_grants_to,
)
from freehold.snowflake.kinds.grants.access_entries import Entry, Parts, Selector, expand, is_pattern, shut_out
from freehold.snowflake.kinds.grants.access_grants import (
    MEMBER,
    Grant,
    parse_future_row,
    parse_grant_row,
    parse_member_row,
    role_part,
)
from freehold.snowflake.model.bulk_grants import BulkGrant
from freehold.snowflake.model.observation import NO_TIMESTAMP, Row, UnrecognizedRow, select_rows
from freehold.snowflake.observer.observer import Observer
from freehold.snowflake.observer.scope_grants import ObjectReads, PartialRead, list_objects
from freehold.snowflake.planner.role_access import AccessState, Listing, ListingKey, selectors_of
from freehold.snowflake.planner.scope_grants import Overlap
from freehold.snowflake.sql.securables import SECURABLES

T = TypeVar("T")

DATABASES: ListingKey = ("DATABASE", ())

_MAX_AGE_SECONDS = 900.0
"""Older listings are evicted, because no reconcile would accept them."""
_MAX_DATABASE_LISTINGS = 8
"""After this many databases, a resync lists a type once for the account. A single reconcile rarely needs as many."""
_LISTED_IN_ACCOUNT = frozenset({"SCHEMA", "TABLE", "VIEW"})
"""The types that levels need. Their SHOW takes IN ACCOUNT and LIMIT, and returns `database_name`."""


class _Cache(Generic[T]):
    """Results with the monotonic time at which their reads started. Concurrent callers share a read."""

    def __init__(self) -> None:
        self._results: dict[Hashable, tuple[float, T]] = {}
        self._locks: defaultdict[Hashable, asyncio.Lock] = defaultdict(asyncio.Lock)

    async def get(
        self, key: Hashable, not_before: float, read: Callable[[], Awaitable[tuple[float, T]]]
    ) -> tuple[float, T]:
        async with self._locks[key]:
            if key not in self._results or self._results[key][0] < not_before:
                self._results[key] = await read()
                self._evict(self._results[key][0] - _MAX_AGE_SECONDS)
            return self._results[key]

    def _evict(self, cutoff: float) -> None:
        for key in [key for key, (at, _) in self._results.items() if at < cutoff and not self._locks[key].locked()]:
            del self._results[key], self._locks[key]


class Listings:
    """The parsed listings of a process. Hundreds of roles may need the tables of one database."""

    def __init__(self) -> None:
        self._by_database = _Cache[Listing]()
        self._by_account = _Cache[Mapping[Parts, Listing] | None]()
        self._recent: defaultdict[Hashable, deque[float]] = defaultdict(lambda: deque(maxlen=_MAX_DATABASE_LISTINGS))
        """The start times of the latest listings of databases, by ProviderConfig and type."""

    async def get(self, observer: Observer, listing: ListingKey, not_before: float) -> Listing:
        """Return a listing that was read after `not_before`, a monotonic time. Raises as `list_objects` does."""
        (object_type, database), not_before = listing, min(not_before, monotonic())

        async def read_account() -> tuple[float, Mapping[Parts, Listing] | None]:
            return monotonic(), await _read_account(observer, object_type)

        async def read() -> tuple[float, Listing]:
            recent = self._recent[observer.settings.provider, object_type]
            if object_type in _LISTED_IN_ACCOUNT and len(recent) == recent.maxlen and recent[0] >= not_before:
                started, found = await self._by_account.get((observer.settings, object_type), not_before, read_account)
                if found is not None:
                    return started, found.get(database) or _listing({}, frozenset())
            recent.append(started := monotonic())
            return started, await _read_listing(observer, object_type, database)

        return (await self._by_database.get((observer.settings, listing), not_before, read))[1]


async def _read_account(observer: Observer, object_type: str) -> Mapping[Parts, Listing] | None:
    """Return the listing of each database. Return None if the SHOW is rejected, cut or not recognized."""
    securable, by_database = SECURABLES[object_type], defaultdict[Parts, list[Row]](list)
    plural, limit = sql.keywords(securable.plural), sql.number(SHOW_ROW_LIMIT)
    try:
        rows = await observer.query(sql.sql("SHOW {types} IN ACCOUNT LIMIT {rows}", types=plural, rows=limit))
    except SnowflakeError as error:
        if not error.outcome_known:
            raise
        return None
    if len(rows) >= SHOW_ROW_LIMIT or not all(row.get("database_name") for row in rows):
        return None
    for row in rows:
        by_database[(str(row["database_name"]),)].append(row)
    listings = {}
    for database, own in by_database.items():
        scope = BulkGrant("", securable, database, ())
        try:
            listings[database] = _database_listing(scope, {scope.parse_name(row): row for row in own})
        except InvalidName:
            return None
    return listings


async def _read_listing(observer: Observer, object_type: str, database: Parts) -> Listing:
    securable = SECURABLES[object_type]
    if database:
        scope = BulkGrant("", securable, database, ())
        try:
            return _database_listing(scope, await list_objects(observer, scope))
        except SnowflakeError as error:
            if error.number not in NOT_VISIBLE_NUMBERS:
                raise
            return _database_listing(scope, {})
    listed = await _read_complete(observer, sql.keywords(f"SHOW {securable.plural}"))
    rows = {Name((str(row["name"]),)): row for row in listed}
    own = frozenset(name for name, row in rows.items() if object_type != "DATABASE" or _is_own_database(row))
    return _listing(rows, own)


def _database_listing(scope: BulkGrant, rows: Mapping[Name, Row]) -> Listing:
    return _listing(rows, frozenset(name for name, row in rows.items() if scope.applies_to(row)))


def _listing(rows: Mapping[Name, Row], objects: frozenset[Name]) -> Listing:
    flagged = (
        name
        for name, row in rows.items()
        if str(row.get("type")).startswith("EXTERNAL") or "MANAGED ACCESS" in str(row.get("options"))
    )
    created = {
        (name.parts, name.arguments): at
        for name, row in rows.items()
        if isinstance(at := row.get("created_on"), datetime)
    }
    return Listing(objects, frozenset(rows) - objects, frozenset(flagged), created)


def _is_own_database(row: Row) -> bool:
    """Return False for a shared or personal database and for an application, which take no ordinary grants."""
    is_standard = row["kind"] == "STANDARD" if row.get("kind") else not row.get("origin")
    return is_standard and row["name"] != "SNOWFLAKE"


async def _read_complete(observer: Observer, query: Sql) -> Sequence[Row]:
    if len(rows := await observer.query(query)) == SHOW_ROW_LIMIT:
        raise TruncatedResult(f"{query} reached its limit of {SHOW_ROW_LIMIT} rows", error_class=ErrorClass.TERMINAL)
    return rows


@dataclass(frozen=True, slots=True)
class Extent:
    """The listings of a role that are read even if no entry needs them, because undeclared grants are looked for."""

    future: bool = False
    members: bool = False

    @classmethod
    def of(cls, spec: Mapping[str, Any]) -> Extent:
        """Return the extent for the unparsed spec of a resource."""
        looks = spec.get("undeclared") != "Ignore"
        return cls(looks, looks and spec.get("members") is not None)


@dataclass(frozen=True)
class AccessReader:
    """Reads the access of one role. Its grants are always read live.

    Attributes:
        not_before: Listings of objects that were read after this monotonic time are acceptable.
        reads, proceed: As for `observe_scope`, if the role's listing is cut.
        planned: Objects that are about to be created, by listing.
    """

    observer: Observer
    listings: Listings
    not_before: float = math.inf
    reads: ObjectReads = field(default_factory=dict)
    proceed: Callable[[], bool] = lambda: True
    planned: Mapping[ListingKey, Collection[Name]] = field(default_factory=dict)

    async def observe(self, entries: Collection[Entry], extent: Extent | None = None) -> AccessState | PartialRead:
        """Observe the grants that entries of one role can mean.

        Raises:
            SnowflakeError: Of class MISSING if the role is absent or invisible. Also as `list_objects` does.
        """
        role, extent = next(iter(entries)).role, extent or Extent()
        selectors = [each for entry in entries for each in entry.selectors]
        grantee = sql.join((sql.keywords(str(role_part(role)[0])), sql.identifier(*role)))
        queries = {"GRANTS TO": extent.future or any(MEMBER not in each.privileges for each in selectors)}
        queries["FUTURE GRANTS TO"] = extent.future or any(each.future_depths for each in selectors)
        queries["GRANTS OF"] = extent.members or any(MEMBER in each.privileges for each in selectors)

        async def read(words: str) -> Sequence[Row]:
            query = sql.sql("SHOW {words} {role}", words=sql.keywords(words), role=grantee)
            if not queries[words]:
                return ()
            return await (_read_complete(self.observer, query) if words == "GRANTS OF" else self.observer.query(query))

        # The objects are listed first, so that a future grant has already applied to each of them.
        state = await self.with_objects(AccessState(role), selectors)
        present, future, members = await run_concurrently([partial(read, each) for each in queries])
        members = await with_exact_users(members, self.observer.query)
        state = _with_rows(state, present, future, members, entries)
        return state if state.complete else await self._read_by_object(state, entries)

    async def observe_whole(self, entries: Collection[Entry], extent: Extent | None = None) -> AccessState:
        """Like `observe`, for a reader without a limit. A role that is absent or invisible has no grants."""
        try:
            state = await self.observe(entries, extent)
        except SnowflakeError as error:
            if error.error_class is not ErrorClass.MISSING:
                raise
            selectors = [each for entry in entries for each in entry.selectors]
            return await self.with_objects(AccessState(next(iter(entries)).role), selectors)
        if isinstance(state, PartialRead):
            raise TypeError(f"unexpected {state} without a limit")
        return state

    async def with_objects(self, state: AccessState, selectors: Iterable[Selector]) -> AccessState:
        """Add the listings that patterns need."""
        patterns = [each for each in selectors if each.is_pattern]
        if any(is_pattern(each.parts[:1]) and each.type != "WAREHOUSE" for each in patterns):
            state = await self.with_listings(state, [DATABASES])
        needed: set[ListingKey] = set()
        for each in patterns:
            databases = state.inventory.containers(each.parts[:1]) if each.parts[1:] else [()]
            types = (each.type, "SCHEMA") if each.parts[2:] else (each.type,)
            needed.update((object_type, database) for database in databases for object_type in types)
        return await self.with_listings(state, needed)

    async def with_subtypes(
        self, state: AccessState, overlaps: Iterable[Overlap], grants: Collection[Grant]
    ) -> AccessState:
        """Add the listings that show whether other claims apply to the objects of some grants, and since when."""
        classes = {(each.canonical.type, each.parts[:1]) for each in grants if each.parts[1:] and not each.future}
        patterns = {each for other in overlaps for each in selectors_of(other) if each.is_pattern}
        needed = {
            (selector.type, database)
            for selector in patterns
            for object_class, database in classes
            if namespace_class_of(selector.type) == object_class and matches(selector.parts[0], database[0])
        }
        for selector in (each for each in patterns if each.parent_of):
            needed.update(("SCHEMA", each.parts) for each in grants if selector.may_include(each))
        return await self.with_listings(state, needed)

    async def with_listings(self, state: AccessState, keys: Iterable[ListingKey]) -> AccessState:
        """Add the listings that the state lacks."""
        if not (missing := sorted(set(keys).difference(state.listings))):
            return state
        reads = [partial(self.listings.get, self.observer, each, self.not_before) for each in missing]
        added = {
            key: replace(each, objects=each.objects.union(self.planned[key])) if key in self.planned else each
            for key, each in zip(missing, await run_concurrently(reads), strict=True)
        }
        return replace(state, listings={**state.listings, **added})

    async def _read_by_object(self, state: AccessState, entries: Collection[Entry]) -> AccessState | PartialRead:
        """Read the grants on each object that the entries mean."""
        grantee = (f"TO {role_part(state.role)[0]}", Name(state.role))
        objects = {each._replace(privilege="") for each in expand(entries, state.inventory) if each.privilege != MEMBER}

        async def read(key: Grant) -> None:
            query = show_grants_on(key.securable)
            rows = await self._read_if_visible(query)
            try:
                self.reads[key] = select_rows(
                    ({"granted_to": row.get("grant_to"), **row} for row in rows),
                    lambda row: is_granted_to(grantee, row) and bool(row["privilege"]),
                )
            except UnrecognizedRow as error:
                raise unrecognized_row_error(query, error) from error

        await run_concurrently([partial(read, each) for each in objects if each not in self.reads], self.proceed)
        if (done := sum(each in self.reads for each in objects)) < len(objects):
            return PartialRead(done, len(objects))
        held = {
            key._replace(privilege=str(row["privilege"])): row
            for key in objects
            for row in self.reads[key]
            if not key.future or ((parsed := parse_future_row(row)) and parsed.type == key.type)
        }
        members = (each for each in state.held if each.privilege == MEMBER)
        return replace(state, held=frozenset(held).union(members), future_times=_future_times(held.items()))

    async def _read_if_visible(self, query: Sql, not_before: float | None = None) -> Sequence[Row]:
        try:
            if not_before is None:
                return await _read_complete(self.observer, query)
            return await self.observer.list_rows(query, not_before)
        except SnowflakeError as error:
            if error.number not in NOT_VISIBLE_NUMBERS:
                raise
        return ()

    async def forbidden_futures(self, state: AccessState, futures: Collection[Grant]) -> set[Grant]:
        """Return the future grants that the role has no right to make.

        They need MANAGE GRANTS, except for the owner of a managed access schema ("GRANT <privileges>", "Access control
        requirements", in the SQL reference).
        """
        observer = self.observer
        if not futures or await observer.snowflake.has_account_privilege(
            observer.settings, {"MANAGE GRANTS"}, observer.tag, observer.role
        ):
            return set()
        own = await self._read_if_visible(show_grants_to(("TO ROLE", Name((observer.role,)))), self.not_before)
        containers = {each.parts for each in map(parse_grant_row, own) if each and each.privilege == "MANAGE GRANTS"}
        schemas = (each for (object_type, _), each in state.listings.items() if object_type == "SCHEMA")
        containers.update(name.parts for each in schemas for name in each.flagged)
        return {each for each in futures if containers.isdisjoint((each.parts, each.parts[:1]))}

    async def shut_out_futures(
        self, futures: Collection[Grant], revoked: Collection[tuple[Parts, Grant]] = ()
    ) -> set[Grant]:
        """Return those of the missing future grants that `shut_out` selects.

        `revoked` has the grants that count as revoked already, each after its role.
        """

        def is_revoked(row: Row) -> bool:
            grant, row = parse_future_row(row), {"granted_to": row.get("grant_to"), **row}
            roles = (role for role, each in revoked if each == grant)
            return any(is_granted_to((f"TO {role_part(each)[0]}", Name(each)), row) for each in roles)

        async def read(container: Parts) -> set[tuple[str, Parts]]:
            query = show_grants_on(Grant("", "TABLE", container, future=True).securable)
            rows = await self._read_if_visible(query, math.inf)
            parsed = [parse_future_row(row) for row in rows if not is_revoked(row)]
            # A row that is not recognized may be a future grant on the database of any type.
            types = SECURABLES if None in parsed and not container[1:] else [each.type for each in parsed if each]
            return {(each, container) for each in types}

        async def read_all(containers: Iterable[Parts]) -> set[tuple[str, Parts]]:
            found = await run_concurrently([partial(read, each) for each in sorted(set(containers))])
            return set[tuple[str, Parts]]().union(*found)

        existing = await read_all(each.parts[:1] for each in futures if each.parts[1:])
        existing |= await read_all(each.parts for each in shut_out(futures, existing))
        return shut_out(futures, existing)


def _with_rows(
    state: AccessState, present: Sequence[Row], future: Sequence[Row], members: Sequence[Row], entries: Iterable[Entry]
) -> AccessState:
    """Add the grants in the three listings of the role."""
    role, held, built_in, unknown = state.role, set[Grant](), set[Grant](), []
    role_type = str(role_part(role)[0])
    for row in present:
        if grant := parse_grant_row(row):
            held.add(grant)
            # IMPORTED PRIVILEGES on the SNOWFLAKE database never has a grantor, and can be revoked.
            if not row.get("granted_by") and grant.type != "DATABASE" and is_system_grant(role_type, Name(role), row):
                built_in.add(grant)
        elif not is_inherited(row):
            unknown.append(row)
    for row in members:
        if grant := parse_member_row(role, row):
            held.add(grant)
            if is_system_grant(grant.type, Name(grant.parts), row):
                built_in.add(grant)
        elif not (row.get("granted_to") and row.get("grantee_name")):
            raise unrecognized_row_error(sql.keywords("SHOW GRANTS OF"), UnrecognizedRow("a row has no grantee"))
    if role[1:]:
        built_in.add(Grant("USAGE", "DATABASE", role[:1]))
    futures = [parse_future_row(row) for row in future]
    unknown += [row for row, parsed in zip(future, futures, strict=True) if parsed is None]
    is_cut = SHOW_ROW_LIMIT in (len(present), len(future))
    complete = not is_cut and not (unknown and _may_be_meant(unknown, expand(entries, state.inventory)))
    return replace(
        state,
        held=frozenset(held).union(filter(None, futures)),
        built_in=frozenset(built_in),
        complete=complete,
        future_times=_future_times(zip(futures, future, strict=True)),
    )


def _future_times(rows: Iterable[tuple[Grant | None, Row]]) -> dict[Grant, datetime]:
    """Return the time of each future grant. One without a time counts as older than every object."""
    return {
        grant: at if isinstance(at := row.get("created_on"), datetime) else NO_TIMESTAMP
        for grant, row in rows
        if grant and grant.future
    }


def _may_be_meant(rows: Iterable[Row], desired: Iterable[Grant]) -> bool:
    """Return True if a row that is not recognized may be one of the grants. Snowflake adds object types often."""
    names = {form for parts in {each.parts for each in desired} for form in printed_forms(*parts)}
    shown = (str(row.get("name") or "") for row in rows)
    return any(not each or each.partition("(")[0].partition(".<")[0] in names for each in shown)
