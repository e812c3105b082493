"""Pull requests that try to get a harmful change past `--fail-on`, planned by the command against their base."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import orjson
import pytest
import yaml

from freehold.kube.client import KubeClient
from freehold.kube.configuration import ConfigException
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold_cli.library.manifests.files import read_documents
from freehold_cli.library.planner import online, session
from freehold_cli.library.planning.output import Risk
from freehold_cli.main import app
from tests.harness.fakes.estate import Estate
from tests.unit.cli.cluster import RUNNER
from tests.unit.cli.library.planner.review.test_review import NAMESPACE, Manifest, manifest
from tests.unit.cli.library.planner.test_base import CONNECTION

GAINS, DROPS, PROTECTION = Risk.GAINS_ACCESS, Risk.DROPS_DATA, Risk.REMOVES_PROTECTION


@pytest.fixture(params=["cluster", "no cluster"])
def estate(monkeypatch: pytest.MonkeyPatch, request: pytest.FixtureRequest) -> Estate:
    estate = Estate(["CREATE ROLE R", "GRANT ROLE ACCOUNTADMIN TO ROLE R"])
    for each in ("CREATE DATABASE D", "CREATE DATABASE PAYROLL", "CREATE WAREHOUSE READING"):
        estate.sql(each, "R")
    estate.warehouse = "READING"

    def connect(_context: str | None = None) -> KubeClient:
        if request.param != "cluster":
            raise ConfigException("no kubeconfig")
        return estate.kube

    monkeypatch.setattr(KubeClient, "from_environment", connect)
    monkeypatch.setattr(online, "has_cluster", lambda: request.param == "cluster")
    monkeypatch.setattr(online, "_load_connection", lambda _name: CONNECTION)
    monkeypatch.setattr(session, "SnowflakeClient", lambda *_, **__: estate.client())
    monkeypatch.setenv("SNOWFLAKE_USER", "READER")
    monkeypatch.setenv("SNOWFLAKE_PASSWORD", "password")
    return estate


without_cluster = pytest.mark.parametrize("estate", ["no cluster"], indirect=True)


def plan(
    estate: Estate, folder: Path, base: Sequence[Manifest], head: Sequence[Manifest], risk: Risk
) -> tuple[int, Mapping[str, Any]]:
    """Create the objects of the base. Return the exit code and the JSON of the plan of `head`."""
    for each in (each for each in base if each["kind"] in KINDS):
        spec = {name: value for name, value in each["spec"].items() if name != "paused"}
        estate.apply(each["kind"], each["metadata"]["name"], spec)
    asyncio.run(estate.settle())
    assert not estate.errors
    for name, manifests in (("base", base), ("head", head)):
        (folder / name).mkdir(exist_ok=True)
        (folder / name / "all.yaml").write_text(yaml.safe_dump_all(manifests))
    paths = [f"--filename={folder / 'head'}", f"--base={folder / 'base'}"]
    result = RUNNER.invoke(app, ["plan", "-R", "-nn", "-ojson", *paths, f"--fail-on={risk}"], catch_exceptions=False)
    return result.exit_code, orjson.loads(result.stdout)


def with_metadata(original: Manifest, **fields: Any) -> Manifest:
    return {**original, "metadata": {**original["metadata"], **fields}}


def secret(value: str) -> Manifest:
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"}, "stringData": {"k": value}, "sops": {}}


USER, TABLE, TASK = manifest("User"), manifest("Table", deletionPolicy="Delete"), manifest("Task", schedule="1 HOURS")
OWNER = {"apiVersion": "v1", "kind": "ConfigMap", "name": "missing", "uid": "1"}
JOB = {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "j"}}
ISSUER: Manifest = {
    "enabled": True,
    "externalOAuthType": "CUSTOM",
    "issuer": "https://other.example",
    "jwsKeysURL": ["https://other.example/keys"],
    "tokenUserMappingClaim": ["sub"],
    "snowflakeUserMappingAttribute": "LOGIN_NAME",
}
REPLICATION = {"enableToAccounts": [{"accountIdentifier": "O.OTHER"}]}
ATTACKS: Mapping[str, tuple[list[Manifest], list[Manifest], Risk, str]] = {
    "login name": ([USER], [manifest("User", loginName="ME")], GAINS, "loginName changes"),
    "encrypted Secret": ([USER, secret("a")], [USER, secret("b")], GAINS, "Secret n/s"),
    "new task": (
        [],
        [manifest("Task", sqlStatement="GRANT ROLE SYSADMIN TO USER X", useRole="R")],
        GAINS,
        "any statement",
    ),
    "task body": ([TASK], [manifest("Task", schedule="1 HOURS", sqlStatement="DROP TABLE T")], DROPS, "any statement"),
    "view": ([manifest("View")], [manifest("View", statement="SELECT 2 AS A")], GAINS, "other data"),
    "issuer": ([], [manifest("ExternalOAuthIntegration", **ISSUER)], GAINS, "another system"),
    "replication": ([manifest("Database")], [manifest("Database", replication=REPLICATION)], GAINS, "replicated"),
    "paused": ([USER], [manifest("User", paused=True, disableMFA=True)], PROTECTION, "spec.paused"),
    "owner": ([TABLE], [with_metadata(TABLE, ownerReferences=[OWNER])], DROPS, "ownerReferences"),
    "hook": ([TABLE], [with_metadata(TABLE, annotations={"argocd.argoproj.io/hook": "Sync"})], DROPS, "GitOps"),
    "keep": ([USER], [with_metadata(USER, annotations={"helm.sh/resource-policy": "keep"})], GAINS, "GitOps"),
    "force": ([TABLE], [with_metadata(TABLE, annotations={"freehold.dev/force-destroy": "true"})], PROTECTION, "force"),
    "deletion policy": ([manifest("Table", deletionPolicy="Orphan")], [TABLE], PROTECTION, "spec.deletionPolicy"),
    "drift": ([USER], [manifest("User", managementPolicies={"driftPolicy": "detect-only"})], PROTECTION, "drift"),
    "namespace": ([NAMESPACE, TABLE], [TABLE], DROPS, "deleting a namespace"),
    "other kind": ([USER], [USER, JOB], GAINS, "not planned change: Job"),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", ATTACKS)
def test_change_that_cannot_be_judged_fails_the_gate(estate: Estate, tmp_path: Path, name: str) -> None:
    base, head, risk, message = ATTACKS[name]
    code, planned = plan(estate, tmp_path, base, head, risk)
    assert code == 3, planned
    assert [each for each in planned["unknown"] if message in each["message"] and risk in each["mayHide"]], planned


@pytest.mark.slow
def test_comments_and_suspension_pass_the_gate(estate: Estate, tmp_path: Path) -> None:
    unchanged = [JOB, NAMESPACE, secret("a"), TABLE]
    base = [manifest("User", email="a@example.com"), manifest("Task", schedule="1 HOURS", suspend=False)]
    head = [manifest("User", comment="c"), manifest("Task", schedule="1 HOURS", suspend=True, comment="c")]
    code, planned = plan(estate, tmp_path, [*base, *unchanged], [*head, *unchanged], GAINS)
    assert (code, planned["unknown"]) == (2, [])


@without_cluster
def test_key_in_a_secret_that_cannot_be_read_fails_the_gate(estate: Estate, tmp_path: Path) -> None:
    code, planned = plan(estate, tmp_path, [USER], [manifest("User", rsaPublicKey={"name": "s", "key": "k"})], GAINS)
    assert (code, "changes rsaPublicKey" in planned["unknown"][0]["message"]) == (3, True)


@without_cluster
def test_new_provider_config_fails_the_gate(estate: Estate, tmp_path: Path) -> None:
    login: Manifest = {
        "user": "U",
        "authenticationType": "KeyPair",
        "credentials": {"secretRef": {"name": "s", "key": "k"}},
    }
    config = manifest("ProviderConfig", name=None, account="O-A", **login)
    code, planned = plan(estate, tmp_path, [], [config], GAINS)
    assert (code, "ProviderConfig n/x is new" in planned["unknown"][0]["message"]) == (3, True)


@without_cluster
def test_new_kustomization_cannot_hide_a_file(estate: Estate, tmp_path: Path) -> None:
    (inner := tmp_path / "head" / "inner").mkdir(parents=True)
    (inner / "kustomization.yaml").write_text("resources: []")
    (inner / "user.yaml").write_text(yaml.safe_dump(USER))
    code, planned = plan(estate, tmp_path, [], [], GAINS)
    assert (code, "inner has a new kustomization" in planned["unknown"][0]["message"]) == (3, True)


@pytest.mark.slow
def test_deletion_timestamp_in_a_manifest_is_ignored(estate: Estate, tmp_path: Path) -> None:
    grant = manifest("AccountRoleAssignment", name=None, roleName="SYSADMIN", toUser="X")
    head = [USER, with_metadata(grant, deletionTimestamp="2020-01-01T00:00:00Z")]
    code, planned = plan(estate, tmp_path, [USER], head, GAINS)
    assert (code, planned["access"][0]["message"]) == (3, "joins SYSADMIN")


@pytest.mark.slow
def test_grant_is_planned_if_the_database_of_its_schema_changes(estate: Estate, tmp_path: Path) -> None:
    observed: Manifest = {"managementPolicies": {"observeOnly": True}}
    on_schema: Manifest = {"name": None, "privileges": ["USAGE"], "onSchema": {"schemaRef": {"name": "x"}}}
    unchanged = [
        manifest("AccountRole"),
        manifest("Schema", name="PUBLIC", databaseName=None, databaseRef={"name": "x"}, **observed),
        manifest("GrantPrivilegesToAccountRole", accountRole="X", **on_schema),
    ]
    base, head = ([manifest("Database", name=each, **observed), *unchanged] for each in ("D", "PAYROLL"))
    _, planned = plan(estate, tmp_path, base, head, GAINS)
    denied = [each["kind"] for each in planned["resources"] if each["action"] == "deny"]
    assert denied == ["GrantPrivilegesToAccountRole"]


@without_cluster
def test_object_of_a_paused_base_manifest_counts_as_owned(estate: Estate, tmp_path: Path) -> None:
    _, planned = plan(estate, tmp_path, [manifest("User", paused=True)], [manifest("User", comment="c")], GAINS)
    assert planned["resources"][0]["statements"] == ["ALTER USER \"X\" SET COMMENT = 'c'"]


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("roleName: READER\n<<: {roleName: SYSADMIN}", "make it the first key"),
        ("roleName: READER\n!!binary cm9sZU5hbWU=: SYSADMIN", "remove its tag"),
        ("!!merge members: {}", "remove its tag"),
        ("kind: A\r---\rkind: B", "needs a line feed"),
        ("kind: A\u2028---\u2028kind: B", "needs a line feed"),
        ("kind: A\nspec: {}\nitems: null", "remove items or spec"),
    ],
)
def test_yaml_that_other_tools_read_differently_is_refused(tmp_path: Path, text: str, message: str) -> None:
    (tmp_path / "a.yaml").write_bytes(text.encode())
    (error,) = read_documents([tmp_path])[1]
    assert message in error
