from __future__ import annotations

from collections.abc import Iterable, Sequence, Sized
from dataclasses import replace

from freehold import altering, planning
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kinds.property import Change, Property, Target
from freehold.kinds.steps import Difference, Step
from freehold.observation import Observation, Unknown
from freehold.sql import Sql

_SAID = frozenset({Change.ALTER, Change.REDEFINE})


def redefines(found: Sequence[Difference]) -> bool:
    """Return True if a diff can be corrected only by CREATE OR ALTER."""
    return any(each.change is Change.REDEFINE for each in found)


def still_tracked(found: Sequence[Difference], tracked: Iterable[str]) -> frozenset[str]:
    """Return the tracked names that must survive an update by CREATE OR ALTER.

    That statement leaves policies and similar fields to follow-up statements, which remove only tracked values.
    """
    fields = (each.field for each in found if redefines(found))
    left = {each.name for each in fields if each.facts.redefinition or not each.facts.stands_in_create(or_alter=True)}
    return frozenset(name for name in tracked if name.partition("[")[0].partition(".")[0] in left)


def settled(
    kind: Kind,
    target: Target,
    spec: SnowflakeSpec,
    observation: Observation,
    found: tuple[Difference, ...],
    *,
    lacking: bool,
) -> tuple[Difference, ...]:
    """Return the diffs, escalated to RECREATE if they need CREATE OR ALTER and it cannot be used.

    Args:
        observation: A deep observation.
        diffs: All diffs of the object.
        unsupported: The account does not support CREATE OR ALTER for this kind.
    """
    if not redefines(found) or (not lacking and statement(kind, target, spec, observation, found) is not None):
        return found
    missing = () if lacking else _unsaid(kind, spec, observation, found)
    remedy = f"it could be redefined in place if the manifest said {', '.join(missing)}, too" if missing else ""
    return tuple(
        replace(each, change=Change.RECREATE, remedy=remedy) if each.change is Change.REDEFINE else each
        for each in found
    )


def statement(
    kind: Kind, target: Target, spec: SnowflakeSpec, observation: Observation, found: tuple[Difference, ...]
) -> Sql | None:
    """Build one statement that corrects the diffs. Return None if it cannot or might reset unmanaged values.

    Args:
        observation: A deep observation.
        diffs: All diffs of the object. If one requires CREATE OR ALTER, fields with separate statements are updated
            afterwards.
    """
    if not kind.create_or_alter or observation.parameters is None or any(each.change not in _SAID for each in found):
        return None
    if not redefines(found):
        if any(_has_statements_of_its_own(each.field.facts) for each in found):
            return None
        # Use ALTER if any step needs extra handling, such as waiting or resuming.
        if any(step != Step(step.statement) for step in altering.alter(kind, target, spec, observation, found)):
            return None
    if _unsaid(kind, spec, observation, found):
        return None
    return planning.create(kind, target, spec, or_alter=True)


def _unsaid(
    kind: Kind, spec: SnowflakeSpec, observation: Observation, found: tuple[Difference, ...]
) -> tuple[str, ...]:
    """Return the fields and parameters that CREATE OR ALTER would reset, being unmanaged or not allowed in it."""
    reset, said, unsaid = {each.name for each in found if each.reset}, set[str](), list[str]()
    for each in kind.fields:
        facts, given = each.facts, each.value(spec) is not None
        if each.name in reset or (given and facts.stands_in_create(or_alter=True)):
            said.add(facts.sql)
        elif _loses(facts, observation) if not given else facts.managed and facts.sql:
            unsaid.append(each.name)
    pinned = {key for key, each in (observation.parameters or {}).items() if each.level == kind.object_type}
    return (*unsaid, *sorted(pinned - said))


def _has_statements_of_its_own(facts: Property) -> bool:
    return facts.own_statement or facts.alter is not None or facts.differ is not None


def _loses(facts: Property, observation: Observation) -> bool:
    """Return True if omitting the field would reset a value on the object. Parameters and write-only fields are
    ignored.
    """
    told = facts.observe is not None and not facts.source.startswith("parameters.")
    if not facts.managed or not facts.stands_in_create(or_alter=True) or not told:
        return False
    observed = facts.read(observation)
    if observed is False and facts.clause is not None:
        return facts.clause(False) is not None
    if isinstance(observed, Unknown):
        # CREATE OR ALTER cannot reset a field that requires recreation.
        return facts.change is not Change.RECREATE
    if observed is None or (isinstance(observed, Sized) and not observed):
        return False
    meant = facts.meaning(None)
    return meant is None or not facts.codec.matches(meant, observed)
