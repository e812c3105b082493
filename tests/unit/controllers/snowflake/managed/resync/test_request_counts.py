"""Statements and API writes of creates and edits, and the safety of the requests that they share or omit."""

from __future__ import annotations

import itertools
from contextlib import suppress
from typing import Any

import pytest

from freehold.api.annotations import RECONCILE_NOW
from freehold.kube.objects import Key
from tests.harness.fakes.grants.spellings import FAIL_IF_EXISTS
from tests.harness.fakes.reconciler import CrashPoint, ProcessCrashed
from tests.harness.fakes.reconciler_rig import ReconcilerRig

IN_SCHEMA = {"databaseName": "D", "schemaName": "PUBLIC"}
TABLE = {**IN_SCHEMA, "columns": [{"name": "A", "type": "VARCHAR"}]}
WITH_KEY = {**TABLE, "constraints": [{"type": "PrimaryKey", "columns": ["A"]}]}
COUNT = 20


@pytest.fixture
def rig() -> ReconcilerRig:
    rig = ReconcilerRig(
        ["CREATE ROLE R", "CREATE ROLE READER", "GRANT CREATE DATABASE, RESOLVE ALL ON ACCOUNT TO ROLE R"]
    )
    rig.sql("CREATE DATABASE D", "R")
    return rig


def apply_grant(rig: ReconcilerRig, table: str) -> Key:
    rig.sql(f"CREATE TABLE D.PUBLIC.{table} (A INT)", "R")
    on = {"objectType": "TABLE", "objectName": f"D.PUBLIC.{table}"}
    spec = {"accountRole": "READER", "privileges": ["SELECT"], "onSchemaObject": on, **FAIL_IF_EXISTS}
    return rig.apply("GrantPrivilegesToAccountRole", table.lower(), spec)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "spec", "own_queries"), [("Sequence", IN_SCHEMA, 0), ("Table", TABLE, 2), ("Table", WITH_KEY, 2)]
)
async def test_concurrent_creates_share_their_reads(
    rig: ReconcilerRig, kind: str, spec: dict[str, Any], own_queries: int
) -> None:
    keys = [rig.apply(kind, f"o{number}", {**spec, "name": f"O{number}"}) for number in range(COUNT)]
    assert len(await rig.reconcile(*keys, concurrently=True)) == COUNT
    assert not any(map(rig.sync_error, keys))
    assert len(rig.queries) <= own_queries * COUNT + 8


async def test_create_reads_only_the_declared_types_of_keys(rig: ReconcilerRig) -> None:
    await rig.reconcile(rig.apply("Table", "t", {**WITH_KEY, "name": "T"}))
    assert [each for each in rig.queries if " KEYS " in each] == ['SHOW PRIMARY KEYS IN TABLE "D"."PUBLIC"."T"']


async def test_shared_listing_of_keys_gives_each_table_its_own(rig: ReconcilerRig) -> None:
    keys = [rig.apply("Table", name.lower(), {**WITH_KEY, "name": name}) for name in "ABC"]
    await rig.reconcile(*keys)
    rig.sql("ALTER TABLE D.PUBLIC.B DROP PRIMARY KEY", "R")
    for each in keys:
        rig.stored(each)["metadata"]["annotations"] = {RECONCILE_NOW: "1"}
    rig.queries.clear()
    (sent,) = await rig.reconcile(*keys, concurrently=True)
    assert sent.startswith('ALTER TABLE "D"."PUBLIC"."B" ADD')
    assert 'SHOW PRIMARY KEYS IN SCHEMA "D"."PUBLIC"' in rig.queries


async def test_concurrent_grants_on_distinct_objects_share_the_listing_of_their_grantee(rig: ReconcilerRig) -> None:
    keys = [apply_grant(rig, f"T{number}") for number in range(COUNT)]
    assert len(await rig.reconcile(*keys, concurrently=True)) == COUNT
    assert not any(map(rig.sync_error, keys))
    # Each proof needs one query by object. The four listings, and the reads that confirm the grants, are shared.
    assert len(rig.queries) <= 4 + COUNT + COUNT // 2


