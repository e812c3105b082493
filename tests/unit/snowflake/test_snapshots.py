"""SHOW cache: shared reads, freshness, pagination and eviction, with a fake clock."""

from __future__ import annotations

import asyncio
import gc
import logging
import time
from collections.abc import Sequence
from dataclasses import replace

import pytest

from freehold import urgency
from freehold.kinds.registry import KINDS
from freehold.observation import Row
from freehold.snowflake import scopes, snapshots
from freehold.snowflake.credentials import Password
from freehold.snowflake.errors import OutcomeUnknown, SnowflakeError
from freehold.snowflake.scopes import ShowScope, enclosing_scope
from freehold.snowflake.settings import ConnectionSettings
from freehold.snowflake.snapshots import ShowCache, ShowResult
from freehold.sql import Sql, keywords
from tests.unit.snowflake.test_pool import SETTINGS

TABLES = enclosing_scope(KINDS["Table"], KINDS["Table"].target(("D", "S", "T")))
OTHERS = enclosing_scope(KINDS["Table"], KINDS["Table"].target(("D", "OTHER", "T")))


class Account:
    """A fake account that responds only when the test calls `respond`.

    Attributes:
        queries: Connection settings and SQL of each query so far.
        names: Object names in every scope, in order.
        priority: Priority of the latest query.
    """

    def __init__(self) -> None:
        self.now = 100.0
        self.asked: list[tuple[ConnectionSettings, str]] = []
        self.names: list[str | None] = ["A", "B"]
        self.aborted = 0
        self.urgency = urgency.PriorityContext()
        self._answers: list[asyncio.Future[Sequence[Row] | None]] = []

    async def read(self, settings: ConnectionSettings, query: Sql) -> Sequence[Row]:
        self.asked.append((settings, query.text))
        self.urgency = urgency.current_priority()
        answer: asyncio.Future[Sequence[Row] | None] = asyncio.get_running_loop().create_future()
        self._answers.append(answer)
        try:
            found = await answer
        except asyncio.CancelledError:
            self.aborted += 1
            self._answers.remove(answer)
            raise
        return self._page(query.text) if found is None else found

    async def answer(self, found: Sequence[Row] | SnowflakeError | None = None, *, after: float = 1.0) -> None:
        """Complete the oldest query with the given rows or error, or with `names` by default. Then run pending tasks."""
        await self.settle()
        self.now += after
        answer = self._answers.pop(0)
        if isinstance(found, SnowflakeError):
            answer.set_exception(found)
        else:
            answer.set_result(found)
        await self.settle()

    async def settle(self) -> None:
        """Run pending tasks."""
        for _ in range(10):
            await asyncio.sleep(0)

    def _page(self, query: str) -> Sequence[Row]:
        after = query.partition(" FROM '")[2].removesuffix("'")
        names = self.names[next((i for i, name in enumerate(self.names) if name == after), -1) + 1 :]
        limit = scopes.PAGE_SIZE if " LIMIT " in query else scopes.SHOW_ROW_LIMIT
        return [{"name": name, "owner": "R", "grantee_name": name, "read": self.now} for name in names[:limit]]


@pytest.fixture
def account() -> Account:
    return Account()


@pytest.fixture
def found(account: Account) -> ShowCache:
    return ShowCache(account.read, lambda: account.now, capacity=10)


def asks(
    found: ShowCache, not_before: float, *, settings: ConnectionSettings = SETTINGS, scope: ShowScope = TABLES
) -> asyncio.Task[ShowResult]:
    return asyncio.create_task(found.get(settings, scope, not_before))


async def test_concurrent_requesters_share_one_read(account: Account, found: ShowCache) -> None:
    waiting = [asks(found, 100) for _ in range(1000)]
    await account.answer()
    assert len({id(each) for each in await asyncio.gather(*waiting)}) == 1
    assert len(account.asked) == 1


async def test_fresh_entry_is_not_read_again(account: Account, found: ShowCache) -> None:
    waiting = asks(found, 100)
    await account.answer()
    assert await found.get(SETTINGS, TABLES, 100) is await waiting
    assert [row["owner"] for row in (await waiting).rows_named("A")] == ["R"]
    assert (await waiting).rows_named("a") == ()


