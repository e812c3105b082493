"""Tests that a grant that exists without a resource is changed only after it is adopted."""

from __future__ import annotations

import pytest

from tests.harness.fakes.grants.spellings import FAIL_IF_EXISTS
from tests.harness.tenants.memory_tenant import MemoryTenant

ASSIGNMENT = {"roleName": "READER", "toRole": "LEAD"}
GRANT = "GrantPrivilegesToAccountRole"
ON_SCHEMA = {"accountRole": "READER", "onSchema": {"schemaRef": {"name": "s"}}}
SCHEMA = '"D"."S"'


@pytest.fixture
def tenant(tenant: MemoryTenant) -> MemoryTenant:
    """Add the unmanaged roles READER, which Freehold's role can grant, and LEAD."""
    tenant.sql("CREATE ROLE READER")
    tenant.sql("GRANT OWNERSHIP ON ROLE READER TO ROLE R")
    tenant.sql("CREATE ROLE LEAD")
    return tenant


async def create_schema(tenant: MemoryTenant) -> None:
    """Create a schema with managed access, so that its owner can also issue future grants."""
    await tenant.create("Database", "db", {"name": "D"})
    await tenant.create("Schema", "s", {"name": "S", "databaseRef": {"name": "db"}, "managedAccess": True})


def grantees(tenant: MemoryTenant) -> set[str]:
    return {row["grantee_name"].strip('"') for row in tenant.sql("SHOW GRANTS OF ROLE READER")}


def schema_privileges(tenant: MemoryTenant) -> set[str]:
    """Return the privileges of READER on the schema."""
    rows = tenant.sql(f"SHOW GRANTS ON SCHEMA {SCHEMA}")
    return {row["privilege"] for row in rows if row["grantee_name"].strip('"') == "READER"}


async def test_preexisting_grant_is_not_modified(tenant: MemoryTenant) -> None:
    tenant.sql("GRANT ROLE READER TO ROLE LEAD")
    before = tenant.sequence
    assignment = tenant.apply("AccountRoleAssignment", "a", ASSIGNMENT | FAIL_IF_EXISTS)
    assert "adoptionPolicy" in await tenant.expect_reason(assignment, "ResourceAlreadyExists")
    await tenant.expect_deleted(tenant.delete(assignment))
    assert not tenant.sent("(GRANT|REVOKE) ", since=before)
    assert "LEAD" in grantees(tenant)


async def test_adopted_grant_is_revoked_on_deletion(tenant: MemoryTenant) -> None:
    tenant.sql("GRANT ROLE READER TO ROLE LEAD")
    assignment = await tenant.create("AccountRoleAssignment", "a", ASSIGNMENT)
    await tenant.expect_deleted(tenant.delete(assignment))
    assert "LEAD" not in grantees(tenant)


@pytest.mark.slow
async def test_each_privilege_is_granted_and_revoked_separately(tenant: MemoryTenant) -> None:
    await create_schema(tenant)
    tenant.sql(f"GRANT MODIFY ON SCHEMA {SCHEMA} TO ROLE READER")
    grant = await tenant.create(GRANT, "g", {**ON_SCHEMA, "privileges": ["USAGE", "MONITOR", "CREATE TABLE"]})
    assert schema_privileges(tenant) == {"MODIFY", "USAGE", "MONITOR", "CREATE TABLE"}
    before = tenant.sequence
    await tenant.expect_ready(tenant.edit(grant, privileges=["USAGE", "CREATE VIEW"]))
    assert schema_privileges(tenant) == {"MODIFY", "USAGE", "CREATE VIEW"}
    assert sorted(tenant.sent("^(GRANT|REVOKE) ", since=before)) == [
        f'GRANT CREATE VIEW ON SCHEMA {SCHEMA} TO ROLE "READER"',
        f'REVOKE CREATE TABLE, MONITOR ON SCHEMA {SCHEMA} FROM ROLE "READER"',
    ]
    await tenant.expect_deleted(tenant.delete(grant))
    assert schema_privileges(tenant) == {"MODIFY"}


@pytest.mark.slow
async def test_conflicting_privilege_does_not_block_others(tenant: MemoryTenant) -> None:
    await create_schema(tenant)
    tenant.sql(f"GRANT MONITOR ON SCHEMA {SCHEMA} TO ROLE READER")
    grant = tenant.apply(GRANT, "g", {**ON_SCHEMA, "privileges": ["MONITOR", "USAGE", "MODIFY"], **FAIL_IF_EXISTS})
    assert "MONITOR" in await tenant.expect_reason(grant, "ResourceAlreadyExists")
    assert schema_privileges(tenant) == {"MONITOR", "USAGE", "MODIFY"}


async def test_future_grant_is_granted_and_revoked(tenant: MemoryTenant) -> None:
    def types() -> set[str]:
        return {row["grant_on"] for row in tenant.sql(f"SHOW FUTURE GRANTS IN SCHEMA {SCHEMA}")}

    await create_schema(tenant)
    tenant.sql(f"GRANT SELECT ON FUTURE VIEWS IN SCHEMA {SCHEMA} TO ROLE READER")
    future = {"objectTypePlural": "TABLES", "inSchemaRef": {"name": "s"}}
    spec = {"accountRole": "READER", "onSchemaObject": {"future": future}, "privileges": ["SELECT"]}
    grant = await tenant.create(GRANT, "g", spec)
    assert types() == {"TABLE", "VIEW"}
    await tenant.expect_deleted(tenant.delete(grant))
    assert types() == {"VIEW"}
