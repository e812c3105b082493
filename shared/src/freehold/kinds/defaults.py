from __future__ import annotations

import re
from decimal import Decimal

from freehold import bodies
from freehold.identifiers import split

_NUMBER_LITERAL = re.compile(r"[-+]?(?:[0-9]+(?:\.[0-9]*)?|\.[0-9]+)")
_STRING_LITERAL = re.compile(r"'(?:[^'\\]|'')*'")
_BOOLEAN_LITERALS = {"TRUE": True, "FALSE": False}


def defaults_equal(desired: str, observed: str | None) -> bool | None:
    """Return whether two column defaults are equal, or None if that cannot be determined.

    Args:
        desired: Expression in the spec.
        observed: Default that DESCRIBE prints, or None if there is none.
    """
    if observed is None:
        return desired.strip().upper() == "NULL"
    if is_sequence_default(desired) and is_sequence_default(observed):
        return _same_sequence(desired, observed)
    if _normalize_default(desired) == _normalize_default(observed):
        return True
    left, right = _parse_literal(desired.strip()), _parse_literal(observed.strip())
    return left == right if left is not None and type(left) is type(right) else None


def is_sequence_default(default: str | None) -> bool:
    """Return whether a default is the NEXTVAL of a sequence."""
    return default is not None and default.upper().endswith(".NEXTVAL")


def _same_sequence(desired: str, observed: str) -> bool:
    """Compare sequence names as unquoted text, because a printed name cannot be split reliably.

    The spec may omit the database and schema.
    """
    try:
        desired_name = ".".join(split(desired))
    except ValueError:
        return False
    return ("." + observed.replace('"', "")).endswith("." + desired_name.replace('"', ""))


def _normalize_default(text: str) -> str:
    """Normalize an expression so that CURRENT_TIMESTAMP and CURRENT_TIMESTAMP() are equal."""
    return " ".join(bodies.canonical_tokens(text)).replace(" ( )", "")


def _parse_literal(text: str) -> object:
    """Return the value of a literal, or None for any other expression."""
    if _NUMBER_LITERAL.fullmatch(text):
        return Decimal(text)
    return text if _STRING_LITERAL.fullmatch(text) else _BOOLEAN_LITERALS.get(text.upper())
