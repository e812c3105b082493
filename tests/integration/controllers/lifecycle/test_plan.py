"""Tests of `freehold plan` against a cluster and an account."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

from tests.harness.processes.fork_server import run_cli
from tests.harness.tenants.seed import PASSWORD
from tests.harness.tenants.tenant import API, Tenant

READS = ("SHOW ", "DESCRIBE ", "DESC ", "SELECT ", "USE ")


def plan(tenant: Tenant, folder: Path, *manifests: dict[str, Any], **environment: str) -> tuple[list[Any], int]:
    file = folder / "manifests.json"
    file.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": manifests}))
    host = f"--allowed-hosts={tenant.emulator.host}:{tenant.emulator.port}"
    result = run_cli(
        "plan",
        "-f",
        file,
        "--output=json",
        host,
        env={"KUBECONFIG": str(tenant.control_plane.kubeconfig), **environment},
    )
    assert result.stdout, result.stderr
    return json.loads(result.stdout), result.returncode


def manifest(tenant: Tenant, kind: str, resource: str, **spec: Any) -> dict[str, Any]:
    return {
        "apiVersion": API,
        "kind": kind,
        "metadata": {"name": resource, "namespace": tenant.namespace},
        "spec": spec,
    }


def test_plan_matches_later_statements_and_writes_nothing(tenant: Tenant, name: str, tmp_path: Path) -> None:
    tenant.apply("Warehouse", "w", spec={"name": f"{name}_W", "comment": "old", "autoSuspend": 120})
    tenant.wait_ready("warehouse", "w")
    manifests = [
        manifest(tenant, "Schema", "s", databaseRef={"name": "d"}, name="S"),
        manifest(tenant, "Database", "d", name=f"{name}_D"),
        manifest(tenant, "Warehouse", "w", name=f"{name}_W", comment="new"),
    ]
    before, since = tenant.get("warehouse", "w"), tenant.emulator.sequence
    entries, code = plan(tenant, tmp_path, *manifests, SNOWFLAKE_USER="PAULA", SNOWFLAKE_PASSWORD=PASSWORD)
    assert code == 2
    by_kind = {each["kind"]: each for each in entries}
    assert [each["kind"] for each in entries if each["kind"] != "Warehouse"] == ["Database", "Schema"]
    assert {each["action"] for each in entries} == {"create", "alter"}
    assert {(each["name"], each["action"]) for each in by_kind["Warehouse"]["fields"]} == {
        ("comment", "set"),
        ("autoSuspend", "reset"),
    }
    journal = tenant.emulator.since(since)
    by_paula = [each.text for each in journal if each.user == "PAULA" and each.kind == "statement"]
    assert by_paula
    assert not [text for text in by_paula if not text.upper().startswith(READS)]
    assert tenant.get("warehouse", "w") == before
    assert tenant.get("database", "d") is None
    assert not tenant.claims(f"{name}_D")
    since = tenant.emulator.sequence
    for each in manifests:
        tenant.apply(each["kind"], each["metadata"]["name"], spec=each["spec"])
    tenant.wait_ready("database", "d")
    tenant.wait_ready("schema", "s")
    tenant.wait_ready("warehouse", "w")
    sent = {each.text for each in tenant.emulator.since(since)}
    assert {statement for each in entries for statement in each["statements"]} <= sent
    assert plan(tenant, tmp_path, *manifests)[1] == 0


def test_first_pull_request_is_planned_before_its_namespace_exists(tenant: Tenant, name: str, tmp_path: Path) -> None:
    config = tenant.get("providerconfig", "default")
    assert config
    secret = tenant.get("secret", config["spec"]["credentials"]["secretRef"]["name"])
    assert secret
    manifests = [
        {
            "apiVersion": "v1",
            "kind": "Secret",
            "metadata": {"name": secret["metadata"]["name"]},
            "data": secret["data"],
        },
        manifest(tenant, "ProviderConfig", "default", **config["spec"]),
        manifest(tenant, "Database", "d", name=f"{name}_D"),
    ]
    for each in manifests:
        each["metadata"]["namespace"] = "new-team"
    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "new-team"}}
    entries, code = plan(tenant, tmp_path, namespace, *manifests)
    assert ([each["action"] for each in entries], code) == (["create", "create"], 2), entries
