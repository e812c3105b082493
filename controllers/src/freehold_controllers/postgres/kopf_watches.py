"""Watch resources with kopf. kopf only delivers events; the work queue and reconcilers act on them.

kopf exits on errors that it cannot handle and then cancels every task in its event loop, so it runs in its own thread
and loop. After an exit it is restarted and relists everything. The work queue is unaffected.

kopf has no public API that reports its watches, so they are observed through the HTTP session that it is given.
"""

from __future__ import annotations

import asyncio
import itertools
import logging
import os
import threading
from collections.abc import Awaitable, Callable, Collection, Iterable
from contextlib import suppress
from functools import partial
from http import HTTPStatus
from typing import Any

import aiohttp
import orjson
from prometheus_client import Counter
from yarl import URL

from freehold.api.resource import ResourceType
from freehold.base.backoff import Backoff
from freehold.base.clock import monotonic
from freehold.base.imports import hidden_modules
from freehold.kube.client import DEFAULT_PAGE_SIZE
from freehold.kube.environment import in_cluster
from freehold.kube.informer import WATCH_FAILURES
from freehold.kube.objects import Key, Object
from freehold.kube.transport import KeepAliveConnector, build_url
from freehold.telemetry.metrics import REGISTRY
from freehold_controllers.postgres.watches import LABEL_SELECTORS, WATCHED_TYPES, EventMapper
from freehold_controllers.runtime.watches import ReconcileRequest

# kopf would import the typed API of kubernetes_asyncio, about 850 modules, for features that Freehold does not use.
with hidden_modules("kubernetes_asyncio"):
    import kopf

ListCallback = Callable[[ResourceType, str | None, Collection[Key]], None]
"""Receives the type, namespace (None for all) and object keys of each completed list."""

RequestTimes = dict[tuple[ResourceType, str | None], float]
"""Monotonic time of kopf's latest list or watch request for each type and namespace (None for all) that it watches."""

_UNAUTHORIZED_RETRY_SECONDS = 1.0
"""Delay before rereading credentials after a 401. kopf treats each session as new credentials and retries at once."""


async def create_session(
    on_list: ListCallback, namespaces: Collection[str], requests: RequestTimes, **kwargs: Any
) -> kopf.AiohttpSession | None:
    """Return a kopf session for the same cluster as `Transport.from_environment`, or None if none is configured.

    The session uses our connector, which detects dead connections.

    Args:
        on_list: Called for each completed list, before kopf receives the last page.
        namespaces: Namespaces to watch. Empty means all.
        requests: Updated with each request of the session.
        kwargs: Arguments that kopf passes to a login handler.
    """
    connection = (kopf.login_with_service_account if in_cluster() else kopf.login_with_kubeconfig)(**kwargs)
    if connection is None:
        return None
    session = aiohttp.ClientSession(
        connector=KeepAliveConnector(connection.as_ssl_context()),
        headers=connection.as_http_headers(),
        proxy=connection.proxy_url,
        trust_env=connection.trust_env,
        middlewares=[_RequestObserver(connection.server, namespaces, on_list, requests), _delay_unauthorized],
    )
    return kopf.AiohttpSession(server=connection.server, aiohttp_session=session)


async def _delay_unauthorized(
    request: aiohttp.ClientRequest, send: aiohttp.ClientHandlerType
) -> aiohttp.ClientResponse:
    response = await send(request)
    if response.status == HTTPStatus.UNAUTHORIZED:
        await asyncio.sleep(_UNAUTHORIZED_RETRY_SECONDS)
    return response


