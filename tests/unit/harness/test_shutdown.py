"""A long test run cleans up its child processes when it receives a signal."""

from __future__ import annotations

import os
import signal
import subprocess
import sys

import pytest

RUN = """
import asyncio, sys
from tests.harness.signals import end_on_sigterm

async def run():
    child = await asyncio.create_subprocess_exec("sleep", "600")
    print(child.pid, flush=True)
    try:
        await asyncio.sleep(600)
    finally:
        child.kill()
        await child.wait()

end_on_sigterm()
try:
    asyncio.run(run())
except KeyboardInterrupt:
    sys.exit(3)
"""


BACKGROUND = """
import os, signal, sys
signal.signal(signal.SIGINT, signal.SIG_IGN)
os.execv(sys.executable, sys.argv)
"""


@pytest.mark.parametrize("signal_number", [signal.SIGTERM, signal.SIGINT])
def test_signal_stops_child_processes_even_in_background_job(signal_number: signal.Signals) -> None:
    arguments = [sys.executable, "-c", BACKGROUND, "-c", RUN]
    environment = {**os.environ, "PYTHONPATH": ":".join(sys.path)}
    with subprocess.Popen(arguments, stdout=subprocess.PIPE, text=True, env=environment) as run:
        assert run.stdout is not None
        child = int(run.stdout.readline())
        run.send_signal(signal_number)
        assert run.wait(60) == 3
    with pytest.raises(ProcessLookupError):
        os.kill(child, 0)
