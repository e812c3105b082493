"""Tests for grants on all objects of a type, which have one claim per privilege."""

from __future__ import annotations

import itertools

import pytest

from freehold.kube.objects import Key
from freehold.snowflake.observer import object_listings
from tests.harness.fakes.grants.spellings import FAIL_IF_EXISTS
from tests.harness.fakes.reconciler_rig import ReconcilerRig
from tests.harness.permissions import limited

KIND = "GrantPrivilegesToAccountRole"
TABLES = {"objectTypePlural": "TABLES", "inSchema": "D.S"}
READS = {"accountRole": "READER", "privileges": ["SELECT"], "onSchemaObject": {"all": TABLES}}
READS_A = {**READS, "onSchemaObject": {"objectType": "TABLE", "objectName": "D.S.A"}}
GRANT_ALL = 'GRANT SELECT ON ALL TABLES IN SCHEMA "D"."S" TO ROLE "READER"'
REVOKE_ALL = 'REVOKE SELECT ON ALL TABLES IN SCHEMA "D"."S" FROM ROLE "READER"'
ADOPT = {"managementPolicies": {"adoptionPolicy": "adopt"}}


def grants(tables: str) -> list[str]:
    return [f'GRANT SELECT ON TABLE "D"."S"."{each}" TO ROLE "READER"' for each in tables]


def revokes(tables: str) -> list[str]:
    return [each.replace("GRANT", "REVOKE").replace(" TO ", " FROM ") for each in grants(tables)]


@pytest.fixture
def rig() -> ReconcilerRig:
    privileges = "GRANT CREATE DATABASE, CREATE ROLE, CREATE SHARE, RESOLVE ALL ON ACCOUNT TO ROLE R"
    rig = ReconcilerRig(["CREATE ROLE R", "CREATE ROLE READER", privileges])
    for each in ("DATABASE D", "SCHEMA D.S", "TABLE D.S.A (N INT)", "TABLE D.S.B (N INT)", "VIEW D.S.V AS SELECT 1 N"):
        rig.sql(f"CREATE {each}", "R")
    return rig


@pytest.fixture
async def granted(rig: ReconcilerRig) -> Key:
    key = rig.apply(KIND, "all", READS)
    assert await rig.reconcile(key) == [GRANT_ALL]
    return key


async def test_resync_writes_nothing_and_deletion_revokes_all(rig: ReconcilerRig, granted: Key) -> None:
    rig.kube.writes.clear()
    assert (await rig.reconcile(granted), rig.kube.writes, rig.sync_error(granted)) == ([], [], "")
    assert await rig.reconcile(rig.delete(granted)) == [REVOKE_ALL]
    assert not rig.claims


async def test_new_object_and_external_revoke_are_corrected(rig: ReconcilerRig, granted: Key) -> None:
    rig.sql("CREATE TABLE D.S.C (N INT)", "R")
    rig.sql(*revokes("A"))
    assert sorted(await rig.reconcile(granted)) == grants("AC")


async def test_objects_have_no_claims(rig: ReconcilerRig, granted: Key) -> None:
    assert len(rig.claims) == 1
    rig.sql("DROP TABLE D.S.A", "R")
    assert (await rig.reconcile(granted), rig.sync_error(granted), len(rig.claims)) == ([], "", 1)


async def test_foreign_grant_needs_adoption_and_is_then_revoked(rig: ReconcilerRig) -> None:
    rig.sql(*grants("A"))
    assert await rig.reconcile(key := rig.apply(KIND, "all", READS | FAIL_IF_EXISTS)) == []
    assert rig.sync_error(key).startswith("ResourceAlreadyExists")
    assert await rig.reconcile(rig.delete(key)) == []
    key = rig.apply(KIND, "all", READS)
    assert (await rig.reconcile(key), rig.sync_error(key)) == (grants("B"), "")
    assert await rig.reconcile(rig.delete(key)) == [REVOKE_ALL]


async def test_grant_option_on_an_earlier_grant_is_given_and_taken_back(rig: ReconcilerRig) -> None:
    await rig.reconcile(rig.apply(KIND, "one", READS_A))
    key = rig.apply(KIND, "all", {**READS, "withGrantOption": True})
    assert await rig.reconcile(key) == [f"{GRANT_ALL} WITH GRANT OPTION"]
    assert not rig.sync_error(key)
    option = revokes("A")[0].replace("REVOKE", "REVOKE GRANT OPTION FOR")
    assert await rig.reconcile(rig.delete(key)) == [*revokes("B"), option]


