"""Dry run for one object: observe it and make the same decisions as the controllers, without writing."""

from __future__ import annotations

from freehold.api.reasons import Blocked, Reason
from freehold.claims.model import OwnershipProof
from freehold.cli.plan.login import PlanLogin
from freehold.cli.plan.output import PlanAction, PlanEntry
from freehold.kube.objects import Key
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.model.observation import Observation
from freehold.snowflake.observer import grants, preflight
from freehold.snowflake.observer.observer import Observer, future_owner
from freehold.snowflake.observer.preflight import check_parents
from freehold.snowflake.planner.decide import check_paused, decide
from freehold.snowflake.planner.decide_deletion import (
    check_drop_lockout,
    check_update_lockout,
    decide_deletion,
    retention_reason,
)
from freehold.snowflake.planner.simulate import FinalDecision, plan_statements, simulate
from freehold.snowflake.planner.state import (
    Absence,
    Create,
    Drop,
    InSync,
    Observe,
    ReconcileInput,
    Recreate,
    ReportDrift,
    Update,
)

_POSTPONING_REASONS = frozenset({Reason.RECONCILE_PAUSED, Reason.DEPENDENCY_NOT_READY})
"""Reasons that postpone an action without requiring user intervention."""


async def plan_reconcile(
    resource: Key, observer: Observer, subject: ReconcileInput, login: PlanLogin, *, parent_planned: bool, force: bool
) -> PlanEntry:
    """Predict the outcome of reconciling a resource that is not being deleted.

    Args:
        subject: The reconcile input, with the claim that the resource holds or would acquire.
        login: The identity that the controllers log in with.
        parent_planned: The object's container is created by the same plan.
        force: If the object is recreated, drop it with all its contents.

    Raises:
        SnowflakeError: The object cannot be observed.
    """
    if blocked := check_paused(subject.spec):
        return PlanEntry(resource, str(subject), PlanAction.NONE, reason=blocked.message)
    # A read-only role cannot see some objects. Do not predict a failure for an owned object because of that.
    uses_other_role = _ownership_proof(subject) is not None and observer.settings.role not in (None, login.role)
    try:
        observed = await _observe(observer, _ownership_proof(subject))
    except SnowflakeError as error:
        if not uses_other_role or error.error_class is not ErrorClass.PERMISSION:
            raise
        observed = Absence.UNPROVED
    if uses_other_role and (
        observed is Absence.UNPROVED or (isinstance(observed, Observation) and observed.unreadable)
    ):
        return _plan_from_last_applied(resource, observer, subject)
    simulated, decision = _decide(subject, observed)
    if isinstance(decision, Blocked):
        action = PlanAction.NONE if decision.reason in _POSTPONING_REASONS else PlanAction.REFUSE
        return PlanEntry(resource, str(subject), action, reason=decision.message)
    if blocked := await _run_preflight(
        observer, simulated, decision, login, parent_planned=parent_planned, force=force
    ):
        return PlanEntry(resource, str(subject), PlanAction.REFUSE, reason=blocked.message)
    replaced = observed if isinstance(decision, Recreate) and isinstance(observed, Observation) else None
    drop_statements = (
        await preflight.plan_drop(observer, subject.spec, replaced, subject.tracked, force=force) if replaced else []
    )
    statements = plan_statements(simulated, decision, observed, force=force, drop_statements=drop_statements)
    plan = (
        await grants.with_suspension(observer, subject.spec, statements) if isinstance(decision, Update) else statements
    )
    if isinstance(plan, Blocked):
        return PlanEntry(resource, str(subject), PlanAction.REFUSE, reason=plan.message)
    return PlanEntry(
        resource,
        str(subject),
        _plan_action(subject, simulated, decision),
        decision.diffs if isinstance(decision, Update | Recreate | ReportDrift) else (),
        tuple(each.redacted for each in plan),
        "it differs, and is left as it is" if isinstance(decision, ReportDrift) else "",
        await _future_owner_warnings(observer)
        if isinstance(decision, Create | Recreate) and not parent_planned
        else (),
    )


