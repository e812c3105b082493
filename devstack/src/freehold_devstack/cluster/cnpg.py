"""The CloudNativePG operator, built from source, and the install manifest of its release.

Without nodes, the operator runs as a plain process. Its admission, defaulting and created objects are real, but no pod
starts.
"""

import base64
import json
import platform
import shutil
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from freehold_devstack.base.ports import free_ports
from freehold_devstack.build.gomodule import MODULES_DIR, GoModule
from freehold_devstack.cluster.instance import Instance
from freehold_devstack.cluster.state import Component
from freehold_devstack.pki import LocalCA

MODULE = GoModule(MODULES_DIR / "cnpg", "CloudNativePG", "github.com/cloudnative-pg/cloudnative-pg", ("tool",))

COMPONENT = "cnpg"
"""Name of the operator among an instance's components."""

_NAMESPACE, _SERVICE_ACCOUNT = "cnpg-system", "cnpg-manager"
_SNAPSHOTTER = "github.com/kubernetes-csi/external-snapshotter/client/v8"
_ARCHITECTURES = {"x86_64": "amd64", "aarch64": "arm64"}
_PROBE = {
    "apiVersion": "postgresql.cnpg.io/v1",
    "kind": "Cluster",
    "metadata": {"name": "probe"},
    "spec": {"instances": 1, "storage": {"size": "1Gi"}},
}


@dataclass(frozen=True)
class CnpgBuild:
    """Build output of CloudNativePG."""

    folder: Path

    @property
    def manager(self) -> Path:
        """The binary, which is both the operator and the instance manager in each PostgreSQL pod."""
        return self.folder / "manager"

    @property
    def manifest(self) -> Path:
        """The release's install manifest: CRDs, RBAC, Deployment and webhook configurations."""
        return self.folder / "manifest.yaml"


def ensure() -> CnpgBuild:
    """Return the operator version that go.mod requires, building it if it is not cached. This takes minutes.

    Raises:
        MissingPrerequisiteError: No suitable Go toolchain is available.
        BuildError: The build failed.
    """

    def post_build(output: Path) -> None:
        shutil.copyfile(MODULE.source() / f"releases/cnpg-{MODULE.version}.yaml", output / "manifest.yaml")

    return CnpgBuild(MODULE.ensure(post_build))


def volume_snapshot_crd() -> Path:
    """Return the CRD of VolumeSnapshot. The operator supports snapshots only if it exists when the operator starts.

    Raises:
        MissingPrerequisiteError: See `ensure`.
        BuildError: The download failed.
    """
    return MODULE.source(_SNAPSHOTTER) / "config/crd/snapshot.storage.k8s.io_volumesnapshots.yaml"


def run_without_nodes(instance: Instance) -> None:
    """Install the release with a process instead of its Deployment, and wait until it admits a Cluster.

    The operator stops with the instance.

    Raises:
        MissingPrerequisiteError: See `ensure`.
        BuildError: The build failed.
        StartError: The operator did not become ready.
    """
    operator, authority, (port,) = ensure(), LocalCA(), free_ports(1)
    _install(instance, operator, f"https://127.0.0.1:{port}", authority.pair.certificate)
    workdir = instance.state.directory / COMPONENT
    # The operator expects the instance manager binary for pods at this path.
    (workdir / "operator").mkdir(parents=True)
    (workdir / f"operator/manager_{_ARCHITECTURES[platform.machine()]}").symlink_to(operator.manager)
    authority.issue(COMPONENT, names=["127.0.0.1"]).write(workdir, "apiserver")
    command = ("env", f"--chdir={workdir}", str(operator.manager), "controller")
    environment = {
        "KUBECONFIG": str(instance.kubeconfig_for(_NAMESPACE, _SERVICE_ACCOUNT)),
        "OPERATOR_NAMESPACE": _NAMESPACE,
        "MONITORING_QUERIES_CONFIGMAP": "cnpg-default-monitoring",
        "WEBHOOK_CERT_DIR": str(workdir),
    }
    instance.supervise(
        Component(COMPONENT, (*command, f"--webhook-port={port}", "--metrics-bind-address=0"), environment)
    )

    def admits() -> bool:
        probe = ("create", "--dry-run=server", "--validate=false", "--filename=-")
        return instance.kubectl(*probe, input=json.dumps(_PROBE), check=False).returncode == 0

    instance.wait_for(admits, "CloudNativePG to admit a Cluster", COMPONENT)


def _install(instance: Instance, operator: CnpgBuild, url: str, ca: bytes) -> None:
    objects: list[dict[str, Any]] = [
        each
        for file in (operator.manifest, volume_snapshot_crd())
        for each in yaml.load_all(file.read_text(), yaml.CSafeLoader)
        if each and each["kind"] != "Deployment"
    ]
    for each in objects:
        for webhook in each.get("webhooks", ()):
            path = webhook["clientConfig"]["service"]["path"]
            webhook["clientConfig"] = {"url": url + path, "caBundle": base64.b64encode(ca).decode()}
    manifest_list = json.dumps({"apiVersion": "v1", "kind": "List", "items": objects})
    instance.kubectl("create", "--validate=false", "--filename=-", input=manifest_list)
    instance.wait_for_crds()
