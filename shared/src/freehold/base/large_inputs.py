"""Work on large inputs. One event loop serves all tenants, so no spec or query result may occupy it for long."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import TypeVar

import orjson

T = TypeVar("T")

MAX_SMALL_KIB = 100
"""Size as JSON, above which an input is large."""

# More threads would finish no sooner, and each would take the interpreter lock from the event loop.
_THREAD = ThreadPoolExecutor(max_workers=1, thread_name_prefix="large-inputs")


def is_large(value: object, kib: int | None = None) -> bool:
    """Return True if a value is larger than `kib`, or `MAX_SMALL_KIB` by default.

    The value may contain JSON values, dataclasses and models.
    """
    try:
        return len(orjson.dumps(value, default=_measurable)) > (MAX_SMALL_KIB if kib is None else kib) * 1024
    except orjson.JSONEncodeError:
        # It is nested too deeply to measure.
        return True


def _measurable(value: object) -> object:
    if not hasattr(value, "__dict__"):
        return str(value)
    # The keys count, because the work on a long list of short values is as large as its JSON.
    return {name: each for name, each in vars(value).items() if each}


async def without_blocking(compute: Callable[[], T], *inputs: object) -> T:
    """Return the result of a pure function. It runs in a thread if its inputs together are large.

    The event loop continues only while the thread runs Python code, so no single built-in call may take long.
    """
    if not is_large(inputs):
        return compute()
    return await asyncio.get_running_loop().run_in_executor(_THREAD, compute)
