"""Observed state of a Snowflake object, and readers that extract field values from it.

An observation is plain data that the client layer passes to the planner.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Final, Literal

Row = Mapping[str, object]
"""A result row. It maps lowercase column names to driver values (str, int, datetime, None and so on)."""


class Unknown:
    """Sentinel for a value that was not read, because the account lacks the column or the observation is shallow."""

    def __repr__(self) -> str:
        return "UNKNOWN"


UNKNOWN: Final = Unknown()


@dataclass(frozen=True, slots=True)
class Parameter:
    """A row of SHOW PARAMETERS.

    Attributes:
        value: The effective value.
        level: Level at which the value is set, such as `DATABASE` or `ACCOUNT`. Empty for the Snowflake default.
    """

    value: str
    level: str


@dataclass(frozen=True, slots=True)
class Observation:
    """The state of one object, as visible to our role.

    Attributes:
        row: The SHOW row that matches the exact name.
        parameters: SHOW PARAMETERS by key. None for a shallow observation.
        details: Rows of the detail queries, by query name. None for a shallow observation.
        unreadable: Snowflake's error message if the role may not read more than the SHOW row.
        broken: Snowflake's error message if the object cannot be read because it is no longer functional.
        cached: The row comes from an earlier, shared query. It can show that no action is needed, but must not trigger
            one.
    """

    row: Row
    parameters: Mapping[str, Parameter] | None = None
    details: Mapping[str, tuple[Row, ...]] | None = field(default=None)
    unreadable: str = ""
    broken: str = ""
    cached: bool = False

    @property
    def created_on(self) -> datetime:
        """Creation time of this object instance. A different value means that the object was replaced."""
        value = self.row["created_on"]
        if not isinstance(value, datetime):
            raise TypeError(f"created_on is {value!r}, a timestamp was expected")
        return value

    @property
    def has_created_on(self) -> bool:
        """True if the row has a creation time. It may be missing if the role cannot read the object."""
        return isinstance(self.row.get("created_on"), datetime)

    @property
    def owner(self) -> str | None:
        """The role that owns the object, or None if Snowflake does not report it."""
        value = self.row.get("owner")
        return value if isinstance(value, str) and value else None


Depth = Literal["shallow", "deep"]
