"""Tests for an object or grantee that a grant names, and that is dropped later, as by a loader or by dbt."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

import pytest

from freehold.kube.objects import Key
from freehold_cli.library.planner import session
from freehold_cli.library.planning.output import PlanAction, PlanEntry
from tests.harness.fakes.estate import plan_entries
from tests.harness.fakes.grants.spellings import CORRECT, SPELLINGS, AccessEstate
from tests.harness.fakes.reconciler import SETTINGS

pytestmark = pytest.mark.slow

KEY = Key("RoleAccess", "n", "x")
NOTICE = "ObjectNotFound"
CONNECTION = replace(SETTINGS, account="O-A", account_key=None, role="R")

CREATE = {
    "TABLE D.S.A": ("CREATE TABLE D.S.A (N INT)",),
    "SCHEMA D.S": ("CREATE SCHEMA D.S", "CREATE TABLE D.S.A (N INT)"),
    "DATABASE D": ("CREATE DATABASE D", "CREATE SCHEMA D.S", "CREATE TABLE D.S.A (N INT)"),
}


def drop(name: str, dropped: str, *, is_core: bool = False) -> object:
    return pytest.param(name, dropped, marks=[] if is_core else [pytest.mark.exhaustive])


DROPS = [
    drop("entry", "TABLE D.S.A", is_core=True),
    drop("pattern", "SCHEMA D.S"),
    drop("single", "ROLE READER", is_core=True),
    drop("single", "DATABASE D"),
    drop("all", "SCHEMA D.S"),
    drop("pattern", "ROLE READER"),
    drop("to-database-role", "DATABASE ROLE D.DR"),
    drop("share", "TABLE D.S.A"),
    drop("user-assignment", "USER BOB"),
    drop("role-assignment", "ROLE READER"),
    drop("role-assignment", "ROLE ANALYST"),
    drop("member-user", "ROLE ANALYST"),
    drop("member-of", "ROLE ANALYST"),
    drop("database-role-assignment", "DATABASE ROLE D.DR"),
]

ACCESS: dict[str, Any] = {
    "roleName": "READER",
    "members": {"users": ["BOB"]},
    "warehouses": [{"name": "W", "level": "Use"}],
    "schemas": [{"name": "D.P", "level": "Read"}],
    "objects": [{"type": "TABLE", "name": "D.S.A", "level": "Read"}],
}


async def plan_gate(rig: AccessEstate, key: Key, before: Mapping[str, Any], after: Mapping[str, Any]) -> PlanEntry:
    """Return the entry of an edit in a plan with a base and no cluster."""
    metadata = {"name": key.name, "namespace": key.namespace}
    base, manifests = ([{"kind": key.kind, "metadata": metadata, "spec": dict(spec)}] for spec in (before, after))
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(session, "SnowflakeClient", lambda *_, **__: rig.client())
        (entry,) = await plan_entries(None, manifests, base=base, plans_all=True, connection=CONNECTION)
    return entry


async def plan_both(
    rig: AccessEstate, key: Key, before: Mapping[str, Any], after: Mapping[str, Any]
) -> list[PlanEntry]:
    """Return the entries of an edit in a plan with a cluster, and in one without."""
    return [*await rig.plan({key: after}), await plan_gate(rig, key, before, after)]


@pytest.mark.parametrize(("name", "dropped"), DROPS)
async def test_dropped_object_is_one_notice_and_gets_its_grants_when_it_returns(
    rig: AccessEstate, name: str, dropped: str
) -> None:
    spelling = SPELLINGS[name]
    key = await rig.declare(spelling)
    rig.run(f"DROP {dropped}")
    assert (await rig.reconcile(key), rig.not_ready_reason(key)) == ([], "")
    assert dropped.rsplit(maxsplit=1)[-1] in rig.notice(key, NOTICE)
    assert rig.condition(key, "UndeclaredGrants") == ""
    rig.kube.writes.clear()
    assert (await rig.reconcile(key), rig.kube.writes, len(rig.warnings)) == ([], [], 1)
    planned = await plan_both(rig, key, spelling.spec, spelling.spec)
    assert [(entry.action, entry.lockouts) for entry in planned] == [(PlanAction.NONE, ())] * 2

    rig.run(*CREATE.get(dropped, [f"CREATE {dropped}"]))
    await rig.reconcile(key)
    assert (spelling.shown in rig.grants(spelling.grantee), rig.notice(key, NOTICE)) == (True, "")
    rig.run(f"DROP {dropped}")
    await rig.reconcile(key)
    await rig.remove(key)


async def test_leaver_is_revoked_while_objects_are_dropped(rig: AccessEstate) -> None:
    await rig.create(KEY.kind, KEY.name, ACCESS)
    rig.run("DROP SCHEMA D.P", "DROP TABLE D.S.A", "DROP WAREHOUSE W")
    revoke = 'REVOKE ROLE "READER" FROM USER "BOB"'
    for entry in await plan_both(rig, KEY, ACCESS, {**ACCESS, "members": {}}):
        assert (entry.action, entry.statements) == (PlanAction.ALTER, (revoke,))
        assert 'schema "D"."P", table "D"."S"."A"' in " ".join(entry.notes)
    await rig.reconcile(KEY)
    assert await rig.settle([rig.edit(KEY, members={})]) == [revoke]
    assert "warehouse W" in rig.notice(KEY, NOTICE)

    await rig.settle([rig.edit(KEY, warehouses=[], schemas=[], objects=[])])
    assert (rig.errors, rig.notice(KEY, NOTICE), rig.grants()) == ({}, "", set())
    assert not [note for _, note in rig.events if "could not be verified" in note]


async def test_new_name_must_exist_beside_a_dropped_one(rig: AccessEstate) -> None:
    await rig.create(KEY.kind, KEY.name, ACCESS)
    rig.run("DROP SCHEMA D.P")
    schemas = [*ACCESS["schemas"], {"name": "D.TYPO", "level": "Read"}]
    for entry in await plan_both(rig, KEY, ACCESS, {**ACCESS, "schemas": schemas}):
        assert (entry.action, '"TYPO" does not exist' in entry.reason) == (PlanAction.DENY, True)
        assert '"D"."P"' not in entry.reason
    await rig.settle([rig.edit(KEY, schemas=schemas)])
    assert rig.sync_error(KEY).startswith('DependencyNotReady: nothing is granted for schema "D"."TYPO", which')


async def test_misspelled_grantee_is_no_notice_after_its_grant_has_failed(rig: AccessEstate) -> None:
    key = rig.apply(SPELLINGS["single"].kind, "x", {**SPELLINGS["single"].spec, "accountRole": "TYPO"})
    for _ in range(2):
        await rig.reconcile(key)
        assert (rig.not_ready_reason(key), rig.notice(key, NOTICE)) == ("DependencyNotReady", "")


async def test_level_on_a_dropped_schema_can_be_lowered(rig: AccessEstate) -> None:
    before, after = ({"roleName": "READER", "schemas": [{"name": "D.S", "level": each}]} for each in ("Write", "Read"))
    await rig.create(KEY.kind, KEY.name, before)
    rig.run("DROP SCHEMA D.S")
    assert PlanAction.DENY not in {entry.action for entry in await plan_both(rig, KEY, before, after)}
    await rig.settle([rig.edit(KEY, **after)])
    rig.advance(days=2)
    for _ in range(2):
        await rig.reconcile(KEY)
        assert (rig.errors, "schema D.S" in rig.notice(KEY, NOTICE)) == ({}, True)
    rig.run(*CREATE["SCHEMA D.S"])
    await rig.reconcile(KEY)
    assert (rig.errors, {grant.split()[0] for grant in rig.grants()}) == ({}, {"USAGE", "SELECT"})


@pytest.mark.parametrize("rename", ["TABLE D.S.A RENAME TO D.P.A", "SCHEMA D.S RENAME TO D.OLD"])
async def test_renamed_object_is_not_taken_for_a_dropped_one(rig: AccessEstate, rename: str) -> None:
    key = await rig.declare(SPELLINGS["entry"])
    rig.run(f"ALTER {rename}")
    for _ in range(2):
        await rig.reconcile(key)
        assert (rig.not_ready_reason(key), rig.notice(key, NOTICE)) == ("DependencyNotReady", "")
    await rig.remove(key)
    assert rig.grants() == set()


async def test_hidden_object_is_not_taken_for_a_dropped_one(rig: AccessEstate) -> None:
    key = await rig.declare(SPELLINGS["entry"])
    rig.sql("GRANT OWNERSHIP ON TABLE D.S.A TO ROLE OTHER REVOKE CURRENT GRANTS")
    rig.sql("REVOKE MANAGE GRANTS, RESOLVE ALL ON ACCOUNT FROM ROLE R")
    await rig.reconcile(key)
    assert (rig.not_ready_reason(key), rig.notice(key, NOTICE)) == ("DependencyNotReady", "")


async def test_plan_that_drops_a_named_object_only_warns(rig: AccessEstate) -> None:
    warehouse = await rig.create("Warehouse", "w", {"name": "OLD"})
    spec = {"roleName": "READER", "warehouses": [{"name": "OLD", "level": "Use"}], **CORRECT}
    await rig.create(KEY.kind, KEY.name, spec)
    entries = {entry.resource: entry for entry in await rig.plan({KEY: spec}, prune=True)}
    assert (entries[warehouse].action, entries[KEY].action) == (PlanAction.DROP, PlanAction.NONE)
    assert 'warehouse "OLD" is dropped by this plan' in " ".join(entries[KEY].notes)


async def test_dropped_exception_is_a_notice_until_a_new_name_matches(rig: AccessEstate) -> None:
    spec = {"roleName": "READER", "schemas": [{"name": "D.*", "except": ["D.P"], "level": "Read"}]}
    await rig.create(KEY.kind, KEY.name, spec)
    rig.run("DROP SCHEMA D.P")
    assert (await rig.reconcile(KEY), rig.not_ready_reason(KEY)) == ([], "")
    assert "except D.P no longer matches" in rig.notice(KEY, "NoMatch")
    assert {entry.action for entry in await plan_both(rig, KEY, spec, spec)} == {PlanAction.NONE}
    rig.run("CREATE SCHEMA D.NEW")
    assert (await rig.reconcile(KEY), rig.not_ready_reason(KEY)) == ([], "NoMatch")


_TABLES = {"objectTypePlural": "TABLES", "inSchema": "D.S"}
_TABLE = {"objectType": "TABLE", "objectName": "D.S.A"}


@pytest.mark.parametrize(
    ("target", "dropped"),
    [
        ({"all": _TABLES}, "SCHEMA D.S"),
        pytest.param(_TABLE, "TABLE D.S.A", marks=pytest.mark.exhaustive),
        pytest.param(_TABLE, "ROLE READER", marks=pytest.mark.exhaustive),
        pytest.param({"future": _TABLES}, "SCHEMA D.S", marks=pytest.mark.exhaustive),
        pytest.param({"future": _TABLES}, "ROLE READER", marks=pytest.mark.exhaustive),
    ],
)
async def test_ownership_of_a_dropped_object_or_for_a_dropped_role_is_a_notice(
    rig: AccessEstate, target: dict[str, Any], dropped: str
) -> None:
    spec = {"accountRole": "READER", **target}
    key = await rig.create("GrantOwnership", "x", spec)
    rig.sql("GRANT ROLE READER TO ROLE R")
    rig.run(f"DROP {dropped}")
    for _ in range(2):
        await rig.reconcile(key)
        assert (rig.sync_error(key), dropped.lower() in rig.notice(key, NOTICE).lower()) == ("", True)
    assert {entry.action for entry in await plan_both(rig, key, spec, spec)} == {PlanAction.NONE}
    misspelled = await plan_both(rig, key, spec, {**spec, "accountRole": "TYPO"})
    assert {entry.action for entry in misspelled} == {PlanAction.DENY}
    if "objectName" not in target:
        rig.run(*CREATE.get(dropped, [f"CREATE {dropped}"]))
        (sent,) = await rig.reconcile(key)
        assert (sent.startswith("GRANT OWNERSHIP"), rig.notice(key, NOTICE)) == (True, "")
        rig.run(f"DROP {dropped}")
    await rig.settle([rig.edit(key, accountRole="TYPO")])
    await rig.reconcile(key)
    assert rig.not_ready_reason(key) == "DependencyNotReady"
    await rig.remove(key)
