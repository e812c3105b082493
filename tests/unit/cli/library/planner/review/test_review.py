"""Tests for the sections on data, protection and cost, and for `--fail-on`, with the real reconciler."""

from __future__ import annotations

import asyncio
import re
from collections.abc import Sequence
from typing import Any

import orjson
import pytest
import yaml
from rich.console import Console
from typer.testing import Result

from freehold.kube.client import KubeClient
from freehold.kube.objects import Key
from freehold_cli.library import console
from freehold_cli.library.planner import session
from freehold_cli.library.planner.review.summary import Review
from freehold_cli.library.planner.review.text import print_text
from freehold_cli.library.planning.output import AccessChange, ObjectFieldDiff, Plan, PlanAction, PlanEntry, Risk
from freehold_cli.main import app
from tests.harness.fakes.estate import Estate
from tests.unit.cli.cluster import RUNNER

Manifest = dict[str, Any]
SECTIONS = ("dropsData", "removesProtection", "raisesCost")
IN_SCHEMA = {"databaseName": "D", "schemaName": "PUBLIC"}
MASK = {"signature": [{"name": "V", "type": "VARCHAR"}], "returnDataType": "VARCHAR", "body": "'*'"}
PLAIN, OTHER = {"name": "A", "type": "VARCHAR"}, {"name": "B", "type": "VARCHAR"}
MASKED = {**PLAIN, "maskingPolicy": {"policy": "D.PUBLIC.M"}}
REQUIRED: dict[str, Manifest] = {
    "Table": {**IN_SCHEMA, "columns": [PLAIN]},
    "View": {**IN_SCHEMA, "statement": "SELECT 1 AS A"},
    "Task": {**IN_SCHEMA, "sqlStatement": "SELECT 1"},
    "Schema": {"databaseName": "D"},
    "MaskingPolicy": {**IN_SCHEMA, **MASK},
    "MaskingPolicyApplication": {
        "name": None,
        "tableName": "D.PUBLIC.T",
        "columnName": "A",
        "policyName": "D.PUBLIC.M",
    },
    "StorageLifecyclePolicy": {**IN_SCHEMA, "signature": MASK["signature"], "body": "FALSE", "archiveTier": "COOL"},
    "StorageLifecyclePolicyApplication": {
        "name": None,
        "tableName": "D.PUBLIC.T",
        "columns": ["A"],
        "policyName": "D.PUBLIC.L",
    },
    "AccountParameter": {"name": None},
    "EventTableAttachment": {"name": None, "eventTableName": "D.PUBLIC.E"},
}


@pytest.fixture
def estate(monkeypatch: pytest.MonkeyPatch) -> Estate:
    estate = Estate(["CREATE ROLE R", "GRANT ROLE ACCOUNTADMIN TO ROLE R"])
    for each in (
        "CREATE DATABASE D",
        "CREATE WAREHOUSE READING",
        "CREATE EVENT TABLE D.PUBLIC.E",
        "CREATE TABLE D.PUBLIC.T (A VARCHAR)",
        "CREATE MASKING POLICY D.PUBLIC.M AS (V VARCHAR) RETURNS VARCHAR -> '*'",
        "CREATE MASKING POLICY D.PUBLIC.N AS (V VARCHAR) RETURNS VARCHAR -> V",
        "CREATE STORAGE LIFECYCLE POLICY D.PUBLIC.L AS (V VARCHAR) RETURNS BOOLEAN -> TRUE",
        "CREATE NETWORK POLICY OFFICE ALLOWED_IP_LIST = ('10.0.0.0/8')",
        "CREATE RESOURCE MONITOR BUDGET",
    ):
        estate.sql(each, "R")
    estate.warehouse = "READING"
    monkeypatch.setattr(KubeClient, "from_environment", lambda _context=None: estate.kube)
    monkeypatch.setattr(session, "SnowflakeClient", lambda *_, **__: estate.client())
    monkeypatch.setenv("SNOWFLAKE_USER", "READER")
    monkeypatch.setenv("SNOWFLAKE_PASSWORD", "password")
    return estate


