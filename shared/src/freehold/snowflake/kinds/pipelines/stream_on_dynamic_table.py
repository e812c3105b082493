"""The StreamOnDynamicTable kind.

Sources: CREATE STREAM, ALTER STREAM and SHOW STREAMS in the Snowflake SQL reference.
"""

from __future__ import annotations

from typing import Annotated

from freehold.api.common import Name, Reference
from freehold.api.resource import Rule
from freehold.api.text import Names
from freehold.snowflake.kinds.pipelines import _streams
from freehold.snowflake.model.capabilities import (
    Prerequisite,
)
from freehold.snowflake.model.observation import Row

_SOURCE = Names("DYNAMIC TABLE", "use", within=_streams.source_schema)


def _check_refresh_mode(table: Row) -> str | None:
    if table.get("refresh_mode") != "FULL" or table.get("immutable_where"):
        return None
    return "has the refresh mode FULL, which does not support streams. Change its refresh mode to INCREMENTAL"


class StreamOnDynamicTableSpec(_streams.TimeTravelStreamSpec):
    """A Snowflake stream that records the changes to a dynamic table. The table must be refreshed incrementally or have
    a frozen region.
    """

    dynamic_table_name: Annotated[Name, _SOURCE] | None = _streams.source(
        "DYNAMIC TABLE", lambda spec: spec.dynamic_table_name
    )
    """Name of the source dynamic table in Snowflake. Case-sensitive. It must be in the stream's schema unless
    sourceSchemaName is set.
    """
    dynamic_table_ref: Reference | None = _streams.source_ref("DynamicTable", "dynamic_table_name")
    """Reference to a DynamicTable resource. Alternative to dynamicTableName and its database and schema."""
    append_only: bool | None = _streams.mode("APPEND_ONLY", clause=lambda _value: None)
    """Must be false, because dynamic tables support only standard streams."""
    show_initial_rows: bool | None = _streams.initial_rows()
    """Returns the existing rows when the stream is first consumed. Applies only at creation."""


STREAM_ON_DYNAMIC_TABLE = _streams.stream_kind(
    StreamOnDynamicTableSpec,
    source_field="dynamicTable",
    # The source type of such a stream is not documented.
    source_types=("Dynamic Table", "Table"),
    prerequisite=Prerequisite(
        kind="DynamicTable",
        name=lambda target, spec: _streams.source_parts(target, spec, spec.dynamic_table_name),
        unready=_check_refresh_mode,
    ),
    rules=(
        Rule(
            "!has(self.appendOnly) || !self.appendOnly", "appendOnly cannot be true for a dynamic table", "appendOnly"
        ),
    ),
)