async def test_writers_during_read_share_a_later_read(account: Account, found: ShowCache) -> None:
    first = asks(found, 100)
    await account.settle()
    account.now = 105
    late = [asks(found, 105) for _ in range(3)]
    await account.settle()
    assert len(account.asked) == 1, "one after the other"
    await account.answer()
    assert first.done()
    assert not any(each.done() for each in late)
    await account.answer()
    assert [each.result().started_at for each in (first, *late)] == [100, 106, 106, 106]
    assert len(account.asked) == 2


async def test_writer_before_second_page_gets_a_later_read(
    account: Account, found: ShowCache, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(scopes, "PAGE_SIZE", 2)
    account.names = ["A", "B", "C"]
    first = asks(found, 100)
    await account.answer()
    late = asks(found, account.now)
    await account.answer()
    assert first.done()
    assert not late.done()
    await account.answer()
    await account.answer()
    assert late.result().started_at == 102
    assert [query.rpartition(" LIMIT ")[2] for _, query in account.asked] == ["2", "2 FROM 'B'", "2", "2 FROM 'B'"]


async def test_future_timestamp_is_treated_as_now(account: Account, found: ShowCache) -> None:
    waiting = asks(found, float("inf"))
    await account.answer()
    assert waiting.result().started_at == 100


@pytest.mark.parametrize(
    "other",
    [
        SETTINGS.with_role("ANOTHER"),
        replace(SETTINGS, account_key="R.ANOTHER"),
        replace(SETTINGS, user="ANOTHER"),
        replace(SETTINGS, credential=Password("the rotated Secret", "new")),
    ],
    ids=["role", "account", "user", "secret"],
)
async def test_entries_are_not_shared_between_logins(
    account: Account, found: ShowCache, other: ConnectionSettings
) -> None:
    mine, theirs = asks(found, 100), asks(found, 100, settings=other)
    await account.answer(SnowflakeError("the key was revoked", number=390144))
    await account.answer()
    assert isinstance(mine.exception(), SnowflakeError)
    assert theirs.result().size == 2
    assert [settings for settings, _ in account.asked] == [SETTINGS, other]


async def test_failure_affects_only_current_waiters(account: Account, found: ShowCache) -> None:
    waiting = [asks(found, 100) for _ in range(3)]
    await account.answer(SnowflakeError("no", number=2043))
    assert {str(each.exception()) for each in waiting} == {"002043: no"}
    again = asks(found, 100)
    await account.answer()
    assert again.result().size == 2


async def test_read_is_canceled_only_with_its_last_waiter(account: Account, found: ShowCache) -> None:
    waiting = [asks(found, 100) for _ in range(3)]
    await account.settle()
    for each in waiting[:2]:
        each.cancel()
    await account.settle()
    assert account.aborted == 0
    waiting[2].cancel()
    await account.settle()
    assert account.aborted == 1


async def test_failure_without_waiters_is_not_logged() -> None:
    async def read(*_: object) -> Sequence[Row]:
        try:
            await asyncio.Event().wait()
        finally:
            raise SnowflakeError("aborted")

    told: list[object] = []
    asyncio.get_running_loop().set_exception_handler(lambda _, context: told.append(context))
    waiting = asks(ShowCache(read, time.monotonic), 100)
    await asyncio.sleep(0)
    await asyncio.sleep(0)
    waiting.cancel()
    await asyncio.wait([waiting])
    await asyncio.sleep(0)
    del waiting
    gc.collect()
    assert told == []


async def test_requester_during_cancellation_gets_new_read(account: Account, found: ShowCache) -> None:
    gone = asks(found, 100)
    await account.settle()
    gone.cancel()
    await asyncio.sleep(0)
    waiting = asks(found, 100)
    await account.settle()
    assert not waiting.done()
    await account.answer()
    assert waiting.result().size == 2


async def test_immediately_canceled_requester_leaves_no_state(account: Account, found: ShowCache) -> None:
    gone = asks(found, 100)
    await asyncio.sleep(0)
    gone.cancel()
    await account.settle()
    waiting = asks(found, 100)
    await account.settle()
    await account.answer()
    assert waiting.result().size == 2


async def test_pages_are_joined_and_deduplicated(
    account: Account, found: ShowCache, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(scopes, "PAGE_SIZE", 3)
    waiting = asks(found, 100)
    await account.answer(
        [{"name": "A", "arguments": "()"}, {"name": "F", "arguments": "()"}, {"name": "F", "arguments": "(INT)"}]
    )
    await account.answer([{"name": "F", "arguments": "(INT)"}, {"name": "F", "arguments": "(DATE)"}])
    snapshot = waiting.result()
    assert [row["arguments"] for row in snapshot.rows_named("F")] == ["()", "(INT)", "(DATE)"]
    assert snapshot.size == 4


async def test_pagination_stops_without_progress(
    account: Account, found: ShowCache, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(scopes, "PAGE_SIZE", 2)
    waiting = asks(found, 100)
    for _ in range(2):
        await account.answer([{"name": "A"}, {"name": "B"}])
    assert waiting.result().rows_named("B")


async def test_pagination_stops_at_size_limit(
    account: Account, found: ShowCache, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(scopes, "PAGE_SIZE", 2)
    monkeypatch.setattr(snapshots, "MAX_SCOPE_ROWS", 4)
    account.names = list("ABCDEFGH")
    waiting = asks(found, 100)
    await account.answer()
    await account.answer()
    assert waiting.result().size == 4


async def test_unreadable_row_is_skipped_and_logged_once(
    account: Account, found: ShowCache, caplog: pytest.LogCaptureFixture
) -> None:
    account.names = ["A", None, "C"]
    for _ in range(2):
        waiting = asks(found, account.now)
        await account.answer()
    assert [bool(waiting.result().rows_named(name)) for name in "AC"] == [True, True]
    assert len([each for each in caplog.records if each.levelno == logging.WARNING]) == 1


async def test_least_recently_used_entry_is_evicted(account: Account, found: ShowCache) -> None:
    account.names = list("ABCD")
    third = ShowScope(keywords("SHOW TABLES IN ACCOUNT"))
    for scope in (TABLES, OTHERS, TABLES, third):
        waiting = asks(found, 100, scope=scope)
        await account.settle()
        if not waiting.done():
            await account.answer()
    assert len(account.asked) == 3
    assert await found.get(SETTINGS, TABLES, 100)
    again = asks(found, 100, scope=OTHERS)
    await account.answer()
    assert again.done()
    assert len(account.asked) == 4


async def test_removed_provider_leaves_no_entries_even_from_read_in_flight(account: Account, found: ShowCache) -> None:
    other = replace(SETTINGS, provider="team/other")
    for settings in (SETTINGS, other):
        waiting = asks(found, 100, settings=settings)
        await account.answer()
        assert waiting.done()
    waiting = asks(found, 100, scope=OTHERS)
    await account.settle()
    found.forget(SETTINGS.provider)
    await account.answer()
    assert waiting.done()
    assert found._entries.keys() == {(other, TABLES)}


async def test_old_entry_expires(account: Account, found: ShowCache) -> None:
    for scope in (TABLES, OTHERS):
        waiting = asks(found, 100, scope=scope)
        await account.answer(after=1000)
        assert waiting.done()
    again = asks(found, 100)
    await account.answer()
    assert again.result().started_at == 2100


async def test_first_requester_bypasses_cache_and_later_ones_share_read(account: Account, found: ShowCache) -> None:
    assert await found.get_if_cheaper(SETTINGS, TABLES, 100, "A") is None
    shared = [asyncio.create_task(found.get_if_cheaper(SETTINGS, TABLES, 100, name)) for name in "BCDEF"]
    await account.answer()
    assert all(each.result() for each in shared)
    assert len(account.asked) == 1


async def test_repeated_requester_counts_once(account: Account, found: ShowCache) -> None:
    assert [await found.get_if_cheaper(SETTINGS, TABLES, 100, "A") for _ in range(3)] == [None] * 3
    assert account.asked == []


async def test_requests_before_freshness_bound_are_not_counted(account: Account, found: ShowCache) -> None:
    assert await found.get_if_cheaper(SETTINGS, TABLES, 100, "A") is None
    account.now = 200
    assert await found.get_if_cheaper(SETTINGS, TABLES, 199, "B") is None
    assert account.asked == []


async def test_scope_shared_in_previous_interval_is_cached_immediately(account: Account, found: ShowCache) -> None:
    asking = [asyncio.create_task(found.get_if_cheaper(SETTINGS, TABLES, 100, name)) for name in "ABCD"]
    await account.answer()
    assert asking[-1].done()
    account.now = 190
    shared = asyncio.create_task(found.get_if_cheaper(SETTINGS, TABLES, 140, "A"))
    await account.answer()
    assert shared.result()


@pytest.mark.parametrize(
    ("failure", "alone"),
    [
        (OutcomeUnknown("internal error", number=603), True),
        (OutcomeUnknown("it took too long", number=630), True),
        (OutcomeUnknown("no answer"), False),
        (SnowflakeError("there is no such schema", number=2043), False),
    ],
    ids=["internal error", "too long", "no answer", "refused"],
)
async def test_server_failure_on_scope_falls_back_to_single_lookups_temporarily(
    account: Account, found: ShowCache, failure: SnowflakeError, alone: bool
) -> None:
    asking = [asyncio.create_task(found.get_if_cheaper(SETTINGS, TABLES, 100, name)) for name in "ABC"]
    await account.answer(failure)
    assert [each.exception() for each in asking[1:]] == [None if alone else failure] * 2
    again = [asyncio.create_task(found.get_if_cheaper(SETTINGS, TABLES, account.now, name)) for name in "ABC"]
    await account.settle()
    assert all(each.done() and each.result() is None for each in again) is alone
    for each in again:
        each.cancel()
    account.now += 900
    later = [asyncio.create_task(found.get_if_cheaper(SETTINGS, TABLES, account.now, name)) for name in "ABC"]
    await account.answer()
    assert later[-1].result()


async def test_binding_scope_has_no_fallback_to_single_lookups(account: Account, found: ShowCache) -> None:
    slots = ShowScope(keywords("SHOW GRANTS TO ROLE R"), "privilege", paginated=False, filterable=False)
    asking = asyncio.create_task(found.get_if_cheaper(SETTINGS, slots, 100, "SELECT"))
    await account.answer(OutcomeUnknown("internal error", number=603))
    assert isinstance(asking.exception(), OutcomeUnknown)


async def test_few_requesters_bypass_cache_for_huge_scope(
    account: Account, found: ShowCache, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(scopes, "PAGE_SIZE", 5000)
    monkeypatch.setattr(snapshots, "MAX_SCOPE_ROWS", 5000)
    huge = OTHERS
    account.names = [str(number) for number in range(3000)]
    waiting = asks(found, 100, scope=huge)
    await account.answer()
    assert waiting.result().size == 3000
    account.now = 1000
    assert [await found.get_if_cheaper(SETTINGS, huge, 500, str(number)) for number in range(6)] == [None] * 6
    shared = asyncio.create_task(found.get_if_cheaper(SETTINGS, huge, 500, "6"))
    await account.answer()
    assert shared.result()


async def test_read_has_highest_priority_of_its_waiters(account: Account) -> None:
    shared = ShowCache(account.read, lambda: account.now)

    async def ask(rank: float) -> None:
        with urgency.use_priority(rank):
            await shared.get(SETTINGS, TABLES, account.now)

    tasks = [asyncio.create_task(ask(3))]
    await account.settle()
    assert account.urgency.rank == 3
    tasks += [asyncio.create_task(ask(each)) for each in (1, 2)]
    await account.settle()
    assert account.urgency.rank == 1
    await account.answer()
    await asyncio.gather(*tasks)
