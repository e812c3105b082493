"""Sharing of reads that must be as recent as the caller's own query."""

from __future__ import annotations

import asyncio
import gc
import weakref
from collections.abc import Callable
from typing import cast

import pytest

from freehold.base import context
from freehold.base.sql import keywords
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.client.executor import Executor, Statement
from freehold.snowflake.client.reads import live_reads
from freehold.snowflake.client.reads.live_reads import LiveReads, LiveRows
from freehold.snowflake.client.reads.show_cache import ShowScope
from freehold.snowflake.model.observation import Row
from freehold.snowflake.sql.query_tag import QueryTag
from tests.harness.fakes.snowflake_client import SETTINGS

TAG = QueryTag(kind="Warehouse", namespace="n", name="x", uid="u")
A, B, ALL = keywords("SHOW A"), keywords("SHOW B"), keywords("SHOW ALL")
SCOPE = ShowScope(ALL, paginated=False)


class Account:
    """Answers each query with its number. The first answer waits for `resume`, and the listing fails."""

    def __init__(self) -> None:
        self.sent: list[Statement] = []
        self.started, self.resume = asyncio.Event(), asyncio.Event()
        self.reads = LiveReads(cast("Executor", self))

    async def read(self, _settings: object, query: Callable[[], Statement], tag: QueryTag | None) -> tuple[Row, ...]:
        self.sent.append(statement := query() if callable(query) else (query, tag))
        number = len(self.sent)
        self.started.set()
        if statement[0] == ALL:
            raise SnowflakeError("not authorized", number=2003, sqlstate="02000")
        if number == 1:
            await self.resume.wait()
        return ({"number": number},)


async def test_late_callers_share_the_next_read_even_if_the_first_hangs(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(live_reads, "MAX_WAIT_SECONDS", 0)
    account = Account()
    first = asyncio.create_task(account.reads.read(SETTINGS, A, TAG))
    await account.started.wait()
    late = await asyncio.gather(*(account.reads.read(SETTINGS, A, TAG) for _ in range(3)))
    account.resume.set()
    assert (await first, late) == (LiveRows(({"number": 1},)), [LiveRows(({"number": 2},))] * 3)
    assert account.sent == [(A, TAG), (A, None)]


async def test_callers_send_their_own_queries_if_the_listing_is_rejected() -> None:
    account = Account()
    await asyncio.gather(*(account.reads.read(SETTINGS, each, TAG, SCOPE) for each in (A, B)))
    assert account.sent == [(ALL, None), (A, TAG), (B, TAG)]


async def test_caller_that_joins_a_read_releases_its_worker() -> None:
    account, released = Account(), list[str]()

    async def read(caller: str) -> None:
        with context.use_worker(lambda: released.append(caller)):
            await account.reads.read(SETTINGS, A, TAG)

    account.resume.set()
    await asyncio.gather(read("first"), read("second"))
    assert released == ["second"]


async def test_finished_read_is_freed_without_the_garbage_collector() -> None:
    account = Account()
    gc.disable()
    try:
        reading = asyncio.create_task(account.reads.read(SETTINGS, A, TAG))
        await account.started.wait()
        (read,) = (weakref.ref(each.task) for each in account.reads._latest.values())
        account.resume.set()
        await reading
        assert read() is None
    finally:
        gc.enable()
