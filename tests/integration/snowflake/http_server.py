"""A minimal HTTP server that acts as an OAuth token endpoint."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager

from freehold_devstack.snowflake.server.tls import Certificate

ConnectionHandler = Callable[[asyncio.StreamReader, asyncio.StreamWriter], Awaitable[None]]
TOKEN_BODY = b'{"access_token":"good","token_type":"Bearer"}'


def http_response(status: str, body: bytes = b"", *headers: str) -> bytes:
    head = [f"HTTP/1.1 {status}", f"Content-Length: {len(body)}", "Connection: close", *headers]
    return "\r\n".join([*head, "", ""]).encode() + body


class FixedResponseServer:
    """A connection handler that sends the same response to every request.

    Attributes:
        requests: The raw requests, with headers and body.
    """

    def __init__(self, response: bytes) -> None:
        self.requests: list[bytes] = []
        self._response = response

    async def __call__(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self.requests.append(await reader.read(65536))
        writer.write(self._response)
        await writer.drain()
        writer.close()


@asynccontextmanager
async def serving(handle: ConnectionHandler, certificate: Certificate | None = None) -> AsyncIterator[int]:
    """Serve on a free port and yield it. TLS is used if `certificate` is given."""
    context = certificate.server_context() if certificate else None
    async with await asyncio.start_server(handle, "127.0.0.1", 0, ssl=context) as server:
        yield server.sockets[0].getsockname()[1]