class _RequestObserver:
    """Middleware that records list and watch requests, counts their failures and reports the contents of each list.

    kopf has no cache. It reports neither a relist nor the objects that were deleted before it.
    """

    def __init__(self, server: str, namespaces: Collection[str], on_list: ListCallback, requests: RequestTimes) -> None:
        root = URL(server).path.rstrip("/")
        # None comes last so that it wins for cluster-scoped types, which have a single URL.
        scopes = ((resource_type, namespace) for resource_type in WATCHED_TYPES for namespace in (*namespaces, None))
        self._scopes = {root + build_url(*scope): scope for scope in scopes}
        self._on_list = on_list
        self._requests = requests
        self._partial_lists: dict[str, set[Key]] = {}

    async def __call__(self, request: aiohttp.ClientRequest, send: aiohttp.ClientHandlerType) -> aiohttp.ClientResponse:
        url = request.url
        if url.path not in self._scopes:
            return await send(request)
        resource_type, _ = scope = self._scopes[url.path]
        self._requests[scope] = monotonic()
        try:
            response = await send(request)
        except aiohttp.ClientError:
            WATCH_FAILURES.labels(resource_type.plural, 0).inc()
            raise
        if response.status not in (HTTPStatus.OK, HTTPStatus.GONE):
            WATCH_FAILURES.labels(resource_type.plural, response.status).inc()
        if response.status == HTTPStatus.NOT_FOUND:
            self._requests.pop(scope, None)
        elif response.ok and "watch" not in url.query:
            self._record_page(url.path, url.query.get("continue"), orjson.loads(await response.read()))
        return response

    def _record_page(self, url: str, token: str | None, page: dict[str, Any]) -> None:
        resource_type, namespace = self._scopes[url]
        keys = self._partial_lists.pop(url, None) if token else set[Key]()
        if keys is None:
            # The list began in an earlier session. Objects on its first pages would appear deleted.
            return
        keys.update(Key(resource_type.kind, each.namespace, each.name) for each in map(Object, page["items"] or ()))
        if page["metadata"].get("continue"):
            self._partial_lists[url] = keys
        else:
            self._on_list(resource_type, namespace, keys)


_RESTARTS = Counter("freehold_watch_restarts", "Number of times that kopf was restarted.", registry=REGISTRY)

_ERROR_RETRY_SECONDS = 5.0
"""Delay before retrying a request that the API server rejected."""

_DISCOVERY_GRACE_SECONDS = 3.0
"""Time allowed for kopf to discover a type after its CRD changes."""

_STABLE_SECONDS = 60.0
"""Uptime after which kopf counts as stable and the restart backoff resets."""

_LIVENESS_TIMEOUT_SECONDS = 600.0
"""Liveness fails after this long without a stable, responsive kopf, or without a request for a watched type."""

_WATCH_TIMEOUT_SECONDS = 120
"""Time after which the API server ends a watch. A healthy watch therefore sends a request at least this often."""

_log = logging.getLogger(__name__)

# At lower levels kopf logs every event, without its contents.
logging.getLogger("kopf").setLevel(logging.WARNING)

Deliver = Callable[[Callable[[EventMapper], Iterable[ReconcileRequest]]], None]
"""Runs a function on the event mapper in the main event loop and enqueues the keys that it returns."""


