"""Reflectors, which cache all objects of one type using list and watch.

Reflectors fail independently. A type that is forbidden or not served is retried with backoff and does not affect the
others. An interrupted watch resumes where it ended. If that version is too old, the type is listed again and the
differences are reported as events. Changes may therefore be merged but are never lost.
"""

from __future__ import annotations

import asyncio
import logging
import os
import random
import tempfile
import weakref
import zlib
from collections import defaultdict
from collections.abc import Awaitable, Callable, Iterable, Iterator, Mapping, MutableMapping
from contextlib import aclosing, suppress
from functools import cached_property, lru_cache
from sys import intern
from types import MappingProxyType
from typing import NamedTuple, NoReturn

import orjson
from prometheus_client import Counter

from freehold.api.resource import ResourceType
from freehold.base.backoff import Backoff
from freehold.base.clock import monotonic
from freehold.kube.client import MAX_PAGE_BYTES, WATCH_IDLE_TIMEOUT_SECONDS, KubeClient
from freehold.kube.errors import ApiError, Gone, NotServed, TooManyRequests, Unavailable
from freehold.kube.objects import LAST_APPLIED_ANNOTATION, Object
from freehold.telemetry.metrics import REGISTRY

_StoreKey = tuple[str, str]

_MAX_DICTIONARY_BYTES = 8192
"""Maximum size of a compression dictionary. zlib processes it again for each object."""

_MAX_RESIDENT_BYTES = 8192
"""Compressed size above which an object is stored in a file. A typical resource takes less than 1 KiB."""

_MAX_SHARED_BYTES = 8192
"""Size of an object as JSON, above which every read decodes it again."""

_ZLIB_MEMORY_LEVEL = 4
"""zlib clears a hash table for each object. It has 4 KiB at this level, and 64 KiB by default."""

_MAX_SMALL_BYTES = 32 * 1024
"""Size of an object as JSON, above which it is in `Reflector.large_sizes`."""


class _Extent(NamedTuple):
    offset: int
    length: int

    @property
    def capacity(self) -> int:
        """The length, rounded up to a power of two so that other values can reuse the space."""
        return 1 << self.length.bit_length()


class _OverflowFile:
    """Byte strings in a temporary file. The file has no name, so a killed process leaves nothing behind."""

    def __init__(self) -> None:
        self._end = 0
        self._free_offsets: defaultdict[int, list[int]] = defaultdict(list)

    @cached_property
    def _descriptor(self) -> int:
        with tempfile.TemporaryFile() as file:
            descriptor = os.dup(file.fileno())
        weakref.finalize(self, os.close, descriptor)
        return descriptor

    def write(self, data: bytes) -> _Extent:
        """Store a value, or raise OSError."""
        capacity = _Extent(0, len(data)).capacity
        free = self._free_offsets[capacity]
        if not free:
            free.append(self._end)
            self._end += capacity
        if os.pwrite(self._descriptor, data, free[-1]) < len(data):
            raise OSError("the temporary directory is full")
        return _Extent(free.pop(), len(data))

    def read(self, extent: _Extent) -> bytes:
        return os.pread(self._descriptor, extent.length, extent.offset)

    def free(self, extent: _Extent) -> None:
        self._free_offsets[extent.capacity].append(extent.offset)


@lru_cache(maxsize=32)
def _decode_shared(data: bytes, dictionary: bytes) -> Object | None:
    """Decode a small object, or return None. Consecutive reconciles read the same parents and their claims."""
    decompressor = zlib.decompressobj(zdict=dictionary)
    text = decompressor.decompress(data, _MAX_SHARED_BYTES)
    return Object(orjson.loads(text)) if decompressor.eof else None


