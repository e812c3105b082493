"""Tests that a role gets the union of overlapping grants, and keeps nothing of them once they are gone."""

from __future__ import annotations

import itertools
from contextlib import suppress
from typing import Any

import pytest

from freehold.kube.objects import Key
from freehold.snowflake.client.errors import OutcomeUnknown
from tests.harness.fakes.grants.spellings import FAIL_IF_EXISTS
from tests.harness.fakes.reconciler import CrashPoint, ProcessCrashed
from tests.harness.fakes.reconciler_rig import ReconcilerRig

pytestmark = pytest.mark.slow

KIND = "GrantPrivilegesToAccountRole"
IN_SCHEMA = {"objectTypePlural": "TABLES", "inSchema": "D.S"}
TARGETS = {
    "schema": {"all": IN_SCHEMA},
    "database": {"all": {"objectTypePlural": "TABLES", "inDatabase": "D"}},
    "future": {"future": IN_SCHEMA},
    "single": {"objectType": "TABLE", "objectName": "D.S.A"},
    "other": {"objectType": "TABLE", "objectName": "D.S.B"},
    "view": {"objectType": "TABLE", "objectName": "D.S.V"},
}
ADOPT = {"adoptionPolicy": "adopt"}


@pytest.fixture
def rig() -> ReconcilerRig:
    privileges = "GRANT CREATE DATABASE, MANAGE GRANTS ON ACCOUNT TO ROLE R"
    rig = ReconcilerRig(["CREATE ROLE R", "CREATE ROLE READER", privileges])
    for each in ("DATABASE D", "SCHEMA D.S", "TABLE D.S.A (N INT)", "TABLE D.S.B (N INT)", "VIEW D.S.V AS SELECT 1 N"):
        rig.sql(f"CREATE {each}", "R")
    return rig


def declare(rig: ReconcilerRig, target: str, **spec: Any) -> Key:
    """Apply a grant. By default it adopts nothing, so it fails if a grant of another rule looks unmanaged."""
    grant = {"accountRole": "READER", "privileges": ["SELECT"], "onSchemaObject": TARGETS[target]}
    return rig.apply(KIND, target, {**grant, **FAIL_IF_EXISTS, **spec})


async def apply(rig: ReconcilerRig, target: str, **spec: Any) -> Key:
    key = declare(rig, target, **spec)
    await rig.reconcile(key)
    assert not rig.sync_error(key)
    return key


def readable(rig: ReconcilerRig) -> str:
    """Return the one-letter names of the objects that the role can read. A star marks the grant option."""
    rows = rig.sql("SHOW GRANTS TO ROLE READER")
    return "".join(row["name"][-1] + "*" * (row["grant_option"] == "true") for row in rows)


def holders(rig: ReconcilerRig) -> list[str]:
    """Return the holder of each claim, except of those that only wait for the UNDROP of a replaced table."""
    return [each.spec["holder"]["name"] for each in rig.claims if not each.spec.get("grant", {}).get("revoked")]


def replace_table(rig: ReconcilerRig, name: str, clause: str = "") -> None:
    rig.sql(f"CREATE OR REPLACE TABLE D.S.{name} (N INT) {clause}", "R")


@pytest.mark.parametrize("at_once", [False, True])
@pytest.mark.parametrize("order", list(itertools.permutations(("schema", "database", "single"))), ids="-".join)
async def test_only_the_declared_grant_is_left(rig: ReconcilerRig, order: tuple[str, ...], at_once: bool) -> None:
    await apply(rig, "other")
    keys = [await apply(rig, each) for each in order]
    for name in "AB":
        replace_table(rig, name, "COPY GRANTS")
    if at_once:
        await rig.reconcile(*map(rig.delete, keys), concurrently=True)
    for key in () if at_once else keys:
        assert readable(rig) == "AB"
        await rig.reconcile(rig.delete(key))
    assert (readable(rig), holders(rig)) == ("B", ["other"])


