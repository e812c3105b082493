"""Tests of a controller that is killed, restarted with other options, or disconnected from the API server."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from itertools import count

from freehold.claims.model import CLAIM
from freehold.kube.objects import CONFIG_MAPS, EVENTS, LEASES, SECRETS, Key, Object
from freehold.kube.sharding import SHARD_COUNT, ShardAssignment
from freehold.postgres.api import cluster
from freehold.postgres.api.children import CNPG_CLUSTERS
from freehold.postgres.api.common import CLUSTER_CLASSES, CLUSTERS
from freehold_controllers.runtime.worker import default_shard
from freehold_devstack.base.processes import wait_until
from tests.harness.processes.chart import NAMESPACE
from tests.harness.processes.controllers import ControllerProcess
from tests.integration.postgres.clusters.tenant import DEADLINE, ClusterTenant


def test_restarted_controller_finishes_cluster_and_records_ownership(
    tenant: ClusterTenant, controller: ControllerProcess
) -> None:
    tenant.apply_class()
    tenant.apply_cluster("orders", clusterDeletionPolicy="Delete")
    secret = tenant.wait_for(SECRETS, "orders-secret")
    controller.kill()
    controller.start()
    live = tenant.wait_for(CNPG_CLUSTERS, "orders")
    tenant.wait_for(CONFIG_MAPS, "orders-configmap")
    assert tenant.wait_for(SECRETS, "orders-secret").raw["data"] == secret.raw["data"]
    claim = cluster.cluster_identity(tenant.namespace, "orders").hash
    owned_claim = tenant.wait_for(CLAIM.path, claim, lambda each: each.spec.get("postgres"))
    assert owned_claim.spec["postgres"]["proof"]["uid"] == live.uid
    tenant.delete(CLUSTERS, "orders")
    controller.kill()
    controller.start()
    tenant.wait_deleted(CLUSTERS, "orders")
    tenant.wait_deleted(CNPG_CLUSTERS, "orders")
    tenant.wait_deleted(CLAIM.path, claim)


def test_controller_sees_changes_after_api_server_restart(tenant: ClusterTenant) -> None:
    tenant.apply_class()
    tenant.apply_cluster("orders")
    tenant.wait_for(CNPG_CLUSTERS, "orders")
    tenant.control_plane.stop_apiserver()
    tenant.control_plane.start_apiserver()
    # Read first: a read on a stale connection is retried, but a write is not.
    tenant.wait_for(CLUSTERS, "orders")
    # The second change follows any reconcile triggered by the reconnect, so it proves that the watch works.
    for instances in (2, 3):
        tenant.apply_cluster("orders", instances=instances)
        tenant.wait_for(CNPG_CLUSTERS, "orders", partial(_has_instances, instances))


def _has_instances(count: int, resource: Object) -> bool:
    return bool(resource.spec["instances"] == count)


def test_two_replicas_split_clusters_and_survivor_takes_over(
    tenant: ClusterTenant, controller: ControllerProcess
) -> None:
    def second_replica_shards() -> set[int]:
        owners = ShardAssignment.from_lease(
            replace(tenant, namespace=NAMESPACE).wait_for(LEASES, "freehold-postgres")
        ).owners
        return {shard for shard, owner in owners.items() if owner.replica.startswith("second_")}

    def creators(name: str) -> list[str]:
        events = (each.raw for each in tenant.list_all(EVENTS) if each.raw["reason"] == "ClusterCreationStarted")
        return [each["reportingInstance"] for each in events if each["regarding"]["name"] == name]

    def fingerprint(name: str) -> tuple[str, object]:
        return tenant.wait_for(CNPG_CLUSTERS, name).uid, tenant.wait_for(SECRETS, f"{name}-secret").raw["data"]

    second = controller.new_replica("--identity=second")
    second.start()
    try:
        wait_until(
            lambda: len(second_replica_shards()) == SHARD_COUNT // 2,
            DEADLINE,
            "the second replica to hold half of the shards",
        )
        shards, names = second_replica_shards(), (f"orders{number}" for number in count())
        moves = next(name for name in names if default_shard(Key(CLUSTERS.kind, tenant.namespace, name)) in shards)
        stays = next(name for name in names if default_shard(Key(CLUSTERS.kind, tenant.namespace, name)) not in shards)
        tenant.apply_class()
        for name in (moves, stays):
            tenant.apply_cluster(name)
        wait_until(lambda: bool(creators(moves) and creators(stays)), DEADLINE, "both clusters to be created")
        before = fingerprint(moves), fingerprint(stays)
    finally:
        second.kill()
    for name in (moves, stays):
        tenant.apply_cluster(name, instances=2)
        tenant.wait_for(CNPG_CLUSTERS, name, lambda each: each.spec["instances"] == 2)
    assert (fingerprint(moves), fingerprint(stays)) == before
    assert creators(moves) == ["second"]
    (first,) = creators(stays)
    assert first != "second"


def test_namespaced_controller_ignores_other_namespaces(tenant: ClusterTenant, controller: ControllerProcess) -> None:
    others, narrow = (
        replace(tenant, namespace="default"),
        controller.new_replica(f"--watch-namespaces={tenant.namespace}"),
    )
    controller.stop()
    narrow.start()
    try:
        others.apply_cluster("orders")
        tenant.apply_class()
        tenant.apply_cluster("orders")
        tenant.wait_for_reason("orders", "ConfigMapsReady", "ConfigMapReconciled")
        tenant.wait_for(CLUSTER_CLASSES, tenant.namespace, lambda each: each.status.get("clusters") == 1)
        assert "conditions" not in others.wait_for(CLUSTERS, "orders").status
    finally:
        narrow.stop()
        controller.start()
