"""Tests that a role reports, and on request revokes, the grants that no rule selects."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest

from freehold.api.annotations import FORCE_DESTROY
from freehold.base.sql import Sql
from freehold.base.text import format_time
from freehold.kube.objects import Key
from freehold.snowflake.client.effects import Effect
from freehold.snowflake.client.reads.show_cache import SHOW_ROW_LIMIT
from freehold_cli.library.planning.output import PlanAction
from freehold_controllers.runtime.worker import Result
from freehold_controllers.snowflake.managed.base.client import ExternalClient
from freehold_controllers.snowflake.managed.scheduling import ManagedReconciler
from tests.harness.fakes.grants.spellings import ADOPT, ON_TABLE, SPELLINGS, AccessEstate, Spelling, spellings
from tests.harness.permissions import ALLOW_EVERYTHING, limited
from tests.reliability.model.resync.controller import started

pytestmark = pytest.mark.slow

CONDITION = "UndeclaredGrants"
REVOKE = {"privileges": "Revoke", "members": "Revoke"}
ROLES = {
    "ROLE READER": ("AccountRole", {"name": "READER"}),
    "ROLE ANALYST": ("AccountRole", {"name": "ANALYST"}),
    "DATABASE ROLE D.DR": ("DatabaseRole", {"name": "DR", "databaseName": "D"}),
}
both_kinds = pytest.mark.parametrize("role", ["ROLE READER", "DATABASE ROLE D.DR"])


async def adopt(rig: AccessEstate, role: str = "ROLE READER", **undeclared: str) -> Key:
    """Adopt a role with these values of `undeclared`, and reconcile it."""
    kind, spec = ROLES[role]
    key = rig.apply(kind, "role", {**spec, **ADOPT, **({"undeclared": undeclared} if undeclared else {})})
    await rig.settle([key])
    assert rig.not_ready_reason(key) == ""
    return key


async def resync_after(rig: AccessEstate, key: Key, **duration: float) -> list[str]:
    rig.advance(**duration)
    return await rig.reconcile(key)


def count(rig: AccessEstate, key: Key) -> int:
    return int(rig.stored(key)["status"]["showOutput"]["undeclared"])


@both_kinds
async def test_grants_by_hand_are_reported_by_default(rig: AccessEstate, role: str) -> None:
    key = await adopt(rig, role)
    assert (rig.condition(key, CONDITION), count(rig, key)) == ("", 0)
    rig.run(f"GRANT INSERT ON TABLE D.S.A TO {role}", f"GRANT {role} TO ROLE OTHER")
    rig.run(f"GRANT SELECT ON FUTURE VIEWS IN SCHEMA D.P TO {role}")
    assert [*await rig.reconcile(key), *await resync_after(rig, key, days=2)] == []
    assert all(each in rig.condition(key, CONDITION) for each in ("D.S.A", "OTHER", "D.P"))
    assert (count(rig, key), rig.not_ready_reason(key)) == (3, "")


@pytest.mark.parametrize(("ignored", "reported"), [("privileges", "BOB"), ("members", "D.S.A")])
async def test_privileges_and_members_are_ignored_separately(rig: AccessEstate, ignored: str, reported: str) -> None:
    rig.run("GRANT INSERT ON TABLE D.S.A TO ROLE READER", "GRANT ROLE READER TO USER BOB")
    key = await adopt(rig, **{ignored: "Ignore"})
    assert (reported in rig.condition(key, CONDITION), count(rig, key)) == (True, 1)


async def test_observe_only_role_ignores_undeclared_grants_by_default(rig: AccessEstate) -> None:
    rig.run("GRANT INSERT ON TABLE D.S.A TO ROLE READER")
    key = await rig.create("AccountRole", "role", {"name": "READER", "managementPolicies": {"observeOnly": True}})
    assert rig.condition(key, CONDITION) == ""
    await rig.settle([rig.edit(key, undeclared={"privileges": "Report"})])
    assert "D.S.A" in rig.condition(key, CONDITION)


@spellings(*ON_TABLE, "role-assignment", "member-role", "member-of", "database-role-assignment")
@pytest.mark.parametrize("paused", [False, True])
async def test_selected_grant_is_not_undeclared(rig: AccessEstate, spelling: Spelling, paused: bool) -> None:
    rig.edit(await rig.declare(spelling), paused=paused)
    key = await adopt(rig, **REVOKE)
    assert (await resync_after(rig, key, days=2), rig.condition(key, CONDITION)) == ([], "")


async def test_grants_that_a_clone_copied_are_reported_after_the_rule_is_gone(rig: AccessEstate) -> None:
    key, rule = await adopt(rig), await rig.declare(SPELLINGS["all"])
    rig.run("CREATE DATABASE COPY CLONE D")
    await rig.remove(rule)
    await rig.reconcile(key)
    assert "COPY.S.A" in rig.condition(key, CONDITION)


async def test_grant_option_by_hand_is_undeclared(rig: AccessEstate) -> None:
    await rig.declare(SPELLINGS["entry"])
    rig.run("GRANT SELECT ON TABLE D.S.A TO ROLE READER WITH GRANT OPTION")
    key = await adopt(rig, **REVOKE)
    assert count(rig, key) == 1
    await resync_after(rig, key, minutes=11)
    assert rig.grants() == {"SELECT D.S.A"}


@pytest.mark.parametrize("value", ["Report", "Revoke"])
@pytest.mark.parametrize(
    ("granted", "name"),
    [
        ("APPLICATION ROLE APP.VIEWER", "APP.VIEWER"),
        ("SERVICE ROLE D.S.API!ALL_ENDPOINTS_USAGE", "D.S.API!ALL_ENDPOINTS_USAGE"),
        ("MONITOR ON DCM PROJECT D.S.NIGHTLY", "D.S.NIGHTLY"),
    ],
)
async def test_grant_on_an_unknown_type_is_counted_and_named(
    rig: AccessEstate, granted: str, name: str, value: str
) -> None:
    rig.sql("GRANT CREATE APPLICATION ON ACCOUNT TO ROLE R")
    rig.run("CREATE APPLICATION APP FROM LISTING L", "CREATE STAGE D.S.SPECS")
    rig.run("CREATE SERVICE D.S.API IN COMPUTE POOL POOL FROM @D.S.SPECS SPECIFICATION_FILE = 'api.yaml'")
    rig.run("CREATE DCM PROJECT D.S.NIGHTLY", f"GRANT {granted} TO ROLE READER")
    key = await adopt(rig, privileges=value)
    assert (name in rig.condition(key, CONDITION), count(rig, key)) == (True, 1)
    await resync_after(rig, key, minutes=11)
    assert (name in rig.condition(key, CONDITION)) == bool(rig.grants())


@both_kinds
async def test_ownership_and_built_in_grants_are_spared(rig: AccessEstate, role: str) -> None:
    rig.run("CREATE TABLE D.P.A (N INT)", f"GRANT OWNERSHIP ON TABLE D.P.A TO {role}")
    rig.run(f"GRANT OWNERSHIP ON FUTURE VIEWS IN SCHEMA D.P TO {role}")
    key = await adopt(rig, role, **REVOKE)
    assert (await resync_after(rig, key, days=2), count(rig, key)) == ([], 0)


@spellings("single", "all", "pattern")
async def test_grant_that_search_optimization_adds_is_spared(rig: AccessEstate, spelling: Spelling) -> None:
    rig.run("ALTER TABLE D.S.A ADD SEARCH OPTIMIZATION")
    await rig.declare(spelling)
    key = await adopt(rig, **REVOKE)
    assert any("IDX_MV_" in each for each in rig.grants())
    assert (await resync_after(rig, key, days=2), rig.errors, count(rig, key)) == ([], {}, 0)


@pytest.mark.parametrize(
    ("kind", "spec"),
    [
        (
            "GrantPrivilegesToAccountRole",
            {
                "accountRole": "READER",
                "privileges": ["SELECT"],
                "onSchemaObject": {"all": {"objectTypePlural": "MATERIALIZED VIEWS", "inSchema": "D.S"}},
            },
        ),
        (
            "RoleAccess",
            {
                "roleName": "READER",
                "objects": [{"type": "MATERIALIZED VIEW", "name": "D.S.*", "privileges": ["SELECT"]}],
            },
        ),
    ],
    ids=["all", "pattern"],
)
async def test_rule_on_materialized_views_does_not_select_the_grant_of_search_optimization(
    rig: AccessEstate, kind: str, spec: dict[str, Any]
) -> None:
    rig.run("ALTER TABLE D.S.A ADD SEARCH OPTIMIZATION", "GRANT SELECT ON TABLE D.S.A TO ROLE READER")
    assert not any("IDX_MV_" in each for each in await rig.remove(await rig.create(kind, "x", spec)))


@both_kinds
async def test_revoke_acts_ten_minutes_after_the_first_sighting(rig: AccessEstate, role: str) -> None:
    key = await adopt(rig, role, **REVOKE)
    rig.run(f"GRANT INSERT ON TABLE D.S.A TO {role}", f"GRANT {role} TO ROLE OTHER")
    assert await resync_after(rig, key, hours=1) == []
    rig.run(f"GRANT DELETE ON TABLE D.S.A TO {role}")
    assert await resync_after(rig, key, minutes=9) == []
    await resync_after(rig, key, minutes=2)
    assert (rig.grants(role), rig.grants("ROLE OTHER")) == ({"DELETE D.S.A"}, set())
    await resync_after(rig, key, minutes=11)
    assert (rig.grants(role), rig.condition(key, CONDITION)) == (set(), "")


@spellings("user-assignment", "member-user", "member-of")
async def test_membership_whose_manifest_arrives_later_is_not_revoked(rig: AccessEstate, spelling: Spelling) -> None:
    rig.run(spelling.grant_statement)
    key = await adopt(rig, "ROLE ANALYST", **REVOKE)
    assert rig.grants(spelling.grantee) == {spelling.shown}
    rig.advance(seconds=15)
    sent = await rig.settle([key, rig.apply(spelling.kind, "x", {**spelling.spec, **ADOPT})])
    assert ([*sent, *await resync_after(rig, key, days=2)], rig.errors) == ([], {})


async def test_revoke_counts_against_the_hourly_limit(rig: AccessEstate) -> None:
    rig.apply_provider_config(deletion={"maxPerHour": 2})
    rig.run("GRANT SELECT ON TABLE D.S.A TO ROLE READER", "GRANT USAGE ON WAREHOUSE W TO ROLE READER")
    rig.run("GRANT USAGE ON SCHEMA D.P TO ROLE READER")
    key = await adopt(rig, **REVOKE)
    await resync_after(rig, key, minutes=11)
    await rig.reconcile(key)
    assert len(rig.grants()) == 1
    assert "maxPerHour" in rig.sync_error(key)


async def test_revoke_spares_a_role_that_replaced_the_owned_one(rig: AccessEstate) -> None:
    key = await adopt(rig, **REVOKE)
    await rig.settle([rig.edit(key, managementPolicies=None)])
    rig.run("CREATE OR REPLACE ROLE READER", "GRANT USAGE ON WAREHOUSE W TO ROLE READER")
    assert [*await rig.reconcile(key), *await resync_after(rig, key, days=2)] == []


@pytest.mark.parametrize("failure", ["timeout", "cut"])
async def test_revoke_needs_a_complete_listing(rig: AccessEstate, failure: str) -> None:
    rig.run("GRANT USAGE ON WAREHOUSE W TO ROLE READER")
    key, listing = await adopt(rig, **REVOKE), 'SHOW GRANTS TO ROLE "READER"'
    if failure == "timeout":
        rig.time_out(listing)
    else:
        rig.rewrite_rows = lambda query, rows: [*rows] * SHOW_ROW_LIMIT if query == listing else rows
    assert await resync_after(rig, key, minutes=11) == []
    assert rig.condition(key, CONDITION)


@both_kinds
@pytest.mark.parametrize(("grant", "name"), [("{} TO USER BOB", "BOB"), ("SELECT ON TABLE D.S.A TO {}", "D.S.A")])
@pytest.mark.parametrize("deletion", [{"maxPerHour": 0}, {}], ids=str)
async def test_role_with_undeclared_grants_is_not_dropped(
    rig: AccessEstate, role: str, grant: str, name: str, deletion: dict[str, int]
) -> None:
    rig.apply_provider_config(deletion={"default": "Delete", **deletion})
    key = rig.edit(await adopt(rig, role), deletionPolicy="Delete")
    rig.run(f"GRANT {grant.format(role)}")
    assert await rig.settle([rig.delete(key)]) == []
    assert rig.sync_error(key).startswith("DeleteBlocked")
    assert all(each in rig.condition(key, "Synced") for each in (name, FORCE_DESTROY))


@pytest.mark.parametrize("way", ["force-destroy", "Ignore", "role of the ProviderConfig"])
async def test_role_is_dropped_if_its_undeclared_grants_do_not_count(rig: AccessEstate, way: str) -> None:
    key = await rig.create("AccountRole", "team", {"name": "TEAM"})
    rig.run(f"GRANT ROLE TEAM TO ROLE {'R' if way == 'role of the ProviderConfig' else 'OTHER'}")
    if way == "force-destroy":
        rig.stored(key)["metadata"]["annotations"] = {FORCE_DESTROY: "true"}
    elif way == "Ignore":
        rig.edit(key, undeclared={"members": "Ignore"})
    await rig.remove(key)
    assert rig.sql("SHOW ROLES LIKE 'TEAM'") == []


async def test_grant_outside_the_lists_of_the_namespace_is_counted_but_not_named(rig: AccessEstate) -> None:
    rig.apply_provider_config(**{**ALLOW_EVERYTHING, "allowedObjects": limited(DATABASE=["D"])})
    await rig.settle([key := rig.apply_in_other_namespace("AccountRole", {"name": "TEAM"})])
    rig.run("CREATE DATABASE PAYROLL", "GRANT USAGE ON DATABASE PAYROLL TO ROLE TEAM")
    rig.run("GRANT SELECT ON TABLE D.S.A TO ROLE TEAM")
    await rig.reconcile(key)
    assert ("D.S.A" in rig.condition(key, CONDITION), count(rig, key)) == (True, 2)
    assert "PAYROLL" not in f"{rig.stored(key)['status']} {rig.events}"


async def test_force_destroy_on_a_role_needs_no_operation(rig: AccessEstate) -> None:
    rig.apply_provider_config(**{**ALLOW_EVERYTHING, "allowedOperations": []})
    await rig.settle([key := rig.apply_in_other_namespace("AccountRole", {"name": "TEAM"})])
    rig.run("GRANT ROLE TEAM TO USER BOB")
    rig.stored(key)["metadata"]["annotations"] = {FORCE_DESTROY: "true"}
    await rig.remove(key)
    assert rig.sql("SHOW ROLES LIKE 'TEAM'") == []


async def test_grant_that_is_made_again_is_seen_for_the_first_time(rig: AccessEstate) -> None:
    rig.run(grant := "GRANT USAGE ON WAREHOUSE W TO ROLE READER")
    key = await adopt(rig, **REVOKE)
    rig.advance(minutes=9)
    rig.run("REVOKE USAGE ON WAREHOUSE W FROM ROLE READER", grant)
    assert await resync_after(rig, key, minutes=2) == []
    assert len(await resync_after(rig, key, minutes=10)) == 1
    assert [each.object.undeclared_since for each in rig.claim_specs if each.object] == [None]


@pytest.mark.parametrize("claim", ["restored", "rebuilt"])
async def test_nothing_is_revoked_within_a_day_of_a_restored_or_rebuilt_claim(rig: AccessEstate, claim: str) -> None:
    rig.run("GRANT USAGE ON WAREHOUSE W TO ROLE READER")
    key = await adopt(rig, **REVOKE)
    rig.advance(hours=1)
    (stored,) = (each for each in rig.kube.objects.values() if each["kind"] == "Claim")
    if claim == "restored":
        stored["metadata"]["creationTimestamp"] = rig.kube.clock.isoformat()
    else:
        stored["spec"]["holder"]["since"] = rig.kube.clock.isoformat()
    assert await resync_after(rig, key, hours=23) == []
    assert len(await resync_after(rig, key, hours=1)) == 1


async def test_detect_only_role_only_reports(rig: AccessEstate) -> None:
    rig.run("GRANT USAGE ON WAREHOUSE W TO ROLE READER")
    key = rig.edit(await adopt(rig, **REVOKE), managementPolicies={"driftPolicy": "detect-only"})
    assert [*await rig.reconcile(key), *await resync_after(rig, key, days=2)] == []
    assert "WAREHOUSE W" in rig.condition(key, CONDITION)


async def test_revoke_spares_the_login_of_freehold(rig: AccessEstate) -> None:
    rig.kube.objects["providerconfigs", "n", "default"]["status"] |= {"user": "BOB", "role": "R"}
    rig.run("GRANT ROLE READER TO USER BOB", "GRANT ROLE READER TO ROLE R")
    key = await adopt(rig, **REVOKE)
    assert (await resync_after(rig, key, days=2), count(rig, key)) == ([], 0)


async def test_grant_that_cannot_be_revoked_leaves_the_role_ready(rig: AccessEstate) -> None:
    key = await adopt(rig, **REVOKE)
    foreign = {"privilege": "USAGE", "granted_on": "WAREHOUSE", "name": "W", "granted_by": "SYSADMIN"}
    rig.rewrite_rows = lambda query, rows: [*rows, foreign] if query == 'SHOW GRANTS TO ROLE "READER"' else rows
    await rig.reconcile(key)
    assert len(await resync_after(rig, key, minutes=11)) == 1
    assert "granted by SYSADMIN" in rig.sync_error(key)
    assert (rig.not_ready_reason(key), count(rig, key), rig.revocation_events) == ("", 1, [])


async def test_membership_of_a_renamed_user_is_not_undeclared(rig: AccessEstate) -> None:
    await rig.declare(SPELLINGS["user-assignment"])
    key = await adopt(rig, "ROLE ANALYST", **REVOKE)
    rig.run("ALTER USER BOB RENAME TO ROBERT")
    async with started(rig) as controller:
        await controller.reconcile(key)
    assert count(rig, key) == 0


async def test_accountadmin_is_not_an_undeclared_member(rig: AccessEstate) -> None:
    rig.run("GRANT ROLE READER TO ROLE ACCOUNTADMIN")
    assert count(rig, await adopt(rig)) == 0


@pytest.mark.parametrize(("seconds", "delay"), [(0, 10), (60, 60), (610, None)])
async def test_newly_adopted_role_is_soon_searched_again(rig: AccessEstate, seconds: int, delay: int | None) -> None:
    rig.run("GRANT INSERT ON TABLE D.S.A TO ROLE READER")
    key = rig.apply("AccountRole", "role", {"name": "READER", **ADOPT})
    await rig.reconcile(key)
    rig.advance(seconds=seconds)
    async with started(rig) as controller:
        result = await ManagedReconciler(controller.deps)(key)
    assert isinstance(result, Result)
    assert (result.timer and result.timer.total_seconds()) == pytest.approx(delay, abs=2)


async def test_new_role_is_not_listed(rig: AccessEstate) -> None:
    async with started(rig) as controller:
        assert await controller.reconcile(key := rig.apply("AccountRole", "team", {"name": "TEAM"})) == {key}
        assert not [each for each in rig.queries if '"TEAM"' in each and "GRANTS" in each]
        assert await controller.resync() == set()


@pytest.mark.parametrize("change", ["INSERT ON TABLE D.S.A TO ROLE READER", "ROLE READER TO USER BOB", "orphan"])
async def test_resync_finds_an_undeclared_grant_and_otherwise_only_reads(rig: AccessEstate, change: str) -> None:
    rule, key = await rig.declare(SPELLINGS["pattern"], deletionPolicy="Orphan"), await adopt(rig)
    async with started(rig) as controller:
        assert await controller.reconcile(key, rule) == {key, rule}
        rig.advance(minutes=5)
        rig.queries.clear()
        rig.kube.writes.clear()
        assert (await controller.resync(), rig.kube.writes) == (set(), [])
        listings = [each for each in rig.queries if each.endswith('ROLE "READER"')]
        assert len(listings) == len(set(listings)) == 3
        if change == "orphan":
            await rig.remove(rule)
        else:
            rig.run(f"GRANT {change}")
        rig.advance(minutes=5)
        assert key in await controller.resync()
        await controller.reconcile(key)
    assert rig.condition(key, CONDITION)


async def test_plan_and_dry_run_show_the_revokes_that_are_sent(rig: AccessEstate) -> None:
    rig.run("GRANT USAGE ON WAREHOUSE W TO ROLE READER", "GRANT SELECT ON TABLE D.S.A TO ROLE READER")
    key, rule = await adopt(rig), SPELLINGS["single"]
    specs = {key: rig.stored(key)["spec"], Key(rule.kind, "n", "x"): {**rule.spec, **ADOPT}}
    (entry,) = (each for each in await rig.plan(specs) if each.resource == key)
    assert entry.statements == ()
    assert 'has 1 grant that no resource declares: USAGE ON WAREHOUSE "W"' in entry.notes[0]
    specs[key] = rig.stored(rig.edit(key, undeclared=REVOKE))["spec"]
    (entry,) = (each for each in await rig.plan(specs) if each.resource == key)
    await rig.declare(rule, **ADOPT)
    planned = await rig.planned(key)
    await rig.reconcile(key)
    sent = await resync_after(rig, key, minutes=11)
    assert sent == planned == list(entry.statements) == ['REVOKE USAGE ON WAREHOUSE "W" FROM ROLE "READER"']


async def test_plan_shows_that_undeclared_grants_block_the_drop(rig: AccessEstate) -> None:
    await rig.create("AccountRole", "team", {"name": "TEAM"})
    other = await adopt(rig)
    rig.run("GRANT ROLE TEAM TO USER BOB")
    entries = await rig.plan({other: rig.stored(other)["spec"]}, prune=True)
    (entry,) = (each for each in entries if each.resource != other)
    assert (entry.action, "BOB" in entry.reason) == (PlanAction.DENY, True)


async def test_adopted_role_is_listed_in_its_first_reconcile(rig: AccessEstate) -> None:
    rig.run("GRANT ROLE READER TO USER BOB")
    await rig.reconcile(key := rig.apply("AccountRole", "role", {"name": "READER", **ADOPT}))
    assert "BOB" in rig.condition(key, CONDITION)


def end_of(rig: AccessEstate, **duration: float) -> str:
    return f"until {format_time(rig.kube.clock + timedelta(**duration))}"[: -len(":00Z")]


async def test_role_that_was_granted_to_the_role_is_counted_for_the_alert(rig: AccessEstate) -> None:
    key = await adopt(rig)
    rig.run("GRANT ROLE SYSADMIN TO ROLE READER", "GRANT SELECT ON TABLE D.S.A TO ROLE READER")
    await rig.reconcile(key)
    columns = rig.stored(key)["status"]["showOutput"]
    assert (columns["undeclared"], columns["undeclared_roles"]) == ("2", "1")
    rig.run("REVOKE ROLE SYSADMIN FROM ROLE READER")
    await rig.reconcile(key)
    assert "undeclared_roles" not in rig.stored(key)["status"]["showOutput"]


async def test_member_is_reported_with_its_end_and_revoked_then(rig: AccessEstate) -> None:
    key = await adopt(rig, members="Revoke", gracePeriod="24h")
    rig.advance(hours=1)
    rig.run("GRANT ROLE READER TO USER BOB", "GRANT SELECT ON TABLE D.S.A TO ROLE READER")
    async with started(rig) as controller:
        reconciler = ManagedReconciler(controller.deps)
        await reconciler(key)
    timer = reconciler.resync._timer_ends[key] - rig.kube.clock
    assert timer.total_seconds() == pytest.approx(86400, abs=2)
    first_end = f"USER BOB {end_of(rig, hours=24)}"
    assert rig.stored(key)["status"]["showOutput"]["undeclared_members"] == "1"
    rig.run("GRANT ROLE READER TO ROLE OTHER")
    assert await resync_after(rig, key, hours=23) == []
    assert first_end in rig.condition(key, CONDITION)
    assert f"ROLE OTHER {end_of(rig, hours=24)}" in rig.condition(key, CONDITION)
    assert await resync_after(rig, key, hours=1) == ['REVOKE ROLE "READER" FROM USER "BOB"']
    assert await resync_after(rig, key, days=9) == ['REVOKE ROLE "READER" FROM ROLE "OTHER"']
    assert (count(rig, key), "until" in rig.condition(key, CONDITION)) == (1, False)


async def test_grace_period_starts_with_revoke(rig: AccessEstate) -> None:
    rig.run("GRANT ROLE READER TO USER BOB")
    key = await adopt(rig)
    rig.advance(days=30)
    assert await rig.reconcile(rig.edit(key, undeclared={"members": "Revoke", "gracePeriod": "24h"})) == []
    assert await resync_after(rig, key, hours=23) == []
    assert len(await resync_after(rig, key, hours=1)) == 1


@pytest.mark.parametrize("event", ["granted again", "incomplete listing"])
async def test_grace_period_of_a_member_does_not_start_again(rig: AccessEstate, event: str) -> None:
    rig.run("GRANT ROLE READER TO USER BOB")
    key = await adopt(rig, members="Revoke", gracePeriod="24h")
    rig.advance(hours=23)
    if event == "granted again":
        rig.run("REVOKE ROLE READER FROM USER BOB", "GRANT ROLE READER TO USER BOB")
    else:
        rig.time_out('SHOW GRANTS OF ROLE "READER"')
    assert await rig.reconcile(key) == []
    rig.failing_queries.clear()
    assert await resync_after(rig, key, hours=1) == ['REVOKE ROLE "READER" FROM USER "BOB"']


async def test_member_that_no_resource_may_declare_is_only_reported(rig: AccessEstate) -> None:
    rig.run("GRANT ROLE READER TO ROLE SECURITYADMIN")
    key = await adopt(rig, **REVOKE)
    assert await resync_after(rig, key, days=2) == []
    assert "ROLE SECURITYADMIN." in rig.condition(key, CONDITION)


@pytest.mark.parametrize("granting", ["R", "GRANTER"])
async def test_revoke_uses_the_role_that_grants_and_not_the_owner(rig: AccessEstate, granting: str) -> None:
    rig.run("CREATE ROLE OWNER", "CREATE ROLE GRANTER", "GRANT ROLE OWNER TO ROLE R", "GRANT ROLE GRANTER TO ROLE R")
    rig.run("GRANT OWNERSHIP ON ROLE READER TO ROLE OWNER", "GRANT SELECT ON TABLE D.S.A TO ROLE READER")
    key = await rig.create("AccountRole", "role", {"name": "READER", "useRole": "OWNER", "undeclared": REVOKE, **ADOPT})
    await rig.create("RoleAccess", "a", {"roleName": "OTHER", "members": {"roles": ["READER"]}, "useRole": "R"})
    if granting != "R":
        await rig.create("RoleAccess", "b", {"roleRef": {"name": "role"}, "useRole": granting})
    senders = []

    async def record_role(client: ExternalClient, _statement: Sql, effect: Effect | None) -> Effect | None:
        senders.append(client.role)
        return effect

    rig.advance(minutes=11)
    async with started(rig, check_statement=record_role) as controller:
        await controller.reconcile(key)
    assert (senders, rig.grants(), rig.errors) == ([granting], {"USAGE OTHER"}, {})


async def test_plan_shows_the_revoke_of_a_member_unless_it_declares_it(rig: AccessEstate) -> None:
    rig.run("GRANT ROLE READER TO USER BOB")
    key = await adopt(rig, members="Revoke", gracePeriod="24h")
    rig.advance(hours=3)
    specs = {key: rig.stored(key)["spec"]}
    (entry,) = await rig.plan(specs)
    assert entry.statements == ('REVOKE ROLE "READER" FROM USER "BOB"',)
    assert "grace period of 24h" in entry.notes[0]
    specs[Key("RoleAccess", "n", "x")] = {"roleRef": {"name": "role"}, "members": {"users": ["BOB"]}}
    assert [entry.statements for entry in await rig.plan(specs)] == [(), ()]
