"""The roles of applications, services and instances, and grants to applications."""

from __future__ import annotations

from typing import Any

import pytest

from freehold.kube.objects import Key
from freehold.snowflake.access.listed_grant import Principal
from tests.harness.fakes.grants.effective_access import commit
from tests.harness.fakes.grants.granted_account import run_cli
from tests.harness.fakes.grants.spellings import ADOPT, CORRECT, FAIL_IF_EXISTS, AccessEstate, Spelling
from tests.unit.cli.commands.importing.access.test_read_access import read as import_access
from tests.unit.cli.commands.report.test_snapshot import read as read_snapshot

APPLICATION = {"application": "APP", "roleName": "VIEWER"}
SERVICE = {"service": "D.S.API", "roleName": "ALL_ENDPOINTS_USAGE"}
BUDGET = {"className": "SNOWFLAKE.CORE.BUDGET", "instance": "D.S.B", "roleName": "VIEWER"}
ACCESS = {"roleName": "READER", "applicationRoles": [APPLICATION], "serviceRoles": [SERVICE], "instanceRoles": [BUDGET]}
SELECT = {"application": "SECOND", "privileges": ["SELECT"]}


def role(kind: str, granted: str, grantee: str, **spec: Any) -> Spelling:
    return Spelling(f"{kind}RoleAssignment", spec, grantee, granted, f"USAGE {granted.rsplit(maxsplit=1)[-1]}")


def on_table(**target: Any) -> Spelling:
    return Spelling("GrantPrivilegesToApplication", {**SELECT, "onSchemaObject": target}, "APPLICATION SECOND")


TO_READER = [
    role("Application", "APPLICATION ROLE APP.VIEWER", "ROLE READER", **APPLICATION, toRole="READER"),
    role("Service", "SERVICE ROLE D.S.API!ALL_ENDPOINTS_USAGE", "ROLE READER", **SERVICE, toRole="READER"),
    role("Instance", "SNOWFLAKE.CORE.BUDGET ROLE D.S.B!VIEWER", "ROLE READER", **BUDGET, toRole="READER"),
]
TO_OTHERS = [
    role("Application", "APPLICATION ROLE APP.VIEWER", "USER BOB", **APPLICATION, toUser="BOB"),
    role("Application", "APPLICATION ROLE APP.VIEWER", "APPLICATION SECOND", **APPLICATION, toApplication="SECOND"),
    role("Database", "DATABASE ROLE D.DR", "APPLICATION SECOND", databaseRole="D.DR", toApplication="SECOND"),
    on_table(objectType="TABLE", objectName="D.S.A"),
]
ALL = [*TO_READER, *TO_OTHERS, on_table(all={"objectTypePlural": "TABLES", "inSchema": "D.S"})]
every_spelling = pytest.mark.parametrize("spelling", ALL, ids=lambda each: each.kind)


@pytest.fixture(autouse=True)
def _providers(rig: AccessEstate) -> None:
    rig.create_role_providers()


@every_spelling
@pytest.mark.slow
async def test_grant_is_adopted_restored_and_revoked(rig: AccessEstate, spelling: Spelling) -> None:
    rig.run(spelling.grant_statement)
    key = rig.apply(spelling.kind, "x", {**spelling.spec, **FAIL_IF_EXISTS})
    assert (await rig.settle([key]), rig.not_ready_reason(key)) == ([], "ResourceAlreadyExists")
    assert (await rig.settle([rig.edit(key, managementPolicies=None)]), rig.not_ready_reason(key)) == ([], "")
    await rig.settle([rig.edit(key, **CORRECT)])
    rig.run(f"REVOKE {spelling.granted} FROM {spelling.grantee}")
    await rig.settle([key])
    assert (rig.grants(spelling.grantee), rig.sync_error(key)) == ({spelling.shown}, "")
    await rig.remove(key)
    assert not rig.grants(spelling.grantee)


@pytest.mark.slow
@every_spelling
async def test_grant_is_revoked_after_a_rename_by_hand(rig: AccessEstate, spelling: Spelling) -> None:
    key = await rig.declare(spelling)
    rig.run("ALTER SCHEMA D.S RENAME TO D.MOVED", "ALTER APPLICATION APP RENAME TO MOVED")
    rig.run("ALTER APPLICATION SECOND RENAME TO THIRD")
    await rig.remove(key)
    assert not rig.grants(spelling.grantee.replace("SECOND", "THIRD"))


