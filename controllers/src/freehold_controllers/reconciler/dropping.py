"""Dropping of owned objects, for both deletion and recreation: blockers, the drop cap and the DROP itself.

If a ProviderConfig has a drop cap, the time of each DROP is first written to its status by compare-and-set. The count
is therefore shared by all controllers and survives restarts.
"""

from __future__ import annotations

import logging
from collections.abc import AsyncIterator, Collection
from contextlib import asynccontextmanager, suppress
from dataclasses import replace
from datetime import datetime
from typing import Literal

from freehold.claims import CLAIM, ClaimSpec
from freehold.identity import Identity
from freehold.kinds.account.providerconfig import PROVIDER_CONFIG
from freehold.kinds.registry import KINDS
from freehold.kinds.resource import GroupResource
from freehold.kube.errors import Forbidden, NotFound
from freehold.kube.objects import DEFINITIONS, Key
from freehold.lifecycle import lock_out, wishes
from freehold.lifecycle.decision import Absence, Stop, Subject
from freehold.lifecycle.reasons import Reason
from freehold.lifecycle.removal import (
    granted_by,
    in_use,
    kept_on_purpose,
    not_taken_back,
    waits_for,
)
from freehold.observation import Observation
from freehold.snowflake import teardown
from freehold.snowflake.contents import names
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import SnowflakeError
from freehold.sql import Sql
from freehold_controllers.reconciler import cautions, drop_cap, standstill
from freehold_controllers.reconciler.holding import Holding
from freehold_controllers.reconciler.managed import Managed, status_of
from freehold_controllers.reconciler.outcome import Stopped
from freehold_controllers.reconciler.remote import Remote
from freehold_controllers.reconciler.services import Services

_log = logging.getLogger(__name__)

_FOLLOWED = 5
"""Number of child resources to watch while they block a drop."""


async def kind_goes(services: Services, path: GroupResource) -> bool:
    """Return True if the kind's CRD is being deleted. Its resources are then deleted without dropping objects.

    Raises:
        ReconcileError: The CRD cannot be read.
    """
    name = path.definition
    try:
        return (await services.kube.get(DEFINITIONS, name)).deleting
    except (Forbidden, NotFound) as error:
        message = (
            f"it can't be told whether kind {path.kind} itself is being deleted, which is to spare all objects:"
            f" {error.message}. Let Freehold read CustomResourceDefinition {name}"
        )
        raise Stopped(Stop(Reason.DELETE_BLOCKED, message, soon=True)) from error


async def with_wishes(services: Services, managed: Managed, subject: Subject) -> Subject:
    """Apply the deletion settings of the resource and its ProviderConfig. The read is live, because a drop is final."""
    services.following.follow(managed.key, Key(PROVIDER_CONFIG.kind, *managed.provider))
    config = await services.store.get(PROVIDER_CONFIG.path, *managed.provider)
    return wishes.with_wishes(subject, managed.holder, managed.object.annotations, config)


def under_way(
    services: Services, uid: str, claim: ClaimSpec, managed: Managed
) -> Literal["CREATE", "DROP", "CREATE OR ALTER"] | None:
    """Return the statement from an earlier reconcile or another process that may still take effect, or None."""
    limit = managed.kind.statement_limit
    if claim.intent is not None and services.attempts.under_way(uid, "DROP", limit):
        return "DROP"
    mark = claim.mark
    if mark is not None and mark.since is not None and services.attempts.under_way(uid, mark.attempt, limit):
        return "CREATE"
    wholly = claim.evidence is not None and (managed.kind.redefined or managed.spec.management_policies.create_or_alter)
    return "CREATE OR ALTER" if wholly and services.attempts.under_way(uid, "CREATE OR ALTER", limit) else None


