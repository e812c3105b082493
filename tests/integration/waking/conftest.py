"""Controllers with a one-hour resync interval, so that periodic resyncs cannot hide a missed event."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from freehold_devstack.controlplane import ControlPlane
from tests.harness.chart import install_without_pods, only
from tests.harness.controllers import Controller, running
from tests.harness.endpoint import Endpoint
from tests.integration.controllers.conftest import endpoint, name, neighbour, newcomer, tenant

__all__ = ["endpoint", "name", "neighbour", "newcomer", "tenant"]

INSTALLED, DISABLED = only("Database", "Schema", "Warehouse")


@pytest.fixture(scope="package")
def control_plane() -> Iterator[ControlPlane]:
    with ControlPlane() as started:
        install_without_pods(started, INSTALLED)
        yield started


@pytest.fixture(scope="package", autouse=True)
def controllers(
    control_plane: ControlPlane, endpoint: Endpoint, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[dict[str, Controller]]:
    """Run the controllers and return them by domain."""
    folder = tmp_path_factory.mktemp("controllers")
    options = (f"--allowed-hosts={endpoint.host}:{endpoint.port}", "--resync-interval=3600", "--log-level=debug")
    started = {
        domain: Controller(control_plane, domain, folder, DISABLED, *options) for domain in ("account", "schema")
    }
    with running(*started.values()):
        yield started
