"""Columns and data metric functions of a view: spec models, definitions and comparison.

Source: "ALTER VIEW" and "DATA_METRIC_FUNCTION_REFERENCES" in the Snowflake SQL reference.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from itertools import pairwise
from typing import Annotated, Any, Protocol, Unpack

import orjson
from pydantic import Field

from freehold.api.common import PartName
from freehold.api.model import Model
from freehold.api.text import Names, Text
from freehold.base import schedules, sql
from freehold.base.identifiers import qualified_as_needed, split, split_exact, split_in_schema, split_name_list, unquote
from freehold.base.sql import Sql
from freehold.snowflake.kinds.common import column_policies
from freehold.snowflake.kinds.common.column_policies import (
    AttachedPolicy,
    ColumnWithPolicies,
    MaskingPolicyUse,
    PolicyType,
    ProjectionPolicyUse,
    references_query,
)
from freehold.snowflake.kinds.tables.column_diff import ColumnPair, column_policy_diff, unmask_actions
from freehold.snowflake.kinds.tables.table_columns import (
    DETAIL,
    MASKING,
    PROJECTION,
    ObservedColumn,
    observe_columns,
    policy_clause,
)
from freehold.snowflake.model.capabilities import Query
from freehold.snowflake.model.codecs import Codec, ParsedCodec, ScheduleCodec
from freehold.snowflake.model.fields import Options, attribute, checked, custom, diffed, items
from freehold.snowflake.model.observation import UNKNOWN, Observation, Row, Unknown
from freehold.snowflake.model.property import (
    AlterAction,
    Change,
    DiffFunction,
    ItemDiff,
    Phase,
    Target,
    tracked_item_name,
)
from freehold.snowflake.model.steps import FieldDiff, Step
from freehold.snowflake.sql import lexer
from freehold.snowflake.sql.datatypes import DataType

_PLACEHOLDER_TYPE = DataType("VARIANT")
"""Placeholder type for view columns, whose real type depends on the query."""


class ViewColumn(ColumnWithPolicies):
    """A view column."""

    name: PartName
    """Name of the column in Snowflake. Case-sensitive."""
    comment: Text | None = attribute(max_length=1_000_000)
    """Comment on the column."""
    masking_policy: MaskingPolicyUse | None = column_policies.column_policy_attribute()
    """Masking policy on the column."""
    projection_policy: ProjectionPolicyUse | None = column_policies.column_policy_attribute()
    """Projection policy that controls who can select the column."""

    @property
    def previous_name(self) -> None:
        """Always None, because view columns cannot be renamed."""

    @property
    def head(self) -> Sql:
        """The start of the column's definition in CREATE."""
        return sql.identifier(self.name)


class ViewColumnsCodec(ParsedCodec):
    """Codec for view columns. If a spec has none, CREATE OR ALTER would only remove their comments."""

    def canonical(self, value: Sequence[ViewColumn]) -> tuple[ObservedColumn, ...]:
        """Return the columns that creating a view from the spec would produce, with placeholder types."""
        return tuple(
            ObservedColumn(each.name, _PLACEHOLDER_TYPE, comment=each.comment or "", printed=False) for each in value
        )

    def after_create_or_alter(
        self, value: Sequence[ViewColumn] | None, observed: Sequence[ObservedColumn], /
    ) -> tuple[ObservedColumn, ...]:
        """Return the declared columns, with the policies that the existing ones have."""
        if value is None:
            return tuple(replace(each, comment="") for each in observed)
        policies = {each.name: (each.masking, each.projection) for each in observed}
        return tuple(
            replace(each, masking=masking, projection=projection)
            for each in self.canonical(value)
            for masking, projection in [policies.get(each.name, (None, None))]
        )

    def after_resets(
        self, observed: Sequence[ObservedColumn], field: str, reset: Collection[str], /
    ) -> tuple[ObservedColumn, ...]:
        return tuple(
            replace(each, comment="") if tracked_item_name(field, each.name, "comment") in reset else each
            for each in observed
        )

    def matches(self, desired: object, observed: Sequence[ObservedColumn] | Unknown) -> bool:
        return not desired and not isinstance(observed, Unknown) and not any(each.comment for each in observed)

    def spec_value(self, observed: Sequence[ObservedColumn], /) -> object:
        return [{"name": each.name, **each.comment_and_policies} for each in observed]


