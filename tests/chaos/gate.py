"""Proxy that records a controller's requests and blocks those of each run from its crash point on."""

from __future__ import annotations

import asyncio
import re
import ssl
import time
from collections.abc import Mapping
from contextlib import AsyncExitStack, suppress
from dataclasses import dataclass
from functools import partial
from http import HTTPStatus
from typing import Any, Self

import aiohttp
import orjson
from aiohttp import web
from yarl import URL

from tests.chaos.course import Course, Request, Timing

_OWN_HEADERS = frozenset({"connection", "content-length", "date", "host", "keep-alive", "server", "transfer-encoding"})
"""Headers that each side of a proxy sets itself."""

_RESOURCE = re.compile(r"/(?:api|apis/[^/]+)/[^/]+(?:/namespaces/[^/]+)?/(?P<plural>[^/]+)(?:/(?P<rest>.+))?")
_TOKEN = re.compile(r"RUN0\d{5}", re.IGNORECASE)
_NO_ROWS = "SHOW ROLES LIKE '-'"
_LARGEST = 64 * 1024**2

_QUIET_SECONDS = 0.3

COMMON = ""
"""Token of requests that belong to no particular run."""


def token(number: int) -> str:
    """Return the token that appears in all names of a run and identifies its requests.

    The token contains a zero, so it cannot occur in a claim hash.
    """
    return f"RUN0{number:05}"


@dataclass(frozen=True, slots=True)
class Upstream:
    """A server that the proxy forwards to.

    Attributes:
        url: Scheme, host and port.
        trust: TLS context that verifies the server's certificate.
    """

    url: str
    trust: ssl.SSLContext


class Gate:
    """A reverse proxy to the API server on one port and to Snowflake on another.

    Attributes:
        logs: Request logs of the active runs, by token.
        armed: True while the current process is the one to be killed.
    """

    def __init__(self, kube: Upstream, snowflake: Upstream) -> None:
        self.courses: Mapping[str, Course] = {}
        self.armed = False
        self._kube = kube
        self._snowflake = snowflake
        self._open = AsyncExitStack()
        self._client: aiohttp.ClientSession
        self._tokens: dict[str, str] = {}
        self._passing = 0
        self._passed_at = 0.0

    async def listen(self, kube_port: int, snowflake_port: int, certificate: ssl.SSLContext) -> Self:
        """Start serving: plain HTTP for the API server, and TLS with `certificate` for Snowflake."""
        connector = aiohttp.TCPConnector(limit=0)
        client = aiohttp.ClientSession(connector=connector, auto_decompress=False, timeout=aiohttp.ClientTimeout())
        self._client = await self._open.enter_async_context(client)
        application = web.Application(client_max_size=_LARGEST)
        application.router.add_route("*", "/{path:.*}", self._handle)
        runner = web.AppRunner(application, access_log=None, shutdown_timeout=0, handler_cancellation=True)
        await runner.setup()
        self._open.push_async_callback(runner.cleanup)
        await web.TCPSite(runner, "127.0.0.1", kube_port).start()
        await web.TCPSite(runner, "127.0.0.1", snowflake_port, ssl_context=certificate).start()
        return self

    async def close(self) -> None:
        await self._open.aclose()

    @property
    def quiet(self) -> bool:
        """True if no tracked request is in progress or has ended recently."""
        return not self._passing and time.monotonic() - self._passed_at > _QUIET_SECONDS

    async def _handle(self, arrived: web.Request) -> web.StreamResponse:
        if arrived.query.get("watch") == "true":
            return await self._stream(arrived)
        body = await arrived.read()
        text = _statement(arrived, body) if arrived.secure else _api_write(arrived, body)
        if text is None:
            return await self._pass(arrived, body)
        served = self._served(arrived, body)
        if self.armed and served == COMMON and text.startswith("SHOW"):
            # The set of runs that share a SHOW is random, so a shared SHOW cannot be the crash point of one run. An
            # empty result makes each run send its own.
            return await self._count(arrived, orjson.dumps({**orjson.loads(body), "sqlText": _NO_ROWS}))
        if course := self.courses.get(served):
            request = course.note(text, statement=arrived.secure, own=served != COMMON)
            if self.armed:
                return await self._of_the_doomed(arrived, body, course, request)
            if request.writes and not request.text.endswith(" claims"):
                await course.deliver()
        return await self._count(arrived, body)

    async def _of_the_doomed(self, arrived: web.Request, body: bytes, course: Course, request: Request) -> web.Response:
        match course.fate(request):
            case None:
                response = await self._count(arrived, body)
                if response.status == HTTPStatus.CONFLICT:
                    course.strike(request)
                return response
            case Timing.AFTER:
                await self._count(arrived, body)
            case Timing.LATE:
                course.late = partial(self._count, arrived, body)
        # Events are written sequentially, so blocking one would also block the Events of other runs.
        if not request.event:
            await asyncio.Event().wait()
        return web.Response(status=HTTPStatus.GONE)

    def _served(self, arrived: web.Request, body: bytes) -> str:
        """Return the token of a request's run, from a name, the query tag or the request that created the claim."""
        found = _TOKEN.search(f"{arrived.path} {body.decode()}")
        if found is None:
            return self._tokens.get(arrived.url.name, COMMON)
        if arrived.path.endswith("/claims"):
            self._tokens[orjson.loads(body)["metadata"]["name"]] = found[0].upper()
        return found[0].upper()

    async def _count(self, arrived: web.Request, body: bytes) -> web.Response:
        self._passing += 1
        try:
            return await self._pass(arrived, body)
        finally:
            self._passing -= 1
            self._passed_at = time.monotonic()

    def _upstream(self, arrived: web.Request) -> Upstream:
        return self._snowflake if arrived.secure else self._kube

    def _forward(self, arrived: web.Request, body: bytes = b"") -> Any:
        upstream = self._upstream(arrived)
        url = URL(f"{upstream.url}{arrived.raw_path}", encoded=True)
        headers = _passed_on(arrived.headers)
        return self._client.request(arrived.method, url, headers=headers, data=body, ssl=upstream.trust)

    async def _pass(self, arrived: web.Request, body: bytes) -> web.Response:
        async with self._forward(arrived, body) as answer:
            return web.Response(status=answer.status, headers=_passed_on(answer.headers), body=await answer.read())

    async def _stream(self, arrived: web.Request) -> web.StreamResponse:
        async with self._forward(arrived) as answer:
            response = web.StreamResponse(status=answer.status, headers=_passed_on(answer.headers))
            # A killed process resets the connection.
            with suppress(ConnectionResetError):
                await response.prepare(arrived)
                async for chunk in answer.content.iter_any():
                    await response.write(chunk)
        return response


def _passed_on(headers: Mapping[str, str]) -> dict[str, str]:
    return {name: value for name, value in headers.items() if name.lower() not in _OWN_HEADERS}


def _statement(arrived: web.Request, body: bytes) -> str | None:
    if arrived.path.endswith("/login-request"):
        return "LOGIN"
    if not arrived.path.endswith("/query-request"):
        return None
    return " ".join(orjson.loads(body)["sqlText"].split())


def _api_write(arrived: web.Request, body: bytes) -> str | None:
    """Describe a write to the API server. Return None for reads and Leases, which are not tracked."""
    found = _RESOURCE.fullmatch(arrived.path)
    if arrived.method == "GET" or found is None or found["plural"] == "leases":
        return None
    write = f"{arrived.method} {found['plural']}"
    if found["plural"] == "events":
        return f"{write} {orjson.loads(body).get('reason')}"
    return write if found["plural"] == "claims" else f"{write} {found['rest']}"
