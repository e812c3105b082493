"""Asynchronous polling with a timeout."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable

SECONDS = 120.0
"""Default timeout, long enough for a busy machine."""

_LOOK_AGAIN = 0.1


class TimedOut(Exception):
    """A condition did not become true in time."""


async def eventually(
    condition: Callable[[], Awaitable[bool]], seconds: float, what: str, *, every: float = _LOOK_AGAIN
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
        raise TimedOut(f"waited {seconds:g} s in vain for {what}") from None


async def until(holds: Callable[[], object], what: str) -> None:
    """Poll a synchronous condition until it is true, for at most `TIMEOUT_SECONDS`."""

    async def condition() -> bool:
        return bool(holds())

    await eventually(condition, SECONDS, what, every=3 * _LOOK_AGAIN)
