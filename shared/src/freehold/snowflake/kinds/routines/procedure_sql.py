"""The ProcedureSQL kind. See CREATE PROCEDURE and ALTER PROCEDURE in the Snowflake SQL reference."""

from __future__ import annotations

from typing import Literal

from freehold.api.text import SqlText
from freehold.base import sql
from freehold.snowflake.kinds.routines import common
from freehold.snowflake.model.capabilities import VerifyOptions
from freehold.snowflake.model.observation import Observation, object_level_parameter
from freehold.snowflake.model.property import Target
from freehold.snowflake.model.steps import FieldDiff, Step

_AUTO_EVENT_LOGGING = "AUTO_EVENT_LOGGING"


class ProcedureSQLSpec(common.ProcedureSpec):
    """A Snowflake stored procedure written in Snowflake Scripting."""

    auto_event_logging: Literal["LOGGING", "TRACING", "ALL", "OFF"] | None = common.telemetry_parameter(
        _AUTO_EVENT_LOGGING, separate_statement=True, inherit_only="OFF"
    )
    """Telemetry to record automatically for each statement in the procedure."""
    body: SqlText = common.body_field(required=True)
    """Snowflake Scripting block, from BEGIN or DECLARE to END. Unquoted identifiers in it are converted to uppercase.
    """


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


PROCEDURE_SQL = common.routine_kind(
    ProcedureSQLSpec,
    common.SQL,
    short_name="psql",
    rewrite=_unset_instead_of_off,
    verify=VerifyOptions(edits=({"body": "BEGIN\n  RETURN 'open';\nEND;"}, {"executeAs": "OWNER", "comment": None})),
)
