"""Tests for the future ownership of a RoleAccess, with the real reconciler and the emulator."""

from __future__ import annotations

from typing import Any

import pytest

from freehold.api.access import Operation
from freehold.claims.rules import GRACE_PERIOD
from freehold.kube.objects import Key
from freehold.snowflake.kinds.grants.role_access import ROLE_ACCESS, RoleAccessSpec
from freehold.snowflake.tenancy.request import AccessRequest
from tests.unit.controllers.snowflake.managed.grants.test_role_access import ADOPT, READS_S, S_READ, AccessRig

pytestmark = pytest.mark.slow

OWNED = {"OWNERSHIP D.S.<TABLE>"}
SEPARATE = {"accountRole": "OTHER", "future": {"objectTypePlural": "TABLES", "inSchema": "D.S"}}


def owns(*types: str, role: str = "READER", schema: str = "D.S") -> dict[str, Any]:
    return {"roleName": role, "futureOwnership": [{"inSchema": schema, "types": list(types)}]}


@pytest.fixture
def rig() -> AccessRig:
    return AccessRig()


async def test_future_ownership_has_a_statement_of_its_own_beside_other_future_grants(rig: AccessRig) -> None:
    key = rig.access(owns("TABLE", "VIEW") | READS_S)
    assert 'GRANT OWNERSHIP ON FUTURE TABLES IN SCHEMA "D"."S" TO ROLE "READER"' in await rig.reconcile(key)
    assert rig.grants() == {*S_READ, *OWNED, "OWNERSHIP D.S.<VIEW>"}
    assert (await rig.reconcile(key), rig.errors) == ([], {})


async def test_removal_revokes_the_future_grant_and_says_that_objects_keep_their_owner(rig: AccessRig) -> None:
    await rig.synced(owns("TABLE"))
    rig.create("TABLE D.S.NEW (N INT)")
    await rig.synced({})
    assert rig.grants() == {"OWNERSHIP D.S.NEW"}
    assert not any(each.reservation for each in rig.claim_specs)
    assert "still owns" in str(rig.events)


async def test_deletion_leaves_no_future_grant_and_no_claim(rig: AccessRig) -> None:
    rig.delete(await rig.synced(owns("TABLE")))
    await rig.settle()
    assert (rig.grants(), rig.claim_specs) == (set(), [])


async def test_existing_future_ownership_is_adopted_unless_the_policy_forbids_it(rig: AccessRig) -> None:
    rig.sql("GRANT OWNERSHIP ON FUTURE TABLES IN SCHEMA D.S TO ROLE READER")
    await rig.expect_conflict(owns("TABLE"))
    key = rig.access(owns("TABLE"))
    assert (await rig.reconcile(key), rig.errors) == ([], {})
    await rig.reconcile(rig.delete(key))
    assert rig.grants() == set()


async def test_future_ownership_of_another_role_is_not_taken(rig: AccessRig) -> None:
    rig.sql("GRANT OWNERSHIP ON FUTURE TABLES IN SCHEMA D.S TO ROLE OTHER")
    (planned,) = await rig.plan({Key("RoleAccess", "n", "reader"): owns("TABLE") | ADOPT})
    assert 'role "OTHER"' in planned.reason
    await rig.reconcile(key := rig.access(owns("TABLE") | ADOPT))
    assert "Revoke the existing future grant of OWNERSHIP" in rig.sync_error(key)
    assert rig.grants("ROLE OTHER") == OWNED


@pytest.mark.parametrize(
    ("kind", "spec"), [("RoleAccess", owns("TABLE", role="OTHER")), ("GrantOwnership", SEPARATE)], ids=["same", "other"]
)
async def test_second_future_owner_waits_until_the_first_is_removed(rig: AccessRig, kind: str, spec: Any) -> None:
    await rig.synced(owns("TABLE") | READS_S)
    rig.kube.advance(GRACE_PERIOD)
    assert await rig.reconcile(second := rig.apply(kind, "second", spec | ADOPT)) == []
    assert rig.sync_error(second).startswith("ConflictDetected")
    rig.access(READS_S)
    await rig.settle()
    assert (rig.grants(), rig.grants("ROLE OTHER"), rig.errors) == (S_READ, OWNED, {})


@pytest.mark.parametrize("role", ["READER", "OTHER"])
async def test_entry_replaces_a_deleted_grant_ownership(rig: AccessRig, role: str) -> None:
    await rig.reconcile(old := rig.apply("GrantOwnership", "old", SEPARATE | {"accountRole": role}))
    await rig.reconcile(rig.access(owns("TABLE")))
    rig.delete(old)
    await rig.settle()
    assert (rig.grants(), rig.grants("ROLE OTHER"), rig.errors) == (OWNED, set(), {})