@pytest.mark.parametrize("order", [("schema", "future"), ("future", "schema")], ids="-".join)
async def test_grants_from_a_future_grant_are_revoked(rig: ReconcilerRig, order: tuple[str, str]) -> None:
    keys = []
    for target, name in zip(order, "CD", strict=True):
        keys.append(await apply(rig, target))
        replace_table(rig, name)
    replace_table(rig, "A")
    for key in keys:
        rig.delete(key)
    for key, name in zip((*keys, *keys), "EFGH", strict=True):
        await rig.reconcile(key)
        replace_table(rig, name)
    assert (readable(rig), rig.claims) == ("", [])


@pytest.mark.parametrize("at_once", [False, True])
@pytest.mark.parametrize("order", [("schema", "future"), ("future", "schema")])
async def test_adopted_grants_and_those_on_a_replacement_are_revoked(
    rig: ReconcilerRig, order: tuple[str, str], at_once: bool
) -> None:
    rig.sql("GRANT SELECT ON ALL TABLES IN SCHEMA D.S TO ROLE READER")
    keys = [await apply(rig, target, managementPolicies=ADOPT) for target in order]
    replace_table(rig, "A")
    for key in keys:
        rig.delete(key)
        if not at_once:
            await rig.reconcile(key)
    for key in (*keys, *keys):
        await rig.reconcile(key)
    assert (readable(rig), rig.claims) == ("", [])


async def test_grant_from_an_unmanaged_future_grant_needs_adoption(rig: ReconcilerRig) -> None:
    rig.sql("GRANT SELECT ON FUTURE TABLES IN SCHEMA D.S TO ROLE READER")
    replace_table(rig, "A")
    on_all = declare(rig, "schema")
    assert not await rig.reconcile(on_all)
    assert rig.sync_error(on_all).startswith("ResourceAlreadyExists")
    future = await apply(rig, "future", managementPolicies=ADOPT)
    await rig.reconcile(on_all)
    assert (readable(rig), rig.sync_error(on_all)) == ("AB", "")
    for key in (future, on_all):
        await rig.reconcile(rig.delete(key))
    assert (readable(rig), rig.claims) == ("", [])


@pytest.mark.parametrize("target", ["schema", "single"])
async def test_grant_from_a_future_grant_needs_no_adoption_after_a_crash(rig: ReconcilerRig, target: str) -> None:
    for at in itertools.count(1):
        future = declare(rig, "future")
        crash = rig.kube.crash_point = CrashPoint(at, done=False)
        with suppress(ProcessCrashed):
            await rig.reconcile(future)
        rig.kube.crash_point = CrashPoint(0, done=False)
        replace_table(rig, "A")

        overlapping = await apply(rig, target)

        for _ in range(3):
            await rig.reconcile(*(rig.delete(key) for key in (future, overlapping) if rig.stored(key)))
            rig.seconds += 100
        assert not readable(rig), at
        if not crash.reached:
            break


async def test_removed_future_grant_is_revoked_on_the_objects_that_it_reached(rig: ReconcilerRig) -> None:
    key = await apply(rig, "future")
    for name in "CD":
        replace_table(rig, name)
    assert readable(rig) == "CD"
    await rig.reconcile(rig.delete(key))
    assert (readable(rig), rig.claims) == ("", [])


async def test_future_grant_keeps_its_privilege_on_a_later_table(rig: ReconcilerRig) -> None:
    future = await apply(rig, "future")
    replace_table(rig, "A")
    await rig.reconcile(rig.delete(await apply(rig, "single")))
    assert readable(rig) == "A"
    await rig.reconcile(rig.delete(future))
    assert not readable(rig)


@pytest.mark.parametrize("other", ["schema", "future"])
async def test_single_grant_must_adopt_a_grant_that_no_claim_gave(rig: ReconcilerRig, other: str) -> None:
    rig.sql("GRANT SELECT ON TABLE D.S.A TO ROLE READER")
    key = declare(rig, "single")
    await rig.reconcile(declare(rig, other), key)
    assert rig.sync_error(key).startswith("ResourceAlreadyExists")


async def test_grant_on_all_tables_does_not_cover_a_view(rig: ReconcilerRig) -> None:
    await apply(rig, "schema")
    await rig.reconcile(rig.delete(await apply(rig, "view")))
    assert readable(rig) == "AB"


