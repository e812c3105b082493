"""Builds the latest Kubernetes and cert-manager from source into one binary."""

import shutil
from dataclasses import dataclass
from pathlib import Path

from freehold_devstack.build.gomodule import MODULES_DIR, GoModule, required_version

COMPONENTS = (
    "etcd",
    "kube-apiserver",
    "kube-controller-manager",
    "kube-scheduler",
    "kubelet",
    "kube-proxy",
    "kubectl",
    "helm",
    "cert-manager",
)
"""Program names that the multi-call binary supports (main.go)."""

CERT_MANAGER = "github.com/cert-manager/cert-manager"
KUBERNETES = "k8s.io/kubernetes"


@dataclass(frozen=True)
class Binaries:
    """A folder with control plane programs. Only a build from source includes pause and cert-manager."""

    folder: Path

    @property
    def bin(self) -> Path:
        """The folder to put on PATH."""
        return self.folder / "bin"

    @property
    def pause(self) -> Path:
        """The pause program, which holds a pod's namespaces open."""
        return self.folder / "pause"

    @property
    def cert_manager_crds(self) -> Path:
        """The folder of cert-manager's CustomResourceDefinitions."""
        return self.folder / "cert-manager-crds"

    @property
    def has_cert_manager(self) -> bool:
        """True if cert-manager is included."""
        return (self.bin / "cert-manager").exists()

    def path(self, component: str) -> str:
        """Return the path of a component's program."""
        return str(self.bin / component)


def ensure() -> Binaries:
    """Return the binaries for the current sources, building them if they are not cached. This takes minutes.

    Raises:
        MissingPrerequisiteError: No suitable Go toolchain is available.
        BuildError: The build failed.
    """
    module = _module()

    def post_build(output: Path) -> None:
        (output / "bin").mkdir()
        for component in COMPONENTS:
            (output / "bin" / component).symlink_to("../kubernetes")
        shutil.copytree(
            module.source(CERT_MANAGER) / "deploy/crds",
            output / "cert-manager-crds",
            ignore=shutil.ignore_patterns("README.md"),
            copy_function=shutil.copyfile,
        )
        (output / "cert-manager-crds").chmod(0o755)  # the module cache is read-only

    return Binaries(module.ensure(post_build))


def _module() -> GoModule:
    folder = MODULES_DIR / "kubernetes"
    version = required_version(folder, KUBERNETES)
    major, minor, _ = version.split(".")
    # Otherwise every node reports the version v0.0.0-master.
    version_info = {"gitVersion": f"v{version}", "gitMajor": major, "gitMinor": minor}
    variables = tuple((f"k8s.io/component-base/version.{name}", value) for name, value in version_info.items())
    return GoModule(folder, "Kubernetes", KUBERNETES, (".", "./pause"), variables)
