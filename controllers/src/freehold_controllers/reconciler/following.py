"""Dependency tracking between resources.

Each reconcile registers the objects it reads. A change to one of them enqueues the resource, so no polling is needed.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass, field

from freehold.claim_rules import HAND_OVER_ANNOTATION
from freehold.claims import CLAIM
from freehold.kinds.account.providerconfig import ABANDON_DEPENDENTS, CONFIRMED_UNTIL
from freehold.kube.conditions import conditions_of
from freehold.kube.objects import NAMESPACES, SECRETS, Key, Object
from freehold_controllers.runtime.lines import Priority
from freehold_controllers.runtime.watches import Wake

_ASKED_OF_FOLLOWERS = (HAND_OVER_ANNOTATION, ABANDON_DEPENDENTS, CONFIRMED_UNTIL)
"""Annotations that affect the dependents of the annotated object."""


@dataclass(frozen=True, slots=True)
class _Topic:
    """A watched object and its dependents, who all share this one instance."""

    key: Key
    followers: set[Key] = field(default_factory=set)


class Following:
    """Maps resources to the objects they depend on.

    The state is not persisted, because a replica reconciles all keys of a shard when it acquires the shard.
    """

    def __init__(self) -> None:
        self._topics: dict[Key, list[_Topic]] = {}
        self._followed: dict[Key, _Topic] = {}
        self._close: set[Key] = set()

    def follow(self, key: Key, topic: Key, *, closely: bool = False) -> None:
        """Enqueue `key` when `dependency` changes. Call this before reading the dependency, so that no change is
        missed.

        Args:
            any_status_change: Also enqueue on every status change. This applies to all dependencies of `key`.
        """
        known = self._followed.get(topic) or self._followed.setdefault(topic, _Topic(topic))
        if key not in known.followers:
            known.followers.add(key)
            self._topics.setdefault(key, []).append(known)
        if closely:
            self._close.add(key)

    def followed(self, topic: Key) -> bool:
        """Return True if any resource depends on the object."""
        return topic in self._followed

    def forget(self, key: Key) -> None:
        """Remove all dependencies of a key that was deleted or is about to be reconciled again."""
        self._close.discard(key)
        for topic in self._topics.pop(key, ()):
            topic.followers.remove(key)
            if not topic.followers:
                del self._followed[topic.key]

    def wakes(self, before: Object | None, after: Object | None) -> Iterable[Wake]:
        """Return the keys to enqueue for a watch event."""
        changed = after or before
        if changed is None or changed.key not in self._followed:
            return ()
        followers: Collection[Key] = self._followed[changed.key].followers
        if before is not None and after is not None and _bearing(before) == _bearing(after):
            followers = self._close.intersection(followers) if before.status != after.status else ()
        author = _holder(after) if before is None and after is not None and after.kind == CLAIM.kind else None
        return tuple((key, Priority.RETRY) for key in followers if key != author)


def _holder(claim: Object) -> Key:
    """Return the key of a claim's holder, which need not be enqueued for the creation of its own claim."""
    holder = claim.spec["holder"]
    return Key(holder["kind"], holder["namespace"], holder["name"])


def _bearing(topic: Object | None) -> object:
    """Return the parts of an object whose change affects its dependents."""
    if topic is None:
        return None
    if topic.kind == CLAIM.kind:
        return {**topic.spec["holder"], "since": None}
    if topic.kind == NAMESPACES.kind:
        return topic.labels
    if topic.kind == SECRETS.kind:
        return topic.resource_version
    status = topic.status
    ready = [(each.status, each.observed_generation) for each in conditions_of(topic) if each.type == "Ready"]
    known = (status.get("account"), status.get("secretResourceVersion"))
    asked = [topic.annotations.get(each) for each in _ASKED_OF_FOLLOWERS]
    return topic.uid, topic.deleting, topic.generation, asked, ready, known
