"""Casts between data types, limited to those that the emulator's SELECT needs."""

import json
import math
import re
from collections.abc import Callable, Mapping
from datetime import UTC, date, datetime, timedelta
from decimal import ROUND_HALF_UP, Context, Decimal
from zoneinfo import ZoneInfo

from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.datatypes import DataType
from freehold_devstack.snowflake.sql.parser import phrases
from freehold_devstack.snowflake.sql.results import Cell, ResultColumn

_WIRE_TYPES = {
    **{
        base: base.lower()
        for base in phrases("""
            ARRAY, BINARY, BOOLEAN, DATE, DECFLOAT, OBJECT, TIME, TIMESTAMP_LTZ, TIMESTAMP_NTZ, TIMESTAMP_TZ, VARIANT,
            VECTOR
        """)
    },
    "FLOAT": "real",
    "NUMBER": "fixed",
    "VARCHAR": "text",
}
"""Wire names of the data types that a result column can have."""

_BOOLEANS = {
    **dict.fromkeys(("true", "t", "yes", "y", "on", "1"), True),
    **dict.fromkeys(("false", "f", "no", "n", "off", "0"), False),
}
_NANOSECOND_DIGITS = 9
"""Fractional-second digits used during conversion."""
_NANOSECONDS_PER_SECOND = 1_000_000_000
_NUMBER = re.compile(r"\s*([+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:E[+-]?\d{1,5})?)\s*", re.ASCII | re.IGNORECASE)
_HEXADECIMAL = re.compile(r"(?:[0-9A-F]{2})*", re.IGNORECASE | re.ASCII)
_DECIMAL_CONTEXT = Context(prec=80)
"""Decimal context with enough precision for any NUMBER."""
_DECFLOAT_EXPONENTS = range(-16383, 16385)
_DAY = r"(\d{4}-\d{2}-\d{2})"
_TIME = r"(\d{1,2}):(\d{2})(?::(\d{2})(?:\.(\d{1,9}))?)?"
_DATE = re.compile(_DAY, re.ASCII)
_CLOCK = re.compile(_TIME, re.ASCII)
_TIMESTAMP = re.compile(rf"{_DAY}(?:[ T]{_TIME})?\s*(Z|[+-](?:0\d|1[0-4]):?[0-5]\d)?", re.ASCII)


def result_column(name: str, data_type: DataType) -> ResultColumn:
    """Return the result column for an expression of this type.

    Raises:
        SqlError: 000002 for a type that the emulator cannot return.
    """
    if data_type.base not in _WIRE_TYPES:
        raise errors.unsupported(f"SELECT of {data_type.base}")
    wire, arguments = _WIRE_TYPES[data_type.base], data_type.arguments
    match wire:
        case "fixed":
            return ResultColumn(name, wire, precision=arguments[0], scale=arguments[1])
        case "decfloat":
            return ResultColumn(name, wire, precision=arguments[0])
        case "text" | "binary":
            return ResultColumn(name, wire, length=arguments[0])
        case "vector":
            element = _WIRE_TYPES["FLOAT" if data_type.elements[0].type.base == "FLOAT" else "NUMBER"]
            return ResultColumn(name, wire, dimension=arguments[0], element=element)
        case "time" | "timestamp_ltz" | "timestamp_ntz" | "timestamp_tz":
            return ResultColumn(name, wire, scale=arguments[0])
        case _:
            return ResultColumn(name, wire)


def convert(value: Cell, source: DataType, target: DataType, zone: str) -> Cell:
    """Cast a value from one type to another.

    Args:
        zone: The session's time zone.

    Raises:
        SqlError: 000002 for an unsupported cast, or Snowflake's data error for an invalid value.
    """
    if value is None or source == target:
        return value
    if source.base == "VARCHAR" and isinstance(value, str):
        if target.base not in _FROM_TEXT:
            raise errors.unsupported(f"CAST of VARCHAR AS {target.base}")
        return _FROM_TEXT[target.base](value, target, zone)
    if source.base == "NUMBER" and target.base in _FROM_NUMBER:
        text = f"{value:f}" if isinstance(value, Decimal) else str(value)
        return _FROM_NUMBER[target.base](text, target, zone)
    if source.base in {"OBJECT", "ARRAY", "VARIANT"} and target.base in _FROM_JSON:
        return _FROM_JSON[target.base](str(value), target, zone)
    raise errors.unsupported(f"CAST of {source.base} AS {target.base}")


