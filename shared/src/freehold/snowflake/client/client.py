"""The Snowflake client: execute statements, observe objects, check privileges and verify logins.

An object that SHOW does not list is proven absent only if the role can see all objects. RESOLVE ALL or MANAGE GRANTS on
the account makes SHOW list every object that follows the general visibility rule. Shares do not follow it. See "Access
control privileges" in the Snowflake documentation.
"""

from __future__ import annotations

import asyncio
import re
from collections.abc import AsyncGenerator, Callable, Collection, Hashable, Iterable, Iterator, Sequence
from contextlib import ExitStack, aclosing, contextmanager, suppress
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial
from typing import ClassVar, Self

from freehold.audit.write_tag import WriteTag
from freehold.base import context, sql
from freehold.base.cache_limit import CacheLimit
from freehold.base.clock import monotonic
from freehold.base.concurrency import run_concurrently
from freehold.base.identifiers import unquote
from freehold.base.sql import Sql
from freehold.snowflake.client import metrics
from freehold.snowflake.client.circuit_breaker import CircuitBreakers
from freehold.snowflake.client.driver import STATEMENT_TIMEOUT, Connection, StatementResult
from freehold.snowflake.client.effects import Effect
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import (
    NOT_VISIBLE_NUMBERS,
    AccountChanged,
    CredentialsRefused,
    ListingTimedOut,
    LoginFailed,
    RoleNotGranted,
    SnowflakeError,
    TruncatedResult,
    unrecognized_row_error,
)
from freehold.snowflake.client.executor import Executor, Interceptor, NoopLimiter, StatementLimiter
from freehold.snowflake.client.login_guard import LoginGuard
from freehold.snowflake.client.reads import show_cache, warehouse_use
from freehold.snowflake.client.reads.live_reads import LiveReads, LiveRows
from freehold.snowflake.client.reads.role_hierarchy import RoleWalk
from freehold.snowflake.client.reads.show_cache import ShowCache
from freehold.snowflake.client.session import (
    SESSION_INFO_QUERY,
    Session,
    SessionInfo,
    SessionPool,
    check_account,
    count_setup_statements,
    parse_session_info,
)
from freehold.snowflake.client.settings import ConnectionSettings
from freehold.snowflake.model.capabilities import CreationTime, DetailListing, ListQuery
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.observation import (
    Depth,
    Observation,
    Row,
    UnrecognizedRow,
    parse_parameters,
)
from freehold.snowflake.model.property import Target
from freehold.snowflake.provider.hosts import without_hosts
from freehold.snowflake.sql.query_tag import QueryTag, session_tag

FULL_VISIBILITY_PRIVILEGES = frozenset({"RESOLVE ALL", "MANAGE GRANTS"})
"""Account privileges that each make all objects visible."""

LARGE_ROLE_GRANTS = 500
"""For a role with more grants than this, SHOW GRANTS ON ACCOUNT is tried first.

SHOW GRANTS TO ROLE returns a row for each object that the role owns, and each DROP checks visibility. Dropping n
objects would otherwise read n squared rows.
"""


def grants_to_role(grants: Iterable[Row], role: str) -> list[Row]:
    """Return the SHOW GRANTS ON rows whose grantee is the account role with this exact name."""
    return [row for row in grants if row["granted_to"] == "ROLE" and unquote(str(row["grantee_name"])) == role]


def privileges_on_account(grants: Iterable[Row]) -> frozenset[str]:
    """Return the account privileges in SHOW GRANTS rows."""
    return frozenset(str(row["privilege"]) for row in grants if row["granted_on"] == "ACCOUNT")


@contextmanager
def _unless_rejected() -> Iterator[None]:
    """Suppress the error of a query that Snowflake has answered. An outage is still raised."""
    try:
        yield
    except ListingTimedOut:
        pass
    except SnowflakeError as error:
        if not error.is_rejection:
            raise


