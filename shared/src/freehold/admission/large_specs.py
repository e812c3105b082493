"""Specs that are too large to check at once. One event loop serves all tenants, so no spec may occupy it for long.

The webhook leaves the costly checks of such a spec to the reconciler, which runs them in a thread.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import TypeVar

import orjson

from freehold.kube.objects import Object

T = TypeVar("T")

MAX_SMALL_SPEC_KIB = 100
"""Size of a spec as JSON, above which it is large."""

DEFERRED = (
    f"the spec is larger than {MAX_SMALL_SPEC_KIB} KiB, or was before this change, so only its permissions and "
    "ownership were checked. The controller checks its values; see the Ready condition, or run `freehold plan`"
)

# More threads would finish no sooner, and each would take the interpreter lock from the event loop.
_THREAD = ThreadPoolExecutor(max_workers=1, thread_name_prefix="large-specs")


def is_large(resource: Object) -> bool:
    """Return True if the spec of a resource is large."""
    try:
        return len(orjson.dumps(resource.spec)) > MAX_SMALL_SPEC_KIB * 1024
    except orjson.JSONEncodeError:
        # It is nested too deeply to measure.
        return True


async def without_blocking(resource: Object, check: Callable[[], T]) -> T:
    """Return the result of a pure function that checks a resource. It runs in a thread if the spec is large."""
    if not is_large(resource):
        return check()
    return await asyncio.get_running_loop().run_in_executor(_THREAD, check)
