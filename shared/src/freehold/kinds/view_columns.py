"""Columns and data metric functions of a view: spec models, definitions and comparison.

Source: "ALTER VIEW" and "DATA_METRIC_FUNCTION_REFERENCES" in the Snowflake SQL reference.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from functools import partial
from typing import Protocol

from freehold import sql
from freehold.datatypes import DataType
from freehold.kinds import policies
from freehold.kinds.columns import MASKING, PROJECTION, Live, policy_clause
from freehold.kinds.common import Name
from freehold.kinds.fields import attribute
from freehold.kinds.model import Model
from freehold.kinds.pairs import Pair, governed
from freehold.kinds.policies import MaskingPolicyUse, Policy, PolicyUse
from freehold.kinds.property import Action, Change, Deviation, Target
from freehold.kinds.values import Codec
from freehold.observation import Unknown
from freehold.sql import Sql

_ANY = DataType("VARIANT")
"""Placeholder type for view columns, whose real type depends on the query."""


class ViewColumn(Model):
    """A column of a view."""

    name: Name
    """The column's name as it is stored: case kept, never folded."""
    comment: str | None = attribute(max_length=1_000_000)
    """A note for people."""
    masking_policy: MaskingPolicyUse | None = policies.attribute_of_column()
    """The masking policy that hides its values."""
    projection_policy: PolicyUse | None = policies.attribute_of_column()
    """The projection policy that says who may select it."""

    @property
    def previous_name(self) -> None:
        """Always None, because view columns cannot be renamed."""

    @property
    def masking(self) -> Policy | None:
        """The masking policy, with its USING columns other than this column."""
        use = self.masking_policy
        return policies.named(use, (each for each in use.using or () if each != self.name)) if use else None

    @property
    def projection(self) -> Policy | None:
        return policies.named(self.projection_policy) if self.projection_policy else None


class ViewColumns(Codec):
    """Codec for view columns. If a spec has none, CREATE OR ALTER would only remove their comments."""

    def canonical(self, value: Sequence[ViewColumn]) -> tuple[Live, ...]:
        """Return the columns that creating a view from the spec would produce, with placeholder types."""
        return tuple(Live(each.name, _ANY, comment=each.comment or "", printed=False) for each in value)

    def read(self, raw: object) -> object:
        return raw

    def matches(self, desired: object, observed: Sequence[Live] | Unknown) -> bool:
        return not desired and not isinstance(observed, Unknown) and not any(each.comment for each in observed)


class Described(Protocol):
    """A spec with view columns."""

    @property
    def columns(self) -> list[ViewColumn] | None: ...


def deviations(spec: Described, have: Sequence[Live], tracked: Collection[str]) -> Iterator[Deviation]:
    """Yield the differences in a view's columns.

    Args:
        tracked: Names of the fields, columns and column attributes that were ever applied.
    """
    declared = {each.name: each for each in spec.columns or ()}
    names = tuple(each.name for each in have)
    if declared and tuple(declared) != names:
        yield Deviation("", ", ".join(declared), ", ".join(names), Change.REDEFINE)
    # If the spec declares no columns, reset the attributes that were applied earlier.
    known = have if not declared else [each for each in have if each.name in declared]
    for live in known:
        pair = Pair(declared.get(live.name, ViewColumn(name=live.name)), live, tracked)
        yield from _comment(pair)
        yield from governed(pair)


def _comment(pair: Pair[ViewColumn]) -> Iterator[Deviation]:
    """Compare comments. They are set with COMMENT ON COLUMN, because ALTER VIEW has no clause for them."""
    desired, observed = pair.column.comment, pair.live.comment
    if (desired or "") == observed or (desired is None and not pair.sent("comment")):
        return
    whole = partial(_noted, pair.column.name, desired or "")
    yield Deviation(pair.place("comment"), desired, observed, actions=(Action("", sql.words(""), whole=whole),))


def _noted(column: str, comment: str, target: Target) -> Sql:
    return sql.sql(
        "COMMENT ON COLUMN {name} IS {text}",
        name=sql.identifier(*target.parts, column),
        text=sql.literal(comment),
    )


def definitions(columns: Sequence[ViewColumn], *, governed: bool = True) -> Sql:
    """Build the column list for CREATE VIEW, without parentheses.

    Args:
        with_policies: Include column policies. CREATE OR ALTER does not apply them.
    """
    return sql.join((_definition(each, governed=governed) for each in columns), ", ")


def _definition(column: ViewColumn, *, governed: bool) -> Sql:
    clauses = [sql.identifier(column.name)]
    for words, policy in ((MASKING, column.masking), (PROJECTION, column.projection)):
        # An unresolved reference has no name yet.
        if governed and policy is not None and policy.parts:
            clauses.append(policy_clause(words, column.name, policy))
    if column.comment:
        clauses.append(sql.sql("COMMENT {text}", text=sql.literal(column.comment)))
    return sql.join(clauses)
