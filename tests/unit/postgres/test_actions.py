"""One-time operations requested by annotation."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

import pytest

from freehold.postgres import actions
from freehold.postgres.actions import OPERATION_ANNOTATIONS, RESTART_ANNOTATION
from freehold.postgres.cnpg_cluster import build_cluster
from freehold.postgres.phases import HEALTHY_PHASE, RESTARTED_AT
from tests.unit.postgres.live import OWNER, patched, stored
from tests.unit.postgres.specs import effective

NOW = datetime(2026, 12, 1, tzinfo=UTC)
SERVERS = ["orders-1", "orders-2"]


def live(**status: Any) -> Any:
    found = stored(build_cluster(effective(), OWNER, "orders-secret"))
    said = {"phase": HEALTHY_PHASE, "currentPrimary": "orders-1", "instancesStatus": {"healthy": SERVERS}, **status}
    return patched(found, {"status": said})


@pytest.mark.parametrize("name", OPERATION_ANNOTATIONS)
def test_handled_request_is_pending_again_only_after_change_or_removal(name: str) -> None:
    found = live()
    assert actions.pending_operations({name: "1"}, found) == {name: "1"}
    found = patched(found, actions.mark_handled(name, "1", found))
    assert actions.pending_operations({name: "1"}, found) == {}
    assert actions.pending_operations({name: "2"}, found) == {name: "2"}
    assert actions.pending_operations({}, found) == {name: None}
    found = patched(found, actions.mark_handled(name, None, found))
    assert actions.pending_operations({name: "1"}, found) == {name: "1"}


def test_removing_restart_annotation_does_not_restart() -> None:
    found = live()
    asked = patched(found, actions.mark_handled(RESTART_ANNOTATION, "1", found))
    assert asked.annotations[RESTARTED_AT] == "1"
    assert patched(asked, actions.mark_handled(RESTART_ANNOTATION, None, asked)).annotations[RESTARTED_AT] == "1"


@pytest.mark.parametrize(
    ("status", "server", "why"),
    [
        ({}, "orders-2", None),
        ({}, "orders-7", "name one of orders-1, orders-2"),
        ({"instancesStatus": {"healthy": ["orders-1"]}}, "orders-2", "name one of orders-1"),
        ({"phase": "Failing over"}, "orders-2", "waits until the cluster is healthy"),
    ],
)
def test_switchover_requires_healthy_instance_and_cluster(status: dict[str, Any], server: str, why: str | None) -> None:
    fault = actions.switchover_blocker(live(**status), server)
    assert fault is None if why is None else why in (fault or "")


def test_switchover_to_current_or_target_primary_is_no_op() -> None:
    assert actions.switchover_patch(live(), "orders-1", NOW) is None
    assert actions.switchover_patch(live(targetPrimary="orders-2"), "orders-2", NOW) is None
    patch = actions.switchover_patch(live(), "orders-2", NOW)
    assert patch is not None
    assert (patch["status"]["targetPrimary"], patch["metadata"]["resourceVersion"]) == ("orders-2", "7")


def test_backup_uses_every_method_and_is_owned_by_cnpg_cluster() -> None:
    there = effective(backup={"enabled": True, "schedule": "0 2 * * *"})
    found = live()
    taken = actions.build_backups(there, OWNER, found, "before the release")
    assert [each["spec"]["method"] for each in taken] == ["volumeSnapshot", "plugin"]
    assert taken == actions.build_backups(there, OWNER, found, "before the release")
    assert {each["metadata"]["name"] for each in taken}.isdisjoint(
        each["metadata"]["name"] for each in actions.build_backups(there, OWNER, found, "another")
    )
    assert {each["metadata"]["ownerReferences"][0]["uid"] for each in taken} == {found.uid}
    assert actions.build_backups(effective(), OWNER, found, "1") == ()
