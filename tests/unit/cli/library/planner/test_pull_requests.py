"""Tests for `freehold plan` with several resources, against the emulator's engine and the real reconciler."""

from __future__ import annotations

import asyncio
import base64
import re
from collections import Counter
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import orjson
import pytest
import yaml
from rich.console import Console

from freehold.base.clock import monotonic
from freehold.base.sql import Sql
from freehold.kube.client import KubeClient
from freehold.kube.errors import Forbidden
from freehold.kube.objects import NAMESPACES, SECRETS, Key
from freehold.postgres.api.common import CLUSTERS, DATABASES
from freehold.snowflake.client.driver import StatementResult
from freehold.snowflake.kinds.custom.sql_statement import SQL_STATEMENT
from freehold_cli.library import console
from freehold_cli.library.account.login import progress
from freehold_cli.library.planner import session
from freehold_cli.main import app
from tests.harness.fakes.emulated_account import InterceptedClient, SqlConnection
from tests.harness.fakes.reconciler_rig import ReconcilerRig
from tests.harness.permissions import entries
from tests.unit.cli.cluster import RUNNER

pytestmark = pytest.mark.slow

Manifest = dict[str, Any]
OBSERVE = {"managementPolicies": {"observeOnly": True}}


@pytest.fixture
def rig(monkeypatch: pytest.MonkeyPatch) -> ReconcilerRig:
    rig = ReconcilerRig(
        ["CREATE ROLE R", "GRANT CREATE DATABASE, CREATE ROLE, CREATE USER, RESOLVE ALL ON ACCOUNT TO ROLE R"]
    )
    monkeypatch.setattr(KubeClient, "from_environment", lambda _context=None: rig.kube)
    monkeypatch.setattr(session, "SnowflakeClient", lambda *_, **__: rig.client())
    monkeypatch.setenv("SNOWFLAKE_USER", "READER")
    monkeypatch.setenv("SNOWFLAKE_PASSWORD", "password")
    return rig


ONE_SKIPPED = "Plan: no changes. Skipped 1 unchanged resource; use `--all` to find drift."


def manifest(kind: str, resource: str, **spec: Any) -> Manifest:
    return {"kind": kind, "metadata": {"name": resource}, "spec": spec}


def plan(manifests: Sequence[Manifest], *options: str, namespace: str = "n") -> tuple[dict[str, Any], int]:
    """Return the last entry of each resource by its name, and the exit code."""
    arguments = ["plan", "-f", "-", *(["-n", namespace] if namespace else []), "-o", "json", *options]
    result = RUNNER.invoke(app, arguments, input=yaml.safe_dump_all(manifests), catch_exceptions=False)
    assert result.stdout, result.stderr
    return {each["name"]: each for each in orjson.loads(result.stdout)["resources"]}, result.exit_code


def actions(manifests: Sequence[Manifest], *options: str) -> dict[str, str]:
    return {name: each["action"] for name, each in plan(manifests, *options)[0].items()}


def apply(rig: ReconcilerRig, *manifests: Manifest) -> list[Key]:
    keys = [rig.apply(each["kind"], each["metadata"]["name"], each["spec"]) for each in manifests]
    asyncio.run(rig.reconcile(*keys))
    assert not any(map(rig.sync_error, keys))
    return keys


def forbid(rig: ReconcilerRig, *plurals: str) -> None:
    def check(_verb: str, plural: str, _name: str) -> None:
        if plural in plurals:
            raise Forbidden(403, "Forbidden", f"{plural} is forbidden")

    rig.kube.before_request = check


DATABASE = manifest("Database", "d", name="D")
SCHEMA = manifest("Schema", "s", name="S", databaseRef={"name": "d"})
USER = manifest("User", "u", name="U", password={"name": "login", "key": "password"})
NAMESPACE = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "new", "labels": {"team": "data"}}}
SECRET = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "login"}, "stringData": {"password": "hunter2"}}
PROVIDER = manifest(
    "ProviderConfig",
    "default",
    account="O-A",
    user="U",
    authenticationType="UsernamePassword",
    credentials={"secretRef": {"name": "login", "key": "password"}},
)


