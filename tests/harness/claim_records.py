"""Access to the typed record in the JSON of a Claim."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from freehold.claims.model import RECORD_FIELDS


def record_of(spec: Mapping[str, Any]) -> dict[str, Any]:
    """Return the record in the spec of a claim, whatever its type. It is empty if the claim has none."""
    records: list[dict[str, Any]] = [spec[each] for each in RECORD_FIELDS if each in spec]
    assert len(records) <= 1, f"a claim has several records: {spec}"
    return records[0] if records else {}


def without_create_attempt(spec: Mapping[str, Any]) -> dict[str, Any]:
    """Return the spec of a claim without its create attempt, which a rejected CREATE changes on every retry."""
    record = {name: part for name, part in record_of(spec).items() if name != "createAttempt"}
    return {name: part for name, part in spec.items() if name not in RECORD_FIELDS} | {"record": record}
