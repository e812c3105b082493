"""Tests of concurrent external changes, lost status, invalid input and terminating ProviderConfigs."""

from __future__ import annotations

from freehold_devstack.processes import until
from tests.harness.controllers import Controller
from tests.integration.controllers.conftest import PASSWORD
from tests.integration.controllers.tenant import DEADLINE, Tenant


def replace_by_stranger(tenant: Tenant, kind: str, name: str, more: str = "") -> None:
    """Drop and recreate an object with Freehold's own role, as a Terraform run might."""
    tenant.endpoint.sql(f'DROP {kind} "{name}"')
    tenant.endpoint.sql(f"CREATE {kind} \"{name}\" COMMENT = 'theirs' {more}", role="FREEHOLD")


def test_object_replaced_during_deep_observation_is_not_altered(tenant: Tenant, name: str) -> None:
    tenant.apply("Database", "db", spec={"name": name, "comment": "ours"})
    tenant.ready("database", "db")
    before = tenant.endpoint.sequence
    parameters = f'^SHOW PARAMETERS IN DATABASE "{name}"'
    tenant.endpoint.fault(parameters, "delay", seconds=4)
    tenant.apply("Database", "db", spec={"name": name, "comment": "changed"})
    until(lambda: bool(tenant.endpoint.statements(parameters, since=before)), DEADLINE, "the deep look")
    replace_by_stranger(tenant, "DATABASE", name)
    tenant.reaches("database", "db", "Replaced")
    assert not tenant.endpoint.statements(f'^ALTER DATABASE "{name}"', since=before)


def test_warehouse_replaced_during_suspend_is_not_altered(tenant: Tenant, name: str) -> None:
    tenant.apply("Warehouse", "wh", spec={"name": name, "warehouseSize": "MEDIUM"})
    tenant.ready("warehouse", "wh")
    before = tenant.endpoint.sequence
    suspend = f'^ALTER WAREHOUSE "{name}" SUSPEND'
    tenant.endpoint.fault(suspend, "delay", seconds=4)
    tenant.apply(
        "Warehouse", "wh", spec={"name": name, "warehouseSize": "MEDIUM", "warehouseType": "SNOWPARK-OPTIMIZED"}
    )
    until(lambda: bool(tenant.endpoint.statements(suspend, since=before)), DEADLINE, "the SUSPEND")
    replace_by_stranger(tenant, "WAREHOUSE", name, "INITIALLY_SUSPENDED = TRUE")
    tenant.reaches("warehouse", "wh", "Replaced")
    assert not tenant.endpoint.statements(f'^ALTER WAREHOUSE "{name}" SET', since=before)


def test_corrected_secret_is_used_while_provider_config_is_terminating(
    tenant: Tenant, controllers: dict[str, Controller], name: str
) -> None:
    tenant.apply("Warehouse", "wh", spec={"name": name})
    tenant.ready("warehouse", "wh")
    tenant.secret("default", "wrong")
    tenant.reaches("providerconfig", "default", "CredentialsError")
    tenant.delete("providerconfig", "default")
    tenant.reaches("providerconfig", "default", "InUse", "InUse")
    controllers["account"].kill()
    controllers["account"].start()
    tenant.secret("default", PASSWORD)
    tenant.delete("warehouse", "wh")
    tenant.gone("warehouse", "wh")


def test_very_long_comment_does_not_break_status(tenant: Tenant, name: str) -> None:
    tenant.apply("Database", "db", spec={"name": name, "comment": "x" * 1_000_000})
    tenant.ready("database", "db")


def test_non_utf8_password_is_reported(newcomer: Tenant, controllers: dict[str, Controller]) -> None:
    newcomer.let_secrets_be_read()
    newcomer.apply("Secret", "default", api="v1", data={"password": "//4Aeg=="})
    newcomer.provider("ANNA")
    until(lambda: "Ready" in newcomer.conditions("providerconfig", "default"), DEADLINE, "a condition")
    assert "UnicodeDecodeError" not in controllers["account"].log.read_text()


def test_invalid_table_name_is_reported_without_create_attempt(
    tenant: Tenant, controllers: dict[str, Controller], name: str
) -> None:
    tenant.apply("Warehouse", "wh", spec={"name": name, "warehouseType": "INTERACTIVE", "tables": ["a..b"]})
    try:
        tenant.reaches("warehouse", "wh", "ValidationFailed")
    finally:
        marks = [each["spec"].get("mark") for each in tenant.items("claim") if name in each["spec"]["identity"]["fqn"]]
        tenant.delete("warehouse", "wh")
    assert marks == [None]
    told = controllers["account"].log.read_text().splitlines()
    assert not [line for line in told if tenant.namespace in line and "the reconcile failed" in line]


def test_missing_object_that_reappears_becomes_ready(tenant: Tenant, name: str) -> None:
    tenant.apply("Database", "db", spec={"name": name})
    tenant.ready("database", "db")
    tenant.endpoint.sql(f'ALTER DATABASE "{name}" RENAME TO "{name}_AWAY"')
    tenant.reaches("database", "db", "Vanished")
    tenant.endpoint.sql(f'ALTER DATABASE "{name}_AWAY" RENAME TO "{name}"')
    tenant.ready("database", "db")


def test_terminating_provider_config_accepts_no_new_resources(tenant: Tenant, name: str) -> None:
    tenant.apply("Warehouse", "one", spec={"name": f"{name}1"})
    tenant.ready("warehouse", "one")
    tenant.delete("providerconfig", "default")
    tenant.reaches("providerconfig", "default", "InUse", "InUse")
    tenant.apply("Warehouse", "two", spec={"name": f"{name}2"})
    until(lambda: "Synced" in tenant.conditions("warehouse", "two"), DEADLINE, "a condition")
    assert tenant.conditions("warehouse", "two")["Synced"]["reason"] == "DependencyNotReady"


def test_detect_only_is_honored_after_status_is_lost(tenant: Tenant, name: str) -> None:
    policies = {"driftPolicy": "detect-only"}
    tenant.apply("Database", "db", spec={"name": name, "comment": "ours", "managementPolicies": policies})
    tenant.ready("database", "db")
    tenant.endpoint.sql(f"ALTER DATABASE \"{name}\" SET COMMENT = 'theirs'")
    tenant.reaches("database", "db", "DriftDetected", "DriftDetected")
    before = tenant.endpoint.sequence
    remove = '[{"op": "remove", "path": "/status"}]'
    tenant.kubectl("patch", "database", "db", "--subresource=status", "--type=json", "--patch", remove)
    until(lambda: "Ready" in tenant.conditions("database", "db"), DEADLINE, "a condition")
    assert not tenant.endpoint.statements(f'^ALTER DATABASE "{name}"', since=before)


def test_recreated_resource_does_not_inherit_status_of_predecessor(tenant: Tenant, name: str) -> None:
    before = tenant.endpoint.sequence
    create = f'^CREATE WAREHOUSE "{name}"'
    tenant.endpoint.fault(create, "delay", seconds=4)
    tenant.apply("Warehouse", "wh", spec={"name": name, "comment": "the first one's"})
    until(lambda: bool(tenant.endpoint.statements(create, since=before)), DEADLINE, "the CREATE")
    tenant.delete("warehouse", "wh")
    tenant.patch("warehouse", "wh", metadata={"finalizers": None})
    tenant.apply("Warehouse", "wh", spec={"name": name, "paused": True})
    tenant.reaches("warehouse", "wh", "ReconcilePaused")
    status = (tenant.get("warehouse", "wh") or {})["status"]
    assert "trackedParameters" not in status
