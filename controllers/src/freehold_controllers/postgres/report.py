"""Collect the results of a reconcile, write the status if it changed and record Events for transitions."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Generic, TypeVar

from pydantic import ValidationError

from freehold.kinds.common import Condition
from freehold.kinds.resource import GroupResource
from freehold.kube.conditions import STALLED, condition, conditions_of
from freehold.kube.objects import Object
from freehold.lifecycle.reasons import Reason
from freehold.postgres.common import Phased
from freehold.postgres.phases import Phase
from freehold_controllers.postgres.objects import Undone
from freehold_controllers.postgres.services import Services
from freehold_controllers.reconciler import status

S = TypeVar("S", bound=Phased)

READY, AVAILABLE, CONVERGED = "Ready", "Available", "Converged"

PAUSED = Reason.RECONCILE_PAUSED.value


@dataclass(frozen=True, slots=True)
class Verdict:
    """A condition without timestamps.

    Attributes:
        waiting: The condition is false because work is in progress, not because of a failure.
    """

    holds: bool
    reason: str
    message: str
    passes: bool = False

    @classmethod
    def undone(cls, error: Undone) -> Verdict:
        """Return the false condition that reports an error."""
        return cls(holds=False, reason=error.reason, message=str(error), passes=error.waits)


class Report(Generic[S]):
    """Collects and writes the status of one resource.

    Attributes:
        resource: The resource as last read or written.
        before: The status at the start of the reconcile.
        conditions: Updates keyed by condition type. Other conditions are left unchanged.
        retry: True if any reported error is retryable.
    """

    def __init__(self, services: Services, path: GroupResource, model: type[S], found: Object) -> None:
        self.found = found
        self.before = _status(model, found)
        self.verdicts: dict[str, Verdict] = {}
        self.again = False
        self._services = services
        self._path = path
        self._facts: dict[str, object] = {}

    @property
    def status(self) -> S:
        """The status with all field updates applied."""
        return self.before.model_copy(update=self._facts)

    def say(self, type_: str, verdict: Verdict) -> None:
        """Set a condition."""
        self.verdicts[type_] = verdict

    def undone(self, type_: str, error: Undone) -> None:
        """Set a condition to false because of an error."""
        self.say(type_, Verdict.undone(error))
        self.again |= error.soon

    def note(self, **facts: object) -> None:
        """Set status fields."""
        self._facts |= facts

    async def keep(self) -> None:
        """Write the status fields now, so that they survive a crash during the next action.

        Raises:
            Conflict: The resource changed since it was read.
        """
        await self._apply(self.status)

    async def write(self) -> None:
        """Write the status if it changed, and record an Event for each transition.

        Raises:
            Conflict: The resource changed since it was read.
        """
        services, found = self._services, self.found
        previous = {each.type: each for each in conditions_of(found)}
        new = self.status.model_copy(
            update={"observed_generation": found.generation, "conditions": self._conditions(previous)}
        )
        await self._apply(new)
        # Record Events after the write, which may fail and be retried. Identical conditions share one Event.
        news = (verdict for type_, verdict in self.verdicts.items() if _news(previous.get(type_), verdict))
        for verdict in dict.fromkeys(news):
            fine = verdict.holds or verdict.passes
            services.tell(found, verdict.reason, verdict.message, type_="Normal" if fine else "Warning")

    async def _apply(self, new: S) -> None:
        services = self._services
        self.found = await status.write(services.kube, self._path, self.found, new, services.manager)

    def _stalled(self) -> dict[str, Verdict]:
        """Return the kstatus Stalled condition if it is true. Argo CD and Flux use it to detect failure."""
        ready = self.verdicts.get(READY)
        if ready is None or ready.holds or ready.passes or self.again or self.status.phase != Phase.FAILED:
            return {}
        return {STALLED: replace(ready, holds=True)}

    def _conditions(self, previous: Mapping[str, Condition]) -> list[Condition]:
        said = {
            type_: condition(
                type_,
                "True" if verdict.holds else "False",
                verdict.reason,
                verdict.message,
                generation=self.found.generation,
                previous=tuple(previous.values()),
                now=self._services.now,
            )
            for type_, verdict in (self.verdicts | self._stalled()).items()
        }
        conditions = {type_: each for type_, each in previous.items() if type_ != STALLED} | said
        first = (READY, AVAILABLE, CONVERGED)
        return sorted(conditions.values(), key=lambda each: (each.type not in first, each.type))


def _news(before: Condition | None, verdict: Verdict) -> bool:
    """Return True if the status or reason changed. A new condition counts only if it is false."""
    if before is None:
        return not verdict.holds
    return before.status != ("True" if verdict.holds else "False") or before.reason != verdict.reason


def _status(model: type[S], found: Object) -> S:
    try:
        return model.model_validate(found.status)
    except ValidationError:
        # The status was edited by hand.
        return model()
