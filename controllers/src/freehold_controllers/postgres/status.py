"""Collect the results of a reconcile, write the status if it changed and record Events for transitions."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Generic, TypeVar

from pydantic import ValidationError

from freehold.api.common import Condition
from freehold.api.reasons import Reason
from freehold.api.resource import ResourceType
from freehold.kube.conditions import STALLED, build_condition, get_conditions
from freehold.kube.objects import Object
from freehold.postgres.api.common import PhasedStatus
from freehold.postgres.cnpg.phases import Phase
from freehold_controllers.common import status
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.context import PostgresDependencies

S = TypeVar("S", bound=PhasedStatus)

READY, AVAILABLE, CONVERGED = "Ready", "Available", "Converged"

PAUSED = Reason.RECONCILE_PAUSED.value


@dataclass(frozen=True, slots=True)
class PostgresConditionUpdate:
    """A condition without timestamps.

    Attributes:
        waiting: The condition is false because work is in progress, not because of a failure.
    """

    is_true: bool
    reason: str
    message: str
    waiting: bool = False

    @classmethod
    def from_error(cls, error: ReconcileError) -> PostgresConditionUpdate:
        """Return the false condition that reports an error."""
        return cls(is_true=False, reason=error.reason, message=str(error), waiting=error.waiting)


class PostgresStatusWriter(Generic[S]):
    """Collects and writes the status of one resource.

    Attributes:
        resource: The resource as last read or written.
        before: The status at the start of the reconcile.
        conditions: Updates keyed by condition type. Other conditions are left unchanged.
        retry: True if any reported error is retryable.
    """

    def __init__(
        self, deps: PostgresDependencies, resource_type: ResourceType, model: type[S], resource: Object
    ) -> None:
        self.resource = resource
        self.before = _parse_status(model, resource)
        self.conditions: dict[str, PostgresConditionUpdate] = {}
        self.retry = False
        self._deps = deps
        self._resource_type = resource_type
        self._fields: dict[str, object] = {}

    @property
    def current(self) -> S:
        """The status with all field updates applied."""
        return self.before.model_copy(update=self._fields)

    def set_condition(self, type_: str, update: PostgresConditionUpdate) -> None:
        """Set a condition."""
        self.conditions[type_] = update

    def set_error(self, type_: str, error: ReconcileError) -> None:
        """Set a condition to false because of an error."""
        self.set_condition(type_, PostgresConditionUpdate.from_error(error))
        self.retry |= error.retryable

    def update(self, **fields: object) -> None:
        """Set status fields."""
        self._fields |= fields

    async def checkpoint(self) -> None:
        """Write the status fields now, so that they survive a crash during the next action.

        Raises:
            Conflict: The resource changed since it was read.
        """
        await self._apply(self.current)

    async def write(self) -> None:
        """Write the status if it changed, and record an Event for each transition.

        Raises:
            Conflict: The resource changed since it was read.
        """
        deps, resource = self._deps, self.resource
        previous = {each.type: each for each in get_conditions(resource)}
        new = self.current.model_copy(
            update={"observed_generation": resource.generation, "conditions": self._merge_conditions(previous)}
        )
        await self._apply(new)
        # Record Events after the write, which may fail and be retried. Identical conditions share one Event.
        transitions = (
            update for type_, update in self.conditions.items() if _is_transition(previous.get(type_), update)
        )
        for update in dict.fromkeys(transitions):
            normal = update.is_true or update.waiting
            deps.record_event(resource, update.reason, update.message, type_="Normal" if normal else "Warning")

    async def _apply(self, new: S) -> None:
        deps = self._deps
        self.resource = await status.write(deps.kube, self._resource_type, self.resource, new, deps.manager)

    def _stalled_condition(self) -> dict[str, PostgresConditionUpdate]:
        """Return the kstatus Stalled condition if it is true. Argo CD and Flux use it to detect failure."""
        ready = self.conditions.get(READY)
        if ready is None or ready.is_true or ready.waiting or self.retry or self.current.phase != Phase.FAILED:
            return {}
        return {STALLED: replace(ready, is_true=True)}

    def _merge_conditions(self, previous: Mapping[str, Condition]) -> list[Condition]:
        updated = {
            type_: build_condition(
                type_,
                "True" if update.is_true else "False",
                update.reason,
                update.message,
                generation=self.resource.generation,
                previous=tuple(previous.values()),
                now=self._deps.now,
            )
            for type_, update in (self.conditions | self._stalled_condition()).items()
        }
        conditions = {type_: each for type_, each in previous.items() if type_ != STALLED} | updated
        first = (READY, AVAILABLE, CONVERGED)
        return sorted(conditions.values(), key=lambda each: (each.type not in first, each.type))


def _is_transition(before: Condition | None, update: PostgresConditionUpdate) -> bool:
    """Return True if the status or reason changed. A new condition counts only if it is false."""
    if before is None:
        return not update.is_true
    return before.status != ("True" if update.is_true else "False") or before.reason != update.reason


def _parse_status(model: type[S], resource: Object) -> S:
    try:
        return model.model_validate(resource.status)
    except ValidationError:
        # The status was edited by hand.
        return model()
