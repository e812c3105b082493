"""Which keys a change of an object wakes: what belongs to a cluster wakes the cluster, whose pass sees to it. Pure."""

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
"""What people declare."""

MADE = (CNPG_CLUSTERS, POOLERS, SCHEDULED_BACKUPS, BACKUPS, CNPG_DATABASES, OBJECT_STORES, SECRETS, CONFIG_MAPS)
"""What is made of it."""

WATCHED = (*OURS, *MADE)

_OF_CLUSTER = frozenset({POOLERS, SCHEDULED_BACKUPS, BACKUPS, CNPG_DATABASES})
"""Types that name their CloudNativePG Cluster in `spec.cluster`."""

SELECTORS: Mapping[GroupResource, str] = dict.fromkeys((SECRETS, CONFIG_MAPS), ",".join(map("=".join, LABELS.items())))
"""Label selectors of types that others have many objects of. The Secrets that people bring are watched by name."""


class Router:
    """Tells from changes who is woken. It remembers what was asked for last, so that no status wakes its writer."""

    def __init__(self, following: Following) -> None:
        """
        Args:
            following: who is woken by what, beside what belongs to him.
        """
        self._following = following
        self._asked: dict[Key, Object] = {}
        self._routes: dict[Key, Key | None] = {}
        self._tally = Tally()

    def keys(self) -> set[Key]:
        """The keys of all objects that there are."""
        return set(filter(None, self._routes.values()))

    def wakes(self, path: GroupResource, found: Object, *, gone: bool) -> Iterator[Wake]:
        """The keys that a change wakes.

        Args:
            path: type of the object that has changed.
            found: the object, as it is, or was last.
            gone: whether it is gone.
        """
        priority = self._news(found, gone=gone) if path in OURS else Priority.CHANGE
        if priority is None:
            return
        earlier, key = self._routes.pop(found.key, None), key_of(path, found)
        if not gone:
            self._routes[found.key] = key
        if key := key or earlier:
            yield key, priority
        if path == CLUSTERS and (class_ := found.spec.get("class")):
            # It counts its clusters.
            yield Key(CLUSTER_CLASSES.kind, "", class_), Priority.RETRY
        yield from self._following.wakes(None, found)

    def listed(self, path: GroupResource, namespace: str | None, there: Collection[Key]) -> Iterator[Wake]:
        """The keys that are woken by what a list lacks: it was deleted while nobody watched.

        Args:
            path: type of the list.
            namespace: its namespace; None for all.
            there: all objects in it.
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
    """The key by which an object is reconciled: its cluster's, or its own where it is a class; None when it can't be
    told from the object.

    Args:
        path: its type.
        found: the object.
    """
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
