"""A control plane with CRDs but without the chart, and a fixture for a namespace per test."""

from __future__ import annotations

import secrets
from collections.abc import Iterator
from contextlib import contextmanager

import pytest
import yaml

from freehold_devstack.cluster.controlplane import ControlPlane
from tests.harness.paths import CRDS


@contextmanager
def run_with_crds(pattern: str) -> Iterator[ControlPlane]:
    """Run a control plane with the CRDs whose file names match a glob pattern."""
    with ControlPlane() as started:
        for file in sorted(CRDS.glob(pattern)):
            started.api.create(yaml.load(file.read_bytes(), yaml.CSafeLoader))
        started.wait_for_crds()
        yield started


@pytest.fixture
def namespace(control_plane: ControlPlane) -> str:
    """Create a namespace. It is never deleted, because deletion costs two requests per API kind."""
    name = f"test-{secrets.token_hex(4)}"
    control_plane.api.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
    return name
