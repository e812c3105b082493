"""Concurrent execution of many small requests."""

from __future__ import annotations

import asyncio
import sys
from collections.abc import Awaitable, Callable, Iterator, Sequence
from contextlib import contextmanager
from typing import TypeVar

T = TypeVar("T")

MAX_CONCURRENT_REQUESTS = 16
"""Enough to use the default rate limit of an account when a statement takes a third of a second."""

_SWITCH_INTERVAL_SECONDS = 0.0005


@contextmanager
def frequent_thread_switches() -> Iterator[None]:
    """Within the context, let a thread wait only a tenth of the usual time for the interpreter lock of a busy one."""
    interval = sys.getswitchinterval()
    sys.setswitchinterval(_SWITCH_INTERVAL_SECONDS)
    try:
        yield
    finally:
        sys.setswitchinterval(interval)


async def run_concurrently(
    operations: Sequence[Callable[[], Awaitable[T]]],
    proceed: Callable[[], bool] = lambda: True,
    *,
    limit: int = MAX_CONCURRENT_REQUESTS,
) -> list[T]:
    """Run operations, up to `limit` at a time, and return their results in order.

    No further operation starts once `proceed` returns False or one has failed. The first failure is raised after the
    running operations have ended, because a canceled statement would have an unknown outcome.
    """
    if len(operations) == 1:
        return [await operations[0]()] if proceed() else []
    pending = iter(enumerate(operations))
    results: dict[int, T] = {}
    failures: dict[int, Exception] = {}

    async def work() -> None:
        for index, operation in pending:
            if failures or not proceed():
                return
            try:
                results[index] = await operation()
            except Exception as error:  # raised below
                failures[index] = error

    workers = [asyncio.create_task(work()) for _ in range(min(len(operations), limit))]
    try:
        await asyncio.gather(*workers)
    finally:
        for each in workers:
            each.cancel()
    if failures:
        raise failures[min(failures)]
    return [results[index] for index in sorted(results)]
