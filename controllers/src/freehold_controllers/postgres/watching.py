"""Watch resources with kopf. kopf only delivers events; the work queue and reconcilers act on them.

kopf exits on errors that it cannot handle and then cancels every task in its event loop, so it runs in its own thread
and loop. After an exit it is restarted and relists everything. The work queue is unaffected.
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
from kopf._cogs.structs.references import Insights  # No public API lists the watched types.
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
"""Delay before retrying a request that the API server rejected."""

_FINDING = 3.0
"""Time allowed for kopf to discover a type after its CRD changes."""

_LASTED = 60.0
"""Uptime after which kopf counts as stable and the restart backoff resets."""

_DEAD = 600.0
"""Liveness fails after this long without a stable, responsive kopf."""

_log = logging.getLogger(__name__)

# At lower levels kopf logs every event, without its contents.
logging.getLogger("kopf").setLevel(logging.WARNING)

Deliver = Callable[[Callable[[Router], Iterable[Wake]]], None]
"""Runs a function on the event mapper in the main event loop and enqueues the keys that it returns."""


class Watching:
    """Runs and supervises the kopf watches of one replica."""

    def __init__(self, router: Router, namespaces: Collection[str]) -> None:
        """Watch `namespaces`, or all namespaces if it is empty."""
        self._router = router
        self._namespaces = namespaces
        self._backoff = Backoff(first=1.0, most=30.0)
        self._defined: set[GroupResource] = set()
        self._changed = asyncio.Event()
        self._doubted_until = 0.0
        self._lived: float | None = None

    def hanging(self) -> str | None:
        """Return a message if kopf keeps exiting or its thread is stuck, otherwise None.

        An unreachable API server does not count, because kopf waits for it.
        """
        dead = self._lived is not None and time.monotonic() - self._lived > _DEAD
        return f"kopf hasn't kept running for {_DEAD:.0f} s" if dead else None

    def unready(self) -> str | None:
        """Return a message if kopf failed recently and events may be missed, otherwise None."""
        return "kopf has ended lately: the log says why" if time.monotonic() < self._doubted_until else None

    def defined(self, path: GroupResource, *, served: bool) -> None:
        """Record whether a type is served.

        kopf runs discovery when a CRD changes, possibly before the API server lists the type. It must then be
        restarted.
        """
        (self._defined.add if served else self._defined.discard)(path)
        self._changed.set()

    async def run(self, wake: Callable[[Iterable[Wake]], None]) -> None:
        """Watch until canceled, passing the keys to reconcile to `enqueue`."""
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
        """Run kopf until it exits or misses a served type."""
        stop, ended, insights = threading.Event(), asyncio.Event(), Insights()

        def beat() -> None:
            if not stop.is_set():
                self._lived = time.monotonic()
                asyncio.get_running_loop().call_later(_LASTED, beat)

        def end() -> None:
            # If the main loop is closed, nothing is waiting.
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

        # A daemon thread, because kopf takes seconds to exit and shutdown should not wait for it.
        threading.Thread(target=run, name="kopf", daemon=True).start()
        overlooking = asyncio.create_task(self._overlooking(insights))
        try:
            await asyncio.wait({overlooking, asyncio.create_task(ended.wait())}, return_when=asyncio.FIRST_COMPLETED)
        finally:
            overlooking.cancel()
            stop.set()

    async def _overlooking(self, insights: Insights) -> None:
        """Return once kopf has failed to discover a served type in time."""
        while True:
            await self._changed.wait()
            self._changed.clear()
            await asyncio.sleep(_FINDING)
            if not insights.ready_resources.is_set():
                # Initial discovery is slow on a busy machine, and a restart would not speed it up.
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
            # kopf's default identity needs a user name, which the pod's user lacks.
            identity=Identity("freehold"),
            clusterwide=not namespaces,
            namespaces=sorted(namespaces),
            stop_flag=stop,
        )
    finally:
        # A kopf thread waits on this flag and would keep the loop from closing.
        stop.set()


def _registry(deliver: Deliver, namespaces: Collection[str], cleaning_up: Callable[[], None]) -> kopf.OperatorRegistry:
    """Build the handler registry. It has no change handlers, so kopf never writes to objects."""
    registry = kopf.OperatorRegistry()

    @kopf.on.login(registry=registry)
    async def log_in(**arguments: Any) -> kopf.AiohttpSession | None:
        return await login(lambda *found: deliver(lambda router: router.listed(*found)), namespaces, **arguments)

    @kopf.on.cleanup(registry=registry)
    async def clean_up(**_: Any) -> None:
        # After a failed watch, kopf may hang forever on other watches that ignored their cancellation.
        cleaning_up()

    for path in WATCHED:
        handler: Callable[..., Awaitable[None]] = partial(_heard, deliver, path)
        kopf.on.event(path.group, path.version, path.plural, registry=registry, id=path.definition)(handler)
    return registry


async def _heard(deliver: Deliver, path: GroupResource, *, event: kopf.RawEvent, **_: Any) -> None:
    # List items have no `kind`, and kopf delivers them with event type None.
    found = Object({"kind": path.kind, **event["object"]})
    deliver(lambda router: router.wakes(path, found, gone=event["type"] == "DELETED"))


def _settings() -> kopf.OperatorSettings:
    settings = kopf.OperatorSettings()
    settings.posting.enabled = False
    # This timeout would kill the whole process.
    settings.process.ultimate_exiting_timeout = None
    # Retry forever, so that one forbidden type does not stop the other watches.
    settings.networking.error_backoffs = itertools.repeat(_REFUSED_AGAIN)
    # Stop idle per-object workers quickly, because kopf waits for them on exit.
    settings.queueing.idle_timeout = 0.1
    settings.watching.chunk_size = PAGE
    for path, selector in SELECTORS.items():
        settings.watching.label_selectors[path.group, path.version, path.plural] = selector
    return settings
