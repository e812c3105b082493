from __future__ import annotations

from collections.abc import Iterable, Sequence, Sized
from dataclasses import replace

from freehold import altering, planning
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kinds.property import Change, Property, Target
from freehold.kinds.steps import FieldDiff, Step
from freehold.observation import Observation, Unknown
from freehold.sql import Sql

_IN_PLACE_CHANGES = frozenset({Change.ALTER, Change.CREATE_OR_ALTER})


def requires_create_or_alter(diffs: Sequence[FieldDiff]) -> bool:
    """Return True if a diff can be corrected only by CREATE OR ALTER."""
    return any(each.change is Change.CREATE_OR_ALTER for each in diffs)


def tracked_after_create_or_alter(diffs: Sequence[FieldDiff], tracked: Iterable[str]) -> frozenset[str]:
    """Return the tracked names that must survive an update by CREATE OR ALTER.

    That statement leaves policies and similar fields to follow-up statements, which remove only tracked values.
    """
    fields = (each.field for each in diffs if requires_create_or_alter(diffs))
    deferred = {
        each.name
        for each in fields
        if each.property.create_or_alter_clause or not each.property.allowed_in_create(or_alter=True)
    }
    return frozenset(name for name in tracked if name.partition("[")[0].partition(".")[0] in deferred)


def with_recreate_fallback(
    kind: Kind,
    target: Target,
    spec: SnowflakeSpec,
    observation: Observation,
    diffs: tuple[FieldDiff, ...],
    *,
    unsupported: bool,
) -> tuple[FieldDiff, ...]:
    """Return the diffs, escalated to RECREATE if they need CREATE OR ALTER and it cannot be used.

    Args:
        observation: A deep observation.
        diffs: All diffs of the object.
        unsupported: The account does not support CREATE OR ALTER for this kind.
    """
    if not requires_create_or_alter(diffs) or (
        not unsupported and build_create_or_alter(kind, target, spec, observation, diffs) is not None
    ):
        return diffs
    missing = () if unsupported else _values_lost(kind, spec, observation, diffs)
    remedy = f"it could be redefined in place if the manifest said {', '.join(missing)}, too" if missing else ""
    return tuple(
        replace(each, change=Change.RECREATE, remedy=remedy) if each.change is Change.CREATE_OR_ALTER else each
        for each in diffs
    )


def build_create_or_alter(
    kind: Kind, target: Target, spec: SnowflakeSpec, observation: Observation, diffs: tuple[FieldDiff, ...]
) -> Sql | None:
    """Build one statement that corrects the diffs. Return None if it cannot or might reset unmanaged values.

    Args:
        observation: A deep observation.
        diffs: All diffs of the object. If one requires CREATE OR ALTER, fields with separate statements are updated
            afterwards.
    """
    if (
        not kind.create_or_alter
        or observation.parameters is None
        or any(each.change not in _IN_PLACE_CHANGES for each in diffs)
    ):
        return None
    if not requires_create_or_alter(diffs):
        if any(_uses_separate_statements(each.field.property) for each in diffs):
            return None
        # Use ALTER if any step needs extra handling, such as waiting or resuming.
        if any(step != Step(step.statement) for step in altering.build_alter(kind, target, spec, observation, diffs)):
            return None
    if _values_lost(kind, spec, observation, diffs):
        return None
    return planning.build_create(kind, target, spec, or_alter=True)


def _values_lost(
    kind: Kind, spec: SnowflakeSpec, observation: Observation, diffs: tuple[FieldDiff, ...]
) -> tuple[str, ...]:
    """Return the fields and parameters that CREATE OR ALTER would reset, being unmanaged or not allowed in it."""
    reset, covered, lost = {each.name for each in diffs if each.reset}, set[str](), list[str]()
    for each in kind.fields:
        prop, is_set = each.property, each.value(spec) is not None
        if each.name in reset or (is_set and prop.allowed_in_create(or_alter=True)):
            covered.add(prop.sql)
        elif _is_lost_if_omitted(prop, observation) if not is_set else prop.managed and prop.sql:
            lost.append(each.name)
    object_parameters = {key for key, each in (observation.parameters or {}).items() if each.level == kind.object_type}
    return (*lost, *sorted(object_parameters - covered))


def _uses_separate_statements(prop: Property) -> bool:
    return prop.separate_statement or prop.alter is not None or prop.diff is not None


def _is_lost_if_omitted(prop: Property, observation: Observation) -> bool:
    """Return True if omitting the field would reset a value on the object. Parameters and write-only fields are
    ignored.
    """
    observable = prop.observe is not None and not prop.source.startswith("parameters.")
    if not prop.managed or not prop.allowed_in_create(or_alter=True) or not observable:
        return False
    observed = prop.read(observation)
    if observed is False and prop.clause is not None:
        return prop.clause(False) is not None
    if isinstance(observed, Unknown):
        # CREATE OR ALTER cannot reset a field that requires recreation.
        return prop.change is not Change.RECREATE
    if observed is None or (isinstance(observed, Sized) and not observed):
        return False
    default = prop.effective_value(None)
    return default is None or not prop.codec.matches(default, observed)
