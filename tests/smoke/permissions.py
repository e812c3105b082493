"""Checks that the admission policies still restrict the service account with `controllers.combined`."""

from __future__ import annotations

from freehold.api.annotations import IN_USE
from tests.harness.processes.apiserver import denial_message
from tests.harness.processes.chart import NAMESPACE
from tests.harness.processes.helm_release import service_account
from tests.harness.tenants.tenant import Tenant


def check_limits_of_combined_controllers(tenant: Tenant) -> None:
    """Send dry runs that RBAC allows. The tenant must have bound `freehold-secrets`, but not `freehold-exports`."""
    api = tenant.control_plane.api.impersonating(service_account("account"))
    tenant.apply_secret("foreign", "value")

    def try_patch(**change: object) -> str:
        path = f"/api/v1/namespaces/{tenant.namespace}/secrets/foreign"
        return denial_message(lambda: api.request("PATCH", path, change, "application/merge-patch+json", dryRun="All"))

    assert not try_patch(metadata={"finalizers": [IN_USE]})
    assert "only Freehold's finalizers" in try_patch(metadata={"finalizers": [IN_USE]}, data=None)
    assert "the keys of FieldExports" in try_patch(data=None)

    metadata = {"name": "freehold-postgres", "namespace": NAMESPACE}
    lease = {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": metadata}
    assert "Leases of another controller" in denial_message(lambda: api.create(lease, dryRun="All"))
