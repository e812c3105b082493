"""Tests for the privileges of GRANT ALL that Freehold does not know."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any

import pytest

from freehold.kube.objects import Key
from freehold.snowflake.model.observation import Row
from freehold.snowflake.sql.privileges import expand_all_privileges
from tests.unit.controllers.snowflake.managed.grants.test_role_access import ADOPT, GRANT, ON_A, TABLES, AccessRig

pytestmark = pytest.mark.slow

UNKNOWN = ("CREATE DCM PROJECT", "CREATE MULTI PARTY APPROVAL POLICY")
ON_S = {"onSchema": {"schemaName": "D.S"}}


@pytest.fixture
def rig() -> AccessRig:
    assert set(UNKNOWN).isdisjoint(expand_all_privileges("SCHEMA"))
    return AccessRig()


async def declare_all(rig: AccessRig, on: dict[str, Any]) -> Key:
    key = rig.apply(GRANT, "all", {"accountRole": "READER", "allPrivileges": True, **on, **ADOPT})
    assert (await rig.reconcile(key), rig.sync_error(key)) == ([], "")
    return key


@pytest.mark.parametrize(
    ("securable", "on"),
    [
        ("SCHEMA D.S", ON_S),
        ("ALL SCHEMAS IN DATABASE D", {"onSchema": {"allSchemasInDatabase": "D"}}),
        ("FUTURE SCHEMAS IN DATABASE D", {"onSchema": {"futureSchemasInDatabase": "D"}}),
    ],
)
async def test_removal_leaves_nothing_of_grant_all(rig: AccessRig, securable: str, on: dict[str, Any]) -> None:
    rig.sql(f"GRANT ALL ON {securable} TO ROLE READER")
    key = await declare_all(rig, on)
    rig.create("SCHEMA D.LATER")
    assert any(grant.startswith(UNKNOWN) for grant in rig.grants())
    assert await rig.undeclared() == ""
    sent = await rig.settle([rig.delete(key)])
    assert (rig.grants(), rig.stored(key)) == (set(), {})
    assert not [statement for statement in sent if "SNAPSHOT SET" in statement or "ALL PRIVILEGES" in statement]


async def test_edit_keeps_ownership_and_what_other_rules_declare(rig: AccessRig) -> None:
    rig.sql("GRANT OWNERSHIP ON SCHEMA D.S TO ROLE READER")
    rig.sql("GRANT ALL ON SCHEMA D.S TO ROLE READER")
    key = await declare_all(rig, ON_S)
    await rig.synced({"schemas": [{"name": "D.S", "privileges": [UNKNOWN[0]]}]})
    await rig.settle([rig.edit(key, allPrivileges=None, privileges=["USAGE"])])
    assert rig.grants() == {"OWNERSHIP D.S", "USAGE D.S", f"{UNKNOWN[0]} D.S"}


async def test_unknown_privilege_is_not_granted_and_is_kept_against_another_removal(rig: AccessRig) -> None:
    await rig.reconcile(rig.apply(GRANT, "all", {"accountRole": "READER", "allPrivileges": True, **ON_S}))
    assert rig.grants() == {f"{privilege} D.S" for privilege in expand_all_privileges("SCHEMA")}
    await rig.synced({"schemas": [{"name": "D.S", "privileges": [UNKNOWN[0]]}]})
    assert await rig.reconcile(rig.access({})) == []


@pytest.mark.parametrize(
    ("securable", "on"),
    [
        ("TABLE D.S.A", ON_A),
        ("ALL TABLES IN SCHEMA D.S", {"onSchemaObject": {"all": TABLES}}),
        ("FUTURE TABLES IN SCHEMA D.S", {"onSchemaObject": {"future": TABLES}}),
    ],
)
async def test_privilege_that_snowflake_has_added_to_a_type_is_revoked(
    rig: AccessRig, monkeypatch: pytest.MonkeyPatch, securable: str, on: dict[str, Any]
) -> None:
    monkeypatch.setattr("freehold.snowflake.sql.privileges._known_on", lambda _securable: frozenset({"SELECT"}))
    rig.sql(f"GRANT ALL ON {securable} TO ROLE READER")
    key = await declare_all(rig, on)
    rig.create("TABLE D.S.LATER (N INT)")
    await rig.settle([rig.delete(key)])
    assert (rig.grants(), rig.claims) == (set(), [])


@pytest.mark.parametrize("privilege", ["USAGE, OWNERSHIP", "USAGE ON SCHEMA D.P", "X;--"])
async def test_listed_privilege_that_is_no_keywords_is_reported_and_never_sent(rig: AccessRig, privilege: str) -> None:
    def add_row(text: str, rows: Sequence[Row]) -> Iterable[Row]:
        row = {"privilege": privilege, "granted_on": "TABLE", "name": "D.S.A", "granted_by": "R"}
        is_concerned = text in ('SHOW GRANTS TO ROLE "READER"', 'SHOW GRANTS ON TABLE "D"."S"."A"')
        return [*rows, {**row, "granted_to": "ROLE", "grantee_name": "READER"}] if is_concerned else rows

    rig.sql("GRANT ALL ON TABLE D.S.A TO ROLE READER")
    rig.rewrite_rows = add_row
    rig.before_write = lambda text: pytest.fail(text) if privilege in text else None
    await rig.settle([rig.delete(await declare_all(rig, ON_A))])
    assert rig.claims == []
    await rig.revoke_undeclared()
    assert privilege in await rig.undeclared(privileges="Revoke")


async def test_deprecated_name_in_a_spec_is_sent_as_the_current_one(rig: AccessRig) -> None:
    key = rig.apply(GRANT, "x", {"accountRole": "READER", "privileges": ["CREATE SNAPSHOT SET"], **ON_S})
    assert await rig.reconcile(key) == ['GRANT CREATE BACKUP SET ON SCHEMA "D"."S" TO ROLE "READER"']
    assert (await rig.reconcile(key), rig.sync_error(key)) == ([], "")
