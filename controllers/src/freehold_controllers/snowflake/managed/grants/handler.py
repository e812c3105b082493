"""The handler of grants: single ones, those on all objects, and the entries of a RoleAccess."""

from __future__ import annotations

import math
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial

from freehold.api.reasons import Blocked, Reason
from freehold.base.concurrency import run_concurrently
from freehold.base.identifiers import qualified
from freehold.base.identity import Binding, Identity, Name
from freehold.claims.model import Claim, ClaimSpec
from freehold.kube.objects import Key
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.kinds.grants.access_entries import Entry
from freehold.snowflake.model import bulk_grants
from freehold.snowflake.model.property import Target
from freehold.snowflake.observer import scope_grants
from freehold.snowflake.observer.observer import Observer
from freehold.snowflake.observer.role_access import AccessReader, Extent
from freehold.snowflake.planner.role_access import AccessState, check_spelling
from freehold.snowflake.planner.scope_grants import is_withdrawn
from freehold.snowflake.sql import bindings
from freehold_controllers.common.errors import raise_if_blocked
from freehold_controllers.common.status import PRIVILEGES_SKIPPED
from freehold_controllers.snowflake.managed.claims import HeldClaims
from freehold_controllers.snowflake.managed.grants import access, changes, scope
from freehold_controllers.snowflake.managed.grants.access import AccessReconciler
from freehold_controllers.snowflake.managed.grants.removed import find_removed
from freehold_controllers.snowflake.managed.grants.scope import HeldScope, ScopeReconciler
from freehold_controllers.snowflake.managed.grants.single import HeldGrant, RemovedGrant, is_skipped
from freehold_controllers.snowflake.managed.handlers.future_grants import FutureGrantPlan, report_overriding_schemas
from freehold_controllers.snowflake.managed.handlers.held_object import observe_only
from freehold_controllers.snowflake.managed.handlers.interface import Held, PlanResult, ScopeReads
from freehold_controllers.snowflake.managed.handlers.objects import ObjectHandler, ObjectPlan, Operation
from freehold_controllers.snowflake.managed.handlers.removal import RemovedClaim
from freehold_controllers.snowflake.managed.prepare import PreparedResource
from freehold_controllers.snowflake.managed.read_only import Recorder
from freehold_controllers.snowflake.managed.status import ObjectResult


@dataclass(frozen=True, slots=True)
class _Together:
    """An operation on several claims. In ReadOnly mode, it raises `ReconcileError` with its statements."""

    apply: Callable[[], Awaitable[ObjectResult]]

    async def preview(self, _recorder: Recorder) -> ObjectResult:
        return await self.apply()


