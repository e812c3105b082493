"""Tests that user resources survive an uninstall and a reinstall."""

from __future__ import annotations

from freehold_devstack.base.processes import wait_until
from tests.harness.processes.apiserver import denial_message
from tests.harness.processes.chart import CHART, NAMESPACE, REGISTRY
from tests.harness.processes.helm_release import WITH_CRDS, Release

API = "snowflake.freehold.dev/v1alpha1"
ONLY_DATABASES = (WITH_CRDS, "enabledKinds={Database}")


def database(name: str) -> dict[str, object]:
    metadata = {"name": name, "namespace": "default"}
    return {"apiVersion": API, "kind": "Database", "metadata": metadata, "spec": {"name": name.upper()}}


def test_crds_and_resources_survive_uninstall(release: Release) -> None:
    api, path = release.api(), f"/apis/{API}/namespaces/default/databases/kept"
    release.install(*ONLY_DATABASES)
    before = api.create(database("kept"))["metadata"]
    release.uninstall()
    try:
        after = api.request("GET", path).json()["metadata"]
        assert (after["uid"], after["resourceVersion"]) == (before["uid"], before["resourceVersion"])
        assert not api.items(f"/apis/apps/v1/namespaces/{NAMESPACE}/deployments")
        assert not api.items("/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies")
    finally:
        release.install(*ONLY_DATABASES)
    assert api.request("GET", path).json()["metadata"]["uid"] == before["uid"]
    api.delete(path)
    release.install()


def test_uninstall_removes_strict_admission(release: Release) -> None:
    release.install("strictAdmission=true")
    release.uninstall()
    try:
        wait_until(
            lambda: not denial_message(lambda: release.api().create(database("free"), dryRun="All")),
            30.0,
            "resources to be admitted without the webhook",
        )
    finally:
        release.install()


def test_other_release_adopts_crds_with_take_ownership(release: Release) -> None:
    values = f"--set={REGISTRY},certificates.mode=selfManaged,enabledKinds={{Database}}"
    other = ("install", "other", str(CHART), values, "--dry-run=server", "--disable-openapi-validation")
    release.uninstall()
    try:
        result = release.control_plane.helm(*other, check=False)
        assert "invalid ownership metadata" in result.stderr
        release.control_plane.helm(*other, "--take-ownership")
    finally:
        release.install()
