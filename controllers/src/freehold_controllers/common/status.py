"""Conversion of reconcile results to conditions, and status updates by server-side apply."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Literal

from freehold.api.common import Condition, Status
from freehold.api.reasons import RETRYABLE, WAITING, Blocked, Reason
from freehold.api.resource import ResourceType
from freehold.kube.client import KubeClient
from freehold.kube.conditions import STALLED, build_condition, get_conditions
from freehold.kube.objects import Object

READY = "Ready"
SYNCED = "Synced"
DRIFT_DETECTED = "DriftDetected"
CONVERGING = "Converging"
REFERENCES_RESOLVED = "ReferencesResolved"
DELETE_BLOCKED = "DeleteBlocked"
OVERRIDDEN = "Overridden"
"""True on a grant that is in sync but has no effect because other grants override it."""
IN_USE = "InUse"
CREDENTIALS_HELD = "CredentialsHeld"
"""False on a ProviderConfig whose Secret could be deleted before the resources that need it."""
CIRCUIT_OPEN = "CircuitOpen"
"""True on a ProviderConfig whose circuit breaker is open, at least in the controller that reconciles it."""

_ABNORMAL_TRUE = frozenset({DRIFT_DETECTED, DELETE_BLOCKED, STALLED, IN_USE, CIRCUIT_OPEN})
"""Condition types for which True indicates a problem."""


@dataclass(frozen=True, slots=True)
class ConditionUpdate:
    """The new status, reason and message of a condition."""

    status: Literal["True", "False"]
    reason: str
    message: str


ConditionUpdates = Mapping[str, ConditionUpdate | None]
"""Updates by condition type. None keeps the existing condition. Types that are not listed are removed."""


def blocked_conditions(blocked: Blocked, resource: Object) -> ConditionUpdates:
    """Return the condition updates for a blocked reconcile."""
    as_false, as_true = (ConditionUpdate(status, blocked.reason, blocked.message) for status in ("False", "True"))
    updates: dict[str, ConditionUpdate | None] = {
        READY: None if stays_ready(blocked, resource) else as_false,
        SYNCED: as_true if blocked.reason is Reason.OBSERVE_ONLY else as_false,
    }
    if blocked.keeps_ready:
        updates |= {DRIFT_DETECTED: None, CONVERGING: None}
    if blocked.condition:
        updates[blocked.condition] = as_true if blocked.condition in _ABNORMAL_TRUE else as_false
    if is_stalled(blocked):
        updates[STALLED] = as_true
    return updates


def stays_ready(blocked: Blocked, resource: Object) -> bool:
    """Return True if a Ready resource remains Ready, because the failure reveals nothing about its object."""
    ready = next((each for each in get_conditions(resource) if each.type == READY), None)
    if ready is None or ready.status != "True":
        return False
    # After an outage, Ready is valid only for the same generation. Pausing changes the generation but requests no
    # change to the object.
    current = ready.observed_generation == resource.generation
    return (blocked.keeps_ready and current) or blocked.reason is Reason.RECONCILE_PAUSED


def is_stalled(blocked: Blocked) -> bool:
    """Return True if the failure needs intervention. Tools that use kstatus treat Stalled as failed."""
    return not (blocked.keeps_ready or blocked.retryable or blocked.reason in RETRYABLE or blocked.reason in WAITING)


def is_healthy(resource: Object) -> bool:
    """Return True if the resource is Ready and Synced and no condition other than Overridden reports a problem."""
    checked = [each for each in get_conditions(resource) if each.type != OVERRIDDEN]
    healthy = all(each.status == ("False" if each.type in _ABNORMAL_TRUE else "True") for each in checked)
    return healthy and {READY, SYNCED} <= {each.type for each in checked}


def merge_conditions(resource: Object, updates: ConditionUpdates, now: datetime) -> list[Condition]:
    """Apply updates to the resource's current conditions and return the result. `now` is the API server's time."""
    previous = get_conditions(resource)
    kept = [each for each in previous if each.type in updates and updates[each.type] is None]
    new = [
        build_condition(
            type_,
            update.status,
            update.reason,
            update.message,
            generation=resource.generation,
            previous=previous,
            now=now,
        )
        for type_, update in updates.items()
        if update is not None
    ]
    return sorted((*kept, *new), key=lambda each: (each.type not in (READY, SYNCED), each.type))


def is_unchanged(resource: Object, status: Status) -> bool:
    """Return True if the resource already has this status."""
    current = _parse_status(resource, type(status))
    return current is not None and _serialize(current) == _serialize(status)


async def write(kube: KubeClient, path: ResourceType, resource: Object, status: Status, manager: str) -> Object:
    """Apply the complete status if it has changed, and return the updated resource.

    The write is conditional on the resourceVersion. Otherwise a deleted and recreated resource could receive a status
    that lists fields which were never sent. A uid would not prevent this, because the API server ignores it in status
    updates of custom resources.

    Raises:
        Conflict: The resource has changed since it was read.
        NotFound: The resource no longer exists.
    """
    if is_unchanged(resource, status):
        return resource
    manifest = {
        "apiVersion": path.api_version,
        "kind": path.kind,
        "metadata": {
            "name": resource.name,
            "namespace": resource.namespace,
            "resourceVersion": resource.resource_version,
        },
        "status": _serialize(status),
    }
    return await kube.apply(
        path, resource.name, resource.namespace, manifest, field_manager=manager, subresource="status"
    )


def _serialize(status: Status) -> dict[str, object]:
    return status.model_dump(mode="json", by_alias=True, exclude_none=True)


def _parse_status(resource: Object, model: type[Status]) -> Status | None:
    try:
        return model.model_validate(resource.status)
    except ValueError:
        return None
