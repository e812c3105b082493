"""Tests that a disabled kind causes no API requests and that its objects are not lost."""

from __future__ import annotations

from freehold_devstack.base.processes import wait_until
from tests.harness.processes.controllers import ControllerProcess
from tests.harness.tenants.tenant import DEADLINE, Tenant


def test_disabled_kind_is_not_watched_and_its_objects_block_database_drop(
    tenant: Tenant, name: str, controllers: dict[str, ControllerProcess]
) -> None:
    tenant.apply("Database", "db", spec={"name": name})
    tenant.apply("Schema", "s", spec={"name": "S", "databaseRef": {"name": "db"}})
    tenant.wait_ready("schema", "s")
    controllers["account"].stop()
    narrowed = controllers["account"].new_replica("--disabled-kinds=Schema", f"--watch-namespaces={tenant.namespace}")
    try:
        narrowed.start()
        tenant.delete("database", "db")
        wait_until(
            lambda: "its kind is disabled" in str(tenant.get("database", "db")),
            DEADLINE,
            "the reconcile to be blocked",
            tenant.describe,
        )
        tenant.delete("schema", "s")
        wait_until(
            lambda: tenant.get("database", "db") is None, DEADLINE, "the database to be deleted", tenant.describe
        )
        metrics = narrowed.metrics()
        assert 'resource="tables"' in metrics
        assert 'resource="schemas"' not in metrics
    finally:
        narrowed.stop()
        controllers["account"].start()
