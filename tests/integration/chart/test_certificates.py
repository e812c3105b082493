"""Tests of the webhook's certificates in each `certificates.mode`."""

from __future__ import annotations

import base64
from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta
from functools import partial, reduce
from operator import getitem
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.verification import PolicyBuilder, Store

from freehold_devstack.base.processes import wait_until
from freehold_devstack.pki import LocalCA
from tests.harness.processes.apiserver import denial_message
from tests.harness.processes.chart import NAMESPACE
from tests.harness.processes.helm_release import READY_SECONDS, WITHOUT_CRDS, Release, service_account, webhook_process
from tests.integration.chart.helpers.certificates import ca_bundle, controllers_that_can_read, secret_data

CA_SECRET = "freehold-webhook-authority"
SELF_MANAGED = "certificates.mode=selfManaged"


@pytest.fixture(scope="module")
def issued(default_release: Release) -> Release:
    """Wait until cert-manager has issued the webhook's certificate."""
    default_release.kubectl(
        *("wait", "--namespace", NAMESPACE, "--for=condition=Ready", "certificate/freehold-webhook", "--timeout=60s")
    )
    return default_release


@pytest.mark.go
def test_root_ca_verifies_webhook_certificate(issued: Release) -> None:
    root = x509.load_pem_x509_certificate(secret_data(issued, "freehold-root")["tls.crt"])
    leaf = x509.load_pem_x509_certificate(secret_data(issued, "freehold-webhook")["tls.crt"])
    verifier = PolicyBuilder().store(Store([root])).build_server_verifier(x509.DNSName("freehold-webhook.freehold.svc"))
    assert verifier.verify(leaf, []) == [leaf, root]


@pytest.mark.go
def test_certificates_use_p256_and_default_lifetimes(issued: Release) -> None:
    for name, lifetime in (("freehold-root", timedelta(hours=87_600)), ("freehold-webhook", timedelta(hours=2_160))):
        certificate = x509.load_pem_x509_certificate(secret_data(issued, name)["tls.crt"])
        key = certificate.public_key()
        assert isinstance(key, ec.EllipticCurvePublicKey)
        assert isinstance(key.curve, ec.SECP256R1)
        assert certificate.not_valid_after_utc - certificate.not_valid_before_utc == lifetime


@pytest.mark.go
def test_root_ca_is_injected_into_ca_bundle(issued: Release) -> None:
    injected = "--for=jsonpath={.webhooks[0].clientConfig.caBundle}"
    issued.kubectl("wait", "validatingwebhookconfiguration/freehold", injected, "--timeout=60s")
    assert secret_data(issued, "freehold-root")["tls.crt"].strip() in ca_bundle(issued)


@pytest.mark.go
@pytest.mark.parametrize("name", ["freehold-root", "freehold-webhook"])
def test_controllers_cannot_read_keys_from_cert_manager(issued: Release, name: str) -> None:
    assert not controllers_that_can_read(issued, name)


@pytest.mark.go
def test_upgrade_to_self_managed_removes_cert_manager_certificates(issued: Release) -> None:
    issued.install(SELF_MANAGED)
    try:
        assert not issued.get("certificates", "--namespace", NAMESPACE)["items"]
    finally:
        issued.install()


@pytest.fixture(scope="module")
def self_managed(release: Release, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Release]:
    """Upgrade to self-managed certificates and run a webhook until it is ready."""
    changed = replace(release, values=(WITHOUT_CRDS, SELF_MANAGED))
    changed.install()
    secret_option = f"--self-managed-secret={NAMESPACE}/{CA_SECRET}"
    with webhook_process(release, tmp_path_factory.mktemp("webhook"), secret_option) as ready:
        wait_until(ready, READY_SECONDS, "the webhook to be ready")
        yield changed
    release.install(force_conflicts=True)  # the webhook now manages the caBundle field


def test_self_managed_webhook_creates_trusted_certificate(self_managed: Release) -> None:
    data = secret_data(self_managed, CA_SECRET)
    root, leaf = (x509.load_pem_x509_certificate(data[name]) for name in ("ca.crt", "tls.crt"))
    verifier = PolicyBuilder().store(Store([root])).build_server_verifier(x509.DNSName("freehold-webhook.freehold.svc"))
    assert verifier.verify(leaf, []) == [leaf, root]
    assert ca_bundle(self_managed) == data["ca.crt"]


