"""Tests of two releases in one cluster, running with the chart's permissions.

Each release watches its own namespaces, and an object has one owner across both. If the namespaces overlap, the second
release does not start reconciling.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import dataclass, replace

import pytest

from freehold_devstack.processes import until
from tests.harness.chart import NAMESPACE
from tests.harness.controllers import Controller
from tests.harness.endpoint import Endpoint
from tests.integration.chart.release import WITH_CRDS, Release
from tests.integration.controllers.tenant import DEADLINE, Tenant

PASSWORD = "correct horse battery staple"
SEED = {
    "accounts": [
        {
            "roles": {"FREEHOLD": {"granted_to": ["SYSADMIN"]}},
            "users": {"ANNA": {"password": PASSWORD, "roles": ["FREEHOLD"], "default_role": "FREEHOLD"}},
            "statements": ["GRANT CREATE DATABASE, RESOLVE ALL ON ACCOUNT TO ROLE FREEHOLD"],
        }
    ]
}
FULLNAME = "second-freehold"
"""Name prefix of the second release's objects."""


@dataclass(frozen=True)
class Part:
    """The watched namespace and the account controller of one release."""

    team: Tenant
    controller: Controller


@pytest.fixture(scope="module")
def endpoint(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Endpoint]:
    started = Endpoint(tmp_path_factory.mktemp("endpoint"), SEED)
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
def parts(
    releases: Release, endpoint: Endpoint, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[tuple[Part, Part]]:
    """Run the account controllers of both releases against one Snowflake account."""
    folder = tmp_path_factory.mktemp("controllers")
    control_plane = releases.control_plane
    options = (f"--allowed-hosts={endpoint.host}:{endpoint.port}", "--lease-duration=6", "--resync-interval=2")

    def part(team: str, namespace: str, fullname: str) -> Part:
        tenant = Tenant(control_plane, endpoint, team)
        releases.create("v1", "Namespace", team)
        releases.bind(
            "freehold-secrets", "freehold-secrets", f"system:serviceaccount:{namespace}:{fullname}-account", team
        )
        tenant.secret("default", PASSWORD)
        tenant.provider("ANNA")
        mine = (f"--watch-namespaces={team}", f"--installation-id={namespace}")
        return Part(
            tenant,
            Controller(control_plane, "account", folder, *options, *mine, namespace=namespace, fullname=fullname),
        )

    both = part("team-1", NAMESPACE, "freehold"), part("team-2", "second", FULLNAME)
    for each in both:
        each.controller.begin()
    try:
        for each in both:
            each.controller.ready()
        yield both
    finally:
        for each in both:
            each.controller.kill()


def creators(endpoint: Endpoint, database: str) -> set[str]:
    """Return the IDs of the installations that sent CREATE for a database."""
    sent = (entry for entry in endpoint.since() if entry.text.startswith(f'CREATE DATABASE "{database}"'))
    return {json.loads(entry.query_tag)["freehold"] for entry in sent}


def told(reason: str, team: Tenant) -> set[str]:
    """Return the messages of the Events with `reason` in the second release's namespace."""
    found = team.control_plane.api.items("/api/v1/namespaces/second/events")
    return {each["message"] for each in found if each["reason"] == reason}


def test_each_release_reconciles_only_its_namespaces(parts: tuple[Part, Part], endpoint: Endpoint) -> None:
    first, second = parts
    first.team.apply("Database", "one", spec={"name": "ONE"})
    second.team.apply("Database", "two", spec={"name": "TWO"})
    first.team.ready("Database", "one")
    second.team.ready("Database", "two")
    assert (creators(endpoint, "ONE"), creators(endpoint, "TWO")) == ({NAMESPACE}, {"second"})


def test_object_has_one_owner_across_releases(parts: tuple[Part, Part], endpoint: Endpoint) -> None:
    first, second = parts
    first.team.apply("Database", "shared", spec={"name": "SHARED"})
    first.team.ready("Database", "shared")
    second.team.apply("Database", "shared", spec={"name": "SHARED"})
    second.team.reaches("Database", "shared", "ConflictDetected")
    assert creators(endpoint, "SHARED") == {NAMESPACE}


def test_overlapping_release_starts_only_after_first_stops(parts: tuple[Part, Part], endpoint: Endpoint) -> None:
    first, second = parts
    second.controller.stop()
    binding = ("create", "rolebinding", "of-the-second", "--clusterrole=freehold-secrets")
    first.team.kubectl(*binding, f"--serviceaccount=second:{FULLNAME}-account")
    wider = second.controller.again("--watch-namespaces=team-1,team-2")
    wider.begin()
    try:
        why = (
            f"the release in namespace {NAMESPACE} works in namespace team-1: "
            "give each release watchNamespaces of its own"
        )
        until(lambda: wider.why_not() == f"{why}\n", DEADLINE, "it to be not ready", wider.log.read_text)
        assert f"this process can't work: {why}" in wider.log.read_text()
        until(lambda: why in told("NamespacesTaken", first.team), DEADLINE, "an Event", wider.log.read_text)
        first.controller.stop()
        first.team.apply("Database", "later", spec={"name": "LATER"})
        first.team.ready("Database", "later")
        assert creators(endpoint, "LATER") == {"second"}
        assert wider.why_not() is None
    finally:
        wider.kill()
