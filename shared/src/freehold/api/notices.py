"""Notices: facts about a resource that do not affect its readiness. They share one condition.

Each notice is found by its own step, and not every reconcile runs every step. `status.notices` therefore stores them
one by one. The condition is derived from that list, and no code reads its message.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from freehold.api.reasons import Reason
from freehold.api.stored import Stored
from freehold.base.text import truncate_middle

NOTICE_REASONS = (
    Reason.OWNERSHIP_NOT_VERIFIED,
    Reason.RENAMED_EXTERNALLY,
    Reason.CONFIRMATION_REQUIRED,
    Reason.NO_MATCH,
    Reason.VALUE_UNREADABLE,
    Reason.NOT_ALLOWED_BY_OWNER,
    Reason.FUTURE_GRANT_OVERRIDDEN,
    Reason.MEMBER_NOT_FOUND,
    Reason.OBJECT_NOT_FOUND,
    Reason.TOO_MANY_GRANTS,
    Reason.GRANTED_AT_RESYNC,
    Reason.PRIVILEGE_NOT_SUPPORTED,
    Reason.GRANTS_IN_CLONES,
)
"""The reasons of notices, in the order of the status. Those that can mean more access than intended come first."""

UNDECLARED_ACCESS = "UndeclaredAccess"
"""Reason of the notice of a PostgresDatabase that fires an alert: a login can do more than is declared."""

_MAX_MESSAGE_BYTES = 32_000 // len(NOTICE_REASONS)
"""Size limit of one message, so that all notices fit in the 32 KiB of a condition's message."""


class Notice(Stored):
    """A fact about the resource that does not affect its readiness."""

    reason: str
    """Machine-readable reason. A resource has at most one notice for each reason."""
    message: str
    """Human-readable details."""


def merge_notices(stored: Iterable[Notice], found: Mapping[Reason, str]) -> list[Notice]:
    """Return the notices after a reconcile that has `found` these messages.

    An empty message removes a notice. A reason that is not in `found` was not checked, and keeps its stored notice.
    """
    messages = {notice.reason: notice.message for notice in stored}
    for reason, message in found.items():
        messages[reason] = truncate_middle(message, _MAX_MESSAGE_BYTES)
    return [Notice(reason=reason.value, message=messages[reason]) for reason in NOTICE_REASONS if messages.get(reason)]


def format_notices(notices: Sequence[Notice]) -> str:
    """Return the message of the condition. Several notices get one line each, which starts with the reason."""
    if len(notices) == 1:
        return notices[0].message
    return "\n".join(f"{notice.reason}: {notice.message}" for notice in notices)