async def test_adopted_grant_that_is_given_again_is_revoked_with_the_last_resource(rig: ReconcilerRig) -> None:
    rig.sql("GRANT SELECT ON TABLE D.S.A TO ROLE READER")
    first, second = await apply(rig, "schema", managementPolicies=ADOPT), await apply(rig, "database")
    replace_table(rig, "A")
    await rig.reconcile(first)
    await rig.reconcile(rig.delete(first))
    await rig.reconcile(rig.delete(second))
    assert not readable(rig)


async def test_paused_resource_keeps_its_grants(rig: ReconcilerRig) -> None:
    single, on_all = await apply(rig, "single"), await apply(rig, "schema")
    rig.stored(single)["spec"]["paused"] = True
    await rig.reconcile(single, rig.delete(on_all))
    assert readable(rig) == "A"


async def test_resource_that_was_never_applied_covers_nothing(rig: ReconcilerRig) -> None:
    on_all = await apply(rig, "schema")
    await rig.reconcile(declare(rig, "database", paused=True), rig.delete(on_all))
    assert not readable(rig)


@pytest.mark.parametrize(("removed", "kept", "left"), [("schema", "single", "A"), ("single", "schema", "AB")])
async def test_grant_option_goes_with_the_resource_that_gave_it(
    rig: ReconcilerRig, removed: str, kept: str, left: str
) -> None:
    plain, with_option = await apply(rig, kept, withGrantOption=False), await apply(rig, removed, withGrantOption=True)
    assert not await rig.reconcile(plain, with_option)
    assert readable(rig).startswith("A*")
    await rig.reconcile(rig.delete(with_option))
    assert readable(rig) == left


async def test_grant_option_that_is_removed_from_the_spec_is_revoked(rig: ReconcilerRig) -> None:
    await apply(rig, "single", withGrantOption=True)
    key = await apply(rig, "schema", withGrantOption=True)
    del rig.stored(key)["spec"]["withGrantOption"]
    await rig.reconcile(key)
    assert (readable(rig), rig.sync_error(key)) == ("A*B", "")


@pytest.mark.parametrize("deleted", [False, True])
async def test_grant_option_of_two_resources_goes_with_the_last_one(rig: ReconcilerRig, deleted: bool) -> None:
    await apply(rig, "single")
    keys = [await apply(rig, each, withGrantOption=True) for each in ("schema", "database")]
    for key in keys:
        assert readable(rig) == "A*B*"
        if deleted:
            rig.delete(key)
        else:
            del rig.stored(key)["spec"]["withGrantOption"]
        await rig.reconcile(key)
    assert readable(rig) == ("A" if deleted else "AB")


async def test_resource_that_needs_adoption_is_applied_once_it_adopts(rig: ReconcilerRig) -> None:
    rig.sql("GRANT SELECT ON TABLE D.S.A TO ROLE READER")
    key = declare(rig, "schema")
    assert not await rig.reconcile(key)
    assert "adoptionPolicy" in rig.sync_error(key)
    rig.stored(key)["spec"]["managementPolicies"] = ADOPT
    await rig.reconcile(key)
    await rig.reconcile(rig.delete(key))
    assert not readable(rig)


async def test_detect_only_grants_on_new_objects_and_reports_a_revoke(rig: ReconcilerRig) -> None:
    key = await apply(rig, "schema", managementPolicies={"driftPolicy": "detect-only"})
    rig.sql("REVOKE SELECT ON TABLE D.S.A FROM ROLE READER")
    replace_table(rig, "C")
    await rig.reconcile(key)
    assert readable(rig) == "BC"
    assert rig.sync_error(key).startswith("ExternalObjectMissing")


async def test_dry_run_plans_grants_and_revokes(rig: ReconcilerRig) -> None:
    key = declare(rig, "schema")
    planned = await rig.planned(key)
    assert rig.claims == []
    assert planned == await rig.reconcile(key)
    assert await rig.planned(key) == []
    assert await rig.planned(rig.delete(key)) == await rig.reconcile(key)


