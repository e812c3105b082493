"""Webhook replicas on a control plane of their own: the chart's policies hold for the whole cluster."""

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
"""The kinds that these tests create, and those that the webhook watches."""


@pytest.fixture(scope="package")
def control_plane() -> Iterator[ControlPlane]:
    with ControlPlane() as started:
        install_without_pods(started, INSTALLED)
        yield started


@pytest.fixture(scope="package")
def started(control_plane: ControlPlane, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    """The replicas, started and registered."""
    folder = tmp_path_factory.mktemp("certificates")
    site = Site(control_plane, "freehold", Authority(), folder)
    site.prepare()
    try:
        # Time enough for every decision: what is admitted must not hang on how busy the machine is.
        site.register(*(site.replica("--drain=0.5", "--budget=25").url for _ in range(REPLICAS)))
        yield site
    finally:
        site.close()


@pytest.fixture
def unregistered(control_plane: ControlPlane, tmp_path: Path) -> Iterator[Site]:
    """A certificate that the API server knows nothing of."""
    site = Site(control_plane, f"webhook-{secrets.token_hex(3)}", Authority(), tmp_path)
    site.mount(site.issue())
    try:
        yield site
    finally:
        site.close()


@pytest.fixture
async def site(started: Site, kube: KubeClient) -> Site:
    """The replicas, ready, and called by the API server: it takes a moment to notice a change of the configuration."""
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
    """The API server, as an administrator."""
    async with client(control_plane.kubeconfig) as administrator:
        yield administrator


@pytest.fixture
async def account(site: Site, kube: KubeClient) -> AsyncIterator[Account]:
    """A verified account of this test alone."""
    async with site.as_component("account") as controller:
        account = Account(kube, controller, site, f"region.{secrets.token_hex(4)}")
        await account.verify()
        yield account
