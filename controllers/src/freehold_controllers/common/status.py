"""The status writer of all reconcilers, and the conditions of the Snowflake kinds.

Ready describes the external object, and Synced the last reconcile. A `Blocked` is the reason that a reconcile cannot
continue. An object has *stopped* if it no longer does its work, such as a task that was suspended after failed runs.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from typing import ClassVar, Generic, Literal, Self, TypeVar

import orjson

from freehold.api import annotations as api_annotations
from freehold.api.blocked import Blocked, BlockedBy
from freehold.api.common import Condition, ProviderReference, Status, WaitingFor
from freehold.api.messages import Reader, remedy_text
from freehold.api.reasons import Reason
from freehold.api.resource import ResourceType
from freehold.base.identity import digest
from freehold.base.text import truncate_middle
from freehold.catalog.provider_reference import reader_of, with_provider_of
from freehold.kube.client import KubeClient
from freehold.kube.conditions import (
    MAX_MESSAGE_BYTES,
    RECONCILING,
    STALLED,
    build_condition,
    get_conditions,
    has_condition,
)
from freehold.kube.events import EventType
from freehold.kube.objects import Object
from freehold_controllers.common.context import CommonDependencies

S = TypeVar("S", bound=Status)

READY = "Ready"
SYNCED = "Synced"
DRIFT_DETECTED = "DriftDetected"
CONVERGING = "Converging"
REFERENCES_RESOLVED = "ReferencesResolved"
DELETE_BLOCKED = "DeleteBlocked"
REVOKE_PENDING = "RevokePending"
"""True on a grant resource while a removed rule has grants left to revoke."""
IN_USE = "InUse"
SECRET_PROTECTED = "SecretProtected"  # noqa: S105
"""False on a ProviderConfig whose Secret could be deleted before the resources that need it."""
UNDECLARED_GRANTS = "UndeclaredGrants"
"""True on a role that has privileges or members that no resource declares."""
UNDECLARED_CREDENTIALS = "UndeclaredCredentials"
"""True on a service user that has credentials that no resource declares."""
UNDECLARED_SETTINGS = "UndeclaredSettings"
"""True on an object with an unset field that gives more access or protects less than its default."""
UNDECLARED_OWNER = "UndeclaredOwner"
"""True on an object whose ownership has moved to a role that no resource declares."""
NOTICE = "Notice"
"""True while `status.notices` has entries. Its message repeats them."""
CIRCUIT_OPEN = "CircuitOpen"
"""True on a ProviderConfig whose circuit breaker is open, at least in the controller that reconciles it."""

_INFORMATIONAL = frozenset({NOTICE, UNDECLARED_GRANTS, UNDECLARED_CREDENTIALS, UNDECLARED_OWNER, UNDECLARED_SETTINGS})
"""Condition types that inform, and do not make a resource unhealthy."""
_ABNORMAL_TRUE = frozenset({RECONCILING, DRIFT_DETECTED, DELETE_BLOCKED, REVOKE_PENDING, STALLED, IN_USE, CIRCUIT_OPEN})
"""Condition types for which True indicates a problem."""

_MAX_REQUEST_BYTES = 512
_SPEC_HASH_LENGTH = 16


@dataclass(frozen=True, slots=True)
class ConditionUpdate:
    """The new state of a condition. `waiting` means that it is False because work is in progress.

    The `remedy` and `waiting_for` of Synced, or else of Ready, become the status fields of these names. The
    `offered_tokens` of all conditions do so too.
    """

    status: Literal["True", "False"]
    reason: str
    message: str
    waiting: bool = False
    remedy: str = ""
    waiting_for: WaitingFor | None = None
    offered_tokens: tuple[str, ...] = ()

    @classmethod
    def of(cls, blocked: Blocked, reader: Reader) -> Self:
        """Return the False condition that reports a blocked reconcile."""
        return cls(
            "False",
            blocked.reason,
            blocked.render(reader),
            # No work is in progress if, for example, a member of a role was replaced.
            waiting=blocked.is_waiting and not blocked.caused_by_others,
            remedy=remedy_text(blocked.remedy, reader),
            waiting_for=blocked.waiting_for,
            offered_tokens=blocked.offered_tokens,
        )

    @property
    def is_true(self) -> bool:
        return self.status == "True"


ConditionUpdates = Mapping[str, ConditionUpdate | None]
"""Updates by condition type. None keeps the existing condition. Types that are not listed are removed."""


class StatusWriter(Generic[S]):
    """Writes the status and Events of one resource during one reconcile.

    The status is written only if it changes. A write raises `Conflict` if the resource has changed since it was read,
    and `NotFound` if it no longer exists.
    """

    leading_conditions: ClassVar[Collection[str]] = (READY, SYNCED)
    """Condition types that are listed before all others."""

    def __init__(self, deps: CommonDependencies, path: ResourceType, model: type[S], resource: Object) -> None:
        self._resource = resource
        self._deps = deps
        self._path = path
        self._model = model
        self._parsed_status: S | None = None
        self._parsed_resource: Object | None = None

    @property
    def resource(self) -> Object:
        """The resource as last read or written. A write keeps the default ProviderConfig of this reconcile."""
        return self._resource

    @resource.setter
    def resource(self, written: Object) -> None:
        # The API server's response lacks the default ProviderConfig, which is filled in from the Namespace.
        self._resource = with_provider_of(written, self._resource)

    @property
    def stored(self) -> S:
        """The status as last read or written."""
        if self._parsed_status is None or self._parsed_resource is not self.resource:
            self._parsed_status = parse_status(self._model, self.resource)
            self._parsed_resource = self.resource
        return self._parsed_status

    async def report_ready(self, message: str, drift: str = "", stopped: str = "", /, **fields: object) -> None:
        """Report a successful reconcile: set Synced and Ready to True, and write the other status `fields`.

        Args:
            message: The message of both conditions.
            drift: Describes any drift that was not corrected. It sets DriftDetected.
            stopped: Describes why the object has stopped, if it has. It sets Stalled, and Ready to False.
        """
        updates = {
            READY: ConditionUpdate("True", Reason.AVAILABLE, message),
            SYNCED: ConditionUpdate("True", Reason.RECONCILE_SUCCESS, message),
            **self.warning_condition(DRIFT_DETECTED, Reason.DRIFT_DETECTED, drift),
            **self.warning_condition(STALLED, Reason.STOPPED, stopped),
        }
        if stopped:
            updates[READY] = ConditionUpdate("False", Reason.STOPPED, stopped)
        await self.write_conditions(updates, **fields)

    async def report_blocked(self, blocked: Blocked, drift: str = "", **fields: object) -> None:
        """Report the reason for a blocked reconcile in the status and, if it is new, in an Event."""
        updates = {
            **blocked_conditions(blocked, self.resource),
            **self.warning_condition(DRIFT_DETECTED, Reason.DRIFT_DETECTED, drift),
        }
        text = blocked.render(reader_of(self.resource))
        if type_ := _event_type(blocked, self.resource, text):
            message = f"{text} ({blocked.trace})" if blocked.trace else text
            self.record_event(blocked.reason, message, type_=type_)
        await self.write_conditions(updates, **fields)

    def warning_condition(self, type_: str, reason: str, message: str) -> ConditionUpdates:
        """Return the update that sets a warning condition, and record an Event if the message is new.

        An empty message returns no update, which removes the condition.
        """
        if not message:
            return {}
        if not has_condition(self.resource, message, type=type_):
            self.record_event(reason, message, type_="Warning")
        return {type_: ConditionUpdate("True", reason, message)}

    def record_event(self, reason: str, message: str, *, type_: EventType = "Normal") -> None:
        """Record an Event on the resource."""
        self._deps.record_event(self.resource, reason, message, type_=type_)

    async def write_conditions(self, updates: ConditionUpdates, **fields: object) -> None:
        """Write the conditions and other status fields, and mark the current generation as observed."""
        conditions = merge_conditions(self.resource, updates, self._deps.now, self.leading_conditions)
        if outcome := updates.get(SYNCED) or updates.get(READY):
            fields["waiting_for"] = outcome.waiting_for
            fields["remedy"] = truncate_middle(outcome.remedy, MAX_MESSAGE_BYTES) or None
            fields["offered_tokens"] = sorted(self._offered_tokens(updates)) or None
            if not outcome.waiting:
                fields["last_handled_reconcile_now"] = reconcile_request(self.resource)
        fields["paused_since"] = self._paused_since()
        reference = self.resource.spec.get("providerRef")
        if reference is not None:
            # The stored spec lacks the default of the Namespace, so `kubectl get` shows this field.
            fields["provider_config"] = ProviderReference.model_construct(**reference).name
        await self.write_fields(observed_generation=self.resource.generation, conditions=conditions, **fields)

    async def write_fields(self, **fields: object) -> None:
        """Write only these status fields, for example ahead of the action that they describe."""
        await self._apply(self.stored.model_copy(update=fields))

    def _paused_since(self) -> datetime | None:
        """Return the start of the resource's own pause, or None.

        No condition has that time: Synced may have been False before the pause, or may report a denial during it.
        """
        if not self.resource.spec.get("paused"):
            return None
        return self.stored.paused_since or self._deps.now.replace(microsecond=0)

    def _offered_tokens(self, updates: ConditionUpdates) -> set[str]:
        """Return the confirmation tokens that the conditions offer after these updates."""
        tokens = {token for update in updates.values() if update for token in update.offered_tokens}
        keeps_drift = DRIFT_DETECTED in updates and updates[DRIFT_DETECTED] is None
        if keeps_drift and any(condition.type == DRIFT_DETECTED for condition in get_conditions(self.resource)):
            # An outage keeps this condition, with the token in its message.
            tokens.update(self.stored.offered_tokens or ())
        return tokens

    async def _apply(self, new: S) -> None:
        """Write the complete status if it has changed, and keep the updated resource for the next write."""
        new = new.model_copy(update={"ready_spec_hash": self._ready_spec_hash(new)})
        self.resource = await write(self._deps.kube, self._path, self.resource, new, self._deps.manager)

    def _ready_spec_hash(self, new: S) -> str | None:
        """Return `readySpecHash` for a status. A failure clears it, so that no pause makes a failed resource Ready."""
        ready = next((condition for condition in new.conditions or () if condition.type == READY), None)
        if ready is None or (ready.status != "True" and ready.reason != Reason.RECONCILE_PAUSED):
            return None
        is_current = ready.status == "True" and ready.observed_generation == self.resource.generation
        return spec_hash(self.resource) if is_current else new.ready_spec_hash


def spec_hash(resource: Object) -> str:
    """Return the hash of the spec without `paused`."""
    spec = {name: value for name, value in resource.spec.items() if name != "paused"}
    return digest(orjson.dumps(spec, option=orjson.OPT_SORT_KEYS).decode())[:_SPEC_HASH_LENGTH]


def has_applied_spec(resource: Object, applied_generation: int | None) -> bool:
    """Return True if the spec of a paused resource is, apart from `paused`, the one that was last applied.

    If a commit removes a member during a pause, Helm and Flux must not take it for done. The generation cannot show
    that, because the pause raises it too. Version 0.2.0 stored no hash, so there one step is taken for the pause.
    """
    if applied_generation == resource.generation:
        return True
    if recorded := resource.status.get("readySpecHash"):
        return bool(recorded == spec_hash(resource))
    return bool(resource.spec.get("paused")) and applied_generation == resource.generation - 1


def reconcile_request(resource: Object) -> str | None:
    """Return the truncated reconcile-now annotation. Each new value triggers one deep observation."""
    request = resource.annotations.get(api_annotations.RECONCILE_NOW)
    if not request:
        return request
    return truncate_middle(request, _MAX_REQUEST_BYTES)


def parse_status(model: type[S], resource: Object) -> S:
    """Parse the status of a resource, without the fields that are invalid, for example after a manual edit."""
    return model.readable_part(resource.status)


def blocked_conditions(blocked: Blocked, resource: Object) -> ConditionUpdates:
    """Return the condition updates for a blocked reconcile. None keeps a condition as it is.

    Ready and Synced normally become False with the same message. An outage reveals nothing about the object, so it
    keeps the conditions that describe the object. A resource that only observes has done all it may, so it is Synced.
    """
    as_false = ConditionUpdate.of(blocked, reader_of(resource))
    as_true = replace(as_false, status="True")
    updates: dict[str, ConditionUpdate | None] = {
        READY: None if stays_ready(blocked, resource) else as_false,
        SYNCED: as_true if blocked.reason is Reason.OBSERVE_ONLY else as_false,
    }
    if blocked.reason is Reason.RECONCILE_PAUSED and not resource.deleting:
        updates[READY] = _ready_during_pause(resource, as_false)
    remains_stopped = updates[READY] is None and _has_stopped(resource)
    if remains_stopped:
        updates[STALLED] = None
    if blocked.keeps_ready:
        updates |= {DRIFT_DETECTED: None, CONVERGING: None}
    if blocked.condition:
        updates[blocked.condition] = as_true if blocked.condition in _ABNORMAL_TRUE else as_false
    if blocked.is_stalled:
        updates[STALLED] = as_true
    elif blocked.lacks_dependency and not resource.deleting:
        updates[RECONCILING] = as_true
    return updates


def _ready_during_pause(resource: Object, paused: ConditionUpdate) -> ConditionUpdate | None:
    """Return the Ready condition of a paused resource, or None to keep it. A reverted edit makes it True again."""
    ready = next(iter(get_conditions(resource, READY)), None)
    if ready is None:
        return not_applied(paused)
    if ready.status == "True" or ready.reason == Reason.STOPPED:
        return None if has_applied_spec(resource, ready.observed_generation) else not_applied(paused)
    if has_applied_spec(resource, applied_generation=None):
        return ConditionUpdate("True", Reason.AVAILABLE, "The spec is the one that was last applied.")
    return not_applied(paused)


def not_applied(paused: ConditionUpdate) -> ConditionUpdate:
    """Return the Ready condition of a resource whose spec waits for the end of a pause."""
    return replace(paused, message=f"The spec is not applied: {paused.message}")


def _event_type(blocked: Blocked, resource: Object, text: str) -> EventType | None:
    """Return the type of the Event for a blocked reconcile, or None if there is nothing new to report.

    A RoleAccess that is applied together with its Schema waits for it. That gives a warning only once it stalls.
    """
    if blocked.by is BlockedBy.OVERDUE_DEPENDENCY:
        return None if has_condition(resource, text, type=STALLED) else "Warning"
    if blocked.by is BlockedBy.PROGRESS or has_condition(resource, text, reason=blocked.reason):
        return None
    may_be_in_same_apply = blocked.lacks_dependency and not blocked.is_stalled and not resource.deleting
    return "Normal" if may_be_in_same_apply or blocked.reason is Reason.RECONCILE_PAUSED else "Warning"


def stays_ready(blocked: Blocked, resource: Object) -> bool:
    """Return True if a Ready or stopped resource remains so, because the failure reveals nothing about its object."""
    ready = next((condition for condition in get_conditions(resource) if condition.type == READY), None)
    if ready is None or (ready.status != "True" and ready.reason != Reason.STOPPED):
        return False
    # After an outage, Ready is valid only for the same generation. A paused deletion leaves the object as it is.
    is_current_generation = ready.observed_generation == resource.generation
    return (blocked.keeps_ready and is_current_generation) or blocked.reason is Reason.RECONCILE_PAUSED


def is_healthy(resource: Object) -> bool:
    """Return True if the resource is Ready and Synced and no condition, except for notices, reports a problem."""
    return is_settled(resource) and not _has_stopped(resource)


def is_settled(resource: Object) -> bool:
    """Return True if the conditions show nothing that another reconcile could improve.

    Ready and Synced must be present, and no condition may report a problem. Notices do not count. Neither does an
    object that has stopped by itself, such as a stalled pipe, because a reconcile does not restart it.
    """
    conditions = get_conditions(resource)
    for condition in conditions:
        if condition.type in _INFORMATIONAL or condition.reason == Reason.STOPPED:
            continue
        healthy_status = "False" if condition.type in _ABNORMAL_TRUE else "True"
        if condition.status != healthy_status:
            return False
    return {READY, SYNCED} <= {condition.type for condition in conditions}


def _has_stopped(resource: Object) -> bool:
    """Return True if a condition says that the object has stopped by itself, such as a stalled pipe."""
    return any(condition.reason == Reason.STOPPED for condition in get_conditions(resource))


def merge_conditions(
    resource: Object, updates: ConditionUpdates, now: datetime, leading: Collection[str] = (READY, SYNCED)
) -> list[Condition]:
    """Return the updated conditions of a resource, with the `leading` types first. `now` is the API server's time.

    An update of None keeps the existing condition. A condition whose type is not in `updates` is removed.
    """
    previous = get_conditions(resource)
    kept = [condition for condition in previous if condition.type in updates and updates[condition.type] is None]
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
    return sorted((*kept, *new), key=lambda condition: (condition.type not in leading, condition.type))


def is_unchanged(resource: Object, status: Status) -> bool:
    """Return True if the resource already has this status."""
    try:
        return serialize(status.model_validate(resource.status)) == serialize(status)
    except ValueError:
        return False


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
        "status": serialize(status),
    }
    return await kube.apply(
        path, resource.name, resource.namespace, manifest, field_manager=manager, subresource="status"
    )


def serialize(status: Status) -> dict[str, object]:
    """Return a status as the API server stores it."""
    return status.model_dump(mode="json", by_alias=True, exclude_none=True)
