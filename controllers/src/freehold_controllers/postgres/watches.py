"""Map watch events to reconcile keys, and list the resources that reference a cluster or class.

A change to any object of a cluster enqueues that cluster. Lists are uncached, because a resource missing from a stale
cache would lose its roles, cluster or class. Field selectors keep the lists small.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from http import HTTPStatus

from freehold.api.resource import ResourceType
from freehold.kube.client import KubeClient
from freehold.kube.errors import ApiError
from freehold.kube.objects import CONFIG_MAPS, SECRETS, Key, Object
from freehold.postgres.api.children import (
    BACKUPS,
    CNPG_CLUSTERS,
    CNPG_DATABASES,
    MANAGED_BY_LABELS,
    OBJECT_STORES,
    POOLERS,
    SCHEDULED_BACKUPS,
    controller_of,
)
from freehold.postgres.api.common import CLUSTER_CLASSES, CLUSTERS, DATABASES, ROLES
from freehold_controllers.common.dependencies import DependencyTracker
from freehold_controllers.common.metrics import ResourceMetrics
from freehold_controllers.postgres.metrics import export_backup_metrics
from freehold_controllers.runtime import watches
from freehold_controllers.runtime.fair_queue import Priority
from freehold_controllers.runtime.watches import ReconcileRequest, change_priority

FREEHOLD_TYPES = (CLUSTER_CLASSES, CLUSTERS, DATABASES, ROLES)
"""Freehold's own kinds."""

CHILD_TYPES = (CNPG_CLUSTERS, POOLERS, SCHEDULED_BACKUPS, BACKUPS, CNPG_DATABASES, OBJECT_STORES, SECRETS, CONFIG_MAPS)
"""Types of the objects that the controller creates."""

WATCHED_TYPES = (*FREEHOLD_TYPES, *CHILD_TYPES)

_CLUSTER_REFERENCING_TYPES = frozenset({POOLERS, SCHEDULED_BACKUPS, BACKUPS, CNPG_DATABASES})
"""Types that name their CloudNativePG Cluster in `spec.cluster`."""

LABEL_SELECTORS: Mapping[ResourceType, str] = dict.fromkeys(
    (SECRETS, CONFIG_MAPS), ",".join(map("=".join, MANAGED_BY_LABELS.items()))
)
"""Label selectors for types with many unrelated objects. User-provided Secrets are watched by name."""

_METRIC_FIELDS = ("conditions", "backupStatus", "lockouts", "notices", "pausedSince", "waitingFor")
"""The status fields from which metrics are computed."""


class EventMapper:
    """Maps watch events to keys. It tracks the last seen resources so that status writes do not trigger reconciles."""

    def __init__(self, tracker: DependencyTracker) -> None:
        self._tracker = tracker
        self._last_seen: dict[Key, Object] = {}
        self._routes: dict[Key, Key | None] = {}
        self._metrics = ResourceMetrics(other_reasons={path.kind for path in FREEHOLD_TYPES})
        export_backup_metrics(self._last_seen)

    def keys(self) -> set[Key]:
        """Return the reconcile keys of all known objects."""
        return set(filter(None, self._routes.values()))

    def map_event(self, resource_type: ResourceType, obj: Object, *, deleted: bool) -> Iterator[ReconcileRequest]:
        """Yield the keys to enqueue for a changed or deleted object, with their priorities."""
        previous = self._last_seen.get(obj.key, obj)
        priority = self._record_change(obj, deleted=deleted) if resource_type in FREEHOLD_TYPES else Priority.CHANGE
        if priority is None:
            return
        earlier, key = self._routes.pop(obj.key, None), reconcile_key(resource_type, obj)
        if not deleted:
            self._routes[obj.key] = key
        if key := key or earlier:
            yield key, priority
        if resource_type == CLUSTERS:
            # A class counts its clusters, and its deletion waits for them. A move concerns both classes.
            for class_ in sorted({version.spec["class"] for version in (previous, obj) if version.spec.get("class")}):
                yield Key(CLUSTER_CLASSES.kind, "", class_), Priority.RETRY
        yield from self._tracker.keys_to_enqueue(None, obj)

    def map_list(
        self, resource_type: ResourceType, namespace: str | None, existing: Collection[Key]
    ) -> Iterator[ReconcileRequest]:
        """Yield the keys to enqueue for objects that were deleted while no watch was running.

        `existing` has the keys of a complete list of `namespace`, or of all namespaces if that is None.
        """
        known = [key for key in self._routes if key.kind == resource_type.kind and namespace in (None, key.namespace)]
        for key in known:
            if key not in existing:
                stub = Object({"kind": key.kind, "metadata": {"namespace": key.namespace, "name": key.name}})
                yield from self.map_event(resource_type, self._last_seen.get(key, stub), deleted=True)

    def _record_change(self, obj: Object, *, deleted: bool) -> Priority | None:
        if deleted:
            self._metrics.on_change(self._last_seen.pop(obj.key, None), None)
            return Priority.RETRY
        before = self._last_seen.get(obj.key)
        tracked_fields = {
            "spec": {"class": obj.spec.get("class")},
            "status": {name: obj.status[name] for name in _METRIC_FIELDS if name in obj.status},
        }
        self._last_seen[obj.key] = after = Object({**watches.trim_metadata(obj).raw, **tracked_fields})
        self._metrics.on_change(before, after)
        return change_priority(before, obj)


