from __future__ import annotations

import gc
import resource
from asyncio.sslproto import SSLProtocol
from contextlib import suppress


def tune_interpreter() -> None:
    """Tune the interpreter for a long-lived process with many connections. Call once, after all imports."""
    # Imported objects are never freed. Without this, every full collection would pause to scan them.
    gc.freeze()
    # Each kind and worker has a connection with a 256 KiB buffer, but a TLS record is at most 16 KiB.
    SSLProtocol.max_size = 32 * 1024
    # Each Secret in use also needs a connection. Container runtimes may set a soft limit of 1,024 files.
    _, hard_limit = resource.getrlimit(resource.RLIMIT_NOFILE)
    with suppress(ValueError, OSError):  # macOS reports an unlimited hard limit but refuses to set it
        resource.setrlimit(resource.RLIMIT_NOFILE, (hard_limit, hard_limit))
