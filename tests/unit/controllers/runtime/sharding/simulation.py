"""Simulated replicas on virtual time, each with its own network link and clocks."""

from __future__ import annotations

import asyncio
import random
from collections.abc import AsyncGenerator, Awaitable, Callable
from contextlib import suppress
from datetime import timedelta
from functools import partial
from typing import Any, TypeVar

from freehold.api.resource import ResourceType
from freehold.kube.client import KubeClient
from freehold.kube.errors import ApiError, Unavailable
from freehold.kube.memory import StorageKey
from freehold.kube.objects import Object, Page
from freehold.kube.sharding import SHARD_COUNT
from freehold_controllers.runtime.settings import ManagerSettings
from freehold_controllers.runtime.sharding.membership import Replica as Member
from freehold_controllers.runtime.sharding.owned_shards import NotActive
from freehold_controllers.runtime.sharding.peers import OverlappingInstallations
from tests.harness.fakes.memory_kube import MemoryKube

T = TypeVar("T")

NAME = "freehold-schema"
NAMESPACE = "freehold"
LEASE_SECONDS = 15
GRACE_SECONDS = 25
TICK_SECONDS = 0.05


class NetworkLink(KubeClient):
    """A replica's connection to the API server.

    Attributes:
        cut: True if all requests hang.
        latency: Maximum seconds for a request and for its response. A canceled request still arrives.
        loss: Fraction of responses that are lost.
        delays: Extra response delay in seconds by verb. `search` is a list across all namespaces.
    """

    def __init__(self, simulation: ShardingSimulation) -> None:
        self._simulation = simulation
        self.cut = False
        self.latency = 0.01
        self.loss = 0.0
        self.delays: dict[str, float] = {}
        for verb in ("get", "create", "replace", "delete"):
            setattr(self, verb, partial(self._simulate_request, verb, getattr(simulation.kube, verb)))

    async def list(
        self, path: ResourceType, namespace: str | None = None, *, field_selector: str | None = None, **_: Any
    ) -> AsyncGenerator[Page, None]:
        async def read() -> Page:
            stored = (Object(each) for each in self._simulation.kube.objects.values() if each["kind"] == path.kind)
            named = (each for each in stored if field_selector in (None, f"metadata.name={each.name}"))
            return Page(tuple(each for each in named if namespace in (None, each.namespace)), "")

        yield await self._simulate_request("list" if namespace else "search", read)

    async def _simulate_request(
        self, verb: str, call: Callable[..., Awaitable[T]], *arguments: Any, **options: Any
    ) -> T:
        rng = self._simulation.random

        async def request() -> T:
            await asyncio.sleep(rng.uniform(0, self.latency))
            return await call(*arguments, **options)

        if self.cut:
            await asyncio.Event().wait()
        try:
            response = await asyncio.shield(request())
        except ApiError:
            await asyncio.sleep(self.delays.get(verb, 0))
            raise
        await asyncio.sleep(rng.uniform(0, self.latency) + self.delays.get(verb, 0))
        if rng.random() < self.loss:
            raise Unavailable(0, "", "the answer was lost")
        return response