def _to_varchar(value: str, target: DataType, _zone: str) -> Cell:
    if len(value) > target.arguments[0]:
        raise errors.text_too_long(value)
    return value


def _to_number(value: str, target: DataType, _zone: str) -> Cell:
    precision, scale = target.arguments
    parsed, limit = _parse_decimal(value), Decimal(1).scaleb(precision - scale)
    if abs(parsed) >= limit:
        raise errors.out_of_range(value)
    rounded = parsed.quantize(Decimal(1).scaleb(-scale), ROUND_HALF_UP, _DECIMAL_CONTEXT)
    if abs(rounded) >= limit:
        raise errors.out_of_range(value)
    return rounded if scale else int(rounded)


def _parse_decimal(value: str) -> Decimal:
    number = _NUMBER.fullmatch(value)
    if number is None:
        raise errors.not_recognized("Numeric", value)
    return Decimal(number[1])


def _to_float(value: str, _target: DataType, _zone: str) -> Cell:
    parsed = float(_parse_decimal(value))
    if math.isinf(parsed):
        raise errors.out_of_range(value)
    return parsed


def _to_decfloat(value: str, target: DataType, _zone: str) -> Cell:
    parsed = Context(prec=target.arguments[0], rounding=ROUND_HALF_UP).create_decimal(_parse_decimal(value))
    if parsed and parsed.adjusted() not in _DECFLOAT_EXPONENTS:
        raise errors.out_of_range(value)
    return parsed


def _to_boolean(value: str, _target: DataType, _zone: str) -> Cell:
    try:
        return _BOOLEANS[value.lower()]
    except KeyError:
        raise errors.not_recognized("Boolean", value) from None


def _to_date(value: str, _target: DataType, _zone: str) -> Cell:
    if _DATE.fullmatch(value) is None:
        raise errors.not_recognized("Date", value)
    return (_parse_date(value, "Date", value) - date(1970, 1, 1)).days


def _parse_date(text: str, kind: str, value: str) -> date:
    try:
        return date.fromisoformat(text)
    except ValueError:
        raise errors.not_recognized(kind, value) from None


def _to_time(value: str, target: DataType, _zone: str) -> Cell:
    clock = _CLOCK.fullmatch(value)
    if clock is None:
        raise errors.not_recognized("Time", value)
    return _to_scale_units(_nanoseconds_since_midnight(clock.groups(), "Time", value), target)


def _to_scale_units(nanoseconds: int, target: DataType) -> int:
    scale: int = 10 ** (_NANOSECOND_DIGITS - target.arguments[0])
    return nanoseconds // scale


def _nanoseconds_since_midnight(clock: tuple[str | None, ...], kind: str, value: str) -> int:
    """Return the nanoseconds since midnight."""
    hours, minutes, seconds = (int(part or 0) for part in clock[:3])
    if hours > 23 or minutes > 59 or seconds > 59:
        raise errors.not_recognized(kind, value)
    fraction = int((clock[3] or "0").ljust(_NANOSECOND_DIGITS, "0"))
    return (hours * 3600 + minutes * 60 + seconds) * _NANOSECONDS_PER_SECOND + fraction


def _to_timestamp(value: str, target: DataType, zone: str) -> Cell:
    """Return the wall-clock time for NTZ, the instant for LTZ, and the instant with its offset for TZ."""
    match = _TIMESTAMP.fullmatch(value)
    if match is None:
        raise errors.not_recognized("Timestamp", value)
    day, *clock, offset = match.groups()
    since_epoch = _parse_date(day, "Timestamp", value) - date(1970, 1, 1)
    wall = since_epoch.days * 86_400 * _NANOSECONDS_PER_SECOND + _nanoseconds_since_midnight(
        tuple(clock), "Timestamp", value
    )
    minutes = _utc_offset_minutes(offset, wall, zone)
    instant = wall if target.base == "TIMESTAMP_NTZ" else wall - minutes * 60 * _NANOSECONDS_PER_SECOND
    units = _to_scale_units(instant, target)
    return (units, minutes) if target.base == "TIMESTAMP_TZ" else units


