"""Tests of concurrent external changes, lost status, invalid input and terminating ProviderConfigs."""

from __future__ import annotations

from freehold_devstack.base.processes import wait_until
from tests.harness.processes.controllers import ControllerProcess
from tests.harness.tenants.seed import PASSWORD
from tests.harness.tenants.tenant import DEADLINE, Tenant


def replace_externally(tenant: Tenant, kind: str, name: str, properties: str = "") -> None:
    """Drop and recreate an object with Freehold's own role, as a Terraform run might."""
    tenant.emulator.sql(f'DROP {kind} "{name}"')
    tenant.emulator.sql(f"CREATE {kind} \"{name}\" COMMENT = 'theirs' {properties}", role="FREEHOLD")


def test_object_replaced_during_deep_observation_is_not_altered(tenant: Tenant, name: str) -> None:
    tenant.apply("Database", "db", spec={"name": name, "comment": "ours"})
    tenant.wait_ready("database", "db")
    before = tenant.emulator.sequence
    parameters = f'^SHOW PARAMETERS IN DATABASE "{name}"'
    tenant.emulator.fault(parameters, "delay", seconds=4)
    tenant.apply("Database", "db", spec={"name": name, "comment": "ours", "dataRetentionTimeInDays": 0})
    wait_until(lambda: bool(tenant.emulator.statements(parameters, since=before)), DEADLINE, "the deep observation")
    replace_externally(tenant, "DATABASE", name)
    tenant.wait_for_reason("database", "db", "Replaced")
    assert not tenant.emulator.statements(f'^ALTER DATABASE "{name}"', since=before)


def test_warehouse_replaced_during_suspend_is_not_altered(tenant: Tenant, name: str) -> None:
    tenant.apply("Warehouse", "wh", spec={"name": name, "warehouseSize": "MEDIUM"})
    tenant.wait_ready("warehouse", "wh")
    before = tenant.emulator.sequence
    suspend = f'^ALTER WAREHOUSE "{name}" SUSPEND'
    tenant.emulator.fault(suspend, "delay", seconds=4)
    tenant.apply(
        "Warehouse", "wh", spec={"name": name, "warehouseSize": "MEDIUM", "warehouseType": "SNOWPARK-OPTIMIZED"}
    )
    wait_until(lambda: bool(tenant.emulator.statements(suspend, since=before)), DEADLINE, "the SUSPEND")
    replace_externally(tenant, "WAREHOUSE", name, "INITIALLY_SUSPENDED = TRUE")
    tenant.wait_for_reason("warehouse", "wh", "Replaced")
    assert not tenant.emulator.statements(f'^ALTER WAREHOUSE "{name}" SET', since=before)


def test_corrected_secret_is_used_while_provider_config_is_terminating(
    tenant: Tenant, controllers: dict[str, ControllerProcess], name: str
) -> None:
    tenant.apply("Warehouse", "wh", spec={"name": name})
    tenant.wait_ready("warehouse", "wh")
    tenant.apply_secret("default", "wrong")
    tenant.wait_for_reason("providerconfig", "default", "CredentialsError")
    tenant.delete("providerconfig", "default")
    tenant.wait_for_reason("providerconfig", "default", "InUse", "InUse")
    controllers["account"].kill()
    controllers["account"].start()
    tenant.apply_secret("default", PASSWORD)
    tenant.delete("warehouse", "wh")
    tenant.wait_deleted("warehouse", "wh")


def test_very_long_comment_does_not_break_status(tenant: Tenant, name: str) -> None:
    tenant.apply("Database", "db", spec={"name": name, "comment": "x" * 1_000_000})
    tenant.wait_ready("database", "db")


def test_non_utf8_password_is_reported(empty_tenant: Tenant, controllers: dict[str, ControllerProcess]) -> None:
    empty_tenant.allow_secret_reads()
    empty_tenant.apply("Secret", "default", api="v1", data={"password": "//4Aeg=="})
    empty_tenant.apply_provider("ANNA")
    wait_until(lambda: "Ready" in empty_tenant.conditions("providerconfig", "default"), DEADLINE, "a condition")
    assert "UnicodeDecodeError" not in controllers["account"].log.read_text()


