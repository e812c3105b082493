"""Deletion of a resource: drop the objects it provably owns, release its claims and remove its finalizer.

Deletion does not depend on references, the original permissions or the rest of the spec, because these may be gone.
"""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from freehold.claim_rules import heir
from freehold.claims import Claim, Holder
from freehold.identity import Identity
from freehold.kube.objects import Key
from freehold.lifecycle.decision import (
    Drop,
    HandOver,
    Heir,
    Look,
    Record,
    Release,
    Stop,
    Subject,
)
from freehold.lifecycle.reasons import Reason
from freehold.lifecycle.removal import decide_deletion, taken_along, waits_for
from freehold.observation import Observation
from freehold.permissions import Usage
from freehold.resolve import stands_for
from freehold_controllers.reconciler import dropping, finalizer, naming, standstill
from freehold_controllers.reconciler.batch import all_of
from freehold_controllers.reconciler.creation import record, with_owner
from freehold_controllers.reconciler.holding import Holding
from freehold_controllers.reconciler.managed import Managed
from freehold_controllers.reconciler.outcome import Stopped, require
from freehold_controllers.reconciler.rehearsal import withheld, withheld_end, withheld_release
from freehold_controllers.reconciler.remote import Remote
from freehold_controllers.reconciler.services import Services

_ROUNDS = 4
"""Maximum number of decisions for an object that keeps changing. The deletion is then retried later."""


async def delete(services: Services, managed: Managed) -> None:
    """Drop the objects that the resource owns, then remove its finalizer.

    Raises:
        ReconcileError: An object cannot be dropped yet.
    """
    # Without the finalizer, either cleanup has finished or no statement was ever sent.
    if finalizer.FINALIZER not in managed.object.finalizers:
        if not services.read_only:
            await _release_unused_claims(services, managed)
        return
    path = managed.kind.resource.path
    # Deleting a CRD deletes all its resources, but must not drop their objects. The claims are kept and prove ownership
    # when the resources return. An abandoned resource releases its claims in either case.
    if managed.abandoned or not await dropping.kind_goes(services, path):
        held = await services.store.of_holder(managed.holder)
        ours = [each for each in held if each.spec.holder.same(managed.holder)]
        await all_of([partial(take_away, services, managed, each) for each in ours])
    if services.read_only:
        raise Stopped(withheld_release())
    # Remove the finalizer last, so that a failure above leads to a retry.
    await finalizer.remove(services.kube, path, managed.object, services.manager)


async def _release_unused_claims(services: Services, managed: Managed) -> None:
    """Release the claims that own no object, for a resource that only foreign finalizers keep alive."""
    for claim in await services.store.of_holder(managed.holder):
        if claim.spec.holder.same(managed.holder) and not claim.spec.telling:
            await services.store.delete(claim)


async def take_away(services: Services, managed: Managed, claim: Claim) -> None:
    """Drop, release or transfer one claim of a deleted resource, or of a binding that was removed from the spec.

    Args:
        claim: Must come from a live read.

    Raises:
        ReconcileError: The object or binding cannot be removed yet.
        SnowflakeError: Snowflake returned an error or did not respond.
    """
    identity = claim.spec.identity.identity
    holding = Holding(services.store, claim)
    subject = Subject(
        kind=managed.kind,
        spec=managed.spec,
        target=managed.kind.target_of(identity.name),
        claim=claim.spec,
        role="",
        under_way=dropping.under_way(services, claim.uid, claim.spec, managed),
        heir=await _heir(services, managed, identity),
    )
    subject = await dropping.with_wishes(services, managed, subject)
    decision = decide_deletion(subject, None)
    if isinstance(decision, Look):
        # Wait for children before sending any statement, so that waiting does not tie up the login they need.
        require(waits_for(subject, dropping.children(services, managed, identity)))
        async with standstill.alone(services, managed.kind, identity):
            decision = await _look_and_drop(services, managed, holding, subject)
    if services.read_only and isinstance(decision, Release | HandOver):
        require(withheld_end(subject, decision))
    elif isinstance(decision, Release):
        if claim.spec.evidence and holding.spec.intent is None:
            services.tell(managed.object, Reason.RELEASED, decision.why)
        # Release the claim before the finalizer. After a crash, the next reconcile finds no claim and continues.
        await holding.give_up()
    elif isinstance(decision, HandOver):
        await _hold(services, managed, decision.to)
        # After a crash, the next reconcile finds that the claim has another holder.
        await holding.hand_over(decision.to)
        services.tell(managed.object, Reason.HANDED_OVER, f"{subject} stays in Snowflake: {decision.to} owns it now")
    elif isinstance(decision, Stop):
        raise Stopped(decision)


