"""Pure decision logic for resources that are not being deleted. `managed/objects/converge.py` carries it out.

- The proof of a binding is usually its value.
- A diff is *unsafe* if it needs a recreation or would lose data. It has a *cost* if its ALTER costs data or money.
- `lockouts.py` has the rules by which no decision undoes a lock-out.

After a crash during CREATE, the claim has a pending create attempt. `decide` then returns `Observe`, and `Create` again
if the object is missing. Otherwise `_decide_ownership` tests whether the attempt created the object.

`Recreate` is the only decision here that leads to a DROP. It requires a proof and a token, and `objects/drop.py` makes
the last checks. No token is offered for a recreation that would be refused: the caller looks up `recreation_blocker` if
`may_offer_recreation`. While any change is blocked or fails, only the update from `decide_restriction` is sent.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace

from freehold.api.annotations import CONFIRM, RECONCILE_NOW
from freehold.api.blocked import Blocked
from freehold.api.lockouts import Lockout
from freehold.api.messages import join_remedies
from freehold.api.reasons import Reason
from freehold.base.identity import Identity, Name
from freehold.claims.confirmation import Token, reset_hashes, unused_entries, with_entries_used, with_tokens_used
from freehold.claims.model import ClaimSpec, ClonePeriod, KnownValues
from freehold.claims.renames import format_previous_fields
from freehold.snowflake.model.capabilities import Broken, Harm, Pending, Unmanageable, format_harms
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.observation import NO_TIMESTAMP, UNKNOWN, Observation
from freehold.snowflake.model.property import Change, Target
from freehold.snowflake.model.risks import disabling_fields
from freehold.snowflake.model.spec import clone_source
from freehold.snowflake.model.steps import FieldDiff, Verdict
from freehold.snowflake.model.unknown_properties import find_not_shown, reset_by
from freehold.snowflake.planner import diff, hashes, lockouts, statements, validation
from freehold.snowflake.planner.decide_deletion import recreation_refusal
from freehold.snowflake.planner.overlap import with_overlap
from freehold.snowflake.planner.state import (
    MAX_UPDATE_ATTEMPTS,
    Absence,
    ClearIntent,
    Create,
    InSync,
    NameTaken,
    Observe,
    ObservedState,
    ReconcileInput,
    RecordOwnership,
    Recreate,
    ReportDrift,
    Update,
    blocked_in_flight,
    fields_set_on_deletion,
    format_diffs,
    format_not_visible,
    format_renamed,
    has_pending_create,
    is_owned_by_role,
    is_promotion,
    is_spec_change,
    matches_ownership,
    matches_pending_create,
    replacement_hint,
    replacement_remedy,
    visibility_remedy,
)
from freehold.snowflake.sql.privileges import ownership_remedy

_ADOPT_HINT = "set managementPolicies.adoptionPolicy to adopt"

_UNSAFE_CHANGES = frozenset({Change.RECREATE, Change.DESTRUCTIVE})


Decision = Observe | Create | RecordOwnership | Update | Recreate | ClearIntent | ReportDrift | InSync | Blocked


def decide(subject: ReconcileInput, observed: ObservedState | None) -> Decision:
    """Decide the next action for a resource. `observed` is None if Snowflake has not been queried yet."""
    if pause := subject.pause:
        return pause.block_reconcile()
    if subject.in_flight == "DROP":
        return blocked_in_flight(subject)
    if observed is None:
        return _decide_unobserved(subject)
    if subject.spec.management_policies.observe_only:
        return _decide_observe_only(subject, observed)
    if subject.renamed_to and not _adopts_replacement(subject, observed):
        return _block_renamed(subject, subject.renamed_to, observed)
    if isinstance(observed, NameTaken):
        return _block_name_taken(subject)
    if isinstance(observed, Absence):
        return _decide_missing(subject, observed) if subject.ownership else Create()
    if not observed.has_created_on:
        return _block_unreadable(subject, observed)
    if _is_owned(subject, observed):
        if _has_stale_intent(subject):
            # The object still exists and no statement is in flight.
            return ClearIntent()
        return _block_unreadable(subject, observed) if observed.unreadable else _decide_owned(subject, observed)
    return _decide_ownership(subject, observed)


def _adopts_replacement(subject: ReconcileInput, observed: ObservedState) -> bool:
    """Return True if an object now has the name of our renamed one, as after a swap, and may be adopted."""
    return subject.adopts and isinstance(observed, Observation)


def _has_stale_intent(subject: ReconcileInput) -> bool:
    """Return True if the claim of an existing object still announces its DROP, disabling or CREATE OR REPLACE.

    The intent is written before the statement, so a crash in between leaves it in the claim.
    """
    if subject.claim is None:
        return False
    replacing = has_pending_create(subject.claim) and not subject.in_flight and subject.kind.can_replace(subject.spec)
    return replacing or subject.claim.lifecycle.intent is not None


def _decide_unobserved(subject: ReconcileInput) -> Observe | Create:
    """Decide whether to observe first. The first CREATE need not, because it fails if the name is taken."""
    claim = subject.claim
    attempted = claim is not None and (claim.ownership is not None or claim.lifecycle.create_attempt is not None)
    may_exist = attempted or subject.spec.management_policies.observe_only or _may_adopt(subject)
    if subject.clones or clone_source(subject.spec):
        # A copy is likely to exist, and the source of an object that exists need not be read.
        return Observe()
    # A binding must be observed, because binding silently overwrites it.
    return Observe() if may_exist or subject.target.binding else Create()


def after_binding(subject: ReconcileInput, observed: ObservedState) -> ReconcileInput:
    """Return the input as it is once the resource has become the holder of a Released claim.

    The proof of ownership is discarded if the object was dropped or replaced since the release. The resource then
    starts like one without a claim, except for a pending create attempt. Any other input is returned unchanged.
    """
    claim = subject.claim
    if claim is None or claim.released is None:
        return subject
    is_replaced = (
        isinstance(observed, Observation)
        and observed.has_created_on
        and not matches_ownership(claim.ownership, subject.kind, observed)
    )
    if claim.ownership and (is_replaced or observed is Absence.PROVED):
        # The previous holder may have recreated the object without recording the result. Any recorded attempt also
        # makes the resource observe first, so that no CREATE is sent for an object that is known to exist.
        attempt = claim.lifecycle.create_attempt if is_replaced or has_pending_create(claim) else None
        fresh = ClaimSpec(identity=claim.identity, holder=claim.holder, access=claim.access)
        return replace(subject, claim=fresh.with_lifecycle(create_attempt=attempt))
    return replace(subject, claim=claim.model_copy(update={"released": None}))


def _decide_observe_only(subject: ReconcileInput, observed: ObservedState) -> InSync | Blocked:
    """Decide for an observe-only resource, which is never compared with its spec. Its object must only be visible."""
    if isinstance(observed, Observation):
        return InSync()
    return Blocked(
        Reason.OBSERVE_ONLY,
        f"{format_not_visible(subject)}, and the resource is observe-only",
        remedy=visibility_remedy(subject),
    )


def _decide_owned(subject: ReconcileInput, observed: Observation) -> Update | Recreate | ReportDrift | InSync | Blocked:
    """Compare an object that we own with the spec, and decide whether to alter it, recreate it or only report.

    A spec change that is unsafe or has a cost blocks the whole update until it is confirmed. Such drift is only
    reported, and does not block the other changes. Neither does a spec change that waits for a lock-out.
    """
    health = subject.kind.health.check(observed)
    if isinstance(health, Unmanageable):
        return Blocked(Reason.UNUSABLE, f"{subject} {health.message}")
    diffs = _compute_diffs(subject, observed)
    spec_changes = _spec_changes_among(subject, diffs)
    if blocked := _block_role_conflict(subject, observed, spec_changes, diffs):
        return blocked
    only_detects = subject.spec.management_policies.drift_policy == "detect-only"
    if blocked := _block_diffs(subject, observed, spec_changes if only_detects else diffs):
        return blocked

    health_error = health.message if isinstance(health, Broken) else None
    unsafe_spec_changes = _unsafe_diffs(spec_changes)
    to_confirm = unsafe_spec_changes or _unsafe_diffs(diffs)
    has_cause_to_recreate = bool(to_confirm or health_error)
    if has_cause_to_recreate:
        blocker = _recreation_refusal(subject, observed) or subject.recreation_blocker
        subject = replace(subject, recreation_blocker=blocker, not_shown=find_values_not_shown(subject, observed))
    is_confirmed = has_cause_to_recreate and subject.tokens.confirms(
        subject.claim, _recreation_hashes(subject, to_confirm)
    )
    if (is_confirmed or unsafe_spec_changes) and (blocked := lockouts.check_recreation(subject, observed, diffs)):
        return blocked
    if is_confirmed:
        return _decide_recreate(subject, _unsafe_diffs(diffs), health_error)

    if unsafe_spec_changes:
        return _block_unsafe_changes(subject, unsafe_spec_changes)
    if not health_error and (blocked := _block_unobservable_changes(subject, observed)):
        return blocked
    if blocked := _block_unconfirmed_costs(subject, spec_changes, diffs):
        return blocked
    return _decide_update(subject, observed, spec_changes, diffs) or _decide_without_update(subject, health, diffs)


def _decide_update(
    subject: ReconcileInput, observed: Observation, spec_changes: tuple[FieldDiff, ...], diffs: tuple[FieldDiff, ...]
) -> Update | Blocked | None:
    """Return the update that applies the spec changes and corrects drift, or None if there is nothing to send.

    If several updates in a row had no lasting effect, for example because another client reverts them, that is reported
    instead.
    """
    drift = _drift_to_correct(subject, spec_changes, diffs)
    sendable_changes = [change for change in spec_changes if change.change is not Change.REPORT_ONLY]
    to_apply = tuple(difference for difference in diffs if difference in drift or difference in sendable_changes)
    if not to_apply:
        return None
    if subject.update_attempts >= MAX_UPDATE_ATTEMPTS:
        return Blocked(
            Reason.NOT_CONVERGING,
            f"{subject} still differs after {subject.update_attempts} updates: {format_diffs(to_apply)}. Another "
            "client reverts the change, or Snowflake stores a different value.",
            remedy="Update the spec or stop the other client.",
            condition="Converging",
        )
    left = tuple(difference for difference in diffs if difference not in to_apply)
    # CREATE OR ALTER would also overwrite the drift that is only reported, and may reset unknown properties.
    may_redefine = not (left or subject.unknown_properties or find_values_not_shown(subject, observed))
    return Update(diffs=to_apply, drift=drift, left=left, may_redefine=may_redefine)


def find_values_not_shown(subject: ReconcileInput, observed: Observation) -> tuple[str, ...]:
    """Return the properties that the creator of an adopted object may have set, and that Snowflake never shows.

    CREATE OR ALTER or a recreation would lose them. Most objects have none, so they are named but need no token.
    """
    is_adopted = subject.ownership is not None and subject.ownership.origin == "adopted"
    return tuple(find_not_shown(subject.kind, subject.spec, observed, subject.tracked)) if is_adopted else ()


def _decide_without_update(
    subject: ReconcileInput, health: Broken | Pending | None, diffs: tuple[FieldDiff, ...]
) -> ReportDrift | InSync | Blocked:
    """Decide what to report when no ALTER is sent: a broken object, uncorrected drift, a pending object or nothing."""
    is_broken = isinstance(health, Broken) and bool(health.message)
    reported = diffs if is_broken else _with_exposures(subject, _with_recreation_remedy(subject, diffs))
    if blocked := lockouts.check_kept(subject, reported):
        return blocked
    if isinstance(health, Broken) and is_broken:
        message = f"{subject} is unusable: {health.message.removesuffix('.')}."
        return _request_recreation(subject, _unsafe_diffs(diffs), Reason.UNUSABLE, message)
    if diffs:
        return ReportDrift(reported)
    if isinstance(health, Pending):
        return Blocked.retrying(health.reason, f"{subject} {health.message}")
    return InSync()


def _with_exposures(subject: ReconcileInput, diffs: tuple[FieldDiff, ...]) -> tuple[FieldDiff, ...]:
    """Mark the drift that may protect less and cannot be corrected, such as a share that accepts any view again."""
    if subject.spec.management_policies.drift_policy == "detect-only":
        return diffs
    marked = []
    for difference in diffs:
        is_left = not (difference.verdict or is_spec_change(subject, difference))
        is_exposure = is_left and lockouts.is_exposure(subject.kind, difference)
        if is_exposure and not _is_correctable(subject, difference, diffs):
            marked.append(replace(difference, verdict=Verdict.UNCORRECTED))
        else:
            marked.append(difference)
    return tuple(marked)


def _block_diffs(subject: ReconcileInput, observed: Observation, diffs: tuple[FieldDiff, ...]) -> Blocked | None:
    """Block an update that the object cannot take, such as a size for an adaptive warehouse."""
    conflict = subject.kind.alter.conflict(observed, diffs)
    if conflict is None:
        return None
    cause, remedy = conflict
    return Blocked(Reason.IMMUTABLE_FIELD, f"{subject} {cause}", remedy=remedy)


def _block_role_conflict(
    subject: ReconcileInput, observed: Observation, spec_changes: tuple[FieldDiff, ...], diffs: tuple[FieldDiff, ...]
) -> Blocked | None:
    """Block all changes while the object is a secondary but declared as the primary, or the reverse.

    A failover in another account causes that. Only a confirmed promotion to primary may then proceed.
    """
    conflict = subject.kind.role_conflict(subject.spec, observed)
    if conflict is None:
        return None
    promotion = next((difference for difference in diffs if is_promotion(subject.kind, difference)), None)
    if promotion is None:
        return Blocked(Reason.UNUSABLE, f"{subject} {conflict}")
    if blocked := _block_unconfirmed_costs(subject, spec_changes, diffs):
        reason = blocked.reason if promotion.name in subject.changed else Reason.UNUSABLE
        return replace(blocked, reason=reason, message=f"{subject} {conflict} {blocked.message}")
    return None


def _block_unconfirmed_costs(
    subject: ReconcileInput, spec_changes: tuple[FieldDiff, ...], diffs: tuple[FieldDiff, ...]
) -> Blocked | None:
    """Ask for a token if applying the spec changes has a cost that is not confirmed yet. Otherwise return None."""
    sent = _diffs_applied_with(subject.kind, spec_changes, diffs)
    costs = [(difference.name, difference.cost) for difference in sent if difference.cost]
    if not costs:
        return None
    needed = _change_hashes(subject, (name for name, _ in costs))
    needed |= reset_hashes(name for difference in sent for name in difference.resets)
    if subject.tokens.confirms(subject.claim, needed):
        return None
    message = f"{subject}: {validation.format_costs(costs)}"
    return subject.tokens.request(subject.claim, needed, Reason.CONFIRMATION_REQUIRED, message, validation.COST_REQUEST)


def _diffs_applied_with(
    kind: Kind, changes: Iterable[FieldDiff], diffs: tuple[FieldDiff, ...]
) -> tuple[FieldDiff, ...]:
    """Return the changes, and the other diffs that their statements also correct, as CREATE OR ALTER does."""
    return tuple(applied for change in changes for applied in statements.applied_with(kind, change, diffs))


def _spec_changes_among(subject: ReconcileInput, diffs: tuple[FieldDiff, ...]) -> tuple[FieldDiff, ...]:
    """Return the diffs that result from an edit of the spec, except for those that wait for a lock-out."""
    changes = (difference for difference in diffs if is_spec_change(subject, difference))
    return tuple(change for change in changes if not lockouts.is_held(subject.kind, change, diffs))


def _drift_to_correct(
    subject: ReconcileInput, spec_changes: tuple[FieldDiff, ...], diffs: tuple[FieldDiff, ...]
) -> tuple[FieldDiff, ...]:
    """Return the drift that an ALTER corrects at no cost. Under `driftPolicy: detect-only`, that needs a token."""
    corrects = subject.spec.management_policies.drift_policy != "detect-only"
    wanted = (difference for difference in diffs if corrects or difference.verdict is Verdict.CONFIRMED)
    return tuple(
        difference
        for difference in wanted
        if difference not in spec_changes and _is_correctable(subject, difference, diffs)
    )


def _change_hashes(subject: ReconcileInput, names: Iterable[str]) -> frozenset[str]:
    """Return the hashes that a token needs to confirm the cost of altering the named fields to their new values."""
    return hashes.change_hashes(subject.kind, subject.written or subject.spec, names)


def _recreation_hashes(subject: ReconcileInput, unsafe: Iterable[FieldDiff]) -> frozenset[str]:
    """Return the hashes that a token needs to confirm a recreation that these diffs cause.

    They include the object's unknown properties, because the new object does not have them.
    """
    values = hashes.recreation_hashes(
        subject.kind, subject.written or subject.spec, (difference.name for difference in unsafe)
    )
    return values | reset_hashes(subject.unknown_properties)


def _unsafe_diffs(diffs: Iterable[FieldDiff]) -> tuple[FieldDiff, ...]:
    """Return the diffs that need a recreation or would lose data."""
    return tuple(difference for difference in diffs if difference.change in _UNSAFE_CHANGES)


def _is_owned_and_readable(subject: ReconcileInput, observed: Observation) -> bool:
    """Return True if the observation is of the owned object, and the role can read it."""
    if observed.unreadable or not observed.has_created_on:
        return False
    return _is_owned(subject, observed)


def _is_owned(subject: ReconcileInput, observed: Observation) -> bool:
    is_proved = matches_ownership(subject.ownership, subject.kind, observed)
    return is_proved or lockouts.is_own_account_parameter(subject, observed)


def outstanding_token(subject: ReconcileInput) -> Token | None:
    """Return the token in the annotation if it is valid and all its values are those of the spec, or None.

    A token that is set before the change of the spec is not outstanding yet.
    """
    token = subject.tokens.valid(subject.claim)
    if token is None:
        return None
    declared = _change_hashes(subject, (field.name for field in subject.kind.fields))
    declared |= hashes.all_recreation_hashes(subject.kind, subject.written or subject.spec)
    return token if token.value_hashes <= declared else None


def after_confirmed_changes(subject: ReconcileInput, observed: ObservedState | None) -> ClaimSpec | None:
    """Return the claim with the token and the one-time entries marked as used, once their changes are observed.

    A one-time entry, such as `droppedColumns[AGE]`, and a token both stay in the manifest, and must not act again. This
    depends only on the object, so a crash after the statement cannot leave them usable.
    """
    claim = subject.claim
    if claim is None or not isinstance(observed, Observation) or observed.details is None or observed.cached:
        return claim
    if _has_needless_restore_token(subject, observed):
        claim = with_tokens_used(claim, subject.tokens.now)
    token = outstanding_token(subject)
    entries = unused_entries(claim, subject.kind.alter.one_time_entries(subject.spec))
    if not (token or entries) or not _is_owned_and_readable(subject, observed):
        return claim
    diffs = _compute_diffs(subject, observed)
    unread = {field.name for field in diff.unobservable_fields(subject.kind, subject.spec, observed, subject.tracked)}
    differing = {difference.name for difference in diffs}
    done = [entry for entry in entries if entry not in differing and hashes.top_level_name(entry) not in unread]
    claim = with_entries_used(claim, done)
    if token and token.value_hashes.isdisjoint(_pending_hashes(subject, observed, diffs)):
        return with_tokens_used(claim, subject.tokens.now)
    return claim


def _has_needless_restore_token(subject: ReconcileInput, observed: Observation) -> bool:
    """Return True if the change that the token undoes is gone. The token must not undo the next such change."""
    if not lockouts.has_restore_token(subject) or not _is_owned_and_readable(subject, observed):
        return False
    return all(difference.verdict is not Verdict.CONFIRMED for difference in _compute_diffs(subject, observed))


def _pending_hashes(subject: ReconcileInput, observed: Observation, diffs: tuple[FieldDiff, ...]) -> set[str]:
    """Return the hashes of the changes that are not done yet, and that a token may confirm."""
    changes = [change for change in _spec_changes_among(subject, diffs) if change.change.is_sent]
    sent = _diffs_applied_with(subject.kind, changes, diffs)
    pending = set(_change_hashes(subject, (difference.name for difference in sent)))
    if unsafe := _unsafe_diffs(diffs):
        pending |= _recreation_hashes(subject, unsafe)
    if isinstance(subject.kind.health.check(observed), Broken):
        pending |= _recreation_hashes(subject, ())
    return pending


def decide_restriction(subject: ReconcileInput, observed: ObservedState | None) -> Update | None:
    """Return the update that only disables or suspends the object, or removes items that give access, or None.

    It is sent while the rest of the spec is blocked or fails, because it must not wait for either.
    """
    kind = subject.kind
    names = disabling_fields(kind, subject.spec)
    if not isinstance(observed, Observation) or not _may_alter(subject, observed):
        return None
    diffs = _compute_diffs(subject, observed)
    spec_changes = _spec_changes_among(subject, diffs)
    drift = _drift_to_correct(subject, spec_changes, diffs)
    disabling = tuple(
        difference
        for difference in (*spec_changes, *drift)
        if _is_altered_alone(kind, difference, diffs)
        and (difference.name in names or statements.only_removes_items(kind, subject.target, subject.spec, difference))
    )
    if not disabling:
        return None
    return Update(diffs=disabling, drift=tuple(difference for difference in disabling if difference in drift))


def _is_altered_alone(kind: Kind, difference: FieldDiff, diffs: tuple[FieldDiff, ...]) -> bool:
    """Return True if a plain ALTER corrects this diff without applying any of the others."""
    return difference.change is Change.ALTER and statements.applied_with(kind, difference, diffs) == (difference,)


def _may_alter(subject: ReconcileInput, observed: Observation) -> bool:
    """Return True unless the state of the object or its claim forbids every update."""
    if subject.claim is None or subject.claim.lifecycle.intent or not _is_owned_and_readable(subject, observed):
        return False
    if isinstance(subject.kind.health.check(observed), Unmanageable):
        return False
    return subject.update_attempts < MAX_UPDATE_ATTEMPTS and not subject.kind.role_conflict(subject.spec, observed)


def _is_correctable(subject: ReconcileInput, drift: FieldDiff, diffs: tuple[FieldDiff, ...]) -> bool:
    """Return True if the drift can be corrected at no cost, and without undoing a lock-out.

    A confirmation does not apply to drift. It was given for a change of the spec.
    """
    sent = statements.applied_with(subject.kind, drift, diffs)
    return drift.change.in_place and not any(difference.cost or difference.is_kept for difference in sent)


def find_harms(subject: ReconcileInput, observed: Observation) -> list[Harm]:
    """Return the ways in which the next statements or a recreation could harm objects that depend on this one.

    The caller looks up those dependents, and passes them to `decide` in `ReconcileInput.dependents`.
    """
    kind = subject.kind
    if not _is_owned_and_readable(subject, observed):
        return []
    diffs = _compute_diffs(subject, observed)
    is_broken = isinstance(kind.health.check(observed), Broken)
    may_recreate = is_broken or bool(_unsafe_diffs(diffs))
    if subject.spec.management_policies.drift_policy == "detect-only":
        diffs = _diffs_applied_with(kind, _spec_changes_among(subject, diffs), diffs)
    return [
        harm
        for harm in kind.harms
        if (may_recreate and harm.recreation) or any(harm.is_caused_by(difference) for difference in diffs)
    ]


def _with_harm(subject: ReconcileInput, difference: FieldDiff) -> FieldDiff:
    """Add to a diff the effect of its correction on dependent objects. That is a cost, so it needs a token."""
    if not subject.dependents:
        return difference
    harms = (harm for harm in subject.kind.harms if harm.is_caused_by(difference))
    return replace(difference, harm=format_harms(harms, subject.dependents))


def _with_resets(subject: ReconcileInput, difference: FieldDiff) -> FieldDiff:
    """Add to a diff the unknown properties that its correction could reset. That is a cost, so it needs a token.

    An unknown property is one that Snowflake shows, but that no field of the kind manages.
    """
    if resets := reset_by(difference, subject.unknown_properties):
        return _with_cost_remedy(subject, replace(difference, resets=resets))
    return difference


def _with_cost_remedy(subject: ReconcileInput, difference: FieldDiff) -> FieldDiff:
    """Add the cause and the remedy to drift that is not corrected because of its cost."""
    if not difference.cost or difference.remedy or is_spec_change(subject, difference):
        return difference
    remedy = f"if it is corrected, {difference.cost}; correct it in Snowflake, or declare the current value"
    return replace(difference, remedy=remedy)


def is_applied_but_unhealthy(subject: ReconcileInput, observed: Observation) -> bool:
    """Return True if a deep observation shows that our object matches the spec, but is pending or broken."""
    health = subject.kind.health
    if observed.details is None or observed.unreadable or observed.broken:
        return False
    ours = matches_ownership(subject.ownership, subject.kind, observed)
    return ours and isinstance(health.check(observed), Pending | Broken) and not _compute_diffs(subject, observed)


def is_applied_but_kept(subject: ReconcileInput, observed: Observation) -> bool:
    """Return True if no edit is left to send, other than those that wait for a change that is kept."""
    return not any(change.change is not Change.REPORT_ONLY for change in find_spec_changes(subject, observed))


def find_drift(subject: ReconcileInput, observed: ObservedState | None) -> tuple[FieldDiff, ...]:
    """Return the external changes to an object that we own."""
    if not isinstance(observed, Observation) or not _is_owned_and_readable(subject, observed):
        return ()
    diffs = _with_exposures(subject, _compute_diffs(subject, observed))
    return tuple(difference for difference in diffs if difference.is_kept or not is_spec_change(subject, difference))


def find_lockouts(subject: ReconcileInput, observed: ObservedState, drift: Iterable[FieldDiff]) -> list[Lockout]:
    """Return the lock-outs that are kept. `drift` is the result of `find_drift`."""
    if isinstance(observed, Absence):
        dropped = lockouts.find_drop_lockout(subject)
        return [dropped] if dropped else []
    return [*lockouts.lockouts_among(drift), *subject.credential_lockouts]


def find_waiting_fields(subject: ReconcileInput, observed: Observation) -> set[str]:
    """Return the fields whose edits wait for a lock-out."""
    return {edit.field.name for edit in lockouts.waiting_edits(subject, _compute_diffs(subject, observed))}


def find_known_values(subject: ReconcileInput, observed: ObservedState | None) -> KnownValues | None:
    """Return the values by which the claim tells a lock-out from an edit, once the object has been observed."""
    if subject.kind.lockout_fields and isinstance(observed, Observation) and _is_owned_and_readable(subject, observed):
        return lockouts.known_after_observation(subject, observed, _compute_diffs(subject, observed))
    return subject.claim.lifecycle.known_values if subject.claim else None


def _compute_diffs(subject: ReconcileInput, observed: Observation) -> tuple[FieldDiff, ...]:
    """Return the fields that differ, each with its cost and the operation that it needs in this account."""
    tracked = {*subject.tracked, *fields_set_on_deletion(subject)} - _never_applied(subject, observed)
    diffs = tuple(
        _with_cost_remedy(subject, _with_harm(subject, difference))
        for difference in _diff_fields(subject, observed, tracked)
        if _is_actionable(subject, difference)
    )
    diffs += tuple(_reapply_diffs(subject, observed, diffs))
    diffs = with_overlap(subject, observed, diffs)
    diffs = statements.with_recreate_fallback(
        subject.kind, subject.target, subject.spec, observed, diffs, unsupported=subject.create_or_alter_unsupported
    )
    diffs = tuple(_with_resets(subject, difference) for difference in diffs)
    return lockouts.with_lockouts(subject, observed, diffs)


def _diff_fields(subject: ReconcileInput, observed: Observation, tracked: set[str]) -> tuple[FieldDiff, ...]:
    """Compare the fields. A foreign value of a shared field that may be replaced counts as applied by this resource."""
    diffs = diff.diff_fields(subject.kind, subject.spec, observed, tracked, subject.unsent)
    replaceable = list(lockouts.replaceable_values(subject, diffs))
    if not replaceable:
        return diffs
    tracked = tracked | {tracked_name for _, tracked_name, _ in replaceable}
    verdicts = {name: verdict for name, _, verdict in replaceable}
    diffs = diff.diff_fields(subject.kind, subject.spec, observed, tracked, subject.unsent)
    return tuple(replace(difference, verdict=verdicts.get(difference.name)) for difference in diffs)


def _never_applied(subject: ReconcileInput, observed: Observation) -> set[str]:
    """Return the fields that were added to the spec and removed again, and that Snowflake has never accepted.

    Such a field still has the value from before the first attempt to set it, so it needs no reset.
    """
    removed = (
        field for field in subject.kind.fields if field.name in subject.tracked and field.value(subject.spec) is None
    )
    return {field.name for field in removed if hashes.unchanged_marker(field, observed) in subject.tracked}


def _is_actionable(subject: ReconcileInput, difference: FieldDiff) -> bool:
    """Return False for a diff that is ignored because the observation does not prove that the value is wrong."""
    if difference.message == diff.INHERITED:
        # Snowflake may print another level although the parameter was set, so it is sent only once.
        return not subject.update_attempts
    if difference.observed is UNKNOWN and difference.change in _UNSAFE_CHANGES and not difference.causes:
        # An unknown value alone never justifies a DROP, for example after an adoption.
        return difference.name in subject.edited and difference.name not in subject.kind.write_only
    return True


def _block_unobservable_changes(subject: ReconcileInput, observed: Observation) -> Blocked | None:
    """Block a spec change whose statements depend on a current value that cannot be observed."""
    if observed.details is None or observed.broken:
        return None
    names = [
        field.name
        for field in diff.unobservable_fields(subject.kind, subject.spec, observed, subject.tracked)
        if field.name in subject.edited and field.property.needs_current(applied=field.name in subject.tracked)
    ]
    if not names:
        return None
    return Blocked(
        Reason.NOT_VISIBLE,
        f"{subject}: the change of {', '.join(names)} is not applied, because Snowflake does not return the "
        "current value in a form that Freehold recognizes.",
        remedy="Revert the change, or check the role's privileges.",
    )


def _reapply_diffs(subject: ReconcileInput, observed: Observation, diffs: tuple[FieldDiff, ...]) -> Iterator[FieldDiff]:
    """Yield a diff for each field that must be sent again although it is not in `diffs`.

    Either its digest in SHOW has changed, as for the specification of a service. Or sending it repairs a broken object,
    as the query of a view does after the columns of its table have changed.
    """
    health = subject.kind.health.check(observed)
    for field in subject.kind.fields:
        known_digest = subject.digests.get(field.name)
        current_digest = observed.row.get(field.property.digest)
        if known_digest and current_digest and known_digest != current_digest:
            change = Change.ALTER
            message = "was changed outside Freehold"
            restored = f"{message} and was applied again"
        elif isinstance(health, Broken) and field.name == health.repaired_by:
            change = field.property.change
            message = f"must be applied again: {health.message}"
            restored = f"was applied again: {health.message}"
        else:
            continue
        if all(difference.name != field.name for difference in diffs):
            value = field.property.canonical(field.value(subject.spec))
            yield FieldDiff("", value, value, change, message=message, restored=restored, field=field)


def _recreation_refusal(subject: ReconcileInput, observed: Observation) -> str | None:
    """Return the reason against a recreation that needs no further read, such as `deletionPolicy: Orphan`, or None."""
    if refusal := recreation_refusal(subject):
        return refusal
    veto = subject.kind.drop_veto(subject.spec, observed)
    return f"{subject} {veto}" if veto else None


def may_offer_recreation(subject: ReconcileInput, observed: Observation) -> bool:
    """Return True if the object is broken or has a diff for which a token for its recreation would be offered.

    The caller must then look up `recreation_blocker`, so that no token is offered for a DROP that would be refused.
    """
    if not _is_owned_and_readable(subject, observed):
        return False
    needs_recreation = isinstance(subject.kind.health.check(observed), Broken) or any(
        difference.change is Change.RECREATE or (is_spec_change(subject, difference) and not difference.remedy)
        for difference in _unsafe_diffs(_compute_diffs(subject, observed))
    )
    return needs_recreation and not _recreation_refusal(subject, observed)


def find_spec_changes(subject: ReconcileInput, observed: Observation) -> tuple[FieldDiff, ...]:
    """Return the diffs that result from an edit of the spec, and not from drift."""
    return _spec_changes_among(subject, _compute_diffs(subject, observed))


def _decide_recreate(
    subject: ReconcileInput, unsafe: tuple[FieldDiff, ...], health_error: str | None
) -> Recreate | Blocked:
    """Decide a recreation that the user has confirmed. A blocker or a statement in flight still prevents it."""
    if subject.recreation_blocker:
        refusal = validation.format_blocked_recreation(subject.recreation_blocker)
        return Blocked(Reason.IMMUTABLE_FIELD, f"{subject}: {format_diffs(unsafe) or health_error}.", remedy=refusal)
    return blocked_in_flight(subject) if subject.in_flight else Recreate(unsafe, subject.not_shown)


def _block_unsafe_changes(subject: ReconcileInput, rejected: tuple[FieldDiff, ...]) -> Blocked:
    """Refuse spec changes that need a recreation or would lose data, and say how to proceed.

    A token for a recreation is offered, unless every change that would lose data has a remedy of its own.
    """
    if any(difference.change is Change.RECREATE for difference in rejected):
        message = f"{subject}: {format_diffs(rejected)}. This requires recreating the object."
        remedies = ["To keep it, revert the change."]
        if subject.create_or_alter_unsupported:
            remedies.append(
                f"The account rejects CREATE OR ALTER {subject.kind.object_type}, which changes it in place."
            )
        clauses = dict.fromkeys(difference.remedy for difference in rejected if difference.remedy)
        remedies += [f"{clause[0].upper()}{clause[1:]}." for clause in clauses]
        return _request_recreation(subject, rejected, Reason.IMMUTABLE_FIELD, message, remedies)
    details = ". ".join(difference.message_with_remedy for difference in rejected)
    message = f"{subject}: the change is blocked because it would lose data. {details}."
    if all(difference.remedy for difference in rejected):
        return Blocked(Reason.DESTRUCTIVE_CHANGE, message)
    remedies = ["To keep the object, revert the change."]
    return _request_recreation(subject, rejected, Reason.DESTRUCTIVE_CHANGE, message, remedies)


def _request_recreation(
    subject: ReconcileInput, unsafe: Iterable[FieldDiff], reason: Reason, message: str, alternatives: Iterable[str] = ()
) -> Blocked:
    """Block with `message`. The remedy has the `alternatives`, and then a token or the reason that there is none."""
    if subject.recreation_blocker:
        refusal = validation.format_blocked_recreation(subject.recreation_blocker)
        return Blocked(reason, message, remedy=" ".join((*alternatives, refusal)))
    request = validation.format_recreation_request(subject.kind, subject.dependents, _lost_properties(subject))
    remedy = " ".join((*alternatives, request))
    return subject.tokens.request(subject.claim, _recreation_hashes(subject, unsafe), reason, message, remedy)


def _lost_properties(subject: ReconcileInput) -> list[str]:
    return sorted({*subject.unknown_properties, *subject.not_shown})


def _with_recreation_remedy(subject: ReconcileInput, diffs: tuple[FieldDiff, ...]) -> tuple[FieldDiff, ...]:
    """Offer a token on the last of the drifted fields that only a recreation corrects, if there is one.

    After a loss of the status, even an edit of the spec counts as drift, and it must still be possible to confirm it.
    """
    immutable = [difference for difference in diffs if difference.change is Change.RECREATE and not difference.remedy]
    if not immutable:
        return diffs
    remedy = "only a recreation corrects this"
    token = ""
    if subject.recreation_blocker:
        remedy += f", which is blocked: {subject.recreation_blocker.removesuffix('.')}"
    else:
        token = str(subject.tokens.issue(subject.claim, _recreation_hashes(subject, _unsafe_diffs(diffs))))
        cost = validation.format_recreation_cost(subject.kind, subject.dependents, _lost_properties(subject))
        remedy += f", and then {cost}; to confirm that, set the annotation {CONFIRM}={token}"
    last = immutable[-1]
    with_remedy = replace(last, remedy=remedy, offered_token=token)
    return tuple(with_remedy if difference is last else difference for difference in diffs)


def _decide_ownership(subject: ReconcileInput, observed: Observation) -> RecordOwnership | Blocked:
    """Decide whether an existing object without a matching proof becomes ours.

    It does if our unanswered CREATE made it, if it came with our clone, or if it may be adopted. Otherwise it belongs
    to another user, and is left alone.
    """
    if matches_pending_create(subject, observed):
        return _decide_after_pending_create(subject, observed)
    clone_period = _find_clone_period(subject, observed)
    may_take_over = (
        clone_period
        or _may_adopt(subject, observed)
        or _is_bound_to_our_role(subject, observed)
        or (_may_be_our_binding(subject) and _has_declared_value(subject, observed))
    )
    if not may_take_over:
        return _block_unmanaged(subject, observed)
    if observed.unreadable:
        return _block_unreadable(subject, observed)
    denial = subject.kind.adoption.check(observed)
    if denial is not None:
        return Blocked(Reason.RESOURCE_ALREADY_EXISTS, f"{subject} cannot be adopted: {denial}")
    return RecordOwnership("created" if clone_period else "adopted", cloned=clone_period)


def _decide_after_pending_create(subject: ReconcileInput, observed: Observation) -> RecordOwnership | Blocked:
    """Accept an object that appeared during our unanswered CREATE as the result of it, if our role owns it."""
    if is_owned_by_role(subject, observed):
        return RecordOwnership("created")
    owner = f"role {observed.owner}" if observed.owner else "another role"
    remedy = ownership_remedy(subject.kind.securable, subject.target.name, subject.role)
    return Blocked(
        Reason.OWNED_BY_ANOTHER_ROLE,
        f"{subject} is owned by {owner}, not by {subject.role}. A future OWNERSHIP grant may have applied to it, "
        "or another user created it.",
        remedy=f"{remedy} Otherwise, use another name.",
    )


def _block_unmanaged(subject: ReconcileInput, observed: Observation) -> Blocked:
    """Report an object of another user, which either replaced ours or had the name first."""
    if subject.kind.owned_object(subject.target.binding):
        return _block_other_owner(subject, observed)
    if subject.ownership is not None:
        return Blocked(
            Reason.REPLACED,
            f"{subject} {_format_replaced(observed)}.",
            remedy=replacement_remedy(subject.kind),
        )
    owner = f", owned by role {observed.owner}" if observed.owner else ""
    return Blocked(
        Reason.RESOURCE_ALREADY_EXISTS,
        f"{subject} already exists{owner}, and is not managed by Freehold.",
        remedy=f"Use another name, or {_ADOPT_HINT}.",
    )


def _block_other_owner(subject: ReconcileInput, observed: Observation) -> Blocked:
    """Report an ownership grant that would take its object from another role."""
    was_owned = subject.ownership is not None
    policy = replacement_hint(subject.kind) if was_owned else _ADOPT_HINT
    cause = "was replaced or transferred outside Freehold, and " if was_owned else ""
    return Blocked(
        Reason.REPLACED if was_owned else Reason.RESOURCE_ALREADY_EXISTS,
        f"{subject} is not sent, because the object {cause}is owned by {observed.row['grantee_name']}.",
        remedy=f"Have that role transfer it to {subject.role}, or {policy}, which needs Adopt in allowedOperations of "
        "the ProviderConfig.",
    )


def _find_clone_period(subject: ReconcileInput, observed: Observation) -> ClonePeriod | None:
    """Return the period in which our CLONE of a container copied this object or attachment, or None if it did not.

    Cloning a database also creates its schemas and tables. A resource that declares such a copy need not adopt it.
    """
    if subject.ownership or not subject.clones:
        return None
    if subject.kind.value_fields:
        # An attachment has no creation time. Another value than the declared one may have been set later.
        return subject.clones[0] if _has_declared_value(subject, observed) else None
    return next((period for period in subject.clones if period.includes(observed.created_on)), None)


def _format_replaced(observed: Observation) -> str:
    """Return the predicate of the message for a replaced object, or for a binding, which has no creation time."""
    if observed.created_on == NO_TIMESTAMP:
        return "was set to another value outside Freehold. Freehold will not change or remove it"
    created_on = observed.created_on.isoformat()
    return f"was replaced by an unmanaged object at {created_on}. Freehold will not alter or drop it"


def _block_unreadable(subject: ReconcileInput, observed: Observation) -> Blocked:
    """Report an object that SHOW lists but whose details the role cannot read, as with only RESOLVE ALL."""
    owner = f", owned by role {observed.owner}" if observed.owner else ""
    remedy = "Grant the role ownership or a privilege on it."
    if subject.target.binding is None and subject.ownership is None:
        remedy = "Set spec.useRole to a role that can read it, such as its owner."
    elif subject.target.binding is None:
        remedy = ownership_remedy(subject.kind.securable, subject.target.name, subject.role)
    cause = observed.unreadable.removesuffix(remedy).rstrip().removesuffix(".")
    return Blocked.needs_grant(
        Reason.NOT_VISIBLE,
        f"{subject} exists{owner}, but role {subject.role} cannot read it: {cause}.",
        remedy=remedy,
    )


def block_conflict(kind: Kind, subject: object) -> Blocked | None:
    """Explain "already exists" for a kind that knows its cause, or return None. The same commit may free the value."""
    if kind.create.conflict is None:
        return None
    cause, remedy = kind.create.conflict
    return Blocked(Reason.RESOURCE_ALREADY_EXISTS, f"{subject}: {cause}", remedy=remedy, caused_by_others=True)


def _block_name_taken(subject: ReconcileInput) -> Blocked:
    """Explain a CREATE that failed with "already exists", although SHOW lists no such object.

    The role cannot see the object, an object of another type has the name, or another unique value is in use, such as
    the issuer of an integration.
    """
    kind = subject.kind
    if conflict := block_conflict(kind, subject):
        return conflict
    other_unique_fields = "".join(f" or its {field}" for field in kind.create.unique_fields)
    if other_unique_fields:
        return Blocked(
            Reason.RESOURCE_ALREADY_EXISTS,
            f"CREATE failed because the name of {subject}{other_unique_fields} is already in use, and role "
            f"{subject.role} cannot see the object.",
            remedy=f"Use other values, or free them and set the annotation {RECONCILE_NOW} to a new value.",
        )
    shares_names = kind.object_class != kind.object_type or kind.object_type == "TABLE"
    claim = subject.claim
    may_be_ours = claim and (claim.ownership or has_pending_create(claim))
    if _may_adopt(subject) or may_be_ours:
        cause = " An object of another type may have the name." if shares_names else ""
        return Blocked(
            Reason.NOT_VISIBLE,
            f"{format_not_visible(subject)}, but CREATE reports that it exists.{cause}",
            remedy=visibility_remedy(subject),
        )
    occupant = "an object of another type, or by one" if shares_names else "an object"
    return Blocked(
        Reason.RESOURCE_ALREADY_EXISTS,
        f"CREATE failed because the name of {subject} is in use by {occupant} that role {subject.role} cannot see.",
        remedy=f"Use another name, or ask the owner to free it and set the annotation {RECONCILE_NOW} to a new value.",
    )


def _block_renamed(subject: ReconcileInput, new: Target, observed: ObservedState) -> Blocked:
    """Report that our object was renamed, moved or swapped to `new` outside Freehold. `observed` is of the old name."""
    message = f"{format_renamed(subject, new)}. Freehold will not alter, recreate or drop it."
    remedy = _renamed_remedy(subject, new)
    if isinstance(observed, Observation):
        message += " Another object has its old name."
        remedy += f" To manage the other object instead, {replacement_hint(subject.kind)}."
    return Blocked(Reason.RENAMED_EXTERNALLY, message, remedy=remedy, condition="DriftDetected")


def _renamed_remedy(subject: ReconcileInput, new: Target) -> str:
    """Return the advice to undo an external rename, or to make the spec follow it where the kind allows that."""
    old = subject.target
    in_same_container = new.parts[:-1] == old.parts[:-1]
    if in_same_container:
        return f"Rename it back, or set spec.name to {new.parts[-1]!r} and spec.previousName to {old.parts[-1]!r}."
    if subject.kind.movable:
        fields = format_previous_fields(Identity("", "", Name(old.parts)), Identity("", "", Name(new.parts)))
        return f"Undo the rename or swap of it or its container, or change the spec to its new name and set {fields}."
    return "Undo the rename or swap of it or its container, or delete the resource to give the object up."


def _decide_missing(subject: ReconcileInput, observed: Absence) -> Create | Blocked:
    """Decide whether to create an object again that we owned and that SHOW no longer lists."""
    if subject.claim and subject.claim.lifecycle.dropping:
        # The object disappeared while we intended to drop it. Either a recreation was interrupted, or the resource was
        # deleted and created again.
        return Create()
    if not _stops_when_missing(subject):
        return Create()
    remedy = "To recreate it, set managementPolicies.missingPolicy to Recreate."
    lockout = lockouts.find_drop_lockout(subject)
    if lockout and lockout.token:
        remedy = f"To recreate it, annotate the resource with {CONFIRM}={lockout.token}."
    if observed is not Absence.PROVED:
        return Blocked(
            Reason.NOT_VISIBLE,
            f"{format_not_visible(subject)}, which may have been dropped",
            remedy=join_remedies(visibility_remedy(subject), remedy),
        )
    if subject.kind.show.history:
        remedy = f"To restore it, try UNDROP {subject.target.altered_type} {subject.target.name}. {remedy}"
    remedy = f"If that is intended, delete this resource. {remedy}"
    message = f"{subject} no longer exists in Snowflake."
    return Blocked(Reason.EXTERNAL_OBJECT_MISSING, message, remedy=remedy, condition="DriftDetected")


def _stops_when_missing(subject: ReconcileInput) -> bool:
    """Return True if a missing object is only reported.

    That is the default for a kind that holds data, because an empty replacement would hide the loss, and for one that
    may have been dropped to end access.
    """
    policies = subject.spec.management_policies
    if policies.missing_policy is None:
        is_lockout = lockouts.find_drop_lockout(subject) is not None
        hides_loss = subject.kind.holds_data and not lockouts.is_drop_confirmed(subject)
        return hides_loss or policies.drift_policy == "detect-only" or is_lockout
    return policies.missing_policy == "Stop"


def _is_bound_to_our_role(subject: ReconcileInput, observed: Observation) -> bool:
    """Return True if the resource grants the ownership of an object that our role owns now, and so may grant away."""
    policies = subject.spec.management_policies
    if subject.ownership and policies.drift_policy == "detect-only":
        # Ownership was transferred back to our role outside Freehold, which is drift.
        return False
    return subject.kind.is_already_ours(observed.row, subject.role)


def _may_be_our_binding(subject: ReconcileInput) -> bool:
    """Return True if a binding that no proof matches is ours, provided that it is set exactly as declared.

    That is our own attachment after the rename of a column that it names, or a protective one, such as a masking
    policy, that an earlier resource left on an object of this namespace.
    """
    if subject.ownership:
        # The value changes when a column is renamed.
        return subject.kind.value_names_columns
    # A protective binding leaves no claim when it is kept.
    return subject.on_own_object


def _has_declared_value(subject: ReconcileInput, observed: Observation) -> bool:
    """Return True if a binding is set in Snowflake exactly as the spec declares it."""
    observed_hash = hashes.observed_value_hash(subject.kind, observed)
    desired_hash = hashes.desired_value_hash(subject.kind, subject.spec)
    return observed_hash == desired_hash and not _compute_diffs(subject, observed)


def _may_adopt(subject: ReconcileInput, observed: Observation | None = None) -> bool:
    """Return True if an existing object may be adopted: it came with our container, or a policy allows it."""
    return _came_with_our_container(subject, observed) or subject.adopts


def _came_with_our_container(subject: ReconcileInput, observed: Observation | None) -> bool:
    """Return True for a built-in object, such as the schema PUBLIC, that our own CREATE of its container made.

    It is adopted only once. Without an observation, return True if that may be the case.
    """
    container = subject.container
    if container is None or subject.ownership is not None:
        return False
    if subject.claim and container.holder.namespace != subject.claim.holder.namespace:
        # In the database of another namespace, it may already have contents that the adopter could grant on.
        return False
    proof = container.ownership
    if proof is None or proof.origin != "created":
        return False
    # An object that is newer than the container's proof was created by another user, alone or with a new container.
    return observed is None or observed.created_on <= proof.time
