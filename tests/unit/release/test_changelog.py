"""Tests for the form of the changelog."""

import pytest

from release import REPOSITORY
from release.changelog import form_errors

ITEM = "- Roles are dropped.\n  `freehold plan --all` lists them.\n"
OPENING = "### Before you upgrade\n\n"


def errors_of(section: str, version: str = "0.2.0 (2027-01-05)") -> list[str]:
    return list(form_errors(f"# Changelog\n\n## 0.3.0\n\n{OPENING}## {version}\n\nChanges.\n\n{section}"))


def test_changelog_has_its_form() -> None:
    assert list(form_errors((REPOSITORY / "CHANGELOG.md").read_text())) == []


@pytest.mark.parametrize(
    "section",
    [
        f"{OPENING}{ITEM * 10}\n### Added\n\n{ITEM * 3}- A field.\n",
        f"{OPENING}1. Roles are dropped:\n\n    ```sql\n    SHOW ROLES\n    ```\n",
        f"{OPENING}### Breaking changes\n\n#### Files\n\n- No `size`.\n  Upgrade step: remove it.\n",
    ],
)
def test_section_in_form_is_accepted(section: str) -> None:
    assert errors_of(section) == []


@pytest.mark.parametrize(
    ("section", "message"),
    [
        (OPENING + ITEM * 11, "has 11 items, and may have 10"),
        (f"{OPENING}{ITEM * 10}  - And `kubectl get claims`.\n", "has 11 items"),
        (f"{OPENING}{ITEM * 6}{OPENING}{ITEM * 5}", "has 11 items"),
        (f"{OPENING}{ITEM}- Set `driftPolicy: correct` in `freehold`.\n{ITEM}", "`freehold`.' has no command"),
        (f"### Added\n\n{OPENING}", "the first heading must be"),
        (ITEM, "the first heading must be"),
        (f"{OPENING}### Breaking changes\n\n- No `size`. Upgrade step:\n", "has no step"),
    ],
)
def test_violation_names_its_version(section: str, message: str) -> None:
    (error,) = errors_of(section)
    assert error.startswith("CHANGELOG.md, 0.2.0")
    assert message in error


def test_first_version_is_exempt() -> None:
    assert errors_of("### Access\n", "0.1.0") == []
