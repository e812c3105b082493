"""Fixtures for CLI tests."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

from freehold.kube.client import KubeClient
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from tests.harness.fakes.memory_kube import MemoryKube
from tests.unit.cli.cluster import ACCOUNT, CliCluster


@pytest.fixture(autouse=True)
def no_kubeconfig(monkeypatch: pytest.MonkeyPatch) -> None:
    """Hide the developer's kubeconfig."""
    monkeypatch.setenv("KUBECONFIG", os.devnull)


@pytest.fixture
def kubeconfig(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Path:
    """Set $KUBECONFIG to a file that does not exist yet, and return its path."""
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
