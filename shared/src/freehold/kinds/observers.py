from __future__ import annotations

from freehold.kinds.property import Observe
from freehold.observation import UNKNOWN, Observation


def column(name: str, *, missing: object = UNKNOWN) -> Observe:
    """Return a reader for a (lowercase) SHOW column. It returns `missing` if the account lacks the column."""

    def read(observation: Observation) -> object:
        return observation.row.get(name, missing)

    return read


def parameter_value(key: str) -> Observe:
    """Return a reader for a SHOW PARAMETERS value, which only a deep observation contains."""

    def read(observation: Observation) -> object:
        found = (observation.parameters or {}).get(key)
        return UNKNOWN if found is None else found.value

    return read


def option(word: str) -> Observe:
    """Return a reader that tests the `options` column, which is NULL or a list like "TRANSIENT, MANAGED ACCESS"."""

    def read(observation: Observation) -> object:
        listed = observation.row.get("options")
        return word in (str(listed).split(", ") if listed else [])

    return read


def own_parameter(key: str, level: str) -> Observe:
    """Return a reader for a parameter set on the object itself. An inherited value reads as None.

    Args:
        level: The object type, as it appears in the `level` column.
    """

    def read(observation: Observation) -> object:
        found = (observation.parameters or {}).get(key)
        return UNKNOWN if found is None else found.value if found.level == level else None

    return read


def described(detail: str, name: str) -> Observe:
    """Return a reader for a property in the DESCRIBE result of the query `detail`. `null` reads as None."""

    def read(observation: Observation) -> object:
        rows = (observation.details or {}).get(detail)
        found = next((row["value"] for row in rows or () if row["property"] == name), UNKNOWN)
        return None if found == "null" else found

    return read