def _utc_offset_minutes(explicit: str | None, wall: int, zone: str) -> int:
    """Return the UTC offset in minutes: the explicit one, or else the zone's offset at that time."""
    if explicit is None:
        wall_time = datetime(1970, 1, 1, tzinfo=UTC) + timedelta(seconds=wall // _NANOSECONDS_PER_SECOND)
        offset = wall_time.replace(tzinfo=ZoneInfo(zone)).utcoffset()
        return 0 if offset is None else int(offset.total_seconds()) // 60
    if explicit == "Z":
        return 0
    digits = explicit[1:].replace(":", "")
    return (-1 if explicit[0] == "-" else 1) * (int(digits[:2]) * 60 + int(digits[2:]))


def _to_binary(value: str, target: DataType, _zone: str) -> Cell:
    if _HEXADECIMAL.fullmatch(value) is None:
        raise errors.not_hexadecimal(value)
    parsed = bytes.fromhex(value)
    if len(parsed) > target.arguments[0]:
        raise errors.text_too_long(value)
    return parsed


def _to_variant(value: str, _target: DataType, _zone: str) -> Cell:
    return json.dumps(value)


def _json_cast(kind: type[list[object]] | type[dict[str, object]]) -> Callable[[str, DataType, str], Cell]:
    def parse(value: str, target: DataType, _zone: str) -> Cell:
        if not isinstance(parsed := json.loads(value), kind):
            raise errors.failed_cast(_compact_json(parsed), target.base)
        return value

    return parse


def _to_vector(value: str, target: DataType, _zone: str) -> Cell:
    parsed = json.loads(value)
    number = float | int if target.elements[0].type.base == "FLOAT" else int
    has_dimension = isinstance(parsed, list) and len(parsed) == target.arguments[0]
    if not (has_dimension and all(isinstance(each, number) and not isinstance(each, bool) for each in parsed)):
        raise errors.failed_cast(_compact_json(parsed), target.base)
    return _compact_json(parsed)


def _compact_json(value: object) -> str:
    return json.dumps(value, separators=(",", ":"), ensure_ascii=False)


def _identity(value: str, _target: DataType, _zone: str) -> Cell:
    return value


_Conversion = Callable[[str, DataType, str], Cell]

_FROM_NUMBER: Mapping[str, _Conversion] = {
    "VARCHAR": _to_varchar,
    "NUMBER": _to_number,
    "FLOAT": _to_float,
    "DECFLOAT": _to_decfloat,
    "VARIANT": _identity,
}
_FROM_TEXT: Mapping[str, _Conversion] = {
    **_FROM_NUMBER,
    "BOOLEAN": _to_boolean,
    "DATE": _to_date,
    "TIME": _to_time,
    "TIMESTAMP_LTZ": _to_timestamp,
    "TIMESTAMP_NTZ": _to_timestamp,
    "TIMESTAMP_TZ": _to_timestamp,
    "BINARY": _to_binary,
    "VARIANT": _to_variant,
}
_FROM_JSON: Mapping[str, _Conversion] = {
    "VARIANT": _identity,
    "OBJECT": _json_cast(dict),
    "ARRAY": _json_cast(list),
    "VECTOR": _to_vector,
}


def parse_json(value: Cell) -> Cell:
    """Evaluate PARSE_JSON. Return the JSON in Snowflake's format, or None for a NULL or blank input.

    Raises:
        SqlError: 100069 for invalid JSON or a duplicate key.
    """
    if value is None or not str(value).strip():
        return None
    try:
        return format_json(
            json.loads(str(value), object_pairs_hook=_object_without_duplicates, parse_constant=_reject_constant)
        )
    except (ValueError, RecursionError) as error:
        raise errors.bad_json(str(error)) from None


def _object_without_duplicates(pairs: list[tuple[str, object]]) -> dict[str, object]:
    members = dict(pairs)
    if len(members) < len(pairs):
        names = [name for name, _ in pairs]
        duplicate = next(name for name in names if names.count(name) > 1)
        raise ValueError(f'duplicate object attribute "{duplicate}"')
    return members


def _reject_constant(word: str) -> object:
    raise ValueError(f'unknown keyword "{word}"')


def format_json(value: object) -> str:
    """Format JSON as Snowflake does: indented, with sorted keys."""
    return json.dumps(value, indent=2, sort_keys=True, ensure_ascii=False)