class SimulatedReplica:
    """A simulated controller process.

    Attributes:
        skew: Offset of its wall clock in seconds.
        exits: Exit codes with which it would have terminated.
        aborted: Shards whose reconcile was aborted.
        losses: Shards that it still held at each loss notification.
    """

    def __init__(
        self, simulation: ShardingSimulation, namespace: str, namespaces: frozenset[str], speed: float
    ) -> None:
        self._loop = loop = simulation.runner.get_loop()
        self.namespace = namespace
        self.link = NetworkLink(simulation)
        self.skew, booted = (simulation.random.uniform(-1e5, 1e5) for _ in range(2))
        self.exits: list[int] = []
        self.aborted: list[int] = []
        self.losses: list[frozenset[int]] = []
        self.overlaps = OverlappingInstallations(self.link, namespace, NAME, namespaces)
        times: dict[str, Any] = {
            "lease_duration": timedelta(seconds=LEASE_SECONDS),
            "grace": timedelta(seconds=GRACE_SECONDS),
        }
        self.membership: Member = Member(
            *(self.link, ManagerSettings(NAME, namespace, "pod", **times), self.overlaps),
            on_lost=lambda: self.losses.append(frozenset(self.membership.shards.held)),
            clock=lambda: booted + speed * loop.time(),
            wall_clock=lambda: self.skew + speed * loop.time(),
            exit_process=self.exits.append,
        )
        self.running = loop.create_task(self.membership.run())
        self._watched: dict[StorageKey, dict[str, Any]] = {}

    @property
    def active_shards(self) -> frozenset[int]:
        """Shards in which a reconcile is running or could start."""
        return self.membership.shards.open | self.membership.shards.busy

    def start_reconcile(self, shard: int, work: Callable[[], Awaitable[object]]) -> asyncio.Task[None]:
        """Start a reconcile if the shard is open."""

        async def reconcile() -> None:
            if shard in self.membership.shards.open:
                try:
                    async with self.membership.shards.reconciling(shard):
                        await work()
                except NotActive:
                    self.aborted.append(shard)

        return self._loop.create_task(reconcile())

    def terminate(self) -> None:
        self._loop.call_soon(self.membership.leave)

    def kill(self) -> None:
        self.running.cancel()

    def watch(self, stored: dict[StorageKey, dict[str, Any]]) -> None:
        """Deliver pending Lease changes to the replica."""
        for key in stored | self._watched:
            before, after = self._watched.get(key), stored.get(key)
            if before is not after and key[1] == self.namespace:
                self.membership.on_lease_change(Object(before) if before else None, Object(after) if after else None)
        self._watched = dict(stored)


class ShardingSimulation:
    """An API server and replicas. Each tick asserts that no two replicas act on the same shard.

    Attributes:
        watching: True if watches deliver events.
    """

    def __init__(self, runner: asyncio.Runner) -> None:
        self.runner = runner
        self.random = random.Random(0)  # noqa: S311  # seeded for reproducibility
        self.kube = MemoryKube()
        self.watching = True
        self._replicas: list[SimulatedReplica] = []

    @property
    def replicas(self) -> list[SimulatedReplica]:
        """Replicas that are still running."""
        return [each for each in self._replicas if not each.running.done()]

    def start(self, namespace: str = NAMESPACE, *namespaces: str, speed: float = 1.0) -> SimulatedReplica:
        self._replicas.append(SimulatedReplica(self, namespace, frozenset(namespaces), speed))
        return self._replicas[-1]

    def start_balanced(self, count: int) -> list[SimulatedReplica]:
        """Start `count` replicas and wait until the shards are balanced."""
        started = [self.start() for _ in range(count)]
        self.until(self.is_balanced, 2)
        return started

    def is_balanced(self) -> bool:
        """Return True if all shards are open and evenly distributed."""
        shares = [len(each.membership.shards.open) for each in self.replicas]
        return sum(shares) == SHARD_COUNT and max(shares) - min(shares) <= 1

    def until(self, condition: Callable[[], object], within: float) -> float:
        """Advance time until the condition holds and return the elapsed seconds."""

        async def watch() -> float:
            for tick in range(1, round(within / TICK_SECONDS) + 1):
                await asyncio.sleep(TICK_SECONDS)
                self._tick()
                if condition():
                    return tick * TICK_SECONDS
            raise TimeoutError(f"after {within} s: {[sorted(each.active_shards) for each in self.replicas]}")

        return self.runner.run(watch())

    def wait(self, seconds: float) -> None:
        with suppress(TimeoutError):
            self.until(lambda: False, seconds)

    def _tick(self) -> None:
        for each in self._replicas:
            if each.running.done() and not each.running.cancelled():
                each.running.result()
        self._replicas = self.replicas
        active = [each.active_shards for each in self._replicas]
        assert sum(map(len, active)) == len(frozenset().union(*active)), "two replicas act on one shard"
        for each in self._replicas:
            if self.watching and not each.link.cut:
                each.watch(self.kube.objects)
