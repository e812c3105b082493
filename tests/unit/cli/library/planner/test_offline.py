"""Tests for `freehold plan --offline` and `freehold kinds`."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from typer.testing import CliRunner

from freehold_cli.main import app
from tests.harness.sample_manifests import load_sample

RUNNER = CliRunner()

MANIFESTS = """
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Database
metadata: {name: sales}
spec: {name: sales}
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Schema
metadata: {name: raw}
spec: {databaseRef: {name: sales}, name: RAW}
"""

REFERRING_MANIFESTS = """
kind: AccountRole
metadata: {name: reader}
spec: {name: READER}
---
kind: GrantPrivilegesToAccountRole
metadata: {name: reader-uses-raw}
spec: {privileges: [USAGE, MONITOR], accountRoleRef: {name: reader}, onSchema: {schemaRef: {name: raw}}}
---
kind: Task
metadata: {name: t}
spec: {databaseName: D, schemaName: S, name: T, warehouseRef: {name: wh}, sqlStatement: SELECT 1}
---
kind: Warehouse
metadata: {name: wh}
spec: {name: LOADING}
"""

INVALID_TYPE_MANIFEST = """
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Table
metadata: {name: t}
spec: {databaseName: D, schemaName: S, name: T, columns: [{name: A, type: "NUMBER(9,1"}]}
"""


def _write_manifests(tmp_path: Path, text: str) -> str:
    path = tmp_path / "manifests.yaml"
    path.write_text(text)
    return str(path)


def test_plan_prints_the_statements_with_parents_resolved(tmp_path: Path) -> None:
    result = RUNNER.invoke(app, ["plan", "--offline", "-f", _write_manifests(tmp_path, MANIFESTS)])
    assert result.exit_code == 0
    assert 'CREATE DATABASE "sales";' in result.stdout
    assert 'CREATE SCHEMA "sales"."RAW";' in result.stdout
    assert "must double-quote" in result.stderr


def test_plan_reports_invalid_and_unknown_fields(tmp_path: Path) -> None:
    bad = MANIFESTS.replace("name: RAW}", "name: RAW, logLevel: LOUD}")
    bad += """---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: FunctionSQL
