from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

import orjson
from pydantic import Field

from freehold import schedules, sql
from freehold.identifiers import split_in_schema, unquoted
from freehold.kinds.common import Name
from freehold.kinds.fields import checked, custom
from freehold.kinds.model import Model
from freehold.kinds.policies import references
from freehold.kinds.property import Action, Deviation, Property, Target
from freehold.kinds.values import Codec, Schedule
from freehold.observation import UNKNOWN, Observation, Row
from freehold.sql import Sql

_SCHEDULE, _FUNCTIONS = "metric_schedule", "metrics"
_MINUTES = (5, 15, 30, 60, 720, 1440)


def _show_schedule(target: Target) -> Sql:
    # The keyword is TABLE for views too.
    return sql.sql("SHOW PARAMETERS LIKE 'DATA_METRIC_SCHEDULE' IN TABLE {name}", name=target.name)


def _references(target: Target) -> Sql:
    return references(target, "DATA_METRIC_FUNCTION_REFERENCES")


DETAILS = {_SCHEDULE: _show_schedule, _FUNCTIONS: _references}
"""Detail queries that the data metric fields require."""


def _check_schedule(text: str) -> None:
    found = schedules.parse(text)
    if isinstance(found, schedules.Interval) and ("MINUTE" not in text.upper() or found.seconds / 60 not in _MINUTES):
        raise ValueError(f"{text!r} is no interval of data metrics: write '<n> MINUTE' with one of {_MINUTES}")


def _own_schedule(observation: Observation) -> object:
    rows = (observation.details or {}).get(_SCHEDULE)
    return UNKNOWN if rows is None else next((row["value"] for row in rows if row["level"]), None)


def _reschedule(target: Target, desired: str | None, _observed: object) -> Sequence[Sql]:
    if desired is None:
        return (target.alter(sql.words("UNSET DATA_METRIC_SCHEDULE")),)
    return (target.alter(sql.sql("SET DATA_METRIC_SCHEDULE = {it}", it=sql.literal(desired))),)


def schedule() -> Any:
    """Declare the dataMetricSchedule field. It must precede dataMetricFunctions, because the schedule is set first."""
    return custom(
        alter=_reschedule,
        observe=_own_schedule,
        source="parameters.DATA_METRIC_SCHEDULE",
        codec=Schedule(),
        details=(_SCHEDULE,),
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


def _call(function: Sequence[str], columns: Sequence[str]) -> Sql:
    """Build `"DB"."S"."F" ON ("A", "B")`, which identifies a data metric on a view."""
    listed = sql.join(map(sql.identifier, columns), ", ")
    return sql.sql("{function} ON ({columns})", function=sql.identifier(*function), columns=listed)


def _declared(metric: DataMetric) -> Sql:
    return _call(split_in_schema(metric.function), metric.columns)


def _shown(row: Row) -> Sql:
    function = [unquoted(str(row[f"metric_{each}"])) for each in ("database_name", "schema_name", "name")]
    return _call(function, [str(each.get("name")) for each in orjson.loads(str(row["ref_arguments"] or "[]"))])


class _Metrics(Codec):
    """Codec for the suspended flag of each data metric. Metrics are tracked separately, because others can add more."""

    def canonical(self, value: Sequence[DataMetric]) -> dict[Sql, bool | None]:
        return {_declared(each): each.suspend for each in value}

    def read(self, raw: Any) -> dict[Sql, bool]:
        return {_shown(row): str(row["schedule_status"]).startswith("SUSPENDED") for row in raw}

    def parts(self, value: Sequence[DataMetric], /) -> Iterator[tuple[str, Any]]:
        return ((_declared(each).text, each) for each in value)


def _action(verb: str, *clause: Sql) -> Action:
    return Action(f"{verb} DATA METRIC FUNCTION", sql.join(clause), alone=True)


def _differ(spec: Any, have: Mapping[Sql, bool | None], tracked: Collection[str]) -> Iterator[Deviation]:
    wanted = _Metrics().canonical(spec.data_metric_functions or ())
    for call in have:
        if call not in wanted and f"dataMetricFunctions.{call}" in tracked:
            yield Deviation(f".{call}", None, call.text, actions=(_action("DROP", call),), said="is no longer declared")
    for call, suspend in wanted.items():
        switch = _action("MODIFY", call, sql.words("SUSPEND" if suspend else "RESUME"))
        if call not in have:
            added = (_action("ADD", call), switch) if suspend else (_action("ADD", call),)
            yield Deviation(f".{call}", call.text, None, actions=added, said="is missing")
        elif suspend not in (None, have[call]):
            desired, observed = ("suspended", "started") if suspend else ("started", "suspended")
            yield Deviation(f".{call}", desired, observed, actions=(switch,))


def functions() -> Any:
    """Declare the dataMetricFunctions field."""
    facts = Property(
        codec=_Metrics(),
        observe=lambda observation: (observation.details or {}).get(_FUNCTIONS, UNKNOWN),
        source="DATA_METRIC_FUNCTION_REFERENCES",
        create=False,
        differ=_differ,
        details=(_FUNCTIONS,),
    )
    return Field(default=None, json_schema_extra=facts, min_length=1, max_length=100)
