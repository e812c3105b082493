"""Conditions of the PostgreSQL kinds. Each step sets its own condition, and every transition records an Event."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import TypeVar

from freehold.api.common import Condition
from freehold.api.messages import Reader
from freehold.api.notices import Notice, format_notices
from freehold.api.reasons import Reason
from freehold.api.resource import ResourceType
from freehold.kube.conditions import STALLED, get_conditions
from freehold.kube.objects import Object
from freehold.postgres.api.common import PhasedStatus
from freehold.postgres.cnpg.phases import Phase
from freehold_controllers.common.context import CommonDependencies
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.common.status import (
    NOTICE,
    READY,
    ConditionUpdate,
    ConditionUpdates,
    StatusWriter,
    has_applied_spec,
    not_applied,
    spec_hash,
)

S = TypeVar("S", bound=PhasedStatus)

AVAILABLE, CONVERGED = "Available", "Converged"

PAUSED = Reason.RECONCILE_PAUSED.value


class PostgresStatusWriter(StatusWriter[S]):
    """Status writer that collects the results of a reconcile's steps and writes them together.

    Attributes:
        before: The status at the start of the reconcile.
        conditions: Updates keyed by condition type. Other conditions are left unchanged.
        retry: True if any reported error is retryable.
    """

    leading_conditions = (READY, AVAILABLE, CONVERGED)

    def __init__(self, deps: CommonDependencies, path: ResourceType, model: type[S], resource: Object) -> None:
        super().__init__(deps, path, model, resource)
        self.before = self.stored
        self.conditions: dict[str, ConditionUpdate] = {}
        self.retry = False
        self._fields: dict[str, object] = {}
        self._informational: dict[str, ConditionUpdate] = {}

    @property
    def current(self) -> S:
        """The status with all field updates applied."""
        return self.before.model_copy(update=self._fields)

    def set_true(self, type_: str, reason: str, message: str) -> None:
        """Set a condition to True."""
        self.conditions[type_] = ConditionUpdate("True", reason, message)

    def set_error(self, type_: str, error: ReconcileError) -> None:
        """Set a condition to False because of an error."""
        self.conditions[type_] = ConditionUpdate.of(error, Reader.ADMINISTRATOR)
        self.retry |= error.is_retried

    def set_informational(self, type_: str, reason: str, message: str) -> None:
        """Set a condition to False although nothing has failed. It does not affect Ready, and records no Event."""
        self._informational[type_] = ConditionUpdate("False", reason, message)

    def set_notices(self, notices: Sequence[Notice], offered_tokens: tuple[str, ...] = ()) -> None:
        """Replace the notices and their condition. No Event is recorded, because short-lived roles come and go."""
        self.update(notices=list(notices) or None)
        if notices:
            message = format_notices(notices)
            condition = ConditionUpdate("True", notices[0].reason, message, offered_tokens=offered_tokens)
            self._informational[NOTICE] = condition

    def update(self, **fields: object) -> None:
        """Set status fields."""
        self._fields |= fields

    async def checkpoint(self) -> None:
        """Write the status fields now, so that they survive a crash during the next action."""
        await self.write_fields(**self._fields)

    async def write(self) -> None:
        """Write the status, and record an Event for each transition."""
        self._withdraw_ready_for_paused_edit()
        previous = {each.type: each for each in get_conditions(self.resource)}
        kept = dict.fromkeys(previous.keys() - {STALLED, NOTICE})
        updates = {**kept, **self.conditions, **self._stalled_condition(), **self._informational}
        await self.write_conditions(updates, **self._fields)
        # Record Events after the write, which may fail and be retried. Identical conditions share one Event.
        transitions = (
            update for type_, update in self.conditions.items() if _is_transition(previous.get(type_), update)
        )
        for update in dict.fromkeys(transitions):
            normal = update.is_true or update.waiting
            self.record_event(update.reason, update.message, type_="Normal" if normal else "Warning")

    def _withdraw_ready_for_paused_edit(self) -> None:
        """Set Ready to False if a pause keeps the spec from being applied. The phase still describes the server."""
        ready, converged = self.conditions.get(READY), self.conditions.get(CONVERGED)
        if ready is None or converged is None or not ready.is_true or converged.reason != PAUSED:
            return
        if not has_applied_spec(self.resource, self.before.converged_generation):
            self.conditions[READY] = not_applied(replace(converged, waiting=True))

    def _ready_spec_hash(self, new: S) -> str | None:
        """Return the hash of the spec that last converged. Ready is also True for later generations, in a pause."""
        is_converged = new.converged_generation == self.resource.generation
        return spec_hash(self.resource) if is_converged else new.ready_spec_hash

    def _stalled_condition(self) -> ConditionUpdates:
        """Return the kstatus Stalled condition if it is true. Argo CD and Flux use it to detect failure."""
        ready = self.conditions.get(READY)
        if ready is None or ready.is_true or ready.waiting or self.retry or self.current.phase != Phase.FAILED:
            return {}
        return {STALLED: replace(ready, status="True")}


def _is_transition(before: Condition | None, update: ConditionUpdate) -> bool:
    """Return True if the status or reason changed. A new condition counts only if it is False."""
    if before is None:
        return not update.is_true
    return (before.status, before.reason) != (update.status, update.reason)