class KopfWatcher:
    """Runs and supervises the kopf watches of one replica."""

    def __init__(self, mapper: EventMapper, namespaces: Collection[str]) -> None:
        """Watch `namespaces`, or all namespaces if it is empty."""
        self._mapper = mapper
        self._namespaces = namespaces
        self._backoff = Backoff(initial=1.0, maximum=30.0)
        self._served: set[ResourceType] = set()
        self._crd_changed = asyncio.Event()
        self._unready_until = 0.0
        self._last_heartbeat: float | None = None
        self._requests: RequestTimes = {}

    def liveness_error(self) -> str | None:
        """Return a message if kopf keeps exiting, or its thread or one of its watches is stuck, otherwise None.

        An unreachable API server does not count, because kopf keeps retrying.
        """
        deadline = monotonic() - _LIVENESS_TIMEOUT_SECONDS
        if self._last_heartbeat is not None and self._last_heartbeat < deadline:
            return f"kopf has been failing for {_LIVENESS_TIMEOUT_SECONDS:.0f} s"
        # Copy, because kopf's thread writes to the dictionary.
        hanging = sorted({each.plural for (each, _), sent in self._requests.copy().items() if sent < deadline})
        return f"hanging watches: {', '.join(hanging)}" if hanging else None

    def readiness_error(self) -> str | None:
        """Return a message if kopf failed recently and events may be missed, otherwise None."""
        return "kopf exited recently; see the log" if monotonic() < self._unready_until else None

    def set_served(self, resource_type: ResourceType, *, served: bool) -> None:
        """Record whether a type is served.

        kopf runs discovery when a CRD changes, possibly before the API server lists the type. It must then be
        restarted.
        """
        if served:
            self._served.add(resource_type)
        else:
            self._served.discard(resource_type)
            for namespace in (*self._namespaces, None):
                self._requests.pop((resource_type, namespace), None)
        self._crd_changed.set()

    async def run(self, enqueue: Callable[[Iterable[ReconcileRequest]], None]) -> None:
        """Watch until canceled, passing the keys to reconcile to `enqueue`."""
        loop = asyncio.get_running_loop()

        def deliver(map_event: Callable[[EventMapper], Iterable[ReconcileRequest]]) -> None:
            with suppress(RuntimeError):
                loop.call_soon_threadsafe(lambda: enqueue(map_event(self._mapper)))

        failures, self._last_heartbeat = 0, monotonic()
        while True:
            started = loop.time()
            await self._run_kopf_once(loop, deliver)
            failures = 1 if loop.time() - started > _STABLE_SECONDS else failures + 1
            _RESTARTS.inc()
            await asyncio.sleep(self._backoff.delay(failures))

    async def _run_kopf_once(self, loop: asyncio.AbstractEventLoop, deliver: Deliver) -> None:
        """Run kopf until it exits, misses a served type or stops watching a namespace."""
        stop, ended = threading.Event(), asyncio.Event()
        requests = self._requests = RequestTimes()

        def heartbeat() -> None:
            if not stop.is_set():
                self._last_heartbeat = monotonic()
                asyncio.get_running_loop().call_later(_STABLE_SECONDS, heartbeat)

        def notify_ended() -> None:
            # If the main loop is closed, nothing is waiting.
            with suppress(RuntimeError):
                loop.call_soon_threadsafe(ended.set)

        def on_cleanup() -> None:
            if not stop.is_set():
                self._unready_until = monotonic() + _STABLE_SECONDS
                _log.warning("kopf is shutting down after a failure and will be restarted")
            notify_ended()

        def deliver_until_stopped(map_event: Callable[[EventMapper], Iterable[ReconcileRequest]]) -> None:
            # A watch that outlives its kopf must not deliver events out of order with those of the next one.
            if not stop.is_set():
                deliver(map_event)

        async def operate() -> None:
            asyncio.get_running_loop().call_later(_STABLE_SECONDS, heartbeat)
            registry = _build_registry(deliver_until_stopped, self._namespaces, requests, on_cleanup)
            await _run_operator(registry, self._namespaces, stop)

        def run() -> None:
            try:
                asyncio.run(operate())
            except Exception:
                self._unready_until = monotonic() + _STABLE_SECONDS
                _log.exception("kopf exited; restarting it")
            finally:
                notify_ended()

        # A daemon thread, because kopf takes seconds to exit and shutdown should not wait for it.
        threading.Thread(target=run, name="kopf", daemon=True).start()
        waits = (ended.wait(), self._wait_for_missed_type(), self._wait_for_silent_namespace())
        tasks = [asyncio.create_task(each) for each in waits]
        try:
            await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        finally:
            for each in tasks:
                each.cancel()
            stop.set()

    async def _wait_for_silent_namespace(self) -> None:
        """Return once a watch in a single namespace has stopped sending requests, well before liveness fails.

        The watch either hangs, or kopf ended it because the namespace was deleted. A restart resolves both.
        """
        while True:
            await asyncio.sleep(_LIVENESS_TIMEOUT_SECONDS / 10)
            deadline = monotonic() - _LIVENESS_TIMEOUT_SECONDS / 2
            for (resource_type, namespace), sent in self._requests.copy().items():
                if namespace and sent < deadline:
                    _log.info("kopf stopped watching %s in %s; restarting it", resource_type.plural, namespace)
                    return

    async def _wait_for_missed_type(self) -> None:
        """Return once kopf has failed to discover a served type in time."""
        while True:
            await self._crd_changed.wait()
            self._crd_changed.clear()
            # kopf watches namespaced types only after the initial discovery, and only in namespaces that exist.
            discovered = any(each.namespaced for each, _ in self._requests.copy())
            await asyncio.sleep(_DISCOVERY_GRACE_SECONDS)
            if not discovered:
                # Initial discovery is slow on a busy machine, and a restart would not speed it up.
                self._crd_changed.set()
                continue
            watched = {each for each, _ in self._requests.copy()}
            if missing := sorted(each.crd_name for each in self._served - watched):
                _log.info("kopf is not watching %s; restarting it", ", ".join(missing))
                self._crd_changed.set()
                return


