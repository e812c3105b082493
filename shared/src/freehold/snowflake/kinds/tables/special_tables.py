"""Observations that dynamic, external and Iceberg tables and materialized views share."""

from __future__ import annotations

from typing import Any

from freehold.snowflake.kinds.tables.table import TABLE
from freehold.snowflake.model.capabilities import Broken, Query
from freehold.snowflake.model.fields import keyword
from freehold.snowflake.model.observation import UNKNOWN, FieldReader, Observation
from freehold.snowflake.model.property import ClausePosition

TABLE_ROW = Query("table", TABLE.build_show)
"""SHOW TABLES, which has columns that the SHOW command of a special type of table lacks."""


def table_column(name: str) -> FieldReader:
    """Return a reader for a column of `TABLE_ROW`."""

    def read(observation: Observation) -> object:
        rows = (row for row in TABLE_ROW.rows(observation) if row.get("name") == observation.row.get("name"))
        return next((row.get(name, UNKNOWN) for row in rows), UNKNOWN)

    return read


def transient() -> Any:
    """Declare the transient field. The kind must have the query `TABLE_ROW`."""

    def observe(observation: Observation) -> object:
        return {"TABLE": False, "TRANSIENT": True}.get(str(table_column("kind")(observation)), UNKNOWN)

    return keyword(
        "TRANSIENT",
        position=ClausePosition.BEFORE_TYPE,
        observe=observe,
        source="show tables.kind",
        details=(TABLE_ROW.name,),
    )


def check_invalid(observation: Observation) -> Broken | None:
    """Return the reason that Snowflake has marked an object as invalid, or None."""
    if observation.row.get("invalid") != "true":
        return None
    return Broken(str(observation.row.get("invalid_reason") or "Snowflake marked it as invalid"))
