"""Health that kstatus and the Argo CD health check derive from resource statuses."""

from __future__ import annotations

from typing import Any

import pytest

from tests.harness.argocd import assess_health
from tests.harness.kstatus import kstatus
from tests.harness.tenants.tenant import API


def build_conditions(**conditions: str) -> list[dict[str, Any]]:
    return [{"type": type_, "status": status, "message": f"{type_} says"} for type_, status in conditions.items()]


def resource(conditions: list[dict[str, Any]], observed: int = 2, **parts: Any) -> dict[str, Any]:
    status = {"observedGeneration": observed, **({"conditions": conditions} if conditions else {})}
    metadata = {"name": "x", "generation": 2, **parts.pop("metadata", {})}
    return {"metadata": metadata, "spec": {"name": "X", **parts}, "status": status}


READY = build_conditions(Ready="True", Synced="True")
FAILED = build_conditions(Ready="False", Synced="False", Stalled="True")
DELETING = {"deletionTimestamp": "2026-11-30T12:00:00Z"}

STATES = [
    # Case ID, resource, kstatus, Argo CD health, Argo CD message.
    ("fresh", resource([], observed=-1), "InProgress", "Progressing", "not looked at yet"),
    ("ready", resource(READY), "Current", "Healthy", "Ready says"),
    ("changed", resource(READY, observed=1), "InProgress", "Progressing", "not looked at yet"),
    ("changed after a failure", resource(FAILED, observed=1), "InProgress", "Progressing", "not looked at yet"),
    ("waiting", resource(build_conditions(Ready="False", Synced="False")), "InProgress", "Progressing", "Ready says"),
    ("outage", resource(build_conditions(Ready="True", Synced="False")), "Current", "Healthy", "Ready says"),
    (
        "drifted",
        resource([*READY, *build_conditions(DriftDetected="True")]),
        "Current",
        "Healthy",
        "DriftDetected says",
    ),
    ("failed", resource(FAILED), "Failed", "Degraded", "Stalled says"),
    (
        "paused",
        resource(build_conditions(Ready="True", Synced="False"), paused=True),
        "Current",
        "Suspended",
        "spec.paused is true",
    ),
    (
        "paused by its ProviderConfig",
        resource([READY[0], {"type": "Synced", "status": "False", "reason": "ReconcilePaused", "message": "paused"}]),
        "Current",
        "Suspended",
        "paused",
    ),
    (
        "edited during a pause",
        resource([{"type": "Ready", "status": "False", "reason": "ReconcilePaused", "message": "waits"}], paused=True),
        "InProgress",
        "Suspended",
        "waits",
    ),
    # Argo CD reads the `deletionMessage` of a health check only from version 3.6.
    ("going", resource(READY, metadata=DELETING), "Terminating", "Progressing", "Pending deletion"),
    (
        "not going",
        resource([*FAILED, *build_conditions(DeleteBlocked="True")], metadata=DELETING),
        "Terminating",
        "Progressing",
        "Pending deletion",
    ),
]


@pytest.mark.parametrize(("state", "expected"), [pytest.param(*row[1:3], id=row[0]) for row in STATES])
def test_kstatus_distinguishes_in_progress_from_failed(state: dict[str, Any], expected: str) -> None:
    assert kstatus(state) == expected


@pytest.mark.parametrize(("state", "health", "message"), [pytest.param(row[1], *row[3:], id=row[0]) for row in STATES])
def test_argo_cd_check_reports_health_and_message(state: dict[str, Any], health: str, message: str) -> None:
    assert assess_health({"apiVersion": API, "kind": "Database", **state}) == (health, message)


def test_argo_cd_check_covers_the_postgresql_kinds() -> None:
    cluster = {"apiVersion": "postgres.freehold.dev/v1alpha1", "kind": "PostgresCluster", **resource(FAILED)}
    assert assess_health(cluster) == ("Degraded", "Stalled says")
