from __future__ import annotations

import re
from collections.abc import Mapping
from types import MappingProxyType

from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.error_table import logins, specs, waits
from freehold.snowflake.error_table.row import KnownError

KNOWN_ERRORS: Mapping[ErrorClass, tuple[KnownError, ...]] = MappingProxyType(
    {
        ErrorClass.TERMINAL: specs.TERMINAL_ERRORS,
        ErrorClass.SYNTAX: specs.SYNTAX_ERRORS,
        ErrorClass.UNSUPPORTED: specs.UNSUPPORTED_ERRORS,
        ErrorClass.PERMISSION: waits.PERMISSION_ERRORS,
        ErrorClass.MISSING: waits.MISSING_ERRORS,
        ErrorClass.EXISTS: waits.EXISTS_ERRORS,
        ErrorClass.CONFLICT: waits.CONFLICT_ERRORS,
        ErrorClass.AUTHENTICATION: logins.AUTHENTICATION_ERRORS,
        ErrorClass.SESSION: logins.SESSION_ERRORS,
        ErrorClass.THROTTLED: waits.THROTTLED_ERRORS,
        ErrorClass.TRANSIENT: waits.TRANSIENT_ERRORS,
    }
)
"""All known errors, by class."""

SQLSTATES: Mapping[ErrorClass, tuple[str, ...]] = MappingProxyType(
    {
        ErrorClass.TERMINAL: ("22023", "22000", "42601", "42P13", "42S21", "42602", "23001", "P0000", "P0001"),
        ErrorClass.SYNTAX: ("42000",),
        ErrorClass.UNSUPPORTED: ("0A000",),
        ErrorClass.PERMISSION: ("42501",),
        ErrorClass.MISSING: ("02000", "42S02", "57P03"),
        ErrorClass.EXISTS: ("42710",),
        ErrorClass.CONFLICT: ("2BP01", "23505", "55000", "03000"),
        ErrorClass.AUTHENTICATION: ("28",),
        ErrorClass.TRANSIENT: ("57014", "XX000", "08"),
    }
)
"""Fallback for errors with an unknown number and message: a full SQLSTATE or its first two characters."""

_BY_NUMBER = {
    number: (error_class, entry)
    for error_class, entries in KNOWN_ERRORS.items()
    for entry in entries
    for number in entry.numbers
}
_BY_PATTERN = tuple(
    (error_class, entry) for error_class, entries in KNOWN_ERRORS.items() for entry in entries if entry.pattern
)
_BY_SQLSTATE = {state: error_class for error_class, states in SQLSTATES.items() for state in states}


def find_known_error(number: int | None, message: str = "") -> tuple[ErrorClass, KnownError] | None:
    """Find an error by number, then by message. Return its class and entry, or None if it is unknown."""
    if number in _BY_NUMBER:
        return _BY_NUMBER[number]
    return next((each for each in _BY_PATTERN if re.search(each[1].pattern, message)), None)


def classify(number: int | None, sqlstate: str | None = None, message: str = "") -> ErrorClass:
    """Classify a server error by number, then by message, then by SQLSTATE."""
    if known := find_known_error(number, message):
        return known[0]
    state = sqlstate or ""
    return _BY_SQLSTATE.get(state) or _BY_SQLSTATE.get(state[:2], ErrorClass.UNKNOWN)
