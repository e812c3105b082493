"""Tests of sharding and fencing while replicas are frozen, disconnected or terminated.

Two replicas run with 2-second Leases and clocks that are two hours apart. Assertions use the emulator's journal.
"""

from __future__ import annotations

import signal
import time
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from freehold.kube.objects import LEASES, Object
from freehold.kube.transport import build_url
from freehold.placement import SHARD_COUNT, is_replica_lease
from freehold.snowflake.shares import FULL_SHARE, AccountShare, DemandReport
from freehold_controllers.reconciler.attempts import MAX_TRANSIT_TIME
from freehold_controllers.reconciler.placing import shard_key
from freehold_controllers.sharing import SHARES_ANNOTATION
from freehold_devstack.controlplane import ControlPlane
from freehold_devstack.processes import until
from freehold_devstack.snowflake.journal import JournalEntry
from tests.harness.chart import NAMESPACE, install_without_pods, only
from tests.harness.controllers import Controller
from tests.harness.endpoint import Endpoint
from tests.harness.placement import sent, terms, violations
from tests.integration.controllers.tenant import DEADLINE, Tenant
from tests.integration.runtime.crew import Crew, Member

PASSWORD = "correct horse battery staple"
ANNA = {"password": PASSWORD, "roles": ["SYSADMIN"], "default_role": "SYSADMIN"}
LEASE = 2
FREEZE = 6
STATEMENT_LIMIT = 8
ABORTED = "000604"
WINDOW = 2.0
"""Allowed delay between the fence and the emulator on a busy machine. Every freeze lasts longer."""

INSTALLED, DISABLED = only("Database", "DatabaseRole")
"""Installing few kinds keeps restarts of the replicas and the API server fast."""


class Site:
    """A tenant whose DatabaseRoles the replicas reconcile. Each role is in a database named after its resource."""

    def __init__(self, team: Tenant, crew: Crew) -> None:
        self.team, self.crew, self.endpoint = team, crew, team.endpoint
        self._since = self.endpoint.sequence

    def declare(self, name: str, comment: str) -> None:
        self.endpoint.sql(f'CREATE DATABASE IF NOT EXISTS "{name}"', role="SYSADMIN")
        self.team.apply("DatabaseRole", name, spec={"name": "R", "databaseName": name, "comment": comment})

    def settle(self, name: str, comment: str) -> None:
        """Apply a DatabaseRole and wait until it is Ready."""
        self.declare(name, comment)
        self.crew.until(
            lambda: self.team.conditions("DatabaseRole", name).get("Ready", {}).get("status") == "True",
            f"{name} to be ready",
        )

    def holder(self, name: str) -> str:
        """Return the name of the replica that owns the shard of such a role, or an empty string."""
        role = {"kind": "DatabaseRole", "metadata": {"namespace": self.team.namespace}, "spec": {"databaseName": name}}
        seat = self.crew.assignment.owners.get(shard_key(Object(role)))
        return seat.replica.partition("_")[0] if seat else ""

    def statements(self, verb: str, name: str) -> list[JournalEntry]:
        return self.endpoint.statements(f'^{verb} DATABASE ROLE "{name}"')

    def sender(self, verb: str, name: str) -> Member:
        """Wait for a statement and return the replica that sent it first."""
        self.crew.until(lambda: self.statements(verb, name), f"{verb} of {name}")
        _, _, held = next(sent(self.statements(verb, name)))
        self.crew.until(lambda: held in terms(self.crew.history), "the watch to show its epoch")
        return next(each for each in self.crew.members if terms(self.crew.history)[held].member[0] == each.name)

    def hang(self, name: str) -> Member:
        """Create a role, make its ALTER hang, and return the waiting replica."""
        self.settle(name, "first")
        self.endpoint.fault("^ALTER", "hang")
        self.declare(name, "second")
        return self.sender("ALTER", name)

    def outcome(self, name: str) -> str | None:
        """Wait until the role's first ALTER finishes and return its outcome."""
        self.crew.until(lambda: self.statements("ALTER", name)[0].outcome, "the statement to end")
        return self.statements("ALTER", name)[0].outcome

    def thaw(self, member: Member, frozen: float) -> None:
        """Resume a frozen replica after it has lost its shards and `FREEZE_SECONDS` have passed."""
        self.crew.until(lambda: not self.crew.share(member) and time.monotonic() > frozen + FREEZE, "the freeze's end")
        self.crew.whole()

    def violations(self) -> list[str]:
        journal = self.endpoint.since(self._since)
        self.crew.catch_up()
        return list(violations(journal, self.crew.history, window=WINDOW).values())


