"""Removal of one entry of a RoleAccess. The rules are in `planner/role_access.py`."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from freehold.api.reasons import Blocked, Reason
from freehold.base.clock import monotonic
from freehold.base.text import pluralize
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.kinds.grants.access_entries import Entry
from freehold.snowflake.kinds.grants.access_grants import Grant, baseline_item
from freehold.snowflake.kinds.grants.role_access import declared_entries
from freehold.snowflake.model.observation import NO_TIMESTAMP
from freehold.snowflake.observer.access_plan import observe_removal
from freehold.snowflake.observer.role_access import AccessReader
from freehold.snowflake.planner import role_access as rules
from freehold.snowflake.planner.decide_deletion import decide_deletion
from freehold.snowflake.planner.role_access import Removal, format_grants
from freehold.snowflake.planner.scope_grants import Action, Overlap
from freehold.snowflake.planner.state import ReconcileInput, Release
from freehold_controllers.common.claim_handle import ClaimHandle
from freehold_controllers.snowflake.managed import rename
from freehold_controllers.snowflake.managed.context import Dependencies, ManagedResource
from freehold_controllers.snowflake.managed.external import ExternalClient
from freehold_controllers.snowflake.managed.grants import access_changes
from freehold_controllers.snowflake.managed.grants.changes import MAX_ROUNDS
from freehold_controllers.snowflake.managed.read_only import read_only_result
from freehold_controllers.snowflake.slices import SLICE_SECONDS, Work


@dataclass(frozen=True, slots=True)
class EntryRemoval:
    """The removal of one claim, which `decide_deletion` has allowed. The caller holds the grantee's lock."""

    deps: Dependencies
    managed: ManagedResource
    client: ExternalClient
    handle: ClaimHandle
    inputs: ReconcileInput
    entry: Entry
    check_late_grants: Callable[[], Blocked | None]

    @property
    def _work(self) -> Work:
        return self.deps.work.of(self.managed.object)

    async def run(self, overlaps: Sequence[Overlap]) -> Release | Blocked:
        """Revoke what the entry gave and no other claim covers. Raise `ReconcileError` if another slice follows."""
        deps, work, entry, resource = self.deps, self._work, self.entry, self.managed.object
        # The grants decide what is revoked. A listing only shows the types of their objects.
        reader = AccessReader(self.client, deps.listings, monotonic() - SLICE_SECONDS)
        declared = () if resource.deleting else declared_entries(resource.spec, entry.role) or ()
        future_times: dict[Grant, datetime] = {}
        for _ in range(MAX_ROUNDS):
            if not work.proceed():
                break
            try:
                state = await access_changes.observe(work, reader, [entry])
            except SnowflakeError as error:
                if error.error_class is ErrorClass.MISSING:
                    absence = await self.client.classify_absence(self.handle.spec.ownership)
                    if isinstance(decision := decide_deletion(self.inputs, absence), Release | Blocked):
                        return decision
                raise
            state = await observe_removal(reader, self.handle.spec, entry, state, overlaps)
            # A future grant also applied between the previous read and its REVOKE.
            future_times = {**future_times, **state.future_times}
            state = replace(state, future_times=future_times)
            removal = rules.plan_removal(self.handle.spec, entry, state, overlaps, declared)
            if not (pending := access_changes.untried(work, Action.REVOKE, removal.revoked)):
                return await self._conclude(removal)
            await rename.check_not_renaming(deps, self.managed, self.handle.spec)
            unlisted = set(self.handle.spec.baseline or ()).difference(map(baseline_item, state.held))
            await rename.check_baseline(deps, self.managed, self.handle.spec, unlisted)
            singly = access_changes.split(work, Action.REVOKE, pending)
            changes = rules.plan_revokes(entry, pending, state, singly=singly, force=self.managed.force_destroy)
            if deps.read_only:
                return read_only_result([each.statement for each in changes])
            if (claim := rules.without_renewed(self.handle.spec, entry, state)) != self.handle.spec:
                await self.handle.replace(claim)
            if self.handle.spec.intent is None:
                await self.handle.record_intent("DROP", NO_TIMESTAMP)
            deps.in_flight.begin(self.handle.uid, "DROP")
            await access_changes.send(work, self.client, changes)
            deps.in_flight.finish(self.handle.uid, "DROP")
        raise work.in_progress(f"revoking {entry.binding}")

    async def _conclude(self, removal: Removal) -> Release | Blocked:
        """Decide about the claim after every statement was tried."""
        deps, handle = self.deps, self.handle
        if blocked := self._explain_remaining(removal):
            if not deps.read_only:
                await handle.update(intent=None)
            return blocked
        for other, grants in () if deps.read_only else removal.left:
            await ClaimHandle(deps.store, other.claim).replace(rules.take_over(other, grants))
        message = f"{self.entry.binding} was revoked"
        if kept := set[Grant]().union(*(grants for _, grants in removal.left)):
            message += f", except for {pluralize(len(kept), 'grant')} that another entry or resource gives"
        if handle.spec.intent:
            deps.record_event(self.managed.object, Reason.REVOKED, message)
        return Release(False, message, revoked=True)

    def _explain_remaining(self, removal: Removal) -> Blocked | None:
        if removal.revoked:
            return explain_not_revoked(self._work, removal.revoked, self.client.role, Reason.DELETE_BLOCKED)
        if blocked := self.check_late_grants():
            return blocked
        if removal.awaited and not self.deps.read_only:
            message = (
                f"{self.entry.binding} was removed, but {pluralize(len(removal.awaited), 'grant')} of it remain until "
                "the entries that also give them are applied."
            )
            return Blocked(Reason.PRIVILEGE_NOT_REVOKED, message, retryable=True)
        return None


def explain_not_revoked(work: Work, grants: Collection[Grant], role: str, reason: Reason) -> Blocked:
    """Return the blocker for grants that still exist after `role` has tried to revoke them."""
    error = next(
        filter(None, (access_changes.error_of(work, Action.REVOKE, each) for each in sorted(grants, key=str))), None
    )
    cause = f"Snowflake error {str(error).removesuffix('.')}. " if error else ""
    return Blocked(
        reason,
        f"{pluralize(len(grants), 'grant')} cannot be revoked: {format_grants(grants)}. {cause}Revoke them as the "
        f"grantor, or grant MANAGE GRANTS to role {role}.",
        retryable=True,
        needs_grant=access_changes.lacks_privilege(error),
        delay_first_retry=True,
    )
