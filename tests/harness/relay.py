"""A TCP relay, for fake proxies and load balancers."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from contextlib import closing, suppress


async def relay(
    reader: asyncio.StreamReader,
    writer: asyncio.StreamWriter,
    host: str | None,
    port: int | None,
    *,
    paused: Callable[[], bool] = lambda: False,
) -> None:
    """Copy data between an accepted connection and a server until either side closes.

    Args:
        paused: While it returns True, data is delayed in both directions and the connections stay open.
    """

    async def copy(source: asyncio.StreamReader, sink: asyncio.StreamWriter) -> None:
        with closing(sink), suppress(OSError):
            while data := await source.read(2**16):
                while paused():  # noqa: ASYNC110  # changed by another thread
                    await asyncio.sleep(0.1)
                sink.write(data)
                await sink.drain()

    writers = [writer]
    try:
        with suppress(ConnectionError):
            server_reader, server_writer = await asyncio.open_connection(host, port)
            writers.append(server_writer)
            await asyncio.gather(copy(reader, server_writer), copy(server_reader, writer))
    finally:
        for each in writers:
            each.close()
        await asyncio.gather(*(each.wait_closed() for each in writers), return_exceptions=True)
