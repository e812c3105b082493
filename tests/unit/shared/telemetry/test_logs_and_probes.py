"""Tests of the log formats and of the probe and metrics endpoints."""

from __future__ import annotations

import io
import json
import logging
from collections.abc import Iterator

import aiohttp
import pytest

from freehold.kube.client import KubeClient
from freehold.kube.probes import Endpoints, serve_health
from freehold.telemetry import logs
from freehold_devstack.base.ports import free_ports


@pytest.fixture
def root_logger() -> Iterator[logging.Logger]:
    logger = logging.getLogger()
    handlers, level = logger.handlers[:], logger.level
    yield logger
    logger.handlers[:] = handlers
    logger.setLevel(level)


def log_output(log_format: logs.Format) -> str:
    stream = io.StringIO()
    logs.configure("info", log_format, stream)
    log = logging.getLogger("test")
    with logs.with_fields(kind="Database", resource="d"):
        log.debug("not kept")
        log.info("done in %d s", 3, extra={"rows": 2})
    log.info("about nothing")
    return stream.getvalue()


@pytest.mark.usefixtures("root_logger")
def test_json_records_include_context() -> None:
    first, second = [json.loads(line) for line in log_output(logs.Format.JSON).splitlines()]
    assert first.pop("time").endswith("Z")
    assert first == {
        "level": "info",
        "logger": "test",
        "message": "done in 3 s",
        "kind": "Database",
        "resource": "d",
        "rows": 2,
    }
    assert "kind" not in second


@pytest.mark.usefixtures("root_logger")
def test_text_records_include_context() -> None:
    first, second = log_output(logs.Format.TEXT).splitlines()
    assert first.endswith(" INFO    test: done in 3 s rows=2 kind=Database resource=d")
    assert second.endswith(" test: about nothing")


async def test_probes_report_problems_and_metrics_are_served() -> None:
    problems = {"ready": "not listed yet: secrets"}
    (port,) = free_ports(1)
    async with (
        serve_health(
            KubeClient.from_environment(), Endpoints(port), alive=lambda: None, ready=lambda: problems.get("ready")
        ),
        aiohttp.ClientSession(f"http://127.0.0.1:{port}") as session,
    ):

        async def get(path: str) -> tuple[int, str]:
            async with session.get(path) as response:
                return response.status, await response.text()

        assert await get("/healthz") == (200, "ok\n")
        assert await get("/readyz") == (503, "not listed yet: secrets\n")
        problems.clear()
        assert await get("/readyz") == (200, "ok\n")
        status, text = await get("/metrics")
        assert (status, "freehold_kubernetes_requests_total" in text) == (200, True)