async def test_future_grant_on_replaced_object_is_revoked(rig: ReconcilerRig, granted: Key) -> None:
    rig.sql("GRANT SELECT ON FUTURE TABLES IN SCHEMA D.S TO ROLE READER")
    rig.sql("CREATE OR REPLACE TABLE D.S.A (N INT)", "R")
    assert (await rig.reconcile(granted), rig.sync_error(granted)) == ([], "")
    assert sorted(await rig.reconcile(rig.delete(granted))) == revokes("AB")


async def test_removed_single_grant_is_left_to_the_grant_on_all(rig: ReconcilerRig) -> None:
    single, key = rig.apply(KIND, "one", READS_A), rig.apply(KIND, "all", READS)
    assert (await rig.reconcile(single, key), rig.sync_error(key)) == (grants("AB"), "")
    assert (await rig.reconcile(rig.delete(single), key), rig.stored(single)) == ([], {})
    assert await rig.reconcile(rig.delete(key)) == [REVOKE_ALL]


@pytest.mark.usefixtures("granted")
async def test_identical_scope_conflicts(rig: ReconcilerRig) -> None:
    key = rig.apply(KIND, "later", READS)
    assert not await rig.reconcile(key)
    assert rig.sync_error(key).startswith("ConflictDetected")


async def test_claims_are_transferred_without_a_statement(rig: ReconcilerRig, granted: Key) -> None:
    rig.stored(granted)["metadata"]["annotations"] = {"freehold.dev/transfer-to": "n/heir"}
    target = rig.apply(KIND, "heir", READS)
    assert (await rig.reconcile(target, rig.delete(granted), target), rig.stored(granted)) == ([], {})
    assert await rig.reconcile(rig.delete(target)) == [REVOKE_ALL]


@pytest.mark.parametrize("container", [{"inSchema": "D.S"}, {"inDatabase": "D"}], ids=str)
async def test_long_object_list_is_read_in_pages(
    rig: ReconcilerRig, monkeypatch: pytest.MonkeyPatch, container: dict[str, str]
) -> None:
    monkeypatch.setattr(object_listings, "SHOW_ROW_LIMIT", 4)
    for name in "CDEFG":
        rig.sql(f"CREATE TABLE D.S.{name} (N INT)", "R")
    key = rig.apply(KIND, "all", {**READS, "onSchemaObject": {"all": {"objectTypePlural": "TABLES", **container}}})
    assert (await rig.reconcile(key), rig.sync_error(key)) == ([GRANT_ALL], "")
    for name in "ADG":
        rig.sql(*revokes(name))
    assert (await rig.reconcile(key), rig.sync_error(key)) == (grants("ADG"), "")


