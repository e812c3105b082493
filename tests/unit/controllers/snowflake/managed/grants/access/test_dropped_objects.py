"""Tests that UNDROP does not bring back access that was removed while the object was dropped."""

from __future__ import annotations

from datetime import timedelta
from typing import Any
from unittest.mock import patch

import pytest

from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.settings import ConnectionSettings
from tests.harness.fakes.grants.spellings import ADOPT, FAIL_IF_EXISTS, SPELLINGS, AccessEstate, Spelling, spellings
from tests.harness.permissions import ALLOW_EVERYTHING

NAMED = [
    pytest.param(SPELLINGS[name], dropped, id=f"{name}, {dropped}", marks=[pytest.mark.slow] if index else [])
    for index, (name, dropped) in enumerate(
        [
            ("single", "TABLE D.S.A"),
            ("single", "SCHEMA D.S"),
            ("single", "DATABASE D"),
            ("entry", "TABLE D.S.A"),
            ("entry", "DATABASE D"),
            ("to-database-role", "TABLE D.S.A"),
            ("all", "SCHEMA D.S"),
            ("future", "SCHEMA D.S"),
            ("pattern", "SCHEMA D.S"),
            ("pattern", "DATABASE D"),
        ]
    )
]
"""Spellings, each with an object that it names exactly."""


@pytest.mark.parametrize(("spelling", "dropped"), NAMED)
async def test_removed_privilege_is_revoked_within_one_resync_after_undrop(
    rig: AccessEstate, spelling: Spelling, dropped: str
) -> None:
    key = await rig.declare(spelling, **spelling.with_privileges("SELECT", "DELETE"))
    rig.run(f"DROP {dropped}")
    await rig.settle([rig.edit(key, **spelling.with_privileges("SELECT"))])
    rig.run(f"UNDROP {dropped}")
    await rig.reconcile(key)
    assert {each.split()[0] for each in rig.grants(spelling.grantee)} == {"SELECT"}
    assert rig.errors == {}


@pytest.mark.parametrize(("spelling", "dropped"), [*NAMED, pytest.param(SPELLINGS["share"], "TABLE D.S.A", id="share")])
async def test_grant_of_a_deleted_resource_is_revoked_after_undrop(
    rig: AccessEstate, spelling: Spelling, dropped: str
) -> None:
    key = await rig.declare(spelling)
    rig.run(f"DROP {dropped}")
    await rig.remove(key)
    await rig.check_released_claims()
    rig.run(f"UNDROP {dropped}")
    await rig.check_released_claims()
    assert (rig.grants(spelling.grantee), rig.claims) == (set(), [])


@spellings("single", "entry")
async def test_claim_of_a_removed_rule_stays_until_time_travel_ends(rig: AccessEstate, spelling: Spelling) -> None:
    key = await rig.declare(spelling)
    rig.run("DROP TABLE D.S.A")
    await rig.remove(key)
    rig.advance(hours=23)
    await rig.check_released_claims()
    assert rig.claims
    rig.advance(hours=2)
    await rig.check_released_claims()
    assert not rig.claims


@spellings("single", "entry")
async def test_no_claim_stays_for_a_table_without_time_travel(rig: AccessEstate, spelling: Spelling) -> None:
    rig.run("ALTER TABLE D.S.A SET DATA_RETENTION_TIME_IN_DAYS = 0")
    key = await rig.declare(spelling)
    rig.run("DROP TABLE D.S.A")
    await rig.remove(key)
    assert not rig.claims


@spellings("single", "entry")
async def test_removed_rule_leaves_a_new_table_of_the_same_name_alone(rig: AccessEstate, spelling: Spelling) -> None:
    key = await rig.declare(spelling)
    rig.run("DROP TABLE D.S.A")
    await rig.remove(key)
    rig.run("CREATE TABLE D.S.A (N INT)", spelling.grant_statement)
    await rig.check_released_claims()
    assert rig.grants() == {"SELECT D.S.A"}


