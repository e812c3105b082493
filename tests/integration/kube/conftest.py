"""Fixtures for the tests of the Kubernetes client."""

from __future__ import annotations

from collections.abc import AsyncIterator, Iterator

import pytest

from freehold.kube.client import KubeClient
from freehold_devstack.cluster.controlplane import ControlPlane
from tests.harness.processes.control_plane import namespace, run_with_crds

__all__ = ["namespace"]


@pytest.fixture(scope="package")
def control_plane() -> Iterator[ControlPlane]:
    with run_with_crds("*.yaml") as started:
        yield started


@pytest.fixture
async def kube(control_plane: ControlPlane) -> AsyncIterator[KubeClient]:
    """Return a client with administrator permissions."""
    async with KubeClient.from_kubeconfig(control_plane.kubeconfig) as client:
        yield client
