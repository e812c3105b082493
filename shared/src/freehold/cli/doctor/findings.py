"""Results of the doctor checks."""

from __future__ import annotations

from collections.abc import AsyncIterator, Collection
from dataclasses import dataclass
from enum import StrEnum

_MAX_LISTED_NAMES = 5


class FindingStatus(StrEnum):
    """Severity of a finding."""

    OK = "ok"
    WARNING = "warning"
    ERROR = "error"
    UNKNOWN = "unknown"
    """The check could not run."""


@dataclass(frozen=True, slots=True)
class Finding:
    """One result of a doctor check. `remedy` is empty if there is nothing to fix."""

    status: FindingStatus
    message: str
    remedy: str = ""


Findings = AsyncIterator[Finding]


def summarize_names(names: Collection[str]) -> str:
    """Join the first few names in sorted order and append the number of remaining ones."""
    more = f" and {len(names) - _MAX_LISTED_NAMES:,} more" if len(names) > _MAX_LISTED_NAMES else ""
    return ", ".join(sorted(names)[:_MAX_LISTED_NAMES]) + more
