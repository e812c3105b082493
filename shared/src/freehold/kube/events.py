"""Record Kubernetes Events (events.k8s.io/v1) about resources.

Repeated occurrences increment the count of the first Event, which is written at a limited rate. Recording never blocks
or fails. An Event that cannot be written is dropped.
"""

from __future__ import annotations

import asyncio
import logging
from collections import OrderedDict
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, Literal, NoReturn
from uuid import uuid4

from prometheus_client import Counter

from freehold.base.clock import utc_now
from freehold.base.text import micro_time, truncate_middle
from freehold.kube.client import KubeClient
from freehold.kube.errors import ApiError, NotFound
from freehold.kube.objects import EVENTS, Object
from freehold.telemetry.metrics import REGISTRY

MAX_NOTE_BYTES = 1024
"""The API server's size limit for the note of an Event."""

MIN_WRITE_INTERVAL = timedelta(minutes=2)
"""Minimum time between two writes of the same Event."""

SERIES_TIMEOUT = timedelta(minutes=6)
"""An occurrence after a gap this long starts a new Event."""

MAX_DISTINCT_NOTES = 5
"""Events with different notes per object, type and reason within `SERIES_TIMEOUT`. Further notes are only counted,
because an error that contains an ID or a time differs on every occurrence.
"""

_CACHE_SIZE = 4096
_QUEUE_SIZE = 1000

_DROPPED = Counter("freehold_events_dropped", "Events that could not be written.", registry=REGISTRY)

_log = logging.getLogger(__name__)

EventType = Literal["Normal", "Warning"]
SeriesKey = tuple[str, str, str]
"""Object UID, type and reason. Occurrences with the same key are similar, and identical if the note matches too."""


@dataclass(slots=True)
class _EventSeries:
    """One Event and its repetitions. `count` includes unwritten ones. `created` means that it may exist."""

    body: Mapping[str, Any]
    count: int
    last_seen: datetime
    last_queued: datetime
    created: bool = False


class EventRecorder:
    """Writes Events in the background while `run` is running."""

    def __init__(
        self,
        kube: KubeClient,
        controller: str,
        instance: str,
        *,
        clock: Callable[[], datetime] = utc_now,
    ) -> None:
        """Create a recorder for a controller, such as `freehold-schema`, and an instance, such as the pod name."""
        self._kube = kube
        self._controller = controller
        self._instance = instance
        self._clock = clock
        self._recent: OrderedDict[SeriesKey, list[_EventSeries]] = OrderedDict()
        self._queue: asyncio.Queue[_EventSeries] = asyncio.Queue(_QUEUE_SIZE)

    def record(self, regarding: Object, type: EventType, reason: str, note: str, *, action: str = "Reconcile") -> None:  # noqa: A002
        """Record an Event about a resource, and log it unless it repeats a recent one. A long note is truncated."""
        now = self._clock()
        note = truncate_middle(note, MAX_NOTE_BYTES)
        similar = self._recent_similar((regarding.uid, type, reason), now)
        event = next((each for each in similar if each.body["note"] == note), None)
        if event is None and len(similar) < MAX_DISTINCT_NOTES:
            similar.append(
                event := _EventSeries(self._build_body(regarding, type, reason, note, action, now), 1, now, now)
            )
            self._enqueue(event)
            log_fields = {
                "kind": regarding.kind,
                "namespace": regarding.namespace,
                "resource": regarding.name,
                "reason": reason,
            }
            _log.log(logging.INFO if type == "Normal" else logging.WARNING, "%s", note, extra=log_fields)
            return
        event = event or similar[-1]
        event.count, event.last_seen = event.count + 1, now
        if now - event.last_queued >= MIN_WRITE_INTERVAL:
            event.last_queued = now
            self._enqueue(event)

    async def run(self) -> NoReturn:
        """Write recorded Events until canceled."""
        while True:
            event = await self._queue.get()
            try:
                await self._write(event)
            except ApiError as error:
                _DROPPED.inc()
                _log.log(_log_level(error), "cannot write an Event: %s", error)
            finally:
                self._queue.task_done()

    async def flush(self, timeout: timedelta) -> None:
        """Wait up to `timeout` for all recorded Events to be written. `run` must be running."""
        try:
            async with asyncio.timeout(timeout.total_seconds()):
                await self._queue.join()
        except TimeoutError:
            _DROPPED.inc(self._queue.qsize())

    async def _write(self, event: _EventSeries) -> None:
        metadata = event.body["metadata"]
        series = {"count": event.count, "lastObservedTime": micro_time(event.last_seen)}
        if event.created:
            # Events expire after an hour. In that case, create it again.
            with suppress(NotFound):
                await self._kube.patch(EVENTS, metadata["name"], metadata["namespace"], {"series": series})
                return
        body = {**event.body, "series": series} if event.count > 1 else event.body
        # Set first, because the response may be lost. If the create failed, the next patch detects it.
        event.created = True
        await self._kube.create(EVENTS, body, metadata["namespace"])

    def _recent_similar(self, key: SeriesKey, now: datetime) -> list[_EventSeries]:
        """Return the recent Events with this key. The list is cached, so the caller may append to it."""

        def ongoing(of: SeriesKey) -> list[_EventSeries]:
            return [each for each in self._recent.get(of, ()) if now - each.last_seen <= SERIES_TIMEOUT]

        while self._recent and not ongoing(next(iter(self._recent))):
            self._recent.popitem(last=False)
        self._recent[key] = similar = ongoing(key)
        self._recent.move_to_end(key)
        if len(self._recent) > _CACHE_SIZE:
            self._recent.popitem(last=False)
        return similar

    def _enqueue(self, event: _EventSeries) -> None:
        try:
            self._queue.put_nowait(event)
        except asyncio.QueueFull:
            _DROPPED.inc()

    def _build_body(
        self, regarding: Object, event_type: EventType, reason: str, note: str, action: str, now: datetime
    ) -> Mapping[str, Any]:
        return {
            "apiVersion": EVENTS.api_version,
            "kind": EVENTS.kind,
            # Events about cluster-scoped objects go in the `default` namespace.
            "metadata": {
                "name": f"{regarding.name[:200]}.{uuid4().hex[:16]}",
                "namespace": regarding.namespace or "default",
            },
            "eventTime": micro_time(now),
            "type": event_type,
            "reason": reason,
            "action": action,
            "note": note,
            "regarding": {
                "apiVersion": regarding.raw["apiVersion"],
                "kind": regarding.kind,
                "namespace": regarding.namespace,
                "name": regarding.name,
                "uid": regarding.uid,
                "resourceVersion": regarding.resource_version,
            },
            "reportingController": self._controller,
            "reportingInstance": self._instance,
        }


def _log_level(error: ApiError) -> int:
    """Return the log level for a failed write. A terminating namespace is expected to reject Events."""
    causes = error.details.get("causes") or ()
    terminating = any(each.get("reason") == "NamespaceTerminating" for each in causes)
    return logging.DEBUG if terminating else logging.WARNING
