"""Fixtures: a control plane with Freehold's CRDs that all test workers share, and a namespace per test."""

from __future__ import annotations

import os
import secrets
from http import HTTPStatus

import pytest
import yaml

from freehold_devstack.cluster.api import ApiError
from freehold_devstack.cluster.controlplane import ControlPlane
from tests.harness.paths import CRDS

RUN_ID = os.environ.get("PYTEST_XDIST_TESTRUNUID", secrets.token_hex(6))[:12]


@pytest.fixture(scope="session")
def control_plane() -> ControlPlane:
    """Return the shared control plane. The first worker to need it starts it, and it stops when the run ends."""
    in_worker = "PYTEST_XDIST_WORKER" in os.environ
    shared = ControlPlane(f"tests-{RUN_ID}", owner=os.getppid() if in_worker else os.getpid())
    shared.ensure_started()
    listed = shared.api.items("/apis/apiextensions.k8s.io/v1/customresourcedefinitions")
    installed = {each["metadata"]["name"] for each in listed}
    for file in sorted(CRDS.glob("*.yaml")):
        definition = yaml.load(file.read_bytes(), yaml.CSafeLoader)
        try:
            if definition["metadata"]["name"] not in installed:
                shared.api.create(definition)
        except ApiError as error:
            if error.status != HTTPStatus.CONFLICT:  # another worker created it first
                raise
    shared.wait_for_crds()
    return shared


@pytest.fixture
def namespace(control_plane: ControlPlane) -> str:
    """Create a namespace. It is never deleted, because deletion costs two requests per API kind."""
    name = f"test-{secrets.token_hex(4)}"
    control_plane.api.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
    return name