def manifest(kind: str, resource: str = "x", **fields: Any) -> Manifest:
    spec = {"name": resource.upper(), **REQUIRED.get(kind, {}), **fields}
    return {
        "apiVersion": "snowflake.freehold.dev/v1alpha1",
        "kind": kind,
        "metadata": {"name": resource},
        "spec": {name: value for name, value in spec.items() if value is not None},
    }


def apply(estate: Estate, *manifests: Manifest) -> None:
    for each in manifests:
        estate.apply(each["kind"], each["metadata"]["name"], each["spec"])
    asyncio.run(estate.settle())
    assert not estate.errors


def plan(manifests: Sequence[Manifest], *options: str) -> Result:
    arguments = ["plan", "-f", "-", "-n", "n", *options]
    return RUNNER.invoke(app, arguments, input=yaml.safe_dump_all(manifests), catch_exceptions=False)


def case(kind: str, before: Manifest | None, after: Manifest | None, **expected: str) -> Any:
    names = "-".join(after or before or ())
    return pytest.param(kind, before, after, expected, id=f"{kind}-{names}-{'-'.join(expected) or 'harmless'}")


def size(value: str) -> Manifest:
    return {"warehouseSize": value}


def flag(value: str) -> Manifest:
    return {"key": "PREVENT_UNLOAD_TO_INLINE_URL", "value": value}


