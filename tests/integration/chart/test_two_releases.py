"""Tests of two releases in one cluster, running with the chart's permissions.

Each release watches its own namespaces, and an object has one owner across both. If the namespaces overlap, the second
release does not start reconciling.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace

import pytest

from freehold_devstack.base.processes import wait_until
from tests.harness.processes.chart import NAMESPACE
from tests.harness.processes.controllers import ControllerProcess
from tests.harness.processes.emulator import EmulatorProcess
from tests.harness.processes.helm_release import WITH_CRDS, Release
from tests.harness.tenants.tenant import DEADLINE, Tenant
from tests.integration.chart.helpers.account import PASSWORD, SEED, creators

FULLNAME = "second-freehold"
"""Name prefix of the second release's objects."""


@dataclass(frozen=True)
class Installation:
    """The watched namespace and the account controller of one release."""

    team: Tenant
    controller: ControllerProcess


@pytest.fixture(scope="module")
def emulator(tmp_path_factory: pytest.TempPathFactory) -> Iterator[EmulatorProcess]:
    started = EmulatorProcess(tmp_path_factory.mktemp("endpoint"), SEED)
    yield started
    started.stop()


@pytest.fixture(scope="module")
def releases(release: Release) -> Iterator[Release]:
    """Install the release `freehold` for team-1 and the release `second` for team-2."""
    second = replace(release, name="second", namespace="second")
    # The release that installs the CRDs also owns the shared ClusterRoles.
    release.install(WITH_CRDS, "watchNamespaces={team-1}", f"otherReleases={{second/{FULLNAME}}}")
    second.install("watchNamespaces={team-2}", f"otherReleases={{{NAMESPACE}/freehold}}")
    yield release
    second.uninstall()
    release.install()


@pytest.fixture(scope="module")
def installations(
    releases: Release, emulator: EmulatorProcess, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[tuple[Installation, Installation]]:
    """Run the account controllers of both releases against one Snowflake account."""
    folder = tmp_path_factory.mktemp("controllers")
    control_plane = releases.control_plane
    options = (f"--allowed-hosts={emulator.host}:{emulator.port}", "--lease-duration=6", "--resync-interval=2")

    def create_installation(team: str, namespace: str, fullname: str) -> Installation:
        tenant = Tenant(control_plane, emulator, team)
        releases.create("v1", "Namespace", team)
        releases.bind(
            "freehold-secrets", "freehold-secrets", f"system:serviceaccount:{namespace}:{fullname}-account", team
        )
        tenant.apply_secret("default", PASSWORD)
        tenant.apply_provider("ANNA")
        own_options = (f"--watch-namespaces={team}", f"--installation-id={namespace}")
        return Installation(
            tenant,
            ControllerProcess(
                control_plane, "account", folder, *options, *own_options, namespace=namespace, fullname=fullname
            ),
        )

    both = create_installation("team-1", NAMESPACE, "freehold"), create_installation("team-2", "second", FULLNAME)
    for each in both:
        each.controller.launch()
    try:
        for each in both:
            each.controller.wait_ready()
        yield both
    finally:
        for each in both:
            each.controller.kill()


def event_messages(reason: str, team: Tenant) -> set[str]:
    """Return the messages of the Events with `reason` in the second release's namespace."""
    events = team.control_plane.api.items("/api/v1/namespaces/second/events")
    return {each["message"] for each in events if each["reason"] == reason}


def test_each_release_reconciles_only_its_namespaces(
    installations: tuple[Installation, Installation], emulator: EmulatorProcess
) -> None:
    first, second = installations
    first.team.apply("Database", "one", spec={"name": "ONE"})
    second.team.apply("Database", "two", spec={"name": "TWO"})
    first.team.wait_ready("Database", "one")
    second.team.wait_ready("Database", "two")
    assert (creators(emulator, "ONE"), creators(emulator, "TWO")) == ({NAMESPACE}, {"second"})


def test_object_has_one_owner_across_releases(
    installations: tuple[Installation, Installation], emulator: EmulatorProcess
) -> None:
    first, second = installations
    first.team.apply("Database", "shared", spec={"name": "SHARED"})
    first.team.wait_ready("Database", "shared")
    second.team.apply("Database", "shared", spec={"name": "SHARED"})
    second.team.wait_for_reason("Database", "shared", "ConflictDetected")
    assert creators(emulator, "SHARED") == {NAMESPACE}


def test_overlapping_release_starts_only_after_first_stops(
    installations: tuple[Installation, Installation], emulator: EmulatorProcess
) -> None:
    first, second = installations
    second.controller.stop()
    binding = ("create", "rolebinding", "of-the-second", "--clusterrole=freehold-secrets")
    first.team.kubectl(*binding, f"--serviceaccount=second:{FULLNAME}-account")
    wider = second.controller.new_replica("--watch-namespaces=team-1,team-2")
    wider.launch()
    try:
        message = (
            f"the release in namespace {NAMESPACE} already watches namespace team-1. "
            "Set separate watchNamespaces for each release."
        )
        wait_until(
            lambda: wider.unready_reason() == f"{message}\n",
            DEADLINE,
            "the controller to become unready",
            wider.log.read_text,
        )
        assert f"cannot start reconciling: {message}" in wider.log.read_text()
        wait_until(
            lambda: message in event_messages("NamespacesTaken", first.team), DEADLINE, "an Event", wider.log.read_text
        )
        first.controller.stop()
        first.team.apply("Database", "later", spec={"name": "LATER"})
        first.team.wait_ready("Database", "later")
        assert creators(emulator, "LATER") == {"second"}
        assert wider.unready_reason() is None
    finally:
        wider.kill()
