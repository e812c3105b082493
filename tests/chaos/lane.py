"""A lane: where one round at a time happens, with a controller of its own."""

from __future__ import annotations

import re
from collections.abc import Mapping
from pathlib import Path

import aiohttp

from freehold.kinds.kind import Domain
from freehold.kube.client import KubeClient
from freehold.kube.objects import LEASES
from freehold_devstack.ports import free_ports
from tests.chaos.gate import Gate
from tests.chaos.process import Process
from tests.chaos.waiting import SECONDS, eventually

PROVIDERS = 3
"""ProviderConfigs of a lane for each role: a controller gives each only so many workers."""

_STATEMENT_SECONDS = 1
"""Time limit of statements: for so long, what may be under way is waited for."""

_LEASE_SECONDS = 120
_LAST_LINES = 10


class Lane:
    """A gate, a namespace, and a controller that works there and nowhere else.

    Attributes:
        name: of the lane, and of the namespace of its resources and Leases.
        gate: what its controller talks through.
        kube: client of the API server, not by way of the gate.
        log: output of its controllers.
    """

    def __init__(
        self,
        name: str,
        gate: Gate,
        kube: KubeClient,
        log: Path,
        kubeconfigs: Mapping[str, Path],
        gate_port: int,
    ) -> None:
        """
        Args:
            name: see above, as for all that isn't named here.
            kubeconfigs: by domain; they lead to the gate.
            gate_port: where the gate is Snowflake.
        """
        self.name = name
        self.gate = gate
        self.kube = kube
        self.log = log
        self.gate_port = gate_port
        self._kubeconfigs = kubeconfigs
        (self._health_port,) = free_ports(1)
        self._domain: Domain | None = None
        self._process: Process | None = None

    def provider(self, number: int, *, blind: bool) -> str:
        """Name of the ProviderConfig for the run of a number."""
        return f"{self.name}-{'blind' if blind else 'seeing'}-{number % PROVIDERS}"

    async def start(self, domain: Domain) -> None:
        """Start the controller of a domain, unless it runs."""
        if domain is self._domain:
            return
        await self.bury()
        options = (
            f"--namespace={self.name}",
            f"--watch-namespaces={self.name}",
            f"--health-port={self._health_port}",
            f"--allowed-hosts=127.0.0.1:{self.gate_port}",
            f"--statement-timeout={_STATEMENT_SECONDS}",
            f"--lease-duration={_LEASE_SECONDS}",
            "--log-format=text",
        )
        self._process = Process(domain.value, options, self._kubeconfigs[domain.value], self.log)
        self._domain = domain

    def kill(self) -> None:
        """End the controller as a power cut would."""
        if self._process is not None:
            self._process.kill()
        self._process = self._domain = None

    async def bury(self) -> None:
        """Kill the controller, and do to its Leases what time would."""
        self.kill()
        async for page in self.kube.list(LEASES, self.name):
            for lease in page.objects:
                if lease.spec.get("holderIdentity"):
                    await self.kube.patch(LEASES, lease.name, self.name, {"spec": {"holderIdentity": ""}})

    def last_lines(self, about: str = "") -> list[str]:
        """What its controllers have said last with a word in it."""
        return [line for line in self.log.read_text().splitlines() if about in line][-_LAST_LINES:]

    async def rest(self) -> None:
        """Wait until the controller has ended a pass over each resource, of which there must be one, and is in none.

        Raises:
            TimedOut: it doesn't.
        """
        await eventually(self._rests, SECONDS, "the process to have nothing more to do")

    async def _rests(self) -> bool:
        if not self.gate.quiet:
            return False
        try:
            async with aiohttp.request("GET", f"http://127.0.0.1:{self._health_port}/metrics") as answer:
                metrics = await answer.text()
        except aiohttp.ClientError:
            return False
        waiting, begun, ended = (
            sum(map(float, re.findall(rf"^freehold_{name}{{.*}} (.+)", metrics, re.MULTILINE)))
            for name in ("queue_ready", "queue_wait_seconds_count", "reconciles_total")
        )
        return not waiting and 0 < begun == ended and self.gate.quiet
