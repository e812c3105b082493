"""Helm charts as the input of `plan`, `validate` and `role-script`, rendered by the real helm."""

from __future__ import annotations

import json
import os
import shutil
from collections.abc import Mapping
from pathlib import Path

import pytest
from typer.testing import Result

from freehold_cli import main
from freehold_cli.library.manifests.files import read_documents
from freehold_devstack.build import conda
from tests.unit.cli.cluster import RUNNER
from tests.unit.cli.library.planner.test_input import API, DATABASE, write

ROLES = """\
{{- range .Values.roles }}
---
apiVersion: API
kind: AccountRole
metadata: {name: {{ lower . }}}
spec:
  name: {{ . }}
{{- end }}
""".replace("API", API)
CHART = {
    "Chart.yaml": "{apiVersion: v2, name: acme, version: 1.0.0}",
    "values.yaml": "roles: [ANALYST, LOADER]",
    "templates/roles.yaml": ROLES,
}
COPY_MANIFESTS = '{{ range $name, $_ := .Files.Glob "manifests/*" }}\n---\n{{ $.Files.Get $name }}\n{{ end }}'
SECRET = "hunter2"


@pytest.fixture(autouse=True)
def helm_on_path(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PATH", str(conda.KUBERNETES.ensure() / "bin"), prepend=os.pathsep)


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("KUBECONFIG", os.devnull)


def run(command: str, files: Mapping[str, str]) -> Result:
    """Run a command on `platform`, which has the chart with some other files."""
    write(Path("platform"), {**CHART, **files})
    return RUNNER.invoke(main.app, command.split(), catch_exceptions=False)


def commented(expression: str) -> dict[str, str]:
    """Return a template whose SQL shows the value of an expression."""
    return {"templates/roles.yaml": ROLES.replace("  name:", f"  comment: {{{{ {expression} | quote }}}}\n  name:")}


@pytest.mark.parametrize("arguments", ["platform", "-f platform", "platform/Chart.yaml"])
def test_chart_is_planned(arguments: str) -> None:
    result = run(f"plan --offline {arguments}", {})
    assert (result.exit_code, result.stderr) == (0, "")
    assert 'CREATE ROLE "LOADER";' in result.stdout


def test_release_has_the_namespace_of_the_plan() -> None:
    assert "COMMENT = 'data'" in run("plan --offline -n data platform", commented("$.Release.Namespace")).stdout


def test_role_script_grants_what_a_chart_needs() -> None:
    script = run("role-script platform", {}).stdout
    assert "GRANT CREATE ROLE ON ACCOUNT" in script
    assert "CREATE DATABASE" not in script


def test_valid_chart_is_one_line() -> None:
    result = run("validate platform", {})
    assert (result.exit_code, result.output) == (0, "Valid: 2 resources.\n")


def test_warnings_are_printed() -> None:
    annotated = DATABASE.replace("namespace: old", "annotations: {freehold.dev/misspelled: 'true'}")
    result = run("validate platform", {"templates/database.yaml": annotated})
    (warning,) = result.stderr.splitlines()
    assert (result.stdout, "freehold.dev/misspelled" in warning) == ("Valid: 3 resources.\n", True)


@pytest.mark.parametrize(
    ("files", "error"),
    [
        ({"templates/a.yaml": '\n{{ fail "unknown role X" }}'}, "platform/templates/a.yaml:2: unknown role X"),
        ({"templates/a.yaml": '{{ env "HOME" }}'}, 'platform/templates/a.yaml:1: function "env" not defined'),
        ({"templates/a.yaml": "a: b: c"}, "helm template platform: YAML parse error on platform/templates/a.yaml: "),
        ({"values.schema.json": '{"additionalProperties": false}'}, "platform/values.yaml: at '': additional prop"),
        ({"values.yaml": "a: b: c"}, "helm template platform: cannot load values.yaml"),
        ({"values.schema.json": "{"}, "platform/values.schema.json: invalid JSON"),
        (
            {"Chart.yaml": CHART["Chart.yaml"].replace("}", ", dependencies: [{name: common, version: 1.0.0}]}")},
            "platform/Chart.yaml: charts/ lacks the dependency common; run `helm dependency build platform`",
        ),
        (
            {"templates/a.yaml": DATABASE.replace("name: D", "name: D, coment: c")},
            "output of platform/templates/a.yaml:3: Database old/d: spec.coment: unknown field",
        ),
        (
            {"templates/a.yaml": COPY_MANIFESTS, "manifests/d.yaml": DATABASE.replace("name: D", "name: D,\n x: c")},
            "platform/manifests/d.yaml:2: Database old/d: spec.x: unknown field",
        ),
    ],
)
def test_error_is_one_line_with_its_file(files: Mapping[str, str], error: str) -> None:
    result = run("validate platform", files)
    (line,) = result.stderr.splitlines()
    assert (result.exit_code, result.stdout) == (1, "")
    assert line.startswith(f"error: {error}")
    assert "--debug" not in line


@pytest.mark.parametrize(
    "values",
    ["people:", "a:\n  comment:", "a: 1\na: 2", "a: {b: null, c: ~, d: '', e: {}}", "a: &a {b: 1}\nc: {<<: *a, b: 2}"],
)
def test_values_that_helm_accepts_are_valid(values: str) -> None:
    assert run("validate platform", {"values.yaml": f"roles: [A]\n{values}"}).output == "Valid: 1 resource.\n"


def test_linked_values_are_not_read() -> None:
    Path("secret").write_text(f"a: {{{SECRET}}}")
    write(Path("platform"), CHART)
    Path("platform/values.yaml").unlink()
    Path("platform/values.yaml").symlink_to("../secret")
    _, errors = read_documents([Path("platform")])
    assert errors == ["platform/values.yaml: a chart must not have a symbolic link; use a copy"]


def test_missing_helm_is_named(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PATH", "")
    assert "platform is a Helm chart, but helm is not on PATH" in run("validate platform", {}).stderr


def test_chart_in_a_subdirectory_is_not_skipped_silently() -> None:
    assert "platform is a Helm chart and is skipped; give its own path" in run("validate .", {}).stderr


def test_hooks_tests_and_crds_are_read() -> None:
    hook = DATABASE.replace("name: d, namespace: old", "name: hook, annotations: {helm.sh/hook: 'test,pre-install'}")
    write(Path("platform"), {**CHART, "templates/tests/hook.yaml": hook, "crds/d.yaml": DATABASE})
    documents, errors = read_documents([Path("platform")])
    assert errors == []
    assert {document["metadata"]["name"] for document in documents} == {"analyst", "loader", "hook", "d"}


def test_helm_gets_no_variable_and_another_home(monkeypatch: pytest.MonkeyPatch) -> None:
    script = '#!/bin/sh\nexport -p >&2; echo "$HOME"/* "$HOME"/.[!.]* >&2; exit 1'
    monkeypatch.setenv("PATH", write(Path("bin").absolute(), {"helm": script}))
    Path("bin/helm").chmod(0o755)
    for name in ("SNOWFLAKE_PASSWORD", "GITHUB_TOKEN", "KUBECONFIG", "HELM_PLUGINS", "XDG_DATA_HOME", "HOME"):
        monkeypatch.setenv(name, SECRET)
    printed = run("role-script platform", {}).stderr
    assert "HELM_NO_PLUGINS" in printed
    assert SECRET not in printed


@pytest.mark.parametrize(
    "expression",
    ['$.Files.Get "../secret"', '$.Files.Get ".git/config"', 'getHostByName "localhost"'],
)
def test_template_reads_nothing_but_the_chart(expression: str) -> None:
    Path("secret").write_text(SECRET)
    result = run("plan --offline platform", {**commented(f'printf "[%s]" ({expression})'), ".git/config": SECRET})
    assert "COMMENT = '[]'" in result.stdout


@pytest.mark.parametrize("target", ["../../secret", "../.."])
def test_symbolic_link_is_refused(target: str) -> None:
    Path("secret").write_text(SECRET)
    Path("platform/keys").mkdir(parents=True)
    Path("platform/keys/link").symlink_to(target)
    result = run("plan --offline platform", commented('$.Files.Get "keys/link"'))
    assert result.output == "error: platform/keys/link: a chart must not have a symbolic link; use a copy\n"


@pytest.mark.parametrize("keyword", ["$ref", "$dynamicRef", "$schema"])
@pytest.mark.parametrize("url", ["file://FOLDER/secret.json", "http://127.0.0.1:1/schema.json"])
def test_schema_loads_no_other_file(tmp_path: Path, keyword: str, url: str) -> None:
    Path("secret.json").write_text(json.dumps({"const": SECRET}))
    schema = json.dumps({keyword: url.replace("FOLDER", str(tmp_path))})
    result = run("validate platform", {"values.schema.json": schema})
    assert (result.exit_code, SECRET in result.output) == (1, False)
    assert f"platform/values.schema.json: {keyword} " in result.stderr


def add_subchart(parent: str, name: str, files: Mapping[str, str], *, packaged: bool) -> None:
    write(Path(name), {"Chart.yaml": CHART["Chart.yaml"].replace("acme", name), **files})
    Path(parent, "charts").mkdir(parents=True)
    source = shutil.make_archive(name, "gztar", ".", name) if packaged else name
    shutil.move(source, Path(parent, "charts", f"{name}-1.0.0.tgz" if packaged else name))


@pytest.mark.parametrize("packaged", [False, True])
@pytest.mark.parametrize("reference", ["file://FOLDER/secret.json", "../../secret.json", "https://example.com/s.json"])
def test_schema_of_a_subchart_loads_no_other_file(tmp_path: Path, reference: str, packaged: bool) -> None:
    Path("secret.json").write_text(json.dumps({"const": SECRET}))
    schema = json.dumps({"properties": {"a": {"$ref": reference.replace("FOLDER", str(tmp_path))}}})
    add_subchart("common", "inner", {"values.schema.json": schema}, packaged=packaged)
    add_subchart("platform", "common", {}, packaged=packaged)
    result = run("validate platform", {})
    assert (result.exit_code, SECRET in result.output) == (1, False)
    assert "inner/values.schema.json: $ref " in result.stderr


def test_values_are_checked_against_a_schema_with_an_id_beside_a_packaged_subchart() -> None:
    add_subchart("platform", "common", {"values.schema.json": "{}"}, packaged=True)
    schema = {"$id": "https://example.com/s.json", "$ref": "#/$defs/a", "$defs": {"a": {"required": ["roles"]}}}
    assert run("validate platform", {"values.schema.json": json.dumps(schema)}).output == "Valid: 2 resources.\n"
    assert (
        "missing property"
        in run("validate platform", {"values.yaml": "a: 1", "values.schema.json": json.dumps(schema)}).stderr
    )
