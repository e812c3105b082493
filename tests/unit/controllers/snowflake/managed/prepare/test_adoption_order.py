"""Tests which existing objects are adopted, and that no CREATE is sent for them."""

from __future__ import annotations

import pytest

from freehold.api.annotations import CONFIRM_CHANGE
from tests.harness.fakes.reconciler_rig import ReconcilerRig

PUBLIC = {"name": "PUBLIC", "databaseName": "D", "dataRetentionTimeInDays": 0}
ADOPT = {"managementPolicies": {"adoptionPolicy": "adopt"}}


@pytest.fixture
def rig() -> ReconcilerRig:
    return ReconcilerRig(["CREATE ROLE R", "GRANT ROLE ACCOUNTADMIN TO ROLE R"])


@pytest.mark.parametrize("history", ["unmanaged", "adopted", "replaced"])
async def test_public_schema_of_a_database_made_by_hand_is_not_adopted(rig: ReconcilerRig, history: str) -> None:
    if history == "replaced":
        await rig.reconcile(rig.apply("Database", "db", {"name": "D"}))
    rig.sql("CREATE OR REPLACE DATABASE D", role="R")
    if history == "adopted":
        await rig.reconcile(rig.apply("Database", "db", {"name": "D", **ADOPT}))
    key = rig.apply("Schema", "s", PUBLIC)
    assert await rig.reconcile(key) == []
    assert rig.sync_error(key).startswith("ResourceAlreadyExists")


@pytest.mark.parametrize("released", [False, True])
async def test_public_schema_of_a_created_database_is_adopted(rig: ReconcilerRig, *, released: bool) -> None:
    database = rig.apply("Database", "db", {"name": "D", "deletionPolicy": "Orphan"})
    await rig.reconcile(database)
    if released:
        await rig.reconcile(rig.delete(database))
    key = rig.apply("Schema", "s", PUBLIC)
    assert await rig.reconcile(key) == ['ALTER SCHEMA "D"."PUBLIC" SET DATA_RETENTION_TIME_IN_DAYS = 0']


async def test_adoption_sends_no_create_for_an_existing_object(rig: ReconcilerRig) -> None:
    rig.sql("CREATE DATABASE D", role="R")
    attempted: list[str] = []
    rig.before_write = attempted.append
    keys = rig.apply("Database", "db", {"name": "D", **ADOPT}), rig.apply("Database", "new", {"name": "N", **ADOPT})
    await rig.reconcile(*keys)
    assert attempted == ['CREATE DATABASE "N"']
    assert [rig.sync_error(each) for each in keys] == ["", ""]


@pytest.mark.parametrize("spec", [{"name": "S", **ADOPT}, {"name": "PUBLIC"}])
async def test_adoption_waits_for_a_missing_parent(rig: ReconcilerRig, spec: dict[str, object]) -> None:
    key = rig.apply("Schema", "s", {"databaseName": "D", **spec})
    assert await rig.reconcile(key) == []
    assert rig.sync_error(key).startswith("DependencyNotReady")


async def test_blocked_adoption_stays_blocked_and_tracks_no_field(rig: ReconcilerRig) -> None:
    rig.sql("CREATE DATABASE D COMMENT = 'old'", role="R")
    key = rig.apply("Database", "db", {"name": "D", "transient": True, "comment": "new", **ADOPT})
    for _ in range(2):
        assert await rig.reconcile(key) == []
        assert rig.sync_error(key).startswith("ImmutableField")
    rig.stored(key)["spec"] = {"name": "D", **ADOPT}
    rig.stored(key)["metadata"]["generation"] += 1
    assert await rig.reconcile(key) == []
    assert (rig.sync_error(key), rig.stored(key)["status"].get("trackedParameters", {})) == ("", {})


async def test_adoption_applies_a_change_that_is_confirmed_later(rig: ReconcilerRig) -> None:
    rig.sql("CREATE COMPUTE POOL P MIN_NODES = 1 MAX_NODES = 1 INSTANCE_FAMILY = CPU_X64_XS", role="R")
    spec = {"name": "P", "minNodes": 1, "maxNodes": 1, "instanceFamily": "CPU_X64_S", **ADOPT}
    key = rig.apply("ComputePool", "p", spec)
    assert await rig.reconcile(key) == []
    confirmation = rig.sync_error(key).partition(f"{CONFIRM_CHANGE}=")[2].rstrip(".")
    rig.stored(key)["metadata"]["annotations"] = {CONFIRM_CHANGE: confirmation}
    sent = await rig.reconcile(key)
    assert 'ALTER COMPUTE POOL "P" SET INSTANCE_FAMILY = CPU_X64_S' in sent, rig.sync_error(key)
