"""Single grants, which are reconciled like attachments, and the removal of any grant."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import replace
from datetime import timedelta
from functools import partial
from typing import TypeVar

from freehold.api.reasons import Blocked
from freehold.claims.model import CLAIM, ClaimSpec
from freehold.claims.rules import GRACE_PERIOD
from freehold.kube.objects import Key
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.kinds.grants.access_entries import parse_entry
from freehold.snowflake.model.observation import Observation
from freehold.snowflake.observer.scope_grants import with_overlaps
from freehold.snowflake.planner.decide_deletion import check_overlapping_resource
from freehold.snowflake.planner.state import Absence, ObservedState, ReconcileInput, Release, ineffective_grant
from freehold_controllers.common.claim_handle import ClaimHandle
from freehold_controllers.common.errors import raise_if_blocked
from freehold_controllers.snowflake.managed import delete
from freehold_controllers.snowflake.managed.context import Dependencies, ManagedResource
from freehold_controllers.snowflake.managed.create import is_requested, record_ineffective
from freehold_controllers.snowflake.managed.external import ExternalClient
from freehold_controllers.snowflake.managed.grants.revocation import Revocation
from freehold_controllers.snowflake.managed.handlers.held_object import HeldObject
from freehold_controllers.snowflake.managed.handlers.removal import RemovedClaim
from freehold_controllers.snowflake.managed.handlers.removed_object import RemovedObject
from freehold_controllers.snowflake.managed.read_only import Recorder, read_only_result
from freehold_controllers.snowflake.managed.status import ObjectResult

_UNSUPPORTED_RETRY_INTERVAL = timedelta(hours=6)
"""Time after which a skipped privilege is tried again, because the account may have been upgraded."""

V = TypeVar("V")


class HeldGrant(HeldObject):
    """One privilege on one object, a future grant or a role assignment."""

    async def with_other_claims(self, inputs: ReconcileInput, state: ObservedState | None) -> ReconcileInput:
        return await with_overlaps(self.ctx.deps.store, self.client, inputs, state)

    async def converge(self, inputs: ReconcileInput) -> ObjectResult | None:
        return await unless_unsupported(self.ctx.deps, self.managed, self.handle, partial(super().converge, inputs))


class RemovedGrant(RemovedObject):
    """The removal of any claim of a grant kind. It spares what other claims select."""

    async def apply(self) -> None:
        async with self.removed.attempt():
            await _await_overlapping_entries(self.removed)
        await super().apply()

    async def observe(self, client: ExternalClient) -> Observation | Absence:
        state = await super().observe(client)
        await revoke_unlisted(client, self.removed.handle.spec, state)
        return state

    async def remove(self, client: ExternalClient) -> Release | Blocked:
        return await self._revocation(client).run(partial(super().remove, client))

    async def preview_removal(self, client: ExternalClient, _recorder: Recorder) -> Release | Blocked:
        async def unbind() -> Release | Blocked:
            own = Recorder()
            decision = await RemovedObject.preview_removal(self, client, own)
            own.raise_if_recorded()
            return decision or read_only_result(())

        return await self._revocation(client).run(unbind)

    def _revocation(self, client: ExternalClient) -> Revocation:
        removed = self.removed
        inputs = replace(removed.inputs, role=client.role)
        return Revocation(removed.deps, removed.managed, client, removed.handle, inputs)


def is_skipped(deps: Dependencies, managed: ManagedResource, claim: ClaimSpec) -> bool:
    """Return True if the account does not support the claimed privilege, and it is not yet time to try again."""
    record = ineffective_grant(claim, "unsupported")
    if record is None or not managed.kind.skips_unsupported(managed.spec):
        return False
    return not is_requested(managed, record) and deps.now < record.time + _UNSUPPORTED_RETRY_INTERVAL


async def unless_unsupported(
    deps: Dependencies, managed: ManagedResource, handle: ClaimHandle, reconcile: Callable[[], Awaitable[V]]
) -> V | None:
    """Run `reconcile`. Return None instead if the account does not support the binding and the spec allows that."""
    if not managed.kind.skips_unsupported(managed.spec):
        return await reconcile()
    if is_skipped(deps, managed, handle.spec):
        return None
    attempt = handle.spec.create_attempt
    try:
        return await reconcile()
    except SnowflakeError as error:
        # Without a new attempt, the error came from a query and not from the GRANT.
        if error.error_class is not ErrorClass.UNSUPPORTED or handle.spec.create_attempt == attempt:
            raise
    await record_ineffective(deps, managed, handle, "unsupported")
    return None


async def revoke_unlisted(client: ExternalClient, claim: ClaimSpec, state: ObservedState) -> None:
    """Revoke a grant that Snowflake accepted and does not list. It may be in effect, and no observation can tell."""
    if isinstance(state, Observation) or not ineffective_grant(claim, "unlisted"):
        return
    try:
        await client.execute(client.kind.build_drop(client.target, {}, force=False))
    except SnowflakeError as error:
        if error.error_class is not ErrorClass.MISSING:
            raise


async def _await_overlapping_entries(removed: RemovedClaim) -> None:
    """Raise `ReconcileError` while another RoleAccess of the namespace has yet to apply an entry that may overlap.

    Unlike a successor, such an entry has another identity and cannot take the claim. It may never be applied, so the
    wait is limited.
    """
    deps, managed, handle, inputs = removed.deps, removed.managed, removed.handle, removed.inputs
    identity = handle.spec.identity.identity
    if handle.spec.dropping or (entry := parse_entry(identity.name)) is None:
        return
    claims = deps.reflectors[CLAIM.kind].store
    for key in deps.unready.find(managed.kind.name, managed.object.namespace):
        cached = deps.reflectors[key.kind].store.get((key.namespace, key.name))
        if key == managed.key or cached is None or not (resolved := await delete.resolve_other(deps, managed, cached)):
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
                end = await delete.removed_at(deps, managed, handle) + GRACE_PERIOD
                raise_if_blocked(check_overlapping_resource(inputs, key, end, deps.now))
                return
