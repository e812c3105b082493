"""Pull requests that add or remove `inherited` on an entry of a RoleAccess."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.harness.clients.gate import Gate, Manifest, Verdict
from tests.unit.cli.library.planner.review.test_later_access import schemas, tables

pytestmark = pytest.mark.slow

SETUP = [
    "ALTER ACCOUNT SET FEATURE_RBAC_INHERITED_GRANTS = 'ENABLED'",
    "CREATE ROLE A",
    "CREATE USER JO",
    "GRANT ROLE A TO USER JO",
    "CREATE TABLE SALES.PUBLIC.T (N INT)",
    "CREATE TABLE SALES.PUBLIC.U (N INT)",
    "CREATE SCHEMA SALES.EMPTY",
]


def check(folder: Path, before: Manifest, after: Manifest) -> Verdict:
    return Gate(folder, [before], setup=SETUP).check([after])


def messages(verdict: Verdict, risk: str) -> list[str]:
    return [line["message"] for line in verdict.json["access"] if line["class"] == risk]


@pytest.mark.parametrize("name", ["SALES.*", "SALES.PUBLIC"])
def test_removing_the_field_changes_no_access(tmp_path: Path, name: str) -> None:
    verdict = check(tmp_path, schemas(name, "Write", inherited=True), schemas(name, "Write"))
    assert messages(verdict, "loses-access") == []
    assert messages(verdict, "gains-access") == []
    assert verdict.json["unknown"] == []


@pytest.mark.parametrize(
    "narrower",
    [schemas("SALES.*"), schemas("SALES.PUBLIC", "Write"), schemas("SALES.*", "Write", **{"except": ["SALES.EMPTY"]})],
    ids=["lower level", "one schema", "exception"],
)
def test_removing_the_field_from_a_narrowed_entry_is_a_loss(tmp_path: Path, narrower: Manifest) -> None:
    verdict = check(tmp_path, schemas("SALES.*", "Write", inherited=True), narrower)
    assert any("writes SALES: all present and future tables" in text for text in messages(verdict, "loses-access"))


def test_removing_the_field_from_a_widened_entry_is_a_gain(tmp_path: Path) -> None:
    verdict = check(tmp_path, schemas("SALES.PUBLIC", inherited=True), schemas("SALES.*"))
    assert verdict.is_stopped, verdict
    assert any("SALES.EMPTY" in text for text in messages(verdict, "gains-access"))


def test_adding_the_field_is_only_a_gain(tmp_path: Path) -> None:
    verdict = check(tmp_path, schemas("SALES.*"), schemas("SALES.*", inherited=True))
    types = "dynamic tables, external tables, iceberg tables, materialized views, tables and views"
    assert f"reads SALES: all present and future {types}" in messages(verdict, "gains-access")
    assert messages(verdict, "loses-access") == []


def test_pattern_outside_the_inherited_schema_needs_approval(tmp_path: Path) -> None:
    verdict = check(tmp_path, schemas("SALES.PUBLIC", inherited=True), tables("SALES.*.PAY*"))
    assert "may give access later" in str(verdict.json["unknown"])
