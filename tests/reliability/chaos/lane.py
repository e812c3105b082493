"""A lane runs one round at a time with dedicated controllers."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from enum import StrEnum
from pathlib import Path

import aiohttp

from freehold.api.resource import Domain
from freehold.kube.client import KubeClient
from freehold.kube.objects import LEASES
from freehold_devstack.base.ports import free_ports
from tests.harness.polling import TIMEOUT_SECONDS, eventually
from tests.harness.processes.fork_server import ForkedProcess
from tests.reliability.chaos.process import start_controller
from tests.reliability.chaos.proxy import CrashProxy

_WORKERS = 512
"""Concurrent reconciles per ProviderConfig. Each crashed resource blocks one."""

_STATEMENT_SECONDS = 1
"""Statement timeout. The controller waits this long for a statement that may be in flight."""

_LEASE_SECONDS = 120
_LAST_LINES = 10


class Provider(StrEnum):
    """The ProviderConfigs of a lane."""

    DELETE = "delete"
    """The policy Delete applies to all kinds, and there is no grace period."""
    LIMITED_ROLE = "limited-role"
    """Like `DELETE`, with a role that cannot see all objects."""
    LONG_GRACE_PERIOD = "long-grace-period"
    """Like `DELETE`, with a grace period that outlasts the run."""
    DEFAULTS = "defaults"
    """Each kind has its default policy, and the grace period is short."""

    @property
    def deletion(self) -> Mapping[str, str]:
        """The field spec.deletion."""
        if self is Provider.DEFAULTS:
            return {"gracePeriod": "2s"}
        return {"default": "Delete", "gracePeriod": "1h" if self is Provider.LONG_GRACE_PERIOD else "0s"}


class Lane:
    """A proxy, a namespace and controllers that watch only that namespace.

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
        options: Collection[str],
    ) -> None:
        """Create a lane without starting a controller.

        Args:
            kubeconfigs: Kubeconfig files that point at the proxy, by domain.
            proxy_port: The proxy's port for Snowflake.
            options: Additional command-line options of the controllers.
        """
        self.name = name
        self.proxy = proxy
        self.kube = kube
        self.log = log
        self.proxy_port = proxy_port
        self._kubeconfigs = kubeconfigs
        self._options = options
        self._health_ports = dict(zip(kubeconfigs, free_ports(len(kubeconfigs)), strict=True))
        self._processes: dict[Domain, ForkedProcess] = {}
        self._uses_registry = False

    @property
    def registry_namespace(self) -> str:
        """Namespace of the ProviderConfig that declares the registry for this lane."""
        return f"{self.name}-registry"

    def provider_name(self, provider: Provider) -> str:
        """Return the name of one of the lane's ProviderConfigs."""
        return f"{self.name}-{provider}"

    async def start(self, domains: frozenset[Domain], *, registry: bool) -> None:
        """Start the controllers of the domains, unless exactly these are already running."""
        if domains == self._processes.keys() and registry == self._uses_registry:
            return
        await self.kill_and_expire_leases()
        self._uses_registry = registry
        for domain in domains:
            options = (
                f"--namespace={self.name}",
                f"--watch-namespaces={self.name}",
                f"--health-port={self._health_ports[domain.value]}",
                f"--allowed-hosts=127.0.0.1:{self.proxy_port}",
                f"--statement-timeout={_STATEMENT_SECONDS}",
                f"--lease-duration={_LEASE_SECONDS}",
                f"--workers={_WORKERS}",
                f"--platform-namespaces={self.registry_namespace if registry else ''}",
                "--log-format=text",
                *self._options,
            )
            self._processes[domain] = start_controller(domain.value, options, self._kubeconfigs[domain.value], self.log)

    def kill(self) -> None:
        """Kill the controllers with SIGKILL."""
        while self._processes:
            _, process = self._processes.popitem()
            process.kill()
            process.wait()

    async def kill_and_expire_leases(self) -> None:
        """Kill the controllers and release their Leases as if they had expired."""
        self.kill()
        for lease in await self.kube.list_all(LEASES, self.name):
            # Each run has its own grantee, so these would accumulate.
            if lease.name.startswith("freehold-grants-"):
                await self.kube.delete(LEASES, lease.name, self.name)
            elif lease.spec.get("holderIdentity"):
                await self.kube.patch(LEASES, lease.name, self.name, {"spec": {"holderIdentity": ""}})

    def last_lines(self, containing: str = "") -> list[str]:
        """Return the last log lines that contain a string."""
        return [line for line in self.log.read_text().splitlines() if containing in line][-_LAST_LINES:]

    async def wait_until_idle(self, domains: Collection[Domain]) -> None:
        """Wait until the controllers have reconciled every resource and are idle. Each must have a resource.

        Raises:
            WaitTimeout: A controller did not become idle.
        """

        async def are_idle() -> bool:
            return all([await self._is_idle(each) for each in domains])

        await eventually(are_idle, TIMEOUT_SECONDS, "the controllers to be idle")

    async def _is_idle(self, domain: Domain) -> bool:
        port = self._health_ports[domain.value]
        if not self.proxy.is_idle:
            return False
        try:
            async with aiohttp.request("GET", f"http://127.0.0.1:{port}/metrics") as response:
                metrics = await response.text()
        except aiohttp.ClientError:
            return False
        waiting, pending, compared, started, ended = (
            sum(map(float, re.findall(rf"^freehold_{name}(?:{{.*}})? (.+)", metrics, re.MULTILINE)))
            for name in (
                "workqueue_depth",
                "resync_pending",
                "resync_checks_total",
                "workqueue_queue_duration_seconds_count",
                "reconciles_total",
            )
        )
        return not (waiting or pending) and started == ended and compared + ended > 0 and self.proxy.is_idle
