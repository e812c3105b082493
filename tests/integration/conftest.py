"""One control plane with Freehold's CRDs, shared by all workers of a test run; namespaces of their own for tests."""

from __future__ import annotations

import os
import secrets
from http import HTTPStatus
from pathlib import Path

import pytest
import yaml

from freehold_devstack.api import ApiError
from freehold_devstack.controlplane import ControlPlane

CRDS = (Path(__file__).parents[2] / "crds").resolve()  # kubectl follows no links


@pytest.fixture(scope="session")
def control_plane() -> ControlPlane:
    """The run's control plane: the first worker to ask starts it, the end of the run ends it."""
    in_worker = "PYTEST_XDIST_WORKER" in os.environ
    run = os.environ.get("PYTEST_XDIST_TESTRUNUID", secrets.token_hex(6))[:12]
    shared = ControlPlane(f"tests-{run}", owner=os.getppid() if in_worker else os.getpid())
    shared.ensure_started()
    listed = shared.api.items("/apis/apiextensions.k8s.io/v1/customresourcedefinitions")
    installed = {each["metadata"]["name"] for each in listed}
    for file in sorted(CRDS.glob("*.yaml")):
        definition = yaml.load(file.read_bytes(), yaml.CSafeLoader)
        try:
            if definition["metadata"]["name"] not in installed:
                shared.api.create(definition)
        except ApiError as error:
            if error.status != HTTPStatus.CONFLICT:  # another worker was faster
                raise
    shared.await_definitions()
    return shared


@pytest.fixture
def namespace(control_plane: ControlPlane) -> str:
    """A new namespace. It stays, because deleting it takes two requests for each kind that the API server has."""
    name = f"test-{secrets.token_hex(4)}"
    control_plane.api.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
    return name
