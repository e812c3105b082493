"""Control groups for pods. Each node has its own root, so kubelets never remove each other's groups."""

import os
import time
from collections.abc import Iterator
from pathlib import Path

from freehold_devstack.base import cache
from freehold_devstack.base.errors import StartError

HIERARCHIES = Path("/sys/fs/cgroup")

CONTROLLERS = ("cpu", "cpuset", "memory", "pids", "hugetlb", "io")
"""Controllers that the kubelet uses, if the kernel has them."""


def is_unified() -> bool:
    """Return whether this machine has only cgroup v2."""
    return (HIERARCHIES / "cgroup.controllers").exists()


def root_name(instance: Path, node: str) -> str:
    """Return the name of a node's root group, which is the same in every hierarchy.

    Args:
        instance: The instance's folder. Instances in different cache folders may have the same name.
    """
    return f"freehold.{instance.name}-{cache.key(str(instance.resolve()))[:8]}.{node}"


def create(name: str) -> None:
    """Create a root group: one folder on cgroup v2, or one per controller hierarchy on v1.

    Raises:
        StartError: On v2, controllers cannot be enabled for child groups.
    """
    if is_unified():
        _delegate_controllers()
    for hierarchy in _hierarchies():
        root = hierarchy / name
        root.mkdir(exist_ok=True)
        if not is_unified() and hierarchy.name == "cpuset":
            for setting in ("cpuset.cpus", "cpuset.mems"):  # a new group accepts no process until these are set
                (root / setting).write_text((hierarchy / setting).read_text())


def remove(instance: Path, seconds: float = 10) -> None:
    """Remove all groups of an instance. Retries, because a group stays busy briefly after its last process exits."""
    deadline = time.monotonic() + seconds
    while (remaining := list(_roots(instance))) and time.monotonic() < deadline:
        for root in remaining:
            # Another process may remove the same groups. Unlike `Path.rglob`, this skips a folder that is gone.
            for group, _, _ in os.walk(root, topdown=False):
                _remove_if_idle(Path(group))
        time.sleep(0.05)


def _delegate_controllers() -> None:
    """Enable controllers for child groups in cgroup.subtree_control, as v2 requires (cgroups(7))."""
    available = (HIERARCHIES / "cgroup.controllers").read_text().split()
    enabled = " ".join(f"+{controller}" for controller in CONTROLLERS if controller in available)
    try:
        (HIERARCHIES / "cgroup.subtree_control").write_text(enabled)
    except OSError as error:
        raise StartError(
            f"cannot enable the cgroup controllers {enabled}: {error}",
            "in a container, use --cgroupns=host, or first move the container's processes into a child cgroup",
        ) from error


def _remove_if_idle(group: Path) -> None:
    try:
        group.rmdir()
    except OSError:
        return


def _roots(instance: Path) -> Iterator[Path]:
    for hierarchy in _hierarchies():
        yield from hierarchy.glob(root_name(instance, "*"))


def _hierarchies() -> list[Path]:
    if is_unified():
        return [HIERARCHIES]
    return [path for path in HIERARCHIES.glob("*") if path.is_dir() and not path.is_symlink()]
