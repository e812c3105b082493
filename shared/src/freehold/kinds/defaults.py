from __future__ import annotations

import re
from decimal import Decimal

from freehold import bodies
from freehold.identifiers import split

_NUMBER = re.compile(r"[-+]?(?:[0-9]+(?:\.[0-9]*)?|\.[0-9]+)")
_STRING = re.compile(r"'(?:[^'\\]|'')*'")
_TRUTH = {"TRUE": True, "FALSE": False}


def same(desired: str, observed: str | None) -> bool | None:
    """Return whether two column defaults are equal, or None if that cannot be determined.

    Args:
        desired: Expression in the spec.
        observed: Default that DESCRIBE prints, or None if there is none.
    """
    if observed is None:
        return desired.strip().upper() == "NULL"
    if is_sequence(desired) and is_sequence(observed):
        return _same_sequence(desired, observed)
    if _canonical(desired) == _canonical(observed):
        return True
    one, other = _literal(desired.strip()), _literal(observed.strip())
    return one == other if one is not None and type(one) is type(other) else None


def is_sequence(default: str | None) -> bool:
    """Return whether a default is the NEXTVAL of a sequence."""
    return default is not None and default.upper().endswith(".NEXTVAL")


def _same_sequence(desired: str, observed: str) -> bool:
    """Compare sequence names as unquoted text, because a printed name cannot be split reliably.

    The spec may omit the database and schema.
    """
    try:
        wanted = ".".join(split(desired))
    except ValueError:
        return False
    return ("." + observed.replace('"', "")).endswith("." + wanted.replace('"', ""))


def _canonical(text: str) -> str:
    """Normalize an expression so that CURRENT_TIMESTAMP and CURRENT_TIMESTAMP() are equal."""
    return " ".join(bodies.canonical(text)).replace(" ( )", "")


def _literal(text: str) -> object:
    """Return the value of a literal, or None for any other expression."""
    if _NUMBER.fullmatch(text):
        return Decimal(text)
    return text if _STRING.fullmatch(text) else _TRUTH.get(text.upper())
