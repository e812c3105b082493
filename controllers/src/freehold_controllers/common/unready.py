"""In-memory index of the resources that are not Ready. Only they can be waiting for a claim or being deleted."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from collections.abc import Set as AbstractSet

from freehold.api.annotations import FINALIZER
from freehold.kube.conditions import is_applied
from freehold.kube.objects import Key, Object


class UnreadyIndex:
    """Index of the cached resources that are not Ready for their current generation, or are being deleted."""

    def __init__(self) -> None:
        self._keys: defaultdict[tuple[str, str], set[Key]] = defaultdict(set)
        self._terminating: dict[str, dict[Key, str | None]] = {}
        self._by_role: dict[str, dict[str, set[Key]]] = {}

    def on_change(self, before: Object | None, after: Object | None) -> None:
        """Update the index from a watch event."""
        if resource := after or before:
            self._remove_terminating(resource.key)
        if after is not None and after.deleting and FINALIZER in after.finalizers:
            self._add_terminating(after.key, after.spec.get("useRole"))
        if after is not None and not after.deleting and not is_applied(after):
            self._keys[after.kind, after.namespace].add(after.key)
        elif (resource := after or before) and (keys := self._keys.get((resource.kind, resource.namespace))):
            keys.discard(resource.key)
            if not keys:
                del self._keys[resource.kind, resource.namespace]

    def find(self, kind: str, namespace: str) -> list[Key]:
        """Return the sorted keys of one kind in a namespace, without those that are being deleted."""
        return sorted(self._keys.get((kind, namespace), ()))

    def terminating(self, namespace: str) -> AbstractSet[Key]:
        """Return the resources of a namespace that are being deleted and still have the finalizer."""
        return self._terminating.get(namespace, {}).keys()

    def terminating_by_role(self, namespace: str) -> Mapping[str, AbstractSet[Key]]:
        """Return the `terminating` resources that set `useRole`, by that role."""
        return self._by_role.get(namespace, {})

    def _add_terminating(self, key: Key, role: str | None) -> None:
        self._terminating.setdefault(key.namespace, {})[key] = role
        if role:
            self._by_role.setdefault(key.namespace, {}).setdefault(role, set()).add(key)

    def _remove_terminating(self, key: Key) -> None:
        keys = self._terminating.get(key.namespace, {})
        if role := keys.pop(key, None):
            roles = self._by_role[key.namespace]
            roles[role].remove(key)
            if not roles[role]:
                del roles[role]
        if not keys:
            self._terminating.pop(key.namespace, None)
            self._by_role.pop(key.namespace, None)
