"""The control-plane tier: etcd, API server and controller manager as plain processes of any user."""

import os
from collections.abc import Callable
from contextlib import ExitStack
from types import TracebackType
from typing import ClassVar, Self

from freehold_devstack import build, cache, conda, progress
from freehold_devstack.api import ApiError
from freehold_devstack.errors import AlreadyRunningError, StartError, tail
from freehold_devstack.instance import Instance, instances
from freehold_devstack.prerequisites import Tier
from freehold_devstack.processes import until
from freehold_devstack.supervisor import FAILED, READY, START_SECONDS, Plan


def prebuilt() -> build.Binaries:
    """Return kube-apiserver, kube-controller-manager, etcd, kubectl and helm from conda-forge.

    Raises:
        MissingPrerequisiteError: the platform is not supported.
        DownloadError: they are not in the cache, and could not be downloaded.
    """
    return build.Binaries(conda.KUBERNETES.ensure())


class ControlPlane(Instance):
    """A control plane without nodes; as a context manager it runs inside the `with` and belongs to this process.

    Args:
        name: what it is called; a new name by default.
        from_source: use the newest Kubernetes and run cert-manager, both built with Go, in place of prebuilt programs.
        run_pods: run Freehold's pods as local processes; see `freehold_devstack.process_node`.
        owner: number of the process whose end ends it, whatever happens; this process by default.
        detached: whether it has no owner, and stays until it is told to end.
    """

    tier: ClassVar[Tier] = Tier.CONTROL_PLANE

    def __init__(
        self,
        name: str | None = None,
        *,
        from_source: bool = False,
        run_pods: bool = False,
        owner: int | None = None,
        detached: bool = False,
    ) -> None:
        super().__init__(name)
        self._from_source = from_source
        self._run_pods = run_pods
        self._owner = None if detached else owner or os.getpid()

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self.stop()

    def start(self) -> None:
        """Start it, after cleaning up what killed runs have left.

        Raises:
            AlreadyRunningError: one of this name runs.
            MissingPrerequisiteError: the machine lacks something.
            DownloadError: Kubernetes could not be downloaded.
            BuildError: Kubernetes could not be built.
            StartError: a part did not become ready.
        """
        if not self.ensure_started():
            raise AlreadyRunningError(self.name)

    def ensure_started(self) -> bool:
        """Start it, unless it is running; says whether it was started now. See `start`."""
        while not self.ready:
            plan = self._plan(self._install())
            # The lock covers only the time in which a new instance has no record, and so looks like a killed one.
            with ExitStack() as lock:
                lock.enter_context(cache.locked("instances"))
                for other in instances():
                    if not other.running:
                        other.state.remove()
                if not self.running:
                    self._launch(plan, recorded=lock.close)
                    return True
            until(lambda: self.ready or not self.running, 5 * START_SECONDS, f"another process to start {self.name}")
        return False

    def stop_apiserver(self) -> None:
        """Kill the API server."""
        self.stop_component("kube-apiserver")

    def start_apiserver(self) -> None:
        """Start the API server again, and wait until it answers."""
        self.start_component("kube-apiserver")

        def ready() -> bool:
            try:
                self.api.request("GET", "/readyz")
            except (ApiError, ConnectionError):
                return False
            return True

        until(ready, START_SECONDS, "the API server to be ready", lambda: tail(self.state.log("kube-apiserver")))

    def _install(self) -> build.Binaries:
        return build.ensure() if self._from_source else prebuilt()

    def _plan(self, binaries: build.Binaries) -> Plan:
        return Plan(self.name, self.tier, str(binaries.folder), run_pods=self._run_pods, owner=self._owner)

    def _launch(self, plan: Plan, recorded: Callable[[], None]) -> None:
        lines: list[str] = []
        try:
            with progress.task(f"Start {self.name} ({self.tier} tier)") as show, plan.launch() as process:
                for line in process.stdout or ():
                    lines.append(line.rstrip())
                    if self.running:
                        recorded()
                    show(lines[-1])
                if lines[-1:] != [READY]:
                    raise StartError(f"devstack {self.name} did not start:", "\n".join(lines).split(f"{FAILED}\n")[-1])
        except KeyboardInterrupt:
            self.stop()
            raise