NAMESPACE = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "n"}}
DELETE = {"deletionPolicy": "Delete"}
DEFAULT_COST = "at the higher price of generation 2, and for query acceleration up to 8 times its size"
CASES = [
    case("Warehouse", size("XSMALL"), size("X6LARGE"), raisesCost="X6LARGE, which uses 512 times the credits"),
    case("Warehouse", size("LARGE"), size("SMALL")),
    case("Warehouse", None, size("LARGE"), raisesCost="is created with warehouseSize LARGE"),
    case("Warehouse", None, {}, raisesCost=DEFAULT_COST),
    case("Warehouse", None, {"generation": "2", "enableQueryAcceleration": True}, raisesCost=DEFAULT_COST),
    case("Warehouse", None, {"generation": "1"}, raisesCost="can use credits, and for query acceleration up to 8"),
    case("Warehouse", None, {**size("MEDIUM"), "autoSuspend": 600, "enableQueryAcceleration": False}),
    case("Warehouse", {"enableQueryAcceleration": False}, {"enableQueryAcceleration": True}, raisesCost="serverless"),
    case("Warehouse", {"generation": "1"}, {"generation": "2"}, raisesCost="generation changes from 1 to 2"),
    # These fields keep their values when they are removed.
    case("Warehouse", {"enableQueryAcceleration": False}, {}),
    case("Warehouse", {"generation": "1"}, {}),
    case("Warehouse", None, {"autoSuspend": 0}, raisesCost="is created with autoSuspend 0"),
    case("Warehouse", None, {"autoSuspend": 3600}, raisesCost="is created with autoSuspend 3600"),
    case("Warehouse", None, {"maxClusterCount": 2}, raisesCost="is created with maxClusterCount 2"),
    case("Warehouse", None, {"enableQueryAcceleration": True}, raisesCost="is created with enableQueryAcceleration"),
    case("Warehouse", None, {"warehouseType": "SNOWPARK-OPTIMIZED"}, raisesCost="is created with warehouseType"),
    case("Warehouse", {}, {"maxClusterCount": 3}, raisesCost="maxClusterCount changes from 1 to 3"),
    case("Warehouse", {"maxClusterCount": 3}, {}),
    case("Warehouse", {"autoSuspend": 60}, {"autoSuspend": 0}, raisesCost="so it is never suspended"),
    case("Warehouse", {"autoSuspend": 60}, {}, raisesCost="autoSuspend changes from 60 to 600"),
    case("Warehouse", {"autoSuspend": 0}, {"autoSuspend": 60}),
    case("Warehouse", {}, {"warehouseType": "SNOWPARK-OPTIMIZED", **size("MEDIUM")}, raisesCost="another price"),
    case("Warehouse", {}, {"comment": "DROP the MASKING POLICY"}),
    case("Warehouse", {}, None),
    case("Warehouse", {"resourceMonitor": "BUDGET"}, {}, removesProtection="resourceMonitor is unset"),
    case("ResourceMonitor", {"creditQuota": 10}, {}, raisesCost="creditQuota is unset", removesProtection="is unset"),
    case("ResourceMonitor", {}, None, removesProtection="is dropped"),
    case("Task", {"schedule": "1 HOURS"}, {"schedule": "5 MINUTES"}, raisesCost="more often"),
    case("Task", {"schedule": "5 MINUTES"}, {"schedule": "1 HOURS"}),
    case("Task", {"schedule": "1 HOURS"}, {"schedule": "1 HOURS", "suspend": False}, raisesCost="is resumed"),
    case("Database", None, {"dropPublicSchemaOnCreation": True}),
    case("Database", {"dataRetentionTimeInDays": 7}, {"dataRetentionTimeInDays": 1}, dropsData="from 7 to 1"),
    case("Database", {"dataRetentionTimeInDays": 1}, {"dataRetentionTimeInDays": 7}, raisesCost="more storage"),
    case("Database", {}, {"access": [{"namespaces": ["b"], "verbs": ["use"]}]}, removesProtection="spec.access"),
    case("Schema", {"managedAccess": True}, {"managedAccess": False}, removesProtection="from true to false"),
    case("Table", DELETE, None, dropsData="is dropped"),
    case("Table", {"deletionPolicy": "Orphan"}, None),
    case("Table", {"columns": [PLAIN, OTHER]}, {"droppedColumns": ["B"]}, dropsData="loses column B"),
    case("Table", {"columns": [MASKED]}, {"columns": [PLAIN]}, removesProtection="columns[A].maskingPolicy is unset"),
    case("Table", {}, {"columns": [MASKED]}, removesProtection="precedence over any policy of a tag"),
    case("Table", None, {"columns": [MASKED]}),
    case("Table", {}, {"clusterBy": ["A"]}, raisesCost="serverless credits"),
    case("View", {"secure": True}, {}, removesProtection="secure"),
    case("View", {}, {"secure": True}),
    case("MaskingPolicy", {}, {"body": "V"}, removesProtection="body changes"),
    case("MaskingPolicy", {}, {"comment": "new"}),
    case("MaskingPolicyApplication", DELETE, None, removesProtection="is removed"),
    case("MaskingPolicyApplication", {}, {"policyName": "D.PUBLIC.N"}, removesProtection="policyName changes"),
    case("MaskingPolicyApplication", None, {}, removesProtection="precedence over any policy of a tag"),
    case("StorageLifecyclePolicy", {"archiveForDays": 90}, {"archiveForDays": 91}),
    case("StorageLifecyclePolicyApplication", None, {}, dropsData="archives or deletes rows"),
    case("StorageLifecyclePolicyApplication", {}, None),
    case("EventTableAttachment", None, {"targetType": "DATABASE", "targetName": "D"}),
    case("PasswordPolicy", {**IN_SCHEMA, "passwordMinLength": 20}, IN_SCHEMA, removesProtection="passwordMinLength"),
    case("User", {"networkPolicy": "OFFICE"}, {}, removesProtection="networkPolicy is unset"),
    case("User", {}, {"networkPolicy": "OFFICE"}, removesProtection="takes precedence"),
    case("AccountParameter", flag("true"), flag("false"), removesProtection="from true to false"),
    case("AccountParameter", flag("true"), None, removesProtection="default"),
    case("AccountParameter", None, flag("true")),
]


