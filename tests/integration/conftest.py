"""The shared control plane, for tests that do not need a dedicated one."""

from tests.harness.processes.control_plane import control_plane, namespace

__all__ = ["control_plane", "namespace"]
