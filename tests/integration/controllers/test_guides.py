"""Tests that run the code blocks of the documentation."""

from __future__ import annotations

import json
import re
import shlex
import subprocess
from pathlib import Path

from freehold_devstack import conda
from freehold_devstack.processes import until
from tests.harness.pages import DOCS, blocks, fenced
from tests.harness.terraform import RESOURCES, imported
from tests.integration.controllers.tenant import AMPLE, DEADLINE, Tenant

WRITES = "^(ALTER|CREATE|DROP|GRANT|REVOKE) "


def shell(tenant: Tenant, folder: Path, script: str) -> str:
    """Run a script with kubectl and freehold on PATH and return its output."""
    environment = tenant.control_plane.process_environment
    environment["PATH"] += f":{conda.POSTGRESQL.ensure()}/bin"  # provides openssl if the host has none
    done = subprocess.run(
        ["/bin/sh", "-ec", script], cwd=folder, env=environment, check=False, capture_output=True, text=True
    )
    assert done.returncode == 0, f"{script}\n{done.stdout}\n{done.stderr}\n{tenant.describe()}"
    return done.stdout


def test_install_and_quick_start_work_from_key_pair_step(newcomer: Tenant, name: str, tmp_path: Path) -> None:
    endpoint, since, printed = newcomer.endpoint, newcomer.endpoint.sequence, ""
    local = {"host": endpoint.host, "port": endpoint.port, "caBundle": endpoint.ca, "budget": AMPLE}
    here = {
        "FREEHOLD": name,
        "kubectl create namespace data": "",
        "-n data": f"-n {newcomer.namespace}",
        "freehold-system:": "freehold:",
        "MYORG-MYACCOUNT": "FREEHOLD-DEVSTACK" + "".join(f"\n  {key}: {json.dumps(local[key])}" for key in local),
    }
    _images, _chart, *steps = fenced(DOCS / "install.md")
    for language, block in (*steps, *fenced(DOCS / "quickstart.md")):
        text = re.sub("|".join(here), lambda found: here[found[0]], block)
        if text.startswith("devstack sql"):  # with a real account, the reader runs this in a worksheet
            endpoint.sql(shlex.split(text)[-1])
        elif "name: second" in text:  # no webhook runs here; the demo test covers the denial
            continue
        elif language == "sh":
            printed = shell(newcomer, tmp_path, text)
        elif language == "sql":
            for statement in text.replace("YOUR_KEY", printed).splitlines():
                endpoint.sql(statement.removesuffix(";"))
    assert endpoint.statements('"QUICKSTART"."SHOP"."ORDERS" ADD COLUMN', since=since, outcome="ok")
    until(lambda: "DriftCorrected" in dict(newcomer.events("quickstart")), DEADLINE, "the event of the drift")
    assert not endpoint.exists("DATABASE", "QUICKSTART")


def test_terraform_state_is_adopted_and_released_without_changes(tenant: Tenant, tmp_path: Path) -> None:
    endpoint = tenant.endpoint
    for each in RESOURCES.values():
        endpoint.sql(each["sql"], "FREEHOLD")
    since, result = endpoint.sequence, imported(RESOURCES, "--namespace", tenant.namespace)
    assert result.exit_code == 0, result.stderr
    (tmp_path / "imported.yaml").write_text(result.stdout)
    tenant.ready("providerconfig", "default")
    plan = f"freehold plan -f imported.yaml --output=json --allowed-hosts={endpoint.host}:{endpoint.port} || [ $? = 2 ]"
    assert {each["action"] for each in json.loads(shell(tenant, tmp_path, plan))} == {"adopt"}
    for command in ("apply", "wait --for=condition=Ready --timeout=2m", "delete --timeout=2m"):
        shell(tenant, tmp_path, f"kubectl {command} -f imported.yaml")
    assert not [each.text for each in endpoint.statements(f'{WRITES}.*"tf', since=since, outcome="ok")]


def test_snowplane_manifest_adopts_its_object(tenant: Tenant, name: str, tmp_path: Path) -> None:
    tenant.endpoint.sql(f"CREATE WAREHOUSE {name} AUTO_SUSPEND = 60", "FREEHOLD")
    since = tenant.endpoint.sequence
    theirs = {
        "apiVersion": "snowplane.hupe1980.github.io/v1alpha1",
        "kind": "Warehouse",
        "metadata": {"name": "moved", "namespace": tenant.namespace},
        "spec": {"name": name, "autoSuspend": 60, "deletionPolicy": "Delete", "providerRef": {"name": "default"}},
    }
    (tmp_path / "snowplane.yaml").write_text(json.dumps(theirs))
    (tmp_path / "kustomization.yaml").write_text(blocks(DOCS / "concepts/adoption.md", "yaml")[-1])
    shell(tenant, tmp_path, blocks(DOCS / "migration/snowplane.md", "sh")[0] + "kubectl apply -k .")
    tenant.ready("warehouse", "moved")
    shell(tenant, tmp_path, "kubectl delete --timeout=2m -k .")
    assert not tenant.endpoint.statements(f"{WRITES}.*{name}", since=since, outcome="ok")
