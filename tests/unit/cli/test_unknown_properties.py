"""The commands and the controller on an account in which every SHOW and DESCRIBE has something new."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from pathlib import Path

import pytest

from freehold.api.annotations import RECONCILE_NOW
from freehold.kube.objects import Object
from freehold.snowflake.model.observation import Row
from freehold_cli.library.planner.review.summary import Review
from freehold_cli.library.status.state import state_of
from tests.harness.fakes.grants.granted_account import run_cli
from tests.harness.fakes.grants.used_account import EDITIONS
from tests.unit.cli.commands.importing.account.test_preflight import statements_of
from tests.unit.cli.commands.importing.test_used_account import import_specs, installed, run_import

pytestmark = pytest.mark.slow

NAMES = ["invented_column", "invented_row"]


def with_unknown_properties(statement: str, rows: Sequence[Row]) -> Sequence[Row]:
    """Add a column to a SHOW, and a property to a DESCRIBE."""
    if statement.startswith("SHOW"):
        return [{**row, "invented_column": "GOLD"} for row in rows]
    if not (statement.startswith("DESCRIBE") and rows):
        return rows
    if rows[0].keys().isdisjoint({"property", "value"}):
        return [{**row, "invented_row": "GOLD"} for row in rows]
    cells = {"name": "INVENTED_ROW", "property": "INVENTED_ROW", "value": "GOLD", "property_value": "GOLD"}
    return [*rows, {column: cells.get(column, "") for column in rows[0]}]


def test_import_writes_the_same_specs_with_one_note_for_each_property(tmp_path: Path) -> None:
    estate = installed(EDITIONS[-1], ci_job=False)
    specs = import_specs(estate, tmp_path / "before", "--kind=all")
    estate.rewrite_rows = with_unknown_properties
    output = run_import(estate, "--kind=all", f"--out={tmp_path / 'summary'}").output
    assert [output.count(name) for name in NAMES] == [1, 1], output
    assert import_specs(estate, tmp_path / "after", "--kind=all") == specs


def test_resources_stay_ready_and_the_plan_has_one_warning_for_each_property(tmp_path: Path) -> None:
    estate = installed(EDITIONS[-1], ci_job=False)
    specs = import_specs(estate, tmp_path, "--kind=all")
    for key, spec in specs.items():
        estate.apply(key.kind, key.name, spec)
    asyncio.run(estate.settle())
    estate.rewrite_rows = with_unknown_properties

    for key in specs:
        estate.stored(key)["metadata"].setdefault("annotations", {})[RECONCILE_NOW] = "1"
    assert (asyncio.run(estate.settle()), estate.errors) == ([], {})
    assert [key for key in specs if state_of(Object(estate.stored(key))).symptoms] == []

    plan = asyncio.run(estate.whole_plan(specs))
    assert (Review(plan).headline, Review(plan, verbose=True).shown) == ("no changes", [])
    assert [[name for name in NAMES if name in warning] for warning in plan.warnings] == [[name] for name in NAMES]


def test_report_is_complete_and_has_one_note(tmp_path: Path) -> None:
    estate = installed(EDITIONS[-1], ci_job=False)
    for statement in statements_of(run_cli(estate, "role-script", "--report", "--user=U").stdout):
        estate.sql(statement)
    estate.role = "FREEHOLD_REPORT"
    arguments = ("report", "--output=json", f"--out={tmp_path / 'report.json'}")
    before = run_cli(estate, *arguments, has_cluster=False)
    estate.rewrite_rows = with_unknown_properties
    after = run_cli(estate, *arguments, has_cluster=False)
    (note,) = set(after.output.splitlines()) ^ set(before.output.splitlines())
    assert (after.exit_code, "invented_column" in note) == (0, True)