@pytest.fixture(scope="module")
def team(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Tenant]:
    with ControlPlane() as plane:
        install_without_pods(plane, INSTALLED)
        endpoint = Endpoint(tmp_path_factory.mktemp("endpoint"), {"accounts": [{"users": {"ANNA": ANNA}}]})
        tenant = Tenant(plane, endpoint, "team").create_namespace()
        tenant.provide("ANNA", PASSWORD)
        yield tenant
        endpoint.stop()


@pytest.fixture(scope="module")
def crew(team: Tenant, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Crew]:
    plane, folder = team.control_plane, tmp_path_factory.mktemp("members")
    options = (
        f"--allowed-hosts={team.endpoint.host}:{team.endpoint.port}",
        f"--lease-duration={LEASE}",
        f"--statement-timeout={STATEMENT_LIMIT}",
        DISABLED,
    )
    members = (Member(plane, folder, name, skew, *options) for name, skew in (("a", 3600), ("b", -3600)))
    with closing(Crew(plane, *members)) as started:
        yield started


@pytest.fixture
def site(team: Tenant, crew: Crew) -> Site:
    team.endpoint.clear_faults()
    crew.whole()
    return Site(team, crew)


def test_replica_responds_to_rate_demand_before_lease_renewal(team: Tenant, tmp_path: Path) -> None:
    plane = team.control_plane
    short = DemandReport(accounts={"WANTED": AccountShare(demand=FULL_SHARE, share=0)})
    lease = {
        "apiVersion": "coordination.k8s.io/v1",
        "kind": "Lease",
        "metadata": {
            "name": "short",
            "namespace": NAMESPACE,
            "annotations": {SHARES_ANNOTATION: short.model_dump_json()},
        },
        "spec": {"holderIdentity": "short", "leaseDurationSeconds": 60},
    }

    def answered() -> bool:
        leases = map(Object, plane.api.items(build_url(LEASES, NAMESPACE)))
        return any(
            "WANTED" in each.annotations[SHARES_ANNOTATION]
            for each in leases
            if is_replica_lease(each, "freehold-schema")
        )

    member = Controller(plane, "schema", tmp_path, "--lease-duration=3600", DISABLED)
    member.begin()
    try:
        member.ready()
        until(lambda: f"freehold_partitions {SHARD_COUNT}" in member.metrics(), DEADLINE, "it to hold all")
        plane.api.create(lease)
        until(answered, DEADLINE, "its answer")
    finally:
        member.stop()
        plane.kubectl("delete", "lease", "short", f"-n={NAMESPACE}", "--ignore-not-found")


def test_each_replica_reconciles_its_own_shards(site: Site) -> None:
    names, senders = (f"own-{number}" for number in range(1000)), set[Member]()
    for member in site.crew.members:
        # This loops only if the replica loses its Lease on a busy machine.
        while member not in senders:
            site.crew.whole()
            name = next(each for each in names if site.holder(each) == member.name)
            site.settle(name, "made")
            senders.add(site.sender("CREATE", name))
    site.crew.until(
        lambda: all(f"freehold_partitions {SHARD_COUNT / 2}" in each.metrics() for each in senders), "gauges"
    )
    assert not site.violations()


