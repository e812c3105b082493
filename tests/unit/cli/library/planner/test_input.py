"""Tests for the input of `freehold plan`: kustomizations, standard input and the rules of the CRDs."""

from __future__ import annotations

import subprocess
import sys
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import pytest
import yaml
from typer.testing import Result

from freehold.catalog import crd_rules
from freehold_cli import main
from freehold_cli.library.manifests.files import read_documents
from freehold_devstack.build import conda
from tests.harness.paths import ROOT
from tests.unit.cli.cluster import RUNNER

API = "snowflake.freehold.dev/v1alpha1"
DATABASE = f"{{apiVersion: {API}, kind: Database, metadata: {{name: d, namespace: old}}, spec: {{name: D}}}}"
PLAIN = {
    "kustomization.yaml": "{namespace: team, resources: [namespace.yaml, base]}",
    "namespace.yaml": "{apiVersion: v1, kind: Namespace, metadata: {name: old}}",
    "unlisted.yaml": DATABASE.replace("name: D", "name: UNLISTED"),
    "base/kustomization.yaml": "resources: [databases/d.yaml]",
    "base/databases/d.yaml": DATABASE,
}
PATCHED = {**PLAIN, "kustomization.yaml": "{namePrefix: x-, resources: [base]}"}


def write(folder: Path, files: Mapping[str, str]) -> str:
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)
    return str(folder)


def plan(*arguments: str, stdin: str | None = None) -> Result:
    return RUNNER.invoke(main.app, ["plan", "--offline", *arguments], input=stdin, catch_exceptions=False)


@pytest.mark.parametrize(("option", "suffix"), [("-k", ""), ("-f", ""), ("--", ""), ("-f", "/kustomization.yaml")])
def test_plain_kustomization_needs_no_program(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, option: str, suffix: str
) -> None:
    monkeypatch.setenv("PATH", "")
    result = plan(option, write(tmp_path, PLAIN) + suffix)
    assert result.stdout.splitlines() == [
        "-- Database team/d",
        'CREATE DATABASE "D";',
        "-- Prerequisites:",
        '-- * CREATE DATABASE for Database: GRANT CREATE DATABASE ON ACCOUNT TO ROLE "FREEHOLD"',
    ]
    assert result.stderr == ""


def test_plain_kustomization_is_built_as_by_kubectl(tmp_path: Path) -> None:
    kubectl = conda.KUBERNETES.ensure() / "bin/kubectl"
    built = subprocess.run([kubectl, "kustomize", write(tmp_path, PLAIN)], check=True, capture_output=True)
    assert read_documents([], [tmp_path]) == (list(yaml.safe_load_all(built.stdout)), [])


@pytest.mark.parametrize(("program", "verb"), [("kustomize", "build"), ("kubectl", "kustomize")])
def test_other_kustomization_is_built_by_a_program(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, program: str, verb: str
) -> None:
    script = f"#!/bin/sh\n[ \"$1\" = {verb} ] && echo '{DATABASE}' || {{ echo bad patch >&2; exit 1; }}"
    monkeypatch.setenv("PATH", write(tmp_path / "bin", {program: script}))
    (tmp_path / "bin" / program).chmod(0o755)
    assert "-- Database old/d" in plan("-k", write(tmp_path, PATCHED)).stdout
    write(tmp_path / "bin", {program: script.replace(verb, "other")})
    assert "bad patch" in plan("-k", str(tmp_path)).stderr


