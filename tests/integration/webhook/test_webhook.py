"""Tests of webhook processes behind a real API server."""

from __future__ import annotations

import asyncio
import ssl
from datetime import timedelta

import aiohttp
import orjson

from freehold.admission.result import Outcome
from freehold.catalog.resolve import resolve_holder
from freehold.claims.model import ObjectProof
from freehold.claims.rules import GRACE_PERIOD
from freehold.claims.store import ClaimStore
from freehold.kube.client import KubeClient
from freehold.kube.errors import ApiError
from freehold.kube.getter import live_getter
from freehold.kube.objects import Object
from freehold.telemetry.metrics import REGISTRY
from freehold_devstack.pki import LocalCA
from freehold_webhook.admission import AdmissionValidator
from freehold_webhook.readiness import Readiness, WebhookCertificate
from freehold_webhook.review import AdmissionRequest
from tests.harness.fakes.admission_review import review_body
from tests.harness.permissions import ACCESS_FOR_ALL
from tests.harness.processes.webhook import DATABASE, VerifiedAccount, WebhookDeployment, as_json, eventually


async def test_kubectl_apply_conflict_names_owner_with_and_without_dry_run(account: VerifiedAccount) -> None:
    namespace = account.deployment.namespaces[0]
    kubectl = account.deployment.instance.kubectl
    first, second = (as_json(account.database(namespace, name, "ONLY")) for name in ("first", "second"))
    dry = kubectl("apply", "--dry-run=server", "--filename=-", input=first)
    assert dry.returncode == 0
    assert await account.claim("ONLY") is None
    kubectl("apply", "--filename=-", input=first)
    for options in (["--dry-run=server"], []):
        denial = kubectl("apply", *options, "--filename=-", input=second, check=False)
        assert denial.returncode == 1
        assert f'Database "ONLY" in account ACME.PROD is owned by Database {namespace}/first' in denial.stderr
    again = kubectl("apply", "--filename=-", input=first)
    assert again.stdout.strip().endswith("unchanged")


async def test_owner_in_other_namespace_is_not_named(account: VerifiedAccount) -> None:
    one, other = account.deployment.namespaces
    await account.create(account.database(one, "hidden-owner", "HIDDEN"))
    denial = await account.create(account.database(other, "second", "HIDDEN"))
    assert isinstance(denial, ApiError)
    assert "is owned by a Database in another namespace" in denial.message
    assert "hidden-owner" not in denial.message
    assert f"{one}/" not in denial.message


async def test_claim_holder_uses_generated_name(account: VerifiedAccount) -> None:
    body = account.database(account.deployment.namespaces[0], "", "GENERATED")
    body["metadata"] = {**body["metadata"], "generateName": "generated-"}
    del body["metadata"]["name"]
    created = await account.create(body)
    claim = await account.claim("GENERATED")
    assert isinstance(created, Object)
    assert claim is not None
    assert claim.spec.holder.name == created.name


async def test_schema_is_claimed_under_just_created_database(account: VerifiedAccount) -> None:
    one, other = account.deployment.namespaces
    await account.create(account.database(one, "parent", "PARENT", access=ACCESS_FOR_ALL))
    child = account.schema(other, "child", "S", databaseRef={"name": "parent", "namespace": one})
    assert isinstance(await account.create(child), Object)
    denial = await account.create(account.schema(one, "child", "S", databaseName="PARENT"))
    assert isinstance(denial, ApiError)
    assert 'Schema "PARENT"."S"' in denial.message


async def test_recreated_holder_keeps_proof_of_ownership(account: VerifiedAccount) -> None:
    namespace = account.deployment.namespaces[0]
    body = account.database(namespace, "again", "AGAIN")
    first = await account.create(body)
    store = ClaimStore(account.controller, resolve_holder)
    claim = await account.claim("AGAIN")
    assert claim is not None
    proof = ObjectProof(origin="created", created_on=store.now(), role="FREEHOLD", time=store.now())
    await store.replace(claim, claim.spec.with_lifecycle(proof=proof))
    await account.kube.delete(DATABASE, "again", namespace)
    second = await account.create(body)
    claim = await account.claim("AGAIN")
    assert isinstance(first, Object)
    assert isinstance(second, Object)
    assert first.uid != second.uid
    assert claim is not None
    assert claim.spec.ownership == proof
    assert claim.spec.holder.uid == second.uid


