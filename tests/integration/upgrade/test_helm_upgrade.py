"""The steps of docs/operate/upgrade.md, from the real chart and code of each released commit.

The release creates objects, grants and credentials. Today's CLI then reads that cluster, and Helm upgrades it and rolls
it back. Through all steps, Snowflake is only read.
"""

from __future__ import annotations

import base64
import json
import os
import re
import shlex
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest
import yaml

from freehold.api.annotations import RECONCILE_NOW
from freehold.snowflake.client.credentials import ProgrammaticAccessToken
from freehold_devstack.base.processes import wait_until
from freehold_devstack.cluster.controlplane import ControlPlane
from release import releases
from tests.harness.chart.manifests import of_kind
from tests.harness.chart.versions import crd_resource_versions
from tests.harness.clients.mounted_secret import log_in
from tests.harness.paths import ROOT, UV
from tests.harness.processes.apiserver import denial_message
from tests.harness.processes.chart import NAMESPACE, parse_manifests
from tests.harness.processes.emulator import EmulatorProcess
from tests.harness.processes.helm_release import USER_CA, Release
from tests.harness.processes.webhook import WebhookProcess
from tests.harness.tenants.seed import PASSWORD, SEED
from tests.harness.tenants.tenant import API, RETRY_DEADLINE, Tenant
from tests.integration.snowflake.helpers import can_log_in
from tests.integration.upgrade.versions import (
    WEBHOOK_CONFIGURATION,
    Version,
    export_version,
    route_admission,
    run_version,
)

*EARLIER_RELEASES, NEWEST_RELEASE = releases.read_releases()
MANIFESTS = yaml.safe_load(Path(__file__).with_name("manifests.yaml").read_text())
TEAM = "data"
ADDED_KIND = "Share"
"""A kind that the upgrade enables."""
PLATFORM = f"""\
namespace: {TEAM}
warehouses:
  REPORTING: {{}}
roles:
  AUDITOR: {{warehouses: [REPORTING], deletionPolicy: Orphan}}
"""
"""A platform file whose output has changed since commit a7042e72d, which copied the policy to the role's grants."""


@dataclass
class Installation:
    """A Helm release and the resources of one team.

    Attributes:
        processes: Stops the running webhook and controllers.
        created_until: The emulator's sequence number after the release created its objects.
    """

    release: Release
    team: Tenant
    old: Version
    folder: Path
    manifests: list[dict[str, Any]]
    processes: ExitStack
    created_until: int = 0
    initial_state: dict[str, object] = field(default_factory=dict)
    webhook: WebhookProcess = field(init=False)

    @property
    def resources(self) -> list[tuple[str, str]]:
        return [(manifest["kind"], manifest["metadata"]["name"]) for manifest in self.manifests]

    def install(self, version: Version, *added_kinds: str) -> None:
        kinds = dict.fromkeys((*(kind for kind, _ in self.resources), *added_kinds))
        self.release.install(f"enabledKinds={{{','.join(kinds)}}}", chart=version.chart)
        self.release.control_plane.wait_for_crds()

    def run(self, version: Version) -> None:
        """Replace the running processes with those of a version."""
        self.processes.close()
        self.webhook = self.processes.enter_context(run_version(version, self.release, self.folder))

    def wait_ready(self) -> None:
        for kind, name in self.resources:
            self.team.wait_ready(kind, name, deadline=RETRY_DEADLINE)

    def secret(self, name: str) -> dict[str, str]:
        return dict((self.team.get("Secret", name) or {}).get("data", {}))

    def state(self) -> dict[str, object]:
        """Return what no step may change: resources, the holders of claims, and credentials."""
        resources = [self.team.get(kind, name) or {} for kind, name in self.resources]
        return {
            "resources": {resource["metadata"]["uid"]: resource["metadata"]["finalizers"] for resource in resources},
            "claims": {claim["metadata"]["uid"]: claim["spec"]["holder"] for claim in self.team.items("Claim")},
            "secrets": [self.secret("token"), self.secret("key")],
        }

    def writes(self) -> list[str]:
        return [
            entry.text for entry in self.team.emulator.statements(since=self.created_until) if not entry.is_read_only
        ]

    def assert_unchanged(self) -> None:
        """Make the running controllers check each resource, and assert that all still works without a write."""
        emulator = self.team.emulator
        before = emulator.sequence
        for kind, name in self.resources:
            # Clear the conditions that the previous controllers wrote.
            self.release.api().patch(f"{self.team.path(kind, name)}/status", {"status": {"conditions": []}})
            self.team.patch(kind, name, metadata={"annotations": {RECONCILE_NOW: str(before)}})
        self.wait_ready()
        assert emulator.statements(since=before)
        assert self.writes() == []
        assert self.state() == self.initial_state
        token = base64.b64decode(self.secret("token")["token"]).decode()
        assert can_log_in(emulator, "LOADER", ProgrammaticAccessToken("Secret token", token))
        if ("KeyPair", "key") in self.resources:
            assert log_in(self.secret("key"), emulator.ca) == ("LOADER", "PUBLIC")
        wait_until(lambda: "is owned by" in self.second_owner_denial(), RETRY_DEADLINE, "a second owner to be denied")

    def second_owner_denial(self) -> str:
        metadata = {"name": "second", "namespace": TEAM}
        manifest = {"apiVersion": API, "kind": "Database", "metadata": metadata, "spec": {"name": "SALES"}}
        return denial_message(lambda: self.release.api().create(manifest, dryRun="All"))


