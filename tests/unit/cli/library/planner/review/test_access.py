"""The access section of `freehold plan`. Most tests also compare it with the emulator's privilege checks."""

from __future__ import annotations

import asyncio
import random
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import pytest

from freehold.api.annotations import FORCE_DESTROY
from freehold.base.sql import Sql
from freehold.kube.client import KubeClient
from freehold.kube.objects import Key
from freehold.snowflake.access.graph import Privilege
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.errors import ListingTimedOut, SnowflakeError
from freehold.snowflake.grants.grant import Grant
from freehold.snowflake.model.observation import Row
from freehold_cli.library.planner import session
from freehold_cli.library.planner.access import reader, section
from freehold_cli.library.planning.access_phrases import describe
from freehold_cli.library.planning.output import Plan, PlanAction, Risk
from freehold_cli.main import app
from freehold_devstack.snowflake.engine.seed import SeedAccount
from tests.harness.fakes.estate import Estate
from tests.harness.fakes.grants.effective_access import Specs, check_commit, commit
from tests.harness.fakes.grants.granted_account import run_cli
from tests.unit.cli.cluster import RUNNER

pytestmark = pytest.mark.slow

_ACCOUNT = """
CREATE ROLE R; GRANT MANAGE GRANTS, CREATE ROLE, CREATE USER, CREATE SHARE, IMPORT SHARE ON ACCOUNT TO ROLE R
GRANT MANAGE SHARE TARGET ON ACCOUNT TO ROLE R; GRANT ROLE SYSADMIN TO ROLE R
CREATE ROLE ANALYST; CREATE ROLE REPORTER; CREATE ROLE TEAM; GRANT ROLE ANALYST TO ROLE TEAM
CREATE USER JANE; CREATE USER BOB; CREATE USER ANN; CREATE USER GONE DISABLED = TRUE
GRANT ROLE TEAM TO USER JANE; GRANT ROLE ANALYST TO USER BOB; GRANT ROLE ANALYST TO USER GONE
"""
_OBJECTS = """
CREATE WAREHOUSE W; CREATE DATABASE SHOP; CREATE SCHEMA SHOP.RAW; CREATE SCHEMA SHOP.PAYROLL
CREATE TABLE SHOP.RAW.ORDERS (N INT); CREATE VIEW SHOP.RAW.V AS SELECT 1 AS N; CREATE TABLE SHOP.PAYROLL.A (N INT)
CREATE TABLE SHOP.PAYROLL.B (N INT); CREATE TABLE SHOP.PAYROLL.C (N INT)
"""
_SYMBOLS = {Risk.GAINS_ACCESS: "+", Risk.LOSES_ACCESS: "-", None: "="}
RAW, PAYROLL = ({"name": f"SHOP.{each}", "level": "Read"} for each in ("RAW", "PAYROLL"))
USE_W = {"name": "W", "level": "Use"}
COLUMNS = [{"name": "N", "type": "NUMBER"}]
ADOPT = {"managementPolicies": {"adoptionPolicy": "adopt"}}


def split(script: str) -> list[str]:
    return [each for line in script.strip().splitlines() for each in line.strip().split("; ")]


def account(script: str = "") -> Estate:
    partner = SeedAccount(name="PARTNER", locator="FH00002", peers=["FREEHOLD.DEVSTACK"])
    estate = Estate(split(_ACCOUNT), SeedAccount(peers=["FREEHOLD.PARTNER"]), partner)
    for each in split(_OBJECTS):
        estate.sql(each, "SYSADMIN")
    for each in split(script):
        estate.sql(each)
    return estate


def resource(kind: str, resource_name: str, /, **spec: Any) -> dict[Key, Mapping[str, Any]]:
    return {Key(kind, "n", resource_name.lower()): spec}


def access(role: str, **spec: Any) -> dict[Key, Mapping[str, Any]]:
    return resource(
        "RoleAccess", role.replace(".", "-"), **{"databaseRole" if "." in role else "roleName": role}, **spec
    )


def member(role: str, user: str) -> dict[Key, Mapping[str, Any]]:
    return resource("AccountRoleAssignment", f"{user}-{role}", roleName=role, toUser=user)


