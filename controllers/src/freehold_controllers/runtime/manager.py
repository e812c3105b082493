"""The controller manager: runs the reflectors, the work queue, the workers and shard membership.

A replica joins its peers only after its initial lists, so that no shard waits for a process that is still starting. If
no peer is active, work begins with the first pages.

On SIGTERM or SIGINT the manager starts no new reconciles, releases each shard once it has drained, and finally releases
its Lease.
"""

from __future__ import annotations

import asyncio
import ctypes
import fcntl
import gc
import os
import resource
import signal
import socket
import termios
from asyncio.sslproto import SSLProtocol
from collections.abc import Callable, Coroutine, Iterable, Mapping, Sequence
from contextlib import AsyncExitStack, suppress
from contextvars import Context
from datetime import timedelta
from functools import partial
from pathlib import Path

from freehold.api.annotations import CONTROLLER_LABEL
from freehold.base.large_inputs import ByteBudget
from freehold.kube.client import KubeClient
from freehold.kube.errors import ApiError, NotFound, NotServed, Unavailable
from freehold.kube.events import EventRecorder
from freehold.kube.informer import Reflector, hanging_watches_error
from freehold.kube.lease import LeaseAnnotations
from freehold.kube.objects import CUSTOM_RESOURCE_DEFINITIONS, LEASES, PODS, Key, Object
from freehold.kube.probes import serve_health
from freehold.kube.sharding import lease_holder
from freehold_controllers.runtime import watches
from freehold_controllers.runtime.fair_queue import FairQueue, Priority
from freehold_controllers.runtime.settings import ManagerSettings
from freehold_controllers.runtime.sharding.replicas import Replicas
from freehold_controllers.runtime.sharding.termination import trim_pod, write_termination_message
from freehold_controllers.runtime.watches import ReconcileRequest, Watch
from freehold_controllers.runtime.worker import (
    Dispatcher,
    KeyHooks,
    Reconcile,
    ReconcileOutcome,
    RetryAfter,
    run_workers,
)
from freehold_controllers.runtime.workqueue import RETRY_BACKOFF, WorkQueue

_INITIAL_SYNC_TIMEOUT_SECONDS = 30.0
"""Time that a new replica waits for its initial lists. One hanging list must not block the rest."""

_FIRST_PAGE_PAUSE_SECONDS = 2.5
"""Pause between the first two pages of a large initial list. The first page is enough work for this long, and a
starting process needs the CPU to list other types, join its peers and log in.
"""

_M_ARENA_MAX = -8
"""The parameter of mallopt(3) that limits the number of heaps."""

_MEMORY_RELEASE_INTERVAL_SECONDS = 60.0

_MAX_RECONCILED_BYTES, _MAX_RECONCILED_BYTES_PER_NAMESPACE = 6 * 2**20, 2 * 2**20
"""Size as JSON of the large resources that are reconciled at the same time. A reconcile decodes several copies."""

_MAX_BUDGET_WAIT = timedelta(seconds=10)
"""Time for which a large resource occupies a worker while it waits. It is enqueued again after the same time."""

BackgroundTask = Callable[[], Coroutine[None, None, None]]
"""A background task that is not triggered by events."""


