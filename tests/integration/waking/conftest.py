"""Controllers that look at nothing by themselves for an hour: whatever happens sooner, an event has brought about."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from freehold_devstack.controlplane import ControlPlane
from tests.harness.controllers import Controller, running
from tests.harness.endpoint import Endpoint
from tests.integration.controllers.conftest import control_plane, endpoint, name, neighbour, newcomer, tenant

__all__ = ["control_plane", "endpoint", "name", "neighbour", "newcomer", "tenant"]


@pytest.fixture(scope="package", autouse=True)
def controllers(
    control_plane: ControlPlane, endpoint: Endpoint, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[dict[str, Controller]]:
    """The controllers by domain."""
    folder = tmp_path_factory.mktemp("controllers")
    options = (f"--allowed-hosts={endpoint.host}:{endpoint.port}", "--resync-interval=3600", "--log-level=debug")
    started = {domain: Controller(control_plane, domain, folder, *options) for domain in ("account", "schema")}
    with running(*started.values()):
        yield started
