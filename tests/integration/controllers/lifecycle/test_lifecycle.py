"""Tests of create, update, drift correction and drop, with a real API server and the Snowflake protocol."""

from __future__ import annotations

from freehold_devstack.base.processes import wait_until
from tests.harness.tenants.tenant import DEADLINE, Tenant


def test_declared_objects_are_created_and_ready(tenant: Tenant, name: str) -> None:
    tenant.apply("Warehouse", "wh", spec={"name": name, "warehouseSize": "XSMALL", "autoSuspend": 60})
    tenant.apply("Schema", "s", spec={"name": "S", "databaseRef": {"name": "db"}, "comment": "ours"})
    tenant.apply("Database", "db", spec={"name": name, "comment": "ours", "dataRetentionTimeInDays": 1})
    tenant.wait_ready("warehouse", "wh")
    tenant.wait_ready("database", "db")
    tenant.wait_ready("schema", "s")
    for text in (f'CREATE WAREHOUSE "{name}"', f'CREATE DATABASE "{name}"', f'CREATE SCHEMA "{name}"."S"'):
        assert [each.outcome for each in tenant.emulator.statements(text)] == ["ok"]
    database = tenant.get("database", "db")
    assert database is not None
    assert database["status"]["fullyQualifiedName"] == f'"{name}"'
    assert database["status"]["account"] == "FREEHOLD.DEVSTACK"
    wait_until(lambda: ("Created", f'database "{name}" was created') in tenant.events("db"), DEADLINE, "its Event")


def test_changed_field_is_altered_and_removed_field_is_reset(tenant: Tenant, name: str) -> None:
    tenant.apply("Warehouse", "wh", spec={"name": name, "autoSuspend": 60, "comment": "old"})
    tenant.wait_ready("warehouse", "wh")
    tenant.apply("Warehouse", "wh", spec={"name": name, "comment": "new"})
    tenant.wait_ready("warehouse", "wh")
    (row,) = [each for each in tenant.emulator.sql("SHOW WAREHOUSES") if each["name"] == name]
    assert (row["comment"], str(row["auto_suspend"])) == ("new", "600")


def test_drift_is_corrected(tenant: Tenant, name: str) -> None:
    tenant.apply("Database", "db", spec={"name": name, "comment": "ours"})
    tenant.wait_ready("database", "db")
    tenant.emulator.sql(f"ALTER DATABASE \"{name}\" SET COMMENT = 'theirs'")
    wait_until(lambda: database_comment(tenant, name) == "ours", DEADLINE, "the comment to be corrected")
    wait_until(lambda: any(each[0] == "DriftCorrected" for each in tenant.events("db")), DEADLINE, "the Event")


def test_deletion_drops_only_owned_objects(tenant: Tenant, name: str) -> None:
    tenant.apply("Database", "db", spec={"name": name})
    tenant.apply("Schema", "s", spec={"name": "S", "databaseRef": {"name": "db"}})
    tenant.wait_ready("schema", "s")
    before = tenant.emulator.sequence
    tenant.delete("database", "db")
    tenant.wait_for_reason("database", "db", "DeleteBlocked")
    assert not tenant.emulator.statements(f'DROP .*"{name}"', since=before)
    tenant.delete("schema", "s")
    tenant.wait_deleted("schema", "s")
    tenant.wait_deleted("database", "db")
    drops = [each.text for each in tenant.emulator.statements(f'DROP .*"{name}"', since=before)]
    assert drops == [f'DROP SCHEMA "{name}"."S"', f'DROP DATABASE "{name}"']
    assert not tenant.emulator.exists("DATABASE", name)


def test_drop_with_lost_response_is_awaited_and_not_repeated(tenant: Tenant, name: str) -> None:
    tenant.apply("Warehouse", "wh", spec={"name": name})
    tenant.wait_ready("warehouse", "wh")
    tenant.emulator.fault(f'^DROP WAREHOUSE "{name}"', "drop-after")
    tenant.delete("warehouse", "wh")

    def is_waiting() -> bool:
        return "an earlier DROP of" in tenant.conditions("warehouse", "wh").get("Ready", {}).get("message", "")

    wait_until(is_waiting, DEADLINE, "the controller to wait for the DROP", tenant.describe)
    assert [each.outcome for each in tenant.emulator.statements(f'DROP WAREHOUSE "{name}"')] == ["ok"]


def test_provider_config_deletion_is_blocked_while_in_use(tenant: Tenant, name: str) -> None:
    tenant.apply("Warehouse", "wh", spec={"name": name})
    tenant.wait_ready("warehouse", "wh")
    tenant.delete("providerconfig", "default")
    (message,) = tenant.wait_for_reason("providerconfig", "default", "InUse", "InUse")
    assert message.startswith("Deletion is blocked by 1 resource")
    tenant.delete("warehouse", "wh")
    tenant.wait_deleted("warehouse", "wh")
    tenant.wait_deleted("providerconfig", "default")
    assert not tenant.emulator.exists("WAREHOUSE", name)


def test_namespace_deletion_drops_all_its_objects(tenant: Tenant, name: str) -> None:
    tenant.apply("Database", "db", spec={"name": name})
    tenant.apply("Schema", "s", spec={"name": "S", "databaseRef": {"name": "db"}})
    tenant.wait_ready("schema", "s")
    tenant.delete_namespace()
    tenant.wait_deleted("namespace", tenant.namespace)
    assert not tenant.emulator.exists("DATABASE", name)


def database_comment(tenant: Tenant, database: str) -> object:
    (row,) = [each for each in tenant.emulator.sql("SHOW DATABASES") if each["name"] == database]
    return row["comment"]
