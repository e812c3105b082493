"""Status updates and Events for managed resources.

The status is written only when it changes. Warnings about the effect of one resource on another are based on the cache
and never block a reconcile.

- `status.trackedParameters` has the hash of the value of each tracked field, or "" if that is unknown. The hashes
  distinguish an edit from drift.
- A digest is a column of SHOW that represents a value that cannot be read back. A change in it is drift.
- An overlap is the time after a key rotation in which the previous key stays valid in a spare field.
- All notices share one condition.
"""

from __future__ import annotations

from collections.abc import AsyncIterator, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import partial
from typing import cast

import orjson

from freehold.api.blocked import Blocked
from freehold.api.common import (
    PREVIOUS_OWNER_COLUMN,
    UNDECLARED_COLUMN,
    UNDECLARED_MEMBERS_COLUMN,
    UNDECLARED_ROLES_COLUMN,
)
from freehold.api.lockouts import Lockout, format_lockouts, lockout_names, lockout_tokens
from freehold.api.notices import format_notices, merge_notices
from freehold.api.reasons import WAITING, Reason
from freehold.base.identifiers import qualified
from freehold.base.large_inputs import without_blocking
from freehold.base.text import format_names, truncate_middle
from freehold.catalog.conflicts import OwnerDetail
from freehold.catalog.provider_reference import reader_of
from freehold.claims.model import Holder, OwnershipProof
from freehold.kube.conditions import get_conditions, time_in_condition
from freehold.kube.objects import Object
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.model.observation import Observation, Row
from freehold.snowflake.model.property import Target
from freehold.snowflake.model.references import names_to_warn_about, warns_on_drop
from freehold.snowflake.model.spec import SnowflakeSpec, SnowflakeStatus
from freehold.snowflake.model.steps import FieldDiff, describe_external_changes
from freehold.snowflake.planner import diff, hashes, protection, reused_values
from freehold.snowflake.planner.overlap import has_ended, started_period
from freehold.snowflake.planner.state import InSync, ReconcileInput, ReportDrift, Update
from freehold_controllers.common import status
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.common.status import (
    DRIFT_DETECTED,
    NOTICE,
    READY,
    REFERENCES_RESOLVED,
    REVOKE_PENDING,
    SYNCED,
    UNDECLARED_CREDENTIALS,
    UNDECLARED_GRANTS,
    UNDECLARED_OWNER,
    UNDECLARED_SETTINGS,
    ConditionUpdate,
    ConditionUpdates,
    StatusWriter,
)
from freehold_controllers.snowflake.managed.base.connector import VerifiedLogin
from freehold_controllers.snowflake.managed.base.context import (
    Dependencies,
    ManagedResource,
    as_holder,
)
from freehold_controllers.snowflake.managed.base.resync_inputs import ResyncState, Settled

MAX_TRACKED_KIB = 768
"""Size limit of the tracked fields: half of the size of an object that etcd stores by default."""

_MAX_LISTED_ITEMS = 20
"""Limit on the number of items in `status.fromOtherNamespaces`."""

_MAX_ITEM_BYTES = 512
"""Limit on the size of each of them."""

_STAYS_ATTACHED = WAITING | {Reason.RENAMING, Reason.IDENTITY_CHANGED, Reason.FENCED}
"""Reasons that give no cause to doubt a policy or tag, such as a spec that has the new name of a blocked rename."""

_MAY_BE_REPLACED = frozenset(
    {Reason.REPLACED, Reason.RENAMED_EXTERNALLY, Reason.NOT_VISIBLE, Reason.OWNED_BY_ANOTHER_ROLE}
)
"""Reasons with which another object may have the name: after a replacement, a swap, or one that the role cannot see."""


@dataclass(frozen=True, slots=True)
class ObjectResult:
    """Final decision and last observation of one object or binding after a reconcile.

    `fingerprint` is the hash by which a resync finds it unchanged, or None if that takes a reconcile. `stopped` says
    why the object has stopped working, and is otherwise empty.
    """

    target: Target
    decision: InSync | ReportDrift
    observed: Observation
    fingerprint: str | None = None
    stopped: str = ""


