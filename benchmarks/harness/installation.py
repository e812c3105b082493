"""Freehold's controllers as processes, with the chart's RBAC, a real API server and the emulator."""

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
"""Timeout of every wait."""


class Installation:
    """The account controller, and any replicas of the schema controller that a benchmark starts.

    Attributes:
        folder: Holds logs and certificates.
        account: The account controller.
        identities: The identity of each controller that was started.
    """

    def __init__(self, stack: ExitStack, *options: str) -> None:
        self._stack = stack
        self.identities: dict[Controller, str] = {}
        self.folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self.control_plane = stack.enter_context(ControlPlane(from_source=True))
        # Unused here, and they would compete with the controllers for CPU.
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
        """Start an installation, and stop all its processes on exit.

        Args:
            options: Command-line options for every controller.
        """
        with ExitStack() as stack:
            yield cls(stack, *options)

    def member(self, *options: str, domain: str = "schema", made_by: type[Controller] = Controller) -> Controller:
        """Start a controller with extra options, without waiting for readiness."""
        identity = f"{domain}-{len(self.identities)}"
        controller = made_by(
            self.control_plane, domain, self.folder, f"--identity={identity}", *self._options, *options
        )
        self.identities[controller] = identity
        controller.begin()
        self._stack.callback(controller.kill)
        return controller

    def tenant(self, namespace: str) -> Tenant:
        """Create a namespace with a verified ProviderConfig whose rate limit is never reached."""
        self.control_plane.kubectl("create", "namespace", namespace)
        tenant = Tenant(self.control_plane, self.endpoint, namespace)
        tenant.provide(USER, PASSWORD)
        wait(lambda: self.account.why_not() is None, "the account controller")
        tenant.ready("ProviderConfig", "default")
        return tenant


def wait(condition: Callable[[], bool], what: str, every: float = 0.5) -> None:
    """Poll a condition every `interval` seconds. The rate is fixed because polling loads the measured processes.

    Raises:
        TimeoutError: The condition did not hold within TIMEOUT_SECONDS.
    """
    deadline = time.monotonic() + PATIENCE
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError(f"waited {PATIENCE:g} s in vain for {what}")
        time.sleep(every)


def total(metrics: Callable[[], str], name: str, **labels: str) -> float:
    """Return the sum of a metric's series with these labels, or 0 if the process does not respond yet."""
    try:
        lines = [line for line in metrics().splitlines() if line.startswith((f"{name}{{", f"{name} "))]
    except OSError:
        return 0
    samples = (each for family in text_string_to_metric_families("\n".join(lines)) for each in family.samples)
    return sum(each.value for each in samples if labels.items() <= each.labels.items())


def reconciled(controller: Controller) -> float:
    """Return the number of reconciles that a controller has completed."""
    return total(controller.metrics, "freehold_reconciles_total", result="done")


def settled(members: Sequence[Controller]) -> list[int]:
    """Wait until the shards are balanced, and return how many each replica owns."""

    def held() -> list[int]:
        return [int(total(each.metrics, "freehold_partitions")) for each in members]

    wait(lambda: sum(now := held()) == SHARD_COUNT and max(now) - min(now) <= 1, "the partitions to be divided")
    return held()
