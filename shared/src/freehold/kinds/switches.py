from __future__ import annotations

from difflib import get_close_matches

from freehold.kinds.kind import Domain
from freehold.kinds.resources import DECLARED

SWITCHABLE = tuple(name for name, each in DECLARED.items() if each.domain is not Domain.POSTGRES)
"""Kinds that can be disabled individually. The PostgreSQL kinds are disabled together, with their controller."""


def parse(text: str) -> frozenset[str]:
    """Parse a comma-separated list of disabled kinds.

    Raises:
        ValueError: A kind is unknown or cannot be disabled.
    """
    kinds = frozenset(filter(None, map(str.strip, text.split(","))))
    if unknown := min(kinds.difference(SWITCHABLE), default=None):
        like = get_close_matches(unknown, SWITCHABLE) or SWITCHABLE
        raise ValueError(f"{unknown!r} is no kind that can be disabled; these are: {', '.join(like)}")
    return kinds


def refusal(kind: str) -> str:
    """Return the error message for a resource of a disabled kind."""
    return f"kind {kind} is disabled in this installation: have it taken out of disabledKinds in the chart's values"


def unreachable(kind: str, namespace: str, name: str) -> str:
    """Return the error message for a reference to a resource of a disabled kind."""
    return f"{kind} {namespace}/{name} can't be referred to, since {refusal(kind)}, or do without the reference"
