"""Replacement command for the controller's pod, which restarts the controller in a loop.

Each process gets SIGKILL as soon as one of its writes to Kubernetes or PostgreSQL has taken effect, before it sees the
result.
"""

from __future__ import annotations

import mmap
import os
import signal
import sys
from collections.abc import Sequence
from typing import Any
from unittest.mock import patch
from uuid import uuid4

from freehold.api.resource import ResourceType
from freehold.base.sql import Sql
from freehold.kube.client import KubeClient
from freehold_controllers.postgres.main import main
from freehold_controllers.postgres.sql_client import PsycopgClient, SuperuserLogin

KILL_LOG_PREFIX = "killed after "
"""Prefix of the log line that reports a kill."""

_ORIGINAL_CALL, _ORIGINAL_RUN = KubeClient._call, PsycopgClient.execute

_FATAL_SQL = mmap.mmap(-1, 1024**2)
"""SQL that has already caused a kill, in memory shared by all forked controllers."""


async def _call_then_die(
    kube: KubeClient, method: str, path: ResourceType, *names: str | None, **options: Any
) -> dict[str, Any]:
    response = await _ORIGINAL_CALL(kube, method, path, *names, **options)
    if method != "GET" and path.kind not in ("Lease", "Event"):
        _die(f"{method} {path.kind}")
    return response


async def _run_then_die(
    servers: PsycopgClient, login: SuperuserLogin, database: str, statements: Sequence[Sql]
) -> None:
    await _ORIGINAL_RUN(servers, login, database, statements)
    # Kill only once per SQL. Statements without a visible effect, such as terminating sessions, are correctly resent by
    # the next controller, which must get past them.
    sent = repr((login.host, database, [each.text for each in statements])).encode()
    if _FATAL_SQL.find(sent, 0) < 0:
        _FATAL_SQL.seek(_FATAL_SQL.find(b"\0", 0))
        _FATAL_SQL.write(sent)
        _die("SQL")


def _die(write: str) -> None:
    os.write(sys.stdout.fileno(), f"{KILL_LOG_PREFIX}{write}\n".encode())
    signal.raise_signal(signal.SIGKILL)


if __name__ == "__main__":
    patch.object(KubeClient, "_call", _call_then_die).start()
    patch.object(PsycopgClient, "execute", _run_then_die).start()
    # All processes share one identity, so none has to wait for the previous Lease to expire.
    patch("freehold_controllers.runtime.sharding.membership.uuid4", return_value=uuid4()).start()
    while os.fork():
        os.wait()
    main()
