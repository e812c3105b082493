"""ReadOnly mode, which plans the statements of a reconcile without writing claims or sending them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Awaitable, Callable, Sequence
from typing import TypeVar

from prometheus_client import Gauge

from freehold.api.reasons import Blocked, Reason
from freehold.base.sql import Sql
from freehold.kube.objects import Key
from freehold.snowflake.planner.state import (
    ReconcileInput,
    Release,
    TransferClaim,
)
from freehold.telemetry.metrics import REGISTRY
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.snowflake.managed.errors import merge_failures

_PLANNED_STATEMENTS = Gauge(
    "freehold_planned_statements",
    "Statements that are planned but not run in ReadOnly mode.",
    ["kind", "verb"],
    registry=REGISTRY,
)


T = TypeVar("T")


class Recorder:
    """Collects the statements that a plan would send."""

    def __init__(self) -> None:
        self._recorded: list[ReconcileError] = []

    def record(self, statements: Sequence[Sql]) -> None:
        """Record the change of one object. Without statements, only its proof of ownership would be written."""
        self._recorded.append(ReconcileError.of(read_only_result(statements)))

    def raise_if_recorded(self) -> None:
        """Raise a `ReconcileError` that carries the recorded statements, if there are any changes, and forget them."""
        recorded, self._recorded = self._recorded, []
        if recorded:
            raise merge_failures(recorded)

    async def run(self, preview: Callable[[Recorder], Awaitable[T]]) -> T:
        """Return the result of a preview that records nothing. Otherwise raise `ReconcileError` with its statements."""
        try:
            result = await preview(self)
        except ReconcileError as error:
            raise merge_failures([*self._recorded, error]) from error
        self.raise_if_recorded()
        return result


def read_only_result(statements: Sequence[Sql]) -> Blocked:
    """Return the result of a reconcile that would have sent statements or recorded ownership."""
    detail = "the statements in status.plan are not run" if statements else "ownership of the object is not recorded"
    message = f"ReadOnly mode: {detail}"
    return Blocked(Reason.READ_ONLY, message, keeps_ready=True, plan=tuple(each.redacted for each in statements))


def read_only_claim_result(inputs: ReconcileInput, decision: Release | TransferClaim) -> Blocked | None:
    """Return the result of a deletion that would release or transfer a claim, or None if the claim owns no object."""
    if inputs.claim is None or not inputs.claim.may_own_object:
        return None
    if isinstance(decision, TransferClaim):
        detail = f"{inputs} is not transferred to {decision.to}"
    else:
        detail = f"the finalizer is not removed ({decision.message})"
    return Blocked(Reason.READ_ONLY, f"ReadOnly mode: {detail}")


def read_only_finalizer_result() -> Blocked:
    """Return the result of a deletion that would only remove the finalizer."""
    return Blocked(Reason.READ_ONLY, "ReadOnly mode: the finalizer is kept until the controllers run in ReadWrite mode")


class PlanMetrics:
    """Exports the number of planned statements by kind and verb."""

    def __init__(self) -> None:
        self._verbs: dict[Key, Counter[str]] = {}

    def set_plan(self, key: Key, plan: tuple[str, ...]) -> None:
        """Replace the plan that is counted for a resource."""
        after = Counter(statement.split(maxsplit=1)[0] for statement in plan)
        before = self._verbs.pop(key, Counter())
        for verb in before | after:
            _PLANNED_STATEMENTS.labels(key.kind, verb).inc(after[verb] - before[verb])
        if after:
            self._verbs[key] = after
