from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from freehold.kinds.account.providerconfig import CONFIRMED_UNTIL

EXAMPLE_TIMESTAMP = "2006-01-02T15:04:05Z"
"""Example RFC 3339 timestamp for messages."""


def deletions_confirmed_until(annotations: Mapping[str, str]) -> datetime | None:
    """Return the time until which a ProviderConfig's drop limit is lifted, or None if it is unset or invalid."""
    try:
        time = datetime.fromisoformat(annotations.get(CONFIRMED_UNTIL, ""))
    except ValueError:
        return None
    return time if time.tzinfo else None


def invalid_confirmation(annotations: Mapping[str, str]) -> str | None:
    """Return the value of the confirm-deletions-until annotation if it is malformed, or None."""
    text = annotations.get(CONFIRMED_UNTIL)
    return text if text and not deletions_confirmed_until(annotations) else None


def confirmation_error(annotations: Mapping[str, str]) -> str | None:
    """Return an error message if the confirm-deletions-until annotation is malformed, or None."""
    text = invalid_confirmation(annotations)
    if text is None:
        return None
    return f"annotation {CONFIRMED_UNTIL} is {text!r}, which is no time and confirms nothing: write it as {EXAMPLE_TIMESTAMP}"
