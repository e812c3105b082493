"""Tests that an object is moved to another schema or database by the rules of a rename."""

from __future__ import annotations

from typing import Any

import pytest

from freehold.admission.result import Outcome
from tests.harness.fakes.estate import Estate, crashed_estates
from tests.harness.tenants.shared_account import SharedAccount, finance, sales, sales_objects
from tests.unit.controllers.snowflake.managed.objects.rename.test_renames import (
    ADOPT,
    COLUMNS,
    GRANT,
    claimed,
    new_estate,
    reason,
)
from tests.unit.tenancy.test_consent import access

pytestmark = pytest.mark.slow
exhaustive = pytest.mark.exhaustive

TABLE = {"name": "T", "databaseName": "A", "schemaName": "S", "columns": COLUMNS}
TO_Z = {"schemaName": "Z", "previousSchemaName": "S"}
TO_B = {"databaseName": "B", "previousDatabaseName": "A"}
MOVE = 'ALTER TABLE "A"."S"."T" RENAME TO "A"."Z"."T"'
MOVE_SCHEMA = 'ALTER SCHEMA "A"."S" RENAME TO "B"."S"'
BY_REF = {"objectType": "TABLE", "objectRef": {"kind": "Table", "name": "table"}}
IN_S = {"objectTypePlural": "TABLES", "inSchema": "A.S"}


def select(on: dict[str, Any], role: str = "READER") -> dict[str, Any]:
    return {"accountRole": role, "privileges": ["SELECT"], "onSchemaObject": on}


def containers() -> Estate:
    estate = new_estate()
    for each in ("DATABASE A", "DATABASE B", "SCHEMA A.Z", "ROLE READER"):
        estate.sql(f"CREATE {each}", "R")
    estate.apply("Schema", "schema", {"name": "S", "databaseName": "A"})
    return estate


async def populated(on: dict[str, Any] | None = None) -> Estate:
    estate = containers()
    estate.apply("Table", "table", TABLE)
    if on:
        estate.apply(GRANT, "grant", select(on))
    await estate.settle()
    assert not estate.errors
    return estate


def granted(estate: Estate) -> set[str]:
    return {row["name"] for row in estate.sql("SHOW GRANTS TO ROLE READER")}


async def commit(estate: Estate, **edits: dict[str, Any]) -> list[str]:
    """Plan and apply edits, by resource name. Return the statements, which the plan must have shown."""
    specs = {key: {**estate.stored(key)["spec"], **edits.get(key.name, {})} for key in estate.keys}
    entries = await estate.plan({key: {k: v for k, v in each.items() if v is not None} for key, each in specs.items()})
    for name, changes in edits.items():
        estate.edit(name, **changes)
    sent = await estate.settle(estate.keys[::-1])
    assert not estate.errors
    assert sorted(each for entry in entries for each in entry.statements) == sorted(sent), "\n".join(sent)
    return sent


async def test_grant_follows_a_move_and_its_revert() -> None:
    estate = await populated(BY_REF)
    before = claimed(estate)
    assert await commit(estate, table=TO_Z) == [MOVE]
    assert claimed(estate) == {each.replace('"S"."T"', '"Z"."T"') for each in before}
    assert len(await commit(estate, table={"schemaName": "S", "previousSchemaName": None})) == 1
    assert (claimed(estate), granted(estate)) == (before, {"A.S.T"})


async def test_contents_follow_a_schema_and_a_level_leaves_the_old_database() -> None:
    estate = await populated()
    estate.cached_kinds = ("Schema", "Claim")
    estate.edit("table", databaseName=None, schemaName=None, schemaRef={"name": "schema"})
    estate.apply("RoleAccess", "access", {"roleName": "READER", "schemas": [{"name": "A.S", "level": "Read"}]})
    await estate.settle()
    sent = await commit(estate, schema=TO_B, access={"schemas": [{"name": "B.S", "level": "Read"}]})
    assert (sent[0], len(sent), granted(estate)) == (MOVE_SCHEMA, 3, {"B", "B.S", "B.S.T"})


