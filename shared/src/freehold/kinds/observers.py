from __future__ import annotations

from freehold.kinds.property import FieldReader
from freehold.observation import UNKNOWN, Observation


def column(name: str, *, missing: object = UNKNOWN) -> FieldReader:
    """Return a reader for a (lowercase) SHOW column. It returns `missing` if the account lacks the column."""

    def read(observation: Observation) -> object:
        return observation.row.get(name, missing)

    return read


def parameter_value(key: str) -> FieldReader:
    """Return a reader for a SHOW PARAMETERS value, which only a deep observation contains."""

    def read(observation: Observation) -> object:
        parameter = (observation.parameters or {}).get(key)
        return UNKNOWN if parameter is None else parameter.value

    return read


def option(keyword: str) -> FieldReader:
    """Return a reader that tests the `options` column, which is NULL or a list like "TRANSIENT, MANAGED ACCESS"."""

    def read(observation: Observation) -> object:
        options = observation.row.get("options")
        return keyword in (str(options).split(", ") if options else [])

    return read


def object_level_parameter(key: str, level: str) -> FieldReader:
    """Return a reader for a parameter set on the object itself. An inherited value reads as None.

    Args:
        level: The object type, as it appears in the `level` column.
    """

    def read(observation: Observation) -> object:
        parameter = (observation.parameters or {}).get(key)
        return UNKNOWN if parameter is None else parameter.value if parameter.level == level else None

    return read


def describe_property(detail: str, name: str) -> FieldReader:
    """Return a reader for a property in the DESCRIBE result of the query `detail`. `null` reads as None."""

    def read(observation: Observation) -> object:
        rows = (observation.details or {}).get(detail)
        value = next((row["value"] for row in rows or () if row["property"] == name), UNKNOWN)
        return None if value == "null" else value

    return read
