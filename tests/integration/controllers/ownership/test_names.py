"""Tests that an object is not confused with another one, or taken for dropped while it is invisible."""

from __future__ import annotations

from tests.harness.tenants.seed import PASSWORD
from tests.harness.tenants.tenant import Tenant


def test_names_stay_case_sensitive_when_account_ignores_case(tenant: Tenant, name: str) -> None:
    before = tenant.emulator.sequence
    tenant.emulator.sql("ALTER ACCOUNT SET QUOTED_IDENTIFIERS_IGNORE_CASE = TRUE")
    try:
        # Force a new session, which starts while the parameter is set.
        tenant.setup_provider("ANNA", PASSWORD, name="fresh", warehouse="FRESH")
        tenant.apply("AccountRole", "role", spec={"name": name.lower(), "providerRef": {"name": "fresh"}})
        tenant.wait_ready("accountrole", "role")
    finally:
        tenant.emulator.sql("ALTER ACCOUNT UNSET QUOTED_IDENTIFIERS_IGNORE_CASE")
    assert tenant.emulator.exists("ROLE", name.lower())
    assert not tenant.emulator.exists("ROLE", name)
    assert not tenant.emulator.statements("RENAME|^ALTER ROLE", since=before)


def test_object_with_transferred_ownership_is_not_recreated_and_recovers(tenant: Tenant, name: str) -> None:
    tenant.setup_provider("BERT", PASSWORD, name="shortsighted")
    tenant.apply("Database", "db", spec={"name": name, "providerRef": {"name": "shortsighted"}})
    tenant.wait_ready("database", "db")
    before = tenant.emulator.sequence
    tenant.emulator.sql(f'GRANT OWNERSHIP ON DATABASE "{name}" TO ROLE ACCOUNTADMIN REVOKE CURRENT GRANTS')
    (message,) = tenant.wait_for_reason("database", "db", "NotVisible")
    assert "role SHORTSIGHTED cannot see" in message
    assert not tenant.emulator.statements("^CREATE DATABASE", since=before)
    tenant.emulator.sql(f'GRANT OWNERSHIP ON DATABASE "{name}" TO ROLE SHORTSIGHTED REVOKE CURRENT GRANTS')
    tenant.wait_ready("database", "db")