async def _run_operator(registry: kopf.OperatorRegistry, namespaces: Collection[str], stop: threading.Event) -> None:
    # Without this variable, kopf derives its identity from the user name, which the pod's user lacks.
    os.environ.setdefault("POD_ID", "freehold")
    try:
        await kopf.operator(
            registry=registry,
            settings=_build_settings(),
            standalone=True,
            clusterwide=not namespaces,
            namespaces=sorted(namespaces),
            stop_flag=stop,
        )
    finally:
        # A kopf thread waits on this flag and would keep the loop from closing.
        stop.set()


def _build_registry(
    deliver: Deliver, namespaces: Collection[str], requests: RequestTimes, on_cleanup: Callable[[], None]
) -> kopf.OperatorRegistry:
    """Build the handler registry. It has no change handlers, so kopf never writes to objects."""
    registry = kopf.OperatorRegistry()

    @kopf.on.login(registry=registry)
    async def log_in(**kwargs: Any) -> kopf.AiohttpSession | None:
        return await create_session(
            lambda *args: deliver(lambda mapper: mapper.map_list(*args)), namespaces, requests, **kwargs
        )

    @kopf.on.cleanup(registry=registry)
    async def clean_up(**_: Any) -> None:
        # After a failed watch, kopf may hang forever on other watches that ignored their cancellation.
        on_cleanup()

    for resource_type in WATCHED_TYPES:
        handler: Callable[..., Awaitable[None]] = partial(_on_event, deliver, resource_type)
        kopf.on.event(
            resource_type.group,
            resource_type.version,
            resource_type.plural,
            registry=registry,
            id=resource_type.crd_name,
        )(handler)
    return registry


async def _on_event(deliver: Deliver, resource_type: ResourceType, *, event: kopf.RawEvent, **_: Any) -> None:
    # List items have no `kind`, and kopf delivers them with event type None.
    obj = Object({"kind": resource_type.kind, **event["object"]})
    deliver(lambda mapper: mapper.map_event(resource_type, obj, deleted=event["type"] == "DELETED"))


def _build_settings() -> kopf.OperatorSettings:
    settings = kopf.OperatorSettings()
    settings.posting.enabled = False
    # This timeout would kill the whole process.
    settings.process.ultimate_exiting_timeout = None
    # Retry forever, so that one forbidden type does not stop the other watches.
    settings.networking.error_backoffs = itertools.repeat(_ERROR_RETRY_SECONDS)
    # Stop idle per-object workers quickly, because kopf waits for them on exit.
    settings.queueing.idle_timeout = 0.1
    settings.watching.server_timeout = _WATCH_TIMEOUT_SECONDS
    settings.watching.chunk_size = DEFAULT_PAGE_SIZE
    for resource_type, selector in LABEL_SELECTORS.items():
        settings.watching.label_selectors[resource_type.group, resource_type.version, resource_type.plural] = selector
    return settings