@exhaustive
async def test_move_by_reference_with_renames_of_the_table_and_of_its_new_schema() -> None:
    estate = await populated(BY_REF)
    estate.apply("Schema", "other", {"name": "X", "databaseName": "B"})
    await estate.settle()
    table = TO_Z | TO_B | {"databaseName": None, "schemaName": None, "schemaRef": {"name": "other"}}
    sent = await commit(
        estate, table=table | {"name": "U", "previousName": "T"}, other={"name": "Y", "previousName": "X"}
    )
    assert (len(sent), granted(estate)) == (2, {"B.Y.U"})


async def test_plan_creates_the_new_schema_first() -> None:
    estate = await populated(BY_REF)
    estate.sql("DROP SCHEMA A.Z", "R")
    estate.apply("Schema", "other", {"name": "Z", "databaseName": "A"})
    assert await commit(estate, table=TO_Z) == ['CREATE SCHEMA "A"."Z"', MOVE]


async def test_object_gets_the_grants_of_its_new_container_and_loses_the_others() -> None:
    estate = await populated({"all": IN_S})
    estate.apply(GRANT, "other", select({"all": IN_S | {"inSchema": "A.Z"}}, "PUBLIC"))
    await estate.settle()
    sent = await commit(estate, table=TO_Z)
    assert (sorted(each.split()[0] for each in sent), granted(estate)) == (["ALTER", "GRANT", "REVOKE"], set())


async def test_contents_of_a_schema_lose_the_grants_of_the_old_database() -> None:
    estate = await populated({"all": {"objectTypePlural": "TABLES", "inDatabase": "A"}})
    await commit(estate, schema=TO_B, table={"databaseName": "B"})
    assert granted(estate) == set()


async def test_move_waits_until_a_future_rule_has_recorded_the_object() -> None:
    estate = containers()
    estate.apply(GRANT, "grant", select({"future": IN_S}))
    await estate.settle()
    await estate.reconcile(estate.apply("Table", "table", TABLE))
    assert (await estate.reconcile(estate.edit("table", **TO_Z)), granted(estate)) == ([], {"A.S.T"})
    assert ((await estate.settle())[0], estate.errors, granted(estate)) == (MOVE, {}, set())


@pytest.mark.parametrize(
    ("statements", "edit", "error"),
    [
        ([], {"schemaName": "Z"}, "To move it instead, set spec.previousSchemaName to 'S', and no"),
        (["CREATE TABLE A.Z.T (N INT)"], TO_Z, "ResourceAlreadyExists"),
        (["DROP SCHEMA A.Z"], TO_Z, "DependencyNotReady"),
        (["DROP TABLE A.S.T", "CREATE TABLE A.S.T (N INT)"], TO_Z, "Replaced"),
        (["CREATE MATERIALIZED VIEW A.S.M AS SELECT N FROM A.S.T"], TO_Z, "its materialized views"),
        (['CREATE SCHEMA A."*"'], TO_Z | {"schemaName": "*"}, "as a pattern"),
        (
            [
                "ALTER SCHEMA A.Z ENABLE MANAGED ACCESS",
                "GRANT ROLE READER TO ROLE R",
                "GRANT OWNERSHIP ON SCHEMA A.Z TO ROLE READER",
            ],
            TO_Z,
            "from role R to role READER",
        ),
        (
            ["CREATE SCHEMA B.S", "CREATE DATABASE ROLE A.D", "GRANT SELECT ON TABLE A.S.T TO DATABASE ROLE A.D"],
            TO_B,
            "limited to one database",
        ),
    ],
)
async def test_move_is_refused(statements: list[str], edit: dict[str, str], error: str) -> None:
    estate = await populated()
    for each in statements:
        estate.sql(each, "R")
    assert await estate.reconcile(estate.edit("table", **edit)) == []
    assert error in estate.errors["table"]


@pytest.mark.parametrize("remedy", ["confirm", "tag"])
async def test_loss_of_an_inherited_tag_needs_a_confirmation(remedy: str) -> None:
    estate = await populated()
    for each in ("CREATE TAG A.S.PII", "ALTER SCHEMA A.S SET TAG A.S.PII = 'x'"):
        estate.sql(each, "R")
    key = estate.edit("table", **TO_Z)
    assert await estate.reconcile(key) == []
    assert 'it may lose tag values that it inherits from "A"."S"' in estate.errors["table"]
    estate.sql("CREATE WAREHOUSE W", "R")
    estate.warehouse = "W"
    assert (await estate.reconcile(key), reason(estate, "table")) == ([], "ConfirmationRequired")
    if remedy == "tag":
        estate.sql("ALTER SCHEMA A.Z SET TAG A.S.PII = 'x'", "R")
    else:
        estate.confirm(key)
    assert await estate.settle() == [MOVE]


