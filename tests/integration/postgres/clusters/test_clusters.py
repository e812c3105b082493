"""Tests of the mapping between PostgresClusters and CloudNativePG Clusters.

The PostgreSQL scenario unit tests cover cases that need running servers or do not need a real API server.
"""

from __future__ import annotations

from typing import Any

from freehold.kinds.resource import ResourceType
from freehold.kube.objects import CONFIG_MAPS, SECRETS, Object
from freehold.postgres import actions
from freehold.postgres.common import CLUSTER_CLASSES, CLUSTERS
from freehold.postgres.objects import CNPG_CLUSTERS, POOLERS
from freehold.postgres.phases import HEALTHY_PHASE
from freehold_devstack import cnpg
from tests.integration.postgres.clusters.team import Team, condition

JOBS = ResourceType("batch", "v1", "jobs", "Job")
SERVICES = ResourceType("", "v1", "services", "Service")


def _parameters(live: Object) -> dict[str, str]:
    found: dict[str, str] = (live.spec.get("postgresql") or {}).get("parameters") or {}
    return found


def _owners(live: Object) -> list[str]:
    return [each["uid"] for each in live.metadata.get("ownerReferences") or () if each["kind"] != "Claim"]


def _free(live: Object) -> bool:
    return not live.metadata.get("ownerReferences")


def test_cloudnativepg_provisions_cluster_and_connection_details_are_published(team: Team) -> None:
    team.provide({"postgresqlConfig": {"max_connections": "200"}})
    team.declare("orders", instances=2)
    live = team.there(CNPG_CLUSTERS, "orders", lambda each: "max_connections" in _parameters(each))
    assert live.spec["instances"] == 2
    assert _parameters(live)["max_connections"] == "200"
    assert live.spec["bootstrap"]["initdb"]["database"] == "postgres"
    assert _owners(live) == [team.there(CLUSTERS, "orders").uid]
    assert team.there(SECRETS, "orders-secret").labels["cnpg.io/reload"] == "true"
    team.there(JOBS, "orders-1-initdb")
    told = team.there(CLUSTERS, "orders", lambda each: each.status.get("phase") == "Provisioning")
    assert told.status["provisionerRef"]["uid"] == live.uid
    assert condition(told, "Available")["status"] == "False"
    data = team.there(CONFIG_MAPS, "orders-configmap", lambda each: each.raw["data"]["SERVER_CA_SECRET_REF"]).raw[
        "data"
    ]
    secret, key = data["SERVER_CA_SECRET_REF"].split("/")
    assert key in team.there(SECRETS, secret).raw["data"]
    primary = team.there(SERVICES, data["CLUSTER_RW_ENDPOINT"].partition(".")[0])
    assert primary.spec["selector"]["cnpg.io/instanceRole"] == "primary"


def test_drift_and_deletions_are_corrected_and_unmanaged_fields_are_kept(team: Team) -> None:
    team.provide()
    team.declare("orders")
    team.says("orders", "ConfigMapsReady", "ConfigMapReconciled")
    before = team.there(CONFIG_MAPS, "orders-configmap")
    team.patch(CNPG_CLUSTERS, "orders", {"spec": {"instances": 3, "logLevel": "debug"}})
    team.patch(CONFIG_MAPS, "orders-configmap", {"data": {"SUPER_USER_NAME": "mallory"}})
    healed = team.there(CNPG_CLUSTERS, "orders", lambda each: each.spec["instances"] == 1)
    assert healed.spec["logLevel"] == "debug"
    team.there(CONFIG_MAPS, "orders-configmap", lambda each: each.raw["data"]["SUPER_USER_NAME"] == "postgres")
    team.delete(CONFIG_MAPS, "orders-configmap")
    assert (
        team.there(CONFIG_MAPS, "orders-configmap", lambda each: each.uid != before.uid).raw["data"]
        == before.raw["data"]
    )


def test_externally_set_parameter_is_reported_and_not_overwritten(team: Team) -> None:
    team.provide()
    team.declare("orders", postgresqlConfig={"work_mem": "8MB"})
    team.there(CNPG_CLUSTERS, "orders", lambda each: "work_mem" in _parameters(each))
    theirs = {"spec": {"postgresql": {"parameters": {"work_mem": "64MB", "maintenance_work_mem": "1GB"}}}}
    team.patch(CNPG_CLUSTERS, "orders", theirs)
    message = team.says("orders", "ParametersApplied", "ParametersContested")
    assert "work_mem was set to '64MB' by alice" in message
    team.declare("orders", postgresqlConfig={"work_mem": "8MB", "wal_keep_size": "1GB"})
    live = team.there(CNPG_CLUSTERS, "orders", lambda each: _parameters(each)["wal_keep_size"] == "1GB")
    assert _parameters(live).items() >= {("work_mem", "64MB"), ("maintenance_work_mem", "1GB")}
    team.declare("orders")
    team.says("orders", "ParametersApplied", "ParametersApplied")
    assert _parameters(team.there(CNPG_CLUSTERS, "orders")).items() >= {
        ("work_mem", "64MB"),
        ("wal_keep_size", "512MB"),
    }


