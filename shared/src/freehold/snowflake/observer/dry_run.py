"""Dry run of a reconcile, for the controllers' ReadOnly mode and for `freehold plan`. Nothing is written."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, replace
from functools import partial

from freehold.api.reasons import Blocked
from freehold.base.large_inputs import without_blocking
from freehold.base.sql import Sql
from freehold.claims.model import OwnershipProof
from freehold.snowflake.model.capabilities import CurrentLogin
from freehold.snowflake.model.observation import Observation
from freehold.snowflake.model.steps import FieldDiff
from freehold.snowflake.observer import grants, lockout, preflight
from freehold.snowflake.observer.observer import Observer
from freehold.snowflake.planner.decide import after_binding, decide
from freehold.snowflake.planner.decide_deletion import check_update_lockout
from freehold.snowflake.planner.decide_rename import NothingToRename, SendRename, decide_rename
from freehold.snowflake.planner.simulate import FinalDecision, plan_statements, simulate
from freehold.snowflake.planner.state import (
    Absence,
    Create,
    InSync,
    ReconcileInput,
    RecordOwnership,
    Recreate,
    ReportDrift,
    Update,
)


@dataclass(frozen=True, slots=True)
class Plan:
    """The predicted result of reconciling one object.

    Attributes:
        new_proof: Proof of ownership that the reconcile would record for an existing object, if any.
        blocker: The reason that nothing would be sent. It is the decision itself or a failed check.
        notes: Checks that were inconclusive, and that the reconcile repeats.
    """

    decision: FinalDecision
    new_proof: OwnershipProof | None = None
    statements: Sequence[Sql] = ()
    blocker: Blocked | None = None
    notes: tuple[str, ...] = ()

    @property
    def diffs(self) -> tuple[FieldDiff, ...]:
        """Fields that differ from the spec, whether or not they would be corrected."""
        return self.decision.diffs if isinstance(self.decision, Update | Recreate | ReportDrift) else ()


async def dry_run(
    observer: Observer,
    subject: ReconcileInput,
    observed: Observation | Absence,
    *,
    login: CurrentLogin,
    check_recreate: Callable[[ReconcileInput], Awaitable[Blocked | None]],
    force: bool,
    parent_planned: bool = False,
) -> Plan:
    """Decide, run the checks that precede the first statement, and build the statements.

    Args:
        subject: The reconcile input, with the claim that the resource holds or would acquire.
        observed: Result of a deep observation.
        login: The login of the controllers, which the statements must not break.
        check_recreate: Returns the reason a DROP is blocked. This depends on the caller's view of the cluster.
        force: If the object is recreated, drop it with all its contents.
        parent_planned: The object's container will be created first, so its absence does not block.
    """
    subject = after_binding(subject, observed)
    if subject.claim is None:
        # A resource without a claim is observe-only and never writes.
        result = await without_blocking(partial(decide, subject, observed), subject.spec, observed)
        return Plan(result, blocker=result) if isinstance(result, Blocked) else Plan(InSync())
    simulated, decision = await without_blocking(partial(simulate, subject, observed), subject.spec, observed)
    proof = simulated.claim.ownership if simulated.claim else None
    plan = Plan(decision, proof if proof != subject.claim.ownership else None)
    blocker: Blocked | None = None
    match decision:
        case Blocked():
            blocker = decision
        case Create() if proof is None:
            blocker = await preflight.find_create_blocker(observer, subject.spec, parent_planned=parent_planned)
        case Recreate():
            blocker = await check_recreate(simulated)
        case Update():
            blocker = check_update_lockout(subject.kind, subject.target, decision.diffs, login)
    if blocker is None and isinstance(decision, Create | Update):
        blocker = await lockout.review_change(observer, subject.spec, plan.diffs)
        if blocker and blocker.needs_grant:
            # The same plan may create the objects that the review reads, or its role may be read-only.
            note = "the controller first checks that this does not lock Freehold out"
            blocker, plan = None, replace(plan, notes=(note,))
    if blocker:
        return replace(plan, blocker=blocker)
    drops: Sequence[Sql] = ()
    if isinstance(decision, Recreate) and isinstance(observed, Observation):
        drops = await preflight.plan_drop(observer, subject.spec, observed, subject.tracked, force=force)
    build = partial(plan_statements, simulated, decision, observed, force=force, drop_statements=drops)
    statements = await without_blocking(build, subject.spec, observed)
    steps = (
        await grants.with_suspension(observer, subject.spec, statements) if isinstance(decision, Update) else statements
    )
    return replace(plan, blocker=steps) if isinstance(steps, Blocked) else replace(plan, statements=steps)


async def dry_run_rename(
    observer: Observer, subject: ReconcileInput, name: str, new: Observation | Absence
) -> Plan | None:
    """Predict the rename of the observer's object to `name`. Return None if there is nothing to rename.

    `subject` has the claim on the old name, and `new` is the observation of the new one.
    """
    old = await observer.observe_ignoring_parent(subject.claim.ownership if subject.claim else None)
    if isinstance(old, Observation):
        old = await observer.observe("deep") or old
    decision, proof = decide_rename(subject, old, new, name), None
    if isinstance(decision, RecordOwnership):
        subject, _ = simulate(subject, old)
        decision, proof = decide_rename(subject, old, new, name), subject.claim.ownership if subject.claim else None
    if isinstance(decision, Blocked):
        return Plan(decision, blocker=decision)
    if isinstance(decision, NothingToRename):
        return None
    statements = [subject.kind.build_rename(subject.target, name)] if isinstance(decision, SendRename) else []
    return Plan(InSync(), proof, statements)