@pytest.mark.parametrize(
    ("files", "message"),
    [
        (PATCHED, "the field namePrefix needs kustomize or kubectl"),
        ({"kustomization.yaml": "resources: [https://example.com/a.yaml]"}, "a.yaml needs kustomize or kubectl"),
        ({"kustomization.yaml": "resources: [none.yaml]"}, "none.yaml: No such file"),
        ({"kustomization.yaml": "resources: [.]"}, "includes itself"),
        ({"kustomization.yaml": "resources: 1"}, "resources must be a list"),
        ({"kustomization.yaml": ""}, "expected a kustomization"),
        ({"kustomization.yaml": "resources: []"}, "no manifests found"),
        ({"d.yaml": DATABASE}, "not a directory with a kustomization.yaml"),
    ],
)
def test_unusable_kustomization_is_an_error(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, files: Mapping[str, str], message: str
) -> None:
    monkeypatch.setenv("PATH", "")
    result = plan("-k", write(tmp_path, files))
    assert (result.exit_code, result.stdout) == (1, "")
    assert message in result.stderr


def test_missing_kustomization_directory_is_reported_as_missing(tmp_path: Path) -> None:
    result = plan("-k", str(tmp_path / "typo"))
    assert (result.exit_code, result.stderr) == (1, f"error: {tmp_path / 'typo'} does not exist; check the path\n")


def test_subdirectories_are_read_on_request_and_never_skipped_silently(tmp_path: Path) -> None:
    folder = write(tmp_path, {"inner/d.yaml": DATABASE})
    assert "inner is skipped; use --recursive" in plan("-f", folder).stderr
    assert "CREATE DATABASE" in plan("-R", "-f", folder).stdout


def warehouse(fields: str, name: str = "w") -> str:
    return f"{{kind: Warehouse, metadata: {{name: {name}}}, spec: {{name: W, {fields}}}}}"


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("", "standard input is empty"),
        ("{kind: Kustomization, resources: []}", "pass its directory with --kustomize"),
        ("{kind: List, items: [1]}", "expected a manifest, got int"),
        ("&a {kind: Database, spec: *a}", "alias contains itself"),
        ("{kind: Database, metadata: {name: 1}}", "metadata.name must be a string"),
        ("{kind: Database, metadata: {name: d, annotations: {a: true}}}", "must be a map of strings"),
        ("{kind: Database, metadata: {name: d}, spec: []}", "spec: must be of type object"),
        ("{kind: Secret, metadata: {name: s}, stringData: {a: 1}}", "stringData must be a map of strings"),
        (f"{warehouse('comment: a')}\n---\n{warehouse('comment: b')}", "default/w has two different manifests"),
        (DATABASE.replace("v1alpha1", "v2"), f"is not served; use {API}"),
        (DATABASE.replace("spec:", "data: 1, spec:"), "data: unknown field"),
        (warehouse("comment: a", "Upper_Case"), "metadata.name: 'Upper_Case' is invalid"),
        (DATABASE.replace(": old", ": Old"), "metadata.namespace: 'Old' is invalid"),
        (DATABASE.replace("freehold", "Freehold"), "did you mean Database in snowflake.freehold.dev?"),
        (warehouse("autoSuspend: '60'"), "spec.autoSuspend: must be of type integer"),
        (warehouse("auto_suspend: 60"), "spec.auto_suspend: unknown field"),
        (warehouse("minClusterCount: 3, maxClusterCount: 2"), "spec.minClusterCount: minClusterCount must not be"),
        ("{kind: Schema, metadata: {name: s}, spec: {name: S}}", "exactly one of"),
        ("{kind: ProviderConfig, metadata: {name: p}, spec: {authenticationType: KeyPair}}", "default/p: spec"),
    ],
)
def test_manifest_that_kubectl_would_reject_is_an_error(text: str, message: str) -> None:
    result = plan("-f", "-", stdin=text)
    assert result.exit_code == 1
    assert message in result.stderr


@pytest.mark.parametrize(
    ("position", "is_root"), [("schedule: 5 MINUTES", True), ("after: [{name: R}]", False), ("finalizeName: R", False)]
)
def test_only_a_root_task_can_be_suspended_after_failures(position: str, *, is_root: bool) -> None:
    spec = f"name: T, databaseName: D, schemaName: S, sqlStatement: SELECT 1, {position}"
    text = f"{{apiVersion: {API}, kind: Task, metadata: {{name: t}}, spec: {{{spec}, suspendTaskAfterNumFailures: 3}}}}"
    result = plan("-f", "-", stdin=text)
    assert (result.exit_code == 1, "only a root task can set" in result.stderr) == (not is_root, not is_root)


