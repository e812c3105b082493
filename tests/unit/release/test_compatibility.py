"""Tests for the detection of breaking CRD changes."""

import shutil
from pathlib import Path

import pytest
import yaml

from release import REPOSITORY, compatibility, narrowing

WAREHOUSES = "snowflake.freehold.dev_warehouses.yaml"
RULES = "x-kubernetes-validations"


def breaking_changes(old: str, new: str) -> list[str]:
    return list(narrowing.schema_breaks(yaml.safe_load(old), yaml.safe_load(new), "spec"))


@pytest.mark.parametrize(
    ("wide", "narrow", "line"),
    [
        ("properties: {a: {}}", "{}", "spec.a: removed"),
        ("items: {properties: {a: {}}}", "items: {properties: {}}", "spec[*].a: removed"),
        ("additionalProperties: true", "additionalProperties: {maxLength: 1}", "spec.*: maxLength was absent, is 1"),
        ("properties: {a: {}}", "{properties: {a: {}}, required: [a]}", "spec.a: now required"),
        ("enum: [a, b]", "enum: [a]", "spec: enum lost b"),
        ("{}", "enum: [a]", "spec: enum was absent, is ['a']"),
        ("minimum: 0", "minimum: 1", "spec: minimum was 0, is 1"),
        ("{}", "minimum: 0", "spec: minimum was absent, is 0"),
        ("maxItems: 9", "maxItems: 8", "spec: maxItems was 9, is 8"),
        ("{}", "pattern: ^a", "spec: pattern was absent, is ^a"),
        ("nullable: true", "{}", "spec: nullable was True, is absent"),
        ("{}", f"{RULES}: [rule: self == oldSelf]", "spec: new rule self == oldSelf"),
    ],
)
def test_narrowing_is_breaking_and_widening_is_not(wide: str, narrow: str, line: str) -> None:
    assert breaking_changes(wide, narrow) == [line]
    assert not breaking_changes(narrow, wide)


@pytest.mark.parametrize("keyword", ["type", "default", "pattern", "x-kubernetes-list-type"])
def test_changed_keyword_is_breaking(keyword: str) -> None:
    assert breaking_changes(f"{keyword}: a", f"{keyword}: b") == [f"spec: {keyword} was a, is b"]


@pytest.mark.parametrize(
    "new",
    [
        "description: Other words.",
        "{properties: {a: {default: 1}}, required: [a]}",
        "properties: {a: {properties: {b: {}}, required: [b]}}",
        f"{{properties: {{a: {{}}}}, {RULES}: [rule: '!has(self.a) || self.a > 1']}}",
    ],
)
def test_change_that_affects_no_existing_resource_is_compatible(new: str) -> None:
    assert not breaking_changes("{}", new)


@pytest.fixture
def root(tmp_path: Path) -> Path:
    """Return a checkout with one CRD that equals its baseline."""
    for name in (f"{compatibility.CRDS}/{WAREHOUSES}", compatibility.ACCEPTED):
        (tmp_path / name).parent.mkdir()
        shutil.copy(REPOSITORY / name, tmp_path / name)
    compatibility.refresh_baseline(tmp_path)
    return tmp_path


def edit(root: Path, old: str, new: str) -> None:
    file = root / compatibility.CRDS / WAREHOUSES
    file.write_text(file.read_text().replace(old, new))


@pytest.mark.parametrize(
    ("old", "new", "line"),
    [
        (" autoSuspend:", " idleSeconds:", "Warehouse/v1alpha1.spec.autoSuspend: removed"),
        ("served: true", "served: false", "Warehouse/v1alpha1: no longer served"),
        ("- wh\n", "- whs\n", "Warehouse: shortNames lost wh"),
        ("scope: Namespaced", "scope: Cluster", "Warehouse: is now Warehouse, of scope Cluster"),
    ],
)
def test_breaking_change_fails_until_baseline_is_refreshed(root: Path, old: str, new: str, line: str) -> None:
    edit(root, old, new)
    with pytest.raises(SystemExit, match=f"^{line}\nThese changes may reject"):
        compatibility.check(root)
    compatibility.refresh_baseline(root)
    compatibility.check(root)


def test_accepted_breaking_change_passes(root: Path) -> None:
    (root / compatibility.CRDS / WAREHOUSES).unlink()
    with pytest.raises(SystemExit, match="Warehouse: removed"):
        compatibility.check(root)
    (root / compatibility.ACCEPTED).write_text("- {reason: Deprecated long ago., changes: ['Warehouse: removed']}")
    compatibility.check(root)


def test_a_refresh_drops_removed_kinds_and_accepted_changes(root: Path) -> None:
    (root / compatibility.CRDS / WAREHOUSES).rename(root / compatibility.CRDS / "other.yaml")
    (root / compatibility.ACCEPTED).write_text("# Header\n- {reason: Renamed., changes: ['Warehouse: removed']}\n")
    compatibility.refresh_baseline(root)
    assert [each.name for each in (root / compatibility.BASELINE).iterdir()] == ["other.yaml"]
    assert (root / compatibility.ACCEPTED).read_text() == "# Header\n"


def test_baseline_strips_descriptions_but_keeps_field_named_description(root: Path) -> None:
    edit(root, " autoSuspend:", " description:")
    compatibility.refresh_baseline(root)
    assert (root / compatibility.BASELINE / WAREHOUSES).read_text().count("description:") == 1
    edit(root, "\n              description:\n", "\n              autoSuspend:\n")
    with pytest.raises(SystemExit, match=r"spec\.description: removed"):
        compatibility.check(root)


def test_a_missing_baseline_fails_the_check_and_names_the_remedy(root: Path) -> None:
    shutil.rmtree(root / compatibility.BASELINE)
    with pytest.raises(SystemExit, match=r"has no CRDs.*--refresh"):
        compatibility.check(root)
