"""The StreamOnView kind.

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

_SOURCE = Names("VIEW", "use", within=_streams.source_schema, preparation="ALTER VIEW {} SET CHANGE_TRACKING = TRUE")


class StreamOnViewSpec(_streams.TimeTravelStreamSpec):
    """A Snowflake stream that records the changes to a view. The query of the view can only project, filter, join and
    combine tables with UNION ALL. Changing it can make the stream stale.
    """

    view_name: Annotated[Name, _SOURCE] | None = _streams.source("VIEW", lambda spec: spec.view_name)
    """Name of the source view in Snowflake. Case-sensitive. It must be in the stream's schema unless
    sourceSchemaName is set.
    """
    view_ref: Reference | None = _streams.source_ref("View", "view_name")
    """Reference to a View resource. Alternative to viewName and its database and schema."""
    append_only: bool | None = _streams.mode("APPEND_ONLY")
    """Records only inserted rows. Defaults to false."""
    show_initial_rows: bool | None = _streams.initial_rows()
    """Returns the existing rows when the stream is first consumed. Applies only at creation."""


STREAM_ON_VIEW = _streams.stream_kind(
    StreamOnViewSpec,
    source_field="view",
    source_types=("View",),
    prerequisite=Prerequisite(
        kind="View",
        name=lambda target, spec: _streams.source_parts(target, spec, spec.view_name),
        rejected_flags={"is_materialized": "a materialized view"},
    ),
)
