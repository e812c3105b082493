"""The maps that DESCRIBE INTEGRATION prints as `{a=1, b=2}`, without quotes or escapes."""

from __future__ import annotations

import re

KEY = r"[A-Za-z0-9_.-]+"
_SEPARATOR = re.compile(rf", (?={KEY}=)")


def parse_map(text: str) -> dict[str, str]:
    """Return the entries of a printed map. A value that contains `, key=` is read as two entries.

    Raises:
        ValueError: The text is not a map.
    """
    if not (text.startswith("{") and text.endswith("}")):
        raise ValueError("the value is not in braces")
    return dict(entry.split("=", 1) for entry in _SEPARATOR.split(text[1:-1]) if entry)
