"""Pure decision logic for resources that are being deleted, including the drop limit and lockout protection."""

from __future__ import annotations

from collections.abc import Sequence

from freehold.claim_rules import HAND_OVER_ANNOTATION
from freehold.claims import ClaimSpec
from freehold.kinds.content import Content
from freehold.kinds.kind import Kind
from freehold.kinds.property import Target
from freehold.lifecycle.decision import (
    Absence,
    Drop,
    HandOver,
    Heir,
    Look,
    Record,
    Release,
    Stop,
    Subject,
    View,
    attempt_unknown,
    awaited,
    grant_that_shows_all,
    is_roles_own,
    listed,
    made_by_unknown_attempt,
    make_visible,
    speaks_of,
    unseen,
)
from freehold.lifecycle.reasons import Reason
from freehold.observation import Observation


def decide_deletion(subject: Subject, view: View | None) -> Look | Record | Drop | HandOver | Release | Stop:
    """Decide the next action for a resource that is being deleted.

    Ownership is determined by the claim alone, which may be None. References, the ProviderConfig and permissions may no
    longer exist. `observed` is None if Snowflake has not been queried yet.
    """
    claim, spec = subject.claim, subject.spec
    if claim is None or (claim.evidence is None and not attempt_unknown(claim)):
        return Release(False, f"{subject} was never Freehold's: nothing is dropped")
    if subject.under_way == "DROP":
        return awaited(subject)
    if subject.heir and not subject.abandoned:
        return _to_heir(subject, subject.heir)
    if kept := kept_on_purpose(subject):
        return Release(True, f"{subject} stays in Snowflake: {kept}")
    if subject.unclear:
        return Stop(Reason.DELETE_BLOCKED, f"{subject} may be meant to stay: {subject.unclear}. Correct or remove it")
    if spec.paused:
        return Stop(Reason.DELETE_BLOCKED, f"{subject} isn't dropped while spec.paused is true: set it to false")
    if subject.under_way == "CREATE OR ALTER":
        return awaited(subject)
    return Look() if view is None else _by_view(subject, claim, view)


def _by_view(subject: Subject, claim: ClaimSpec, view: View) -> Record | Drop | Release | Stop:
    """Decide about an object that should be dropped, given its observed state."""
    if isinstance(view, Observation) and not view.dated:
        view = Absence.UNPROVED
    if isinstance(view, Observation):
        filling = subject.kind.filling
        if filling and filling.takes_back(subject.spec) and filling.free(view.row, subject.role):
            return Release(False, f"{subject} is role {subject.role}'s already")
        if speaks_of(claim.evidence, subject.kind, view):
            why = subject.kind.spared and subject.kind.spared(view)
            return Stop(Reason.DELETE_BLOCKED, f"{subject} {why}", soon=True) if why else Drop()
        if made_by_unknown_attempt(subject, view) and is_roles_own(subject, view):
            return Record("created")
    if view is not Absence.UNPROVED and subject.under_way and attempt_unknown(claim):
        return awaited(subject)
    if isinstance(view, Observation):
        return Release(False, f"{subject} is another object of the same name by now: nothing is dropped")
    if view is Absence.PROVED:
        return Release(False, f"{subject} is gone already")
    return Stop(
        Reason.NOT_VISIBLE,
        f"{unseen(subject)}, so that it can't be told whether it still exists. {make_visible(subject)}",
        soon=True,
    )


def _to_heir(subject: Subject, heir: Heir) -> HandOver | Stop:
    if heir.ready:
        return HandOver(heir.holder)
    # The message does not say which cause applies, to avoid revealing resources in other namespaces.
    return Stop(
        Reason.DELETE_BLOCKED,
        f"{subject} is to be handed over to {heir.holder}, which isn't there, or doesn't stand for the same object: "
        f"apply it, or remove the annotation {HAND_OVER_ANNOTATION} to have the deletionPolicy decide",
        soon=True,
    )


