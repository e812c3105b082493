"""Simulated replicas on virtual time, each with its own network link and clocks."""

from __future__ import annotations

import asyncio
import random
from collections.abc import AsyncGenerator, Awaitable, Callable
from contextlib import suppress
from datetime import timedelta
from functools import partial
from typing import Any, TypeVar

from freehold.kinds.resource import ResourceType
from freehold.kube.client import KubeClient
from freehold.kube.errors import ApiError, Unavailable
from freehold.kube.objects import Object, Page
from freehold.placement import SHARD_COUNT
from freehold_controllers.runtime.member import Replica as Member
from freehold_controllers.runtime.partitions import NotActive
from freehold_controllers.runtime.rivals import OverlappingInstallations
from freehold_controllers.runtime.settings import ManagerSettings
from tests.harness.memory import MemoryKube, Place

T = TypeVar("T")

NAME = "freehold-schema"
NAMESPACE = "freehold"
LEASE = 15
GRACE = 25
TICK = 0.05


class Link(KubeClient):
    """A replica's connection to the API server.

    Attributes:
        cut: True if all requests hang.
        latency: Maximum seconds for a request and for its response. A canceled request still arrives.
        loss: Fraction of responses that are lost.
        delays: Extra response delay in seconds by verb. `search` is a list across all namespaces.
    """

    def __init__(self, world: World) -> None:
        self._world = world
        self.cut = False
        self.latency = 0.01
        self.loss = 0.0
        self.delays: dict[str, float] = {}
        for verb in ("get", "create", "replace", "delete"):
            setattr(self, verb, partial(self._carry, verb, getattr(world.kube, verb)))

    async def list(
        self, path: ResourceType, namespace: str | None = None, *, field_selector: str | None = None, **_: Any
    ) -> AsyncGenerator[Page, None]:
        async def read() -> Page:
            stored = (Object(each) for each in self._world.kube.objects.values() if each["kind"] == path.kind)
            named = (each for each in stored if field_selector in (None, f"metadata.name={each.name}"))
            return Page(tuple(each for each in named if namespace in (None, each.namespace)), "")

        yield await self._carry("list" if namespace else "search", read)

    async def _carry(self, verb: str, call: Callable[..., Awaitable[T]], *arguments: Any, **options: Any) -> T:
        chance = self._world.random

        async def request() -> T:
            await asyncio.sleep(chance.uniform(0, self.latency))
            return await call(*arguments, **options)

        if self.cut:
            await asyncio.Event().wait()
        try:
            answer = await asyncio.shield(request())
        except ApiError:
            await asyncio.sleep(self.delays.get(verb, 0))
            raise
        await asyncio.sleep(chance.uniform(0, self.latency) + self.delays.get(verb, 0))
        if chance.random() < self.loss:
            raise Unavailable(0, "", "the answer was lost")
        return answer


class Replica:
    """A simulated controller process.

    Attributes:
        skew: Offset of its wall clock in seconds.
        exits: Exit codes with which it would have terminated.
        aborted: Shards whose reconcile was aborted.
        losses: Shards that it still held at each loss notification.
    """

    def __init__(self, world: World, namespace: str, works_in: frozenset[str], speed: float) -> None:
        self._loop = loop = world.runner.get_loop()
        self.namespace = namespace
        self.link = Link(world)
        self.skew, booted = (world.random.uniform(-1e5, 1e5) for _ in range(2))
        self.exits: list[int] = []
        self.aborted: list[int] = []
        self.losses: list[frozenset[int]] = []
        self.rivals = OverlappingInstallations(self.link, namespace, NAME, works_in)
        times: dict[str, Any] = {"lease_duration": timedelta(seconds=LEASE), "grace": timedelta(seconds=GRACE)}
        self.member: Member = Member(
            *(self.link, ManagerSettings(NAME, namespace, "pod", **times), self.rivals),
            on_lost=lambda: self.losses.append(frozenset(self.member.shards.held)),
            clock=lambda: booted + speed * loop.time(),
            wall_clock=lambda: self.skew + speed * loop.time(),
            exit_process=self.exits.append,
        )
        self.running = loop.create_task(self.member.run())
        self._watched: dict[Place, dict[str, Any]] = {}

    @property
    def acting(self) -> frozenset[int]:
        """Shards in which a reconcile is running or could start."""
        return self.member.shards.open | self.member.shards.busy

    def begin(self, partition: int, work: Callable[[], Awaitable[object]]) -> asyncio.Task[None]:
        """Start a reconcile if the shard is open."""

        async def one_pass() -> None:
            if partition in self.member.shards.open:
                try:
                    async with self.member.shards.reconciling(partition):
                        await work()
                except NotActive:
                    self.aborted.append(partition)

        return self._loop.create_task(one_pass())

    def terminate(self) -> None:
        self._loop.call_soon(self.member.leave)

    def kill(self) -> None:
        self.running.cancel()

    def watch(self, stored: dict[Place, dict[str, Any]]) -> None:
        """Deliver pending Lease changes to the replica."""
        for place in stored | self._watched:
            before, after = self._watched.get(place), stored.get(place)
            if before is not after and place[1] == self.namespace:
                self.member.on_lease_change(Object(before) if before else None, Object(after) if after else None)
        self._watched = dict(stored)


class World:
    """An API server and replicas. Each tick asserts that no two replicas act on the same shard.

    Attributes:
        watching: True if watches deliver events.
    """

    def __init__(self, runner: asyncio.Runner) -> None:
        self.runner = runner
        self.random = random.Random(0)  # noqa: S311  # seeded for reproducibility
        self.kube = MemoryKube()
        self.watching = True
        self._replicas: list[Replica] = []

    @property
    def replicas(self) -> list[Replica]:
        """Replicas that are still running."""
        return [each for each in self._replicas if not each.running.done()]

    def start(self, namespace: str = NAMESPACE, *works_in: str, speed: float = 1.0) -> Replica:
        self._replicas.append(Replica(self, namespace, frozenset(works_in), speed))
        return self._replicas[-1]

    def settled(self, count: int) -> list[Replica]:
        """Start `count` replicas and wait until the shards are balanced."""
        started = [self.start() for _ in range(count)]
        self.until(self.even, 2)
        return started

    def even(self) -> bool:
        """Return True if all shards are open and evenly distributed."""
        shares = [len(each.member.shards.open) for each in self.replicas]
        return sum(shares) == SHARD_COUNT and max(shares) - min(shares) <= 1

    def until(self, condition: Callable[[], object], within: float) -> float:
        """Advance time until the condition holds and return the elapsed seconds."""

        async def watch() -> float:
            for tick in range(1, round(within / TICK) + 1):
                await asyncio.sleep(TICK)
                self._look()
                if condition():
                    return tick * TICK
            raise TimeoutError(f"after {within} s: {[sorted(each.acting) for each in self.replicas]}")

        return self.runner.run(watch())

    def wait(self, seconds: float) -> None:
        with suppress(TimeoutError):
            self.until(lambda: False, seconds)

    def _look(self) -> None:
        for each in self._replicas:
            if each.running.done() and not each.running.cancelled():
                each.running.result()
        self._replicas = self.replicas
        acting = [each.acting for each in self._replicas]
        assert sum(map(len, acting)) == len(frozenset().union(*acting)), "two act on one partition"
        for each in self._replicas:
            if self.watching and not each.link.cut:
                each.watch(self.kube.objects)