def children(services: Services, managed: Managed, identity: Identity) -> list[str]:
    """Describe the resources whose objects are inside this one, and watch the first few for deletion.

    Raises:
        ReconcileError: The caches of claims and resources have not synced.
    """
    for kind in (CLAIM.kind, *KINDS):
        if kind not in services.disabled and not services.reflectors[kind].complete:
            message = f"it isn't known yet what lies inside {identity.fqn}: resources of kind {kind} are still listed"
            raise Stopped(Stop(Reason.DELETING, message))
    found = [
        (name, holder)
        for name, holder in services.inventory.inside(identity)
        # Disabled kinds are not watched, so assume that the claim's holder exists.
        if holder.kind in services.disabled or (holder.namespace, holder.name) in services.reflectors[holder.kind].store
    ]
    for name, key in found[:_FOLLOWED]:
        services.following.follow(managed.key, Key(CLAIM.kind, "", name))
        services.following.follow(managed.key, key)
    here = managed.object.namespace
    return [
        (str(key) if key.namespace == here else f"a {key.kind} in another namespace")
        + (" (its kind is disabled: have it enabled, or the claim released)" if key.kind in services.disabled else "")
        for _, key in found
    ]


async def hindrance_of(services: Services, managed: Managed, remote: Remote, subject: Subject) -> Stop | None:
    """Return the reason the object cannot be dropped now, or None."""
    if stop := _logged_in_as(services, remote, subject):
        return stop
    # Check the cap before any query, because a resource that waits for it is retried often.
    if stop := drop_cap.hindrance(services, managed):
        return stop
    return await teardown.hindrance(remote, subject, _tracked(managed), force=managed.force_destroy)


def _logged_in_as(services: Services, remote: Remote, subject: Subject) -> Stop | None:
    if subject.kind.locks_out is None or subject.claim is None:
        return None
    account = subject.claim.identity.account.key
    configs = services.reflectors[PROVIDER_CONFIG.kind].store.values()
    users = {each.status.get("user") for each in configs if (each.status.get("account") or {}).get("key") == account}
    return lock_out.by_drop(subject.kind, subject.target, {remote.user, *users})


async def require_way(
    services: Services, managed: Managed, identity: Identity, remote: Remote, subject: Subject
) -> None:
    """Check that an object can be dropped for recreation. The blockers are the same as for deletion.

    Raises:
        ReconcileError: The drop is blocked.
    """
    if await kind_goes(services, managed.kind.resource.path):
        stop: Stop | None = Stop(Reason.DELETE_BLOCKED, f"the definition of kind {managed.kind.name} is being deleted")
    elif kept := kept_on_purpose(wished := await with_wishes(services, managed, subject)) or wished.unclear:
        stop = Stop(Reason.DELETE_BLOCKED, f"{subject} stays: {kept}")
    else:
        inside = children(services, managed, identity)
        stop = waits_for(subject, inside) or await hindrance_of(services, managed, remote, subject)
    if stop is not None:
        raise Stopped(replace(stop, message=f"not dropped and created anew yet: {stop.message}"))


