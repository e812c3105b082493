"""Tests that the groups for pytest-xdist match the folders of the tests."""

from __future__ import annotations

import pytest

from tests.harness.paths import ROOT
from tests.harness.plugins.scheduling import CONTROLLERS, SHARED_CLUSTER, SLOW_GROUPS, group_of


def groups(folder: str) -> set[str]:
    return {group_of(f"{file.relative_to(ROOT)}::test") for file in (ROOT / folder).rglob("test_*.py")}


@pytest.mark.parametrize(("folder", "count"), [(CONTROLLERS, 2), ("tests/devstack/cluster", 1)])
def test_folder_with_costly_servers_has_fixed_number_of_groups(folder: str, count: int) -> None:
    assert len(groups(folder)) == count


def test_each_slow_group_exists() -> None:
    existing = groups("tests")
    assert [prefix for prefix in SLOW_GROUPS if not any(group.startswith(prefix) for group in existing)] == []


def test_each_file_of_shared_cluster_exists() -> None:
    assert [name for name in SHARED_CLUSTER if not (ROOT / f"tests/e2e/test_{name}.py").exists()] == []