async def test_truncated_object_list_changes_nothing(rig: ReconcilerRig, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(object_listings, "SHOW_ROW_LIMIT", 2)
    for name in "XY":
        rig.sql(f"CREATE SEQUENCE D.S.{name}", "R")
    on = {"all": {**TABLES, "objectTypePlural": "SEQUENCES"}}
    key = rig.apply(KIND, "all", {**READS, "privileges": ["USAGE"], "onSchemaObject": on})
    assert not await rig.reconcile(key)
    assert "its limit" in rig.sync_error(key)


async def test_database_wide_grant_respects_allowed_schemas(rig: ReconcilerRig) -> None:
    rig.apply_provider_config(allowedObjects=limited(SCHEMA=["*.PUBLIC"]))
    on = {"all": {"objectTypePlural": "TABLES", "inDatabase": "D"}}
    key = rig.apply(KIND, "all", {**READS, "onSchemaObject": on})
    assert not await rig.reconcile(key)
    assert rig.sync_error(key).startswith("NotAllowedByProviderConfig")


async def test_function_overloads_are_granted_by_signature(rig: ReconcilerRig) -> None:
    rig.sql('CREATE SCHEMA D."s 2"', "R")
    for argument in ("INT", "TEXT", "DATE"):
        rig.sql(f"""CREATE FUNCTION D."s 2".F(A {argument}) RETURNS INT AS '1'""", "R")
    on = {"all": {"objectTypePlural": "FUNCTIONS", "inDatabase": "D"}}
    await rig.reconcile(key := rig.apply(KIND, "all", {**READS, "privileges": ["USAGE"], "onSchemaObject": on}))
    for argument in ("INT", "TEXT"):
        rig.sql(f'REVOKE USAGE ON FUNCTION D."s 2".F({argument}) FROM ROLE READER')
    assert sorted(await rig.reconcile(key)) == [
        f'GRANT USAGE ON FUNCTION "D"."s 2"."F"({each}) TO ROLE "READER"' for each in ("NUMBER", "VARCHAR")
    ]


async def test_all_tables_are_granted_to_share(rig: ReconcilerRig) -> None:
    for each in ("CREATE SHARE X", "GRANT USAGE ON DATABASE D TO SHARE X", "GRANT USAGE ON SCHEMA D.S TO SHARE X"):
        rig.sql(each, "R")
    key = rig.apply(
        "GrantPrivilegesToShare", "all", {"share": "X", "privileges": ["SELECT"], "onAllTablesInSchema": "D.S"}
    )
    assert await rig.reconcile(key, key) == ['GRANT SELECT ON ALL TABLES IN SCHEMA "D"."S" TO SHARE "X"']
    assert not rig.sync_error(key)


async def test_ownership_of_all_tables_transfers_only_own_tables_under_fail_if_exists(rig: ReconcilerRig) -> None:
    for each in ("GRANT MANAGE GRANTS ON ACCOUNT TO ROLE R", "GRANT OWNERSHIP ON TABLE D.S.B TO ROLE SYSADMIN"):
        rig.sql(each)
    policies = {"adoptionPolicy": "fail-if-exists"}
    key = rig.apply("GrantOwnership", "all", {"all": TABLES, "accountRole": "READER", "managementPolicies": policies})
    assert await rig.reconcile(key, key) == ['GRANT OWNERSHIP ON TABLE "D"."S"."A" TO ROLE "READER"']
    assert rig.sync_error(key).startswith('ResourceAlreadyExists: grant OWNERSHIP ON TABLE "D"."S"."B"')


@pytest.mark.slow
@pytest.mark.parametrize("order", list(itertools.permutations(range(3))), ids=str)
async def test_grantee_object_and_grant_can_be_deleted_in_any_order(rig: ReconcilerRig, order: tuple[int, ...]) -> None:
    on = {"all": {**TABLES, "objectTypePlural": "VIEWS"}}
    keys = [
        rig.apply("AccountRole", "q", {"name": "Q"}),
        rig.apply("View", "w", {"databaseName": "D", "schemaName": "S", "name": "W", "statement": "SELECT 1 N"}),
        rig.apply(KIND, "all", {**READS, "accountRole": "Q", "onSchemaObject": on}),
    ]
    assert 'GRANT SELECT ON ALL VIEWS IN SCHEMA "D"."S" TO ROLE "Q"' in await rig.reconcile(*keys)
    await rig.reconcile(*(rig.delete(keys[at]) for at in order))
    assert not [rig.sync_error(key) for key in keys if rig.stored(key)]
    assert not rig.claims


async def test_accepted_but_unexecuted_grant_is_reported(rig: ReconcilerRig) -> None:
    for each in ("GRANT OWNERSHIP ON TABLE D.S.A TO ROLE SYSADMIN", "GRANT SELECT ON TABLE D.S.A TO ROLE R"):
        rig.sql(each)
    key = rig.apply(KIND, "all", READS)
    await rig.reconcile(key)
    assert rig.sync_error(key).startswith("GrantNotExecuted")
    assert '1 grant cannot be made: SELECT ON TABLE "D"."S"."A" TO' in rig.sync_error(key)
    assert "GRANT MANAGE GRANTS" in rig.sync_error(key)


async def test_missing_container_is_named(rig: ReconcilerRig) -> None:
    key = rig.apply(KIND, "all", {**READS, "onSchemaObject": {"all": {**TABLES, "inSchema": "D.LATER"}}})
    await rig.reconcile(key)
    assert 'schema "D"."LATER", which does not exist or is not visible to role R. Create it' in rig.sync_error(key)


@pytest.mark.parametrize(
    "on",
    [READS_A["onSchemaObject"], {"all": TABLES}, {"future": TABLES}],
    ids=["one", "all", "future"],
)
async def test_removed_grant_has_one_event_that_says_revoked(rig: ReconcilerRig, on: object) -> None:
    rig.sql("GRANT MANAGE GRANTS ON ACCOUNT TO ROLE R")
    await rig.reconcile(key := rig.apply(KIND, "g", {**READS, "onSchemaObject": on}))
    before = len(rig.events)
    await rig.reconcile(rig.delete(key))
    assert [(reason, "was revoked" in message) for reason, message in rig.events[before:]] == [("Revoked", True)]


async def test_removed_grant_on_an_empty_schema_does_not_say_revoked(rig: ReconcilerRig) -> None:
    on = {"all": {**TABLES, "inSchema": "D.PUBLIC"}}
    await rig.reconcile(key := rig.apply(KIND, "g", {**READS, "onSchemaObject": on}))
    before = len(rig.events)
    await rig.reconcile(rig.delete(key))
    assert [(reason, "needed no REVOKE" in message) for reason, message in rig.events[before:]] == [("Released", True)]
