"""Tests that alerts and dashboards match the exported metrics and evaluate correctly in promtool."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
import yaml

from freehold.kube.sharding import SHARD_COUNT
from release.generate.dashboards import DASHBOARDS, NON_FAILURE_REASONS
from tests.harness.paths import ROOT
from tests.harness.processes.promtool import ALERTS, evaluate, promtool

RULES = [rule for group in yaml.safe_load(ALERTS.read_text())["groups"] for rule in group["rules"]]
CASES = yaml.safe_load(Path(__file__).with_name("monitoring_cases.yaml").read_text())
PANELS = {
    panel.title: panel.query.replace("$namespace", "freehold").replace("$__rate_interval", "5m")
    for rows in DASHBOARDS.values()
    for row in rows
    for panel in row
}
TARGET_LABELS = {"namespace", "pod", "container"}
"""Labels that the Prometheus operator adds to every scraped series."""


def test_queries_use_only_registered_metrics_and_labels() -> None:
    # `make lint` keeps this page in sync with the metric registries of the four processes.
    rows = re.findall(
        r"^\| `(\w+)` \| (\w+) \|([^|]*)\|", (ROOT / "docs/reference/metrics.md").read_text(), re.MULTILINE
    )
    registered = {"process_cpu_seconds_total": TARGET_LABELS, "process_resident_memory_bytes": TARGET_LABELS}
    for name, type_, label_cell in rows:
        labels = TARGET_LABELS.union(re.findall(r"\w+", label_cell))
        registered |= {f"{name}_bucket": labels | {"le"}} if type_ == "histogram" else {name: labels}
    for query in (*(rule["expr"] for rule in RULES), *PANELS.values()):
        selectors = re.findall(r"(\w+)\{([^}]*)\}", query)
        for name, matchers in selectors:
            assert set(re.findall(r"(\w+)[=!]", matchers)) <= registered[name], query
        grouped = {label for each in re.findall(r"by \(([^)]*)\)", query) for label in each.split(", ")}
        assert grouped <= registered[selectors[0][0]], query


@pytest.mark.root
def test_prometheus_accepts_alerts_and_panel_queries(tmp_path: Path) -> None:
    rules = [{"record": f"panel{number}", "expr": query} for number, query in enumerate(PANELS.values())]
    (tmp_path / "panels.yaml").write_text(yaml.safe_dump({"groups": [{"name": "panels", "rules": rules}]}))
    promtool("check", "rules", "--lint-fatal", ALERTS, tmp_path / "panels.yaml")


def test_every_alert_has_series_that_fire_it_and_series_that_do_not() -> None:
    cases = {alert: {name for name, series in case.items() if series} for alert, case in CASES["alerts"].items()}
    assert cases == {rule["alert"]: {"fires", "quiet"} for rule in RULES}


@pytest.mark.root
@pytest.mark.parametrize("alert", sorted({rule["alert"] for rule in RULES}))
def test_alert_fires_once_across_replicas_and_not_when_healthy(alert: str, tmp_path: Path) -> None:
    case: dict[str, Any] = CASES["alerts"][alert]
    firing = f'count(ALERTS{{alertname="{alert}", alertstate="firing", namespace="freehold"}})'
    evaluate(tmp_path, (case["fires"], {firing: 1}), (case["quiet"], {firing: None}))


@pytest.mark.root
def test_each_component_fires_its_own_alert_when_it_is_down(tmp_path: Path) -> None:
    healthy: dict[str, str] = CASES["alerts"]["FreeholdDown"]["quiet"]
    components = [rule["labels"]["container"] for rule in RULES if rule["alert"] == "FreeholdDown"]
    firing = 'count(ALERTS{{alertname="FreeholdDown", alertstate="firing", container="{}"}})'
    cases: list[tuple[dict[str, str], dict[str, float | None]]] = [
        (
            {name: values for name, values in healthy.items() if f'container="{down}"' not in name},
            {firing.format(each): 1 if each == down else None for each in components},
        )
        for down in components
    ]
    evaluate(tmp_path, *cases)


@pytest.mark.root
def test_panels_count_resources_once_across_replicas_and_show_no_data_without_series(tmp_path: Path) -> None:
    expected_values = {PANELS[title]: value for title, value in CASES["panels"]["shown"].items()}
    evaluate(tmp_path, (CASES["panels"]["series"], expected_values), ({}, dict.fromkeys(expected_values)))


def test_monitoring_guide_lists_every_alert() -> None:
    guide = (ROOT / "docs/operations/monitoring.md").read_text()
    assert set(re.findall(r"^\| `(Freehold\w+)` \|", guide, re.MULTILINE)) == {rule["alert"] for rule in RULES}


def test_alerts_exclude_intentional_not_ready_reasons() -> None:
    [excluded] = re.findall(r'reason!~"([^"]+)"', ALERTS.read_text())
    assert set(excluded.split("|")) == NON_FAILURE_REASONS


def test_unowned_shard_alert_uses_shard_count() -> None:
    [rule] = (each for each in RULES if each["alert"] == "FreeholdShardsUnassigned")
    assert rule["expr"].endswith(f"< {SHARD_COUNT}")