class CompressedStore(MutableMapping[_StoreKey, Object]):
    """Objects by (namespace, name), compressed to save memory. Each read takes tens of microseconds to decode.

    Objects of one type share most of their text, so the first object is the zlib dictionary for all of them.
    Objects that stay large are in a file, so the memory depends on the number of objects and not on their size.
    """

    def __init__(self) -> None:
        self._compressed: dict[_StoreKey, bytes | _Extent] = {}
        self._file = _OverflowFile()
        self._dictionary = b""

    def __getitem__(self, key: _StoreKey) -> Object:
        data = self._compressed[key]
        if isinstance(data, _Extent):
            data = self._file.read(data)
        elif shared := _decode_shared(data, self._dictionary):
            return shared
        return Object(orjson.loads(zlib.decompressobj(zdict=self._dictionary).decompress(data)))

    def __setitem__(self, key: _StoreKey, obj: Object) -> None:
        data = orjson.dumps(obj.raw)
        self._dictionary = self._dictionary or data[:_MAX_DICTIONARY_BYTES]
        compressor = zlib.compressobj(zlib.Z_BEST_SPEED, memLevel=_ZLIB_MEMORY_LEVEL, zdict=self._dictionary)
        # Joining copies the parts. zlib cuts them from larger blocks, and keeping them would prevent reuse of the rest.
        data = b"".join((memoryview(compressor.compress(data)), compressor.flush()))
        self._free_extent(key)
        self._compressed[key] = data
        if len(data) > _MAX_RESIDENT_BYTES:
            try:
                self._compressed[key] = self._file.write(data)
            except OSError as error:
                _log.warning("cannot cache %s in a temporary file, so it stays in memory: %s", obj.key, error)

    def __delitem__(self, key: _StoreKey) -> None:
        self._free_extent(key)
        del self._compressed[key]

    def _free_extent(self, key: _StoreKey) -> None:
        if isinstance(stored := self._compressed.get(key), _Extent):
            self._file.free(stored)

    def __contains__(self, key: object) -> bool:
        return key in self._compressed

    def __iter__(self) -> Iterator[_StoreKey]:
        return iter(self._compressed)

    def __len__(self) -> int:
        return len(self._compressed)


OnChange = Callable[[Object | None, Object | None], None]
"""Called with (before, after). `before` is None for a new object, and `after` is None for a deleted one."""

OnFailure = Callable[[ApiError | None], None]
"""Called with a failure whose status differs from the previous one, and with None on recovery."""

HANG_TIMEOUT_SECONDS = 300.0
"""Time without a request or response after which a reflector fails the liveness probe."""

_PAGE_SIZE = 200
"""Objects per page. A decoded object takes tens of KiB, which the process rarely returns to the system."""

_OBJECTS_PER_YIELD = 3
"""Objects stored between yields to the event loop in a large list. Otherwise each step of other tasks, including Lease
renewal, would wait for one page of every type.
"""

WATCH_FAILURES = Counter(
    "freehold_watch_failures",
    "Failed list and watch requests, by resource type and HTTP status (0 if there was no response).",
    ["resource", "status"],
    registry=REGISTRY,
)

_log = logging.getLogger(__name__)


def strip_managed_fields(obj: Object) -> Object:
    """Remove managedFields and kubectl's last-applied-configuration, which are large. No controller reads them."""
    metadata = {key: value for key, value in obj.metadata.items() if key != "managedFields"}
    if LAST_APPLIED_ANNOTATION in obj.annotations:
        metadata["annotations"] = {k: v for k, v in obj.annotations.items() if k != LAST_APPLIED_ANNOTATION}
    return Object({**obj.raw, "metadata": metadata})


