"""The webhook in pods, with strict admission and without cert-manager."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from functools import partial

import pytest

from freehold_devstack.api import Manifest
from freehold_devstack.demo.stage import Stage
from tests.e2e.helm import UNINSTALL
from tests.e2e.load import meanwhile
from tests.harness.apiserver import refusal

SYSTEM = "freehold-system"
TEAM = "team-a"
"""One of the namespaces that may use the account."""

API_VERSION = "snowflake.freehold.dev/v1alpha1"
SECONDS = 300
"""Timeout of every wait, sized for a busy machine."""

WAIT = f"--timeout={SECONDS}s"


@pytest.fixture
def strict(stage: Stage) -> Iterator[Stage]:
    """Freehold with strict admission and self-managed certificates, a verified account, and a team's namespace."""
    stage.run(
        f"helm upgrade --install freehold charts/freehold --namespace {SYSTEM} --create-namespace --wait --hide-notes"
        f" --set image.registry=registry.example --set allowedHosts={{{stage.account.host}}}"
        " --set certificates.mode=selfManaged --set strictAdmission=true --set schema.replicas=0"
    )
    secret = ("create", "secret", "generic", "snowflake", f"--namespace={SYSTEM}")
    stage.cluster.kubectl(*secret, f"--from-file={stage.folder / 'private_key.pem'}", check=False)
    stage.run("kubectl apply -f providerconfig.yaml")
    # Every DROP first queries the database's contents. Dozens at once would exceed the default rate limit.
    ample = {"rate": 10_000, "burst": 10_000}
    patch = {"spec": {"budget": {"perController": ample, "perAccount": ample}}}
    target = ("providerconfig/default", f"--namespace={SYSTEM}", "--type=merge")
    stage.cluster.kubectl("patch", *target, f"--patch={json.dumps(patch)}")
    stage.run(f"kubectl wait providerconfig/default --namespace {SYSTEM} --for=condition=Ready {WAIT}")
    stage.cluster.kubectl("create", "namespace", TEAM, check=False)
    api = stage.cluster.api
    dry_run = partial(api.create, database(0), dryRun="All")
    stage.wait_for(lambda: not refusal(dry_run), SECONDS, "the webhook to know the account")
    yield stage
    databases = api.path(API_VERSION, "Database", TEAM)
    api.delete(databases)
    stage.wait_for(lambda: not api.items(databases, limit="1"), SECONDS, "the databases to be gone")
    stage.run(f"kubectl delete -f providerconfig.yaml {WAIT}")
    stage.run(UNINSTALL)


def database(number: int) -> Manifest:
    spec = {"name": f"ROLLING_{number}", "providerRef": {"name": "default", "namespace": SYSTEM}}
    metadata = {"name": f"rolling-{number}", "namespace": TEAM}
    return {"apiVersion": API_VERSION, "kind": "Database", "metadata": metadata, "spec": spec}


def test_rolling_restart_under_load_fails_no_admission(strict: Stage) -> None:
    def create(number: int) -> str:
        return refusal(lambda: strict.cluster.api.create(database(number)))

    with meanwhile(create) as refusals:
        strict.run(f"kubectl rollout restart deployment/freehold-webhook --namespace {SYSTEM}")
        strict.run(f"kubectl rollout status deployment/freehold-webhook --namespace {SYSTEM} {WAIT}")
        strict.wait_for(lambda: len(pods(strict)) == 2, SECONDS, "the replaced pods to be gone")
    assert not [each for each in refusals if each]
    created = strict.read("get", "databases", f"--namespace={TEAM}")["items"]
    assert len(created) == len(refusals)
    claims = strict.read("get", "claims")["items"]
    assert {each["metadata"]["name"] for each in created} == {each["spec"]["holder"]["name"] for each in claims}


def pods(stage: Stage) -> Sequence[Manifest]:
    selector = "app.kubernetes.io/component=webhook"
    return stage.cluster.api.items(f"/api/v1/namespaces/{SYSTEM}/pods", labelSelector=selector)
