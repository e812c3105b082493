"""What `make dist` writes."""

import subprocess
from pathlib import Path

import pytest

from freehold_devstack.controlplane import ControlPlane
from release import dist, version


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    made = tmp_path_factory.mktemp("dist")
    dist.write(made, "registry.example")
    return made


def test_wheels_and_chart_have_one_version_and_each_file_its_checksum(folder: Path) -> None:
    checked = subprocess.check_output(("sha256sum", "--check", "SHA256SUMS"), cwd=folder, text=True)
    number = version.current()
    wheels = (f"freehold{each}-{number}-py3-none-any.whl" for each in ("", "_controllers", "_webhook"))
    charts = (f"freehold-{number}.tgz", f"freehold-crds-{number}.tgz")
    assert set(checked.splitlines()) == {f"{each}: OK" for each in (*wheels, *charts, "freehold.yaml")}


def test_a_new_cluster_takes_the_manifest_by_plain_kubectl_apply(folder: Path) -> None:
    with ControlPlane() as control_plane:
        # Pods that the namespace's Pod Security level would refuse are a warning about their Deployment.
        applied = control_plane.kubectl("apply", "--warnings-as-errors", "-f", str(folder / "freehold.yaml")).stdout
        deployments = control_plane.kubectl("get", "deployments", f"--namespace={dist.NAMESPACE}", "--output=wide")
    assert "claims.freehold.dev created" in applied
    assert "cert-manager.io" not in applied
    assert "freehold-test" not in applied
    assert f"registry.example/freehold/webhook:{version.current()}" in deployments.stdout