class Manager:
    """Runs one controller process. `reflectors` has the caches of the initial watches, by kind."""

    def __init__(
        self,
        kube: KubeClient,
        settings: ManagerSettings,
        watches: Sequence[Watch],
        *,
        controllers: Mapping[str, str] | None = None,
        key_hooks: KeyHooks | None = None,
        lease_annotations: LeaseAnnotations = lambda _: {},
        on_lost: Callable[[], None] = lambda: None,
        readiness_check: Callable[[], str | None] = lambda: None,
        liveness_check: Callable[[], str | None] = lambda: None,
    ) -> None:
        """Create a manager.

        Args:
            watches: Initial watches. The process is not ready until they have synced.
            controllers: By kind, the controller whose shards divide its resources. Defaults to `settings.name`.
            key_hooks: Controller-specific key handling. By default each key is sharded independently.
            lease_annotations: Returns extra annotations for this replica's Lease.
            on_lost: Called when the replica loses its shards, before their reconciles are aborted.
            readiness_check: Returns the reason an external component is not ready, or None.
            liveness_check: Returns the reason an external component cannot recover, or None.
        """
        controllers = controllers or {}
        self.replicas = Replicas(
            kube,
            settings,
            controllers.values(),
            lease_annotations=lease_annotations,
            on_lost=on_lost,
            on_overlap=self._record_overlap_event,
        )
        self.recorder = EventRecorder(kube, settings.name, settings.instance)
        self._kube = kube
        self._readiness_check = readiness_check
        self._liveness_check = liveness_check
        self._settings = settings
        self._budget = ByteBudget(total=_MAX_RECONCILED_BYTES, per_namespace=_MAX_RECONCILED_BYTES_PER_NAMESPACE)
        self._stop = asyncio.Event()
        self._needs_full_lists = asyncio.Event()
        self._queue = WorkQueue(RETRY_BACKOFF, FairQueue(settings.workers), group=self._group)
        self._running: dict[Reflector, asyncio.Task[None]] = {}
        self._tasks: asyncio.TaskGroup | None = None
        self._watches = {watch: self._build_reflector(watch) for watch in watches}
        self._unserved: dict[Watch, Reflector] = {}
        self._watches_with_deletions: set[Watch] = set()
        self._groups = {watch.path.kind: watch.group for watch in watches}
        self.reflectors = {watch.path.kind: reflector for watch, reflector in self._watches.items()}
        shards_by_kind = {kind: self.replicas[name].shards for kind, name in controllers.items()}
        self._dispatcher = Dispatcher(
            settings,
            key_hooks or KeyHooks(),
            self._queue,
            self.replicas[settings.name].shards,
            self.reflectors,
            shards_by_kind,
        )
        for each in self.replicas:
            each.shards.add_listener(self._resume_watches)

    def stop(self) -> None:
        """Begin a graceful shutdown."""
        self._stop.set()

    def enqueue(self, requests: Iterable[ReconcileRequest]) -> None:
        """Enqueue the keys that belong to this replica's shards."""
        self._dispatcher.enqueue(requests)

    def enqueue_paced(self, requests: Iterable[ReconcileRequest]) -> None:
        """Like `enqueue`, but spread the resyncs among them over time."""
        self._dispatcher.enqueue_paced(requests)

    def resume_group(self, group: str) -> None:
        """Resume the parked keys of a group whose external system has recovered."""
        self._queue.resume_group(group)

    def watch(self, watch: Watch) -> Reflector:
        """Start an additional watch that lasts until `unwatch`. The manager must be running."""
        reflector = self._build_reflector(watch)
        self._start(reflector)
        return reflector

    def unwatch(self, reflector: Reflector) -> None:
        """Stop a watch that was started by `watch`."""
        self._running.pop(reflector).cancel()

    async def run(self, reconcile: Reconcile, *background: BackgroundTask) -> None:
        """Run until SIGTERM, SIGINT or `stop`. The `background` tasks run until shutdown begins."""
        loop = asyncio.get_running_loop()
        for signum in (signal.SIGTERM, signal.SIGINT):
            loop.add_signal_handler(signum, self.stop)
        health = serve_health(
            self._kube, self._settings.endpoints, alive=self._liveness_error, ready=self._readiness_error
        )
        async with health, asyncio.TaskGroup() as self._tasks:
            for reflector in self._watches.values():
                self._start(reflector)
            recording = self._tasks.create_task(self.recorder.run())
            await self._wait_for_initial_sync(self._stop)
            await self._run_replica(partial(self._reconcile_within_budget, reconcile), background)
            await self.recorder.flush(timedelta(seconds=2))
            for task in (recording, *self._running.values()):
                task.cancel()

    async def run_singleton(self, controller: str, task: BackgroundTask) -> None:
        """Run a task on only one replica of a controller, the owner of shard 0. Return only when canceled."""
        shards, changed = self.replicas[controller].shards, asyncio.Event()
        shards.add_listener(lambda opened, closed: changed.set() if 0 in opened | closed else None)

        async def run_when_writable() -> None:
            await asyncio.sleep(shards.write_delay(0))
            await task()

        async with asyncio.TaskGroup() as tasks:
            while True:
                changed.clear()
                running = tasks.create_task(run_when_writable()) if 0 in shards.open else None
                await changed.wait()
                if running is not None:
                    running.cancel()

    async def _reconcile_within_budget(self, reconcile: Reconcile, key: Key, not_before: float) -> ReconcileOutcome:
        """Reconcile a key. Only a large resource waits for others."""
        reflector = self.reflectors.get(key.kind)
        async with AsyncExitStack() as stack:
            if reflector and (size := reflector.large_sizes.get((key.namespace, key.name))):
                try:
                    async with asyncio.timeout(_MAX_BUDGET_WAIT.total_seconds()):
                        await stack.enter_async_context(self._budget.reserve(key.namespace, size))
                except TimeoutError:
                    return RetryAfter(_MAX_BUDGET_WAIT)
            return await self._dispatcher.reconcile(reconcile, key, not_before)

    async def _run_replica(self, reconcile: Reconcile, background: Sequence[BackgroundTask]) -> None:
        """Join the peers and reconcile until shutdown is requested and all shards are released."""
        settings = self._settings
        for replica in self.replicas:
            selector = f"{CONTROLLER_LABEL}={replica.controller}"
            self.watch(
                Watch(LEASES, namespace=settings.namespace, label_selector=selector, map_change=replica.on_lease_change)
            )
        if write_termination_message(settings.termination_log, self.replicas.identity):
            self.watch(
                Watch(PODS, namespace=settings.namespace, transform=trim_pod, map_change=self.replicas.on_pod_change)
            )
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self.replicas.run())
            tasks.create_task(run_workers(self._queue, reconcile, settings.resync))
            background_tasks = [tasks.create_task(each()) for each in (*background, _release_free_memory)]
            await self._stop.wait()
            self._queue.close()
            for replica in self.replicas:
                replica.leave()
            for task in background_tasks:
                task.cancel()

    async def _wait_for_initial_sync(self, stop: asyncio.Event) -> None:
        tasks = {asyncio.create_task(self._wait_for_lists()), asyncio.create_task(stop.wait())}
        try:
            await asyncio.wait(tasks, timeout=_INITIAL_SYNC_TIMEOUT_SECONDS, return_when=asyncio.FIRST_COMPLETED)
        finally:
            for task in tasks:
                task.cancel()

    async def _wait_for_lists(self) -> None:
        for watch, reflector in self._watches.items():
            await (reflector.started if watch.large else reflector.attempted).wait()
        pending = [each for each in self._watches.values() if not each.attempted.is_set()]
        if pending and any([await self._may_have_peers(each.controller) for each in self.replicas]):
            self._needs_full_lists.set()
            for each in pending:
                await each.attempted.wait()

    async def _pause_after_first_page(self) -> None:
        """Pause a large list so that its first page can be reconciled, unless work waits for the full list."""
        with suppress(TimeoutError):
            await asyncio.wait_for(self._needs_full_lists.wait(), _FIRST_PAGE_PAUSE_SECONDS)

    async def _may_have_peers(self, controller: str) -> bool:
        try:
            return bool(lease_holder(await self._kube.get(LEASES, controller, self._settings.namespace)))
        except ApiError as error:
            return not isinstance(error, NotFound)

    def _group(self, key: Key) -> str:
        """Return the group of a key, or "" if the resource is gone or its kind is not cached."""
        reflector = self.reflectors.get(key.kind)
        resource = reflector.store.get((key.namespace, key.name)) if reflector else None
        return self._groups[key.kind](resource) if resource else ""

    def _build_reflector(self, watch: Watch) -> Reflector:
        return Reflector(
            self._kube,
            watch.path,
            namespace=watch.namespace,
            label_selector=watch.label_selector,
            field_selector=watch.field_selector,
            transform=watch.transform,
            compressed=watch.large,
            after_first_page=self._pause_after_first_page if watch.large else None,
            on_change=partial(self._on_change, watch),
            on_failure=partial(self._on_failure, watch),
        )

    def _start(self, reflector: Reflector) -> None:
        if self._tasks is None:
            raise RuntimeError("cannot start a watch before the manager is running")
        # The watch outlives the reconcile that may have started it, so it must not inherit its priority or tenant.
        self._running[reflector] = self._tasks.create_task(reflector.run(), context=Context())

    def _on_change(self, watch: Watch, before: Object | None, after: Object | None) -> None:
        if watch.reconciled:
            self._dispatcher.on_change(before, after)
            if after is not None and after.deleting and watch not in self._watches_with_deletions:
                self._watches_with_deletions.add(watch)
                self.watch(self._build_crd_watch(watch))
        self.enqueue(watch.map_change(before, after))

    def _on_failure(self, watch: Watch, failure: ApiError | None) -> None:
        if watch in self._unserved:
            self.unwatch(self._unserved.pop(watch))
        if isinstance(failure, NotServed) and watch in self._watches:
            self._unserved[watch] = self.watch(self._build_crd_watch(watch))
        self.enqueue(watch.map_failure(failure))

    def _resume_watches(self, opened: frozenset[int], _closed: frozenset[int]) -> None:
        """Retry unavailable watches at once when shards are acquired.

        Acquiring a shard proves that the API server is reachable, and work must not use caches that are still in
        backoff.
        """
        for reflector in self._running:
            if opened and isinstance(reflector.failure, Unavailable) and not reflector.failure.retry_after:
                reflector.retry_now()

    def _build_crd_watch(self, watch: Watch) -> Watch:
        """Return a watch on the CRD of a watched type.

        It retries the type's watch as soon as the type is served again. When the CRD is being deleted, it enqueues all
        resources of the type, so that blocked deletions finish although the resources have not changed.
        """
        reflector = self._watches[watch]

        def map_change(_before: Object | None, after: Object | None) -> Iterable[ReconcileRequest]:
            reflector.retry_now()
            terminating = watch.reconciled and after is not None and after.deleting
            return [(Key(watch.path.kind, *name), Priority.DELETION) for name in reflector.store] if terminating else ()

        return Watch(
            CUSTOM_RESOURCE_DEFINITIONS,
            map_change=map_change,
            transform=watches.trim_crd,
            field_selector=f"metadata.name={watch.path.crd_name}",
        )

    def _liveness_error(self) -> str | None:
        return hanging_watches_error(self._running) or self._queue.stall_reason() or self._liveness_check()

    def _record_overlap_event(self, controller: str, reason: str) -> None:
        metadata = {"name": controller, "namespace": self._settings.namespace}
        lease = Object({"apiVersion": LEASES.api_version, "kind": LEASES.kind, "metadata": metadata})
        self.recorder.record(lease, "Warning", "NamespacesTaken", reason, action="Start")

    def _readiness_error(self) -> str | None:
        if reason := self._readiness_check():
            return reason
        return self._sync_error() or self.replicas.blocker

    def _sync_error(self) -> str | None:
        missing = [
            f"{reflector.path.plural} ({reflector.failure or 'list in progress'})"
            for reflector in self._watches.values()
            if not reflector.synced.is_set()
        ]
        return f"caches not synced: {', '.join(missing)}" if missing else None


