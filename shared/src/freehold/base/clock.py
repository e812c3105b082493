"""The system's clocks. No other module reads them, so a test can replace all of them in one place."""

from __future__ import annotations

import time
from datetime import UTC, datetime


def monotonic() -> float:
    """Return seconds since an arbitrary start, on the same clock as the event loop's timers."""
    return time.monotonic()


def uptime() -> float:
    """Return seconds since an arbitrary start. Unlike `monotonic`, it includes the time that the machine slept."""
    # macOS has no CLOCK_BOOTTIME, and its CLOCK_MONOTONIC includes that time.
    return time.clock_gettime(getattr(time, "CLOCK_BOOTTIME", time.CLOCK_MONOTONIC))


def unix_time() -> float:
    """Return the seconds since 1970 on the wall clock."""
    return time.time()


def utc_now() -> datetime:
    """Return the time on the wall clock, in UTC."""
    return datetime.fromtimestamp(unix_time(), UTC)
