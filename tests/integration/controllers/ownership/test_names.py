"""Tests that object names match the manifest exactly, despite case-folding parameters and LIKE wildcards."""

from __future__ import annotations

from freehold_devstack.base.processes import wait_until
from tests.harness.tenants.seed import PASSWORD
from tests.harness.tenants.tenant import DEADLINE, Tenant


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


def test_names_that_match_same_like_pattern_are_not_confused(tenant: Tenant, name: str) -> None:
    names = {"exact": f"{name}_DOC", "other": f"{name}IDOC", "lower": f"{name}_doc"}
    for resource in ("other", "lower", "exact"):
        tenant.apply("Warehouse", resource, spec={"name": names[resource], "comment": resource})
    tenant.wait_ready("warehouse", *names)
    show_outputs = {each: (tenant.get("warehouse", each) or {})["status"]["showOutput"] for each in names}
    assert {each: output["name"] for each, output in show_outputs.items()} == names
    assert {each: output["comment"] for each, output in show_outputs.items()} == {each: each for each in names}
    before = tenant.emulator.sequence
    for each in names:
        tenant.annotate("warehouse", each, reconcile_now="1")
    for each in names:
        wait_until(
            lambda each=each: (tenant.get("warehouse", each) or {})["status"].get("lastHandledReconcileNow") == "1",  # type: ignore[misc]
            DEADLINE,
            f"warehouse {each} to be observed",
        )
    assert not tenant.emulator.statements("^(CREATE|ALTER|DROP) WAREHOUSE", since=before)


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
