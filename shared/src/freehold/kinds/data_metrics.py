from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

import orjson
from pydantic import Field

from freehold import schedules, sql
from freehold.identifiers import split_in_schema, unquote
from freehold.kinds.common import Name
from freehold.kinds.fields import checked, custom
from freehold.kinds.model import Model
from freehold.kinds.policies import references_query
from freehold.kinds.property import AlterAction, ItemDiff, Property, Target
from freehold.kinds.values import Codec, ScheduleCodec
from freehold.observation import UNKNOWN, Observation, Row
from freehold.sql import Sql

_SCHEDULE_DETAIL, _METRICS_DETAIL = "metric_schedule", "metrics"
_SCHEDULE_MINUTES = (5, 15, 30, 60, 720, 1440)


def _show_schedule(target: Target) -> Sql:
    # The keyword is TABLE for views too.
    return sql.sql("SHOW PARAMETERS LIKE 'DATA_METRIC_SCHEDULE' IN TABLE {name}", name=target.name)


def _metric_references_query(target: Target) -> Sql:
    return references_query(target, "DATA_METRIC_FUNCTION_REFERENCES")


DATA_METRIC_QUERIES = {_SCHEDULE_DETAIL: _show_schedule, _METRICS_DETAIL: _metric_references_query}
"""Detail queries that the data metric fields require."""


def _check_schedule(text: str) -> None:
    parsed = schedules.parse_schedule(text)
    if isinstance(parsed, schedules.Interval) and (
        "MINUTE" not in text.upper() or parsed.seconds / 60 not in _SCHEDULE_MINUTES
    ):
        raise ValueError(f"{text!r} is no interval of data metrics: write '<n> MINUTE' with one of {_SCHEDULE_MINUTES}")


def _observe_schedule(observation: Observation) -> object:
    rows = (observation.details or {}).get(_SCHEDULE_DETAIL)
    return UNKNOWN if rows is None else next((row["value"] for row in rows if row["level"]), None)


def _alter_schedule(target: Target, desired: str | None, _observed: object) -> Sequence[Sql]:
    if desired is None:
        return (target.alter(sql.keywords("UNSET DATA_METRIC_SCHEDULE")),)
    return (target.alter(sql.sql("SET DATA_METRIC_SCHEDULE = {it}", it=sql.literal(desired))),)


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
    """A data metric function with the columns that it measures."""

    function: str = checked(split_in_schema, min_length=1, max_length=1024)
    """Its fully-qualified name as SQL reads it, such as SNOWFLAKE.CORE.NULL_COUNT."""
    columns: list[Name] = Field(max_length=100)
    """Columns that it is given, in the order of its arguments; none for one such as ROW_COUNT."""
    suspend: bool | None = None
    """Whether it is suspended. A new one runs."""


def _metric_call(function: Sequence[str], columns: Sequence[str]) -> Sql:
    """Build `"DB"."S"."F" ON ("A", "B")`, which identifies a data metric on a view."""
    listed = sql.join(map(sql.identifier, columns), ", ")
    return sql.sql("{function} ON ({columns})", function=sql.identifier(*function), columns=listed)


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


def _metric_action(verb: str, *clause: Sql) -> AlterAction:
    return AlterAction(f"{verb} DATA METRIC FUNCTION", sql.join(clause), separate_statement=True)


def _diff_metrics(spec: Any, current: Mapping[Sql, bool | None], tracked: Collection[str]) -> Iterator[ItemDiff]:
    declared = _DataMetricsCodec().canonical(spec.data_metric_functions or ())
    for call in current:
        if call not in declared and f"dataMetricFunctions.{call}" in tracked:
            yield ItemDiff(
                f".{call}", None, call.text, actions=(_metric_action("DROP", call),), message="is no longer declared"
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
    prop = Property(
        codec=_DataMetricsCodec(),
        observe=lambda observation: (observation.details or {}).get(_METRICS_DETAIL, UNKNOWN),
        source="DATA_METRIC_FUNCTION_REFERENCES",
        create=False,
        diff=_diff_metrics,
        details=(_METRICS_DETAIL,),
    )
    return Field(default=None, json_schema_extra=prop, min_length=1, max_length=100)
