"""What people ask for once, by annotation."""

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
def test_what_was_seen_to_isnt_asked_for_before_it_is_taken_away_and_asked_for_again(name: str) -> None:
    found = live()
    assert actions.pending_operations({name: "1"}, found) == {name: "1"}
    found = patched(found, actions.mark_handled(name, "1", found))
    assert actions.pending_operations({name: "1"}, found) == {}
    assert actions.pending_operations({name: "2"}, found) == {name: "2"}
    assert actions.pending_operations({}, found) == {name: None}
    found = patched(found, actions.mark_handled(name, None, found))
    assert actions.pending_operations({name: "1"}, found) == {name: "1"}


def test_a_restart_that_is_no_longer_asked_for_restarts_nothing() -> None:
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
def test_only_a_healthy_server_of_a_healthy_cluster_becomes_the_primary(
    status: dict[str, Any], server: str, why: str | None
) -> None:
    fault = actions.switchover_blocker(live(**status), server)
    assert fault is None if why is None else why in (fault or "")


def test_the_primary_isnt_switched_to_itself() -> None:
    assert actions.switchover_patch(live(), "orders-1", NOW) is None
    assert actions.switchover_patch(live(targetPrimary="orders-2"), "orders-2", NOW) is None
    patch = actions.switchover_patch(live(), "orders-2", NOW)
    assert patch is not None
    assert (patch["status"]["targetPrimary"], patch["metadata"]["resourceVersion"]) == ("orders-2", "7")


def test_a_backup_is_taken_wherever_backups_go_and_goes_with_the_data() -> None:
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
