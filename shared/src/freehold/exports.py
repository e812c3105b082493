from __future__ import annotations

import json
from collections.abc import Iterator, Mapping

from freehold import bodies
from freehold.kinds.kind import Kind

StatusPath = tuple[str, ...]

STATUS_PREFIX = ".status."

_SHOW_PREFIX = "show."
_CODE_CHECKS = frozenset({bodies.check_expression, bodies.check_query, bodies.check_statement})
_SENSITIVE_COLUMNS = frozenset({
    *("action", "as", "body", "condition", "definition", "select_text", "text"),
    *("config", "email", "login_name", "notification_channel", "url"),
})  # fmt: skip
"""SHOW columns of any kind that contain code, personal identifiers or values that other systems trust."""


def parse_status_path(path: str) -> StatusPath:
    """Split a path such as `.status.showOutput.name` into its segments below `.status`.

    Raises:
        ValueError: The path is not a valid status path.
    """
    segments = tuple(path.removeprefix(STATUS_PREFIX).split("."))
    if not path.startswith(STATUS_PREFIX) or "[" in path or not all(segments):
        raise ValueError(
            f"{path} is no path into a status: write {STATUS_PREFIX} and names of fields with dots between them"
        )
    return segments


def find_sensitive_field(kind: Kind, path: StatusPath) -> str | None:
    """Return the path of a sensitive field that equals, contains or is contained in `path`, or None."""
    for candidate in sorted(set(_sensitive_paths(kind))):
        common = min(len(candidate), len(path))
        if candidate[:common] == path[:common]:
            return STATUS_PREFIX + ".".join(candidate)
    return None


def value_at(status: Mapping[str, object], path: StatusPath) -> object:
    """Return the status value at a path, or None if it is missing."""
    value: object = status
    for segment in path:
        value = value.get(segment) if isinstance(value, Mapping) else None
    return value


def serialize_value(value: object) -> str:
    """Serialize a value deterministically. Strings are returned unchanged, and other values as JSON with sorted keys."""
    if isinstance(value, str):
        return value
    return json.dumps(value, sort_keys=True, separators=(",", ":"), ensure_ascii=False)


def _sensitive_paths(kind: Kind) -> Iterator[StatusPath]:
    yield from (("showOutput", column) for column in kind.sensitive)
    # Outputs are identifiers that a cloud provider is configured to trust.
    yield from (("outputs", name) for name in kind.outputs)
    for field in kind.fields:
        prop, column = field.property, field.property.source.removeprefix(_SHOW_PREFIX)
        from_show = prop.source.startswith(_SHOW_PREFIX)
        if from_show and (prop.secret or prop.check in _CODE_CHECKS or column in _SENSITIVE_COLUMNS):
            yield ("showOutput", column)
        if field.name in kind.sensitive:
            yield ("parameters", field.name)
        if prop.secret:
            # These hashes are short or cover little input, so the secret could be guessed from them.
            yield from (("trackedParameters", field.name), ("parameters", field.name), ("lastAppliedSpecHash",))
