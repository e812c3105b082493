"""Tests for computing conditions from the result of a reconcile."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from freehold.api.blocked import Blocked
from freehold.api.reasons import Reason
from freehold.kube.conditions import STALLED
from freehold.kube.objects import Object
from freehold_controllers.common.status import (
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
AVAILABLE = ConditionUpdate("True", Reason.AVAILABLE, "as declared")


def resource(*statuses: tuple[str, str], generation: int = 1) -> Object:
    listed: list[dict[str, Any]] = [
        {
            "type": type_,
            "status": status,
            "reason": "Available",
            "message": "as declared",
            "lastTransitionTime": THEN.isoformat(),
            "observedGeneration": 1,
        }
        for type_, status in statuses
    ]
    return Object({"metadata": {"name": "x", "generation": generation}, "status": {"conditions": listed}})


FRESH, HEALTHY = resource(), resource((READY, "True"), (SYNCED, "True"), (DRIFT_DETECTED, "True"))
CHANGED = resource((READY, "True"), (SYNCED, "True"), generation=2)
NOT_READY_NOT_SYNCED = {READY: "False", SYNCED: "False"}

BLOCKED_CASES = [
    # id, resource, blocked result, expected condition statuses
    ("terminal error", HEALTHY, Blocked(Reason.TERMINAL_ERROR, "m"), {**NOT_READY_NOT_SYNCED, STALLED: "True"}),
    ("retryable error", HEALTHY, Blocked(Reason.RECONCILE_ERROR, "m"), NOT_READY_NOT_SYNCED),
    ("short-lived retryable error", HEALTHY, Blocked.retrying(Reason.NOT_VISIBLE, "m"), NOT_READY_NOT_SYNCED),
    (
        "outage",
        HEALTHY,
        Blocked(Reason.RECONCILE_ERROR, "m", keeps_ready=True),
        {READY: "True", SYNCED: "False", DRIFT_DETECTED: "True"},
    ),
    ("outage on first reconcile", FRESH, Blocked(Reason.RECONCILE_ERROR, "m", keeps_ready=True), NOT_READY_NOT_SYNCED),
    (
        "outage after spec change",
        CHANGED,
        Blocked(Reason.RECONCILE_ERROR, "m", keeps_ready=True),
        NOT_READY_NOT_SYNCED,
    ),
    ("paused", HEALTHY, Blocked(Reason.RECONCILE_PAUSED, "m"), {READY: "True", SYNCED: "False"}),
    ("paused and edited", CHANGED, Blocked(Reason.RECONCILE_PAUSED, "m"), NOT_READY_NOT_SYNCED),
    ("paused on first reconcile", FRESH, Blocked(Reason.RECONCILE_PAUSED, "m"), NOT_READY_NOT_SYNCED),
    ("observe-only", HEALTHY, Blocked(Reason.OBSERVE_ONLY, "m"), {READY: "False", SYNCED: "True"}),
    ("waiting transfer target", FRESH, Blocked(Reason.TRANSFER_PENDING, "m"), NOT_READY_NOT_SYNCED),
    (
        "not converging",
        HEALTHY,
        Blocked(Reason.NOT_CONVERGING, "m", condition=CONVERGING),
        {**NOT_READY_NOT_SYNCED, CONVERGING: "False", STALLED: "True"},
    ),
    (
        "not deletable",
        HEALTHY,
        Blocked(Reason.DELETE_BLOCKED, "m", condition=DELETE_BLOCKED),
        {**NOT_READY_NOT_SYNCED, DELETE_BLOCKED: "True", STALLED: "True"},
    ),
]


@pytest.mark.parametrize(("obj", "blocked", "expected"), [pytest.param(*r[1:], id=r[0]) for r in BLOCKED_CASES])
def test_blocked_result_sets_conditions(obj: Object, blocked: Blocked, expected: dict[str, str]) -> None:
    statuses = merge_conditions(obj, blocked_conditions(blocked, obj), NOW)
    assert {each.type: each.status for each in statuses} == expected


@pytest.mark.parametrize(
    ("reason", "message"), [(Reason.DEPENDENCY_NOT_READY, "m"), (Reason.RECONCILE_PAUSED, "The spec is not applied: m")]
)
def test_not_ready_resource_gets_current_reason(reason: Reason, message: str) -> None:
    update = blocked_conditions(Blocked(reason, "m", keeps_ready=True), resource((READY, "False")))[READY]
    assert update == ConditionUpdate("False", reason, message)


HEALTH_CASES = [
    # true conditions, healthy
    ((READY, SYNCED), True),
    ((READY, SYNCED, REFERENCES_RESOLVED), True),
    ((READY,), False),
    ((), False),
    ((READY, SYNCED, DRIFT_DETECTED), False),
    ((READY, SYNCED, IN_USE), False),
]


@pytest.mark.parametrize(("true", "expected"), HEALTH_CASES)
def test_is_healthy_depends_on_true_conditions(true: tuple[str, ...], expected: bool) -> None:
    assert is_healthy(resource(*((type_, "True") for type_ in true))) is expected


@pytest.mark.parametrize("type_", [READY, SYNCED, CONVERGING, REFERENCES_RESOLVED])
def test_false_condition_is_unhealthy(type_: str) -> None:
    statuses = {READY: "True", SYNCED: "True", type_: "False"}
    assert not is_healthy(resource(*statuses.items()))


def test_obsolete_condition_is_removed() -> None:
    statuses = merge_conditions(HEALTHY, {READY: AVAILABLE, SYNCED: AVAILABLE}, NOW)
    assert [each.type for each in statuses] == [READY, SYNCED]


def test_untouched_condition_keeps_observed_generation() -> None:
    (ready,) = merge_conditions(CHANGED, {READY: None}, NOW)
    assert (ready.status, ready.observed_generation, ready.last_transition_time) == ("True", 1, THEN)


def test_transition_time_changes_only_with_status() -> None:
    (ready,) = merge_conditions(CHANGED, {READY: AVAILABLE}, NOW)
    assert (ready.observed_generation, ready.last_transition_time) == (2, THEN)
    (ready,) = merge_conditions(HEALTHY, {READY: ConditionUpdate("False", Reason.REPLACED, "m")}, NOW)
    assert ready.last_transition_time == NOW
