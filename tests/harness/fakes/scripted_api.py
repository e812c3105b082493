"""Fake API servers: one with scripted responses, and a minimal object store with compare-and-set."""

from __future__ import annotations

import asyncio
import json
from collections import deque
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from typing import Any

from aiohttp import web
from aiohttp.test_utils import TestServer
from kubernetes_asyncio.client import Configuration

from freehold.kube.client import KubeClient
from freehold.kube.errors import ApiError
from freehold.kube.objects import Object

Responder = Callable[[web.Request], Awaitable[web.StreamResponse]]


def secret(name: str, version: str, **metadata: Any) -> dict[str, Any]:
    return {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": name, "namespace": "n", "uid": name, "resourceVersion": version, **metadata},
    }


def reply(body: object, status: int = 200, headers: Mapping[str, str] | None = None) -> Responder:
    async def respond(_request: web.Request) -> web.StreamResponse:
        return web.json_response(body, status=status, headers=headers)

    return respond


def error_response(status: int, reason: str, headers: Mapping[str, str] | None = None) -> Responder:
    body = {"kind": "Status", "status": "Failure", "code": status, "reason": reason, "message": f"refused: {reason}"}
    return reply(body, status, headers)


def list_response(*objects: Mapping[str, Any], version: str, continue_token: str = "") -> Responder:
    items = [{k: v for k, v in each.items() if k not in ("apiVersion", "kind")} for each in objects]
    return reply({"metadata": {"resourceVersion": version, "continue": continue_token}, "items": items})


def watch_response(*events: tuple[str, Mapping[str, Any]], tail: bytes = b"", hold: bool = False) -> Responder:
    """Send the events and then `tail`. End the watch, or keep it open and idle if `hold` is set."""

    async def respond(request: web.Request) -> web.StreamResponse:
        response = web.StreamResponse()
        await response.prepare(request)
        for kind, body in events:
            await response.write(json.dumps({"type": kind, "object": body}).encode() + b"\n")
        await response.write(tail)
        if hold:
            await asyncio.Event().wait()
        return response

    return respond


async def disconnect(request: web.Request) -> web.StreamResponse:
    """Abort the connection without a response."""
    assert request.transport is not None
    request.transport.abort()
    return web.Response()


@dataclass
class Script:
    """Queued responses and recorded requests. Once the queue is empty, requests are held open like idle watches."""

    responses: deque[Responder] = field(default_factory=deque)
    requests: list[web.Request] = field(default_factory=list)

    def then(self, *responses: Responder) -> None:
        self.responses.extend(responses)

    @property
    def verbs(self) -> list[str]:
        """LIST, WATCH or the HTTP method of each request."""
        return [_verb(request) for request in self.requests]

    async def handle(self, request: web.Request) -> web.StreamResponse:
        await request.read()
        self.requests.append(request)
        respond = self.responses.popleft() if self.responses else watch_response(hold=True)
        return await respond(request)


def _verb(request: web.Request) -> str:
    if "watch" in request.query:
        return "WATCH"
    return "LIST" if "limit" in request.query else request.method


async def until(condition: Callable[[], bool], within: float = 10.0) -> None:
    """Wait until the condition is true, for at most `within` seconds."""
    async with asyncio.timeout(within):
        while not condition():  # noqa: ASYNC110  # The condition is arbitrary.
            await asyncio.sleep(0.005)


@asynccontextmanager
async def client_for(
    handle: Responder, load: Callable[[Configuration], None] | None = None
) -> AsyncIterator[KubeClient]:
    app = web.Application()
    app.router.add_route("*", "/{path:.*}", handle)

    async def configure(configuration: Configuration) -> None:
        configuration.host = f"http://{server.host}:{server.port}"
        if load is not None:
            load(configuration)

    server = TestServer(app)
    # An open watch must not delay the end of the test.
    await server.start_server(shutdown_timeout=1)
    try:
        async with KubeClient(configure) as kube:
            yield kube
    finally:
        await server.close()


@dataclass
class Store:
    """Object store keyed by name only, regardless of type and namespace."""

    objects: dict[str, dict[str, Any]] = field(default_factory=dict)
    version: int = 0
    down: bool = False

    async def handle(self, request: web.Request) -> web.StreamResponse:
        if "limit" in request.query:
            return await list_response(*self.objects.values(), version=str(self.version))(request)
        body = await request.json() if request.can_read_body else {}
        name = body["metadata"]["name"] if request.method == "POST" else request.path.rpartition("/")[2]
        respond = error_response(500, "InternalError") if self.down else self._respond(request.method, name, body)
        return await respond(request)

    def _respond(self, method: str, name: str, body: dict[str, Any]) -> Responder:
        stored = self.objects.get(name)
        if method == "POST" and stored:
            return error_response(409, "AlreadyExists")
        if method != "POST" and not stored:
            return error_response(404, "NotFound")
        if method == "GET":
            return reply(stored)
        expected = body["preconditions" if method == "DELETE" else "metadata"]
        if stored and expected["resourceVersion"] != stored["metadata"]["resourceVersion"]:
            return error_response(409, "Conflict")
        self.version += 1
        if method == "DELETE":
            return reply(self.objects.pop(name))
        body["metadata"]["resourceVersion"] = str(self.version)
        body["metadata"].setdefault("uid", f"uid-{self.version}")
        self.objects[name] = body
        return reply(body)


class ReflectorListener:
    """Records the changes and failures that a reflector reports."""

    def __init__(self) -> None:
        self.changes: list[str] = []
        self.failures: list[int | None] = []

    def change(self, before: Object | None, after: Object | None) -> None:
        obj = after or before
        assert obj is not None
        action = "added" if before is None else "deleted" if after is None else "modified"
        self.changes.append(f"{action} {obj.name}")

    def failure(self, error: ApiError | None) -> None:
        self.failures.append(error.status if error else None)
