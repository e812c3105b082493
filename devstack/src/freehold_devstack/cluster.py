"""The cluster tier: control plane, scheduler, image registry and real nodes, in networks of their own. Needs root."""

import subprocess
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from typing import ClassVar

from freehold_devstack import build, images, node, prerequisites
from freehold_devstack.controlplane import ControlPlane
from freehold_devstack.errors import DevstackError
from freehold_devstack.images import Image
from freehold_devstack.prerequisites import SYSTEM_PATH, Tier
from freehold_devstack.supervisor import Plan


class Cluster(ControlPlane):
    """A control plane with nodes.

    Nothing in it reaches beyond the machine, nor does the machine reach into it, but for commands and threads that
    step into its network by `command`, `spawn` and `joined`.

    Args:
        name: what it is called; a new name by default.
        nodes: how many.
        owner: see ControlPlane.
        detached: see ControlPlane.
    """

    tier: ClassVar[Tier] = Tier.CLUSTER

    def __init__(
        self, name: str | None = None, *, nodes: int = 1, owner: int | None = None, detached: bool = False
    ) -> None:
        super().__init__(name, from_source=True, owner=owner, detached=detached)
        self._nodes = nodes

    def add_images(self, added: Iterable[Image]) -> None:
        """Have the nodes find these images; for a reference that they have pulled already, the old one stays there."""
        folder = self.state.directory / "images"
        for image in added:
            link = folder / image.archive.name
            link.unlink(missing_ok=True)
            link.hardlink_to(image.archive)  # the cache may forget its own

    def kill_node(self, index: int) -> None:
        """Cut the power of a node: everything on it goes at once."""
        self.stop_component(f"node{index}")

    def start_node(self, index: int) -> None:
        """Start a node again that was killed; its disk is as it was."""
        self.start_component(f"node{index}")

    @contextmanager
    def cut_off(self, index: int, *, sparing: int | None = None) -> Iterator[None]:
        """Cut the network of a node meanwhile: packets from and to it and its pods are lost, while all on it runs on.

        Args:
            index: of the node.
            sparing: a TCP port at which it still reaches servers.

        Raises:
            DevstackError: the node doesn't run.
        """
        process = self.state.process(f"node{index}")
        if process is None:
            raise DevstackError(f"node{index} of {self.name} doesn't run", "name another node, or start it")

        def nft(rules: str) -> None:
            command = ("nsenter", f"--net=/proc/{process.pid}/ns/net", "--", "nft", "--file", "-")
            subprocess.run(command, input=rules, text=True, env={"PATH": SYSTEM_PATH}, check=True)

        nft(node.cut(sparing))
        try:
            yield
        finally:
            nft(f"delete table {node.CUT}")

    def _install(self) -> build.Binaries:
        prerequisites.ensure(self.tier)
        binaries = super()._install()
        images.pause(binaries)  # before the start, so that a failed build leaves nothing running
        return binaries

    def _plan(self, binaries: build.Binaries) -> Plan:
        return replace(super()._plan(binaries), nodes=self._nodes)

    def _launch(self, plan: Plan, recorded: Callable[[], None]) -> None:
        super()._launch(plan, recorded)
        self.add_images([images.pause(self.binaries)])
