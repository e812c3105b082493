"""The release lifecycle of docs/operations/upgrade.md, in sequential steps under Pod Security `restricted`.

Both releases are builds of the current source. The old one has its own version and images, and its CRDs lack one kind
and one field. It creates four objects. Through all later steps, they must keep the same resources and proof of
ownership, and Snowflake must only be read.
"""

from __future__ import annotations

import base64
import json
import re
import shutil
import subprocess
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest
import urllib3
import yaml

from freehold.kube.objects import Object
from freehold.placement import SHARD_COUNT, ShardAssignment
from freehold_devstack import images
from freehold_devstack.api import Manifest
from freehold_devstack.demo.account import USER
from freehold_devstack.demo.base import REPOSITORY, SYSTEM
from freehold_devstack.demo.screen import Screen
from freehold_devstack.demo.stage import Stage, opened
from release import version
from tests.e2e.helm import UNINSTALL
from tests.e2e.load import meanwhile
from tests.e2e.prepare import EARLY
from tests.harness.apiserver import refusal
from tests.harness.controllers import BIN

TEAM = "team-b"
DOMAINS = ("account", "schema", "postgres")
SECONDS = 300
"""Timeout of every wait, sized for a busy machine."""

HELM = f"--namespace {SYSTEM} --wait --timeout {SECONDS}s"
WAIT = f"--timeout={SECONDS}s"
OURS = "--selector=app.kubernetes.io/name=freehold"

SPECS: dict[str, dict[str, object]] = {
    "AccountRole": {"comment": "Outlives releases"},
    "Database": {"dataRetentionTimeInDays": 7, "dropPublicSchemaOnCreation": True},
    "Schema": {"databaseRef": {"name": "lasting"}, "managedAccess": True},
    "Warehouse": {"warehouseSize": "SMALL", "autoSuspend": 60, "initiallySuspended": True, "comment": "For now"},
}
RESOURCES = f"{' '.join(f'{kind.lower()}/lasting' for kind in SPECS)} --namespace={TEAM}"

