"""Tests for computing conditions from the result of a reconcile."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from freehold.kube.conditions import STALLED
from freehold.kube.objects import Object
from freehold.lifecycle.decision import Blocked
from freehold.lifecycle.reasons import Reason
from freehold_controllers.reconciler.status import (
    CONVERGING,
    DELETE_BLOCKED,
    DRIFT_DETECTED,
    IN_USE,
    READY,
    REFERENCES_RESOLVED,
    SYNCED,
    ConditionUpdate,
    blocked_conditions,
    is_healthy,
    merge_conditions,
)

THEN = datetime(2026, 11, 30, 12, tzinfo=UTC)
NOW = THEN + timedelta(hours=1)
YES = ConditionUpdate("True", Reason.AVAILABLE, "as declared")


def resource(*told: tuple[str, str], generation: int = 1) -> Object:
    listed: list[dict[str, Any]] = [
        {
            "type": type_,
            "status": status,
            "reason": "Available",
            "message": "as declared",
            "lastTransitionTime": THEN.isoformat(),
            "observedGeneration": 1,
        }
        for type_, status in told
    ]
    return Object({"metadata": {"name": "x", "generation": generation}, "status": {"conditions": listed}})


FRESH, WELL = resource(), resource((READY, "True"), (SYNCED, "True"), (DRIFT_DETECTED, "True"))
CHANGED = resource((READY, "True"), (SYNCED, "True"), generation=2)
NEITHER = {READY: "False", SYNCED: "False"}

STOPS = [
    # id, resource, blocked result, expected condition statuses
    ("an error", WELL, Blocked(Reason.TERMINAL_ERROR, "m"), {**NEITHER, STALLED: "True"}),
    ("an error that may go", WELL, Blocked(Reason.RECONCILE_ERROR, "m"), NEITHER),
    ("an error that may go soon", WELL, Blocked(Reason.NOT_VISIBLE, "m", retryable=True), NEITHER),
    (
        "an outage",
        WELL,
        Blocked(Reason.RECONCILE_ERROR, "m", keeps_ready=True),
        {READY: "True", SYNCED: "False", DRIFT_DETECTED: "True"},
    ),
    ("an outage at first", FRESH, Blocked(Reason.RECONCILE_ERROR, "m", keeps_ready=True), NEITHER),
    ("an outage when the spec has changed", CHANGED, Blocked(Reason.RECONCILE_ERROR, "m", keeps_ready=True), NEITHER),
    ("paused", CHANGED, Blocked(Reason.RECONCILE_PAUSED, "m"), {READY: "True", SYNCED: "False"}),
    ("paused at first", FRESH, Blocked(Reason.RECONCILE_PAUSED, "m"), NEITHER),
    ("only observed", WELL, Blocked(Reason.OBSERVE_ONLY, "m"), {READY: "False", SYNCED: "True"}),
    ("an heir that waits", FRESH, Blocked(Reason.AWAITING_HAND_OVER, "m"), NEITHER),
    (
        "not converging",
        WELL,
        Blocked(Reason.NOT_CONVERGING, "m", condition=CONVERGING),
        {**NEITHER, CONVERGING: "False", STALLED: "True"},
    ),
    (
        "not deletable",
        WELL,
        Blocked(Reason.DELETE_BLOCKED, "m", condition=DELETE_BLOCKED),
        {**NEITHER, DELETE_BLOCKED: "True", STALLED: "True"},
    ),
]


@pytest.mark.parametrize(("found", "stop", "expected"), [pytest.param(*r[1:], id=r[0]) for r in STOPS])
def test_blocked_result_sets_conditions(found: Object, stop: Blocked, expected: dict[str, str]) -> None:
    told = merge_conditions(found, blocked_conditions(stop, found), NOW)
    assert {each.type: each.status for each in told} == expected


@pytest.mark.parametrize("reason", [Reason.DEPENDENCY_NOT_READY, Reason.RECONCILE_PAUSED])
def test_not_ready_resource_gets_current_reason(reason: Reason) -> None:
    verdict = blocked_conditions(Blocked(reason, "m", keeps_ready=True), resource((READY, "False")))[READY]
    assert verdict == ConditionUpdate("False", reason, "m")


WELL_OR_NOT = [
    # true conditions, healthy
    ((READY, SYNCED), True),
    ((READY, SYNCED, REFERENCES_RESOLVED), True),
    ((READY,), False),
    ((), False),
    ((READY, SYNCED, DRIFT_DETECTED), False),
    ((READY, SYNCED, IN_USE), False),
]


@pytest.mark.parametrize(("true", "expected"), WELL_OR_NOT)
def test_is_healthy_depends_on_true_conditions(true: tuple[str, ...], expected: bool) -> None:
    assert is_healthy(resource(*((type_, "True") for type_ in true))) is expected


@pytest.mark.parametrize("type_", [READY, SYNCED, CONVERGING, REFERENCES_RESOLVED])
def test_false_condition_is_unhealthy(type_: str) -> None:
    told = {READY: "True", SYNCED: "True", type_: "False"}
    assert not is_healthy(resource(*told.items()))


def test_obsolete_condition_is_removed() -> None:
    told = merge_conditions(WELL, {READY: YES, SYNCED: YES}, NOW)
    assert [each.type for each in told] == [READY, SYNCED]


def test_untouched_condition_keeps_observed_generation() -> None:
    (ready,) = merge_conditions(CHANGED, {READY: None}, NOW)
    assert (ready.status, ready.observed_generation, ready.last_transition_time) == ("True", 1, THEN)


def test_transition_time_changes_only_with_status() -> None:
    (ready,) = merge_conditions(CHANGED, {READY: YES}, NOW)
    assert (ready.observed_generation, ready.last_transition_time) == (2, THEN)
    (ready,) = merge_conditions(WELL, {READY: ConditionUpdate("False", Reason.REPLACED, "m")}, NOW)
    assert ready.last_transition_time == NOW