class Reflector:
    """A cache of the objects of one type.

    Attributes:
        store: Transformed objects by (namespace, name).
        large_sizes: Bytes of JSON that a live read returns, by (namespace, name). Small objects are omitted.
        synced: Set once the first list is complete. Until then, an object missing from the store may exist.
        attempted: Set once the first list has completed or failed.
        started: Set once the first page has arrived or the first list has failed.
        failure: The latest error. Reset to None by the next successful list or event.
    """

    def __init__(
        self,
        kube: KubeClient,
        path: ResourceType,
        *,
        namespace: str | None = None,
        label_selector: str | None = None,
        field_selector: str | None = None,
        transform: Callable[[Object], Object] = strip_managed_fields,
        compressed: bool = False,
        on_change: OnChange | None = None,
        on_failure: OnFailure | None = None,
        after_first_page: Callable[[], Awaitable[None]] | None = None,
        idle_timeout: float = WATCH_IDLE_TIMEOUT_SECONDS,
        backoff: Backoff | None = None,
    ) -> None:
        """Create a reflector. The cache is filled by `run`.

        Args:
            transform: Trims an object for the cache. It must keep name, namespace and resourceVersion.
            compressed: Use a `CompressedStore` and yield within a page. Meant for types with many rarely read objects.
            on_change: Called after each change is stored. Like `on_failure`, it must not block.
            after_first_page: Awaited between the first two pages of the initial list.
            idle_timeout: Seconds without data after which a watch is considered dead.
        """
        self.path = path
        self.large_sizes: dict[_StoreKey, int] = {}
        self.synced = asyncio.Event()
        self.attempted = asyncio.Event()
        self.started = asyncio.Event()
        self.failure: ApiError | None = None
        self._kube = kube
        self._namespace = namespace
        self._label_selector = label_selector
        self._field_selector = field_selector
        self._transform = transform
        self._on_change = on_change
        self._on_failure = on_failure
        self._after_first_page = after_first_page
        self._idle_timeout = idle_timeout
        self._backoff = backoff or Backoff(initial=0.5, maximum=30.0)
        self._objects: MutableMapping[tuple[str, str], Object] = CompressedStore() if compressed else {}
        # Version to resume the watch from. Empty before the first list, and None if changes were missed.
        self._version: str | None = ""
        self._progress = False
        self._retry_requested = asyncio.Event()
        self._active_at = monotonic()

    @property
    def store(self) -> Mapping[tuple[str, str], Object]:
        return MappingProxyType(self._objects)

    @property
    def complete(self) -> bool:
        """True if the cache has synced and has missed no changes. A type that is no longer served has no changes."""
        return self.synced.is_set() and (self._version is not None or isinstance(self.failure, NotServed))

    @property
    def idle_seconds(self) -> float:
        """Seconds since the last request or response. Several minutes indicate a hang."""
        return monotonic() - self._active_at

    async def run(self) -> NoReturn:
        """Keep the cache up to date until canceled."""
        failures = 0
        while True:
            self._progress = False
            retry_after = await self._list_and_watch()
            failures = 0 if self._progress else failures + 1
            # A watch that ends early without events counts as a failure, to avoid flooding the server with reconnects.
            if await self._pause(max(self._backoff.delay(failures), retry_after) if failures else 0):
                failures = 0

    def retry_now(self) -> None:
        """Skip the current backoff delay, because the cause of the failure may be gone."""
        self._retry_requested.set()

    async def _pause(self, seconds: float) -> bool:
        """Sleep, and return True if `retry_now` interrupted the sleep."""
        with suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                await self._retry_requested.wait()
        interrupted = self._retry_requested.is_set()
        self._retry_requested.clear()
        return interrupted

    async def _list_and_watch(self) -> float:
        """List if necessary, then watch until the watch ends. Return the server's Retry-After in seconds, or 0."""
        self._active_at = monotonic()
        try:
            await self._watch(self._version or await self._list())
        except Gone:
            self._version = None
        except ApiError as error:
            self._record_failure(error)
            return error.retry_after or 0.0
        except Exception:
            # A bug triggered by the objects of one type must not stop the other reflectors.
            _log.exception("watch of %s failed unexpectedly", self.path.plural)
            self._version = None
        return 0.0

    async def _list(self) -> str:
        """Store all objects and return the resourceVersion of the list."""
        seen = set[tuple[str, str]]()
        version = ""
        pages = self._kube.list(
            self.path,
            self._namespace,
            label_selector=self._label_selector,
            field_selector=self._field_selector,
            limit=_PAGE_SIZE,
        )
        async for page in pages:
            self._active_at = monotonic()
            seen.update((each.namespace, each.name) for each in page.objects)
            version, encoded = page.resource_version, [orjson.dumps(self._trim(each).raw) for each in page.objects]
            # A decoded page takes megabytes, and all types may be listing at the same time.
            del page
            pauses = not self.started.is_set() and len(encoded) == _PAGE_SIZE
            self.started.set()
            await self._put_page(encoded)
            del encoded
            if self._after_first_page and pauses:
                await self._after_first_page()
        for deleted in self._objects.keys() - seen:
            self._remove(deleted)
        self._version = version
        self._clear_failure()
        self.synced.set()
        self.attempted.set()
        return version

    async def _watch(self, version: str) -> None:
        # The API server sends no bookmark while its cache's resourceVersion is unchanged. Ask it to end the watch
        # before an idle one would be considered dead. The jitter spreads out reconnects.
        timeout = max(int(self._idle_timeout * random.uniform(0.6, 0.85)), 1)  # noqa: S311 - jitter
        started = monotonic()
        events = self._kube.watch(
            self.path,
            self._namespace,
            resource_version=version,
            label_selector=self._label_selector,
            field_selector=self._field_selector,
            timeout=timeout,
            idle_timeout=self._idle_timeout,
        )
        async with aclosing(events):
            async for event in events:
                self._active_at = monotonic()
                self._progress = True
                self._clear_failure()
                if event.type in ("ADDED", "MODIFIED"):
                    self._put(self._trim(event.object))
                elif event.type == "DELETED":
                    self._remove((event.object.namespace, event.object.name))
                # Resume from the version of any event, including bookmarks and unknown types.
                self._version = event.object.resource_version or self._version
                # An idle watch must not keep its last event.
                del event
        if monotonic() - started >= timeout:
            self._progress = True
            self._clear_failure()

    def _trim(self, obj: Object) -> Object:
        """Record the full size of an object, and return its transformed version."""
        key = (obj.namespace, obj.name)
        try:
            size = len(orjson.dumps(obj.raw))
        except orjson.JSONEncodeError:
            # Its managed fields are nested too deeply to measure.
            size = MAX_PAGE_BYTES
        self.large_sizes.pop(key, None)
        if size > _MAX_SMALL_BYTES:
            self.large_sizes[key] = size
        return self._transform(obj)

    async def _put_page(self, encoded: Iterable[bytes]) -> None:
        for count, data in enumerate(encoded, 1):
            self._put(Object(orjson.loads(data)))
            if count % _OBJECTS_PER_YIELD == 0 and isinstance(self._objects, CompressedStore):
                await asyncio.sleep(0)

    def _put(self, after: Object) -> None:
        key = (intern(after.namespace), after.name)
        before = self._objects.get(key)
        if before is None or before.resource_version != after.resource_version:
            self._objects[key] = after
            self._notify(before, after)

    def _remove(self, key: tuple[str, str]) -> None:
        self.large_sizes.pop(key, None)
        before = self._objects.pop(key, None)
        if before is not None:
            self._notify(before, None)

    def _notify(self, before: Object | None, after: Object | None) -> None:
        if self._on_change is None:
            return
        try:
            self._on_change(before, after)
        except Exception:
            changed = after or before
            _log.exception("failed to handle a change of %s", changed.key if changed else self.path.plural)

    def _record_failure(self, error: ApiError) -> None:
        WATCH_FAILURES.labels(self.path.plural, error.status).inc()
        if not isinstance(error, Unavailable | TooManyRequests):
            # Only a list can confirm recovery. A resumed watch receives nothing until an object changes.
            self._version = None
        is_new = self.failure is None or self.failure.status != error.status
        self.failure = error
        self.started.set()
        self.attempted.set()
        if is_new:
            _log.warning("cannot watch %s: %s", self.path.plural, error)
            if self._on_failure is not None:
                self._on_failure(error)

    def _clear_failure(self) -> None:
        if self.failure is None:
            return
        self.failure = None
        _log.info("watch of %s recovered", self.path.plural)
        if self._on_failure is not None:
            self._on_failure(None)


def hanging_watches_error(reflectors: Iterable[Reflector]) -> str | None:
    """Return a liveness probe error that names the hanging reflectors, or None if there are none."""
    plurals = sorted(each.path.plural for each in reflectors if each.idle_seconds > HANG_TIMEOUT_SECONDS)
    return f"hanging watches: {', '.join(plurals)}" if plurals else None