async def _heir(services: Services, managed: Managed, identity: Identity) -> Heir | None:
    """Return the transfer target, or None if there is none. Reads are live, because a transfer cannot be undone."""
    named = heir(managed.holder, managed.object.annotations)
    if named is None:
        return None
    services.following.follow(managed.key, Key(named.kind, named.namespace, named.name))
    found = await services.store.get(managed.kind.resource.path, named.namespace, named.name)
    if found is None or found.deleting:
        return Heir(named, ready=False)
    ready = await stands_for(found, identity, services.store.get)
    return Heir(named.model_copy(update={"uid": found.uid}), ready=ready is True)


async def _hold(services: Services, managed: Managed, to: Holder) -> None:
    """Add the finalizer to a transfer target. If deleted before its first reconcile, it would leak the object."""
    path = managed.kind.resource.path
    await finalizer.add(services.kube, path, await services.kube.get(path, to.name, to.namespace), services.manager)


async def _look_and_drop(services: Services, managed: Managed, holding: Holding, subject: Subject) -> Release | Stop:
    remote = await _remote(services, managed, holding)
    if not services.read_only:
        await standstill.end(remote, holding)
    subject = replace(subject, role=remote.role)
    view = await remote.view_anyway(holding.spec.evidence)
    for _ in range(_ROUNDS):
        view = await with_owner(remote, holding.spec, view)
        match decide_deletion(replace(subject, claim=holding.spec), view), view:
            case ((Record() | Drop()), Observation() as seen) if services.read_only:
                require(await dropping.hindrance_of(services, managed, remote, subject))
                planned = await dropping.planned(managed, remote, seen)
                return withheld(planned, await _consequence(remote, managed, seen))
            case Record(how=how), Observation() as seen:
                # A DROP requires proof of ownership. Record it first, so that it survives a crash.
                await record(remote, holding, how, seen)
            case Drop(), Observation() as seen:
                # Check for blockers first, so that a blocked drop leaves no intent.
                require(await dropping.hindrance_of(services, managed, remote, subject))
                view = await dropping.drop(services, managed, holding, remote, seen)
            case ((Release() | Stop() as end), _):
                return end
    return Stop(Reason.DELETING, f"{subject} keeps changing")


async def _consequence(remote: Remote, managed: Managed, seen: Observation) -> str:
    """Describe the side effects of a REVOKE that the statement does not show."""
    revokes = remote.target.slot is not None and not remote.kind.takes_back(managed.spec)
    manages_grants = revokes and await remote.holds_on_account("MANAGE GRANTS")
    return taken_along(remote.role, seen, manages_grants=manages_grants)


async def _require_permission(services: Services, managed: Managed, holding: Holding) -> None:
    """Check the allowlists, unless the drop uses the ProviderConfig and role that created or adopted the object.

    The webhook does not validate a resource that is being deleted. Its providerRef could name any ProviderConfig, and
    its spec could newly request that ownership revert to Freehold's role.
    """
    evidence, role = holding.spec.evidence, managed.spec.use_role
    takes_back = managed.kind.takes_back(managed.spec)
    if (
        evidence
        and evidence.provider == "/".join(managed.provider)
        and role in (None, evidence.role)
        and not takes_back
    ):
        return
    usage = Usage(
        managed.kind, managed.object.namespace, {}, (holding.spec.identity.identity.name,), role, takes_back=takes_back
    )
    await naming.require_permission(services, managed.key, managed.spec, usage)


async def _remote(services: Services, managed: Managed, holding: Holding) -> Remote:
    """Return a client for the claimed object. The current ProviderConfig must point to the claim's account."""
    identity = holding.spec.identity
    login = await services.providers.login(managed.key, *managed.provider)
    await _require_permission(services, managed, holding)
    if login.account.key != identity.account.key:
        raise Stopped(
            Stop(
                Reason.ACCOUNT_CHANGED,
                f"{identity.fqn} lives in account {identity.account.name} ({identity.account.key}), but ProviderConfig "
                f"{'/'.join(managed.provider)} leads to {login.account.name} ({login.account.key})",
            )
        )
    told = frozenset(managed.kind.details) if managed.kind.spared else frozenset[str]()
    # Do not use the spec to redact errors. It may be incomplete during deletion.
    return replace(services.remote(managed, login, managed.kind.target_of(identity.identity.name), told), spec=None)
