"""A control plane with the webhook and the combined Snowflake controllers, started from their console scripts."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from freehold_devstack.cluster.controlplane import ControlPlane
from tests.harness.processes.chart import install_without_pods, set_combined
from tests.harness.processes.controllers import BIN, SnowflakeProcesses, run_snowflake_domains
from tests.harness.processes.emulator import EmulatorProcess
from tests.harness.tenants.fixtures import empty_tenant, emulator, other_tenant, tenant

__all__ = ["empty_tenant", "emulator", "other_tenant", "tenant"]


@pytest.fixture(scope="module")
def control_plane(processes: SnowflakeProcesses) -> ControlPlane:
    return processes.control_plane


@pytest.fixture(scope="module")
def processes(emulator: EmulatorProcess, tmp_path_factory: pytest.TempPathFactory) -> Iterator[SnowflakeProcesses]:
    options = (
        f"--allowed-hosts={emulator.host}:{emulator.port}",
        "--allowed-privileged-roles=ACCOUNTADMIN",
    )
    with ControlPlane() as started:
        install_without_pods(started)
        set_combined(started, combined=True)
        with run_snowflake_domains(
            started,
            tmp_path_factory.mktemp("freehold"),
            *options,
            controller_options=("--combined", "--field-exports", "--sql-statements", "--resync-interval=15"),
            programs=BIN,
        ) as running:
            yield running