def _as_unreadable(observation: Observation, error: SnowflakeError) -> Observation:
    """Mark an observation as unreadable, or raise the error if it has another cause."""
    if error.number not in NOT_VISIBLE_NUMBERS:
        raise error
    # RESOLVE ALL reveals that an object exists, but none of its details.
    return replace(observation, unreadable=f"Snowflake error {error}")


_CREATE_WAREHOUSE = re.compile(r"\s*CREATE\s+(OR\s+\w+\s+)?((ADAPTIVE|INTERACTIVE)\s+)?WAREHOUSE\b", re.IGNORECASE)


def _settings_for(statement: Sql, settings: ConnectionSettings) -> ConnectionSettings:
    """Return the settings of the session that sends a write. CREATE WAREHOUSE gets a session of its own.

    Snowflake makes a new warehouse the current one of the session ("CREATE WAREHOUSE", usage notes), so later queries
    would run in it, whatever its size. USE WAREHOUSE cannot undo that if the session had none, and would come too late
    for the other tasks that share the session.
    """
    if _CREATE_WAREHOUSE.match(statement.text):
        return settings.with_context(replace(settings.context, creates_warehouses=True))
    return settings


_ROWS_PER_YIELD = 100
_POOL_CAPACITY = 64
_SESSION_IDLE_SECONDS = 600.0
_UNUSABLE_SECONDS = 3600.0
"""Time for which a detail listing that was rejected or cut is not sent again."""


