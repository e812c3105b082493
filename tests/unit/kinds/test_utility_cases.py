"""Golden cases of the custom kinds, which manage no Snowflake object.

SQLStatement: `rows` is the result of the observe query, and `effect` is its result while the execute statement is the
last one that ran. `last` holds the fields that differed in a previously applied spec. `deleted` and `forceNew` are the
user's actions since then. `sends` lists the statements expected from that point, and `stops` is the reason if the
reconcile is blocked.

FieldExport: `status` is the status of the source. `writes` is the exported string, or `refused` is the expected error.
"""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml

from freehold import exports
from freehold.kinds.utility.fieldexport import FIELD_EXPORT, FieldExportSpec
from freehold.kinds.utility.sqlstatement import SQLStatementSpec, execute_hash
from freehold.recreation import FORCE_NEW_ANNOTATION
from tests.unit.reconciler.test_sql_statements import Place


def _cases(kind: str) -> pytest.MarkDecorator:
    found = yaml.load((Path(__file__).parent / f"cases/utility/{kind}.yaml").read_text(), yaml.CSafeLoader)
    return pytest.mark.parametrize("case", found, ids=lambda case: case["case"])


@_cases("sqlstatement")
async def test_sql_statements_match_golden_cases(case: dict[str, Any]) -> None:
    spec = case["spec"]
    place = Place(**spec | case.get("last", {}))
    ran = place.snowflake.ran
    place.snowflake.shown = lambda: tuple(case.get("effect" if ran[-1:] == [spec["execute"]] else "rows", ()))
    if "last" in case:
        await place.settle()
        order = {FORCE_NEW_ANNOTATION: execute_hash(SQLStatementSpec.model_validate(spec))}
        place.edit(order if case.get("forceNew") else None, **spec)
    if case.get("deleted"):
        place.delete()
    before = len(ran)
    await place.settle()
    assert ran[before:] == case["sends"]
    assert place.gone() if case.get("deleted") else place.condition()[1] == case.get("stops", "Available")


@_cases("fieldexport")
def test_field_exports_match_golden_cases(case: dict[str, Any]) -> None:
    spec = FieldExportSpec.model_validate(case["spec"])
    faults = FIELD_EXPORT.validate(spec)
    if "refused" in case:
        assert case["refused"] in faults[0]
        return
    value = exports.value_at(case["status"], exports.parse_status_path(spec.from_.path))
    assert (faults, None if value is None else exports.serialize_value(value)) == ((), case["writes"])
