"""Hybrid tables, dynamic Iceberg tables and catalog-linked databases in the reconciler."""

from __future__ import annotations

from typing import Any

import pytest

from freehold.kube.objects import Key
from freehold_devstack.snowflake.statements.grants import targets
from tests.harness.fakes.estate import Estate

pytestmark = pytest.mark.slow

X = {"databaseName": "D", "schemaName": "PUBLIC", "name": "X"}
KEY = {"type": "PrimaryKey", "columns": ["A"]}
TABLE = {**X, "columns": [{"name": "A", "type": "INT"}], "constraints": [KEY]}
LINKED = {"name": "L", "catalog": "C"}
QUERY = "SELECT A FROM D.PUBLIC.T"
DYNAMIC = {**X, "targetLag": "1 hour", "warehouseName": "W", "query": QUERY}
ICEBERG = {**DYNAMIC, "iceberg": True, "externalVolume": "SNOWFLAKE_MANAGED"}
ADOPT = {"managementPolicies": {"adoptionPolicy": "adopt"}}
CATALOG = (
    "CATALOG INTEGRATION C CATALOG_SOURCE = ICEBERG_REST TABLE_FORMAT = ICEBERG ENABLED = TRUE "
    "REST_CONFIG = (CATALOG_URI = 'https://c') REST_AUTHENTICATION = (TYPE = BEARER BEARER_TOKEN = 't')"
)


@pytest.fixture
def estate() -> Estate:
    estate = Estate(["CREATE ROLE R", "GRANT ROLE ACCOUNTADMIN TO ROLE R"])
    for each in ("DATABASE D", "WAREHOUSE W", "TABLE D.PUBLIC.T (A INT)", CATALOG):
        estate.sql(f"CREATE {each}", "R")
    estate.warehouse = "W"
    return estate


async def create(estate: Estate, kind: str, spec: dict[str, Any]) -> Key:
    key = estate.apply(kind, "x", {**spec, "deletionPolicy": "Delete"})
    await estate.reconcile(key, key)
    assert estate.sync_error(key) == ""
    return key


async def test_link_is_read_only_before_it_is_dropped(estate: Estate) -> None:
    key = await create(estate, "CatalogLinkedDatabase", LINKED)
    assert await estate.reconcile(estate.delete(key)) == [
        'ALTER DATABASE "L" UPDATE LINKED_CATALOG SET ALLOWED_WRITE_OPERATIONS = NONE',
        'DROP DATABASE "L"',
    ]


@pytest.mark.parametrize(
    ("kind", "spec"),
    [
        ("Schema", {}),
        ("IcebergTable", {"schemaName": "S", "catalogType": "REST", "catalog": "C", "catalogTableName": "t"}),
    ],
)
async def test_remote_data_is_not_dropped_even_by_force(estate: Estate, kind: str, spec: dict[str, Any]) -> None:
    await create(estate, "CatalogLinkedDatabase", LINKED)
    estate.sql("CREATE SCHEMA L.S", "R")
    key = await create(estate, kind, {"databaseName": "L", "name": "X", **spec})
    estate.stored(key)["metadata"].setdefault("annotations", {})["freehold.dev/force-destroy"] = "true"
    assert await estate.reconcile(estate.delete(key)) == []
    assert "data of the remote catalog of database L" in str(estate.stored(key)["status"])


@pytest.mark.parametrize(
    ("kind", "spec", "query", "cells", "message"),
    [
        ("HybridTable", TABLE, "SHOW INDEXES", {"status": "BUILD VALIDATION FAILURE"}, "BUILD VALIDATION FAILURE"),
        ("CatalogLinkedDatabase", LINKED, "LINK_STATUS", {"s0": '{"executionState": "FAILED"}'}, "link has failed"),
        ("CatalogLinkedDatabase", LINKED, "LINK_STATUS", {"s0": '{"failureDetails": [{}]}'}, "cannot link some"),
    ],
)
async def test_failure_is_reported(
    estate: Estate, kind: str, spec: dict[str, Any], query: str, cells: dict[str, str], message: str
) -> None:
    key = await create(estate, kind, spec)
    estate.rewrite_rows = lambda text, rows: [{**row, **cells} for row in rows] if query in text else rows
    assert await estate.reconcile(key) == []
    assert message in str(estate.stored(key)["status"]["conditions"])


