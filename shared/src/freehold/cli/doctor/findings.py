from __future__ import annotations

from collections.abc import AsyncIterator, Collection
from dataclasses import dataclass
from enum import StrEnum

_NAMED = 5


class Status(StrEnum):
    """Severity of a finding."""

    OK = "ok"
    WARNING = "warning"
    ERROR = "error"
    UNKNOWN = "unknown"
    """The check could not run."""


@dataclass(frozen=True, slots=True)
class Finding:
    """One result of a doctor check. `remedy` is empty if there is nothing to fix."""

    status: Status
    message: str
    remedy: str = ""


Findings = AsyncIterator[Finding]


def some(names: Collection[str]) -> str:
    """Join the first few names in sorted order and append the number of remaining ones."""
    more = f" and {len(names) - _NAMED:,} more" if len(names) > _NAMED else ""
    return ", ".join(sorted(names)[:_NAMED]) + more
