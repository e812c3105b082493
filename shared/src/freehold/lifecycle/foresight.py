"""Pure simulation of a reconcile, which applies claim updates in memory instead of writing them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from freehold import altering, create_or_alter, fingerprint, planning
from freehold.claims import Evidence
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kinds.property import Change, Target
from freehold.kinds.steps import Difference
from freehold.lifecycle.decision import (
    Absence,
    Create,
    InSync,
    Look,
    Record,
    Recreate,
    Stop,
    Subject,
    Tell,
    Update,
    Withdraw,
)
from freehold.lifecycle.upkeep import decide
from freehold.observation import Observation, Unknown
from freehold.sql import Sql

Foreseen = Create | Update | Recreate | Tell | InSync | Stop
"""A decision that needs no further observation or claim update."""


def foreseen(subject: Subject, view: Observation | Absence) -> tuple[Subject, Foreseen]:
    """Decide repeatedly, applying claim updates in memory. Return the updated input and the final decision."""
    decision, claim = decide(subject, view), subject.claim
    if isinstance(decision, Withdraw) and claim is not None:
        return foreseen(replace(subject, claim=claim.model_copy(update={"intent": None})), view)
    if isinstance(decision, Record) and claim is not None and isinstance(view, Observation):
        evidence = Evidence(how=decision.how, created_on=view.created_on, role=subject.role, time=view.created_on)
        ours = claim.model_copy(update={"evidence": evidence, "mark": None, "intent": None})
        # As in a real reconcile, no diff counts as drift right after adoption.
        everything = frozenset({*subject.tracked, *fingerprint.applied(subject.kind, subject.spec)})
        return foreseen(replace(subject, claim=ours, changed=everything, unsent=everything), view)
    if isinstance(decision, Look | Record | Withdraw):
        raise TypeError(f"{decision} of {subject}, which has been looked at and has a claim")
    return subject, decision


def planned(
    subject: Subject,
    decision: Foreseen,
    view: Observation | Absence,
    *,
    force: bool = False,
    dropped: Sequence[Sql] = (),
) -> Sequence[Sql]:
    """Return the statements that implement a decision.

    Args:
        force: Drop the object with all its contents.
        drop_statements: Statements that drop the object, if planning them needs queries. Defaults to a plain DROP.
    """
    kind, target, spec = subject.kind, subject.target, subject.spec
    match decision, view:
        case ((Create() | Recreate()), _):
            row = view.row if isinstance(view, Observation) else None
            first = (
                (dropped or [planning.drop(kind, target, row, force=force)]) if isinstance(decision, Recreate) else []
            )
            return [*first, *creation(kind, target, spec)]
        case Update() as update, Observation() as seen:
            if whole := as_a_whole(kind, target, spec, seen, update):
                return [whole]
            return [each.statement for each in altering.alter(kind, target, spec, seen, update.differences)]
    return []


def creation(kind: Kind, target: Target, spec: SnowflakeSpec) -> Sequence[Sql]:
    """Return CREATE and the statements that follow it, based only on the spec.

    Effects of other objects are not predicted, such as a parameter that already inherits the desired value, or the
    suspension of a root task while a task joins its graph.

    Raises:
        InvalidName: A field contains an invalid name.
    """
    steps = kind.after_create(target, spec) if kind.after_create else ()
    if target.slot is None:
        new = Observation({"name": target.parts[-1], **kind.newborn}, details=dict.fromkeys(kind.details, ()))
        found = tuple(each for each in _left_by_create(kind, spec, new) if each.change is Change.ALTER)
        steps += altering.alter(kind, target, spec, new, found)
    return [planning.create(kind, target, spec), *(each.statement for each in steps)]


def _left_by_create(kind: Kind, spec: SnowflakeSpec, new: Observation) -> Iterator[Difference]:
    for each in kind.fields:
        facts, value = each.facts, each.value(spec)
        if value is None or not facts.managed or facts.stands_in_create():
            continue
        desired, observed = facts.canonical(value), facts.read(new)
        if facts.differ is None:
            if isinstance(observed, Unknown) or not facts.codec.matches(desired, observed):
                yield Difference(each, desired, observed, facts.change)
        elif not isinstance(observed, Unknown):
            yield from (Difference.inside(each, deviation) for deviation in facts.differ(spec, observed, ()))


def as_a_whole(kind: Kind, target: Target, spec: SnowflakeSpec, seen: Observation, decided: Update) -> Sql | None:
    """Return the CREATE OR ALTER statement for an update if the user prefers it or a field requires it.

    Return None if it is not wanted or would change more than was decided, such as drift that is only reported.
    """
    wanted = spec.management_policies.create_or_alter and decided.whole
    if not (wanted or create_or_alter.redefines(decided.differences)):
        return None
    return create_or_alter.statement(kind, target, spec, seen, decided.differences)
