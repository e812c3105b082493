"""The StreamOnDirectoryTable kind.

Sources: CREATE STREAM, ALTER STREAM and SHOW STREAMS in the Snowflake SQL reference.
"""

from __future__ import annotations

from typing import Annotated

from freehold.api.common import Name
from freehold.api.text import Names
from freehold.snowflake.kinds.common.references import StageReference
from freehold.snowflake.kinds.pipelines import _streams
from freehold.snowflake.model.capabilities import (
    Prerequisite,
)
from freehold.snowflake.model.observation import Row

_SOURCE = Names("STAGE", "use", within=_streams.source_schema)


def _check_directory(stage: Row) -> str | None:
    return "has no directory table. Enable it with directory.enable" if stage.get("directory_enabled") == "N" else None


class StreamOnDirectoryTableSpec(_streams.StreamSpec):
    """A Snowflake stream that records the changes to the files of a stage. It is created once the directory table of
    the stage is enabled.
    """

    stage_name: Annotated[Name, _SOURCE] | None = _streams.source("STAGE", lambda spec: spec.stage_name)
    """Name of the source stage in Snowflake. Case-sensitive. It must be in the stream's schema unless
    sourceSchemaName is set.
    """
    stage_ref: StageReference | None = _streams.source_ref(StageReference, "stage_name")
    """Reference to a stage resource. Alternative to stageName and its database and schema."""


STREAM_ON_DIRECTORY_TABLE = _streams.stream_kind(
    StreamOnDirectoryTableSpec,
    source_field="stage",
    source_types=("Stage",),
    # Both stage kinds are observed with SHOW STAGES.
    prerequisite=Prerequisite(
        kind="InternalStage",
        name=lambda target, spec: _streams.source_parts(target, spec, spec.stage_name),
        unready=_check_directory,
    ),
)
