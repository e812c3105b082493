"""The Alert kind."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Annotated

from freehold.api.common import Name, Reference
from freehold.api.resource import Domain, at_most_one
from freehold.api.text import Names, SqlText, Text
from freehold.base import schedules, sql
from freehold.base.sql import Sql
from freehold.snowflake.model import composite_fields
from freehold.snowflake.model.capabilities import CreateOptions, ObjectType, StatusOptions
from freehold.snowflake.model.codecs import Boolean, Identifier, ScheduleCodec
from freehold.snowflake.model.fields import comment, custom, prop, ref
from freehold.snowflake.model.kind import ObjectKind
from freehold.snowflake.model.observation import Observation, column
from freehold.snowflake.model.property import KEEP, Target
from freehold.snowflake.model.references import Scope
from freehold.snowflake.model.spec import IN_SCHEMA_RULES, InSchemaSpec
from freehold.snowflake.model.suspension import AnyChangeExcept, Suspension
from freehold.snowflake.sql import lexer

_QUERY_CODEC = composite_fields.SqlFragment()


def _check_schedule(text: str) -> None:
    if isinstance(schedules.parse_schedule(text), schedules.Interval) and "MINUTE" not in text.upper():
        raise ValueError(f"{text!r} is no interval of an alert: write '<n> MINUTE'")


def _schedule_clause(schedule: str) -> Sql:
    return sql.sql("SCHEDULE = {schedule}", schedule=sql.literal(schedule))


def _alter_schedule(target: Target, desired: str | None, _observed: object) -> Sequence[Sql]:
    return (target.alter(sql.sql("SET {it}", it=_schedule_clause(desired))),) if desired else ()


def _check_condition(text: str) -> None:
    check = lexer.check_statement if lexer.canonical_tokens(text)[0] in ("SHOW", "CALL") else lexer.check_query
    check(text)


def _modify_condition(target: Target, desired: str, _observed: object) -> Sequence[Sql]:
    return (target.alter(sql.sql("MODIFY CONDITION EXISTS ({query})", query=_QUERY_CODEC.render(desired))),)


def _is_started(observation: Observation) -> bool:
    return observation.row.get("state") == "started"


class AlertSpec(InSchemaSpec):
    """A statement that Snowflake runs when a query finds rows, which it asks by a schedule or on new data."""

    warehouse_name: Annotated[Name, Names("WAREHOUSE", "use")] | None = prop(
        "WAREHOUSE", show="warehouse", codec=Identifier(absent="null"), separate_statement=True
    )
    """Warehouse that runs it. Without one, Snowflake's own compute does (serverless)."""
    warehouse_ref: Reference | None = ref("Warehouse", resolves_to="warehouse_name")
    """The Warehouse, in place of its name."""
    schedule: Text | None = custom(
        clause=_schedule_clause,
        alter=_alter_schedule,
        observe=column("schedule"),
        source="show.schedule",
        codec=ScheduleCodec(),
        check=_check_schedule,
        recreate_when=lambda old, new: bool(old) != bool(new),
        min_length=1,
        max_length=256,
    )
    """When the condition is asked: 10 MINUTE, or USING CRON 0 9 * * MON UTC. Without one it is asked of new rows in the
    one table or view that it reads, whose changes must be tracked; no ALTER leads from one sort to the other."""
    comment: Text | None = comment()
    """A note for people."""
    condition: SqlText = custom(
        clause=lambda query: sql.sql("IF (EXISTS ({query}))", query=_QUERY_CODEC.render(query)),
        alter=_modify_condition,
        observe=column("condition"),
        source="show.condition",
        codec=_QUERY_CODEC,
        check=_check_condition,
        reset=KEEP,
        required=True,
        min_length=1,
        max_length=composite_fields.MAX_SQL_LENGTH,
    )
    """One SELECT, SHOW or CALL: the action runs when it has rows."""
    action: SqlText = composite_fields.sql_fragment(
        "THEN",
        check=lexer.check_statement,
        observe=column("action"),
        source="show.action",
        alter="MODIFY ACTION",
        required=True,
        secret=True,
    )
    """The statement that it runs, or one block BEGIN ... END."""
    suspend: bool | None = custom(
        alter=lambda alert, desired, _observed: (alert.alter(sql.keywords("SUSPEND" if desired else "RESUME")),),
        observe=lambda observation: not _is_started(observation),
        source="show.state",
        codec=Boolean(),
        reset=KEEP,
    )
    """Whether it is suspended. A new alert is, and runs only once this is false. One that runs is suspended for a
    moment while anything but its comment is changed, and its interval begins anew."""


def _owner_privileges(observation: Observation) -> tuple[str, ...]:
    serverless = observation.row["warehouse"] in (None, "", "null")
    return ("EXECUTE ALERT", "EXECUTE MANAGED ALERT") if serverless else ("EXECUTE ALERT",)


ALERT = ObjectKind(
    spec=AlertSpec,
    domain=Domain.SCHEMA,
    type=ObjectType("ALERT", Scope.SCHEMA),
    holds_data=False,
    privileges={"EXECUTE ALERT": "suspend", "EXECUTE MANAGED ALERT": "suspend"},
    status=StatusOptions(volatile={"state"}),
    create=CreateOptions(initial_row={"state": "suspended"}),
    suspension=Suspension(
        is_running=_is_started,
        needed_for=AnyChangeExcept("comment"),
        around_transfer=True,
        owner_privileges=_owner_privileges,
    ),
    rules=(*IN_SCHEMA_RULES, at_most_one("warehouseName", "warehouseRef")),
)
