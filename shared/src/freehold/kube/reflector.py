"""A reflector: a live copy of all objects of one type, kept by a list and a watch that goes on from it.

Each reflector fails alone: a type that may not be read or isn't served is asked again after a growing delay, and no
other is touched. Whatever happens to a watch, it is resumed where it ended or, when that is too long ago, replaced
by a new list whose differences are reported like events; so no change is lost, only merged with later ones.
"""

from __future__ import annotations

import asyncio
import logging
import random
import time
from collections.abc import Awaitable, Callable, Iterable, Mapping, MutableMapping
from contextlib import aclosing, suppress
from types import MappingProxyType
from typing import NoReturn

import orjson
from prometheus_client import Counter

from freehold.kinds.resource import GroupResource
from freehold.kube.backoff import Backoff
from freehold.kube.client import SILENCE, Kube
from freehold.kube.errors import ApiError, Gone, NotServed, TooManyRequests, Unavailable
from freehold.kube.objects import Object
from freehold.kube.packed import Packed
from freehold.metrics import REGISTRY

OnChange = Callable[[Object | None, Object | None], None]
"""(before, after) a change: before is None for a new object, after is None for one that is gone."""

OnFailure = Callable[[ApiError | None], None]
"""Told of a failure whose status differs from the one before, and with None of the end of failing."""

HANGING = 300.0
"""Seconds without an attempt or an answer after which a reflector counts as hanging, and its process as dead."""

_PAGE = 200
"""Objects that are listed at a time. Decoded, each takes tens of KiB, which a process rarely gives back."""

_AT_A_TIME = 3
"""Of many objects, how many are taken in before other tasks go on. Else each step of theirs, of a Lease's renewal, too,
would wait for a page of each type."""

_CLIENT_SIDE_APPLY = "kubectl.kubernetes.io/last-applied-configuration"

WATCH_FAILURES = Counter(
    "freehold_watch_failures",
    "Lists and watches that failed, by resource type and status (0: no answer).",
    ["resource", "status"],
    registry=REGISTRY,
)

_log = logging.getLogger(__name__)


def without_bookkeeping(received: Object) -> Object:
    """Without managedFields and client-side apply's copy of the manifest, which are large and never looked at."""
    metadata = {key: value for key, value in received.metadata.items() if key != "managedFields"}
    if _CLIENT_SIDE_APPLY in received.annotations:
        metadata["annotations"] = {k: v for k, v in received.annotations.items() if k != _CLIENT_SIDE_APPLY}
    return Object({**received.raw, "metadata": metadata})


