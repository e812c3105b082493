"""Tests that grants on many objects take few statements, and that long work runs in slices."""

from __future__ import annotations

from typing import Any

import pytest

from freehold.snowflake.client.reads import show_cache
from freehold.snowflake.observer import grant_listings
from freehold_controllers.snowflake.managed.base import slices
from freehold_devstack.snowflake.engine.seed import SeedAccount
from tests.harness.fakes.reconciler_rig import ReconcilerRig

pytestmark = pytest.mark.slow

KIND = "GrantPrivilegesToAccountRole"
ALL = {"all": {"objectTypePlural": "TABLES", "inSchema": "D.S"}}
READS = {"accountRole": "READER", "privileges": ["SELECT"], "onSchemaObject": ALL}
TABLES = 45


def account(**settings: Any) -> ReconcilerRig:
    privileges = "GRANT CREATE DATABASE, CREATE ROLE, CREATE SHARE, MANAGE GRANTS ON ACCOUNT TO ROLE R"
    rig = ReconcilerRig(["CREATE ROLE R", "CREATE ROLE READER", privileges], SeedAccount(**settings))
    for each in ("DATABASE D", "SCHEMA D.S", *(f"TABLE D.S.T{number} (N INT)" for number in range(TABLES))):
        rig.sql(f"CREATE {each}", "R")
    return rig


@pytest.fixture
def rig() -> ReconcilerRig:
    return account()


def count_readable(rig: ReconcilerRig) -> int:
    rows = (row for number in range(TABLES) for row in rig.sql(f"SHOW GRANTS ON TABLE D.S.T{number}"))
    return sum(row["grantee_name"] == "READER" for row in rows)


def on_table(number: int) -> dict[str, Any]:
    return {**READS, "onSchemaObject": {"objectType": "TABLE", "objectName": f"D.S.T{number}"}}


async def test_statements_do_not_depend_on_the_number_of_tables(rig: ReconcilerRig) -> None:
    key = rig.apply(KIND, "all", {**READS, "privileges": ["SELECT", "INSERT"]})
    expected = ['GRANT INSERT, SELECT ON ALL TABLES IN SCHEMA "D"."S" TO ROLE "READER"']
    assert (await rig.reconcile(key), rig.sync_error(key), len(rig.claims)) == (expected, "", 2)
    rig.queries.clear()
    assert (await rig.reconcile(key), len(rig.queries)) == ([], 5)
    assert (len(await rig.reconcile(rig.delete(key))), count_readable(rig)) == (1, 0)


