"""Creation of Snowflake objects.

A plain CREATE lets Snowflake decide races for a name. Each attempt is first recorded in the claim.
"""

from __future__ import annotations

import logging
from dataclasses import replace
from datetime import timedelta
from typing import Literal, TypeVar

from freehold import fingerprint, planning
from freehold.claims import ClaimSpec
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.steps import Step
from freehold.lifecycle.decision import Hidden, Stop, View, attempt_unknown
from freehold.lifecycle.reasons import Reason
from freehold.observation import Observation
from freehold.snowflake import birth
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import NAME_TAKEN, NOT_GRANTED, SnowflakeError
from freehold.snowflake.preflight import missing_parent, missing_sight
from freehold_controllers.reconciler.holding import Holding
from freehold_controllers.reconciler.outcome import Stopped, require, stop_for
from freehold_controllers.reconciler.remote import Remote

V = TypeVar("V")

_log = logging.getLogger(__name__)


async def create(
    remote: Remote, holding: Holding, spec: SnowflakeSpec, *, within: timedelta, force_new: str | None = None
) -> View:
    """Try to create the object.

    Args:
        window: Time after the attempt is recorded during which it may still take effect.
        force_new: Value of the resource's force-new annotation.

    Returns:
        The observed state. The claim has proof of ownership if the CREATE succeeded, but not if the name was taken.

    Raises:
        SnowflakeError: The CREATE failed for a reason other than a taken name, or its outcome is unknown. In the latter
            case the attempt stays pending in the claim.
        ReconcileError: A precondition such as the parent object is missing, or the created object is not ours.
    """
    earlier = holding.spec.mark
    # Build the statement first. A spec that cannot be rendered must not count as an attempt.
    statement = planning.create(remote.kind, remote.target, spec)
    if holding.spec.evidence is None:
        require(await missing_parent(remote, spec))
        require(await missing_sight(remote))
    # Without a recorded attempt, an object created just before a crash would look foreign.
    put = fingerprint.put(remote.kind, spec)
    await holding.begin_attempt(await remote.now(), within, put)
    if remote.target.slot is not None and (seen := await remote.look("shallow")) is not None:
        # Another user has set the binding since it was observed. GRANT would succeed anyway, so do not send it.
        await holding.refuse_attempt(earlier)
        return seen
    try:
        await remote.send(statement)
    except SnowflakeError as error:
        if not error.outcome_known:
            raise
        # Record the failure before observing, because any existing object is not from this attempt. A crash here leaves
        # the attempt pending, but an older object cannot be mistaken for its result.
        await holding.refuse_attempt(earlier)
        if error.number not in NAME_TAKEN:
            error.remedy = _remedy(remote, error) or error.remedy
            if error.number in NOT_GRANTED:
                # Name the binding, because the resource may have others that were granted.
                raise Stopped(replace(stop_for(error, remote.target), reason=Reason.GRANT_NOT_EXECUTED)) from error
            raise
        _log.info("%s: %s", remote.target, error)
        return await remote.look("deep") or Hidden()
    # Observe immediately, because created_on and the owner prove ownership. After a crash, they are compared with the
    # recorded attempt.
    seen = await remote.look("shallow")
    if seen is None and (filling := remote.kind.filling):
        reason = Reason.GRANT_NOT_EXECUTED if filling.granted else Reason.RECONCILE_ERROR
        raise Stopped(Stop(reason, f"{remote.target} was accepted by Snowflake, and isn't shown"))
    seen = await birth.owned(remote, seen) if seen and seen.dated else None
    if seen is None or (remote.target.slot is None and seen.owner != remote.role):
        raise Stopped(_taken_at_birth(remote, seen))
    # For a binding, record the value that was sent. Another user may have changed it before the observation.
    await record(remote, holding, "created", seen, force_new=force_new, holds=put)
    await _finish(remote, holding, spec)
    return await remote.view("deep", holding.spec.evidence)


async def record(
    remote: Remote,
    holding: Holding,
    how: Literal["created", "adopted"],
    seen: Observation,
    *,
    force_new: str | None = None,
    holds: str | None = None,
) -> None:
    """Record proof of ownership with the client's role and provider. `value_hash` defaults to the observed value."""
    holds = holds or fingerprint.held(remote.kind, seen)
    now, provider = await remote.now(), remote.settings.provider
    await holding.record(how, seen, remote.role, now, provider=provider, force_new=force_new, holds=holds)


async def with_owner(remote: Remote, claim: ClaimSpec, view: V) -> V | Observation:
    """Add the owner and adoption details to an observation if the claim has a pending create attempt.

    They show whether the attempt created the object.
    """
    if not isinstance(view, Observation) or not attempt_unknown(claim):
        return view
    kind, further = remote.kind, None
    if kind.adoptable(view) and kind.adoption_details.difference(view.details or ()):
        further = await replace(remote, details=remote.details | kind.adoption_details).look("deep")
    return await birth.owned(remote, further or view)


def _remedy(remote: Remote, error: SnowflakeError) -> str:
    """Return a hint for a permission error on a binding or on the parent of a new object, or an empty string."""
    if error.error_class is not ErrorClass.PERMISSION:
        return ""
    if remote.kind.filling and remote.target.slot:
        return remote.kind.filling.refused(remote.target.slot)
    if f"operate on {remote.kind.level.name.lower()} " not in error.message:
        return ""
    if role := remote.kind.created_by:
        return f"Only {role} may: name it in useRole, and in allowedRoles of the ProviderConfig."
    return f"Run {planning.grant_to_create(remote.kind, remote.target, remote.role)}."


async def _finish(remote: Remote, holding: Holding, spec: SnowflakeSpec) -> None:
    """Run the kind's post-create steps.

    They are not retried after a crash, because later they could affect objects that others have created.
    """
    for step in remote.kind.after_create(remote.target, spec) if remote.kind.after_create else ():
        try:
            if await remote.needs(step):
                await _take(remote, holding, step)
        except SnowflakeError as error:
            _log.warning("%s was left out after creation: %s", step.statement, error)


async def _take(remote: Remote, holding: Holding, step: Step) -> None:
    """Run a step unless another resource has claimed its target since the object was created."""
    if step.claims is None:
        await remote.take(step)
    elif other := await holding.beside(*step.claims):
        await remote.take(step)
        # Keep the claim after an error. The statement may still be running, and ends before the claim goes stale.
        await other.give_up()
    else:
        _log.warning("%s was left out after creation: another resource claims what it acts on", step.statement)


def _taken_at_birth(remote: Remote, seen: Observation | None) -> Stop:
    fate = f"belongs to role {seen.owner}" if seen and seen.owner else f"can't be seen by role {remote.role}"
    return Stop(
        Reason.OWNED_BY_OTHER,
        f"{remote.target} was created and {fate}: a future OWNERSHIP grant has taken it at birth, so that Freehold "
        f"leaves it alone. Run GRANT OWNERSHIP ... TO ROLE {remote.role}, or declare it under a "
        "ProviderConfig of that role",
    )
