"""Tests for the types of object that a level covers."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from freehold.kube.objects import Key
from freehold.snowflake.grants.levels import SCHEMA_CONTENTS
from freehold_controllers.snowflake.managed.scheduling import ManagedReconciler
from tests.harness.fakes.grants.granted_account import run_cli
from tests.harness.fakes.grants.spellings import future_reads
from tests.harness.fakes.reconciler import build_dependencies
from tests.unit.cli.commands.importing.access.test_read_access import read, role_access
from tests.unit.controllers.snowflake.managed.grants.test_role_access import READS_S, S_READ, AccessRig

pytestmark = pytest.mark.slow

AS_QUERY = "TARGET_LAG = '1 hour' WAREHOUSE = W AS SELECT N FROM D.P.A"
IN_VOLUME = "CATALOG = 'SNOWFLAKE' EXTERNAL_VOLUME = 'V' BASE_LOCATION = 'a'"
OBJECTS = {
    "DYNAMIC": f"DYNAMIC TABLE D.S.DYNAMIC {AS_QUERY}",
    "ICE": f"ICEBERG TABLE D.S.ICE (N INT) {IN_VOLUME}",
    "DYNAMIC_ICE": f"DYNAMIC ICEBERG TABLE D.S.DYNAMIC_ICE (N NUMBER(10, 0)) {IN_VOLUME} {AS_QUERY}",
    "EXT": "EXTERNAL TABLE D.S.EXT LOCATION = @D.P.FILES AUTO_REFRESH = FALSE FILE_FORMAT = (TYPE = CSV)",
    "STORED": "MATERIALIZED VIEW D.S.STORED AS SELECT N FROM D.P.A",
}
ON_OBJECTS = {f"SELECT D.S.{name}" for name in OBJECTS}
ON_MATERIALIZED_VIEWS = "SELECT D.S.<MATERIALIZED_VIEW>"


def level(name: str = "Read", *types: str) -> dict[str, Any]:
    entry = {"name": "D.S", "level": name, "types": list(types)} if types else {"name": "D.S", "level": name}
    return {"schemas": [entry]}


def create_every_type(rig: AccessRig) -> None:
    location = "NAME = 'a' STORAGE_PROVIDER = 'GCS' STORAGE_BASE_URL = 'gcs://b/'"
    rig.sql(f"CREATE EXTERNAL VOLUME V STORAGE_LOCATIONS = (({location}))")
    rig.sql("GRANT USAGE ON EXTERNAL VOLUME V TO ROLE R")
    rig.create("STAGE D.P.FILES URL = 's3://b/'", *OBJECTS.values(), "EVENT TABLE D.S.EVENTS")


@pytest.mark.parametrize("created_later", [False, True])
async def test_read_covers_every_type_but_event_tables(created_later: bool) -> None:
    rig = AccessRig()
    if not created_later:
        create_every_type(rig)
    key = rig.access(READS_S)
    planned = await rig.planned(key)
    assert sorted(await rig.reconcile(key)) == sorted(planned)
    if created_later:
        create_every_type(rig)
    assert rig.grants() == S_READ | ON_OBJECTS

    rig.queries.clear()
    assert await rig.reconcile(key) == []
    listings = [query.partition(" IN ")[0] for query in rig.queries if " IN SCHEMA " in query]
    assert sorted(listings) == ["SHOW TABLES", "SHOW VIEWS"]
    assert await rig.undeclared() == ""

    await rig.reconcile(rig.delete(key))
    assert rig.grants() == set()


async def test_interactive_table_is_listed_with_the_tables_but_is_not_one_of_them() -> None:
    rig = AccessRig()
    rig.create("INTERACTIVE TABLE D.S.FAST (N INT) CLUSTER BY (N)")
    key = rig.access(READS_S)
    await rig.reconcile(key)
    assert (rig.sync_error(key), await rig.reconcile(key), rig.grants()) == ("", [], S_READ)


async def test_write_only_reads_the_other_types() -> None:
    rig = AccessRig()
    create_every_type(rig)
    await rig.synced(level("Write"))
    inserts = {grant for grant in rig.grants() if grant.startswith("INSERT")}
    assert inserts == {"INSERT D.S.A", "INSERT D.S.B", "INSERT D.S.<TABLE>"}
    assert rig.grants() >= ON_OBJECTS


@pytest.mark.parametrize("name", ["D.S", "D.*"])
@pytest.mark.parametrize("edition", ["STANDARD", "ENTERPRISE"])
async def test_writer_builds_all_that_its_edition_has(edition: Any, name: str) -> None:
    rig = AccessRig(edition=edition)
    key = rig.access({"schemas": [{"name": name, "level": "Write"}], "warehouses": [{"name": "W", "level": "Use"}]})
    planned = await rig.planned(key)
    sent = await rig.reconcile(key)
    assert sorted(sent) == sorted(planned)
    assert (rig.sync_error(key), rig.condition(key, "Notice"), await rig.reconcile(key)) == ("", "", [])
    assert any("CREATE MATERIALIZED VIEW" in statement for statement in sent) == (edition == "ENTERPRISE")
    assert await rig.undeclared() == ""

    statements = [
        "CREATE TABLE D.S.OWN (N INT)",
        "CREATE DYNAMIC TABLE D.S.DYNAMIC TARGET_LAG = '1 hour' WAREHOUSE = W AS SELECT N FROM D.S.OWN",
        "ALTER DYNAMIC TABLE D.S.DYNAMIC REFRESH",
        "CREATE STREAM D.S.CHANGES ON TABLE D.S.OWN",
        "CREATE TASK D.S.NIGHTLY WAREHOUSE = W SCHEDULE = '60 MINUTE' AS SELECT 1",
        "CREATE PROCEDURE D.S.TRAIN() RETURNS NUMBER LANGUAGE SQL AS 'BEGIN RETURN 1; END'",
    ]
    if edition == "ENTERPRISE":
        statements.append("CREATE MATERIALIZED VIEW D.S.STORED AS SELECT N FROM D.S.OWN")
    for statement in statements:
        rig.sql(statement, "READER")

    await rig.settle([rig.delete(key)])
    assert {grant for grant in rig.grants() if not grant.startswith("OWNERSHIP")} == set()


async def test_inherited_write_is_silent_in_standard_edition() -> None:
    rig = AccessRig(edition="STANDARD")
    rig.sql("ALTER ACCOUNT SET FEATURE_RBAC_INHERITED_GRANTS = 'ENABLED'")
    for name in ("D.S", "D.*"):
        key = await rig.synced({"schemas": [{"name": name, "level": "Write", "inherited": True}]})
        assert (rig.condition(key, "Notice"), await rig.reconcile(key)) == ("", [])


async def test_listed_privilege_that_the_edition_lacks_is_not_skipped() -> None:
    rig = AccessRig(edition="STANDARD")
    key = rig.access({"schemas": [{"name": "D.S", "privileges": ["CREATE MATERIALIZED VIEW"]}]})
    await rig.reconcile(key)
    assert "CREATE MATERIALIZED VIEW" in rig.sync_error(key)


async def test_types_limit_what_a_writer_creates() -> None:
    rig = AccessRig()
    await rig.synced(level("Write"))
    whole = rig.grants()
    await rig.synced(level("Write", "TABLE", "VIEW", "DYNAMIC TABLE"))
    lost = {grant for grant in whole - rig.grants() if grant.startswith("CREATE")}
    assert lost == {f"CREATE {created} D.S" for created in ("MATERIALIZED VIEW", "STREAM", "TASK", "PROCEDURE")}


async def test_table_that_becomes_a_dynamic_table_keeps_its_readers_without_a_resync() -> None:
    rig = AccessRig()
    key = await rig.synced(READS_S)
    rig.sql("DROP TABLE D.S.A", "R")
    rig.create(f"DYNAMIC TABLE D.S.A {AS_QUERY}")
    assert rig.grants() == S_READ
    assert (await rig.reconcile(key), rig.sync_error(key)) == ([], "")


async def test_edit_of_types_revokes_what_goes_and_does_not_interrupt_the_rest() -> None:
    rig = AccessRig()
    create_every_type(rig)
    await rig.synced(READS_S)
    kept = {"USAGE D", "USAGE D.S", "SELECT D.S.V", "SELECT D.S.DYNAMIC"}
    kept |= {"SELECT D.S.<VIEW>", "SELECT D.S.<DYNAMIC_TABLE>"}
    rig.before_write = lambda text: None if kept <= rig.grants() else pytest.fail(f"access was lost before {text}")
    await rig.synced(level("Read", "VIEW", "DYNAMIC TABLE"))
    assert (rig.grants(), len(rig.claims)) == (kept, 1)
    await rig.synced(READS_S)
    assert (rig.grants(), len(rig.claims)) == (S_READ | ON_OBJECTS, 1)


async def test_level_in_objects_takes_the_other_types() -> None:
    rig = AccessRig()
    create_every_type(rig)
    await rig.synced({"objects": [{"type": "ICEBERG TABLE", "name": "D.S.*", "level": "Read"}]})
    assert rig.grants() == {"SELECT D.S.ICE", "SELECT D.S.DYNAMIC_ICE", "SELECT D.S.<ICEBERG_TABLE>"}


async def test_plan_grants_on_a_dynamic_table_that_the_same_change_creates() -> None:
    rig = AccessRig(manages_grants=False)
    table = {"databaseName": "D", "schemaName": "S", "name": "NEW", "warehouseName": "W", "targetLag": "1 hour"}
    specs: dict[Key, dict[str, Any]] = {
        Key("DynamicTable", "n", "new"): {**table, "query": "SELECT N FROM D.P.A"},
        Key("RoleAccess", "n", "reader"): {"roleName": "READER", **READS_S},
    }
    entries = await rig.plan(specs)
    statements = [statement for entry in entries for statement in entry.statements]
    assert 'GRANT SELECT ON DYNAMIC TABLE "D"."S"."NEW" TO ROLE "READER"' in statements


@pytest.mark.parametrize("edition", ["STANDARD", "ENTERPRISE"])
def test_plan_and_access_summarize_a_whole_level_as_tables_and_views(edition: Any) -> None:
    rig = AccessRig(edition=edition)
    rig.create("SCHEMA D.EMPTY")
    spec = {"roleName": "READER", "schemas": [{"name": "D.EMPTY", "level": "Read"}]}
    plan = asyncio.run(rig.whole_plan({Key("RoleAccess", "n", "reader"): spec}))
    assert [change.summary for change in plan.access] == ["reads D.EMPTY: future tables and views"]
    asyncio.run(rig.synced(spec))
    assert "(future: tables, views)" in run_cli(rig, "access", "schema", "D.EMPTY").output


async def test_standard_edition_is_silent_and_is_asked_once() -> None:
    rig = AccessRig(edition="STANDARD")
    key = rig.access(READS_S)
    assert not [statement for statement in await rig.planned(key) if "MATERIALIZED" in statement]
    await rig.synced(READS_S)
    assert (rig.grants(), rig.condition(key, "Notice")) == (S_READ - {ON_MATERIALIZED_VIEWS}, "")

    rig.queries.clear()
    async with rig.client() as client:
        deps = build_dependencies(rig.kube, client, lambda: 0.0, rig.events)
        for claim in rig.claims:
            deps.claim_index.on_change(None, claim)
        for _ in range(2):
            await ManagedReconciler(deps)(key)
    assert sum(query.startswith("SHOW MASKING POLICIES") for query in rig.queries) == 1
    assert sum(query.startswith("SHOW TABLES") for query in rig.queries) >= 1


async def test_standard_edition_gets_no_revoke_on_materialized_views_after_a_lost_response() -> None:
    rig = AccessRig(edition="STANDARD")
    key = await rig.synced(READS_S)
    (claim,) = rig.claims
    del claim.spec["grant"]["applied"]
    claim.spec["grant"]["pending"] = ["GRANT"]
    sent = await rig.settle([rig.delete(key)])
    assert not [statement for statement in sent if "MATERIALIZED" in statement]
    assert (rig.grants(), rig.claims) == (set(), [])


@pytest.mark.parametrize("edition", ["STANDARD", "ENTERPRISE"])
@pytest.mark.parametrize("types", [(), ("TABLE", "VIEW"), ("TABLE", "VIEW", "ICEBERG TABLE")], ids=str)
@pytest.mark.parametrize("name", ["Read", "Write"])
async def test_import_has_the_types_that_the_role_has(name: str, edition: Any, types: tuple[str, ...]) -> None:
    rig = AccessRig(edition=edition)
    spec = level(name, *types)
    await rig.reconcile(rig.delete(await rig.synced({**spec, "deletionPolicy": "Orphan"})))
    assert rig.grants() & future_reads("D.S")
    assert role_access(await read(rig))["READER"] == {"roleName": "READER", **spec}


@pytest.mark.parametrize("edition", ["STANDARD", "ENTERPRISE"])
async def test_import_gives_a_writer_no_privilege_that_it_lacks(edition: Any) -> None:
    rig = AccessRig(edition=edition)
    await rig.reconcile(rig.delete(await rig.synced({**level("Write"), "deletionPolicy": "Orphan"})))
    rig.sql("REVOKE CREATE TASK ON SCHEMA D.S FROM ROLE READER")
    before = rig.grants()
    await rig.synced(dict(role_access(await read(rig))["READER"]))
    assert rig.grants() == before


@pytest.mark.parametrize(("name", "creates"), [("Read", set()), ("Write", {"CREATE SEMANTIC VIEW D.S"})])
async def test_semantic_views_are_covered_only_while_they_are_listed(name: str, creates: set[str]) -> None:
    definition = "TABLES (T AS D.P.A) DIMENSIONS (T.N AS N)"
    rig = AccessRig()
    rig.create(f"SEMANTIC VIEW D.S.OLD {definition}")
    key = await rig.synced(level(name))
    without = rig.grants()

    await rig.settle([rig.edit(key, **level(name, *SCHEMA_CONTENTS, "SEMANTIC VIEW"))])
    rig.create(f"SEMANTIC VIEW D.S.NEW {definition}")
    assert rig.grants() ^ without == {"SELECT D.S.OLD", "SELECT D.S.NEW", "SELECT D.S.<SEMANTIC_VIEW>", *creates}

    await rig.settle([rig.edit(key, **level(name))])
    assert (rig.sync_error(key), rig.grants()) == ("", without)


async def test_level_with_only_semantic_views_reads_no_table() -> None:
    rig = AccessRig()
    await rig.synced(level("Read", "SEMANTIC VIEW"))
    assert rig.grants() == {"USAGE D", "USAGE D.S", "SELECT D.S.<SEMANTIC_VIEW>"}