async def test_move_by_hand_is_recorded_without_a_statement() -> None:
    estate = await populated()
    estate.sql(MOVE, "R")
    await estate.reconcile(estate.key("table"))
    assert "set spec.previousSchemaName to 'S'" in estate.errors["table"]
    assert await commit(estate, table=TO_Z) == []


async def test_object_is_created_if_its_previous_container_does_not_exist() -> None:
    estate = containers()
    estate.apply("Table", "table", TABLE | {"previousDatabaseName": "GONE"})
    assert (len(await estate.settle()), estate.errors) == (2, {})


async def test_object_leaves_a_transfer_of_all_objects() -> None:
    estate = containers()
    await estate.settle()
    estate.sql("GRANT ROLE READER TO ROLE R")
    estate.sql("CREATE TABLE A.S.T (N INT)", "R")
    # A table that has a resource is skipped, so it is adopted only after its transfer.
    estate.apply("GrantOwnership", "owner", {"accountRole": "READER", "all": IN_S})
    await estate.settle()
    columns = [{"name": "N", "type": "INT"}]
    estate.apply("Table", "table", TABLE | {"columns": columns, "managementPolicies": {"adoptionPolicy": "adopt"}})
    await estate.settle()
    assert (await commit(estate, table=TO_Z), granted(estate)) == ([MOVE], {"A.Z.T"})


async def test_exception_of_a_pattern_gets_no_grant_during_its_move() -> None:
    estate = await populated()
    entry = {"type": "TABLE", "name": "A.*.*", "privileges": ["SELECT"], "except": ["A.S.T"]}
    estate.apply("RoleAccess", "access", {"roleName": "READER", "objects": [entry]})
    await estate.settle()
    assert not estate.errors
    estate.edit("table", **TO_Z)
    await estate.settle()
    assert (reason(estate, "access"), granted(estate)) == ("IdentityChanged", set())


async def test_schema_with_an_exception_leaves_a_pattern() -> None:
    estate, entry = await populated(), {"type": "TABLE", "name": "A.*.*", "privileges": ["SELECT"]}
    for each in ("CREATE TABLE A.S.X (N INT)", "GRANT SELECT ON TABLE A.S.X TO ROLE READER"):
        estate.sql(each, "R")
    estate.apply("RoleAccess", "access", {"roleName": "READER", "objects": [entry | {"except": ["A.S.X"]}]})
    await estate.settle()
    estate.edit("schema", **TO_B)
    estate.edit("table", databaseName="B")
    estate.edit("access", objects=[entry])
    await estate.settle()
    assert (estate.errors, granted(estate)) == ({}, {"B.S.X"})


async def test_successor_moves_the_object() -> None:
    estate = await populated()
    estate.cached_kinds = ("Table",)
    estate.apply("Table", "next", TABLE | TO_Z)
    await estate.reconcile(estate.key("next"))
    estate.delete(estate.edit("table", deletionPolicy="Delete"))
    assert (await estate.settle(), estate.errors) == ([MOVE], {})


@pytest.mark.parametrize("then", ["nothing", *(pytest.param(each, marks=exhaustive) for each in ("revert", "rename"))])
async def test_crash_after_any_write_converges(then: str) -> None:
    async def prepare() -> Estate:
        estate = await populated(BY_REF)
        estate.edit("table", **TO_Z)
        return estate

    async for estate, sent in crashed_estates(prepare):
        if then == "revert":
            estate.edit("table", schemaName="S", previousSchemaName=None)
        elif then == "rename":
            estate.edit("schema", name="X", previousName="S")
            estate.edit("table", previousSchemaName="X")
        statements = [*sent, *await estate.settle()]
        assert all("RENAME TO" in each for each in statements)
        expected = "A.S.T" if then == "revert" else "A.Z.T"
        assert (estate.errors, granted(estate), len(estate.claims)) == ({}, {expected}, 3)