class ManagedStatusWriter(StatusWriter[SnowflakeStatus]):
    """Status writer that also reports drift, tracked fields and the observed state of a Snowflake object.

    Attributes:
        name: Display name of the object. Empty until it is resolved.
        references: Update of the ReferencesResolved condition.
        drift: External changes by object or binding.
        applied: Hash of each field that the spec sets.
        applied_hash: Hash of `applied`. Empty until the references are resolved.
        unknown_properties: The value for the status field of this name.
        warehouse_inputs: The value for the status field of this name, which belongs to the conditions.
        updated: True once an update was sent.
        settled: Set before `report_success` if the reconcile leaves nothing to do. The write then sets `resync.record`.
    """

    def __init__(self, deps: Dependencies, resource: Object) -> None:
        self._kind = KINDS[resource.key.kind]
        super().__init__(deps, self._kind.resource.path, SnowflakeStatus, resource)
        self._list_from_other_namespaces = partial(list_from_other_namespaces, deps, resource)
        self.name = ""
        self.references: ConditionUpdates = {REFERENCES_RESOLVED: None}
        self.drift: dict[Target, tuple[FieldDiff, ...]] = {}
        self.applied: Mapping[str, str] = {}
        self.applied_hash = ""
        self.updated = False
        self.unknown_properties = self.stored.unknown_properties or []
        self.warehouse_inputs: str | None = None
        self.settled: Settled | None = None
        self.resync = ResyncState()
        self._revoke_pending: dict[str, ConditionUpdate] = {}
        self._undeclared: ConditionUpdates = dict.fromkeys(
            (UNDECLARED_GRANTS, UNDECLARED_CREDENTIALS, UNDECLARED_OWNER, UNDECLARED_SETTINGS)
        )
        self._undeclared_counts: Mapping[str, int | None] = {}
        self._previous_owner = (self.stored.show_output or {}).get(PREVIOUS_OWNER_COLUMN)
        self._notices: dict[Reason, str] = {}
        self._lockouts: dict[Target | None, Sequence[Lockout]] = {}
        self._is_tracking_deferred = False
        applied_names = {name for name, value_hash in (self.tracked or {}).items() if value_hash}
        self._previously_readable = applied_names.difference(self.stored.unobservable_fields or ())

    def __str__(self) -> str:
        return f"{self._kind.object_type.lower()} {self.name}".strip()

    @property
    def tracked(self) -> Mapping[str, str] | None:
        """Value hashes of all fields that were ever sent, or None if unknown."""
        return self.stored.tracked_parameters

    @property
    def digests(self) -> Mapping[str, str]:
        """The stored value of the `Property.digest` column, by field name."""
        return self._kind.digests(self.stored.show_output or {})

    async def record_applied_except(self, waiting: Collection[str], before: Mapping[str, str]) -> None:
        """Record that the spec is applied, except for the `waiting` fields, which keep their entries from `before`.

        Otherwise each retry would send the values again that cannot be observed, such as the days until an expiry.
        """
        applied = self._tracked_after_apply()
        tracked = {name: value for name, value in applied.items() if hashes.top_level_name(name) not in waiting}
        tracked |= {name: value for name, value in before.items() if hashes.top_level_name(name) in waiting}
        await self.write_fields(tracked_parameters=tracked)

    async def record_applied(self, spec: SnowflakeSpec, observed: Observation) -> None:
        """Record that the spec is applied to an object that is not ready yet, so that the update is not sent again.

        Digests may still change after an update, so they are omitted. Those of an unchanged object are kept.
        """
        tracked = self._tracked_after_apply()
        observed_digests = self._kind.digests(self._kind.status_columns(observed.row))
        has_outdated_digests = bool(self.digests) and self.digests != observed_digests
        if tracked == self.tracked and not has_outdated_digests:
            return
        digest_columns = {field.property.digest for field in self._kind.fields}
        row = {column: value for column, value in observed.row.items() if column not in digest_columns}
        # A field that is tracked and not listed as unobservable counts as having been readable.
        unobservable = await without_blocking(partial(self._unobservable_names, spec, [observed]), spec, observed)
        await self.write_fields(
            unobservable_fields=sorted(unobservable - self._previously_readable) or None,
            last_applied_spec_hash=self.applied_hash,
            tracked_parameters=tracked,
            show_output=self._kind.status_columns(row),
        )

    def _tracked_after_apply(self) -> Mapping[str, str]:
        """Return the tracked fields once the spec is applied: its own, and during an overlap the spare field."""
        if self.stored.previous_key_expires_at:
            return self._with_spare(self.applied)
        return self.applied

    def defer_tracking(self) -> None:
        """Track the fields of a CREATE only with the next status write, even if that reports a failure.

        The claim records them until then, which saves a status write for each new object.
        """
        self._is_tracking_deferred = True

    async def track_fields(self, changed: Collection[str], records: Mapping[str, str] | None = None) -> None:
        """Record the names of the fields about to be sent, so that one that leaves the spec after a crash is reset.

        The hashes of the `changed` fields are cleared, because after a crash it is unknown which value was applied.
        `records` are further entries, which take precedence. Raises `ReconcileError` if the names do not fit in the
        status.
        """
        before = self.tracked or {}
        tracked = dict.fromkeys(self.applied, "")
        tracked.update(before)
        tracked.update(dict.fromkeys(changed, ""))
        tracked.update(records or {})
        if tracked == before:
            return
        size = len(orjson.dumps(tracked)) // 1024
        if size > MAX_TRACKED_KIB:
            raise ReconcileError(
                Reason.VALIDATION_FAILED,
                f"the fields and list items of the spec need {size} KiB in status.trackedParameters, but the limit is "
                f"{MAX_TRACKED_KIB} KiB",
                remedy="Use fewer items or shorter names.",
            )
        await self.write_fields(tracked_parameters=tracked)

    @asynccontextmanager
    async def tracking(self, changed: Collection[str], update: Update, observed: Observation) -> AsyncIterator[Update]:
        """Track the fields of an update, and yield the update to send in the context.

        Snowflake rejects some values, such as a password, if they were used before. The same error follows if our own
        earlier attempt has succeeded. Attempts and rejections are therefore tracked too.
        """
        before = self.tracked or {}
        attempts = reused_values.plan_attempts(update, observed, before, self.applied)
        records = _values_before_first_attempt(update, observed, before)
        records.update(attempts.records)
        await self.track_fields(changed, records)
        try:
            yield attempts.update
        except SnowflakeError as error:
            rejections = {}
            for name, rejection in attempts.rejections.items():
                if rejection.matches(error.number, error.message):
                    rejections[name] = attempts.rechecks.get(name, reused_values.REJECTED)
            await self.track_fields(changed=(), records=rejections)
            may_be_earlier_attempt = any(name in attempts.rechecks for name in rejections)
            if may_be_earlier_attempt:
                message = f"{self}: checking whether an earlier statement caused Snowflake error {error.problem}"
                raise ReconcileError.waiting(Reason.RECONCILE_ERROR, message, remedy=error.remedy) from error
            raise

    async def track_only(self, update: Update) -> None:
        """Track only the edited fields of a partial update, such as one that disables a user while the rest is blocked.

        The other edits keep their old hashes, so that they do not look like drift later.
        """
        # Without tracked fields, all differences count as edits or all as drift. That must stay so.
        if self.tracked is None or self.tracked == diff.PENDING_ADOPTION:
            return
        edited = {change.name: "" for change in update.diffs if change not in update.drift}
        await self.write_fields(tracked_parameters={**self.tracked, **edited})

    async def start_overlap(self, inputs: ReconcileInput, update: Update) -> ReconcileInput:
        """If an update rotates a key, record when the previous key expires. Return the input for the next decision."""
        period = started_period(inputs, update.diffs)
        if period is None:
            return inputs
        expires_at = (self._deps.now + period).replace(microsecond=0)
        await self.write_fields(
            previous_key_expires_at=expires_at, tracked_parameters=self._with_spare(self.tracked or {})
        )
        return replace(inputs, overlap="active")

    def _with_spare(self, tracked: Mapping[str, str]) -> Mapping[str, str]:
        """Return tracked fields with the spare field that has the previous key, if the kind has one.

        If another resource takes over the object during the overlap, it then resets that field.
        """
        overlap = self._kind.alter.overlap
        return {overlap.spare: "", **tracked} if overlap else tracked

    async def end_overlap(self, inputs: ReconcileInput, observed: Observation) -> None:
        """Remove the expiry time of the previous key from the status, once that key is gone in Snowflake."""
        if has_ended(inputs, observed):
            await self.write_fields(previous_key_expires_at=None)

    async def report_blocked(self, blocked: Blocked, drift: str = "", **fields: object) -> None:
        """Write the status of a reconcile that cannot continue, with the drift that it has found so far."""
        if self._is_tracking_deferred and self.tracked is None:
            fields["tracked_parameters"] = dict.fromkeys(self.applied, "")
        fields["unknown_properties"] = self.unknown_properties or None
        if self._lockouts or self.resource.deleting:
            fields["lockouts"] = lockout_names(self.lockouts) or None
        await super().report_blocked(blocked, self._with_kept(drift or self._format_drift()), **fields)

    async def report_success(self, spec: SnowflakeSpec, login: VerifiedLogin, results: Sequence[ObjectResult]) -> None:
        """Set Ready and Synced to True and write the observed state of all objects and bindings."""
        observe_only = spec.management_policies.observe_only
        message = f"{self} exists" if observe_only else f"{self} is up to date"
        uncorrected = {
            result.target: result.decision.diffs for result in results if isinstance(result.decision, ReportDrift)
        }
        detect_only = bool(uncorrected) and spec.management_policies.drift_policy == "detect-only"
        cause = " because driftPolicy is detect-only" if detect_only else ""
        if uncorrected:
            message = f"{self} differs from the spec and was not corrected{cause}. See the {DRIFT_DETECTED} condition."
            self.drift |= uncorrected
        if self.lockouts:
            message = f"{self} differs from the spec, because a lock-out is kept. See the {DRIFT_DETECTED} condition."

        observations = [result.observed for result in results]
        row = _merge_rows(observed.row for observed in observations)
        fields: dict[str, object] = {
            "fully_qualified_name": self.name,
            "account": login.account.name,
            "show_output": self._kind.status_columns(row) | self._digests_before_drift(uncorrected.values()),
            "unknown_properties": self.unknown_properties or None,
            "lockouts": lockout_names(self.lockouts) or None,
        }
        fields |= await without_blocking(partial(self._observed_fields, spec, observations), spec, observations)
        deep = [observed for observed in observations if observed.details is not None]
        if deep:
            unobservable = await without_blocking(partial(self._unobservable_names, spec, deep), spec, deep)
            fields["unobservable_fields"] = sorted(unobservable) or None
            self._report_unobservable(unobservable)
        if not observe_only:
            fields["last_applied_spec_hash"] = self.applied_hash
            fields["tracked_parameters"] = self._tracked_after_apply()
        elif self.name != self.stored.fully_qualified_name:
            # A restore takes the name together with this hash as evidence that the resource has managed the object.
            fields["last_applied_spec_hash"] = None

        drift = self._format_drift()
        if detect_only and drift:
            drift += f". It is not corrected{cause}."
        stopped = " ".join(f"{result.target} {result.stopped}" for result in results if result.stopped)
        await self.report_ready(message, self._with_kept(drift), stopped, **fields)

    async def report_unchanged(self) -> None:
        """Keep the result of the last observation, including its drift or its failure."""
        await self.write_fields(from_other_namespaces=self._list_from_other_namespaces())

    def report_lockouts(self, lockouts: Sequence[Lockout], target: Target | None = None) -> None:
        """Set the lock-outs that are kept, for `status.lockouts`, the DriftDetected condition and a Warning Event.

        A call replaces the earlier call for the same `target`, which a resource with several bindings passes. Call it
        as soon as Snowflake is observed, also with no lock-outs. A reconcile that is blocked before that knows nothing
        new, and keeps the lock-outs of the status. One that succeeds has only those that it has reported.
        """
        self._lockouts[target] = lockouts

    @property
    def lockouts(self) -> list[Lockout]:
        """The lock-outs that this reconcile has reported."""
        return [lockout for lockouts in self._lockouts.values() for lockout in lockouts]

    @property
    def has_stored_external_change(self) -> bool:
        """True if the status reports a change that may protect less. Only a deep observation shows that it is gone."""
        conditions = get_conditions(self.resource, DRIFT_DETECTED)
        return any(condition.reason == Reason.CHANGED_EXTERNALLY for condition in conditions)

    def _describe_external_changes(self) -> str:
        return describe_external_changes(change for changes in self.drift.values() for change in changes)

    def _with_kept(self, drift: str) -> str:
        """Return the message of DriftDetected: the changes that may protect less, the lock-outs and the other drift."""
        kept = " ".join(filter(None, (self._describe_external_changes(), format_lockouts(self.lockouts))))
        if kept and drift:
            return f"{kept} Other drift: {drift}"
        return kept or drift

    def _digests_before_drift(self, uncorrected: Iterable[Sequence[FieldDiff]]) -> dict[str, str]:
        """Return the stored digests of the fields whose drift was not corrected, by column.

        They are the only record of that drift. If the new digests were stored, the object would look in sync.
        """
        digests = {}
        for changes in uncorrected:
            for change in changes:
                column = change.field.property.digest
                if column and change.field.name in self.digests:
                    digests[column] = self.digests[change.field.name]
        return digests

    def _report_unobservable(self, names: Collection[str]) -> None:
        """Report a notice when a field stops being readable, and keep it until all are readable."""
        is_new = not self._previously_readable.isdisjoint(names)
        is_reported = any(notice.reason == Reason.VALUE_UNREADABLE for notice in self.stored.notices or ())
        message = ""
        if names and (is_new or is_reported):
            message = (
                f"Snowflake no longer returns {format_names(sorted(names))} of {self} in a form that Freehold "
                "recognizes, so drift is not detected. Check the value in Snowflake, and the privileges of the role."
            )
        self.report_notice(Reason.VALUE_UNREADABLE, message)

    def _observed_fields(self, spec: SnowflakeSpec, observations: Sequence[Observation]) -> dict[str, object]:
        """Return the status fields that only deep observations provide."""
        fields: dict[str, object] = {}
        for observed in observations:
            if observed.parameters is not None:
                fields["parameters"] = diff.unmanaged_values(self._kind, spec, observed) or None
                fields["outputs"] = diff.read_outputs(self._kind, observed) or None
        return fields

    def _unobservable_names(self, spec: SnowflakeSpec, deep: Sequence[Observation]) -> set[str]:
        """Return the fields of the spec whose values cannot be read even from deep observations."""
        return {field.name for observed in deep for field in diff.unobservable_fields(self._kind, spec, observed)}

    def report_ignored_access(self, proof: OwnershipProof | None) -> None:
        """Set or remove the notice that `spec.access` has no effect.

        A role can adopt an object that it only sees. That must not let it give other namespaces access to the object.
        """
        message = ""
        if proof and proof.unverified and self.resource.spec.get("access") is not None:
            message = (
                f"spec.access has no effect, because role {qualified([proof.role])} of ProviderConfig {proof.provider} "
                f"adopted {self} without owning it. Use a role that owns it, or that inherits its owner."
            )
        self.report_notice(Reason.OWNERSHIP_NOT_VERIFIED, message)

    def report_notice(self, reason: Reason, message: str, *, suppress_event: bool = False) -> None:
        """Set the notice with one of `NOTICE_REASONS`, and record an Event if it is new. An empty message removes it.

        If this is not called for a reason, its notice stays.
        """
        self._notices[reason] = message
        for notice in merge_notices((), {reason: message}):
            if not suppress_event and notice not in (self.stored.notices or ()):
                self.record_event(reason, message, type_="Warning")

    def has_notice_lasted(self, reason: Reason, period: timedelta) -> bool:
        """Return True if a notice is stored, and the resource has had notices for at least `period`."""
        is_stored = any(notice.reason == reason for notice in self.stored.notices or ())
        return is_stored and time_in_condition(self.resource, NOTICE, self._deps.now) >= period

    def report_undeclared_grants(self, reason: Reason, message: str, *, suppress_event: bool) -> None:
        """Set the UndeclaredGrants condition. An empty message removes it. If this is not called, it stays."""
        if message and suppress_event:
            update: ConditionUpdates = {UNDECLARED_GRANTS: ConditionUpdate("True", reason, message)}
        else:
            update = self.warning_condition(UNDECLARED_GRANTS, reason, message)
        self._replace_undeclared(UNDECLARED_GRANTS, update)

    def _replace_undeclared(self, type_: str, update: ConditionUpdates) -> None:
        """Replace the update of one of the conditions. A service user can have all of them."""
        self._undeclared = {name: kept for name, kept in self._undeclared.items() if name != type_} | dict(update)

    def count_undeclared_grants(self, total: int | None, members: int = 0, roles: int = 0) -> None:
        """Set the counts in `status.showOutput`, also if the reconcile then fails. None removes them."""
        self._undeclared_counts = {
            UNDECLARED_COLUMN: total,
            UNDECLARED_MEMBERS_COLUMN: members or None,
            UNDECLARED_ROLES_COLUMN: roles or None,
        }

    def _with_undeclared_counts(self, columns: Mapping[str, str]) -> dict[str, str]:
        """Return columns with the counts of this reconcile, or else with the stored ones, whose condition stays too."""
        stored = self.stored.show_output or {}
        counts = {
            name: stored.get(name) for name in (UNDECLARED_COLUMN, UNDECLARED_MEMBERS_COLUMN, UNDECLARED_ROLES_COLUMN)
        }
        merged = {**columns, **counts, **self._undeclared_counts, PREVIOUS_OWNER_COLUMN: self._previous_owner}
        return {name: str(value) for name, value in sorted(merged.items()) if value is not None}

    def report_undeclared_credentials(self, reason: Reason, message: str) -> None:
        """Set the UndeclaredCredentials condition. An empty message removes it. If this is not called, it stays."""
        update = self.warning_condition(UNDECLARED_CREDENTIALS, reason, message)
        self._replace_undeclared(UNDECLARED_CREDENTIALS, update)

    def report_undeclared_settings(self, message: str) -> None:
        """Set the UndeclaredSettings condition. An empty message removes it. If this is not called, it stays.

        It has no Event, because after an adoption the resource that declares a setting may be next.
        """
        update = ConditionUpdate("True", Reason.SETTING_NOT_DECLARED, message)
        self._replace_undeclared(UNDECLARED_SETTINGS, {UNDECLARED_SETTINGS: update} if message else {})

    def report_undeclared_owner(self, previous: str | None, message: str) -> None:
        """Set the UndeclaredOwner condition, and remember the previous owner. An empty message removes both."""
        self._previous_owner = previous
        update = self.warning_condition(UNDECLARED_OWNER, Reason.OWNER_NOT_DECLARED, message)
        self._replace_undeclared(UNDECLARED_OWNER, update)

    def report_pending_revokes(self, grants: Sequence[str], blocked: Blocked) -> None:
        """Set the RevokePending condition for grants that have left the spec, but are not revoked yet.

        The first cause of a reconcile is kept. If this is not called, the condition is removed.
        """
        cause = blocked.render(reader_of(self.resource))
        reason = Reason.GRACE_PERIOD if blocked.reason is Reason.GRACE_PERIOD else Reason.PRIVILEGE_NOT_REVOKED
        message = f"removed from the spec, but not revoked yet: {format_names(grants)}. Cause: {cause}"
        self._revoke_pending.setdefault(REVOKE_PENDING, ConditionUpdate("True", reason, message))

    def report_withdrawn_consent(self, grants: Sequence[str], blocked: Blocked) -> None:
        """Set the RevokePending condition for grants that the owner of their object no longer allows.

        This replaces any other cause.
        """
        cause = blocked.render(reader_of(self.resource))
        message = f"an owner has withdrawn its consent, but these are not revoked yet: {format_names(grants)}. {cause}"
        self._revoke_pending[REVOKE_PENDING] = ConditionUpdate("True", Reason.NOT_ALLOWED_BY_OWNER, message)

    def report_update(self, update: Update) -> None:
        """Record Events for corrected drift and for applied spec changes."""
        self.updated = True
        if update.drift:
            self.record_event(Reason.DRIFT_CORRECTED, "; ".join(change.restored_message for change in update.drift))
        edits = [change for change in update.diffs if change not in update.drift]
        if edits:
            self.record_event(Reason.UPDATED, "; ".join(edit.corrected_message for edit in edits))

    async def write_conditions(self, updates: ConditionUpdates, **fields: object) -> None:
        """Write the status with these conditions, and with the findings that the reconcile has collected.

        Those are ReferencesResolved, RevokePending, the conditions for what is undeclared, and the notices.
        """
        fields["from_other_namespaces"] = self._list_from_other_namespaces()
        fields["warehouse_inputs"] = self.warehouse_inputs
        has_new_owner = self._previous_owner != (self.stored.show_output or {}).get(PREVIOUS_OWNER_COLUMN)
        if self._undeclared_counts or has_new_owner or "show_output" in fields:
            columns = cast("Mapping[str, str] | None", fields.get("show_output", self.stored.show_output))
            fields["show_output"] = self._with_undeclared_counts(columns or {})
        updates = {**updates, **self._unverified_protection(updates.get(READY))}
        findings = {**self.references, **self._revoke_pending, **self._undeclared}
        if (self.stored.lockouts or self.has_stored_external_change) and "lockouts" not in fields:
            # The object was not observed, so the condition that describes its changes stays too.
            findings[DRIFT_DETECTED] = None
        synced = updates.get(SYNCED)
        may_protect_less = self._describe_external_changes() or (synced and synced.reason == Reason.CHANGED_EXTERNALLY)
        if may_protect_less and (drift := updates.get(DRIFT_DETECTED)):
            updates = {**updates, DRIFT_DETECTED: replace(drift, reason=Reason.CHANGED_EXTERNALLY)}
        notices = merge_notices(self.stored.notices or (), self._notices)
        if notices:
            findings[NOTICE] = ConditionUpdate("True", notices[0].reason, format_notices(notices))
        await super().write_conditions({**findings, **updates}, notices=notices or None, **fields)

    def _unverified_protection(self, ready: ConditionUpdate | None) -> ConditionUpdates:
        """Return a Ready condition that warns of exposed data, or no update.

        If a policy or tag was attached and its reconcile now fails, the object may have lost it. Synced has the cause.
        """
        if ready is None or ready.is_true or not self.stored.last_applied_spec_hash or self.resource.deleting:
            return {}
        # An edit that waits for the end of a pause detaches nothing.
        was_unverified = any(
            each.reason == Reason.PROTECTION_UNVERIFIED for each in get_conditions(self.resource, READY)
        )
        if ready.reason == Reason.RECONCILE_PAUSED and not was_unverified:
            return {}
        parameter = self.resource.spec.get("key", "")
        if self._kind.is_protective and ready.reason not in _STAYS_ATTACHED:
            exposure = "The object may be unprotected."
        elif ready.reason == Reason.REPLACED and protection.is_protective_value(self._kind, parameter):
            exposure = "The current value may protect less."
        elif fields := self._fields_lost_by_replacement(ready):
            exposure = f"The object that now has this name may be unprotected, without {format_names(fields)}."
        else:
            return {}
        message = f"{exposure} {ready.reason}: {ready.message}"
        return {READY: ConditionUpdate("False", Reason.PROTECTION_UNVERIFIED, message)}

    def _fields_lost_by_replacement(self, ready: ConditionUpdate) -> list[str]:
        """Return the fields whose policies are on the owned object, if another object may have taken its name.

        A table whose schema was replaced only waits for the resource of that schema, so that reason counts too.
        """
        reasons = {ready.reason, ready.waiting_for.reason if ready.waiting_for else None}
        if reasons.isdisjoint(_MAY_BE_REPLACED):
            return []
        return protection.protective_fields(self._kind, self.stored.tracked_parameters or ())

    def _offered_tokens(self, updates: ConditionUpdates) -> set[str]:
        """Also return the tokens of the lock-outs, and of drift that is corrected only after a confirmation."""
        drifted = (difference for diffs in self.drift.values() for difference in diffs)
        tokens = {difference.offered_token for difference in drifted if difference.offered_token}
        return super()._offered_tokens(updates) | tokens | set(lockout_tokens(self.lockouts))

    def _format_drift(self) -> str:
        """Describe the drift that `_with_kept` does not. The targets are named only if several have drifted."""
        messages = []
        for target, changes in self.drift.items():
            prefix = f"{target}: " if len(self.drift) > 1 else ""
            others = (change for change in changes if not (change.is_lockout or change.may_protect_less))
            messages += [f"{prefix}{change.message_with_remedy}" for change in others]
        return "; ".join(messages)

    def _with_inputs(self, new: SnowflakeStatus, settled: Settled) -> SnowflakeStatus:
        """Remember the inputs by which a resync skips the resource, and return the status to write.

        The inputs change more often than the rest, so they are added only if the status is written anyway, or if a
        refresh is due.
        """
        record = settled.record(self.resource, status.serialize(new))
        self.resync.record = record
        self.resync.fingerprint = settled.inputs.fingerprint
        self.resync.container = tuple(settled.container)
        if not self.resync.refreshes_status and status.is_unchanged(self.resource, new):
            return new
        return new.model_copy(update={"inputs": record if settled.fits_status else None})

    async def _apply(self, new: SnowflakeStatus) -> None:
        """Write a status. Only the first write after `settled` was set records the inputs for resyncs."""
        settled = self.settled
        self.settled = None
        if settled:
            new = self._with_inputs(new, settled)
        await super()._apply(new)


