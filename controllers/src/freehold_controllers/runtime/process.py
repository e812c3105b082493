"""The controller manager: runs the reflectors, the work queue, the workers and shard membership.

A replica joins its peers only after its initial lists, so that no shard waits for a process that is still starting. If
no peer is active, work begins with the first pages.

On SIGTERM or SIGINT the manager starts no new reconciles, releases each shard once it has drained, and finally releases
its Lease.
"""

from __future__ import annotations

import asyncio
import signal
from collections.abc import Callable, Coroutine, Iterable, Sequence
from contextlib import suppress
from contextvars import Context
from datetime import timedelta
from functools import partial

from freehold.health import serve_health
from freehold.kube.client import Kube
from freehold.kube.errors import ApiError, NotFound, NotServed, Unavailable
from freehold.kube.events import Recorder
from freehold.kube.lease import Annotations
from freehold.kube.objects import DEFINITIONS, LEASES, Key, Object
from freehold.kube.reflector import Reflector, hanging
from freehold.placement import CONTROLLER_LABEL, holder_of
from freehold_controllers.runtime import kept
from freehold_controllers.runtime.dispatch import Dispatch, Keys
from freehold_controllers.runtime.lines import Lines, Priority
from freehold_controllers.runtime.member import Member
from freehold_controllers.runtime.queue import RETRIES, Queue
from freehold_controllers.runtime.rivals import Rivals
from freehold_controllers.runtime.settings import Settings
from freehold_controllers.runtime.watches import Wake, Watch
from freehold_controllers.runtime.work import Reconcile, work

_FIRST_LISTS = 30.0
"""Time that a new replica waits for its initial lists. One hanging list must not block the rest."""

_HEAD_START = 2.5
"""Pause between the first two pages of a large initial list. The first page is enough work for this long, and a
starting process needs the CPU to list other types, join its peers and log in.
"""

Beside = Callable[[], Coroutine[None, None, None]]
"""A background task that is not triggered by events."""