async def test_renamed_resource_keeps_the_future_ownership(rig: AccessRig) -> None:
    old = await rig.synced(owns("TABLE"))
    await rig.reconcile(new := rig.access(owns("TABLE"), "new"))
    rig.delete(old)
    assert (await rig.settle([new, old]), rig.grants(), rig.errors) == ([], OWNED, {})


async def test_two_roles_exchange_their_future_ownership_as_planned(rig: AccessRig) -> None:
    first, second = await rig.synced(owns("TABLE")), await rig.synced(owns("VIEW", role="OTHER"), "other")
    rig.kube.advance(GRACE_PERIOD)
    specs = {first: owns("VIEW"), second: owns("TABLE", role="OTHER")}
    assert [(each.action, len(each.statements)) for each in await rig.plan(specs)] == [("alter", 2)] * 2
    for key, spec in specs.items():
        rig.access(spec, key.name)
    await rig.settle()
    assert (rig.grants(), rig.grants("ROLE OTHER"), rig.errors) == ({"OWNERSHIP D.S.<VIEW>"}, OWNED, {})


async def test_future_ownership_is_revoked_in_a_schema_that_was_renamed_by_hand(rig: AccessRig) -> None:
    await rig.synced(owns("TABLE"))
    rig.sql("ALTER SCHEMA D.S RENAME TO D.MOVED", "R")
    await rig.synced({})
    assert rig.grants() == set()


async def test_future_ownership_follows_a_declared_rename(rig: AccessRig) -> None:
    await rig.reconcile(schema := rig.apply("Schema", "s", {"name": "S", "databaseName": "D", **ADOPT}))
    await rig.synced(owns("TABLE"))
    rig.edit(schema, name="NEW", previousName="S")
    rig.access(owns("TABLE", schema="D.NEW"))
    assert (await rig.settle(), rig.errors) == (['ALTER SCHEMA "D"."S" RENAME TO "D"."NEW"'], {})
    assert [each.identity.fqn[-9:] for each in rig.claim_specs if each.reservation] == ['"D"."NEW"']


async def test_schema_that_overrides_the_future_ownership_of_its_database_is_named(rig: AccessRig) -> None:
    rig.sql("GRANT SELECT ON FUTURE TABLES IN SCHEMA D.P TO ROLE OTHER")
    key = await rig.synced({"memberOf": ["OTHER"], "futureOwnership": [{"inDatabase": "D", "types": ["TABLE"]}]})
    assert 'no effect in "D"."P"' in rig.notice(key, "FutureGrantOverridden")


def test_future_ownership_needs_the_operation_to_transfer_ownership() -> None:
    request = AccessRequest(ROLE_ACCESS, "n", spec=RoleAccessSpec.model_validate(owns("TABLE")))
    assert [each.operation for each in request.operations("R")] == [Operation.TRANSFER_OWNERSHIP]


async def test_administrator_becomes_a_future_owner_only_with_privileged_access(rig: AccessRig) -> None:
    rig.apply_provider_config(allowedOperations=["TransferOwnership"])
    await rig.synced(owns("TABLE") | {"members": {"roles": ["SYSADMIN"]}})
    key = rig.access(owns("PROCEDURE", role="SYSADMIN"), "admin")
    assert await rig.reconcile(key) == []
    assert "UsePrivilegedAccess" in rig.sync_error(key)
    rig.apply_provider_config(allowedOperations=["TransferOwnership", "UsePrivilegedAccess"])
    assert len(await rig.reconcile(key)) == 1
    rig.apply_provider_config(allowedOperations=["TransferOwnership"])
    (statement,) = await rig.reconcile(rig.delete(key))
    assert statement.startswith("REVOKE OWNERSHIP")


@pytest.mark.parametrize(
    ("spec", "message"),
    [
        (owns("TABLE", schema="D.*"), "is a pattern"),
        (owns("SCHEMA"), "requires inDatabase"),
        (owns("TABLE", "TABLE"), "duplicates"),
        (owns("TABLE") | {"roleName": None, "databaseRole": "E.R"}, "not in the database of the role"),
    ],
)
def test_invalid_future_ownership_is_rejected(spec: dict[str, Any], message: str) -> None:
    (error,) = ROLE_ACCESS.validate(RoleAccessSpec.model_validate(spec))
    assert error.startswith("spec.futureOwnership[0]")
    assert message in error
