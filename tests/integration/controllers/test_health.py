"""Tests of how kstatus and Argo CD assess real statuses over a resource's whole lifecycle."""

from __future__ import annotations

from typing import Any

from tests.harness.health import argo, kstatus
from tests.integration.controllers.tenant import API, Tenant


def judged(resource: dict[str, Any], expected: str, health: str) -> None:
    assert kstatus(resource) == expected
    assert argo(resource)[0] == health


def patch(tenant: Tenant, **spec: Any) -> dict[str, Any]:
    """Patch the spec and return the API server's response, which no controller has reconciled yet."""
    return tenant.patch("database", "db", spec=spec)


def now(tenant: Tenant) -> dict[str, Any]:
    return tenant.get("database", "db") or {}


def test_each_lifecycle_state_has_expected_health(tenant: Tenant, name: str) -> None:
    tenant.ready("providerconfig", "default")
    tenant.endpoint.sql(f'CREATE DATABASE "{name}"', role="FREEHOLD")
    metadata = {"name": "db", "namespace": tenant.namespace}
    manifest = {"apiVersion": API, "kind": "Database", "metadata": metadata, "spec": {"name": name}}
    judged(tenant.control_plane.api.create(manifest), "InProgress", "Progressing")
    tenant.reaches("database", "db", "ResourceAlreadyExists", "Stalled")
    judged(now(tenant), "Failed", "Degraded")
    adopt = {"managementPolicies": {"adoptionPolicy": "adopt"}, "deletionPolicy": "Delete"}
    judged(patch(tenant, **adopt), "InProgress", "Progressing")
    tenant.ready("database", "db")
    assert "Stalled" not in tenant.conditions("database", "db")
    judged(now(tenant), "Current", "Healthy")
    judged(patch(tenant, paused=True), "InProgress", "Suspended")
    tenant.reaches("database", "db", "ReconcilePaused", "Synced")
    judged(now(tenant), "Current", "Suspended")
    tenant.delete("database", "db")
    tenant.reaches("database", "db", "DeleteBlocked", "DeleteBlocked")
    judged(now(tenant), "Terminating", "Progressing")
    patch(tenant, paused=False)
    tenant.gone("database", "db")
