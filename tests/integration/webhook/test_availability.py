"""Tests of admission during webhook restarts and while the API server is overloaded."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Iterator
from functools import partial

import pytest

from freehold.claims.model import CLAIM
from freehold.kube.errors import ApiError
from freehold.kube.objects import Object
from freehold_devstack.cluster.controlplane import ControlPlane
from freehold_devstack.pki import LocalCA
from tests.harness.processes.chart import NAMESPACE
from tests.harness.processes.webhook import (
    DATABASE,
    VerifiedAccount,
    WebhookDeployment,
    WebhookProcess,
    client,
    eventually,
)
from tests.integration.webhook.service import FakeService

CLIENTS = 8
"""Number of concurrent clients that create resources in a loop."""

BURST_SIZE = 500


@pytest.fixture(scope="module")
def deployment(control_plane: ControlPlane, tmp_path_factory: pytest.TempPathFactory) -> Iterator[WebhookDeployment]:
    """Prepare a certificate and namespaces. Each test starts its own replicas."""
    webhook = WebhookDeployment(control_plane, "availability", LocalCA(), tmp_path_factory.mktemp("certificates"))
    webhook.prepare()
    # The chart only lets the webhook read the configuration "freehold", which the other tests share.
    permissions = ("--verb=get", "--resource=validatingwebhookconfigurations", f"--resource-name={webhook.name}")
    control_plane.kubectl("create", "clusterrole", webhook.name, *permissions)
    account = f"--serviceaccount={NAMESPACE}:freehold-webhook"
    control_plane.kubectl("create", "clusterrolebinding", webhook.name, f"--clusterrole={webhook.name}", account)
    try:
        yield webhook
    finally:
        webhook.close()


@pytest.fixture
async def service(deployment: WebhookDeployment) -> AsyncIterator[FakeService]:
    """Run two replicas behind a Service, with strict admission."""
    async with FakeService(*(start_pod(deployment) for _ in range(2))) as service:
        deployment.register(service.url)
        await eventually(lambda: service.connects_to(*service.pods), "the replicas to be ready")
        yield service
        for each in service.pods:
            each.process.kill()


def start_pod(webhook: WebhookDeployment) -> WebhookProcess:
    return webhook.start_replica("--drain=2", "--timeout=25", "--strict")


async def test_rolling_update_under_load_fails_no_admission(service: FakeService, account: VerifiedAccount) -> None:
    namespace = account.deployment.namespaces[0]
    stop = asyncio.Event()

    async def traffic(number: int) -> list[Object]:
        created: list[Object] = []
        while not stop.is_set():
            name = f"rolling-{number}-{len(created)}"
            created.append(
                await account.kube.create(DATABASE, account.database(namespace, name, name.upper()), namespace)
            )
        return created

    # Start the new replicas first. They get no requests while starting, and the load would slow them down.
    successors = [start_pod(account.deployment) for _ in service.pods]
    for new in successors:
        await eventually(new.ready, "a new replica to start")
    running = [asyncio.create_task(traffic(number)) for number in range(CLIENTS)]
    for old, new in zip(tuple(service.pods), successors, strict=True):
        service.pods.append(new)
        await eventually(partial(service.connects_to, new), "the new replica to be ready")
        old.terminate()
        assert await old.wait_for_exit() == 0
        service.pods.remove(old)
    stop.set()
    created = [each for batch in await asyncio.gather(*running) for each in batch]
    assert len(created) > CLIENTS
    assert await holders(account) == {each.name for each in created}


async def test_strict_admission_recovers_after_full_restart(service: FakeService, account: VerifiedAccount) -> None:
    namespace = account.deployment.namespaces[0]
    control_plane = account.deployment.instance
    assert isinstance(control_plane, ControlPlane)
    assert isinstance(await account.create(account.database(namespace, "before", "BEFORE")), Object)
    for each in service.pods:
        each.process.kill()
    await asyncio.to_thread(control_plane.stop_apiserver)
    await asyncio.to_thread(control_plane.start_apiserver)
    denial = await account.create(account.database(namespace, "meanwhile", "MEANWHILE"))
    assert isinstance(denial, ApiError)
    assert "failed calling webhook" in denial.message
    service.pods[:] = [start_pod(account.deployment)]
    await eventually(lambda: service.connects_to(*service.pods), "a replica to be ready")
    assert isinstance(await account.create(account.database(namespace, "meanwhile", "MEANWHILE")), Object)
    denial = await account.create(account.database(namespace, "second", "BEFORE"))
    assert isinstance(denial, ApiError)
    assert denial.status == 403


@pytest.mark.usefixtures("service")
async def test_burst_with_low_api_concurrency_leaves_nothing_unclaimed(account: VerifiedAccount) -> None:
    """All service accounts share three seats, except for the priority level that the chart gives the webhook."""
    namespace = account.deployment.namespaces[0]
    account.deployment.apply(*low_concurrency_manifests(), *tenant_manifests(namespace))
    try:
        async with client(account.deployment.instance.kubeconfig_for(namespace, "tenant")) as kube:
            bodies = (account.database(namespace, f"crowd-{i}", f"CROWD_{i}") for i in range(BURST_SIZE))
            created = await asyncio.gather(*(kube.create(DATABASE, body, namespace) for body in bodies))
        assert await holders(account) == {each.name for each in created}
    finally:
        names = ("flowschema/crowd", "prioritylevelconfiguration/crowd")
        account.deployment.instance.kubectl("delete", *names)


async def holders(account: VerifiedAccount) -> set[str]:
    """Return the names of the resources that hold a claim in an account."""
    pages = account.kube.list(CLAIM.path)
    claims = [each async for page in pages for each in page.objects]
    return {
        each.spec["holder"]["name"] for each in claims if each.spec["identity"]["account"]["key"] == account.key.upper()
    }


def low_concurrency_manifests() -> tuple[dict[str, object], ...]:
    """Return a priority level with 3 of the API server's 600 seats, for service accounts without their own level."""
    queue = {"type": "Queue", "queuing": {"queues": 1, "handSize": 1, "queueLengthLimit": 2 * BURST_SIZE}}
    rules = [
        {
            "subjects": [{"kind": "Group", "group": {"name": "system:serviceaccounts"}}],
            "resourceRules": [
                {"apiGroups": ["*"], "resources": ["*"], "verbs": ["*"], "namespaces": ["*"], "clusterScope": True}
            ],
        }
    ]
    return (
        {
            "apiVersion": "flowcontrol.apiserver.k8s.io/v1",
            "kind": "PriorityLevelConfiguration",
            "metadata": {"name": "crowd"},
            "spec": {
                "type": "Limited",
                "limited": {"nominalConcurrencyShares": 1, "borrowingLimitPercent": 0, "limitResponse": queue},
            },
        },
        {
            "apiVersion": "flowcontrol.apiserver.k8s.io/v1",
            "kind": "FlowSchema",
            "metadata": {"name": "crowd"},
            "spec": {
                "priorityLevelConfiguration": {"name": "crowd"},
                "matchingPrecedence": 600,
                "rules": rules,
            },
        },
    )


def tenant_manifests(namespace: str) -> tuple[dict[str, object], ...]:
    """Return the manifests of a service account that can create Databases in a namespace."""
    return (
        {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "tenant", "namespace": namespace}},
        {
            "apiVersion": "rbac.authorization.k8s.io/v1",
            "kind": "RoleBinding",
            "metadata": {"name": "tenant", "namespace": namespace},
            "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "freehold-edit"},
            "subjects": [{"kind": "ServiceAccount", "name": "tenant", "namespace": namespace}],
        },
    )