def imported_columns(observation: Observation, values: Mapping[str, Any]) -> Mapping[str, object]:
    """Omit the columns if the statement has no column list, and none has a comment or a policy."""
    tokens = lexer.canonical_tokens(str(observation.row.get("text")))
    header = tokens[: tokens.index("AS")] if "AS" in tokens else ()
    is_listed = any(each == "(" and unquote(name) == values["name"] for name, each in pairwise(header))
    return {} if is_listed or any(len(each) > 1 for each in values.get("columns", ())) else {"columns": None}


class HasViewColumns(Protocol):
    """A spec with view columns."""

    @property
    def columns(self) -> Sequence[ViewColumn] | None: ...


def diff_view_columns(
    spec: HasViewColumns,
    observed_columns: Sequence[ObservedColumn],
    tracked: Collection[str],
    diff_comment: Callable[[ColumnPair[ViewColumn]], Iterator[ItemDiff]] | None = None,
) -> Iterator[ItemDiff]:
    """Yield the differences in a view's columns. For `tracked`, see `ColumnPair`.

    The diff of the column names has an empty path. By default, comments are set with COMMENT ON COLUMN.
    """
    declared = {each.name: each for each in spec.columns or ()}
    names = tuple(each.name for each in observed_columns)
    if declared and tuple(declared) != names:
        removed = (each for each in observed_columns if each.name not in declared)
        actions = tuple(action for each in removed for action in unmask_actions(each, tracked, Phase.FIRST))
        yield ItemDiff("", ", ".join(declared), ", ".join(names), Change.CREATE_OR_ALTER, actions)
    # If the spec declares no columns, reset the attributes that were applied earlier.
    compared = observed_columns if not declared else [each for each in observed_columns if each.name in declared]
    removed_names = set(names).difference(declared or names)
    for column in compared:
        pair = ColumnPair(declared.get(column.name) or ViewColumn(name=column.name), column, tracked)
        yield from (diff_comment or _diff_comment)(pair)
        for item in column_policy_diff(pair):
            if _drops_argument(item, column.masking, removed_names):
                yield replace(item, actions=tuple(replace(each, phase=Phase.FIRST) for each in item.actions))
            else:
                yield item


def _drops_argument(item: ItemDiff, masking: object, removed: set[str]) -> bool:
    """Return whether a masking policy must change before CREATE OR ALTER, which removes one of its USING columns."""
    using = masking.columns or () if isinstance(masking, AttachedPolicy) else ()
    return item.path.endswith(".maskingPolicy") and not removed.isdisjoint(using)


def move_policies(
    target: Target, observation: Observation, diffs: tuple[FieldDiff, ...], steps: tuple[Step, ...]
) -> tuple[Step, ...]:
    """Add the steps that take the view's policies off the columns that CREATE OR ALTER may remove.

    A policy that protects data is replaced in one statement. Return no step that detaches a policy if the removal
    would still fail.
    """
    described = (observation.details or {}).get(DETAIL) or ()
    existing = {str(row["name"]) for row in described}
    for diff in diffs:
        policy, current = diff.field.property.codec, diff.observed
        if not (isinstance(policy, PolicyType) and isinstance(current, AttachedPolicy) and current.columns):
            continue
        if diff.desired is None or existing.issuperset(diff.desired.columns):
            forward, back = policy.replace(target, current, diff.desired), policy.replace(target, diff.desired, current)
            steps += tuple(Step(each, undo=undo) for each, undo in zip(forward, reversed(back), strict=True))
        else:
            return tuple(each for each in steps if not each.undo)
    return steps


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
    """Build the column list for CREATE VIEW, without parentheses. CREATE OR ALTER does not apply column policies."""
    return sql.join((_definition(each, with_policies=with_policies) for each in columns), ", ")