async def test_revocation_around_a_kept_grant_shows_its_progress(
    rig: ReconcilerRig, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(slices, "SLICE_REQUESTS", 20)
    await rig.reconcile(rig.apply(KIND, "kept", on_table(0)))
    key = rig.apply(KIND, "all", READS)
    await rig.reconcile(key)
    await rig.reconcile(rig.delete(key), key)
    assert rig.sync_error(key) == "InProgress: revoked 40 of 44 grants"
    await rig.reconcile(key)
    assert (rig.stored(key), count_readable(rig)) == ({}, 1)


async def test_tables_that_cannot_be_granted_on_are_tried_once(rig: ReconcilerRig) -> None:
    rig.sql("REVOKE MANAGE GRANTS ON ACCOUNT FROM ROLE R")
    rig.sql("GRANT RESOLVE ALL ON ACCOUNT TO ROLE R")
    for number in range(20):
        rig.sql(f"GRANT OWNERSHIP ON TABLE D.S.T{number} TO ROLE SYSADMIN")
    sent: list[str] = []
    rig.before_write = sent.append
    key = rig.apply(KIND, "all", READS)
    await rig.reconcile(key)
    assert (len(sent), count_readable(rig)) == (1, 25)
    assert "20 grants cannot be made" in rig.sync_error(key)


async def test_cut_listing_is_replaced_by_reads_of_each_table(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(grant_listings, "SHOW_ROW_LIMIT", 50)
    rig = account(grant_row_limit=50)
    key = rig.apply(KIND, "all", {**READS, "privileges": ["SELECT", "INSERT"]})
    monkeypatch.setattr(slices, "SLICE_REQUESTS", 20)
    await rig.reconcile(key)
    assert "read the grants on 19 of 45 objects" in rig.sync_error(key)
    assert (await rig.reconcile(key, key, key), rig.sync_error(key)) == ([], "")
    rig.sql("REVOKE SELECT ON TABLE D.S.T9 FROM ROLE READER")
    assert len(await rig.reconcile(*[key] * 3)) == 1
    await rig.reconcile(*[rig.delete(key)] * 20)
    assert (rig.stored(key), count_readable(rig)) == ({}, 0)


async def test_listing_beyond_the_limit_is_complete(rig: ReconcilerRig, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(grant_listings, "SHOW_ROW_LIMIT", 50)
    key = rig.apply(KIND, "all", {**READS, "privileges": ["SELECT", "INSERT"]})
    await rig.reconcile(key)
    assert not rig.sync_error(key)
    assert not [each for each in rig.queries if each.startswith("SHOW GRANTS ON")]


async def test_cut_listing_does_not_hide_a_grant_to_a_share(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(show_cache, "SHOW_ROW_LIMIT", 4)
    rig = account(grant_row_limit=4)
    rig.sql("CREATE SHARE X", "R")
    for each in ("USAGE ON DATABASE D", "USAGE ON SCHEMA D.S", "SELECT ON TABLE D.S.T0", "SELECT ON TABLE D.S.T1"):
        rig.sql(f"GRANT {each} TO SHARE X", "R")
    key = rig.apply("GrantPrivilegesToShare", "x", {"share": "X", "privileges": ["SELECT"], "onTable": "D.S.T9"})
    assert (len(await rig.reconcile(key, key)), rig.sync_error(key)) == (1, "")
    assert len(await rig.reconcile(rig.delete(key))) == 1


async def test_single_grants_share_the_listing_of_their_grantee(rig: ReconcilerRig) -> None:
    keys = [rig.apply(KIND, f"t{number}", on_table(number)) for number in range(TABLES)]
    await rig.reconcile(*keys)
    rig.queries.clear()
    rig.kube.writes.clear()
    assert (await rig.reconcile(*keys, not_before=0), rig.kube.writes, len(rig.queries)) == ([], [], 7)
    assert sum(each.startswith("SHOW GRANTS") for each in rig.queries) == 3


async def test_grants_on_few_objects_share_the_listings_of_these(rig: ReconcilerRig) -> None:
    keys = []
    for role in range(10):
        rig.sql(f"CREATE ROLE Q{role}", "R")
        keys += [rig.apply(KIND, f"q{role}-{n}", {**on_table(n), "accountRole": f"Q{role}"}) for n in range(2)]
    await rig.reconcile(*keys)
    rig.queries.clear()
    await rig.reconcile(*keys, not_before=0)
    assert (len(rig.queries), sum(each.startswith("SHOW GRANTS") for each in rig.queries)) == (6, 2)


async def test_listing_of_the_grantee_tells_objects_of_the_same_name_apart(rig: ReconcilerRig) -> None:
    keys = []
    for name in "XY":
        rig.sql(f"CREATE SEQUENCE D.S.{name}", "R")
        on = {"objectType": "SEQUENCE", "objectName": f"D.S.{name}"}
        keys.append(rig.apply(KIND, name.lower(), {**READS, "privileges": ["USAGE"], "onSchemaObject": on}))
    await rig.reconcile(*keys)
    rig.sql("CREATE FILE FORMAT D.S.Y TYPE = CSV", "R")
    rig.sql("GRANT USAGE ON FILE FORMAT D.S.Y TO ROLE READER")
    rig.sql("REVOKE USAGE ON SEQUENCE D.S.Y FROM ROLE READER")
    assert await rig.reconcile(*keys, not_before=0) == ['GRANT USAGE ON SEQUENCE "D"."S"."Y" TO ROLE "READER"']


async def test_future_grants_share_the_listings_of_the_schemas(rig: ReconcilerRig) -> None:
    keys, on = [], {"future": {"objectTypePlural": "TABLES", "inDatabase": "D"}}
    for number in range(10):
        rig.sql(f"CREATE SCHEMA D.S{number}", "R")
        rig.sql(f"CREATE ROLE Q{number}", "R")
        keys.append(rig.apply(KIND, f"q{number}", {**READS, "accountRole": f"Q{number}", "onSchemaObject": on}))
    await rig.reconcile(*keys)
    assert sum(each.startswith("SHOW FUTURE GRANTS IN SCHEMA") for each in rig.queries) == 12


async def test_ownership_of_all_tables_is_transferred_and_returned_in_batches(rig: ReconcilerRig) -> None:
    key = rig.apply("GrantOwnership", "all", {**ALL, "accountRole": "READER", "onDelete": "ReturnToOperatorRole"})
    assert len(await rig.reconcile(key)) == slices.OWNERSHIP_BATCH
    assert rig.sync_error(key).endswith("checked 20 of 45 objects")
    await rig.reconcile(key, key)
    assert (rig.sync_error(key), count_readable(rig)) == ("", TABLES)
    rig.queries.clear()
    assert (await rig.reconcile(key), len(rig.queries)) == ([], 4)
    await rig.reconcile(rig.delete(key))
    assert rig.sync_error(key).endswith("20 of 46 claims")
    await rig.reconcile(key, key)
    assert (rig.stored(key), count_readable(rig)) == ({}, 0)


async def test_kept_privilege_does_not_keep_the_others_from_being_revoked_at_once(rig: ReconcilerRig) -> None:
    key = rig.apply(KIND, "all", {**READS, "privileges": ["SELECT", "INSERT", "DELETE"]})
    await rig.reconcile(key)
    table = rig.sql("SHOW GRANTS TO ROLE READER")[0]["name"]
    on_table = {"objectType": "TABLE", "objectName": table}
    await rig.reconcile(rig.apply(KIND, "one", {**READS, "onSchemaObject": on_table}))
    first, *others = await rig.reconcile(rig.delete(key))
    assert first.startswith("REVOKE DELETE, INSERT ON ALL TABLES")
    assert all(each.startswith("REVOKE SELECT ON TABLE") for each in others)


async def test_privileges_of_a_large_scope_are_revoked_from_one_listing(rig: ReconcilerRig) -> None:
    key = rig.apply(KIND, "all", {**READS, "privileges": ["SELECT", "INSERT", "DELETE"]})
    await rig.reconcile(key)
    rig.queries.clear()
    # The role, the schema, the tables and both listings of grants are read before and after the REVOKE.
    assert (len(await rig.reconcile(rig.delete(key))), len(rig.queries)) == (1, 10)
    assert (await rig.reconcile(key), rig.stored(key), count_readable(rig)) == ([], {}, 0)


@pytest.mark.parametrize("view_stays", [False, True])
async def test_tables_beside_a_view_are_revoked_at_once_unless_it_keeps_its_grant(
    rig: ReconcilerRig, view_stays: bool
) -> None:
    rig.sql("CREATE VIEW D.S.V AS SELECT 1 AS N", "R")
    key = rig.apply("RoleAccess", "all", {"roleName": "READER", "schemas": [{"name": "D.S", "level": "Read"}]})
    await rig.reconcile(key)
    if view_stays:
        on_view = {"objectType": "VIEW", "objectName": "D.S.V"}
        await rig.reconcile(rig.apply(KIND, "view", {**READS, "onSchemaObject": on_view}))
    statements = await rig.reconcile(rig.delete(key))
    assert any("ON ALL TABLES" in statement for statement in statements) != view_stays
    readable = [row["name"] for row in rig.sql("SHOW GRANTS TO ROLE READER")]
    assert readable == (["D.S.V"] if view_stays else [])
