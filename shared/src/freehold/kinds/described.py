from __future__ import annotations

from freehold.kinds.property import FieldReader
from freehold.observation import UNKNOWN, Observation

DESCRIBE_QUERY = "describe"
"""Name of the DESCRIBE detail query."""


def owner_only_property(name: str, *, missing: object = UNKNOWN) -> FieldReader:
    """Return a reader for a property in the DESCRIBE result of a function, procedure or stage.

    NULL reads as UNKNOWN, because Snowflake hides some values from roles other than the owner. The reader uses
    `missing` if there is no such row.
    """

    def read(observation: Observation) -> object:
        rows = (observation.details or {}).get(DESCRIBE_QUERY)
        if rows is None:
            return UNKNOWN
        value = next((row.get("value") for row in rows if row.get("property") == name), missing)
        return UNKNOWN if value in (None, "null") else value

    return read
