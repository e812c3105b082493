"""Parse the schedules of tasks, alerts and replication: an interval, or a cron expression with a time zone.

See SCHEDULE under "CREATE TASK" in the Snowflake SQL reference.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace

_INTERVAL = re.compile(r"\+?(?P<number>[0-9]+)\s(?P<unit>HOURS?|H|MINUTES?|M|SECONDS?|S)\s*", re.IGNORECASE)
_CRON = re.compile(
    r"USING\s+CRON\s+(?P<fields>(?:\S+\s+){5})(?P<zone>[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*)\s*", re.IGNORECASE
)
_SECONDS = {"H": 3600, "M": 60, "S": 1}

SHORTEST, LONGEST = 10, 8 * 86_400
"""Inclusive bounds of an interval."""


class InvalidSchedule(ValueError):
    """The string is not a valid schedule."""


@dataclass(frozen=True, slots=True)
class Interval:
    """A schedule with a fixed interval between runs."""

    seconds: int


@dataclass(frozen=True, slots=True)
class Cron:
    """A cron schedule.

    Attributes:
        fields: Minute, hour, day of month, month and day of week, in uppercase.
        zone: Name of the time zone. Only Snowflake checks that it exists.
    """

    fields: tuple[str, ...]
    zone: str


@dataclass(frozen=True, slots=True)
class _Field:
    """Syntax of one field of a cron expression.

    Attributes:
        name: Name used in error messages.
        low: Minimum value.
        high: Maximum value.
        aliases: Names for consecutive values, starting at `low`.
        last: Pattern of the "last of the month" syntax, if the field has one.
    """

    name: str
    low: int
    high: int
    words: Sequence[str] = ()
    last: str = ""

    def check(self, text: str) -> None:
        for item in text.split(","):
            if not (self.last and re.fullmatch(self.last, item)) and not self._is_range(item):
                raise InvalidSchedule(f"{text!r} is no {self.name} of a cron expression")

    def _is_range(self, item: str) -> bool:
        """Return True if the item is `*`, a number or a range, with an optional step."""
        span, slash, step = item.partition("/")
        if slash and not (step.isascii() and step.isdigit() and int(step)):
            return False
        numbers = [self._number(each) for each in span.split("-")] if span != "*" else [self.low]
        within = [each for each in numbers if each is not None and self.low <= each <= self.high]
        return len(within) == len(numbers) <= 2 and within == sorted(within)

    def _number(self, text: str) -> int | None:
        if text in self.words:
            return self.low + self.words.index(text)
        return int(text) if re.fullmatch("[0-9]{1,2}", text) else None


_MONTHS = ("JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC")
_DAYS = ("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT")
_FIELDS = (
    _Field("minute", 0, 59),
    _Field("hour", 0, 23),
    _Field("day of month", 1, 31, last="L"),
    _Field("month", 1, 12, _MONTHS),
    _Field("day of week", 0, 6, _DAYS, last=f"([0-6]|{'|'.join(_DAYS)})L"),
)


def parse(text: str) -> Interval | Cron:
    """Parse a schedule. Equivalent schedules compare equal.

    Raises:
        InvalidSchedule: The schedule is malformed or out of range.
    """
    if interval := _INTERVAL.fullmatch(text):
        return _interval(interval, text)
    if cron := _CRON.fullmatch(text):
        fields = tuple(cron["fields"].upper().split())
        for field, each in zip(_FIELDS, fields, strict=True):
            field.check(each)
        return Cron(fields, cron["zone"])
    raise InvalidSchedule(
        f"{text!r} is no schedule: write '<n> MINUTES' (or HOURS, SECONDS), or 'USING CRON <minute> <hour> "
        "<day of month> <month> <day of week> <time zone>'"
    )


def check_fields(text: str) -> None:
    """Validate a standard five-field cron expression, which has no "last of the month" syntax.

    Raises:
        InvalidSchedule: The expression is malformed.
    """
    fields = text.upper().split()
    if len(fields) != len(_FIELDS):
        raise InvalidSchedule(f"{text!r} has {len(fields)} fields instead of {len(_FIELDS)}")
    for field, each in zip(_FIELDS, fields, strict=True):
        replace(field, last="").check(each)


def _interval(found: re.Match[str], text: str) -> Interval:
    seconds = int(found["number"][:12]) * _SECONDS[found["unit"][0].upper()]
    if not SHORTEST <= seconds <= LONGEST:
        raise InvalidSchedule(f"{text!r} isn't between {SHORTEST} seconds and {LONGEST // 3600} hours")
    return Interval(seconds)
