"""Checks of the repository's layout that the import contracts in pyproject.toml cannot express."""

from __future__ import annotations

from collections import Counter

import pytest

from tests.harness.paths import ROOT

MAX_MODULES = 15
FOLDERS = ("shared/src", "controllers/src", "cli/src", "webhook/src", "devstack/src", "release", "benchmarks", "tests")


@pytest.mark.parametrize("top", FOLDERS)
def test_no_folder_has_too_many_modules(top: str) -> None:
    modules = (each for each in (ROOT / top).rglob("*.py") if each.stem not in ("__init__", "__main__", "conftest"))
    counts = Counter(str(each.parent.relative_to(ROOT)) for each in modules)
    assert counts, f"{top} has no modules"
    assert not {folder: count for folder, count in counts.items() if count > MAX_MODULES}