@pytest.mark.parametrize(
    ("kind", "spec", "other", "same_name"),
    [("HybridTable", TABLE, "Table", TABLE), ("CatalogLinkedDatabase", LINKED, "Database", {"name": "L"})],
)
async def test_subtypes_share_their_claim(
    estate: Estate, kind: str, spec: dict[str, Any], other: str, same_name: dict[str, Any]
) -> None:
    await create(estate, kind, spec)
    key = estate.apply(other, "y", same_name | ADOPT)
    assert await estate.reconcile(key) == []
    assert f"is owned by {kind}" in estate.sync_error(key)


@pytest.mark.parametrize(
    ("kind", "spec", "object_type", "selector", "privilege"),
    [
        ("HybridTable", TABLE, "TABLE", "onSchemaObject", "SELECT"),
        ("DynamicTable", ICEBERG, "DYNAMIC TABLE", "onSchemaObject", "SELECT"),
        ("CatalogLinkedDatabase", LINKED, "DATABASE", "onAccountObject", "USAGE"),
    ],
)
async def test_subtypes_take_grants_and_tags(
    estate: Estate, kind: str, spec: dict[str, Any], object_type: str, selector: str, privilege: str
) -> None:
    for each in ("ROLE READER", "TAG D.PUBLIC.G"):
        estate.sql(f"CREATE {each}", "R")
    await create(estate, kind, spec)
    named = {"objectType": object_type, "objectRef": {"kind": kind, "name": "x"}}
    await create(estate, "TagAssociation", {**named, "tagName": "D.PUBLIC.G", "tagValue": "v"})
    grant = {"accountRole": "READER", "privileges": [privilege], selector: named}
    key = await create(estate, "GrantPrivilegesToAccountRole", grant)
    (revoke,) = await estate.reconcile(estate.delete(key))
    assert revoke.startswith(f"REVOKE {privilege} ON {object_type}")


async def test_check_of_a_hybrid_table_is_set_only_by_create(estate: Estate) -> None:
    check = {"name": "C", "type": "Check", "check": "A > 0"}
    key = await create(estate, "HybridTable", {**TABLE, "constraints": [KEY, check]})
    assert len(await estate.reconcile(estate.edit(key, comment="c"))) == 1
    for new in ([check | {"check": "A > 1"}], [check, check | {"name": "E", "check": "A < 9"}]):
        assert await estate.reconcile(estate.edit(key, constraints=[KEY, *new])) == []
        assert estate.sync_error(key).startswith("ImmutableField")
    assert (await estate.reconcile(estate.edit(key, constraints=[KEY, check])), estate.sync_error(key)) == ([], "")


async def test_query_of_a_dynamic_iceberg_table_changes_in_place(estate: Estate) -> None:
    key = await create(estate, "DynamicTable", ICEBERG)
    assert await estate.reconcile(estate.edit(key, query=f"{QUERY} WHERE A > 0")) == []
    (statement,) = await estate.reconcile(estate.confirm(key))
    assert statement.startswith("CREATE OR ALTER DYNAMIC ICEBERG TABLE")
    assert estate.sync_error(key) == ""


def create_dynamic_iceberg(estate: Estate, name: str) -> None:
    options = "TARGET_LAG = DOWNSTREAM WAREHOUSE = W EXTERNAL_VOLUME = 'SNOWFLAKE_MANAGED'"
    estate.sql(f"CREATE DYNAMIC ICEBERG TABLE D.PUBLIC.{name} {options} AS {QUERY}", "R")


