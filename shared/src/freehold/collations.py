from __future__ import annotations

import re
from collections import Counter

_LOCALE = re.compile(r"[a-z]{2,3}(?:_[a-z0-9]+)*|utf8|bin")

_SPECIFIER_GROUPS = (
    ("ci", "cs"),
    ("ai", "as"),
    ("pi", "ps"),
    ("fl", "fu"),
    ("upper", "lower"),
    ("trim", "ltrim", "rtrim"),
)
"""Mutually exclusive collation specifiers for case, accents, punctuation, first letter, conversion and trimming."""
_GROUP_BY_SPECIFIER = {specifier: specifiers for specifiers in _SPECIFIER_GROUPS for specifier in specifiers}


class InvalidCollation(ValueError):
    """The string is not a valid collation specification."""


def check_collation(text: str) -> None:
    """Validate a case-insensitive collation specification. An empty string means no collation.

    A specification is an optional locale and specifiers, joined by hyphens ("Collation support" in the Snowflake SQL
    reference).

    Raises:
        InvalidCollation: A specifier is unknown or conflicts with another one.
    """
    first, *others = text.lower().split("-")
    specifiers = (
        others if first not in _GROUP_BY_SPECIFIER and (not text or _LOCALE.fullmatch(first)) else [first, *others]
    )
    for specifier in specifiers:
        if specifier not in _GROUP_BY_SPECIFIER:
            known = ", ".join(_GROUP_BY_SPECIFIER)
            raise InvalidCollation(
                f"{text!r} is no collation: {specifier!r} is neither a locale in front nor one of {known}"
            )
    for group, count in Counter(_GROUP_BY_SPECIFIER[specifier] for specifier in specifiers).items():
        if count > 1:
            raise InvalidCollation(f"{text!r} is no collation: keep one of {', '.join(group)}")
