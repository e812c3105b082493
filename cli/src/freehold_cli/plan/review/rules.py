"""The changes of a field that drop data, remove protection or raise cost, as tests of its old and its new value.

A value is None if it is not set, and UNKNOWN if it was not read. A change that cannot be judged counts as a risk.
"""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import dataclass
from math import inf
from typing import Any

from freehold.snowflake.model.observation import UNKNOWN
from freehold_cli.plan.output import Risk

Comparison = Callable[[Any, Any], bool]
"""Takes the old and the new value, which differ, and returns True if the change has the risk."""
Measure = Callable[[Any], float | None]
"""Returns a value as a number, or None if that is not known."""


@dataclass(frozen=True, slots=True)
class FieldRule:
    """A risk of the fields with certain names. `remark` returns a clause about the two values, or an empty string."""

    risk: Risk
    names: Collection[str]
    matches: Comparison
    remark: Callable[[Any, Any], str] = lambda _old, _new: ""


def number(value: Any) -> float | None:
    """Measure a number."""
    return value if isinstance(value, int | float) else None


def limit(value: Any) -> float | None:
    """Measure a limit that does not apply if it is 0 or not set."""
    return inf if value in (None, 0) else number(value)


def rises(measure: Measure = number) -> Comparison:
    """Return the test for an amount that rises, or may rise."""

    def matches(old: Any, new: Any) -> bool:
        before, after = None if old is UNKNOWN else measure(old), measure(new)
        return (inf if after is None else after) > (-inf if before is None else before)

    return matches


def falls(measure: Measure = number) -> Comparison:
    """Return the test for an amount that falls, or may fall. No amount is below 0."""

    def matches(old: Any, new: Any) -> bool:
        before, after = None if old is UNKNOWN else measure(old), measure(new)
        return (after or 0) < (inf if before is None else before)

    return matches


def changes(_old: Any, _new: Any) -> bool:
    """Return True. The values have no order."""
    return True


def is_set(_old: Any, new: Any) -> bool:
    """Return True if the new value is not empty, zero or false."""
    return bool(new)


def loses_value(old: Any, new: Any) -> bool:
    """Return True if a value is unset, turned off or replaced, or a set loses an item."""
    if isinstance(old, frozenset | tuple) and isinstance(new, frozenset | tuple):
        return not set(old) <= set(new)
    return bool(old)


def allows_more(old: Any, new: Any) -> bool:
    """Return True if an allow-list gains an item or is removed. The first items of a list may allow more, too."""
    return not new or loses_value(new, old)