def test_first_pull_request_brings_its_namespace_secret_and_provider_config(
    rig: ReconcilerRig, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("SNOWFLAKE_USER")
    # No RoleBinding can exist in the new namespace.
    forbid(rig, "secrets", "databases", "schemas", "users")
    entries, code = plan([SCHEMA, DATABASE, USER, PROVIDER, SECRET, NAMESPACE], namespace="new")
    assert ([each["action"] for each in entries.values()], code) == (["create"] * 4, 2)
    assert "logs in to account O.A" in entries["default"]["message"]
    assert entries["u"]["statements"] == ["CREATE USER \"U\" PASSWORD = '***'"]


@pytest.mark.usefixtures("rig")
def test_new_provider_config_without_credentials_is_the_only_cause(monkeypatch: pytest.MonkeyPatch) -> None:
    assert plan([PROVIDER, DATABASE], namespace="new")[0]["d"]["action"] == "create"
    monkeypatch.delenv("SNOWFLAKE_USER")
    entries, code = plan([PROVIDER, DATABASE], namespace="new")
    assert "Add its Secret to the manifests, or set SNOWFLAKE_USER" in entries["default"]["message"]
    assert (entries["d"]["message"], code) == ("depends on ProviderConfig new/default, which is denied", 1)


@pytest.mark.usefixtures("rig")
@pytest.mark.parametrize(
    ("options", "cause"),
    [(("-n", "n", "--allowed-hosts", "example.com"), "is not allowed"), (("-n", "other"), "default not found")],
)
def test_denials_of_a_login_are_one_group(options: tuple[str, ...], cause: str) -> None:
    text = yaml.safe_dump_all([DATABASE, SCHEMA, manifest("AccountRole", "r", name="A")])
    result = RUNNER.invoke(app, ["plan", "-f", "-", *options], input=text, catch_exceptions=False)
    assert (result.exit_code, result.stdout.count(cause)) == (1, 1)
    assert re.search(r"denied as a result: Schema \w+/s\n\nPlan: 3 denied", result.stdout), result.stdout


def plan_folder(folder: Path, *options: str, file: str = "") -> tuple[str, int]:
    """Return the output on one line and the exit code for a folder that has only the Database, in `d.yaml`."""
    (folder / "d.yaml").write_text(yaml.safe_dump(DATABASE))
    result = RUNNER.invoke(app, ["plan", str(folder / file), "-n", "n", *options], catch_exceptions=False)
    return " ".join(result.stdout.split()), result.exit_code


def test_plan_of_a_folder_names_the_resources_without_a_manifest(rig: ReconcilerRig, tmp_path: Path) -> None:
    apply(rig, DATABASE, SCHEMA)
    for output in ("text", "markdown", "json"):
        shown, code = plan_folder(tmp_path, "-o", output)
        assert "no changes; 1 resource in the cluster has no manifest" in shown
        assert "Schema n/s. To see the effect of a deletion, use `--base`" in shown
        assert code == 0
    assert orjson.loads(shown)["withoutManifest"] == [{"kind": "Schema", "namespace": "n", "name": "s"}]
    assert plan_folder(tmp_path, "--fail-on", "drops-data")[1] == 3


def test_plan_of_a_file_or_with_deletions_names_no_resource_without_a_manifest(
    rig: ReconcilerRig, tmp_path: Path
) -> None:
    apply(rig, DATABASE, SCHEMA)
    assert plan_folder(tmp_path, file="d.yaml") == (ONE_SKIPPED, 0)
    assert plan_folder(tmp_path, "--base", str(tmp_path)) == (ONE_SKIPPED, 0)
    assert "no manifest" not in plan_folder(tmp_path, "--prune")[0]


def test_resources_of_others_do_not_lack_a_manifest(rig: ReconcilerRig, tmp_path: Path) -> None:
    tracking_id = "argocd.argoproj.io/tracking-id"
    metadata: dict[str, dict[str, Any]] = {
        "d": {"annotations": {tracking_id: "own:snowflake.freehold.dev/Database:n/d"}},
        "own": {"annotations": {tracking_id: "own:snowflake.freehold.dev/Database:n/own"}},
        "argo": {"annotations": {tracking_id: "preview:snowflake.freehold.dev/Database:n/argo"}},
        "flux": {"labels": {"kustomize.toolkit.fluxcd.io/name": "other"}},
        "helm": {"annotations": {"meta.helm.sh/release-name": "other"}},
        "child": {"ownerReferences": [{"kind": "Parent", "name": "p", "uid": "1"}]},
    }
    keys = [rig.apply("Database", name, {"name": name.upper()}, **fields) for name, fields in metadata.items()]
    asyncio.run(rig.reconcile(*keys))
    rig.kube.put(SQL_STATEMENT.resource.path, "script", "n", spec={"execute": "SELECT 1"})
    rig.kube.put(SQL_STATEMENT.resource.path, "of-another-team", "other", spec={"execute": "SELECT 1"})
    found = orjson.loads(plan_folder(tmp_path, "-o", "json")[0])["withoutManifest"]
    assert [resource["name"] for resource in found] == ["own", "script"]


def test_search_for_missing_manifests_needs_no_further_rights(rig: ReconcilerRig, tmp_path: Path) -> None:
    apply(rig, DATABASE)
    forbid(rig, SQL_STATEMENT.resource.path.plural, CLUSTERS.plural, DATABASES.plural)
    assert plan_folder(tmp_path) == (ONE_SKIPPED, 0)


def test_labels_of_a_new_namespace_select_a_shared_provider_config(rig: ReconcilerRig) -> None:
    selector = {"matchLabels": {"team": "data"}}
    rig.apply_provider_config(allowedNamespaceSelector=selector, allowedObjects=entries("manage", DATABASE=["*"]))
    database = manifest("Database", "d", name="D", providerRef={"name": "default", "namespace": "n"})
    assert plan([database], namespace="new")[0]["d"]["action"] == "deny"
    assert plan([NAMESPACE, database], namespace="new")[0]["d"]["action"] == "create"


@pytest.mark.parametrize("name", ["a", "z"])
def test_observer_is_planned_beside_the_owner(rig: ReconcilerRig, name: str) -> None:
    manifests = [DATABASE, manifest("Database", name, name="D", **OBSERVE)]
    assert actions(manifests) == {"d": "create", name: "none"}
    apply(rig, *manifests)
    assert actions(manifests, "--all") == {"d": "none", name: "none"}


def test_stored_resource_is_not_denied_in_favor_of_a_new_one(rig: ReconcilerRig) -> None:
    apply(rig, DATABASE)
    assert actions([DATABASE, manifest("Database", "a", name="D")], "--all") == {"a": "deny", "d": "none"}


def test_invalid_manifest_is_not_pruned_and_denies_its_dependents(rig: ReconcilerRig) -> None:
    apply(rig, DATABASE)
    entries, _ = plan([manifest("Database", "d", name="D", transient="no"), SCHEMA], "--prune")
    assert entries["d"]["message"] == "standard input:6: spec.transient: must be of type boolean"
    assert entries["s"]["message"] == "depends on Database n/d, which is denied"


def test_container_is_dropped_together_with_its_contents(rig: ReconcilerRig) -> None:
    table = manifest("Table", "t", name="T", schemaRef={"name": "s"}, columns=[{"name": "A", "type": "INT"}])
    keys = apply(rig, DATABASE, SCHEMA, table)
    assert actions([SCHEMA, table], "--prune")["d"] == "deny"
    entries, _ = plan([SECRET], "--prune")
    sent = asyncio.run(rig.reconcile(*map(rig.delete, reversed(keys))))
    assert [statement for each in entries.values() for statement in each["statements"]] == sent
    assert [each["destructive"] for each in entries.values()] == [True] * 3


def test_secret_of_a_field_need_not_be_readable(rig: ReconcilerRig) -> None:
    rig.secrets["login"] = "uid", {"password": "hunter2"}
    data = {"password": base64.b64encode(b"hunter2").decode()}
    rig.kube.put(SECRETS, "login", "n", metadata={"uid": "uid"}, data=data)
    apply(rig, USER)
    assert actions([USER, SECRET], "--all") == {"u": "none"}
    assert actions([USER, {**SECRET, "stringData": {"password": "rotated"}}]) == {"u": "alter"}
    forbid(rig, "secrets")
    rig.kube.put(NAMESPACES, "n")
    entry = plan([USER], "--all")[0]["u"]
    assert (entry["action"], "may not read Secret login" in entry["notes"][0]) == ("none", True)
    assert actions([manifest("User", "u", name="U", password={"name": "login", "key": "other"})]) == {"u": "alter"}


def test_changed_body_is_shown_without_the_current_one(rig: ReconcilerRig) -> None:
    rig.sql("CREATE DATABASE D", "R")
    task = {"name": "T", "databaseName": "D", "schemaName": "PUBLIC"}
    rig.sql("GRANT EXECUTE MANAGED TASK ON ACCOUNT TO ROLE R")
    apply(rig, manifest("Task", "t", **task, sqlStatement="SELECT 'old'"))
    entry = plan([manifest("Task", "t", **task, sqlStatement="SELECT 'new'")])[0]["t"]
    assert entry["statements"] == ['ALTER TASK "D"."PUBLIC"."T" MODIFY AS SELECT \'new\'']
    assert entry["fields"][0]["message"] == "sqlStatement differs"


def test_sql_statement_counts_as_a_destructive_change(rig: ReconcilerRig) -> None:
    statement = manifest("SQLStatement", "x", execute="SELECT 1", revert="SELECT 2")
    entries, code = plan([statement])
    assert (entries["x"]["destructive"], entries["x"]["manifest"]["spec"], code) == (True, statement["spec"], 2)
    rig.kube.put(SQL_STATEMENT.resource.path, "x", "n", spec=statement["spec"])
    assert plan([statement], "--prune")[1] == 0
    assert actions([SECRET], "--prune") == {"x": "drop"}


STEPS = (
    *("Reading files", "Reading the cluster", "Checking manifests"),
    *("Checking admission", "Reading objects", "Planning resources", "Checking names"),
)


def progress_of_plan() -> str:
    """Return the standard error of the plan of a new database and its schema."""
    text = yaml.safe_dump_all({"apiVersion": "snowflake.freehold.dev/v1alpha1", **each} for each in (DATABASE, SCHEMA))
    return RUNNER.invoke(app, ["plan", "-f", "-", "-n", "n"], input=text).stderr


@pytest.mark.usefixtures("rig")
def test_progress_is_logged_without_a_terminal(monkeypatch: pytest.MonkeyPatch) -> None:
    assert progress_of_plan() == ""
    monkeypatch.setattr(progress, "_LOG_INTERVAL_SECONDS", 0)
    last_counts = dict(each.split(": ") for each in progress_of_plan().splitlines())
    assert last_counts == {**dict.fromkeys(STEPS, "2 of 2"), "Reading files": "1 of 1", "Reading the cluster": "3 of 3"}


@pytest.mark.usefixtures("rig")
def test_progress_is_shown_as_bars_on_a_terminal(monkeypatch: pytest.MonkeyPatch) -> None:
    terminal = Console(stderr=True, force_terminal=True, force_interactive=True, color_system=None, _environ={})
    monkeypatch.setattr(console, "err", terminal)
    shown = progress_of_plan()
    assert [each for each in STEPS if not re.search(rf"{each} +━+ (\d)/\1", shown)] == []


def test_requests_are_shared_and_concurrent(rig: ReconcilerRig, monkeypatch: pytest.MonkeyPatch) -> None:
    roles = [manifest("AccountRole", f"r{each}", name=f"R{each}") for each in range(60)]
    apply(rig, *roles)
    requests, queries, running = Counter[str](), Counter[str](), [0]

    async def execute(connection: SqlConnection, statement: Sql, tag: str) -> StatementResult:
        queries[statement.text] += 1
        running.append(running[-1] + 1)
        for _ in range(20):
            await asyncio.sleep(0)
        running.append(running[-1] - 1)
        return await connection.execute(statement, tag)

    monkeypatch.setattr(session, "SnowflakeClient", lambda *_, **__: InterceptedClient(rig, execute, monotonic))
    rig.kube.before_request = lambda _verb, plural, _name: requests.update([plural])
    assert plan(roles, "--all")[1] == 0
    # The undeclared grants of each role take three listings.
    assert (queries.total() <= 3 + 3 * len(roles), max(queries.values())) == (True, 1), queries
    shared = sum(count for text, count in queries.items() if " GRANTS " not in text)
    assert (shared <= 3, max(requests.values()) < len(roles) / 2) == (True, True), (queries, requests)
    queries.clear()
    assert plan([manifest("Database", f"d{each}", name=f"D{each}") for each in range(60)])[1] == 2
    assert (max(queries.values()), max(running) > 16) == (1, True)


def test_changed_provider_config_is_a_change(rig: ReconcilerRig) -> None:
    rig.apply_provider_config(**PROVIDER["spec"])
    spec = rig.kube.objects["providerconfigs", "n", "default"]["spec"]
    assert plan([{**PROVIDER, "spec": spec}])[1] == 0
    entries, code = plan([{**PROVIDER, "spec": {**spec, "allowedNamespaces": ["*"]}}])
    assert [each["message"] for each in entries["default"]["fields"]] == [
        'spec.allowedNamespaces is not set, should be ["*"]'
    ]
    assert (entries["default"]["action"], code) == ("alter", 2)


def test_secret_that_is_named_as_a_public_key_is_not_shown(rig: ReconcilerRig) -> None:
    rig.kube.put(
        SECRETS, "login", "n", metadata={"uid": "uid"}, data={"password": base64.b64encode(b"hunter2").decode()}
    )
    user = manifest("User", "u", name="U", rsaPublicKey={"name": "login", "key": "password"})
    assert "hunter2" not in str(plan([user]))


def provider(**fields: Any) -> Manifest:
    return {**PROVIDER, "spec": {**PROVIDER["spec"], **fields}}


OTHER_HOST = "other-a.snowflakecomputing.com"
OAUTH = {
    "clientId": "c",
    "clientSecretRef": {"name": "login", "key": "password"},
    "tokenRequestURL": f"https://{OTHER_HOST}/token",
}


@pytest.fixture
def stored_login(rig: ReconcilerRig) -> None:
    rig.apply_provider_config(**PROVIDER["spec"])
    for namespace in ("n", "new"):
        rig.kube.put(SECRETS, "login", namespace, data={"password": base64.b64encode(b"stored").decode()})


@pytest.mark.usefixtures("stored_login")
@pytest.mark.parametrize("source", ["environment", "cluster"])
@pytest.mark.parametrize(
    ("namespace", "fields"),
    [
        ("new", {"account": "OTHER-A"}),
        ("new", {"account": "OTHER-A", "host": "o-a.snowflakecomputing.com"}),
        ("n", {"host": OTHER_HOST}),
        ("n", {"port": 8443}),
        ("n", {"proxy": {"host": OTHER_HOST, "port": 80}}),
    ],
)
def test_manifest_cannot_redirect_credentials(
    rig: ReconcilerRig, monkeypatch: pytest.MonkeyPatch, source: str, namespace: str, fields: Manifest
) -> None:
    if source == "cluster":
        monkeypatch.delenv("SNOWFLAKE_USER")
    # The plan reads the stored Secret if its manifest is encrypted.
    manifests = [provider(**fields), DATABASE, {**SECRET, "sops": {}}]
    allowed = f"--allowed-hosts={OTHER_HOST},o-a.snowflakecomputing.com"
    assert plan(manifests, allowed, namespace=namespace)[1] == 2
    monkeypatch.setattr(rig, "connect", lambda: pytest.fail("the plan has logged in"))
    entries, code = plan(manifests, namespace=namespace)
    assert ("--allowed-hosts" in str(entries), code) == (True, 1)


@pytest.mark.usefixtures("stored_login")
def test_stored_secret_goes_only_to_the_endpoints_of_its_namespace(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("SNOWFLAKE_USER")
    assert actions([provider(warehouse="W"), DATABASE])["d"] == "create"
    assert "--allowed-hosts" in plan([PROVIDER], namespace="new")[0]["default"]["message"]
    changed = provider(authenticationType="OAuthClientCredentials", credentials=None, oauth=OAUTH)
    assert "--allowed-hosts" in str(plan([changed, DATABASE]))


@pytest.mark.usefixtures("rig")
def test_new_account_is_planned_with_the_secret_of_the_manifests() -> None:
    entries, code = plan([provider(account="OTHER-A"), SECRET, DATABASE], namespace="new")
    assert ("it logs in to account" in entries["default"]["message"], code) == (True, 2)


@pytest.mark.usefixtures("stored_login")
def test_edited_login_must_reach_the_verified_account(rig: ReconcilerRig) -> None:
    edited, allowed = provider(account="O-B", user="NEW"), "--allowed-hosts=o-b.snowflakecomputing.com"
    assert "its account is O.A" in plan([edited], allowed)[0]["default"]["message"]
    rig.kube.objects["providerconfigs", "n", "default"]["status"]["account"]["key"] = "R.OTHER"
    entries, code = plan([edited], allowed)
    assert ("freehold claims restore" in entries["default"]["message"], code) == (True, 1)


ELSEWHERE = {**SECRET, "metadata": {"name": "login", "namespace": "other"}}


def test_selector_prunes_a_namespace_without_manifests(rig: ReconcilerRig) -> None:
    apply(rig, manifest("Database", "unlabeled", name="E"))
    asyncio.run(rig.reconcile(rig.apply("Database", "d", {"name": "D"}, labels={"app": "a"})))
    entries, _ = plan([ELSEWHERE], "--prune", "-l", "app=a", namespace="")
    assert {name: each["action"] for name, each in entries.items()} == {"d": "drop"}
    assert plan([ELSEWHERE], "--prune", "-l", "app=a", namespace="other") == ({}, 0)


def test_namespace_with_only_a_provider_config_is_pruned(rig: ReconcilerRig) -> None:
    rig.apply_provider_config(**PROVIDER["spec"])
    apply(rig, DATABASE)
    config = {**provider(role="R"), "metadata": {"name": "default", "namespace": "n"}}
    assert "d" in plan([config], "--prune", namespace="")[0]


@pytest.mark.usefixtures("rig")
@pytest.mark.parametrize("options", [(), ("-n", "other"), ("-l", "app=a")])
def test_prune_warns_if_it_can_miss_a_namespace(options: tuple[str, ...]) -> None:
    result = RUNNER.invoke(app, ["plan", "-f", "-", "--prune", "-o", "markdown", *options], yaml.safe_dump(ELSEWHERE))
    assert ["all manifests of a namespace" in each for each in (result.stdout, result.stderr)] == [not options] * 2


@pytest.mark.parametrize(("policy", "action"), [("Delete", "drop"), ("Retain", "none")])
def test_postgres_resources_are_pruned(rig: ReconcilerRig, policy: str, action: str) -> None:
    rig.kube.put(CLUSTERS, "c", "n", spec={"class": "small", "clusterDeletionPolicy": policy})
    databases = [{"name": "app", "deletionPolicy": policy}]
    rig.kube.put(DATABASES, "d", "n", spec={"clusterRef": {"name": "c"}, "databases": databases})
    assert actions([SECRET], "--prune") == {"c": action, "d": action}


def test_dependency_whose_name_contains_cycle_is_no_cycle(rig: ReconcilerRig) -> None:
    rig.sql("REVOKE CREATE DATABASE ON ACCOUNT FROM ROLE R")
    database = manifest("Database", "lifecycle", name="LIFECYCLE")
    schema = manifest("Schema", "s", name="S", databaseRef={"name": "lifecycle"})
    entries, _ = plan([database, schema])
    assert entries["s"]["message"] == "depends on Database n/lifecycle, which is denied"
