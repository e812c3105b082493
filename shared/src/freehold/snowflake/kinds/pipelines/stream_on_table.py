"""The StreamOnTable kind.

Sources: CREATE STREAM, ALTER STREAM and SHOW STREAMS in the Snowflake SQL reference.
"""

from __future__ import annotations

from typing import Annotated

from freehold.api.common import Name, Reference
from freehold.api.text import Names
from freehold.snowflake.kinds.pipelines import _streams
from freehold.snowflake.model.capabilities import (
    Prerequisite,
)

_SOURCE = Names("TABLE", "use", within=_streams.source_schema, preparation="ALTER TABLE {} SET CHANGE_TRACKING = TRUE")


class StreamOnTableSpec(_streams.TimeTravelStreamSpec):
    """A Snowflake stream that records the changes to a table since the stream was last consumed. Only its comment can
    be changed in place.
    """

    table_name: Annotated[Name, _SOURCE] | None = _streams.source("TABLE", lambda spec: spec.table_name)
    """Name of the source table in Snowflake. Case-sensitive. It must be in the stream's schema unless
    sourceSchemaName is set.
    """
    table_ref: Reference | None = _streams.source_ref("Table", "table_name")
    """Reference to a Table resource. Alternative to tableName and its database and schema."""
    append_only: bool | None = _streams.mode("APPEND_ONLY")
    """Records only inserted rows. Defaults to false."""
    show_initial_rows: bool | None = _streams.initial_rows()
    """Returns the existing rows when the stream is first consumed. Applies only at creation."""


STREAM_ON_TABLE = _streams.stream_kind(
    StreamOnTableSpec,
    source_field="table",
    source_types=("Table",),
    short_names=("sot",),
    prerequisite=Prerequisite(
        kind="Table",
        name=lambda target, spec: _streams.source_parts(target, spec, spec.table_name),
        rejected_flags={
            "is_event": "an event table",
            "is_dynamic": "a dynamic table",
            "is_external": "an external table",
        },
    ),
)
