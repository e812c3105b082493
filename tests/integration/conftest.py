"""The shared control plane, for tests that do not need a dedicated one. Every test in this folder is slow."""

import pytest

from tests.harness.processes.control_plane import control_plane, namespace

__all__ = ["control_plane", "namespace"]


def pytest_itemcollected(item: pytest.Item) -> None:
    """Mark every test of this folder."""
    item.add_marker(pytest.mark.slow)
