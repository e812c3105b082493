"""Our processes during a soak, one in each container: how they end, what they log, and how much memory they hold."""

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
"""After a process got ready, what it needs anyway has been allocated."""

_JUDGED_SECONDS = 300.0
"""For how long a process has to be weighed for its growth to tell anything."""

_SAMPLES = 5
"""That the memory at the end is the median of."""

_MOST_GROWTH = 0.1

_UNHANDLED = ("Traceback (most recent call last)", "was never retrieved", "was never awaited", "work goes on although")
"""What logs show of exceptions that nobody has handled, and of a pass that has outlived its cancellation."""

_ASYNCIOS_OWN = "Exception ignored in: <function _SelectorTransport.__del__"
"""Precedes a traceback within asyncio, at the exit of a process whose server was closed just as a probe connected."""

_GAVE_UP = 70
"""Exit code of a controller that can't trust its Lease. Its log says why, and is judged."""

_SIGNALLED = (128 + signal.SIGTERM, 128 + signal.SIGKILL)


@dataclass
class Life:
    """A container from its start to its end.

    Attributes:
        pod: as it was seen last.
        process: as this machine knows it; None where it was never found running.
        ready: monotonic time at which it first was.
        killed: whether the soak has.
        end: its state `terminated`.
        told_to_end: whether its pod was being deleted by then.
        samples: (monotonic time, MiB), once it has settled.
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
        """Seconds from its first sample to its last."""
        return self.samples[-1][0] - self.samples[0][0] if self.samples else 0.0

    @property
    def growth(self) -> float | None:
        """By which part it has grown beyond the most that it held in the first half, in which it may have stood in for
        others for the first time; None where it wasn't weighed for long enough."""
        if self.weighed < _JUDGED_SECONDS:
            return None
        held = [mebibytes for _, mebibytes in self.samples]
        return median(held[-_SAMPLES:]) / max(held[: len(held) // 2]) - 1

    def kill(self) -> None:
        """End it without a goodbye; the kubelet starts another."""
        assert self.process
        self.killed = True
        self.process.signal(signal.SIGKILL)

    def wrong(self) -> Iterator[str]:
        """What is wrong with its memory, or its end."""
        if self.growth is not None and self.growth > _MOST_GROWTH:
            yield f"{self.pod.name} has grown by {self.growth:.0%} to {self.samples[-1][1]:.0f} MiB"
        if self.end is None or self.killed or self.gave_up:
            return
        code, reason = self.end["exitCode"], self.end.get("reason")
        # One that is still starting hears no signal yet, and on a busy machine the kubelet may lose patience with it.
        right = (0, *_SIGNALLED) if self.ready is None else (0,) if self.told_to_end else ()
        if code not in right or reason == "OOMKilled":
            how = "when it was told to" if self.told_to_end else "by itself, or by its liveness probe"
            yield f"{self.pod.name} has ended with {code} ({reason}) {how}, at {self.end.get('finishedAt')}"


class Processes:
    """All of them.

    Attributes:
        lives: of each container there was, by its id.
    """

    def __init__(self, cluster: Path) -> None:
        """
        Args:
            cluster: its folder, with those of the nodes and that of the logs.
        """
        self.lives: dict[str, Life] = {}
        self._cluster = cluster
        self._logs = cluster / "logs/pods"
        self._logs.mkdir()

    def see(self, before: Object | None, after: Object | None) -> None:
        """Take note of a change of a pod."""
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
        """Those of a component that have got ready, and aren't to end."""
        ready = (each for each in self.lives.values() if each.ready is not None and not each.pod.deleting)
        return [each for each in ready if each.component == component and each.process and each.process.alive]

    async def weigh(self) -> None:
        """Note how much memory they hold."""
        now = time.monotonic()
        for life in self.lives.values():
            if life.process and life.process.alive and now - (life.ready or now) >= _SETTLING_SECONDS:
                life.samples += [(now, each) for each in _resident(life.process)]

    def wrong(self) -> Iterator[str]:
        """What is wrong with their lives; and of each log the first exception that nobody has handled."""
        for life in self.lives.values():
            yield from life.wrong()
        self._keep_logs()
        for log in sorted(self._logs.iterdir()):
            pairs = pairwise(["", *log.read_text(errors="replace").splitlines()])
            lines = [line for before, line in pairs if _ASYNCIOS_OWN not in before]
            if hits := [line for line in lines if any(each in line for each in _UNHANDLED)]:
                yield f"{len(hits)} unhandled exceptions in {log.name}, first: {hits[0]}"

    def _keep_logs(self) -> None:
        """Give each log a second name: the kubelet removes it with its pod."""
        with suppress(FileNotFoundError):
            for log in self._cluster.glob("node*/logs/*/*/*.log"):
                _namespace, pod, _uid = log.parents[1].name.split("_")
                with suppress(FileExistsError):
                    (self._logs / f"{pod}.{log.stem}.{log.stat().st_ino}.log").hardlink_to(log)


def _process_of(container: str) -> ProcessId | None:
    """The process in the control group of a container, which is named by its id."""
    for folder in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):  # it has ended meanwhile
            if container.rpartition("/")[2] in (folder / "cgroup").read_text():
                return ProcessId.of(int(folder.name))
    return None


def _resident(process: ProcessId) -> Iterator[float]:
    """MiB of memory that a process holds, unless it has just ended."""
    with suppress(OSError):
        for line in Path(f"/proc/{process.pid}/status").read_text().splitlines():
            if line.startswith("VmRSS:"):
                yield int(line.split()[1]) / 1024
