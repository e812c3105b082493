"""Tests of the emulator's namespace and of its pod's API requests. No pod is started."""

from __future__ import annotations

import base64
import json
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

import pytest
import yaml

from freehold_devstack.pki import LocalCA
from freehold_devstack.snowflake.pod import ApiServer, PendingError, ProviderConfigManager
from tests.harness.chart.emulator import ENABLED, TEAM, VALUES
from tests.harness.chart.manifests import containers, of_kind
from tests.harness.processes.chart import CHART, NAMESPACE, REGISTRY, parse_manifests
from tests.harness.processes.helm_release import Release

CA = LocalCA().pair.certificate.decode()


@pytest.fixture(scope="module")
def manifests(release: Release) -> list[dict[str, Any]]:
    return release.manifests(*VALUES)


def test_existing_namespace_is_not_adopted(release: Release) -> None:
    def namespaces(name: str) -> list[str]:
        values = (REGISTRY, *ENABLED, "certificates.mode=selfManaged", f"emulator.providerConfig.namespace={name}")
        template = ("template", release.name, str(CHART), f"--namespace={NAMESPACE}", "--dry-run=server")
        rendered = release.control_plane.helm(*template, "--set", ",".join(values)).stdout
        rendered_namespaces = of_kind(parse_manifests(rendered), "Namespace")
        return [each["metadata"]["name"] for each in rendered_namespaces]

    assert (namespaces("default"), namespaces("missing")) == ([], ["missing"])


@dataclass(frozen=True)
class EmulatorPod:
    """The emulator pod's API client, with admin permissions, and the ProviderConfig that the chart passes to it."""

    api: ApiServer
    manifest: dict[str, Any]

    def config(self, name: str) -> ProviderConfigManager:
        return ProviderConfigManager(self.api, self.manifest | {"metadata": {"name": name, "namespace": TEAM}})

    def create(self, kind: str, name: str, spec: dict[str, Any]) -> None:
        path = f"/apis/{self.manifest['apiVersion']}/namespaces/{TEAM}/{kind.lower()}s/{name}"
        self.api.request("PATCH", path, self.manifest | {"kind": kind, "metadata": {"name": name}, "spec": spec})


@pytest.fixture(scope="module")
def pod(
    release: Release, manifests: list[dict[str, Any]], tmp_path_factory: pytest.TempPathFactory
) -> Iterator[EmulatorPod]:
    release.kubectl("create", "namespace", TEAM)
    for each in of_kind(manifests, "Secret"):
        release.kubectl("create", "-f", "-", manifest=each)
    release.kubectl(
        "create", "rolebinding", "pod", "-n", TEAM, "--clusterrole=cluster-admin", f"--serviceaccount={TEAM}:pod"
    )
    release.kubectl("create", "serviceaccount", "pod", "--namespace", TEAM)
    kubeconfig = yaml.safe_load(release.control_plane.kubeconfig_for(TEAM, "pod").read_text())
    cluster, folder = kubeconfig["clusters"][0]["cluster"], tmp_path_factory.mktemp("serviceaccount")
    (folder / "ca.crt").write_bytes(base64.b64decode(cluster["certificate-authority-data"]))
    (folder / "token").write_text(kubeconfig["users"][0]["user"]["token"])
    [variable] = containers(manifests)["emulator"]["env"]
    yield EmulatorPod(ApiServer(cluster["server"], folder), json.loads(variable["value"]))
    release.kubectl("delete", "providerconfigs,databases", "--all", "--namespace", TEAM)


def test_new_pod_keeps_key_and_replaces_certificate(release: Release, pod: EmulatorPod) -> None:
    assert pod.config("renewed").public_key() == pod.config("renewed").public_key()
    for ca in (CA, LocalCA().pair.certificate.decode()):
        with pytest.raises(PendingError, match="is not Ready: waiting for the account controller"):
            pod.config("renewed").apply(ca)
        assert release.get("providerconfig/renewed", "--namespace", TEAM)["spec"]["caBundle"] == ca


def test_ready_condition_only_counts_for_current_certificate(release: Release, pod: EmulatorPod) -> None:
    with suppress(PendingError):
        pod.config("verified").apply(CA)
    ready = {"type": "Ready", "status": "True", "reason": "Available", "message": "verified", "observedGeneration": 1}
    status = {"status": {"conditions": [ready | {"lastTransitionTime": "2000-01-01T00:00:00Z"}]}}
    target = ("providerconfig/verified", "--namespace", TEAM, "--subresource=status")
    release.kubectl("patch", *target, "--type=merge", "--patch", json.dumps(status))
    pod.config("verified").apply(CA)
    with pytest.raises(PendingError, match="is not Ready: waiting for the account controller"):
        pod.config("verified").apply(LocalCA().pair.certificate.decode())


def test_provider_config_of_other_account_is_not_modified(release: Release, pod: EmulatorPod) -> None:
    pod.create("ProviderConfig", "real", pod.manifest["spec"] | {"host": "acme-demo.snowflakecomputing.com"})
    pod.create("Database", "real", {"name": "REAL", "providerRef": {"name": "real"}})
    both = ("providerconfig/real", "database/real", "--namespace", TEAM)
    before = release.get(*both)
    with pytest.raises(PendingError, match=r"does not point to this emulator: set emulator\.providerConfig\.name"):
        pod.config("real").apply(CA)
    pod.config("real").delete()
    assert release.get(*both) == before


def test_uninstall_deletes_only_resources_that_use_emulator(release: Release, pod: EmulatorPod) -> None:
    references = {
        "implicit": {},
        "explicit": {"providerRef": {"name": "default", "namespace": TEAM}},
        "other-name": {"providerRef": {"name": "other"}},
        "other-namespace": {"providerRef": {"name": "default", "namespace": "other"}},
    }
    for name, reference in references.items():
        pod.create("Database", name, {"name": name} | reference)
    pod.create("ProviderConfig", "other", pod.manifest["spec"])
    with suppress(PendingError):
        pod.config("default").apply(CA)
    with pytest.raises(PendingError, match="is being deleted"):
        pod.config("default").delete()
    pod.config("default").delete()
    remaining = {each["metadata"]["name"] for each in release.get("databases,providerconfigs", "-n", TEAM)["items"]}
    assert remaining & {*references, "default", "other"} == {"other-name", "other-namespace", "other"}