def write_platform_repository(old: Version, folder: Path, manifests: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Commit a platform file, its output as the release renders it, and other manifests. Return that output."""
    assert old.programs
    (folder / "platform.yaml").write_text(PLATFORM)
    (folder / "manifests").mkdir()
    (folder / "manifests/others.yaml").write_text(yaml.safe_dump_all(manifests))
    subprocess.run((old.programs / "freehold", "render"), cwd=folder, check=True)
    for arguments in (("init", "--quiet"), ("add", "."), ("commit", "--quiet", "--message=Platform")):
        subprocess.run(
            ("git", "-c", "user.name=T", "-c", "user.email=t@example.com", *arguments), cwd=folder, check=True
        )
    return list(filter(None, yaml.safe_load_all((folder / "manifests/platform.generated.yaml").read_text())))


@pytest.fixture
def installation(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Installation]:
    """Install a released commit, and let it create the objects."""
    old = export_version(request.param, tmp_path / "release")
    kinds = (old.chart / "charts/definitions/kinds.yaml").read_text()
    manifests = [
        manifest | {"apiVersion": API, "metadata": manifest["metadata"] | {"namespace": TEAM}}
        for manifest in MANIFESTS
        if manifest["kind"] in kinds
    ]
    # The first release has no platform files.
    if request.param != EARLIER_RELEASES[0]:
        (tmp_path / "platform").mkdir()
        manifests += write_platform_repository(old, tmp_path / "platform", manifests)
    with ExitStack() as stack:
        emulator = EmulatorProcess(tmp_path, SEED)
        stack.callback(emulator.stop)
        plane = stack.enter_context(ControlPlane())
        values = (
            *("certificates.mode=provided", "certificates.secretName=freehold-webhook"),
            f"certificates.caBundle={USER_CA.pair.certificate.decode()}",
            f"allowedHosts={{{emulator.host}:{emulator.port}}}",
            "strictAdmission=true",
        )
        team = Tenant(plane, emulator, TEAM).create_namespace()
        processes = stack.enter_context(ExitStack())
        installed = Installation(Release(plane, values=values), team, old, tmp_path, manifests, processes)
        installed.install(old)
        installed.run(old)
        team.allow_export_writes()
        wait_until(lambda: "failed calling" not in installed.second_owner_denial(), RETRY_DEADLINE, "the webhook")
        team.setup_provider("ANNA", PASSWORD, grantResyncInterval=None)
        team.wait_ready("ProviderConfig", "default", deadline=RETRY_DEADLINE)
        for manifest in manifests:
            plane.api.apply(manifest)
        installed.wait_ready()
        installed.created_until = emulator.sequence
        installed.initial_state = installed.state()
        yield installed


@pytest.fixture(scope="module")
def cli(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Install the checkout's last commit from its Git URL, as the README does, and return the program."""
    folder = tmp_path_factory.mktemp("tool")
    environment = os.environ | {"UV_TOOL_DIR": str(folder / "tools"), "UV_TOOL_BIN_DIR": str(folder)}
    commit = subprocess.check_output(("git", "rev-parse", "HEAD"), cwd=ROOT, text=True).strip()
    command = (str(UV), "tool", "install", "--quiet", f"--python={sys.executable}", f"git+{ROOT.as_uri()}@{commit}")
    subprocess.run(command, cwd=folder, env=environment, check=True)
    return folder / "freehold"


def run_cli(
    cli: Path, installation: Installation, *arguments: str, folder: str = "."
) -> subprocess.CompletedProcess[str]:
    environment = os.environ | {"KUBECONFIG": str(installation.team.control_plane.kubeconfig), "COLUMNS": "300"}
    command = (str(cli), *arguments)
    return subprocess.run(
        command, cwd=installation.folder / folder, env=environment, capture_output=True, text=True, check=False
    )


def run_plan(cli: Path, installation: Installation, *options: str) -> subprocess.CompletedProcess[str]:
    emulator = installation.team.emulator
    file = installation.folder / "manifests.yaml"
    file.write_text(yaml.safe_dump_all(installation.manifests))
    return run_cli(cli, installation, "plan", file.name, f"--allowed-hosts={emulator.host}:{emulator.port}", *options)


def assert_guide_previews_the_upgrade(cli: Path, installation: Installation) -> None:
    """Run the guide's commands in the platform repository, in their order. The plan has no statement."""
    guide = (ROOT / "docs/operate/upgrade.md").read_text().partition("## Roll back")[0]
    *preparations, plan = map(shlex.split, re.findall(r"^ +freehold (.*)", guide, re.MULTILINE))
    for arguments in preparations:
        result = run_cli(cli, installation, *arguments, folder="platform")
        assert result.returncode == 0, result.stdout + result.stderr
    emulator = installation.team.emulator
    options = (f"--allowed-hosts={emulator.host}:{emulator.port}", "--output=json")
    result = run_cli(cli, installation, *plan, *options, folder="platform")
    assert result.returncode in (0, 2), result.stdout + result.stderr
    statements = [entry.get("statements") for entry in json.loads(result.stdout)["resources"]]
    assert len(statements) >= len(installation.manifests)
    assert not any(statements), result.stdout


def assert_cli_reads_old_cluster(cli: Path, installation: Installation) -> None:
    for result in (
        run_plan(cli, installation, "--all"),
        run_plan(cli, installation),
        run_cli(cli, installation, "status", "--all-namespaces"),
    ):
        assert result.returncode == 0, result.stdout + result.stderr

    report = json.loads(run_cli(cli, installation, "doctor", "--output=json").stdout)
    failed = {finding["check"] for finding in report["findings"] if finding["status"] in ("error", "unknown")}
    # This control plane runs no pods, and the certificate is in no Secret.
    assert failed <= {"deployments", "certificates"}, report
    assert any(f"differs from installed version {report['version']}" in each["message"] for each in report["findings"])


@pytest.mark.parametrize(
    "installation",
    [NEWEST_RELEASE, *(pytest.param(release, marks=pytest.mark.exhaustive) for release in EARLIER_RELEASES)],
    ids=lambda release: release.short_commit,
    indirect=True,
)
def test_cli_reads_a_release_and_upgrade_and_rollback_change_nothing(cli: Path, installation: Installation) -> None:
    release = installation.release
    assert_cli_reads_old_cluster(cli, installation)
    if (installation.folder / "platform").exists():
        assert_guide_previews_the_upgrade(cli, installation)
    old_crds = crd_resource_versions(release.control_plane).keys()

    # Helm cannot merge the chart's Service into the URL of a process, but it restores a missing configuration.
    release.kubectl("delete", WEBHOOK_CONFIGURATION)
    installation.install(Version(), ADDED_KIND)
    new_crds = crd_resource_versions(release.control_plane).keys()
    assert new_crds - old_crds == {"shares.snowflake.freehold.dev"}
    # The old pods run with the new CRDs until their replacements are ready.
    route_admission(release, installation.webhook)
    installation.assert_unchanged()
    installation.run(Version())
    installation.assert_unchanged()

    release.kubectl("delete", WEBHOOK_CONFIGURATION)
    release.control_plane.helm("rollback", release.name, "--namespace", NAMESPACE)
    assert crd_resource_versions(release.control_plane).keys() == new_crds
    installation.run(installation.old)
    installation.assert_unchanged()

    release.kubectl("delete", WEBHOOK_CONFIGURATION)
    installation.install(Version())
    installation.run(Version())
    installation.assert_unchanged()
    assert_old_objects_are_still_managed(installation)


def test_upgrade_with_default_values_keeps_every_kind(tmp_path: Path) -> None:
    """The default of 0.2.0 is every family, and that of a new installation is four."""
    old = export_version(NEWEST_RELEASE, tmp_path)
    with ControlPlane() as control_plane:
        release = Release(control_plane, values=("certificates.mode=selfManaged",))
        release.install(chart=old.chart)
        control_plane.wait_for_crds()
        before = managed_kinds(release)
        assert "Table" in before
        release.install()
        assert managed_kinds(release) >= before


def managed_kinds(release: Release) -> set[str]:
    """Return the kinds whose CRD is part of the release, and that none of its processes has disabled."""
    output = release.control_plane.helm("get", "manifest", release.name, "--namespace", NAMESPACE).stdout
    manifests = parse_manifests(output)
    kinds = {crd["spec"]["names"]["kind"] for crd in of_kind(manifests, "CustomResourceDefinition")}
    disabled = re.findall(r"--disabled-kinds=(\S+)", output)
    assert len(disabled) == len(of_kind(manifests, "Deployment"))
    return kinds.difference(",".join(disabled).split(","))


def assert_old_objects_are_still_managed(installation: Installation) -> None:
    team = installation.team
    team.patch("Warehouse", "loading", spec={"comment": None})
    team.wait_ready("Warehouse", "loading", deadline=RETRY_DEADLINE)
    assert installation.writes() == ['ALTER WAREHOUSE "LOADING" UNSET COMMENT']
    team.delete("RoleAccess", "loader")
    team.wait_deleted("RoleAccess", "loader", deadline=RETRY_DEADLINE)
    assert team.emulator.sql("SHOW GRANTS TO ROLE LOADER") == []


@pytest.mark.parametrize("installation", [releases.read_releases()[1]], ids=["a7042e72d"], indirect=True)
def test_plan_on_the_old_cluster_shows_what_the_upgrade_sends(cli: Path, installation: Installation) -> None:
    """Commit a7042e72d keeps a mask that was changed by hand, and its AccountRole has no `undeclared.gracePeriod`."""
    team = installation.team
    team.emulator.sql("ALTER MASKING POLICY SALES.RAW.HIDDEN SET BODY -> VAL", role="FREEHOLD")
    installation.created_until = team.emulator.sequence
    team.annotate("MaskingPolicy", "hidden", reconcile_now="1")
    team.wait_for_reason("MaskingPolicy", "hidden", "ChangedExternally", deadline=RETRY_DEADLINE)
    role = installation.manifests[installation.resources.index(("AccountRole", "loader"))]
    role["spec"] = role["spec"] | {"undeclared": {"members": "Revoke", "gracePeriod": "24h"}}

    result = run_plan(cli, installation, "--all")
    assert result.returncode == 2, result.stdout + result.stderr
    assert installation.writes() == []

    installation.release.kubectl("delete", WEBHOOK_CONFIGURATION)
    installation.install(Version())
    installation.run(Version())
    installation.wait_ready()
    (correction,) = installation.writes()
    assert correction.startswith('ALTER MASKING POLICY "SALES"."RAW"."HIDDEN" SET BODY')
    assert " ".join(correction.split()) in " ".join(result.stdout.split())
