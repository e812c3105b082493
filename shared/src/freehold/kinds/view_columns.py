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
from freehold.kinds.columns import MASKING, PROJECTION, ObservedColumn, policy_clause
from freehold.kinds.common import Name
from freehold.kinds.fields import attribute
from freehold.kinds.model import Model
from freehold.kinds.pairs import ColumnPair, column_policy_diff
from freehold.kinds.policies import AttachedPolicy, MaskingPolicyUse, PolicyUse
from freehold.kinds.property import AlterAction, Change, ItemDiff, Target
from freehold.kinds.values import Codec
from freehold.observation import Unknown
from freehold.sql import Sql

_PLACEHOLDER_TYPE = DataType("VARIANT")
"""Placeholder type for view columns, whose real type depends on the query."""


class ViewColumn(Model):
    """A column of a view."""

    name: Name
    """The column's name as it is stored: case kept, never folded."""
    comment: str | None = attribute(max_length=1_000_000)
    """A note for people."""
    masking_policy: MaskingPolicyUse | None = policies.column_policy_attribute()
    """The masking policy that hides its values."""
    projection_policy: PolicyUse | None = policies.column_policy_attribute()
    """The projection policy that says who may select it."""

    @property
    def previous_name(self) -> None:
        """Always None, because view columns cannot be renamed."""

    @property
    def masking(self) -> AttachedPolicy | None:
        """The masking policy, with its USING columns other than this column."""
        use = self.masking_policy
        return policies.from_spec(use, (each for each in use.using or () if each != self.name)) if use else None

    @property
    def projection(self) -> AttachedPolicy | None:
        return policies.from_spec(self.projection_policy) if self.projection_policy else None


class ViewColumnsCodec(Codec):
    """Codec for view columns. If a spec has none, CREATE OR ALTER would only remove their comments."""

    def canonical(self, value: Sequence[ViewColumn]) -> tuple[ObservedColumn, ...]:
        """Return the columns that creating a view from the spec would produce, with placeholder types."""
        return tuple(
            ObservedColumn(each.name, _PLACEHOLDER_TYPE, comment=each.comment or "", printed=False) for each in value
        )

    def read(self, raw: object) -> object:
        return raw

    def matches(self, desired: object, observed: Sequence[ObservedColumn] | Unknown) -> bool:
        return not desired and not isinstance(observed, Unknown) and not any(each.comment for each in observed)


class HasViewColumns(Protocol):
    """A spec with view columns."""

    @property
    def columns(self) -> list[ViewColumn] | None: ...


def diff_view_columns(
    spec: HasViewColumns, observed_columns: Sequence[ObservedColumn], tracked: Collection[str]
) -> Iterator[ItemDiff]:
    """Yield the differences in a view's columns.

    Args:
        tracked: Names of the fields, columns and column attributes that were ever applied.
    """
    declared = {each.name: each for each in spec.columns or ()}
    names = tuple(each.name for each in observed_columns)
    if declared and tuple(declared) != names:
        yield ItemDiff("", ", ".join(declared), ", ".join(names), Change.CREATE_OR_ALTER)
    # If the spec declares no columns, reset the attributes that were applied earlier.
    compared = observed_columns if not declared else [each for each in observed_columns if each.name in declared]
    for column in compared:
        pair = ColumnPair(declared.get(column.name, ViewColumn(name=column.name)), column, tracked)
        yield from _diff_comment(pair)
        yield from column_policy_diff(pair)


def _diff_comment(pair: ColumnPair[ViewColumn]) -> Iterator[ItemDiff]:
    """Compare comments. They are set with COMMENT ON COLUMN, because ALTER VIEW has no clause for them."""
    desired, observed = pair.column.comment, pair.observed.comment
    if (desired or "") == observed or (desired is None and not pair.was_applied("comment")):
        return
    statement = partial(_comment_statement, pair.column.name, desired or "")
    yield ItemDiff(
        pair.path("comment"), desired, observed, actions=(AlterAction("", sql.keywords(""), statement=statement),)
    )


def _comment_statement(column: str, comment: str, target: Target) -> Sql:
    return sql.sql(
        "COMMENT ON COLUMN {name} IS {text}",
        name=sql.identifier(*target.parts, column),
        text=sql.literal(comment),
    )


def definitions(columns: Sequence[ViewColumn], *, with_policies: bool = True) -> Sql:
    """Build the column list for CREATE VIEW, without parentheses.

    Args:
        with_policies: Include column policies. CREATE OR ALTER does not apply them.
    """
    return sql.join((_definition(each, with_policies=with_policies) for each in columns), ", ")


def _definition(column: ViewColumn, *, with_policies: bool) -> Sql:
    clauses = [sql.identifier(column.name)]
    for sql_type, policy in ((MASKING, column.masking), (PROJECTION, column.projection)):
        # An unresolved reference has no name yet.
        if with_policies and policy is not None and policy.parts:
            clauses.append(policy_clause(sql_type, column.name, policy))
    if column.comment:
        clauses.append(sql.sql("COMMENT {text}", text=sql.literal(column.comment)))
    return sql.join(clauses)
