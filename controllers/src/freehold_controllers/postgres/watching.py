"""Watches by kopf, which does nothing here but tell of changes: what follows from them is the queue's and the passes'.

kopf runs in a thread and an event loop of its own, since it cancels every task of its loop when it ends, and ends when
it meets what it can't do. It is then started anew, and lists everything again; the queue lives on.
"""

from __future__ import annotations

import asyncio
import itertools
import logging
import threading
import time
from collections.abc import Awaitable, Callable, Collection, Iterable
from contextlib import suppress
from functools import partial
from typing import Any

import kopf
from kopf._cogs.structs.references import Insights  # what kopf watches, which it tells nowhere else
from kopf._core.engines.peering import Identity
from prometheus_client import Counter

from freehold.kinds.resource import GroupResource
from freehold.kube.backoff import Backoff
from freehold.kube.client import PAGE
from freehold.kube.objects import Object
from freehold.metrics import REGISTRY
from freehold_controllers.postgres.kopf_session import login
from freehold_controllers.postgres.routing import SELECTORS, WATCHED, Router
from freehold_controllers.runtime.watches import Wake

_RESTARTS = Counter("freehold_watching_restarts", "How often kopf has ended and was started anew.", registry=REGISTRY)

_REFUSED_AGAIN = 5.0
"""Seconds until what an API server refuses is asked for again."""

_FINDING = 3.0
"""Seconds that kopf has to find a type once its definition has changed."""

_LASTED = 60.0
"""Seconds after which an end of kopf's counts as the first one."""

_DEAD = 600.0
"""Seconds without a kopf that lasts and whose loop turns, after which only a new process may help."""

_log = logging.getLogger(__name__)

# It tells of each event otherwise, and of none with what is in it.
logging.getLogger("kopf").setLevel(logging.WARNING)

Deliver = Callable[[Callable[[Router], Iterable[Wake]]], None]
"""Has the router told of something, in the process's own loop."""


class Watching:
    """The watches of one member."""

    def __init__(self, router: Router, namespaces: Collection[str]) -> None:
        """
        Args:
            router: tells who is woken.
            namespaces: the only ones to be watched; none means all.
        """
        self._router = router
        self._namespaces = namespaces
        self._backoff = Backoff(first=1.0, most=30.0)
        self._defined: set[GroupResource] = set()
        self._changed = asyncio.Event()
        self._doubted_until = 0.0
        self._lived: float | None = None

    def hanging(self) -> str | None:
        """Why the process had better be replaced: kopf ends again and again, or its thread is stuck; None otherwise.
        An API server that is away is no reason: kopf waits for it."""
        dead = self._lived is not None and time.monotonic() - self._lived > _DEAD
        return f"kopf hasn't kept running for {_DEAD:.0f} s" if dead else None

    def unready(self) -> str | None:
        """Why changes may go unheard, from a death of kopf's until the next one has lasted; None otherwise."""
        return "kopf has ended lately: the log says why" if time.monotonic() < self._doubted_until else None

    def defined(self, path: GroupResource, *, served: bool) -> None:
        """Tell whether a type is served. kopf looks for types when a definition changes, which may be before the API
        server tells of it; then it has to look anew."""
        (self._defined.add if served else self._defined.discard)(path)
        self._changed.set()

    async def run(self, wake: Callable[[Iterable[Wake]], None]) -> None:
        """Watch until cancelled.

        Args:
            wake: puts keys into the queue.
        """
        loop = asyncio.get_running_loop()

        def deliver(tell: Callable[[Router], Iterable[Wake]]) -> None:
            with suppress(RuntimeError):
                loop.call_soon_threadsafe(lambda: wake(tell(self._router)))

        failures, self._lived = 0, time.monotonic()
        while True:
            began = loop.time()
            await self._until_it_ends(loop, deliver)
            failures = 1 if loop.time() - began > _LASTED else failures + 1
            _RESTARTS.inc()
            await asyncio.sleep(self._backoff.delay(failures))

    async def _until_it_ends(self, loop: asyncio.AbstractEventLoop, deliver: Deliver) -> None:
        """Run kopf until it ends, or has overlooked a type."""
        stop, ended, insights = threading.Event(), asyncio.Event(), Insights()

        def beat() -> None:
            if not stop.is_set():
                self._lived = time.monotonic()
                asyncio.get_running_loop().call_later(_LASTED, beat)

        def end() -> None:
            # Whose loop is closed doesn't wait any more.
            with suppress(RuntimeError):
                loop.call_soon_threadsafe(ended.set)

        def cleaning_up() -> None:
            if not stop.is_set():
                self._doubted_until = time.monotonic() + _LASTED
                _log.warning("kopf is shutting down after a failure; it is restarted")
            end()

        def deliver_until_stopped(tell: Callable[[Router], Iterable[Wake]]) -> None:
            # A watch that outlives its kopf must not deliver events out of order with those of the next one.
            if not stop.is_set():
                deliver(tell)

        async def operate() -> None:
            asyncio.get_running_loop().call_later(_LASTED, beat)
            registry = _registry(deliver_until_stopped, self._namespaces, cleaning_up)
            await _operate(registry, self._namespaces, stop, insights)

        def run() -> None:
            try:
                asyncio.run(operate())
            except Exception:
                self._doubted_until = time.monotonic() + _LASTED
                _log.exception("kopf has ended; it is started anew")
            finally:
                end()

        # A daemon: nobody waits for kopf to end, which takes it seconds.
        threading.Thread(target=run, name="kopf", daemon=True).start()
        overlooking = asyncio.create_task(self._overlooking(insights))
        try:
            await asyncio.wait({overlooking, asyncio.create_task(ended.wait())}, return_when=asyncio.FIRST_COMPLETED)
        finally:
            overlooking.cancel()
            stop.set()

    async def _overlooking(self, insights: Insights) -> None:
        """Return once a type is served that kopf doesn't watch, and that it has had time to find."""
        while True:
            await self._changed.wait()
            self._changed.clear()
            await asyncio.sleep(_FINDING)
            if not insights.ready_resources.is_set():
                # Its first search takes longer on a busy machine, and so would that of the next one.
                self._changed.set()
                continue
            watched = {(each.group, each.plural) for each in tuple(insights.watched_resources)}
            if missing := sorted(each.definition for each in self._defined if (each.group, each.plural) not in watched):
                _log.info("kopf has overlooked %s; it is started anew", ", ".join(missing))
                self._changed.set()
                return


