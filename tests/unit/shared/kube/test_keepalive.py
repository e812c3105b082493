"""The kernel detects a connection that is dropped silently."""

from __future__ import annotations

import asyncio
import socket
import sys

import pytest

from freehold.kube.client import KubeClient
from freehold.kube.errors import Unavailable
from freehold.kube.objects import SECRETS
from tests.harness.fakes.scripted_api import Script, secret, watch_response

IP_MINTTL = 21
"""Linux socket option that drops packets with a lower time to live."""


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux has IP_MINTTL and TCP_USER_TIMEOUT")
@pytest.mark.slow
async def test_disconnected_watch_fails_while_idle_watch_stays_open(
    kube: KubeClient, script: Script, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("freehold.kube.transport.TCP_TIMEOUT_SECONDS", 2)
    idle, disconnected = (kube.watch(SECRETS, resource_version="1", idle_timeout=3600) for _ in range(2))
    for watch in idle, disconnected:
        script.then(watch_response(("ADDED", secret("a", "2")), hold=True))
        await anext(watch)
    script.requests[-1].get_extra_info("socket").setsockopt(socket.IPPROTO_IP, IP_MINTTL, 255)
    waiting = asyncio.ensure_future(anext(idle))
    with pytest.raises(Unavailable):
        await asyncio.wait_for(anext(disconnected), 60)
    assert not waiting.done()
    waiting.cancel()
