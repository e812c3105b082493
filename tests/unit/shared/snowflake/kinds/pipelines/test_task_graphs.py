"""Tasks: suspension of the graph around a change, resumption and validation."""

from __future__ import annotations

from typing import Any

import pytest

from freehold.snowflake.kinds.pipelines._task_graph import SUSPENSION
from freehold.snowflake.kinds.pipelines.task import TASK
from freehold.snowflake.model.observation import Observation, Row
from freehold.snowflake.model.property import Change, Target
from freehold.snowflake.planner import diff
from freehold.snowflake.planner.statements import build_alter
from freehold.snowflake.planner.validation import validate_spec

SPEC = {"databaseName": "D", "schemaName": "S", "name": "T", "sqlStatement": "SELECT 1"}
ROOT: Row = {"name": "R", "state": "started", "predecessors": "[]"}
CHILD: Row = {"name": "T", "state": "started", "predecessors": '["D.S.R"]'}
FINALIZER: Row = {
    "name": "T",
    "state": "started",
    "predecessors": "[]",
    "task_relations": '{"FinalizedRootTask":"D.S.R"}',
}


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ((ROOT, CHILD), ['ALTER TASK "D"."S"."R" SUSPEND', 'ALTER TASK "D"."S"."R" RESUME']),
        ((ROOT, FINALIZER), ['ALTER TASK "D"."S"."R" SUSPEND', 'ALTER TASK "D"."S"."R" RESUME']),
        (({**ROOT, "state": "suspended"}, CHILD), []),
        (({**ROOT, "name": "T"},), ['ALTER TASK "D"."S"."T" SUSPEND']),
        ((), []),
    ],
)
def test_running_root_is_suspended_while_task_in_its_graph_is_dropped(
    rows: tuple[Row, ...], expected: list[str]
) -> None:
    steps = SUSPENSION.around_drop(Target("TASK", ("D", "S", "T")), rows)
    assert [each.statement.text for each in steps] == expected
    assert [each.resumes is not None for each in steps] == [text.endswith("RESUME") for text in expected]


@pytest.mark.parametrize(
    ("reason", "suspend", "change"),
    [
        ("USER_SUSPENDED", False, Change.ALTER),
        ("SUSPENDED_DUE_TO_ERRORS", False, Change.CONFIRMED_DESTRUCTIVE),
        ("SUSPENDED_DUE_TO_ERRORS", True, None),
        ("SUSPENDED_DUE_TO_ERRORS", None, None),
    ],
)
def test_task_suspended_by_errors_is_resumed_only_on_request(
    reason: str, suspend: bool | None, change: Change | None
) -> None:
    spec = TASK.spec.model_validate({**SPEC, "suspend": suspend})
    row = {**CHILD, "state": "suspended", "definition": "SELECT 1", "last_suspended_reason": reason}
    diffs = diff.diff_fields(TASK, spec, Observation(row), {"suspend"})
    assert [each.change for each in diffs] == ([change] if change else [])


@pytest.mark.parametrize(
    ("observed", "declared", "assignments"),
    [
        ("ALLOW_CHILD_OVERLAP", "ALLOW_CHILD_OVERLAP", None),
        ("ALLOW_CHILD_OVERLAP", "NO_OVERLAP", "OVERLAP_POLICY = NO_OVERLAP"),
        ("ALLOW_CHILD_OVERLAP", "ALLOW_ALL_OVERLAP", "OVERLAP_POLICY = ALLOW_ALL_OVERLAP"),
        ("NO_OVERLAP", "NO_OVERLAP", None),
        ("ALLOW_CHILD_OVERLAP", True, None),
        ("NO_OVERLAP", False, None),
        ("ALLOW_ALL_OVERLAP", False, "OVERLAP_POLICY = NO_OVERLAP"),
        ("ALLOW_ALL_OVERLAP", True, "ALLOW_OVERLAPPING_EXECUTION = TRUE, OVERLAP_POLICY = ALLOW_CHILD_OVERLAP"),
    ],
)
def test_replacing_one_overlap_field_with_the_other_sets_only_a_different_policy(
    observed: str, declared: str | bool, assignments: str | None
) -> None:
    field = "allowOverlappingExecution" if isinstance(declared, bool) else "overlapPolicy"
    spec = TASK.spec.model_validate({**SPEC, field: declared})
    row = {"name": "T", "state": "suspended", "predecessors": "[]", "definition": "SELECT 1"}
    row |= {"overlap_policy": observed, "allow_overlapping_execution": str(observed == "ALLOW_CHILD_OVERLAP").lower()}
    observation = Observation(row)
    diffs = diff.diff_fields(TASK, spec, observation, {"allowOverlappingExecution", "overlapPolicy"})
    steps = build_alter(TASK, Target("TASK", ("D", "S", "T")), spec, observation, diffs)
    expected = [f'ALTER TASK "D"."S"."T" SET {assignments}'] if assignments else []
    assert [each.statement.text for each in steps] == expected


@pytest.mark.parametrize(
    ("fields", "error"),
    [
        ({"schedule": "5 SECONDS"}, "spec.schedule: interval '5 SECONDS' must be between"),
        ({"schedule": "USING CRON * * * * UTC"}, "spec.schedule: invalid schedule 'USING CRON * * * * UTC'"),
        ({"config": "[1]"}, "spec.config: must be a JSON object"),
        ({"config": "{"}, "spec.config: invalid JSON"),
        ({"config": '{"a": "$$"}'}, "spec.config: must not contain $$"),
        ({"sqlStatement": "SELECT 1; DROP TABLE T"}, "spec.sqlStatement: unexpected semicolon on line 1"),
        ({"when": "TRUE AS SELECT 1;"}, "spec.when: unexpected semicolon on line 1"),
    ],
)
def test_invalid_task_is_rejected(fields: dict[str, Any], error: str) -> None:
    (message,) = validate_spec(TASK, TASK.spec.model_validate({**SPEC, **fields}))
    assert message.startswith(error)


def test_block_counts_as_one_statement() -> None:
    block = {"sqlStatement": "BEGIN SELECT 1; /* a; */ SELECT $$;$$; END"}
    assert validate_spec(TASK, TASK.spec.model_validate({**SPEC, **block})) == ()
