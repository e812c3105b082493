"""What a pass finds, told at its end: one status, written where it differs, and Events where there is news."""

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
    """A condition without its times.

    Attributes:
        holds: whether it does.
        reason: of it, stable.
        message: for people.
        passes: whether it is no trouble where it doesn't hold: it takes its time.
    """

    holds: bool
    reason: str
    message: str
    passes: bool = False

    @classmethod
    def undone(cls, error: Undone) -> Verdict:
        """What an object that can't be had means for the condition that it is about."""
        return cls(holds=False, reason=error.reason, message=str(error), passes=error.waits)


class Report(Generic[S]):
    """What is found of one resource.

    Attributes:
        found: the resource, as it was read or written last.
        before: its status as it was.
        verdicts: what was found out, by type of condition. Conditions that nothing was found out about stay.
        again: whether something undone may go by itself.
    """

    def __init__(self, services: Services, path: GroupResource, model: type[S], found: Object) -> None:
        """
        Args:
            services: the outside world.
            path: type of the resource.
            model: of its status.
            found: the resource as it was read.
        """
        self.found = found
        self.before = _status(model, found)
        self.verdicts: dict[str, Verdict] = {}
        self.again = False
        self._services = services
        self._path = path
        self._facts: dict[str, object] = {}

    @property
    def status(self) -> S:
        """Its status as it is going to be."""
        return self.before.model_copy(update=self._facts)

    def say(self, type_: str, verdict: Verdict) -> None:
        """Tell how a condition stands."""
        self.verdicts[type_] = verdict

    def undone(self, type_: str, error: Undone) -> None:
        """Tell that what a condition is about can't be had."""
        self.say(type_, Verdict.undone(error))
        self.again |= error.soon

    def note(self, **facts: object) -> None:
        """Keep fields of the status."""
        self._facts |= facts

    async def keep(self) -> None:
        """Write what is to be known after a crash, before what it is about is done.

        Raises:
            Conflict: the resource changed since it was read.
        """
        await self._apply(self.status)

    async def write(self) -> None:
        """Write the status where it differs, and tell what is news.

        Raises:
            Conflict: the resource changed since it was read.
        """
        services, found = self._services, self.found
        previous = {each.type: each for each in conditions_of(found)}
        new = self.status.model_copy(
            update={"observed_generation": found.generation, "conditions": self._conditions(previous)}
        )
        await self._apply(new)
        # After the write, which may fail and be done again; and once, however many conditions say it.
        news = (verdict for type_, verdict in self.verdicts.items() if _news(previous.get(type_), verdict))
        for verdict in dict.fromkeys(news):
            fine = verdict.holds or verdict.passes
            services.tell(found, verdict.reason, verdict.message, type_="Normal" if fine else "Warning")

    async def _apply(self, new: S) -> None:
        services = self._services
        self.found = await status.write(services.kube, self._path, self.found, new, services.manager)

    def _stalled(self) -> dict[str, Verdict]:
        """By what Argo CD and Flux tell a failure from progress (kstatus); it is there only while it holds."""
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
    """Whether a condition tells something else than before. That all is well from the first is none."""
    if before is None:
        return not verdict.holds
    return before.status != ("True" if verdict.holds else "False") or before.reason != verdict.reason


def _status(model: type[S], found: Object) -> S:
    try:
        return model.model_validate(found.status)
    except ValidationError:
        # What people have written into it.
        return model()
