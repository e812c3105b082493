"""Tests of certificate rotation under load. With failurePolicy Fail, any TLS error fails a request."""

from __future__ import annotations

import asyncio
import base64
import ssl
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec, rsa

from freehold.catalog.resolve import resolve_holder
from freehold.claims.store import ClaimStore
from freehold.kube.client import KubeClient
from freehold.kube.errors import Conflict
from freehold.kube.getter import live_getter
from freehold.kube.objects import SECRETS, VALIDATING_WEBHOOK_CONFIGURATIONS
from freehold_devstack.pki import CertificatePair, Key, LocalCA
from freehold_webhook.admission import AdmissionValidator
from freehold_webhook.readiness import WebhookCertificate
from freehold_webhook.self_signed import CA_BUNDLE, CA_KEY, LEAF, LEAF_KEY, SelfSignedCertificates
from freehold_webhook.server import AdmissionServer
from tests.harness.processes.chart import NAMESPACE
from tests.harness.processes.webhook import (
    DATABASE,
    REPLICAS,
    VerifiedAccount,
    WebhookDeployment,
    WebhookProcess,
    eventually,
)

ROTATIONS = 10
SECRET = (NAMESPACE, "freehold-webhook-authority")
FAILURES = "freehold_webhook_certificate_failures_total"
MINUTE = timedelta(minutes=1)


@asynccontextmanager
async def traffic(account: VerifiedAccount) -> AsyncIterator[None]:
    """Continuously send dry-run requests to two replicas. A failed request fails the test."""
    namespace = account.deployment.namespaces[0]
    stop = asyncio.Event()

    async def send_requests(replica: int) -> int:
        body = account.database(namespace, f"traffic-{replica}", f"TRAFFIC_{replica}", replica=replica)
        requests = 0
        while not stop.is_set():
            await account.kube.create(DATABASE, body, namespace, dry_run=True)
            requests += 1
        return requests

    running = [asyncio.create_task(send_requests(index % 2)) for index in range(4)]
    try:
        yield
    finally:
        stop.set()
        request_counts = await asyncio.gather(*running)
    assert min(request_counts) > ROTATIONS


async def test_mounted_certificate_rotates_ten_times_without_failed_request(account: VerifiedAccount) -> None:
    """Mount alternating EC and RSA pairs, a mismatched pair, an expired pair, and finally pairs from a new CA."""
    deployment = account.deployment
    replicas, urls = deployment.replicas[:REPLICAS], [replica.url for replica in deployment.replicas[:REPLICAS]]

    async def rotate(authority: LocalCA, key: Key) -> None:
        pair = deployment.issue(authority=authority, key=key)
        deployment.mount(pair)
        await eventually(lambda: all_serve(replicas, authority, pair), "the new certificate")

    async with traffic(account):
        for round_ in range(ROTATIONS - 2):
            await rotate(deployment.authority, new_key(round_))
        now = datetime.now(UTC)
        current, mismatched = deployment.issue(), deployment.issue()
        expired = deployment.issue(valid=(now - 2 * MINUTE, now - MINUTE))
        deployment.mount(current)
        await eventually(lambda: all_serve(replicas, deployment.authority, current), "the last valid certificate")
        for failures, bad in enumerate((CertificatePair(mismatched.certificate, current.key), expired), start=1):
            deployment.mount(bad)
            await eventually(failures_predicate(replicas, failures), "errors about the invalid key pair")
            assert await all_serve(replicas, deployment.authority, current)
        successor = LocalCA()
        deployment.register(*urls, trusted=[deployment.authority, successor])
        await rotate(successor, new_key(0))
        deployment.register(*urls, trusted=[successor])
        deployment.authority = successor
        await rotate(successor, new_key(1))


def new_key(number: int) -> Key:
    return rsa.generate_private_key(65537, 2048) if number % 2 else ec.generate_private_key(ec.SECP256R1())


async def all_serve(replicas: list[WebhookProcess], authority: LocalCA, pair: CertificatePair) -> bool:
    bundle = authority.pair.certificate
    return all([await served_serial(replica.port, bundle) == serial(pair.certificate) for replica in replicas])


def failures_predicate(replicas: list[WebhookProcess], count: int) -> Callable[[], Awaitable[bool]]:
    async def all_report_failures() -> bool:
        metrics = [(await replica.probe("/metrics"))[1].splitlines() for replica in replicas]
        counted = [line for lines in metrics for line in lines if line.startswith(f"{FAILURES} ")]
        return len(counted) == len(replicas) and all(float(line.split()[1]) >= count for line in counted)

    return all_report_failures


@dataclass(frozen=True)
class InProcessReplica:
    """An in-process replica with a self-managed certificate. The test triggers each rotation check."""

    manager: SelfSignedCertificates
    certificates: WebhookCertificate
    port: int

    async def sync(self) -> None:
        """Run one rotation check, retrying on conflicts with other replicas, and reload the certificate."""
        while True:
            with suppress(Conflict):
                await self.manager.sync()
                break
        self.certificates.reload()


@pytest.fixture
async def webhook_kube(deployment: WebhookDeployment) -> AsyncIterator[KubeClient]:
    """Return a client with the permissions that the chart gives the webhook."""
    async with deployment.as_component("webhook") as kube:
        yield kube


