"""The ProcedureSQL kind."""

from __future__ import annotations

from typing import Literal

from freehold.api.text import SqlText, Text
from freehold.base import sql
from freehold.snowflake.kinds.routines import _common
from freehold.snowflake.model.observation import Observation, object_level_parameter
from freehold.snowflake.model.property import Target
from freehold.snowflake.model.steps import FieldDiff, Step

_AUTO_EVENT_LOGGING = "AUTO_EVENT_LOGGING"


class ProcedureSQLSpec(_common.ProcedureSpec):
    """A procedure whose source is a block of Snowflake Scripting."""

    comment: Text | None = _common.comment("user-defined procedure")
    """A note for people."""
    execute_as: _common.ExecuteAs | None = _common.execute_as()
    """With whose rights it runs: the owner's by default, or those of whoever calls it."""
    auto_event_logging: Literal["LOGGING", "TRACING", "ALL", "OFF"] | None = _common.telemetry_parameter(
        _AUTO_EVENT_LOGGING, separate_statement=True
    )
    """What is logged of each statement in it."""
    body: SqlText = _common.body_field()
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


PROCEDURE_SQL = _common.routine_kind(
    ProcedureSQLSpec,
    "PROCEDURE",
    "SQL",
    language_clause="LANGUAGE SQL",
    short_name="psql",
    rewrite=_unset_instead_of_off,
    validate=_common.routine_errors,
)
