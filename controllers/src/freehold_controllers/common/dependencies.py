"""Dependency tracking between resources.

Each reconcile registers the objects it reads. A change to one of them enqueues the resource, so no polling is needed.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Iterable
from dataclasses import dataclass

from freehold.api.annotations import (
    ABANDON_DEPENDENTS,
    CONFIRMED_UNTIL,
    RESTORED_AT,
    TRANSFER_ANNOTATION,
    TRANSFER_FROM_ANNOTATION,
)
from freehold.base.clock import monotonic
from freehold.claims.model import CLAIM
from freehold.kube.conditions import get_conditions, is_applied
from freehold.kube.objects import NAMESPACES, SECRETS, Key, Object
from freehold_controllers.common.compact_sets import CompactSet, with_member, without_member
from freehold_controllers.runtime.fair_queue import Priority
from freehold_controllers.runtime.watches import NAMESPACE_ANNOTATIONS, ReconcileRequest

_TRANSFER_ANNOTATIONS = (TRANSFER_ANNOTATION, TRANSFER_FROM_ANNOTATION)
_DEPENDENT_ANNOTATIONS = (*_TRANSFER_ANNOTATIONS, ABANDON_DEPENDENTS, CONFIRMED_UNTIL, RESTORED_AT)
"""Annotations that affect the dependents of the annotated object."""

_CLAIM_FIELDS = ("access", "released", "rename", "pointer", "previousName", "previousContainer", "restoredAt")
"""Fields of a claim, other than its holder, that affect its dependents."""


@dataclass(slots=True)
class _Dependency:
    """A watched object and its dependents, who all share this one instance."""

    key: Key
    dependents: CompactSet[Key] = ()


class DependencyTracker:
    """Maps resources to the objects they depend on.

    The state is not persisted, because a replica that acquires a shard reconciles or compares all of its keys.
    """

    def __init__(self) -> None:
        self._by_dependent: dict[Key, list[_Dependency]] = {}
        self._by_dependency: dict[Key, _Dependency] = {}
        self._status_watchers: set[Key] = set()
        self._namespace_watchers: dict[str, set[Key]] = {}
        self._last_ready: dict[str, float] = {}

    def track(self, key: Key, dependency: Key, *, any_status_change: bool = False) -> None:
        """Enqueue `key` when `dependency` changes. Call this before the read, so that no change is missed.

        `any_status_change` also enqueues on every status change, and applies to all dependencies of `key`.
        """
        entry = self._by_dependency.get(dependency)
        if entry is None:
            entry = self._by_dependency[dependency] = _Dependency(dependency)
        if key not in entry.dependents:
            entry.dependents = with_member(entry.dependents, key)
            self._by_dependent.setdefault(key, []).append(entry)
        if any_status_change:
            self._status_watchers.add(key)

    def track_namespace(self, key: Key) -> None:
        """Enqueue `key` when another resource of its namespace becomes Ready, or Ready with a new generation."""
        self._namespace_watchers.setdefault(key.namespace, set()).add(key)

    def last_ready(self, namespace: str) -> float:
        """Return the monotonic time of the last event that `track_namespace` waits for, or minus infinity."""
        return self._last_ready.get(namespace, -math.inf)

    def has_dependents(self, dependency: Key) -> bool:
        """Return True if any resource depends on the object."""
        return dependency in self._by_dependency

    def dependencies_of(self, key: Key) -> list[Key]:
        """Return what the last reconcile of a resource has tracked."""
        return [each.key for each in self._by_dependent.get(key, ())]

    def forget(self, key: Key) -> None:
        """Remove all dependencies of a key that was deleted or is about to be reconciled again."""
        self._status_watchers.discard(key)
        self._namespace_watchers.get(key.namespace, set()).discard(key)
        for dependency in self._by_dependent.pop(key, ()):
            dependency.dependents = without_member(dependency.dependents, key)
            if not dependency.dependents:
                del self._by_dependency[dependency.key]

    def keys_to_enqueue(self, before: Object | None, after: Object | None) -> Iterable[ReconcileRequest]:
        """Return the keys to enqueue for a watch event."""
        return (*self._dependents(before, after), *self._on_ready(before, after))

    def _on_ready(self, before: Object | None, after: Object | None) -> Iterable[ReconcileRequest]:
        if before is not None and after is None and before.kind == NAMESPACES.kind:
            self._last_ready.pop(before.name, None)
            self._namespace_watchers.pop(before.name, None)
        if before is None or after is None or not after.namespace:
            return ()
        if not is_applied(after) or is_applied(before):
            return ()
        self._last_ready[after.namespace] = monotonic()
        return [(key, Priority.RETRY) for key in self._namespace_watchers.pop(after.namespace, ())]

    def _dependents(self, before: Object | None, after: Object | None) -> Iterable[ReconcileRequest]:
        changed = after or before
        if changed is None or changed.key not in self._by_dependency:
            return ()
        dependents: Collection[Key] = self._by_dependency[changed.key].dependents
        if before is not None and after is not None and relevant_state(before) == relevant_state(after):
            dependents = self._status_watchers.intersection(dependents) if before.status != after.status else ()
        creator = holder_key(after) if before is None and after is not None and after.kind == CLAIM.kind else None
        return tuple((key, Priority.RETRY) for key in dependents if key != creator)


def holder_key(claim: Object) -> Key:
    """Return the key of the resource that holds a stored claim, without parsing its spec."""
    holder = claim.spec["holder"]
    return Key(holder["kind"], holder["namespace"], holder["name"])


def relevant_state(dependency: Object | None) -> object:
    """Return the parts of an object whose change affects its dependents."""
    if dependency is None:
        return None
    if dependency.kind == CLAIM.kind:
        spec = dependency.spec
        # An owner may withdraw a consent before the cache shows it in the claim of the rule.
        consents = [each["object"] for each in spec.get("consents", ())]
        return {**spec["holder"], "since": None}, [spec.get(each) for each in _CLAIM_FIELDS], consents
    if dependency.kind == NAMESPACES.kind:
        return dependency.labels, [dependency.annotations.get(each) for each in NAMESPACE_ANNOTATIONS]
    if dependency.kind == SECRETS.kind:
        return dependency.resource_version
    status = dependency.status
    ready = [(each.status, each.observed_generation) for each in get_conditions(dependency) if each.type == "Ready"]
    verified = [status.get(each) for each in ("account", "secretResourceVersion", "role", "privilegedRoles")]
    requests = [dependency.annotations.get(each) for each in _DEPENDENT_ANNOTATIONS]
    return dependency.uid, dependency.deleting, dependency.generation, requests, ready, is_applied(dependency), verified
