"""The ways in which Flux, Argo CD and kubectl bring a cluster to the state of a commit."""

from __future__ import annotations

import shutil
import subprocess
from abc import ABC, abstractmethod
from collections.abc import Collection, Mapping
from pathlib import Path
from typing import Any

import yaml

from freehold_devstack.build.conda import FLUX
from freehold_devstack.cluster.controlplane import ControlPlane
from tests.harness.argocd import INIT_APPLICATION, ArgoCD
from tests.harness.processes.chart import parse_manifests
from tests.integration.gitops.repository import Commit


class SyncFailed(Exception):
    """The tool could not apply a commit. The message is its error output."""


class Tool(ABC):
    """Applies commits, and prunes the resources that they remove.

    Attributes:
        inventory: URL paths of the resources of the last commit that was applied.
        pruned: URL paths of the resources that the last commit removed.
    """

    applies_first = False

    def __init__(self, control_plane: ControlPlane, folder: Path) -> None:
        self._control_plane, self._folder = control_plane, folder
        self.inventory: set[str] = set()
        self.pruned: set[str] = set()

    def sync(self, commit: Commit, *, renames_manifests: bool = False) -> None:
        """Apply a commit, or raise `SyncFailed`."""
        commit.write(self._folder, replaces=renames_manifests and self.applies_first)
        manifests = parse_manifests(self._control_plane.kubectl("kustomize", str(self._folder)).stdout)
        declared = set(map(self._path, manifests))
        self.pruned = self.inventory - declared
        if not self.applies_first:
            self._prune(self.pruned)
        if (result := self._apply()).returncode:
            raise SyncFailed(result.stderr)
        if self.applies_first:
            self._prune(self.pruned)
        self.inventory = declared

    def sync_empty_folder(self) -> None:
        """Prune the whole inventory, except the resources whose annotations forbid that."""
        stored = {path: self._control_plane.api.get(path) or {} for path in self.inventory}
        self.pruned = {path for path in stored if self._may_prune(stored[path]["metadata"].get("annotations", {}))}
        self._prune(self.pruned)
        self.inventory = set()

    def _may_prune(self, annotations: Mapping[str, str]) -> bool:
        return annotations.get("kustomize.toolkit.fluxcd.io/prune") != "disabled"

    @abstractmethod
    def _apply(self) -> subprocess.CompletedProcess[str]: ...

    def _prune(self, paths: Collection[str]) -> None:
        for path in sorted(paths):
            self._control_plane.api.delete(path)

    def _path(self, manifest: dict[str, Any]) -> str:
        metadata = manifest["metadata"]
        return self._control_plane.api.path(
            manifest["apiVersion"], manifest["kind"], metadata["namespace"], metadata["name"]
        )


class Flux(Tool):
    """Flux's own apply engine: a server-side dry run of the whole commit, then the apply. Flux prunes afterwards."""

    applies_first = True

    def _apply(self) -> subprocess.CompletedProcess[str]:
        # `flux install` applies any kustomization with the library of kustomize-controller.
        kubeconfig = f"--kubeconfig={self._control_plane.kubeconfig}"
        command = (FLUX.ensure() / "bin/flux", "install", f"--manifests={self._folder}", kubeconfig)
        with subprocess.Popen(command, stderr=subprocess.PIPE, text=True) as flux:
            output = ""
            for line in flux.stderr or ():
                output += line
                if "verifying installation" in line:
                    # Everything is applied. It would now wait for the Deployments of Flux itself.
                    flux.terminate()
                    return subprocess.CompletedProcess(command, 0)
        return subprocess.CompletedProcess(command, 1, stderr=output)


class Argo(Tool):
    """The real Argo CD, with the Application of `freehold init`."""

    def __init__(self, control_plane: ControlPlane, argo_cd: ArgoCD) -> None:
        manifest = yaml.safe_load(INIT_APPLICATION.read_text())
        manifest["metadata"]["name"] = "team"
        manifest["spec"]["syncPolicy"]["automated"]["allowEmpty"] = True
        self._application = argo_cd.application(manifest)
        super().__init__(control_plane, self._application.folder / manifest["spec"]["source"]["path"])

    def sync_empty_folder(self) -> None:
        """Commit a folder with only a new ConfigMap. Without a change to apply, Argo CD might not start a sync."""
        shutil.rmtree(self._folder)
        self._folder.mkdir()
        other = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "other", "namespace": "default"}}
        (self._folder / "other.yaml").write_text(yaml.safe_dump(other))
        self._application.commit()
        head = self._application.git("rev-parse", "HEAD")

        def has_finished(status: dict[str, Any]) -> bool:
            operation = status.get("operationState", {})  # Argo CD clears it when it starts a sync
            return bool(operation.get("phase") == "Succeeded" and operation["syncResult"]["revision"] == head)

        self._application.wait_until(has_finished, "the sync to finish")
        stored = {path: self._control_plane.api.get(path) for path in self.inventory}
        self.pruned = {path for path, each in stored.items() if not each or "deletionTimestamp" in each["metadata"]}
        self.inventory = set()
        (self._folder / "other.yaml").unlink()

    def _apply(self) -> subprocess.CompletedProcess[str]:
        self._application.commit()
        head = self._application.git("rev-parse", "HEAD")
        errors: list[str] = []

        def has_ended(status: dict[str, Any]) -> bool:
            operation = status.get("operationState", {})
            if status["sync"]["status"] == "Synced":
                return bool(operation.get("phase") != "Running")
            if operation.get("retryCount") and operation.get("syncResult", {}).get("revision") == head:
                results = operation["syncResult"].get("resources", ())
                errors.extend(each["message"] for each in results if each.get("status") == "SyncFailed")
            return bool(errors)

        self._application.wait_until(has_ended, "the sync to succeed or fail")
        return subprocess.CompletedProcess("sync", len(errors), stderr="".join(errors))

    def _prune(self, paths: Collection[str]) -> None:
        """Do nothing, because Argo CD prunes as part of its sync."""


class KubectlForce(Tool):
    """`kubectl apply --force`, which deletes and recreates a resource whose update is invalid."""

    def _apply(self) -> subprocess.CompletedProcess[str]:
        return self._control_plane.kubectl("apply", "--force", "-k", str(self._folder), check=False)
