"""The last step in the removal of a grant rule: verify its REVOKEs, report them and release its claim.

A rule is removed only in part if it loses its grant option, or if the owner of some matching objects withdraws its
consent. Once the claim is released, nothing revokes the grants any more, so the claim stays until they are seen to be
gone.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Literal

from freehold.admission.owners import action_of
from freehold.api.blocked import Blocked, Retry
from freehold.api.reasons import Reason
from freehold.base.identifiers import quote
from freehold.base.large_inputs import in_thread_if_many
from freehold.base.text import format_time, pluralize
from freehold.claims.model import CLAIM, GrantRecord
from freehold.kube.objects import Key
from freehold.snowflake.planner.grants import reports
from freehold.snowflake.planner.grants.absence import absent_securables
from freehold.snowflake.planner.grants.decision import Decision, may_be_awaited, remaining_record
from freehold.snowflake.planner.grants.known_names import find_listed, has_other_owner
from freehold.snowflake.planner.grants.listings import Account, TypedName
from freehold.snowflake.planner.grants.rule import GrantRule
from freehold.snowflake.sql.remedies import or_account_grant
from freehold_controllers.snowflake.managed.base.removed_claim import RemovedClaim
from freehold_controllers.snowflake.managed.grants import sending
from freehold_controllers.snowflake.managed.grants.rules import (
    RuleSet,
    as_pending,
)

MAX_WAIT = timedelta(minutes=10)
"""Time for which a terminating resource waits for rules that are not applied yet."""

_WAIT_RETRY_INTERVAL = timedelta(seconds=30)


@dataclass(frozen=True)
class RuleRemoval:
    """One removed rule, after all its REVOKEs were tried.

    Attributes:
        rule_set: All rules of the resource.
        account: The grants and objects as they were listed after the REVOKEs.
        decision: The result of planning the rule again with these listings. Its steps have had no effect.
    """

    rule_set: RuleSet
    account: Account
    decision: Decision
    removed: RemovedClaim

    async def finish(self) -> Blocked | None:
        """Release or update the claim if the grants are gone. Otherwise return the reason that it must stay."""
        rule = self.decision.rule
        revoked_count = self._count_revoked()
        blocked = await self._check_revoked()
        if blocked is None:
            blocked = reports.check_located(self.decision, self.account, revoked_count)
        if blocked is None:
            blocked = await self._check_owners_copied()
        if blocked:
            await self._keep_only_in_flight_pending()
            return blocked

        # A role that sees only a part of the account cannot tell a renamed grantee or object from a dropped one.
        unverified = reports.find_unverified(self.decision, self.account, revoked_count, sees_all=False)
        may_be_hidden = bool(unverified) and not await self.rule_set.client.can_see_all()
        if not may_be_hidden:
            unverified = reports.find_unverified(self.decision, self.account, revoked_count, sees_all=True)

        # The empty name means the whole rule.
        loses_some_matches = bool(rule.withdrawn) and () not in rule.withdrawn
        if may_be_hidden and (rule.only_option or loses_some_matches):
            message = f"a REVOKE for {rule} could not be verified. {reports.unverified_note(unverified)}"
            self.rule_set.deps.record_event(self.removed.managed.resource, Reason.RELEASED, message, type_="Warning")
        if rule.only_option:
            record = self.decision.record.model_copy(update={"pending": None, "grant_option": None})
            await self.removed.handle.update(grant=record)
        elif loses_some_matches:
            await self._forget_withdrawn_consents(revoked_count)
        else:
            await self._finish_whole_rule(revoked_count, unverified, may_be_hidden=may_be_hidden)
        return None

    def _count_revoked(self) -> int:
        """Return the number of REVOKEs that have not failed, and whose grants are no longer listed."""
        work = self.rule_set.work
        no_longer_needed = work.revokes[self.decision.rule.binding] - self.decision.steps
        return sum(work.attempts.get(step) is None for step in no_longer_needed)

    async def _check_revoked(self) -> Blocked | None:
        """Return the reason that a grant of the rule still exists, may still appear or cannot be seen, or None."""
        rule = self.decision.rule
        if blocked := await in_thread_if_many(len(self.decision.steps), self._check_not_listed):
            return blocked
        if in_flight := self.rule_set.in_flight[rule.binding]:
            message = f"Waiting for an earlier {min(in_flight)} of {rule}, which may still be running."
            if self.rule_set.managed.resource.deleting:
                return Blocked(Reason.DELETING, message)
            return Blocked.waiting(Reason.PRIVILEGE_NOT_REVOKED, message, retry=Retry.BACKOFF)
        if blocked := reports.check_removed(self.decision):
            for awaited in self.decision.awaited:
                self.rule_set.deps.tracker.track(rule.holder, awaited.holder)
            return self._with_end_of_wait(blocked, "they are revoked") if self.decision.awaited else blocked
        return await self._check_visible()

    async def _check_owners_copied(self) -> Blocked | None:
        """Keep the claim until the new rules of the grantee have copied the owners of its lost objects.

        SCIM drops a group, another role takes its name, and the member moves from an AccountRoleAssignment to a
        RoleAccess. If the old claim went first, that name would be new, and would get the role without a confirmation.
        """
        rule = self.decision.rule
        cluster = self.rule_set.cluster
        lost = set(self._find_lost_names()) if rule.waits and not (rule.record.revoked or rule.only_option) else set()

        def lacks_owner(other: GrantRule) -> bool:
            is_neighbor = other.holder != rule.holder and other.holder.namespace == rule.holder.namespace
            is_new = is_neighbor and other.grantee == rule.grantee and not other.is_applied
            return is_new and not lost.isdisjoint(other.covered_names - other.known.keys())

        # The specs come from a cache, so the usual removal lists no claims.
        if not lost or not any(map(lacks_owner, await cluster.unclaimed())):
            return None
        for other in filter(lacks_owner, await cluster.list_rules([rule.grantee], only_bulk=False)):
            if may_be_awaited(await cluster.with_holder(other), removed=rule):
                self.rule_set.deps.tracker.track(rule.holder, other.holder)
                message = f"The grants of {rule} are gone. Its claim stays until {other.holder} has been reconciled."
                blocked = Blocked.waiting(Reason.DEPENDENCY_NOT_READY, message, retry=Retry.BACKOFF)
                return self._with_end_of_wait(blocked, "it is released")
        return None

    def _find_lost_names(self) -> Iterator[TypedName]:
        """Yield the known names of the rule, except those that are listed with the same object or owner."""
        for name, known in self.decision.rule.known.items():
            found = find_listed(name, self.account.objects)
            if found is None or has_other_owner(found, known):
                yield name

    def _check_not_listed(self) -> Blocked | None:
        """Return the reason that SHOW GRANTS still lists grants that the rule must revoke, or None."""
        still_listed = [step for step in self.decision.steps if self.account.grants_of(step.grantee).find(step.grant)]
        if not still_listed:
            return None
        return sending.explain_not_revoked(self.rule_set.work, still_listed, self.account, self.rule_set.client.role)

    def _with_end_of_wait(self, blocked: Blocked, result: str) -> Blocked:
        """Add the deadline if a deleted resource waits for another rule. `result` says what happens then.

        That rule may never be applied, and must not keep the access or the resource in place. A plan skips a wait with
        a deadline, and does not take it for a failure. After an edit, the wait has no limit.
        """
        deleted = self.rule_set.managed.resource.deleted
        if not deleted:
            return blocked
        end = deleted + MAX_WAIT
        message = f"{blocked.message} The wait ends at {format_time(end)}, and {result} then."
        return replace(blocked, message=message, retry_after=min(end - self.rule_set.deps.now, _WAIT_RETRY_INTERVAL))

    async def _check_visible(self) -> Blocked | None:
        """Block the removal if its grantee or object is not listed, and may only be invisible to the role.

        SHOW GRANTS TO omits the grants on invisible objects ("SHOW GRANTS", usage notes, in the Snowflake manual). If
        the role has lost its access to a table, a grant on it would therefore look revoked.
        """
        rule = self.decision.rule
        client = self.rule_set.client
        trace = self.decision.selection.trace
        is_renamed_or_dropped = trace.renamed or any(
            missing.instance in self.account.restorable for missing in trace.missing
        )
        absent = list(absent_securables(rule, self.account))
        if is_renamed_or_dropped or not absent:
            return None
        container = absent[-1].parts[:-1]
        if await client.can_see_all(container):
            return None
        for securable in absent:
            if await client.is_absent_for_provider(securable):
                return None
        message = (
            f"role {client.role} cannot see the grantee or the object of {rule}, so it could not be verified that "
            "the grant is gone"
        )
        remedy = or_account_grant("Grant the role a privilege on them", "RESOLVE ALL", quote(client.role))
        return Blocked.needs_grant(Reason.NOT_VISIBLE, message, remedy=remedy)

    async def _keep_only_in_flight_pending(self) -> None:
        """Take the answered statements out of the claim's `pending` list. Those that may still be running stay."""
        handle = self.removed.handle
        if handle.spec.grant:
            pending = as_pending(self.rule_set.in_flight[self.decision.rule.binding])
            await handle.update(grant=handle.spec.grant.model_copy(update={"pending": pending}))

    async def _forget_withdrawn_consents(self, revoked_count: int) -> None:
        """Take the consents for the matches whose grants are revoked out of the claim. The rest of the rule stays."""
        rule = self.decision.rule
        handle = self.removed.handle
        kept = []
        for consent in handle.spec.consents or ():
            is_withdrawn = consent.refused_at and action_of(consent).name in rule.withdrawn
            if not is_withdrawn:
                kept.append(consent)
        record = self.decision.record.model_copy(update={"pending": None})
        await handle.update(grant=record, consents=tuple(kept) or None)
        if revoked_count:
            grants = pluralize(revoked_count, "grant")
            message = f"revoked {grants} of {rule} on matches whose owner does not consent"
            self.removed.deps.record_event(self.removed.managed.resource, Reason.REVOKED, message)

    async def _finish_whole_rule(self, revoked_count: int, unverified: Sequence[str], *, may_be_hidden: bool) -> None:
        """Record the Event for the removal, and release the claim unless UNDROP can bring one of its grants back."""
        rule = self.decision.rule
        remaining = remaining_record(self.decision, self.account)
        message = reports.removal_note(
            self.decision,
            self.account,
            revoked_count,
            unverified,
            restorable=remaining is not None,
            may_be_hidden=may_be_hidden,
        )
        is_already_reported = rule.record.revoked and not revoked_count
        # The rule of an empty RoleAccess has no selectors, and never gave access.
        has_given_nothing = not rule.selectors or (rule.selects_unknown_privileges and not revoked_count)
        if not has_given_nothing and not is_already_reported:
            reason = Reason.REVOKED if revoked_count and not unverified else Reason.RELEASED
            event_type: Literal["Normal", "Warning"] = "Warning" if may_be_hidden else "Normal"
            self.rule_set.deps.record_event(self.removed.managed.resource, reason, message, type_=event_type)
        if remaining is None:
            # Otherwise the deletion would enqueue the resource, which would check all its other rules again.
            self.removed.deps.tracker.untrack(rule.holder, Key(CLAIM.kind, "", self.removed.handle.claim.name))
            await self.removed.handle.release()
        else:
            await self._keep_claim_for_undrop(remaining)

    async def _keep_claim_for_undrop(self, remaining: GrantRecord) -> None:
        """Keep the claim with a record of its dropped objects, even after its resource is gone.

        UNDROP restores a table with its grants, which must be revoked then. The proof gets the current login for that,
        because the login that applied the rule may belong to a resource that held the claim earlier.
        """
        handle = self.removed.handle
        managed = self.removed.managed
        proof = remaining.proof
        if proof:
            role = self.rule_set.rules[self.decision.rule.binding].client.role
            proof = proof.model_copy(update={"provider": "/".join(managed.provider), "role": role})
        await handle.update(grant=remaining.model_copy(update={"pending": None, "proof": proof}))
        if managed.resource.deleting and not handle.spec.released:
            await handle.mark_released(managed.resource.uid, None)