def tune_interpreter() -> None:
    """Tune the interpreter for a long-lived process with many connections."""
    # By default the collector scans the objects of every reconcile, although reference counts free them when it ends.
    # The older generations get lower thresholds, so that their garbage is not kept longer.
    gc.set_threshold(10_000, 2, 2)
    # Each kind and worker has a connection with a 256 KiB buffer, but a TLS record is at most 16 KiB.
    SSLProtocol.max_size = 17 * 1024
    # The GNU C library gives threads their own heaps, each with its own free memory. Python runs one thread at a time.
    if mallopt := getattr(ctypes.CDLL(None), "mallopt", None):
        mallopt(_M_ARENA_MAX, 1)
    # Each Secret in use also needs a connection. Container runtimes may set a soft limit of 1,024 files.
    _, hard_limit = resource.getrlimit(resource.RLIMIT_NOFILE)
    # macOS starts with 256 files, and reports an unlimited hard limit but accepts only OPEN_MAX.
    soft_limit = 10240 if hard_limit == resource.RLIM_INFINITY else hard_limit
    with suppress(ValueError, OSError):
        resource.setrlimit(resource.RLIMIT_NOFILE, (soft_limit, hard_limit))


async def _release_free_memory() -> None:
    """Return free memory to the system until canceled. See malloc_trim(3) in the GNU C library.

    The Snowflake driver needs a connection and a thread for each concurrent statement. The allocator would keep the
    memory of the largest burst, such as the one after a takeover.
    """
    malloc_trim = getattr(ctypes.CDLL(None), "malloc_trim", None)
    while malloc_trim:
        await asyncio.sleep(_MEMORY_RELEASE_INTERVAL_SECONDS)
        malloc_trim(ctypes.c_size_t(0))


_AF_UNSPEC_ADDRESS = bytes(16)
"""An AF_UNSPEC `sockaddr`. Connecting to it resets a connection and discards queued data (Linux connect(2)). Python's
socket API does not accept this address.
"""


def reset_unacknowledged_connections() -> None:
    """Reset every TCP connection that has unacknowledged data. Users of these connections get an error.

    During a network partition the kernel keeps retransmitting a statement, even after its socket is closed. The
    statement could then arrive long after another replica has taken over. The Snowflake driver does not expose its
    sockets, so this function scans the open file descriptors.
    """
    for file in Path("/dev/fd").iterdir():
        # The descriptor is not a socket, or another thread just closed it.
        with suppress(OSError):
            descriptor = os.dup(int(file.name))
            try:
                if _is_tcp(descriptor) and any(fcntl.ioctl(descriptor, termios.TIOCOUTQ, bytes(4))):
                    ctypes.CDLL(None).connect(descriptor, _AF_UNSPEC_ADDRESS, len(_AF_UNSPEC_ADDRESS))
            finally:
                os.close(descriptor)


def _is_tcp(descriptor: int) -> bool:
    borrowed = socket.socket(fileno=descriptor)
    borrowed.detach()
    return borrowed.proto == socket.IPPROTO_TCP
