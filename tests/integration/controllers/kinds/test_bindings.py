"""Tests that grants and role assignments are bound, corrected and unbound only by their owner."""

from __future__ import annotations

import pytest

from freehold_devstack.base.processes import wait_until
from tests.harness.tenants.tenant import DEADLINE, Tenant

ADOPT = {"adoptionPolicy": "adopt"}


@pytest.fixture
def role(tenant: Tenant, name: str) -> str:
    """Create an unmanaged role that Freehold's role can grant."""
    tenant.emulator.sql(f'CREATE ROLE "{name}"')
    tenant.emulator.sql(f'GRANT OWNERSHIP ON ROLE "{name}" TO ROLE FREEHOLD')
    tenant.emulator.sql(f'CREATE ROLE "{name}_LEAD"')
    return name


def grantees(tenant: Tenant, role: str) -> set[str]:
    return {str(row["grantee_name"]).strip('"') for row in tenant.emulator.sql(f'SHOW GRANTS OF ROLE "{role}"')}


def test_assignment_is_granted_and_revoked(tenant: Tenant, role: str) -> None:
    before = grantees(tenant, role)
    tenant.apply("AccountRoleAssignment", "a", spec={"roleName": role, "toRole": f"{role}_LEAD"})
    tenant.wait_ready("accountroleassignment", "a")
    assert grantees(tenant, role) == before | {f"{role}_LEAD"}
    found = tenant.get("accountroleassignment", "a")
    assert found is not None
    assert found["status"]["fullyQualifiedName"] == f'ROLE "{role}" TO ROLE "{role}_LEAD"'
    tenant.delete("accountroleassignment", "a")
    tenant.wait_deleted("accountroleassignment", "a")
    assert grantees(tenant, role) == before


def test_externally_revoked_assignment_is_granted_again(tenant: Tenant, role: str) -> None:
    tenant.apply("AccountRoleAssignment", "a", spec={"roleName": role, "toRole": f"{role}_LEAD"})
    tenant.wait_ready("accountroleassignment", "a")
    tenant.emulator.sql(f'REVOKE ROLE "{role}" FROM ROLE "{role}_LEAD"')
    wait_until(lambda: f"{role}_LEAD" in grantees(tenant, role), DEADLINE, "the grant to be restored", tenant.describe)


def test_preexisting_grant_is_not_modified(tenant: Tenant, role: str) -> None:
    tenant.emulator.sql(f'GRANT ROLE "{role}" TO ROLE "{role}_LEAD"')
    before = tenant.emulator.sequence
    tenant.apply("AccountRoleAssignment", "a", spec={"roleName": role, "toRole": f"{role}_LEAD"})
    (message,) = tenant.wait_for_reason("accountroleassignment", "a", "ResourceAlreadyExists")
    assert "adoptionPolicy" in message
    tenant.delete("accountroleassignment", "a")
    tenant.wait_deleted("accountroleassignment", "a")
    assert not tenant.emulator.statements(f'(GRANT|REVOKE) .*"{role}"', since=before)
    assert f"{role}_LEAD" in grantees(tenant, role)


def test_adopted_grant_is_revoked_on_deletion(tenant: Tenant, role: str) -> None:
    tenant.emulator.sql(f'GRANT ROLE "{role}" TO ROLE "{role}_LEAD"')
    spec = {"roleName": role, "toRole": f"{role}_LEAD", "managementPolicies": ADOPT}
    tenant.apply("AccountRoleAssignment", "a", spec=spec)
    tenant.wait_ready("accountroleassignment", "a")
    tenant.delete("accountroleassignment", "a")
    tenant.wait_deleted("accountroleassignment", "a")
    assert f"{role}_LEAD" not in grantees(tenant, role)


@pytest.fixture
def schema(tenant: Tenant, name: str) -> str:
    """Create a schema with managed access, so that its owner can also issue future grants."""
    tenant.apply("Database", "db", spec={"name": name})
    tenant.apply("Schema", "s", spec={"name": "S", "databaseRef": {"name": "db"}, "managedAccess": True})
    tenant.wait_ready("schema", "s")
    return f'"{name}"."S"'


def schema_privileges(tenant: Tenant, schema: str, role: str) -> set[str]:
    """Return a role's privileges on a schema."""
    rows = tenant.emulator.sql(f"SHOW GRANTS ON SCHEMA {schema}")
    return {str(row["privilege"]) for row in rows if str(row["grantee_name"]).strip('"') == role}


