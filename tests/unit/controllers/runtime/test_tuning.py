"""Tests for the resource limits and the memory allocator of a controller."""

from __future__ import annotations

import asyncio
import ctypes
import subprocess
import sys
from types import SimpleNamespace

import pytest

from freehold_controllers.runtime import manager

PROGRAM = """
import resource, socket
from freehold_controllers.runtime.manager import tune_interpreter
resource.setrlimit(resource.RLIMIT_NOFILE, (64, 512))
tune_interpreter()
watches = [socket.socket() for _ in range(400)]
"""


@pytest.mark.slow
def test_open_file_limit_is_raised() -> None:
    subprocess.run([sys.executable, "-c", PROGRAM], check=True)


async def test_free_memory_is_released_repeatedly(monkeypatch: pytest.MonkeyPatch) -> None:
    calls = asyncio.Queue[ctypes.c_size_t]()
    monkeypatch.setattr(manager, "_MEMORY_RELEASE_INTERVAL_SECONDS", 0)
    monkeypatch.setattr(ctypes, "CDLL", lambda _: SimpleNamespace(malloc_trim=calls.put_nowait))
    releasing = asyncio.create_task(manager._release_free_memory())
    assert [(await calls.get()).value for _ in range(2)] == [0, 0]
    releasing.cancel()