class SnowflakeClient:
    """The Snowflake client of a process. Safe for concurrent use by multiple tasks.

    Args:
        installation: Installation ID, included in every query tag.
        statement_timeout: Time limit of a statement, in whole seconds.
        login_guard: Serializes logins. The default only knows about the logins of this client.
        rate_limiter: Unlimited by default.
        fence: Called immediately before every statement. Raises to prevent sending it.
        fetch_status: See `Connection`. Fetching that row takes a quarter of the driver's CPU time for a write.
        clock: Returns monotonic seconds.
    """

    is_dry_run: ClassVar[bool] = False
    """True if write statements are only recorded, so that no read shows the result of an ALTER."""

    def __init__(
        self,
        installation: str,
        *,
        statement_timeout: timedelta = STATEMENT_TIMEOUT,
        login_guard: LoginGuard | None = None,
        rate_limiter: StatementLimiter | None = None,
        fence: Callable[[], None] = lambda: None,
        fetch_status: bool = True,
        clock: Callable[[], float] = monotonic,
    ) -> None:
        self._installation = installation
        self._statement_timeout = statement_timeout
        self._login_guard = login_guard or LoginGuard()
        self._rate_limiter = rate_limiter or NoopLimiter()
        self._fence = fence
        self._fetch_status = fetch_status
        self._clock = clock
        self._pool = SessionPool(
            self._open_session, capacity=_POOL_CAPACITY, idle_seconds=_SESSION_IDLE_SECONDS, clock=clock
        )
        self.breakers = CircuitBreakers(clock=clock)
        self._executor = Executor(
            self._pool, installation, breakers=self.breakers, rate_limiter=self._rate_limiter, fence=fence, clock=clock
        )
        self.cache_limit = CacheLimit(clock=clock)
        self._show_cache = ShowCache(partial(self._executor.read, tag=None), clock, self.cache_limit)
        self._live_reads = LiveReads(self._executor)
        self._unusable_until: dict[Hashable, float] = {}
        self._large_roles: set[str] = set()
        self._reused_since: float | None = None
        self._storage_hosts: dict[str, set[str]] = {}
        self._finds_storage = False
        metrics.SESSIONS.set_callback(self._pool.session_counts)
        metrics.BREAKER_STATE.set_callback(
            lambda: [((provider,), state) for provider, state in self.breakers.states.items()]
        )

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self._pool.close()

    def reuse_reads(self) -> None:
        """From now on, send each query only once and repeat its result or error. For a command that never writes."""
        self._executor.reuse_reads()
        self._live_reads.reuse_reads()
        self._reused_since = self._clock()

    def find_storage_at_login(self) -> None:
        """From now on, look up the storage hosts of large results at the first login of each provider.

        Otherwise they are looked up after a download has failed. The driver first retries each one for about ten
        seconds, which is too long for a command.
        """
        self._finds_storage = True

    def view(self, settings: ConnectionSettings) -> Hashable:
        """Return the key under which the results of a login may be shared. A dry run sees other ones."""
        return settings

    def intercept(self, interceptor: Interceptor) -> None:
        """From now on, pass every statement through `interceptor`, except those that set up a session."""
        self._executor.interceptor = interceptor

    def forget(self, provider: str) -> None:
        """Close the sessions and discard all state of a deleted ProviderConfig, given as `<namespace>/<name>`."""
        self.breakers.forget(provider)
        self._show_cache.forget(provider)
        self._live_reads.forget(provider)
        self._storage_hosts.pop(provider, None)
        self._pool.evict_provider(provider)

    async def execute(
        self,
        settings: ConnectionSettings,
        statement: Sql,
        tag: WriteTag,
        *,
        timeout: timedelta | None = None,
        precondition: Callable[[], None] = lambda: None,
        effect: Effect | None = None,  # noqa: ARG002 - only a dry run needs it
    ) -> StatementResult:
        """Send a write statement exactly once, and record it. Only the caller knows whether a retry is safe.

        Cancellation aborts the statement. As with `OutcomeUnknown`, it may have run anyway.

        Args:
            timeout: A longer time limit than the default, in whole seconds.
            precondition: Called immediately before sending, after any login. Raises to prevent sending.
            effect: See `record`.

        Raises:
            LoginFailed: Nothing was sent.
            OutcomeUnknown: The statement may have run.
            SnowflakeError: The server rejected the statement.
        """
        effective_timeout = self._effective_timeout(settings, timeout) if timeout else None
        return await self._executor.write(
            _settings_for(statement, settings), statement, tag, timeout=effective_timeout, precondition=precondition
        )

    async def record(self, settings: ConnectionSettings, effect: Effect, tag: QueryTag) -> None:
        """Tell a dry run the effect of the statements that a resource has just sent. Snowflake needs no record."""

    def note(self, message: str, tag: QueryTag) -> None:
        """Tell a dry run something that its reader should check, and that no status reports."""

    def predicted(self, settings: ConnectionSettings, kind: Kind, target: Target) -> Observation | None:  # noqa: ARG002
        """Return the state of an object that a dry run has created or altered, which no query shows. Else None."""
        return None

    async def query(self, settings: ConnectionSettings, query: Sql, tag: QueryTag) -> tuple[Row, ...]:
        """Return the rows of a read-only statement. Like `execute`, but retries short-lived failures."""
        with warehouse_use.counting(query):
            return await self._executor.read(settings, query, tag)

    async def list_rows(
        self, settings: ConnectionSettings, query: Sql, not_before: float, max_age: float = 0
    ) -> Sequence[Row]:
        """Return the rows of a SHOW with a `name` column.

        Callers share a result that was read after `not_before`, a monotonic time, or in the last `max_age` seconds.
        """
        scope = show_cache.ShowScope(query, paginated=False, filterable=False)
        return (await self._show_cache.get(settings, scope, min(not_before, self._clock() - max_age))).rows

    async def list_details(
        self, settings: ConnectionSettings, listing: DetailListing, schema: Sequence[str], not_before: float
    ) -> Callable[[str], Sequence[Row]] | None:
        """Return a lookup of the rows by object name, or None if the listing is rejected or cut. See `list_rows`."""
        scope = show_cache.ShowScope(listing.build(schema), listing.column, paginated=False, filterable=False)
        return await self._list_by_column(settings, scope, not_before)

    async def list_container(
        self, settings: ConnectionSettings, kind: Kind, container: Sequence[str], not_before: float
    ) -> Sequence[Row] | None:
        """Return the rows of all objects of a kind in a container, or None if the SHOW is rejected or cut.

        The result is shared with `observe_all`. `container` is empty for the account. See `list_rows`.
        """
        target = kind.target((*container, "ANY"))
        if (schemas := await self._list_schemas_in_account(settings, kind, target, not_before)) is not None:
            return schemas
        scope = show_cache.enclosing_scope(kind, target)
        with _unless_rejected():
            result = await self._show_cache.get(settings, scope, not_before)
            if result.size < (show_cache.MAX_SCOPE_ROWS if scope.paginated else show_cache.SHOW_ROW_LIMIT):
                return result.rows
        return None

    async def _list_schemas_in_account(
        self, settings: ConnectionSettings, kind: Kind, target: Target, not_before: float
    ) -> Sequence[Row] | None:
        """Return the schemas in the database of a schema, from one SHOW for all databases.

        Return None for another kind, and if the account has too many schemas.
        """
        if kind.object_type != "SCHEMA" or kind.has_bindings:
            return None
        by_database = await self._list_by_column(settings, show_cache.SCHEMAS_IN_ACCOUNT, not_before)
        return by_database(target.parts[0]) if by_database else None

    async def _list_by_column(
        self, settings: ConnectionSettings, scope: show_cache.ShowScope, not_before: float
    ) -> Callable[[str], Sequence[Row]] | None:
        """Return a lookup of the rows by the scope's column. A rejected or cut SHOW is not sent again for an hour."""
        key, now = (settings.provider, settings.role, scope), self._clock()
        if self._unusable_until.get(key, now) > now:
            return None
        with _unless_rejected():
            result = await self._show_cache.get(settings, scope, not_before)
            if result.size < show_cache.SHOW_ROW_LIMIT:
                return result.rows_named
        self._unusable_until = {each: until for each, until in self._unusable_until.items() if until > now}
        self._unusable_until[key] = now + _UNUSABLE_SECONDS
        return None

    async def observe(
        self,
        settings: ConnectionSettings,
        kind: Kind,
        target: Target,
        depth: Depth,
        tag: QueryTag,
        *,
        details: Collection[str] = (),
        not_before: float | None = None,
        max_age: float = 0,
    ) -> Observation | None:
        """Read the state of one object, as of the start of this call or later.

        Args:
            depth: "shallow" runs one SHOW. "details" also reads `details`, and "deep" the parameters too.
            details: Names of the detail queries to run.
            not_before: Monotonic time. If set, a cached SHOW row that was read after this time is acceptable.
            max_age: Seconds. Replaces `not_before` with the time that long ago.

        Returns:
            The observation, with only the SHOW row if the role can read nothing else. None if SHOW has no matching row,
                which means that the object is absent or invisible to the role.

        Raises:
            LoginFailed: No session could be opened.
            TruncatedResult: SHOW reached its row limit, so a missing row proves nothing.
            SnowflakeError: Of class MISSING if the containing object is absent or invisible.
        """
        if max_age:
            not_before = self._clock() - max_age
        if self._reused_since is not None:
            not_before = self._reused_since
        with warehouse_use.counting(kind.list_query(target).query):
            cached = None if not_before is None else await self._cached_row(settings, kind, target, not_before)
            # A cache miss does not prove absence, so query the object directly.
            row = cached or await self._show_row(settings, kind, target, tag)
        if row is None:
            return None
        observation = Observation(row, cached=cached is not None and self._reused_since is None)
        if reason := kind.unreadable_reason(row):
            return replace(observation, unreadable=reason)
        try:
            if source := kind.show.created_on:
                observation = await self._with_created_on(settings, source, target, observation, tag)
            if depth == "details":
                return await self._with_details(settings, kind, target, observation, tag, details)
        except SnowflakeError as error:
            return _as_unreadable(observation, error)
        if depth == "shallow":
            return observation
        return await self.add_details(settings, kind, target, observation, tag, details)

    async def add_details(
        self,
        settings: ConnectionSettings,
        kind: Kind,
        target: Target,
        observation: Observation,
        tag: QueryTag,
        details: Collection[str],
    ) -> Observation:
        """Return a shallow observation as a deep one, without reading its row again. See `observe`."""
        if observation.unreadable:
            return observation
        parameters: tuple[Row, ...] = ()
        try:
            if kind.show.parameters:
                parameters = await self._executor.read(settings, kind.build_show_parameters(target), tag)
            detailed = await self._with_details(settings, kind, target, observation, tag, details)
        except SnowflakeError as error:
            return _as_unreadable(observation, error)
        return replace(detailed, parameters=parse_parameters(parameters))

    async def observe_all(
        self,
        settings: ConnectionSettings,
        kind: Kind,
        targets: Sequence[Target],
        tag: QueryTag,
        receive: Callable[[Target, Row], None],
        not_before: float,
    ) -> None:
        """Pass the current SHOW row of each target to `receive`, with as few statements as possible.

        The targets of a listing that is rejected or cut are read one by one. A target is omitted if it is not listed
        or not readable. That proves nothing, so the caller must `observe` it. Listings that were read after the
        monotonic time `not_before` are acceptable.

        Raises:
            LoginFailed, OutcomeUnknown: Snowflake is unavailable.
        """
        started = min(not_before, self._clock())

        async def finish(target: Target, row: Row | None) -> None:
            if row is not None and not kind.unreadable_reason(row):
                if source := kind.show.created_on:
                    row = (await self._with_created_on(settings, source, target, Observation(row), tag)).row
                receive(target, row)

        async def read_one(target: Target) -> None:
            with _unless_rejected():
                await finish(target, await self._show_row(settings, kind, target, tag))

        async def read_group(group: Sequence[tuple[Target, ListQuery]]) -> None:
            rows_named = await self._list_neighbors(settings, kind, group[0][0], len(group), started)
            if rows_named is None:
                await run_concurrently([partial(read_one, target) for target, _ in group])
                return
            for count, (target, each) in enumerate(group, 1):
                rows = [row for name in each.names for row in rows_named(name)]
                with suppress(UnrecognizedRow), _unless_rejected():
                    await finish(target, await self._find_row(settings, kind, target, rows))
                if count % _ROWS_PER_YIELD == 0:
                    await asyncio.sleep(0)

        groups: dict[str, list[tuple[Target, ListQuery]]] = {}
        for target in targets:
            listing = kind.list_query(target)
            groups.setdefault(listing.query.text, []).append((target, listing))
        await run_concurrently([partial(read_group, each) for each in groups.values()])

    async def _list_neighbors(
        self, settings: ConnectionSettings, kind: Kind, target: Target, count: int, not_before: float
    ) -> Callable[[str], Sequence[Row]] | None:
        """Return a lookup by name for `count` objects beside a target, or None if they must be read one by one."""
        if (schemas := await self._list_schemas_in_account(settings, kind, target, not_before)) is not None:
            by_name = {row.get("name"): row for row in schemas}
            return lambda name: [by_name[name]] if name in by_name else []
        scope = show_cache.enclosing_scope(kind, target)
        if count == 1 and scope.filterable:
            return None
        with _unless_rejected():
            result = await self._show_cache.get(settings, scope, not_before)
            if scope.paginated or result.size != show_cache.SHOW_ROW_LIMIT:
                return result.rows_named
        return None

    async def _cached_row(
        self, settings: ConnectionSettings, kind: Kind, target: Target, not_before: float
    ) -> Row | None:
        listing, scope, cached = kind.list_query(target), show_cache.enclosing_scope(kind, target), None
        read = partial(self._show_cache.get_if_cheaper, settings, scope, not_before, listing.names[0])
        with suppress(ListingTimedOut):
            cached = await read()
            if cached is None and self._reused_since is not None:
                # A command asks for the tables of a schema at once. The first can use the listing of the others.
                await asyncio.sleep(0)
                cached = await read()
        if cached is None:
            return None
        rows = [row for name in listing.names for row in cached.rows_named(name)]
        with suppress(UnrecognizedRow):
            return await self._find_row(settings, kind, target, rows)
        return None

    async def _show_row(self, settings: ConnectionSettings, kind: Kind, target: Target, tag: QueryTag) -> Row | None:
        listing, query, scope = kind.list_query(target), kind.build_show(target), None
        if listing.query != query:
            scope = show_cache.enclosing_scope(kind, target)
        live = await self._live_reads.read(settings, query, tag, scope)
        rows = live.rows
        if live.listed:
            named = (row for row in rows if row.get(listing.column) in listing.names)
            with suppress(UnrecognizedRow):
                # Other rows of the same object may follow a result that is cut.
                whole = len(rows) != show_cache.SHOW_ROW_LIMIT
                if whole and (found := await self._find_row(settings, kind, target, list(named))):
                    return found
            # A listing does not prove absence.
            rows = (await self._live_reads.read(settings, query, tag)).rows
        try:
            row = await self._find_row(settings, kind, target, rows)
        except UnrecognizedRow as error:
            raise unrecognized_row_error(query, error) from error
        # SHOW GRANTS has no documented limit, so only a result of exactly this size may be cut.
        if row is None and len(rows) == show_cache.SHOW_ROW_LIMIT:
            raise TruncatedResult(
                f"SHOW reached its limit of {show_cache.SHOW_ROW_LIMIT} rows without listing {target.name}",
                error_class=ErrorClass.TERMINAL,
            )
        return row

    async def _find_row(
        self, settings: ConnectionSettings, kind: Kind, target: Target, rows: Sequence[Row]
    ) -> Row | None:
        return kind.find_row(target, rows, await self.account_key(settings) if kind.show.row_filter else "")

    async def account_key(self, settings: ConnectionSettings) -> str:
        """Return the account as REGION.LOCATOR. This logs in unless the settings already have the verified key."""
        if settings.account_key:
            return without_hosts(settings.account_key)
        async with self._pool.session(settings) as session:
            return without_hosts(session.info.key)

    async def _with_created_on(
        self,
        settings: ConnectionSettings,
        source: CreationTime,
        target: Target,
        observation: Observation,
        tag: QueryTag,
    ) -> Observation:
        query = source.query
        details = {query.name: await self._executor.read(settings, query.build(target), tag)} if query else None
        created_on = source.read(replace(observation, details=details))
        return replace(observation, row={**observation.row, "created_on": created_on})

    async def _with_details(
        self,
        settings: ConnectionSettings,
        kind: Kind,
        target: Target,
        observation: Observation,
        tag: QueryTag,
        details: Collection[str],
    ) -> Observation:
        results, broken = dict[str, tuple[Row, ...]](), ""
        for name in sorted(details):
            try:
                results[name] = await self._read_detail(settings, kind, target, name, tag)
            except SnowflakeError as error:
                if error.number not in kind.health.error_codes:
                    raise
                broken = f"Snowflake error {error}"
        return replace(observation, details=results, broken=broken)

    async def _read_detail(
        self, settings: ConnectionSettings, kind: Kind, target: Target, name: str, tag: QueryTag
    ) -> tuple[Row, ...]:
        query = kind.build_query(name, target)
        listing = next((each.listing for each in kind.queries if each.name == name), None)
        if listing and listing.compared is None:
            scope = show_cache.ShowScope(listing.build(target.parts[:-1]), listing.column, paginated=False)
            live = await self._live_reads.read(settings, query, tag, scope)
            if not live.listed:
                return live.rows
            if len(live.rows) < show_cache.SHOW_ROW_LIMIT and all(row.get(listing.column) for row in live.rows):
                return tuple(row for row in live.rows if row[listing.column] == target.parts[-1])
        with warehouse_use.counting(query):
            return await self._executor.read(settings, query, tag)

    async def query_or_listing(self, settings: ConnectionSettings, query: Sql, listing: Sql, tag: QueryTag) -> LiveRows:
        """Run a query, or the wider `listing` once for several concurrent callers. Raises as `query` does."""
        return await self._live_reads.read(settings, query, tag, show_cache.ShowScope(listing, paginated=False))

    async def can_see_all_objects(self, settings: ConnectionSettings, tag: QueryTag) -> bool:
        """Return True if the session's role sees all objects, so that a missing SHOW row proves absence."""
        return await self.has_account_privilege(settings, FULL_VISIBILITY_PRIVILEGES, tag)

    async def has_account_privilege(
        self, settings: ConnectionSettings, privileges: Collection[str], tag: QueryTag, role: str | None = None
    ) -> bool:
        """Return True if a role has any of the given privileges on the account, directly or by inheritance.

        `role` defaults to the session's role. The result is never cached, so a revoked privilege does not count.
        """
        async with aclosing(self.account_privileges(settings, tag, role)) as held:
            async for each in held:
                if each in privileges:
                    return True
        return False

    async def account_privileges(
        self, settings: ConnectionSettings, tag: QueryTag, role: str | None = None
    ) -> AsyncGenerator[str, None]:
        """Lazily yield the account privileges of a role, of the roles that it inherits, and of PUBLIC.

        If the listing of a role is cut, times out or is refused, SHOW GRANTS ON ACCOUNT completes it. The privileges of
        the roles below it are then found only for the session's role. A privilege that is not found counts as missing.

        Raises:
            TruncatedResult: `role` is another role, and a listing was cut. Raised after all that was found.
            SnowflakeError: Snowflake is unavailable, or `role` is another role that is missing or hidden.
        """
        start = role or await self._session_role(settings)
        walk = RoleWalk(partial(self._executor.read, settings, tag=tag), start)
        for found in walk:
            (name,) = found.parts
            if name in self._large_roles:
                for each in await self._direct_privileges(settings, {name}, tag):
                    yield each
            grants = await walk.read(found)
            if len(grants) > LARGE_ROLE_GRANTS:
                self._large_roles.add(name)
            for each in privileges_on_account(grants):
                yield each
            if error := walk.gaps.get(found):
                for each in await self._unlisted_privileges(settings, name, start, error, tag):
                    yield each
        cut = next((error for error in walk.gaps.values() if isinstance(error, TruncatedResult)), None)
        if cut and start != await self._session_role(settings):
            raise cut

    async def _unlisted_privileges(
        self, settings: ConnectionSettings, role: str, start: str, error: SnowflakeError, tag: QueryTag
    ) -> frozenset[str]:
        """Return the account privileges of a role that `start` is or inherits, whose listing had the `error`."""
        roles = {role}
        if start == await self._session_role(settings):
            listed = await self._executor.read(settings, sql.keywords("SHOW ROLES"), tag)
            roles.update(str(row["name"]) for row in listed if row.get("is_inherited") == "Y")
        elif role == start and not isinstance(error, ListingTimedOut | TruncatedResult):
            raise error
        return await self._direct_privileges(settings, roles, tag)

    async def _direct_privileges(
        self, settings: ConnectionSettings, roles: Collection[str], tag: QueryTag
    ) -> frozenset[str]:
        """Return the privileges of the roles from SHOW GRANTS ON ACCOUNT, which may be incomplete."""
        try:
            grants = await self._executor.read(settings, sql.keywords("SHOW GRANTS ON ACCOUNT"), tag)
        except SnowflakeError as error:
            if not error.outcome_known:
                raise
            return frozenset()
        return privileges_on_account(row for role in roles for row in grants_to_role(grants, role))

    async def _session_role(self, settings: ConnectionSettings) -> str:
        return settings.role or (await self._session_info(settings)).role

    async def log_in(self, settings: ConnectionSettings) -> None:
        """Open the session of later statements, unless it is open. Raise CircuitOpen or LoginFailed."""
        await self._executor.log_in(settings)

    async def current_session(self, settings: ConnectionSettings) -> SessionInfo:
        """Return the account, user and role that a session has read at its login. Log in if none is open."""
        async with self._pool.session(settings) as session:
            return session.info

    async def verify(self, settings: ConnectionSettings) -> SessionInfo:
        """Log in if no session is open, and return the current account, user and role.

        Raises:
            LoginFailed: The login failed, here or in another process.
        """
        try:
            await self._login_guard.check(settings)
        except CredentialsRefused:
            # An existing session may still work, but does not prove that the credential is valid.
            self._pool.evict(settings)
            raise
        is_open = self._pool.is_open(settings)
        try:
            await self.log_in(settings)
            # A new session has just read the same.
            info = await (self._session_info if is_open else self.current_session)(settings)
        except RoleNotGranted:
            await self._check_account_without_role(settings)
            raise
        check_account(info, settings)
        async with self._pool.session(settings) as session:
            return replace(info, oauth_issuer=session.info.oauth_issuer)

    async def _check_account_without_role(self, settings: ConnectionSettings) -> None:
        """Raise AccountChanged if a login reaches another account, so that no error advises creating the role there."""
        if not (settings.account_key and settings.role):
            return
        try:
            await self.current_session(replace(settings, role=None))
        except AccountChanged:
            raise
        except LoginFailed:
            return

    async def keep_session(self, settings: ConnectionSettings, *, with_role: bool = False) -> None:
        """Use the session of `verify` also for the settings with its account key, which saves a login.

        With `with_role`, those settings also name its role. The session can download large results only from
        `settings.domains`.
        """
        async with self._pool.session(settings) as session:
            info = session.info
        role = info.role if with_role else settings.role
        self._pool.move(settings, replace(settings, account_key=info.key, role=role))

    async def current_time(self, settings: ConnectionSettings, tag: QueryTag) -> datetime:
        """Return Snowflake's current time, truncated to milliseconds like created_on."""
        (row,) = (await self._live_reads.read(settings, sql.keywords("SELECT CURRENT_TIMESTAMP() AS NOW"), tag)).rows
        now = row["now"]
        if not isinstance(now, datetime):
            raise TypeError(f"CURRENT_TIMESTAMP() returned {now!r}, expected a timestamp")
        return now

    async def _session_info(self, settings: ConnectionSettings) -> SessionInfo:
        rows = await self._executor.read(settings, SESSION_INFO_QUERY, None)
        async with self._pool.session(settings) as session:
            return parse_session_info(rows, session.info.key_suffix)

    async def _open_session(self, settings: ConnectionSettings) -> Session:
        # Take the tokens before the login lock, so other logins of this user do not wait for our rate limit. Use the
        # highest priority, because any task may be waiting for this session.
        with context.use_priority(0):
            for _ in range(count_setup_statements(settings)):
                await self._rate_limiter.take(settings)
        with ExitStack() as stack:
            async with self._login_guard.attempt(settings):
                stack.enter_context(metrics.track_login())
                connection = await self._log_in(settings)
            # The setup cannot lock the user, so the sessions of many roles are set up at the same time.
            return await Session.set_up(connection, settings, self._fence)

    async def _log_in(self, settings: ConnectionSettings) -> Connection:
        tag = session_tag(self._installation, settings.query_tag)
        timeout = self._effective_timeout(settings, self._statement_timeout)
        is_first = settings.provider not in self._storage_hosts
        settings = replace(settings, storage_hosts=self._storage_hosts.setdefault(settings.provider, set()))
        connection = await Connection.open(settings, tag, timeout)
        if self._finds_storage and is_first and await connection.find_storage():
            await connection.close()
            connection = await Connection.open(settings, tag, timeout)
        connection.fetch_status = self._fetch_status
        return connection

    def _effective_timeout(self, settings: ConnectionSettings, timeout: timedelta) -> timedelta:
        # A replica that takes over from a failed process waits only as long as that process's statements may run.
        longest = max(timeout, self._statement_timeout)
        return min((longest, *filter(None, (settings.statement_timeout, settings.context.statement_timeout))))
