"""Tests for webhook replicas that share self-signed certificates through a Secret."""

from __future__ import annotations

import asyncio
import base64
from datetime import timedelta
from pathlib import Path

import pytest

from freehold.kube.errors import Conflict, NotFound, Unavailable
from freehold.kube.objects import SECRETS, VALIDATING_WEBHOOK_CONFIGURATIONS
from freehold_webhook.readiness import WebhookCertificate, ca_bundle_error
from freehold_webhook.self_signed import CA_BUNDLE, CA_KEY, LEAF, LEAF_KEY, LEAF_LIFETIME, SelfSignedCertificates
from tests.harness.fakes.memory_kube import MemoryKube

SECRET = ("freehold", "freehold-webhook-authority")
CONFIGURATION = "freehold"


@pytest.fixture
def kube() -> MemoryKube:
    kube = MemoryKube()
    put_secret(kube)
    client = {"service": {"name": "freehold-webhook", "namespace": "freehold", "path": "/validate"}}
    webhooks = [{"name": f"{name}.freehold.dev", "clientConfig": client} for name in ("one", "two")]
    kube.put(VALIDATING_WEBHOOK_CONFIGURATIONS, CONFIGURATION, webhooks=webhooks)
    return kube


def put_secret(kube: MemoryKube) -> None:
    """Create the empty Secret, as the chart does."""
    kube.put(SECRETS, SECRET[1], SECRET[0])


@pytest.fixture
def replica(kube: MemoryKube, tmp_path: Path) -> SelfSignedCertificates:
    return SelfSignedCertificates(kube, CONFIGURATION, SECRET, tmp_path)


async def secret_data(kube: MemoryKube) -> dict[str, bytes]:
    secret = await kube.get(SECRETS, SECRET[1], SECRET[0])
    return {key: base64.b64decode(value) for key, value in (secret.raw.get("data") or {}).items()}


async def update_secret(kube: MemoryKube, **parts: bytes | None) -> None:
    """Replace keys of the Secret. A value of None removes the key."""
    data = {**await secret_data(kube), **parts}
    encoded = {key: base64.b64encode(value).decode() for key, value in data.items() if value is not None}
    secret = await kube.get(SECRETS, SECRET[1], SECRET[0])
    await kube.replace(SECRETS, {**secret.raw, "data": encoded})


async def assert_trusted(kube: MemoryKube, folder: Path) -> None:
    configuration = await kube.get(VALIDATING_WEBHOOK_CONFIGURATIONS, CONFIGURATION)
    assert ca_bundle_error(configuration, WebhookCertificate(folder)) is None


async def test_certificate_is_created_and_trusted_by_every_webhook(
    kube: MemoryKube, replica: SelfSignedCertificates, tmp_path: Path
) -> None:
    await replica.sync()
    await assert_trusted(kube, tmp_path)
    assert [verb for verb, *_ in kube.writes] == ["replace", "replace"]
    assert (tmp_path / LEAF_KEY).stat().st_mode & 0o777 == 0o600


async def test_a_second_round_writes_nothing(kube: MemoryKube, replica: SelfSignedCertificates) -> None:
    await replica.sync()
    kube.writes.clear()
    await replica.sync()
    assert not kube.writes


async def test_second_replica_reuses_existing_certificate(
    kube: MemoryKube, replica: SelfSignedCertificates, tmp_path: Path
) -> None:
    await replica.sync()
    kube.writes.clear()
    folder = tmp_path / "second"
    folder.mkdir()
    await SelfSignedCertificates(kube, CONFIGURATION, SECRET, folder).sync()
    assert not kube.writes
    assert (folder / LEAF).read_bytes() == (tmp_path / LEAF).read_bytes()


async def test_loser_of_race_serves_certificate_of_winner(
    kube: MemoryKube, replica: SelfSignedCertificates, tmp_path: Path
) -> None:
    first = tmp_path / "first"
    first.mkdir()
    await SelfSignedCertificates(kube, CONFIGURATION, SECRET, first).sync()
    winner = await secret_data(kube)
    put_secret(kube)

    def overtake(verb: str, plural: str, _name: str) -> None:
        if (verb, plural) == ("replace", SECRETS.plural):
            kube.before_request = lambda *_: None
            encoded = {key: base64.b64encode(value).decode() for key, value in winner.items()}
            kube.put(SECRETS, SECRET[1], SECRET[0], data=encoded)

    kube.before_request = overtake
    with pytest.raises(Conflict):
        await replica.sync()
    assert not (tmp_path / LEAF).exists()
    await replica.sync()
    assert (tmp_path / LEAF).read_bytes() == winner[LEAF]


