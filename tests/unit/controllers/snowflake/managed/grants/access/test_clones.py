"""Tests of `spec.cloneFrom`."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest

from freehold.kube.objects import Key
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.errors import STATEMENT_TIMED_OUT, OutcomeUnknown, SnowflakeError
from tests.harness.fakes.clock import VirtualClock
from tests.harness.fakes.estate import crashed_estates
from tests.harness.fakes.grants.spellings import FAIL_IF_EXISTS, AccessEstate
from tests.harness.permissions import ALLOW_EVERYTHING

pytestmark = pytest.mark.slow

DELETE = {"deletionPolicy": "Delete"}
CLONE = {"name": "PR", "cloneFrom": {"name": "D"}, **DELETE}
COLUMNS = [{"name": "N", "type": "INT"}]
TABLE = {"databaseName": "PR", "schemaName": "S", "name": "A", "columns": COLUMNS}
ON_TABLE = {"objectType": "TABLE", "objectName": "PR.S.A"}
GRANT = {"accountRole": "READER", "privileges": ["SELECT"], "onSchemaObject": ON_TABLE}
TAG = {"tagName": "PR.S.G", "tagValue": "a", **ON_TABLE}
TABLE_CLONE = {**TABLE, "databaseName": "D", "schemaName": "P", "cloneFrom": {"name": "D.S.A"}, **DELETE}
SCHEMA_CLONE = {"databaseName": "E", "name": "S", "cloneFrom": {"name": "D.S"}, **DELETE}
POLICY = "CREATE MASKING POLICY D.S.M AS (V INT) RETURNS INT -> 0"
MASK = "ALTER TABLE D.S.A MODIFY COLUMN N SET MASKING POLICY D.S.M"
READ = ("GRANT USAGE ON SCHEMA D.S TO ROLE READER", "GRANT SELECT ON TABLE D.S.A TO ROLE READER")
TAGGED = ("CREATE TAG D.S.G", "ALTER TABLE D.S.A SET TAG D.S.G = 'a'")


@pytest.fixture(autouse=True)
def _warehouse(rig: AccessEstate) -> None:
    """Tags and constraints are read with a warehouse."""
    rig.warehouse = "W"


def plain(statements: list[str]) -> list[str]:
    return [each.replace('"', "") for each in statements]


def force(rig: AccessEstate, key: Key) -> Key:
    rig.stored(key)["metadata"].setdefault("annotations", {})["freehold.dev/force-destroy"] = "true"
    return key


async def plan_and_apply(rig: AccessEstate, *resources: tuple[str, dict[str, Any]]) -> list[str]:
    """Expect the plan to have the statements of the apply, and return them."""
    specs = {Key(kind, "n", f"r{index}"): spec for index, (kind, spec) in enumerate(resources)}
    entries = await rig.plan(specs)
    for key, spec in specs.items():
        rig.apply(key.kind, key.name, spec)
    sent = await rig.settle()
    assert not rig.errors
    assert [each.reason for each in entries if each.action.name in ("DENY", "ADOPT")] == []
    assert sorted(text for each in entries for text in each.statements) == sorted(sent)
    return plain(sent)


async def test_children_take_over_their_copies_and_deletion_leaves_the_source(rig: AccessEstate) -> None:
    rig.run(POLICY, MASK, *READ, *TAGGED, "GRANT SELECT ON TABLE D.S.A TO DATABASE ROLE D.DR")
    rig.run("CREATE TABLE D.P.OLD (N INT)", "ALTER TABLE D.S.A ADD CONSTRAINT PK PRIMARY KEY (N)")
    rig.run("GRANT SELECT ON FUTURE TABLES IN SCHEMA D.S TO ROLE READER", "GRANT DATABASE ROLE D.DR TO ROLE OTHER")
    before = rig.grants()
    sent = await plan_and_apply(
        rig,
        ("Database", {**CLONE, "comment": "preview"}),
        ("Schema", {"databaseName": "PR", "name": "S", **DELETE}),
        ("DatabaseRole", {"databaseName": "PR", "name": "DR"}),
        ("Table", {**TABLE, "columns": [*COLUMNS, {"name": "B", "type": "DATE"}]}),
        ("Table", {**TABLE, "schemaName": "P", "name": "NEW", "previousName": "OLD"}),
        ("TagAssociation", TAG),
        ("TableConstraint", {"name": "PK", "type": "PRIMARY KEY", "columns": ["N"], "tableName": "PR.S.A"}),
        ("GrantPrivilegesToAccountRole", GRANT),
        ("DatabaseRoleAssignment", {"databaseRole": "PR.DR", "toRole": "OTHER"}),
        (
            "RoleAccess",
            {"roleName": "READER", "objects": [{"type": "TABLE", "name": "PR.S.*", "privileges": ["SELECT"]}]},
        ),
    )
    assert sent == [
        "CREATE DATABASE PR CLONE D",
        "ALTER DATABASE PR SET COMMENT = 'preview'",
        "ALTER TABLE PR.S.A ADD COLUMN B DATE",
        "ALTER TABLE PR.P.OLD RENAME TO PR.P.NEW",
    ]
    sent = await rig.remove(*rig.keys)
    assert (sent[-1], [each for each in sent if '"D"' in each]) == ('DROP DATABASE "PR"', [])
    assert rig.grants() == before
    assert not [each for each in rig.claim_specs if each.object]


async def test_schema_and_table_are_cloned_at_a_time(rig: AccessEstate) -> None:
    rig.advance(minutes=5)
    at = rig.kube.clock.isoformat()
    rig.advance(minutes=5)
    rig.run("CREATE TABLE D.S.LATER (N INT)", *READ)
    sent = await plan_and_apply(
        rig,
        ("Table", {**TABLE_CLONE, "transient": True, "cloneFrom": {"name": "D.S.A", "at": at}}),
        ("Database", {"name": "E"}),
        ("Schema", {**SCHEMA_CLONE, "cloneFrom": {"name": "D.S", "at": at}}),
        ("Table", {**TABLE, "databaseName": "E"}),
        ("Table", {**TABLE, "databaseName": "E", "name": "LATER"}),
        ("GrantPrivilegesToAccountRole", {**GRANT, "onSchemaObject": {**ON_TABLE, "objectName": "E.S.A"}}),
    )
    assert [each.partition(" (")[0] for each in sent] == [
        "CREATE TRANSIENT TABLE D.P.A CLONE D.S.A AT",
        "CREATE DATABASE E",
        "CREATE SCHEMA E.S CLONE D.S AT",
        "CREATE TABLE E.S.LATER",
    ]


async def test_plan_shows_the_copied_grants_that_usage_on_the_clone_opens(rig: AccessEstate) -> None:
    rig.run(*READ)
    usage = {"roleName": "READER", "databases": [{"name": "PR", "privileges": ["USAGE"]}]}
    plan = await rig.whole_plan({Key("Database", "n", "pr"): CLONE, Key("RoleAccess", "n", "usage"): usage})
    assert not plan.unknowns
    assert [(each.subject, each.summary) for each in plan.access] == [("READER", "reads PR.S: table A")]


async def test_later_objects_and_grants_are_neither_taken_over_nor_dropped(rig: AccessEstate) -> None:
    key = await rig.create("Database", "pr", CLONE)
    rig.run("CREATE TABLE PR.S.B (N INT)", "GRANT SELECT ON TABLE PR.S.A TO ROLE READER")
    grant = rig.apply("GrantPrivilegesToAccountRole", "g", {**GRANT, **FAIL_IF_EXISTS})
    children = [rig.apply("Table", "b", {**TABLE, "name": "B"}), grant]
    assert (await rig.settle(), {*map(rig.not_ready_reason, children)}) == ([], {"ResourceAlreadyExists"})
    await rig.remove(*children)
    assert await rig.settle([rig.delete(key)]) == []
    assert 'contains "S"."B".' in rig.sync_error(key)
    assert await rig.settle([force(rig, key)]) == ['DROP DATABASE "PR"']


@pytest.mark.parametrize(
    "swap", ["DATABASE PR SWAP WITH D", "SCHEMA PR.S SWAP WITH D.S", "TABLE PR.S.A SWAP WITH D.S.A"]
)
async def test_swapped_source_is_neither_taken_over_nor_dropped(rig: AccessEstate, swap: str) -> None:
    rig.run(*READ, "CREATE DATABASE E", "CREATE TAG E.PUBLIC.G", "ALTER TABLE D.S.A SET TAG E.PUBLIC.G = 'a'")
    key = await rig.create("Database", "pr", CLONE)
    rig.run(f"ALTER {swap}")
    specs: dict[str, Any] = {
        "Table": TABLE,
        "GrantPrivilegesToAccountRole": GRANT,
        "TagAssociation": {**TAG, "tagName": "E.PUBLIC.G"},
    }
    children = [rig.apply(kind, kind.lower(), {**spec, **DELETE}) for kind, spec in specs.items()]
    assert (await rig.settle(), {*map(rig.not_ready_reason, children)}) == ([], {"ResourceAlreadyExists"})
    assert await rig.settle([*map(rig.delete, (*children, force(rig, key)))]) == []


async def test_copied_attachment_is_not_removed_from_a_swapped_source(rig: AccessEstate) -> None:
    rig.run(*TAGGED)
    keys = [await rig.create("Database", "pr", CLONE), await rig.create("TagAssociation", "t", {**TAG, **DELETE})]
    rig.run("ALTER DATABASE PR SWAP WITH D")
    assert await rig.remove(*keys) == []


async def test_new_attachment_is_not_removed_from_a_swapped_source(rig: AccessEstate) -> None:
    rig.run(TAGGED[0])
    keys = [await rig.create("Database", "pr", CLONE), await rig.create("TagAssociation", "t", {**TAG, **DELETE})]
    rig.run(TAGGED[1], "ALTER DATABASE PR SWAP WITH D")
    assert await rig.remove(*keys) == []


@pytest.mark.parametrize("on", [ON_TABLE, {"all": {"objectTypePlural": "TABLES", "inSchema": "PR.S"}}])
@pytest.mark.parametrize(
    "swap", ["DATABASE PR SWAP WITH D", "SCHEMA PR.S SWAP WITH D.S", "TABLE PR.S.A SWAP WITH D.S.A"]
)
async def test_rule_on_a_clone_leaves_the_grants_of_a_swapped_source(
    rig: AccessEstate, swap: str, on: dict[str, Any]
) -> None:
    rig.run(*READ)
    clone = await rig.create("Database", "pr", CLONE)
    spec = {**GRANT, "privileges": ["SELECT", "DELETE"], "onSchemaObject": on}
    key = await rig.create("GrantPrivilegesToAccountRole", "g", spec)
    rig.run("CREATE TABLE D.S.LATER (N INT)", "GRANT SELECT ON TABLE D.S.LATER TO ROLE READER", f"ALTER {swap}")
    assert [each for each in await rig.settle() if each.startswith("GRANT")] == []
    assert "older than the clone" in str(rig.stored(key)["status"])
    await rig.settle([rig.delete(clone)])
    await rig.remove(key)
    rig.run(f"ALTER {swap}")
    assert {each for each in rig.grants() if " D.S." in each} == {"SELECT D.S.A", "SELECT D.S.LATER"}


@pytest.mark.parametrize("on", [ON_TABLE, {"all": {"objectTypePlural": "TABLES", "inDatabase": "PR"}}])
@pytest.mark.parametrize("swap", ["SCHEMA PR.S SWAP WITH D.S", "TABLE PR.S.A SWAP WITH D.S.A"])
async def test_swapped_copy_with_a_shared_time_loses_its_grants(
    rig: AccessEstate, swap: str, on: dict[str, Any]
) -> None:
    rig.run("CREATE TABLE D.S.B (N INT)", "CREATE TABLE D.P.A (N INT)")
    await rig.create("Database", "pr", CLONE)
    rig.run("CREATE DATABASE PR2 CLONE D", "GRANT SELECT ON TABLE PR2.S.A TO ROLE READER")
    key = await rig.create("GrantPrivilegesToAccountRole", "g", {**GRANT, "onSchemaObject": on})
    rig.run(f"ALTER {swap}")
    await rig.settle()
    await rig.remove(key)
    assert rig.grants() == {"SELECT PR2.S.A"}


async def test_swapped_copy_from_another_schema_keeps_its_own_grant(rig: AccessEstate) -> None:
    rig.run("CREATE TABLE D.S.B (N INT)", "CREATE TABLE D.P.A (N INT)")
    await rig.create("Database", "pr", CLONE)
    key = await rig.create("GrantPrivilegesToAccountRole", "g", GRANT)
    rig.run("GRANT SELECT ON TABLE PR.P.A TO ROLE READER")
    rig.run("ALTER TABLE PR.S.A SWAP WITH D.S.B", "ALTER TABLE PR.P.A SWAP WITH D.P.A")
    await rig.remove(key)
    assert "SELECT D.P.A" in rig.grants()


async def test_swapped_copy_keeps_a_grant_that_a_rule_on_the_source_declares(rig: AccessEstate) -> None:
    rig.run("CREATE TABLE D.S.B (N INT)")
    on_source = {**GRANT, "onSchemaObject": {**ON_TABLE, "objectName": "D.S.A"}}
    await rig.create("GrantPrivilegesToAccountRole", "source", on_source)
    await rig.create("Database", "pr", CLONE)
    key = await rig.create("GrantPrivilegesToAccountRole", "g", GRANT)
    rig.run("ALTER TABLE PR.S.A SWAP WITH D.S.A")
    assert await rig.remove(key) == []


def on_pattern(name: str) -> dict[str, Any]:
    return {"roleName": "READER", "objects": [{"type": "TABLE", "name": name, "privileges": ["SELECT", "DELETE"]}]}


@pytest.mark.parametrize("swap", ["DATABASE PR SWAP WITH D", "TABLE PR.S.A SWAP WITH D.S.A"])
async def test_database_pattern_leaves_the_swapped_source_of_a_later_clone(rig: AccessEstate, swap: str) -> None:
    rig.run(READ[1])
    key = await rig.create("RoleAccess", "g", on_pattern("PR*.S.*"))
    await rig.create("Database", "pr", CLONE)
    await rig.settle()
    rig.run(f"ALTER {swap}")
    assert [each for each in await rig.settle() if each.startswith("GRANT")] == []
    await rig.remove(key)
    assert "SELECT PR.S.A" in rig.grants()


async def test_database_pattern_that_also_matches_the_source_follows_it(rig: AccessEstate) -> None:
    await rig.create("Database", "pr", CLONE)
    key = await rig.create("RoleAccess", "g", on_pattern("*.S.*"))
    rig.run("ALTER DATABASE PR SWAP WITH D")
    assert (await rig.settle([key]), rig.sync_error(key)) == ([], "")
    await rig.remove(key)
    assert rig.grants() == set()


async def test_database_pattern_forgets_a_dropped_clone(rig: AccessEstate) -> None:
    clone = await rig.create("Database", "pr", CLONE)
    await rig.create("RoleAccess", "g", on_pattern("PR*.S.*"))
    await rig.remove(clone)
    await rig.settle()
    assert {each.grant.clones for each in rig.claim_specs if each.grant} == {None}


PREVIEW = {**SCHEMA_CLONE, "databaseName": "D", "name": "S_PR"}
PREVIEW_SWAPS = ["SCHEMA D.S_PR SWAP WITH D.S", "TABLE D.S_PR.A SWAP WITH D.S.A"]


@pytest.mark.parametrize("swap", PREVIEW_SWAPS)
async def test_schema_pattern_leaves_the_swapped_source_of_a_later_clone(rig: AccessEstate, swap: str) -> None:
    rig.run(READ[1])
    key = await rig.create("RoleAccess", "g", on_pattern("D.S_*.*"))
    await rig.create("Schema", "pr", PREVIEW)
    await rig.settle()
    rig.run(f"ALTER {swap}")
    assert [each for each in await rig.settle() if each.startswith("GRANT")] == []
    await rig.remove(key)
    assert rig.grants() == {"SELECT D.S_PR.A"}


@pytest.mark.parametrize("swap", PREVIEW_SWAPS)
async def test_schema_pattern_that_also_matches_the_source_follows_it(rig: AccessEstate, swap: str) -> None:
    await rig.create("Schema", "pr", PREVIEW)
    key = await rig.create("RoleAccess", "g", on_pattern("D.S*.*"))
    rig.run(f"ALTER {swap}")
    assert (await rig.settle([key]), rig.sync_error(key)) == ([], "")
    await rig.remove(key)
    assert rig.grants() == set()


async def test_grant_is_revoked_from_a_copy_that_was_moved_out_of_its_clone(rig: AccessEstate) -> None:
    await rig.create("Database", "pr", CLONE)
    table = await rig.create("Table", "a", TABLE)
    on = {"objectType": "TABLE", "objectRef": {"kind": "Table", "name": "a"}}
    key = await rig.create("GrantPrivilegesToAccountRole", "g", {**GRANT, "onSchemaObject": on})
    rig.edit(table, databaseName="D", schemaName="P", previousDatabaseName="PR", previousSchemaName="S")
    await rig.settle()
    assert plain(await rig.remove(key)) == ["REVOKE SELECT ON TABLE D.P.A FROM ROLE READER"]


async def test_older_schema_is_not_moved_into_a_clone(rig: AccessEstate) -> None:
    await rig.create("Database", "e", {"name": "E"})
    key = await rig.create("Schema", "z", {"databaseName": "E", "name": "Z"})
    await rig.create("Database", "pr", CLONE)
    assert await rig.settle([rig.edit(key, databaseName="PR", previousDatabaseName="E")]) == []
    assert "older than the clone" in rig.sync_error(key)


async def test_rule_follows_a_renamed_clone_and_can_adopt_a_swapped_source(rig: AccessEstate) -> None:
    clone = await rig.create("Database", "pr", CLONE)
    on = {"objectType": "DATABASE", "objectRef": {"kind": "Database", "name": "pr"}}
    spec = {"accountRole": "READER", "privileges": ["USAGE"], "onAccountObject": on}
    key = await rig.create("GrantPrivilegesToAccountRole", "g", spec)
    rig.edit(clone, name="NEW", previousName="PR")
    await rig.settle()
    rig.run("ALTER DATABASE NEW SWAP WITH D")
    assert await rig.settle([key]) == []
    sent = await rig.settle([rig.edit(key, managementPolicies={"adoptionPolicy": "adopt"})])
    assert plain(sent) == ["GRANT USAGE ON DATABASE NEW TO ROLE READER"]


AFTER_RENAME: dict[str, dict[str, Any]] = {
    "Database": {**CLONE, "cloneFrom": {"name": "NEW"}},
    "Schema": {**CLONE, "databaseName": "D", "cloneFrom": {"name": "NEW.S"}},
    "GrantPrivilegesToAccountRole": {
        **GRANT,
        "onSchemaObject": {"all": {"objectTypePlural": "TABLES", "inDatabase": "NEW"}},
    },
    "RoleAccess": {"roleName": "READER", "schemas": [{"name": "NEW.S", "privileges": ["USAGE"]}]},
}


@pytest.mark.parametrize("kind", AFTER_RENAME)
async def test_rename_of_a_container_does_not_hide_the_owners_inside(rig: AccessEstate, kind: str) -> None:
    rig.apply_provider_config(**{**ALLOW_EVERYTHING, "allowedNamespaces": ["other"]})
    access = [{"namespaces": ["other"], "verbs": ["createIn"]}]
    source = await rig.create("Database", "src", {"name": "OLD", "access": access})
    await rig.settle([rig.apply_in_other_namespace("Schema", {"databaseName": "OLD", "name": "S", "access": []})])
    rig.run("CREATE TABLE OLD.S.T (N INT)")
    await rig.reconcile(rig.edit(source, name="NEW", previousName="OLD"))
    key = rig.apply(kind, "pr", AFTER_RENAME[kind])
    assert await rig.reconcile(key) == []
    assert await rig.settle() == []
    assert not rig.sync_error(key).startswith(("Renaming", "ValidationFailed"))


async def test_slow_clone_is_awaited_before_it_is_sent_again(
    rig: AccessEstate, monkeypatch: pytest.MonkeyPatch
) -> None:
    timeouts = []

    async def lose_response(*_: object, timeout: timedelta | None, **_options: object) -> None:
        timeouts.append(timeout)
        raise SnowflakeError("no response")

    monkeypatch.setattr(SnowflakeClient, "execute", lose_response)
    key = rig.apply("Database", "pr", CLONE)
    for minutes, count in ((0, 1), (0, 1), (7, 1), (3, 1), (0, 2)):
        rig.advance(minutes=minutes)
        await rig.reconcile(key)
        assert timeouts == [timedelta(minutes=8)] * count


async def test_clone_that_times_out_reports_the_remedy_and_can_be_deleted(
    rig: AccessEstate, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def time_out(*_: object, **_options: object) -> None:
        raise OutcomeUnknown("timed out", number=STATEMENT_TIMED_OUT)

    monkeypatch.setattr(SnowflakeClient, "execute", time_out)
    key = rig.apply("Database", "pr", CLONE)
    for minutes in (0, 0, 10):
        rig.advance(minutes=minutes)
        await rig.reconcile(key)
        assert "clone its schemas or tables separately" in rig.sync_error(key)
    await rig.remove(key)
    assert (rig.keys, rig.claim_specs) == ([], [])


async def test_plan_knows_which_objects_are_suspended_or_not_copied(rig: AccessEstate) -> None:
    rig.sql("GRANT EXECUTE TASK ON ACCOUNT TO ROLE R")
    rig.run("CREATE TASK D.S.K WAREHOUSE = W SCHEDULE = '5 MINUTE' AS SELECT 1", "ALTER TASK D.S.K RESUME")
    rig.run("CREATE STAGE D.S.K", "CREATE VIEW D.S.K AS SELECT N FROM D.S.A", "CREATE STREAM D.S.C ON TABLE D.S.A")
    inside = {"databaseName": "PR", "schemaName": "S", "name": "K"}
    sent = await plan_and_apply(
        rig,
        ("Database", CLONE),
        (
            "Task",
            {**inside, "warehouseName": "W", "schedule": "5 MINUTE", "sqlStatement": "SELECT 1", "suspend": False},
        ),
        ("InternalStage", inside),
        ("View", {**inside, "statement": "SELECT N FROM PR.S.A"}),
        ("StreamOnTable", {**inside, "name": "C", "tableName": "A"}),
    )
    assert [each.partition(" PR")[0] for each in sent[1:]] == ["ALTER TASK", "CREATE STAGE", "CREATE OR ALTER VIEW"]


async def test_plan_refuses_a_source_with_a_schema_of_another_namespace(rig: AccessEstate) -> None:
    rig.apply_provider_config(**{**ALLOW_EVERYTHING, "allowedNamespaces": ["other"]})
    await rig.settle([rig.apply_in_other_namespace("Schema", {"databaseName": "D", "name": "THEIRS"})])
    (entry,) = await rig.plan({Key("Database", "n", "pr"): CLONE})
    assert entry.action.name == "DENY"
    assert "contains an object that belongs to another namespace" in entry.reason


async def test_source_is_needed_only_for_the_creation(rig: AccessEstate) -> None:
    key = rig.apply("Database", "pr", {**CLONE, "cloneFrom": {"name": "SRC"}})
    assert await rig.settle() == []
    assert rig.sync_error(key).startswith('DependencyNotReady: spec.cloneFrom: database "SRC" does not exist')
    source = await rig.create("Database", "src", {"name": "SRC", **DELETE})
    assert await rig.settle() == ['CREATE DATABASE "PR" CLONE "SRC"']
    await rig.remove(source)
    assert await rig.settle([rig.edit(key, name="NEW", previousName="PR")]) == ['ALTER DATABASE "PR" RENAME TO "NEW"']
    assert (await rig.settle([rig.edit(key, cloneFrom={"name": "D"})]), rig.errors) == ([], {})


async def test_clone_keeps_its_copy_of_a_grant_that_is_revoked_on_the_source(rig: AccessEstate) -> None:
    on_source = {**GRANT, "onSchemaObject": {**ON_TABLE, "objectName": "D.S.A"}}
    key = await rig.create("GrantPrivilegesToAccountRole", "source", on_source)
    await rig.create("Database", "pr", CLONE)
    await rig.remove(key)
    assert rig.grants() == {"SELECT PR.S.A"}


async def clone_with_role(rig: AccessEstate, **fields: Any) -> Key:
    """Clone a database on which a RoleAccess grants to the role NEW, and return the resource of that role."""
    role = await rig.create("AccountRole", "role", {"name": "NEW", **fields})
    await rig.create("RoleAccess", "access", {"roleName": "NEW", "schemas": [{"name": "D.S", "level": "Read"}]})
    await rig.create("Database", "pr", CLONE)
    return role


async def test_grants_inside_a_clone_are_one_notice_and_hide_no_undeclared_grant(rig: AccessEstate) -> None:
    role = await clone_with_role(rig)
    rig.warnings.clear()
    await rig.reconcile(role)
    copies = len([grant for grant in rig.grants("ROLE NEW") if " PR." in grant])
    assert f"has {copies} grants that no resource declares in 1 managed clone: PR." in rig.notice(
        role, "GrantsInClones"
    )
    assert (rig.condition(role, "UndeclaredGrants"), rig.warnings) == ("", [])
    rig.run("GRANT USAGE ON DATABASE PR TO ROLE NEW", "CREATE TABLE PR.S.BUILT (N INT)")
    await rig.reconcile(role)
    assert "has 1 grant that no resource declares: USAGE ON DATABASE PR." in rig.condition(role, "UndeclaredGrants")
    assert rig.stored(role)["status"]["showOutput"]["undeclared"] == "1"
    await rig.remove(force(rig, rig.key("pr")))
    await rig.reconcile(role)
    assert rig.notice(role, "GrantsInClones") == ""


async def test_revoke_leaves_the_copies_in_a_clone_and_revokes_a_later_grant(rig: AccessEstate) -> None:
    role = await clone_with_role(rig, undeclared={"privileges": "Revoke"})
    rig.advance(minutes=1)
    rig.run("CREATE TABLE PR.S.BUILT (N INT)", "GRANT INSERT ON TABLE PR.S.A TO ROLE NEW")
    await rig.reconcile(role)
    rig.advance(minutes=11)
    assert plain(await rig.reconcile(role)) == ["REVOKE INSERT ON TABLE PR.S.A FROM ROLE NEW"]


async def test_grants_inside_a_clone_do_not_block_the_drop_of_a_role(rig: AccessEstate) -> None:
    role = await clone_with_role(rig, **DELETE)
    await rig.remove(rig.key("access"))
    assert plain(await rig.remove(role)) == ["DROP ROLE NEW"]


@pytest.mark.parametrize("cause", ["orphaned", "swapped"])
async def test_grants_are_undeclared_if_the_name_is_no_managed_clone(rig: AccessEstate, cause: str) -> None:
    role = await clone_with_role(rig)
    if cause == "orphaned":
        await rig.remove(rig.edit(rig.key("pr"), deletionPolicy="Orphan"))
    else:
        rig.run("CREATE DATABASE E CLONE D", "ALTER DATABASE PR SWAP WITH E", "DROP DATABASE E")
    await rig.reconcile(role)
    assert rig.notice(role, "GrantsInClones") == ""
    assert " PR.S" in rig.condition(role, "UndeclaredGrants")


async def test_existing_object_is_never_replaced_or_counted_as_a_clone(rig: AccessEstate) -> None:
    rig.run("CREATE DATABASE PR")
    key = rig.apply("Database", "pr", CLONE)
    assert (await rig.settle(), rig.not_ready_reason(key)) == ([], "ResourceAlreadyExists")
    assert await rig.settle([rig.edit(key, managementPolicies={"adoptionPolicy": "adopt"})]) == []
    assert [each.cloned for each in rig.claim_specs] == [None]


async def test_plan_of_an_edit_does_not_need_the_source(rig: AccessEstate) -> None:
    source = await rig.create("Database", "src", {"name": "SRC", **DELETE})
    key = await rig.create("Database", "pr", spec := {**CLONE, "cloneFrom": {"ref": {"name": "src"}}})
    await rig.remove(source)
    for each in (spec, {**spec, "cloneFrom": {"name": "SRC"}}):
        (entry,) = await rig.plan({key: {**each, "comment": "c"}})
        assert (entry.action.name, entry.errors, entry.notes) == ("ALTER", (), ())


async def test_table_clone_is_dropped_without_its_source(rig: AccessEstate) -> None:
    assert await rig.remove(await rig.create("Table", "c", TABLE_CLONE)) == ['DROP TABLE "D"."P"."A" RESTRICT']


async def test_proof_survives_a_crash(virtual_clock: VirtualClock) -> None:
    async def prepare() -> AccessEstate:
        estate = AccessEstate(virtual_clock)
        estate.apply("Database", "pr", CLONE)
        return estate

    async for rig, sent in crashed_estates(prepare):
        if sent:
            rig.run("CREATE TABLE PR.S.B (N INT)", "ALTER DATABASE D RENAME TO GONE")
            rig.apply("Table", "later", {**TABLE, "name": "B"})
        rig.advance(minutes=5)
        rig.apply("Table", "a", TABLE)
        retried = await rig.settle()
        rig.advance(minutes=10)
        assert [*sent, *retried, *await rig.settle()] == ['CREATE DATABASE "PR" CLONE "D"']
        assert list(rig.errors) == ["later"] * len(sent)
