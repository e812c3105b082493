"""`freehold kinds`, and lookup of a kind by the names that kubectl accepts."""

from __future__ import annotations

from freehold.api.resource import Resource
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model.kind import Kind
from freehold_cli import console


def print_kinds() -> None:
    """Print a table of the Snowflake kinds."""
    rows = [
        (
            kind.name,
            ", ".join(kind.resource.short_names),
            kind.object_type,
            kind.scope.name.lower(),
            kind.domain.value,
            "yes" if kind.holds_data else "no",
        )
        for kind in KINDS.values()
    ]
    console.print_table(("KIND", "SHORTNAMES", "OBJECT", "SCOPE", "CONTROLLER", "HOLDS DATA"), rows)


def is_named(resource: Resource, query: str) -> bool:
    """Return True if `query` is the kind, plural or a short name of the resource, ignoring case like kubectl."""
    return query.lower() in map(str.lower, (resource.kind, resource.path.plural, *resource.short_names))


def find_kind(query: str) -> Kind | None:
    """Return the Snowflake kind that `query` names, or None."""
    return next((each for each in KINDS.values() if is_named(each.resource, query)), None)


def parse_kind(name: str) -> Kind:
    """Return the kind that a command-line argument names, or exit with a usage error."""
    kind = find_kind(name)
    if kind is None:
        raise console.fail(f"unknown kind {name!r}; use one of {', '.join(KINDS)}", console.EXIT_USAGE)
    return kind
