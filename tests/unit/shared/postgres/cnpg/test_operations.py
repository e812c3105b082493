"""One-time operations requested by annotation."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

import pytest

from freehold.api.annotations import RESTART_ANNOTATION
from freehold.postgres.cnpg import operations
from freehold.postgres.cnpg.cluster import build_cluster
from freehold.postgres.cnpg.operations import OPERATION_ANNOTATIONS
from freehold.postgres.cnpg.phases import HEALTHY_PHASE, RESTARTED_AT
from tests.harness.fakes.cnpg.objects import OWNER, patched, stored_cluster
from tests.harness.postgres_specs import effective

NOW = datetime(2026, 12, 1, tzinfo=UTC)
SERVERS = ["orders-1", "orders-2"]


def live_cluster(**status: Any) -> Any:
    cluster = stored_cluster(build_cluster(effective(), OWNER, "orders-secret"))
    full_status = {
        "phase": HEALTHY_PHASE,
        "currentPrimary": "orders-1",
        "instancesStatus": {"healthy": SERVERS},
        **status,
    }
    return patched(cluster, {"status": full_status})


@pytest.mark.parametrize("name", OPERATION_ANNOTATIONS)
def test_handled_request_is_pending_again_only_after_change_or_removal(name: str) -> None:
    cluster = live_cluster()
    assert operations.pending_operations({name: "1"}, cluster) == {name: "1"}
    cluster = patched(cluster, operations.mark_handled(name, "1", cluster))
    assert operations.pending_operations({name: "1"}, cluster) == {}
    assert operations.pending_operations({name: "2"}, cluster) == {name: "2"}
    assert operations.pending_operations({}, cluster) == {name: None}
    cluster = patched(cluster, operations.mark_handled(name, None, cluster))
    assert operations.pending_operations({name: "1"}, cluster) == {name: "1"}


def test_removing_restart_annotation_does_not_restart() -> None:
    cluster = live_cluster()
    restarted = patched(cluster, operations.mark_handled(RESTART_ANNOTATION, "1", cluster))
    assert restarted.annotations[RESTARTED_AT] == "1"
    assert (
        patched(restarted, operations.mark_handled(RESTART_ANNOTATION, None, restarted)).annotations[RESTARTED_AT]
        == "1"
    )


@pytest.mark.parametrize(
    ("status", "server", "expected"),
    [
        ({}, "orders-2", None),
        ({}, "orders-7", "healthy instances: orders-1, orders-2"),
        ({"instancesStatus": {"healthy": ["orders-1"]}}, "orders-2", "healthy instances: orders-1"),
        ({"phase": "Failing over"}, "orders-2", "waiting until the cluster is healthy"),
    ],
)
def test_switchover_requires_healthy_instance_and_cluster(
    status: dict[str, Any], server: str, expected: str | None
) -> None:
    error = operations.switchover_blocker(live_cluster(**status), server)
    assert error is None if expected is None else expected in (error or "")


def test_switchover_to_current_or_target_primary_is_no_op() -> None:
    assert operations.switchover_patch(live_cluster(), "orders-1", NOW) is None
    assert operations.switchover_patch(live_cluster(targetPrimary="orders-2"), "orders-2", NOW) is None
    patch = operations.switchover_patch(live_cluster(), "orders-2", NOW)
    assert patch is not None
    assert (patch["status"]["targetPrimary"], patch["metadata"]["resourceVersion"]) == ("orders-2", "7")


def test_backup_uses_every_method_and_is_owned_by_cnpg_cluster() -> None:
    settings = effective(backup={"enabled": True, "schedule": "0 2 * * *"})
    cluster = live_cluster()
    backups = operations.build_backups(settings, OWNER, cluster, "before the release")
    assert [each["spec"]["method"] for each in backups] == ["volumeSnapshot", "plugin"]
    assert backups == operations.build_backups(settings, OWNER, cluster, "before the release")
    assert {each["metadata"]["name"] for each in backups}.isdisjoint(
        each["metadata"]["name"] for each in operations.build_backups(settings, OWNER, cluster, "another")
    )
    assert {each["metadata"]["ownerReferences"][0]["uid"] for each in backups} == {cluster.uid}
    assert operations.build_backups(effective(), OWNER, cluster, "1") == ()
