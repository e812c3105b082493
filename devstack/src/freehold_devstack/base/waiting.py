"""Waits that last as long as an instance makes progress, so that they also succeed on a slow machine.

Progress is a log message that a component or pod has not written before. Words with a digit, such as times, counters
and IDs, are ignored. Polling, Lease renewals, retries and crash loops therefore are no progress: they log nothing,
or repeat a message.
"""

import math
import re
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from freehold_devstack.base.errors import StartError
from freehold_devstack.base.processes import wait_until

STALL_SECONDS = 300.0
"""A wait fails after this long without progress. The logs are read ten times in this period."""

LOG_PATTERNS = ("logs/*.log", "node*/*.log", "node*/logs/*/*/*.log")
"""The logs in an instance's folder: of its components, of the programs on its nodes, and of their pods."""


def wait_with_progress(
    instance: Path, condition: Callable[[], bool], description: str, remedy: Callable[[], str] | None = None
) -> None:
    """Poll until a condition holds.

    Args:
        instance: The instance's folder.
        description: Completes "waiting for ...", as in "the API server to be ready".
        remedy: Returns a hint for the error message. Called only on failure.

    Raises:
        StartError: The instance made no progress for `STALL_SECONDS`.
    """
    seen: set[tuple[Path, str]] = set()
    read_at = progress_at = time.monotonic()

    def check() -> bool:
        nonlocal read_at, progress_at
        now = time.monotonic()
        if condition():
            return True
        if now - read_at < STALL_SECONDS / 10:
            return False
        read_at = now
        if new := set(_messages(instance)) - seen:
            seen.update(new)
            progress_at = now
        elif now - progress_at >= STALL_SECONDS:
            cause = f"no progress for {STALL_SECONDS:.0f} s while waiting for {description}"
            raise StartError(cause, remedy() if remedy else f"see the logs in {instance / 'logs'}")
        return False

    wait_until(check, math.inf, description)


def _messages(instance: Path) -> Iterator[tuple[Path, str]]:
    """Yield the log and the words without digits of each logged line."""
    for log in (path for pattern in LOG_PATTERNS for path in instance.glob(pattern)):
        try:
            text = log.read_text(errors="replace")
        except FileNotFoundError:  # the pod was deleted
            continue
        for line in text.splitlines():
            yield log, " ".join(word for word in re.findall(r"[\w-]+", line) if not re.search(r"\d", word))
