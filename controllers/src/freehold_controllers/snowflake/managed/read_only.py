"""ReadOnly mode, which plans the statements of a reconcile without writing claims or sending them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from prometheus_client import Gauge

from freehold.api.reasons import Blocked, Reason
from freehold.base.sql import Sql
from freehold.kube.objects import Key
from freehold.snowflake.model.observation import Observation
from freehold.snowflake.observer.dry_run import dry_run
from freehold.snowflake.planner.state import (
    Absence,
    InSync,
    ReconcileInput,
    Release,
    ReportDrift,
    TransferClaim,
)
from freehold.telemetry.metrics import REGISTRY
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.snowflake.managed import drop
from freehold_controllers.snowflake.managed.context import Dependencies, ManagedResource
from freehold_controllers.snowflake.managed.external import ExternalClient

_PLANNED_STATEMENTS = Gauge(
    "freehold_planned_statements",
    "Statements that are planned but not run in ReadOnly mode.",
    ["kind", "verb"],
    registry=REGISTRY,
)


async def reconcile_read_only(
    deps: Dependencies,
    managed: ManagedResource,
    client: ExternalClient,
    inputs: ReconcileInput,
    state: Observation | Absence,
) -> tuple[InSync | ReportDrift, Observation]:
    """Simulate a reconcile from a deep observation, and return its result if it would write nothing.

    `inputs` has the resource's claim, or the claim it would acquire.

    Raises:
        ReconcileError: The reconcile would be blocked, or it would write. The error then carries the plan.
    """

    async def check_recreate(simulated: ReconcileInput) -> None:
        if simulated.claim is not None:
            await drop.check_recreatable(deps, managed, simulated.claim.identity.identity, client, simulated)

    plan = await dry_run(
        client,
        inputs,
        state,
        login=client.login,
        check_recreate=check_recreate,
        force=managed.force_destroy,
    )
    if isinstance(plan.decision, InSync | ReportDrift) and isinstance(state, Observation) and plan.new_proof is None:
        return plan.decision, state
    raise ReconcileError.of(plan.blocker or read_only_result(plan.statements))


def read_only_result(statements: Sequence[Sql], side_effects: str = "") -> Blocked:
    """Return the result of a reconcile that would have sent statements or recorded ownership.

    `side_effects` is a message suffix for effects that the statements do not show.
    """
    detail = "the statements in status.plan are not run" if statements else "ownership of the object is not recorded"
    message = f"ReadOnly mode: {detail}{side_effects}"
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
