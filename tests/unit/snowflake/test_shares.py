"""Rate shares follow each replica's demand, and their sum never exceeds the limit, even with stale reads."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from random import Random

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from freehold.snowflake.shares import FULL_SHARE, DemandReport, RateShares, fair_share

Board = Mapping[int, tuple[int, DemandReport]]
"""Version and demand report of each replica."""

ACCOUNT = "AWS_EU_CENTRAL_1.XY12345"


@dataclass
class Member:
    """A simulated replica.

    Attributes:
        alive: False if the replica has stopped and uses no share.
        delayed_write: A write in flight, with the version that it is based on.
        expired_at: For each peer that noticed this replica stop, the replica's version at that time.
    """

    shares: RateShares = field(default_factory=RateShares)
    demands: dict[str, int] = field(default_factory=dict)
    alive: bool = False
    late: tuple[int, DemandReport] | None = None
    over: dict[int, int] = field(default_factory=dict)


class World:
    """Replicas that read and write reports, lose writes, read stale data, stop and restart."""

    def __init__(self, members: int) -> None:
        self.members = {each: Member() for each in range(members)}
        self.history: list[Board] = [{}]

    @property
    def board(self) -> Board:
        return self.history[-1]

    def renew(self, name: int, lost: str = "") -> None:
        """Read the peers' reports and write our own. `lost` is "request" to drop the write, or "for now" to delay it."""
        member = self.members[name]
        if not member.alive:
            member.alive = True
            member.shares.start_term()
        self.listen(name)
        write = self.board.get(name, (0, None))[0], member.shares.report
        if lost == "for now":
            member.late = write
        elif lost != "request":
            self._put(name, *write)

    def arrive(self, name: int) -> None:
        """Deliver a delayed write."""
        if late := self.members[name].late:
            self.members[name].late = None
            self._put(name, *late)

    def listen(self, name: int, ago: int = 0) -> None:
        """Read all reports as they were `ago` changes earlier."""
        member, board = self.members[name], self.history[max(0, len(self.history) - 1 - ago)]
        others = [
            announcement
            for other, (version, announcement) in board.items()
            if other != name and version > self.members[other].over.get(name, 0)
        ]
        member.shares.update_peers(board[name][1].revision if name in board else None, member.demands, others)

    def expire(self, name: int, by: int) -> None:
        """Let the peer `by` notice that the replica has stopped."""
        if not self.members[name].alive and name in self.board:
            self.members[name].over[by] = self.board[name][0]

    def used(self, account: str = ACCOUNT) -> list[int]:
        return [each.shares.usable_share(account) if each.alive else 0 for each in self.members.values()]

    def settle(self, **demands: int) -> list[int]:
        """Set demands, given as `_0=...`, renew until stable, and return the shares in use."""
        for name, demand in demands.items():
            self.members[int(name[1:])].demands[ACCOUNT] = demand
        for _ in range(4):
            for member in self.members:
                self.renew(member)
        return self.used()

    def _put(self, name: int, based_on: int, announcement: DemandReport) -> None:
        """Write a report with compare-and-set."""
        version = self.board.get(name, (0, None))[0]
        if version == based_on:
            self.history.append({**self.board, name: (version + 1, announcement)})

    def step(self, random: Random) -> None:
        """Perform one random action."""
        name, other = random.sample(list(self.members), 2)
        member = self.members[name]
        match random.choice(["renew", "renew", "renew", "lose", "arrive", "listen", "want", "want", "end", "expire"]):
            case "renew":
                self.renew(name)
            case "lose":
                self.renew(name, random.choice(["request", "for now"]))
            case "arrive":
                self.arrive(name)
            case "listen" if member.alive:
                self.listen(name, ago=random.randrange(4))
            case "want":
                member.demands[ACCOUNT] = random.choice([0, FULL_SHARE // 4, FULL_SHARE, FULL_SHARE])
            case "end" if random.random() < 0.2:
                member.alive = False
            case "expire":
                self.expire(name, by=other)


@given(st.randoms(use_true_random=True), st.integers(2, 4))
@settings(max_examples=60)
def test_sum_of_shares_never_exceeds_limit(random: Random, members: int) -> None:
    world = World(members)
    for _ in range(120):
        world.step(random)
        assert sum(world.used()) <= FULL_SHARE
        assert sum(world.used("never named")) <= FULL_SHARE


def settled(*demands: int) -> World:
    world = World(len(demands))
    world.settle(**{f"_{name}": demand for name, demand in enumerate(demands)})
    return world


def test_lower_share_applies_before_it_is_reported() -> None:
    world = settled(FULL_SHARE, 0)
    before = world.used()[0]
    world.members[0].demands[ACCOUNT] = 0
    world.listen(0)
    assert world.used()[0] < before
    assert world.board[0][1].for_account(ACCOUNT).share == before


def test_higher_share_applies_only_after_reporting_and_reading_peers() -> None:
    world = settled(0, 0)
    before = world.used()[0]
    world.members[0].demands[ACCOUNT] = FULL_SHARE
    world.renew(0, "request")
    world.listen(0)
    assert world.used()[0] == before  # Not reported yet.
    world.renew(0)
    assert world.used()[0] == before  # Peers not read yet.
    world.listen(0)
    assert world.used()[0] > before


def test_restarted_replica_uses_nothing_until_its_report_is_visible() -> None:
    world = settled(FULL_SHARE, 0)
    world.members[0].alive = False
    world.renew(0, "request")
    world.listen(0)
    assert world.used()[0] == 0


@pytest.mark.parametrize(
    ("demands", "shares"),
    [
        ((0,), (50_000,)),
        ((FULL_SHARE,), (FULL_SHARE,)),
        ((0, 0), (33_333, 33_333)),
        ((20_000, 30_000), (33_333, 33_333)),
        ((FULL_SHARE, 0), (98_500, 1_500)),
        ((FULL_SHARE, 20_000), (80_000, 20_000)),
        ((FULL_SHARE, FULL_SHARE), (50_000, 50_000)),
        ((FULL_SHARE, 60_000, 10_000), (45_000, 45_000, 10_000)),
        ((40_000, 10_000), (65_000, 35_000)),
        ((FULL_SHARE, 0, 0, 0), (97_750, 750, 750, 750)),
    ],
)
def test_shares_follow_demand_with_minimum_for_idle_replicas(demands: tuple[int, ...], shares: tuple[int, ...]) -> None:
    assert tuple(settled(*demands).used()) == shares


def test_share_is_returned_when_demand_ends() -> None:
    world = settled(FULL_SHARE, FULL_SHARE)
    assert world.settle(_0=0) == [1_500, 98_500]
    assert world.settle(_1=0) == [33_333, 33_333]


def test_share_of_stopped_replica_goes_to_others() -> None:
    world = settled(FULL_SHARE, FULL_SHARE)
    world.members[1].alive = False
    world.renew(0)
    assert world.used()[0] == 50_000  # The stop is not noticed yet.
    world.expire(1, by=0)
    for _ in range(2):
        world.renew(0)
    assert world.used() == [FULL_SHARE, 0]


def test_new_replica_gets_equal_share_immediately() -> None:
    world = World(2)
    for name in (0, 0, 1, 1):
        world.renew(name)
    assert world.used()[1] == 33_333


def test_report_is_unchanged_while_demand_is_stable() -> None:
    world = settled(FULL_SHARE, 20_000)
    before = [each.shares.report for each in world.members.values()]
    world.settle()
    assert [each.shares.report for each in world.members.values()] == before


@given(st.lists(st.integers(0, FULL_SHARE), min_size=1, max_size=40))
def test_fair_shares_add_up_to_limit(demands: list[int]) -> None:
    shares = [fair_share(each, [*demands[:place], *demands[place + 1 :]]) for place, each in enumerate(demands)]
    assert FULL_SHARE - len(demands) <= sum(shares) <= FULL_SHARE
