"""Tests that alerts and dashboards evaluate correctly in promtool."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.harness.chart.monitoring import CASES, PANELS, RULES
from tests.harness.processes.promtool import ALERTS, evaluate, promtool


@pytest.mark.root
def test_prometheus_accepts_alerts_and_panel_queries(tmp_path: Path) -> None:
    rules = [{"record": f"panel{number}", "expr": query} for number, query in enumerate(PANELS.values())]
    (tmp_path / "panels.yaml").write_text(yaml.safe_dump({"groups": [{"name": "panels", "rules": rules}]}))
    promtool("check", "rules", "--lint-fatal", ALERTS, tmp_path / "panels.yaml")


@pytest.mark.root
@pytest.mark.parametrize("alert", sorted({rule["alert"] for rule in RULES}))
def test_alert_fires_once_across_replicas_and_not_when_healthy(alert: str, tmp_path: Path) -> None:
    case: dict[str, Any] = CASES["alerts"][alert]
    firing = f'count(ALERTS{{alertname="{alert}", alertstate="firing", namespace="freehold-system"}})'
    every_alert = 'count(ALERTS{alertstate="firing"})'
    evaluate(tmp_path, (case["fires"], {firing: 1, every_alert: 1}), (case["quiet"], {firing: None}))


@pytest.mark.root
@pytest.mark.parametrize("alert", CASES["causes"])
def test_one_cause_fires_one_alert(alert: str, tmp_path: Path) -> None:
    firing = f'count(ALERTS{{alertname="{alert}", alertstate="firing"}})'
    evaluate(tmp_path, (CASES["causes"][alert], {firing: 1, "count(ALERTS)": 1}))


@pytest.mark.root
def test_change_that_may_protect_less_fires_the_critical_alert_once(tmp_path: Path) -> None:
    not_ready = {'freehold_blocked_resources{reason="ChangedExternally"}': "1+0x180"}
    # Alone, it is a resource that is paused or has another error.
    changed = {'freehold_resources_changed_externally{kind="User"}': "1+0x180"}
    expected: dict[str, float | None] = {
        'count(ALERTS{alertname="FreeholdProtectionUnverified", alertstate="firing"})': 1,
        'count(ALERTS{alertname="FreeholdLockoutKept"})': None,
    }
    evaluate(tmp_path, (not_ready, expected), (changed, expected), (not_ready | changed, expected))


@pytest.mark.root
def test_grant_to_a_share_or_service_user_and_a_role_by_hand_each_fire(tmp_path: Path) -> None:
    series = (
        'freehold_undeclared_privileges{kind="Share"}',
        'freehold_undeclared_privileges{kind="User"}',
        'freehold_undeclared_roles{kind="AccountRole"}',
    )
    expected: dict[str, float | None] = {'count(ALERTS{alertname="FreeholdUndeclaredAccess", alertstate="firing"})': 1}
    evaluate(tmp_path, *(({name: "1+0x180"}, expected) for name in series))


@pytest.mark.root
def test_each_component_fires_its_own_alert_when_it_is_down(tmp_path: Path) -> None:
    components = ("webhook", "account", "schema", "postgres")
    firing = 'count(ALERTS{{alertname="FreeholdDown", alertstate="firing", container="{}"}})'
    cases: list[tuple[dict[str, str], dict[str, float | None]]] = [
        (
            {f'up{{container="{each}"}}': "1x150 stale" if each == down else "1x180" for each in components},
            {firing.format(each): 1 if each == down else None for each in components},
        )
        for down in components
    ]
    evaluate(tmp_path, *cases)


@pytest.mark.root
def test_panels_count_resources_once_across_replicas_and_show_no_data_without_series(tmp_path: Path) -> None:
    expected_values = {f"sum({PANELS[title]})": value for title, value in CASES["panels"]["shown"].items()}
    evaluate(tmp_path, (CASES["panels"]["series"], expected_values), ({}, dict.fromkeys(expected_values)))
