"""Process utilities: children that die with their parent, process identity that survives PID reuse, and polling."""

import os
import shutil
import signal
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass

import psutil

from freehold_devstack.base.errors import StartError

DIE_WITH_PARENT = ("setpriv", "--pdeathsig", "KILL", "--") if shutil.which("setpriv") else ()
"""Command prefix that makes Linux kill the process when the starting thread exits (PR_SET_PDEATHSIG).

Other systems lack this. There, the next start or `devstack down` stops the processes of a killed supervisor.
"""

GO_RUNTIME_ENV = {"GOGC": "300", "GOMAXPROCS": str(max(1, (os.cpu_count() or 1) // 2))}
"""Saves CPU time in Go programs: less frequent garbage collection, and fewer threads that look for work."""


@dataclass(frozen=True)
class ProcessId:
    """Identifies a process by PID and start time, so that a reused PID is never mistaken for it.

    Attributes:
        start: Start time in hundredths of a second: since boot on Linux, since the epoch elsewhere.
    """

    pid: int
    start: int

    @classmethod
    def from_pid(cls, pid: int) -> "ProcessId":
        """Return the identity of the process that currently has this PID.

        Raises:
            ProcessLookupError: There is no such process.
        """
        try:
            return cls(pid, _start_time(psutil.Process(pid)))
        except psutil.Error:
            raise ProcessLookupError(pid) from None

    @property
    def alive(self) -> bool:
        """True if the process is running. A zombie is not."""
        return self._find() is not None

    def signal(self, signum: signal.Signals) -> None:
        """Send a signal, unless the process has exited."""
        if process := self._find():
            with suppress(psutil.NoSuchProcess):
                process.send_signal(signum)

    def wait(self, seconds: float, *, interval: float = 0.01) -> bool:
        """Poll every `interval` seconds until the process exits, and return whether it did in time."""
        deadline = time.monotonic() + seconds
        while (alive := self.alive) and time.monotonic() < deadline:
            time.sleep(interval)
        return not alive

    def kill(self) -> None:
        """Kill the process and all its descendants, and wait until they have exited."""
        tree = [self]
        if process := self._find():
            with suppress(psutil.NoSuchProcess):
                for child in process.children(recursive=True):
                    with suppress(ProcessLookupError):
                        tree.append(self.from_pid(child.pid))
        for each in tree:
            each.signal(signal.SIGKILL)
        for each in tree:
            each.wait(10)

    def _find(self) -> psutil.Process | None:
        with suppress(psutil.Error):
            process = psutil.Process(self.pid)
            # The main thread becomes a zombie while other threads are still exiting and ports are still open.
            exited = process.status() in (psutil.STATUS_ZOMBIE, psutil.STATUS_DEAD) and process.num_threads() <= 1
            if _start_time(process) == self.start and not exited:
                return process
        return None


def _start_time(process: psutil.Process) -> int:
    # On Linux, psutil adds the boot time, which changes whenever the clock is set.
    return round(100 * (process.create_time() - (psutil.boot_time() if psutil.LINUX else 0)))


def wait_until(
    condition: Callable[[], bool], seconds: float, description: str, remedy: Callable[[], str] = str
) -> None:
    """Poll until a condition holds.

    Args:
        seconds: The timeout.
        description: Completes "waited for ...", as in "the API server to be ready".
        remedy: Returns a hint for the error message. Called only on timeout.

    Raises:
        StartError: The wait timed out.
    """
    started = time.monotonic()
    deadline = started + seconds
    while True:
        checked_at = time.monotonic()
        if condition():
            return
        if checked_at > deadline:
            raise StartError(f"timed out after {seconds:.0f} s waiting for {description}", remedy())
        # Back off as the wait or the check gets longer, so that polling does not starve the awaited work.
        back_off = min(0.05 + (checked_at - started) / 10, 0.25)
        time.sleep(min(max(time.monotonic() - checked_at, back_off), 0.5))