async def _operate(
    registry: kopf.OperatorRegistry, namespaces: Collection[str], stop: threading.Event, insights: Insights
) -> None:
    try:
        await kopf.operator(
            registry=registry,
            settings=_settings(),
            insights=insights,
            standalone=True,
            # It would make one up of the user's name, and the user of a pod has none.
            identity=Identity("freehold"),
            clusterwide=not namespaces,
            namespaces=sorted(namespaces),
            stop_flag=stop,
        )
    finally:
        # A thread waits for it, without which this loop doesn't end.
        stop.set()


def _registry(deliver: Deliver, namespaces: Collection[str], cleaning_up: Callable[[], None]) -> kopf.OperatorRegistry:
    """Handlers of events alone: kopf then writes nothing."""
    registry = kopf.OperatorRegistry()

    @kopf.on.login(registry=registry)
    async def log_in(**arguments: Any) -> kopf.AiohttpSession | None:
        return await login(lambda *found: deliver(lambda router: router.listed(*found)), namespaces, **arguments)

    @kopf.on.cleanup(registry=registry)
    async def clean_up(**_: Any) -> None:
        # After a failed watch, kopf may never return: it waits for other watches that have ignored their cancellation.
        cleaning_up()

    for path in WATCHED:
        handler: Callable[..., Awaitable[None]] = partial(_heard, deliver, path)
        kopf.on.event(path.group, path.version, path.plural, registry=registry, id=path.definition)(handler)
    return registry


async def _heard(deliver: Deliver, path: GroupResource, *, event: kopf.RawEvent, **_: Any) -> None:
    # What is listed has a type of its own in kopf: none.
    found = Object({"kind": path.kind, **event["object"]})
    deliver(lambda router: router.wakes(path, found, gone=event["type"] == "DELETED"))


def _settings() -> kopf.OperatorSettings:
    settings = kopf.OperatorSettings()
    settings.posting.enabled = False
    # It would kill the process.
    settings.process.ultimate_exiting_timeout = None
    # A type that may not be read must not end the watches of all others.
    settings.networking.error_backoffs = itertools.repeat(_REFUSED_AGAIN)
    # Workers of objects that are idle; kopf waits for them when it ends.
    settings.queueing.idle_timeout = 0.1
    settings.watching.chunk_size = PAGE
    for path, selector in SELECTORS.items():
        settings.watching.label_selectors[path.group, path.version, path.plural] = selector
    return settings
