"""Tests that a test which hangs fails, and that the following tests still run."""

from __future__ import annotations

import pytest

from tests.harness.paths import ROOT

EXAMPLES = """
import asyncio
import threading

import pytest

def test_waits_forever():
    threading.Event().wait()

def test_waits_for_task_that_spins():
    async def spin():
        while True:
            pass

    async def main():
        task = asyncio.create_task(spin())
        await asyncio.Event().wait()

    asyncio.run(main())

@pytest.fixture
def server_that_never_stops():
    yield
    threading.Event().wait()

def test_fails_before_teardown(server_that_never_stops):
    assert False

@pytest.mark.timeout(60)
def test_passes(): ...
"""


def test_each_test_has_time_limit(pytestconfig: pytest.Config) -> None:
    assert float(pytestconfig.getini("timeout")) > 0


@pytest.mark.slow
def test_hang_in_test_task_or_teardown_fails(pytester: pytest.Pytester, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PYTHONPATH", str(ROOT))
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    pytester.makepyfile(EXAMPLES)
    plugins = ("-p", "pytest_timeout", "-p", "tests.harness.plugins.time_limit")
    result = pytester.runpytest_subprocess(*plugins, "--timeout=2", "--tb=line", timeout=120)
    result.assert_outcomes(failed=3, errors=1, passed=1)
