"""The release lifecycle of docs/operate/upgrade.md, in sequential steps under Pod Security `restricted`.

The first installation creates four objects. Through all later steps, they must keep the same resources and proof of
ownership, and Snowflake must only be read. The last installation uses the chart and images that `make publish` pushed.
tests/integration/upgrade has the upgrade from each released commit, and the rollback.
"""

from __future__ import annotations

import base64
import json
import re
import subprocess
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import Any

import pytest
import urllib3

from freehold.kube.objects import Object
from freehold.kube.sharding import SHARD_COUNT, ShardAssignment
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold_devstack.build import conda
from freehold_devstack.cluster import images
from freehold_devstack.cluster.api import Manifest
from freehold_devstack.cluster.node import HUB_ADDRESS, REGISTRY_PORT
from freehold_devstack.demo.account import USER
from freehold_devstack.demo.base import REPOSITORY, SYSTEM_NAMESPACE
from freehold_devstack.demo.environment import SnowflakeDemo, start_cluster_demo
from freehold_devstack.demo.screen import Screen
from release import dist, version
from tests.e2e.helm import UNINSTALL
from tests.e2e.load import background_requests
from tests.harness.claim_records import record_of
from tests.harness.permissions import entries
from tests.harness.processes.apiserver import denial_message
from tests.harness.processes.controllers import BIN
from tests.harness.processes.signing import PASSWORD, generate_key, verify

TEAM = "team-b"
DOMAINS = ("account", "schema", "postgres")
TIMEOUT_SECONDS = 300
"""Timeout of every wait, sized for a busy machine."""

HELM = f"--namespace {SYSTEM_NAMESPACE} --wait --timeout {TIMEOUT_SECONDS}s"
WAIT = f"--timeout={TIMEOUT_SECONDS}s"
FREEHOLD_SELECTOR = "--selector=app.kubernetes.io/name=freehold"

CORE_CRD_COUNT = 2
"""Claim and ProviderConfig."""

REGISTRY = f"{HUB_ADDRESS}:{REGISTRY_PORT}/published"
"""The cluster's registry. Under this path, it has only the images and charts that were pushed."""

SPECS: dict[str, dict[str, object]] = {
    "AccountRole": {"comment": "Outlives releases"},
    "Database": {"dataRetentionTimeInDays": 7, "dropPublicSchemaOnCreation": True},
    "Schema": {"databaseRef": {"name": "lasting"}, "managedAccess": True},
    "Warehouse": {"warehouseSize": "SMALL", "autoSuspend": 60, "initiallySuspended": True, "comment": "For now"},
}
SELECTION = f"--set-json 'enabledKinds={json.dumps(list(SPECS))}'"
"""CRDs take most of the time of an upgrade, so only the last installation has all."""

ALLOW_LISTS = {
    "allowedObjects": entries("manage", DATABASE=["LASTING", "FREE*"], ROLE=["LASTING"], WAREHOUSE=["LASTING"]),
}
RESOURCES = f"{' '.join(f'{kind.lower()}/lasting' for kind in SPECS)} --namespace={TEAM}"

CHANGED_VALUES = {
    "conflictDetail": "none",
    "postgres": {"enabled": True, "namespaces": [TEAM]},
    "workloadIdentity": {"enabled": True},
    "metrics": {"tls": {"enabled": True}, "authentication": True},
    "schema": {
        "extraEnv": [{"name": "EXTRA", "value": "/extra"}],
        "extraVolumes": [{"name": "extra", "emptyDir": {}}],
        "extraVolumeMounts": [{"name": "extra", "mountPath": "/extra"}],
    },
}
"""Values that replace every pod, and whose effect can be verified only in running pods."""