async def drop(
    services: Services,
    managed: Managed,
    holding: Holding,
    remote: Remote,
    seen: Observation,
    statement: Literal["DROP", "RECREATE"] = "DROP",
) -> Observation | Absence:
    """Send a plain DROP and return the state observed afterward.

    Args:
        handle: The claim. Its proof of ownership must match `observed`.
        observed: The object instance to drop.
        statement: The intent to record. RECREATE if a CREATE of the same name follows.

    Raises:
        ReconcileError: The hourly drop cap is reached, or the statement had no effect.
        SnowflakeError: The DROP failed and the intent was cleared, or its outcome is unknown and the intent remains.
    """
    # Reserve first, so that a capped drop leaves no intent. A reservation left by a crash is harmless.
    counted = await drop_cap.spend(services, managed)
    # After a crash, the intent shows that Freehold may have dropped the object.
    await holding.intend(statement, seen.created_on)
    # Observe again, because the checks and writes above took time.
    now = await remote.view_anyway(holding.spec.evidence)
    spared = remote.kind.spared is not None and isinstance(now, Observation) and remote.kind.spared(now)
    if spared or not remote.is_same(now, seen):
        await _take_back(services, managed, holding, counted, now)
        return now
    # If the response is lost, the in-flight period starts no earlier than now.
    services.attempts.begin(holding.uid, "DROP")
    try:
        for step in (await teardown.clearance(remote, _tracked(managed))).steps:
            await remote.take(step)
        async with _prepared(managed, remote, holding):
            with remote.as_owner(seen):
                await remote.send(teardown.statement(remote, managed.spec, seen, force=managed.force_destroy))
    except SnowflakeError as error:
        if not error.outcome_known:
            raise
        services.attempts.over(holding.uid, "DROP")
        # "Does not exist or not authorized" is ambiguous, so observe again.
        missing = error.error_class is ErrorClass.MISSING
        now = await remote.view_anyway(holding.spec.evidence) if missing else seen
        await _take_back(services, managed, holding, counted, now)
        if remote.is_same(now, seen):
            raise await explained(remote, error) from error
        return now
    services.attempts.over(holding.uid, "DROP")
    after = await remote.view_anyway(holding.spec.evidence)
    if isinstance(after, Observation) and remote.is_same(after, seen):
        # REVOKE succeeds without effect on privileges that another role granted.
        await _take_back(services, managed, holding, counted, after)
        raise Stopped(not_taken_back(remote.target, remote.role, after))
    fate = f"returned to role {remote.role}" if remote.kind.takes_back(managed.spec) else f"dropped{granted_by(seen)}"
    services.tell(managed.object, Reason.DROPPED, f"{remote.target} was {fate}")
    cautions.still_named(services, managed, remote.target)
    # Only the claim records objects that failed to resume, so resume them before it is released.
    await standstill.end(remote, holding)
    # The successful DROP proves that this object instance is gone.
    return Absence.PROVED if isinstance(after, Absence) else after


async def planned(managed: Managed, remote: Remote, seen: Observation) -> list[Sql]:
    """Return the statements that would drop the object, in order."""
    return await teardown.statements(remote, managed.spec, seen, _tracked(managed), force=managed.force_destroy)


def _tracked(managed: Managed) -> Collection[str]:
    return status_of(managed.object).tracked_parameters or {}


@asynccontextmanager
async def _prepared(managed: Managed, remote: Remote, holding: Holding) -> AsyncIterator[None]:
    """Prepare related objects for the DROP, and resume them afterward even if it fails."""
    steps = await teardown.around(remote, managed.spec)
    await holding.suspend(standstill.of(steps))
    try:
        for step in steps:
            if not step.resumes:
                await remote.take(step)
        yield
    finally:
        try:
            await standstill.end(remote, holding)
        except SnowflakeError as error:
            # Do not mask the result of the DROP. The claim lets the next reconcile retry the resume.
            _log.warning("not all runs again after a DROP: %s", error)


async def explained(remote: Remote, refusal: SnowflakeError) -> Exception:
    """Return an error that names the objects blocking the DROP, or the original error if they are unknown."""
    if refusal.error_class is not ErrorClass.CONFLICT:
        return refusal
    for content in (each for each in remote.kind.content if each.refused):
        # Fall back to the original error if the query fails, for example without a warehouse.
        with suppress(SnowflakeError):
            if found := await names(remote, content):
                return Stopped(in_use(remote.target, content, found))
    return refusal


async def _take_back(
    services: Services, managed: Managed, holding: Holding, counted: datetime | None, now: Observation | Absence
) -> None:
    """Undo the bookkeeping for a DROP that had no effect."""
    services.attempts.over(holding.uid, "DROP")
    await drop_cap.give_back(services, managed, counted)
    intent = holding.spec.intent
    # Keep a RECREATE intent if the object was dropped externally, because it must still be created again.
    if not (intent and intent.statement == "RECREATE" and isinstance(now, Absence)):
        await holding.withdraw()
