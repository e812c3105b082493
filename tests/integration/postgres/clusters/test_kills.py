"""Tests of a controller that is killed, restarted with other options, or disconnected from the API server."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from itertools import count

from freehold.claims import CLAIM
from freehold.kube.objects import CONFIG_MAPS, EVENTS, LEASES, SECRETS, Key, Object
from freehold.placement import SHARD_COUNT, ShardAssignment
from freehold.postgres import cluster
from freehold.postgres.common import CLUSTER_CLASSES, CLUSTERS
from freehold.postgres.objects import CNPG_CLUSTERS
from freehold_controllers.runtime.dispatch import default_shard
from freehold_devstack.processes import until
from tests.harness.chart import NAMESPACE
from tests.harness.controllers import Controller
from tests.integration.postgres.clusters.team import DEADLINE, Team


def test_restarted_controller_finishes_cluster_and_records_ownership(team: Team, controller: Controller) -> None:
    team.provide()
    team.declare("orders", clusterDeletionPolicy="Delete")
    secret = team.there(SECRETS, "orders-secret")
    controller.kill()
    controller.start()
    live = team.there(CNPG_CLUSTERS, "orders")
    team.there(CONFIG_MAPS, "orders-configmap")
    assert team.there(SECRETS, "orders-secret").raw["data"] == secret.raw["data"]
    claim = cluster.cluster_identity(team.namespace, "orders").hash
    proven = team.there(CLAIM.path, claim, lambda each: each.spec.get("evidence"))
    assert proven.spec["evidence"]["uid"] == live.uid
    team.delete(CLUSTERS, "orders")
    controller.kill()
    controller.start()
    team.gone(CLUSTERS, "orders")
    team.gone(CNPG_CLUSTERS, "orders")
    team.gone(CLAIM.path, claim)


def test_controller_sees_changes_after_api_server_restart(team: Team) -> None:
    team.provide()
    team.declare("orders")
    team.there(CNPG_CLUSTERS, "orders")
    team.control_plane.stop_apiserver()
    team.control_plane.start_apiserver()
    # Read first: a read on a stale connection is retried, but a write is not.
    team.there(CLUSTERS, "orders")
    # The second change follows any reconcile triggered by the reconnect, so it proves that the watch works.
    for instances in (2, 3):
        team.declare("orders", instances=instances)
        team.there(CNPG_CLUSTERS, "orders", partial(_has_instances, instances))


def _has_instances(count: int, found: Object) -> bool:
    return bool(found.spec["instances"] == count)


def test_two_replicas_split_clusters_and_survivor_takes_over(team: Team, controller: Controller) -> None:
    def seconds_share() -> set[int]:
        seats = ShardAssignment.from_lease(replace(team, namespace=NAMESPACE).there(LEASES, "freehold-postgres")).owners
        return {partition for partition, seat in seats.items() if seat.replica.startswith("second_")}

    def creators(name: str) -> list[str]:
        events = (each.raw for each in team.all(EVENTS) if each.raw["reason"] == "ClusterCreationStarted")
        return [each["reportingInstance"] for each in events if each["regarding"]["name"] == name]

    def made(name: str) -> tuple[str, object]:
        return team.there(CNPG_CLUSTERS, name).uid, team.there(SECRETS, f"{name}-secret").raw["data"]

    second = controller.again("--identity=second")
    second.start()
    try:
        until(lambda: len(seconds_share()) == SHARD_COUNT // 2, DEADLINE, "the second member to have its half")
        share, names = seconds_share(), (f"orders{number}" for number in count())
        moves = next(name for name in names if default_shard(Key(CLUSTERS.kind, team.namespace, name)) in share)
        stays = next(name for name in names if default_shard(Key(CLUSTERS.kind, team.namespace, name)) not in share)
        team.provide()
        for name in (moves, stays):
            team.declare(name)
        until(lambda: bool(creators(moves) and creators(stays)), DEADLINE, "both clusters to be made")
        before = made(moves), made(stays)
    finally:
        second.kill()
    for name in (moves, stays):
        team.declare(name, instances=2)
        team.there(CNPG_CLUSTERS, name, lambda each: each.spec["instances"] == 2)
    assert (made(moves), made(stays)) == before
    assert creators(moves) == ["second"]
    (first,) = creators(stays)
    assert first != "second"


def test_namespaced_controller_ignores_other_namespaces(team: Team, controller: Controller) -> None:
    others, narrow = replace(team, namespace="default"), controller.again(f"--watch-namespaces={team.namespace}")
    controller.stop()
    narrow.start()
    try:
        others.declare("orders")
        team.provide()
        team.declare("orders")
        team.says("orders", "ConfigMapsReady", "ConfigMapReconciled")
        team.there(CLUSTER_CLASSES, team.namespace, lambda each: each.status.get("clusters") == 1)
        assert "conditions" not in others.there(CLUSTERS, "orders").status
    finally:
        narrow.stop()
        controller.start()