@pytest.mark.parametrize("printed", ["D.PUBLIC.T0", "t0", ""])
async def test_foreign_grant_is_not_sent_however_the_listing_prints_its_name(rig: ReconcilerRig, printed: str) -> None:
    keys = [apply_grant(rig, f"T{number}") for number in range(3)]
    rig.sql("GRANT SELECT ON TABLE D.PUBLIC.T0 TO ROLE READER", "R")
    rig.rewrite_rows = lambda text, rows: [{**row, "name": printed} for row in rows] if "READER" in text else rows
    assert not [each for each in await rig.reconcile(*keys, concurrently=True) if "T0" in each]
    assert rig.sync_error(keys[0]).startswith("ResourceAlreadyExists")


async def test_older_grant_that_the_listing_omits_is_not_owned(rig: ReconcilerRig) -> None:
    keys = [apply_grant(rig, f"T{number}") for number in range(3)]
    rig.sql("GRANT SELECT ON TABLE D.PUBLIC.T0 TO ROLE READER", "R")
    rig.rewrite_rows = lambda text, rows: (
        ()
        if "READER" in text
        else [{**row, "created_on": row["created_on"].replace(year=2020)} for row in rows]  # type: ignore[attr-defined]
        if '"T0"' in text
        else rows
    )
    await rig.reconcile(*keys, concurrently=True)
    assert rig.sync_error(keys[0]).startswith("ResourceAlreadyExists")
    assert not any(map(rig.sync_error, keys[1:]))


async def test_object_that_a_shared_listing_omits_is_queried_by_name(rig: ReconcilerRig) -> None:
    keys = [rig.apply("Sequence", name.lower(), {**IN_SCHEMA, "name": name}) for name in "ABC"]
    rig.rewrite_rows = lambda text, rows: () if text.startswith("SHOW SEQUENCES IN") else rows
    await rig.reconcile(*keys, concurrently=True)
    assert not any(map(rig.sync_error, keys))


async def test_create_writes_the_status_once_and_no_event(rig: ReconcilerRig, monkeypatch: pytest.MonkeyPatch) -> None:
    key, writes = rig.apply("Table", "t", {**TABLE, "name": "T"}), itertools.count()
    monkeypatch.setattr(rig.kube.crash_point, "after", writes.__next__)
    await rig.reconcile(key)
    # The finalizer, the claim, the attempt, the proof and the status.
    assert (next(writes), rig.events, rig.sync_error(key)) == (5, [], "")


async def test_field_that_is_removed_after_a_crash_during_the_create_is_reset(rig: ReconcilerRig) -> None:
    for at in itertools.count(1):
        key = rig.apply("Sequence", f"s{at}", {**IN_SCHEMA, "name": f"S{at}", "comment": "c"})
        crash = rig.kube.crash_point = CrashPoint(at, done=False)
        with suppress(ProcessCrashed):
            await rig.reconcile(key)
        rig.kube.crash_point = CrashPoint(0, done=False)
        del rig.stored(key)["spec"]["comment"]
        await rig.reconcile(key)
        assert [row["comment"] or "" for row in rig.sql(f"SHOW SEQUENCES LIKE 'S{at}' IN SCHEMA D.PUBLIC")] == [""]
        if not crash.reached:
            break


@pytest.mark.parametrize(("edit", "is_deep"), [({"comment": "c"}, False), ({"dataRetentionTimeInDays": 0}, True)])
async def test_edit_of_a_show_column_reads_only_the_row(
    rig: ReconcilerRig, edit: dict[str, Any], is_deep: bool
) -> None:
    key = rig.apply("Table", "t", {**TABLE, "name": "T"})
    await rig.reconcile(key)
    rig.stored(key)["spec"] |= edit
    rig.queries.clear()
    assert len(await rig.reconcile(key)) == 1
    assert not rig.sync_error(key)
    assert any(not each.startswith("SHOW TABLES") for each in rig.queries) == is_deep


async def test_create_reads_the_row_of_a_view_once(rig: ReconcilerRig) -> None:
    await rig.reconcile(key := rig.apply("View", "v", {**IN_SCHEMA, "name": "V", "statement": "SELECT 1 AS A"}))
    assert not rig.sync_error(key)
    assert [each.split()[0] for each in rig.queries if " VIEW" in each] == ["SHOW", "DESCRIBE"]
