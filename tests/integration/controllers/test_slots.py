"""Tests that grants and role assignments are bound, corrected and unbound only by their owner."""

from __future__ import annotations

import pytest

from freehold_devstack.processes import until
from tests.integration.controllers.tenant import DEADLINE, Tenant

ADOPT = {"adoptionPolicy": "adopt"}


@pytest.fixture
def role(tenant: Tenant, name: str) -> str:
    """Create an unmanaged role that Freehold's role can grant."""
    tenant.endpoint.sql(f'CREATE ROLE "{name}"')
    tenant.endpoint.sql(f'GRANT OWNERSHIP ON ROLE "{name}" TO ROLE FREEHOLD')
    tenant.endpoint.sql(f'CREATE ROLE "{name}_LEAD"')
    return name


def holders(tenant: Tenant, role: str) -> set[str]:
    return {str(row["grantee_name"]).strip('"') for row in tenant.endpoint.sql(f'SHOW GRANTS OF ROLE "{role}"')}


def test_assignment_is_granted_and_revoked(tenant: Tenant, role: str) -> None:
    before = holders(tenant, role)
    tenant.apply("AccountRoleAssignment", "a", spec={"roleName": role, "toRole": f"{role}_LEAD"})
    tenant.ready("accountroleassignment", "a")
    assert holders(tenant, role) == before | {f"{role}_LEAD"}
    found = tenant.get("accountroleassignment", "a")
    assert found is not None
    assert found["status"]["fullyQualifiedName"] == f'ROLE "{role}" TO ROLE "{role}_LEAD"'
    tenant.delete("accountroleassignment", "a")
    tenant.gone("accountroleassignment", "a")
    assert holders(tenant, role) == before


def test_externally_revoked_assignment_is_granted_again(tenant: Tenant, role: str) -> None:
    tenant.apply("AccountRoleAssignment", "a", spec={"roleName": role, "toRole": f"{role}_LEAD"})
    tenant.ready("accountroleassignment", "a")
    tenant.endpoint.sql(f'REVOKE ROLE "{role}" FROM ROLE "{role}_LEAD"')
    until(lambda: f"{role}_LEAD" in holders(tenant, role), DEADLINE, "the grant to come back", tenant.describe)


def test_preexisting_grant_is_not_modified(tenant: Tenant, role: str) -> None:
    tenant.endpoint.sql(f'GRANT ROLE "{role}" TO ROLE "{role}_LEAD"')
    before = tenant.endpoint.sequence
    tenant.apply("AccountRoleAssignment", "a", spec={"roleName": role, "toRole": f"{role}_LEAD"})
    (message,) = tenant.reaches("accountroleassignment", "a", "ResourceAlreadyExists")
    assert "adoptionPolicy" in message
    tenant.delete("accountroleassignment", "a")
    tenant.gone("accountroleassignment", "a")
    assert not tenant.endpoint.statements(f'(GRANT|REVOKE) .*"{role}"', since=before)
    assert f"{role}_LEAD" in holders(tenant, role)


def test_adopted_grant_is_revoked_on_deletion(tenant: Tenant, role: str) -> None:
    tenant.endpoint.sql(f'GRANT ROLE "{role}" TO ROLE "{role}_LEAD"')
    spec = {"roleName": role, "toRole": f"{role}_LEAD", "managementPolicies": ADOPT}
    tenant.apply("AccountRoleAssignment", "a", spec=spec)
    tenant.ready("accountroleassignment", "a")
    tenant.delete("accountroleassignment", "a")
    tenant.gone("accountroleassignment", "a")
    assert f"{role}_LEAD" not in holders(tenant, role)


@pytest.fixture
def schema(tenant: Tenant, name: str) -> str:
    """Create a schema with managed access, so that its owner can also issue future grants."""
    tenant.apply("Database", "db", spec={"name": name})
    tenant.apply("Schema", "s", spec={"name": "S", "databaseRef": {"name": "db"}, "managedAccess": True})
    tenant.ready("schema", "s")
    return f'"{name}"."S"'


def granted(tenant: Tenant, schema: str, role: str) -> set[str]:
    """Return a role's privileges on a schema."""
    rows = tenant.endpoint.sql(f"SHOW GRANTS ON SCHEMA {schema}")
    return {str(row["privilege"]) for row in rows if str(row["grantee_name"]).strip('"') == role}