def _values_before_first_attempt(update: Update, observed: Observation, tracked: Mapping[str, str]) -> dict[str, str]:
    """Return tracked entries that record the observed values of the fields that an update sets for the first time.

    If the update fails and the field leaves the spec again, an unchanged value shows that it needs no reset.
    """
    new_fields = {change.field.name: change.field for change in update.diffs if change.field.name not in tracked}
    entries = {}
    for field in new_fields.values():
        if marker := hashes.unchanged_marker(field, observed):
            entries[marker] = ""
    return entries


def list_from_other_namespaces(deps: Dependencies, resource: Object) -> list[str] | None:
    """Return `status.fromOtherNamespaces`: the bindings and objects that other namespaces have on or in this object.

    The list comes from the cache, and bindings come first. It is None if there are none.
    """
    if KINDS[resource.kind].has_bindings:
        return None
    found = deps.claim_index.from_other_namespaces(as_holder(resource))
    items = []
    # A binding has no name parts.
    bindings_first = sorted(found, key=lambda identity: (bool(identity.parts), identity.fqn))
    for identity in bindings_first[:_MAX_LISTED_ITEMS]:
        name = f"{identity.namespace_class} {identity.fqn}" if identity.parts else identity.fqn
        if deps.conflict_detail is not OwnerDetail.NONE:
            name = f"{found[identity]}: {name}"
        items.append(truncate_middle(name, _MAX_ITEM_BYTES))
    if len(found) > len(items):
        items.append(f"and {len(found) - len(items)} more")
    return items or None


