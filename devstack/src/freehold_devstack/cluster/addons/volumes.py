"""A volume provisioner in place of a CSI driver. Volumes and snapshots are folders that all nodes share.

It provisions, expands and deletes volumes, and takes and restores VolumeSnapshots. Capacity is recorded but not
enforced. Run as a module, this is the provisioner's process.
"""

import shutil
import subprocess
import sys
import time
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

from freehold_devstack.cluster import cnpg
from freehold_devstack.cluster.api import ApiClient, ApiError, Manifest
from freehold_devstack.cluster.cluster import Cluster
from freehold_devstack.cluster.node import VOLUMES
from freehold_devstack.cluster.state import Component

STORAGE_CLASS = "devstack"
POLL_SECONDS = 0.5

_SNAPSHOT_API = "snapshot.storage.k8s.io/v1"


def start(cluster: Cluster) -> None:
    """Create the default StorageClass and the VolumeSnapshot CRD, and start the provisioner.

    Raises:
        DevstackError: The CRD could not be downloaded, or the provisioner did not start.
    """
    cluster.kubectl("create", f"--filename={cnpg.volume_snapshot_crd()}")
    cluster.api.create(
        {
            "apiVersion": "storage.k8s.io/v1",
            "kind": "StorageClass",
            "metadata": {"name": STORAGE_CLASS, "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}},
            "provisioner": "freehold.dev/devstack",
            "allowVolumeExpansion": True,
        }
    )
    cluster.wait_for_crds()
    cluster.supervise(Component("volumes", (sys.executable, "-m", __name__, cluster.name)))


@dataclass(frozen=True)
class Provisioner:
    """Reconciles claims and snapshots with the folders in `folder`. Each is named after its object's UID."""

    api: ApiClient
    folder: Path

    def reconcile(self) -> None:
        """Process every object once. An object that changes meanwhile is left for the next call."""
        snapshots = self.api.items(f"/apis/{_SNAPSHOT_API}/volumesnapshots")
        volumes = {each["metadata"]["name"]: each for each in self.api.items("/api/v1/persistentvolumes")}
        claims = self.api.items("/api/v1/persistentvolumeclaims")
        for claim in claims:
            with suppress(ApiError):
                if claim["spec"].get("storageClassName") != STORAGE_CLASS:
                    continue
                if _folder_name(claim) not in volumes:
                    self._provision(claim)
                elif claim["status"]["phase"] == "Bound" and claim["status"]["capacity"] != _requested(claim):
                    self._expand(claim)
        for snapshot in snapshots:
            with suppress(ApiError):
                if "status" not in snapshot:
                    self._take(snapshot)
        in_use = set(map(_folder_name, (*claims, *snapshots)))
        for folder in self.folder.iterdir():
            if folder.name not in in_use:
                shutil.rmtree(folder, ignore_errors=True)
                with suppress(ApiError):
                    self.api.delete(f"/api/v1/persistentvolumes/{folder.name}")

    def _provision(self, claim: Manifest) -> None:
        metadata, folder = claim["metadata"], self.folder / _folder_name(claim)
        if source := claim["spec"].get("dataSource"):
            path = self.api.path(_SNAPSHOT_API, "VolumeSnapshot", metadata["namespace"], source["name"])
            snapshot = self.api.get(path)
            if snapshot is None or "status" not in snapshot:
                return
            copy_unchanged(self.folder / _folder_name(snapshot), folder)
        folder.mkdir(exist_ok=True)
        folder.chmod(0o777)  # the kubelet applies no fsGroup to a hostPath
        spec = {
            "storageClassName": STORAGE_CLASS,
            "capacity": _requested(claim),
            "accessModes": claim["spec"]["accessModes"],
            "claimRef": {key: metadata[key] for key in ("namespace", "name", "uid")},
            "hostPath": {"path": str(VOLUMES / folder.name), "type": "Directory"},
        }
        self.api.create(
            {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": folder.name}, "spec": spec}
        )

    def _expand(self, claim: Manifest) -> None:
        capacity = {"capacity": _requested(claim)}
        self.api.patch(f"/api/v1/persistentvolumes/{_folder_name(claim)}", {"spec": capacity})
        path = self.api.path("v1", "PersistentVolumeClaim", claim["metadata"]["namespace"], claim["metadata"]["name"])
        self.api.patch(f"{path}/status", {"status": capacity})

    def _take(self, snapshot: Manifest) -> None:
        namespace, source = snapshot["metadata"]["namespace"], snapshot["spec"]["source"]["persistentVolumeClaimName"]
        claim = self.api.get(self.api.path("v1", "PersistentVolumeClaim", namespace, source))
        if claim is None or claim["status"]["phase"] != "Bound":
            return
        copy_unchanged(self.folder / _folder_name(claim), self.folder / _folder_name(snapshot))
        status = {
            "boundVolumeSnapshotContentName": _folder_name(snapshot),
            "creationTime": datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ"),
            "restoreSize": claim["status"]["capacity"]["storage"],
            "readyToUse": True,
        }
        path = self.api.path(_SNAPSHOT_API, "VolumeSnapshot", namespace, snapshot["metadata"]["name"])
        self.api.patch(f"{path}/status", {"status": status})


def copy_unchanged(source: Path, target: Path) -> None:
    """Copy a folder with its owners and modes. Repeat until no file changed meanwhile, because a snapshot is atomic."""

    def listing() -> bytes:
        return subprocess.run(("find", source, "-printf", r"%p %s %C@\n"), capture_output=True, check=False).stdout

    while True:
        before = listing()
        shutil.rmtree(target, ignore_errors=True)
        result = subprocess.run(("cp", "--archive", source, target), check=False)
        if listing() == before:
            result.check_returncode()
            return


def _folder_name(claim_or_snapshot: Manifest) -> str:
    return str(claim_or_snapshot["metadata"]["uid"])


def _requested(claim: Manifest) -> Manifest:
    return {"storage": claim["spec"]["resources"]["requests"]["storage"]}


if __name__ == "__main__":
    instance = Cluster(sys.argv[1])
    provisioner = Provisioner(instance.api, instance.state.directory / "volumes")
    while True:
        with suppress(ApiError, ConnectionError):  # tests stop the API server
            provisioner.reconcile()
        time.sleep(POLL_SECONDS)
