"""Tests that UNDROP does not bring back access that was removed while the object was dropped."""

from __future__ import annotations

import pytest

from tests.harness.fakes.grants.spellings import ADOPT, SPELLINGS, AccessEstate, Spelling, spellings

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
