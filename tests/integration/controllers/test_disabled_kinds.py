"""Tests that a disabled kind causes no API requests and that its objects are not lost."""

from __future__ import annotations

from freehold_devstack.processes import until
from tests.harness.controllers import Controller
from tests.integration.controllers.tenant import DEADLINE, Tenant


def test_disabled_kind_is_not_watched_and_its_objects_block_database_drop(
    tenant: Tenant, name: str, controllers: dict[str, Controller]
) -> None:
    tenant.apply("Database", "db", spec={"name": name})
    tenant.apply("Schema", "s", spec={"name": "S", "databaseRef": {"name": "db"}})
    tenant.ready("schema", "s")
    controllers["account"].stop()
    narrowed = controllers["account"].again("--disabled-kinds=Schema", f"--watch-namespaces={tenant.namespace}")
    try:
        narrowed.start()
        tenant.delete("database", "db")
        until(lambda: "its kind is disabled" in str(tenant.get("database", "db")), DEADLINE, "a stop", tenant.describe)
        tenant.delete("schema", "s")
        until(lambda: tenant.get("database", "db") is None, DEADLINE, "the database to go", tenant.describe)
        asked = narrowed.metrics()
        assert 'resource="tables"' in asked
        assert 'resource="schemas"' not in asked
    finally:
        narrowed.stop()
        controllers["account"].start()
