"""A fake Service that routes new connections to ready webhook processes, like kube-proxy."""

from __future__ import annotations

import asyncio
import itertools
from collections.abc import Coroutine
from types import TracebackType
from typing import Any, Self

from tests.harness.processes.webhook import WebhookProcess
from tests.harness.relay import relay

PROBE_INTERVAL_SECONDS = 0.5
"""A terminating process can receive new connections for up to this long."""


class FakeService:
    """The address that the API server calls. Use it as an asynchronous context manager.

    Attributes:
        pods: The backend processes.
    """

    def __init__(self, *pods: WebhookProcess) -> None:
        self.pods = list(pods)
        self._ready: list[WebhookProcess] = []
        self._round_robin = itertools.count()
        self._tasks: set[asyncio.Task[None]] = set()
        self._server: asyncio.Server

    @property
    def url(self) -> str:
        return f"https://127.0.0.1:{self._server.sockets[0].getsockname()[1]}/validate"

    async def __aenter__(self) -> Self:
        self._server = await asyncio.start_server(self._accept, "127.0.0.1", 0)
        self._spawn(self._probe())
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self._server.close()
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)

    async def connects_to(self, *pods: WebhookProcess) -> bool:
        """Return whether all of these pods receive new connections."""
        return all(pod in self._ready for pod in pods)

    def _spawn(self, work: Coroutine[Any, Any, None]) -> None:
        task = asyncio.create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    async def _probe(self) -> None:
        while True:
            self._ready = [pod for pod in self.pods if (await pod.probe("/readyz"))[0] == 200]
            await asyncio.sleep(PROBE_INTERVAL_SECONDS)

    def _accept(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        if self._ready:
            pod = self._ready[next(self._round_robin) % len(self._ready)]
            self._spawn(relay(reader, writer, "127.0.0.1", pod.port))
        else:
            writer.close()