async def test_grant_on_a_table_that_became_invisible_blocks_the_deletion(rig: ReconcilerRig) -> None:
    key = await apply(rig, "schema")
    rig.sql("GRANT OWNERSHIP ON TABLE D.S.A TO ROLE SYSADMIN COPY CURRENT GRANTS")
    rig.sql("GRANT OWNERSHIP ON ROLE READER TO ROLE R")
    rig.sql("REVOKE MANAGE GRANTS ON ACCOUNT FROM ROLE R")
    await rig.reconcile(rig.delete(key))
    assert readable(rig) == "A"
    assert '1 grant cannot be revoked: SELECT ON TABLE "D"."S"."A"' in rig.sync_error(key)


@pytest.mark.parametrize(
    ("target", "dropped"), [("single", "TABLE D.S.A"), ("single", "DATABASE D"), ("schema", "SCHEMA D.S")]
)
async def test_dropped_object_does_not_block_the_deletion(rig: ReconcilerRig, target: str, dropped: str) -> None:
    rig.sql("REVOKE MANAGE GRANTS ON ACCOUNT FROM ROLE R")
    rig.sql("GRANT OWNERSHIP ON ROLE READER TO ROLE R")
    key = await apply(rig, target)
    rig.sql(f"DROP {dropped}", "R")
    await rig.reconcile(rig.delete(key))
    assert not rig.stored(key)


def pending(rig: ReconcilerRig, key: Key) -> str:
    conditions = rig.stored(key)["status"]["conditions"]
    return "".join(each["message"] for each in conditions if each["type"] == "RevokePending")


@pytest.mark.parametrize("target", ["single", "schema"])
@pytest.mark.parametrize(
    "change", [{"privileges": ["SELECT", "OPERATE"]}, {"accountRole": None, "accountRoleRef": {"name": "x"}}], ids=str
)
async def test_removed_privilege_is_revoked_although_the_reconcile_fails(
    rig: ReconcilerRig, target: str, change: dict[str, Any]
) -> None:
    key = await apply(rig, target, privileges=["SELECT", "DELETE"])
    rig.stored(key)["spec"] |= {"privileges": ["SELECT"], **change}
    await rig.reconcile(key)
    assert rig.sync_error(key)
    assert ({row["privilege"] for row in rig.sql("SHOW GRANTS TO ROLE READER")}, pending(rig, key)) == ({"SELECT"}, "")


@pytest.mark.parametrize("target", ["single", "schema"])
async def test_removed_privilege_is_reported_until_it_is_revoked(rig: ReconcilerRig, target: str) -> None:
    key = await apply(rig, target, privileges=["SELECT", "DELETE"])
    rig.stored(key)["spec"] |= {"privileges": ["SELECT"], "paused": True}
    assert not await rig.reconcile(key)
    assert "DELETE ON" in pending(rig, key)
    rig.stored(key)["spec"]["paused"] = False
    assert await rig.reconcile(key)
    assert not pending(rig, key)


async def test_removed_privilege_is_reported_while_statements_fail(rig: ReconcilerRig) -> None:
    key = await apply(rig, "single", privileges=["SELECT", "DELETE"])
    rig.stored(key)["spec"]["privileges"] = ["INSERT"]

    def fail(_text: str) -> None:
        raise OutcomeUnknown("no response")

    rig.before_write = fail
    await rig.reconcile(key)
    assert all(each in pending(rig, key) for each in ("SELECT ON", "DELETE ON", "no response"))


@pytest.mark.parametrize("done", [False, True])
@pytest.mark.parametrize("deleting", [False, True])
async def test_crash_leaves_only_the_declared_grant(rig: ReconcilerRig, deleting: bool, done: bool) -> None:
    await apply(rig, "other")
    for at in itertools.count(1):
        keys = [await apply(rig, "single"), declare(rig, "schema")]
        if deleting:
            await rig.reconcile(*keys)
            keys = [*map(rig.delete, keys)]
        crash = rig.kube.crash_point = CrashPoint(at, done)
        with suppress(ProcessCrashed):
            await rig.reconcile(*keys)
        rig.kube.crash_point = CrashPoint(0, done=False)
        replace_table(rig, "A", "COPY GRANTS")
        for _ in range(3):
            await rig.reconcile(*(rig.delete(key) for key in keys if rig.stored(key)))
            rig.seconds += 100
        assert (readable(rig), holders(rig)) == ("B", ["other"]), at
        if not crash.reached:
            break
