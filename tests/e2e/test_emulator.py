"""The chart with `emulator.enabled`, as in docs/start/demo.md, under the Pod Security Standard `restricted`."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Iterator
from typing import Any

import pytest
import urllib3

from freehold_devstack.cluster import images
from freehold_devstack.cluster.addons import dns
from freehold_devstack.demo.base import REPOSITORY, SYSTEM_NAMESPACE
from freehold_devstack.demo.environment import SnowflakeDemo
from tests.e2e.helm import UNINSTALL
from tests.harness.processes.controllers import BIN

TIMEOUT_SECONDS = 300
"""Timeout of every wait, sized for a busy machine."""

WAIT = f"--timeout={TIMEOUT_SECONDS}s"
HELM = f"--namespace={SYSTEM_NAMESPACE} --wait {WAIT}"
INSTALL = (
    f"helm upgrade --install freehold charts/freehold {HELM} --set image.registry=registry.example"
    " --set emulator.enabled=true --set webhook.replicas=1 --set schema.replicas=0 --set enabledKinds={Database}"
)
WITHOUT_CERT_MANAGER = f"{INSTALL} --set certificates.mode=selfManaged --set emulator.providerConfig.namespace=data"
EXEC = f"kubectl exec --namespace={SYSTEM_NAMESPACE} deployment/freehold-emulator --"
POD = (f"--namespace={SYSTEM_NAMESPACE}", "--selector=app.kubernetes.io/component=emulator")
DATABASE = "--namespace=data database.snowflake/quickstart"


@pytest.fixture
def clean_demo(demo: SnowflakeDemo) -> Iterator[SnowflakeDemo]:
    """The cluster with DNS and the emulator's image, and without Freehold's CRDs."""
    demo.cluster.add_images(images.project_images(REPOSITORY, [images.EMULATOR]))
    dns.start(demo.cluster)
    demo.run(f"kubectl delete crd --selector=app.kubernetes.io/name=freehold {WAIT}")
    demo.cluster.kubectl("create", "namespace", SYSTEM_NAMESPACE, check=False)
    demo.run(f"kubectl label namespace {SYSTEM_NAMESPACE} pod-security.kubernetes.io/enforce=restricted")
    yield demo
    demo.cluster.stop_component("coredns")
    demo.run(f"kubectl label namespace {SYSTEM_NAMESPACE} pod-security.kubernetes.io/enforce-")


def test_emulator_works_from_install_to_uninstall(clean_demo: SnowflakeDemo) -> None:
    for step in (
        install_creates_ready_provider_config,
        database_is_created_and_changed_as_accountadmin,
        control_api_requires_token,
        doctor_warns_about_emulator,
        account_survives_upgrade_and_container_restart,
        uninstall_leaves_no_finalizer,
        reinstall_works_with_cert_manager,
    ):
        clean_demo.run_step(step)


def install_creates_ready_provider_config(demo: SnowflakeDemo) -> None:
    assert "NOT FOR PRODUCTION" in demo.run(f"{WITHOUT_CERT_MANAGER} --set strictAdmission=true")
    _assert_ready(demo, "data")


def database_is_created_and_changed_as_accountadmin(demo: SnowflakeDemo) -> None:
    database = {
        "apiVersion": "snowflake.freehold.dev/v1alpha1",
        "kind": "Database",
        "metadata": {"name": "quickstart", "namespace": "data"},
        "spec": {"name": "QUICKSTART", "comment": "Managed"},
    }

    def admitted() -> bool:
        # The webhook's cache may not have the verified account yet.
        return not demo.cluster.kubectl("create", "-f", "-", input=json.dumps(database), check=False).returncode

    demo.wait_for(admitted, "the database to be admitted")
    demo.run(f"kubectl wait {DATABASE} --for=condition=Ready {WAIT}")
    _sql(demo, "ALTER DATABASE QUICKSTART SET DATA_RETENTION_TIME_IN_DAYS = 3")
    assert "does not exist" in _sql(demo, "DROP DATABASE ABSENT", exit_code=1)


def control_api_requires_token(demo: SnowflakeDemo) -> None:
    spec, address = _provider_config(demo, "data")["spec"], _pod(demo)["status"]["podIP"]
    with (
        demo.cluster.enter_network(),
        urllib3.PoolManager(server_hostname=spec["host"], ca_cert_data=spec["caBundle"]) as pool,
    ):
        assert pool.request("GET", f"https://{address}:{spec['port']}/devstack/journal", timeout=60).status == 401


def doctor_warns_about_emulator(demo: SnowflakeDemo) -> None:
    command = demo.cluster.command(str(BIN / "freehold"), "doctor", "--output=json")
    result = subprocess.run(command, env=demo.cluster.environment, capture_output=True, text=True, check=False)
    findings = {each["message"]: each["status"] for each in json.loads(result.stdout)["findings"]}
    assert findings["freehold-emulator is a Snowflake emulator, which is not for production"] == "warning"
    assert findings["data/default: not checked: the emulator is reachable only inside the cluster"] == "unknown"


def account_survives_upgrade_and_container_restart(demo: SnowflakeDemo) -> None:
    before = _credentials(demo)
    demo.run(f"{WITHOUT_CERT_MANAGER} --set strictAdmission=true --set networkPolicy.enabled=true")
    demo.cluster.kubectl(*EXEC.split()[1:], "sh", "-c", "kill 1", check=False)

    def restarted() -> bool:
        (container,) = _pod(demo)["status"]["containerStatuses"]
        return bool(container["restartCount"] and container["ready"])

    demo.wait_for(restarted, "the container to restart")
    assert _credentials(demo) == before
    demo.run(f"""kubectl patch {DATABASE} --type=merge --patch='{{"spec": {{"comment": "After the restart"}}}}'""")
    demo.run(f"kubectl wait {DATABASE} --for=condition=Ready {WAIT}")
    row = json.loads(_sql(demo, "SHOW DATABASES LIKE 'QUICKSTART'"))
    assert (row["comment"], row["retention_time"]) == ("After the restart", "3")


def uninstall_leaves_no_finalizer(demo: SnowflakeDemo) -> None:
    demo.run(UNINSTALL)
    assert not demo.kubectl_json("get", "snowflake,claims", "--all-namespaces")["items"]
    assert not demo.kubectl_json("get", "secrets,roles,rolebindings", "--namespace=data")["items"]
    demo.run("kubectl delete namespace data --wait=false")


def reinstall_works_with_cert_manager(demo: SnowflakeDemo) -> None:
    demo.run(INSTALL)
    _assert_ready(demo, SYSTEM_NAMESPACE)
    demo.run(UNINSTALL)


def _assert_ready(demo: SnowflakeDemo, namespace: str) -> None:
    status = _provider_config(demo, namespace)["status"]
    assert {each["type"]: each["status"] for each in status["conditions"]}["Ready"] == "True"
    assert (status["account"]["name"], status["role"]) == ("ACME.DEMO", "FREEHOLD")


def _sql(demo: SnowflakeDemo, statement: str, exit_code: int = 0) -> str:
    return demo.run(f'{EXEC} snowflake-emulator sql "{statement}"', exit_code=exit_code)


def _provider_config(demo: SnowflakeDemo, namespace: str) -> Any:
    return demo.kubectl_json("get", "providerconfig.snowflake/default", f"--namespace={namespace}")


def _credentials(demo: SnowflakeDemo) -> tuple[object, object]:
    secret = demo.kubectl_json("get", "secret/freehold-emulator", "--namespace=data")
    return secret["data"], _provider_config(demo, "data")["spec"]


def _pod(demo: SnowflakeDemo) -> Any:
    (pod,) = demo.kubectl_json("get", "pods", *POD)["items"]
    return pod
