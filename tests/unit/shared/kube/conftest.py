"""Fixtures: a scripted API server and its client."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator

import pytest

from freehold.kube.client import KubeClient
from tests.harness.fakes.scripted_api import Script, client_for


@pytest.fixture
def script() -> Script:
    return Script()


@pytest.fixture
async def kube(script: Script) -> AsyncIterator[KubeClient]:
    async with client_for(script.handle) as kube:
        yield kube


@pytest.fixture
def skipped_delays(monkeypatch: pytest.MonkeyPatch) -> list[float]:
    """Skip retry delays, and return the list of requested delays in seconds."""
    delays: list[float] = []
    sleep = asyncio.sleep

    async def record(delay: float) -> None:
        if delay:
            delays.append(delay)
        await sleep(0)

    monkeypatch.setattr("freehold.kube.transport.asyncio.sleep", record)
    return delays
