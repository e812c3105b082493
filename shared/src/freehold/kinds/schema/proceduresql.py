"""The ProcedureSQL kind."""

from __future__ import annotations

from typing import Literal

from freehold import sql
from freehold.kinds import routines, sources
from freehold.kinds.observers import object_level_parameter
from freehold.kinds.property import Target
from freehold.kinds.steps import FieldDiff, Step
from freehold.observation import Observation

_AUTO_EVENT_LOGGING = "AUTO_EVENT_LOGGING"


class ProcedureSQLSpec(routines.ProcedureSpec):
    """A procedure whose source is a block of Snowflake Scripting."""

    comment: str | None = routines.comment("user-defined procedure")
    """A note for people."""
    execute_as: routines.ExecuteAs | None = routines.execute_as()
    """With whose rights it runs: the owner's by default, or those of whoever calls it."""
    auto_event_logging: Literal["LOGGING", "TRACING", "ALL", "OFF"] | None = routines.telemetry_parameter(
        _AUTO_EVENT_LOGGING, separate_statement=True
    )
    """What is logged of each statement in it."""
    body: str = sources.body_field()
    """The block, from BEGIN or DECLARE to END. Names in it without quotes are folded to upper case."""


def _unset_instead_of_off(
    target: Target, observation: Observation, _differences: tuple[FieldDiff, ...], steps: tuple[Step, ...]
) -> tuple[Step, ...]:
    """Turn AUTO_EVENT_LOGGING off with UNSET if it is set on the procedure.

    Snowflake reportedly rejects setting it back to OFF, so SET is used only to override an inherited value.
    """
    if not isinstance(object_level_parameter(_AUTO_EVENT_LOGGING, "PROCEDURE")(observation), str):
        return steps
    off, unset = (
        Step(target.alter(sql.keywords(each)))
        for each in (f"SET {_AUTO_EVENT_LOGGING} = 'OFF'", f"UNSET {_AUTO_EVENT_LOGGING}")
    )
    return tuple(unset if each == off else each for each in steps)


PROCEDURE_SQL = routines.routine_kind(
    ProcedureSQLSpec,
    "PROCEDURE",
    "SQL",
    language_clause="LANGUAGE SQL",
    short_name="psql",
    around_alter=_unset_instead_of_off,
    faults=lambda spec: tuple(routines.routine_errors(spec)),
)
