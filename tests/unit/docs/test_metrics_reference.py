"""Tests for the metrics reference page. `make lint` checks that the page is up to date."""

from __future__ import annotations

import re

import pytest

from tests.harness.paths import ROOT

PAGE = ROOT / "docs/reference/metrics.md"


@pytest.fixture(scope="module")
def rows() -> dict[str, list[str]]:
    """Map each metric name to the other cells of its table row."""
    cells = (re.split(r" *\| *", line)[1:-1] for line in PAGE.read_text().splitlines() if line.startswith("| `"))
    return {name.strip("`"): rest for name, *rest in cells}


def test_rows_list_type_labels_and_processes(rows: dict[str, list[str]]) -> None:
    assert rows["freehold_admission_requests_total"][0] == "counter"
    assert rows["freehold_admission_requests_total"][1] == "`kind`, `operation`, `verdict`, `reason`"
    assert rows["freehold_admission_requests_total"][3] == "webhook"
    assert rows["freehold_reconcile_duration_seconds"][::3] == ["histogram", "account, postgres, schema"]
    assert rows["freehold_kubernetes_requests_total"][3] == "all"


def test_table_is_well_formed(rows: dict[str, list[str]]) -> None:
    assert {len(row) for row in rows.values()} == {4}


def test_guides_mention_only_existing_metrics(rows: dict[str, list[str]]) -> None:
    guides = " ".join(path.read_text() for path in ROOT.glob("docs/**/*.md"))
    packages = {path.name for path in ROOT.glob("*/src/freehold_*")}
    mentioned = set(re.findall(r"`(freehold_\w+)`", guides)) - packages
    assert mentioned
    assert mentioned <= rows.keys()
