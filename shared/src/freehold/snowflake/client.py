"""The Snowflake client: execute statements, observe objects, check privileges and verify logins.

An object that SHOW does not list is proven absent only if the role can see all objects. RESOLVE ALL or MANAGE GRANTS on
the account makes SHOW list every object that follows the general visibility rule. Shares do not follow it. See "Access
control privileges" in the Snowflake documentation.
"""

from __future__ import annotations

import time
from collections.abc import AsyncGenerator, Callable, Collection
from contextlib import aclosing
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial
from typing import Self

from freehold import sql, urgency
from freehold.kinds.kind import Kind
from freehold.kinds.property import Target
from freehold.observation import Depth, Observation, Parameter, Row
from freehold.snowflake import metrics, scopes, visibility
from freehold.snowflake.breaker import Breakers
from freehold.snowflake.driver import STATEMENT_TIMEOUT, Result
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import INVISIBLE, CredentialsRefused, Incomplete, SnowflakeError
from freehold.snowflake.guard import Guard
from freehold.snowflake.pool import Pool
from freehold.snowflake.query_tag import QueryTag, session_tag
from freehold.snowflake.session import FACTS, AccountFacts, Session, facts_of, statements
from freehold.snowflake.settings import ConnectionSettings
from freehold.snowflake.snapshots import Snapshots
from freehold.snowflake.traffic import Budget, Traffic, Unlimited
from freehold.sql import Sql

_CAPACITY = 64
_IDLE_SECONDS = 600.0


