"""Tests for the text of the Event that reports corrected drift."""

from __future__ import annotations

from typing import Any

import pytest

from tests.harness.fakes.emulated_account import OUR_ROLE
from tests.harness.fakes.reconciler_rig import ReconcilerRig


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
    rig = ReconcilerRig(["CREATE ROLE R", "GRANT CREATE DATABASE ON ACCOUNT TO ROLE R"])
    rig.sql("CREATE DATABASE D", OUR_ROLE)
    key = rig.apply(kind, "x", {"databaseName": "D", "schemaName": "PUBLIC", "name": "X", **spec})
    await rig.reconcile(key)
    rig.sql(drift, OUR_ROLE)
    rig.stored(key)["metadata"]["annotations"] = {"freehold.dev/reconcile-now": "1"}
    await rig.reconcile(key)
    assert rig.events[-1] == ("DriftCorrected", note)
