"""What a controller watches, and which keys a change wakes. Pure."""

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
"""A key to be reconciled, and how urgent that is."""

_SECRET_REFERENCE = frozenset(SecretKeyReference.model_fields)


def _none(*_: object) -> Iterable[Wake]:
    return ()


def works_with_nothing(_: Object) -> str:
    """The group of what works with nothing that may hang."""
    return ""


@dataclass(frozen=True, slots=True)
class Watch:
    """A resource type to be watched.

    Attributes:
        path: resource type.
        reconciled: whether its objects are reconciled themselves: they wake themselves by `urgency`.
        wakes: (before, after) a change to the further keys that it wakes.
        fails: (failure, or None when failing ends) to the keys that it wakes.
        group: object to the name of what it works with, which may hang; empty where that is nothing.
        keep: what the live copy keeps of an object; `wakes` and `group` see no more.
        many: whether there may be thousands: they are kept packed, and work may begin before all are listed.
        namespace: only this one; None for all.
        label_selector: only objects with these labels.
        field_selector: only objects with these fields.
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
    """How urgent a change makes an object's own reconcile; None when it means nothing to us.

    What we write ourselves, status and finalizers, must not wake us, or each reconcile would cause the next one.

    Args:
        before: the object before the change; None when it is new to us.
        after: the object now.
    """
    if before is None or before.uid != after.uid:
        return at_first_sight(after)
    if _wishes(before) == _wishes(after):
        return None
    return Priority.DELETION if after.deleting else Priority.CHANGE


def at_first_sight(found: Object) -> Priority:
    """How urgent an object is that is new to this process, by what its status says was done for it."""
    if found.deleting:
        return Priority.DELETION
    seen = found.status.get("observedGeneration", UNOBSERVED)
    if seen != found.generation:
        return Priority.CREATION if seen == UNOBSERVED else Priority.CHANGE
    # What waits for something is woken by it only once a pass has noted what that is. It may be ready meanwhile.
    conditions = found.status.get("conditions") or ()
    waits = any(each["type"] in ("Ready", "Synced") and each["status"] != "True" for each in conditions)
    asked = found.annotations.get(RECONCILE_NOW) not in (None, found.status.get("lastHandledReconcileNow"))
    # Likewise what passes on values of other objects: a new password mustn't wait for a paced first look.
    passes_on = found.kind in (PROVIDER_CONFIG.kind, FIELD_EXPORT.name) or _names_secret(found.spec)
    return Priority.RETRY if waits or asked or passes_on else Priority.RESYNC


def _names_secret(part: object) -> bool:
    """Whether a part of a spec refers to a Secret. Told by its shape: parsing every spec would hold up the start."""
    if isinstance(part, dict):
        return part.keys() == _SECRET_REFERENCE or any(map(_names_secret, part.values()))
    return isinstance(part, list) and any(map(_names_secret, part))


def _wishes(resource: Object) -> object:
    """What people ask for by means of a resource."""
    return resource.generation, resource.deleting, kept.ours(resource.annotations)
