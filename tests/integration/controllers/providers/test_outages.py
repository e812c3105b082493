"""Tests that unresponsive accounts do not delay other accounts and that they open the circuit breaker."""

from __future__ import annotations

from itertools import count

from prometheus_client.parser import text_string_to_metric_families

from freehold_devstack.base.processes import wait_until
from tests.harness.processes.controllers import ControllerProcess
from tests.harness.tenants.seed import OUTAGE_ACCOUNT, PASSWORD
from tests.harness.tenants.tenant import DEADLINE, Tenant

SECRET = {"name": "default", "key": "password"}
OBSERVE_ONLY = {"managementPolicies": {"observeOnly": True}}


def queue_depth(controller: ControllerProcess) -> float:
    """Return the number of keys waiting for a worker."""
    families = text_string_to_metric_families(controller.metrics())
    return sum(sample.value for each in families if each.name == "freehold_workqueue_depth" for sample in each.samples)


def test_nineteen_hanging_providers_do_not_block_others(
    tenant: Tenant, controllers: dict[str, ControllerProcess], name: str
) -> None:
    hanging = [f"silent{number}" for number in range(19)]
    for each in hanging:
        tenant.apply_provider("SAM", each, account=f"FREEHOLD-{OUTAGE_ACCOUNT}", credentials={"secretRef": SECRET})
    tenant.wait_ready("providerconfig", *hanging)
    specs = {
        f"{each}-{number}": {"name": f"{name}{number}", "providerRef": {"name": each}, **OBSERVE_ONLY}
        for each in hanging
        for number in range(10)
    }
    # An edited resource holds its worker while it hangs. A new one may release it, and then the queue stays empty.
    for resource, spec in specs.items():
        tenant.apply("Warehouse", resource, spec={**spec, "paused": True})
    tenant.wait_for_reason("warehouse", specs, "ReconcilePaused")
    tenant.emulator.control.freeze(OUTAGE_ACCOUNT)
    for resource, spec in specs.items():
        tenant.apply("Warehouse", resource, spec=spec)
    wait_until(lambda: queue_depth(controllers["account"]) > 0, DEADLINE, "the hanging providers to use all workers")
    for number in range(5):
        tenant.apply("Warehouse", f"well{number}", spec={"name": f"{name}{number}"})
        tenant.wait_ready("warehouse", f"well{number}")
    assert queue_depth(controllers["account"]) > 0


def test_unreachable_account_opens_circuit_until_provider_changes(empty_tenant: Tenant) -> None:
    empty_tenant.emulator.fault("^LOGIN SUE$", "http", times=None)
    account = f"FREEHOLD-{OUTAGE_ACCOUNT}"
    empty_tenant.setup_provider("SUE", PASSWORD, account=account)
    empty_tenant.wait_for_reason("providerconfig", "default", "PingFailed")

    tries = count()

    def is_open() -> bool:
        """Request a reconcile, which bypasses the backoff, and return whether the circuit is open."""
        empty_tenant.annotate("providerconfig", "default", reconcile_now=str(next(tries)))
        return "CircuitOpen" in empty_tenant.conditions("providerconfig", "default")

    wait_until(is_open, DEADLINE, "the circuit breaker to open", empty_tenant.describe)
    conditions = empty_tenant.conditions("providerconfig", "default")
    assert "after repeated failures: cannot connect to" in conditions["CircuitOpen"]["message"]
    assert conditions["Ready"]["reason"] == "PingFailed"

    empty_tenant.emulator.clear_faults()
    before = empty_tenant.emulator.logins("SUE")
    assert is_open()
    assert is_open()
    assert empty_tenant.emulator.logins("SUE") == before
    empty_tenant.apply_provider("SUE", account=account, loginTimeoutSeconds=30)
    empty_tenant.wait_ready("providerconfig", "default")
    assert "CircuitOpen" not in empty_tenant.conditions("providerconfig", "default")