def test_controllers_cannot_read_self_managed_keys(self_managed: Release) -> None:
    assert not controllers_that_can_read(self_managed, CA_SECRET)
    assert controllers_that_can_read(self_managed, "snowflake") == {"account", "schema"}


def test_upgrade_keeps_self_managed_certificate(self_managed: Release) -> None:
    before = secret_data(self_managed, CA_SECRET), ca_bundle(self_managed)
    self_managed.install("logLevel=debug")
    assert (secret_data(self_managed, CA_SECRET), ca_bundle(self_managed)) == before


def test_self_managed_webhook_can_only_write_its_own_secret_and_configuration(
    self_managed: Release,
) -> None:
    user = service_account("webhook")

    def is_allowed(verb: str, target: str) -> bool:
        resource, _, name = target.partition("/")
        scope = {"namespace": NAMESPACE} if resource == "secrets" else {"group": "admissionregistration.k8s.io"}
        review = {"spec": {"resourceAttributes": {"verb": verb, "resource": resource, "name": name, **scope}}}
        path = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews"
        return bool(self_managed.api(user).request("POST", path, review).json()["status"]["allowed"])

    own_secret, configuration = f"secrets/{CA_SECRET}", "validatingwebhookconfigurations/freehold"
    assert all(is_allowed(verb, target) for verb in ("get", "update") for target in (own_secret, configuration))
    others = ("secrets/other", "validatingwebhookconfigurations/other")
    assert not any(is_allowed(verb, target) for verb in ("get", "update") for target in others)
    denied_verbs = ("list", "watch", "create", "patch", "delete")
    assert not any(
        is_allowed(verb, target) for verb in denied_verbs for target in (own_secret, configuration, "secrets")
    )


@pytest.mark.parametrize(
    ("path", "value"),
    [
        (("webhooks", 0, "rules", 0, "resources"), ["secrets"]),
        (("webhooks", 1, "clientConfig", "service", "namespace"), "other"),
        (("webhooks", 0, "clientConfig"), {"url": "https://example.com"}),
        (("webhooks", 0, "matchConditions"), None),
        (("webhooks", 1, "failurePolicy"), "Fail"),
        (("webhooks",), []),
        (("metadata", "annotations"), {"cert-manager.io/inject-ca-from": "other/other"}),
    ],
)
def test_self_managed_webhook_can_change_only_ca_bundle(
    self_managed: Release, path: tuple[str | int, ...], value: object
) -> None:
    url = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/freehold"
    api = self_managed.api(service_account("webhook"))
    configuration = api.request("GET", url).json()
    update = partial(api.request, "PUT", url, configuration, dryRun="All")
    configuration["webhooks"][0]["clientConfig"]["caBundle"] = base64.b64encode(b"other").decode()
    assert not denial_message(update)
    reduce(getitem, path[:-1], configuration)[path[-1]] = value
    assert "can change only the caBundle" in denial_message(update)


def test_provided_certificate_is_mounted_and_its_ca_trusted(release: Release, tmp_path: Path) -> None:
    authority = LocalCA().pair.certificate
    (tmp_path / "ca.crt").write_bytes(authority)
    values = ("certificates.mode=provided", "certificates.secretName=mine")
    manifests = release.manifests(*values, files=(f"certificates.caBundle={tmp_path / 'ca.crt'}",))
    [configuration] = (each for each in manifests if each["kind"] == "ValidatingWebhookConfiguration")
    assert base64.b64decode(configuration["webhooks"][0]["clientConfig"]["caBundle"]) == authority
    assert "cert-manager.io/inject-ca-from" not in configuration["metadata"]["annotations"]
    [deployment] = (
        each for each in manifests if (each["kind"], each["metadata"]["name"]) == ("Deployment", "freehold-webhook")
    )
    assert {"name": "certificates", "secret": {"secretName": "mine"}} in deployment["spec"]["template"]["spec"][
        "volumes"
    ]
    assert not [each for each in manifests if each["apiVersion"] == "cert-manager.io/v1"]