async def test_orphaned_claim_is_acquired_after_grace_period(account: VerifiedAccount) -> None:
    one, other = account.deployment.namespaces
    await account.create(account.database(one, "vanishing", "VANISHING"))
    await account.kube.delete(DATABASE, "vanishing", one)
    body = account.database(other, "next", "VANISHING")
    assert isinstance(await account.create(body), ApiError)
    request = AdmissionRequest(
        uid="1",
        operation="CREATE",
        group=DATABASE.group,
        kind="Database",
        namespace=other,
        sub_resource="",
        user="jane",
        dry_run=False,
        object=Object(body),
        old=None,
    )
    async with account.deployment.as_component("webhook") as kube:
        later = ClaimStore(kube, resolve_holder, now=lambda: kube.server_time + GRACE_PERIOD + timedelta(seconds=2))
        admission = AdmissionValidator(later, live_getter(kube), allowed_hosts=[])
        assert (await admission.review(request)).outcome is Outcome.ALLOWED
    claim = await account.claim("VANISHING")
    assert claim is not None
    assert claim.spec.holder.namespace == other
    assert isinstance(await account.create(body), Object)


async def test_requests_are_served_while_draining_after_sigterm(deployment: WebhookDeployment) -> None:
    replica = deployment.start_replica("--drain=2")
    await eventually(replica.ready, "the additional replica to be ready")
    replica.terminate()

    async def draining() -> bool:
        return await replica.probe("/readyz") == (503, "shutting down\n")

    await eventually(draining, "the replica to become unready")
    trust = ssl.create_default_context(cadata=deployment.authority.pair.certificate.decode())
    async with (
        aiohttp.ClientSession() as session,
        session.post(replica.url, data=review_body(subResource="status"), ssl=trust) as response,
    ):
        assert (await response.json())["response"]["allowed"] is True
        assert response.headers["Connection"] == "close"
    assert await replica.wait_for_exit() == 0


async def test_ready_only_when_ca_bundle_verifies_certificate(
    unregistered: WebhookDeployment, kube: KubeClient
) -> None:
    readiness = Readiness(kube, unregistered.name)
    url = "https://127.0.0.1:9443/validate"

    async def reports(text: str) -> bool:
        trusted = REGISTRY.get_sample_value("freehold_webhook_certificate_trusted")
        return text in (readiness.error or "ready") and trusted == (text == "ready")

    running = asyncio.create_task(readiness.run(WebhookCertificate(unregistered.folder)))
    await eventually(
        lambda: reports(f"ValidatingWebhookConfiguration {unregistered.name} not found"),
        "an error about the missing configuration",
    )
    unregistered.register(url, trusted=[LocalCA()])
    await eventually(lambda: reports("does not verify the serving certificate"), "an error about the CA bundle")
    unregistered.register(url)
    await eventually(lambda: reports("ready"), "readiness")
    running.cancel()


async def test_decisions_are_counted_and_logged(account: VerifiedAccount) -> None:
    namespace = account.deployment.namespaces[0]
    await account.create(account.database(namespace, "counted", "COUNTED"))
    await account.create(account.database(namespace, "refused", "COUNTED"))
    replica = account.deployment.replicas[0]
    metrics = (await replica.probe("/metrics"))[1]
    decided = 'freehold_admission_requests_total{kind="Database",operation="CREATE",'
    assert f'{decided}reason="",verdict="allowed"}}' in metrics
    assert f'{decided}reason="ConflictDetected",verdict="denied"}}' in metrics
    assert 'freehold_admission_claims_total{outcome="created"}' in metrics
    assert "freehold_webhook_certificate_expiry_timestamp_seconds" in metrics
    assert (await replica.probe("/healthz"))[0] == 200
    records = [orjson.loads(line) for line in replica.log.read_text().splitlines()]
    assert any(
        record.get("verdict") == "denied" and record["resource"] == f"Database {namespace}/refused"
        for record in records
    )