@spellings("single", "entry")
async def test_rule_that_is_declared_again_keeps_the_restored_grant(rig: AccessEstate, spelling: Spelling) -> None:
    key = await rig.declare(spelling)
    rig.run("DROP TABLE D.S.A")
    await rig.remove(key)
    rig.run("UNDROP TABLE D.S.A")
    await rig.declare(spelling, "again")
    await rig.check_released_claims()
    assert rig.grants() == {"SELECT D.S.A"}


@spellings("all", "pattern")
async def test_restored_table_that_only_a_pattern_matched_is_revoked_or_reported(
    rig: AccessEstate, spelling: Spelling
) -> None:
    role = await rig.create("AccountRole", "reader", {"name": "READER", **ADOPT})
    key = await rig.declare(spelling)
    rig.run("DROP TABLE D.S.A")
    await rig.remove(key)
    rig.run("UNDROP TABLE D.S.A")
    await rig.check_released_claims()
    await rig.reconcile(role)
    assert ("D.S.A" in rig.condition(role, "UndeclaredGrants")) == bool(rig.grants())


async def leave_claim(rig: AccessEstate, spelling: Spelling) -> None:
    """Delete a resource while its table is dropped."""
    key = await rig.declare(spelling)
    rig.run("DROP TABLE D.S.A")
    await rig.remove(key)
    assert [each.phase for each in rig.claim_specs if each.grant] == ["Released"]


async def test_restored_grant_is_revoked_at_the_resync_interval_with_an_event(rig: AccessEstate) -> None:
    await leave_claim(rig, SPELLINGS["single"])
    rig.run("UNDROP TABLE D.S.A")
    rig.events.clear()
    await rig.check_released_claims(after=timedelta(minutes=4))
    assert rig.grants() == {"SELECT D.S.A"}
    await rig.check_released_claims(after=timedelta(minutes=5))
    assert (rig.grants(), [reason for reason, _ in rig.events]) == (set(), ["Revoked"])


async def test_check_writes_nothing_while_the_object_is_dropped(rig: AccessEstate) -> None:
    await leave_claim(rig, SPELLINGS["single"])
    before = [each.resource_version for each in rig.claims], list(rig.events)
    rig.advance(hours=1)
    await rig.check_released_claims()
    assert ([each.resource_version for each in rig.claims], rig.events) == before


async def test_restored_grant_is_revoked_with_the_role_that_made_it(rig: AccessEstate) -> None:
    rig.apply_provider_config(**ALLOW_EVERYTHING)
    rig.sql("GRANT ROLE R TO ROLE OTHER")
    rig.role = "OTHER"
    key = await rig.declare(SPELLINGS["single"], useRole="OTHER")
    rig.run("DROP TABLE D.S.A")
    await rig.remove(key)
    rig.run("UNDROP TABLE D.S.A")
    roles: list[str | None] = []
    execute = SnowflakeClient.execute

    async def record(client: SnowflakeClient, settings: ConnectionSettings, *args: Any, **options: Any) -> Any:
        roles.append(settings.role)
        return await execute(client, settings, *args, **options)

    with patch.object(SnowflakeClient, "execute", record):
        await rig.check_released_claims()
    assert (roles, rig.grants()) == (["OTHER"], set())


async def test_new_resource_with_the_name_of_the_deleted_one_keeps_the_restored_grant(rig: AccessEstate) -> None:
    await leave_claim(rig, SPELLINGS["entry"])
    rig.run("UNDROP TABLE D.S.A")
    await rig.declare(SPELLINGS["pattern"])
    await rig.check_released_claims()
    assert ("SELECT D.S.A" in rig.grants(), [each.phase for each in rig.claim_specs]) == (True, ["Bound"])


@spellings("single", "entry")
async def test_another_namespace_takes_the_claim_with_its_pending_revoke(rig: AccessEstate, spelling: Spelling) -> None:
    rig.apply_provider_config(**ALLOW_EVERYTHING)
    await leave_claim(rig, spelling)
    rig.run("CREATE TABLE D.S.A (N INT)")
    await rig.settle([other := rig.apply_in_other_namespace(spelling.kind, spelling.spec)])
    assert (rig.errors, rig.grants()) == ({}, {"SELECT D.S.A"})
    await rig.remove(other)
    rig.run("DROP TABLE D.S.A", "UNDROP TABLE D.S.A", "ALTER TABLE D.S.A RENAME TO D.S.NEW", "UNDROP TABLE D.S.A")
    assert rig.grants() == {"SELECT D.S.A"}
    await rig.check_released_claims()
    assert (rig.grants(), rig.claims) == (set(), [])