metadata: {name: f}
spec: {databaseName: D, schemaName: S, name: F, returns: FLOAT, body: "1", nullInputBehavior: STRICT}
"""
    result = RUNNER.invoke(app, ["plan", "--offline", "-f", _write_manifests(tmp_path, bad)])
    assert result.exit_code == 1
    assert "spec.logLevel: Input should be 'TRACE'" in result.stderr
    assert "spec.nullInputBehavior: unknown field" in result.stderr


def test_kinds_lists_every_kind() -> None:
    result = RUNNER.invoke(app, ["kinds"])
    assert "Warehouse" in result.stdout
    assert result.exit_code == 0


def test_plan_includes_post_create_statements(tmp_path: Path) -> None:
    text = MANIFESTS.replace("spec: {name: sales}", "spec: {name: sales, dropPublicSchemaOnCreation: true}")
    result = RUNNER.invoke(app, ["plan", "--offline", "-f", _write_manifests(tmp_path, text)])
    assert 'CREATE DATABASE "sales";\nDROP SCHEMA "sales"."PUBLIC";' in result.stdout


@pytest.mark.parametrize(
    ("text", "message", "exit_code"),
    [
        ("a: [}", "manifests.yaml:1: invalid YAML", 1),
        ("- a", "expected a manifest, got list", 1),
        ("kind: Database", "Database: metadata.name is required", 1),
        (
            MANIFESTS.replace("name: RAW}", "name: RAW, nme: E}").replace("name: sales}\n---", "name: D}\n---"),
            "spec.nme: unknown field",
            1,
        ),
        (
            INVALID_TYPE_MANIFEST,
            "spec.columns[0].type: invalid data type 'NUMBER(9,1'",
            1,
        ),
    ],
)
def test_plan_reports_invalid_file_in_one_line(tmp_path: Path, text: str, message: str, exit_code: int) -> None:
    result = RUNNER.invoke(app, ["plan", "--offline", "-f", _write_manifests(tmp_path, text)])
    assert result.exit_code == exit_code
    assert message in result.stderr
    assert len(result.stderr.splitlines()) == 1


def test_plan_reads_directories_and_reports_empty_input(tmp_path: Path) -> None:
    _write_manifests(tmp_path, MANIFESTS)
    assert 'CREATE SCHEMA "sales"."RAW"' in RUNNER.invoke(app, ["plan", "--offline", "-f", str(tmp_path)]).stdout
    result = RUNNER.invoke(
        app, ["plan", "--offline", "-f", _write_manifests(tmp_path, "{apiVersion: v1, kind: ConfigMap}")]
    )
    assert result.stderr.startswith("nothing to plan")


@pytest.mark.parametrize("kind", ["FieldExport", "SQLStatement"])
def test_plan_names_the_resources_that_it_does_not_plan(tmp_path: Path, kind: str) -> None:
    text = f"{MANIFESTS}---\n{{kind: {kind}, metadata: {{name: extra}}, spec: {json.dumps(load_sample(kind)['spec'])}}}"
    result = RUNNER.invoke(app, ["plan", "--offline", "-f", _write_manifests(tmp_path, text)])
    assert result.exit_code == 0
    assert f"{kind} extra is not in the plan" in result.stderr


def test_plan_reports_missing_file(tmp_path: Path) -> None:
    result = RUNNER.invoke(app, ["plan", "--offline", "-f", str(tmp_path / "none.yaml")])
    assert result.exit_code == 1
    assert "none.yaml: No such file" in result.stderr


def test_plan_prints_each_grant_and_resolves_references(tmp_path: Path) -> None:
    result = RUNNER.invoke(
        app, ["plan", "--offline", "-f", _write_manifests(tmp_path, f"{MANIFESTS}---{REFERRING_MANIFESTS}")]
    )
    assert 'GRANT MONITOR, USAGE ON SCHEMA "sales"."RAW" TO ROLE "READER";' in result.stdout
    assert 'WAREHOUSE = "LOADING"' in result.stdout


def test_plan_reports_reference_missing_from_files(tmp_path: Path) -> None:
    result = RUNNER.invoke(
        app, ["plan", "--offline", "-f", _write_manifests(tmp_path, REFERRING_MANIFESTS.split("---")[2])]
    )
    assert result.exit_code == 1
    assert "spec.warehouseRef: Warehouse default/wh not found in the manifests; add its file" in result.stderr


@pytest.mark.parametrize(("options", "namespace"), [([], "a"), (["--context=two"], "b"), (["-n", "c"], "c")])
def test_plan_defaults_the_namespace_like_kubectl(
    tmp_path: Path, kubeconfig: Path, options: list[str], namespace: str
) -> None:
    contexts = "[{name: one, context: {namespace: a}}, {name: two, context: {namespace: b}}]"
    kubeconfig.write_text(f"current-context: one\ncontexts: {contexts}")
    result = RUNNER.invoke(app, ["plan", "--offline", "-f", _write_manifests(tmp_path, MANIFESTS), *options])
    assert result.exit_code == 0
    assert f"-- Schema {namespace}/raw" in result.stdout


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("metadata: {name: raw}", "metadata: {name: raw, namespace: b}", 'Schema b/raw does not match --namespace "a"'),
        ("kind: Database", "kind: Databse", '"Databse" in API group snowflake.freehold.dev; did you mean Database?'),
        ("snowflake.freehold.dev", "freehold.dev", "did you mean Database in snowflake.freehold.dev?"),
    ],
)
def test_plan_rejects_wrong_namespace_or_kind(tmp_path: Path, old: str, new: str, message: str) -> None:
    file = _write_manifests(tmp_path, MANIFESTS.replace(old, new))
    result = RUNNER.invoke(app, ["plan", "--offline", "-n", "a", "-f", file])
    assert result.exit_code == 1
    assert message in result.stderr
