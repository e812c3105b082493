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
from datetime import UTC, datetime, timedelta
from typing import Any, Literal, NoReturn
from uuid import uuid4

from prometheus_client import Counter

from freehold.kube.client import Kube
from freehold.kube.errors import ApiError, NotFound
from freehold.kube.objects import EVENTS, Object
from freehold.kube.text import micro_time, shortened
from freehold.metrics import REGISTRY

NOTE_LIMIT = 1024
"""The API server's size limit for the note of an Event."""

QUIET = timedelta(minutes=2)
"""Minimum time between two writes of the same Event."""

SERIES_LIMIT = timedelta(minutes=6)
"""An occurrence after a gap this long starts a new Event."""

DISTINCT = 5
"""Events with different notes per object, type and reason within `SERIES_TIMEOUT`. Further notes are only counted,
because an error that contains an ID or a time differs on every occurrence.
"""

_REMEMBERED = 4096
_WAITING = 1000

_DROPPED = Counter("freehold_events_dropped", "Events that could not be written.", registry=REGISTRY)

_log = logging.getLogger(__name__)

Type = Literal["Normal", "Warning"]
Series = tuple[str, str, str]
"""Object UID, type and reason. Occurrences with the same key are similar, and identical if the note matches too."""


@dataclass(slots=True)
class _Told:
    """State of one Event and its repetitions.

    Attributes:
        body: The Event as first created.
        count: Occurrences so far, including those not yet written.
        last_seen: Time of the latest occurrence.
        last_queued: Time at which a write was last queued.
        created: True if the Event may exist on the API server.
    """

    body: Mapping[str, Any]
    count: int
    last: datetime
    written: datetime
    created: bool = False


class Recorder:
    """Writes Events in the background while `run` is running."""

    def __init__(
        self, kube: Kube, controller: str, instance: str, *, clock: Callable[[], datetime] = lambda: datetime.now(UTC)
    ) -> None:
        """Create a recorder.

        Args:
            controller: Reporting controller, such as `freehold-schema`.
            instance: Reporting instance, such as the pod name.
        """
        self._kube = kube
        self._controller = controller
        self._instance = instance
        self._clock = clock
        self._told: OrderedDict[Series, list[_Told]] = OrderedDict()
        self._waiting: asyncio.Queue[_Told] = asyncio.Queue(_WAITING)

    def record(self, about: Object, type: Type, reason: str, note: str, *, action: str = "Reconcile") -> None:  # noqa: A002
        """Record an Event about a resource, and log it unless it repeats a recent one.

        Args:
            reason: Machine-readable reason in CamelCase.
            note: Message. Truncated if it is too long.
            action: Operation during which the Event occurred.
        """
        now = self._clock()
        note = shortened(note, NOTE_LIMIT)
        similar = self._similar((about.uid, type, reason), now)
        told = next((each for each in similar if each.body["note"] == note), None)
        if told is None and len(similar) < DISTINCT:
            similar.append(told := _Told(self._body(about, type, reason, note, action, now), 1, now, now))
            self._enqueue(told)
            about_it = {"kind": about.kind, "namespace": about.namespace, "resource": about.name, "reason": reason}
            _log.log(logging.INFO if type == "Normal" else logging.WARNING, "%s", note, extra=about_it)
            return
        told = told or similar[-1]
        told.count, told.last = told.count + 1, now
        if now - told.written >= QUIET:
            told.written = now
            self._enqueue(told)

    async def run(self) -> NoReturn:
        """Write recorded Events until canceled."""
        while True:
            told = await self._waiting.get()
            try:
                await self._write(told)
            except ApiError as error:
                _DROPPED.inc()
                _log.log(_gravity(error), "an event could not be written: %s", error)
            finally:
                self._waiting.task_done()

    async def flush(self, timeout: timedelta) -> None:
        """Wait up to `timeout` for all recorded Events to be written. `run` must be running."""
        try:
            async with asyncio.timeout(timeout.total_seconds()):
                await self._waiting.join()
        except TimeoutError:
            _DROPPED.inc(self._waiting.qsize())

    async def _write(self, told: _Told) -> None:
        metadata = told.body["metadata"]
        series = {"count": told.count, "lastObservedTime": micro_time(told.last)}
        if told.created:
            # Events expire after an hour. In that case, create it again.
            with suppress(NotFound):
                await self._kube.patch(EVENTS, metadata["name"], metadata["namespace"], {"series": series})
                return
        body = {**told.body, "series": series} if told.count > 1 else told.body
        # Set first, because the response may be lost. If the create failed, the next patch detects it.
        told.created = True
        await self._kube.create(EVENTS, body, metadata["namespace"])

    def _similar(self, series: Series, now: datetime) -> list[_Told]:
        """Return the recent Events with this key. The list is cached, so the caller may append to it."""
        similar = [each for each in self._told.get(series, ()) if now - each.last <= SERIES_LIMIT]
        self._told[series] = similar
        self._told.move_to_end(series)
        if len(self._told) > _REMEMBERED:
            self._told.popitem(last=False)
        return similar

    def _enqueue(self, told: _Told) -> None:
        try:
            self._waiting.put_nowait(told)
        except asyncio.QueueFull:
            _DROPPED.inc()

    def _body(self, about: Object, type: Type, reason: str, note: str, action: str, now: datetime) -> Mapping[str, Any]:  # noqa: A002
        return {
            "apiVersion": EVENTS.api_version,
            "kind": EVENTS.kind,
            # Events about cluster-scoped objects go in the `default` namespace.
            "metadata": {"name": f"{about.name[:200]}.{uuid4().hex[:16]}", "namespace": about.namespace or "default"},
            "eventTime": micro_time(now),
            "type": type,
            "reason": reason,
            "action": action,
            "note": note,
            "regarding": {
                "apiVersion": about.raw["apiVersion"],
                "kind": about.kind,
                "namespace": about.namespace,
                "name": about.name,
                "uid": about.uid,
                "resourceVersion": about.resource_version,
            },
            "reportingController": self._controller,
            "reportingInstance": self._instance,
        }


def _gravity(error: ApiError) -> int:
    """Return the log level for a failed write. A terminating namespace is expected to reject Events."""
    causes = error.details.get("causes") or ()
    ending = any(each.get("reason") == "NamespaceTerminating" for each in causes)
    return logging.DEBUG if ending else logging.WARNING
