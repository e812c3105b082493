"""Events are limited in size and number, and failures to write them do not affect the caller."""

from __future__ import annotations

import asyncio
import json
import logging
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from freehold.kube.client import KubeClient
from freehold.kube.events import MAX_DISTINCT_NOTES, MAX_NOTE_BYTES, SERIES_TIMEOUT, EventRecorder
from freehold.kube.objects import Object
from tests.harness.fakes.clock import ManualClock
from tests.harness.fakes.scripted_api import Script, disconnect, error_response, reply

RESOURCE = Object(
    {
        "apiVersion": "g.dev/v1",
        "kind": "Thing",
        "metadata": {"name": "t", "namespace": "n", "uid": "u", "resourceVersion": "5"},
    }
)


START = datetime(2030, 1, 1, tzinfo=UTC)


@asynccontextmanager
async def recording(kube: KubeClient, clock: ManualClock[datetime]) -> AsyncIterator[EventRecorder]:
    recorder = EventRecorder(kube, "freehold-test", "pod-1", clock=clock)
    task = asyncio.create_task(recorder.run())
    try:
        yield recorder
        await recorder.flush(timedelta(seconds=10))
    finally:
        task.cancel()


async def bodies(script: Script) -> list[dict[str, Any]]:
    return [json.loads(await each.text()) for each in script.requests]


async def test_event_includes_reporter_reason_and_object(kube: KubeClient, script: Script) -> None:
    script.then(reply({}, 201))
    async with recording(kube, ManualClock(START)) as recorder:
        recorder.record(RESOURCE, "Normal", "Created", "made it")
    [body] = await bodies(script)
    assert script.requests[0].path == "/apis/events.k8s.io/v1/namespaces/n/events"
    assert (body["reason"], body["type"], body["note"], body["action"]) == ("Created", "Normal", "made it", "Reconcile")
    assert (body["reportingController"], body["reportingInstance"]) == ("freehold-test", "pod-1")
    assert body["regarding"]["uid"] == "u"
    assert body["eventTime"] == "2030-01-01T00:00:00.000000Z"


async def test_event_for_cluster_scoped_object_uses_default_namespace(kube: KubeClient, script: Script) -> None:
    script.then(reply({}, 201))
    async with recording(kube, ManualClock(START)) as recorder:
        recorder.record(Object({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "x"}}), "Normal", "Seen", "")
    assert script.requests[0].path == "/apis/events.k8s.io/v1/namespaces/default/events"


async def test_repeated_event_updates_series_periodically(kube: KubeClient, script: Script) -> None:
    clock = ManualClock(START)
    script.then(reply({}, 201), reply({}))
    async with recording(kube, clock) as recorder:
        for _ in range(11):
            recorder.record(RESOURCE, "Warning", "Failed", "no such role")
            clock.now += timedelta(seconds=13)
    assert script.verbs == ["POST", "PATCH"]
    series = (await bodies(script))[1]["series"]
    assert series == {"count": 11, "lastObservedTime": "2030-01-01T00:02:10.000000Z"}


async def test_many_long_errors_produce_few_truncated_events(kube: KubeClient, script: Script) -> None:
    script.then(*[reply({}, 201)] * 100)
    async with recording(kube, ManualClock(START)) as recorder:
        for attempt in range(100):
            recorder.record(RESOURCE, "Warning", "Failed", f"SQL compilation error {'x' * 5000} (query {attempt:04})")
    written = await bodies(script)
    assert len(written) == MAX_DISTINCT_NOTES
    assert all(len(each["note"].encode()) <= MAX_NOTE_BYTES for each in written)
    assert written[0]["note"].startswith("SQL compilation error")
    assert written[0]["note"].endswith("(query 0000)")


async def test_repeat_after_quiet_period_creates_new_event(kube: KubeClient, script: Script) -> None:
    clock = ManualClock(START)
    script.then(*[reply({}, 201)] * 2)
    async with recording(kube, clock) as recorder:
        recorder.record(RESOURCE, "Warning", "Failed", "no")
        clock.now += timedelta(minutes=10)
        recorder.record(RESOURCE, "Warning", "Failed", "no")
    assert script.verbs == ["POST", "POST"]


async def test_expired_event_is_recreated_with_its_series(kube: KubeClient, script: Script) -> None:
    clock = ManualClock(START)
    script.then(reply({}, 201), error_response(404, "NotFound"), reply({}, 201))
    async with recording(kube, clock) as recorder:
        recorder.record(RESOURCE, "Warning", "Failed", "no")
        clock.now += timedelta(minutes=3)
        recorder.record(RESOURCE, "Warning", "Failed", "no")
    assert script.verbs == ["POST", "PATCH", "POST"]
    assert (await bodies(script))[2]["series"]["count"] == 2


async def test_event_with_lost_response_is_patched_on_repeat(kube: KubeClient, script: Script) -> None:
    clock = ManualClock(START)
    script.then(disconnect, reply({}))
    async with recording(kube, clock) as recorder:
        recorder.record(RESOURCE, "Warning", "Failed", "no")
        clock.now += timedelta(minutes=3)
        recorder.record(RESOURCE, "Warning", "Failed", "no")
    assert script.verbs == ["POST", "PATCH"]


async def test_rejected_events_are_dropped(kube: KubeClient, script: Script) -> None:
    script.then(error_response(403, "Forbidden"), reply({}, 201))
    async with recording(kube, ManualClock(START)) as recorder:
        recorder.record(RESOURCE, "Warning", "Failed", "no")
        recorder.record(RESOURCE, "Normal", "Created", "yes")
    assert script.verbs == ["POST", "POST"]


async def test_event_is_logged_once_with_resource_context(
    kube: KubeClient, script: Script, caplog: pytest.LogCaptureFixture
) -> None:
    for _ in range(2):
        script.then(reply({}, 201))
    clock = ManualClock(START)
    with caplog.at_level(logging.INFO, "freehold.kube.events"):
        async with recording(kube, clock) as recorder:
            for _ in range(3):
                recorder.record(RESOURCE, "Normal", "Created", "made it")
            recorder.record(RESOURCE, "Warning", "Lost", "where is it?")
    logged = [(each.levelname, each.getMessage()) for each in caplog.records]
    assert logged == [("INFO", "made it"), ("WARNING", "where is it?")]
    context = {"kind": "Thing", "namespace": "n", "resource": "t", "reason": "Created"}
    assert context.items() <= vars(caplog.records[0]).items()


@pytest.mark.parametrize(("cause", "levels"), [("NamespaceTerminating", []), ("Other", ["WARNING"])])
async def test_event_rejected_by_terminating_namespace_logs_no_warning(
    kube: KubeClient, script: Script, caplog: pytest.LogCaptureFixture, cause: str, levels: list[str]
) -> None:
    status = {"kind": "Status", "reason": "Forbidden", "message": "no", "details": {"causes": [{"reason": cause}]}}
    script.then(reply(status, 403))
    with caplog.at_level(logging.INFO, "freehold.kube.events"):
        async with recording(kube, ManualClock(START)) as recorder:
            recorder.record(RESOURCE, "Normal", "Created", "made it")
    assert [each.levelname for each in caplog.records][1:] == levels


async def test_ended_series_are_discarded(kube: KubeClient) -> None:
    clock = ManualClock(START)
    recorder = EventRecorder(kube, "freehold-test", "pod-1", clock=clock)
    for reason in ("Created", "Updated", "Deleted"):
        recorder.record(RESOURCE, "Normal", reason, "")
        clock.now += SERIES_TIMEOUT
    assert [reason for _, _, reason in recorder._recent] == ["Updated", "Deleted"]
