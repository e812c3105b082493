"""Reads that concurrent callers share, and that are as recent as a caller's own query.

A caller joins only a read that has not been sent yet. Callers gather while a read waits for the previous one of its
scope and for the rate limit. The statement is chosen just before it is sent, so a single caller sends its own query
with its own tag. As in `show_cache.py`, only callers with equal `ConnectionSettings` share a read.
"""

from __future__ import annotations

from collections import OrderedDict, defaultdict
from dataclasses import dataclass, field
from functools import partial

from freehold.base import context
from freehold.base.sql import Sql
from freehold.snowflake.client.errors import LoginFailed, SnowflakeError
from freehold.snowflake.client.executor import Executor, Statement
from freehold.snowflake.client.reads.show_cache import MAX_SCOPES, PAGE_SIZE, SharedTask, ShowScope, should_cache
from freehold.snowflake.client.settings import ConnectionSettings
from freehold.snowflake.model.observation import Row
from freehold.snowflake.sql.query_tag import QueryTag

MAX_WAIT_SECONDS = 1.0
"""Longest wait for the previous read of a scope, so that a read that hangs does not delay the others."""

_Key = tuple[ConnectionSettings, ShowScope]


@dataclass(frozen=True, slots=True)
class LiveRows:
    """The result of a read. `listed` means that it is the scope's first page, and not that of the caller's query."""

    rows: tuple[Row, ...]
    listed: bool = False


@dataclass(slots=True, eq=False)
class _Batch:
    """The callers of one read. `sent` is the chosen query, after which no caller may join."""

    queries: list[Sql] = field(default_factory=list)
    sent: Sql | None = None
    task: SharedTask[tuple[Row, ...]] = field(init=False)


class LiveReads:
    """The shared live reads of a process."""

    def __init__(self, executor: Executor) -> None:
        self._executor = executor
        self._latest: dict[_Key, _Batch] = {}
        self._sizes: OrderedDict[_Key, int] = OrderedDict()
        self._earlier: defaultdict[_Key, set[Sql]] | None = None

    def reuse_reads(self) -> None:
        """From now on, count the earlier callers of a scope too, because a listing that was sent costs nothing."""
        self._earlier = defaultdict(set)

    async def read(
        self, settings: ConnectionSettings, query: Sql, tag: QueryTag, scope: ShowScope | None = None
    ) -> LiveRows:
        """Return the rows of `query`, or of the `scope` that includes them, from a statement sent after this call.

        Without a scope, only callers with the same query share a read. Raises as `Executor.read` does.
        """
        if scope is None or self._sizes.get((settings, scope), 0) >= PAGE_SIZE:
            scope = ShowScope(query, paginated=False, filterable=False)
        batch = self._latest.get((settings, scope))
        if batch is None or batch.sent is not None or batch.task.abandoned:
            batch = self._start((settings, scope), tag, previous=batch)
        else:
            context.release_worker()
        batch.queries.append(query)
        try:
            rows = await batch.task.join()
        except SnowflakeError as error:
            # The error of another query may not apply to this one.
            if batch.sent in (None, query) or error.number is None or isinstance(error, LoginFailed):
                raise
        else:
            if batch.sent in (query, scope.page_query(None)):
                return LiveRows(rows, listed=batch.sent != query)
        return LiveRows(await self._executor.read(settings, query, tag))

    def forget(self, provider: str) -> None:
        """Discard the sizes of the scopes of a deleted ProviderConfig, given as `<namespace>/<name>`."""
        for key in [key for key in self._sizes if key[0].provider == provider]:
            del self._sizes[key]

    def _start(self, key: _Key, tag: QueryTag, previous: _Batch | None) -> _Batch:
        batch = self._latest[key] = _Batch()
        read = self._send(key, batch, tag, context.current_fencing_token(), previous)
        batch.task = SharedTask(read, partial(self._finish, key, batch))
        return batch

    def _count_distinct(self, key: _Key, batch: _Batch) -> int:
        queries = set() if self._earlier is None else self._earlier[key]
        queries.update(batch.queries)
        return len(queries)

    def _finish(self, key: _Key, batch: _Batch) -> None:
        if self._latest.get(key) is batch:
            del self._latest[key]

    async def _send(
        self, key: _Key, batch: _Batch, tag: QueryTag, token: context.FencingToken | None, previous: _Batch | None
    ) -> tuple[Row, ...]:
        settings, scope = key
        listing = scope.page_query(None)

        def choose() -> Statement:
            if batch.sent is None:
                distinct = self._count_distinct(key, batch)
                is_cheaper = distinct > 1 and should_cache(scope, distinct, self._sizes.get(key))
                batch.sent = listing if is_cheaper else batch.queries[0]
            return batch.sent, tag if len(batch.queries) == 1 else None

        if previous:
            await previous.task.wait_done(MAX_WAIT_SECONDS)
        # The traceback of a failure keeps this frame, which would link all consecutive failed reads.
        del previous
        try:
            with context.use_fencing_token(token):
                rows = await self._executor.read(settings, choose, None)
        finally:
            # A caller that arrives before the task is reported as done must not get this outcome.
            self._finish(key, batch)
        if scope.filterable and batch.sent == listing:
            self._sizes[key] = len(rows)
            if len(self._sizes) > MAX_SCOPES:
                self._sizes.popitem(last=False)
        return rows
