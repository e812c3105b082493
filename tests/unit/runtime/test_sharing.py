"""Tests for rate limit shares in Leases. A share is usable once visible and free once its Lease has ended."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from datetime import timedelta

from freehold.kinds.account.providerconfig import RateLimit
from freehold.kube.lease import Lease
from freehold.kube.objects import LEASES, Object
from freehold.snowflake.budget import RateLimits
from freehold.snowflake.shares import FULL_SHARE, DemandReport
from freehold_controllers.sharing import SHARES_ANNOTATION, RateLimitSharing
from tests.harness.memory import MemoryKube
from tests.unit.snowflake.test_budget import LOGIN

DURATION = timedelta(seconds=15)
EQUAL_OF_TWO = FULL_SHARE // 3


class World:
    """An API server and replicas that share one clock."""

    def __init__(self) -> None:
        self.kube = MemoryKube()
        self.now = 1000.0

    def member(self, name: str) -> Member:
        return Member(self, name)

    async def held(self, name: str) -> Member:
        """Return a replica that has acquired its Lease and observed it."""
        self.kube.put(LEASES, name, "freehold", spec={"holderIdentity": ""})
        member = self.member(name)
        await member.renew()
        await member.look()
        return member


class Member:
    """A replica that shares rate limits through its Lease."""

    def __init__(self, world: World, name: str) -> None:
        self._world = world
        self._seen: list[Object] = []
        self.sharing = RateLimitSharing(clock=lambda: world.now)
        self.lease = Lease(
            *(world.kube, "freehold", name, f"{name}-1", DURATION),
            annotations=self.sharing.lease_annotations,
            clock=lambda: world.now,
        )

    async def renew(self) -> None:
        await self.lease.renew()

    async def look(self) -> None:
        """Deliver pending Lease changes to the replica."""
        async for page in self._world.kube.list(LEASES, "freehold"):
            for each in page.objects:
                if each not in self._seen:
                    self._seen.append(each)
                    self.sharing.on_lease_change(None, each)
        await asyncio.sleep(0)

    @property
    def share(self) -> int:
        return self.sharing.rate_limiter.share("account")

    @property
    def told(self) -> DemandReport:
        lease = Object(self._world.kube.objects[LEASES.plural, "freehold", self.lease.name])
        return DemandReport.model_validate_json(lease.annotations[SHARES_ANNOTATION])


async def test_share_is_unusable_until_visible_to_peers() -> None:
    world = World()
    world.kube.put(LEASES, "a", "freehold", spec={"holderIdentity": ""})
    member = world.member("a")
    assert member.share == 0
    await member.renew()
    assert member.share == 0
    await member.look()
    assert member.share == FULL_SHARE // 2


async def test_joining_replica_gets_share_and_peers_shrink() -> None:
    world = World()
    first = await world.held("a")
    second = await world.held("b")
    assert second.share == EQUAL_OF_TWO
    await first.look()
    assert first.share == EQUAL_OF_TWO


async def test_report_is_stable_without_changes() -> None:
    world = World()
    members = [await world.held(name) for name in "ab"]
    for member in members * 2:
        await member.look()
        await member.renew()
    before = [member.told for member in members]
    for member in members:
        await member.look()
        await member.renew()
    assert [member.told for member in members] == before


async def after_the_end_of_another(end: Callable[[World], Awaitable[None]]) -> tuple[World, Member]:
    world = World()
    first = await world.held("a")
    await world.held("b")
    for _ in range(2):
        await first.renew()
        await first.look()
    assert first.share == EQUAL_OF_TWO
    await end(world)
    return world, first


async def test_share_of_dead_replica_is_freed_after_lease_duration() -> None:
    async def lost(_: World) -> None:
        """Do nothing, as a crashed replica does."""

    world, first = await after_the_end_of_another(lost)
    world.now += 14
    for _ in range(3):
        await first.renew()
        await first.look()
    assert first.share == EQUAL_OF_TWO
    world.now += 2
    for _ in range(3):
        await first.renew()
        await first.look()
    assert first.share == FULL_SHARE // 2


async def test_no_peer_expires_while_cache_is_stale() -> None:
    async def lost(_: World) -> None:
        """Do nothing, as a crashed replica does."""

    world, first = await after_the_end_of_another(lost)
    for _ in range(4):
        world.now += 10
        await first.renew()
    assert first.told.equal == EQUAL_OF_TWO


async def test_deleted_lease_does_not_free_share_immediately() -> None:
    async def delete(world: World) -> None:
        world.kube.remove(LEASES, "b", "freehold")

    _, first = await after_the_end_of_another(delete)
    for _ in range(3):
        await first.renew()
        await first.look()
    assert first.share == EQUAL_OF_TWO


async def test_released_lease_frees_share_immediately() -> None:
    async def release(world: World) -> None:
        lease = await world.kube.get(LEASES, "b", "freehold")
        await world.kube.replace(LEASES, {**lease.raw, "spec": {**lease.spec, "holderIdentity": ""}})

    _, first = await after_the_end_of_another(release)
    for _ in range(2):
        await first.look()
        await first.renew()
    await first.look()
    assert first.share == FULL_SHARE // 2


async def test_reacquired_lease_starts_without_share() -> None:
    world = World()
    member = await world.held("a")
    world.now += 20
    await member.renew()
    assert member.share == 0
    await member.look()
    assert member.share == FULL_SHARE // 2


async def test_leases_without_valid_shares_are_ignored() -> None:
    world = World()
    member = await world.held("a")
    for name, told in (("turn", {}), ("odd", {SHARES_ANNOTATION: "?"})):
        world.kube.put(LEASES, name, "freehold", metadata={"annotations": told}, spec={"holderIdentity": "them"})
    for _ in range(2):
        await member.look()
        await member.renew()
    assert member.told.equal == FULL_SHARE // 2


async def hurried(member: Member) -> bool:
    """Renew the Lease and return True if the replica requests an early renewal."""
    asked = asyncio.Event()
    await member.look()
    task = asyncio.create_task(member.sharing.run_early_renewals(asked.set))
    await asyncio.sleep(0)
    task.cancel()
    if asked.is_set():
        await member.renew()
    return asked.is_set()


async def come_to_rest(*members: Member) -> int:
    """Run early renewals until none is requested, and return their number."""
    renewals = [sum([await hurried(each) for each in members]) for _ in range(5)]
    assert renewals[-1] == 0
    return sum(renewals)


@contextmanager
def short(member: Member) -> Iterator[None]:
    """Keep one statement waiting for the account's rate limit."""
    budgets = member.sharing.rate_limiter
    budgets.set_limits("account", RateLimits(per_account=RateLimit(rate=1, burst=1)))
    task = asyncio.create_task(budgets.take(replace(LOGIN, account_key="account")))
    try:
        yield
    finally:
        task.cancel()


async def test_early_renewals_rebalance_shares_for_joining_replica() -> None:
    world = World()
    first = await world.held("a")
    with short(first):
        assert await come_to_rest(first) == 1
        assert first.share == FULL_SHARE
        second = await world.held("b")
        assert second.share == 0
        assert await come_to_rest(first, second) <= 2
        assert second.share > 0
        for member in (second, first):
            await member.renew()
            await come_to_rest(first, second)
        assert second.share < FULL_SHARE // 50
        with short(second):
            assert await come_to_rest(first, second) == 2
            assert first.share == second.share == FULL_SHARE // 2


async def test_regular_renewals_trigger_no_early_renewals() -> None:
    world = World()
    members = [await world.held(name) for name in "ab"]
    with short(members[0]):
        await come_to_rest(*members)
        for member in members:
            await member.renew()
        assert await come_to_rest(*members) == 0


async def test_replica_without_spare_share_does_not_renew_early() -> None:
    world = World()
    busy, idle, other = members = [await world.held(name) for name in "abc"]
    with short(busy):
        for member in members * 2:
            await come_to_rest(*members)
            await member.renew()
        await come_to_rest(*members)
        with short(other):
            assert [await hurried(each) for each in (other, idle, busy)] == [True, False, True]
