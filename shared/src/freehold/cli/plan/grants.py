"""Plan a grant on all objects of a type."""

from __future__ import annotations

from freehold.api.reasons import Blocked
from freehold.claims.store import ClaimStore
from freehold.cli.plan.output import PlanAction, PlanEntry
from freehold.kube.objects import Key
from freehold.snowflake.model.bulk_grants import BulkGrant
from freehold.snowflake.observer import scope_grants
from freehold.snowflake.observer.observer import Observer
from freehold.snowflake.planner.scope_grants import check_drift, check_observed
from freehold.snowflake.planner.state import ReconcileInput


async def plan_scope(
    store: ClaimStore, resource: Key, observer: Observer, subject: ReconcileInput, scope: BulkGrant, not_before: float
) -> PlanEntry:
    """Predict the outcome of reconciling one privilege on all objects. Listings read after `not_before` are shared."""
    state = await scope_grants.observe_whole_scope(observer, scope, not_before)
    if subject.claim is None:
        blocked = check_observed(subject.target, scope, state)
        action = PlanAction.DENY if blocked else PlanAction.NONE
        return PlanEntry(resource, str(subject), action, reason=blocked.message if blocked else "")
    plan = await scope_grants.dry_run(store, observer, subject, scope, state)
    if isinstance(plan, Blocked):
        return PlanEntry(resource, str(subject), PlanAction.DENY, reason=plan.message)
    if not plan.changes and (drift := check_drift(subject, scope, state)):
        return PlanEntry(resource, str(subject), PlanAction.DENY, reason=drift.message)
    before, after = subject.claim.ownership, plan.claim.ownership
    if after and after.origin == "adopted" and (before is None or before.origin != after.origin):
        action = PlanAction.ADOPT
    else:
        action = PlanAction.CREATE if before is None else PlanAction.ALTER if plan.changes else PlanAction.NONE
    statements = tuple(each.for_review for each in plan.statements)
    return PlanEntry(resource, str(subject), action, statements=statements)
