"""Spec validation errors and their field paths."""

from __future__ import annotations

from typing import Any

import pytest

from freehold.snowflake.model.kind import Kind
from freehold.snowflake.planner.validation import validate_spec
from tests.harness.fakes.stub_kinds import FUNCTION, GRANT, TASK

NAME_FIELDS = {"databaseName": "D", "schemaName": "S", "name": "X"}


def spec_errors(kind: Kind, spec: dict[str, Any]) -> tuple[str, ...]:
    return validate_spec(kind, kind.spec.model_validate(spec))


@pytest.mark.parametrize(
    ("kind", "spec"),
    [
        (TASK, NAME_FIELDS),
        (TASK, {**NAME_FIELDS, "schedule": "USING CRON 0 9 * * MON Europe/Berlin", "after": ["A.B.C"]}),
        (FUNCTION, {**NAME_FIELDS, "arguments": [{"name": "N", "type": "NUMBER(10, 2)"}]}),
        (GRANT, {"privileges": ["SELECT"], "schemaRef": {"name": "s"}, "every": "ALL", "roleName": "R"}),
    ],
)
def test_valid_spec_has_no_errors(kind: Kind, spec: dict[str, Any]) -> None:
    assert spec_errors(kind, spec) == ()


def test_every_error_is_reported_with_field_path() -> None:
    arguments = [{"name": "A", "type": "INT"}, {"name": "B", "type": "CLOB"}, {"name": "C", "type": "("}]
    second, third = spec_errors(FUNCTION, {**NAME_FIELDS, "arguments": arguments})
    assert second.startswith("spec.arguments[1].type: Snowflake does not support CLOB")
    assert third.startswith("spec.arguments[2].type: invalid data type")


def test_cross_field_error_is_reported() -> None:
    (error,) = spec_errors(GRANT, {"privileges": ["USAGE", "SELECT"], "schemaRef": {"name": "s"}, "roleName": "R"})
    assert error.startswith("spec.privileges[1]: SELECT cannot be granted on SCHEMA")
