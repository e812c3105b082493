"""Conversion of reconcile results to conditions, and status updates by server-side apply."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Literal

from freehold.kinds.common import Condition, Status
from freehold.kinds.resource import GroupResource
from freehold.kube.client import Kube
from freehold.kube.conditions import STALLED, condition, conditions_of
from freehold.kube.objects import Object
from freehold.lifecycle.decision import Stop
from freehold.lifecycle.reasons import AWAITED, PASSING, Reason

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

_ABNORMAL = frozenset({DRIFT_DETECTED, DELETE_BLOCKED, STALLED, IN_USE, CIRCUIT_OPEN})
"""Condition types for which True indicates a problem."""


@dataclass(frozen=True, slots=True)
class Verdict:
    """The new status, reason and message of a condition."""

    status: Literal["True", "False"]
    reason: Reason
    message: str


Verdicts = Mapping[str, Verdict | None]
"""Updates by condition type. None keeps the existing condition. Types that are not listed are removed."""


def verdicts_of(stop: Stop, found: Object) -> Verdicts:
    """Return the condition updates for a blocked reconcile."""
    no, yes = (Verdict(status, stop.reason, stop.message) for status in ("False", "True"))
    verdicts: dict[str, Verdict | None] = {
        READY: None if stays_ready(stop, found) else no,
        SYNCED: yes if stop.reason is Reason.OBSERVE_ONLY else no,
    }
    if stop.passing:
        verdicts |= {DRIFT_DETECTED: None, CONVERGING: None}
    if stop.condition:
        verdicts[stop.condition] = yes if stop.condition in _ABNORMAL else no
    if stalls(stop):
        verdicts[STALLED] = yes
    return verdicts


def stays_ready(stop: Stop, found: Object) -> bool:
    """Return True if a Ready resource remains Ready, because the failure reveals nothing about its object."""
    ready = next((each for each in conditions_of(found) if each.type == READY), None)
    if ready is None or ready.status != "True":
        return False
    # After an outage, Ready is valid only for the same generation. Pausing changes the generation but requests no
    # change to the object.
    current = ready.observed_generation == found.generation
    return (stop.passing and current) or stop.reason is Reason.RECONCILE_PAUSED


def stalls(stop: Stop) -> bool:
    """Return True if the failure needs intervention. Tools that use kstatus treat Stalled as failed."""
    return not (stop.passing or stop.soon or stop.reason in PASSING or stop.reason in AWAITED)


def well(found: Object) -> bool:
    """Return True if the resource is Ready and Synced and no condition other than Overridden reports a problem."""
    told = [each for each in conditions_of(found) if each.type != OVERRIDDEN]
    fine = all(each.status == ("False" if each.type in _ABNORMAL else "True") for each in told)
    return fine and {READY, SYNCED} <= {each.type for each in told}


def conditions(found: Object, verdicts: Verdicts, now: datetime) -> list[Condition]:
    """Apply updates to the resource's current conditions and return the result. `now` is the API server's time."""
    previous = conditions_of(found)
    kept = [each for each in previous if each.type in verdicts and verdicts[each.type] is None]
    new = [
        condition(
            type_,
            verdict.status,
            verdict.reason,
            verdict.message,
            generation=found.generation,
            previous=previous,
            now=now,
        )
        for type_, verdict in verdicts.items()
        if verdict is not None
    ]
    return sorted((*kept, *new), key=lambda each: (each.type not in (READY, SYNCED), each.type))


def has(found: Object, status: Status) -> bool:
    """Return True if the resource already has this status."""
    present = _present(found, type(status))
    return present is not None and _body(present) == _body(status)


async def write(kube: Kube, path: GroupResource, found: Object, status: Status, manager: str) -> Object:
    """Apply the complete status if it has changed, and return the updated resource.

    The write is conditional on the resourceVersion. Otherwise a deleted and recreated resource could receive a status
    that lists fields which were never sent. A uid would not prevent this, because the API server ignores it in status
    updates of custom resources.

    Raises:
        Conflict: The resource has changed since it was read.
        NotFound: The resource no longer exists.
    """
    if has(found, status):
        return found
    manifest = {
        "apiVersion": path.api_version,
        "kind": path.kind,
        "metadata": {"name": found.name, "namespace": found.namespace, "resourceVersion": found.resource_version},
        "status": _body(status),
    }
    return await kube.apply(path, found.name, found.namespace, manifest, field_manager=manager, subresource="status")


def _body(status: Status) -> dict[str, object]:
    return status.model_dump(mode="json", by_alias=True, exclude_none=True)


def _present(found: Object, model: type[Status]) -> Status | None:
    try:
        return model.model_validate(found.status)
    except ValueError:
        return None