async def test_leaving_a_container_needs_the_allow_list_and_the_consent_of_its_owner() -> None:
    account, key, moved = (
        SharedAccount(),
        sales("Table"),
        TABLE | TO_Z | TO_B | {"databaseName": "SALES", "schemaName": "RAW"},
    )

    async def refusal(spec: dict[str, Any]) -> str:
        account.put(key, TABLE)
        result = await account.review(key, spec)
        assert (result.outcome, await account.reconcile(account.put(key, spec))) == (Outcome.DENIED, [])
        assert account.sync_error(key).startswith(f"{result.cause}: ")
        return account.sync_error(key)

    account.allow(allowedObjects=sales_objects(SCHEMA=["A.S", "SALES.RAW"]))
    await account.create(finance("Database"), {"name": "A"} | access("createIn"))
    await account.create(sales("Schema"), {"name": "S", "databaseName": "A"})
    await account.create(key, TABLE)
    assert 'attachTo on database "A"' in await refusal(moved)
    account.allow(allowedObjects=sales_objects(DATABASE=["A", "SALES"]), allowedOperations=["Adopt"])
    assert "does not allow attachTo" in await refusal(moved)
    await account.create(finance("Database"), {"name": "A"} | access("attachTo"))
    assert "does not allow createIn" in await refusal(TABLE | TO_Z | {"schemaName": "PUBLIC"})
    adopter = moved | {"name": "U", "previousSchemaName": "PUBLIC", "managementPolicies": ADOPT}
    assert "does not allow createIn" in (await account.review(sales("Table", "adopter"), adopter)).message
    await account.create(key, moved)


async def test_claim_on_a_replaced_schema_does_not_allow_taking_its_tables() -> None:
    account = SharedAccount()
    account.allow(allowedObjects=sales_objects(DATABASE=["A"]), allowedOperations=["Adopt"])
    await account.create(finance("Database"), {"name": "A"} | access("createIn"))
    for each in "SZ":
        await account.create(sales("Schema", each.lower()), {"name": each, "databaseName": "A"})
    for each in ("CREATE OR REPLACE SCHEMA A.S", "CREATE TABLE A.S.T (N INT)"):
        account.sql(each, "R")
    key = account.put(sales("Table"), TABLE | TO_Z | {"managementPolicies": ADOPT})
    assert await account.reconcile(key) == []
    assert account.sync_error(key).startswith("NotAllowedByOwner")


async def test_grant_of_another_namespace_ends_with_the_consent_of_the_old_container() -> None:
    account = SharedAccount()
    account.allow(allowedObjects=sales_objects(DATABASE=["A", "SALES"]))
    await account.create(finance("Database"), {"name": "A"} | access("grantOn"))
    await account.create(finance("Table"), TABLE | {"schemaName": "PUBLIC"})
    key = await account.create(
        sales(GRANT), select({"objectType": "TABLE", "objectName": "A.PUBLIC.T"}, "SALES_READER")
    )
    await account.create(finance("Table"), TABLE | TO_B | {"databaseName": "SALES", "schemaName": "PUBLIC"})
    await account.reconcile(key)
    assert await account.reconcile(key) == ['REVOKE SELECT ON TABLE "SALES"."PUBLIC"."T" FROM ROLE "SALES_READER"']


async def test_webhook_admits_a_move_and_its_grants_in_any_order() -> None:
    account = SharedAccount()
    await account.create(finance("Database"), {"name": "A"})
    for each in "SZ":
        await account.create(finance("Schema", each.lower()), {"name": each, "databaseName": "A"})
    table = await account.create(finance("Table"), TABLE)
    grant = await account.create(finance(GRANT), select({"objectType": "TABLE", "objectName": "A.S.T"}, "SALES_READER"))
    denied = await account.review(table, TABLE | {"schemaName": "Z"})
    assert (denied.outcome, "spec.previousSchemaName to 'S'" in denied.message) == (Outcome.DENIED, True)
    edited = await account.review(grant, select({"objectType": "TABLE", "objectName": "A.Z.T"}, "SALES_READER"))
    assert edited.outcome is Outcome.ALLOWED
    await account.create(table, TABLE | TO_Z)
    await account.create(table, TABLE)
