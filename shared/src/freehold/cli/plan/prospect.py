"""Dry run for one object: observe it and make the same decisions as the controllers, without writing."""

from __future__ import annotations

from freehold.claims import Evidence
from freehold.cli.plan.access import Login
from freehold.cli.plan.entries import Action, Entry
from freehold.kube.objects import Key
from freehold.lifecycle import lock_out
from freehold.lifecycle.decision import Absence, Create, Drop, InSync, Look, Recreate, Stop, Subject, Tell, Update
from freehold.lifecycle.foresight import Foreseen, foreseen, planned
from freehold.lifecycle.reasons import Reason
from freehold.lifecycle.removal import decide_deletion, kept_on_purpose
from freehold.lifecycle.upkeep import decide, paused
from freehold.observation import Observation
from freehold.snowflake import teardown, transfer
from freehold.snowflake.birth import owner_at_birth
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import SnowflakeError
from freehold.snowflake.preflight import missing_parent
from freehold.snowflake.sight import Sight

_LEFT = frozenset({Reason.RECONCILE_PAUSED, Reason.DEPENDENCY_NOT_READY})
"""Reasons that postpone an action without requiring user intervention."""


async def upkeep(
    resource: Key, sight: Sight, subject: Subject, login: Login, *, parent_planned: bool, force: bool
) -> Entry:
    """Predict the outcome of reconciling a resource that is not being deleted.

    Args:
        subject: The reconcile input, with the claim that the resource holds or would acquire.
        login: The identity that the controllers log in with.
        parent_planned: The object's container is created by the same plan.
        force: If the object is recreated, drop it with all its contents.

    Raises:
        SnowflakeError: The object cannot be observed.
    """
    if stop := paused(subject.spec):
        return Entry(resource, str(subject), Action.NONE, why=stop.message)
    # A read-only role cannot see some objects. Do not predict a failure for an owned object because of that.
    stand_in = _evidence(subject) is not None and sight.settings.role not in (None, login.role)
    try:
        view = await _view(sight, _evidence(subject))
    except SnowflakeError as error:
        if not stand_in or error.error_class is not ErrorClass.PERMISSION:
            raise
        view = Absence.UNPROVED
    if stand_in and (view is Absence.UNPROVED or (isinstance(view, Observation) and view.unreadable)):
        return _unread(resource, sight, subject)
    settled, decision = _decided(subject, view)
    if isinstance(decision, Stop):
        action = Action.NONE if decision.reason in _LEFT else Action.REFUSE
        return Entry(resource, str(subject), action, why=decision.message)
    if stop := await _in_the_way(sight, settled, decision, login, parent_planned=parent_planned, force=force):
        return Entry(resource, str(subject), Action.REFUSE, why=stop.message)
    replaced = view if isinstance(decision, Recreate) and isinstance(view, Observation) else None
    dropped = await teardown.statements(sight, subject.spec, replaced, subject.tracked, force=force) if replaced else []
    statements = planned(settled, decision, view, force=force, dropped=dropped)
    plan = await transfer.planned(sight, subject.spec, statements) if isinstance(decision, Update) else statements
    if isinstance(plan, Stop):
        return Entry(resource, str(subject), Action.REFUSE, why=plan.message)
    return Entry(
        resource,
        str(subject),
        _action(subject, settled, decision),
        decision.differences if isinstance(decision, Update | Recreate | Tell) else (),
        tuple(each.shown for each in plan),
        "it differs, and is left as it is" if isinstance(decision, Tell) else "",
        await _at_birth(sight) if isinstance(decision, Create | Recreate) and not parent_planned else (),
    )


async def removal(resource: Key, sight: Sight, subject: Subject, login: Login, *, force: bool) -> Entry | None:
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
    if isinstance(decision, Look):
        view = await sight.view_anyway(_evidence(subject))
        decision = decide_deletion(subject, view)
        if isinstance(decision, Drop) and isinstance(view, Observation):
            stop = await _kept_by(sight, subject, login, force=force)
            if stop is None:
                sent = await teardown.statements(sight, subject.spec, view, subject.tracked, force=force)
                return Entry(resource, str(subject), Action.DROP, statements=tuple(each.shown for each in sent))
            decision = stop
    if isinstance(decision, Stop):
        return Entry(resource, str(subject), Action.REFUSE, why=f"it isn't dropped: {decision.message}")
    return None


def _unread(resource: Key, sight: Sight, subject: Subject) -> Entry:
    """Predict the outcome from the last applied spec, for an object that the role cannot read."""
    note = f"role {sight.settings.role} can't read it: what the manifest changes is told, and no drift or SQL"
    why = f"the manifest changes {', '.join(sorted(subject.changed))}" if subject.changed else ""
    action = Action.RECREATE if subject.order == subject.spec_hash else Action.ALTER
    return Entry(resource, str(subject), action if why else Action.NONE, why=why, notes=(note,))


async def _view(sight: Sight, evidence: Evidence | None) -> Observation | Absence:
    try:
        return await sight.view("deep", evidence)
    except SnowflakeError as error:
        if error.error_class is not ErrorClass.MISSING:
            raise
    return await sight.view_anyway(evidence)


def _decided(subject: Subject, view: Observation | Absence) -> tuple[Subject, Foreseen]:
    if subject.claim is not None:
        return foreseen(subject, view)
    decision = decide(subject, view)
    # A resource without a claim is observe-only and never writes.
    return subject, decision if isinstance(decision, InSync | Stop) else InSync()


async def _in_the_way(
    sight: Sight, subject: Subject, decision: Foreseen, login: Login, *, parent_planned: bool, force: bool
) -> Stop | None:
    """Run the checks that the controllers run before they send a statement."""
    if isinstance(decision, Create) and _evidence(subject) is None and not parent_planned:
        return await missing_parent(sight, subject.spec)
    if isinstance(decision, Recreate):
        if kept := kept_on_purpose(subject) or subject.unclear:
            return Stop(Reason.DELETE_BLOCKED, f"{subject} stays: {kept}")
        return await _kept_by(sight, subject, login, force=force)
    if isinstance(decision, Update):
        return lock_out.by_update(subject.kind, subject.target, decision.differences, login.user, login.fingerprint)
    return None


async def _kept_by(sight: Sight, subject: Subject, login: Login, *, force: bool) -> Stop | None:
    stop = lock_out.by_drop(subject.kind, subject.target, {login.user})
    return stop or await teardown.hindrance(sight, subject, subject.tracked, force=force)


async def _at_birth(sight: Sight) -> tuple[str, ...]:
    """Return a warning if a future grant would give the new object to another role."""
    owner = await owner_at_birth(sight)
    if owner in (None, sight.role):
        return ()
    fate = f"role {owner} would own it from birth on, by a future grant of OWNERSHIP, and Freehold would leave it alone"
    return (f"{fate}: have the ProviderConfig work as that role, or revoke the future grant",)


def _action(subject: Subject, settled: Subject, decision: Foreseen) -> Action:
    before, after = _evidence(subject), _evidence(settled)
    if after is not None and after.how == "adopted" and (before is None or before.created_on != after.created_on):
        return Action.ADOPT
    match decision:
        case Create():
            return Action.CREATE
        case Recreate():
            return Action.RECREATE
        case Update():
            return Action.ALTER
        case _:
            return Action.NONE


def _evidence(subject: Subject) -> Evidence | None:
    return subject.claim.evidence if subject.claim else None