class Reflector:
    """A live copy of the objects of one type.

    Attributes:
        path: resource type.
        store: the objects by (namespace, name), as far as they are kept.
        synced: set once the first list is complete; what the store lacks before then may exist.
        attempted: set once the first list is complete or has failed.
        begun: likewise, or once its first page is there.
        failure: the latest refusal or failure; None again after the next list or event.
    """

    def __init__(
        self,
        kube: Kube,
        path: GroupResource,
        *,
        namespace: str | None = None,
        label_selector: str | None = None,
        field_selector: str | None = None,
        keep: Callable[[Object], Object] = without_bookkeeping,
        packed: bool = False,
        on_change: OnChange | None = None,
        on_failure: OnFailure | None = None,
        head_start: Callable[[], Awaitable[None]] | None = None,
        silence: float = SILENCE,
        backoff: Backoff | None = None,
    ) -> None:
        """
        Args:
            kube: client.
            path: resource type.
            namespace: only this one; None for all.
            label_selector: only objects with these labels.
            field_selector: only objects with these fields, for example `metadata.name=X`.
            keep: what is kept of an object; name, namespace and resourceVersion must be.
            packed: whether that is kept `Packed`: for types of which there are many, each rarely read. Other tasks
                go on between the objects of a page then.
            on_change: told of each change, after the store has it; must not block.
            on_failure: told when failing begins, changes its status, and ends; must not block.
            head_start: awaited between the very first page and the next.
            silence: seconds without a byte after which a watch counts as dead.
            backoff: delays between attempts that achieve nothing.
        """
        self.path = path
        self.synced = asyncio.Event()
        self.attempted = asyncio.Event()
        self.begun = asyncio.Event()
        self.failure: ApiError | None = None
        self._kube = kube
        self._namespace = namespace
        self._label_selector = label_selector
        self._field_selector = field_selector
        self._keep = keep
        self._on_change = on_change
        self._on_failure = on_failure
        self._head_start = head_start
        self._silence = silence
        self._backoff = backoff or Backoff(first=0.5, most=30.0)
        self._objects: MutableMapping[tuple[str, str], Object] = Packed() if packed else {}
        # Where the watch goes on: empty before the first list, None where changes were missed.
        self._version: str | None = ""
        self._progress = False
        self._hurried = asyncio.Event()
        self._active_at = time.monotonic()

    @property
    def store(self) -> Mapping[tuple[str, str], Object]:
        return MappingProxyType(self._objects)

    @property
    def complete(self) -> bool:
        """Whether it is `synced`, and needs no new list for changes that it has missed. A removed type has none."""
        return self.synced.is_set() and (self._version is not None or isinstance(self.failure, NotServed))

    @property
    def idle(self) -> float:
        """Seconds since it last tried or received anything; minutes mean that it hangs."""
        return time.monotonic() - self._active_at

    async def run(self) -> NoReturn:
        """Keep the copy live until cancelled."""
        failures = 0
        while True:
            self._progress = False
            asked_to_wait = await self._attempt()
            failures = 0 if self._progress else failures + 1
            # A watch that ends at once without an event counts as a failure, or a server that does so would be flooded.
            if await self._pause(max(self._backoff.delay(failures), asked_to_wait) if failures else 0):
                failures = 0

    def hurry(self) -> None:
        """Have the next attempt made at once: what failed so far may succeed now."""
        self._hurried.set()

    async def _pause(self, seconds: float) -> bool:
        """Wait; answers with whether that was cut short."""
        with suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                await self._hurried.wait()
        hurried = self._hurried.is_set()
        self._hurried.clear()
        return hurried

    async def _attempt(self) -> float:
        """List if need be, then watch until it ends; answers with the seconds that the server asks to wait."""
        self._active_at = time.monotonic()
        try:
            await self._watch(self._version or await self._list())
        except Gone:
            self._version = None
        except ApiError as error:
            self._fail(error)
            return error.retry_after or 0.0
        except Exception:
            # A bug met in one type's objects must not stop the others.
            _log.exception("the watch of %s failed unexpectedly", self.path.plural)
            self._version = None
        return 0.0

    async def _list(self) -> str:
        """Take in all objects; answers with the resourceVersion of the list."""
        seen = set[tuple[str, str]]()
        version, many = "", isinstance(self._objects, Packed)
        pages = self._kube.list(
            self.path,
            self._namespace,
            label_selector=self._label_selector,
            field_selector=self._field_selector,
            limit=_PAGE,
        )
        async for page in pages:
            self._active_at = time.monotonic()
            seen.update((each.namespace, each.name) for each in page.objects)
            version, texts = page.resource_version, [orjson.dumps(self._keep(each).raw) for each in page.objects]
            # Decoded, a page takes megabytes, and all types may be at one at the same time.
            del page
            first = not self.begun.is_set()
            self.begun.set()
            for count, text in enumerate(texts, 1):
                self._put(Object(orjson.loads(text)))
                if many and count % _AT_A_TIME == 0:
                    await asyncio.sleep(0)
            if self._head_start and first and len(texts) == _PAGE:
                await self._head_start()
        for gone in self._objects.keys() - seen:
            self._remove(gone)
        self._version = version
        self._recover()
        self.synced.set()
        self.attempted.set()
        return version

    async def _watch(self, version: str) -> None:
        # An API server sends no bookmark while its cache's resourceVersion is unchanged. So that an idle watch is not
        # taken for a dead one, the server is asked to end it first; at random, so that watches reconnect apart.
        timeout = max(int(self._silence * random.uniform(0.6, 0.85)), 1)  # noqa: S311 - jitter
        started = time.monotonic()
        events = self._kube.watch(
            self.path,
            self._namespace,
            resource_version=version,
            label_selector=self._label_selector,
            field_selector=self._field_selector,
            timeout=timeout,
            silence=self._silence,
        )
        async with aclosing(events):
            async for event in events:
                self._active_at = time.monotonic()
                self._progress = True
                self._recover()
                if event.type in ("ADDED", "MODIFIED"):
                    self._put(self._keep(event.object))
                elif event.type == "DELETED":
                    self._remove((event.object.namespace, event.object.name))
                # Whatever else it is: its version is where the watch goes on.
                self._version = event.object.resource_version or self._version
        if time.monotonic() - started >= timeout:
            self._progress = True
            self._recover()

    def _put(self, after: Object) -> None:
        key = (after.namespace, after.name)
        before = self._objects.get(key)
        if before is None or before.resource_version != after.resource_version:
            self._objects[key] = after
            self._tell(before, after)

    def _remove(self, key: tuple[str, str]) -> None:
        before = self._objects.pop(key, None)
        if before is not None:
            self._tell(before, None)

    def _tell(self, before: Object | None, after: Object | None) -> None:
        if self._on_change is None:
            return
        try:
            self._on_change(before, after)
        except Exception:
            changed = after or before
            _log.exception("handling a change of %s failed", changed.key if changed else self.path.plural)

    def _fail(self, error: ApiError) -> None:
        WATCH_FAILURES.labels(self.path.plural, error.status).inc()
        if not isinstance(error, Unavailable | TooManyRequests):
            # The refusal ends with an answer to a list; a resumed watch gives none while nothing changes.
            self._version = None
        news = self.failure is None or self.failure.status != error.status
        self.failure = error
        self.begun.set()
        self.attempted.set()
        if news:
            _log.warning("%s can't be watched: %s", self.path.plural, error)
            if self._on_failure is not None:
                self._on_failure(error)

    def _recover(self) -> None:
        if self.failure is None:
            return
        self.failure = None
        _log.info("%s can be watched again", self.path.plural)
        if self._on_failure is not None:
            self._on_failure(None)


def hanging(reflectors: Iterable[Reflector]) -> str | None:
    """Which of some running reflectors hang, for a liveness probe; None when none does."""
    found = sorted(each.path.plural for each in reflectors if each.idle > HANGING)
    return f"hanging watches: {', '.join(found)}" if found else None
