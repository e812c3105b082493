"""Helpers to read the certificates of a release."""

from __future__ import annotations

import base64
from functools import partial

from freehold.api.resource import Domain
from tests.harness.processes.apiserver import denial_message
from tests.harness.processes.chart import NAMESPACE
from tests.harness.processes.helm_release import Release, service_account


def secret_data(release: Release, name: str) -> dict[str, bytes]:
    data = release.api().request("GET", f"/api/v1/namespaces/{NAMESPACE}/secrets/{name}").json()["data"]
    return {key: base64.b64decode(value) for key, value in data.items()}


def controllers_that_can_read(release: Release, name: str) -> set[str]:
    """Return the controllers that can get a Secret of the release namespace, or find it in a list."""
    secrets = f"/api/v1/namespaces/{NAMESPACE}/secrets"
    by_name = {"fieldSelector": f"metadata.name={name}"}
    queries: list[tuple[str, dict[str, str]]] = [(f"{secrets}/{name}", {}), (secrets, {}), (secrets, by_name)]
    return {
        domain.value
        for domain in Domain
        for path, query in queries
        if "is forbidden" not in denial_message(partial(release.api(service_account(domain.value)).get, path, **query))
    }


def ca_bundle(release: Release) -> bytes:
    """Return the CA bundle of the ValidatingWebhookConfiguration."""
    webhook, _ = release.get("validatingwebhookconfiguration", "freehold")["webhooks"]
    return base64.b64decode(webhook["clientConfig"]["caBundle"])
