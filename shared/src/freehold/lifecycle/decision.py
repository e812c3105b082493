"""Inputs and outputs of the reconcile decision functions, and the annotations that affect them.

`decide` and `decide_deletion` are called again whenever new information is available: before any observation, after an
observation, and after a CREATE fails because the name is taken. A decision is therefore based only on observed facts.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from enum import Enum
from typing import Literal

from freehold import fingerprint, sql
from freehold.claims import ClaimSpec, Evidence, Holder
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kinds.property import Target
from freehold.kinds.steps import Difference
from freehold.lifecycle.reasons import Reason
from freehold.observation import UNKNOWN, Observation

PASSES = 3
"""Number of consecutive updates after which a field that still differs is reported instead of retried."""


class Absence(Enum):
    """SHOW returned no row for the object."""

    PROVED = "proved"
    """The role can see every object, SHOW ... HISTORY records the drop, or our own DROP just succeeded."""
    UNPROVED = "unproved"
    """The object is absent or invisible. Snowflake does not distinguish the two."""


@dataclass(frozen=True, slots=True)
class Hidden:
    """CREATE failed because the name is taken, but SHOW returns no row for it."""


View = Observation | Absence | Hidden


@dataclass(frozen=True, slots=True)
class Heir:
    """The resource that should receive the object when its current holder is deleted.

    Attributes:
        ready: The resource exists and declares the same object.
    """

    holder: Holder
    ready: bool


@dataclass(frozen=True, slots=True)
class Subject:
    """The state of a resource that is known before Snowflake is queried.

    Attributes:
        target: The object, as named by the claim.
        claim: None for a resource that claims nothing.
        role: The session role, which owns created objects.
        tracked: Names of the fields that have been applied.
        changed: Names of the fields that the user changed. Their diffs are not drift.
        unsent: Names of the fields whose value may not have been applied yet. Used if the value cannot be observed.
        force_new_hash: Value of the force-new annotation, or None.
        spec_hash: Hash of the spec as written, which `force_new_hash` must match.
        create_or_alter_unsupported: The account does not support CREATE OR ALTER for this kind.
        update_attempts: Number of consecutive updates that did not converge.
        abandoned: An annotation requests that the object be left in Snowflake.
        invalid_annotation: Error message for a malformed annotation that may be meant to retain the object.
        orphan_by_default: The ProviderConfig's default deletion policy is Orphan.
        in_flight: A statement that may still be running, because no response was received.
        transfer_target: The resource that receives the object when this one is deleted.
    """

    kind: Kind
    spec: SnowflakeSpec
    target: Target
    claim: ClaimSpec | None
    role: str
    tracked: Collection[str] = frozenset()
    changed: frozenset[str] = frozenset()
    unsent: frozenset[str] = frozenset()
    order: str | None = None
    spec_hash: str = ""
    lacking: bool = False
    passes: int = 0
    abandoned: bool = False
    unclear: str | None = None
    orphaned: bool = False
    under_way: Literal["CREATE", "DROP", "CREATE OR ALTER"] | None = None
    heir: Heir | None = None

    def __str__(self) -> str:
        return str(self.target)


@dataclass(frozen=True, slots=True)
class Look:
    """Observe the object, then decide again."""


@dataclass(frozen=True, slots=True)
class Create:
    """Send a plain CREATE. Snowflake decides which of two competing creators wins."""


@dataclass(frozen=True, slots=True)
class Record:
    """Record the proof of ownership in the claim, then decide again.

    Attributes:
        origin: Whether the object was created by an earlier attempt with an unknown outcome, or is adopted.
    """

    how: Literal["created", "adopted"]


@dataclass(frozen=True, slots=True)
class Update:
    """Alter the object.

    Attributes:
        diffs: The diffs to correct.
        drift: The subset of `diffs` caused by external changes.
        covers_all_diffs: There are no other diffs that must be left uncorrected.
    """

    differences: tuple[Difference, ...]
    drift: tuple[Difference, ...] = ()
    whole: bool = False


@dataclass(frozen=True, slots=True)
class Recreate:
    """Drop the object, unless that is blocked, and create it again. The user requested this with force-new.

    Attributes:
        diffs: The diffs that cannot be corrected in place.
    """

    differences: tuple[Difference, ...]


@dataclass(frozen=True, slots=True)
class Withdraw:
    """Clear the intent of a DROP that had no effect, then decide again."""


@dataclass(frozen=True, slots=True)
class Tell:
    """Report diffs that must not be corrected."""

    differences: tuple[Difference, ...]


@dataclass(frozen=True, slots=True)
class InSync:
    """The object matches the spec, or the resource is observe-only."""


@dataclass(frozen=True, slots=True)
class Drop:
    """Drop the object, unless `drop_blocker` prevents it."""


@dataclass(frozen=True, slots=True)
class HandOver:
    """Transfer the claim to another resource without sending a statement."""

    to: Holder


@dataclass(frozen=True, slots=True)
class Release:
    """Release the claim and then remove the finalizer, without sending a statement.

    Attributes:
        retained: The object is ours and stays in Snowflake.
        message: Explanation for the user.
    """

    left: bool
    why: str


@dataclass(frozen=True, slots=True)
class Stop:
    """Send nothing and report the reason.

    Attributes:
        reason: Condition reason.
        message: The problem and its remedy.
        keeps_ready: The cause is unrelated to the object, so its readiness is unchanged.
        retryable: The cause may resolve itself, regardless of `reason`.
        delay_first_retry: Back off before the first retry as well.
        suppress_event: The cause is already being handled, so no warning Event is needed.
        condition: Type of an additional condition to set to False.
        trace: IDs that differ on each attempt, for the Event and the log.
        plan: Redacted statements that were not sent because of ReadOnly mode.
    """

    reason: Reason
    message: str
    passing: bool = False
    soon: bool = False
    slowly: bool = False
    brief: bool = False
    condition: str | None = None
    trace: str = ""
    plan: tuple[str, ...] = ()


def awaited(subject: Subject) -> Stop:
    """Wait for an in-flight statement, which would affect whichever object has the name when it arrives."""
    return Stop(Reason.DELETING, f"a {subject.under_way} of {subject} may still be under way, which must be over first")


def is_users(subject: Subject, difference: Difference) -> bool:
    """Return True if the diff results from a spec change instead of drift.

    An item attribute that is not tracked separately counts as changed if its item changed.
    """
    name = difference.name
    item, bracket, _ = name.partition("]")
    if not subject.changed.isdisjoint((name, *difference.causes)):
        return True
    if name in subject.unsent and difference.observed is UNKNOWN:
        return True
    return name not in subject.tracked and item + bracket in subject.changed


def speaks_of(evidence: Evidence | None, kind: Kind, view: Observation) -> bool:
    """Return True if the proof of ownership matches the observed object instance or binding value."""
    if evidence is None or evidence.created_on != view.created_on:
        return False
    return evidence.holds is None or fingerprint.held(kind, view) in evidence.holds


def attempt_unknown(claim: ClaimSpec) -> bool:
    return claim.mark is not None and claim.mark.since is not None


def made_by_unknown_attempt(subject: Subject, view: Observation) -> bool:
    """Return True if our create attempt with an unknown outcome may have created the observed object.

    An object that could not be adopted, such as one of another kind, does not qualify.
    """
    mark, kind = subject.claim.mark if subject.claim else None, subject.kind
    if mark is None or mark.since is None:
        return False
    if held := fingerprint.held(kind, view):
        # The binding was unbound before the attempt, so a matching value is attributed to the attempt.
        return held in (mark.holds or ())
    late = mark.until is not None and view.created_on > mark.until
    return view.created_on >= mark.since and not late and kind.adoptable(view) is None


def is_roles_own(subject: Subject, view: Observation) -> bool:
    """Return True if the session role owns the object, or the target is a binding, which has no owner.

    An owner that Snowflake does not report counts as a mismatch.
    """
    return subject.target.slot is not None or view.owner == subject.role


def told(differences: Sequence[Difference]) -> str:
    """Format diffs for a message, each with its observed and desired value."""
    return "; ".join(str(each) for each in differences)


def unseen(subject: Subject) -> str:
    return f"role {subject.role} doesn't see {subject}"


def make_visible(subject: Subject) -> str:
    return f"Grant the role a privilege on it, or run {grant_that_shows_all(subject)}"


def grant_that_shows_all(subject: Subject) -> str:
    return f"GRANT RESOLVE ALL ON ACCOUNT TO ROLE {sql.identifier(subject.role)}"


def listed(names: Sequence[str], most: int = 5) -> str:
    more = f" and {len(names) - most} more" if len(names) > most else ""
    return ", ".join(names[:most]) + more