class Process:
    """Runs one controller process.

    Attributes:
        replica: Shard membership, which decides whether this process may act.
        reflectors: Caches of the initial watches, by kind.
    """

    def __init__(
        self,
        kube: Kube,
        settings: Settings,
        watches: Sequence[Watch],
        *,
        keys: Keys | None = None,
        tells: Annotations = lambda _: {},
        lost: Callable[[], None] = lambda: None,
        unready: Callable[[], str | None] = lambda: None,
        dead: Callable[[], str | None] = lambda: None,
    ) -> None:
        """Create a manager.

        Args:
            watches: Initial watches. The process is not ready until they have synced.
            key_hooks: Controller-specific key handling. By default each key is sharded independently.
            lease_annotations: Returns extra annotations for this replica's Lease.
            on_lost: Called when the replica loses its shards, before their reconciles are aborted.
            readiness_check: Returns the reason an external component is not ready, or None.
            liveness_check: Returns the reason an external component cannot recover, or None.
        """
        self._rivals = Rivals(kube, settings.namespace, settings.name, settings.works_in, found=self._tell_of_rival)
        self.member = Member(kube, settings, self._rivals, tells=tells, lost=lost)
        self.recorder = Recorder(kube, settings.name, settings.instance)
        self._kube = kube
        self._part_unready = unready
        self._part_dead = dead
        self._settings = settings
        self._stop = asyncio.Event()
        self._needs_whole_lists = asyncio.Event()
        self._queue = Queue(RETRIES, Lines(settings.workers), group=self._group)
        self._running: dict[Reflector, asyncio.Task[None]] = {}
        self._tasks: asyncio.TaskGroup | None = None
        self._watches = {watch: self._reflector(watch) for watch in watches}
        self._missing: dict[Watch, Reflector] = {}
        self._deleted_from: set[Watch] = set()
        self._groups = {watch.path.kind: watch.group for watch in watches}
        self.reflectors = {watch.path.kind: reflector for watch, reflector in self._watches.items()}
        self._dispatch = Dispatch(settings, keys or Keys(), self._queue, self.member.partitions, self.reflectors)
        self.member.partitions.listen(self._resume_watches)

    def stop(self) -> None:
        """Begin a graceful shutdown."""
        self._stop.set()

    def wake(self, wakes: Iterable[Wake]) -> None:
        """Enqueue the keys that belong to this replica's shards."""
        self._dispatch.wake(wakes)

    def release(self, group: str) -> None:
        """Resume the parked keys of a group whose external system has recovered."""
        self._queue.release(group)

    def watch(self, watch: Watch) -> Reflector:
        """Start an additional watch that lasts until `unwatch`. The manager must be running."""
        reflector = self._reflector(watch)
        self._start(reflector)
        return reflector

    def unwatch(self, reflector: Reflector) -> None:
        """Stop a watch that was started by `watch`."""
        self._running.pop(reflector).cancel()

    async def run(self, reconcile: Reconcile, *beside: Beside) -> None:
        """Run until SIGTERM, SIGINT or `stop`.

        Args:
            background: Tasks that run on this replica until shutdown begins.
        """
        loop = asyncio.get_running_loop()
        for number in (signal.SIGTERM, signal.SIGINT):
            loop.add_signal_handler(number, self.stop)
        health = serve_health(self._kube, self._settings.endpoints, alive=self._hanging, ready=self._unready)
        async with health, asyncio.TaskGroup() as self._tasks:
            for reflector in self._watches.values():
                self._start(reflector)
            recording = self._tasks.create_task(self.recorder.run())
            await self._first_lists(self._stop)
            await self._work(partial(self._dispatch.reconcile, reconcile), beside)
            await self.recorder.flush(timedelta(seconds=2))
            for task in (recording, *self._running.values()):
                task.cancel()

    async def alone(self, chore: Beside) -> None:
        """Run a task on only one replica, the owner of shard 0. Return only when canceled."""
        partitions, moved = self.member.partitions, asyncio.Event()
        partitions.listen(lambda opened, closed: moved.set() if 0 in opened | closed else None)
        async with asyncio.TaskGroup() as tasks:
            while True:
                moved.clear()
                doing = tasks.create_task(chore()) if 0 in partitions.open else None
                await moved.wait()
                if doing is not None:
                    doing.cancel()

    async def _work(self, reconcile: Reconcile, beside: Sequence[Beside]) -> None:
        """Join the peers and reconcile until shutdown is requested and all shards are released."""
        settings = self._settings
        ours = f"{CONTROLLER_LABEL}={settings.name}"
        self.watch(Watch(LEASES, namespace=settings.namespace, label_selector=ours, wakes=self.member.note))
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self.member.run())
            tasks.create_task(work(self._queue, reconcile, settings.resync))
            besides = [tasks.create_task(each()) for each in beside]
            await self._stop.wait()
            self._queue.close()
            self.member.leave()
            for task in besides:
                task.cancel()

    async def _first_lists(self, stop: asyncio.Event) -> None:
        tasks = {asyncio.create_task(self._listed()), asyncio.create_task(stop.wait())}
        try:
            await asyncio.wait(tasks, timeout=_FIRST_LISTS, return_when=asyncio.FIRST_COMPLETED)
        finally:
            for task in tasks:
                task.cancel()

    async def _listed(self) -> None:
        for watch, reflector in self._watches.items():
            await (reflector.begun if watch.many else reflector.attempted).wait()
        rest = [each for each in self._watches.values() if not each.attempted.is_set()]
        if rest and not await self._deserted():
            self._needs_whole_lists.set()
            for each in rest:
                await each.attempted.wait()

    async def _head_start(self) -> None:
        """Pause a large list so that its first page can be reconciled, unless work waits for the full list."""
        with suppress(TimeoutError):
            await asyncio.wait_for(self._needs_whole_lists.wait(), _HEAD_START)

    async def _deserted(self) -> bool:
        """Return True if no other replica is active."""
        try:
            return not holder_of(await self._kube.get(LEASES, self._settings.name, self._settings.namespace))
        except ApiError as error:
            return isinstance(error, NotFound)

    def _group(self, key: Key) -> str:
        """Return the group of a key, or "" if the resource is gone or its kind is not cached."""
        reflector = self.reflectors.get(key.kind)
        found = reflector.store.get((key.namespace, key.name)) if reflector else None
        return self._groups[key.kind](found) if found else ""

    def _reflector(self, watch: Watch) -> Reflector:
        return Reflector(
            self._kube,
            watch.path,
            namespace=watch.namespace,
            label_selector=watch.label_selector,
            field_selector=watch.field_selector,
            keep=watch.keep,
            packed=watch.many,
            head_start=self._head_start if watch.many else None,
            on_change=partial(self._changed, watch),
            on_failure=partial(self._failed, watch),
        )

    def _start(self, reflector: Reflector) -> None:
        if self._tasks is None:
            raise RuntimeError("only a running process can watch")
        # The watch outlives the reconcile that may have started it, so it must not inherit its priority or tenant.
        self._running[reflector] = self._tasks.create_task(reflector.run(), context=Context())

    def _changed(self, watch: Watch, before: Object | None, after: Object | None) -> None:
        if watch.reconciled:
            self._dispatch.changed(before, after)
            if after is not None and after.deleting and watch not in self._deleted_from:
                self._deleted_from.add(watch)
                self.watch(self._definition_of(watch))
        self.wake(watch.wakes(before, after))

    def _failed(self, watch: Watch, failure: ApiError | None) -> None:
        if watch in self._missing:
            self.unwatch(self._missing.pop(watch))
        if isinstance(failure, NotServed) and watch in self._watches:
            self._missing[watch] = self.watch(self._definition_of(watch))
        self.wake(watch.fails(failure))

    def _resume_watches(self, opened: frozenset[int], _closed: frozenset[int]) -> None:
        """Retry unavailable watches at once when shards are acquired.

        Acquiring a shard proves that the API server is reachable, and work must not use caches that are still in
        backoff.
        """
        for reflector in self._running:
            if opened and isinstance(reflector.failure, Unavailable) and not reflector.failure.retry_after:
                reflector.hurry()

    def _definition_of(self, watch: Watch) -> Watch:
        """Return a watch on the CRD of a watched type.

        It retries the type's watch as soon as the type is served again. When the CRD is being deleted, it enqueues all
        resources of the type, so that blocked deletions finish although the resources have not changed.
        """
        reflector = self._watches[watch]

        def wakes(_before: Object | None, after: Object | None) -> Iterable[Wake]:
            reflector.hurry()
            going = watch.reconciled and after is not None and after.deleting
            return [(Key(watch.path.kind, *name), Priority.DELETION) for name in reflector.store] if going else ()

        return Watch(
            DEFINITIONS, wakes=wakes, keep=kept.definition, field_selector=f"metadata.name={watch.path.definition}"
        )

    def _hanging(self) -> str | None:
        return hanging(self._running) or self._queue.stalled() or self._part_dead()

    def _tell_of_rival(self, why: str) -> None:
        place = {"name": self._settings.name, "namespace": self._settings.namespace}
        lease = Object({"apiVersion": LEASES.api_version, "kind": LEASES.kind, "metadata": place})
        self.recorder.record(lease, "Warning", "NamespacesTaken", why, action="Start")

    def _unready(self) -> str | None:
        if why := self._part_unready():
            return why
        return self._unsynced() or self._rivals.hindrance

    def _unsynced(self) -> str | None:
        missing = [
            f"{reflector.path.plural} ({reflector.failure or 'being listed'})"
            for reflector in self._watches.values()
            if not reflector.synced.is_set()
        ]
        return f"not listed yet: {', '.join(missing)}" if missing else None
