"""What the interpreter is told for a process that lives long and keeps many connections open."""

from __future__ import annotations

import gc
import resource
from asyncio.sslproto import SSLProtocol
from contextlib import suppress


def tune() -> None:
    """To be called once, after the imports."""
    # What was imported stays: each full collection would stop all work to go through it.
    gc.freeze()
    # Each kind and each worker has a connection, and each of these a buffer of 256 KiB; a TLS record has 16 at most.
    SSLProtocol.max_size = 32 * 1024
    # So has each Secret in use. Container runtimes may allow 1,024 files until the process asks for more.
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    with suppress(ValueError, OSError):  # macOS tells of no limit, and refuses to set none
        resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
