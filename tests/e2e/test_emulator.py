"""The chart with `emulator.enabled`, as docs/emulator.md describes it, under the Pod Security Standard `restricted`."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Iterator
from typing import Any

import pytest
import urllib3

from freehold_devstack import addons, images
from freehold_devstack.demo.base import REPOSITORY, SYSTEM
from freehold_devstack.demo.stage import Stage
from tests.e2e.helm import UNINSTALL
from tests.harness.controllers import BIN

SECONDS = 300
"""Timeout of every wait, sized for a busy machine."""

WAIT = f"--timeout={SECONDS}s"
HELM = f"--namespace={SYSTEM} --wait {WAIT}"
INSTALL = (
    f"helm upgrade --install freehold charts/freehold {HELM} --set image.registry=registry.example"
    " --set emulator.enabled=true --set webhook.replicas=1 --set schema.replicas=0"
)
WITHOUT_CERT_MANAGER = f"{INSTALL} --set certificates.mode=selfManaged --set emulator.providerConfig.namespace=data"
EXEC = f"kubectl exec --namespace={SYSTEM} deployment/freehold-emulator --"
POD = (f"--namespace={SYSTEM}", "--selector=app.kubernetes.io/component=emulator")
DATABASE = "--namespace=data database.snowflake/quickstart"


@pytest.fixture
def empty(stage: Stage) -> Iterator[Stage]:
    """The cluster with DNS and the emulator's image, and without Freehold's CRDs."""
    stage.cluster.add_images(images.project(REPOSITORY, [images.EMULATOR]))
    addons.start_dns(stage.cluster)
    stage.run(f"kubectl delete crd --selector=app.kubernetes.io/name=freehold {WAIT}")
    stage.cluster.kubectl("create", "namespace", SYSTEM, check=False)
    stage.run(f"kubectl label namespace {SYSTEM} pod-security.kubernetes.io/enforce=restricted")
    yield stage
    stage.cluster.stop_component("coredns")
    stage.run(f"kubectl label namespace {SYSTEM} pod-security.kubernetes.io/enforce-")


def test_emulator_works_from_install_to_uninstall(empty: Stage) -> None:
    for step in (
        one_install_gives_a_ready_provider_config,
        a_database_is_created_and_changed_as_accountadmin,
        the_admin_side_needs_its_token,
        the_doctor_warns,
        the_account_survives_an_upgrade_and_a_container_restart,
        an_uninstall_leaves_no_finalizer,
        a_reinstall_works_with_cert_manager,
    ):
        empty.play(step)


def one_install_gives_a_ready_provider_config(stage: Stage) -> None:
    assert "NOT FOR PRODUCTION" in stage.run(f"{WITHOUT_CERT_MANAGER} --set strictAdmission=true")
    _assert_ready(stage, "data")


def a_database_is_created_and_changed_as_accountadmin(stage: Stage) -> None:
    database = {
        "apiVersion": "snowflake.freehold.dev/v1alpha1",
        "kind": "Database",
        "metadata": {"name": "quickstart", "namespace": "data"},
        "spec": {"name": "QUICKSTART", "comment": "Managed"},
    }

    def admitted() -> bool:
        # The webhook's cache may not have the verified account yet.
        return not stage.cluster.kubectl("create", "-f", "-", input=json.dumps(database), check=False).returncode

    stage.wait_for(admitted, SECONDS, "the database to be admitted")
    stage.run(f"kubectl wait {DATABASE} --for=condition=Ready {WAIT}")
    _sql(stage, "ALTER DATABASE QUICKSTART SET DATA_RETENTION_TIME_IN_DAYS = 3")
    assert "does not exist" in _sql(stage, "DROP DATABASE ABSENT", exit_code=1)


def the_admin_side_needs_its_token(stage: Stage) -> None:
    spec, address = _provider_config(stage, "data")["spec"], _pod(stage)["status"]["podIP"]
    with (
        stage.cluster.joined(),
        urllib3.PoolManager(server_hostname=spec["host"], ca_cert_data=spec["caBundle"]) as pool,
    ):
        assert pool.request("GET", f"https://{address}:{spec['port']}/devstack/journal", timeout=60).status == 401


def the_doctor_warns(stage: Stage) -> None:
    command = stage.cluster.command(str(BIN / "freehold"), "doctor", "--output=json")
    result = subprocess.run(command, env=stage.cluster.environment, capture_output=True, text=True, check=False)
    findings = {each["message"]: each["status"] for each in json.loads(result.stdout)["findings"]}
    assert findings["freehold-emulator is a Snowflake emulator, which is not for production"] == "warning"
    assert findings["data/default: not checked: the emulator is reachable only inside the cluster"] == "unknown"


def the_account_survives_an_upgrade_and_a_container_restart(stage: Stage) -> None:
    before = _credentials(stage)
    stage.run(f"{WITHOUT_CERT_MANAGER} --set strictAdmission=true --set networkPolicy.enabled=true")
    stage.cluster.kubectl(*EXEC.split()[1:], "sh", "-c", "kill 1", check=False)

    def restarted() -> bool:
        (container,) = _pod(stage)["status"]["containerStatuses"]
        return bool(container["restartCount"] and container["ready"])

    stage.wait_for(restarted, SECONDS, "the container to restart")
    assert _credentials(stage) == before
    stage.run(f"""kubectl patch {DATABASE} --type=merge --patch='{{"spec": {{"comment": "After the restart"}}}}'""")
    stage.run(f"kubectl wait {DATABASE} --for=condition=Ready {WAIT}")
    row = json.loads(_sql(stage, "SHOW DATABASES LIKE 'QUICKSTART'"))
    assert (row["comment"], row["retention_time"]) == ("After the restart", "3")


def an_uninstall_leaves_no_finalizer(stage: Stage) -> None:
    stage.run(UNINSTALL)
    assert not stage.read("get", "snowflake,claims", "--all-namespaces")["items"]
    assert not stage.read("get", "secrets,roles,rolebindings", "--namespace=data")["items"]
    stage.run("kubectl delete namespace data --wait=false")


def a_reinstall_works_with_cert_manager(stage: Stage) -> None:
    stage.run(INSTALL)
    _assert_ready(stage, SYSTEM)
    stage.run(UNINSTALL)


def _assert_ready(stage: Stage, namespace: str) -> None:
    status = _provider_config(stage, namespace)["status"]
    assert {each["type"]: each["status"] for each in status["conditions"]}["Ready"] == "True"
    assert (status["account"]["name"], status["role"]) == ("ACME.DEMO", "FREEHOLD")


def _sql(stage: Stage, statement: str, exit_code: int = 0) -> str:
    return stage.run(f'{EXEC} snowflake-emulator sql "{statement}"', exit_code=exit_code)


def _provider_config(stage: Stage, namespace: str) -> Any:
    return stage.read("get", "providerconfig.snowflake/default", f"--namespace={namespace}")


def _credentials(stage: Stage) -> tuple[object, object]:
    secret = stage.read("get", "secret/freehold-emulator", "--namespace=data")
    return secret["data"], _provider_config(stage, "data")["spec"]


def _pod(stage: Stage) -> Any:
    (pod,) = stage.read("get", "pods", *POD)["items"]
    return pod
