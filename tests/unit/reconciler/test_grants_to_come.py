"""Tests for future and inherited grants."""

from __future__ import annotations

import pytest

from freehold.kube.objects import Key
from freehold.lifecycle.wishes import RECONCILE_NOW
from tests.harness.rig import Rig

KIND = "GrantPrivilegesToAccountRole"
READS = {"accountRole": "READER", "privileges": ["SELECT"]}
FUTURE = {"future": {"objectTypePlural": "TABLES", "inDatabase": "D"}}
EVERYWHERE = {"onSchemaObject": {"inherited": {"objectTypePlural": "TABLES", "inAccount": True}}}


@pytest.fixture
def rig() -> Rig:
    return Rig(
        [
            *(f"CREATE {each}" for each in ("ROLE R", "ROLE READER", "DATABASE D", "SCHEMA D.S", "SCHEMA D.V")),
            "GRANT MANAGE GRANTS ON ACCOUNT TO ROLE R",
            "GRANT INSERT ON FUTURE TABLES IN SCHEMA D.S TO ROLE SYSADMIN",
            "GRANT SELECT ON FUTURE VIEWS IN SCHEMA D.V TO ROLE SYSADMIN",
            "ALTER ACCOUNT SET FEATURE_RBAC_INHERITED_GRANTS = 'ENABLED'",
        ]
    )


def overridden(rig: Rig, key: Key) -> str:
    return "".join(each["message"] for each in rig.stored(key)["status"]["conditions"] if each["type"] == "Overridden")


@pytest.mark.parametrize(
    ("kind", "spec"),
    [(KIND, {**READS, "onSchemaObject": FUTURE}), ("GrantOwnership", {"accountRole": "READER", **FUTURE})],
)
async def test_overriding_schema_future_grants_are_reported(rig: Rig, kind: str, spec: dict[str, object]) -> None:
    key = rig.apply(kind, "future", spec)
    assert (len(await rig.work(key)), rig.trouble(key)) == (1, "")
    assert overridden(rig, key).startswith('it has no effect in "D"."S", whose')
    rig.kube.writes.clear()
    assert (await rig.work(key), rig.kube.writes) == ([], [])
    rig.sql("REVOKE INSERT ON FUTURE TABLES IN SCHEMA D.S FROM ROLE SYSADMIN")
    rig.stored(key)["metadata"]["annotations"] = {RECONCILE_NOW: "1"}
    assert (await rig.work(key), overridden(rig, key)) == ([], "")


async def test_future_grant_to_another_role_is_not_revoked(rig: Rig) -> None:
    rig.sql("CREATE TABLE D.S.T (N INT)")
    before = rig.sql("SHOW GRANTS ON TABLE D.S.T")
    assert "SYSADMIN" in {row["grantee_name"] for row in before}
    key = rig.apply(KIND, "one", {**READS, "onSchemaObject": {"objectType": "TABLE", "objectName": "D.S.T"}})
    assert len(await rig.work(key, key)) == len(await rig.work(rig.delete(key))) == 1
    assert rig.sql("SHOW GRANTS ON TABLE D.S.T") == before


async def test_account_and_database_inherited_grants_are_distinct(rig: Rig) -> None:
    rig.sql("GRANT INHERITED SELECT ON ALL TABLES IN DATABASE D TO ROLE READER")
    key = rig.apply(KIND, "all", READS | EVERYWHERE)
    assert await rig.work(key, key) == ['GRANT INHERITED SELECT ON ALL TABLES IN ACCOUNT TO ROLE "READER"']
    assert await rig.work(rig.delete(key)) == ['REVOKE INHERITED SELECT ON ALL TABLES IN ACCOUNT FROM ROLE "READER"']
    assert not rig.claims


@pytest.mark.parametrize("field", ["allowedDatabases", "allowedSchemas"])
async def test_account_wide_grant_respects_allowlists(rig: Rig, field: str) -> None:
    rig.provide(**{field: ["D"]})
    key = rig.apply(KIND, "all", READS | EVERYWHERE)
    assert not await rig.work(key)
    assert field in rig.trouble(key)


async def test_database_role_cannot_inherit_from_account(rig: Rig) -> None:
    spec = {"databaseRole": "D.Q", "privileges": ["SELECT"], **EVERYWHERE}
    key = rig.apply("GrantPrivilegesToDatabaseRole", "all", spec)
    assert not await rig.work(key)
    assert "inherited.inAccount" in rig.trouble(key)
