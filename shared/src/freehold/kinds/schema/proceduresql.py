"""The ProcedureSQL kind."""

from __future__ import annotations

from typing import Literal

from freehold import sql
from freehold.kinds import routines, sources
from freehold.kinds.observers import own_parameter
from freehold.kinds.property import Target
from freehold.kinds.steps import Difference, Step
from freehold.observation import Observation

_EVENTS = "AUTO_EVENT_LOGGING"


class ProcedureSQLSpec(routines.ProcedureSpec):
    """A procedure whose source is a block of Snowflake Scripting."""

    comment: str | None = routines.comment("user-defined procedure")
    """A note for people."""
    execute_as: routines.Rights | None = routines.execute_as()
    """With whose rights it runs: the owner's by default, or those of whoever calls it."""
    auto_event_logging: Literal["LOGGING", "TRACING", "ALL", "OFF"] | None = routines.level(_EVENTS, own_statement=True)
    """What is logged of each statement in it."""
    body: str = sources.body()
    """The block, from BEGIN or DECLARE to END. Names in it without quotes are folded to upper case."""


def _off_by_unset(
    target: Target, observation: Observation, _differences: tuple[Difference, ...], steps: tuple[Step, ...]
) -> tuple[Step, ...]:
    """Turn AUTO_EVENT_LOGGING off with UNSET if it is set on the procedure.

    Snowflake reportedly rejects setting it back to OFF, so SET is used only to override an inherited value.
    """
    if not isinstance(own_parameter(_EVENTS, "PROCEDURE")(observation), str):
        return steps
    off, unset = (Step(target.alter(sql.words(each))) for each in (f"SET {_EVENTS} = 'OFF'", f"UNSET {_EVENTS}"))
    return tuple(unset if each == off else each for each in steps)


PROCEDURE_SQL = routines.routine(
    ProcedureSQLSpec,
    "PROCEDURE",
    "SQL",
    words="LANGUAGE SQL",
    short_name="psql",
    around_alter=_off_by_unset,
    faults=lambda spec: tuple(routines.faults(spec)),
)
