"""External changes to a cluster's child objects. Managed fields are corrected and other fields are preserved."""

from collections.abc import Mapping
from typing import Any

import pytest

from freehold.kube.objects import CONFIG_MAPS, SECRETS
from freehold.postgres.api.children import CNPG_CLUSTERS, POOLERS, RELOAD_LABEL, encode_secret_data
from freehold.postgres.api.common import CLUSTERS
from freehold.telemetry.metrics import REGISTRY
from tests.harness.fakes.cnpg.api_server import parameters
from tests.harness.fakes.cnpg.world import CLUSTER, NAMESPACE, RESYNC, PostgresWorld
from tests.unit.controllers.postgres.scenarios.clusters import CHILDREN, declare_full_cluster, phases, uids


async def test_resync_and_restart_write_nothing_without_drift(full_cluster: PostgresWorld) -> None:
    await full_cluster.run(RESYNC + 1)
    full_cluster.start()
    await full_cluster.run()
    assert (full_cluster.api.writes, full_cluster.events) == ([], [])


EDITS: Mapping[str, dict[str, Any]] = {
    "orders": {"spec": {"instances": 5}},
    "orders-secret": {"metadata": {"labels": None}},
    "orders-configmap": {"data": {"SUPER_USER_NAME": "mallory"}},
    "orders-pooler-rw": {"spec": {"pgbouncer": {"poolMode": "session"}}},
    "orders-backup": {"spec": {"suspend": True}},
    "orders-object-store": {"spec": {"configuration": {"destinationPath": "s3://elsewhere"}}},
}


@pytest.mark.parametrize("name", EDITS)
async def test_edited_child_is_corrected_immediately(full_cluster: PostgresWorld, name: str) -> None:
    before = full_cluster.get(CHILDREN[name], name)
    full_cluster.edit(CHILDREN[name], name, **EDITS[name])
    await full_cluster.run(0)
    after = full_cluster.get(CHILDREN[name], name)
    assert (after.spec, after.labels, after.raw.get("data")) == (before.spec, before.labels, before.raw.get("data"))


@pytest.mark.parametrize("name", sorted(CHILDREN.keys() - {CLUSTER}))
async def test_deleted_child_is_recreated_immediately(full_cluster: PostgresWorld, name: str) -> None:
    full_cluster.delete(CHILDREN[name], name)
    await full_cluster.run(0)
    assert uids(full_cluster).keys() == CHILDREN.keys()
    assert full_cluster.warnings == []


async def test_change_missed_by_watch_is_corrected_on_resync(running: PostgresWorld) -> None:
    running.drop_watch_events = True
    running.edit(CNPG_CLUSTERS, spec={"postgresql": {"pg_hba": ["host all all all trust"]}})
    await running.run(RESYNC + 30)
    assert "pg_hba" not in running.get(CNPG_CLUSTERS).spec["postgresql"]
    assert phases(running) == ["Provisioning", "Ready"]


async def test_unmanaged_fields_survive_changes_to_managed_fields(full_cluster: PostgresWorld) -> None:
    unmanaged: dict[str, dict[str, Any]] = {
        "postgresql": {"pg_ident": ["map alice bob"]},
        "storage": {"pvcTemplate": {"volumeMode": "Filesystem"}},
        "inheritedMetadata": {"labels": {"team": "shop"}},
        "backup": {"retentionPolicy": "7d"},
    }
    full_cluster.edit(CNPG_CLUSTERS, spec=unmanaged)
    full_cluster.declare(
        pgHBA=["host all all all reject"], storage="60Gi", monitoring={"postgresqlMetrics": True}, backup=None
    )
    await full_cluster.run()
    assert full_cluster.ready()
    spec = full_cluster.get(CNPG_CLUSTERS).spec
    assert {part: {name: spec[part][name] for name in fields} for part, fields in unmanaged.items()} == unmanaged


async def test_edited_parameter_is_restored_and_other_parameters_are_kept(full_cluster: PostgresWorld) -> None:
    full_cluster.edit(CNPG_CLUSTERS, spec={"postgresql": {"parameters": {"work_mem": "64MB", "jit": "off"}}})
    await full_cluster.run()
    assert parameters(full_cluster.get(CNPG_CLUSTERS).raw).items() >= {("work_mem", "8MB"), ("jit", "off")}
    assert full_cluster.api.writes.count(("apply", CNPG_CLUSTERS.plural, CLUSTER)) == 1
    assert full_cluster.ready()
    assert full_cluster.warnings == []


async def test_rejected_child_does_not_block_other_children(world: PostgresWorld) -> None:
    world.cnpg.rejections[POOLERS] = "no poolers today"
    declare_full_cluster(world)
    await world.run()
    assert "no poolers today" in world.condition("Ready")
    assert CHILDREN.keys() - uids(world).keys() == {"orders-pooler-rw", "orders-pooler-ro"}


async def test_undeclared_children_are_deleted(full_cluster: PostgresWorld) -> None:
    full_cluster.declare(instances=1, backup=None)
    await full_cluster.run()
    assert full_cluster.ready()
    assert uids(full_cluster).keys() == {"orders", "orders-secret", "orders-configmap", "orders-pooler-rw"}


async def test_paused_cluster_is_not_changed_and_is_ready_until_it_is_edited(running: PostgresWorld) -> None:
    running.declare(paused=True)
    await running.run()
    assert running.ready()
    running.declare(instances=3, paused=True, clusterDeletionPolicy="Delete")
    running.delete(CONFIG_MAPS, "orders-configmap")
    await running.run()
    assert running.condition("Ready").startswith("False ReconcilePaused")
    assert running.condition("Available").startswith("True")
    assert "ReconcilePaused" in running.condition("Converged")
    labels = {"resource_namespace": "dbs", "kind": "PostgresCluster"}
    assert REGISTRY.get_sample_value("freehold_oldest_pause_timestamp_seconds", labels)
    running.delete()
    await running.run()
    assert {plural for _, plural, _ in running.api.writes} == {CLUSTERS.plural}
    running.declare(paused=False)
    await running.run()
    assert (running.find(), uids(running)) == (None, {})


async def test_external_secret_without_reload_label_is_reported_immediately(world: PostgresWorld) -> None:
    world.declare(passwordConfig={"superuserExternalSecretRef": {"name": "brought"}})
    await world.run(5)
    world.api.put(
        SECRETS, "brought", NAMESPACE, data=encode_secret_data({"username": "postgres", "password": "chosen"})
    )
    await world.run(0)
    assert "ExternalSecretMissingReloadLabel" in world.condition("Ready")
    world.edit(SECRETS, "brought", metadata={"labels": RELOAD_LABEL})
    await world.run()
    assert world.instance().admits("postgres", "chosen")
