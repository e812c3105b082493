"""Monitoring of Freehold's containers during a soak test: exits, logs and memory use."""

from __future__ import annotations

import signal
import time
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import pairwise
from pathlib import Path
from statistics import median
from typing import Any

from freehold.kube.objects import Object
from freehold_devstack.base.processes import ProcessId

_WARM_UP_SECONDS = 60.0
"""Time after readiness by which a process has allocated its baseline memory."""

_MIN_SAMPLING_SECONDS = 300.0
"""Minimum sampling period for a meaningful growth figure."""

_FINAL_SAMPLES = 5
"""The final memory use is the median of this many samples."""

_MAX_GROWTH = 0.1

_UNHANDLED = (
    "Traceback (most recent call last)",
    "was never retrieved",
    "was never awaited",
    "after the Lease was lost",
)
"""Log fragments that indicate an unhandled exception or a reconcile that continued after cancellation."""

_ASYNCIO_EXIT_NOISE = "Exception ignored in: <function _SelectorTransport.__del__"
"""Precedes a traceback that asyncio prints at exit if a probe connected just as the server closed."""

_LEASE_LOST_EXIT_CODE = 70
"""Exit code of a controller that cannot trust its Lease. The cause is in its log, which is checked separately."""

_SIGNAL_EXIT_CODES = (128 + signal.SIGTERM, 128 + signal.SIGKILL)