def test_invalid_keyword_is_named_with_the_index_of_its_item() -> None:
    text = "{kind: RoleAccess, metadata: {name: r}, spec: {roleName: R, warehouses: [{name: W, level: Read}]}}"
    message = "spec.warehouses[0].level: Input should be 'Use' or 'Operate', not 'Read'"
    assert message in plan("-f", "-", stdin=text).stderr


@pytest.mark.parametrize(
    "field", ["password: hunter2", "passwordRef: hunter2", "comment: [hunter2]", "type: [hunter2]"]
)
def test_invalid_value_that_may_be_a_secret_is_not_shown(field: str) -> None:
    result = plan("-f", "-", stdin=f"{{kind: User, metadata: {{name: u}}, spec: {{name: U, {field}}}}}")
    assert (result.exit_code, "hunter2" in result.output) == (1, False)


@pytest.mark.parametrize("value", ["2030-01-31", "12:30", "="])
def test_scalars_and_nulls_are_read_as_by_kubectl(value: str) -> None:
    result = plan("-f", "-", stdin=warehouse(f"comment: {value} , paused: null"))
    assert f"COMMENT = '{value}';" in result.stdout


def _rules(node: object) -> Iterator[str]:
    if isinstance(node, dict):
        yield from (each["rule"] for each in node.get("x-kubernetes-validations", ()))
    for each in node.values() if isinstance(node, dict) else node if isinstance(node, list) else ():
        yield from _rules(each)


@pytest.mark.slow
def test_every_rule_compiles_and_accepts_the_samples() -> None:
    crds, errors = read_documents([ROOT / "crds"], recursive=True)
    assert errors == []
    assert [crd_rules.compile_rule(each) for each in set(_rules(crds))]
    kinds = {each["spec"]["names"]["kind"] for each in crds}
    documents, errors = read_documents([ROOT / "docs/samples"])
    assert errors == []
    samples = [each for each in documents if each["kind"] in kinds]
    assert [error for each in samples for error in crd_rules.find_violations(each)] == []


@pytest.mark.parametrize(
    ("old", "new", "field"),
    [
        ({"storage": "2Gi"}, {"storage": "1500Mi"}, "spec.storage"),
        ({"storage": "2Gi"}, {"storage": 3_000_000_000}, None),
        ({"postgresVersion": "17.2"}, {"postgresVersion": "16"}, "spec.postgresVersion"),
        (None, {"storage": "0"}, "spec.storage"),
        ({"instances": -1}, {"instances": -1, "storage": "1Gi"}, None),
    ],
)
def test_rules_compare_with_the_stored_resource(old: Any, new: Any, field: str | None) -> None:
    stored, manifest = (
        each and {"kind": "PostgresCluster", "metadata": {"name": "c"}, "spec": {"class": "small", **each}}
        for each in (old, new)
    )
    errors = crd_rules.find_violations(manifest, stored and {**stored, "status": {"data": {"id": "1"}}})
    assert [each.partition(":")[0] for each in errors] == ([field] if field else [])


@pytest.mark.parametrize(
    ("version", "tag", "fields"),
    [
        ("17.10", "17.10-trixie", []),
        ("17.5", "17.5-trixie", []),
        ("16.9", "16.9-trixie", ["spec.config.postgresVersion", "spec.config.postgresImage"]),
        ("17.6", "17.6-bookworm", ["spec.config.postgresImage"]),
    ],
)
def test_class_can_only_change_its_minor_version(version: str, tag: str, fields: list[str]) -> None:
    def class_(config: dict[str, str]) -> dict[str, Any]:
        spec = {"provisioner": "postgresql.cnpg.io", "cnpg": {}, "config": config}
        return {"kind": "PostgresClusterClass", "metadata": {"name": "c"}, "spec": spec}

    stored = class_({"postgresVersion": "17.6", "postgresImage": "r/pg:17.6-trixie"})
    errors = crd_rules.find_violations(class_({"postgresVersion": version, "postgresImage": f"r/pg:{tag}"}), stored)
    assert [each.partition(":")[0] for each in errors] == fields


