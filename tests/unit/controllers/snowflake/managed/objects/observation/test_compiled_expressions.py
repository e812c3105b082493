"""Column defaults and virtual columns, which Snowflake shows in a compiled form."""

from __future__ import annotations

from typing import Any

import pytest

from freehold.kube.objects import Key
from freehold.snowflake.sql.expressions import may_expand_to, outline
from tests.harness.fakes.estate import Estate

pytestmark = pytest.mark.slow

X = {"databaseName": "D", "schemaName": "PUBLIC", "name": "X"}
ADOPT = {"managementPolicies": {"adoptionPolicy": "adopt"}}
TOMORROW = "DATEADD(day, 1, CURRENT_DATE())"
COMPILED_TOMORROW = "DATE_ADDDAYSTODATE(1, CURRENT_DATE())"


@pytest.fixture
def estate() -> Estate:
    """An account that also compiles an expression in a way that Freehold does not know."""
    estate = Estate(["CREATE ROLE R", "GRANT CREATE DATABASE, RESOLVE ALL ON ACCOUNT TO ROLE R"])
    estate.sql("CREATE DATABASE D", "R")
    estate.rewrite_rows = lambda _text, rows: [
        {**row, "default": COMPILED_TOMORROW} if row.get("default") == TOMORROW else row for row in rows
    ]
    return estate


def columns(default: str) -> dict[str, Any]:
    return {"columns": [{"name": "A", "type": "TIMESTAMP_NTZ", "default": default}]}


async def problems(estate: Estate, key: Key) -> str:
    """Check the table again, and return the messages about drift and errors."""
    metadata = estate.stored(key)["metadata"]
    metadata["annotations"] = {
        **metadata.get("annotations", {}),
        "freehold.dev/reconcile-now": metadata["resourceVersion"],
    }
    assert await estate.reconcile(key) == []
    conditions = estate.stored(key)["status"]["conditions"]
    drift = [each["message"] for each in conditions if (each["type"], each["status"]) == ("DriftDetected", "True")]
    return estate.sync_error(key) + "".join(drift)


@pytest.mark.parametrize("default", ["SYSDATE()", "getdate()", "current_timestamp()::timestamp_ntz", TOMORROW])
async def test_created_table_has_no_drift(estate: Estate, default: str) -> None:
    key = estate.apply("Table", "x", {**X, **columns(default)})
    await estate.reconcile(key)
    assert await problems(estate, key) == ""
    assert [reason for reason, _ in estate.events if "Drift" in reason] == []


@pytest.mark.parametrize(
    ("actual", "declared", "is_drift"),
    [
        ("SYSDATE()", "sysdate()", False),
        ("CURRENT_TIMESTAMP()::TIMESTAMP_NTZ", "CURRENT_TIMESTAMP::DATETIME", False),
        ("SYSDATE()", "CURRENT_TIMESTAMP()", True),
        (TOMORROW, "CURRENT_DATE()", True),
    ],
)
async def test_adopted_table_is_compared(estate: Estate, actual: str, declared: str, *, is_drift: bool) -> None:
    estate.sql(f"CREATE TABLE D.PUBLIC.X (A TIMESTAMP_NTZ DEFAULT {actual})", "R")
    key = estate.apply("Table", "x", {**X, **ADOPT, **columns(declared)})
    assert await estate.reconcile(key) == []
    assert ("columns[A].default" in await problems(estate, key)) == is_drift


async def test_edited_default_waits_for_a_recreation(estate: Estate) -> None:
    key = estate.apply("Table", "x", {**X, **columns("SYSDATE()")})
    await estate.reconcile(key)
    assert await estate.reconcile(estate.edit(key, **columns(TOMORROW))) == []
    assert (await problems(estate, key)).startswith("ImmutableField")
    assert TOMORROW in (await estate.reconcile(estate.confirm(key)))[-1]
    assert await problems(estate, key) == ""


@pytest.mark.parametrize(
    ("declared", "shown", "is_same"),
    [
        ("a + 1", "(CAST(A AS NUMBER(38,0))) + 1", True),
        ("V:city::string", "TO_CHAR(GET_PATH(V, 'city'))", True),
        ("A::DATE", "CAST(A AS TIME(9))", False),
        ("A + 1", "A + 2", False),
        ("(A + B) * ABS(C)", "(((A) + B) * (ABS(C)))", True),
        ("(A + B) * 1.5", "(CAST(A + B AS FLOAT)) * (1.5)", True),
        ("(A / B)::INT", "CAST(A / B AS NUMBER(38,0))", True),
        ("IFF(A > 1, B, C) AND D", "IFF((A > 1), B, C) AND (D)", True),
        ("(A + B) * C", "A + B * C", False),
        ("A + B * C", "(A + B) * C", False),
        ("A + B * C", "CAST(A + B AS FLOAT) * C", False),
        ("A - (B - C)", "A - B - C", False),
        ("ABS(A + B)", "ABS(A) + B", False),
        ("(A / B)::INT", "A / CAST(B AS NUMBER(38,0))", False),
        ("NOT A AND B", "NOT (A AND B)", False),
        ("UPPER(A)", "LOWER(A)", False),
        ("UPPER(A)", "UPPER(CONCAT(A, B))", False),
    ],
)
def test_compiled_form_of_a_virtual_column(declared: str, shown: str, *, is_same: bool) -> None:
    assert (outline(declared).is_shown_as(outline(shown)) or may_expand_to(declared, shown)) == is_same
