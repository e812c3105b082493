"""The short crash test. It crashes only around statements that change the account."""

from __future__ import annotations

import pytest

from tests.reliability.chaos.request_log import CrashPoint
from tests.reliability.chaos.scenario import CrashScenario, all_scenarios
from tests.reliability.chaos.shard import ScenarioRunner

_SCENARIOS = frozenset(
    {
        "Warehouse create plain",
        "Warehouse create replaced",
        "Schema update plain",
        "AccountRole delete plain",
        "Warehouse delete replaced",
        "Warehouse delete limited-role",
        "Warehouse recreate plain",
        "User create plain",
        "GrantPrivilegesToAccountRole update plain",
        "TagAssociation update plain",
        "TagAssociation delete replaced",
        "Warehouse rename plain",
        "User orphan plain",
        "Warehouse marked-create plain",
        "Warehouse marked-delete plain",
        "Contents delete-all copy-grants",
    }
)


def _is_write_statement(_scenario: CrashScenario, crash: CrashPoint) -> bool:
    return crash.request.statement and crash.request.writes


@pytest.mark.crash
async def test_crash_around_write_statement_recovers_to_baseline_state() -> None:
    runner = ScenarioRunner(
        [each for each in all_scenarios() if str(each) in _SCENARIOS], _is_write_statement, lambda *_: None
    )
    await runner.run(lanes=2)
    assert len(runner.results) == len(_SCENARIOS)
    violations = [
        f"{result.scenario}: {crash}\n{message}" for result in runner.results for crash, message in result.violations
    ]
    assert not violations, "\n\n".join(violations)
    assert all(result.runs for result in runner.results)
