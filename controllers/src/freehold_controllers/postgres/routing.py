"""Map watch events to reconcile keys, and list the resources that reference a cluster or class.

A change to any object of a cluster enqueues that cluster. Lists are uncached, because a resource missing from a stale
cache would lose its roles, cluster or class. Field selectors keep the lists small.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping

from freehold.kinds.resource import GroupResource
from freehold.kube.objects import CONFIG_MAPS, SECRETS, Key, Object
from freehold.postgres.common import CLUSTER_CLASSES, CLUSTERS, DATABASES
from freehold.postgres.objects import (
    BACKUPS,
    CNPG_CLUSTERS,
    CNPG_DATABASES,
    LABELS,
    OBJECT_STORES,
    POOLERS,
    SCHEDULED_BACKUPS,
    controller_of,
)
from freehold_controllers.reconciler.following import Following
from freehold_controllers.reconciler.tally import Tally
from freehold_controllers.runtime import kept
from freehold_controllers.runtime.lines import Priority
from freehold_controllers.runtime.watches import Wake, urgency

OURS = (CLUSTER_CLASSES, CLUSTERS, DATABASES)
"""Freehold's own kinds."""

MADE = (CNPG_CLUSTERS, POOLERS, SCHEDULED_BACKUPS, BACKUPS, CNPG_DATABASES, OBJECT_STORES, SECRETS, CONFIG_MAPS)
"""Types of the objects that the controller creates."""

WATCHED = (*OURS, *MADE)

_OF_CLUSTER = frozenset({POOLERS, SCHEDULED_BACKUPS, BACKUPS, CNPG_DATABASES})
"""Types that name their CloudNativePG Cluster in `spec.cluster`."""

SELECTORS: Mapping[GroupResource, str] = dict.fromkeys((SECRETS, CONFIG_MAPS), ",".join(map("=".join, LABELS.items())))
"""Label selectors for types with many unrelated objects. User-provided Secrets are watched by name."""


class Router:
    """Maps watch events to keys. It tracks the last seen resources so that status writes do not trigger reconciles."""

    def __init__(self, following: Following) -> None:
        self._following = following
        self._asked: dict[Key, Object] = {}
        self._routes: dict[Key, Key | None] = {}
        self._tally = Tally()

    def keys(self) -> set[Key]:
        """Return the reconcile keys of all known objects."""
        return set(filter(None, self._routes.values()))

    def wakes(self, path: GroupResource, found: Object, *, gone: bool) -> Iterator[Wake]:
        """Yield the keys to enqueue for a changed or deleted object, with their priorities."""
        priority = self._news(found, gone=gone) if path in OURS else Priority.CHANGE
        if priority is None:
            return
        earlier, key = self._routes.pop(found.key, None), key_of(path, found)
        if not gone:
            self._routes[found.key] = key
        if key := key or earlier:
            yield key, priority
        if path == CLUSTERS and (class_ := found.spec.get("class")):
            # The class reports the number of its clusters.
            yield Key(CLUSTER_CLASSES.kind, "", class_), Priority.RETRY
        yield from self._following.wakes(None, found)

    def listed(self, path: GroupResource, namespace: str | None, there: Collection[Key]) -> Iterator[Wake]:
        """Yield the keys to enqueue for objects that were deleted while no watch was running.

        Args:
            namespace: Namespace of the list, or None for all.
            existing: Keys of all objects in the list.
        """
        known = [key for key in self._routes if key.kind == path.kind and namespace in (None, key.namespace)]
        for key in known:
            if key not in there:
                named = Object({"kind": key.kind, "metadata": {"namespace": key.namespace, "name": key.name}})
                yield from self.wakes(path, self._asked.get(key, named), gone=True)

    def _news(self, found: Object, *, gone: bool) -> Priority | None:
        if gone:
            self._tally.note(self._asked.pop(found.key, None), None)
            return Priority.RETRY
        before = self._asked.get(found.key)
        parts = {"spec": {"class": found.spec.get("class")}, "status": {"conditions": found.status.get("conditions")}}
        self._asked[found.key] = after = Object({**kept.content(found).raw, **parts})
        self._tally.note(before, after)
        return urgency(before, found)


def key_of(path: GroupResource, found: Object) -> Key | None:
    """Return the key of the object's cluster, or the object's own key for a class, or None if unknown."""
    if path == CLUSTER_CLASSES:
        return found.key
    namespace, name = found.namespace, None
    if path in (CLUSTERS, CNPG_CLUSTERS):
        name = found.name
    elif path == DATABASES:
        reference = found.spec.get("clusterRef") or {}
        namespace, name = reference.get("namespace") or namespace, reference.get("name")
    elif path in _OF_CLUSTER:
        name = (found.spec.get("cluster") or {}).get("name")
    elif (controller := controller_of(found)) and controller.get("kind") == CLUSTERS.kind:
        name = controller.get("name")
    return Key(CLUSTERS.kind, namespace, name) if name else None