@spellings("single", "entry")
async def test_resource_that_takes_the_claim_owns_no_grant_made_by_hand(rig: AccessEstate, spelling: Spelling) -> None:
    rig.apply_provider_config(**ALLOW_EVERYTHING)
    await leave_claim(rig, spelling)
    rig.run("CREATE TABLE D.S.A (N INT)", spelling.grant_statement)
    await rig.settle([other := rig.apply_in_other_namespace(spelling.kind, {**spelling.spec, **FAIL_IF_EXISTS})])
    assert rig.not_ready_reason(other) == "ResourceAlreadyExists"
    assert (await rig.remove(other), rig.grants()) == ([], {"SELECT D.S.A"})


async def test_another_namespace_takes_the_claim_of_a_privilege_that_left_a_spec(rig: AccessEstate) -> None:
    rig.apply_provider_config(**ALLOW_EVERYTHING)
    spelling = SPELLINGS["single"]
    key = await rig.declare(spelling, privileges=["SELECT", "DELETE"])
    rig.run("DROP TABLE D.S.A", "CREATE TABLE D.S.A (N INT)")
    await rig.settle([rig.edit(key, privileges=["SELECT"])])
    assert any(each.is_revoked for each in rig.claim_specs)
    rig.apply_in_other_namespace(spelling.kind, {**spelling.spec, "privileges": ["DELETE"]})
    await rig.settle()
    assert (rig.errors, rig.grants()) == ({}, {"SELECT D.S.A", "DELETE D.S.A"})


async def test_claim_holds_up_neither_the_rename_nor_the_drop_of_its_container(rig: AccessEstate) -> None:
    schema = await rig.create("Schema", "s", {"name": "S", "databaseName": "D", "deletionPolicy": "Delete", **ADOPT})
    await leave_claim(rig, SPELLINGS["single"])
    rig.edit(schema, name="NEW", previousName="S")
    await rig.settle()
    assert (rig.errors, sorted(each.phase for each in rig.claim_specs)) == ({}, ["Bound", "Released"])
    rig.stored(schema)["metadata"]["annotations"] = {"freehold.dev/force-destroy": "true"}
    assert await rig.remove(schema) == ['DROP SCHEMA "D"."NEW"']
    rig.run("UNDROP SCHEMA D.NEW", "UNDROP TABLE D.NEW.A")
    await rig.check_released_claims()
    assert rig.grants() == set()


@pytest.mark.parametrize(("dropped", "place"), [("TABLE D.S.A", 'SCHEMA "D"."S"'), ("SCHEMA D.S", 'DATABASE "D"')])
async def test_claim_stays_while_the_history_times_out(rig: AccessEstate, dropped: str, place: str) -> None:
    key = await rig.declare(SPELLINGS["single"])
    rig.run(f"DROP {dropped}")
    for each in (place, "ACCOUNT"):
        rig.time_out(f"SHOW {dropped.partition(' ')[0]}S HISTORY IN {each} LIMIT 10000")
    await rig.remove(key)
    rig.run(f"UNDROP {dropped}")
    await rig.check_released_claims()
    assert (rig.grants(), rig.claims) == (set(), [])


async def test_claim_ends_although_the_history_of_the_account_times_out(rig: AccessEstate) -> None:
    key = await rig.declare(SPELLINGS["single"])
    rig.run("ALTER TABLE D.S.A SET DATA_RETENTION_TIME_IN_DAYS = 0", "DROP TABLE D.S.A")
    for each in ("TABLES", "SCHEMAS"):
        rig.time_out(f"SHOW {each} HISTORY IN ACCOUNT LIMIT 10000")
    await rig.remove(key)
    assert not rig.claims