def test_each_privilege_is_granted_and_revoked_separately(tenant: Tenant, schema: str, role: str) -> None:
    spec = {"accountRole": role, "onSchema": {"schemaRef": {"name": "s"}}}
    tenant.endpoint.sql(f'GRANT MODIFY ON SCHEMA {schema} TO ROLE "{role}"')
    kind = "GrantPrivilegesToAccountRole"
    tenant.apply(kind, "g", spec={**spec, "privileges": ["USAGE", "MONITOR", "CREATE TABLE"]})
    tenant.ready(kind, "g")
    assert granted(tenant, schema, role) == {"MODIFY", "USAGE", "MONITOR", "CREATE TABLE"}
    before = tenant.endpoint.sequence
    tenant.apply(kind, "g", spec={**spec, "privileges": ["USAGE", "CREATE VIEW"]})
    wanted = {"MODIFY", "USAGE", "CREATE VIEW"}
    until(lambda: granted(tenant, schema, role) == wanted, DEADLINE, "the privileges to change", tenant.describe)
    tenant.ready(kind, "g")
    sent = [each.text for each in tenant.endpoint.statements(f"^(GRANT|REVOKE) .*{schema}", since=before)]
    assert sorted(sent) == [
        f'GRANT CREATE VIEW ON SCHEMA {schema} TO ROLE "{role}"',
        f'REVOKE CREATE TABLE ON SCHEMA {schema} FROM ROLE "{role}"',
        f'REVOKE MONITOR ON SCHEMA {schema} FROM ROLE "{role}"',
    ]
    tenant.delete(kind, "g")
    tenant.gone(kind, "g")
    assert granted(tenant, schema, role) == {"MODIFY"}


def test_conflicting_privilege_does_not_block_others(tenant: Tenant, schema: str, role: str) -> None:
    tenant.endpoint.sql(f'GRANT MONITOR ON SCHEMA {schema} TO ROLE "{role}"')
    kind = "GrantPrivilegesToAccountRole"
    spec = {"accountRole": role, "onSchema": {"schemaRef": {"name": "s"}}, "privileges": ["MONITOR", "USAGE", "MODIFY"]}
    tenant.apply(kind, "g", spec=spec)
    (message,) = tenant.reaches(kind, "g", "ResourceAlreadyExists")
    assert "MONITOR" in message
    assert granted(tenant, schema, role) == {"MONITOR", "USAGE", "MODIFY"}


def test_future_grant_is_granted_and_revoked(tenant: Tenant, schema: str, role: str) -> None:
    kind = "GrantPrivilegesToAccountRole"
    future = {"objectTypePlural": "TABLES", "inSchemaRef": {"name": "s"}}
    tenant.endpoint.sql(f'GRANT SELECT ON FUTURE VIEWS IN SCHEMA {schema} TO ROLE "{role}"')
    spec = {"accountRole": role, "onSchemaObject": {"future": future}, "privileges": ["SELECT"]}
    tenant.apply(kind, "g", spec=spec)
    tenant.ready(kind, "g")

    def types() -> set[str]:
        rows = tenant.endpoint.sql(f"SHOW FUTURE GRANTS IN SCHEMA {schema}")
        return {str(row["grant_on"]) for row in rows}

    assert types() == {"TABLE", "VIEW"}
    tenant.delete(kind, "g")
    tenant.gone(kind, "g")
    assert types() == {"VIEW"}


def test_all_privileges_are_corrected_and_revoked_individually(tenant: Tenant, schema: str, role: str) -> None:
    kind, database = "GrantPrivilegesToAccountRole", schema.partition(".")[0].strip('"')
    on = {"onAccountObject": {"objectType": "DATABASE", "objectName": database}}

    def held() -> set[str]:
        rows = tenant.endpoint.sql(f'SHOW GRANTS ON DATABASE "{database}"')
        return {str(row["privilege"]) for row in rows if str(row["grantee_name"]).strip('"') == role}

    tenant.apply(kind, "g", spec={"accountRole": role, "allPrivileges": True, **on})
    tenant.ready(kind, "g")
    every = held()
    assert {"USAGE", "CREATE SCHEMA"} < every
    tenant.endpoint.sql(f'GRANT ALL PRIVILEGES ON DATABASE "{database}" TO ROLE "{role}"')
    assert held() == every
    before = tenant.endpoint.sequence
    tenant.endpoint.sql(f'REVOKE CREATE SCHEMA ON DATABASE "{database}" FROM ROLE "{role}"')
    until(lambda: held() == every, DEADLINE, "the privilege to come back", tenant.describe)
    sent = [each.text for each in tenant.endpoint.statements(f'^(GRANT|REVOKE) .*"{database}"', since=before)]
    assert sent[1:] == [f'GRANT CREATE SCHEMA ON DATABASE "{database}" TO ROLE "{role}"']
    tenant.delete(kind, "g")
    tenant.gone(kind, "g")
    assert not held()
