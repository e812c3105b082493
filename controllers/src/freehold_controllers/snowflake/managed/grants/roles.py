"""The handler of account roles and database roles. It converges the role, and then deals with its undeclared grants.

- An undeclared grant to or of the role is reported. With `undeclared: Revoke`, it is *due* to be revoked once the
  grace period has passed since it was first seen (`planner/grants/undeclared.py`).
- The role's claim records when each such grant was first seen. Its proof says whether the role was created or adopted.
- The role's own `useRole` only owns it. The REVOKEs are sent with the role that makes its grants.
- Each REVOKE counts against the hourly limit of drops in the ProviderConfig.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import partial
from typing import NamedTuple

from freehold.api.blocked import Blocked
from freehold.api.messages import field_error
from freehold.api.reasons import Reason
from freehold.audit.write_tag import WriteCause
from freehold.base.concurrency import run_concurrently
from freehold.base.identity import Identity
from freehold.base.large_inputs import in_thread_if_many
from freehold.base.text import pluralize
from freehold.claims.model import ObjectRecord
from freehold.kube.conditions import is_current
from freehold.kube.objects import Key
from freehold.snowflake.grants.grant import Grantee
from freehold.snowflake.planner.decide_deletion import allowed_drops, blocked_by_revoke_limit
from freehold.snowflake.planner.grants.decision import Step
from freehold.snowflake.planner.grants.listings import Account
from freehold.snowflake.planner.grants.statements import build_statements
from freehold.snowflake.planner.grants.undeclared import (
    Revokes,
    RoleGrants,
    Undeclared,
    format_clones_note,
    format_names_of,
    format_note,
    format_plan_note,
    plan_revokes,
)
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from freehold_controllers.common.claim_handle import ClaimHandle
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.common.status import READY
from freehold_controllers.snowflake.managed.base.client import ExternalClient
from freehold_controllers.snowflake.managed.base.context import ManagedResource
from freehold_controllers.snowflake.managed.base.handler import ClaimedResource, Outcome, ReconcileContext, ScopeReads
from freehold_controllers.snowflake.managed.base.prepare import PreparedResource
from freehold_controllers.snowflake.managed.base.removed_claim import RemovedClaim
from freehold_controllers.snowflake.managed.base.slices import Work
from freehold_controllers.snowflake.managed.base.status import ObjectResult
from freehold_controllers.snowflake.managed.base.undeclared import RoleSearch, choose_login
from freehold_controllers.snowflake.managed.grants import sending
from freehold_controllers.snowflake.managed.grants.granting_role import find_granting_role
from freehold_controllers.snowflake.managed.objects import drop, rename
from freehold_controllers.snowflake.managed.objects.handler import ObjectHandler

_ADOPTION_PERIOD = timedelta(minutes=10)
"""Time after the adoption of a role in which the resources that declare its grants may not have been applied yet."""
_FIRST_RECHECK = timedelta(seconds=10)
"""Delay after which a newly adopted role is searched for undeclared grants again. It then doubles."""


class RoleHandler(ObjectHandler):
    """The `Handler` of the kinds whose spec is a `RoleSpec`."""

    async def apply(self, claimed: ClaimedResource | None, removed: Sequence[RemovedClaim]) -> Outcome:
        """Create, update or drop the role. Then report its undeclared grants, and revoke those that are due."""
        if claimed is None:
            return await super().apply(None, removed)
        (handle,) = claimed.handles
        proof_before = handle.spec.ownership
        outcome = await super().apply(claimed, removed)
        role = await _ObservedRole.from_result(self.ctx, claimed, outcome.objects[0])
        search = role.search
        proof = handle.spec.ownership
        is_just_created = proof_before is None and proof is not None and proof.origin == "created"
        # A new role has no grants yet, so it is not listed.
        listed = RoleGrants(search.role) if is_just_created else await search.list_grants()
        fingerprint = None
        if outcome.fingerprint and self.ctx.has_resyncs:
            fingerprint = f"{outcome.fingerprint},{await search.fingerprint(listed)}"
        await role.converge(handle, await search.find(listed))
        return replace(outcome, fingerprint=fingerprint)

    async def observe(self, prepared: PreparedResource) -> Outcome:
        """Observe the role of an observe-only resource, and report its undeclared grants. None is revoked."""
        outcome = await super().observe(prepared)
        if not outcome.objects:
            return outcome
        role = await _ObservedRole.from_result(self.ctx, ClaimedResource(prepared), outcome.objects[0])
        undeclared = await role.search.find(await role.search.list_grants())
        await role.report(undeclared, Revokes())
        return Outcome([role.result])

    @staticmethod
    async def fingerprint(reads: ScopeReads, identities: Mapping[Key, Sequence[Identity]]) -> Mapping[Key, str]:
        """Return a hash of each role's row in SHOW ROLES, its grants, and the versions of the claims on those grants.

        A manual GRANT makes a grant undeclared, and so does a released claim. A resync must notice both.
        """
        deps = reads.deps
        row_hashes = await ObjectHandler.fingerprint(reads, identities)
        resources = []
        for key in row_hashes:
            cached = deps.reflectors[key.kind].store.get((key.namespace, key.name))
            if cached and identities[key]:
                resource = deps.with_provider(cached)
                resources.append(ManagedResource(resource, reads.kind, resource.parsed(reads.kind.spec)))
        if not resources:
            return {}
        # The resources of one resync have the same ProviderConfig.
        login = await deps.connector.login(resources[0].key, *resources[0].provider, deleting=False)
        reading_login = await choose_login(deps, login, reads.login.role, reads.tag)

        async def read_fingerprint(managed: ManagedResource) -> tuple[Key, str]:
            role = Grantee.role(identities[managed.key][0].parts)
            search = RoleSearch(deps, managed, role, login, reading_login, reads.started)
            grants_hash = await search.fingerprint(await search.list_grants())
            return managed.key, f"{row_hashes[managed.key]},{grants_hash}"

        return dict(await run_concurrently([partial(read_fingerprint, managed) for managed in resources]))


class _RevokeResult(NamedTuple):
    """The undeclared grants that are left, and the reason that some of them were due and not revoked."""

    left: Undeclared
    blocked: Blocked | None = None


@dataclass(frozen=True)
class _ObservedRole:
    """A role that exists, and is the claimed one unless its resource is observe-only.

    Attributes:
        result: The observation of the role itself.
        search: Lists the role's grants, and finds the undeclared ones.
    """

    ctx: ReconcileContext
    claimed: ClaimedResource
    result: ObjectResult
    search: RoleSearch

    @classmethod
    async def from_result(cls, ctx: ReconcileContext, claimed: ClaimedResource, result: ObjectResult) -> _ObservedRole:
        """Return the role of an observation, with a search that may use the listings shared with this reconcile."""
        search = await RoleSearch.start(ctx.deps, claimed.managed, result.target.parts, ctx.not_before)
        renames = await rename.unfinished_changes(ctx.deps, (handle.spec for handle in claimed.handles))
        return cls(ctx, claimed, result, replace(search, own_renames=renames))

    async def report(self, undeclared: Undeclared, revokes: Revokes) -> None:
        """Set or clear the UndeclaredGrants condition. Just after an adoption it is expected, and causes no Event."""
        spec = self.search.spec
        ignores_all = spec.undeclared_privileges == spec.undeclared_members == "Ignore"
        total = None if ignores_all else undeclared.count
        self.ctx.writer.count_undeclared_grants(total, undeclared.member_count, undeclared.role_count)
        may_name = await self.search.name_filter()
        # Each preview changes the count, and none needs an action.
        clones_note = format_clones_note(undeclared, may_name)
        self.ctx.writer.report_notice(Reason.GRANTS_IN_CLONES, clones_note, suppress_event=True)
        may_adopt = await self.search.may_adopt()
        describe = partial(format_note, undeclared, may_name, revokes.later, may_adopt=may_adopt)
        note = await in_thread_if_many(undeclared.count, describe)
        reason = Reason.LISTING_INCOMPLETE if undeclared.problem else Reason.NOT_DECLARED
        age = self._time_since_adoption()
        is_expected = age is not None and not (undeclared.problem or revokes.next_time)
        self.ctx.writer.report_undeclared_grants(reason, note, suppress_event=is_expected)
        if age is not None and undeclared.steps:
            # An import applies a role before its RoleAccess. The condition would stay until the next resync.
            self.ctx.timers.append(max(age, _FIRST_RECHECK))

    def _time_since_adoption(self) -> timedelta | None:
        """Return None unless the role was adopted so recently that the resources for its grants may still follow."""
        for handle in self.claimed.handles:
            proof = handle.spec.ownership
            if proof and proof.origin == "adopted" and self.ctx.deps.now < proof.time + _ADOPTION_PERIOD:
                return self.ctx.deps.now - proof.time
        return None

    async def converge(self, handle: ClaimHandle, undeclared: Undeclared) -> None:
        """Revoke the undeclared grants that are due. Report and schedule those that are left.

        Raises:
            ReconcileError: A REVOKE has failed, or the hourly limit is reached.
        """
        ctx = self.ctx
        blocked = None
        revokes = await self._plan_revokes(handle, undeclared)
        # Other resources wait for the role, so it first becomes Ready. A failed REVOKE then leaves it Ready.
        if revokes.due and is_current(ctx.writer.resource, READY):
            undeclared, blocked = await self._revoke_due(handle, undeclared)
            revokes = await self._plan_revokes(handle, undeclared)
        await handle.update_record(ObjectRecord, undeclared_since=revokes.sightings)
        await self.report(undeclared, revokes)
        if blocked:
            raise ReconcileError.of(blocked)
        if revokes.due:
            ctx.timers.append(timedelta())
        if revokes.next_time:
            ctx.timers.append(revokes.next_time - ctx.deps.now)

    async def _plan_revokes(self, handle: ClaimHandle, undeclared: Undeclared) -> Revokes:
        """Return which grants the spec wants revoked now, and when the next one is due."""
        spec = self.search.spec
        grace = timedelta() if self.ctx.skips_undeclared_grace else spec.undeclared.grace
        plan = partial(plan_revokes, undeclared, spec, handle.claim, self.search.deps.now, grace)
        return await in_thread_if_many(undeclared.count, plan)

    async def _revoke_due(self, handle: ClaimHandle, undeclared: Undeclared) -> _RevokeResult:
        """Revoke the grants that are still due according to live reads, as far as the hourly limit allows.

        `undeclared` comes from caches, which may lack the claim of a grant resource that has just been applied.
        """
        search = replace(self.search, not_before=math.inf)
        deps = search.deps
        managed = search.managed
        # Check the limit before any read, because a role that waits for it is retried often.
        config = deps.reflectors[PROVIDER_CONFIG.kind].store.get(managed.provider)
        if config and not allowed_drops(config, deps.now, 1):
            return _RevokeResult(undeclared, blocked_by_revoke_limit(config))

        before = await search.find(await search.list_grants(), live=True)
        due = (await self._plan_revokes(handle, before)).due
        await self._check_not_renamed_or_replaced(due)
        client = await self._granting_client(handle)
        reserved_at, allowed_count = await drop.reserve_drops(deps, managed, len(due))
        allowed = due[:allowed_count]
        work = deps.work.of(managed.resource)
        untried = await self._send_revokes(client, work, allowed)

        listed = await search.list_grants()
        after = await search.find(listed)
        # An incomplete listing does not show that a grant is gone.
        gone = [] if after.problem else [step for step in allowed if step not in after.steps]
        if gone:
            names = format_names_of(Undeclared(search.role, gone), await search.name_filter())
            self.ctx.writer.record_event(Reason.REVOKED, f"revoked {pluralize(len(gone), 'undeclared grant')}{names}")
            if self.ctx.skips_undeclared_grace:
                client.snowflake.note(format_plan_note(before, gone, search.spec), client.tag)
        failed = [step for step in allowed if step in after.steps and step in work.attempts]
        await drop.cancel_drop_reservations(deps, managed, reserved_at, len(failed) + len(untried))
        if failed:
            return _RevokeResult(after, await self._explain_not_revoked(failed, listed, client.role))
        if allowed_count < len(due):
            live_config = await deps.store.get(PROVIDER_CONFIG.path, *managed.provider)
            if live_config:
                return _RevokeResult(after, blocked_by_revoke_limit(live_config))
        return _RevokeResult(after)

    async def _granting_client(self, handle: ClaimHandle) -> ExternalClient:
        """Return a client with the role that makes the grants of the role.

        The owner of an imported role is often USERADMIN, which can revoke no privilege.
        """
        prepared = self.claimed.prepared
        identity = handle.spec.identity.identity
        use_role = await find_granting_role(self.ctx.deps, prepared.managed, identity)
        managed = replace(prepared.managed, spec=prepared.managed.spec.model_copy(update={"use_role": use_role}))
        return replace(prepared, managed=managed).client_for(identity.name)

    async def _send_revokes(self, client: ExternalClient, work: Work, steps: Sequence[Step]) -> list[Step]:
        """Send REVOKEs until all are tried or this reconcile may send no more. Return the untried ones.

        It takes several rounds if a statement with many privileges fails, and is split into smaller ones.
        """
        while True:
            untried = [step for step in steps if step not in work.attempts]
            if not untried or work.exhausted:
                return untried
            statements = build_statements(untried, Account(), splits=work.splits)
            await sending.send(work, dict.fromkeys(untried, client.with_cause(WriteCause.UNDECLARED)), statements)

    async def _check_not_renamed_or_replaced(self, due: Sequence[Step]) -> None:
        """Raise `ReconcileError` if the grants may only look undeclared, or may be those of another role.

        While Freehold renames an object, the claims of the grants on it still have the old name. And if someone has
        replaced the role since it was observed, the listed grants are those of a role that the resource does not own.
        """
        deps = self.search.deps
        # The grants were first seen minutes ago, so the cache has any rename that made them look undeclared.
        if deps.claim_index.renames:
            for step in due:
                identity = Identity(self.search.login.account.key, "", step.grant.binding(step.grantee.part))
                await rename.check_not_renaming(deps, self.search.managed, identity, wait_for_all_claims=True)
        prepared = self.claimed.prepared
        client = prepared.client_for(prepared.resolved.names[0])
        if not client.is_same_instance(await client.observe("shallow"), self.result.observed):
            raise ReconcileError(Reason.RECONCILE_ERROR, f"{client.target} has changed during the reconcile")

    async def _explain_not_revoked(self, failed: Sequence[Step], listed: RoleGrants, role: str) -> Blocked:
        """Return the reason that undeclared grants still exist. It names only what the namespace may name."""
        search = self.search
        may_name = await search.name_filter()
        # Snowflake's error and the grantor may name any object or role.
        may_name_anything = may_name("", None)
        if may_name_anything:
            work = search.deps.work.of(search.managed.resource)
            blocked = sending.explain_not_revoked(work, failed, listed.account, role)
        else:
            names = format_names_of(Undeclared(search.role, failed), may_name)
            message = f"role {role} cannot revoke {pluralize(len(failed), 'grant')}{names}"
            blocked = Blocked(Reason.PRIVILEGE_NOT_REVOKED, message, remedy="Ask their grantor.")
        message = field_error("spec.undeclared", blocked.message)
        return Blocked.retrying(Reason.PRIVILEGE_NOT_REVOKED, message, remedy=blocked.remedy, keeps_ready=True)