def test_invalid_table_name_is_reported_before_claiming(
    tenant: Tenant, controllers: dict[str, ControllerProcess], name: str
) -> None:
    tenant.apply("Warehouse", "wh", spec={"name": name, "warehouseType": "INTERACTIVE", "tables": ["a..b"]})
    try:
        tenant.wait_for_reason("warehouse", "wh", "ValidationFailed")
    finally:
        claims = [each for each in tenant.items("claim") if name in each["spec"]["identity"]["fqn"]]
        tenant.delete("warehouse", "wh")
    assert claims == []
    log_lines = controllers["account"].log.read_text().splitlines()
    assert not [line for line in log_lines if tenant.namespace in line and "reconcile failed" in line]


def test_missing_object_that_reappears_becomes_ready(tenant: Tenant, name: str) -> None:
    tenant.apply("Database", "db", spec={"name": name})
    tenant.wait_ready("database", "db")
    tenant.emulator.sql(f'ALTER DATABASE "{name}" RENAME TO "{name}_AWAY"')
    tenant.wait_for_reason("database", "db", "ExternalObjectMissing")
    tenant.emulator.sql(f'ALTER DATABASE "{name}_AWAY" RENAME TO "{name}"')
    tenant.wait_ready("database", "db")


def test_terminating_provider_config_accepts_no_new_resources(tenant: Tenant, name: str) -> None:
    tenant.apply("Warehouse", "one", spec={"name": f"{name}1"})
    tenant.wait_ready("warehouse", "one")
    tenant.delete("providerconfig", "default")
    tenant.wait_for_reason("providerconfig", "default", "InUse", "InUse")
    tenant.apply("Warehouse", "two", spec={"name": f"{name}2"})
    wait_until(lambda: "Synced" in tenant.conditions("warehouse", "two"), DEADLINE, "a condition")
    assert tenant.conditions("warehouse", "two")["Synced"]["reason"] == "DependencyNotReady"


def test_detect_only_is_honored_after_status_is_lost(tenant: Tenant, name: str) -> None:
    policies = {"driftPolicy": "detect-only"}
    tenant.apply("Database", "db", spec={"name": name, "comment": "ours", "managementPolicies": policies})
    tenant.wait_ready("database", "db")
    tenant.emulator.sql(f"ALTER DATABASE \"{name}\" SET COMMENT = 'theirs'")
    tenant.wait_for_reason("database", "db", "DriftDetected", "DriftDetected")
    before = tenant.emulator.sequence
    remove = '[{"op": "remove", "path": "/status"}]'
    tenant.kubectl("patch", "database", "db", "--subresource=status", "--type=json", "--patch", remove)
    wait_until(lambda: "Ready" in tenant.conditions("database", "db"), DEADLINE, "a condition")
    assert not tenant.emulator.statements(f'^ALTER DATABASE "{name}"', since=before)


def test_recreated_resource_does_not_inherit_status_of_predecessor(tenant: Tenant, name: str) -> None:
    before = tenant.emulator.sequence
    create = f'^CREATE WAREHOUSE "{name}"'
    tenant.emulator.fault(create, "delay", seconds=4)
    tenant.apply("Warehouse", "wh", spec={"name": name, "comment": "the first one's"})
    wait_until(lambda: bool(tenant.emulator.statements(create, since=before)), DEADLINE, "the CREATE")
    tenant.delete("warehouse", "wh")
    tenant.patch("warehouse", "wh", metadata={"finalizers": None})
    tenant.apply("Warehouse", "wh", spec={"name": name, "paused": True})
    tenant.wait_for_reason("warehouse", "wh", "ReconcilePaused")
    status = (tenant.get("warehouse", "wh") or {})["status"]
    assert "trackedParameters" not in status
