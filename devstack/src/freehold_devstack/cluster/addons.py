"""Cluster add-ons for stateful workloads: DNS and persistent volumes."""

import json
from pathlib import Path

from freehold_devstack.build.gomodule import MODULES_DIR, GoModule
from freehold_devstack.cluster.cluster import Cluster
from freehold_devstack.cluster.node import VOLUMES
from freehold_devstack.cluster.state import Component

COREDNS = GoModule(MODULES_DIR / "coredns", "CoreDNS", "github.com/coredns/coredns", (".",))

COREFILE = """\
. {{
    errors
    kubernetes cluster.local in-addr.arpa ip6.arpa {{
        kubeconfig "{kubeconfig}"
    }}
}}
"""

VOLUME_COUNT = 32


def ensure_coredns() -> Path:
    """Return the CoreDNS binary, building it if it is not cached.

    Raises:
        MissingPrerequisiteError: No suitable Go toolchain is available.
        BuildError: The build failed.
    """
    return COREDNS.ensure(lambda _: None) / "coredns"


def start_dns(cluster: Cluster) -> None:
    """Start cluster DNS. CoreDNS runs next to the control plane, so it survives the loss of any node.

    Raises:
        DevstackError: CoreDNS could not be built or did not start.
    """
    corefile = cluster.state.directory / "Corefile"
    corefile.write_text(COREFILE.format(kubeconfig=cluster.kubeconfig))
    cluster.supervise(Component("coredns", (str(ensure_coredns()), "-conf", str(corefile))))


def add_volumes(cluster: Cluster) -> None:
    """Create PersistentVolumes for claims without a storage class.

    Each is a folder that all nodes share. Volumes are not reused, and their capacity is not enforced.
    """
    volumes = []
    for number in range(VOLUME_COUNT):
        folder = cluster.state.directory / "volumes" / f"volume-{number}"
        folder.mkdir()
        folder.chmod(0o777)  # the kubelet applies no fsGroup to a hostPath
        spec = {
            "capacity": {"storage": "1Ti"},
            "accessModes": ["ReadWriteOnce"],
            "hostPath": {"path": str(VOLUMES / folder.name), "type": "Directory"},
        }
        volumes.append(
            {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": folder.name}, "spec": spec}
        )
    cluster.kubectl("create", "-f", "-", input=json.dumps({"apiVersion": "v1", "kind": "List", "items": volumes}))
