"""Controllers with a one-hour resync interval, so that periodic resyncs cannot hide a missed event."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from freehold_devstack.cluster.controlplane import ControlPlane
from tests.harness.processes.chart import install_without_pods, select_kinds
from tests.harness.processes.controllers import ControllerProcess, run_controllers
from tests.harness.processes.emulator import EmulatorProcess
from tests.harness.tenants.fixtures import empty_tenant, emulator, name, other_tenant, tenant

__all__ = ["empty_tenant", "emulator", "name", "other_tenant", "tenant"]

INSTALLED, DISABLED = select_kinds("Database", "Schema", "Warehouse")


@pytest.fixture(scope="package")
def control_plane() -> Iterator[ControlPlane]:
    with ControlPlane() as started:
        install_without_pods(started, INSTALLED)
        yield started


@pytest.fixture(scope="package", autouse=True)
def controllers(
    control_plane: ControlPlane, emulator: EmulatorProcess, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[dict[str, ControllerProcess]]:
    """Run the controllers and return them by domain."""
    folder = tmp_path_factory.mktemp("controllers")
    options = (f"--allowed-hosts={emulator.host}:{emulator.port}", "--resync-interval=3600", "--log-level=debug")
    started = {
        domain: ControllerProcess(control_plane, domain, folder, DISABLED, *options) for domain in ("account", "schema")
    }
    with run_controllers(*started.values()):
        yield started
