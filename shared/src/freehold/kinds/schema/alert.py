"""The Alert kind."""

from __future__ import annotations

from collections.abc import Sequence

from freehold import bodies, schedules, sql
from freehold.kinds import texts
from freehold.kinds.common import Name, Reference
from freehold.kinds.fields import comment, custom, prop, ref
from freehold.kinds.in_schema import IN_SCHEMA_RULES, InSchemaSpec
from freehold.kinds.kind import Domain, Kind
from freehold.kinds.names import Level
from freehold.kinds.observers import column
from freehold.kinds.property import KEEP, Target
from freehold.kinds.resource import exclusive
from freehold.kinds.steps import Difference, Step
from freehold.kinds.values import Boolean, Identifier, Schedule
from freehold.observation import Observation, Row
from freehold.sql import Sql

_QUERY = texts.Text()


def _in_minutes(text: str) -> None:
    if isinstance(schedules.parse(text), schedules.Interval) and "MINUTE" not in text.upper():
        raise ValueError(f"{text!r} is no interval of an alert: write '<n> MINUTE'")


def _schedule(schedule: str) -> Sql:
    return sql.sql("SCHEDULE = {schedule}", schedule=sql.literal(schedule))


def _reschedule(target: Target, desired: str | None, _observed: object) -> Sequence[Sql]:
    return (target.alter(sql.sql("SET {it}", it=_schedule(desired))),) if desired else ()


def _finds_rows(text: str) -> None:
    check = bodies.statement if bodies.canonical(text)[0] in ("SHOW", "CALL") else bodies.query
    check(text)


def _modify_condition(target: Target, desired: str, _observed: object) -> Sequence[Sql]:
    return (target.alter(sql.sql("MODIFY CONDITION EXISTS ({query})", query=_QUERY.render(desired))),)


def _suspend(alert: Target) -> Sql:
    return alert.alter(sql.words("SUSPEND"))


def _resume(alert: Target) -> Sql:
    return alert.alter(sql.words("RESUME"))


def _started(row: Row) -> bool:
    return row.get("state") == "started"


class AlertSpec(InSchemaSpec):
    """A statement that Snowflake runs when a query finds rows, which it asks by a schedule or on new data."""

    warehouse_name: Name | None = prop(
        "WAREHOUSE", show="warehouse", codec=Identifier(absent="null"), own_statement=True
    )
    """Warehouse that runs it. Without one, Snowflake's own compute does (serverless)."""
    warehouse_ref: Reference | None = ref("Warehouse", instead_of="warehouse_name")
    """The Warehouse, in place of its name."""
    schedule: str | None = custom(
        clause=_schedule,
        alter=_reschedule,
        observe=column("schedule"),
        source="show.schedule",
        codec=Schedule(),
        check=_in_minutes,
        recreate_when=lambda old, new: bool(old) != bool(new),
        min_length=1,
        max_length=256,
    )
    """When the condition is asked: 10 MINUTE, or USING CRON 0 9 * * MON UTC. Without one it is asked of new rows in the
    one table or view that it reads, whose changes must be tracked; no ALTER leads from one sort to the other."""
    comment: str | None = comment()
    """A note for people."""
    condition: str = custom(
        clause=lambda query: sql.sql("IF (EXISTS ({query}))", query=_QUERY.render(query)),
        alter=_modify_condition,
        observe=column("condition"),
        source="show.condition",
        codec=_QUERY,
        check=_finds_rows,
        reset=KEEP,
        required=True,
        min_length=1,
        max_length=texts.MAX_LENGTH,
    )
    """One SELECT, SHOW or CALL: the action runs when it has rows."""
    action: str = texts.text(
        "THEN",
        check=bodies.statement,
        observe=column("action"),
        source="show.action",
        alter="MODIFY ACTION",
        required=True,
        secret=True,
    )
    """The statement that it runs, or one block BEGIN ... END."""
    suspend: bool | None = custom(
        alter=lambda alert, desired, _observed: (_suspend(alert) if desired else _resume(alert),),
        observe=lambda observation: not _started(observation.row),
        source="show.state",
        codec=Boolean(),
        reset=KEEP,
    )
    """Whether it is suspended. A new alert is, and runs only once this is false. One that runs is suspended for a
    moment while anything but its comment is changed, and its interval begins anew."""


def _standing_still(
    alert: Target, observation: Observation, differences: tuple[Difference, ...], steps: tuple[Step, ...]
) -> tuple[Step, ...]:
    if not _started(observation.row) or all(each.name == "comment" for each in differences):
        return steps
    suspend = Step(_suspend(alert))
    again = () if suspend in steps else (Step(_resume(alert), resumes=alert),)
    return (suspend, *(each for each in steps if each != suspend), *again)


def _runs_with(alert: Target, rows: tuple[Row, ...]) -> tuple[str, ...]:
    row = ALERT.row_of(alert, rows)
    if row is None or not _started(row):
        return ()
    return ("EXECUTE ALERT", "EXECUTE MANAGED ALERT") if row["warehouse"] in (None, "", "null") else ("EXECUTE ALERT",)


ALERT = Kind(
    spec=AlertSpec,
    domain=Domain.SCHEMA,
    object_type="ALERT",
    level=Level.SCHEMA,
    holds_data=False,
    privileges={"EXECUTE ALERT": "suspend", "EXECUTE MANAGED ALERT": "suspend"},
    volatile=frozenset({"state"}),
    rules=(*IN_SCHEMA_RULES, exclusive("warehouseName", "warehouseRef")),
    newborn={"state": "suspended"},
    around_alter=_standing_still,
    resume=_resume,
    runs_with=_runs_with,
)