def table(name: str, **spec: Any) -> dict[Key, Mapping[str, Any]]:
    return resource("Table", "table", databaseName="SHOP", schemaName="RAW", name=name, columns=COLUMNS, **spec)


def grant(role: str, privilege: str, name: str, **spec: Any) -> dict[Key, Mapping[str, Any]]:
    on = {"onSchemaObject": {"objectType": "TABLE", "objectName": name}}
    return resource("GrantPrivilegesToAccountRole", role, accountRole=role, privileges=[privilege], **on, **spec)


def lines(plan: Plan) -> list[str]:
    return [f"{_SYMBOLS[each.risk]} {each.subject} ({', '.join(each.users)}) {each.summary}" for each in plan.access]


async def change(before: Specs, after: Specs, script: str = "") -> list[str]:
    estate = account(script)
    await commit(estate, before)
    assert not estate.errors
    plan = await check_commit(estate, after)
    assert not estate.errors
    return lines(plan)


@pytest.fixture
def sent(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The statements of the access section, including those whose result the client already has."""
    statements: list[str] = []
    query = SnowflakeClient.query

    async def record(client: Any, settings: Any, statement: Sql, tag: Any) -> tuple[Row, ...]:
        if tag is section.TAG:
            statements.append(statement.text)
        return await query(client, settings, statement, tag)

    monkeypatch.setattr(SnowflakeClient, "query", record)
    return statements


async def test_grant_on_an_unknown_type_is_a_gain_and_its_removal_a_loss() -> None:
    script = """
        CREATE DCM PROJECT SHOP.RAW.X
        GRANT USAGE ON DATABASE SHOP TO ROLE ANALYST; GRANT USAGE ON SCHEMA SHOP.RAW TO ROLE ANALYST
    """
    project = access("ANALYST", objects=[{"type": "DCM PROJECT", "name": "SHOP.RAW.X", "privileges": ["READ"]}])
    (gain,) = await change({}, project, script)
    (loss,) = await change(project, {}, script)
    assert (gain[0], loss[0]) == ("+", "-")
    assert all("reads SHOP.RAW: dcm project X" in line for line in (gain, loss))


async def test_gains_precede_losses_and_name_the_enabled_users() -> None:
    assert await change(access("ANALYST", warehouses=[USE_W]), access("ANALYST", schemas=[PAYROLL])) == [
        "+ ANALYST (BOB, JANE) reads SHOP.PAYROLL: 3 tables, and future ones",
        "- ANALYST (BOB, JANE) loses USAGE on warehouse W",
    ]


async def test_administrators_are_the_last_users_of_a_line() -> None:
    script = "GRANT ROLE ANALYST TO ROLE SYSADMIN; GRANT ROLE SYSADMIN TO USER ANN"
    plan = await account(script).whole_plan(access("ANALYST", schemas=[PAYROLL]))
    assert ("BOB", "JANE", "ANN") in [line.users for line in plan.access]


@pytest.mark.parametrize(
    ("object_type", "noun"), [("CLASS", "classes"), ("NEW POLICY", "new policies"), ("GATEWAY", "gateways")]
)
def test_object_types_have_their_plural(object_type: str, noun: str) -> None:
    (phrase,) = describe(Privilege(Grant("USAGE", object_type, (name,))) for name in ("A", "B"))
    assert phrase.objects == f"{noun} A, B"


async def test_user_who_keeps_the_access_through_another_role_loses_nothing() -> None:
    both = access("ANALYST", schemas=[RAW]) | access("REPORTER", schemas=[RAW])
    assert await change(both | member("REPORTER", "BOB") | member("REPORTER", "ANN"), both) == [
        "- ANN (ANN) leaves REPORTER",
        "- ANN (ANN) no longer reads SHOP.RAW: table ORDERS, view V, and future ones",
        "= BOB () leaves REPORTER, but still reads SHOP.RAW through ANALYST",
    ]


async def test_users_who_already_have_the_access_are_not_listed() -> None:
    script = "GRANT USAGE ON WAREHOUSE W TO ROLE REPORTER; GRANT ROLE REPORTER TO USER BOB"
    assert await change({}, access("ANALYST", warehouses=[USE_W]), script) == [
        "+ ANALYST (JANE) gets USAGE on warehouse W"
    ]


async def test_select_without_usage_is_not_reading() -> None:
    assert await change({}, grant("ANALYST", "SELECT", "SHOP.PAYROLL.A")) == [
        "+ ANALYST () gets a grant on SHOP.PAYROLL, of no use without USAGE on DATABASE SHOP, SCHEMA SHOP.PAYROLL"
    ]


@pytest.mark.parametrize("has_sysadmin", [False, True])
async def test_new_usage_activates_the_select_of_another_role(has_sysadmin: bool) -> None:
    script = (
        """
        GRANT USAGE ON DATABASE SHOP TO ROLE PUBLIC; GRANT SELECT ON ALL TABLES IN SCHEMA SHOP.PAYROLL TO ROLE REPORTER
        GRANT ROLE REPORTER TO USER BOB; GRANT SELECT ON FUTURE TABLES IN SCHEMA SHOP.PAYROLL TO ROLE REPORTER
    """
        + "GRANT ROLE TEAM TO ROLE SYSADMIN" * has_sysadmin
    )
    shown = await change({}, access("ANALYST", schemas=[{"name": "SHOP.PAYROLL", "privileges": ["USAGE"]}]), script)
    assert shown == [
        "+ BOB (BOB) reads SHOP.PAYROLL: 3 tables, and future ones",
        "+ ANALYST (BOB, JANE) gets USAGE on schema SHOP.PAYROLL",
    ]


async def test_grant_to_public_reaches_everyone() -> None:
    on = {"onAccountObject": {"objectType": "WAREHOUSE", "objectName": "W"}}
    public = resource("GrantPrivilegesToAccountRole", "public", accountRole="PUBLIC", privileges=["USAGE"], **on)
    assert await change({}, public) == [
        "+ PUBLIC (ANN, BOB, JANE) gets USAGE on warehouse W; every user and role has PUBLIC"
    ]


async def test_new_database_role_brings_usage_on_its_database() -> None:
    script = "GRANT USAGE ON SCHEMA SHOP.RAW TO ROLE TEAM; GRANT SELECT ON TABLE SHOP.RAW.ORDERS TO ROLE TEAM"
    role = resource("DatabaseRole", "role", databaseName="SHOP", name="DR")
    shown = await change({}, role | access("TEAM", memberOf=["SHOP.DR"]), script)
    assert shown == ["+ TEAM () joins SHOP.DR", "+ TEAM (JANE) reads SHOP.RAW: table ORDERS"]


async def test_grant_option_is_a_gain_and_a_loss() -> None:
    script = "GRANT USAGE ON DATABASE SHOP TO ROLE TEAM; GRANT USAGE ON SCHEMA SHOP.RAW TO ROLE TEAM"
    plain, option = (grant("TEAM", "SELECT", "SHOP.RAW.ORDERS", withGrantOption=each) for each in (False, True))
    assert await change(plain, option, script) == ["+ TEAM (JANE) can grant SELECT on SHOP.RAW: table ORDERS"]
    assert await change(option, plain, script) == ["- TEAM (JANE) can no longer grant SELECT on SHOP.RAW: table ORDERS"]


async def test_transfer_of_ownership_can_revoke_other_grants() -> None:
    owner = {"objectType": "WAREHOUSE", "objectName": "W", "accountRole": "TEAM", "currentGrantsBehavior": "REVOKE"}
    script = "GRANT USAGE ON WAREHOUSE W TO USER ANN"
    assert await change({}, resource("GrantOwnership", "w", **owner, **ADOPT), script) == [
        "+ TEAM (JANE) owns warehouse W",
        "- ANN (ANN) loses USAGE on warehouse W",
        "- SYSADMIN () no longer owns warehouse W",
    ]


async def test_new_and_dropped_table_has_the_future_grants() -> None:
    reading = access("ANALYST", schemas=[RAW])
    assert await change(reading, reading | table("NEW")) == [
        "= ANALYST (BOB, JANE) reads SHOP.RAW: table NEW (new and empty)"
    ]
    assert await change(reading | table("NEW"), reading) == [
        "- ANALYST (BOB, JANE) no longer reads SHOP.RAW: table NEW"
    ]


async def test_rename_is_no_change_and_needs_no_statement(sent: list[str]) -> None:
    reading = access("ANALYST", schemas=[RAW])
    assert await change(reading | table("OLD"), reading | table("NEW", previousName="OLD")) == []
    assert await change({}, table("NEW") | resource("AccountRole", "role", name="EMPTY")) == []
    assert not sent


async def test_dropped_role_takes_its_grants_along() -> None:
    estate = account()
    await commit(
        estate, resource("AccountRole", "role", name="OLD", undeclared={"members": "Ignore", "privileges": "Ignore"})
    )
    for each in ("GRANT USAGE ON WAREHOUSE W TO ROLE OLD", "GRANT ROLE OLD TO ROLE TEAM"):
        estate.sql(each)
    assert lines(await check_commit(estate, {})) == ["- OLD (JANE) loses USAGE on warehouse W", "- TEAM () leaves OLD"]


async def test_dropped_schema_takes_the_grants_on_its_contents_along() -> None:
    estate = account("GRANT USAGE ON DATABASE SHOP TO ROLE TEAM")
    await commit(estate, resource("Schema", "old", databaseName="SHOP", name="OLD"))
    estate.stored(estate.key("old"))["metadata"]["annotations"] = {FORCE_DESTROY: "true"}
    estate.sql("CREATE TABLE SHOP.OLD.T (N INT)", "R")
    for each in ("GRANT USAGE ON SCHEMA SHOP.OLD TO ROLE TEAM", "GRANT SELECT ON TABLE SHOP.OLD.T TO ROLE ANALYST"):
        estate.sql(each)
    assert "- TEAM (JANE) no longer reads SHOP.OLD: table T" in lines(await check_commit(estate, {}))


async def test_recreated_table_loses_only_the_grants_that_are_not_made_again() -> None:
    estate, reading = account("GRANT ROLE REPORTER TO USER ANN"), access("ANALYST", schemas=[RAW])
    await commit(estate, reading | table("T"))
    for each in ("USAGE ON DATABASE SHOP", "USAGE ON SCHEMA SHOP.RAW", "SELECT ON TABLE SHOP.RAW.T"):
        estate.sql(f"GRANT {each} TO ROLE REPORTER")
    transient = reading | table("T", transient=True)
    await commit(estate, transient)
    estate.confirm(estate.key("table"))
    plan = await check_commit(estate, transient)
    assert PlanAction.RECREATE in [each.action for each in plan.entries]
    assert lines(plan) == ["- REPORTER (ANN) no longer reads SHOP.RAW: table T"]


@pytest.mark.parametrize("kind", ["GrantOwnership", "RoleAccess"])
async def test_future_ownership_is_shown_and_applies_to_a_new_table(kind: str) -> None:
    script = "GRANT USAGE ON DATABASE SHOP TO ROLE TEAM; GRANT USAGE ON SCHEMA SHOP.RAW TO ROLE TEAM"
    future = {"objectTypePlural": "TABLES", "inSchema": "SHOP.RAW"}
    estate = account(f"{script}; GRANT ROLE TEAM TO ROLE R")
    owner = resource("GrantOwnership", "future", future=future, accountRole="TEAM")
    if kind == "RoleAccess":
        owner = access("TEAM", futureOwnership=[{"inSchema": "SHOP.RAW", "types": ["TABLE"]}])
    assert lines(await check_commit(estate, owner)) == ["+ TEAM (JANE) owns SHOP.RAW: future tables"]
    assert lines(await check_commit(estate, owner | table("NEW"))) == [
        "= TEAM (JANE) owns SHOP.RAW: table NEW (new and empty)"
    ]


async def test_account_privileges_come_first() -> None:
    audit = resource("GrantPrivilegesToAccountRole", "audit", accountRole="TEAM", privileges=["AUDIT"], onAccount=True)
    option = "GRANT AUDIT ON ACCOUNT TO ROLE R WITH GRANT OPTION"
    lines = await change({}, audit | access("ANALYST", schemas=[RAW]), option)
    assert lines[0] == "+ TEAM (JANE) gets AUDIT on the account"


async def test_new_members_are_first_and_roles_without_users_are_last() -> None:
    unused = resource("AccountRole", "role", name="EMPTY") | access("EMPTY", schemas=[RAW | {"level": "Write"}])
    used = access("ANALYST", schemas=[RAW]) | access("REPORTER", warehouses=[USE_W], members={"users": ["ANN"]})
    subjects = dict.fromkeys(line.split()[1] for line in await change({}, unused | used))
    assert list(subjects) == ["ANN", "ANALYST", "REPORTER", "EMPTY"]


async def test_owner_who_loses_usage_keeps_the_ownership() -> None:
    script = "GRANT USAGE ON DATABASE SHOP TO ROLE TEAM; GRANT OWNERSHIP ON TABLE SHOP.RAW.ORDERS TO ROLE TEAM"
    usage = access("TEAM", schemas=[{"name": "SHOP.RAW", "privileges": ["USAGE"]}])
    shown = await change(usage, {}, script)
    assert shown[0] == "- TEAM (JANE) loses access to SHOP.RAW: table ORDERS, but keeps the ownership"


async def test_disabled_enabled_and_deleted_user() -> None:
    others = access("REPORTER", warehouses=[USE_W], members={"users": ["EVE"]})
    enabled, disabled = (others | resource("User", "eve", name="EVE", disabled=each) for each in (False, True))
    lost = [
        "- EVE (EVE) is disabled, but is still granted REPORTER",
        "- EVE (EVE) can no longer use USAGE on warehouse W",
    ]
    assert await change(enabled, disabled) == lost
    assert await change(disabled, enabled) == ["+ EVE (EVE) is enabled again", "+ EVE (EVE) gets USAGE on warehouse W"]
    assert await change(enabled, access("REPORTER", warehouses=[USE_W])) == [
        "- EVE (EVE) is dropped",
        "- EVE (EVE) loses USAGE on warehouse W",
    ]


async def test_user_that_is_kept_and_disabled_loses_its_access() -> None:
    estate = account("GRANT USAGE ON WAREHOUSE W TO ROLE PUBLIC")
    estate.apply_provider_config(deletion={})
    assert lines(await check_commit(estate, resource("User", "eve", name="EVE"))) == [
        "+ EVE (EVE) gets the privileges of PUBLIC"
    ]
    assert lines(await check_commit(estate, {})) == [
        "- EVE (EVE) is disabled",
        "- EVE (EVE) can no longer use the privileges of PUBLIC",
    ]


async def test_disabled_user_is_shown_with_the_roles_that_are_not_revoked() -> None:
    estate = account("")
    estate.apply_provider_config(deletion={})
    await check_commit(estate, resource("User", "eve", name="EVE") | access("REPORTER", members={"users": ["EVE"]}))
    estate.sql("GRANT ROLE ACCOUNTADMIN TO USER EVE")
    text = "\n".join(lines(await check_commit(estate, {})))
    assert "- EVE (EVE) is disabled, but is still granted ACCOUNTADMIN\n" in text
    assert "can no longer use roles ACCOUNTADMIN" in text
    assert "can no longer act as the owner of" in text


async def test_share_and_its_accounts() -> None:
    def shared(*accounts: str) -> Specs:
        return resource("Share", "share", name="X", accounts=list(accounts)) | resource(
            "GrantPrivilegesToShare", "database", share="X", privileges=["USAGE"], onDatabase="SHOP"
        )

    partner = "FREEHOLD.PARTNER"
    assert await change({}, shared()) == ["+ share X () gets USAGE on database SHOP"]
    assert await change(shared(), shared(partner)) == [
        f"+ account {partner} () joins share X",
        f"+ account {partner} () gets USAGE on database SHOP",
    ]
    assert (await change(shared(partner), shared()))[1] == f"- account {partner} () loses USAGE on database SHOP"


async def test_denied_entry_with_a_revocation_counts() -> None:
    estate = account()
    await commit(estate, access("ANALYST", warehouses=[USE_W]))
    plan = await check_commit(estate, access("ANALYST", warehouses=[{"name": "TYPO", "level": "Use"}]))
    assert [each.action for each in plan.entries] == [PlanAction.DENY]
    assert lines(plan) == ["- ANALYST (BOB, JANE) loses USAGE on warehouse W"]


@pytest.mark.parametrize("failure", ["refused", "timed out", "unavailable"])
async def test_listing_that_fails_is_an_unknown(failure: str, monkeypatch: pytest.MonkeyPatch) -> None:
    estate, query = account(), SnowflakeClient.query
    await commit(estate, access("ANALYST", warehouses=[USE_W]))

    async def fail(client: Any, settings: Any, statement: Sql, tag: Any) -> tuple[Row, ...]:
        if tag is not section.TAG or "GRANTS" not in statement.text:
            return await query(client, settings, statement, tag)
        if failure == "timed out":
            raise ListingTimedOut(statement)
        raise SnowflakeError("No.", number=3001 if failure == "refused" else 603, sqlstate="42501")

    monkeypatch.setattr(SnowflakeClient, "query", fail)
    plan = await estate.whole_plan({}, prune=True, namespace="n")
    assert {each.risks for each in plan.unknowns} == {frozenset({Risk.GAINS_ACCESS, Risk.LOSES_ACCESS})}
    assert lines(plan) == ["- ANALYST () loses USAGE on warehouse W"]


async def test_role_that_does_not_see_all_grants_is_an_unknown() -> None:
    estate = account("REVOKE MANAGE GRANTS ON ACCOUNT FROM ROLE R; GRANT ROLE ANALYST TO ROLE R")
    plan = await estate.whole_plan(access("ANALYST", warehouses=[USE_W]))
    assert "RESOLVE ALL" in plan.unknowns[0].message


async def test_many_users_and_schemas_need_few_lines_and_statements(sent: list[str]) -> None:
    users = "\n".join(f"CREATE USER U{each:02}; GRANT ROLE ANALYST TO USER U{each:02}" for each in range(60))
    schemas = "\n".join(f"CREATE SCHEMA SHOP.S{each}; CREATE TABLE SHOP.S{each}.T (N INT)" for each in range(20))
    estate = account(f"{users}\n{schemas}")
    (line,) = (await check_commit(estate, access("ANALYST", schemas=[{"name": "SHOP.S*", "level": "Read"}]))).access
    assert line.summary == "reads 20 schemas of SHOP (S0, S1, S10, S11, S12 and 15 more): 20 tables, and future ones"
    assert len(line.users) == 62
    assert not [each for each in sent if "TO USER" in each]
    estate = account(users)
    joined = access("REPORTER", warehouses=[USE_W])
    await commit(estate, joined)
    joined = access("REPORTER", warehouses=[USE_W], members={"users": [f"U{each:02}" for each in range(60)]})
    assert [(each.subject, each.summary) for each in (await check_commit(estate, joined)).access] == [
        ("each of 60 users", "joins REPORTER"),
        ("each of 60 users", "gets USAGE on warehouse W"),
    ]


def test_widened_pattern_in_imported_manifests_opens_with_the_gain(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    estate = account("""
        GRANT USAGE ON DATABASE SHOP TO ROLE ANALYST; GRANT USAGE ON SCHEMA SHOP.RAW TO ROLE ANALYST
        GRANT SELECT ON ALL TABLES IN SCHEMA SHOP.RAW TO ROLE ANALYST
        GRANT SELECT ON FUTURE TABLES IN SCHEMA SHOP.RAW TO ROLE ANALYST
        GRANT SELECT ON ALL VIEWS IN SCHEMA SHOP.RAW TO ROLE ANALYST
        GRANT SELECT ON FUTURE VIEWS IN SCHEMA SHOP.RAW TO ROLE ANALYST
    """)
    run_cli(estate, "import", "--kind=RoleAccess", f"--out={tmp_path}", "--overwrite", provider_role="R")
    for file in tmp_path.rglob("*.yaml"):
        if "kind: RoleAccess" in (text := file.read_text()):
            file.write_text(text.replace("SHOP.RAW", "SHOP.*"))
    monkeypatch.setattr(KubeClient, "from_environment", lambda _context=None: estate.kube)
    monkeypatch.setattr(session, "SnowflakeClient", lambda *_, **__: estate.client())
    monkeypatch.setenv("SNOWFLAKE_USER", "READER")
    monkeypatch.setenv("SNOWFLAKE_PASSWORD", "password")
    result = RUNNER.invoke(app, ["plan", "-k", str(tmp_path), "-n", "n", "--fail-on", "gains-access"])
    assert [" ".join(each.split()) for each in result.stdout.splitlines()[:3]] == [
        "Access",
        "+ ANALYST (BOB, JANE) reads SHOP.PAYROLL: 3 tables",
        "+ ANALYST (BOB, JANE) reads SHOP: future tables and views",
    ], result.output
    assert result.exit_code == 3


# --- Random commits ---

_ROLES = ("A", "B", "C", "D")
_USERS = ("JANE", "BOB", "ANN", "EVE")


def _random_grants_by_hand(chance: random.Random, *, to_users: bool) -> str:
    """Return grants that no resource selects. Those of the roles H1 to H3 often lack a container."""
    privileges = (
        *(
            "USAGE ON DATABASE SHOP",
            "USAGE ON SCHEMA SHOP.RAW",
            "MONITOR ON SCHEMA SHOP.PAYROLL",
            "USAGE ON WAREHOUSE W",
        ),
        *("SELECT ON TABLE SHOP.PAYROLL.A", "INSERT ON TABLE SHOP.RAW.ORDERS", "SELECT ON VIEW SHOP.RAW.V"),
    )
    grantees = ["ROLE H1", "ROLE H2", "ROLE H3"] * 2 + ["ROLE PUBLIC"] + ["USER ANN"] * to_users
    statements = [f"CREATE ROLE {each}" for each in (*_ROLES, "H1", "H2", "H3")]
    statements += ["CREATE DATABASE ROLE SHOP.DR", "CREATE USER ADMIN", "GRANT ROLE SYSADMIN TO USER ADMIN"]
    statements += (f"GRANT {each} TO {chance.choice(grantees)}" for each in chance.choices(privileges, k=8))
    statements += (f"GRANT ROLE H{chance.randint(1, 3)} TO USER {each}" for each in _USERS[:3])
    statements += (f"GRANT ROLE {each} TO ROLE SYSADMIN" for each in chance.sample(_ROLES, chance.choice((0, 4))))
    return "\n".join(statements)


def _random_specs(chance: random.Random, earlier: Specs) -> Specs:
    def some(population: Sequence[Any]) -> list[Any]:
        return [each for each in population if chance.random() < 0.3]

    specs = resource("User", "eve", name="EVE", disabled=chance.random() < 0.3)
    for index, role in enumerate(_ROLES):
        schemas = (RAW | {"level": chance.choice(("Read", "Write"))}, {"name": "SHOP.PAYROLL", "privileges": ["USAGE"]})
        spec = {
            "memberOf": some((*_ROLES[:index], "SHOP.DR", "H1")),
            "warehouses": some([USE_W]),
            "schemas": some(schemas),
            "objects": some([{"type": "TABLE", "name": "SHOP.PAYROLL.B", "privileges": ["SELECT"]}]),
        }
        users = some(_USERS) or [chance.choice(_USERS)]
        specs |= access(role, members={"users": users}, **{name: each for name, each in spec.items() if each})
    specs |= access("SHOP.DR", schemas=[chance.choice((RAW, PAYROLL))])
    specs |= {key: each for key, each in earlier.items() if key.kind != "Table" and chance.random() < 0.7}
    return specs | table("NEW") if chance.random() < 0.5 else specs


@pytest.mark.parametrize("listings", ["cheapest", "by grantee"])
@pytest.mark.parametrize("seed", [*range(3), *(pytest.param(e, marks=pytest.mark.exhaustive) for e in range(3, 20))])
def test_random_commits(seed: int, listings: str, monkeypatch: pytest.MonkeyPatch) -> None:
    if listings == "by grantee":
        monkeypatch.setattr(reader, "_MAX_OBJECTS_WITH_SYSADMIN", -100)
        monkeypatch.setattr(reader, "_FEW_USERS", 0)
    chance = random.Random(f"{seed} {listings}")  # noqa: S311  # test data
    estate = account(_random_grants_by_hand(chance, to_users=listings == "cheapest"))
    specs: Specs = {}
    for _ in range(4):
        specs = _random_specs(chance, specs)
        asyncio.run(check_commit(estate, specs))
