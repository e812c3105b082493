"""Controllers that start fast: each is forked from a server that has imported what they need, and done nothing else.

The connector can't be used in a fork of a process that has imported it, so that each one imports that by itself.
"""

from __future__ import annotations

import ctypes
import importlib
import math
import multiprocessing
import os
import signal
import sys
from collections.abc import Sequence
from contextlib import nullcontext
from datetime import timedelta
from pathlib import Path
from unittest.mock import patch

_PR_SET_PDEATHSIG = 1

_TIME_LIMITS = {
    "freehold.snowflake.driver.TIMEOUT_GRACE_SECONDS": 600,
    "freehold_controllers.reconciler.attempts.MAX_TRANSIT_TIME": timedelta(0),
    "freehold_controllers.runtime.queue.INITIAL_SYNC_KEYS_PER_SECOND": math.inf,
}
"""The gate decides how long a request takes: one that it holds isn't to be given up before the process is killed, and
one that is late arrives with the next process's first pass, however soon that is. That pass isn't spread: an empty
queue is to mean that it is over."""

_FORKS = multiprocessing.get_context("forkserver")
_FORKS.set_forkserver_preload(
    [
        "cryptography.hazmat.primitives.serialization",
        "freehold.claim_store",
        "freehold.kinds.registry",
        "freehold.kube.client",
        "freehold_controllers.runtime.process",
        "google.protobuf.message",
        "tomlkit",
        "typer",
        "unittest.mock",
    ]
)


class Process:
    """A process of a domain, as its command would run it."""

    def __init__(self, domain: str, options: Sequence[str], kubeconfig: Path, log: Path) -> None:
        """
        Args:
            domain: account or schema.
            options: of the command line.
            kubeconfig: whose cluster it works in.
            log: where its output goes.
        """
        self._process = _FORKS.Process(target=_run, args=(domain, options, str(kubeconfig), str(log)), daemon=True)
        self._process.start()

    @property
    def alive(self) -> bool:
        return self._process.is_alive()

    def kill(self) -> None:
        """End it as a power cut would, and return when it is dead."""
        self._process.kill()
        self._process.join()


def _run(domain: str, options: Sequence[str], kubeconfig: str, log: str) -> None:
    # The server ends with whoever started it, and its forks with the server.
    ctypes.CDLL(None).prctl(_PR_SET_PDEATHSIG, signal.SIGKILL)
    output = os.open(log, os.O_WRONLY | os.O_CREAT | os.O_APPEND)
    for stream in (sys.stdout, sys.stderr):
        os.dup2(output, stream.fileno())
    os.environ.update(KUBECONFIG=kubeconfig, SNOWFLAKE_DISABLE_PLATFORM_DETECTION="true")
    sys.argv = [f"freehold-{domain}", *options]
    for name, value in _TIME_LIMITS.items():
        patch(name, value).start()
    # The tasks of all runs lie in one schema, and in no graph: one that the gate holds must not hold up the others.
    patch("freehold_controllers.reconciler.standstill.graph_lock", lambda *_: nullcontext()).start()
    importlib.import_module(f"freehold_controllers.{domain}.main").main()
