"""Tests that a RESUME which Snowflake rejects blocks neither a newer spec nor a deletion."""

from __future__ import annotations

from typing import Any

import pytest

from freehold.kube.objects import Key
from tests.harness.claim_records import record_of
from tests.harness.fakes.emulated_account import OUR_ROLE
from tests.harness.fakes.reconciler_rig import ReconcilerRig

TASK = {"databaseName": "D", "schemaName": "PUBLIC", "sqlStatement": "SELECT 1", "warehouseName": "W"}
ROOT = {**TASK, "name": "ROOT", "schedule": "5 MINUTE", "suspend": False}
TRIGGERED = {**TASK, "name": "ROOT", "when": "SYSTEM$STREAM_HAS_DATA('S')", "suspend": False}

each_rejection = pytest.mark.parametrize(
    ("spec", "removed", "number"),
    [(ROOT, "warehouseName", "091089"), (ROOT, "schedule", "091453"), (TRIGGERED, "warehouseName", "091865")],
    ids=["no EXECUTE MANAGED TASK", "no schedule", "no interval"],
)


def new_rig() -> ReconcilerRig:
    rig = ReconcilerRig(["CREATE ROLE R", "GRANT CREATE DATABASE, CREATE WAREHOUSE, EXECUTE TASK ON ACCOUNT TO ROLE R"])
    rig.sql("CREATE DATABASE D", OUR_ROLE)
    rig.sql("CREATE WAREHOUSE W", OUR_ROLE)
    return rig


def states(rig: ReconcilerRig) -> dict[str, str]:
    return {row["name"]: row["state"] for row in rig.sql("SHOW TASKS IN DATABASE D", OUR_ROLE)}


async def rejected_resume(spec: dict[str, Any], removed: str, number: str) -> tuple[ReconcilerRig, Key]:
    rig = new_rig()
    if number == "091865":
        rig.sql("GRANT EXECUTE MANAGED TASK ON ACCOUNT TO ROLE R")
    key = rig.apply("Task", "t", spec)
    await rig.reconcile(key)
    del rig.stored(key)["spec"][removed]
    await rig.reconcile(key, key)
    assert number in rig.sync_error(key)
    return rig, key


@each_rejection
async def test_revert_resumes_the_task(spec: dict[str, Any], removed: str, number: str) -> None:
    rig, key = await rejected_resume(spec, removed, number)
    rig.stored(key)["spec"][removed] = spec[removed]
    await rig.reconcile(key)
    assert (rig.sync_error(key), states(rig)) == ("", {"ROOT": "started"})
    assert not record_of(rig.claims[0].spec).get("suspended")


@each_rejection
async def test_suspend_ends_the_pending_resume(spec: dict[str, Any], removed: str, number: str) -> None:
    rig, key = await rejected_resume(spec, removed, number)
    rig.stored(key)["spec"]["suspend"] = True
    await rig.reconcile(key)
    assert (rig.sync_error(key), states(rig)) == ("", {"ROOT": "suspended"})
    assert not record_of(rig.claims[0].spec).get("suspended")


@each_rejection
async def test_deletion_drops_the_task(spec: dict[str, Any], removed: str, number: str) -> None:
    rig, key = await rejected_resume(spec, removed, number)
    await rig.reconcile(rig.delete(key))
    assert (states(rig), rig.claims) == ({}, [])


async def test_child_is_deleted_although_its_root_cannot_be_resumed() -> None:
    rig = new_rig()
    root = rig.apply("Task", "root", ROOT)
    child = rig.apply("Task", "child", {**TASK, "name": "CHILD", "after": [{"name": "ROOT"}]})
    await rig.reconcile(root, child)
    rig.sql("REVOKE EXECUTE TASK ON ACCOUNT FROM ROLE R")
    await rig.reconcile(rig.delete(child))
    assert (states(rig), len(rig.claims)) == ({"ROOT": "suspended"}, 1)
    assert any('cannot resume "D"."PUBLIC"."ROOT"' in note for _, note in rig.events)


async def test_child_that_leaves_a_started_graph_without_a_schedule_is_resumed_once_it_has_one() -> None:
    rig = new_rig()
    root = rig.apply("Task", "root", ROOT)
    child = rig.apply("Task", "child", {**TASK, "name": "CHILD", "after": [{"name": "ROOT"}], "suspend": False})
    await rig.reconcile(root, child)
    assert states(rig) == {"ROOT": "started", "CHILD": "started"}

    del rig.stored(child)["spec"]["after"]
    await rig.reconcile(child, child)
    assert "091453" in rig.sync_error(child)
    assert states(rig) == {"ROOT": "started", "CHILD": "suspended"}

    rig.stored(child)["spec"]["schedule"] = "5 MINUTE"
    await rig.reconcile(child)
    assert (rig.sync_error(child), states(rig)) == ("", {"ROOT": "started", "CHILD": "started"})
