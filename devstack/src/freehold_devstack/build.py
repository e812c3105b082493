"""The newest Kubernetes, with cert-manager, built from source into one binary."""

import shutil
from dataclasses import dataclass
from pathlib import Path

from freehold_devstack.gomodule import FOLDER, GoModule, required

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
"""The names that the binary answers to (main.go)."""

CERT_MANAGER = "github.com/cert-manager/cert-manager"
KUBERNETES = "k8s.io/kubernetes"


@dataclass(frozen=True)
class Binaries:
    """A folder with the programs of a control plane. Only one that was built from source has pause and cert-manager."""

    folder: Path

    @property
    def bin(self) -> Path:
        """The folder of the programs, for PATH."""
        return self.folder / "bin"

    @property
    def pause(self) -> Path:
        """The program that holds a pod's namespaces open."""
        return self.folder / "pause"

    @property
    def cert_manager_crds(self) -> Path:
        """The folder of cert-manager's CustomResourceDefinitions."""
        return self.folder / "cert-manager-crds"

    @property
    def has_cert_manager(self) -> bool:
        """Whether cert-manager is among the programs."""
        return (self.bin / "cert-manager").exists()

    def path(self, component: str) -> str:
        """The command of one component."""
        return str(self.bin / component)


def ensure() -> Binaries:
    """The binaries for the sources as they are now, built if they are not in the cache; minutes the first time.

    Raises:
        MissingPrerequisiteError: there is no Go, or it is too old and may not fetch another.
        BuildError: the build failed.
    """
    module = _module()

    def complete(made: Path) -> None:
        (made / "bin").mkdir()
        for component in COMPONENTS:
            (made / "bin" / component).symlink_to("../kubernetes")
        shutil.copytree(
            module.source(CERT_MANAGER) / "deploy/crds",
            made / "cert-manager-crds",
            ignore=shutil.ignore_patterns("README.md"),
            copy_function=shutil.copyfile,
        )
        (made / "cert-manager-crds").chmod(0o755)  # the module cache is read-only

    return Binaries(module.ensure(complete))


def _module() -> GoModule:
    folder = FOLDER / "kubernetes"
    version = required(folder, KUBERNETES)
    major, minor, _ = version.split(".")
    # Without its version set, every node would call itself v0.0.0-master.
    set_to = {"gitVersion": f"v{version}", "gitMajor": major, "gitMinor": minor}
    variables = tuple((f"k8s.io/component-base/version.{name}", value) for name, value in set_to.items())
    return GoModule(folder, "Kubernetes", KUBERNETES, (".", "./pause"), variables)
