"""Webhook fixtures. They use a dedicated control plane because the chart's admission policies are cluster-wide."""

from __future__ import annotations

import secrets
from collections.abc import AsyncIterator, Iterator
from pathlib import Path

import pytest

from freehold.kinds.kind import parent_kinds
from freehold.kinds.registry import KINDS
from freehold.kube.client import KubeClient
from freehold.kube.errors import Unavailable
from freehold_devstack.controlplane import ControlPlane
from freehold_devstack.pki import Authority
from tests.harness.chart import install_without_pods
from tests.integration.webhook.harness import DATABASE, REPLICAS, Account, Site, client, eventually, manifest

INSTALLED = {
    *("Claim", "ProviderConfig", "PostgresClusterClass", "PostgresCluster", "PostgresDatabase"),
    *(each.resource.kind for each in parent_kinds(KINDS.values())),
}
"""The kinds that these tests create or that the webhook watches."""


@pytest.fixture(scope="package")
def control_plane() -> Iterator[ControlPlane]:
    with ControlPlane() as started:
        install_without_pods(started, INSTALLED)
        yield started


@pytest.fixture(scope="package")
def started(control_plane: ControlPlane, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    """Start and register the webhook replicas."""
    folder = tmp_path_factory.mktemp("certificates")
    site = Site(control_plane, "freehold", Authority(), folder)
    site.prepare()
    try:
        # Use a long admission deadline, so that decisions do not depend on machine load.
        site.register(*(site.replica("--drain=0.5", "--budget=25").url for _ in range(REPLICAS)))
        yield site
    finally:
        site.close()


@pytest.fixture
def unregistered(control_plane: ControlPlane, tmp_path: Path) -> Iterator[Site]:
    """Return a deployment with a certificate but no ValidatingWebhookConfiguration."""
    site = Site(control_plane, f"webhook-{secrets.token_hex(3)}", Authority(), tmp_path)
    site.mount(site.issue())
    try:
        yield site
    finally:
        site.close()


@pytest.fixture
async def site(started: Site, kube: KubeClient) -> Site:
    """Wait until the replicas are ready and the API server has loaded the current webhook configuration."""
    for replica in started.replicas[:REPLICAS]:
        await eventually(replica.ready, "a webhook to be ready")

    async def called() -> bool:
        here = started.namespaces[0]
        probe = manifest(DATABASE.kind, here, "probe", {"name": "PROBE"}, replica=0)
        try:
            await kube.create(DATABASE, probe, here, dry_run=True)
        except Unavailable:
            return False
        return True

    await eventually(called, "the API server to reach a webhook")
    return started


@pytest.fixture
async def kube(control_plane: ControlPlane) -> AsyncIterator[KubeClient]:
    """Return a client with administrator permissions."""
    async with client(control_plane.kubeconfig) as administrator:
        yield administrator


@pytest.fixture
async def account(site: Site, kube: KubeClient) -> AsyncIterator[Account]:
    """Create a verified account for this test only."""
    async with site.as_component("account") as controller:
        account = Account(kube, controller, site, f"region.{secrets.token_hex(4)}")
        await account.verify()
        yield account