@pytest.mark.slow
@pytest.mark.parametrize(("kind", "before", "after", "expected"), CASES)
def test_change_is_in_its_section(
    estate: Estate, kind: str, before: Manifest | None, after: Manifest | None, expected: dict[str, str]
) -> None:
    if before is not None:
        apply(estate, manifest(kind, **before))
    result = plan([NAMESPACE] if after is None else [manifest(kind, **after)], "--prune", "-o", "json")
    document = orjson.loads(result.stdout)
    assert result.exit_code in (0, 2), document["resources"]
    found = {name: " | ".join(each["message"] for each in document[name]) for name in SECTIONS if document[name]}
    assert found.keys() == expected.keys(), found
    assert all(expected[name] in found[name] for name in found), found
    if expected.keys() - {"raisesCost"}:
        assert document["resources"][0]["destructive"]


@pytest.mark.slow
@pytest.mark.parametrize("change", [{"archiveForDays": 91, "body": "TRUE"}, {"archiveForDays": 90}, {}])
def test_storage_lifecycle_policy_deletes_more_only_after_a_confirmation(estate: Estate, change: Manifest) -> None:
    apply(estate, manifest("StorageLifecyclePolicy", archiveForDays=91))
    changed = manifest("StorageLifecyclePolicy", **change)
    blocked = plan([changed], "-o", "json")
    assert blocked.exit_code == 1
    token = re.findall(r"freehold.dev/confirm=([\w.-]*\w)", blocked.stdout)[0]
    changed["metadata"]["annotations"] = {"freehold.dev/confirm": token}
    assert orjson.loads(plan([changed], "-o", "json").stdout)["dropsData"]


@pytest.mark.slow
def test_revocation_is_destructive_and_sql_in_a_body_is_not(estate: Estate) -> None:
    estate.sql("CREATE ROLE READER", "R")
    target: Manifest = {
        "name": None,
        "accountRole": "READER",
        "onAccountObject": {"objectType": "DATABASE", "objectName": "D"},
    }
    apply(estate, manifest("GrantPrivilegesToAccountRole", **target, privileges=["USAGE", "MONITOR"]), manifest("Task"))
    changed = [
        manifest("GrantPrivilegesToAccountRole", **target, privileges=["USAGE"]),
        manifest("Task", sqlStatement="DROP TABLE X"),
    ]
    resources = orjson.loads(plan(changed, "-o", "json").stdout)["resources"]
    assert {each["kind"]: (each["action"], each["destructive"]) for each in resources} == {
        "GrantPrivilegesToAccountRole": ("alter", True),
        "Task": ("alter", False),
    }


@pytest.mark.parametrize(
    ("child", "action", "diff", "risks"),
    [
        ("Cluster c", PlanAction.DROP, None, [Risk.DROPS_DATA]),
        ("database app", PlanAction.DROP, None, [Risk.DROPS_DATA]),
        ("Pooler c-ro", PlanAction.DROP, None, []),
        ("ScheduledBackup c", PlanAction.DROP, None, [Risk.REMOVES_PROTECTION]),
        ("Cluster c", PlanAction.CREATE, None, [Risk.RAISES_COST]),
        ("Cluster c", PlanAction.ALTER, ("spec.instances", 1, 3), [Risk.RAISES_COST]),
        ("Cluster c", PlanAction.ALTER, ("spec.instances", 3, 1), []),
        ("Cluster c", PlanAction.ALTER, ("spec.storage.size", "900Mi", "1Gi"), [Risk.RAISES_COST]),
        ("ObjectStore c", PlanAction.ALTER, ("spec.retentionPolicy", "30d", "7d"), [Risk.DROPS_DATA]),
        ("ObjectStore c", PlanAction.ALTER, ("spec.retentionPolicy", "30d", None), []),
        ("Cluster c", PlanAction.ALTER, ("spec.postgresql.pg_hba", None, ["host all"]), [Risk.REMOVES_PROTECTION]),
        (
            "Cluster c",
            PlanAction.ALTER,
            ("spec.postgresql.parameters.pgaudit.log", "all", None),
            [Risk.REMOVES_PROTECTION],
        ),
        ("Cluster c", PlanAction.ALTER, ("spec.postgresql.parameters.work_mem", None, "8MB"), []),
        ("Cluster c", PlanAction.ALTER, ("spec.priorityClassName", "high", None), []),
        ("Cluster c", PlanAction.ALTER, ("spec.certificates.serverTLSSecret", "a", None), [Risk.REMOVES_PROTECTION]),
    ],
)
def test_postgres_change_is_in_its_section(child: str, action: PlanAction, diff: Any, risks: list[Risk]) -> None:
    kind = "PostgresDatabase" if child.startswith("database") else "PostgresCluster"
    entry = PlanEntry(Key(kind, "n", "c"), child, action, (ObjectFieldDiff(*diff),) if diff else ())
    assert [each for each in Risk if Review(Plan([entry])).risky(each)] == risks


