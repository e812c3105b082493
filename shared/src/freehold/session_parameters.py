from __future__ import annotations

from collections.abc import Iterable, Mapping

FIXED_PARAMETERS: Mapping[str, object] = {
    "QUOTED_IDENTIFIERS_IGNORE_CASE": False,  # True would uppercase quoted names
    "TIMEZONE": "UTC",
    "ABORT_DETACHED_QUERY": True,
    "CLIENT_TELEMETRY_ENABLED": False,
}
"""Parameters that have the same value in every session."""

TIMEOUT_PARAMETER = "STATEMENT_TIMEOUT_IN_SECONDS"
QUERY_TAG_PARAMETER = "QUERY_TAG"
ROW_LIMIT_PARAMETER = "ROWS_PER_RESULTSET"

RESERVED_PARAMETERS = FIXED_PARAMETERS.keys() | {
    TIMEOUT_PARAMETER,
    QUERY_TAG_PARAMETER,
    # These change what statements do or truncate results. A missing row would look like a dropped object.
    "AUTOCOMMIT",
    "MULTI_STATEMENT_COUNT",
    ROW_LIMIT_PARAMETER,
    "SIMULATED_DATA_SHARING_CONSUMER",
}
"""Parameters that a ProviderConfig must not set, because Freehold sets them or depends on their defaults."""


def find_reserved_parameters(names: Iterable[str]) -> list[str]:
    """Return the reserved names among `names`, sorted. The comparison is case-insensitive."""
    return sorted(name for name in names if name.upper() in RESERVED_PARAMETERS)
