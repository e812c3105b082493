from __future__ import annotations

from difflib import get_close_matches

from freehold.kinds.kind import Domain
from freehold.kinds.resources import DECLARED_KINDS

OPTIONAL_KINDS = tuple(name for name, each in DECLARED_KINDS.items() if each.domain is not Domain.POSTGRES)
"""Kinds that can be disabled individually. The PostgreSQL kinds are disabled together, with their controller."""


def parse_disabled_kinds(text: str) -> frozenset[str]:
    """Parse a comma-separated list of disabled kinds.

    Raises:
        ValueError: A kind is unknown or cannot be disabled.
    """
    kinds = frozenset(filter(None, map(str.strip, text.split(","))))
    if unknown := min(kinds.difference(OPTIONAL_KINDS), default=None):
        suggestions = get_close_matches(unknown, OPTIONAL_KINDS) or OPTIONAL_KINDS
        raise ValueError(f"{unknown!r} is no kind that can be disabled; these are: {', '.join(suggestions)}")
    return kinds


def disabled_kind_message(kind: str) -> str:
    """Return the error message for a resource of a disabled kind."""
    return f"kind {kind} is disabled in this installation: have it taken out of disabledKinds in the chart's values"


def disabled_reference_message(kind: str, namespace: str, name: str) -> str:
    """Return the error message for a reference to a resource of a disabled kind."""
    return f"{kind} {namespace}/{name} can't be referred to, since {disabled_kind_message(kind)}, or do without the reference"