@pytest.fixture
async def empty_secret(kube: KubeClient) -> None:
    """Reset the Secret to the empty state in which the chart creates it."""
    secret = await kube.get(SECRETS, SECRET[1], SECRET[0])
    await kube.replace(SECRETS, {**secret.raw, "data": {}})


async def remove_secret_keys(kube: KubeClient, *keys: str) -> None:
    """Remove keys from the Secret, as an administrator does to force their replacement."""
    await kube.patch(SECRETS, SECRET[1], SECRET[0], {"data": dict.fromkeys(keys)})


@pytest.mark.usefixtures("empty_secret")
async def test_self_managed_certificate_rotates_ten_times_without_failed_request(
    account: VerifiedAccount, kube: KubeClient, webhook_kube: KubeClient, tmp_path: Path
) -> None:
    deployment = account.deployment
    async with AsyncExitStack() as stack:
        replicas = [
            await stack.enter_async_context(run_replica(deployment, webhook_kube, folder))
            for folder in create_folders(tmp_path, 2)
        ]
        deployment.register(*(f"https://127.0.0.1:{each.port}/validate" for each in replicas), trusted=[])
        try:
            await asyncio.gather(*(each.sync() for each in replicas))
            seen = {await common_serial(replicas, kube)}
            async with traffic(account):
                for round_ in range(ROTATIONS):
                    if round_ == ROTATIONS // 2:
                        # The new CA must be trusted before any certificate that it signed is served.
                        await remove_secret_keys(kube, CA_KEY)
                        await asyncio.gather(*(each.sync() for each in replicas))
                    await remove_secret_keys(kube, LEAF, LEAF_KEY)
                    await asyncio.gather(*(each.sync() for each in replicas))
                    seen.add(await common_serial(replicas, kube))
            assert len(seen) == ROTATIONS + 1
        finally:
            deployment.register(*(replica.url for replica in deployment.replicas[:REPLICAS]))


@asynccontextmanager
async def run_replica(deployment: WebhookDeployment, kube: KubeClient, folder: Path) -> AsyncIterator[InProcessReplica]:
    deployment.issue().write(folder, "tls")
    certificates = WebhookCertificate(folder)
    server = AdmissionServer(
        AdmissionValidator(ClaimStore(kube, resolve_holder), live_getter(kube), allowed_hosts=[], timeout=25),
        strict=True,
    )
    async with server.serve(0, certificates, host="127.0.0.1") as port:
        yield InProcessReplica(SelfSignedCertificates(kube, deployment.name, SECRET, folder), certificates, port)


async def common_serial(replicas: list[InProcessReplica], kube: KubeClient) -> int:
    """Assert that every replica serves the Secret's leaf certificate, and return its serial number."""
    data = (await kube.get(SECRETS, SECRET[1], SECRET[0])).raw["data"]
    leaf, bundle = (base64.b64decode(data[key]) for key in (LEAF, CA_BUNDLE))
    assert {await served_serial(each.port, bundle) for each in replicas} == {serial(leaf)}
    return serial(leaf)


@pytest.mark.usefixtures("empty_secret")
async def test_concurrently_starting_replicas_agree_on_one_trusted_ca(
    account: VerifiedAccount, kube: KubeClient, tmp_path: Path
) -> None:
    deployment = account.deployment
    folders = create_folders(tmp_path, 3)
    options = f"--self-managed-secret={SECRET[0]}/{SECRET[1]}"
    replicas = [
        deployment.start_replica(f"--certificate-dir={folder}", options, "--timeout=25", "--drain=0")
        for folder in folders
    ]
    deployment.register(*(replica.url for replica in replicas), trusted=[])
    try:
        for replica in replicas:
            await eventually(replica.ready, "a replica to be ready")
        assert len({(folder / LEAF).read_bytes() for folder in folders}) == 1
        configuration = await kube.get(VALIDATING_WEBHOOK_CONFIGURATIONS, deployment.name)
        bundle = base64.b64decode(configuration.raw["webhooks"][0]["clientConfig"]["caBundle"])
        assert len(x509.load_pem_x509_certificates(bundle)) == 1
        for number in range(len(replicas)):
            body = account.database(deployment.namespaces[0], f"by-{number}", f"BY_{number}", replica=number)
            await account.kube.create(DATABASE, body, deployment.namespaces[0])
    finally:
        for replica in replicas:
            replica.terminate()
            await replica.wait_for_exit()
        deployment.register(*(replica.url for replica in deployment.replicas[:REPLICAS]))


def create_folders(parent: Path, count: int) -> list[Path]:
    folders = [parent / str(number) for number in range(count)]
    for folder in folders:
        folder.mkdir()
    return folders


async def served_serial(port: int, bundle: bytes) -> int:
    """Return the serial number of the served certificate, or 0 if `bundle` does not verify it."""
    trust = ssl.create_default_context(cadata=bundle.decode())
    try:
        _, writer = await asyncio.open_connection("127.0.0.1", port, ssl=trust)
    except ssl.SSLCertVerificationError:
        return 0
    leaf = writer.get_extra_info("ssl_object").getpeercert(binary_form=True)
    writer.close()
    await writer.wait_closed()
    return x509.load_der_x509_certificate(leaf).serial_number


def serial(certificate: bytes) -> int:
    return x509.load_pem_x509_certificate(certificate).serial_number
