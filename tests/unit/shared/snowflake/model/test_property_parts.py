"""Self-checks of `Property` and its parts."""

from __future__ import annotations

from collections.abc import Callable

import pytest

from freehold.api.common import Reference
from freehold.api.model import Model
from freehold.snowflake.model.fields import prop, ref
from freehold.snowflake.model.property import IgnoredError, Items, Property, ReferenceTarget, Reset, spec_fields


class Misdirected(Model):
    warehouse_ref: Reference | None = ref("Warehouse", resolves_to="warehouse")


@pytest.mark.parametrize(
    ("declare", "message"),
    [
        (lambda: ref("Task", resolves_to="task", qualified=True, same_schema=True), "at most one of qualified"),
        (lambda: Property(reference=ReferenceTarget(kinds=("Task",))), "needs resolves_to"),
        (lambda: spec_fields(Misdirected), r"Misdirected.warehouse_ref resolves to unknown fields: \['warehouse'\]"),
        (Items, "exactly one of model and members"),
        (lambda: Items(model=str, members={"A": Property()}), "exactly one of model and members"),
        (lambda: Items(model=Misdirected), "needs a `name` field"),
        (lambda: Property(items=Items(model=str)), "needs a diff function"),
        (lambda: prop("A", ignored_error=IgnoredError(1)), "needs separate_statement"),
        (lambda: prop("A", reset=Reset(ignored_error=IgnoredError(1))), "needs separate_statement"),
    ],
)
def test_inconsistent_declaration_is_rejected(declare: Callable[[], object], message: str) -> None:
    with pytest.raises(ValueError, match=message):
        declare()
