"""Expressions of a table that need no permission to run code."""

from __future__ import annotations

import pytest

from freehold.snowflake.sql.expressions import reads_only_its_row


@pytest.mark.parametrize(
    "text",
    [
        "0", "1.5", "'a.b.f(x)'", "CURRENT_TIMESTAMP()", "date_trunc('day', ts)", "(VALUE:a.b::VARCHAR(10))",
        "A IN (1, 2) AND NOT (B > 0)", "EQUALITY(A)",
    ],
)  # fmt: skip
def test_built_in_functions_of_the_own_row_are_accepted(text: str) -> None:
    assert reads_only_its_row(text)


@pytest.mark.parametrize(
    "text",
    [
        "D.S.F(1)", "F(1)", '"f"(1)', "D.S.UPPER(A)", "D . S . /* */ UPPER (A)", "D.S.SEQ.NEXTVAL", 'SEQ."NEXTVAL"',
        "(SELECT 1)", "IDENTIFIER('D.S.F')(1)", "GET_PRESIGNED_URL('@D.S.X', 'f')", "SYSTEM$GET_TAG('T', 'D', 'X')",
        "M!UPPER(A)", "FORMAT_NAME = D.S.F", "'unclosed",
    ],
)  # fmt: skip
def test_anything_that_can_name_an_object_is_code(text: str) -> None:
    assert not reads_only_its_row(text)
