"""Processes that never outlive what they belong to: tied to their parent's life, known by more than a number."""

import shutil
import signal
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass

import psutil

from freehold_devstack.errors import StartError

WITH_PARENT = ("setpriv", "--pdeathsig", "KILL", "--") if shutil.which("setpriv") else ()
"""Prefix of a command that Linux kills when the thread that started it ends (PR_SET_PDEATHSIG).

Other systems have no such call. There, the next start or `devstack down` ends what a killed supervisor has left.
"""

GO_RUNTIME = {"GOGC": "300"}
"""Variables that have programs in Go collect garbage less often: processor time is scarcer here than memory."""


@dataclass(frozen=True)
class ProcessId:
    """A process by number and start time, so that a number given again to another process is never mistaken for it.

    Attributes:
        pid: the process's number.
        start: its start time in hundredths of a second: since boot on Linux, since the epoch elsewhere.
    """

    pid: int
    start: int

    @classmethod
    def of(cls, pid: int) -> "ProcessId":
        """Return the process that has this number now.

        Raises:
            ProcessLookupError: there is none.
        """
        try:
            return cls(pid, _start(psutil.Process(pid)))
        except psutil.Error:
            raise ProcessLookupError(pid) from None

    @property
    def alive(self) -> bool:
        """Whether it runs; a zombie, which only waits to be reaped, does not."""
        return self._find() is not None

    def signal(self, number: signal.Signals) -> None:
        """Send a signal, unless the process is gone."""
        if process := self._find():
            with suppress(psutil.NoSuchProcess):
                process.send_signal(number)

    def wait(self, seconds: float) -> bool:
        """Wait until it is gone, and return whether that happened in time."""
        deadline = time.monotonic() + seconds
        while (alive := self.alive) and time.monotonic() < deadline:
            time.sleep(0.01)
        return not alive

    def kill(self) -> None:
        """End the process and all its descendants at once, and wait until they are gone."""
        tree = [self]
        if process := self._find():
            with suppress(psutil.NoSuchProcess):
                for child in process.children(recursive=True):
                    with suppress(ProcessLookupError):
                        tree.append(self.of(child.pid))
        for each in tree:
            each.signal(signal.SIGKILL)
        for each in tree:
            each.wait(10)

    def _find(self) -> psutil.Process | None:
        with suppress(psutil.Error):
            process = psutil.Process(self.pid)
            # The first thread of a process is a zombie already while the others end, and its ports are still open.
            ended = process.status() in (psutil.STATUS_ZOMBIE, psutil.STATUS_DEAD) and process.num_threads() <= 1
            if _start(process) == self.start and not ended:
                return process
        return None


def _start(process: psutil.Process) -> int:
    # On Linux, psutil adds the boot time, which changes whenever the clock is set.
    return round(100 * (process.create_time() - (psutil.boot_time() if psutil.LINUX else 0)))


def until(condition: Callable[[], bool], seconds: float, what: str, remedy: Callable[[], str] = str) -> None:
    """Wait for a condition.

    Args:
        condition: asked again and again until it holds.
        seconds: the deadline.
        what: what is waited for, as a noun and a state ("the API server to be ready").
        remedy: where to look when it does not come; only asked for then.

    Raises:
        StartError: the deadline has passed.
    """
    started = time.monotonic()
    deadline = started + seconds
    while True:
        asked = time.monotonic()
        if condition():
            return
        if asked > deadline:
            raise StartError(f"waited {seconds:.0f} s in vain for {what}", remedy())
        # Polling must not take the CPU from the work that it waits for: back off as the wait or the check gets longer.
        back_off = min(0.05 + (asked - started) / 10, 0.25)
        time.sleep(min(max(time.monotonic() - asked, back_off), 0.5))
