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
_DURATION_WORD = re.compile(r"[0-9]{1,12}|[^0-9\s,]+")
_UNIT_SECONDS = {
    **dict.fromkeys(("s", "sec", "secs", "second", "seconds"), 1),
    **dict.fromkeys(("m", "min", "mins", "minute", "minutes"), 60),
    **dict.fromkeys(("h", "hr", "hrs", "hour", "hours"), 3600),
    **dict.fromkeys(("d", "day", "days"), 86_400),
    **dict.fromkeys(("w", "week", "weeks"), 7 * 86_400),
}

MIN_INTERVAL_SECONDS, MAX_INTERVAL_SECONDS = 10, 8 * 86_400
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
class _CronField:
    """Syntax of one cron field. `aliases` name the values from `low` up. `last` matches "last of the month"."""

    name: str
    low: int
    high: int
    aliases: Sequence[str] = ()
    last: str = ""

    def check(self, text: str) -> None:
        for item in text.split(","):
            if not (self.last and re.fullmatch(self.last, item)) and not self._is_range(item):
                raise InvalidSchedule(f"invalid {self.name} {text!r} in cron expression")

    def _is_range(self, item: str) -> bool:
        """Return True if the item is `*`, a number or a range, with an optional step."""
        span, slash, step = item.partition("/")
        if slash and not (step.isascii() and step.isdigit() and int(step)):
            return False
        numbers = [self._number(each) for each in span.split("-")] if span != "*" else [self.low]
        within = [each for each in numbers if each is not None and self.low <= each <= self.high]
        return len(within) == len(numbers) <= 2 and within == sorted(within)

    def _number(self, text: str) -> int | None:
        if text in self.aliases:
            return self.low + self.aliases.index(text)
        return int(text) if re.fullmatch("[0-9]{1,2}", text) else None


_MONTHS = ("JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC")
_DAYS = ("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT")
_CRON_FIELDS = (
    _CronField("minute", 0, 59),
    _CronField("hour", 0, 23),
    _CronField("day of month", 1, 31, last="L"),
    _CronField("month", 1, 12, _MONTHS),
    _CronField("day of week", 0, 6, _DAYS, last=f"([0-6]|{'|'.join(_DAYS)})L"),
)


def parse_schedule(text: str) -> Interval | Cron:
    """Parse a schedule, or raise InvalidSchedule. Equivalent schedules compare equal."""
    if interval := _INTERVAL.fullmatch(text):
        return _parse_interval(interval, text)
    if cron := _CRON.fullmatch(text):
        fields = tuple(cron["fields"].upper().split())
        for field, each in zip(_CRON_FIELDS, fields, strict=True):
            field.check(each)
        return Cron(fields, cron["zone"])
    raise InvalidSchedule(
        f"invalid schedule {text!r}; use '<n> MINUTES' (or HOURS, SECONDS), or 'USING CRON <minute> <hour> "
        "<day of month> <month> <day of week> <time zone>'"
    )


def parse_duration(text: str) -> int | None:
    """Return the seconds of a duration that Snowflake prints, such as `1 minute, 30 seconds`, or None."""
    words = _DURATION_WORD.findall(text.lower().replace(" and ", " "))
    if not words or len(words) % 2:
        return None
    seconds = 0
    for count, unit in zip(words[::2], words[1::2], strict=True):
        if not count.isdecimal() or unit not in _UNIT_SECONDS:
            return None
        seconds += int(count) * _UNIT_SECONDS[unit]
    return seconds


def format_duration(seconds: int) -> str:
    """Return a duration in one unit, which is the only form that statements accept."""
    return f"{seconds} seconds" if seconds % 60 else f"{seconds // 60} minutes"


def validate_cron(text: str) -> None:
    """Raise InvalidSchedule unless `text` is a standard five-field cron expression, without "last of the month"."""
    fields = text.upper().split()
    if len(fields) != len(_CRON_FIELDS):
        raise InvalidSchedule(f"cron expression {text!r} must have {len(_CRON_FIELDS)} fields, but has {len(fields)}")
    for field, each in zip(_CRON_FIELDS, fields, strict=True):
        replace(field, last="").check(each)


def _parse_interval(match: re.Match[str], text: str) -> Interval:
    seconds = int(match["number"][:12]) * _UNIT_SECONDS[match["unit"][0].casefold()]
    if not MIN_INTERVAL_SECONDS <= seconds <= MAX_INTERVAL_SECONDS:
        raise InvalidSchedule(
            f"interval {text!r} must be between {MIN_INTERVAL_SECONDS} seconds and {MAX_INTERVAL_SECONDS // 3600} hours"
        )
    return Interval(seconds)
