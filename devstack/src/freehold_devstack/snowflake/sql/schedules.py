"""Task schedules: intervals, and cron expressions with a time zone.

https://docs.snowflake.com/en/sql-reference/sql/create-task
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from zoneinfo import available_timezones

from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.errors import SqlError

_INVALID_MESSAGE = "Invalid schedule was specified."

_INTERVAL_PATTERN = re.compile(
    r"\+?(?P<count>\d{1,18})\s(?P<unit>H|HOURS?|M|MINUTES?|S|SECONDS?)\s*", re.IGNORECASE | re.ASCII
)
_NUMBER_PATTERN = re.compile(r"\d{1,18}", re.ASCII)
_SECONDS_PER_UNIT = {"H": 3600, "M": 60, "S": 1}
_MIN_INTERVAL_SECONDS, _MAX_INTERVAL_SECONDS = 10, 11_520 * 60
_SECONDS_PER_DAY = 86_400

_ZONES = frozenset(zone.upper() for zone in available_timezones())
_MONTHS = ("JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC")
_DAYS = ("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT")


def interval_seconds(text: str) -> int | None:
    """Convert `<number> { HOURS | MINUTES | SECONDS }` to seconds. Return None for any other string."""
    match = _INTERVAL_PATTERN.fullmatch(text)
    return None if match is None else int(match["count"]) * _SECONDS_PER_UNIT[match["unit"][0].upper()]


def is_completion_interval(text: str) -> bool:
    """Return True for an interval between 10 seconds and one day."""
    seconds = interval_seconds(text)
    return seconds is not None and _MIN_INTERVAL_SECONDS <= seconds <= _SECONDS_PER_DAY


def check_schedule(text: str) -> None:
    """Raise 999999 unless the schedule is an interval within the limits or a cron expression with a time zone."""
    parts = text.split()
    if [word.upper() for word in parts[:2]] == ["USING", "CRON"]:
        _check_cron(parts[2:])
        return
    seconds = interval_seconds(text)
    if not seconds:
        raise _invalid_schedule_error()
    if seconds < _MIN_INTERVAL_SECONDS:
        raise _schedule_error(f"Cannot set schedule less than {_MIN_INTERVAL_SECONDS} seconds.")
    if seconds > _MAX_INTERVAL_SECONDS:
        raise _schedule_error(f"Cannot set schedule greater than {_MAX_INTERVAL_SECONDS // 60:,} minutes.")


# --- Cron ---


@dataclass(frozen=True)
class _CronField:
    """One field of a cron expression.

    Attributes:
        names: Aliases for numbers, such as JAN.
        last_pattern: Regular expression for the field's `L` (last) syntax, if it has one.
    """

    low: int
    high: int
    names: Mapping[str, int] = field(default_factory=dict)
    last_pattern: str = ""

    def accepts(self, text: str) -> bool:
        return all(self._accepts_item(item) for item in text.upper().split(","))

    def _accepts_item(self, item: str) -> bool:
        if self.last_pattern and re.fullmatch(self.last_pattern, item):
            return True
        span, slash, step = item.partition("/")
        if slash and not (_NUMBER_PATTERN.fullmatch(step) and int(step)):
            return False
        if span == "*":
            return True
        bounds = [self._number(bound) for bound in span.split("-")]
        numbers = [bound for bound in bounds if bound is not None]
        return len(numbers) == len(bounds) <= 2 and numbers == sorted(numbers)

    def _number(self, text: str) -> int | None:
        if text in self.names:
            return self.names[text]
        number = int(text) if _NUMBER_PATTERN.fullmatch(text) else -1
        return number if self.low <= number <= self.high else None


_CRON_FIELDS = (
    _CronField(0, 59),
    _CronField(0, 23),
    _CronField(1, 31, last_pattern="L"),
    _CronField(1, 12, {name: number for number, name in enumerate(_MONTHS, 1)}),
    _CronField(0, 6, {name: number for number, name in enumerate(_DAYS)}, rf"([0-6]|{'|'.join(_DAYS)})L"),
)


def _check_cron(parts: list[str]) -> None:
    if len(parts) < len(_CRON_FIELDS):
        raise _invalid_schedule_error()
    *fields, zone = parts
    if zone.upper() not in _ZONES:
        raise _schedule_error(
            f'{_INVALID_MESSAGE} "{zone}" is not a recognized time zone. '
            "Please specify time zones accepted by the TIMEZONE parameter."
        )
    if len(fields) != len(_CRON_FIELDS) or not all(map(_CronField.accepts, _CRON_FIELDS, fields)):
        raise _invalid_schedule_error()


def _invalid_schedule_error() -> SqlError:
    return _schedule_error(f"{_INVALID_MESSAGE} Please refer to the docs on what constitutes a valid schedule.")


def _schedule_error(text: str) -> SqlError:
    return errors.unnumbered(text, prefix="")
