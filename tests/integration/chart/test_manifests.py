"""Tests that the API server accepts the rendered manifests."""

from __future__ import annotations

from functools import partial
from typing import Any

import pytest

from tests.harness.paths import ROOT
from tests.harness.processes.apiserver import denial_message
from tests.harness.processes.chart import NAMESPACE
from tests.harness.processes.helm_release import WITH_CRDS, Release, builtin_manifests
from tests.integration.chart.helpers.manifests import POSTGRES_ENABLED, of_kind, standalone_manifests

STRICT = ("strictAdmission=true", "image.pullSecrets[0].name=pull")


@pytest.mark.parametrize("values", [(), STRICT])
def test_api_server_accepts_builtin_kinds_unchanged(release: Release, values: tuple[str, ...]) -> None:
    release.dry_run(builtin_manifests(release.manifests(WITH_CRDS, *values)))


@pytest.mark.go
@pytest.mark.parametrize("values", [(), STRICT])
def test_api_server_accepts_all_manifests_unchanged(default_release: Release, values: tuple[str, ...]) -> None:
    default_release.dry_run(default_release.manifests(WITH_CRDS, *values))


def test_provided_certificates_change_no_permission_or_policy(release: Release) -> None:
    """Tests of the installed release, which has no cert-manager, therefore also cover the default values."""

    def common(*values: str) -> list[dict[str, Any]]:
        different = ("Deployment", "ValidatingWebhookConfiguration")
        return [each for each in builtin_manifests(release.manifests(*values)) if each["kind"] not in different]

    assert common(*release.values) == common()


@pytest.mark.go
def test_api_server_accepts_standalone_manifests(default_release: Release) -> None:
    default_release.dry_run(
        [each for path in (ROOT / "certs").glob("*.yaml") for each in standalone_manifests(path.name)]
    )


def test_pods_meet_restricted_security_standard(release: Release) -> None:
    manifests = release.manifests("workloadIdentity.enabled=true", POSTGRES_ENABLED, "metrics.tls.enabled=true")
    for deployment in of_kind(manifests, "Deployment"):
        spec = deployment["spec"]["template"]["spec"] | {"serviceAccountName": "freehold-account"}
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "pod", "namespace": NAMESPACE}, "spec": spec}
        create = partial(release.api().create, pod, dryRun="All")
        create()
        del spec["securityContext"]
        assert 'violates PodSecurity "restricted' in denial_message(create)
