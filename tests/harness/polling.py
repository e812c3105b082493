"""Asynchronous polling with a timeout."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable

TIMEOUT_SECONDS = 120.0
"""Default timeout, long enough for a busy machine."""

_POLL_SECONDS = 0.1


class WaitTimeout(Exception):
    """A condition did not become true in time."""


async def eventually(
    condition: Callable[[], Awaitable[bool]], seconds: float, description: str, *, every: float = _POLL_SECONDS
) -> None:
    """Poll an asynchronous condition until it is true.

    Args:
        seconds: The timeout.
        description: Names the condition in the error message.
        every: Seconds between polls.

    Raises:
        WaitTimeout: The timeout expired.
    """
    try:
        async with asyncio.timeout(seconds):
            while not await condition():  # noqa: ASYNC110  # other processes cannot set an asyncio.Event
                await asyncio.sleep(every)
    except TimeoutError:
        raise WaitTimeout(f"timed out after {seconds:g} s waiting for {description}") from None


async def until(predicate: Callable[[], object], description: str) -> None:
    """Poll a synchronous condition until it is true, for at most `TIMEOUT_SECONDS`."""

    async def condition() -> bool:
        return bool(predicate())

    await eventually(condition, TIMEOUT_SECONDS, description, every=3 * _POLL_SECONDS)
