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
from freehold_devstack.processes import ProcessId

_SETTLING_SECONDS = 60.0
"""Time after readiness by which a process has allocated its baseline memory."""

_JUDGED_SECONDS = 300.0
"""Minimum sampling period for a meaningful growth figure."""

_SAMPLES = 5
"""The final memory use is the median of this many samples."""

_MOST_GROWTH = 0.1

_UNHANDLED = ("Traceback (most recent call last)", "was never retrieved", "was never awaited", "work goes on although")
"""Log fragments that indicate an unhandled exception or a reconcile that continued after cancellation."""

_ASYNCIOS_OWN = "Exception ignored in: <function _SelectorTransport.__del__"
"""Precedes a traceback that asyncio prints at exit if a probe connected just as the server closed."""

_GAVE_UP = 70
"""Exit code of a controller that cannot trust its Lease. The cause is in its log, which is checked separately."""

_SIGNALLED = (128 + signal.SIGTERM, 128 + signal.SIGKILL)


@dataclass
class Life:
    """One container from start to exit.

    Attributes:
        pod: The latest version of its pod.
        process: The host process, or None if it was never found running.
        ready: Monotonic time at which it first became ready.
        killed: True if the test killed it.
        terminated: Its `terminated` container state.
        pod_deleting: True if its pod was terminating when it exited.
        samples: Pairs of monotonic time and MiB, taken after the warm-up.
    """

    pod: Object
    process: ProcessId | None = None
    ready: float | None = None
    killed: bool = False
    end: Mapping[str, Any] | None = None
    told_to_end: bool = False
    samples: list[tuple[float, float]] = field(default_factory=list)

    @property
    def component(self) -> str:
        return self.pod.labels["app.kubernetes.io/component"]

    @property
    def gave_up(self) -> bool:
        return self.end is not None and self.end["exitCode"] == _GAVE_UP

    @property
    def weighed(self) -> float:
        """Seconds between the first and last sample."""
        return self.samples[-1][0] - self.samples[0][0] if self.samples else 0.0

    @property
    def growth(self) -> float | None:
        """Relative memory growth over the peak of the first half, or None if the sampling period is too short.

        The first half is the baseline because the process may take over other replicas' work for the first time then.
        """
        if self.weighed < _JUDGED_SECONDS:
            return None
        held = [mebibytes for _, mebibytes in self.samples]
        return median(held[-_SAMPLES:]) / max(held[: len(held) // 2]) - 1

    def kill(self) -> None:
        """Send SIGKILL. The kubelet restarts the container."""
        assert self.process
        self.killed = True
        self.process.signal(signal.SIGKILL)

    def wrong(self) -> Iterator[str]:
        """Yield a problem for excessive memory growth or an unexpected exit."""
        if self.growth is not None and self.growth > _MOST_GROWTH:
            yield f"{self.pod.name} has grown by {self.growth:.0%} to {self.samples[-1][1]:.0f} MiB"
        if self.end is None or self.killed or self.gave_up:
            return
        code, reason = self.end["exitCode"], self.end.get("reason")
        # A starting process has no signal handlers yet, and on a busy machine the kubelet may kill it.
        right = (0, *_SIGNALLED) if self.ready is None else (0,) if self.told_to_end else ()
        if code not in right or reason == "OOMKilled":
            how = "when it was told to" if self.told_to_end else "by itself, or by its liveness probe"
            yield f"{self.pod.name} has ended with {code} ({reason}) {how}, at {self.end.get('finishedAt')}"


class Processes:
    """Tracks all of Freehold's containers.

    Attributes:
        containers: Every container seen so far, by ID.
    """

    def __init__(self, cluster: Path) -> None:
        """Create a monitor. `cluster` is the directory that contains the node and log directories."""
        self.lives: dict[str, Life] = {}
        self._cluster = cluster
        self._logs = cluster / "logs/pods"
        self._logs.mkdir()

    def see(self, before: Object | None, after: Object | None) -> None:
        """Record a pod change."""
        pod = after or before
        assert pod
        for status in pod.status.get("containerStatuses", ()):
            if "running" in status["state"]:
                life = self.lives.setdefault(status["containerID"], Life(pod))
                life.pod, life.process = pod, life.process or _process_of(status["containerID"])
                if status["ready"] and life.ready is None:
                    life.ready = time.monotonic()
            for state in (status["lastState"], status["state"]):
                if container := state.get("terminated", {}).get("containerID"):
                    life = self.lives.setdefault(container, Life(pod))
                    if life.end is None:
                        life.end, life.told_to_end = state["terminated"], pod.deleting
        self._keep_logs()

    def serving(self, component: str) -> list[Life]:
        """Return the running containers of a component that have become ready and are not terminating."""
        ready = (each for each in self.lives.values() if each.ready is not None and not each.pod.deleting)
        return [each for each in ready if each.component == component and each.process and each.process.alive]

    async def weigh(self) -> None:
        """Sample the memory use of all containers that have warmed up."""
        now = time.monotonic()
        for life in self.lives.values():
            if life.process and life.process.alive and now - (life.ready or now) >= _SETTLING_SECONDS:
                life.samples += [(now, each) for each in _resident(life.process)]

    def wrong(self) -> Iterator[str]:
        """Yield the problems of all containers, and the first unhandled exception in each log."""
        for life in self.lives.values():
            yield from life.wrong()
        self._keep_logs()
        for log in sorted(self._logs.iterdir()):
            pairs = pairwise(["", *log.read_text(errors="replace").splitlines()])
            lines = [line for before, line in pairs if _ASYNCIOS_OWN not in before]
            if hits := [line for line in lines if any(each in line for each in _UNHANDLED)]:
                yield f"{len(hits)} unhandled exceptions in {log.name}, first: {hits[0]}"

    def _keep_logs(self) -> None:
        """Hard-link each log, because the kubelet removes it with its pod."""
        with suppress(FileNotFoundError):
            for log in self._cluster.glob("node*/logs/*/*/*.log"):
                _namespace, pod, _uid = log.parents[1].name.split("_")
                with suppress(FileExistsError):
                    (self._logs / f"{pod}.{log.stem}.{log.stat().st_ino}.log").hardlink_to(log)


def _process_of(container: str) -> ProcessId | None:
    """Return the process whose cgroup contains the container's ID, or None."""
    for folder in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):  # the process has exited
            if container.rpartition("/")[2] in (folder / "cgroup").read_text():
                return ProcessId.of(int(folder.name))
    return None


def _resident(process: ProcessId) -> Iterator[float]:
    """Yield the resident memory of a process in MiB, or nothing if it has exited."""
    with suppress(OSError):
        for line in Path(f"/proc/{process.pid}/status").read_text().splitlines():
            if line.startswith("VmRSS:"):
                yield int(line.split()[1]) / 1024
