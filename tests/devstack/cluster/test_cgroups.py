"""Tests that each node gets a dedicated cgroup."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

from freehold_devstack.base import cgroups
from freehold_devstack.base.errors import StartError


@pytest.fixture
def hierarchy(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Path:
    """Fake a cgroup v1 /sys/fs/cgroup with one controller."""
    monkeypatch.setattr(cgroups, "HIERARCHIES", tmp_path)
    (tmp_path / "pids").mkdir()
    return tmp_path / "pids"


def test_same_instance_name_in_two_caches_uses_separate_cgroups(hierarchy: Path) -> None:
    mine, other = (Path("/caches") / user / "instances/demo" for user in ("mine", "other"))
    for instance in (mine, other):
        cgroups.create(cgroups.root_name(instance, "node1"))
    cgroups.remove(mine)
    assert [path.name for path in hierarchy.iterdir()] == [cgroups.root_name(other, "node1")]


def test_group_may_be_removed_by_another_process_meanwhile(hierarchy: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    instance, scandir = Path("/caches/instances/demo"), os.scandir
    group = hierarchy / cgroups.root_name(instance, "node1") / "pod"
    group.mkdir(parents=True)

    def remove_first(path: Path) -> object:
        if Path(path) == group:
            group.rmdir()
        return scandir(path)

    with monkeypatch.context() as patch:
        patch.setattr(os, "scandir", remove_first)
        cgroups.remove(instance)
    assert list(hierarchy.iterdir()) == []


@pytest.fixture
def unified(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Path:
    """Fake a cgroup v2 /sys/fs/cgroup."""
    monkeypatch.setattr(cgroups, "HIERARCHIES", tmp_path)
    (tmp_path / "cgroup.controllers").write_text("cpuset cpu memory rdma pids\n")
    return tmp_path


def test_cgroup_v2_enables_available_controllers(unified: Path) -> None:
    cgroups.create("node")
    assert (unified / "node").is_dir()
    assert (unified / "cgroup.subtree_control").read_text() == "+cpu +cpuset +memory +pids"


def test_cgroup_v2_delegation_failure_suggests_remedy(unified: Path) -> None:
    (unified / "cgroup.subtree_control").mkdir()  # not writable, even for root
    with pytest.raises(StartError, match=r"cannot enable the cgroup controllers \+cpu.*\n.*--cgroupns=host"):
        cgroups.create("node")
