"""A lane runs one round at a time with a dedicated controller."""

from __future__ import annotations

import re
from collections.abc import Mapping
from pathlib import Path

import aiohttp

from freehold.api.resource import Domain
from freehold.kube.client import KubeClient
from freehold.kube.objects import LEASES
from freehold_devstack.base.ports import free_ports
from tests.harness.polling import TIMEOUT_SECONDS, eventually
from tests.reliability.chaos.process import ForkedController
from tests.reliability.chaos.proxy import CrashProxy

PROVIDERS_PER_ROLE = 3
"""ProviderConfigs per lane and role. Several are needed because a controller limits the workers per ProviderConfig."""

_STATEMENT_SECONDS = 1
"""Statement timeout. The controller waits this long for a statement that may be in flight."""

_LEASE_SECONDS = 120
_LAST_LINES = 10


class Lane:
    """A proxy, a namespace and a controller that watches only that namespace.

    Attributes:
        name: Name of the lane, and the namespace of its resources and Leases.
        kube: API client that bypasses the proxy.
        log: File with the output of the lane's controllers.
    """

    def __init__(
        self,
        name: str,
        proxy: CrashProxy,
        kube: KubeClient,
        log: Path,
        kubeconfigs: Mapping[str, Path],
        proxy_port: int,
    ) -> None:
        """Create a lane without starting a controller.

        Args:
            kubeconfigs: Kubeconfig files that point at the proxy, by domain.
            proxy_port: The proxy's port for Snowflake.
        """
        self.name = name
        self.proxy = proxy
        self.kube = kube
        self.log = log
        self.proxy_port = proxy_port
        self._kubeconfigs = kubeconfigs
        (self._health_port,) = free_ports(1)
        self._domain: Domain | None = None
        self._process: ForkedController | None = None

    def provider_name(self, number: int, *, limited_role: bool) -> str:
        """Return the name of the ProviderConfig for a run number."""
        return f"{self.name}-{'limited' if limited_role else 'full'}-{number % PROVIDERS_PER_ROLE}"

    async def start(self, domain: Domain) -> None:
        """Start the controller of a domain, unless it is already running."""
        if domain is self._domain:
            return
        await self.kill_and_expire_leases()
        options = (
            f"--namespace={self.name}",
            f"--watch-namespaces={self.name}",
            f"--health-port={self._health_port}",
            f"--allowed-hosts=127.0.0.1:{self.proxy_port}",
            f"--statement-timeout={_STATEMENT_SECONDS}",
            f"--lease-duration={_LEASE_SECONDS}",
            "--log-format=text",
        )
        self._process = ForkedController(domain.value, options, self._kubeconfigs[domain.value], self.log)
        self._domain = domain

    def kill(self) -> None:
        """Kill the controller with SIGKILL."""
        if self._process is not None:
            self._process.kill()
        self._process = self._domain = None

    async def kill_and_expire_leases(self) -> None:
        """Kill the controller and release its Leases as if they had expired."""
        self.kill()
        async for page in self.kube.list(LEASES, self.name):
            for lease in page.objects:
                if lease.spec.get("holderIdentity"):
                    await self.kube.patch(LEASES, lease.name, self.name, {"spec": {"holderIdentity": ""}})

    def last_lines(self, containing: str = "") -> list[str]:
        """Return the last log lines that contain a string."""
        return [line for line in self.log.read_text().splitlines() if containing in line][-_LAST_LINES:]

    async def wait_until_idle(self) -> None:
        """Wait until the controller has reconciled every resource and is idle. At least one resource must exist.

        Raises:
            WaitTimeout: The controller did not become idle.
        """
        await eventually(self._is_idle, TIMEOUT_SECONDS, "the controller to be idle")

    async def _is_idle(self) -> bool:
        if not self.proxy.is_idle:
            return False
        try:
            async with aiohttp.request("GET", f"http://127.0.0.1:{self._health_port}/metrics") as response:
                metrics = await response.text()
        except aiohttp.ClientError:
            return False
        waiting, started, ended = (
            sum(map(float, re.findall(rf"^freehold_{name}{{.*}} (.+)", metrics, re.MULTILINE)))
            for name in ("workqueue_depth", "workqueue_queue_duration_seconds_count", "reconciles_total")
        )
        return not waiting and 0 < started == ended and self.proxy.is_idle
