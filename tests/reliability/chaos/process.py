"""Controller processes that start quickly, because they are forked from a server with preloaded modules.

The Snowflake connector does not work after a fork, so each process imports it itself.
"""

from __future__ import annotations

import asyncio
import ctypes
import importlib
import math
import multiprocessing
import os
import signal
import sys
from collections.abc import Awaitable, Callable, Sequence
from contextlib import nullcontext
from datetime import timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest.mock import patch

from freehold_controllers.common.claim_moves import PointerFollower

_PR_SET_PDEATHSIG = 1


async def _read_alone(reads: Any, settings: Any, query: Any, tag: Any, _scope: object = None) -> SimpleNamespace:
    """Replace `LiveReads.read`. The proxy blocks the requests of one run, so these must not serve other runs."""
    return SimpleNamespace(rows=await reads._executor.read(settings, query, tag), listed=False)


_TIMING_OVERRIDES = {
    "freehold.snowflake.client.reads.live_reads.LiveReads.read": _read_alone,
    "freehold.snowflake.client.driver.TIMEOUT_GRACE_SECONDS": 600,
    "freehold_controllers.snowflake.managed.external.MAX_TRANSIT_TIME": timedelta(0),
    "freehold_controllers.runtime.workqueue.INITIAL_SYNC_KEYS_PER_SECOND": math.inf,
    "freehold.kube.transport.MAX_PERMIT_SECONDS": 0.02,
    "freehold.kube.transport.MAX_LISTS_PER_TENANT": 16,
    "freehold.kube.transport.MAX_LISTS": 16,
    "freehold_controllers.common.claim_moves.CHECK_INTERVAL": timedelta(seconds=0.5),
    "freehold_controllers.snowflake.registry.sync.POLL_INTERVAL": timedelta(seconds=0.5),
}
"""Overrides that let the proxy control the timing of requests.

A blocked request must neither time out before the process is killed nor delay the requests of other runs. A delayed
request arrives during the next process's first reconcile, however early that is. The initial reconciles are not spread
over time, so an empty queue means that they are complete.
"""

_FORK_CONTEXT = multiprocessing.get_context("forkserver")
_FORK_CONTEXT.set_forkserver_preload(
    [
        "cryptography.hazmat.primitives.serialization",
        "freehold.admission.options",
        "freehold.admission.validate",
        "freehold.claims.store",
        "freehold.snowflake.kinds.registry",
        "freehold.kube.client",
        "freehold_controllers.runtime.manager",
        "google.protobuf.message",
        "tests.reliability.chaos.process",
        "tomlkit",
        "typer",
        "unittest.mock",
    ]
)


class ForkedController:
    """The controller process of one domain, run as from the command line."""

    def __init__(self, domain: str, options: Sequence[str], kubeconfig: Path, log: Path) -> None:
        """Start the process.

        Args:
            domain: "account" or "schema".
            options: Command-line options.
            log: File to which the output is appended.
        """
        self._process = _FORK_CONTEXT.Process(
            target=_run, args=(domain, options, str(kubeconfig), str(log)), daemon=True
        )
        self._process.start()

    @property
    def alive(self) -> bool:
        return self._process.is_alive()

    def kill(self) -> None:
        """Send SIGKILL and wait for the process to exit."""
        self._process.kill()
        self._process.join()


def _in_background(follow: Callable[..., Awaitable[None]]) -> Callable[..., Awaitable[None]]:
    """Follow each pointer in its own task, so that a pointer that the proxy blocks does not block the others."""
    tasks: dict[object, asyncio.Future[None]] = {}

    async def start(follower: PointerFollower, pointer: object, change: Any) -> None:
        task = tasks.pop(change, None)
        if task is None or not task.done():
            tasks[change] = task or asyncio.ensure_future(follow(follower, pointer, change))
        else:
            task.result()

    return start


def _run(domain: str, options: Sequence[str], kubeconfig: str, log: str) -> None:
    # The fork server exits with its parent. This makes each fork exit with the server.
    ctypes.CDLL(None).prctl(_PR_SET_PDEATHSIG, signal.SIGKILL)
    output = os.open(log, os.O_WRONLY | os.O_CREAT | os.O_APPEND)
    for stream in (sys.stdout, sys.stderr):
        os.dup2(output, stream.fileno())
    os.environ.update(KUBECONFIG=kubeconfig, SNOWFLAKE_DISABLE_PLATFORM_DETECTION="true")
    sys.argv = [f"freehold-{domain}", *options]
    for name, value in _TIMING_OVERRIDES.items():
        patch(name, value).start()
    # The tasks of all runs share one schema but no task graph. A task that the proxy blocks must not block the others.
    patch("freehold_controllers.snowflake.managed.update.graph_lock", lambda *_: nullcontext()).start()
    patch.object(PointerFollower, "_follow", _in_background(PointerFollower._follow)).start()
    # A few tables are then enough for both ON ALL and single statements.
    patch("freehold.snowflake.planner.scope_grants.MAX_SINGLE_STATEMENTS", 1).start()
    getattr(importlib.import_module("freehold_controllers.snowflake.main"), f"{domain}_main")()