def _merge_rows(rows: Iterable[Row]) -> Row:
    """Merge rows into one. A column whose values differ becomes a sorted, comma-separated list."""
    columns: dict[str, dict[object, None]] = {}
    for row in rows:
        for name, value in row.items():
            columns.setdefault(name, {})[value] = None
    merged: dict[str, object] = {}
    for name, values in columns.items():
        if len(values) > 1:
            merged[name] = ", ".join(sorted(str(value) for value in values))
        else:
            merged[name] = next(iter(values))
    return merged


def warn_dangling_references(deps: Dependencies, managed: ManagedResource, dropped: Target) -> None:
    """Record a warning Event on each cached resource that still references a dropped object."""
    message = f"{dropped} was dropped, but the spec still references it. Update the reference to avoid failures."
    for resource in _referencing_resources(deps, managed, dropped):
        deps.record_event(resource, Reason.DANGLING_REFERENCE, message, type_="Warning")


def _referencing_resources(deps: Dependencies, managed: ManagedResource, dropped: Target) -> Iterator[Object]:
    """Yield the cached resources in the same account whose specs name a dropped object, and that may learn of it."""
    account = deps.account_key_of(managed.resource)
    for kind in KINDS.values():
        if not warns_on_drop(kind.spec, managed.kind.name) or kind.name in deps.disabled:
            continue
        for resource in deps.reflectors[kind.name].store.values():
            # Skip invalid specs, which their own reconcile reports.
            with suppress(ValueError):
                active_in_account = not resource.deleting and deps.account_key_of(resource) == account
                if not active_in_account or not deps.counts_for(managed, resource):
                    continue
                if dropped.parts in names_to_warn_about(kind.spec.model_validate(resource.spec), managed.kind.name):
                    yield resource


def warn_owner_mismatch(deps: Dependencies, managed: ManagedResource, description: str, holder: Holder) -> None:
    """Record a warning Event if `managed` transfers ownership of an object away from the useRole of its resource.

    That resource, `holder`, may no longer be able to change its object. `description` names both in the message.
    """
    reflector = deps.reflectors.get(holder.kind)
    resource = reflector.store.get((holder.namespace, holder.name)) if reflector else None
    role = resource.spec.get("useRole") if resource else None
    if role and role not in managed.kind.recipients(managed.spec):
        message = (
            f"{description}, whose useRole is not the new owner. Set useRole to the new owner, or grant the new owner "
            "to that role."
        )
        deps.record_event(managed.resource, Reason.OWNER_MISMATCH, message, type_="Warning")
