"""The shared invariants report what they must, and nothing else."""

from __future__ import annotations

from collections.abc import Collection

import pytest

from freehold_devstack.snowflake.catalog.model import StatementForm
from freehold_devstack.snowflake.engine.journal import OK, JournalEntry
from tests.reliability.invariants import Grant, Parts, leftover_grants, unpermitted_drops

SCHEMA, TABLE = ("D", "S"), ("D", "S", "T")
SINGLE, ALL, FUTURE = Grant("SELECT", TABLE), Grant("SELECT", SCHEMA, "all"), Grant("SELECT", SCHEMA, "future")


@pytest.mark.parametrize(
    ("form", "deleted", "forced", "count"),
    [
        pytest.param(StatementForm("DROP", "TABLE", TABLE), [], [], 1, id="no permission"),
        pytest.param(StatementForm("CREATE", "TABLE", TABLE, "OR REPLACE"), [], [], 1, id="replaced"),
        pytest.param(StatementForm("DROP", "TABLE", TABLE), [TABLE], [], 0, id="Delete"),
        pytest.param(StatementForm("DROP", "SCHEMA", SCHEMA), [SCHEMA], [], 1, id="Delete on the parent"),
        pytest.param(StatementForm("DROP", "SCHEMA", SCHEMA), [], [SCHEMA], 0, id="forced parent"),
        pytest.param(StatementForm("DROP", "SCHEMA", SCHEMA), [], [TABLE], 1, id="forced child"),
        pytest.param(StatementForm("DROP", "VIEW", ("D", "S", "V")), [], [], 0, id="no data"),
    ],
)
def test_drop_of_data_needs_permission(
    form: StatementForm, deleted: list[Parts], forced: list[Parts], count: int
) -> None:
    entry = JournalEntry(1, "statement", 0, "A", 1, "U", "R", "", "", "", str(form), form, OK)
    assert len(unpermitted_drops([entry], existing=[SCHEMA, TABLE], deleted=deleted, forced=forced)) == count


@pytest.mark.parametrize(
    ("held", "kept", "removed", "is_left"),
    [
        pytest.param(SINGLE, [], [SINGLE], True, id="removed"),
        pytest.param(SINGLE, [ALL], [SINGLE], False, id="covered by all"),
        pytest.param(SINGLE, [FUTURE], [SINGLE], True, id="not covered by future"),
        pytest.param(SINGLE, [], [FUTURE], True, id="given by a removed future grant"),
        pytest.param(SINGLE, [FUTURE], [], False, id="given by a declared future grant"),
        pytest.param(SINGLE, [], [FUTURE, ALL], True, id="given by future with all"),
        pytest.param(FUTURE, [ALL], [FUTURE], True, id="future grant itself"),
    ],
)
def test_grant_needs_a_resource_that_covers_it(
    held: Grant, kept: Collection[Grant], removed: Collection[Grant], is_left: bool
) -> None:
    assert bool(leftover_grants([held], kept=kept, removed=removed)) is is_left
