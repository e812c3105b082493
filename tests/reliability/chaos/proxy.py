"""Proxy that records a controller's requests and blocks those of each run from its crash point on."""

from __future__ import annotations

import asyncio
import re
import ssl
import time
from collections import defaultdict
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

from tests.reliability.chaos.markers import MARKER_WRITE
from tests.reliability.chaos.request_log import CrashTiming, ProxiedRequest, RequestLog

_HOP_HEADERS = frozenset({"connection", "content-length", "date", "host", "keep-alive", "server", "transfer-encoding"})
"""Headers that each side of a proxy sets itself."""

_RESOURCE = re.compile(r"/(?:api|apis/[^/]+)/[^/]+(?:/namespaces/[^/]+)?/(?P<plural>[^/]+)(?:/(?P<rest>.+))?")
_TOKEN = re.compile(r"RUN0\d{5}", re.IGNORECASE)
_RESOURCE_NAME = re.compile(r"run0\d{5}-[a-z]+")
_MAX_BODY_BYTES = 64 * 1024**2

_QUIET_SECONDS = 0.3

SHARED_TOKEN = ""
"""Token of requests that belong to no particular run."""


def run_token(number: int) -> str:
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


class CrashProxy:
    """A reverse proxy to the API server on one port and to Snowflake on another.

    Attributes:
        logs: Request logs of the active runs, by token.
        armed: True while the current process is the one to be killed.
    """

    def __init__(self, kube: Upstream, snowflake: Upstream) -> None:
        self.logs: Mapping[str, RequestLog] = {}
        self.armed = False
        self._kube = kube
        self._snowflake = snowflake
        self._stack = AsyncExitStack()
        self._client: aiohttp.ClientSession
        self._holders: dict[str, str] = {}
        self._claims_by_label: defaultdict[str, set[str]] = defaultdict(set)
        self._active = 0
        self._last_active_at = 0.0

    async def listen(self, kube_port: int, snowflake_port: int, certificate: ssl.SSLContext) -> Self:
        """Start serving: plain HTTP for the API server, and TLS with `certificate` for Snowflake."""
        connector = aiohttp.TCPConnector(limit=0)
        client = aiohttp.ClientSession(connector=connector, auto_decompress=False, timeout=aiohttp.ClientTimeout())
        self._client = await self._stack.enter_async_context(client)
        application = web.Application(client_max_size=_MAX_BODY_BYTES)
        application.router.add_route("*", "/{path:.*}", self._handle)
        runner = web.AppRunner(application, access_log=None, shutdown_timeout=0, handler_cancellation=True)
        await runner.setup()
        self._stack.push_async_callback(runner.cleanup)
        await web.TCPSite(runner, "127.0.0.1", kube_port).start()
        await web.TCPSite(runner, "127.0.0.1", snowflake_port, ssl_context=certificate).start()
        return self

    async def close(self) -> None:
        await self._stack.aclose()

    @property
    def is_idle(self) -> bool:
        """True if no tracked request is in progress or has ended recently."""
        return not self._active and time.monotonic() - self._last_active_at > _QUIET_SECONDS

    def forget_claims(self) -> None:
        """Forget the claims of a finished round, which are gone. A list by phase would read each of them again."""
        self._holders.clear()
        self._claims_by_label.clear()

    async def _handle(self, incoming: web.Request) -> web.StreamResponse:
        if incoming.query.get("watch") == "true":
            return await self._stream(incoming)
        if incoming.path.endswith("/claims") and (label := incoming.query.get("labelSelector")):
            return await self._list_claims(incoming, label)
        body = await incoming.read()
        text = _statement_text(incoming, body) if incoming.secure else _describe_api_write(incoming, body)
        if text is None:
            return await self._relay(incoming, body)
        marker = MARKER_WRITE.match(text)
        token, sender = self._identify(incoming, body, marker["claim"] if marker else incoming.url.name)
        if marker:
            # The name and the content of a marker are specific to the run.
            text = f"MARKER {marker['verb']} of {sender}"
        if text.endswith(" claims"):
            text += f" of {sender}"
        if log := self.logs.get(token):
            request = log.record(text, statement=incoming.secure, run_specific=token != SHARED_TOKEN, sender=sender)
            if self.armed:
                return await self._handle_armed(incoming, body, log, request)
            if log.overtakes_in_flight(request):
                await log.deliver_in_flight()
        return await self._relay_tracked(incoming, body)

    async def _handle_armed(
        self, incoming: web.Request, body: bytes, log: RequestLog, request: ProxiedRequest
    ) -> web.Response:
        match log.crash_timing(request):
            case None:
                response = await self._relay_tracked(incoming, body)
                if response.status == HTTPStatus.CONFLICT:
                    log.discard(request)
                return response
            case CrashTiming.AFTER:
                await self._relay_tracked(incoming, body)
            case CrashTiming.LATE:
                log.in_flight = partial(self._relay_tracked, incoming, body)
        # Events are written sequentially, so blocking one would also block the Events of other runs.
        if not request.is_event:
            await asyncio.Event().wait()
        return web.Response(status=HTTPStatus.GONE)

    def _identify(self, incoming: web.Request, body: bytes, claim: str) -> tuple[str, str]:
        """Return the token of a request's run and its sender, from a name, the query tag or the claim's last write."""
        text = f"{incoming.path} {body.decode()} {self._holders.get(claim, '')}"
        token, resource = _TOKEN.search(text), _RESOURCE_NAME.search(text)
        if resource and incoming.method in ("POST", "PUT") and "/claims" in incoming.path:
            metadata = orjson.loads(body)["metadata"]
            self._holders[metadata["name"]] = resource[0]
            for label in metadata["labels"].items():
                self._claims_by_label["=".join(label)].add(metadata["name"])
        return token[0].upper() if token else SHARED_TOKEN, resource[0].partition("-")[2] if resource else ""

    async def _list_claims(self, incoming: web.Request, label: str) -> web.Response:
        """List the claims with a label, given as key=value, by reading each one that was ever written with it.

        With etcd 3.4, the API server would decode the claims of all runs for each list.
        """
        key, _, value = label.partition("=")
        headers, read = _forwarded_headers(incoming.headers), dict[str, Any]()
        while names := sorted(self._claims_by_label[label] - read.keys()):
            url = f"{self._kube.url}{incoming.path}/{names[0]}"
            async with self._client.get(url, headers=headers, ssl=self._kube.trust) as response:
                if response.status not in (HTTPStatus.OK, HTTPStatus.NOT_FOUND):
                    return await self._relay(incoming, b"")
                read[names[0]] = orjson.loads(await response.read())
        items = [each for each in read.values() if each["metadata"].get("labels", {}).get(key) == value]
        body = orjson.dumps({"metadata": {"resourceVersion": ""}, "items": items})
        return web.Response(body=body, content_type="application/json")

    async def _relay_tracked(self, incoming: web.Request, body: bytes) -> web.Response:
        self._active += 1
        try:
            return await self._relay(incoming, body)
        finally:
            self._active -= 1
            self._last_active_at = time.monotonic()

    def _upstream(self, incoming: web.Request) -> Upstream:
        return self._snowflake if incoming.secure else self._kube

    def _forward(self, incoming: web.Request, body: bytes = b"") -> Any:
        upstream = self._upstream(incoming)
        url = URL(f"{upstream.url}{incoming.raw_path}", encoded=True)
        headers = _forwarded_headers(incoming.headers)
        return self._client.request(incoming.method, url, headers=headers, data=body, ssl=upstream.trust)

    async def _relay(self, incoming: web.Request, body: bytes) -> web.Response:
        if incoming.method == "POST" and incoming.path.endswith("/events"):
            # Nothing reads the Events, so the API server need not store them.
            return web.Response(status=HTTPStatus.CREATED, body=body, content_type="application/json")
        async with self._forward(incoming, body) as upstream_response:
            return web.Response(
                status=upstream_response.status,
                headers=_forwarded_headers(upstream_response.headers),
                body=await upstream_response.read(),
            )

    async def _stream(self, incoming: web.Request) -> web.StreamResponse:
        async with self._forward(incoming) as upstream_response:
            response = web.StreamResponse(
                status=upstream_response.status, headers=_forwarded_headers(upstream_response.headers)
            )
            # A killed process resets the connection.
            with suppress(ConnectionResetError):
                await response.prepare(incoming)
                async for chunk in upstream_response.content.iter_any():
                    await response.write(chunk)
        return response


def _forwarded_headers(headers: Mapping[str, str]) -> dict[str, str]:
    return {name: value for name, value in headers.items() if name.lower() not in _HOP_HEADERS}


def _statement_text(incoming: web.Request, body: bytes) -> str | None:
    if incoming.path.endswith("/login-request"):
        return "LOGIN"
    if not incoming.path.endswith("/query-request"):
        return None
    return " ".join(orjson.loads(body)["sqlText"].split())


def _describe_api_write(incoming: web.Request, body: bytes) -> str | None:
    """Describe a write to the API server. Return None for reads and Leases, which are not tracked."""
    matched = _RESOURCE.fullmatch(incoming.path)
    if incoming.method == "GET" or matched is None or matched["plural"] == "leases":
        return None
    write = f"{incoming.method} {matched['plural']}"
    if matched["plural"] == "events":
        return f"{write} {orjson.loads(body).get('reason')}"
    return write if matched["plural"] == "claims" else f"{write} {matched['rest']}"
