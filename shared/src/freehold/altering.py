"""Pure builders for the SQL statements that create, update and drop objects of every kind.

CREATE OR ALTER resets every property that it omits, including unmanaged ones ("CREATE OR ALTER <object>" in the
Snowflake documentation). It is therefore used only if it covers everything that is set on the object.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from enum import IntEnum
from itertools import groupby

from freehold import sql
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kinds.property import Change, Target
from freehold.kinds.steps import FieldDiff, Step
from freehold.observation import Observation
from freehold.sql import Sql


def build_alter(
    kind: Kind, target: Target, spec: SnowflakeSpec, observation: Observation, diffs: tuple[FieldDiff, ...]
) -> tuple[Step, ...]:
    """Build the steps that correct the diffs: one SET, one UNSET, then the separate statements.

    Diffs that require CREATE OR ALTER are ignored.
    """
    diffs = tuple(diff for diff in diffs if diff.change is not Change.CREATE_OR_ALTER)
    if kind.filling and kind.filling.refill and target.binding:
        return (Step(kind.filling.refill(target.binding, spec)),) if diffs else ()
    assignments: list[Sql] = []
    resets: list[Sql] = []
    separate: list[tuple[_StatementOrder, Step]] = []
    for _, group in groupby(_with_companions(kind, spec, diffs), key=lambda diff: diff.field.name):
        field_diffs = tuple(group)
        diff, prop = field_diffs[0], field_diffs[0].field.property
        rank = (
            _StatementOrder.DISCRIMINATOR
            if diff.name == kind.discriminator
            else _StatementOrder.RESET
            if diff.reset
            else _StatementOrder.SET
        )
        if prop.diff is not None:
            separate.extend((rank, Step(statement)) for statement in _build_item_statements(target, field_diffs))
        elif prop.alter is not None:
            statements = prop.alter(target, diff.field.value(spec), diff.observed)
            separate.extend((rank, Step(statement)) for statement in statements)
        elif diff.reset and prop.reset.value_for(spec) is None:
            keyword = sql.keywords(prop.sql)
            if prop.separate_statement:
                separate.append((rank, Step(target.alter(_unset_clause([keyword])), prop.reset.ignored_error)))
            else:
                resets.append(keyword)
        else:
            assignment = prop.assignment(prop.reset.value_for(spec) if diff.reset else diff.desired)
            if prop.separate_statement:
                ignored_error = prop.reset.ignored_error if diff.reset else prop.ignored_error
                separate.append((rank, Step(target.alter(_set_clause(kind, [assignment])), ignored_error)))
            else:
                assignments.append(assignment)
    ranked = [(_StatementOrder.SET, Step(target.alter(_set_clause(kind, assignments))))] if assignments else []
    ranked += [(_StatementOrder.RESET, Step(target.alter(_unset_clause(resets))))] if resets else []
    ranked += separate
    if any(diff.name == kind.discriminator for diff in diffs):
        ranked.sort(key=lambda pair: pair[0])
    # Several fields may produce the same statement.
    steps = tuple(dict.fromkeys(step for _, step in ranked))
    return kind.around_alter(target, observation, diffs, steps) if kind.around_alter and steps else steps


class _StatementOrder(IntEnum):
    """Statement order for an update that changes which fields the object may have."""

    RESET = 0
    DISCRIMINATOR = 1
    SET = 2


def _with_companions(kind: Kind, spec: SnowflakeSpec, diffs: tuple[FieldDiff, ...]) -> Iterable[FieldDiff]:
    """Yield the diffs in declaration order, adding the fields that must be set together with them."""
    by_field: dict[str, list[FieldDiff]] = {}
    for diff in diffs:
        by_field.setdefault(diff.field.attribute, []).append(diff)
    needed = {name for diff in diffs for name in kind.companions.get(diff.field.name, ())}
    for field in kind.fields:
        if field.attribute in by_field:
            yield from by_field[field.attribute]
        elif field.name in needed and (value := field.value(spec)) is not None:
            desired = field.property.codec.canonical(value)
            yield FieldDiff(field, desired, desired, Change.ALTER)


def _build_item_statements(target: Target, diffs: Iterable[FieldDiff]) -> Iterator[Sql]:
    """Yield the statements for one list field: one per verb, plus one per action that must be separate."""
    clauses: dict[tuple[str, int], list[Sql]] = {}
    for index, action in enumerate(action for diff in diffs for action in diff.actions):
        if action.statement:
            yield action.statement(target)
            continue
        clauses.setdefault((action.verb, index if action.separate_statement else -1), []).append(action.clause)
    for (verb, _), verb_clauses in clauses.items():
        yield target.alter(sql.sql("{verb} {all}", verb=sql.keywords(verb), all=sql.join(verb_clauses, ", ")))


def _set_clause(kind: Kind, assignments: list[Sql]) -> Sql:
    return sql.sql("SET {all}", all=sql.join(assignments, kind.separator))


def _unset_clause(keys: list[Sql]) -> Sql:
    return sql.sql("UNSET {all}", all=sql.join(keys, ", "))
