"""Mapping of watch events to the keys that they enqueue."""

from __future__ import annotations

from typing import Any

import pytest

from freehold.api.resource import ResourceType
from freehold.kube.objects import SECRETS, Key, Object
from freehold.postgres.api.children import CNPG_CLUSTERS, CNPG_DATABASES, OBJECT_STORES, POOLERS
from freehold.postgres.api.common import CLUSTER_CLASSES, CLUSTERS, DATABASES
from freehold_controllers.common.dependencies import DependencyTracker
from freehold_controllers.postgres.watches import EventMapper
from freehold_controllers.runtime.fair_queue import Priority
from tests.harness.fakes.cnpg.objects import OWNER

ORDERS = Key("PostgresCluster", "dbs", "orders")
STANDARD = Key("PostgresClusterClass", "", "standard")


def build_object(path: ResourceType, name: str, metadata: dict[str, Any] | None = None, **parts: Any) -> Object:
    full_metadata = {"name": name, "uid": f"{name}-1", "generation": 1, **(metadata or {})}
    full_metadata |= {"namespace": full_metadata.get("namespace", "dbs")} if path.namespaced else {}
    return Object({"apiVersion": path.api_version, "kind": path.kind, "metadata": full_metadata, **parts})


def enqueued(mapper: EventMapper, path: ResourceType, obj: Object, *, gone: bool = False) -> set[Key]:
    return {key for key, _ in mapper.map_event(path, obj, deleted=gone)}


@pytest.mark.parametrize(
    ("path", "obj"),
    [
        (CNPG_CLUSTERS, build_object(CNPG_CLUSTERS, "orders")),
        (POOLERS, build_object(POOLERS, "orders-pooler-rw", spec={"cluster": {"name": "orders"}})),
        (CNPG_DATABASES, build_object(CNPG_DATABASES, "app-kv", spec={"cluster": {"name": "orders"}})),
        (SECRETS, build_object(SECRETS, "orders-secret", {"ownerReferences": [OWNER.reference]})),
        (OBJECT_STORES, build_object(OBJECT_STORES, "orders-object-store", {"ownerReferences": [OWNER.reference]})),
        (DATABASES, build_object(DATABASES, "app", spec={"clusterRef": {"name": "orders"}})),
        (
            DATABASES,
            build_object(
                DATABASES, "app", {"namespace": "web"}, spec={"clusterRef": {"name": "orders", "namespace": "dbs"}}
            ),
        ),
    ],
    ids=lambda each: each.kind if isinstance(each, Object) else "",
)
def test_child_or_database_enqueues_its_cluster(path: ResourceType, obj: Object) -> None:
    assert enqueued(EventMapper(DependencyTracker()), path, obj) == {ORDERS}
    assert enqueued(EventMapper(DependencyTracker()), path, obj, gone=True) == {ORDERS}


def test_cluster_enqueues_itself_and_its_class() -> None:
    obj = build_object(CLUSTERS, "orders", spec={"class": "standard"})
    mapper = EventMapper(DependencyTracker())
    assert enqueued(mapper, CLUSTERS, obj) == {ORDERS, STANDARD}
    assert enqueued(mapper, CLUSTERS, obj, gone=True) == {ORDERS, STANDARD}


def test_class_enqueues_its_clusters() -> None:
    dependencies = DependencyTracker()
    dependencies.track(ORDERS, STANDARD)
    assert enqueued(EventMapper(dependencies), CLUSTER_CLASSES, build_object(CLUSTER_CLASSES, "standard")) == {
        STANDARD,
        ORDERS,
    }


def test_external_secret_enqueues_its_dependents() -> None:
    dependencies = DependencyTracker()
    dependencies.track(ORDERS, Key("Secret", "dbs", "superuser"))
    assert enqueued(EventMapper(dependencies), SECRETS, build_object(SECRETS, "superuser")) == {ORDERS}
    assert enqueued(EventMapper(dependencies), SECRETS, build_object(SECRETS, "another")) == set()


def test_spec_or_annotation_change_enqueues_but_status_change_does_not() -> None:
    mapper, cluster = EventMapper(DependencyTracker()), {"class": "standard"}
    (first, _) = mapper.map_event(CLUSTERS, build_object(CLUSTERS, "orders", spec=cluster), deleted=False)
    assert first == (ORDERS, Priority.CREATION)
    assert (
        enqueued(mapper, CLUSTERS, build_object(CLUSTERS, "orders", spec=cluster, status={"phase": "Ready"})) == set()
    )
    assert enqueued(mapper, CLUSTERS, build_object(CLUSTERS, "orders", {"finalizers": ["freehold.dev/claim"]})) == set()
    annotated = {"annotations": {"freehold.dev/restart": "1"}}
    assert ORDERS in enqueued(mapper, CLUSTERS, build_object(CLUSTERS, "orders", annotated, spec=cluster))
    changed = {"generation": 2, **annotated}
    assert ORDERS in enqueued(mapper, CLUSTERS, build_object(CLUSTERS, "orders", changed, spec=cluster))


@pytest.mark.parametrize(
    ("path", "obj", "keys"),
    [
        (CLUSTERS, build_object(CLUSTERS, "orders", spec={"class": "standard"}), {ORDERS, STANDARD}),
        (DATABASES, build_object(DATABASES, "app", spec={"clusterRef": {"name": "orders"}}), {ORDERS}),
        (SECRETS, build_object(SECRETS, "orders-secret", {"ownerReferences": [OWNER.reference]}), {ORDERS}),
    ],
)
def test_object_missing_from_list_of_its_type_and_namespace_counts_as_deleted(
    path: ResourceType, obj: Object, keys: set[Key]
) -> None:
    mapper = EventMapper(DependencyTracker())
    enqueued(mapper, path, obj)
    assert not [
        *mapper.map_list(path, None, {obj.key}),
        *mapper.map_list(path, "other", ()),
        *mapper.map_list(POOLERS, None, ()),
    ]
    assert {key for key, _ in mapper.map_list(path, "dbs", ())} == keys
    assert not mapper.keys()
