"""Tests that processes are identified by PID and start time, and are killed with their descendants."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import threading
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from freehold_devstack.base.errors import StartError
from freehold_devstack.base.processes import DIE_WITH_PARENT, ProcessId, wait_until


@pytest.fixture
def sleeper() -> Iterator[subprocess.Popen[bytes]]:
    """Start a shell that prints the PID of its child."""
    with subprocess.Popen(("sh", "-c", "sleep 60 & echo $!; wait"), stdout=subprocess.PIPE) as process:
        yield process
        process.kill()


def test_process_is_killed_with_its_descendants(sleeper: subprocess.Popen[bytes]) -> None:
    assert sleeper.stdout
    process, child = ProcessId.from_pid(sleeper.pid), ProcessId.from_pid(int(sleeper.stdout.readline()))
    process.kill()
    assert not process.alive
    assert not child.alive


def test_reused_pid_is_not_signaled(sleeper: subprocess.Popen[bytes]) -> None:
    process = ProcessId.from_pid(sleeper.pid)
    earlier = replace(process, start=process.start - 1)
    assert not earlier.alive
    earlier.signal(signal.SIGKILL)
    earlier.kill()
    assert process.alive
    assert sleeper.poll() is None


def test_zombie_is_not_alive(sleeper: subprocess.Popen[bytes]) -> None:
    process = ProcessId.from_pid(sleeper.pid)
    os.kill(sleeper.pid, signal.SIGKILL)
    assert process.wait(5)
    assert not process.alive


def test_nonexistent_pid_counts_as_exited() -> None:
    gone = ProcessId(2**22 + 1, 1)  # above the kernel's maximum PID
    gone.signal(signal.SIGKILL)
    assert gone.wait(0)
    with pytest.raises(ProcessLookupError):
        ProcessId.from_pid(gone.pid)


@pytest.mark.skipif(not DIE_WITH_PARENT, reason="needs Linux and setpriv")
def test_process_tied_to_parent_dies_with_it() -> None:
    program = (
        f"import subprocess; print(subprocess.Popen({(*DIE_WITH_PARENT, 'sleep', '60')!r}).pid, flush=True); input()"
    )
    with subprocess.Popen(
        (sys.executable, "-c", program), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as parent:
        assert parent.stdout
        child = ProcessId.from_pid(int(parent.stdout.readline()))
        # The parent-death signal is only known to be set once setpriv has executed the command.
        wait_until(lambda: Path(f"/proc/{child.pid}/comm").read_text() == "sleep\n", 30, "the child to exec")
        parent.kill()
    wait_until(lambda: not child.alive, 30, "the child to exit")


def test_until_returns_on_condition_or_times_out_with_description() -> None:
    event = threading.Event()
    threading.Timer(0.1, event.set).start()
    wait_until(event.is_set, 5, "the event")
    with pytest.raises(StartError, match=r"timed out .* waiting for the moon to fall\nlook up"):
        wait_until(lambda: False, 0, "the moon to fall", lambda: "look up")
