from __future__ import annotations

import re
from collections import Counter

_LOCALE = re.compile(r"[a-z]{2,3}(?:_[a-z0-9]+)*|utf8|bin")

_ALTERNATIVES = (
    ("ci", "cs"),
    ("ai", "as"),
    ("pi", "ps"),
    ("fl", "fu"),
    ("upper", "lower"),
    ("trim", "ltrim", "rtrim"),
)
"""Mutually exclusive collation specifiers for case, accents, punctuation, first letter, conversion and trimming."""
_ABOUT = {word: words for words in _ALTERNATIVES for word in words}


class InvalidCollation(ValueError):
    """The string is not a valid collation specification."""


def check(text: str) -> None:
    """Validate a case-insensitive collation specification. An empty string means no collation.

    A specification is an optional locale and specifiers, joined by hyphens ("Collation support" in the Snowflake SQL
    reference).

    Raises:
        InvalidCollation: A specifier is unknown or conflicts with another one.
    """
    first, *others = text.lower().split("-")
    words = others if first not in _ABOUT and (not text or _LOCALE.fullmatch(first)) else [first, *others]
    for word in words:
        if word not in _ABOUT:
            known = ", ".join(_ABOUT)
            raise InvalidCollation(
                f"{text!r} is no collation: {word!r} is neither a locale in front nor one of {known}"
            )
    for about, count in Counter(_ABOUT[word] for word in words).items():
        if count > 1:
            raise InvalidCollation(f"{text!r} is no collation: keep one of {', '.join(about)}")
