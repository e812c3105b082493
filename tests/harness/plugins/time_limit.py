"""Closes two gaps of pytest-timeout, whose alarm fails a test that hangs. pyproject.toml sets the limit."""

from __future__ import annotations

import signal
from collections.abc import Generator

import pytest
from pytest_timeout import Settings

REPEAT_SECONDS = 60
"""Time from one alarm to the next, unless the limit is shorter. The teardown of a test that hung has this long."""


@pytest.hookimpl(wrapper=True)
def pytest_timeout_set_timer(settings: Settings) -> Generator[None, object, object]:
    """Repeat the alarm until the test ends.

    The alarm raises an exception in the code that is running. If that is a background task, asyncio ends only the task,
    and the test would wait on.
    """
    result = yield
    if settings.method == "signal":
        signal.setitimer(signal.ITIMER_REAL, settings.timeout, min(settings.timeout, REPEAT_SECONDS))
    return result


@pytest.hookimpl(wrapper=True)
def pytest_exception_interact() -> Generator[None, None, None]:
    """Keep the alarm after a failure, where pytest-timeout cancels it. A server that hangs also hangs the teardown."""
    handler = signal.getsignal(signal.SIGALRM)
    remaining, interval = signal.getitimer(signal.ITIMER_REAL)
    yield
    signal.signal(signal.SIGALRM, handler)
    signal.setitimer(signal.ITIMER_REAL, remaining, interval)
