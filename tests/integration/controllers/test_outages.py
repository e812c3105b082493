"""Tests that unresponsive accounts do not delay other accounts and that they open the circuit breaker."""

from __future__ import annotations

from itertools import count

from prometheus_client.parser import text_string_to_metric_families

from freehold_devstack.processes import until
from tests.harness.controllers import Controller
from tests.integration.controllers.conftest import PASSWORD, SILENT
from tests.integration.controllers.tenant import DEADLINE, Tenant

SECRET = {"name": "default", "key": "password"}
WATCH = {"managementPolicies": {"observeOnly": True}}


def waiting(controller: Controller) -> float:
    """Return the number of keys waiting for a worker."""
    families = text_string_to_metric_families(controller.metrics())
    return sum(sample.value for each in families if each.name == "freehold_queue_ready" for sample in each.samples)


def test_nineteen_hanging_providers_do_not_block_others(
    tenant: Tenant, controllers: dict[str, Controller], name: str
) -> None:
    hanging = [f"silent{number}" for number in range(19)]
    for each in hanging:
        tenant.provider("SAM", each, account=f"FREEHOLD-{SILENT}", credentials={"secretRef": SECRET})
    tenant.ready("providerconfig", *hanging)
    tenant.endpoint.control.freeze(SILENT)
    for each in hanging:
        for number in range(10):
            spec = {"name": f"{name}{number}", "providerRef": {"name": each}, **WATCH}
            tenant.apply("Warehouse", f"{each}-{number}", spec=spec)
    until(lambda: waiting(controllers["account"]) > 0, DEADLINE, "what hangs to have all the workers that it may")
    for number in range(5):
        tenant.apply("Warehouse", f"well{number}", spec={"name": f"{name}{number}"})
        tenant.ready("warehouse", f"well{number}")


def test_unreachable_account_opens_circuit_until_provider_changes(newcomer: Tenant) -> None:
    newcomer.endpoint.fault("^LOGIN SUE$", "http", times=None)
    silent = f"FREEHOLD-{SILENT}"
    newcomer.provide("SUE", PASSWORD, account=silent)
    newcomer.reaches("providerconfig", "default", "PingFailed")

    tries = count()

    def is_open() -> bool:
        """Request a reconcile, which bypasses the backoff, and return whether the circuit is open."""
        newcomer.annotate("providerconfig", "default", reconcile_now=str(next(tries)))
        return "CircuitOpen" in newcomer.conditions("providerconfig", "default")

    until(is_open, DEADLINE, "the circuit to be open", newcomer.describe)
    told = newcomer.conditions("providerconfig", "default")
    assert "the latest attempts failed: no log-in to" in told["CircuitOpen"]["message"]
    assert told["Ready"]["reason"] == "PingFailed"

    newcomer.endpoint.clear_faults()
    before = newcomer.endpoint.logins("SUE")
    assert is_open()
    assert is_open()
    assert newcomer.endpoint.logins("SUE") == before
    newcomer.provider("SUE", account=silent, loginTimeoutSeconds=30)
    newcomer.ready("providerconfig", "default")
    assert "CircuitOpen" not in newcomer.conditions("providerconfig", "default")
