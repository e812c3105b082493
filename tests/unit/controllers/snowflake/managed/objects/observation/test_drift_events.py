"""Tests for the text of the Events that report drift."""

from __future__ import annotations

from typing import Any

import pytest

from tests.harness.fakes.emulated_account import OUR_ROLE
from tests.harness.fakes.reconciler_rig import ReconcilerRig


async def event_after(kind: str, spec: dict[str, Any], drift: str) -> tuple[str, str]:
    """Create D.PUBLIC.X, change it with the statement `drift`, and return the last Event of a deep check."""
    rig = ReconcilerRig(["CREATE ROLE R", "GRANT CREATE DATABASE ON ACCOUNT TO ROLE R"])
    rig.sql("CREATE DATABASE D", OUR_ROLE)
    key = rig.apply(kind, "x", {"databaseName": "D", "schemaName": "PUBLIC", "name": "X", **spec})
    await rig.reconcile(key)
    rig.sql(drift, OUR_ROLE)
    rig.stored(key)["metadata"]["annotations"] = {"freehold.dev/reconcile-now": "1"}
    await rig.reconcile(key)
    return rig.events[-1]


@pytest.mark.parametrize(
    ("kind", "spec", "drift", "note"),
    [
        (
            "MaskingPolicy",
            {"signature": [{"name": "V", "type": "VARCHAR"}], "body": "iff(V::int >= 1, -- note\n  V, 'a  b')"},
            "ALTER MASKING POLICY D.PUBLIC.X SET BODY -> lower(V)",
            """body was "lower(V)", is now "iff(V::int >= 1, V, 'a  b')\"""",
        ),
        (
            "Table",
            {"columns": [{"name": "A", "type": "DATE"}], "clusterBy": ["year(A)", "A"]},
            "ALTER TABLE D.PUBLIC.X CLUSTER BY (MONTH(A))",
            'clusterBy was "MONTH(A)", is now "year(A), A"',
        ),
    ],
)
async def test_sql_is_shown_as_written(kind: str, spec: dict[str, Any], drift: str, note: str) -> None:
    spec = {**spec, "managementPolicies": {"driftPolicy": "correct"}}
    assert await event_after(kind, spec, drift) == ("DriftCorrected", note)


async def test_restored_key_is_reported_as_missing() -> None:
    spec = {"columns": [{"name": "A", "type": "INT"}], "constraints": [{"type": "PrimaryKey", "columns": ["A"]}]}
    event = await event_after("Table", spec, "ALTER TABLE D.PUBLIC.X DROP PRIMARY KEY")
    assert event == ("DriftCorrected", 'constraints.PrimaryKey ("A") was missing and was added again')


async def test_dropped_default_is_not_explained_by_its_spelling() -> None:
    spec = {"columns": [{"name": "A", "type": "INT", "default": "1"}]}
    reason, note = await event_after("Table", spec, "ALTER TABLE D.PUBLIC.X ALTER COLUMN A DROP DEFAULT")
    assert reason == "DriftDetected"
    assert note.endswith("remove it from the spec, or add a new column with the default")


async def test_drift_of_an_agent_names_the_entries_that_differ() -> None:
    spec = {"specification": "instructions: {response: Be brief., system: Be kind.}"}
    changed = '{"instructions": {"response": "Be long.", "system": "Be kind."}}'
    _, note = await event_after(
        "CortexAgent", spec, f"ALTER AGENT D.PUBLIC.X MODIFY LIVE VERSION SET SPECIFICATION = '{changed}'"
    )
    assert '{"instructions.response":"Be long."}' in note
    assert '{"instructions.response":"Be brief."}' in note


async def test_drift_of_a_long_text_shows_the_part_that_differs() -> None:
    start = "SELECT " + "".join(f"{number} AS C{number}, " for number in range(300))
    spec = {"statement": f"{start}'declared' AS Z"}
    _, note = await event_after("View", spec, f"CREATE OR ALTER VIEW D.PUBLIC.X AS {start}'changed' AS Z")
    assert "C299, 'changed' AS Z" in note
    assert "C299, 'declared' AS Z" in note


async def test_drift_of_a_masked_field_shows_no_value() -> None:
    _, note = await event_after(
        "Task", {"sqlStatement": "SELECT 'one'"}, "ALTER TASK D.PUBLIC.X MODIFY AS SELECT 'two'"
    )
    assert "sqlStatement" in note
    assert not any(text in note for text in ("one", "two", "***"))
