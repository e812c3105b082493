"""Freehold as processes, with the chart's permissions, between a real API server and the Snowflake endpoint."""

from __future__ import annotations

import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path

from prometheus_client.parser import text_string_to_metric_families

from freehold.placement import SHARD_COUNT
from freehold_devstack.controlplane import ControlPlane
from tests.harness.chart import install_without_pods
from tests.harness.controllers import Controller
from tests.harness.endpoint import Endpoint
from tests.integration.controllers.conftest import PASSWORD, SEED
from tests.integration.controllers.tenant import Tenant

USER = "ANNA"
ROLE = "FREEHOLD"

PATIENCE = 1800.0
"""Seconds after which a benchmark stops waiting for anything."""


class Installation:
    """The account controller, and as many members of the schema domain as a benchmark starts.

    Attributes:
        folder: for logs and certificates.
        control_plane: the API server.
        endpoint: Snowflake.
        account: the account controller.
        identities: of all that were started.
    """

    def __init__(self, stack: ExitStack, *options: str) -> None:
        self._stack = stack
        self.identities: dict[Controller, str] = {}
        self.folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self.control_plane = stack.enter_context(ControlPlane(from_source=True))
        # On a cluster they have processors of their own; nothing here needs them.
        for component in ("cert-manager", "kube-controller-manager"):
            self.control_plane.stop_component(component)
        install_without_pods(self.control_plane)
        self.endpoint = Endpoint(self.folder, SEED)
        stack.callback(self.endpoint.stop)
        self._options = (f"--allowed-hosts={self.endpoint.host}:{self.endpoint.port}", *options)
        self.account = self.member(domain="account")

    @classmethod
    @contextmanager
    def open(cls, *options: str) -> Iterator[Installation]:
        """Start one, and end all its processes afterwards.

        Args:
            options: of every controller's command line.
        """
        with ExitStack() as stack:
            yield cls(stack, *options)

    def member(self, *options: str, domain: str = "schema", made_by: type[Controller] = Controller) -> Controller:
        """Start a controller with further options, without waiting for it."""
        identity = f"{domain}-{len(self.identities)}"
        controller = made_by(
            self.control_plane, domain, self.folder, f"--identity={identity}", *self._options, *options
        )
        self.identities[controller] = identity
        controller.begin()
        self._stack.callback(controller.kill)
        return controller

    def tenant(self, namespace: str) -> Tenant:
        """A new namespace with a verified ProviderConfig, whose budget holds nothing up."""
        self.control_plane.kubectl("create", "namespace", namespace)
        tenant = Tenant(self.control_plane, self.endpoint, namespace)
        tenant.provide(USER, PASSWORD)
        wait(lambda: self.account.why_not() is None, "the account controller")
        tenant.ready("ProviderConfig", "default")
        return tenant


def wait(condition: Callable[[], bool], what: str, every: float = 0.5) -> None:
    """Wait for a condition, asking at a steady pace (in seconds), since the answers cost what is being measured.

    Raises:
        TimeoutError: it didn't come.
    """
    deadline = time.monotonic() + PATIENCE
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError(f"waited {PATIENCE:g} s in vain for {what}")
        time.sleep(every)


def total(metrics: Callable[[], str], name: str, **labels: str) -> float:
    """The sum of a metric's series with these labels; 0 while the process doesn't answer yet."""
    try:
        lines = [line for line in metrics().splitlines() if line.startswith((f"{name}{{", f"{name} "))]
    except OSError:
        return 0
    samples = (each for family in text_string_to_metric_families("\n".join(lines)) for each in family.samples)
    return sum(each.value for each in samples if labels.items() <= each.labels.items())


def reconciled(controller: Controller) -> float:
    """Reconciles of a process that have come to their end."""
    return total(controller.metrics, "freehold_reconciles_total", result="done")


def settled(members: Sequence[Controller]) -> list[int]:
    """Wait until members have divided all partitions evenly; returns how many each holds."""

    def held() -> list[int]:
        return [int(total(each.metrics, "freehold_partitions")) for each in members]

    wait(lambda: sum(now := held()) == SHARD_COUNT and max(now) - min(now) <= 1, "the partitions to be divided")
    return held()