@pytest.mark.parametrize(
    ("before", "after", "diff", "gains"),
    [
        ({}, {"allowedNamespaces": ["other"]}, None, True),
        ({"allowedNamespaces": ["other"]}, {}, None, False),
        (None, {"bootstrapFrom": {"cluster": {"name": "production"}}}, None, True),
        (None, {"allowedNamespaces": ["other"]}, None, False),
        (None, {"backup": {"objectStoreName": "mine"}}, None, True),
        ({"backup": {"enabled": True}}, {"backup": {"enabled": True, "objectStoreName": "mine"}}, None, True),
        (
            {"backup": {"objectStoreName": "mine"}},
            {"backup": {"enabled": True, "objectStoreName": "mine"}},
            None,
            False,
        ),
        ({}, {}, ("spec.imageName", "registry:5000/postgresql:17.5", "registry:5000/postgresql:17.6"), False),
        ({}, {}, ("spec.imageName", "registry:5000/postgresql:17.5", "registry:5000/other:17.5"), True),
        ({}, {}, ("spec.managed.services.additional", None, [{"selectorType": "rw"}]), True),
        ({}, {}, ("spec.template.spec.containers", [{"name": "a"}], [{"name": "a", "resources": {"cpu": 1}}]), False),
        ({}, {}, ("spec.template.spec.initContainers", None, [{"name": "bootstrap-controller"}]), False),
        ({}, {}, ("spec.template.spec.containers", [{"name": "pgbouncer"}], [{"name": "sidecar"}]), True),
    ],
)
def test_postgres_cluster_may_give_access(before: Manifest | None, after: Manifest, diff: Any, *, gains: bool) -> None:
    diffs = (ObjectFieldDiff(*diff),) if diff else ()
    entry = PlanEntry(Key("PostgresCluster", "n", "c"), "Cluster c", PlanAction.NONE, diffs, before=before, after=after)
    assert bool(list(Review(Plan([entry])).failures([Risk.GAINS_ACCESS]))) == gains


WAREHOUSE = manifest("Warehouse", "w", warehouseSize="LARGE", initiallySuspended=True)
SCRIPT = manifest("SQLStatement", name=None, execute="SELECT 1", revert="SELECT 2")


@pytest.mark.usefixtures("estate")
@pytest.mark.parametrize(
    ("manifests", "options", "code", "message"),
    [
        ([WAREHOUSE], ["--fail-on=drops-data,raises-cost"], 3, '--fail-on raises-cost: warehouse "W" is created'),
        ([WAREHOUSE], ["--fail-on=raises-cost", "--fail-on=drops-data"], 3, "--fail-on raises-cost: "),
        ([WAREHOUSE], ["--fail-on=drops-data"], 2, ""),
        ([WAREHOUSE, manifest("Database", transient="no")], ["--fail-on=raises-cost"], 1, "--fail-on raises-cost: "),
        ([SCRIPT], ["--fail-on=gains-access"], 3, "--fail-on gains-access cannot be ruled out: SQLStatement n/x"),
        ([WAREHOUSE], ["--fail-on=drop-data"], 1, "did you mean drops-data?"),
        ([WAREHOUSE], ["--fail-on="], 1, "unknown class ''"),
        ([WAREHOUSE], ["--fail-on=drops-data", "--offline"], 1, "cannot be used with --offline"),
    ],
)
def test_fail_on_sets_the_exit_code(manifests: list[Manifest], options: list[str], code: int, message: str) -> None:
    result = plan(manifests, *options)
    assert (result.exit_code, "--fail-on" in result.stderr) == (code, bool(message)), result.output
    assert message in result.stderr


