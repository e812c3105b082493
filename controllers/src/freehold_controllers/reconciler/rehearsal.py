"""ReadOnly mode, which plans the statements of a reconcile without writing claims or sending them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from prometheus_client import Gauge

from freehold.claims import Evidence
from freehold.kube.objects import Key
from freehold.lifecycle.decision import (
    Absence,
    Create,
    HandOver,
    InSync,
    Recreate,
    Release,
    Stop,
    Subject,
    Tell,
    Update,
)
from freehold.lifecycle.foresight import foreseen, planned
from freehold.lifecycle.reasons import Reason
from freehold.metrics import REGISTRY
from freehold.observation import Observation
from freehold.snowflake import transfer
from freehold.snowflake.preflight import missing_parent
from freehold.sql import Sql
from freehold_controllers.reconciler import dropping
from freehold_controllers.reconciler.managed import Managed
from freehold_controllers.reconciler.outcome import Stopped, require
from freehold_controllers.reconciler.remote import Remote
from freehold_controllers.reconciler.services import Services
from freehold_controllers.reconciler.updating import lock_out_by

_PLANNED = Gauge(
    "freehold_planned_statements",
    "Statements that mode ReadOnly keeps from being sent.",
    ["kind", "verb"],
    registry=REGISTRY,
)


async def rehearse(
    services: Services, managed: Managed, remote: Remote, subject: Subject, view: Observation | Absence
) -> tuple[InSync | Tell, Observation]:
    """Simulate a reconcile, and return its result if it would write nothing.

    Args:
        inputs: Decision input with the resource's claim, or the claim it would acquire.
        state: Result of a deep observation.

    Raises:
        ReconcileError: The reconcile would be blocked, or it would write. In the latter case the error carries the
            plan.
        SnowflakeError: A query for blockers failed.
    """
    settled, decision = foreseen(subject, view)
    dropped: Sequence[Sql] = ()
    match decision, view:
        case Stop() as stop, _:
            raise Stopped(stop)
        case (InSync() | Tell()) as end, Observation() if _evidence(settled) == _evidence(subject):
            return end, view
        case Recreate(), _ if settled.claim is not None:
            await dropping.require_way(services, managed, settled.claim.identity.identity, remote, settled)
            dropped = await dropping.planned(managed, remote, view) if isinstance(view, Observation) else ()
        case Create(), _ if _evidence(settled) is None:
            require(await missing_parent(remote, managed.spec))
        case Update() as update, _:
            require(lock_out_by(remote, update))
    statements = planned(settled, decision, view, force=managed.force_destroy, dropped=dropped)
    plan = await transfer.planned(remote, managed.spec, statements)
    raise Stopped(plan if isinstance(plan, Stop) else withheld(plan))


def _evidence(subject: Subject) -> Evidence | None:
    return subject.claim.evidence if subject.claim else None


def withheld(statements: Sequence[Sql], consequence: str = "") -> Stop:
    """Return the result of a reconcile that would have sent statements or recorded ownership.

    Args:
        side_effects: Message suffix that describes effects which the statements do not show.
    """
    what = "what status.plan says isn't sent" if statements else "it isn't written whose the object is"
    message = f"the controllers run in mode ReadOnly: {what}{consequence}"
    return Stop(Reason.READ_ONLY, message, passing=True, plan=tuple(each.shown for each in statements))


def withheld_end(subject: Subject, decision: Release | HandOver) -> Stop | None:
    """Return the result of a deletion that would release or transfer a claim, or None if the claim owns no object."""
    if subject.claim is None or not subject.claim.telling:
        return None
    if isinstance(decision, HandOver):
        what = f"{subject} isn't handed over to {decision.to}"
    else:
        what = f"the resource isn't let go ({decision.why})"
    return Stop(Reason.READ_ONLY, f"the controllers run in mode ReadOnly: {what}")


def withheld_release() -> Stop:
    """Return the result of a deletion that would only remove the finalizer."""
    return Stop(
        Reason.READ_ONLY, "the controllers run in mode ReadOnly: nothing is let go before they run in ReadWrite"
    )


class Plans:
    """Exports the number of planned statements by kind and verb."""

    def __init__(self) -> None:
        self._verbs: dict[Key, Counter[str]] = {}

    def note(self, key: Key, plan: tuple[str, ...]) -> None:
        """Replace the plan that is counted for a resource."""
        after = Counter(statement.split(maxsplit=1)[0] for statement in plan)
        before = self._verbs.pop(key, Counter())
        for verb in before | after:
            _PLANNED.labels(key.kind, verb).inc(after[verb] - before[verb])
        if after:
            self._verbs[key] = after