def columns_field(model: type[ViewColumn], diff: DiffFunction, **options: Unpack[Options]) -> Any:
    """Declare the optional column list of an object that a query defines."""
    options.setdefault("codec", ViewColumnsCodec())
    options |= Options(
        observe=observe_columns,
        source="describe",
        details=(DETAIL,),
        clause=definitions,
        server_default=(),
        default=None,
        min_length=1,
        max_length=2000,
    )
    return items(model, diff=diff, create_or_alter_clause=partial(definitions, with_policies=False), **options)


def _definition(column: ViewColumn, *, with_policies: bool) -> Sql:
    clauses = [column.head]
    for sql_type, policy in ((MASKING, column.masking), (PROJECTION, column.projection)):
        # An unresolved reference has no name yet.
        if with_policies and policy is not None and policy.parts:
            clauses.append(policy_clause(sql_type, column.name, policy))
    if column.comment:
        clauses.append(sql.sql("COMMENT {text}", text=sql.literal(column.comment)))
    return sql.join(clauses)


_SCHEDULE_DETAIL, _METRICS_DETAIL = "metric_schedule", "metrics"
_SCHEDULE_MINUTES = (5, 15, 30, 60, 720, 1440)


def _show_schedule(target: Target) -> Sql:
    # The keyword is TABLE for views too.
    return sql.sql("SHOW PARAMETERS LIKE 'DATA_METRIC_SCHEDULE' IN TABLE {name}", name=target.name)


def _metric_references_query(target: Target) -> Sql:
    return references_query(target, "DATA_METRIC_FUNCTION_REFERENCES")


DATA_METRIC_QUERIES = (Query(_SCHEDULE_DETAIL, _show_schedule), Query(_METRICS_DETAIL, _metric_references_query))
"""Detail queries that the data metric fields require."""


def _check_schedule(text: str) -> None:
    parsed = schedules.parse_schedule(text)
    if isinstance(parsed, schedules.Interval) and (
        "MINUTE" not in text.upper() or parsed.seconds / 60 not in _SCHEDULE_MINUTES
    ):
        raise ValueError(f"invalid interval {text!r}; use '<n> MINUTE' where n is one of {_SCHEDULE_MINUTES}")


def _observe_schedule(observation: Observation) -> object:
    rows = (observation.details or {}).get(_SCHEDULE_DETAIL)
    return UNKNOWN if rows is None else next((row["value"] for row in rows if row["level"]), None)


def _alter_schedule(target: Target, desired: str | None, _observed: object) -> Sequence[Sql]:
    if desired is None:
        return (target.alter(sql.keywords("UNSET DATA_METRIC_SCHEDULE")),)
    return (target.alter(sql.sql("SET DATA_METRIC_SCHEDULE = {schedule}", schedule=sql.literal(desired))),)


def data_metric_schedule_field() -> Any:
    """Declare the dataMetricSchedule field. It must precede dataMetricFunctions, because the schedule is set first."""
    return custom(
        alter=_alter_schedule,
        observe=_observe_schedule,
        source="parameters.DATA_METRIC_SCHEDULE",
        codec=ScheduleCodec(),
        details=(_SCHEDULE_DETAIL,),
        check=_check_schedule,
        min_length=1,
        max_length=256,
    )


class DataMetric(Model):
    """A data metric function and the columns that it measures."""

    function: Annotated[str, Names("DATA METRIC FUNCTION", "use", split_exact)] = checked(
        split_in_schema, min_length=1, max_length=1024
    )
    """Fully qualified name of the function, such as SNOWFLAKE.CORE.NULL_COUNT. Case-sensitive."""
    columns: list[PartName] = Field(max_length=100)
    """Columns passed to the function, in argument order. Empty for functions such as ROW_COUNT."""
    suspend: bool | None = None
    """Suspends the function. A newly added function is started by default."""