def test_cloudnativepg_denial_message_is_reported(team: Team) -> None:
    team.provide()
    team.declare("orders", postgresqlConfig={"pg_failover_slots.synchronize_slot_names": "all"})
    assert "hot_standby_feedback" in team.says("orders", "ParametersApplied", "ParametersRefused")


def test_cluster_declared_during_operator_outage_is_created_afterward(team: Team) -> None:
    team.provide()
    team.control_plane.stop_component(cnpg.COMPONENT)
    try:
        team.declare("orders")
        assert "failed calling webhook" in team.says("orders", "Ready", "NotAnswered")
    finally:
        team.control_plane.start_component(cnpg.COMPONENT)
    team.there(JOBS, "orders-1-initdb")


def test_foreign_cluster_is_not_modified_until_adopted(team: Team) -> None:
    team.provide()
    spec: dict[str, Any] = {"instances": 1, "storage": {"size": "1Gi"}, "imageName": "example.org/postgresql:18.1"}
    team.apply(CNPG_CLUSTERS, "orders", spec=spec)
    before = team.there(CNPG_CLUSTERS, "orders")
    team.declare("orders")
    assert "set spec.adoptionPolicy to adopt" in team.says("orders", "Converged", "OwnedByOther")
    assert (_owners(live := team.there(CNPG_CLUSTERS, "orders")), live.spec) == ([], before.spec)
    assert team.get(SECRETS, "orders-secret") is None
    team.declare("orders", adoptionPolicy="adopt")
    adopted = team.there(CNPG_CLUSTERS, "orders", _owners)
    assert adopted.uid == before.uid
    assert adopted.spec["bootstrap"] == before.spec["bootstrap"]
    team.says("orders", "Provisioned", "ClusterAsDeclared")


def test_class_reports_usage_and_blocks_deletion_while_in_use(team: Team) -> None:
    team.provide()
    team.there(CLUSTER_CLASSES, team.namespace, lambda each: each.status.get("phase") == "Valid")
    team.declare("orders", clusterDeletionPolicy="Delete")
    team.there(CLUSTER_CLASSES, team.namespace, lambda each: each.status.get("clusters") == 1)
    team.delete(CLUSTER_CLASSES, team.namespace)
    assert f"{team.namespace}/orders" in team.says(team.namespace, "Ready", "InUse", CLUSTER_CLASSES)
    team.delete(CLUSTERS, "orders")
    team.gone(CLUSTER_CLASSES, team.namespace)


def test_switchover_works_with_chart_permissions(team: Team) -> None:
    team.provide({"instances": 2})
    team.declare("orders")
    team.there(JOBS, "orders-1-initdb")
    # No server runs here, so pause the operator and fake the status of a healthy cluster.
    team.patch(CNPG_CLUSTERS, "orders", {"metadata": {"annotations": {"cnpg.io/reconciliationLoop": "disabled"}}})
    team.declare("orders", annotations={actions.SWITCHOVER_ANNOTATION: "orders-2"})

    def asked(live: Object) -> object:
        healthy = {"phase": HEALTHY_PHASE, "instancesStatus": {"healthy": ["orders-1", "orders-2"]}}
        team.patch(CNPG_CLUSTERS, "orders", {"status": healthy}, status=True)
        return live.status["targetPrimary"] == "orders-2"

    team.there(CNPG_CLUSTERS, "orders", asked)


def test_retained_objects_survive_foreground_deletion(team: Team) -> None:
    team.provide(connectionPooler={"instances": 1})
    team.declare("orders", connectionPooler={"enabled": True})
    parts = [(CNPG_CLUSTERS, "orders"), (SECRETS, "orders-secret"), (POOLERS, "orders-pooler-rw")]
    parts.append((CONFIG_MAPS, "orders-configmap"))
    before = [team.there(*each).uid for each in parts]
    # Argo CD uses foreground deletion by default.
    team.delete(CLUSTERS, "orders", "--cascade=foreground")
    team.gone(CLUSTERS, "orders")
    assert [team.there(*each, _free).uid for each in parts] == before
    team.declare("orders", connectionPooler={"enabled": True}, clusterDeletionPolicy="Delete")
    assert [team.there(*each, _owners).uid for each in parts] == before
    team.delete(CLUSTERS, "orders", "--cascade=foreground")
    for each in parts:
        team.gone(*each)
