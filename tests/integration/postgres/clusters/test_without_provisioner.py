"""Tests with the CRDs of CloudNativePG or its Barman plugin missing."""

from __future__ import annotations

from freehold.postgres.common import CLUSTERS
from freehold.postgres.objects import CNPG_CLUSTERS, OBJECT_STORES, SCHEDULED_BACKUPS
from freehold_devstack import cnpg
from tests.integration.postgres.clusters.team import Team
from tests.unit.postgres.specs import STORE


def test_cloudnativepg_can_be_removed_and_reinstalled(team: Team) -> None:
    kubectl, definition = team.control_plane.kubectl, CNPG_CLUSTERS.crd_name
    team.provide()
    kubectl("delete", "crd", definition)
    team.declare("orders")
    assert "install CloudNativePG" in team.says("orders", "Converged", "ProvisionerNotInstalled")
    file = cnpg.MODULE.source() / f"config/crd/bases/{CNPG_CLUSTERS.group}_{CNPG_CLUSTERS.plural}.yaml"
    kubectl("apply", "--server-side", "--validate=false", "--filename", str(file))
    team.control_plane.await_definitions()
    team.there(CNPG_CLUSTERS, "orders")
    # The watch has resumed too.
    team.patch(CNPG_CLUSTERS, "orders", {"spec": {"instances": 3}})
    team.there(CNPG_CLUSTERS, "orders", lambda each: each.spec["instances"] == 1)
    team.delete(CLUSTERS, "orders")
    team.gone(CLUSTERS, "orders")


def test_object_storage_waits_for_barman_plugin(team: Team) -> None:
    team.control_plane.kubectl("delete", "crd", OBJECT_STORES.crd_name, "--ignore-not-found")
    team.provide(backup={"barmanObjectStore": STORE})
    team.declare("orders", backup={"enabled": True, "schedule": "0 2 * * *"})
    assert "install the Barman Cloud plugin" in team.says("orders", "ObjectStoreReady", "ObjectStoreNotInstalled")
    assert team.there(SCHEDULED_BACKUPS, "orders-backup-objectstore").spec["method"] == "plugin"
    team.install_object_stores()
    store = team.there(OBJECT_STORES, "orders-object-store")
    folder = f"{STORE['destinationPath']}/{team.namespace}"
    assert store.spec["configuration"]["destinationPath"] == folder
    team.says("orders", "ObjectStoreReady", "ObjectStoreConfigured")
    team.patch(OBJECT_STORES, "orders-object-store", {"spec": {"configuration": {"destinationPath": "s3://elsewhere"}}})
    team.there(
        OBJECT_STORES, "orders-object-store", lambda each: each.spec["configuration"]["destinationPath"] == folder
    )
