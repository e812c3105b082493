"""The source of a stream."""

from __future__ import annotations

from freehold.snowflake.kinds.pipelines.stream_on_table import STREAM_ON_TABLE
from freehold.snowflake.planner.statements import render_errors


def test_table_name_is_accepted_while_container_references_are_unresolved() -> None:
    manifest = {"name": "S", "databaseRef": {"name": "d"}, "schemaRef": {"name": "s"}, "tableName": "T"}
    assert not list(render_errors(STREAM_ON_TABLE, STREAM_ON_TABLE.spec.model_validate(manifest)))