async def test_role_access_keeps_the_roles_of_removed_assignments(rig: AccessEstate) -> None:
    keys = [await rig.declare(each) for each in TO_READER]
    access = await rig.create("RoleAccess", "x", ACCESS)
    assert await rig.remove(*keys) == []
    await rig.remove(access)
    assert not rig.grants()


async def test_missing_role_is_named_and_does_not_stop_the_others(rig: AccessEstate) -> None:
    roles = [APPLICATION, {**APPLICATION, "roleName": "NOPE"}]
    await rig.settle([key := rig.apply("RoleAccess", "x", {"roleName": "READER", "applicationRoles": roles})])
    assert "application role APP.NOPE" in rig.condition(key, "Synced")
    assert rig.grants() == {"USAGE APP.VIEWER"}


@pytest.mark.slow
async def test_only_undeclared_roles_are_revoked(rig: AccessEstate) -> None:
    rig.sql("GRANT CREATE APPLICATION ON ACCOUNT TO ROLE READER")
    rig.sql("CREATE APPLICATION OWN FROM LISTING L", "READER")
    rig.sql("REVOKE CREATE APPLICATION ON ACCOUNT FROM ROLE READER")
    await rig.create("RoleAccess", "x", {**ACCESS, "serviceRoles": []})
    expected = rig.grants()
    rig.run(*(each.grant_statement.replace("VIEWER", "ADMIN") for each in TO_READER))
    key = await rig.create("AccountRole", "x", {"name": "READER", "undeclared": {"privileges": "Revoke"}, **ADOPT})
    assert "has 3 grants" in rig.condition(key, "UndeclaredGrants")
    rig.advance(minutes=11)
    await rig.reconcile(key)
    assert rig.grants() == expected


@pytest.mark.slow
async def test_grants_are_imported(rig: AccessEstate) -> None:
    rig.run(*(each.grant_statement for each in ALL))
    result = await import_access(rig, Principal.role(("R",)))
    found = [(each.kind, each.spec) for each in result.resources]
    assert not result.failures
    for expected in (("RoleAccess", ACCESS), *((each.kind, each.spec) for each in TO_OTHERS)):
        assert expected in found
    assert "ADMIN'" not in str([spec for _, spec in found if spec.get("roleName") == "R"])


@pytest.mark.slow
def test_access_and_report_show_the_grants(rig: AccessEstate) -> None:
    rig.run(*(each.grant_statement for each in ALL))
    assert "ROLE VIEWER on INSTANCE D.S.B" in run_cli(rig, "access", "role", "READER").stdout
    assert "SELECT on TABLE D.S.A" in run_cli(rig, "access", "application", "SECOND").stdout
    snapshot = read_snapshot(rig)
    assert not snapshot.incomplete
    assert "ROLE VIEWER ON APPLICATION APP TO APPLICATION SECOND" in map(str, snapshot.graph.grants)


@pytest.mark.slow
async def test_plan_shows_who_gains_and_loses_the_roles(rig: AccessEstate) -> None:
    rig.run("GRANT USAGE ON DATABASE D TO ROLE READER", "GRANT USAGE ON SCHEMA D.S TO ROLE READER")
    specs = {Key("RoleAccess", "n", "x"): ACCESS, Key(TO_OTHERS[1].kind, "n", "x"): TO_OTHERS[1].spec}
    for wanted, verb in ((specs, "gets"), ({}, "loses")):
        plan = await rig.whole_plan(wanted, prune=True, namespace="n")
        assert not plan.unknowns
        assert sorted(f"{each.subject} {each.summary}" for each in plan.access) == [
            f"READER {verb} ROLE ALL_ENDPOINTS_USAGE on D.S: service API",
            f"READER {verb} ROLE VIEWER on D.S: instance B",
            f"READER {verb} ROLE VIEWER on application APP",
            f"application SECOND {verb} ROLE VIEWER on application APP",
        ]
        await commit(rig, wanted)