async def test_a_new_leaf_is_served_only_once_it_is_trusted(
    kube: MemoryKube, replica: SelfSignedCertificates, tmp_path: Path
) -> None:
    await replica.sync()
    old = (tmp_path / LEAF).read_bytes()
    await update_secret(kube, **{CA_BUNDLE: None, CA_KEY: None})

    def refuse(verb: str, plural: str, _name: str) -> None:
        if (verb, plural) == ("replace", VALIDATING_WEBHOOK_CONFIGURATIONS.plural):
            raise Unavailable(0, "", "no answer")

    kube.before_request = refuse
    with pytest.raises(Unavailable):
        await replica.sync()
    assert (tmp_path / LEAF).read_bytes() == old
    kube.before_request = lambda *_: None
    await replica.sync()
    assert (tmp_path / LEAF).read_bytes() != old
    await assert_trusted(kube, tmp_path)


async def test_removed_ca_bundle_is_restored(kube: MemoryKube, replica: SelfSignedCertificates, tmp_path: Path) -> None:
    await replica.sync()
    configuration = await kube.get(VALIDATING_WEBHOOK_CONFIGURATIONS, CONFIGURATION)
    webhooks = [dict(each) for each in configuration.raw["webhooks"]]
    webhooks[1]["clientConfig"] = {**webhooks[1]["clientConfig"], "caBundle": ""}
    kube.put(VALIDATING_WEBHOOK_CONFIGURATIONS, CONFIGURATION, webhooks=webhooks)
    await replica.sync()
    await assert_trusted(kube, tmp_path)


async def test_recreated_secret_is_restored_from_served_certificate(
    kube: MemoryKube, replica: SelfSignedCertificates
) -> None:
    await replica.sync()
    before = await secret_data(kube)
    put_secret(kube)
    await replica.sync()
    assert await secret_data(kube) == before


async def test_emptied_secret_gets_new_certificates(kube: MemoryKube, replica: SelfSignedCertificates) -> None:
    await replica.sync()
    before = await secret_data(kube)
    await update_secret(kube, **dict.fromkeys(before))
    await replica.sync()
    assert not before.items() & (await secret_data(kube)).items()


async def test_due_leaf_is_renewed(kube: MemoryKube, replica: SelfSignedCertificates, tmp_path: Path) -> None:
    await replica.sync()
    old = (tmp_path / LEAF).read_bytes()
    kube.advance(LEAF_LIFETIME - timedelta(days=29))
    await replica.sync()
    assert (tmp_path / LEAF).read_bytes() == (await secret_data(kube))[LEAF] != old


async def test_missing_secret_is_logged_once_and_retried(
    kube: MemoryKube, replica: SelfSignedCertificates, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("freehold_webhook.self_signed.SYNC_INTERVAL_SECONDS", (0.001, 0.001))
    kube.remove(SECRETS, SECRET[1], SECRET[0])
    reads = 0

    def count(verb: str, plural: str, _name: str) -> None:
        nonlocal reads
        reads += (verb, plural) == ("get", SECRETS.plural)
        if reads == 3:
            put_secret(kube)

    kube.before_request = count
    established = asyncio.Event()
    running = asyncio.create_task(replica.run(established))
    async with asyncio.timeout(5):
        await established.wait()
    running.cancel()
    errors = [record.message for record in caplog.records if record.levelname == "ERROR"]
    assert len(errors) == 1
    assert "reapply the chart" in errors[0]
    assert reads >= 3


async def test_missing_webhook_configuration_raises(kube: MemoryKube, replica: SelfSignedCertificates) -> None:
    kube.remove(VALIDATING_WEBHOOK_CONFIGURATIONS, CONFIGURATION)
    with pytest.raises(NotFound):
        await replica.sync()
