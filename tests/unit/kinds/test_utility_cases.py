"""Golden cases of the kinds that stand for no object.

Of a SQLStatement: `rows` is what its observe shows, `effect` what that shows while its execute is the last to have run;
`last` the fields in which a spec was another that was applied before; `deleted` and `forceNew` what the user has done
since; `sends` the statements from then on, and `stops` the reason where it stops.

Of a FieldExport: the `status` of its source with the text that it `writes`, or how it is `refused`.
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
async def test_statements_are_as_recorded(case: dict[str, Any]) -> None:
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
def test_exports_are_as_recorded(case: dict[str, Any]) -> None:
    spec = FieldExportSpec.model_validate(case["spec"])
    faults = FIELD_EXPORT.validate(spec)
    if "refused" in case:
        assert case["refused"] in faults[0]
        return
    value = exports.value_at(case["status"], exports.parse_status_path(spec.from_.path))
    assert (faults, None if value is None else exports.serialize_value(value)) == ((), case["writes"])