@dataclass
class ReleaseLifecycle:
    """State shared by the steps.

    Attributes:
        completed_steps: Number of steps that have succeeded.
        statements: Number of statements that the account had received after its last intended change.
        initial_ownership: The ownership that the first installation established.
        signed_digests: The digest that cosign verified, for each published repository below `freehold/`.
    """

    demo: SnowflakeDemo
    completed_steps: int = 0
    statements: int = 0
    initial_ownership: dict[str, object] = field(default_factory=dict)
    signed_digests: dict[str, str] = field(default_factory=dict)

    @property
    def values(self) -> str:
        """Helm values. Admission is strict, so that an unresponsive webhook is noticed."""
        return (
            f"--hide-notes --set image.registry=registry.example --set allowedHosts={{{self.demo.account.host}}}"
            " --set strictAdmission=true --set webhook.replicas=1"
        )

    def list_items(self, arguments: str) -> list[Any]:
        return list(self.demo.kubectl_json("get", *arguments.split())["items"])

    def ownership(self) -> dict[str, object]:
        """Return the resources' finalizers and the claims' specs by UID. Deleting a CRD would remove these entries."""
        resources = {each["metadata"]["uid"]: each["metadata"]["finalizers"] for each in self.list_items(RESOURCES)}
        return resources | {each["metadata"]["uid"]: each["spec"] for each in self.list_items("claims")}

    def changes(self) -> list[str]:
        sent = self.demo.account.statements(self.statements)
        return [each.text for each in sent if each.user == USER and each.is_write]

    def wait_for_rollout(self) -> list[Any]:
        """Wait until replaced pods are deleted, and return the remaining pods."""
        api = self.demo.cluster.api
        desired = sum(
            each["spec"]["replicas"] for each in api.items(api.path("apps/v1", "Deployment", SYSTEM_NAMESPACE))
        )
        pods = api.path("v1", "Pod", SYSTEM_NAMESPACE)
        self.demo.wait_for(lambda: len(api.items(pods)) == desired, "the replaced pods to be deleted")
        return api.items(pods)

    def assert_unchanged(self) -> None:
        """Force a reconcile of each object, and assert that it is still owned and needs no change."""
        self.wait_for_rollout()
        run, request_id = self.demo.run, f"step-{self.completed_steps}"
        before = len(self.demo.account.statements())
        # Clear the conditions that the previous controllers wrote.
        run(f"""kubectl patch {RESOURCES} --subresource=status --type=merge -p '{{"status": {{"conditions": []}}}}'""")
        run(f"kubectl annotate {RESOURCES} --overwrite freehold.dev/reconcile-now={request_id}")
        run(f"kubectl wait {RESOURCES} --for=condition=Ready {WAIT}")
        assert self.demo.account.statements(before)
        assert not self.changes()
        assert self.ownership() == self.initial_ownership

    def dry_run_denial(self, name: str) -> str:
        """Dry-run the creation of another resource for a database, and return the denial, or "" if it is admitted."""
        return denial_message(
            lambda: self.demo.cluster.api.create(manifest("Database", "another", {"name": name}), dryRun="All")
        )


def manifest(kind: str, name: str, spec: dict[str, object]) -> Manifest:
    spec = spec | {"providerRef": {"name": "default", "namespace": SYSTEM_NAMESPACE}}
    metadata = {"name": name, "namespace": TEAM}
    return {"apiVersion": "snowflake.freehold.dev/v1alpha1", "kind": kind, "metadata": metadata, "spec": spec}