def test_each_privilege_is_granted_and_revoked_separately(tenant: Tenant, schema: str, role: str) -> None:
    spec = {"accountRole": role, "onSchema": {"schemaRef": {"name": "s"}}}
    tenant.emulator.sql(f'GRANT MODIFY ON SCHEMA {schema} TO ROLE "{role}"')
    kind = "GrantPrivilegesToAccountRole"
    tenant.apply(kind, "g", spec={**spec, "privileges": ["USAGE", "MONITOR", "CREATE TABLE"]})
    tenant.wait_ready(kind, "g")
    assert schema_privileges(tenant, schema, role) == {"MODIFY", "USAGE", "MONITOR", "CREATE TABLE"}
    before = tenant.emulator.sequence
    tenant.apply(kind, "g", spec={**spec, "privileges": ["USAGE", "CREATE VIEW"]})
    expected = {"MODIFY", "USAGE", "CREATE VIEW"}
    wait_until(
        lambda: schema_privileges(tenant, schema, role) == expected,
        DEADLINE,
        "the privileges to change",
        tenant.describe,
    )
    tenant.wait_ready(kind, "g")
    sent = [each.text for each in tenant.emulator.statements(f"^(GRANT|REVOKE) .*{schema}", since=before)]
    assert sorted(sent) == [
        f'GRANT CREATE VIEW ON SCHEMA {schema} TO ROLE "{role}"',
        f'REVOKE CREATE TABLE ON SCHEMA {schema} FROM ROLE "{role}"',
        f'REVOKE MONITOR ON SCHEMA {schema} FROM ROLE "{role}"',
    ]
    tenant.delete(kind, "g")
    tenant.wait_deleted(kind, "g")
    assert schema_privileges(tenant, schema, role) == {"MODIFY"}


def test_conflicting_privilege_does_not_block_others(tenant: Tenant, schema: str, role: str) -> None:
    tenant.emulator.sql(f'GRANT MONITOR ON SCHEMA {schema} TO ROLE "{role}"')
    kind = "GrantPrivilegesToAccountRole"
    spec = {"accountRole": role, "onSchema": {"schemaRef": {"name": "s"}}, "privileges": ["MONITOR", "USAGE", "MODIFY"]}
    tenant.apply(kind, "g", spec=spec)
    (message,) = tenant.wait_for_reason(kind, "g", "ResourceAlreadyExists")
    assert "MONITOR" in message
    assert schema_privileges(tenant, schema, role) == {"MONITOR", "USAGE", "MODIFY"}


def test_future_grant_is_granted_and_revoked(tenant: Tenant, schema: str, role: str) -> None:
    kind = "GrantPrivilegesToAccountRole"
    future = {"objectTypePlural": "TABLES", "inSchemaRef": {"name": "s"}}
    tenant.emulator.sql(f'GRANT SELECT ON FUTURE VIEWS IN SCHEMA {schema} TO ROLE "{role}"')
    spec = {"accountRole": role, "onSchemaObject": {"future": future}, "privileges": ["SELECT"]}
    tenant.apply(kind, "g", spec=spec)
    tenant.wait_ready(kind, "g")

    def types() -> set[str]:
        rows = tenant.emulator.sql(f"SHOW FUTURE GRANTS IN SCHEMA {schema}")
        return {str(row["grant_on"]) for row in rows}

    assert types() == {"TABLE", "VIEW"}
    tenant.delete(kind, "g")
    tenant.wait_deleted(kind, "g")
    assert types() == {"VIEW"}


def test_all_privileges_are_corrected_and_revoked_individually(tenant: Tenant, schema: str, role: str) -> None:
    kind, database = "GrantPrivilegesToAccountRole", schema.partition(".")[0].strip('"')
    on = {"onAccountObject": {"objectType": "DATABASE", "objectName": database}}

    def database_privileges() -> set[str]:
        rows = tenant.emulator.sql(f'SHOW GRANTS ON DATABASE "{database}"')
        return {str(row["privilege"]) for row in rows if str(row["grantee_name"]).strip('"') == role}

    tenant.apply(kind, "g", spec={"accountRole": role, "allPrivileges": True, **on})
    tenant.wait_ready(kind, "g")
    all_privileges = database_privileges()
    assert {"USAGE", "CREATE SCHEMA"} < all_privileges
    tenant.emulator.sql(f'GRANT ALL PRIVILEGES ON DATABASE "{database}" TO ROLE "{role}"')
    assert database_privileges() == all_privileges
    before = tenant.emulator.sequence
    tenant.emulator.sql(f'REVOKE CREATE SCHEMA ON DATABASE "{database}" FROM ROLE "{role}"')
    wait_until(
        lambda: database_privileges() == all_privileges, DEADLINE, "the privilege to be restored", tenant.describe
    )
    sent = [each.text for each in tenant.emulator.statements(f'^(GRANT|REVOKE) .*"{database}"', since=before)]
    assert sent[1:] == [f'GRANT CREATE SCHEMA ON DATABASE "{database}" TO ROLE "{role}"']
    tenant.delete(kind, "g")
    tenant.wait_deleted(kind, "g")
    assert not database_privileges()
