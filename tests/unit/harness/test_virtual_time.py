"""Unit tests run in virtual time, which advances only while the event loop waits for a timer."""

from __future__ import annotations

import asyncio
import socket
import threading

import pytest

from freehold.base.clock import monotonic, uptime, utc_now
from tests.harness.fakes.clock import START_TIME


async def test_sleep_advances_every_clock() -> None:
    clocks = (monotonic, uptime, asyncio.get_running_loop().time)
    before = [each() for each in clocks]
    await asyncio.sleep(86_400)
    assert [each() for each in clocks] == pytest.approx([each + 86_400 for each in before], abs=0.001)
    assert (utc_now() - START_TIME).days == 1


def test_time_continues_in_the_next_event_loop() -> None:
    before = monotonic()
    for _ in range(2):
        asyncio.run(asyncio.sleep(3600))
    assert monotonic() - before == pytest.approx(7200)


def test_no_two_reads_are_equal() -> None:
    assert monotonic() < monotonic()


async def test_work_in_an_executor_takes_no_time() -> None:
    async with asyncio.timeout(0.001):
        assert not await asyncio.to_thread(threading.Event().wait, 0.02)


async def test_data_in_transit_arrives_before_the_timeout() -> None:
    ours, theirs = socket.socketpair()
    with ours, theirs:
        ours.setblocking(False)
        sender = threading.Timer(0.02, theirs.send, [b"x"])
        sender.start()
        async with asyncio.timeout(3600):
            assert await asyncio.get_running_loop().sock_recv(ours, 1) == b"x"
        sender.join()
