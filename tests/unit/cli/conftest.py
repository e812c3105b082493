"""Fixtures for CLI tests."""

from __future__ import annotations

from pathlib import Path

import pytest

from freehold.kube.client import KubeClient
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from tests.harness.fakes.memory_kube import MemoryKube
from tests.unit.cli.cluster import ACCOUNT, CliCluster


@pytest.fixture(autouse=True)
def kubeconfig(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Path:
    """Hide the developer's kubeconfig. Return the path of its replacement, which does not exist yet."""
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "kubeconfig"))
    return tmp_path / "kubeconfig"


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> CliCluster:
    """Point the CLI at an in-memory cluster."""
    kube = MemoryKube()
    for namespace in ("a", "b"):
        status = {"account": {"key": ACCOUNT, "name": "ACME.PROD"}}
        kube.put(PROVIDER_CONFIG.path, "default", namespace, spec={"authenticationType": "KeyPair"}, status=status)
    monkeypatch.setattr(KubeClient, "from_environment", lambda _context=None: kube)
    return CliCluster(kube)