async def plan_deletion(
    resource: Key, observer: Observer, subject: ReconcileInput, login: PlanLogin, *, force: bool
) -> PlanEntry | None:
    """Predict the outcome of deleting a resource or removing one of its bindings.

    Return None if there is no statement to send and nothing blocks the deletion.

    Args:
        subject: The reconcile input, with annotations applied.
        login: The identity that the controllers log in with.
        force: Drop the object with all its contents.

    Raises:
        SnowflakeError: The object cannot be observed.
    """
    decision = decide_deletion(subject, None)
    if isinstance(decision, Observe):
        observed = await observer.observe_ignoring_parent(_ownership_proof(subject))
        decision = decide_deletion(subject, observed)
        if isinstance(decision, Drop) and isinstance(observed, Observation):
            blocked = await _check_droppable(observer, subject, login, force=force)
            if blocked is None:
                statements = await preflight.plan_drop(observer, subject.spec, observed, subject.tracked, force=force)
                return PlanEntry(
                    resource, str(subject), PlanAction.DROP, statements=tuple(each.redacted for each in statements)
                )
            decision = blocked
    if isinstance(decision, Blocked):
        return PlanEntry(resource, str(subject), PlanAction.REFUSE, reason=f"it isn't dropped: {decision.message}")
    return None


def _plan_from_last_applied(resource: Key, observer: Observer, subject: ReconcileInput) -> PlanEntry:
    """Predict the outcome from the last applied spec, for an object that the role cannot read."""
    note = f"role {observer.settings.role} can't read it: what the manifest changes is told, and no drift or SQL"
    reason = f"the manifest changes {', '.join(sorted(subject.changed))}" if subject.changed else ""
    action = PlanAction.RECREATE if subject.force_new_hash == subject.spec_hash else PlanAction.ALTER
    return PlanEntry(resource, str(subject), action if reason else PlanAction.NONE, reason=reason, notes=(note,))


async def _observe(observer: Observer, proof: OwnershipProof | None) -> Observation | Absence:
    try:
        return await observer.observe_or_absence("deep", proof)
    except SnowflakeError as error:
        if error.error_class is not ErrorClass.MISSING:
            raise
    return await observer.observe_ignoring_parent(proof)


def _decide(subject: ReconcileInput, observed: Observation | Absence) -> tuple[ReconcileInput, FinalDecision]:
    if subject.claim is not None:
        return simulate(subject, observed)
    decision = decide(subject, observed)
    # A resource without a claim is observe-only and never writes.
    return subject, decision if isinstance(decision, InSync | Blocked) else InSync()


async def _run_preflight(
    observer: Observer,
    subject: ReconcileInput,
    decision: FinalDecision,
    login: PlanLogin,
    *,
    parent_planned: bool,
    force: bool,
) -> Blocked | None:
    """Run the checks that the controllers run before they send a statement."""
    if isinstance(decision, Create) and _ownership_proof(subject) is None and not parent_planned:
        return await check_parents(observer, subject.spec)
    if isinstance(decision, Recreate):
        if reason := retention_reason(subject) or subject.invalid_annotation:
            return Blocked(Reason.DELETE_BLOCKED, f"{subject} stays: {reason}")
        return await _check_droppable(observer, subject, login, force=force)
    if isinstance(decision, Update):
        return check_update_lockout(subject.kind, subject.target, decision.diffs, login.user, login.fingerprint)
    return None


async def _check_droppable(
    observer: Observer, subject: ReconcileInput, login: PlanLogin, *, force: bool
) -> Blocked | None:
    blocked = check_drop_lockout(subject.kind, subject.target, {login.user})
    return blocked or await preflight.find_drop_blocker(observer, subject, subject.tracked, force=force)


async def _future_owner_warnings(observer: Observer) -> tuple[str, ...]:
    """Return a warning if a future grant would give the new object to another role."""
    owner = await future_owner(observer)
    if owner in (None, observer.role):
        return ()
    warning = (
        f"role {owner} would own it from birth on, by a future grant of OWNERSHIP, and Freehold would leave it alone"
    )
    return (f"{warning}: have the ProviderConfig work as that role, or revoke the future grant",)


def _plan_action(subject: ReconcileInput, simulated: ReconcileInput, decision: FinalDecision) -> PlanAction:
    before, after = _ownership_proof(subject), _ownership_proof(simulated)
    if after is not None and after.how == "adopted" and (before is None or before.created_on != after.created_on):
        return PlanAction.ADOPT
    match decision:
        case Create():
            return PlanAction.CREATE
        case Recreate():
            return PlanAction.RECREATE
        case Update():
            return PlanAction.ALTER
        case _:
            return PlanAction.NONE


def _ownership_proof(subject: ReconcileInput) -> OwnershipProof | None:
    return subject.claim.evidence if subject.claim else None