def waits_for(subject: Subject, children: Sequence[str]) -> Stop | None:
    """Block the drop while `children`, the resources whose objects are inside this one, still exist."""
    if not children:
        return None
    return Stop(
        Reason.DELETE_BLOCKED,
        f"{subject} holds the objects of {listed(children)}: delete these first, then it is dropped",
    )


def in_the_way(kind: Kind, *, force: bool) -> tuple[Content, ...]:
    """Return the drop blockers to check before a DROP. `force` omits the forceable ones."""
    return tuple(each for each in kind.content if not (each.refused or (force and each.forced)))


def in_use(target: Target, content: Content, names: Sequence[str]) -> Stop:
    """Return the blocker for a DROP that Snowflake rejects because the named objects use the target."""
    return Stop(Reason.DELETE_BLOCKED, f"{target} is in use by {listed(names)}: {content.remedy}", soon=True)


def kept_by_others(subject: Subject, names: Sequence[str]) -> Stop:
    """Return the blocker for an object that cannot be dropped until others remove the named attachments."""
    return Stop(
        Reason.DELETE_BLOCKED,
        f"{subject} has {listed(names)} on it, which others have set: take it off, then it is dropped",
        soon=True,
    )


def hindrance(subject: Subject, found: Sequence[tuple[Content, Sequence[str]]], *, complete: bool) -> Stop | None:
    """Return the reason the object cannot be dropped, or None.

    Args:
        results: Each checked blocker with the names of the objects that it found.
        complete: The role can see every object, so the results are exhaustive.
    """
    go_ahead = f', or set the annotation freehold.dev/force-destroy: "true" to drop {subject} with all that is inside'
    for content, names in found:
        if names:
            return Stop(
                Reason.DELETE_BLOCKED,
                f"{subject} holds {listed(names)}: {content.remedy}{go_ahead if content.forced else ''}",
                soon=True,
            )
    if not complete and not all(content.told_to_all for content, _ in found):
        return Stop(
            Reason.DELETE_BLOCKED,
            f"role {subject.role} can't see whether {subject} is empty: run {grant_that_shows_all(subject)}{go_ahead}",
            soon=True,
        )
    return None


def not_taken_back(target: Target, role: str, view: Observation) -> Stop:
    """Return the blocker for a grant that still exists after our role revoked it."""
    return Stop(
        Reason.DELETE_BLOCKED,
        f"{target} is still there after its REVOKE{granted_by(view)}: role {role} takes back only what it has granted "
        "itself. Have its grantor, or a role with MANAGE GRANTS, revoke it",
    )


def taken_along(role: str, view: Observation, *, manages_grants: bool) -> str:
    """Return a message suffix if a REVOKE also removes grants made by other roles, as it does with MANAGE GRANTS."""
    grantors = view.row.get("granted_by")
    if not grantors or grantors == role or not manages_grants:
        return ""
    return f". With MANAGE GRANTS, role {role} takes back what every grantor has granted, who is {grantors}"


def granted_by(view: Observation) -> str:
    """Return a message suffix that lists the grantors, or an empty string."""
    grantors = view.row.get("granted_by")
    return f", granted by {grantors}" if grantors else ""


def kept_on_purpose(subject: Subject) -> str | None:
    """Return the reason the object must stay in Snowflake, or None."""
    claim, spec = subject.claim, subject.spec
    filling, slot = subject.kind.filling, subject.target.slot
    if filling and slot and filling.empty(slot, False) is None and not filling.takes_back(spec):
        return "it can only be given to somebody else"
    if subject.abandoned:
        return "an annotation of its resource, or of the ProviderConfig, abandons it"
    if spec.deletion_policy == "Orphan":
        return "deletionPolicy is Orphan"
    if spec.deletion_policy is None and subject.orphaned:
        return "deletionPolicy isn't set, and the ProviderConfig's deletion.default is Orphan"
    if spec.management_policies.observe_only:
        return "it is only observed"
    adopted = claim is not None and claim.evidence is not None and claim.evidence.how == "adopted"
    if adopted and subject.kind.holds_data and spec.deletion_policy is None:
        return "it was adopted and holds data, and deletionPolicy: Delete isn't written out"
    return None
