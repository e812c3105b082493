"""`freehold kinds`, and lookup of a kind by the names that kubectl accepts."""

from __future__ import annotations

from freehold.cli import console
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model.kind import Kind


def kinds() -> None:
    """List the kinds: what they are called, what contains them, who runs them."""
    rows = [
        (
            kind.name,
            ", ".join(kind.resource.short_names),
            kind.object_type,
            kind.level.name.lower(),
            kind.domain.value,
            "yes" if kind.holds_data else "no",
        )
        for kind in KINDS.values()
    ]
    console.print_table(("KIND", "SHORT", "OBJECT", "INSIDE", "CONTROLLER", "HOLDS DATA"), rows)


def find_kind(query: str) -> Kind | None:
    """Find a kind by name, plural or short name, ignoring case like kubectl. Return None if there is no match."""
    for kind in KINDS.values():
        names = (kind.name, kind.resource.path.plural, *kind.resource.short_names)
        if query.lower() in (name.lower() for name in names):
            return kind
    return None


def parse_kind(name: str) -> Kind:
    """Return the kind that a command-line argument names, or exit with a usage error."""
    kind = find_kind(name)
    if kind is None:
        raise console.fail(f"there is no kind {name!r}: it is one of {', '.join(KINDS)}", console.EXIT_USAGE)
    return kind
