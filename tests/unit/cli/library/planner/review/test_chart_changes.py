"""Changes of a Helm chart, planned against their base."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

import orjson
import pytest
from typer.testing import Result

from freehold_cli.main import app
from tests.unit.cli.cluster import RUNNER
from tests.unit.cli.library.planner.review.test_hidden_changes import estate, without_cluster
from tests.unit.cli.library.planner.test_chart import CHART, helm_on_path
from tests.unit.cli.library.planner.test_input import DATABASE, write

__all__ = ["estate", "helm_on_path"]

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("estate"), without_cluster]


def plan(folder: Path, base: Mapping[str, str], head: Mapping[str, str], *, base_name: str = "platform") -> Result:
    (folder / "base").mkdir()
    write(folder / "base/platform", base)
    arguments = [write(folder / "platform", head), f"--base={folder / 'base' / base_name}"]
    return RUNNER.invoke(app, ["plan", "-nn", "-ojson", *arguments], catch_exceptions=False)


def unknowns(result: Result) -> str:
    return "\n".join(unknown["message"] for unknown in orjson.loads(result.stdout)["unknown"])


@pytest.mark.parametrize("name", ["keys/dbt.pub", "manifests/a.yaml", "README.md"])
def test_file_of_a_chart_counts_as_read(tmp_path: Path, name: str) -> None:
    assert unknowns(plan(tmp_path, CHART, {**CHART, name: "# text"})) == ""


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("templates/_helpers.tpl", "# text"),
        ("templates/a.yaml", "{{ if .Release.IsUpgrade }}" + DATABASE + "{{ end }}"),
        ("crds/a.yaml", ""),
    ],
)
def test_code_of_a_chart_needs_a_review(tmp_path: Path, name: str, text: str) -> None:
    assert f"differently in the cluster: {name};" in unknowns(plan(tmp_path, CHART, {**CHART, name: text}))


@pytest.mark.parametrize(
    "name", ["values-prod.yaml", "prod/values.yaml", ".argocd-source.yaml", ".sourceignore", "manifests/.sourceignore"]
)
def test_settings_of_a_gitops_tool_in_a_chart_are_not_read(tmp_path: Path, name: str) -> None:
    assert f"does not read change: {name};" in unknowns(plan(tmp_path, CHART, {**CHART, name: "a: 1"}))


@pytest.mark.parametrize("base", [{"a.yaml": ""}, {"kustomization.yaml": "resources: []"}])
def test_new_chart_cannot_hide_the_files_of_a_directory(tmp_path: Path, base: Mapping[str, str]) -> None:
    assert "platform has a new Helm chart" in unknowns(plan(tmp_path, base, CHART))


def test_chart_that_the_base_lacks_is_new(tmp_path: Path) -> None:
    result = plan(tmp_path, {}, CHART)
    assert (result.exit_code, unknowns(result)) == (2, "")
    assert "does not exist, so all its manifests count as new" in result.stderr


@pytest.mark.parametrize("values", ["roles: [A]\nroles: [B]", "roles: [A]\nschemas:\n  CREW:"])
@pytest.mark.parametrize("is_corrected", [True, False])
def test_values_that_helm_accepts_are_planned(tmp_path: Path, values: str, is_corrected: bool) -> None:
    base = {**CHART, "values.yaml": values}
    result = plan(tmp_path, base, CHART if is_corrected else base)
    assert (result.exit_code, "values.yaml:" in result.stderr) == (2 if is_corrected else 0, False)


def test_misspelled_base_is_an_error(tmp_path: Path) -> None:
    result = plan(tmp_path, CHART, CHART, base_name="platfrom")
    assert (result.exit_code, result.stdout) == (1, "")
    assert "platfrom: No such file" in result.stderr