def test_rules_read_the_stored_status() -> None:
    header = {"kind": "PostgresCluster", "metadata": {"name": "c"}}
    manifest = {**header, "spec": {"class": "small", "postgresVersion": "17"}}
    upgraded = {**header, "spec": {"class": "small", "postgresVersion": "18"}}
    for status in ({}, {"data": {"id": "1"}, "currentPgVersion": "17"}):
        assert crd_rules.find_violations(manifest, {**upgraded, "status": status}) == []


def test_bodies_are_shown_and_secrets_are_masked() -> None:
    place = "databaseName: D, schemaName: S, name: X"
    text = f"""
{{kind: Task, metadata: {{name: t}}, spec: {{{place}, config: '{{"key": "hidden"}}', sqlStatement: "CALL A(\\n1)"}}}}
---
{{kind: FunctionSQL, metadata: {{name: f}}, spec: {{{place}, returns: FLOAT, body: "2 + 3"}}}}
"""
    output = plan("-f", "-", stdin=text).stdout
    assert "CONFIG = '***' AS CALL A(\n1);" in output
    assert "AS $$2 + 3$$;" in output


def test_kubectl_plugin_has_its_own_usage_line(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(sys, "argv", ["kubectl-freehold", "plan", "--help"])
    monkeypatch.setattr("gc.freeze", lambda: None)
    with pytest.raises(SystemExit):
        main.kubectl_plugin()
    assert capsys.readouterr().out.startswith("Usage: kubectl freehold plan [OPTIONS]")


@pytest.mark.parametrize(
    "text",
    [
        f"{{apiVersion: v1, kind: ConfigMap, metadata: {{name: c}}, items: [{DATABASE}]}}",
        f"{{apiVersion: {API}, kind: DatabaseList, items: [{{metadata: {{name: d}}, spec: {{name: D}}}}]}}",
    ],
)
def test_items_that_kubectl_applies_are_planned(text: str) -> None:
    assert 'CREATE DATABASE "D"' in plan("-f", "-", stdin=text).stdout


def test_hidden_subdirectory_is_read_as_by_kubectl(tmp_path: Path) -> None:
    assert "CREATE DATABASE" in plan("-R", "-f", write(tmp_path, {".inner/d.yaml": DATABASE})).stdout


@pytest.mark.parametrize(("value", "count"), [("true", 0), ("", 0), ("false", 1)])
def test_local_config_is_left_out_of_a_kustomization(tmp_path: Path, value: str, count: int) -> None:
    annotated = DATABASE.replace("namespace: old", f"annotations: {{config.kubernetes.io/local-config: '{value}'}}")
    write(tmp_path, {"kustomization.yaml": "resources: [d.yaml]", "d.yaml": annotated})
    assert len(read_documents([], [tmp_path])[0]) == count


def test_kustomize_gets_no_snowflake_credentials(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv(
        "PATH", write(tmp_path / "bin", {"kustomize": '#!/bin/sh\necho "[$SNOWFLAKE_TOKEN]" >&2; exit 1'})
    )
    monkeypatch.setenv("SNOWFLAKE_TOKEN", "token")
    (tmp_path / "bin/kustomize").chmod(0o755)
    assert "[]" in plan("-k", write(tmp_path, PATCHED)).stderr


def test_aliases_cannot_multiply_a_document() -> None:
    levels = (f"a{each}: &a{each} [{', '.join([f'*a{each - 1}'] * 10)}]" for each in range(1, 7))
    result = plan("-f", "-", stdin="\n".join(["kind: Database", "metadata: {name: d}", "a0: &a0 [x]", *levels]))
    assert (result.exit_code, "aliases" in result.stderr) == (1, True)
