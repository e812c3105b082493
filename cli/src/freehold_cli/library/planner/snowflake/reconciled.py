"""The entry of a resource, from the statements, Events and status that its reconciles have recorded in a dry run.

An *effect* says what a statement does, such as `Created` or `Revoked`.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from freehold.api.blocked import Blocked
from freehold.api.reasons import Reason
from freehold.base.text import format_names
from freehold.kube.conditions import STALLED, get_conditions
from freehold.kube.objects import Key, Object
from freehold.snowflake.client.effects import Altered, Created, Disabled, Dropped, Effect, Renamed
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.model.codecs import CanonicalSql
from freehold.snowflake.model.steps import FieldDiff, describe_external_changes
from freehold.snowflake.provider.pause import Pause
from freehold.snowflake.tenancy.request import code_field
from freehold_cli.library.dry_run.client import Recorded
from freehold_cli.library.dry_run.not_shown import may_reset_unnoticed
from freehold_cli.library.dry_run.reconciler import Event, Outcome
from freehold_cli.library.planning.output import TAKES_OVER, ObjectFieldDiff, PlanAction, PlanEntry
from freehold_controllers.common.status import DRIFT_DETECTED, UNDECLARED_GRANTS

SQL_BODIES_WARNING = (
    "SQL bodies are not rewritten; update the views, routines, tasks, pipes and policies that use the old name"
)

_POSTPONING = (Reason.RECONCILE_PAUSED, Reason.TRANSFER_PENDING)
"""The reasons for which a resource waits because its manifests say so."""

_OUTCOME_EVENTS = (Reason.RELEASED, Reason.CLAIM_TRANSFERRED)
"""The Events that say what becomes of an object for which no statement is sent."""
_NOTE_EVENTS = (Reason.DANGLING_REFERENCE, Reason.OWNER_MISMATCH, Reason.LISTING_INCOMPLETE)


def _is_external_change(blocked: Blocked) -> bool:
    """Return True if only a change outside Freehold blocks a resource, such as a role that a team has replaced."""
    awaits_confirmation = blocked.reason == Reason.CONFIRMATION_REQUIRED and blocked.condition == DRIFT_DETECTED
    return awaits_confirmation or blocked.reason == Reason.CHANGED_EXTERNALLY


def _format_event(event: Event) -> str:
    """Mark the message of an Event as a prediction, because it may be in the past tense."""
    if event.reason in (Reason.LISTING_INCOMPLETE, Reason.ADOPTED):
        return event.message
    return f"after the apply: {event.message}"


def find_code_owner(effect: Effect) -> str | None:
    """Return the role with whose rights new or changed code runs, or None if there is none or the spec names it.

    A task without `useRole` belongs to Freehold's own role, so it can read and drop all that Freehold has created.
    A policy is exempt, because that role is its intended owner.
    """
    if not isinstance(effect, Created | Altered) or effect.kind.object_type.endswith(" POLICY"):
        return None
    spec = effect.spec
    has_callers_rights = getattr(spec, "execute_as", None) in ("CALLER", "RESTRICTED CALLER")
    if spec.use_role or has_callers_rights or not code_field(effect.kind, spec):
        return None
    if isinstance(effect, Created):
        return effect.role
    is_code_changed = any(isinstance(diff.desired, CanonicalSql) or diff.name == "executeAs" for diff in effect.diffs)
    return str(effect.observed.row.get("owner") or effect.inputs.role) if is_code_changed else None


@dataclass(frozen=True, slots=True)
class Reconciled:
    """A resource at the end of a dry run.

    Attributes:
        stored: The resource before the apply, or None if it is new.
        resource: The resource before its first reconcile.
        outcome: The result of its last reconcile.
        transferred: The names of the objects and grants whose claims it has transferred, by new holder.
        pause: The causes of its pause, or None.
    """

    stored: Object | None
    resource: Object
    outcome: Outcome
    recorded: Recorded
    events: Sequence[Event]
    transferred: Mapping[Key, Sequence[str]]
    pause: Pause | None

    def to_entry(self, first_notes: Iterable[str]) -> PlanEntry:
        """Return the entry. It has each note once, and none that its reason contains."""
        differences = tuple(self._differences())
        reason = self._reason()
        writer = self.outcome.writer
        notes = dict.fromkeys((*first_notes, *self._effect_notes(), *self._status_notes()))
        return PlanEntry(
            resource=self.resource.key,
            object=self._describe_object(),
            action=self._action(differences),
            differences=differences,
            statements=tuple(statement.for_review for statement in self.recorded.statements),
            reason=reason,
            notes=tuple(note for note in notes if note not in reason),
            is_retained=self._is_retained(),
            adopts_grants=any(event.reason == Reason.ADOPTED and event.message == reason for event in self.events),
            effects=tuple(self.recorded.effects),
            paused_by=tuple(self._paused_by()),
            lockouts=tuple(writer.lockouts) if writer else (),
            external_change=self._external_change(),
            unknown_properties=tuple(writer.unknown_properties) if writer and not self.resource.deleting else (),
        )

    def _external_change(self) -> str:
        """Return the message of a change that may protect less. A dry run does not observe it after an update.

        If the controller has kept the change so far, the message also names what is corrected now, as after an upgrade.
        """
        blocked = self.outcome.blocked
        updates = [effect.update for effect in self.recorded.effects if isinstance(effect, Altered)]
        if blocked and _is_external_change(blocked):
            kept = blocked.message if blocked.reason == Reason.CHANGED_EXTERNALLY else self.outcome.problem
        else:
            kept = describe_external_changes(left for update in updates for left in update.left)
        reasons = {condition.reason for condition in get_conditions(self.stored)} if self.stored else set()
        corrected = "; ".join(str(drift) for update in updates for drift in update.drift)
        if not corrected or reasons.isdisjoint((Reason.CHANGED_EXTERNALLY, Reason.REPLACED)):
            return kept
        return f"It was changed outside Freehold, and will be corrected: {corrected}. {kept}".rstrip()

    def _paused_by(self) -> Iterator[Key]:
        if self.pause and self.pause.is_own:
            yield self.resource.key
        if self.pause and self.pause.provider:
            yield self.pause.provider

    def _has_own_effect(self, *types: type[Effect]) -> bool:
        """Return True if the resource has an effect of one of these types on an object of its own kind."""
        kind = KINDS[self.resource.kind]
        effects = self.recorded.effects
        return any(isinstance(effect, types) and getattr(effect, "kind", None) is kind for effect in effects)

    def _has_event(self, reason: Reason) -> bool:
        return any(event.reason == reason for event in self.events)

    def _is_retained(self) -> bool:
        """Return True if the resource is deleted and its object stays unmanaged, as with `deletionPolicy: Orphan`."""
        if self.recorded.statements or self.transferred or self.outcome.blocked:
            return False
        return self.resource.deleting and self._has_event(Reason.RELEASED)

    def _describe_object(self) -> str:
        """Return the type and name of the object, such as `database SHOP`, or "" if the name is not known."""
        renamed = {effect.target for effect in self.recorded.effects if isinstance(effect, Renamed)}
        if len(renamed) == 1:
            return str(renamed.pop())
        writer = self.outcome.writer
        name = writer.name if writer else None
        name = name or self.resource.status.get("fullyQualifiedName")
        if not name:
            return ""
        return f"{KINDS[self.resource.kind].object_type.lower()} {name}"

    def _action(self, differences: Sequence[FieldDiff | ObjectFieldDiff]) -> PlanAction:
        """Return the action. A blocked resource is denied, unless it waits on purpose, as a paused one does.

        A change outside Freehold denies nothing either. An incident must not stop all pull requests.
        """
        blocked = self.outcome.blocked
        is_paused_deletion = self.pause is not None and self.resource.deleting
        if blocked and not (blocked.reason in _POSTPONING or _is_external_change(blocked) or is_paused_deletion):
            return PlanAction.DENY
        if self.recorded.statements:
            return self._action_with_statements()
        if self._has_event(Reason.ADOPTED):
            return PlanAction.ADOPT
        if self.stored and any(isinstance(difference, ObjectFieldDiff) for difference in differences):
            # Only `spec.access` differs.
            return PlanAction.ALTER
        return PlanAction.NONE

    def _action_with_statements(self) -> PlanAction:
        """Return the action that sums up the statements of the resource."""
        kind = KINDS[self.resource.kind]
        if self.resource.deleting:
            # A user may be disabled instead of dropped.
            return PlanAction.ALTER if self._has_own_effect(Disabled) else PlanAction.DROP
        # Such a drop has the differences that ALTER cannot correct.
        if any(isinstance(effect, Dropped) and effect.diffs for effect in self.recorded.effects):
            return PlanAction.RECREATE
        if self._has_own_effect(Renamed):
            return PlanAction.RENAME
        if self._has_own_effect(Created):
            if self._has_own_effect(Dropped) and not kind.has_bindings:
                return PlanAction.RECREATE
            return PlanAction.CREATE
        # A new grant resource sends GRANT, and no CREATE.
        is_new = self.stored is None and not self._has_event(Reason.ADOPTED)
        if kind.has_bindings and is_new and not self._has_own_effect(Altered):
            return PlanAction.CREATE
        return PlanAction.ALTER

    def _differences(self) -> Iterator[FieldDiff | ObjectFieldDiff]:
        """Yield the fields that the statements change, the drift that stays, and a change of `spec.access`."""
        for effect in self.recorded.effects:
            if isinstance(effect, Altered | Dropped):
                yield from effect.diffs
        yield from self._uncorrected_drift()
        access_before = self.stored.spec.get("access") if self.stored else None
        access_after = self.resource.spec.get("access")
        if access_before != access_after and not self.outcome.blocked:
            # It needs no statement, but decides who else may use the object.
            yield ObjectFieldDiff("spec.access", access_before, access_after)

    def _uncorrected_drift(self) -> list[FieldDiff]:
        """Return the differences from the spec that a successful reconcile has only reported in the status."""
        if self.outcome.writer is None or self.outcome.blocked or self._has_own_effect(Altered, Created):
            return []
        return [diff for diffs in self.outcome.writer.drift.values() for diff in diffs]

    def _reason(self) -> str:
        """Return the problem that blocks the resource, or else the outcomes that its statements do not show."""
        if problem := self.outcome.problem:
            return f"the deletion is blocked: {problem}" if self.resource.deleting else problem
        if self._uncorrected_drift():
            return "drift is reported but not corrected"
        fate = "is replaced by" if self._has_own_effect(Dropped) else "is kept, and moves to"
        messages = [f"{format_names(names)} {fate} {holder}" for holder, names in self.transferred.items()]
        # The Event of a transfer would repeat those messages.
        shown_reasons = (Reason.RELEASED,) if self.transferred else _OUTCOME_EVENTS
        messages += (_format_event(event) for event in self.events if event.reason in shown_reasons)
        if KINDS[self.resource.kind].is_grant_rule:
            # No statement shows the adopted grants, but a later removal revokes them.
            messages += (_format_event(event) for event in self.events if event.reason == Reason.ADOPTED)
        elif self.recorded.statements and self._has_event(Reason.ADOPTED):
            messages.insert(0, TAKES_OVER)
        return "; ".join(dict.fromkeys(messages))

    def _effect_notes(self) -> Iterator[str]:
        """Yield the side effects of a rename, a recreation or an update, and the differences that an update leaves."""
        kind = KINDS[self.resource.kind]
        if self._has_own_effect(Renamed):
            yield SQL_BODIES_WARNING
        if self._has_own_effect(Dropped) and self._has_own_effect(Created) and kind.recreation_cost:
            yield f"when it is recreated, {kind.recreation_cost}"
        for effect in self.recorded.effects:
            if role := find_code_owner(effect):
                yield f"its code runs as role {role}, with all its access; set spec.useRole to a role that has less"
            if names := may_reset_unnoticed(effect):
                yield f"Snowflake does not show {', '.join(names)}; a value that is not in the spec may be reset"
            if isinstance(effect, Altered):
                yield from (f"when {diff.name} is changed, {diff.cost}" for diff in effect.diffs if diff.cost)
                yield from (f"not corrected: {left.message_with_remedy}" for left in effect.update.left)

    def _status_notes(self) -> Iterator[str]:
        """Yield the warnings that a user would find in the Events and the status of the resource after the apply."""
        yield from self.recorded.notes
        yield from (_format_event(event) for event in self.events if event.reason in _NOTE_EVENTS)
        writer = self.outcome.writer
        if not writer or self.resource.deleting:
            return
        yield from (notice.message for notice in writer.stored.notices or ())
        shown = {UNDECLARED_GRANTS}
        if not (self.recorded.statements or self.outcome.blocked):
            # The object has stopped, and applying the manifest does not start it.
            shown.add(STALLED)
        yield from (condition.message for condition in get_conditions(writer.resource) if condition.type in shown)