def reconcile_key(resource_type: ResourceType, obj: Object) -> Key | None:
    """Return the key of the object's cluster, or the object's own key for a class, or None if unknown."""
    if resource_type == CLUSTER_CLASSES:
        return obj.key
    namespace, name = obj.namespace, None
    if resource_type in (CLUSTERS, CNPG_CLUSTERS):
        name = obj.name
    elif resource_type in (DATABASES, ROLES):
        reference = obj.spec.get("clusterRef") or {}
        namespace, name = reference.get("namespace") or namespace, reference.get("name")
    elif resource_type in _CLUSTER_REFERENCING_TYPES:
        name = (obj.spec.get("cluster") or {}).get("name")
    elif (controller := controller_of(obj)) and controller.get("kind") == CLUSTERS.kind:
        name = controller.get("name")
    return Key(CLUSTERS.kind, namespace, name) if name else None


async def list_cluster_databases(kube: KubeClient, cluster: Key) -> list[Object]:
    """List the PostgresDatabases in all namespaces that reference a cluster."""
    return await _list_dependents(kube, DATABASES, cluster)


async def list_cluster_roles(kube: KubeClient, cluster: Key) -> list[Object]:
    """List the PostgresRoles in all namespaces that reference a cluster."""
    return await _list_dependents(kube, ROLES, cluster)


async def _list_dependents(kube: KubeClient, path: ResourceType, cluster: Key) -> list[Object]:
    selector = f"spec.clusterRef.name={cluster.name}"
    # Field selectors have no OR. The reference is immutable, so the two lists cannot miss a resource.
    same_namespace = await _list_with_fallback(kube, path, selector, cluster.namespace)
    cross_namespace = await _list_with_fallback(kube, path, f"{selector},spec.clusterRef.namespace={cluster.namespace}")
    listed = {each.key: each for each in (*same_namespace, *cross_namespace)}
    return [each for each in listed.values() if reconcile_key(path, each) == cluster]


async def list_class_clusters(kube: KubeClient, class_: str) -> list[Object]:
    """List the PostgresClusters that reference a class."""
    clusters = await _list_with_fallback(kube, CLUSTERS, f"spec.class={class_}")
    return [each for each in clusters if each.spec.get("class") == class_]


async def _list_with_fallback(
    kube: KubeClient, resource_type: ResourceType, selector: str, namespace: str | None = None
) -> Sequence[Object]:
    """List objects by field selector, or all objects if the selector is rejected, as it is before Kubernetes 1.31."""
    try:
        return await kube.list_all(resource_type, namespace, field_selector=selector)
    except ApiError as error:
        if error.status != HTTPStatus.BAD_REQUEST:
            raise
    return await kube.list_all(resource_type, namespace)
