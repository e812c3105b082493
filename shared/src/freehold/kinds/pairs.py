from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from typing import Generic, Protocol, TypeVar

from freehold import sql
from freehold.identifiers import qualified
from freehold.kinds import policies
from freehold.kinds.columns import MASKING, PROJECTION, ObservedColumn, policy_clause
from freehold.kinds.policies import AttachedPolicy
from freehold.kinds.property import FOREIGN_VALUE_REMEDY, AlterAction, Change, ItemDiff
from freehold.kinds.spec_fields import tracked_item_name
from freehold.observation import Unknown
from freehold.sql import Sql

ALTER = "ALTER"


class DeclaredColumn(Protocol):
    """A column declared in a table or view spec."""

    @property
    def name(self) -> str: ...

    @property
    def previous_name(self) -> str | None: ...

    @property
    def masking(self) -> AttachedPolicy | None: ...

    @property
    def projection(self) -> AttachedPolicy | None: ...


C_co = TypeVar("C_co", bound=DeclaredColumn, covariant=True)


@dataclass(frozen=True, slots=True)
class ColumnPair(Generic[C_co]):
    """A declared column and its observed counterpart.

    Attributes:
        tracked: Names of the fields, columns and column attributes that were ever applied.
        schema_evolution: True if loads can add columns and drop NOT NULL.
    """

    column: C_co
    observed: ObservedColumn
    tracked: Collection[str]
    schema_evolution: bool = False

    def was_applied(self, attribute: str) -> bool:
        """Return whether an attribute was ever applied, under the column's current or previous name."""
        names = (self.column.name, self.column.previous_name)
        return any(name is not None and tracked_item_name("columns", name, attribute) in self.tracked for name in names)

    def was_policy_applied(self, attribute: str, policy: AttachedPolicy) -> bool:
        """Return whether this resource attached the policy."""
        return self.was_applied(tracked_item_name(attribute, qualified(policy.parts)))

    def unalterable_diff(
        self, attribute: str, desired: object, observed: object, change: Change, remedy: str = ""
    ) -> ItemDiff:
        """Return a difference that ALTER cannot correct."""
        return ItemDiff(self.path(attribute), desired, observed, change, remedy=remedy)

    def alter_diff(
        self, attribute: str, desired: object, observed: object, clause: Sql, *, alone: bool = False
    ) -> ItemDiff:
        """Return a difference that an ALTER COLUMN clause corrects."""
        clause = sql.sql("COLUMN {name} {clause}", name=sql.identifier(self.column.name), clause=clause)
        return ItemDiff(
            self.path(attribute), desired, observed, actions=(AlterAction(ALTER, clause, separate_statement=alone),)
        )

    def path(self, attribute: str) -> str:
        return tracked_item_name("", self.column.name, attribute)


def column_policy_diff(pair: ColumnPair[DeclaredColumn]) -> Iterator[ItemDiff]:
    """Yield the differences in a column's masking and projection policies."""
    yield from _diff_policy(pair, "maskingPolicy", MASKING, pair.column.masking, pair.observed.masking)
    yield from _diff_policy(pair, "projectionPolicy", PROJECTION, pair.column.projection, pair.observed.projection)


def _diff_policy(
    pair: ColumnPair[DeclaredColumn],
    attribute: str,
    sql_type: str,
    desired: AttachedPolicy | None,
    observed: AttachedPolicy | Unknown | None,
) -> Iterator[ItemDiff]:
    """Compare one policy. FORCE replaces it without leaving the column unprotected. Foreign policies are not replaced."""
    if isinstance(observed, Unknown):
        return
    current = str(observed) if observed else None
    if desired is None:
        if observed and pair.was_policy_applied(attribute, observed):
            yield pair.alter_diff(attribute, None, current, sql.keywords(f"UNSET {sql_type}"), alone=True)
    elif (
        observed and not policies.is_same_policy(desired, observed) and not pair.was_policy_applied(attribute, observed)
    ):
        yield pair.unalterable_diff(attribute, str(desired), current, Change.REPORT_ONLY, FOREIGN_VALUE_REMEDY)
    elif not policies.is_same_policy(desired, observed):
        policy = policy_clause(sql_type, pair.column.name, desired)
        clause = sql.sql("SET {policy}{force}", policy=policy, force=sql.keywords(" FORCE" if observed else ""))
        yield pair.alter_diff(attribute, str(desired), current, clause, alone=True)
