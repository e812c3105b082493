"""Fixtures for the tests of the Kubernetes client."""

from __future__ import annotations

from collections.abc import AsyncIterator

import pytest

from freehold.kube.client import KubeClient
from freehold_devstack.cluster.controlplane import ControlPlane


@pytest.fixture
async def kube(control_plane: ControlPlane) -> AsyncIterator[KubeClient]:
    """Return a client with administrator permissions."""
    async with KubeClient.from_kubeconfig(control_plane.kubeconfig) as client:
        yield client
