"""Webhook fixtures. They use a dedicated control plane because the chart's admission policies are cluster-wide."""

from __future__ import annotations

import secrets
from collections.abc import AsyncIterator, Iterator
from pathlib import Path

import pytest

from freehold.kube.client import KubeClient
from freehold.kube.errors import Unavailable
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.model.kind import parent_kinds
from freehold_devstack.cluster.controlplane import ControlPlane
from freehold_devstack.pki import LocalCA
from tests.harness.processes.chart import install_without_pods
from tests.harness.processes.webhook import (
    DATABASE,
    REPLICAS,
    VerifiedAccount,
    WebhookDeployment,
    client,
    eventually,
    manifest,
)

INSTALLED = {
    *("Claim", "ProviderConfig", "PostgresClusterClass", "PostgresCluster", "PostgresDatabase", "PostgresRole"),
    *(each.resource.kind for each in parent_kinds(KINDS.values())),
}
"""The kinds that these tests create or that the webhook watches."""


@pytest.fixture(scope="package")
def control_plane() -> Iterator[ControlPlane]:
    with ControlPlane() as started:
        install_without_pods(started, INSTALLED)
        yield started


@pytest.fixture(scope="package")
def started_deployment(
    control_plane: ControlPlane, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[WebhookDeployment]:
    """Start and register the webhook replicas."""
    folder = tmp_path_factory.mktemp("certificates")
    new_deployment = WebhookDeployment(control_plane, "freehold", LocalCA(), folder)
    new_deployment.prepare()
    try:
        # Use a long admission deadline, so that decisions do not depend on machine load.
        new_deployment.register(
            *(new_deployment.start_replica("--drain=0.5", "--timeout=25").url for _ in range(REPLICAS))
        )
        yield new_deployment
    finally:
        new_deployment.close()


@pytest.fixture
def unregistered(control_plane: ControlPlane, tmp_path: Path) -> Iterator[WebhookDeployment]:
    """Return a deployment with a certificate but no ValidatingWebhookConfiguration."""
    new_deployment = WebhookDeployment(control_plane, f"webhook-{secrets.token_hex(3)}", LocalCA(), tmp_path)
    new_deployment.mount(new_deployment.issue())
    try:
        yield new_deployment
    finally:
        new_deployment.close()


@pytest.fixture
async def deployment(started_deployment: WebhookDeployment, kube: KubeClient) -> WebhookDeployment:
    """Wait until the replicas are ready and the API server has loaded the current webhook configuration."""
    for replica in started_deployment.replicas[:REPLICAS]:
        await eventually(replica.ready, "a webhook to be ready")

    async def called() -> bool:
        namespace = started_deployment.namespaces[0]
        probe = manifest(DATABASE.kind, namespace, "probe", {"name": "PROBE"}, replica=0)
        try:
            await kube.create(DATABASE, probe, namespace, dry_run=True)
        except Unavailable:
            return False
        return True

    await eventually(called, "the API server to reach a webhook")
    return started_deployment


@pytest.fixture
async def kube(control_plane: ControlPlane) -> AsyncIterator[KubeClient]:
    """Return a client with administrator permissions."""
    async with client(control_plane.kubeconfig) as administrator:
        yield administrator


@pytest.fixture
async def account(deployment: WebhookDeployment, kube: KubeClient) -> AsyncIterator[VerifiedAccount]:
    """Create a verified account for this test only."""
    async with deployment.as_component("account") as controller:
        account = VerifiedAccount(kube, controller, deployment, f"region.{secrets.token_hex(4)}")
        await account.verify()
        yield account
