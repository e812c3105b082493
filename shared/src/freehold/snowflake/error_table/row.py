"""Known Snowflake errors and their classification by number, message or SQLSTATE.

Snowflake publishes no complete list, so this table is based on its documentation and the source code of its clients. It
omits 333333 and 333334 (statement in progress) and Native App errors that no kind can encounter. Errors raised by
procedures have their own negative numbers and SQLSTATE P0001.
"""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class KnownError:
    """A group of Snowflake errors with the same meaning.

    Attributes:
        numbers: Error numbers without leading zeros. Empty if no number is publicly known.
        description: Short description of the problem.
        remedy: Suggested fix in full sentences. Empty if Snowflake's message is sufficient.
        pattern: Regular expression that identifies the error by part of its message instead of a number.
        unconfirmed: True if the error is known only from third parties, not from Snowflake or an observed response.
    """

    numbers: tuple[int, ...]
    description: str
    remedy: str = ""
    pattern: str = ""
    unconfirmed: bool = False


def by_message(pattern: str, description: str, remedy: str = "") -> KnownError:
    """Return an entry that matches by message, for an error whose number is not publicly known."""
    return KnownError((), description, remedy, pattern)
