"""Fixtures for CLI tests."""

from __future__ import annotations

import pytest

from freehold.kinds.account.providerconfig import PROVIDER_CONFIG
from freehold.kube.client import KubeClient
from tests.harness.memory import MemoryKube
from tests.unit.cli.cluster import ACCOUNT, CliCluster


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> CliCluster:
    """Point the CLI at an in-memory cluster."""
    kube = MemoryKube()
    for namespace in ("a", "b"):
        status = {"account": {"key": ACCOUNT, "name": "ACME.PROD"}}
        kube.put(PROVIDER_CONFIG.path, "default", namespace, spec={"authenticationType": "KeyPair"}, status=status)
    monkeypatch.setattr(KubeClient, "from_environment", lambda _context=None: kube)
    return CliCluster(kube)
