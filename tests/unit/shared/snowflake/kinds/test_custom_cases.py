"""Golden cases of the custom kinds, which manage no Snowflake object.

SQLStatement: `rows` is the result of the observe query, and `effect` is its result while the execute statement is the
last one that ran. `last` holds the fields that differed in a previously applied spec. `deleted` and `confirmed` are the
user's actions since then. `sends` lists the statements expected from that point, and `stops` is the reason if the
reconcile is blocked.

FieldExport: `status` is the status of the source. `writes` is the exported string, or `refused` is the expected error.
"""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml

from freehold.snowflake.kinds.custom import field_export
from freehold.snowflake.kinds.custom.field_export import FIELD_EXPORT, FieldExportSpec
from tests.harness.fakes.sql_statement import SqlStatementEnv


def _cases(kind: str) -> pytest.MarkDecorator:
    cases = yaml.load((Path(__file__).parent / f"cases/custom/{kind}.yaml").read_text(), yaml.CSafeLoader)
    return pytest.mark.parametrize("case", cases, ids=lambda case: case["case"])


@_cases("sqlstatement")
async def test_sql_statements_match_golden_cases(case: dict[str, Any]) -> None:
    spec = case["spec"]
    env = SqlStatementEnv(**spec | case.get("last", {}))
    ran = env.snowflake.ran
    env.snowflake.query_rows = lambda: tuple(case.get("effect" if ran[-1:] == [spec["execute"]] else "rows", ()))
    if "last" in case:
        await env.settle()
        annotations = env.confirmation(spec["execute"])
        env.edit(annotations if case.get("confirmed") else None, **spec)
    if case.get("deleted"):
        env.delete()
    before = len(ran)
    await env.settle()
    assert ran[before:] == case["sends"]
    assert env.is_deleted() if case.get("deleted") else env.condition()[1] == case.get("stops", "Available")


@_cases("fieldexport")
def test_field_exports_match_golden_cases(case: dict[str, Any]) -> None:
    spec = FieldExportSpec.model_validate(case["spec"])
    errors = FIELD_EXPORT.validate(spec)
    if "refused" in case:
        assert case["refused"] in errors[0]
        return
    value = field_export.value_at(case["status"], field_export.parse_status_path(spec.from_.path))
    assert (errors, None if value is None else field_export.serialize_value(value)) == ((), case["writes"])
