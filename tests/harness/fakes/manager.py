"""A scripted API server and a recording reconciler for the tests of the manager."""

from __future__ import annotations

from aiohttp import web

from freehold.kube.objects import Key
from freehold.kube.probes import Endpoints
from freehold_controllers.runtime.fair_queue import WorkerLimits
from freehold_controllers.runtime.settings import ManagerSettings
from freehold_controllers.runtime.worker import Result
from tests.harness.fakes.scripted_api import Responder, Store, list_response, watch_response

SETTINGS = ManagerSettings(
    "freehold-test",
    "ns",
    "pod",
    endpoints=Endpoints(0),
    workers=WorkerLimits(reserved=2, pool=0),
)


class ScriptedApiServer:
    """A fake API server that stores Leases and has a fixed list and watch response for each other type."""

    def __init__(self, **types: tuple[Responder, Responder]) -> None:
        self.leases = Store()
        self.types = types

    async def handle(self, request: web.Request) -> web.StreamResponse:
        plural = request.path.split("/")[-1]
        if request.path == "/apis/coordination.k8s.io/v1/leases":
            return await list_response(version="1")(request)
        if plural in self.types:
            return await self.types[plural]["watch" in request.query](request)
        return await (watch_response(hold=True) if "watch" in request.query else self.leases.handle)(request)


class RecordingReconciler:
    """A reconciler that records the keys it is called with, in order."""

    def __init__(self) -> None:
        self.keys: list[str] = []

    async def __call__(self, key: Key, _not_before: float) -> Result:
        self.keys.append(str(key))
        return Result()