CHANGED = {
    "conflictDetail": "none",
    "postgres": {"enabled": True},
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
class Life:
    """State shared by the steps.

    Attributes:
        completed_steps: Number of steps that have succeeded.
        statements: Number of statements that the account had received after its last intended change.
        initial_ownership: The ownership that the old release established.
    """

    stage: Stage
    told: int = 0
    statements: int = 0
    owned: dict[str, object] = field(default_factory=dict)

    @property
    def values(self) -> str:
        """Helm values. Admission is strict, so that an unresponsive webhook is noticed."""
        return (
            f"--hide-notes --set image.registry=registry.example --set allowedHosts={{{self.stage.account.host}}}"
            " --set strictAdmission=true --set webhook.replicas=1"
        )

    def listed(self, arguments: str) -> list[Any]:
        return list(self.stage.read("get", *arguments.split())["items"])

    def ownership(self) -> dict[str, object]:
        """Return the resources' finalizers and the claims' specs by UID. Deleting a CRD would remove these entries."""
        resources = {each["metadata"]["uid"]: each["metadata"]["finalizers"] for each in self.listed(RESOURCES)}
        return resources | {each["metadata"]["uid"]: each["spec"] for each in self.listed("claims")}

    def changes(self) -> list[str]:
        sent = self.stage.account.statements(self.statements)
        return [each.text for each in sent if each.user == USER and each.changes]

    def rolled_out(self) -> list[Any]:
        """Wait until replaced pods are deleted, and return the remaining pods."""
        api = self.stage.cluster.api
        wanted = sum(each["spec"]["replicas"] for each in api.items(api.path("apps/v1", "Deployment", SYSTEM)))
        pods = api.path("v1", "Pod", SYSTEM)
        self.stage.wait_for(lambda: len(api.items(pods)) == wanted, SECONDS, "replaced pods to be gone")
        return api.items(pods)

    def all_is_as_it_was(self, *, early: bool = False) -> None:
        """Force a reconcile of each object, and assert that it is still owned and needs no change."""
        assert {each["spec"]["containers"][0]["image"].endswith(f":{EARLY}") for each in self.rolled_out()} == {early}
        run, asked = self.stage.run, f"step-{self.told}"
        before = len(self.stage.account.statements())
        # Clear the conditions that the previous controllers wrote.
        run(f"""kubectl patch {RESOURCES} --subresource=status --type=merge -p '{{"status": {{"conditions": []}}}}'""")
        run(f"kubectl annotate {RESOURCES} --overwrite freehold.dev/reconcile-now={asked}")
        run(f"kubectl wait {RESOURCES} --for=condition=Ready {WAIT}")
        assert self.stage.account.statements(before)
        assert not self.changes()
        assert self.ownership() == self.owned

    def admit(self, name: str) -> str:
        """Dry-run the creation of another resource for a database, and return the denial, or "" if it is admitted."""
        return refusal(
            lambda: self.stage.cluster.api.create(manifest("Database", "another", {"name": name}), dryRun="All")
        )


def manifest(kind: str, name: str, spec: dict[str, object]) -> Manifest:
    spec = spec | {"providerRef": {"name": "default", "namespace": SYSTEM}}
    metadata = {"name": name, "namespace": TEAM}
    return {"apiVersion": "snowflake.freehold.dev/v1alpha1", "kind": kind, "metadata": metadata, "spec": spec}


def an_early_release_makes_objects(life: Life) -> None:
    stage = life.stage
    stage.run(f"kubectl create namespace {SYSTEM}")
    stage.run(f"kubectl create namespace {TEAM}")
    stage.run(f"kubectl label namespace {SYSTEM} pod-security.kubernetes.io/enforce=restricted")
    stage.run(f"helm install freehold early-chart {HELM} {life.values} --set disabledKinds={{Share}}")
    assert _definitions(life) == len(list((REPOSITORY / "crds").iterdir())) - 1
    assert "progress" not in _claim_fields(life.stage.read("get", "crd/claims.freehold.dev"))
    assert "violates PodSecurity" in stage.run(f"kubectl run lax --image=lax --namespace {SYSTEM}", exit_code=1)
    stage.run(f"kubectl create secret generic snowflake --namespace {SYSTEM} --from-file=private_key.pem")
    # The Service's endpoints lag behind its pods.
    stage.wait_for(lambda: "failed calling" not in life.admit("FREE"), SECONDS, "the webhook to be reached")
    stage.run("kubectl apply -f providerconfig.yaml")
    stage.run(f"kubectl wait -f providerconfig.yaml --for=condition=Ready {WAIT}")
    stage.wait_for(lambda: not life.admit("FREE"), SECONDS, "the webhook to know the account")
    for kind, spec in SPECS.items():
        stage.cluster.api.create(manifest(kind, "lasting", spec | {"name": "LASTING"}))
    stage.run(f"kubectl wait {RESOURCES} --for=condition=Ready {WAIT}")
    assert [each["spec"]["evidence"]["how"] for each in life.listed("claims")] == ["created"] * len(SPECS)
    life.statements, life.owned = len(stage.account.statements()), life.ownership()


def an_upgrade_brings_the_definitions_and_only_reads(life: Life) -> None:
    life.stage.run(f"helm upgrade freehold charts/freehold {HELM} {life.values}")
    life.all_is_as_it_was()
    assert _definitions(life) == len(list((REPOSITORY / "crds").iterdir()))
    assert "progress" in _claim_fields(life.stage.read("get", "crd/claims.freehold.dev"))


def helms_record_of_it_is_far_from_the_limit_of_a_secret(life: Life) -> None:
    (record,) = life.listed(f"secrets --namespace={SYSTEM} --selector=owner=helm,status=deployed")
    assert len(base64.b64decode(record["data"]["release"])) < 700 * 1024


def a_rollback_keeps_the_definitions_and_only_reads(life: Life) -> None:
    before = _definitions(life)
    life.stage.run(f"helm rollback freehold {HELM}")
    life.all_is_as_it_was(early=True)
    assert _definitions(life) == before


def the_upgrade_can_be_repeated(life: Life) -> None:
    an_upgrade_brings_the_definitions_and_only_reads(life)


def an_upgrade_of_values_under_load_fails_no_admission(life: Life) -> None:
    before = {each["metadata"]["uid"] for each in life.rolled_out()}
    with meanwhile(lambda number: (life.admit(f"FREE_{number}"), life.admit("LASTING"))) as answers:
        life.stage.run(
            f"helm upgrade freehold charts/freehold {HELM} --hide-notes --reset-then-reuse-values"
            f" --set-json '{json.dumps(CHANGED)}'"
        )
        assert before.isdisjoint(each["metadata"]["uid"] for each in life.rolled_out())
        life.all_is_as_it_was()
    assert not [free for free, _ in answers if free]
    assert not [taken for _, taken in answers if "is owned by" not in taken]
    owner = f"{TEAM}/lasting"
    assert (owner in answers[0][1], owner in answers[-1][1]) == (True, False)


def the_changed_values_hold_in_the_pods(life: Life) -> None:
    script = "touch ${EXTRA:?}/file && test -s /var/run/secrets/snowflake/token"
    life.stage.run(f"kubectl exec deployment/freehold-schema --namespace {SYSTEM} -- sh -c '{script}'")
    secret = life.stage.read("get", "secret/freehold-metrics", f"--namespace={SYSTEM}")
    ca = base64.b64decode(secret["data"]["ca.crt"]).decode()
    name = f"freehold-metrics.{SYSTEM}.svc"
    addresses = [each["status"]["podIP"] for each in life.rolled_out()]
    with life.stage.cluster.joined(), urllib3.PoolManager(server_hostname=name, ca_cert_data=ca) as pool:
        assert {pool.request("GET", f"https://{each}:8081/metrics", timeout=60).status for each in addresses} == {401}


def each_domain_scales(life: Life) -> None:
    deployments = f"{' '.join(f'deployment/freehold-{each}' for each in DOMAINS)} --namespace {SYSTEM}"
    life.stage.run(f"kubectl scale {deployments} --replicas=2")
    life.stage.run(f"kubectl wait {deployments} --for=jsonpath={{.status.readyReplicas}}=2 {WAIT}")
    halves = [[SHARD_COUNT // 2] * 2] * len(DOMAINS)
    life.stage.wait_for(lambda: [_shares(life, each) for each in DOMAINS] == halves, SECONDS, "work to be shared")
    life.all_is_as_it_was()


def an_uninstall_leaves_resources_claims_and_objects(life: Life) -> None:
    life.stage.run(UNINSTALL)
    left = f"pods,rolebindings,validatingwebhookconfigurations --namespace={SYSTEM} {OURS}"
    life.stage.wait_for(lambda: not life.listed(left), SECONDS, "the release to be gone")
    assert life.ownership() == life.owned
    assert not life.changes()


def a_reinstall_takes_everything_back_and_only_reads(life: Life) -> None:
    life.stage.run(f"helm install freehold charts/freehold {HELM} {life.values}")
    life.all_is_as_it_was()


def helm_test_passes(life: Life) -> None:
    assert "Succeeded" in life.stage.run(f"helm test freehold --namespace {SYSTEM}")


def the_doctor_finds_it_healthy(life: Life) -> None:
    # Replicas that lost their RBAC in the uninstall keep their shards until their Leases expire.
    life.stage.wait_for(
        lambda: _shares(life, "account") == _shares(life, "schema") == [SHARD_COUNT], SECONDS, "all to be taken over"
    )
    cluster = life.stage.cluster
    command = cluster.command(str(BIN / "freehold"), "doctor", "--output=json")
    result = subprocess.run(command, env=cluster.environment, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stdout + result.stderr
    assert {each["status"] for each in json.loads(result.stdout)["findings"]} == {"ok"}, result.stdout


def what_the_early_release_has_set_is_still_managed(life: Life) -> None:
    warehouse = f"warehouse/lasting --namespace {TEAM}"
    life.stage.run(f"""kubectl patch {warehouse} --type=merge --patch='{{"spec": {{"comment": null}}}}'""")
    life.stage.wait_for(lambda: bool(life.changes()), SECONDS, "the comment to be reset")
    life.stage.run(f"kubectl delete {warehouse} {WAIT}")
    assert life.changes() == ['ALTER WAREHOUSE "LASTING" UNSET COMMENT', 'DROP WAREHOUSE "LASTING"']
    life.statements = len(life.stage.account.statements())


def helm_test_fails_where_the_webhook_is_not_asked(life: Life) -> None:
    life.stage.run("kubectl delete validatingwebhookconfiguration freehold")
    life.stage.run(f"helm test freehold --namespace {SYSTEM}", exit_code=1)
    assert "did not hear from the webhook" in life.stage.run(f"kubectl logs freehold-test --namespace {SYSTEM}")


def leaving_in_the_documented_order_keeps_the_objects_and_sticks_nowhere(life: Life) -> None:
    page = (REPOSITORY / "docs/operations/upgrade.md").read_text().partition("### For good")[2]
    for line in re.findall(r"```sh\n(.*?)```", page, re.DOTALL)[0].splitlines():
        life.stage.run(line)
    assert not _definitions(life)
    assert not life.changes()
    for each in ('SCHEMA "LASTING"."LASTING"', 'DATABASE "LASTING"', 'ROLE "LASTING"'):
        life.stage.account.execute("FREEHOLD", f"DROP {each}")  # fails if the object is missing


def _shares(life: Life, domain: str) -> list[int]:
    """Return the number of shards that each replica owns."""
    api = life.stage.cluster.api
    path = api.path("coordination.k8s.io/v1", "Lease", SYSTEM, f"freehold-{domain}")
    assignment = ShardAssignment.from_lease(Object(api.request("GET", path).json()))
    return [len(assignment.held_by(member)) for member in assignment.replicas]


def _definitions(life: Life) -> int:
    return len(life.stage.cluster.kubectl("get", "crd", OURS, "--no-headers").stdout.splitlines())


def _claim_fields(definition: Any) -> Any:
    (served,) = definition["spec"]["versions"]
    return served["schema"]["openAPIV3Schema"]["properties"]["spec"]["properties"]


def _write_early_chart(chart: Path) -> None:
    """Copy the chart with the version OLD_VERSION, without the kind Share and the Claim's field `progress`."""
    shutil.copytree(REPOSITORY / "charts/freehold", chart)
    for file in chart.rglob("Chart.yaml"):
        file.write_text(file.read_text().replace(f"ersion: {version.current()}", f"ersion: {EARLY}"))
    (shares,), (claims,) = chart.rglob("*_shares.yaml"), chart.rglob("*_claims.yaml")
    shares.unlink()
    definition = yaml.safe_load(claims.read_text())
    del _claim_fields(definition)["progress"]
    claims.write_text(yaml.safe_dump(definition))


STEPS = (
    an_early_release_makes_objects,
    an_upgrade_brings_the_definitions_and_only_reads,
    helms_record_of_it_is_far_from_the_limit_of_a_secret,
    a_rollback_keeps_the_definitions_and_only_reads,
    the_upgrade_can_be_repeated,
    an_upgrade_of_values_under_load_fails_no_admission,
    the_changed_values_hold_in_the_pods,
    each_domain_scales,
    an_uninstall_leaves_resources_claims_and_objects,
    a_reinstall_takes_everything_back_and_only_reads,
    helm_test_passes,
    the_doctor_finds_it_healthy,
    what_the_early_release_has_set_is_still_managed,
    helm_test_fails_where_the_webhook_is_not_asked,
    leaving_in_the_documented_order_keeps_the_objects_and_sticks_nowhere,
)


@pytest.fixture(scope="module")
def life() -> Iterator[Life]:
    """A cluster with the old chart and images. It is not shared, so these tests can run in parallel with others."""
    early = images.project(REPOSITORY, tag=EARLY)
    with opened(Screen()) as stage:
        stage.cluster.add_images(early)
        _write_early_chart(stage.folder / "early-chart")
        yield Life(stage)


@pytest.mark.parametrize("step", STEPS, ids=lambda step: step.__name__)
def test_release_lifecycle(life: Life, step: Callable[[Life], None]) -> None:
    if life.told != STEPS.index(step):
        pytest.skip(f"it builds on the step {STEPS[life.told].__name__}, which has failed or wasn't selected")
    try:
        step(life)
    except Exception as error:
        error.add_note(f"logs, events and resources: {life.stage.collect()}")
        raise
    life.told += 1
