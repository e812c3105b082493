"""Cluster DNS."""

from pathlib import Path

from freehold_devstack.build.gomodule import MODULES_DIR, GoModule
from freehold_devstack.cluster.cluster import Cluster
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


def ensure_coredns() -> Path:
    """Return the CoreDNS binary, building it if it is not cached.

    Raises:
        MissingPrerequisiteError: No suitable Go toolchain is available.
        BuildError: The build failed.
    """
    return COREDNS.ensure(lambda _: None) / "coredns"


def start(cluster: Cluster) -> None:
    """Start cluster DNS. CoreDNS runs next to the control plane, so it survives the loss of any node.

    Raises:
        DevstackError: CoreDNS could not be built or did not start.
    """
    corefile = cluster.state.directory / "Corefile"
    corefile.write_text(COREFILE.format(kubeconfig=cluster.kubeconfig))
    cluster.supervise(Component("coredns", (str(ensure_coredns()), "-conf", str(corefile))))