class Snowflake:
    """The Snowflake client of a process. Safe for concurrent use by multiple tasks.

    Args:
        installation: Installation ID, included in every query tag.
        statement_timeout: Time limit of a statement, in whole seconds.
        login_guard: Serializes logins. The default only knows about the logins of this client.
        rate_limiter: Unlimited by default.
        fence: Called immediately before every statement. Raises to prevent sending it.
        clock: Returns monotonic seconds.
    """

    def __init__(
        self,
        installation: str,
        *,
        statement_timeout: timedelta = STATEMENT_TIMEOUT,
        guard: Guard | None = None,
        budget: Budget | None = None,
        fence: Callable[[], None] = lambda: None,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self._installation = installation
        self._statement_timeout = statement_timeout
        self._guard = guard or Guard()
        self._budget = budget or Unlimited()
        self._fence = fence
        self._pool = Pool(self._open, capacity=_CAPACITY, idle_seconds=_IDLE_SECONDS, clock=clock)
        self.breakers = Breakers(clock=clock)
        self._traffic = Traffic(
            self._pool, installation, breakers=self.breakers, budget=self._budget, fence=fence, clock=clock
        )
        self._snapshots = Snapshots(partial(self._traffic.read, tag=None), clock)
        self._large_roles: set[str] = set()
        metrics.SESSIONS.read_from(self._pool.sessions)
        metrics.BREAKER_STATE.read_from(
            lambda: [((provider,), state) for provider, state in self.breakers.states.items()]
        )

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self._pool.close()

    def forget(self, provider: str) -> None:
        """Close the sessions and discard all state of a deleted ProviderConfig, given as `<namespace>/<name>`."""
        self.breakers.forget(provider)
        self._snapshots.forget(provider)
        self._pool.leave(provider)

    async def execute(
        self,
        settings: ConnectionSettings,
        statement: Sql,
        tag: QueryTag,
        *,
        limit: timedelta | None = None,
        require: Callable[[], None] = lambda: None,
    ) -> Result:
        """Send a statement exactly once. Only the caller knows whether a retry is safe.

        Cancellation aborts the statement. As with `OutcomeUnknown`, it may have run anyway.

        Args:
            timeout: A longer time limit than the default, in whole seconds.
            precondition: Called immediately before sending, after any login. Raises to prevent sending.

        Raises:
            LoginFailed: Nothing was sent.
            OutcomeUnknown: The statement may have run.
            SnowflakeError: The server rejected the statement.
        """
        longer = self._limit(settings, limit) if limit else None
        return await self._traffic.send(settings, statement, tag, limit=longer, require=require)

    async def query(self, settings: ConnectionSettings, query: Sql, tag: QueryTag) -> tuple[Row, ...]:
        """Return the rows of a read-only statement. Like `execute`, but retries short-lived failures."""
        return await self._traffic.read(settings, query, tag)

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
    ) -> Observation | None:
        """Read the state of one object, as of the start of this call or later.

        Args:
            depth: "shallow" runs one SHOW. "deep" also reads the parameters and `details`.
            details: Names of the detail queries to run.
            not_before: Monotonic time. If set, a cached SHOW row that was read after this time is acceptable.

        Returns:
            The observation, with only the SHOW row if the role can read nothing else. None if SHOW has no matching row,
                which means that the object is absent or invisible to the role.

        Raises:
            LoginFailed: No session could be opened.
            TruncatedResult: SHOW reached its row limit, so a missing row proves nothing.
            SnowflakeError: Of class MISSING if the containing object is absent or invisible.
        """
        shared = None if not_before is None else await self._shared_row(settings, kind, target, not_before)
        # A cache miss does not prove absence, so query the object directly.
        row = shared or await self._own_row(settings, kind, target, tag)
        if row is None:
            return None
        found = Observation(row, shared=shared is not None)
        if why := kind.unreadable(row):
            return replace(found, unreadable=why)
        if depth == "shallow":
            return found
        try:
            return await self._all_of(settings, kind, target, found, tag, details)
        except SnowflakeError as error:
            if error.number not in INVISIBLE:
                raise
            # RESOLVE ALL reveals that an object exists, but none of its details.
            return replace(found, unreadable=str(error))

    async def _shared_row(
        self, settings: ConnectionSettings, kind: Kind, target: Target, not_before: float
    ) -> Row | None:
        names = kind.printed(target)
        snapshot = await self._snapshots.worth(settings, scopes.around(kind, target), not_before, names[0])
        rows = [row for name in names for row in snapshot.named(name)] if snapshot else []
        return kind.row_of(target, rows)

    async def _own_row(self, settings: ConnectionSettings, kind: Kind, target: Target, tag: QueryTag) -> Row | None:
        rows = await self._traffic.read(settings, kind.show(target), tag)
        row = kind.row_of(target, rows)
        if row is None and len(rows) >= scopes.SHOW_LIMIT:
            raise Incomplete(
                f"SHOW answered with {len(rows)} rows, its limit, and {target.name} wasn't among them",
                error_class=ErrorClass.TERMINAL,
            )
        return row

    async def _all_of(
        self,
        settings: ConnectionSettings,
        kind: Kind,
        target: Target,
        found: Observation,
        tag: QueryTag,
        details: Collection[str],
    ) -> Observation:
        parameters: tuple[Row, ...] = ()
        if kind.parameters:
            parameters = await self._traffic.read(settings, kind.show_parameters(target), tag)
        answers, broken = dict[str, tuple[Row, ...]](), ""
        for name in details:
            try:
                answers[name] = await self._traffic.read(settings, kind.details[name](target), tag)
            except SnowflakeError as error:
                if error.number not in kind.broken_by:
                    raise
                broken = str(error)
        return replace(
            found,
            parameters={str(each["key"]): Parameter(str(each["value"]), str(each["level"])) for each in parameters},
            details=answers,
            broken=broken,
        )

    async def sees_all(self, settings: ConnectionSettings, tag: QueryTag) -> bool:
        """Return True if the session's role sees all objects, so that a missing SHOW row proves absence."""
        return await self.holds_on_account(settings, visibility.SEES_ALL, tag)

    async def holds_on_account(
        self, settings: ConnectionSettings, privileges: Collection[str], tag: QueryTag, role: str | None = None
    ) -> bool:
        """Return True if a role has any of the given privileges on the account, directly or by inheritance.

        The result is never cached, because a privilege that was just revoked must not count.

        Args:
            role: Exact name of the role. Defaults to the session's role.
        """
        async with aclosing(self.account_privileges(settings, tag, role)) as held:
            async for each in held:
                if each in privileges:
                    return True
        return False

    async def account_privileges(
        self, settings: ConnectionSettings, tag: QueryTag, role: str | None = None
    ) -> AsyncGenerator[str, None]:
        """Lazily yield the account privileges of a role, walking the role hierarchy breadth first."""
        waiting = [role or settings.role or (await self._facts(settings)).role]
        seen = set(waiting)
        while waiting:
            name = waiting.pop(0)
            if name in self._large_roles:
                for each in await self._granted_directly(settings, name, tag):
                    yield each
            query = sql.sql("SHOW GRANTS TO ROLE {role}", role=sql.identifier(name))
            grants = await self._traffic.read(settings, query, tag)
            if len(grants) > visibility.MANY_GRANTS:
                self._large_roles.add(name)
            for each in visibility.on_account(grants):
                yield each
            new = sorted(visibility.inherited_roles(grants) - seen)
            seen.update(new)
            waiting.extend(new)

    async def _granted_directly(self, settings: ConnectionSettings, role: str, tag: QueryTag) -> frozenset[str]:
        """Return the role's privileges from SHOW GRANTS ON ACCOUNT. This shortcut may be incomplete."""
        try:
            grants = await self._traffic.read(settings, sql.words("SHOW GRANTS ON ACCOUNT"), tag)
        except SnowflakeError as error:
            if not error.outcome_known:
                raise
            return frozenset()
        return visibility.on_account(visibility.to_role(grants, role))

    async def verify(self, settings: ConnectionSettings) -> AccountFacts:
        """Log in if no session is open, and return the current account, user and role.

        Raises:
            LoginFailed: The login failed, here or in another process.
        """
        try:
            await self._guard.check(settings)
        except CredentialsRefused:
            # An existing session may still work, but does not prove that the credential is valid.
            self._pool.forget(settings)
            raise
        return await self._facts(settings)

    async def clock(self, settings: ConnectionSettings, tag: QueryTag) -> datetime:
        """Return Snowflake's current time, truncated to milliseconds like created_on."""
        (row,) = await self._traffic.read(settings, sql.words("SELECT CURRENT_TIMESTAMP() AS NOW"), tag)
        now = row["now"]
        if not isinstance(now, datetime):
            raise TypeError(f"CURRENT_TIMESTAMP() is {now!r}, a timestamp was expected")
        return now

    async def _facts(self, settings: ConnectionSettings) -> AccountFacts:
        return facts_of(await self._traffic.read(settings, FACTS, None))

    async def _open(self, settings: ConnectionSettings) -> Session:
        tag = session_tag(self._installation, settings.query_tag)
        # Take the tokens before the login lock, so other logins of this user do not wait for our rate limit. Use the
        # highest priority, because any task may be waiting for this session.
        with urgency.ranked(0):
            for _ in range(statements(settings)):
                await self._budget.take(settings)
        async with self._guard.attempt(settings):
            with metrics.logging_in():
                return await Session.open(settings, tag, self._limit(settings, self._statement_timeout), self._fence)

    def _limit(self, settings: ConnectionSettings, limit: timedelta) -> timedelta:
        # A replica that takes over from a failed process waits only as long as that process's statements may run.
        longest = max(limit, self._statement_timeout)
        return min((longest, *filter(None, (settings.statement_timeout, settings.context.statement_timeout))))
