"""Tests of the columns of an imported dynamic table."""

from __future__ import annotations

import pytest

from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.kinds.tables.dynamic_table import DYNAMIC_TABLE
from freehold.snowflake.model.observation import Observation


@pytest.mark.parametrize(
    ("query", "is_kept"),
    [
        ('select a, "b" from t', False),
        ('WITH w AS (SELECT x, y FROM t) SELECT DISTINCT w.a, f(x, y) AS "b" FROM w, u', False),
        ("SELECT a, b FROM t", True),
        ('SELECT "b", a FROM t', True),
        ('SELECT x + a, "b" FROM t', True),
        ("SELECT * FROM t", True),
        ("(SELECT x, y FROM t)", True),
    ],
)
def test_columns_are_kept_unless_the_query_shows_the_same_names(query: str, is_kept: bool) -> None:
    observation = Observation({"text": f"CREATE DYNAMIC TABLE D.S.X lag = '1 minute' AS {query}"})
    values = {"name": "X", "query": query, "columns": [{"name": "A"}, {"name": "b"}]}
    imported = {**values, **DYNAMIC_TABLE.imports.adjust(observation, values)}
    assert imported["columns"] == (values["columns"] if is_kept else None)


@pytest.mark.parametrize(("code", "written"), [("USER_SUSPENDED", True), ("UPSTREAM_SUSPENDED_DUE_TO_ERRORS", None)])
def test_suspension_after_failures_is_not_declared(code: str, written: bool | None) -> None:
    observed = Observation({}, details={"state": ({"scheduling_state": f'{{"reason_code": "{code}"}}'},)})
    values = {"query": "SELECT A FROM T", "suspended": True}
    assert {**values, **KINDS["DynamicTable"].imports.adjust(observed, values)}["suspended"] is written
