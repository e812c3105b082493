"""Runs controllers as processes, with the chart's RBAC."""

from __future__ import annotations

import signal
import subprocess
import sys
import urllib.error
import urllib.request
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from freehold_devstack.base.ports import free_ports
from freehold_devstack.base.processes import wait_until
from freehold_devstack.cluster.controlplane import ControlPlane
from tests.harness.processes.chart import NAMESPACE

BIN = Path(sys.executable).parent
START_SECONDS = 120.0


class ControllerProcess:
    """One controller process. Use `new_replica` for more replicas."""

    def __init__(
        self,
        control_plane: ControlPlane,
        domain: str,
        folder: Path,
        *options: str,
        namespace: str = NAMESPACE,
        fullname: str = "freehold",
        programs: Path = BIN,
    ) -> None:
        """Configure the process without starting it.

        Args:
            domain: account or schema.
            folder: Holds the log.
            options: Extra command-line options.
            namespace: Namespace of the release.
            fullname: Name prefix of the release's objects.
            programs: The `bin` folder of the virtual environment to run from.
        """
        self.log = folder / f"{namespace}-{domain}.log"
        self._control_plane = control_plane
        self._domain = domain
        self._namespace = namespace
        self._fullname = fullname
        self._programs = programs
        self._options = options
        self._port = 0
        self._process: subprocess.Popen[bytes]

    @property
    def pid(self) -> int:
        return self._process.pid

    @property
    def health_port(self) -> int:
        """The port of the probes and the metrics. It changes with each start."""
        return self._port

    @property
    def program(self) -> tuple[str, ...]:
        """The command without its options."""
        return (str(self._programs / f"freehold-{self._domain}"),)

    def kubeconfig(self) -> Path:
        """Return a kubeconfig for the controller's service account."""
        return self._control_plane.kubeconfig_for(self._namespace, f"{self._fullname}-{self._domain}")

    def start(self) -> None:
        """Start the process and wait until it is ready."""
        self.launch()
        self.wait_ready()

    def wait_ready(self) -> None:
        """Wait until the readiness probe succeeds."""
        wait_until(
            lambda: self.unready_reason() is None,
            START_SECONDS,
            f"the {self._domain} controller to be ready",
            self._read_log,
        )

    def launch(self) -> None:
        """Start the process without waiting."""
        (self._port,) = free_ports(1)
        self._process = self._control_plane.spawn(
            [
                *self.program,
                f"--namespace={self._namespace}",
                f"--health-port={self._port}",
                "--log-format=text",
                *self._options,
            ],
            env={"KUBECONFIG": str(self.kubeconfig()), "SNOWFLAKE_DISABLE_PLATFORM_DETECTION": "true"},
            log=self.log,
        )

    def new_replica(self, *options: str) -> ControllerProcess:
        """Return another replica with extra options. It is not started."""
        all_options = (*self._options, *options)
        return ControllerProcess(
            self._control_plane,
            self._domain,
            self.log.parent,
            *all_options,
            namespace=self._namespace,
            fullname=self._fullname,
            programs=self._programs,
        )

    def kill(self) -> None:
        """Kill the process with SIGKILL."""
        self._process.kill()
        self._process.wait()

    def stop(self) -> int:
        """Stop the process with SIGTERM, and return its exit code."""
        self._process.send_signal(signal.SIGTERM)
        return self._process.wait()

    def unready_reason(self) -> str | None:
        """Return the reason the process is not ready, or None if it is."""
        assert self._process.poll() is None, self._read_log()
        try:
            with urllib.request.urlopen(f"http://127.0.0.1:{self._port}/readyz", timeout=5):
                return None
        except urllib.error.HTTPError as http_error:
            return http_error.read().decode()
        except OSError as error:
            return str(error)

    def metrics(self) -> str:
        """Return the metrics in the Prometheus text format."""
        with urllib.request.urlopen(f"http://127.0.0.1:{self._port}/metrics", timeout=5) as response:
            return str(response.read().decode())

    def _read_log(self) -> str:
        return self.log.read_text()


@contextmanager
def run_controllers(*controllers: ControllerProcess) -> Iterator[None]:
    """Start controllers in parallel, wait until all are ready, and kill them on exit."""
    with ExitStack() as stack:
        for each in controllers:
            each.launch()
            stack.callback(each.kill)
        for each in controllers:
            each.wait_ready()
        yield
