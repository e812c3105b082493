"""Tests for the generated field reference of each kind."""

from __future__ import annotations

import pytest

from freehold.catalog.registry import RESOURCES
from freehold.snowflake.kinds import registry
from release.generate.kind_reference import page


def test_subfields_of_unsupported_field_are_omitted(monkeypatch: pytest.MonkeyPatch) -> None:
    # A reference is unsupported if the release lacks its kind.
    monkeypatch.setattr(registry, "KINDS", registry.KINDS.keys() - {"QueueNotificationIntegration"})
    text = page(next(each for each in RESOURCES if each.kind == "Task"), None)
    assert "| `warehouseRef.name` (required) |" in text
    assert "| `errorIntegrationRef` | object |  | Not supported: " in text
    assert "`errorIntegrationRef." not in text


@pytest.mark.parametrize(
    ("kind", "field", "expected"),
    [
        ("Warehouse", "comment", "UNSET"),
        ("Warehouse", "autoSuspend", "SET to 600"),
        ("Warehouse", "warehouseSize", "value is kept"),
        ("MaskingPolicy", "body", "value is kept"),
        ("ExternalStage", "endpoint", "requires `freehold.dev/force-new`"),
        ("ResourceMonitor", "endTimestamp", "SET to NULL"),
        ("Sequence", "comment", "SET to an empty string"),
        ("Share", "accounts", "dedicated statement"),
        ("FunctionSQL", "body", "CREATE OR ALTER"),
    ],
)
def test_when_removed_column(kind: str, field: str, expected: str) -> None:
    assert _cells(kind, field)["When removed"] == expected


@pytest.mark.parametrize(
    ("kind", "field", "column", "expected"),
    [
        ("Warehouse", "name", "Type", "string, 1…255 characters"),
        ("Warehouse", "name", "When changed", "must resolve to the same object"),
        ("Warehouse", "autoSuspend", "SQL", "`AUTO_SUSPEND`"),
        ("Warehouse", "autoSuspend", "When changed", "in place"),
        ("Warehouse", "initiallySuspended", "When changed", "ignored after creation"),
        ("Sequence", "start", "When changed", "requires `freehold.dev/force-new`"),
        ("Task", "warehouseRef", "Observed in", "show.warehouse"),
        ("MaskingPolicyApplication", "objectType", "Default", "`TABLE`"),
    ],
)
def test_field_metadata_columns(kind: str, field: str, column: str, expected: str) -> None:
    assert _cells(kind, field)[column] == expected


def _cells(kind: str, field: str) -> dict[str, str]:
    rows = page(next(each for each in RESOURCES if each.kind == kind), None).splitlines()
    headings, cells = (each[2:-2].split(" | ") for each in rows if each.startswith(("| Field ", f"| `{field}`")))
    return dict(zip(headings, cells, strict=True))
