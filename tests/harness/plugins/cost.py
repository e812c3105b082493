"""A report of the tests that cost much CPU time and have no marker for it. It never fails a run."""

from __future__ import annotations

import os
from collections.abc import Generator

import pytest

LIMIT_SECONDS = 1.0
"""CPU time of one case, with its fixtures and the child processes that it waits for."""

_PROPERTY = "unmarked CPU seconds"

_STARTED = pytest.StashKey[float]()


def _cpu_seconds() -> float:
    times = os.times()
    return times.user + times.system + times.children_user + times.children_system


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_protocol(item: pytest.Item) -> None:
    item.stash[_STARTED] = _cpu_seconds()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """Put the cost into the test's last report, which a worker sends to the main process."""
    report = yield
    if report.when == "teardown" and not any(each.name in ("slow", "smoke") for each in item.iter_markers()):
        seconds = _cpu_seconds() - item.stash[_STARTED]
        if seconds > LIMIT_SECONDS:
            report.user_properties.append((_PROPERTY, seconds))
    return report


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    costs: dict[str, float] = {}
    for report in terminalreporter.stats.get("", ()):  # successful setups and teardowns
        if seconds := dict(report.user_properties).get(_PROPERTY):
            costs[report.nodeid] = seconds
    if not costs:
        return
    terminalreporter.section(f"unmarked tests above {LIMIT_SECONDS:g} CPU second", yellow=True)
    for nodeid, seconds in sorted(costs.items(), key=lambda each: -each[1]):
        terminalreporter.line(f"{seconds:6.1f} s  {nodeid}")
    terminalreporter.line("Make them cheaper, or add @pytest.mark.slow. On a slow machine, this list is longer.")
