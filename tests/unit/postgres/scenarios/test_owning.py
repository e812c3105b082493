"""Ownership of a cluster's data: foreign objects, adoption, retention, reclaiming and deletion."""

from collections.abc import Callable, Mapping

import pytest

from freehold.claims import CLAIM
from freehold.kube.objects import CUSTOM_RESOURCE_DEFINITIONS, SECRETS
from freehold.postgres.common import CLUSTERS, DATABASES
from freehold.postgres.objects import (
    CNPG_CLUSTERS,
    controller_of,
    encode_secret_data,
)
from tests.unit.postgres.scenarios.clusters import PARTS, annotate, furnish, stranger, uids
from tests.unit.postgres.scenarios.world import CLUSTER, NAMESPACE, World


async def test_foreign_cluster_is_not_changed_reported_as_ours_or_deleted(world: World) -> None:
    stranger(world)
    await world.run()
    before = world.get(CNPG_CLUSTERS)
    furnish(world, clusterDeletionPolicy="Delete")
    await world.run()
    assert "set spec.adoptionPolicy to adopt" in world.says("Ready")
    assert world.says("Available").startswith("False")
    assert "provisionerRef" not in world.get().status
    assert uids(world).keys() == {CLUSTER}
    world.delete()
    await world.run()
    assert (world.find(), world.get(CNPG_CLUSTERS)) == (None, before)


@pytest.mark.parametrize("name", sorted(PARTS.keys() - {CLUSTER}))
async def test_foreign_child_is_untouched_and_replaced_after_its_deletion(world: World, name: str) -> None:
    theirs = world.api.put(PARTS[name], name, NAMESPACE, spec={"instances": 1}, status={"instances": 1})
    furnish(world)
    await world.run(20)
    assert world.says("Ready").startswith("False OwnedByOther")
    assert world.get(PARTS[name], name) == theirs
    world.delete(PARTS[name], name)
    await world.run()
    assert world.ready()


async def test_adopted_cluster_does_not_use_password_of_foreign_secret(world: World) -> None:
    stranger(world)
    world.api.put(
        SECRETS, "orders-secret", NAMESPACE, data=encode_secret_data({"username": "postgres", "password": "known"})
    )
    world.declare(adoptionPolicy="adopt")
    await world.run()
    assert not world.instance().admits("postgres", "known")


async def test_default_policy_retains_everything_for_reclaiming(furnished: World) -> None:
    before, spec = uids(furnished), furnished.get(CNPG_CLUSTERS).spec
    furnished.delete()
    await furnished.run()
    assert (furnished.find(), uids(furnished), furnished.get(CNPG_CLUSTERS).spec) == (None, before, spec)
    furnish(furnished)
    await furnished.run()
    assert furnished.ready()
    assert uids(furnished) == before


async def test_retained_children_are_deleted_if_not_declared_again(furnished: World) -> None:
    furnished.delete()
    await furnished.run()
    furnished.declare()
    await furnished.run()
    assert uids(furnished).keys() == {"orders", "orders-secret", "orders-configmap"}


async def test_retained_data_is_not_used_for_restore_or_deleted_with_it(furnished: World) -> None:
    before = uids(furnished)
    furnished.delete()
    await furnished.run()
    furnish(furnished, bootstrapFrom={"volumeSnapshot": {"storage": "monday"}}, clusterDeletionPolicy="Delete")
    await furnished.run()
    assert "bootstrapFrom would not replace" in furnished.says("Ready")
    furnished.delete()
    await furnished.run()
    furnish(furnished)
    await furnished.run()
    assert furnished.ready()
    assert uids(furnished) == before


async def test_removed_owner_references_of_restored_cluster_are_added_back(world: World) -> None:
    world.declare(bootstrapFrom={"volumeSnapshot": {"storage": "monday"}})
    await world.run(1)
    world.edit(CNPG_CLUSTERS, metadata={"ownerReferences": None})
    await world.run(0)
    assert controller_of(world.get(CNPG_CLUSTERS))


async def test_delete_policy_leaves_nothing(furnished: World) -> None:
    furnished.declare(clusterDeletionPolicy="Delete")
    furnished.delete()
    await furnished.run()
    assert (furnished.find(), uids(furnished), furnished.api.all(CLAIM.path)) == (None, {}, ())


SPARED: Mapping[str, Callable[[World], None]] = {
    "abandoned": lambda world: annotate(world, {"freehold.dev/abandon-on-delete": "true"}),
    "Freehold is uninstalled": lambda world: world.edit(
        CUSTOM_RESOURCE_DEFINITIONS, CLUSTERS.crd_name, metadata={"finalizers": ["cleanup"], "deletionTimestamp": "now"}
    ),
}


@pytest.mark.parametrize("why", SPARED)
async def test_abandon_and_uninstall_keep_data_despite_delete_policy(furnished: World, why: str) -> None:
    before = uids(furnished)
    furnished.declare(clusterDeletionPolicy="Delete")
    SPARED[why](furnished)
    furnished.delete()
    await furnished.run()
    assert (furnished.find(), uids(furnished)) == (None, before)


async def test_claim_is_released_when_data_is_deleted_with_namespace(running: World) -> None:
    running.delete()
    running.delete(CNPG_CLUSTERS)
    await running.run()
    assert (running.find(), running.api.all(CLAIM.path)) == (None, ())


async def test_cluster_can_be_finalized_after_cnpg_is_uninstalled(running: World) -> None:
    running.declare(clusterDeletionPolicy="Delete")
    running.uninstall(CNPG_CLUSTERS)
    running.delete()
    await running.run()
    assert "set spec.clusterDeletionPolicy to Retain" in running.says("Ready")
    running.declare(clusterDeletionPolicy="Retain")
    await running.run(0)
    assert not running.find()


async def test_cluster_deletion_waits_for_its_databases(running: World) -> None:
    running.declare(clusterDeletionPolicy="Delete")
    running.apply(DATABASES, "app", clusterRef={"name": CLUSTER}, databases=[{"name": "kv"}])
    await running.run()
    running.delete()
    await running.run()
    assert "go first: dbs/app" in running.says("Ready")
    assert running.find(CNPG_CLUSTERS)
    running.delete(DATABASES, "app")
    await running.run(120)
    assert not running.find()


async def test_databases_in_disallowed_namespaces_do_not_block_deletion(running: World) -> None:
    reference = {"name": CLUSTER, "namespace": NAMESPACE}
    running.apply(DATABASES, "app", "elsewhere", clusterRef=reference, databases=[{"name": "kv"}])
    await running.run()
    running.delete()
    await running.run()
    assert not running.find()
