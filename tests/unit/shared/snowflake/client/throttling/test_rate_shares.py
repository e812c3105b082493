"""Rate shares follow each replica's demand, and their sum never exceeds the limit, even with stale reads."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from random import Random

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from freehold.snowflake.client.rate_shares import FULL_SHARE, DemandReport, RateShares, fair_share

Reports = Mapping[int, tuple[int, DemandReport]]
"""Version and demand report of each replica."""

ACCOUNT = "AWS_EU_CENTRAL_1.XY12345"


@dataclass
class Replica:
    """A simulated replica.

    Attributes:
        alive: False if the replica has stopped and uses no share.
        delayed_write: A write in flight, with the version that it is based on.
        expired_at: For each peer that noticed this replica stop, the replica's version at that time.
    """

    shares: RateShares = field(default_factory=RateShares)
    demands: dict[str, int] = field(default_factory=dict)
    alive: bool = False
    delayed_write: tuple[int, DemandReport] | None = None
    expired_at: dict[int, int] = field(default_factory=dict)


class ShareSimulation:
    """Replicas that read and write reports, lose writes, read stale data, stop and restart."""

    def __init__(self, replica_count: int) -> None:
        self.replicas = {each: Replica() for each in range(replica_count)}
        self.history: list[Reports] = [{}]

    @property
    def reports(self) -> Reports:
        return self.history[-1]

    def renew(self, name: int, lost: str = "") -> None:
        """Read the peers' reports and write ours. `lost` is "request" to drop the write, or "for now" to delay it."""
        replica = self.replicas[name]
        if not replica.alive:
            replica.alive = True
            replica.shares.start_term()
        self.read_peers(name)
        write = self.reports.get(name, (0, None))[0], replica.shares.report
        if lost == "for now":
            replica.delayed_write = write
        elif lost != "request":
            self._put(name, *write)

    def deliver(self, name: int) -> None:
        """Deliver a delayed write."""
        if delayed := self.replicas[name].delayed_write:
            self.replicas[name].delayed_write = None
            self._put(name, *delayed)

    def read_peers(self, name: int, ago: int = 0) -> None:
        """Read all reports as they were `ago` changes earlier."""
        replica, reports = self.replicas[name], self.history[max(0, len(self.history) - 1 - ago)]
        others = [
            report
            for other, (version, report) in reports.items()
            if other != name and version > self.replicas[other].expired_at.get(name, 0)
        ]
        replica.shares.update_peers(reports[name][1].revision if name in reports else None, replica.demands, others)

    def expire(self, name: int, by: int) -> None:
        """Let the peer `by` notice that the replica has stopped."""
        if not self.replicas[name].alive and name in self.reports:
            self.replicas[name].expired_at[by] = self.reports[name][0]

    def used(self, account: str = ACCOUNT) -> list[int]:
        return [each.shares.usable_share(account) if each.alive else 0 for each in self.replicas.values()]

    def settle(self, **demands: int) -> list[int]:
        """Set demands, given as `_0=...`, renew until stable, and return the shares in use."""
        for name, demand in demands.items():
            self.replicas[int(name[1:])].demands[ACCOUNT] = demand
        for _ in range(4):
            for replica in self.replicas:
                self.renew(replica)
        return self.used()

    def _put(self, name: int, based_on: int, report: DemandReport) -> None:
        """Write a report with compare-and-set."""
        version = self.reports.get(name, (0, None))[0]
        if version == based_on:
            self.history.append({**self.reports, name: (version + 1, report)})

    def step(self, random: Random) -> None:
        """Perform one random action."""
        name, other = random.sample(list(self.replicas), 2)
        replica = self.replicas[name]
        match random.choice(["renew", "renew", "renew", "lose", "arrive", "listen", "want", "want", "end", "expire"]):
            case "renew":
                self.renew(name)
            case "lose":
                self.renew(name, random.choice(["request", "for now"]))
            case "arrive":
                self.deliver(name)
            case "listen" if replica.alive:
                self.read_peers(name, ago=random.randrange(4))
            case "want":
                replica.demands[ACCOUNT] = random.choice([0, FULL_SHARE // 4, FULL_SHARE, FULL_SHARE])
            case "end" if random.random() < 0.2:
                replica.alive = False
            case "expire":
                self.expire(name, by=other)


@pytest.mark.slow
@given(st.randoms(use_true_random=True), st.integers(2, 4))
@settings(max_examples=60)
def test_sum_of_shares_never_exceeds_limit(random: Random, members: int) -> None:
    simulation = ShareSimulation(members)
    for _ in range(120):
        simulation.step(random)
        assert sum(simulation.used()) <= FULL_SHARE
        assert sum(simulation.used("never named")) <= FULL_SHARE


def settled(*demands: int) -> ShareSimulation:
    simulation = ShareSimulation(len(demands))
    simulation.settle(**{f"_{name}": demand for name, demand in enumerate(demands)})
    return simulation


def test_lower_share_applies_before_it_is_reported() -> None:
    simulation = settled(FULL_SHARE, 0)
    before = simulation.used()[0]
    simulation.replicas[0].demands[ACCOUNT] = 0
    simulation.read_peers(0)
    assert simulation.used()[0] < before
    assert simulation.reports[0][1].for_account(ACCOUNT).share == before


def test_higher_share_applies_only_after_reporting_and_reading_peers() -> None:
    simulation = settled(0, 0)
    before = simulation.used()[0]
    simulation.replicas[0].demands[ACCOUNT] = FULL_SHARE
    simulation.renew(0, "request")
    simulation.read_peers(0)
    assert simulation.used()[0] == before  # Not reported yet.
    simulation.renew(0)
    assert simulation.used()[0] == before  # Peers not read yet.
    simulation.read_peers(0)
    assert simulation.used()[0] > before


def test_restarted_replica_uses_nothing_until_its_report_is_visible() -> None:
    simulation = settled(FULL_SHARE, 0)
    simulation.replicas[0].alive = False
    simulation.renew(0, "request")
    simulation.read_peers(0)
    assert simulation.used()[0] == 0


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
    simulation = settled(FULL_SHARE, FULL_SHARE)
    assert simulation.settle(_0=0) == [1_500, 98_500]
    assert simulation.settle(_1=0) == [33_333, 33_333]


def test_share_of_stopped_replica_goes_to_others() -> None:
    simulation = settled(FULL_SHARE, FULL_SHARE)
    simulation.replicas[1].alive = False
    simulation.renew(0)
    assert simulation.used()[0] == 50_000  # The stop is not noticed yet.
    simulation.expire(1, by=0)
    for _ in range(2):
        simulation.renew(0)
    assert simulation.used() == [FULL_SHARE, 0]


def test_new_replica_gets_equal_share_immediately() -> None:
    simulation = ShareSimulation(2)
    for name in (0, 0, 1, 1):
        simulation.renew(name)
    assert simulation.used()[1] == 33_333


def test_report_is_unchanged_while_demand_is_stable() -> None:
    simulation = settled(FULL_SHARE, 20_000)
    before = [each.shares.report for each in simulation.replicas.values()]
    simulation.settle()
    assert [each.shares.report for each in simulation.replicas.values()] == before


@given(st.lists(st.integers(0, FULL_SHARE), min_size=1, max_size=40))
def test_fair_shares_add_up_to_limit(demands: list[int]) -> None:
    shares = [fair_share(each, [*demands[:index], *demands[index + 1 :]]) for index, each in enumerate(demands)]
    assert FULL_SHARE - len(demands) <= sum(shares) <= FULL_SHARE