class GrantHandler(ObjectHandler):
    """The `Handler` of grants."""

    _access: AccessReconciler | None = None

    async def claim(self, resource: PreparedResource, identities: Sequence[Identity]) -> HeldClaims:
        self._name_role(resource)
        held = await super().claim(resource, identities)
        raise_if_blocked(check_spelling(held.stale, identities))
        if await changes.await_revocations(self.ctx.deps, resource.managed.object, identities):
            self.ctx.not_before = math.inf
        return held

    async def plan(self, held: Held | None, removed: Sequence[RemovedClaim]) -> ObjectPlan:
        ctx, removals = self.ctx, [RemovedGrant(each) for each in removed]
        if held is None:
            return ObjectPlan(ctx, None, removals)
        resource, managed = held.resource, held.resource.managed
        self._name_role(resource)
        if entries := access.entries_in(resource.resolved.names):
            self._access = AccessReconciler.of(
                ctx.deps,
                managed,
                ctx.writer,
                resource.subject,
                resource.login.account.key,
                resource.client_for(resource.resolved.names[0]),
                not_before=ctx.not_before,
                takeover=managed.takeover,
            )
        if resource.observe_only:
            self._report_skipped(held)
            if self._access:
                return ObjectPlan(ctx, held, observations=[partial(self._access.observe_only, entries)])
            observations = [partial(self._observe_only, resource, each) for each in resource.resolved.names]
            return ObjectPlan(ctx, held, observations=observations)
        # Revoke stale bindings after adding the new ones, so that access is never interrupted.
        return FutureGrantPlan(ctx, held, [*self._operations(held), *removals])

    async def apply(self, plan: ObjectPlan) -> PlanResult:
        result = await super().apply(plan)
        if (held := plan.held) is None:
            return result
        if self._access and await self._access.can_grant_deferred():
            result = plan.result([await self._access.reconcile(held.handles)])
        await report_overriding_schemas(self.ctx, held.resource)
        return replace(result, fingerprint=None) if self._report_skipped(held) else result

    def is_withdrawn(self, claim: ClaimSpec) -> bool:
        return is_withdrawn(self.ctx.writer.resource, claim.identity.identity.name, claim.moved_from)

    async def find_withdrawn(self, failure: Blocked) -> Sequence[Claim]:
        resource = self.ctx.writer.resource
        # An entry whose object is about to be renamed only looks as if it were removed.
        if failure.reason is Reason.RENAMING and "privileges" not in resource.spec:
            return ()
        return await find_removed(self.ctx.deps, resource)

    @staticmethod
    async def fingerprint(reads: ScopeReads, identities: Mapping[Key, Sequence[Identity]]) -> Mapping[Key, str]:
        singles, together = {}, {}
        for key, own in identities.items():
            if entries := access.entries_in(each.name for each in own):
                together[key] = partial(_hash_access, reads, key, entries)
            elif any(bulk_grants.parse_scope(each.name) for each in own):
                together[key] = partial(_hash_scope_grant, reads, [reads.kind.target_for(each.name) for each in own])
            else:
                singles[key] = own
        hashed = zip(together, await run_concurrently(list(together.values())), strict=True)
        return {**{key: value for key, value in hashed if value}, **await ObjectHandler.fingerprint(reads, singles)}

    def _name_role(self, resource: PreparedResource) -> None:
        if entries := access.entries_in(resource.resolved.names[:1]):
            self.ctx.writer.name = qualified(entries[0].role)

    def _operations(self, held: Held) -> list[Operation]:
        if self._access:
            return [_Together(partial(self._access.reconcile, held.handles))]
        ctx, managed = self.ctx, held.resource.managed
        operations: list[Operation] = []
        scopes = []
        for handle in held.handles:
            name = handle.spec.identity.identity.name
            if (on_all := bulk_grants.parse_scope(name)) is None:
                operations.append(HeldGrant(ctx, held, handle))
            elif not is_skipped(ctx.deps, managed, handle.spec):
                scopes.append(HeldScope(on_all, held.resource.client_for(name), handle))
        if scopes:
            # READ on a stage must precede WRITE.
            scopes.sort(key=lambda each: each.scope.privilege)
            operations.append(_Together(partial(ScopeReconciler(ctx.deps, managed, scopes).reconcile, ctx.not_before)))
        return operations

    async def _observe_only(self, resource: PreparedResource, name: Name | Binding) -> ObjectResult | None:
        ctx = self.ctx
        if on_all := bulk_grants.parse_scope(name):
            return await scope.observe_only(
                ctx.deps, resource.managed, resource.client_for(name), on_all, ctx.not_before
            )
        return await observe_only(ctx, resource, name)

    def _report_skipped(self, held: Held) -> bool:
        """Set the PrivilegesSkipped condition. Return True if the account does not support some privileges."""
        deps, managed = self.ctx.deps, held.resource.managed
        skipped = [each.spec.identity.identity.name for each in held.handles if is_skipped(deps, managed, each.spec)]
        names = sorted({bindings.parse_grant(each).privilege for each in skipped if isinstance(each, Binding)})
        message = f"the account does not support these privileges, so they are not granted: {', '.join(names)}"
        self.ctx.writer.report_notice(PRIVILEGES_SKIPPED, Reason.PRIVILEGE_NOT_SUPPORTED, message if names else "")
        return bool(names)


async def _hash_scope_grant(reads: ScopeReads, targets: Sequence[Target]) -> str | None:
    scopes = [scope for each in targets if (scope := bulk_grants.parse_scope(each.binding))]
    login, kind = reads.login, reads.kind
    observer = Observer(reads.deps.snowflake, login.settings, login.role, kind, targets[0], reads.tag)
    try:
        objects = await scope_grants.list_objects(observer, scopes[0], reads.started)
        state = await scope_grants.list_grants(observer, scopes[0], objects, reads.started)
    except SnowflakeError as error:
        if not error.outcome_known:
            raise
        return None
    return state.hash(scopes) if state else None


async def _hash_access(reads: ScopeReads, key: Key, entries: Sequence[Entry]) -> str | None:
    deps, login, kind = reads.deps, reads.login, reads.kind
    if (resource := deps.reflectors[key.kind].store.get((key.namespace, key.name))) is None:
        return None
    target = kind.target_for(entries[0].binding)
    observer = Observer(deps.snowflake, login.settings, login.role, kind, target, reads.tag)
    # Reads by object are left to the reconcile.
    reader = AccessReader(observer, deps.listings, reads.started, proceed=lambda: False)
    try:
        state = await reader.observe(entries, Extent.of(resource.spec))
    except SnowflakeError as error:
        if not error.outcome_known:
            raise
        return None
    if isinstance(state, AccessState) and state.complete:
        return access.state_hash(deps, key, login.account.key, entries, state)
    return None