@dataclass
class ContainerRecord:
    """One container from start to exit.

    Attributes:
        pod: The latest version of its pod.
        process: The host process, or None if it was never found running.
        ready: Monotonic time at which it first became ready.
        killed: True if the test killed it.
        terminated: Its `terminated` container state.
        pod_deleting: True if its pod was terminating when it exited.
        has_run_alone: True from the time at which the test makes it the only replica of its controller.
        samples: Pairs of monotonic time and MiB, taken after the warm-up.
    """

    pod: Object
    process: ProcessId | None = None
    ready: float | None = None
    killed: bool = False
    terminated: Mapping[str, Any] | None = None
    pod_deleting: bool = False
    has_run_alone: bool = False
    samples: list[tuple[float, float]] = field(default_factory=list)

    @property
    def component(self) -> str:
        return self.pod.labels["app.kubernetes.io/component"]

    @property
    def lost_lease(self) -> bool:
        return self.terminated is not None and self.terminated["exitCode"] == _LEASE_LOST_EXIT_CODE

    @property
    def sampled_seconds(self) -> float:
        """Seconds between the first and last sample."""
        return self.samples[-1][0] - self.samples[0][0] if self.samples else 0.0

    @property
    def growth(self) -> float | None:
        """Relative memory growth over the peak of the first half, or None if the sampling period is too short.

        The first half is the baseline because a controller takes over the work of all other replicas then.
        """
        if self.sampled_seconds < _MIN_SAMPLING_SECONDS:
            return None
        usage = [mebibytes for _, mebibytes in self.samples]
        return median(usage[-_FINAL_SAMPLES:]) / max(usage[: len(usage) // 2]) - 1

    def is_warm(self, now: float) -> bool:
        """Return True if the process should need no more memory than it has or is taking now.

        A controller caches listings for each shard that it has owned. An account controller with a third of the shards
        grows by a tenth when it first gets others, and no further when those return. So it must have had all of them.
        """
        return now - (self.ready or now) >= _WARM_UP_SECONDS and (self.has_run_alone or self.component == "webhook")

    def kill(self) -> None:
        """Send SIGKILL. The kubelet restarts the container."""
        assert self.process
        self.killed = True
        self.process.signal(signal.SIGKILL)

    def problems(self) -> Iterator[str]:
        """Yield a problem for excessive memory growth or an unexpected exit."""
        if self.growth is not None and self.growth > _MAX_GROWTH:
            yield f"{self.pod.name} grew by {self.growth:.0%} to {self.samples[-1][1]:.0f} MiB"
        if self.terminated is None or self.killed or self.lost_lease:
            return
        code, reason = self.terminated["exitCode"], self.terminated.get("reason")
        # A starting process has no signal handlers yet, and on a busy machine the kubelet may kill it.
        expected_codes = (0, *_SIGNAL_EXIT_CODES) if self.ready is None else (0,) if self.pod_deleting else ()
        if code not in expected_codes or reason == "OOMKilled":
            circumstance = "on request" if self.pod_deleting else "unexpectedly, or after a failed liveness probe"
            yield f"{self.pod.name} exited with {code} ({reason}) {circumstance} at {self.terminated.get('finishedAt')}"


class ContainerMonitor:
    """Tracks all of Freehold's containers.

    Attributes:
        containers: Every container seen so far, by ID.
    """

    def __init__(self, cluster: Path) -> None:
        """Create a monitor. `cluster` is the directory that contains the node and log directories."""
        self.containers: dict[str, ContainerRecord] = {}
        self._cluster = cluster
        self._logs = cluster / "logs/pods"
        self._logs.mkdir()

    def on_pod_change(self, before: Object | None, after: Object | None) -> None:
        """Record a pod change."""
        pod = after or before
        assert pod
        for status in pod.status.get("containerStatuses", ()):
            if "running" in status["state"]:
                record = self.containers.setdefault(status["containerID"], ContainerRecord(pod))
                record.pod, record.process = pod, record.process or process_of(status["containerID"])
                if status["ready"] and record.ready is None:
                    record.ready = time.monotonic()
            for state in (status["lastState"], status["state"]):
                if container := state.get("terminated", {}).get("containerID"):
                    record = self.containers.setdefault(container, ContainerRecord(pod))
                    if record.terminated is None:
                        record.terminated, record.pod_deleting = state["terminated"], pod.deleting
        self._keep_logs()

    def serving(self, component: str) -> list[ContainerRecord]:
        """Return the running containers of a component that have become ready and are not terminating."""
        ready = (each for each in self.containers.values() if each.ready is not None and not each.pod.deleting)
        return [each for each in ready if each.component == component and each.process and each.process.alive]

    async def sample_memory(self) -> None:
        """Sample the memory use of all containers that have warmed up."""
        now = time.monotonic()
        for record in self.containers.values():
            if record.process and record.process.alive and record.is_warm(now):
                record.samples += [(now, each) for each in _resident_mib(record.process)]

    def problems(self) -> Iterator[str]:
        """Yield the problems of all containers, and the first unhandled exception in each log."""
        for record in self.containers.values():
            yield from record.problems()
        self._keep_logs()
        for log in sorted(self._logs.iterdir()):
            pairs = pairwise(["", *log.read_text(errors="replace").splitlines()])
            lines = [line for before, line in pairs if _ASYNCIO_EXIT_NOISE not in before]
            if hits := [line for line in lines if any(each in line for each in _UNHANDLED)]:
                yield f"{len(hits)} unhandled exceptions in {log.name}, first: {hits[0]}"

    def _keep_logs(self) -> None:
        """Hard-link each log, because the kubelet removes it with its pod."""
        with suppress(FileNotFoundError):
            for log in self._cluster.glob("node*/logs/*/*/*.log"):
                _namespace, pod, _uid = log.parents[1].name.split("_")
                with suppress(FileExistsError):
                    (self._logs / f"{pod}.{log.stem}.{log.stat().st_ino}.log").hardlink_to(log)


def process_of(container: str) -> ProcessId | None:
    """Return the process whose cgroup contains the container's ID, or None."""
    for folder in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):  # the process has exited
            if container.rpartition("/")[2] in (folder / "cgroup").read_text():
                return ProcessId.from_pid(int(folder.name))
    return None


def _resident_mib(process: ProcessId) -> Iterator[float]:
    """Yield the resident memory of a process in MiB, or nothing if it has exited."""
    with suppress(OSError):
        for line in Path(f"/proc/{process.pid}/status").read_text().splitlines():
            if line.startswith("VmRSS:"):
                yield int(line.split()[1]) / 1024
