"""Tests of the requests that the API server sends to the webhook.

Admission is strict and no webhook is running, so exactly those requests fail.
"""

from __future__ import annotations

import base64
from collections.abc import Iterator
from pathlib import Path

import pytest

from freehold_devstack.api import Manifest
from freehold_devstack.processes import until
from tests.harness.apiserver import refusal
from tests.harness.chart import NAMESPACE
from tests.integration.chart.release import READY_SECONDS, Release, service_account, webhook_process

DATABASE = "/apis/snowflake.freehold.dev/v1alpha1/namespaces/default/databases/scope"
COLLECTOR = "system:serviceaccount:kube-system:generic-garbage-collector"
GOING = "going"


def database(name: str, namespace: str = "default") -> dict[str, object]:
    return {
        "apiVersion": "snowflake.freehold.dev/v1alpha1",
        "kind": "Database",
        "metadata": {"name": name, "namespace": namespace},
        "spec": {"name": "SCOPE"},
    }


@pytest.fixture(scope="module")
def strict(release: Release) -> Iterator[Release]:
    """Create Databases, then enable strict admission. No webhook pod can run on this control plane."""
    release.api().create(database("scope"))
    release.create("v1", "Namespace", GOING)
    release.api().create(database("scope", GOING))
    release.install("strictAdmission=true")
    until(lambda: asked(create(release)), READY_SECONDS, "the API server to call the webhook")
    yield release
    release.install("strictAdmission=false")
    until(lambda: not asked(create(release)), READY_SECONDS, "the API server to do without the webhook")
    if release.api().get(DATABASE):
        release.api().delete(DATABASE)


def create(release: Release, namespace: str = "default") -> str:
    return refusal(lambda: release.api().create(database("other", namespace), dryRun="All"))


def patch(release: Release, change: Manifest, path: str = DATABASE, user: str | None = None, **query: str) -> str:
    return refusal(lambda: release.api(user).patch(path, change, **query))


def asked(refused: str) -> bool:
    """Return whether the request failed because the API server tried to call the webhook."""
    if not refused:
        return False
    assert 'failed calling webhook "admission.freehold.dev"' in refused
    return True


SPEC = {"spec": {"comment": "changed"}}
LABEL = {"metadata": {"labels": {"team": "a"}}}
STATUS = {"status": {"observedGeneration": 1}}


def test_webhook_is_called_on_create(strict: Release) -> None:
    assert asked(create(strict))


def test_webhook_is_called_on_spec_change(strict: Release) -> None:
    assert asked(patch(strict, SPEC, dryRun="All"))


def test_webhook_is_skipped_on_label_change(strict: Release) -> None:
    assert not asked(patch(strict, LABEL))


def test_webhook_is_skipped_on_status_change(strict: Release) -> None:
    assert not asked(patch(strict, STATUS, f"{DATABASE}/status"))


@pytest.mark.parametrize("user", [service_account("account"), COLLECTOR])
def test_webhook_is_skipped_for_controller_requests(strict: Release, user: str) -> None:
    assert not asked(patch(strict, SPEC, dryRun="All", user=user))


def test_webhook_is_skipped_on_deletion(strict: Release) -> None:
    assert not asked(patch(strict, {"metadata": {"finalizers": ["freehold.dev/claim"]}}))
    strict.api().delete(DATABASE)
    assert not asked(patch(strict, {"metadata": {"finalizers": None}}))
    until(lambda: strict.api().get(DATABASE) is None, READY_SECONDS, "the Database to be gone")


@pytest.mark.parametrize("namespace", [NAMESPACE, "kube-system"])
def test_webhook_is_skipped_in_release_and_system_namespaces(strict: Release, namespace: str) -> None:
    assert not asked(create(strict, namespace))


def test_namespace_deletion_does_not_need_webhook(strict: Release) -> None:
    strict.kubectl("delete", "namespace", GOING, "--timeout=60s")


def test_webhook_becomes_ready_while_admission_is_down(strict: Release, tmp_path: Path) -> None:
    """Webhook startup does not depend on admission, even after an API server restart."""
    strict.control_plane.stop_apiserver()
    strict.control_plane.start_apiserver()
    mounted = strict.get("secret", "freehold-webhook", "--namespace", NAMESPACE)["data"]
    for name in ("tls.crt", "tls.key"):
        (tmp_path / name).write_bytes(base64.b64decode(mounted[name]))
    with webhook_process(strict, tmp_path, "--strict") as ready:
        until(ready, READY_SECONDS, "the webhook to be ready")
    assert asked(create(strict))
