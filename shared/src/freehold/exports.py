from __future__ import annotations

import json
from collections.abc import Iterator, Mapping

from freehold import bodies
from freehold.kinds.kind import Kind

Path = tuple[str, ...]

ROOT = ".status."

_SHOW = "show."
_CODE = frozenset({bodies.expression, bodies.query, bodies.statement})
_TELLING = frozenset({
    *("action", "as", "body", "condition", "definition", "select_text", "text"),
    *("config", "email", "login_name", "notification_channel", "url"),
})  # fmt: skip
"""SHOW columns of any kind that contain code, personal identifiers or values that other systems trust."""


def segments(path: str) -> Path:
    """Split a path such as `.status.showOutput.name` into its segments below `.status`.

    Raises:
        ValueError: The path is not a valid status path.
    """
    found = tuple(path.removeprefix(ROOT).split("."))
    if not path.startswith(ROOT) or "[" in path or not all(found):
        raise ValueError(f"{path} is no path into a status: write {ROOT} and names of fields with dots between them")
    return found


def sensitive(kind: Kind, path: Path) -> str | None:
    """Return the path of a sensitive field that equals, contains or is contained in `path`, or None."""
    for each in sorted(set(_sensitive(kind))):
        common = min(len(each), len(path))
        if each[:common] == path[:common]:
            return ROOT + ".".join(each)
    return None


def value_at(status: Mapping[str, object], path: Path) -> object:
    """Return the status value at a path, or None if it is missing."""
    found: object = status
    for each in path:
        found = found.get(each) if isinstance(found, Mapping) else None
    return found


def text_of(value: object) -> str:
    """Serialize a value deterministically. Strings are returned unchanged, and other values as JSON with sorted keys."""
    if isinstance(value, str):
        return value
    return json.dumps(value, sort_keys=True, separators=(",", ":"), ensure_ascii=False)


def _sensitive(kind: Kind) -> Iterator[Path]:
    yield from (("showOutput", column) for column in kind.sensitive)
    # Outputs are identifiers that a cloud provider is configured to trust.
    yield from (("outputs", name) for name in kind.outputs)
    for each in kind.fields:
        facts, column = each.facts, each.facts.source.removeprefix(_SHOW)
        shown = facts.source.startswith(_SHOW)
        if shown and (facts.secret or facts.check in _CODE or column in _TELLING):
            yield ("showOutput", column)
        if each.name in kind.sensitive:
            yield ("parameters", each.name)
        if facts.secret:
            # These hashes are short or cover little input, so the secret could be guessed from them.
            yield from (("trackedParameters", each.name), ("parameters", each.name), ("lastAppliedSpecHash",))
