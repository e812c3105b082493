"""Tests that ReadOnly mode writes only statuses and plans the statements that ReadWrite mode later sends."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from prometheus_client.parser import text_string_to_metric_families

from freehold_devstack.base.processes import wait_until
from tests.harness.claim_records import record_of
from tests.harness.processes.controllers import ControllerProcess
from tests.harness.tenants.tenant import DEADLINE, Tenant

WRITES = "^(CREATE|ALTER|DROP|GRANT|REVOKE) "


@contextmanager
def read_only_controller(controller: ControllerProcess, tenant: Tenant) -> Iterator[ControllerProcess]:
    """Temporarily replace a controller with one in ReadOnly mode.

    It watches a single tenant, so that its metrics exclude resources left by other tests.
    """
    controller.stop()
    read_only = controller.new_replica("--mode=ReadOnly", f"--watch-namespaces={tenant.namespace}")
    read_only.start()
    try:
        yield read_only
    finally:
        read_only.stop()
        controller.start()


def plan(tenant: Tenant, name: str) -> list[str]:
    status = (tenant.get("warehouse", name) or {}).get("status", {})
    return list(status.get("plan", ()))


def planned_counts(controller: ControllerProcess) -> dict[str, float]:
    """Return the planned Warehouse statements by verb, from the metrics."""
    families = text_string_to_metric_families(controller.metrics())
    (family,) = [each for each in families if each.name == "freehold_planned_statements"]
    return {each.labels["verb"]: each.value for each in family.samples if each.labels["kind"] == "Warehouse"}


def test_read_only_plan_matches_later_statements(
    tenant: Tenant, name: str, controllers: dict[str, ControllerProcess]
) -> None:
    for resource in ("drifted", "going"):
        tenant.apply("Warehouse", resource, spec={"name": f"{name}_{resource}", "comment": "ours"})
    tenant.wait_ready("warehouse", "drifted", "going")
    since = tenant.emulator.sequence
    expected = {
        "drifted": f"ALTER WAREHOUSE \"{name}_drifted\" SET COMMENT = 'ours'",
        "going": f'DROP WAREHOUSE "{name}_going"',
        "new": f"CREATE WAREHOUSE \"{name}_new\" COMMENT = 'ours'",
    }

    def sent() -> list[str]:
        entries = tenant.emulator.statements(WRITES, since=since)
        return sorted(each.text for each in entries if each.role == "FREEHOLD" and f'"{name}_' in each.text)

    with read_only_controller(controllers["account"], tenant) as read_only:
        tenant.emulator.sql(f"ALTER WAREHOUSE \"{name}_drifted\" SET COMMENT = 'theirs'")
        tenant.delete("warehouse", "going")
        tenant.apply("Warehouse", "new", spec={"name": f"{name}_new", "comment": "ours"})
        for resource, statement in expected.items():
            wait_until(lambda r=resource, s=statement: plan(tenant, r) == [s], DEADLINE, statement, tenant.describe)  # type: ignore[misc]
        tenant.wait_for_reason("warehouse", ("drifted", "new"), "ReadOnly", "Synced")
        wait_until(lambda: planned_counts(read_only) == {"ALTER": 1, "CREATE": 1, "DROP": 1}, DEADLINE, "the metric")
        new = tenant.get("warehouse", "new")
        assert new is not None
        assert "finalizers" not in new["metadata"]
        assert not tenant.claims(f"{name}_new")
        assert "intent" not in record_of(tenant.claims(f"{name}_going")[0])
        assert not sent()
    tenant.wait_ready("warehouse", "drifted", "new")
    tenant.wait_deleted("warehouse", "going")
    assert sent() == sorted(expected.values())
