"""Tests with the CRDs of CloudNativePG or its Barman plugin missing."""

from __future__ import annotations

from freehold.postgres.api.children import CNPG_CLUSTERS, OBJECT_STORES, SCHEDULED_BACKUPS
from freehold.postgres.api.common import CLUSTERS
from freehold_devstack.cluster import cnpg
from tests.harness.postgres_specs import STORE
from tests.integration.postgres.clusters.tenant import ClusterTenant


def test_cloudnativepg_can_be_removed_and_reinstalled(tenant: ClusterTenant) -> None:
    kubectl, definition = tenant.control_plane.kubectl, CNPG_CLUSTERS.crd_name
    tenant.apply_class()
    kubectl("delete", "crd", definition)
    tenant.apply_cluster("orders")
    assert "install CloudNativePG" in tenant.wait_for_reason("orders", "Converged", "ProvisionerNotInstalled")
    file = cnpg.MODULE.source() / f"config/crd/bases/{CNPG_CLUSTERS.group}_{CNPG_CLUSTERS.plural}.yaml"
    kubectl("apply", "--server-side", "--validate=false", "--filename", str(file))
    tenant.control_plane.wait_for_crds()
    tenant.wait_for(CNPG_CLUSTERS, "orders")
    # The watch has resumed too.
    tenant.patch(CNPG_CLUSTERS, "orders", {"spec": {"instances": 3}})
    tenant.wait_for(CNPG_CLUSTERS, "orders", lambda each: each.spec["instances"] == 1)
    tenant.delete(CLUSTERS, "orders")
    tenant.wait_deleted(CLUSTERS, "orders")


def test_object_storage_waits_for_barman_plugin(tenant: ClusterTenant) -> None:
    tenant.control_plane.kubectl("delete", "crd", OBJECT_STORES.crd_name, "--ignore-not-found")
    tenant.apply_class(backup={"barmanObjectStore": STORE})
    tenant.apply_cluster("orders", backup={"enabled": True, "schedule": "0 2 * * *"})
    assert "install the Barman Cloud plugin" in tenant.wait_for_reason(
        "orders", "ObjectStoreReady", "ObjectStoreNotInstalled"
    )
    assert tenant.wait_for(SCHEDULED_BACKUPS, "orders-backup-objectstore").spec["method"] == "plugin"
    tenant.install_object_stores()
    store = tenant.wait_for(OBJECT_STORES, "orders-object-store")
    folder = f"{STORE['destinationPath']}/{tenant.namespace}"
    assert store.spec["configuration"]["destinationPath"] == folder
    tenant.wait_for_reason("orders", "ObjectStoreReady", "ObjectStoreConfigured")
    tenant.patch(
        OBJECT_STORES, "orders-object-store", {"spec": {"configuration": {"destinationPath": "s3://elsewhere"}}}
    )
    tenant.wait_for(
        OBJECT_STORES, "orders-object-store", lambda each: each.spec["configuration"]["destinationPath"] == folder
    )
