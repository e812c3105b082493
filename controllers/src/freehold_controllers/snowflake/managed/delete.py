"""Deletion of a resource: drop the objects it provably owns and release its claims.

A DROP is sent only if it passes three checks, in this order:

1. `delete`: the kind's CRD is not being deleted.
2. `decide_deletion` in `planner/decide_deletion.py` returns `Drop`: the claim proves that the observed object is ours,
   and no policy or annotation retains it.
3. `find_drop_blocker` in `drop.py` finds no lockout, drop cap or content. Child resources block it even earlier.

`_observe_and_drop` runs the last two. It also checks that the ProviderConfig may be used and uses the claim's
account. `drop` in `drop.py` then sends the statement. For a grant, `grants/revocation.py` first spares what other
claims cover. `deletion_order.py` decides which other deletions go first.

Deletion does not depend on references or the rest of the spec, because these may be gone. A namespace that has lost its
permission still revokes the grants that it made, and keeps everything else.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterable, Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial

from freehold.admission.permissions import uses_same_login, with_deletion_denials
from freehold.admission.subject import Subject
from freehold.admission.validate import reference_error
from freehold.api.annotations import FINALIZER, TRANSFER_ANNOTATION, TRANSFER_FROM_ANNOTATION
from freehold.api.reasons import Blocked, Reason
from freehold.base.identity import Identity, is_entry
from freehold.catalog import column_renames
from freehold.catalog.resolve import Resolved, is_namespace_denied, requester_of, resolve, resolves_to
from freehold.claims.acquire import has_accepted
from freehold.claims.model import CLAIM, Claim, Holder
from freehold.claims.reverts import find_revert, is_name_owned
from freehold.claims.rules import GRACE_PERIOD, find_stale_claims, transfer_target
from freehold.claims.succession import namespace_target
from freehold.kube.objects import NAMESPACES, Key, Object
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.kinds.grants.access_entries import parse_entry
from freehold.snowflake.model.observation import Observation
from freehold.snowflake.model.spec import SnowflakeStatus
from freehold.snowflake.planner.decide_deletion import (
    also_revoked,
    check_children,
    check_grace_period,
    check_overlapping_resource,
    decide_deletion,
    grace_period,
    only_disables,
)
from freehold.snowflake.planner.scope_grants import with_withdrawal
from freehold.snowflake.planner.state import (
    Disable,
    Drop,
    Observe,
    ReconcileInput,
    RecordOwnership,
    Release,
    TransferClaim,
    TransferTarget,
)
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from freehold.snowflake.registry.protection import find_violation
from freehold.snowflake.tenancy.request import AccessRequest
from freehold_controllers.common import finalizers
from freehold_controllers.common.claim_handle import ClaimHandle
from freehold_controllers.common.errors import ReconcileError, raise_if_blocked
from freehold_controllers.common.status import parse_status
from freehold_controllers.snowflake.deletion_order import DeletionOrder, blocked_by_predecessor, wait_limit
from freehold_controllers.snowflake.managed import drop, prepare, rename, update
from freehold_controllers.snowflake.managed.claims import release_reservations
from freehold_controllers.snowflake.managed.context import Dependencies, ManagedResource
from freehold_controllers.snowflake.managed.create import record_ownership, revoke_unlisted, with_ownership_details
from freehold_controllers.snowflake.managed.errors import run_all
from freehold_controllers.snowflake.managed.external import ExternalClient
from freehold_controllers.snowflake.managed.grants.revocation import Revocation
from freehold_controllers.snowflake.managed.read_only import (
    read_only_claim_result,
    read_only_finalizer_result,
    read_only_result,
)
from freehold_controllers.snowflake.registry.guard import RegistryRefused
from freehold_controllers.snowflake.registry.takeover import check_removal
from freehold_controllers.snowflake.slices import TRANSFER_BATCH

_MAX_DECISIONS = 4
"""Maximum number of decisions for an object that keeps changing. The deletion is then retried later."""


async def delete(deps: Dependencies, managed: ManagedResource) -> None:
    """Drop, release or transfer all objects of the resource. Raise `ReconcileError` to keep its finalizer."""
    # Without the finalizer, either cleanup has finished or no statement was ever sent.
    if FINALIZER not in managed.object.finalizers:
        if not deps.read_only:
            await _release_unused_claims(deps, managed)
            await release_reservations(deps, managed)
        return
    path = managed.kind.resource.path
    listed: tuple[Claim, ...] = ()
    # Deleting a CRD deletes all its resources, but must not drop their objects. The claims are kept and prove ownership
    # when the resources return. An abandoned resource releases its claims in either case.
    if managed.abandoned or not await drop.crd_terminating(deps, path):
        # The ownership of all objects has a claim for each object, and removes them in batches.
        current = deps.current_claims
        if not managed.kind.transfer and (listed := await current.read(managed.holder)):
            await _remove_all(deps, managed, listed)
        if not listed or not (deps.read_only or await current.are_all(managed.holder, listed)):
            listed = await deps.store.list_naming(managed.holder)
            await _remove_all(deps, managed, listed)
    if deps.read_only:
        raise ReconcileError.of(read_only_finalizer_result())
    # The cache of a new process may not show the reservations yet.
    await release_reservations(deps, managed, listed=listed)


async def _remove_all(deps: Dependencies, managed: ManagedResource, listed: Iterable[Claim]) -> None:
    held = tuple(each for each in listed if each.spec.held)
    # The outcome of a rename decides which of the two claims owns the object.
    if not managed.abandoned and await settle_rename(deps, managed, held):
        held = await deps.store.list_by_holder(managed.holder)
    work = deps.work.of(managed.object)
    pending = [each for each in held if each.name not in work.visited]
    batch = pending[:TRANSFER_BATCH] if managed.kind.transfer else pending
    done, total = len(work.visited) + len(batch), len(work.visited) + len(pending)
    with work.batch([each.name for each in batch], total - done, f"removed {done} of {total} claims"):
        await run_all([partial(remove_claimed, deps, managed, each) for each in batch])


async def settle_rename(deps: Dependencies, managed: ManagedResource, held: Iterable[Claim]) -> bool:
    """Call `rename.settle` with only the deletion spec. Return False if none of the live claims records a rename."""
    # The claim with the proof names the ProviderConfig that may observe whatever the allow-lists say now.
    claim = max((each for each in held if each.spec.rename), key=lambda each: bool(each.spec.ownership), default=None)
    if claim is not None:
        await rename.settle(
            deps, managed, claim, await _client_for_claim(deps, managed, ClaimHandle(deps.store, claim))
        )
    return claim is not None


async def _release_unused_claims(deps: Dependencies, managed: ManagedResource) -> None:
    """Release the claims that own no object, for a resource that only foreign finalizers keep alive."""
    for claim in await deps.store.list_by_holder(managed.holder):
        if not claim.spec.may_own_object:
            await deps.store.delete(claim)


async def remove_claimed(deps: Dependencies, managed: ManagedResource, claim: Claim) -> None:
    """Drop, release or transfer one claim of a deleted resource, or of a binding that was removed from the spec.

    `claim` must come from a live read. Raise `ReconcileError` if the object or binding cannot be removed yet.
    """
    await remove_unless_foreign(deps, managed.object, claim, partial(_remove_claimed, deps, managed, claim))


async def remove_unless_foreign(
    deps: Dependencies, resource: Object, claim: Claim, remove: Callable[[], Awaitable[None]]
) -> None:
    """Run `remove`. Only delete the claim instead if the registry shows that the installation has nothing to remove."""
    try:
        await check_removal(deps.registry, resource, claim.spec, read_only=deps.read_only)
        await remove()
    except RegistryRefused as error:
        reason = error.blocked.reason
        never_owned = reason is Reason.OWNED_BY_ANOTHER_INSTALLATION and claim.spec.proof is None
        if deps.read_only or not (reason is Reason.FENCED or never_owned):
            raise
        current = await deps.store.read(claim.name)
        if current and current.spec.holder.is_same(claim.spec.holder):
            await deps.store.delete(current)
        deps.record_event(resource, Reason.RELEASED, f"{claim.spec.identity.fqn} is left to another installation")


async def _remove_claimed(deps: Dependencies, managed: ManagedResource, claim: Claim) -> None:
    identity = claim.spec.identity.identity
    handle = ClaimHandle(deps.store, claim)
    inputs = ReconcileInput(
        kind=managed.kind,
        spec=managed.spec,
        target=managed.kind.target_for(identity.name),
        claim=claim.spec,
        role="",
        in_flight=deps.in_flight.find(claim.uid, claim.spec, managed.kind),
        transfer_target=await _find_transfer_target(deps, managed, identity, claim.spec.previous_name),
    )
    inputs = with_withdrawal(await drop.apply_deletion_settings(deps, managed, inputs), managed.object)
    decision = decide_deletion(inputs, None)
    if isinstance(decision, Observe):
        inputs = await with_deletion_denials(inputs, managed.object, deps.getter_for(managed.key), deps.policy)
        decision = decide_deletion(inputs, None)
    if isinstance(decision, Observe) and (moved := await _follow_column(deps, managed, claim)):
        await remove_claimed(deps, managed, moved)
        return
    if _gives_up_object(inputs, decision):
        decision = await _await_successor(deps, managed, handle, inputs) or decision
    if isinstance(decision, Observe):
        await _await_overlapping_entries(deps, managed, handle, inputs)
        rename.check_claims_moved(deps, managed, identity)
        _check_registry_untouched(deps, managed, identity)
        # Wait for children before sending any statement, so that waiting does not tie up the login they need.
        raise_if_blocked(check_children(inputs, drop.child_resources(deps, managed, identity)))
        _await_predecessors(deps, managed, inputs)
        async with update.graph_lock(deps, managed.kind, identity):
            decision = await _observe_and_drop(deps, managed, handle, inputs)
    if deps.read_only and isinstance(decision, Release | TransferClaim):
        raise_if_blocked(read_only_claim_result(inputs, decision))
    elif isinstance(decision, Release):
        if claim.spec.ownership and not handle.spec.dropping:
            keeps_key = decision.retained and managed.object.status.get("previousKeyExpiresAt")
            note = " The previous key stays in RSA_PUBLIC_KEY_2 until a resource manages the user." if keeps_key else ""
            reason = Reason.REVOKED if decision.revoked else Reason.RELEASED
            deps.record_event(managed.object, reason, decision.message + note)
        if claim.spec.dropping and managed.force_destroy and not decision.retained:
            # A crash has interrupted the DROP.
            await drop.delete_released_claims(deps, handle)
        # Release the claim before the finalizer. After a crash, the next reconcile finds no claim and continues.
        if _keeps_claim(inputs, decision):
            await handle.mark_released(managed.object.uid, _tracked_fields(managed))
        else:
            await handle.release()
    elif isinstance(decision, TransferClaim):
        await _add_target_finalizer(deps, managed, decision.to)
        # After a crash, the next reconcile finds that the claim has another holder.
        await handle.transfer(decision.to, _tracked_fields(managed))
        deps.record_event(
            managed.object, Reason.CLAIM_TRANSFERRED, f"{inputs} was kept in Snowflake and transferred to {decision.to}"
        )
    elif isinstance(decision, Blocked):
        raise ReconcileError.of(decision)


def _await_predecessors(deps: Dependencies, managed: ManagedResource, inputs: ReconcileInput) -> None:
    """Raise `ReconcileError` while another terminating resource of the namespace needs this one, for a limited time."""
    resource, started = managed.object, inputs.claim is not None and inputs.claim.dropping
    if resource.deleted is None or deps.read_only or started or only_disables(inputs):
        return
    config = deps.reflectors[PROVIDER_CONFIG.kind].store.get(managed.provider)
    end, now = resource.deleted + grace_period(config) + wait_limit(resource), deps.now
    order = DeletionOrder(deps.claim_index, deps.unready, resource.namespace)
    if now < end and (predecessor := order.find_predecessor(managed.key)):
        deps.tracker.track(managed.key, predecessor)
        raise ReconcileError.of(blocked_by_predecessor(predecessor, end, now))


def _check_registry_untouched(deps: Dependencies, managed: ManagedResource, identity: Identity) -> None:
    """Block a removal that would damage the registry. The resource may be older than the registry."""
    request = AccessRequest(managed.kind, managed.object.namespace, (identity.name,), managed.spec.use_role)
    if (declared := deps.registry.find(identity.account)) and (denial := find_violation(declared.spec, request, None)):
        raise ReconcileError(Reason.DELETE_BLOCKED, denial)


async def _follow_column(deps: Dependencies, managed: ManagedResource, claim: Claim) -> Claim | None:
    """Move the claim of a binding whose column was renamed, and return it. Return None if it stays."""
    name = None if deps.read_only else await column_renames.declared_rename(deps.store, claim.spec.identity.identity)
    if (
        name is None
        or not await (await _client_for_claim(deps, managed, ClaimHandle(deps.store, claim))).lacks_column()
    ):
        return None
    # If another resource has claimed the new column, the binding is left to it.
    with suppress(ReconcileError):
        return await rename.move_to_column(deps, managed, claim, name)
    return None


def _tracked_fields(managed: ManagedResource) -> Mapping[str, str] | None:
    return parse_status(SnowflakeStatus, managed.object).tracked_parameters


def _keeps_claim(inputs: ReconcileInput, decision: Release) -> bool:
    """Return True if the claim becomes Released. A binding or an abandoned object leaves no claim."""
    return decision.retained and not inputs.abandoned and inputs.target.binding is None


def _gives_up_object(inputs: ReconcileInput, decision: object) -> bool:
    """Return True if the decision leads to a statement or loses the proof of ownership, which a successor needs."""
    if isinstance(decision, Release):
        return decision.retained and not inputs.abandoned and not _keeps_claim(inputs, decision)
    return isinstance(decision, Observe) and inputs.claim is not None and not inputs.claim.dropping


async def _await_successor(
    deps: Dependencies, managed: ManagedResource, handle: ClaimHandle, inputs: ReconcileInput
) -> TransferClaim | None:
    """Wait for the grace period, in which a successor can take the claim. Then look for one that has not done so yet.

    Raises:
        ReconcileError: The grace period has not ended, the account of a possible successor is not known yet, or the
            successor may not receive the object.
    """
    identity = handle.spec.identity.identity
    deps.tracker.track(managed.key, Key(CLAIM.kind, "", identity.hash))
    if not deps.read_only and (period := grace_period(await deps.store.get(PROVIDER_CONFIG.path, *managed.provider))):
        end = await _removed_at(deps, managed, handle) + period
        if waiting := check_grace_period(inputs, end, deps.now):
            # The claim was read before it was tracked, so no event reports a successor that took it in between.
            current = await deps.store.read(identity.hash)
            is_held = current is not None and current.spec.holder.is_same(managed.holder)
            raise ReconcileError.of(waiting if is_held else replace(waiting, retry_after=timedelta(0)))
    # A successor may be waiting for a dependency or for a worker.
    own_namespace = managed.object.namespace
    target = namespace_target(deps.reflectors[NAMESPACES.kind].store.get(("", own_namespace)))
    namespaces = filter(None, (own_namespace, target))
    keys = [key for each in namespaces for key in deps.unready.find(managed.kind.name, each) if key != managed.key]
    for key in keys:
        if successor := await _as_successor(deps, managed, key, identity):
            return await _transfer_to(deps, managed, successor, identity)
    if previous := handle.spec.previous_name:
        for key in keys:
            successor = await _as_successor(deps, managed, key, identity.with_name(previous))
            if successor and await _reverts_rename(deps, managed, successor, identity):
                return await _transfer_to(deps, managed, successor, identity)
    return None


async def _removed_at(deps: Dependencies, managed: ManagedResource, handle: ClaimHandle) -> datetime:
    """Return when the resource was deleted or the binding left its spec. The first call records the latter."""
    since = handle.spec.withdrawn_at or managed.object.deleted
    if since is None:
        await handle.update(withdrawn_at=(since := deps.now))
    return since


async def _await_overlapping_entries(
    deps: Dependencies, managed: ManagedResource, handle: ClaimHandle, inputs: ReconcileInput
) -> None:
    """Raise `ReconcileError` while another RoleAccess of the namespace has yet to apply an entry that may overlap.

    Unlike a successor, such an entry has another identity and cannot take the claim. It may never be applied, so the
    wait is limited.
    """
    identity = handle.spec.identity.identity
    if deps.read_only or handle.spec.dropping or (entry := parse_entry(identity.name)) is None:
        return
    claims = deps.reflectors[CLAIM.kind].store
    for key in deps.unready.find(managed.kind.name, managed.object.namespace):
        cached = deps.reflectors[key.kind].store.get((key.namespace, key.name))
        if key == managed.key or cached is None or not (resolved := await _resolve(deps, managed, cached)):
            continue
        spec = cached.parsed(managed.kind.spec)
        if spec.paused or spec.management_policies.observe_only:
            continue
        for each in resolved.identities or ():
            other = parse_entry(each.name)
            if each.account != identity.account or other is None or not entry.may_overlap(other):
                continue
            if (claim := claims.get(("", each.hash))) is None or "ownership" not in claim.spec:
                deps.tracker.track(managed.key, key)
                deps.tracker.track(managed.key, Key(CLAIM.kind, "", each.hash))
                end = await _removed_at(deps, managed, handle) + GRACE_PERIOD
                raise_if_blocked(check_overlapping_resource(inputs, key, end, deps.now))
                return


async def _resolve(deps: Dependencies, managed: ManagedResource, other: Object) -> Resolved | None:
    """Resolve another resource of the same kind. Return None if it is invalid or a reference is missing."""
    kind = managed.kind
    try:
        resolved = await resolve(kind, other.namespace, other.parsed(kind.spec), deps.getter_for(managed.key))
    except (ValueError, ReconcileError):
        return None
    return resolved if isinstance(resolved, Resolved) else None


async def _transfer_to(
    deps: Dependencies, managed: ManagedResource, successor: Holder, identity: Identity
) -> TransferClaim:
    """Return the transfer to a successor, or raise `ReconcileError`. An offered object is not dropped."""
    if await _may_receive(deps, managed, successor):
        return TransferClaim(successor)
    raise ReconcileError(
        Reason.DELETE_BLOCKED,
        f"{identity.fqn} cannot be transferred to namespace {successor.namespace}. Its resource must accept with the "
        f"annotation {TRANSFER_FROM_ANNOTATION} and be allowed by its ProviderConfig. To follow the deletionPolicy "
        f"instead, remove the annotation {TRANSFER_ANNOTATION} from Namespace {managed.object.namespace}.",
        retryable=True,
    )


async def _may_receive(deps: Dependencies, managed: ManagedResource, target: Holder) -> bool:
    """Return False for a resource in another namespace that has not accepted the transfer or is not permitted."""
    kind, store = managed.kind, deps.store
    if target.namespace == managed.object.namespace:
        return True
    deps.tracker.track(managed.key, Key(NAMESPACES.kind, "", target.namespace))
    resource = await store.get(kind.resource.path, target.namespace, target.name)
    if resource is None or not await has_accepted(store, managed.holder, target, requester_of(resource)):
        return False
    return await reference_error(Subject(kind, resource, resource.parsed(kind.spec), store.get, deps.policy)) is None


async def _reverts_rename(deps: Dependencies, managed: ManagedResource, successor: Holder, identity: Identity) -> bool:
    """Return True if a resource that declares the previous name of the claimed object would rename it back."""
    path, claim = managed.kind.resource.path, await deps.store.read(identity.hash)
    resource = await deps.store.get(path, successor.namespace, successor.name)
    if claim is None or resource is None or "previousName" in resource.spec:
        return False
    if await _has_other_object(deps, managed, resource, identity):
        return False
    revert = await find_revert(deps.store, path, resource, requester_of(resource), [claim])
    return revert is not None and revert.allowed


async def _has_other_object(deps: Dependencies, managed: ManagedResource, resource: Object, identity: Identity) -> bool:
    """Return True if a resource manages another object than `identity`, or will bind to one under its `spec.name`.

    Such a resource may still have the name of `identity`, as the `previousName` of a finished rename or as the goal of
    a pending one. It may also resolve to `identity` after an edit that it reports as IdentityChanged.
    """
    if managed.kind.transfer:
        # The ownership of all objects has a claim for each object.
        return False
    held = await deps.store.list_by_holder(Holder.of(managed.kind.resource.path, resource))
    if managed.kind.has_bindings and not managed.kind.renamable:
        return bool(find_stale_claims(held, [identity]).pinned)
    declared = identity.with_name(resource.spec.get("name", identity.own_name))
    if declared != identity and await is_name_owned(deps.store, declared):
        return True
    return any(each.spec.may_own_object and each.name != identity.hash for each in held)


async def _as_successor(deps: Dependencies, managed: ManagedResource, key: Key, identity: Identity) -> Holder | None:
    """Return a resource as a holder if it declares the identity. The cache selects it, and live reads confirm it."""
    kind, cached = managed.kind, deps.reflectors[key.kind].store.get((key.namespace, key.name))
    if cached is None or (identity.parts and identity.own_name not in map(cached.spec.get, ("name", "previousName"))):
        return None
    if is_entry(identity.name) and cached.deleting:
        # Resolving hundreds of terminating resources for each of their entries would take minutes.
        return None
    resolved = await _resolve(deps, managed, cached)
    declared = [replace(identity, name=name) for name in resolved.names] if resolved else []
    if declared and (previous := cached.spec.get("previousName")):
        declared.append(declared[0].with_name(previous))
    if identity.hash not in (each.hash for each in declared):
        return None
    deps.tracker.track(managed.key, key)
    resource = await deps.store.get(kind.resource.path, key.namespace, key.name)
    if resource is None or resource.deleting or await _has_other_object(deps, managed, resource, identity):
        return None
    if kind.is_grant and (resource.spec.get("paused") or await is_namespace_denied(resource, deps.store.get)):
        # It would keep the access without being able to manage it. An object is passed on, because a DROP is final.
        return None
    if (declares := await resolves_to(resource, identity, deps.store.get)) is None:
        message = f"{key} may take over {identity.fqn}, but its ProviderConfig has not logged in yet"
        raise ReconcileError(Reason.DEPENDENCY_NOT_READY, message)
    return Holder.of(kind.resource.path, resource) if declares else None


async def _find_transfer_target(
    deps: Dependencies, managed: ManagedResource, identity: Identity, previous: str | None
) -> TransferTarget | None:
    """Return the transfer target, or None if there is none. Reads are live, because a transfer cannot be undone."""
    target = transfer_target(managed.holder, managed.object.annotations)
    if target is None:
        return None
    deps.tracker.track(managed.key, target.resource_key)
    resource = await deps.store.get(managed.kind.resource.path, target.namespace, target.name)
    if resource is None or resource.deleting or await _has_other_object(deps, managed, resource, identity):
        return TransferTarget(target, ready=False)
    if await is_namespace_denied(resource, deps.store.get):
        return TransferTarget(target, ready=False)
    ready = await resolves_to(resource, identity, deps.store.get)
    if not ready and previous and await resolves_to(resource, identity.with_name(previous), deps.store.get):
        ready = await _reverts_rename(deps, managed, target, identity)
    ready = ready is True and await _may_receive(deps, managed, target)
    return TransferTarget(target.model_copy(update={"uid": resource.uid}), ready=ready)


async def _add_target_finalizer(deps: Dependencies, managed: ManagedResource, target: Holder) -> None:
    """Add the finalizer to a transfer target. If deleted before its first reconcile, it would leak the object."""
    path = managed.kind.resource.path
    await finalizers.add(deps.kube, path, await deps.kube.get(path, target.name, target.namespace), deps.manager)


async def _observe_and_drop(
    deps: Dependencies, managed: ManagedResource, handle: ClaimHandle, inputs: ReconcileInput
) -> Release | Blocked:
    client = await _client_for_claim(deps, managed, handle)
    if deps.read_only:
        return await _decide_and_drop(deps, managed, client, handle, inputs)
    await update.try_resume(client, handle)
    started = deps.now
    result = await _decide_and_drop(deps, managed, client, handle, inputs)
    if isinstance(result, Release):
        attempt = handle.spec.create_attempt
        if attempt and attempt.running_until and started < attempt.running_until:
            message = f"Waiting for an earlier GRANT of {inputs}, which may still be running."
            return Blocked(Reason.DELETING, message, retry_after=attempt.running_until - started)
        await update.resume_before_release(deps, managed, client, handle)
    return result


async def _decide_and_drop(
    deps: Dependencies, managed: ManagedResource, client: ExternalClient, handle: ClaimHandle, inputs: ReconcileInput
) -> Release | Blocked:
    inputs = replace(inputs, role=client.role)
    return await Revocation(deps, managed, client, handle, inputs).run(
        partial(_drop_if_owned, deps, managed, client, handle, inputs)
    )


async def _drop_if_owned(
    deps: Dependencies, managed: ManagedResource, client: ExternalClient, handle: ClaimHandle, inputs: ReconcileInput
) -> Release | Blocked:
    state = await client.observe_ignoring_parent(handle.spec.ownership)
    if not deps.read_only:
        await revoke_unlisted(client, handle.spec, state)
    dropped = False
    for _ in range(_MAX_DECISIONS):
        state = await with_ownership_details(client, handle.spec, state)
        match decide_deletion(replace(inputs, claim=handle.spec), state), state:
            case ((RecordOwnership() | Drop()), Observation() as observed) if deps.read_only:
                if blocked := await drop.find_drop_blocker(deps, managed, client, inputs, deps.claim_lister(handle)):
                    return await drop.retain_if_needed(deps, managed, client, inputs, attached=False) or blocked
                statements = await drop.plan_drop(managed, client, observed)
                return read_only_result(statements, await _revoke_side_effects(client, managed, observed))
            case RecordOwnership(origin=origin), Observation() as observed:
                # A DROP requires proof of ownership. Record it first, so that it survives a crash.
                await record_ownership(client, handle, origin, observed)
            case Drop(), Observation() as observed:
                # Check for blockers first, so that a blocked drop leaves no intent.
                if blocked := await drop.find_drop_blocker(deps, managed, client, inputs, deps.claim_lister(handle)):
                    await drop.remove_blocking_references(deps, managed, client, handle.spec.identity.identity)
                    return await drop.retain_if_needed(deps, managed, client, inputs, attached=False) or blocked
                try:
                    async with client.reviewed(None):
                        state = await drop.drop(deps, managed, handle, client, observed)
                except (ReconcileError, SnowflakeError) as error:
                    if drop.is_attached_error(error) and (
                        kept := await drop.retain_if_needed(deps, managed, client, inputs, attached=True)
                    ):
                        return kept
                    raise
                dropped = handle.spec.dropping
            case Disable() as decision, Observation() as observed:
                outcome = await drop.disable(deps, handle, client, inputs, observed, decision)
                return outcome if isinstance(outcome, Release) else read_only_result([outcome])
            case ((Release() | Blocked() as result), _):
                await rename.check_deletion(deps, managed, handle.spec, dropped=dropped)
                return result
    return Blocked(Reason.DELETING, f"{inputs} keeps changing during the deletion")


async def _revoke_side_effects(client: ExternalClient, managed: ManagedResource, observed: Observation) -> str:
    """Describe the side effects of a REVOKE that the statement does not show."""
    revokes = client.target.binding is not None and not client.kind.reverts_on_delete(managed.spec)
    manages_grants = revokes and await client.has_account_privilege("MANAGE GRANTS")
    return also_revoked(client.role, observed, manages_grants=manages_grants)


async def _check_drop_permission(deps: Dependencies, managed: ManagedResource, handle: ClaimHandle) -> None:
    """Check the allow-lists for a login other than the one that created or adopted the object.

    The webhook does not validate a resource that is being deleted. Its providerRef could name any ProviderConfig, and
    its spec could newly request that ownership revert to Freehold's role. Otherwise `decide_deletion` decides.
    """
    namespace, reverts = managed.object.namespace, managed.kind.reverts_on_delete(managed.spec)
    if uses_same_login(namespace, managed.spec, handle.spec) and not reverts:
        return
    names = (handle.spec.identity.identity.name,)
    usage = AccessRequest(managed.kind, namespace, names, managed.spec.use_role, reverts_on_delete=reverts)
    await prepare.check_permission(deps, managed.key, managed.spec, usage)
    await prepare.check_adoption(deps, managed, handle.spec)


async def _client_for_claim(deps: Dependencies, managed: ManagedResource, handle: ClaimHandle) -> ExternalClient:
    """Return a client for the claimed object. The current ProviderConfig must point to the claim's account."""
    identity = handle.spec.identity
    await _check_drop_permission(deps, managed, handle)
    login = await deps.connector.login(managed.key, *managed.provider)
    if login.account.key != identity.account.key:
        raise ReconcileError(
            Reason.ACCOUNT_CHANGED,
            f"{identity.fqn} is in account {identity.account.name} ({identity.account.key}), but ProviderConfig "
            f"{'/'.join(managed.provider)} now uses {login.account.name} ({login.account.key})",
        )
    details = managed.kind.query_names if managed.kind.drop.veto else frozenset[str]()
    # Do not use the spec to redact errors. It may be incomplete during deletion.
    return replace(
        deps.external_client(managed, login, managed.kind.target_for(identity.identity.name), details), spec=None
    )