async def grant_in_bulk(estate: Estate, scope: str, subtype: str) -> Key:
    estate.sql("CREATE ROLE IF NOT EXISTS READER", "R")
    objects = {scope: {"objectTypePlural": f"{subtype} TABLES", "inSchema": "D.PUBLIC"}}
    spec = {"accountRole": "READER", "privileges": ["SELECT"], "onSchemaObject": objects}
    key = estate.apply("GrantPrivilegesToAccountRole", subtype.lower(), spec)
    await estate.reconcile(key)
    assert estate.sync_error(key) == ""
    return key


def count_grants(estate: Estate) -> int:
    return len(estate.sql("SHOW GRANTS TO ROLE READER", "R"))


async def test_bulk_grant_on_all_iceberg_tables_covers_dynamic_ones(estate: Estate) -> None:
    for each in "XY":
        create_dynamic_iceberg(estate, each)
    key = await grant_in_bulk(estate, "all", "ICEBERG")
    assert count_grants(estate) == 2
    await estate.reconcile(estate.delete(key))
    assert (count_grants(estate), len(estate.claims)) == (0, 0)


async def test_bulk_grant_on_future_dynamic_tables_keeps_nothing_on_an_iceberg_one(estate: Estate) -> None:
    await grant_in_bulk(estate, "future", "DYNAMIC")
    key = await grant_in_bulk(estate, "future", "ICEBERG")
    create_dynamic_iceberg(estate, "X")
    assert count_grants(estate) == 1
    await estate.reconcile(estate.delete(key))
    assert count_grants(estate) == 0


async def test_bulk_grant_on_future_dynamic_tables_revokes_nothing_on_an_iceberg_one(estate: Estate) -> None:
    key = await grant_in_bulk(estate, "future", "DYNAMIC")
    create_dynamic_iceberg(estate, "X")
    estate.sql("GRANT SELECT ON DYNAMIC TABLE D.PUBLIC.X TO ROLE READER", "R")
    await estate.reconcile(estate.delete(key))
    assert count_grants(estate) == 1


async def test_bulk_grant_on_all_dynamic_tables_leaves_nothing_if_snowflake_includes_iceberg_ones(
    estate: Estate, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(targets, "bulk_grant_kind", lambda obj: obj.kind)
    for each in "YZ":
        estate.sql(f"CREATE DYNAMIC TABLE D.PUBLIC.{each} TARGET_LAG = DOWNSTREAM WAREHOUSE = W AS {QUERY}", "R")
    create_dynamic_iceberg(estate, "X")
    key = await grant_in_bulk(estate, "all", "DYNAMIC")
    await estate.reconcile(estate.delete(key))
    assert count_grants(estate) == 0


@pytest.mark.parametrize(
    "change", [{"blockedNamespaces": ["b.x"]}, {"blockedNamespaces": ["c"], "allowedNamespaces": ["a"]}]
)
async def test_no_discovery_runs_while_a_namespace_is_not_blocked(estate: Estate, change: dict[str, Any]) -> None:
    key = await create(estate, "CatalogLinkedDatabase", {**LINKED, "blockedNamespaces": ["b"]})
    first, *_, last = await estate.reconcile(estate.edit(key, **change))
    assert (first, last) == ('ALTER DATABASE "L" SUSPEND DISCOVERY', 'ALTER DATABASE "L" RESUME DISCOVERY')


async def test_discovery_that_stays_suspended_is_reported_unless_declared(estate: Estate) -> None:
    key = await create(estate, "CatalogLinkedDatabase", {**LINKED, "blockedNamespaces": ["b"]})
    estate.sql("ALTER DATABASE L SUSPEND DISCOVERY", "R")
    assert "DISCOVERY" not in str(await estate.reconcile(estate.edit(key, blockedNamespaces=["b.x"]), key))
    assert "Set spec.suspended" in str(estate.stored(key)["status"]["conditions"])
    await estate.reconcile(estate.edit(key, suspended=True))
    assert "Set spec.suspended" not in str(estate.stored(key)["status"]["conditions"])