@pytest.mark.parametrize(("side", "most"), [("before", 0), ("after", 1)])
def test_replica_frozen_at_fence_sends_only_statement_that_already_passed(site: Site, side: str, most: int) -> None:
    folder = site.crew.members[0].log.parent
    site.settle(side, "first")
    (folder / side).touch()
    site.declare(side, "stale")
    site.crew.until(lambda: not (folder / side).exists(), "a member to come to the hook")
    (member,), frozen = (
        (each for each in site.crew.members if (folder / f"frozen-{each.pid}").exists()),
        time.monotonic(),
    )
    (folder / f"frozen-{member.pid}").unlink()
    site.settle(side, "by the other")
    site.thaw(member, frozen)
    site.settle(side, "last")
    # Cancellation would often stop the statement too, so check that the fence stopped it.
    fenced = f"another process takes over kind=DatabaseRole namespace=team resource={side}"
    assert side == "after" or fenced in member.log.read_text()
    late = site.violations()
    assert len(late) <= most
    assert all(each.startswith("ALTER") and "stale" in each for each in late)


def test_replica_frozen_during_reconcile_does_not_continue_it(site: Site) -> None:
    site.settle("frozen", "first")
    site.endpoint.fault("^ALTER", "delay", seconds=LEASE)
    site.declare("frozen", "second")
    member, frozen = site.sender("ALTER", "frozen"), time.monotonic()
    member.send(signal.SIGSTOP)
    site.settle("frozen", "second")
    site.thaw(member, frozen)
    assert not site.violations()


def test_replica_disconnected_from_api_server_aborts_statement_and_stops(site: Site) -> None:
    site.hang("cut").cut = True
    site.settle("cut", "by the other")
    assert site.outcome("cut") == ABORTED
    site.crew.whole()
    assert not site.violations()


def test_replicas_survive_api_server_restart_and_miss_no_change(
    site: Site,
) -> None:
    plane, members = site.team.control_plane, site.crew.members
    site.settle("edited", "first")
    site.settle("deleted", "first")
    processes = [each.pid for each in members]
    plane.stop_apiserver()
    site.crew.until(lambda: all("freehold_partitions 0" in each.metrics() for each in members), "all to stop working")
    for each in members:
        each.cut = True
    plane.start_apiserver()
    site.declare("edited", "meanwhile")
    site.declare("new", "meanwhile")
    site.team.delete("DatabaseRole", "deleted")
    site.crew.whole()
    site.crew.until(lambda: site.statements("DROP", "deleted"), "the deletion")
    for name in ("edited", "new"):
        site.settle(name, "meanwhile")
    assert ["meanwhile" in each.text for each in site.statements("ALTER", "edited")] == [True]
    assert [each.pid for each in members] == processes
    site.crew.catch_up()


def test_after_kill_only_create_with_unknown_outcome_is_delayed(site: Site) -> None:
    site.endpoint.fault("^CREATE DATABASE ROLE", "hang")
    site.declare("killed", "first")
    site.sender("CREATE", "killed").kill()
    site.team.reaches("DatabaseRole", "killed", "ReconcileError", saying="may still be under way")
    site.team.apply("DatabaseRole", "neighbour", spec={"name": "NEIGHBOUR", "databaseName": "killed"})
    site.settle("killed", "first")
    lost, neighbour, *_, again = site.statements("CREATE", "killed")
    assert "NEIGHBOUR" in neighbour.text
    assert again.time - lost.time >= 1000 * (STATEMENT_LIMIT + MAX_TRANSIT_TIME.total_seconds())
    assert not site.violations()


def test_terminated_replica_aborts_and_releases_shards_and_clock_jump_exits(site: Site) -> None:
    first = site.hang("ended")
    (second,) = set(site.crew.members) - {first}
    assert first.stop() == 0
    assert site.outcome("ended") == ABORTED
    site.settle("ended", "by the other")
    assert not site.violations()
    second.send(signal.SIGUSR1)
    site.crew.until(lambda: second.exit_code is not None, "it to end")
    assert "the clock has jumped by 60 s" in second.log.read_text()