def first_installation_creates_objects(lifecycle: ReleaseLifecycle) -> None:
    demo = lifecycle.demo
    demo.run(f"kubectl create namespace {SYSTEM_NAMESPACE}")
    demo.run(f"kubectl create namespace {TEAM}")
    demo.run(f"kubectl label namespace {SYSTEM_NAMESPACE} pod-security.kubernetes.io/enforce=restricted")
    demo.run(f"helm install freehold charts/freehold {HELM} {lifecycle.values} {SELECTION}")
    assert _crd_count(lifecycle) == CORE_CRD_COUNT + len(SPECS)
    assert "violates PodSecurity" in demo.run(
        f"kubectl run lax --image=lax --namespace {SYSTEM_NAMESPACE}", exit_code=1
    )
    demo.run(f"kubectl create secret generic snowflake --namespace {SYSTEM_NAMESPACE} --from-file=private_key.pem")
    # The Service's endpoints lag behind its pods.
    demo.wait_for(lambda: "failed calling" not in lifecycle.dry_run_denial("FREE"), "the webhook to be reachable")
    demo.run("kubectl apply -f providerconfig.yaml")
    demo.run(f"kubectl patch -f providerconfig.yaml --type=merge --patch='{json.dumps({'spec': ALLOW_LISTS})}'")
    demo.run(f"kubectl wait -f providerconfig.yaml --for=condition=Ready {WAIT}")
    demo.wait_for(lambda: not lifecycle.dry_run_denial("FREE"), "the webhook to cache the account")
    for kind, spec in SPECS.items():
        demo.cluster.api.create(manifest(kind, "lasting", spec | {"name": "LASTING"}))
    demo.run(f"kubectl wait {RESOURCES} --for=condition=Ready {WAIT}")
    assert [record_of(each["spec"])["proof"]["origin"] for each in lifecycle.list_items("claims")] == ["created"] * len(
        SPECS
    )
    lifecycle.statements, lifecycle.initial_ownership = len(demo.account.statements()), lifecycle.ownership()


def helm_release_record_is_well_below_secret_size_limit(lifecycle: ReleaseLifecycle) -> None:
    (record,) = lifecycle.list_items(f"secrets --namespace={SYSTEM_NAMESPACE} --selector=owner=helm,status=deployed")
    assert len(base64.b64decode(record["data"]["release"])) < 700 * 1024


def values_upgrade_under_load_fails_no_admission(lifecycle: ReleaseLifecycle) -> None:
    before = {each["metadata"]["uid"] for each in lifecycle.wait_for_rollout()}
    with background_requests(
        lambda number: (lifecycle.dry_run_denial(f"FREE_{number}"), lifecycle.dry_run_denial("LASTING"))
    ) as denials:
        lifecycle.demo.run(
            f"helm upgrade freehold charts/freehold {HELM} --hide-notes --reset-then-reuse-values"
            f" --set-json '{json.dumps(CHANGED_VALUES)}'"
        )
        assert before.isdisjoint(each["metadata"]["uid"] for each in lifecycle.wait_for_rollout())
        lifecycle.assert_unchanged()
    assert not [free for free, _ in denials if free]
    assert not [taken for _, taken in denials if "is owned by" not in taken]
    owner = f"{TEAM}/lasting"
    assert (owner in denials[0][1], owner in denials[-1][1]) == (True, False)


def changed_values_take_effect_in_pods(lifecycle: ReleaseLifecycle) -> None:
    script = "touch ${EXTRA:?}/file && test -s /var/run/secrets/snowflake/token"
    lifecycle.demo.run(f"kubectl exec deployment/freehold-schema --namespace {SYSTEM_NAMESPACE} -- sh -c '{script}'")
    secret = lifecycle.demo.kubectl_json("get", "secret/freehold-metrics", f"--namespace={SYSTEM_NAMESPACE}")
    ca = base64.b64decode(secret["data"]["ca.crt"]).decode()
    name = f"freehold-metrics.{SYSTEM_NAMESPACE}.svc"
    addresses = [each["status"]["podIP"] for each in lifecycle.wait_for_rollout()]
    with lifecycle.demo.cluster.enter_network(), urllib3.PoolManager(server_hostname=name, ca_cert_data=ca) as pool:
        assert {pool.request("GET", f"https://{each}:8081/metrics", timeout=60).status for each in addresses} == {401}


