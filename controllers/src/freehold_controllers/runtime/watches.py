"""Watch declarations, event priorities and cache transforms.

The transforms keep only the fields that a controller reads. A cached object must never be written back as a whole.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from freehold.kinds.account.providerconfig import PROVIDER_CONFIG
from freehold.kinds.common import UNOBSERVED
from freehold.kinds.resource import GroupResource
from freehold.kinds.secret_inputs import SecretKeyReference
from freehold.kinds.utility.fieldexport import FIELD_EXPORT
from freehold.kube.errors import ApiError
from freehold.kube.objects import Key, Object
from freehold.lifecycle.wishes import RECONCILE_NOW
from freehold_controllers.runtime import kept
from freehold_controllers.runtime.lines import Priority

Wake = tuple[Key, Priority]
"""A key to reconcile and its priority."""

_SECRET_REFERENCE = frozenset(SecretKeyReference.model_fields)


def _none(*_: object) -> Iterable[Wake]:
    return ()


def works_with_nothing(_: Object) -> str:
    """Return the group for resources that use no external system that could hang."""
    return ""


@dataclass(frozen=True, slots=True)
class Watch:
    """A resource type to watch.

    Attributes:
        reconciled: True if the objects themselves are reconciled, at the priority from `change_priority`.
        map_change: Maps (before, after) to additional keys to enqueue.
        map_failure: Maps a watch failure, or None on recovery, to keys to enqueue.
        group: Names the external system that an object uses and that may hang, or returns "".
        transform: Trims an object for the cache. `map_change` and `group` see only the result.
        large: True if there may be thousands of objects. They are cached compressed, and work may start before the list
            is complete.
        namespace: Namespace to watch, or None for all.
    """

    path: GroupResource
    reconciled: bool = False
    wakes: Callable[[Object | None, Object | None], Iterable[Wake]] = _none
    fails: Callable[[ApiError | None], Iterable[Wake]] = _none
    group: Callable[[Object], str] = works_with_nothing
    keep: Callable[[Object], Object] = kept.content
    many: bool = False
    namespace: str | None = None
    label_selector: str | None = None
    field_selector: str | None = None


def urgency(before: Object | None, after: Object) -> Priority | None:
    """Return the priority at which a change enqueues the object itself, or None if it needs no reconcile.

    Changes to status and finalizers are ignored. The controller writes those, so each reconcile would otherwise trigger
    the next. `before` is None for an object that is new to this process.
    """
    if before is None or before.uid != after.uid:
        return at_first_sight(after)
    if _wishes(before) == _wishes(after):
        return None
    return Priority.DELETION if after.deleting else Priority.CHANGE


def at_first_sight(found: Object) -> Priority:
    """Return the priority of an object that is new to this process, based on its status."""
    if found.deleting:
        return Priority.DELETION
    seen = found.status.get("observedGeneration", UNOBSERVED)
    if seen != found.generation:
        return Priority.CREATION if seen == UNOBSERVED else Priority.CHANGE
    # A dependency enqueues a waiting object only after a reconcile has registered it. It may be ready already.
    conditions = found.status.get("conditions") or ()
    waits = any(each["type"] in ("Ready", "Synced") and each["status"] != "True" for each in conditions)
    asked = found.annotations.get(RECONCILE_NOW) not in (None, found.status.get("lastHandledReconcileNow"))
    # The same applies to objects that propagate values. A new password must not wait for the paced initial sync.
    passes_on = found.kind in (PROVIDER_CONFIG.kind, FIELD_EXPORT.name) or _names_secret(found.spec)
    return Priority.RETRY if waits or asked or passes_on else Priority.RESYNC


def _names_secret(part: object) -> bool:
    """Return True if part of a spec has the shape of a Secret reference. Parsing every spec would slow startup."""
    if isinstance(part, dict):
        return part.keys() == _SECRET_REFERENCE or any(map(_names_secret, part.values()))
    return isinstance(part, list) and any(map(_names_secret, part))


def _wishes(resource: Object) -> object:
    """Return the parts of a resource that users control."""
    return resource.generation, resource.deleting, kept.ours(resource.annotations)