_CALL = re.compile(r'((?:"[^"]*"|\.|(?!))++) ON \((.*)\)', re.DOTALL)


def _metric_call(function: Sequence[str], columns: Sequence[str]) -> Sql:
    """Build `"DB"."S"."F" ON ("A", "B")`, which identifies a data metric on a view."""
    return sql.sql("{function} ON {columns}", function=sql.identifier(*function), columns=sql.identifier_list(columns))


def _declared_call(metric: DataMetric) -> Sql:
    return _metric_call(split_in_schema(metric.function), metric.columns)


def _observed_call(row: Row) -> Sql:
    function = [unquote(str(row[f"metric_{each}"])) for each in ("database_name", "schema_name", "name")]
    return _metric_call(function, [str(each.get("name")) for each in orjson.loads(str(row["ref_arguments"] or "[]"))])


class _DataMetricsCodec(Codec):
    """Codec for the suspended flag of each data metric. Metrics are tracked separately, because others can add more."""

    def canonical(self, value: Sequence[DataMetric]) -> dict[Sql, bool | None]:
        return {_declared_call(each): each.suspend for each in value}

    def read(self, raw: Any) -> dict[Sql, bool]:
        return {_observed_call(row): str(row["schedule_status"]).startswith("SUSPENDED") for row in raw}

    def parts(self, value: Sequence[DataMetric], /) -> Iterator[tuple[str, Any]]:
        return ((_declared_call(each).text, each) for each in value)

    def spec_value(self, observed: Mapping[Sql, bool], /) -> object:
        calls = ((_CALL.fullmatch(call.text), suspended) for call, suspended in sorted(observed.items(), key=str))
        return [
            {
                "function": qualified_as_needed(split(call[1])),
                "columns": list(map(unquote, split_name_list(call[2]))),
                **({"suspend": True} if suspended else {}),
            }
            for call, suspended in calls
            if call
        ]


def _metric_action(verb: str, *clause: Sql) -> AlterAction:
    # A function is dropped before the column that it measures.
    phase = Phase.FIRST if verb == "DROP" else Phase.MAIN
    return AlterAction(f"{verb} DATA METRIC FUNCTION", sql.join(clause), separate_statement=True, phase=phase)


def _diff_metrics(spec: Any, current: Mapping[Sql, bool | None], tracked: Collection[str]) -> Iterator[ItemDiff]:
    declared = _DataMetricsCodec().canonical(spec.data_metric_functions or ())
    for call in current:
        if call not in declared and f"dataMetricFunctions.{call}" in tracked:
            yield ItemDiff(
                f".{call}", None, call.text, actions=(_metric_action("DROP", call),), message="is no longer in the spec"
            )
    for call, suspend in declared.items():
        set_state = _metric_action("MODIFY", call, sql.keywords("SUSPEND" if suspend else "RESUME"))
        if call not in current:
            added = (_metric_action("ADD", call), set_state) if suspend else (_metric_action("ADD", call),)
            yield ItemDiff(f".{call}", call.text, None, actions=added, message="is missing")
        elif suspend not in (None, current[call]):
            desired, observed = ("suspended", "started") if suspend else ("started", "suspended")
            yield ItemDiff(f".{call}", desired, observed, actions=(set_state,))


def data_metric_functions_field() -> Any:
    """Declare the dataMetricFunctions field."""
    return diffed(
        _diff_metrics,
        codec=_DataMetricsCodec(),
        observe=lambda observation: (observation.details or {}).get(_METRICS_DETAIL, UNKNOWN),
        source="DATA_METRIC_FUNCTION_REFERENCES",
        details=(_METRICS_DETAIL,),
        min_length=1,
        max_length=100,
    )