def each_controller_scales(lifecycle: ReleaseLifecycle) -> None:
    deployments = f"{' '.join(f'deployment/freehold-{each}' for each in DOMAINS)} --namespace {SYSTEM_NAMESPACE}"
    lifecycle.demo.run(f"kubectl scale {deployments} --replicas=2")
    lifecycle.demo.run(f"kubectl wait {deployments} --for=jsonpath={{.status.readyReplicas}}=2 {WAIT}")
    halves = [[SHARD_COUNT // 2] * 2] * len(DOMAINS)
    lifecycle.demo.wait_for(
        lambda: [_shard_counts(lifecycle, each) for each in DOMAINS] == halves,
        "the shards to be assigned",
    )
    lifecycle.assert_unchanged()


def uninstall_keeps_resources_claims_and_objects(lifecycle: ReleaseLifecycle) -> None:
    lifecycle.demo.run(UNINSTALL)
    leftovers = f"pods,rolebindings,validatingwebhookconfigurations --namespace={SYSTEM_NAMESPACE} {FREEHOLD_SELECTOR}"
    lifecycle.demo.wait_for(lambda: not lifecycle.list_items(leftovers), "the release to be deleted")
    assert lifecycle.ownership() == lifecycle.initial_ownership
    assert not lifecycle.changes()


def make_publish_pushes_signed_images_and_chart(lifecycle: ReleaseLifecycle) -> None:
    cluster, folder = lifecycle.demo.cluster, lifecycle.demo.folder
    key, environment = generate_key(folder), cluster.process_environment | {"COSIGN_PASSWORD": PASSWORD}
    # Downloads need the machine's network. The cluster's has no external route, so signing reaches no service.
    conda.KUBERNETES.ensure()
    dist.run("make", "images", f"ARCHITECTURES={images.NATIVE}")
    with cluster.enter_network():
        variables = (f"ARCHITECTURES={images.NATIVE}", f"REGISTRY={REGISTRY}", f"KEY={key}", f"DIST={folder}/dist")
        dist.run("make", "publish", *variables, "PLAIN_HTTP=1", environment=environment)
        for name in (*images.TARGETS, "charts/freehold"):
            reference = f"{REGISTRY}/freehold/{name}:{version.current()}"
            signatures = json.loads(verify(key, "verify", "--allow-http-registry", reference, environment=environment))
            lifecycle.signed_digests[name] = signatures[0]["critical"]["image"]["docker-manifest-digest"]


def reinstall_from_registry_resumes_ownership_and_only_reads(lifecycle: ReleaseLifecycle) -> None:
    repository, digests = f"{REGISTRY}/freehold", lifecycle.signed_digests
    output = lifecycle.demo.run(
        f"helm install freehold oci://{repository}/charts/freehold --version {version.current()} --plain-http {HELM}"
        f" {lifecycle.values} --set image.registry={REGISTRY} --set image.digest.webhook={digests['webhook']}"
        " --set enabledFamilies={all}"
    )
    assert f"Digest: {digests['charts/freehold']}" in output
    # The four CRDs of PostgreSQL were kept from an earlier step.
    assert _crd_count(lifecycle) == CORE_CRD_COUNT + len(KINDS) + 4
    lifecycle.assert_unchanged()
    assert {each["spec"]["containers"][0]["image"] for each in lifecycle.wait_for_rollout()} == {
        f"{repository}/webhook@{digests['webhook']}",
        f"{repository}/controllers:{version.current()}",
    }


def helm_test_passes(lifecycle: ReleaseLifecycle) -> None:
    assert "Succeeded" in lifecycle.demo.run(f"helm test freehold --namespace {SYSTEM_NAMESPACE}")


def doctor_reports_healthy(lifecycle: ReleaseLifecycle) -> None:
    # Replicas that lost their RBAC in the uninstall keep their shards until their Leases expire.
    lifecycle.demo.wait_for(
        lambda: _shard_counts(lifecycle, "account") == _shard_counts(lifecycle, "schema") == [SHARD_COUNT],
        "all shards to be taken over",
    )
    cluster = lifecycle.demo.cluster
    command = cluster.command(str(BIN / "freehold"), "doctor", "--output=json")
    result = subprocess.run(command, env=cluster.environment, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stdout + result.stderr
    assert {each["status"] for each in json.loads(result.stdout)["findings"]} == {"ok"}, result.stdout


def fields_set_by_first_installation_are_still_managed(lifecycle: ReleaseLifecycle) -> None:
    warehouse = f"warehouse/lasting --namespace {TEAM}"
    lifecycle.demo.run(f"""kubectl patch {warehouse} --type=merge --patch='{{"spec": {{"comment": null}}}}'""")
    lifecycle.demo.wait_for(lambda: bool(lifecycle.changes()), "the comment to be reset")
    lifecycle.demo.run(f"kubectl delete {warehouse} {WAIT}")
    assert lifecycle.changes() == ['ALTER WAREHOUSE "LASTING" UNSET COMMENT', 'DROP WAREHOUSE "LASTING"']
    lifecycle.statements = len(lifecycle.demo.account.statements())


def helm_test_fails_without_webhook_configuration(lifecycle: ReleaseLifecycle) -> None:
    lifecycle.demo.run("kubectl delete validatingwebhookconfiguration freehold")
    lifecycle.demo.run(f"helm test freehold --namespace {SYSTEM_NAMESPACE}", exit_code=1)
    assert "did not reach the webhook" in lifecycle.demo.run(
        f"kubectl logs freehold-test --namespace {SYSTEM_NAMESPACE}"
    )


def documented_removal_completes_and_keeps_objects(lifecycle: ReleaseLifecycle) -> None:
    page = (REPOSITORY / "docs/operate/upgrade.md").read_text().partition("### For good")[2]
    for line in re.findall(r"```sh\n(.*?)```", page, re.DOTALL)[0].splitlines():
        lifecycle.demo.run(line)
    assert not _crd_count(lifecycle)
    assert not lifecycle.changes()
    for each in ('SCHEMA "LASTING"."LASTING"', 'DATABASE "LASTING"', 'ROLE "LASTING"'):
        lifecycle.demo.account.execute("FREEHOLD", f"DROP {each}")  # fails if the object is missing


def _shard_counts(lifecycle: ReleaseLifecycle, domain: str) -> list[int]:
    """Return the number of shards that each replica owns."""
    api = lifecycle.demo.cluster.api
    path = api.path("coordination.k8s.io/v1", "Lease", SYSTEM_NAMESPACE, f"freehold-{domain}")
    assignment = ShardAssignment.from_lease(Object(api.request("GET", path).json()))
    return [len(assignment.held_by(replica)) for replica in assignment.replicas]


def _crd_count(lifecycle: ReleaseLifecycle) -> int:
    return len(lifecycle.demo.cluster.kubectl("get", "crd", FREEHOLD_SELECTOR, "--no-headers").stdout.splitlines())


STEPS = (
    first_installation_creates_objects,
    values_upgrade_under_load_fails_no_admission,
    changed_values_take_effect_in_pods,
    each_controller_scales,
    uninstall_keeps_resources_claims_and_objects,
    make_publish_pushes_signed_images_and_chart,
    reinstall_from_registry_resumes_ownership_and_only_reads,
    helm_release_record_is_well_below_secret_size_limit,
    helm_test_passes,
    doctor_reports_healthy,
    fields_set_by_first_installation_are_still_managed,
    helm_test_fails_without_webhook_configuration,
    documented_removal_completes_and_keeps_objects,
)


@pytest.fixture(scope="module")
def lifecycle() -> Iterator[ReleaseLifecycle]:
    """A cluster that is not shared, so these tests can run in parallel with others."""
    with start_cluster_demo(Screen()) as demo:
        yield ReleaseLifecycle(demo)


@pytest.mark.parametrize("step", STEPS, ids=lambda step: step.__name__)
def test_release_lifecycle(lifecycle: ReleaseLifecycle, step: Callable[[ReleaseLifecycle], None]) -> None:
    if lifecycle.completed_steps != STEPS.index(step):
        pytest.skip(
            f"depends on the step {STEPS[lifecycle.completed_steps].__name__}, which failed or was not selected"
        )
    try:
        step(lifecycle)
    except Exception as error:
        error.add_note(f"logs, events and resources: {lifecycle.demo.save_diagnostics()}")
        raise
    lifecycle.completed_steps += 1
