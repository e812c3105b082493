"""Tests that a grant rule checks the markers of its grantee and its objects."""

from __future__ import annotations

import pytest

from tests.harness.fakes.grants.spellings import ACCOUNT_STATEMENTS, ADOPT, OBJECT_STATEMENTS, Spelling, spellings
from tests.harness.tenants.clusters import Cluster

OWNED = {
    "ROLE READER": ("AccountRole", {"name": "READER"}),
    "USER BOB": ("User", {"name": "BOB"}),
    "SHARE X": ("Share", {"name": "X"}),
    "DATABASE ROLE D.DR": ("DatabaseRole", {"name": "DR", "databaseName": "D"}),
    "ROLE ANALYST": ("AccountRole", {"name": "ANALYST"}),
    "SELECT ON TABLE D.S.A": ("Schema", {"name": "S", "databaseName": "D"}),
}
"""The resource that owns the grantee of a spelling, or the object that it grants."""


@pytest.fixture
def production() -> Cluster:
    cluster = Cluster(ACCOUNT_STATEMENTS)
    for each in OBJECT_STATEMENTS:
        cluster.sql(each, "R")
    return cluster


async def own(cluster: Cluster, subject: str) -> None:
    kind, spec = OWNED[subject]
    await cluster.reconcile(cluster.apply(kind, "owner", {**spec, **ADOPT}))
    assert cluster.markers


async def test_other_cluster_neither_adopts_nor_revokes_the_access_of_a_role(production: Cluster) -> None:
    await own(production, "ROLE READER")
    production.apply("RoleAccess", "x", {"roleName": "READER", "schemas": [{"name": "D.S", "level": "Read"}]})
    await production.settle()
    other = production.other()
    key = other.apply(
        "RoleAccess", "x", {"roleName": "READER", "schemas": [{"name": "D.S", "level": "Write"}], **ADOPT}
    )
    assert await other.settle() == []
    assert other.sync_error(key).startswith("OwnedByAnotherInstallation")
    assert production.installation.id in other.sync_error(key)
    assert (await other.settle([other.delete(key)]), other.keys) == ([], [])


@spellings()
@pytest.mark.parametrize("side", ["grantee", "granted"])
@pytest.mark.parametrize("exists", [False, True])
async def test_rule_on_an_object_of_another_cluster_is_neither_applied_nor_adopted(
    production: Cluster, spelling: Spelling, side: str, exists: bool
) -> None:
    await own(production, getattr(spelling, side))
    if exists:
        production.sql(spelling.grant_statement, "R")
    other = production.other()
    key = other.apply(spelling.kind, "x", {**spelling.spec, **ADOPT})
    assert await other.settle() == []
    assert other.sync_error(key).startswith("OwnedByAnotherInstallation")
    assert (await other.settle([other.delete(key)]), other.keys) == ([], [])


@spellings()
async def test_rule_is_not_revoked_after_another_cluster_has_adopted_its_grantee(
    production: Cluster, spelling: Spelling
) -> None:
    other = production.other()
    key = other.apply(spelling.kind, "x", spelling.spec)
    assert await other.settle()
    await own(production, spelling.grantee)
    assert await other.settle([other.delete(key)]) == []
    assert other.sync_error(key).startswith("OwnedByAnotherInstallation")


@spellings()
async def test_rule_on_own_objects_is_applied_and_revoked(production: Cluster, spelling: Spelling) -> None:
    await own(production, spelling.grantee)
    key = production.apply(spelling.kind, "x", spelling.spec)
    assert {each.split()[0] for each in await production.settle([key])} == {"GRANT"}
    assert {each.split()[0] for each in await production.settle([production.delete(key)])} == {"REVOKE"}
