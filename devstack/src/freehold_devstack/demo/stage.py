"""The setting of the Snowflake demo, on either tier: Kubernetes, the emulator, and a folder of manifests."""

import json
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from string import Template
from typing import TypeVar

from freehold_devstack import build, images, prerequisites
from freehold_devstack.cluster import Cluster
from freehold_devstack.controlplane import ControlPlane
from freehold_devstack.demo.account import Account
from freehold_devstack.demo.base import REPOSITORY, BaseStage, Tier_co, started
from freehold_devstack.demo.screen import Screen
from freehold_devstack.prerequisites import Tier

T = TypeVar("T", bound=ControlPlane)

MANIFESTS = Path(__file__).parent / "manifests"


@dataclass(frozen=True)
class Stage(BaseStage[Tier_co]):
    """A cluster without Freehold, and a freshly seeded account."""

    account: Account

    def collect(self) -> Path:
        """Save the statements that the account has received, too."""
        folder = super().collect()
        (folder / "statements.txt").write_text("\n".join(map(repr, self.account.statements())))
        return folder


@contextmanager
def opened_without_containers(
    screen: Screen, name: str | None = None, *, keep: bool = False
) -> Iterator[Stage[ControlPlane]]:
    """Start a prebuilt control plane that runs pods as processes, and the emulator. Needs neither root nor Go.

    Args:
        screen: shows the progress.
        name: of the control plane; a new one by default.
        keep: leave everything running until `devstack down`, unless the body fails.

    Raises:
        DevstackError: the platform is not supported, a download failed, or a component did not start.
    """
    with _opened(screen, ControlPlane(name, run_pods=True, detached=keep), keep=keep) as stage:
        yield stage


@contextmanager
def opened(screen: Screen, name: str | None = None, *, keep: bool = False, nodes: int = 1) -> Iterator[Stage]:
    """Build Kubernetes and Freehold's images, and start a cluster with real nodes, and the emulator.

    Args:
        screen: shows the progress.
        name: of the cluster; a new one by default.
        keep: leave everything running until `devstack down`, unless the body fails.
        nodes: of the cluster.

    Raises:
        DevstackError: something is missing, could not be built, or did not start.
    """
    prerequisites.ensure(Tier.CLUSTER)
    with screen.step("Build Kubernetes and Freehold's images, once"):
        build.ensure()
        built = images.project(REPOSITORY)
    with _opened(screen, Cluster(name, nodes=nodes, detached=keep), keep=keep) as stage:
        stage.cluster.add_images(built)
        yield stage


@contextmanager
def _opened(screen: Screen, cluster: T, *, keep: bool) -> Iterator[Stage[T]]:
    with ExitStack() as stack:
        with screen.step("Start Kubernetes and the Snowflake emulator"):
            folder = stack.enter_context(started(cluster, keep=keep))
            stage = Stage(cluster, folder, screen, Account.opened(cluster))
            set_up(stage)
            stage.run("kubectl get nodes")
        yield stage


def set_up(stage: Stage[ControlPlane]) -> None:
    """Write the private key, and the manifests with the emulator's address, to the stage's folder."""
    (stage.folder / "private_key.pem").write_text(stage.account.private_key)
    facts = {
        "SNOWFLAKE_HOST": stage.account.host,
        "SNOWFLAKE_PORT": stage.account.control.port,
        "SNOWFLAKE_CA": json.dumps(stage.account.ca),
        "PRIVATE_KEY": json.dumps(stage.account.private_key),
    }
    for manifest in MANIFESTS.iterdir():
        (stage.folder / manifest.name).write_text(Template(manifest.read_text()).substitute(facts))
