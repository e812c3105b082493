"""Forwarding of TCP connections."""

import asyncio
import socket
from contextlib import closing, suppress

Address = tuple[str, int]


async def relay(reader: asyncio.StreamReader, writer: asyncio.StreamWriter, target: Address) -> None:
    """Connect a client to `target`, and copy bytes both ways until either side closes. Closes the client's side."""
    with closing(writer), suppress(OSError):
        target_reader, target_writer = await asyncio.open_connection(*target)
        await asyncio.gather(_copy(reader, target_writer), _copy(target_reader, writer))


def forward(listener: socket.socket, target: Address) -> None:
    """Relay every connection of a listening socket to `target`. Never returns."""

    async def serve() -> None:
        server = await asyncio.start_server(lambda reader, writer: relay(reader, writer, target), sock=listener)
        await server.serve_forever()

    asyncio.run(serve())


async def _copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    with closing(writer), suppress(OSError):
        while data := await reader.read(2**16):
            writer.write(data)
            await writer.drain()
