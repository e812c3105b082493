"""Tests that a policy or tag is applied to whatever has the name of its object."""

from __future__ import annotations

from typing import Any

import pytest

from tests.harness.fakes.grants.spellings import AccessEstate

IN_SCHEMA = {"databaseName": "D", "schemaName": "S"}
TABLE = {**IN_SCHEMA, "name": "T", "columns": [{"name": "N", "type": "VARCHAR"}]}
REPLACE_TABLE = "CREATE OR REPLACE TABLE D.S.T (N VARCHAR)"
TABLE_REF = {"tableRef": {"name": "t"}}
ON_TABLE: dict[str, dict[str, Any]] = {
    "MaskingPolicyApplication": {"policyName": "D.P.MASK", "columnName": "N", **TABLE_REF},
    "RowAccessPolicyApplication": {"policyName": "D.P.FILTER", "columns": ["N"], **TABLE_REF},
}


@pytest.fixture
def rig(rig: AccessEstate) -> AccessEstate:
    rig.warehouse = "W"
    rig.run("CREATE MASKING POLICY D.P.MASK AS (V VARCHAR) RETURNS VARCHAR -> '*'", "CREATE TAG D.P.PII")
    rig.run("CREATE ROW ACCESS POLICY D.P.FILTER AS (V VARCHAR) RETURNS BOOLEAN -> FALSE")
    return rig


@pytest.mark.parametrize("kind", ON_TABLE)
async def test_protection_is_applied_to_the_table_that_replaced_the_referenced_one(
    rig: AccessEstate, kind: str
) -> None:
    table, key = await rig.create("Table", "t", TABLE), rig.apply(kind, "x", ON_TABLE[kind])
    (statement,) = await rig.settle()
    rig.run(REPLACE_TABLE)
    assert await rig.settle() == [statement]
    assert (rig.not_ready_reason(table), rig.not_ready_reason(key)) == ("Replaced", "")
