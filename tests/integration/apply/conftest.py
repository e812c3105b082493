"""One control plane with the webhook and both controllers, and a repository for each test."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from freehold_devstack.cluster.controlplane import ControlPlane
from tests.harness.processes.chart import install_without_pods, select_kinds
from tests.harness.processes.controllers import run_snowflake_domains
from tests.harness.processes.emulator import EmulatorProcess
from tests.harness.tenants.fixtures import emulator
from tests.harness.tenants.seed import PASSWORD
from tests.harness.tenants.tenant import Tenant
from tests.integration.apply.repository import KINDS, NUMBERS, PLATFORM, Repository

__all__ = ["emulator"]


@pytest.fixture(scope="package")
def control_plane(emulator: EmulatorProcess, tmp_path_factory: pytest.TempPathFactory) -> Iterator[ControlPlane]:
    installed, disabled = select_kinds(*KINDS)
    options = (disabled, f"--allowed-hosts={emulator.host}:{emulator.port}")
    emulator.sql("GRANT MANAGE GRANTS ON ACCOUNT TO ROLE FREEHOLD")
    with ControlPlane() as started:
        install_without_pods(started, installed)
        with run_snowflake_domains(started, tmp_path_factory.mktemp("freehold"), *options):
            yield started


@pytest.fixture
def repository(control_plane: ControlPlane, emulator: EmulatorProcess, tmp_path: Path) -> Repository:
    """A rendered repository that is not applied yet."""
    tenant = Tenant(control_plane, emulator, f"t{next(NUMBERS)}").create_namespace()
    tenant.setup_provider("ANNA", PASSWORD, deletion={}, grantResyncInterval=None)
    tenant.wait_ready("ProviderConfig", "default")
    created = Repository(tenant, tmp_path / "first")
    created.sql("CREATE ROLE X_GROUP")
    created.write_platform(PLATFORM)
    return created