@pytest.mark.usefixtures("estate")
def test_modest_new_warehouse_has_no_warning() -> None:
    modest = manifest("Warehouse", "w", warehouseSize="XSMALL", autoSuspend=60, enableQueryAcceleration=False)
    result = plan([modest], "--fail-on=raises-cost")
    assert (result.exit_code, result.stderr) == (2, "")
    assert result.stdout.startswith("+ create Warehouse")
    assert result.stdout.endswith("Plan: 1 to create.\n")


def test_help_lists_every_class() -> None:
    text = "".join(RUNNER.invoke(app, ["plan", "--help"]).stdout.split())
    assert ",".join(Risk) in text


@pytest.mark.slow
def test_warnings_about_unchanged_resources_are_counted(estate: Estate) -> None:
    roles = [manifest("AccountRole", name) for name in ("a", "b", "c", "d")]
    apply(estate, *roles)
    for name in "ABCD":
        estate.sql(f"GRANT USAGE ON DATABASE D TO ROLE {name}", "R")
    roles[0]["spec"]["comment"] = "new"
    roles[1]["metadata"]["annotations"] = {"freehold.dev/pause": "true"}
    for output in ("text", "markdown"):
        text = plan(roles, "--all", "-o", output).output
        assert "Not shown: 2 warnings about 2 unchanged resources. Use `--verbose`." in text
        assert [f"AccountRole n/{name}" in text for name in "abcd"] == [True, True, False, False]
        text = plan(roles, "--all", "-o", output, "--verbose").output
        assert ("AccountRole n/d" in text, "Not shown" in text) == (True, False)
    assert all(each["notes"] for each in orjson.loads(plan(roles, "--all", "-o", "json").stdout)["resources"])


@pytest.mark.parametrize(("statements", "times"), [(3, 1), (30, 2)])
def test_terminal_shows_access_again_after_a_long_plan(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], statements: int, times: int
) -> None:
    monkeypatch.setattr(console, "out", Console(force_terminal=True, color_system=None, width=200, height=24))
    entry = PlanEntry(Key("RoleAccess", "n", "r"), "", PlanAction.ALTER, statements=("GRANT",) * statements)
    print_text(Review(Plan([entry], access=[AccessChange(Risk.GAINS_ACCESS, "R", ("JANE",), "reads D")])))
    text = capsys.readouterr().out
    assert (text.startswith("Access\n"), text.count("  + R (JANE)   reads D\n")) == (True, times)
    assert text.endswith("Plan: 1 user gains access; 1 to alter.\n")


PROCEDURE = {**IN_SCHEMA, "returns": "VARCHAR", "body": "BEGIN RETURN 'a'; END"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "before", "after", "is_named"),
    [
        ("Task", None, {}, True),
        ("Task", None, {"useRole": "R"}, False),
        ("Task", {}, {"sqlStatement": "SELECT 2"}, True),
        ("Task", {}, {"comment": "changed"}, False),
        ("View", None, {}, True),
        ("ProcedureSQL", None, PROCEDURE, True),
        ("ProcedureSQL", None, {**PROCEDURE, "executeAs": "CALLER"}, False),
        ("ProcedureSQL", {**PROCEDURE, "executeAs": "CALLER"}, PROCEDURE, True),
        ("MaskingPolicy", None, {}, False),
        ("Table", None, {}, False),
    ],
)
def test_plan_names_the_role_that_code_runs_as(
    estate: Estate, kind: str, before: Manifest | None, after: Manifest, *, is_named: bool
) -> None:
    if before is not None:
        apply(estate, manifest(kind, **before))
    result = plan([manifest(kind, **after)])
    # R has MANAGE GRANTS, which a view cannot use.
    is_denied = is_named and before is None and kind != "View"
    assert result.exit_code == (1 if is_denied else 2), result.output
    assert ("its code runs as role R," in result.stderr) is is_named
