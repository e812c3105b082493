"""Tests of terminal Snowflake errors."""

from __future__ import annotations

from freehold_devstack.base.processes import wait_until
from tests.harness.tenants.tenant import DEADLINE, Tenant


def test_terminal_error_is_not_retried_until_provider_changes(tenant: Tenant, name: str) -> None:
    created, observed = f'^CREATE WAREHOUSE "{name}"', f"^SHOW WAREHOUSES LIKE '{name}BESIDE'"
    tenant.wait_ready("providerconfig", "default")
    error = {"number": 1008, "sqlstate": "22023", "message": "invalid value [x] for parameter 'Y'", "times": None}
    tenant.emulator.fault(created, "error", **error)
    tenant.apply("Warehouse", "wh", spec={"name": name})
    (message,) = tenant.wait_for_reason("warehouse", "wh", "TerminalError")
    assert "001008 (22023): invalid value [x] for parameter 'Y'. If Snowflake documents the value" in message
    tenant.apply("Warehouse", "beside", spec={"name": f"{name}BESIDE"})
    tenant.wait_ready("warehouse", "beside")
    sent, resyncs = len(tenant.emulator.statements(created)), len(tenant.emulator.statements(observed))
    wait_until(
        lambda: len(tenant.emulator.statements(observed)) > resyncs + 2, DEADLINE, "resyncs of the healthy resource"
    )
    assert len(tenant.emulator.statements(created)) == sent
    tenant.emulator.clear_faults()
    tenant.apply_provider("ANNA", allowedNamespaces=[tenant.namespace])
    tenant.wait_ready("warehouse", "wh")
