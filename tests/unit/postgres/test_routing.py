"""Mapping of watch events to the keys that they enqueue."""

from __future__ import annotations

from typing import Any

import pytest

from freehold.kinds.resource import ResourceType
from freehold.kube.objects import SECRETS, Key, Object
from freehold.postgres.common import CLUSTER_CLASSES, CLUSTERS, DATABASES
from freehold.postgres.objects import CNPG_CLUSTERS, CNPG_DATABASES, OBJECT_STORES, POOLERS
from freehold_controllers.postgres.routing import EventMapper
from freehold_controllers.reconciler.following import DependencyTracker
from freehold_controllers.runtime.lines import Priority
from tests.unit.postgres.live import OWNER

ORDERS = Key("PostgresCluster", "dbs", "orders")
STANDARD = Key("PostgresClusterClass", "", "standard")


def seen(path: ResourceType, name: str, metadata: dict[str, Any] | None = None, **parts: Any) -> Object:
    about = {"name": name, "uid": f"{name}-1", "generation": 1, **(metadata or {})}
    about |= {"namespace": about.get("namespace", "dbs")} if path.namespaced else {}
    return Object({"apiVersion": path.api_version, "kind": path.kind, "metadata": about, **parts})


def woken(router: EventMapper, path: ResourceType, found: Object, *, gone: bool = False) -> set[Key]:
    return {key for key, _ in router.map_event(path, found, deleted=gone)}


@pytest.mark.parametrize(
    ("path", "found"),
    [
        (CNPG_CLUSTERS, seen(CNPG_CLUSTERS, "orders")),
        (POOLERS, seen(POOLERS, "orders-pooler-rw", spec={"cluster": {"name": "orders"}})),
        (CNPG_DATABASES, seen(CNPG_DATABASES, "app-kv", spec={"cluster": {"name": "orders"}})),
        (SECRETS, seen(SECRETS, "orders-secret", {"ownerReferences": [OWNER.reference]})),
        (OBJECT_STORES, seen(OBJECT_STORES, "orders-object-store", {"ownerReferences": [OWNER.reference]})),
        (DATABASES, seen(DATABASES, "app", spec={"clusterRef": {"name": "orders"}})),
        (
            DATABASES,
            seen(DATABASES, "app", {"namespace": "web"}, spec={"clusterRef": {"name": "orders", "namespace": "dbs"}}),
        ),
    ],
    ids=lambda each: each.kind if isinstance(each, Object) else "",
)
def test_child_or_database_enqueues_its_cluster(path: ResourceType, found: Object) -> None:
    assert woken(EventMapper(DependencyTracker()), path, found) == {ORDERS}
    assert woken(EventMapper(DependencyTracker()), path, found, gone=True) == {ORDERS}


def test_cluster_enqueues_itself_and_its_class() -> None:
    found = seen(CLUSTERS, "orders", spec={"class": "standard"})
    router = EventMapper(DependencyTracker())
    assert woken(router, CLUSTERS, found) == {ORDERS, STANDARD}
    assert woken(router, CLUSTERS, found, gone=True) == {ORDERS, STANDARD}


def test_class_enqueues_its_clusters() -> None:
    following = DependencyTracker()
    following.track(ORDERS, STANDARD)
    assert woken(EventMapper(following), CLUSTER_CLASSES, seen(CLUSTER_CLASSES, "standard")) == {STANDARD, ORDERS}


def test_external_secret_enqueues_its_dependents() -> None:
    following = DependencyTracker()
    following.track(ORDERS, Key("Secret", "dbs", "superuser"))
    assert woken(EventMapper(following), SECRETS, seen(SECRETS, "superuser")) == {ORDERS}
    assert woken(EventMapper(following), SECRETS, seen(SECRETS, "another")) == set()


def test_spec_or_annotation_change_enqueues_but_status_change_does_not() -> None:
    router, cluster = EventMapper(DependencyTracker()), {"class": "standard"}
    (first, _) = router.map_event(CLUSTERS, seen(CLUSTERS, "orders", spec=cluster), deleted=False)
    assert first == (ORDERS, Priority.CREATION)
    assert woken(router, CLUSTERS, seen(CLUSTERS, "orders", spec=cluster, status={"phase": "Ready"})) == set()
    assert woken(router, CLUSTERS, seen(CLUSTERS, "orders", {"finalizers": ["freehold.dev/claim"]})) == set()
    asked = {"annotations": {"freehold.dev/restart": "1"}}
    assert ORDERS in woken(router, CLUSTERS, seen(CLUSTERS, "orders", asked, spec=cluster))
    changed = {"generation": 2, **asked}
    assert ORDERS in woken(router, CLUSTERS, seen(CLUSTERS, "orders", changed, spec=cluster))


@pytest.mark.parametrize(
    ("path", "found", "keys"),
    [
        (CLUSTERS, seen(CLUSTERS, "orders", spec={"class": "standard"}), {ORDERS, STANDARD}),
        (DATABASES, seen(DATABASES, "app", spec={"clusterRef": {"name": "orders"}}), {ORDERS}),
        (SECRETS, seen(SECRETS, "orders-secret", {"ownerReferences": [OWNER.reference]}), {ORDERS}),
    ],
)
def test_object_missing_from_list_of_its_type_and_namespace_counts_as_deleted(
    path: ResourceType, found: Object, keys: set[Key]
) -> None:
    router = EventMapper(DependencyTracker())
    woken(router, path, found)
    assert not [
        *router.map_list(path, None, {found.key}),
        *router.map_list(path, "other", ()),
        *router.map_list(POOLERS, None, ()),
    ]
    assert {key for key, _ in router.map_list(path, "dbs", ())} == keys
    assert not router.keys()
